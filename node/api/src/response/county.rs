//! `kreisnetz.county/1`: who a publisher is, and what it offers and uses.

use kreisnetz_entries::reference::EntryName;
use kreisnetz_entries::vocabulary::Stage;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{Document, PublisherData, SearchHit, ShowData, UntrustedText};

/// Everything that is shown about a county or another publisher. The lists of a non-member are empty.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct CountyData {
    #[serde(flatten)]
    pub identity: PublisherData,
    /// The entry `county`, with the summary, the contact and the similar counties.
    pub profile: Option<ShowData>,
    /// The population that the publisher states, or else that of the official list.
    pub inhabitants: Option<u64>,
    pub offers: Offers,
    /// The solutions that it has in operation.
    pub uses: Uses,
    /// The solutions that it considers or introduces.
    pub planned: Uses,
}

/// A publisher's own entries, without its profile, its adoptions and its mirrors.
#[derive(Clone, Debug, Default, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Offers {
    /// Includes those that `items` leaves out.
    pub total: u64,
    /// How many of `total` can be reused or joined.
    pub reusable: u64,
    /// The requested page, in the order of a list.
    pub items: Vec<SearchHit>,
}

/// Solutions that a publisher has adopted, or that its services run on.
#[derive(Clone, Debug, Default, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Uses {
    /// Includes those that `items` leaves out.
    pub total: u64,
    /// Up to 200, sorted by reference.
    pub items: Vec<UsedSolution>,
}

/// A solution that a publisher uses or plans to use.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct UsedSolution {
    /// `county/slug` of the entry.
    #[serde(rename = "ref")]
    pub reference: EntryName,
    pub title: UntrustedText,
    /// Id of the task that it serves there.
    pub task: Option<String>,
    pub stage: Stage,
    /// If the solution has no entry, `ref` and `title` are those of the adoption.
    pub has_entry: bool,
    pub is_reusable: bool,
    /// Whether the reader's county, if it is another one, uses it too.
    pub is_also_ours: bool,
}

impl Document for CountyData {
    const SCHEMA: &'static str = "kreisnetz.county/1";
}
