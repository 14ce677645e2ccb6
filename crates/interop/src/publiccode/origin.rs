//! Where a file came from, and for whom it is imported.

use std::collections::BTreeSet;
use std::fmt;

use kreisnetz_entries::path::SafePath;

use super::web;

/// Where the file came from.
#[derive(Clone, Debug, Default)]
pub struct Origin {
    label: String,
    place: Option<String>,
    beside: BTreeSet<String>,
    refused: BTreeSet<String>,
    is_mirrored: bool,
}

/// A file that the publiccode.yml names and that lies beside it: to be copied into the folder of
/// the draft, under the same path.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Beside {
    /// Path relative to the publiccode.yml, in NFC, fit for a manifest.
    pub path: String,
    /// `logo` or `screenshot`.
    pub role: &'static str,
}

/// For whom the file is read.
#[derive(Clone, Debug, Default)]
pub struct Context {
    /// AGS of the publisher, five or eight digits; nothing for a partner or where it is not known.
    pub ags: Option<String>,
    /// Slug of the draft; taken from the name of the software where it is absent or no slug.
    pub slug: Option<String>,
    /// The publisher's role mailbox, which stands in for persons in the copy that replicates.
    pub mailbox: Option<Mailbox>,
}

/// A role and its address.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Mailbox {
    role: String,
    email: String,
}

impl Origin {
    /// Names the file, such as `publiccode.yml` or `-`.
    #[must_use]
    pub fn labelled(label: &str) -> Self {
        Self {
            label: label.to_owned(),
            ..Self::default()
        }
    }

    /// Adds the repository that the file lies in, which tells originals, forks and variants apart:
    /// an address as git knows it, without the name and password that it may hold. One that leads
    /// to no host says nothing.
    #[must_use]
    pub fn in_repository(mut self, place: &str) -> Self {
        self.place = web::of_remote(place);
        self
    }

    /// Adds the paths of files beside the publiccode.yml, relative to it and with `/`: only those
    /// can become files of the draft.
    #[must_use]
    pub fn with_files_beside(mut self, paths: impl IntoIterator<Item = String>) -> Self {
        self.beside.extend(
            paths
                .into_iter()
                .filter_map(|path| Some(SafePath::written(&path).ok()?.as_str().to_owned())),
        );
        self
    }

    /// Takes files out of those beside the publiccode.yml, under the paths that [`Beside`] names:
    /// the caller does not give them out.
    #[must_use]
    pub fn without_files(mut self, paths: impl IntoIterator<Item = String>) -> Self {
        self.refused.extend(paths);
        self
    }

    /// Says that the file describes somebody else's software and nobody will finish the draft. It
    /// then has no guessed values and no files, and any language of Europe will do.
    #[must_use]
    pub const fn mirrored(mut self) -> Self {
        self.is_mirrored = true;
        self
    }

    pub(crate) const fn is_mirrored(&self) -> bool {
        self.is_mirrored
    }

    /// Returns the name of the file.
    #[must_use]
    pub fn label(&self) -> &str {
        &self.label
    }

    pub(crate) fn place(&self) -> Option<&str> {
        self.place.as_deref()
    }

    pub(crate) fn has_beside(&self, path: &str) -> bool {
        self.beside.contains(path)
    }

    pub(crate) fn refuses(&self, path: &str) -> bool {
        self.refused.contains(path)
    }
}

impl fmt::Display for Origin {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(self.place.as_deref().unwrap_or(&self.label))
    }
}

impl Mailbox {
    /// Makes a mailbox; both texts are the publisher's own and were checked where it wrote them.
    #[must_use]
    pub fn new(role: &str, email: &str) -> Self {
        Self {
            role: role.to_owned(),
            email: email.to_owned(),
        }
    }

    pub(crate) fn role(&self) -> &str {
        &self.role
    }

    pub(crate) fn email(&self) -> &str {
        &self.email
    }
}
