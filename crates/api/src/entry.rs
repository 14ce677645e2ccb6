//! Publishers, entries and files as all answers show them.

use serde::{Deserialize, Serialize};

use super::{Day, Foreign, Moment};

/// Separates the slug of a disputed member from the first digits of its id.
pub const DISPUTED_INFIX: &str = "-umstritten-";

/// A publisher: an identity with a catalog.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct Publisher {
    /// The PublisherId, 64 hex digits.
    pub id: String,
    /// Official key: 5 digits of a county, 8 of a municipality; `null` for a partner.
    pub ags: Option<String>,
    /// Short name of the publisher that people type.
    pub slug: String,
    /// A county's official name. Others have their class in it, a municipality also its county.
    pub name: Foreign,
    /// Two digits of the Land; `null` for a partner without one.
    pub land: Option<String>,
    /// County, municipality or partner.
    pub kind: PublisherKind,
    /// How this node regards the publisher.
    pub admission: Admission,
    /// Whether another member has the same AGS. `name` and `slug` then end with part of the id.
    #[serde(default)]
    pub disputed: bool,
}

impl Publisher {
    /// Returns the slug that disputed members share, as in search facets and file names.
    #[must_use]
    pub fn stable_slug(&self) -> &str {
        match self.slug.rsplit_once(DISPUTED_INFIX) {
            Some((shared, _)) if self.disputed => shared,
            _ => &self.slug,
        }
    }
}

/// The kinds of publishers.
#[derive(Clone, Copy, Debug, Deserialize, Eq, Ord, PartialEq, PartialOrd, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum PublisherKind {
    /// A Landkreis, Kreis or independent city.
    County,
    /// A municipality (Gemeinde).
    Municipality,
    /// A research institute, an association.
    Partner,
}

/// The membership of a publisher in this node's view.
#[derive(Clone, Copy, Debug, Deserialize, Eq, Ord, PartialEq, PartialOrd, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Admission {
    /// The node's own publisher.
    #[serde(rename = "self")]
    Own,
    /// A trustee or former trustee of the charter.
    Founding,
    /// Members vouch for it.
    Admitted,
    /// Not vouched for enough.
    Pending,
    /// Blocked by the charter or the local policy.
    Blocked,
}

/// The age of a statement.
#[derive(Clone, Copy, Debug, Deserialize, Eq, Ord, PartialEq, PartialOrd, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Freshness {
    /// None of the following applies.
    Current,
    /// The entry has not changed for more than a year.
    Unchanged,
    /// Its publisher has signed no head for 30 days.
    Silent,
    /// The deadline or last day that the entry states has passed.
    Expired,
    /// The entry was withdrawn.
    Withdrawn,
}

/// The numbers of counties that use an entry, from their own signed adoptions.
#[derive(Clone, Copy, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
pub struct AdoptionCounts {
    /// In operation, confirmed within 12 months.
    pub confirmed: u64,
    /// In operation, confirmed longer ago.
    pub unconfirmed: u64,
    /// Counties between first interest and rollout.
    pub on_the_way: u64,
    /// No longer in use.
    pub ended: u64,
}

/// The number and size of an asset's files.
#[derive(Clone, Copy, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
pub struct FileCounts {
    /// Number of files of the asset.
    pub count: u64,
    /// Size of all files in bytes.
    pub bytes: u64,
    /// What of it lies on this node.
    pub held_bytes: u64,
}

/// The result of this node's last audit of an asset's files.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Copies {
    /// Members that have shown that they hold the files, including this node's publisher.
    pub confirmed: u64,
    /// Time of the audit.
    pub checked: Moment,
}

/// An entry of a catalog as lists show it.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct Entry {
    /// Reference of the entry, `county/slug`.
    #[serde(rename = "ref")]
    pub reference: String,
    /// The kind, such as `asset`.
    pub kind: String,
    /// The title in the reader's language if the entry has it.
    pub title: Foreign,
    /// One or two sentences; `null` for kinds without.
    pub summary: Option<Foreign>,
    /// Language of title and summary, RFC 5646.
    pub lang: String,
    /// What the publisher calls the version.
    pub version: Option<Foreign>,
    /// Number of the head at which the entry last changed; 1 after a recovery.
    pub seq: u64,
    /// SHA-256 of the entry's bytes, 64 hex digits.
    pub digest: String,
    /// Publisher of the entry.
    pub publisher: Publisher,
    /// The state or stage of the kind; `null` for kinds without.
    pub state: Option<String>,
    /// How old the statement is.
    pub freshness: Freshness,
    /// Date of the publisher's last head if that is older than 30 days, otherwise `null`.
    #[serde(default)]
    pub silent_since: Option<Moment>,
    /// Whether its publisher recalled it: nobody is to go on using it.
    #[serde(default)]
    pub recalled: bool,
    /// Where it came from if its publisher only mirrors it, so that its maker did not sign it;
    /// otherwise `null`.
    #[serde(default)]
    pub mirror: Option<Mirror>,
    /// Time of the last signed change.
    pub updated: Moment,
    /// Licence as an SPDX expression.
    pub licence: Option<Foreign>,
    /// Fields of action that the entry belongs to.
    pub topics: Vec<String>,
    /// Number of counties that use the entry.
    pub adopters: AdoptionCounts,
    /// Number of evaluations of the entry.
    pub evaluations: u64,
    /// The files of an asset; `null` for other kinds.
    pub files: Option<FileCounts>,
}

impl Entry {
    /// Says whether it is an asset or a service.
    #[must_use]
    pub fn is_solution(&self) -> bool {
        matches!(self.kind.as_str(), "asset" | "service")
    }

    /// Says whether entries of its kind can be adopted.
    #[must_use]
    pub fn is_adoptable(&self) -> bool {
        self.is_solution() || matches!(self.kind.as_str(), "training" | "strategy")
    }

    /// Whether to suggest adopting it: another publisher's entry that is still on offer.
    #[must_use]
    pub fn is_offered(&self) -> bool {
        self.is_adoptable()
            && self.publisher.admission != Admission::Own
            && self.freshness != Freshness::Withdrawn
            && self.state.as_deref() != Some("discontinued")
    }
}

/// The origin of an entry that was copied from a public directory.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct Mirror {
    /// Name or address of the directory, as the publisher gives it.
    pub source: Foreign,
    /// Address of the maker's repository.
    pub repository: Foreign,
    /// The day on which the entry was compared with the directory.
    pub as_of: Option<Day>,
    /// Whether the directory no longer lists the software. Searches then leave the entry out.
    pub delisted: bool,
    /// Reference of a member's own entry for the same repository, which searches find instead.
    pub superseded_by: Option<String>,
}

/// One file of an asset.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct File {
    /// Relative path in the asset.
    pub path: Foreign,
    /// Size of the file in bytes.
    pub size_bytes: u64,
    /// SHA-256 of the file, as `sha256sum` prints it.
    pub sha256: String,
    /// What the transfer verifies.
    pub blake3: String,
    /// What of it lies on this node.
    pub held_bytes: u64,
}
