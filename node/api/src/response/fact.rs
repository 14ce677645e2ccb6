//! Typed values of an entry's properties.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::{AdoptionCounts, Costs, Day, Moment, Price, UntrustedText};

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

    /// A term of a vocabulary of the entry format, such as `mobility` of `topic`.
    Term(VocabularyTerm),
    /// The name of an entry kind.
    Kind(String),
    /// The id of a task.
    Task(String),
    Price(Price),
    Costs(Costs),
    Adoptions(AdoptionCounts),

    /// Values of these same types.
    // Client generators fail on a recursive schema.
    List(#[schemars(with = "Vec<Value>")] Vec<Self>),
    /// A field of the entry, as in its `body`.
    Json(Value),
}

#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct VocabularyTerm {
    pub vocabulary: String,
    pub term: String,
}

impl FactValue {
    pub fn text(text: impl Into<UntrustedText>) -> Self {
        Self::Text(text.into())
    }

    /// Collects `items`, returning `None` if there are none.
    pub fn list(items: impl IntoIterator<Item = Self>) -> Option<Self> {
        let items: Vec<_> = items.into_iter().collect();
        (!items.is_empty()).then_some(Self::List(items))
    }
}
