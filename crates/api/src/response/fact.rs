//! Typed values of an entry's properties.

use kreisnetz_entries::vocabulary::Vocabulary;
use serde::{Serialize, Serializer};
use serde_json::{Value, json};

use super::costs::{Amount, CostRange, CostRemark, ReportedRange, UnitPrice};
use crate::{AdoptionCounts, Day, Moment, UntrustedText};

/// The typed value of one property of an entry. All strings are untrusted.
///
/// The JSON form has no type tag. [`CompareData`](crate::CompareData) infers the type from the
/// property's name.
#[derive(Clone, Debug, PartialEq)]
pub enum FactValue {
    Text(UntrustedText),
    Number(u64),
    /// A decimal number such as `1462.59`.
    Decimal(String),
    Cents(u64),
    /// A number of counties.
    Counties(u64),
    Day(Day),
    Time(Moment),
    /// First and last day. In JSON, an ISO 8601 interval with `..` for an open end.
    Period(Option<Day>, Option<Day>),
    Term(&'static Vocabulary, String),
    /// The name of an entry kind.
    Kind(String),
    /// An entry state or adoption stage.
    State(String),
    /// A kind of evidence, such as `piloted`.
    Evidence(String),
    Amount(Amount),
    CostRange(CostRange),
    /// Reported cost figures that the other sources do not confirm.
    CostRemarks(Vec<CostRemark>),
    UnitPrice(UnitPrice),
    /// A range of person-days.
    Effort(ReportedRange),
    Adoptions(AdoptionCounts),
    /// A labelled count of a strategy's goals or measures. In JSON, it is written like `goals:3`.
    Tally(String, u64),
    /// A reference to an equivalent entry, with the [reason](crate::Equivalence::why). In JSON, it
    /// is written as `why:county/slug`.
    Equivalent {
        why: String,
        reference: String,
    },
    List(Vec<Self>),
    /// An untyped JSON value.
    Json(Value),
}

impl FactValue {
    pub fn text(text: impl Into<UntrustedText>) -> Self {
        Self::Text(text.into())
    }

    /// Collects `items`, returning `None` if there are none.
    pub fn list(items: impl IntoIterator<Item = Self>) -> Option<Self> {
        let items = Vec::from_iter(items);
        (!items.is_empty()).then_some(Self::List(items))
    }

    #[must_use]
    pub fn to_json(&self) -> Value {
        match self {
            Self::Text(text) => json!(text),
            Self::Number(number) | Self::Cents(number) | Self::Counties(number) => json!(number),
            Self::Decimal(text)
            | Self::Term(_, text)
            | Self::Kind(text)
            | Self::State(text)
            | Self::Evidence(text) => json!(text),
            Self::Day(day) => json!(day),
            Self::Time(time) => json!(time),
            Self::Period(from, until) => {
                let end = |day: &Option<Day>| day.map_or("..".to_owned(), |day| day.to_string());
                json!(format!("{}/{}", end(from), end(until)))
            }
            Self::Amount(amount) => json!(amount),
            Self::CostRange(range) => json!(range),
            Self::CostRemarks(remarks) => json!(remarks),
            Self::UnitPrice(price) => json!(price),
            Self::Effort(range) => json!(range),
            Self::Adoptions(counts) => json!(counts),
            Self::Tally(what, count) => json!(format!("{what}:{count}")),
            Self::Equivalent { why, reference } => json!(format!("{why}:{reference}")),
            Self::List(items) => items.iter().map(Self::to_json).collect(),
            Self::Json(value) => value.clone(),
        }
    }
}

impl Serialize for FactValue {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.to_json().serialize(serializer)
    }
}
