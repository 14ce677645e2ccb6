//! The files that our catalog already makes public.

use std::cell::OnceCell;
use std::collections::BTreeSet;

use kreisnetz_api::failure::Failure;
use kreisnetz_entries::manifest::ManifestFile;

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

    /// Whether one of the files has the bytes of `file`.
    pub(super) fn contains(&self, file: &ManifestFile) -> Result<bool, Failure> {
        let digests = match self.digests.get() {
            Some(digests) => digests,
            None => {
                let loaded = self.sources.public_digests()?;
                self.digests.get_or_init(|| loaded)
            }
        };
        Ok(digests.contains(file.sha256()))
    }
}
