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
    /// The counties that have this need, starting with the request's author.
    pub needed_by: Vec<Requester>,
}

/// A county that has made or joined a support request.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Requester {
    /// Reference (`county/slug`) to the county's support request.
    #[serde(rename = "ref")]
    pub reference: String,
    pub publisher: Publisher,
}

impl Need {
    /// Whether the county of `publisher` has made or joined the request.
    pub fn includes(&self, publisher: &Publisher) -> bool {
        let mut requesters = self.needed_by.iter();
        requesters.any(|requester| requester.publisher.voice() == publisher.voice())
    }
}

/// An entry that matches a support request or offer.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct MatchInfo {
    /// Reference of the entry, `county/slug`.
    #[serde(rename = "ref")]
    pub reference: String,
    pub what: MatchKind,
    /// Title of the matching entry.
    pub title: UntrustedText,
    pub publisher: Publisher,
    /// Forms of support that are both offered and requested.
    pub forms: Vec<String>,
    /// Last day on which an offer or a request is valid.
    pub until: Option<Day>,
}

/// The kind of item that matches a request.
#[derive(
    Clone, Copy, Debug, Deserialize, Eq, JsonSchema, Ord, PartialEq, PartialOrd, Serialize,
)]
#[serde(rename_all = "snake_case")]
pub enum MatchKind {
    /// An asset or a service.
    Solution,
    /// A third-party product that another county uses.
    Product,
    Offer,
    Request,
    /// A planned or ongoing measure listed in a strategy.
    Measure,
}
