//! Solutions: entries of different publishers that describe the same product.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{Costs, UntrustedText};

/// The entries that name the same repository or product. Every node derives this by itself.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Solution {
    /// `county/slug` of the entry that represents the solution.
    #[serde(rename = "ref")]
    pub reference: String,
    /// All entries, beginning with the representative.
    pub entries: Vec<SolutionEntry>,
}

/// An asset, mirror or product use within a solution.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct SolutionEntry {
    /// `county/slug` of the entry.
    #[serde(rename = "ref")]
    pub reference: String,
    pub role: SolutionRole,
    /// Name of the publisher.
    pub publisher: UntrustedText,
    /// Title of an asset or mirror; `null` for a use.
    pub title: Option<UntrustedText>,
    /// The counties that operate this very entry. For a use, its own county.
    pub used_by: Vec<UntrustedText>,
}

#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum SolutionRole {
    /// Software that a member publishes in its own name. Nothing proves that it is the maker.
    Asset,
    /// Software that was copied from a public directory.
    Mirror,
    /// An adoption that names the product instead of an entry.
    Use,
}

/// A solution that may be the product that a user has named.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct KnownSolution {
    /// `county/slug` of the entry that represents the solution.
    #[serde(rename = "ref")]
    pub reference: String,
    pub title: UntrustedText,
    /// Whether that entry is an asset or mirror.
    pub is_asset: bool,
    /// Whether name and maker both match. Otherwise only the name or only the address does.
    pub is_same: bool,
    /// Number of counties that operate the solution.
    pub users: u64,
}

/// The counties whose solutions a search with `like` lists.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct PeerGroup {
    /// Name of the county that they are compared with.
    pub county: UntrustedText,
    /// Names of the counties, the most similar first.
    pub peers: Vec<UntrustedText>,
    /// `false` if no member is similar, so that `peers` are merely the closest ones.
    pub is_similar: bool,
}

/// How one county of a [`PeerGroup`] uses a solution.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct PeerUse {
    /// Name of the county.
    pub county: UntrustedText,
    /// `county/slug` of its adoption.
    #[serde(rename = "ref")]
    pub reference: String,
    pub stage: String,
    /// The organisation that operates or supplies the solution.
    pub provider: Option<UntrustedText>,
    /// What this county pays.
    pub costs: Costs,
}
