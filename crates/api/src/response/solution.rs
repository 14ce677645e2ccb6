//! Solutions: entries of different publishers that describe the same product.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{Costs, UntrustedText};

/// A group of entries that describe the same product.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Solution {
    /// `county/slug` of the entry that represents the solution.
    #[serde(rename = "ref")]
    pub reference: String,
    /// All entries in the group, starting with the one that represents the solution.
    pub entries: Vec<SolutionEntry>,
}

/// One of the entries that describe a solution.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct SolutionEntry {
    /// `county/slug` of the entry.
    #[serde(rename = "ref")]
    pub reference: String,
    pub role: SolutionRole,
    /// Name of the publisher.
    pub publisher: UntrustedText,
    /// Title of the entry; `null` for an adoption.
    pub title: Option<UntrustedText>,
    /// The counties that operate the solution according to this entry.
    pub used_by: Vec<UntrustedText>,
}

#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum SolutionRole {
    /// Software that a member has published in its own catalog. The member is not necessarily its
    /// author.
    Asset,
    /// Software that was copied from a public directory.
    Mirror,
    /// A county's report that it uses the product.
    Use,
}

/// A known solution that may match a product.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct KnownSolution {
    /// `county/slug` of the entry that represents the solution.
    #[serde(rename = "ref")]
    pub reference: String,
    pub title: UntrustedText,
    /// Whether the solution is published as an asset. Mirrored assets count too.
    pub is_asset: bool,
    /// Whether both the name and the maker match the product. If false, only the name or only the
    /// URL matches.
    pub is_same: bool,
    /// Number of counties that operate the solution.
    pub users: u64,
}

/// The group of similar counties that the `like` search filter selects.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct PeerGroup {
    /// Name of the county that the others are similar to.
    pub county: UntrustedText,
    /// Names of the selected counties, ordered from most to least similar to `county`.
    pub peers: Vec<UntrustedText>,
    /// Whether the counties in `peers` meet the similarity threshold. If `false`, no county meets
    /// it, and `peers` lists the closest ones instead.
    pub is_similar: bool,
}

/// How a similar county (see [`PeerGroup`]) uses a solution.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct PeerUse {
    /// Name of the county.
    pub county: UntrustedText,
    /// Reference (`county/slug`) to the county's adoption.
    #[serde(rename = "ref")]
    pub reference: String,
    pub stage: String,
    /// The organisation that operates or supplies the solution.
    pub provider: Option<UntrustedText>,
    /// The costs that the county reports for the solution.
    pub costs: Costs,
}
