//! Publisher, entry and file types shared by all responses.

use kreisnetz_entries::ProductKey;
use kreisnetz_entries::kind::EntryKind;
use kreisnetz_entries::reference::EntryName;
use kreisnetz_entries::vocabulary::{AssetType, Availability, Stage, State};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{Day, Moment, UntrustedText};

/// Separator between the usual slug and the short publisher id, used if the publisher's
/// AGS is disputed.
pub const DISPUTED_INFIX: &str = "-umstritten-";

/// A county or partner organisation that publishes a catalog.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Publisher {
    /// The `PublisherId`, 64 hex digits.
    pub id: String,
    /// The county's five-digit official code (AGS); `null` for a partner organisation.
    pub ags: Option<String>,
    /// Short name used in references and commands.
    pub slug: String,
    /// Display name of the publisher.
    pub name: UntrustedText,
    /// Two-digit code of the federal state; `null` for a partner that has no state.
    pub land: Option<String>,
    pub kind: PublisherKind,
    pub admission: Admission,
    /// Whether another member claims the same AGS. If so, part of the publisher's id
    /// is appended to `name` and `slug`.
    pub disputed: bool,
}

impl Publisher {
    /// Returns the slug without the suffix that is appended while `disputed` is set.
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
    /// A partner organisation, such as a research institute or an association.
    Partner,
}

/// The membership status of a publisher, as seen by this node.
#[derive(
    Clone, Copy, Debug, Deserialize, Eq, JsonSchema, Ord, PartialEq, PartialOrd, Serialize,
)]
#[serde(rename_all = "snake_case")]
pub enum Admission {
    /// The node's own publisher.
    #[serde(rename = "self")]
    Own,
    /// The publisher is a current or former trustee of the network.
    Founding,
    /// The publisher is a member because other members vouch for it.
    Admitted,
    /// Too few members vouch for the publisher.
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
    /// The publisher has not signed its catalog for 30 days.
    Silent,
    /// The entry's deadline or end date has passed.
    Expired,
}

/// Number of counties that use an entry, by state of adoption.
#[derive(Clone, Copy, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct AdoptionCounts {
    /// Number of counties that have the solution in operation.
    pub in_use: u64,
    /// Number of counties that are still planning or rolling out the solution.
    pub on_the_way: u64,
    /// Number of counties that no longer use the solution.
    pub ended: u64,
}

/// The number and size of an entry's files.
#[derive(Clone, Copy, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct FileCounts {
    pub count: u64,
    /// Size of all files in bytes.
    pub bytes: u64,
    /// Bytes stored on this node.
    pub held_bytes: u64,
}

/// Summary of an entry, as used in lists.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Entry {
    /// Reference of the entry, `county/slug`.
    #[serde(rename = "ref")]
    pub reference: EntryName,
    /// The kind, such as `asset`.
    pub kind: EntryKind,
    /// The type of an asset or a report, or `answer` for an offer that answers a question.
    #[serde(rename = "type")]
    pub subtype: Option<String>,
    /// The title, in the reader's language if the entry has that translation.
    pub title: UntrustedText,
    /// One or two sentences; `null` for kinds that have no summary.
    pub summary: Option<UntrustedText>,
    /// Language of title and summary, RFC 5646.
    pub lang: String,
    /// The publisher's version string.
    pub version: Option<UntrustedText>,
    /// Sequence number of the catalog version in which the entry last changed. It restarts at 1
    /// when the publisher replaces its signing key.
    pub seq: u64,
    /// SHA-256 of the entry's bytes, 64 hex digits.
    pub digest: String,
    pub publisher: Publisher,
    /// The state of an asset, a service or a request.
    pub state: Option<State>,
    /// The stage of an adoption.
    pub stage: Option<Stage>,
    /// Whether the adopted entry is a document. The stage `operation` then means that it is reused.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub adopts_document: bool,
    pub freshness: Freshness,
    /// Time at which the publisher last signed its catalog, if that was more than 30 days ago;
    /// otherwise `null`.
    pub silent_since: Option<Moment>,
    /// Whether the publisher has recalled this version.
    pub recalled: bool,
    /// The public directory that the entry was copied from, if any. A copied entry is not signed by
    /// the software's maker.
    pub mirror: Option<Mirror>,
    /// The outside product that this adoption or mirror names.
    pub product: Option<Product>,
    /// Time of the last signed change.
    pub updated: Moment,
    /// Day on which this version of an asset was released, if its publisher states it.
    pub released: Option<Day>,
    /// Licence as an SPDX expression.
    pub licence: Option<UntrustedText>,
    /// Ids of the tasks.
    pub tasks: Vec<String>,
    /// Number of counties that use the entry.
    pub adopters: AdoptionCounts,
    /// What another county can do with it; `null` unless it is a solution.
    pub availability: Option<Availability>,
    /// Number of other counties and partners that have evaluated the entry.
    pub evaluations: u64,
    /// The files; `null` if there are none.
    pub files: Option<FileCounts>,
    /// The extension in capitals, such as `PDF`, if all main files of a document have the same.
    pub format: Option<String>,
    /// The pages or slides of the main files.
    pub pages: Option<u64>,
}

