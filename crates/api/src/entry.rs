//! Publisher, entry and file types shared by all responses.

use kreisnetz_entries::schema;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{Day, Moment, UntrustedText};

/// Text between a slug and its id suffix. The suffix is added if two members claim the same AGS.
pub const DISPUTED_INFIX: &str = "-umstritten-";

/// A publisher: an identity with a catalog.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Publisher {
    /// The `PublisherId`, 64 hex digits.
    pub id: String,
    /// Official key: 5 digits for a county, 8 for a municipality, `null` for a partner.
    pub ags: Option<String>,
    /// Short name used in references and commands.
    pub slug: String,
    /// Display name. A county has its official name. The name of any other publisher includes its
    /// class, and that of a municipality also includes its county.
    pub name: UntrustedText,
    /// Two-digit Land code; `null` for a partner without one.
    pub land: Option<String>,
    pub kind: PublisherKind,
    pub admission: Admission,
    /// Whether another member has the same AGS. `name` and `slug` then end with part of the id.
    #[serde(default)]
    pub disputed: bool,
}

impl Publisher {
    /// Returns the key under which the publisher is counted: the AGS of its county, or the id of a
    /// partner.
    #[must_use]
    pub fn voice(&self) -> &str {
        let county = self.ags.as_ref().and_then(|ags| ags.get(..5));
        county.unwrap_or(&self.id)
    }

    /// Returns the slug without the suffix added for disputed members. Used in facets and file
    /// names.
    #[must_use]
    pub fn stable_slug(&self) -> &str {
        match self.slug.rsplit_once(DISPUTED_INFIX) {
            Some((shared, _)) if self.disputed => shared,
            _ => &self.slug,
        }
    }
}

#[derive(
    Clone, Copy, Debug, Deserialize, Eq, JsonSchema, Ord, PartialEq, PartialOrd, Serialize,
)]
#[serde(rename_all = "snake_case")]
pub enum PublisherKind {
    /// A Landkreis, Kreis or independent city.
    County,
    /// A municipality (Gemeinde).
    Municipality,
    /// For example a research institute or an association.
    Partner,
}

/// The membership of a publisher in this node's view.
#[derive(
    Clone, Copy, Debug, Deserialize, Eq, JsonSchema, Ord, PartialEq, PartialOrd, Serialize,
)]
#[serde(rename_all = "snake_case")]
pub enum Admission {
    /// The node's own publisher.
    #[serde(rename = "self")]
    Own,
    /// A trustee or former trustee of the charter.
    Founding,
    /// Members vouch for it.
    Admitted,
    /// Does not have enough vouches.
    Pending,
    /// Blocked by the charter or the local policy.
    Blocked,
}

/// How up to date an entry is.
#[derive(
    Clone, Copy, Debug, Deserialize, Eq, JsonSchema, Ord, PartialEq, PartialOrd, Serialize,
)]
#[serde(rename_all = "snake_case")]
pub enum Freshness {
    /// The entry is up to date.
    Current,
    /// The entry has not changed for more than a year.
    Unchanged,
    /// The entry's publisher has not signed its catalog for 30 days.
    Silent,
    /// The entry's deadline or end date has passed.
    Expired,
    /// The entry was withdrawn.
    Withdrawn,
}

/// Number of counties that use an entry, according to their signed adoptions.
#[derive(Clone, Copy, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct AdoptionCounts {
    /// In operation, confirmed within 12 months.
    pub confirmed: u64,
    /// In operation, last confirmed more than 12 months ago.
    pub unconfirmed: u64,
    /// Adoption in progress, at any stage from first interest to rollout.
    pub on_the_way: u64,
    /// No longer in use.
    pub ended: u64,
}

impl AdoptionCounts {
    /// Number of counties that have the entry in operation.
    #[must_use]
    pub const fn running(self) -> u64 {
        self.confirmed + self.unconfirmed
    }
}

/// The number and size of an asset's files.
#[derive(Clone, Copy, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct FileCounts {
    pub count: u64,
    /// Size of all files in bytes.
    pub bytes: u64,
    /// Bytes stored on this node.
    pub held_bytes: u64,
}

/// The result of this node's last audit of an asset's files.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct Copies {
    /// Number of members that proved they have the files, including this node's publisher.
    pub confirmed: u64,
    /// Time of the audit.
    pub checked: Moment,
}

