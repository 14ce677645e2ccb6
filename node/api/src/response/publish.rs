//! `kreisnetz.publish/1`: response to `publish` and `withdraw`.

use kreisnetz_entries::kind::EntryKind;
use kreisnetz_entries::reference::EntryName;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Document;
use crate::i18n::{Message, SuggestedCommand, msg};
use crate::{ContactInfo, Problem, Publisher, terminal};

/// Result of signing a new version of the local catalog.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct PublishData {
    pub dry_run: bool,
    pub publisher: Publisher,
    pub epoch: u64,
    /// Previous sequence number; 0 for the first publication.
    pub seq_before: u64,
    /// New sequence number; equals `seq_before` if nothing changed.
    pub seq_after: u64,
    /// Digest of the new signed catalog head; `null` in a dry run.
    pub head: Option<String>,
    /// Merkle root of the catalog.
    pub root: String,
    /// Number of entries in the catalog, including withdrawn ones.
    pub count: u64,
    pub changes: Vec<Change>,
    /// What is on offer afterwards, for each asset whose releases or recalls are concerned.
    pub offers: Vec<crate::OfferChange>,
    /// The releases about which a recall with `before` has had to guess. Omitted if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub doubtful: Vec<crate::DoubtfulRelease>,
    /// What may still show the data after an erasure. Omitted if there is nothing.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub leftovers: Option<Leftovers>,
    /// Digest of the changes. To approve the changes of a dry run, pass this value as `shown` in
    /// the real request.
    pub shown: String,
    /// Warnings about the input, and what was left out.
    pub problems: Vec<Problem>,
    /// Publishers known to have received the new catalog version.
    pub held_by: Vec<Publisher>,
    /// Whether the network has no other member that could receive it.
    pub is_alone: bool,
    /// The contact in the publisher's profile, if a changed entry has none of its own and will be
    /// shown with it. Omitted unless this is a dry run.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub profile_contact: Option<ContactInfo>,
    /// The email addresses and phone numbers in the new and changed entries, but not in their files.
    pub contact_details: Vec<String>,
    /// Command that undoes the change.
    pub undo: Option<SuggestedCommand>,
}

/// What an erasure leaves public, although it may contain the same data.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Leftovers {
    pub copies: Vec<LeftoverCopy>,
    /// The slugs of the assets that lose a release, and keep their logo or screenshots.
    pub pictures: Vec<String>,
    /// The command that erases all of that.
    pub command: SuggestedCommand,
}

/// A release or an entry that has files of an erased one.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct LeftoverCopy {
    pub slug: String,
    /// `null` if the whole entry is meant.
    pub release: Option<crate::ReleaseLabel>,
    /// The paths that those files have there. Empty for a release that is withdrawn already.
    pub files: Vec<String>,
}

impl LeftoverCopy {
    /// The most paths that a message names.
    const FILES_NAMED: usize = 5;

    pub fn message(&self) -> Message {
        let slug = &self.slug;
        let name = match &self.release {
            Some(release) => msg!("withdraw-copy-release", release = release.name(), slug),
            None => msg!("withdraw-copy-entry", slug),
        };
        if self.files.is_empty() {
            return msg!("warning-erasure_withdrawn_copy", name);
        }
        let named = self.files.iter().take(Self::FILES_NAMED);
        let mut files: Vec<_> = named.map(|path| terminal::line(path)).collect();
        if self.files.len() > Self::FILES_NAMED {
            files.push("…".to_owned());
        }
        msg!(
            "warning-erasure_copy",
            name,
            count = self.files.len(),
            files = files.join(", ")
        )
    }
}

#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Operation {
    Add,
    Change,
    /// Withdraws the entry, leaving a tombstone in the catalog.
    Withdraw,
}

/// A change to one entry of the catalog.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct Change {
    pub op: Operation,
    /// Reference of the entry, `county/slug`.
    #[serde(rename = "ref")]
    pub reference: EntryName,
    /// Kind of the entry, such as `asset`.
    pub kind: EntryKind,
    /// The type of an asset, such as `software` or `statute`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub subtype: Option<String>,

    /// Whether the new entry is the adoption of a document.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub adopts_document: bool,
    /// Combined size of the entry and its files.
    pub bytes: u64,
    /// SHA-256 of the new entry, for an asset together with its latest release; `null` for a withdrawal.
    pub digest: Option<String>,
    /// The reason code of a withdrawal.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
    /// Every value that is added, changed or removed.
    pub fields: Vec<crate::Difference>,
    /// The licence of the new entry, even if it is unchanged.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub licence: Option<String>,
    /// The version of the new entry, even if it is unchanged.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub version: Option<String>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub files: Vec<PlannedFile>,
    /// Number of other counties that already have the files. Omitted in a dry run or if there are
    /// no files.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub files_held_by: Option<u64>,
}

/// An asset file to be published.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct PlannedFile {
    /// Path relative to the asset's directory.
    pub path: String,
    pub size_bytes: u64,
}

impl Document for PublishData {
    const SCHEMA: &'static str = "kreisnetz.publish/1";
}
