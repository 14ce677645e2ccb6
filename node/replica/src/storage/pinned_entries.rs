//! Pins the entry versions that this county has adopted or reported on, for as long as our
//! catalog references them.

use std::collections::BTreeSet;

use kreisnetz_api::failure::Failure;
use kreisnetz_catalog::Change;
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::entry::{Entry, EntryRef};
use kreisnetz_identity::{Digest, PublisherId};
use kreisnetz_store::PinnedVersion;

use super::Storage;
use crate::derived::{Adoption, Derived};
use kreisnetz_home::store;

/// Returns the versions referenced by our adoptions and reports.
pub fn pinned_versions(derived: &Derived, own: PublisherId) -> BTreeSet<PinnedVersion> {
    let adoptions = derived.adoptions_by(own);
    let adopted = adoptions.filter_map(|(_, adoption)| adopted_version(derived, adoption));
    let named = reported_on(derived, own).filter_map(version);
    adopted.chain(named).collect()
}

fn adopted_version(derived: &Derived, adoption: &Adoption) -> Option<PinnedVersion> {
    let EntryKey { publisher, slug } = adoption.target.clone();
    Some((
        publisher,
        slug,
        derived.local_releases.adopted_digest(adoption)?,
    ))
}

/// Returns the references in our reports.
fn reported_on(derived: &Derived, own: PublisherId) -> impl Iterator<Item = &EntryRef> {
    let rows = derived.model.catalog(own);
    rows.filter(|row| row.report_type.is_some())
        .flat_map(|row| &row.about)
}

fn version(to: &EntryRef) -> Option<PinnedVersion> {
    Some((to.publisher(), to.slug().clone(), to.pin()?.1))
}

/// Returns the versions of `entry_key` that we have adopted or reported on, as `(sequence number,
/// digest)`. An unknown version is `None`.
pub fn referenced_versions(
    derived: &Derived,
    own: PublisherId,
    entry_key: &EntryKey,
) -> Vec<Option<(u64, Digest)>> {
    let adopted = derived
        .adoptions_by(own)
        .filter(|(_, adoption)| adoption.target == *entry_key)
        .map(|(_, adoption)| derived.local_releases.version_in_use(adoption).pin);
    let named = reported_on(derived, own);
    let named =
        named.filter(|to| to.publisher() == entry_key.publisher && *to.slug() == entry_key.slug);
    adopted.chain(named.map(EntryRef::pin)).collect()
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
            if entry.report().is_some() {
                pinned.extend(entry.about().iter().filter_map(version));
            }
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