/// Summary of an entry, as used in lists.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Entry {
    /// Reference of the entry, `county/slug`.
    #[serde(rename = "ref")]
    pub reference: String,
    /// The kind, such as `asset`.
    pub kind: String,
    /// The title, in the reader's language if the entry has that translation.
    pub title: UntrustedText,
    /// One or two sentences; `null` for kinds that have no summary.
    pub summary: Option<UntrustedText>,
    /// Language of title and summary, RFC 5646.
    pub lang: String,
    /// The publisher's version string.
    pub version: Option<UntrustedText>,
    /// Sequence number of the head in which the entry last changed; 1 after a recovery.
    pub seq: u64,
    /// SHA-256 of the entry's bytes, 64 hex digits.
    pub digest: String,
    pub publisher: Publisher,
    /// Kind-specific state or stage, if the kind has one.
    pub state: Option<String>,
    pub freshness: Freshness,
    /// Date of the publisher's last head, if that head is older than 30 days. Otherwise `null`.
    #[serde(default)]
    pub silent_since: Option<Moment>,
    /// Whether the publisher recalled the version shown, meaning that it should no longer be used.
    #[serde(default)]
    pub recalled: bool,
    /// Origin of the entry if it is mirrored, otherwise `null`. A mirrored entry is not signed by
    /// its maker.
    #[serde(default)]
    pub mirror: Option<Mirror>,
    /// Set if the entry is the use of a product that has no entry. `title` is then the name of the
    /// product, `adopters` counts all its users, and `publisher` is one of them.
    #[serde(default)]
    pub product: Option<Product>,
    /// Time of the last signed change.
    pub updated: Moment,
    /// Licence as an SPDX expression.
    pub licence: Option<UntrustedText>,
    pub topics: Vec<String>,
    /// Number of counties that use the entry.
    pub adopters: AdoptionCounts,
    /// Number of evaluations of the entry.
    pub evaluations: u64,
    /// The files of an asset; `null` for other kinds.
    pub files: Option<FileCounts>,
}

impl Entry {
    /// Whether the entry is a solution, such as an asset, a service or a product.
    #[must_use]
    pub fn is_solution(&self) -> bool {
        self.product.is_some() || schema::by_name(&self.kind).is_some_and(|schema| schema.solution)
    }

    /// Whether the entry, or the product that it names, can be adopted.
    #[must_use]
    pub fn is_adoptable(&self) -> bool {
        self.product.is_some() || schema::by_name(&self.kind).is_some_and(|schema| schema.adoptable)
    }

    /// Whether to suggest adopting the entry: it must belong to another publisher and still be
    /// available.
    #[must_use]
    pub fn is_offered(&self) -> bool {
        self.is_adoptable()
            && self.publisher.admission != Admission::Own
            && self.freshness != Freshness::Withdrawn
            && !self.recalled
            && self.state.as_deref() != Some("discontinued")
    }
}

/// The maker and address of a product, as one of its users states them.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Product {
    pub vendor: Option<UntrustedText>,
    /// `null` if this user states none, or if `addresses` is not empty.
    pub url: Option<UntrustedText>,
    /// The addresses that the users state, if the other users do not confirm this user's domain.
    #[serde(default)]
    pub addresses: Vec<StatedAddress>,
    /// What this user says the product is for.
    #[serde(default)]
    pub keywords: Vec<UntrustedText>,
}

/// An address of a product, and who states it.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct StatedAddress {
    pub url: UntrustedText,
    /// Names of the users that state an address in this domain.
    pub stated_by: Vec<UntrustedText>,
}

/// The origin of an entry that was copied from a public directory.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Mirror {
    /// Name or URL of the directory, as given by the publisher.
    pub source: UntrustedText,
    /// Address of the maker's repository.
    pub repository: UntrustedText,
    /// The day on which the entry was compared with the directory.
    pub as_of: Option<Day>,
    /// Whether the directory no longer lists the software. Searches then leave the entry out.
    pub delisted: bool,
    /// Reference of an entry for the same software that a member publishes in its own name. Nothing
    /// proves that the member is the maker, so the mirror stays visible.
    pub superseded_by: Option<String>,
}

/// One file of an asset.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct File {
    /// Relative path in the asset.
    pub path: UntrustedText,
    pub size_bytes: u64,
    /// SHA-256 of the file, as `sha256sum` prints it.
    pub sha256: String,
    /// BLAKE3 hash, used to verify transfers.
    pub blake3: String,
    /// Bytes stored on this node.
    pub held_bytes: u64,
}
