//! The files that our catalog already makes public.

use std::cell::OnceCell;
use std::collections::BTreeSet;

use kreisnetz_api::failure::Failure;
use kreisnetz_entries::manifest::ManifestFile;
use kreisnetz_identity::Digest;

use super::archives;
use super::names::has_extension;
use crate::PlanSources;

/// The files of all our entries and releases that are not withdrawn.
pub(crate) struct PublicFiles<'a> {
    sources: &'a PlanSources,
    /// Loaded for the first finding, since it takes every manifest.
    digests: OnceCell<BTreeSet<[u8; 32]>>,
}

impl<'a> PublicFiles<'a> {
    pub(crate) const fn new(sources: &'a PlanSources) -> Self {
        Self {
            sources,
            digests: OnceCell::new(),
        }
    }

    /// Returns the digests of the members of those published `files` that are archives.
    pub(super) fn members(&self, files: &[ManifestFile]) -> BTreeSet<Digest> {
        let mut digests = BTreeSet::new();
        for file in files {
            if has_extension(file.path().as_str(), archives::EXTENSIONS)
                && let Some(archive) = self.sources.files.open(file)
            {
                // The author is merely asked again about what cannot be read.
                let _ = archives::read(archive, |_, bytes| {
                    digests.insert(Digest::of(bytes));
                });
            }
        }
        digests
    }

    /// Whether one of the files has the digest `sha256`.
    pub(super) fn contains(&self, sha256: &[u8; 32]) -> Result<bool, Failure> {
        let digests = match self.digests.get() {
            Some(digests) => digests,
            None => {
                let loaded = self.sources.public_digests()?;
                self.digests.get_or_init(|| loaded)
            }
        };
        Ok(digests.contains(sha256))
    }
}
