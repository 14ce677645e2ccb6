//! The folders in which releases were saved, and their updates.

use kreisnetz_entries::reference::EntryName;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Document;
use crate::{HeldRelease, ReleaseInfo, ReleaseLabel, UntrustedText};

#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct FoldersData {
    /// Sorted by entry and folder.
    pub items: Vec<FolderItem>,
}

impl Document for FoldersData {
    const SCHEMA: &'static str = "kreisnetz.folders/1";
}

/// A folder. An adoption or an open warning without a folder is an item too.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct FolderItem {
    /// Its absolute path. The node does not know whether it still exists.
    pub folder: Option<String>,
    /// The entry, as `county/slug`.
    #[serde(rename = "ref")]
    pub reference: EntryName,
    #[serde(flatten)]
    pub release: ReleaseLabel,
    /// SHA-256 of the list of its files.
    pub manifest: Option<String>,
    /// `null` if nothing is on offer.
    pub offer: Option<NamedRelease>,
    pub state: FolderState,
    /// The release to which an interrupted update leads.
    pub unfinished: Option<NamedRelease>,
    pub has_warning: bool,
    /// Whether the node has all files of the release, so that it needs nobody to go back to it.
    pub is_stored: bool,
}

#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct NamedRelease {
    #[serde(flatten)]
    pub label: ReleaseLabel,
    /// SHA-256 of the list of its files.
    pub manifest: Option<String>,
}

#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum FolderState {
    /// Nothing is on offer to which `update` would go.
    Current,
    Outdated,
    /// Another release was chosen while the present one was on offer.
    Declined,
    Interrupted,
    /// Only a restored backup knows the folder, so it may have been updated since.
    Unconfirmed,
    /// The folder no longer exists. Only the command line finds that out.
    Missing,
}

impl FolderState {
    pub const fn name(self) -> &'static str {
        match self {
            Self::Current => "current",
            Self::Outdated => "outdated",
            Self::Declined => "declined",
            Self::Interrupted => "interrupted",
            Self::Unconfirmed => "unconfirmed",
            Self::Missing => "missing",
        }
    }
}

/// What a client has done with a folder.
#[derive(Clone, Copy, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum FolderEvent {
    /// It holds the release.
    #[default]
    Saved,
    /// An update to the release is about to write its first file.
    Begun,
    /// That update has written its last file.
    Finished,
    Forgotten,
}

/// Response to a change of a folder's record.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct FolderData {
    /// The folder as it is recorded now; `null` if it is not.
    pub item: Option<FolderItem>,
    /// The release that it held, if no folder holds that any more.
    pub left: Option<HeldRelease>,
}

impl Document for FolderData {
    const SCHEMA: &'static str = "kreisnetz.folder/1";
}

/// Result of `update DIR`.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct UpdateData {
    pub dry_run: bool,
    /// The folder afterwards. In a dry run, it is unchanged.
    #[serde(flatten)]
    pub item: FolderItem,
    /// An interrupted update comes first. Empty if there was nothing to do.
    pub updates: Vec<FolderUpdate>,
    /// The releases that have left the folder, and that are still recorded as present.
    pub earlier: Vec<HeldRelease>,
}

impl Document for UpdateData {
    const SCHEMA: &'static str = "kreisnetz.update/1";
}

/// The change of a folder from one release to another.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct FolderUpdate {
    pub before: ReleaseLabel,
    pub after: ReleaseLabel,
    /// The releases that it includes, newest first.
    pub releases: Vec<ReleaseInfo>,
    pub added: usize,
    pub changed: usize,
    pub removed: usize,
    /// The files that the county had deleted, and that are written again.
    pub restored: Vec<UntrustedText>,
    /// The paths that stay as the county has them.
    pub kept: Vec<UntrustedText>,
    /// Whether the node has the files of the release `before`.
    pub has_way_back: bool,
}
