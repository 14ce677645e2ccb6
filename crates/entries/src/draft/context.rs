//! The lookups that a caller must provide to resolve a draft.

use jiff::civil::Date;

use super::Content;
use crate::entry::{Entry, EntryRef, Writer};
use crate::manifest::ManifestFile;
use crate::path::SafePath;
use crate::reference::Reference;
use crate::schema::Path;
use crate::{LocalNode, Slug};

/// A file or folder that a draft lists.
#[derive(Clone, Debug)]
pub struct ListedFile {
    /// The key that names it, such as `files[0].path`.
    pub key: Path,
    pub path: SafePath,
    /// Its position in `files`.
    pub index: usize,
    /// Whether it is the work itself, and no mere attachment.
    pub is_main: bool,
    /// Whether pages display it, as a logo or a screenshot.
    pub is_picture: bool,
    pub is_licence: bool,
}

/// The external data needed to convert a draft into an entry.
pub trait Context {
    /// Returns the publisher of the draft.
    fn author(&self) -> Writer;

    /// Returns the current date in UTC.
    fn today(&self) -> Date;

    /// Returns the currently published entry for `slug`, if any. An asset comes with its newest release.
    fn previous(&self, slug: &Slug) -> Option<Entry>;

    /// Looks up the known entry or other draft that `reference` points to.
    ///
    /// `kinds` lists the allowed kinds. An empty list allows all kinds.
    fn resolve_ref(&self, reference: &Reference, kinds: &[&str]) -> Result<EntryRef, RefError>;

    /// Returns the files of the entry `slug` that are at or below the `listed` path.
    fn files(&self, slug: &Slug, listed: &ListedFile) -> Vec<ManifestFile>;

    /// Returns the git commit that the files of the draft come from.
    fn commit(&self) -> Option<&str> {
        None
    }

    /// Returns what the draft's documents say.
    fn content(&self) -> Content {
        Content::default()
    }

    /// Returns the local node's peer id and addresses. They override the values written in the
    /// draft of the `node` entry.
    fn local_node(&self) -> Option<&LocalNode> {
        None
    }
}

#[derive(Clone, Debug, Eq, PartialEq, thiserror::Error)]
pub enum RefError {
    /// The publisher has no such entry.
    #[error("no such entry")]
    NotFound,
    /// The entry does not exist, but a similar one does. Contains the reference to suggest instead.
    #[error("no such entry (a similar one exists)")]
    Similar(String),
    /// No publisher has this name.
    #[error("no such publisher")]
    Publisher,
    /// Several publishers have this name. Contains their slugs.
    #[error("ambiguous publisher name")]
    Ambiguous(Vec<String>),
    /// The entry was withdrawn.
    #[error("withdrawn")]
    Withdrawn,
    /// The entry has the wrong kind. Contains its actual kind.
    #[error("wrong kind of entry: {0}")]
    Kind(String),
}
