//! Pins the revisions of the entries that this county has adopted, so that it can compare them with
//! later ones.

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
        .flat_map(|(_, adoption)| adopted_version(derived, adoption))
        .collect();
    // `show --diff` also compares with what was only downloaded.
    for (entry_key, held) in derived.local_releases.iter() {
        if held.has_files {
            pinned.extend(revisions(entry_key, held));
        }
    }
    pinned
}

fn adopted_version(derived: &Derived, adoption: &Adoption) -> Vec<PinnedVersion> {
    match derived.local_releases.adopted(adoption) {
        Some(held) => revisions(&adoption.target, held),
        None => Vec::new(),
    }
}

/// Returns the recorded revisions of the entry and of its release.
fn revisions(entry_key: &EntryKey, held: &LocalRelease) -> Vec<PinnedVersion> {
    let EntryKey { publisher, slug } = entry_key;
    let mut versions = Vec::new();
    versions.extend(
        held.revision
            .map(|digest| (*publisher, slug.clone(), digest)),
    );
    if let Some((release, digest)) = held.release.as_ref().zip(held.release_revision) {
        versions.push((*publisher, slug.of_release(release.id()), digest));
    }
    versions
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
