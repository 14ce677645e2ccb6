//! The lookups that a caller must provide to resolve a draft.

use std::collections::BTreeSet;

use jiff::civil::Date;
use kreisnetz_identity::Ags;

use crate::entry::{Entry, EntryRef, Writer};
use crate::manifest::ManifestFile;
use crate::path::SafePath;
use crate::reference::Reference;
use crate::{LocalNode, Slug};

/// The external data needed to convert a draft into an entry.
pub trait Context {
    /// Returns the publisher of the draft.
    fn author(&self) -> Writer;

    /// Returns the current date in UTC.
    fn today(&self) -> Date;

    /// Returns the currently published entry for `slug`, if any.
    fn previous(&self, slug: &Slug) -> Option<Entry>;

    /// Looks up the known entry or other draft that `reference` points to. Any `#part` suffix is
    /// preserved.
    ///
    /// `kinds` lists the allowed kinds. An empty list allows all kinds.
    fn resolve_ref(&self, reference: &Reference, kinds: &[&str]) -> Result<EntryRef, RefError>;

    /// Lists the file or folder at `path` for the manifest of the entry `slug`.
    ///
    /// The returned paths start with `path`. Inside a folder, names that match
    /// [`is_excluded`](super::is_excluded) are skipped.
    fn files(&self, slug: &Slug, path: &SafePath) -> Result<FileListing, FilesError>;

    /// Returns the visible files in the entry's folder that the draft does not list, sorted by
    /// name.
    fn unlisted_files(&self, _slug: &Slug, _listed: &[&str]) -> Vec<String> {
        Vec::new()
    }

    /// Returns the five-digit codes of former counties.
    fn predecessors(&self) -> &BTreeSet<Ags>;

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
    /// The entry exists, but not in the requested version.
    #[error("no such version")]
    Version,
    /// The entry was withdrawn.
    #[error("withdrawn")]
    Withdrawn,
    /// The entry has the wrong kind. Contains its actual kind.
    #[error("wrong kind of entry: {0}")]
    Kind(String),
    /// The entry has no part with the requested name.
    #[error("no such part")]
    Part,
    /// The reference could not be looked up. Linting reports a note, and publishing reports an
    /// error.
    #[error("reference not checked")]
    Unchecked,
}

/// The files found under a path given in a draft.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct FileListing {
    pub files: Vec<ManifestFile>,
    /// Paths of skipped files and folders.
    pub skipped: Vec<String>,
}

/// Error listing the files of a draft.
#[derive(Clone, Debug, Eq, PartialEq, thiserror::Error)]
pub enum FilesError {
    /// There is no such file or folder.
    #[error("no such file or folder")]
    NotFound,
    /// The path is unreadable, is neither a file nor a folder, or contains an unsafe name.
    #[error("unreadable: {0}")]
    Unreadable(String),
    /// The file at this path contains a private key or an access token.
    #[error("contains a secret: {0}")]
    Secret(String),
    /// The file at this path contains personal data.
    #[error("names a person: {0}")]
    Person(String),
    /// The files could not be checked. Linting reports a note, and publishing reports an error.
    #[error("files not checked")]
    Unchecked,
}