impl Entry {
    /// Returns the day on which the work itself last changed, if that is known. The day on which
    /// somebody listed another's work says nothing about that.
    pub fn last_change(&self) -> Option<Day> {
        let last_activity = self.mirror.as_ref().and_then(|mirror| mirror.last_activity);
        let stated = self.released.max(last_activity);
        if stated.is_some() || self.is_outside() || self.is_document() {
            return stated;
        }
        Some(self.updated.day())
    }

    /// Whether this is an asset that is read and adapted, and not operated.
    pub fn is_document(&self) -> bool {
        self.asset_type().is_some_and(AssetType::is_document)
    }

    /// Returns the tasks that say something about the entry.
    pub fn named_tasks(&self) -> impl Iterator<Item = &str> {
        let tasks = self.tasks.iter().map(String::as_str);
        tasks.filter(|id| *id != kreisnetz_entries::task::OTHER)
    }

    pub fn asset_type(&self) -> Option<AssetType> {
        AssetType::from_value(self.subtype.as_deref()?)
    }

    /// Whether this node's publisher has signed the entry.
    pub fn is_own(&self) -> bool {
        self.publisher.admission == Admission::Own
    }

    /// Returns the publisher, unless the entry is a mirror.
    pub fn author(&self) -> Option<&Publisher> {
        match self.mirror {
            Some(_) => None,
            None => Some(&self.publisher),
        }
    }

    /// Whether this is a mirror that has to be shown with its publisher. See [`Mirror::contested`].
    pub fn is_contested(&self) -> bool {
        self.mirror.as_ref().is_some_and(|mirror| mirror.contested)
    }

    /// Whether a county can adopt this entry.
    pub fn is_adoptable(&self) -> bool {
        self.kind.schema().is_some_and(|schema| schema.adoptable)
    }

    /// Whether another county can reuse or join it.
    pub fn is_reusable(&self) -> bool {
        self.availability.is_some_and(Availability::is_shared)
    }

    pub fn is_joinable(&self) -> bool {
        self.availability == Some(Availability::Joinable)
    }

    /// Whether this is a mirror, and so not the work of `publisher`.
    pub fn is_outside(&self) -> bool {
        self.mirror.is_some()
    }

    /// Returns the vendor of a mirror, or else the name of the publisher.
    pub fn maker(&self) -> Option<&UntrustedText> {
        if self.is_outside() {
            self.product.as_ref()?.vendor.as_ref()
        } else {
            Some(&self.publisher.name)
        }
    }

    /// Whether the entry is somebody else's work and can currently be adopted.
    pub fn is_offered(&self) -> bool {
        self.is_adoptable()
            && (self.is_outside() || !self.is_own())
            && !self.recalled
            && self.state != Some(State::Discontinued)
    }
}

/// An outside product.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Product {
    /// For an adoption, `county/slug` of the mirror that stands for the product, if there is one.
    #[serde(rename = "ref")]
    pub reference: Option<EntryName>,
    pub name: UntrustedText,
    pub vendor: Option<UntrustedText>,
}

impl Product {
    pub fn key(&self) -> ProductKey {
        let vendor = self.vendor.as_ref().map(UntrustedText::as_untrusted);
        ProductKey::new(self.name.as_untrusted(), vendor)
    }
}

/// The origin of an entry that was copied from a public directory.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Mirror {
    /// Name or URL of the directory, as given by the publisher.
    pub source: UntrustedText,
    /// URL of the software's repository.
    pub repository: Option<UntrustedText>,
    /// Day on which the entry was last checked against the public directory.
    pub as_of: Option<Day>,
    /// Day on which the software was last worked on, according to the directory.
    pub last_activity: Option<Day>,
    /// Whether the public directory no longer lists the software. Delisted entries do not appear in
    /// search results.
    pub delisted: bool,
    /// Whether lists show a different description of the same product, beside this one or instead of it.
    pub contested: bool,
    /// The users that the directory names. They count nowhere.
    pub used_by: Vec<UntrustedText>,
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
    pub executable: bool,
    /// The target, if the file is a symbolic link.
    pub link: Option<UntrustedText>,
}
