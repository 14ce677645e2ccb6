//! Open support requests, and the entries that match them.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{Day, Publisher, UntrustedText};

/// An open support request, with the counties that have joined it.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Need {
    /// `county/slug` of the request.
    #[serde(rename = "ref")]
    pub reference: String,
    pub title: UntrustedText,
    /// Language of the title.
    pub lang: String,
    /// One request per county, beginning with this one.
    pub needed_by: Vec<Requester>,
}

/// A county that has a need.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Requester {
    /// `county/slug` of its request.
    #[serde(rename = "ref")]
    pub reference: String,
    pub publisher: Publisher,
}

impl Need {
    /// Whether the county of `publisher` has made or joined the request.
    #[must_use]
    pub fn includes(&self, publisher: &Publisher) -> bool {
        let mut requesters = self.needed_by.iter();
        requesters.any(|requester| requester.publisher.voice() == publisher.voice())
    }
}

/// An entry that matches a request, or a request that matches an offer.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct MatchInfo {
    /// Reference of the entry, `county/slug`.
    #[serde(rename = "ref")]
    pub reference: String,
    pub what: MatchKind,
    /// Title of the entry or the measure, or name of the product.
    pub title: UntrustedText,
    pub publisher: Publisher,
    /// Forms of support that are both offered and requested.
    pub forms: Vec<String>,
    /// Last day on which an offer or a request is valid.
    pub until: Option<Day>,
}

/// The kind of a match.
#[derive(
    Clone, Copy, Debug, Deserialize, Eq, JsonSchema, Ord, PartialEq, PartialOrd, Serialize,
)]
#[serde(rename_all = "snake_case")]
pub enum MatchKind {
    /// An asset or a service.
    Solution,
    /// A county's use of an outside product.
    Product,
    Offer,
    Request,
    /// A planned or running measure of a strategy.
    Measure,
}
