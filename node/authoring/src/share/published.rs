//! Compares the files with those of the last release.

use std::collections::BTreeMap;

use kreisnetz_api::File;
use kreisnetz_entries::draft::DRAFT_BYTES_MAX;
use kreisnetz_entries::encoding::decode_lossy;
use kreisnetz_home::read_file;
use kreisnetz_identity::Digest;

use super::Share;
use crate::files::licences;
use crate::files::names::{is_licence, is_publiccode};

/// Maximum size of a file that is compared with the published one.
const COMPARED_BYTES_MAX: u64 = 128 << 20;

/// The files of the last release.
#[derive(Debug, Default)]
pub struct Published {
    pub files: Vec<File>,
    /// The texts of its licence files and its `publiccode.yml` by their paths, as far as they could be read.
    pub texts: BTreeMap<String, String>,
}

impl Published {
    /// Returns those of `files` that [`Self::texts`] is about.
    pub fn text_files(files: &[File]) -> impl Iterator<Item = &File> {
        files.iter().filter(|file| {
            let path = file.path.as_untrusted();
            let is_wanted = is_licence(path) || is_publiccode(&path.to_lowercase());
            is_wanted && file.size_bytes <= DRAFT_BYTES_MAX as u64
        })
    }
}

impl Share {
    /// Whether the files that `is_wanted` are the same here as among the `published` ones.
    fn has_same(&self, published: &[File], is_wanted: fn(&str) -> bool) -> bool {
        let digest = |path| {
            let bytes = self.tree.as_ref()?.read(path, COMPARED_BYTES_MAX)?;
            Some(Digest::of(&bytes).to_string())
        };
        let ours: BTreeMap<_, _> = self
            .exported_files()
            .filter(|path| is_wanted(path))
            .map(|path| (path, digest(path)))
            .collect();
        let theirs: BTreeMap<_, _> = published
            .iter()
            .map(|file| (file.path.as_untrusted(), Some(file.sha256.clone())))
            .filter(|(path, _)| is_wanted(path))
            .collect();
        ours == theirs
    }

    /// Whether all of these files are among the `published` ones.
    pub fn is_among(&self, published: &[File]) -> bool {
        let is_published = |bytes: Option<Vec<u8>>| {
            let digest = bytes.map(|bytes| Digest::of(&bytes).to_string());
            published
                .iter()
                .any(|file| Some(&file.sha256) == digest.as_ref())
        };
        match &self.tree {
            Some(tree) => self
                .visible_files()
                .all(|path| is_published(tree.read(path, COMPARED_BYTES_MAX))),
            None => {
                let read = || read_file(&self.path, COMPARED_BYTES_MAX).ok();
                is_published(self.home.as_user(&self.path, read))
            }
        }
    }

    /// Whether the next release of software can do without the question for its licence. That is then
    /// the `stated` one, or else the one from `before`.
    ///
    /// `published` is `None` if the list of the last release's files could not be had.
    pub fn settles_licence(
        &self,
        stated: Option<&str>,
        before: Option<&str>,
        published: Option<&Published>,
    ) -> bool {
        let is_unchanged = |is_wanted: fn(&str) -> bool| {
            published.is_some_and(|release| self.has_same(&release.files, is_wanted))
        };
        if stated.is_some() && stated != before {
            // If the file has not changed, its licence is not new: the author has overruled it.
            return !is_unchanged(is_publiccode);
        }
        // Without any file that names the licence, a change would go unnoticed.
        let is_backed = before.is_none() || stated.is_some() || self.files().any(is_licence);
        let has_same_terms = is_unchanged(is_licence)
            || published.is_some_and(|release| self.differs_only_in_years(release));
        is_backed && has_same_terms
    }

    /// Whether the licence files are those of `published`, except for the years of their copyright.
    fn differs_only_in_years(&self, published: &Published) -> bool {
        let terms = |text: Option<&String>| text.map(|text| licences::without_years(text));
        let own = self.exported_files().filter(|path| is_licence(path));
        let ours: BTreeMap<_, _> = own
            .map(|path| {
                (
                    path,
                    terms(self.bytes(path).as_deref().map(decode_lossy).as_ref()),
                )
            })
            .collect();
        let paths = published.files.iter().map(|file| file.path.as_untrusted());
        let theirs: BTreeMap<_, _> = paths
            .filter(|path| is_licence(path))
            .map(|path| (path, terms(published.texts.get(path))))
            .collect();
        ours == theirs && ours.values().all(Option::is_some)
    }
}
