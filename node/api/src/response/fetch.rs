//! `kreisnetz.fetch/1`: result and progress of fetching an asset's files.

use kreisnetz_entries::reference::EntryName;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Document;
use crate::failure::{Cause, ErrorCode, Failure};
use crate::i18n::{Message, Value, msg};
use crate::{File, Publisher};

/// Result of fetching an asset's files.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct FetchData {
    /// `county/slug` of the asset.
    #[serde(rename = "ref")]
    pub reference: EntryName,
    #[serde(flatten)]
    pub release: crate::ReleaseLabel,
    /// Whether the files are available only because of `despite_recall`.
    pub recalled: bool,
    /// Whether the node knows of a change by the publisher that it has not received. It may be a recall.
    pub behind: bool,
    /// Whether the disk is too full for the publisher's changes, so that a recall would not arrive.
    pub refuses_changes: bool,
    /// Whether the node has had no contact to any member for 24 hours, so that a recall cannot have arrived.
    pub out_of_touch: bool,
    /// Whether nobody would be told of a recall, because `mail.relay` is empty.
    pub lacks_mail: bool,
    pub origin: FileOrigin,
    /// SHA-256 of the list of files; `null` for an entry without files.
    pub manifest: Option<String>,
    pub dry_run: bool,
    /// The asset's files, sorted by path.
    pub files: Vec<File>,
    /// Total size, counting identical files once.
    pub total_bytes: u64,
    /// Bytes downloaded by this request, or to be downloaded in a dry run.
    pub fetched_bytes: u64,
    /// Bytes that were already stored locally.
    pub resumed_bytes: u64,
    /// Publishers whose nodes served the files. In a dry run, the publishers whose nodes would be
    /// asked.
    pub holders: Vec<Publisher>,
    /// The file or folder that the command wrote.
    pub to: Option<String>,
}

/// What vouches for the files of an asset.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum FileOrigin {
    /// The signed entry names them.
    Entry,
    /// They are the adopted copy of a withdrawn or blocked entry, whose signed version is stored.
    AdoptedCopy,
    /// They are the adopted copy, but the signed entry is gone. Only local records name them.
    UnverifiedCopy,
}

impl Document for FetchData {
    const SCHEMA: &'static str = "kreisnetz.fetch/1";
}

/// One line of the response to a fetch. A complete response ends with `done` or `failed`.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum FetchLine {
    Progress(FetchProgress),
    Done(Box<FetchData>),
    Failed(Failure),
}

/// The progress of a fetch.
#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct FetchProgress {
    /// Bytes stored so far.
    pub done: u64,
    /// Total size in bytes, or 0 until the transfer starts.
    pub total: u64,
    /// Slugs of the members that are asked for the files. A long list ends with "…".
    pub asked: Vec<String>,
    /// Those of them that should keep a copy, and have answered that they have no room.
    pub without_room: Vec<String>,
}

impl FetchProgress {
    /// Returns the failure of a fetch that ends here. It names the members after its `summary`.
    pub fn failure(&self, code: ErrorCode, summary: Message) -> Failure {
        if self.asked.is_empty() {
            return Failure::new(code, summary);
        }
        let asked = self.asked.clone();
        let message = msg!("failure-asked", summary, asked = Value::list(&asked));
        let failure = Failure::new(code, message).with_cause(Cause::Undelivered { asked });

        // Once somebody has supplied data, the lack of room elsewhere explains nothing.
        if self.without_room.is_empty() || self.done > 0 {
            return failure;
        }
        failure.hint(msg!(
            "hint-no_holder-no_room",
            names = Value::list(&self.without_room)
        ))
    }
}
