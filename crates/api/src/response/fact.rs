//! Typed values of an entry's properties.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::costs::{Amount, CostRange, CostRemark, ReportedRange, UnitPrice};
use crate::{AdoptionCounts, Day, Moment, UntrustedText};

/// The typed value of one property of an entry. All strings are untrusted.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
#[serde(tag = "type", content = "value", rename_all = "snake_case")]
pub enum FactValue {
    Text(UntrustedText),
    Bool(bool),
    Number(u64),
    /// A decimal number such as `1462.59`.
    Decimal(String),
    Cents(u64),
    /// A number of counties.
    Counties(u64),
    Day(Day),
    Time(Moment),
    /// First and last day; `null` for an open end.
    Period {
        from: Option<Day>,
        until: Option<Day>,
    },
    /// A term of a vocabulary of the entry format, such as `mobility` of `topic`.
    Term {
        vocabulary: String,
        term: String,
    },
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
    /// The number of a strategy's `goals`, or of its measures in the state `what`.
    Tally {
        what: String,
        count: u64,
    },
    /// A reference to an equivalent entry, with the reason.
    Equivalent {
        why: String,
        reference: String,
    },
    List(Vec<Self>),
    /// A field of the entry, as in its `body`.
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
}
