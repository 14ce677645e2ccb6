//! Pins the signed entries that name the files which this county has adopted or saved, so that it can
//! still verify them. Nothing else is pinned, because it would keep text that its author has removed.

use std::collections::BTreeSet;

use kreisnetz_api::failure::Failure;
use kreisnetz_catalog::Change;
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::entry::Entry;
use kreisnetz_home::store;
use kreisnetz_identity::PublisherId;
use kreisnetz_store::PinnedVersion;

use super::Storage;
use crate::derived::{Adoption, Derived, LocalRelease};

pub fn pinned_versions(derived: &Derived, own: PublisherId) -> BTreeSet<PinnedVersion> {
    let adoptions = derived.adoptions_by(own);
    let mut pinned: BTreeSet<_> = adoptions
        .filter_map(|(_, adoption)| adopted_version(derived, adoption))
        .collect();
    for (entry_key, held) in derived.local_releases.iter() {
        if held.has_files {
            pinned.extend(version_of(entry_key, held));
        }
    }
    pinned
}

fn adopted_version(derived: &Derived, adoption: &Adoption) -> Option<PinnedVersion> {
    version_of(&adoption.target, derived.local_releases.adopted(adoption)?)
}

fn version_of(entry_key: &EntryKey, held: &LocalRelease) -> Option<PinnedVersion> {
    let (key, revision) = held.signed_files(entry_key)?;
    Some((key.publisher, key.slug, revision?))
}

impl Storage {
    /// Pins the entry versions that `changes` refer to, so that the store keeps them.
    ///
    /// Call this before signing, because an entry's publisher may replace it at any moment.
    pub fn pin_referenced(&mut self, changes: &[Change]) -> Result<(), Failure> {
        let derived = self.derived();
        let own = self.own();
        let mut pinned = pinned_versions(&derived, own);
        let before = pinned.len();

        for change in changes {
            let Change::Put { entry, .. } = change else {
                continue;
            };
            let Ok(entry) = Entry::parse(entry) else {
                continue;
            };
            if let Some(adoption) = Adoption::from_entry(own, 0, &entry) {
                pinned.extend(adopted_version(&derived, &adoption));
            }
        }

        if pinned.len() == before {
            return Ok(());
        }
        self.store
            .set_pinned(&pinned)
            .map(|_| ())
            .map_err(|error| store::storage_failure(&error))
    }

    /// Unpins versions that our entries no longer reference.
    pub(crate) fn unpin_unreferenced(&mut self) -> Result<(), Failure> {
        let versions = pinned_versions(&self.derived(), self.own());
        self.store
            .set_pinned(&versions)
            .map(|_| ())
            .map_err(|error| store::storage_failure(&error))
    }
}
