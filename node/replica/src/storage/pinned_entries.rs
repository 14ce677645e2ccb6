//! Pins the entry versions that this county has adopted or reported on, for as long as our
//! catalog references them. Also maintains the private record of the versions in use.

use std::collections::BTreeSet;
use std::sync::Arc;

use kreisnetz_api::failure::Failure;
use kreisnetz_catalog::Change;
use kreisnetz_entries::Slug;
use kreisnetz_entries::entry::{Entry, EntryRef};
use kreisnetz_identity::{Digest, PublisherId};
use kreisnetz_store::PinnedVersion;

use super::Storage;
use crate::derived::{Derived, PrivateVersions, Subject, VersionInUse};
use kreisnetz_home::store;

/// Returns the versions referenced by our adoptions and reports.
pub fn pinned_versions(derived: &Derived, own: PublisherId) -> BTreeSet<PinnedVersion> {
    let adoptions = derived.adoptions_by(own);
    let adopted = adoptions.filter_map(|(_, adoption)| {
        let (publisher, slug) = adoption.target.clone();
        Some((publisher, slug, derived.versions.digest(adoption)?))
    });
    let named = reported_on(derived, own).filter_map(version);
    adopted.chain(named).collect()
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

/// Returns the versions of `subject` that we have adopted or reported on, as `(sequence number,
/// digest)`. An unknown version is `None`.
pub fn referenced_versions(
    derived: &Derived,
    own: PublisherId,
    subject: &Subject,
) -> Vec<Option<(u64, Digest)>> {
    let adopted = derived
        .adoptions_by(own)
        .filter(|(_, adoption)| adoption.target == *subject)
        .map(|(_, adoption)| derived.versions.of(adoption).pin);
    let named = reported_on(derived, own);
    let named = named.filter(|to| to.publisher() == subject.0 && *to.slug() == subject.1);
    adopted.chain(named.map(EntryRef::pin)).collect()
}

impl Storage {
    /// Pins the entry versions that `changes` refer to, so that the store keeps them.
    ///
    /// Call this before signing, because an entry's publisher may replace it at any moment.
    pub fn pin_referenced(&mut self, changes: &[Change]) -> Result<(), Failure> {
        let derived = self.derived.borrow().clone();
        let own = self.own();
        let mut private = PrivateVersions::clone(&derived.versions);
        let mut pinned = pinned_versions(&derived, own);
        let before = pinned.len();

        for change in changes {
            let key = (own, change.slug().clone());
            let entry = match change {
                Change::Put { entry, .. } => Entry::parse(entry).ok(),
                Change::Withdraw { .. } => None,
            };
            let Some(entry) = entry else {
                private.remove(&key);
                continue;
            };
            if entry.report().is_some() {
                pinned.extend(entry.about().iter().filter_map(version));
            }
            pinned.extend(self.track_adoption(key, &entry, &mut private)?);
        }

        self.store_versions(private)?;
        if pinned.len() == before {
            return Ok(());
        }
        self.store
            .set_pinned(&pinned)
            .map(|_| ())
            .map_err(|error| store::storage_failure(&error))
    }

    /// Records which version of the adopted entry is in use. Returns the version that the store
    /// must keep.
    fn track_adoption(
        &self,
        key: Subject,
        entry: &Entry,
        private: &mut PrivateVersions,
    ) -> Result<Option<PinnedVersion>, Failure> {
        let adoption = entry.adoption();
        let about = adoption.as_ref().and_then(|view| view.about());
        let Some(about) = about.filter(|about| about.pin().is_none()) else {
            private.remove(&key);
            return Ok(about.and_then(version));
        };

        let target = (about.publisher(), about.slug().clone());
        let mut record = match private.get(&key, &target) {
            Some(record) => record.clone(),
            None => VersionInUse {
                pin: self.unrecorded_pin(&key, &target)?,
                name: None,
            },
        };
        // A published version supersedes the recorded one, which must not come back later.
        if adoption.as_ref().and_then(|view| view.version()).is_some() {
            record.name = None;
        }

        let pinned = version(&about.clone().with_pin(record.pin));
        private.set(key, target, record);
        Ok(pinned)
    }

    /// Returns the version of `target` that our adoption `key` refers to if it has no private record.
    fn unrecorded_pin(
        &self,
        key: &Subject,
        target: &Subject,
    ) -> Result<Option<(u64, Digest)>, Failure> {
        let derived = self.derived.borrow().clone();
        let row = derived.model.row(key);
        let subject = row.and_then(|row| derived.adopted_by(row));
        let before = subject
            .into_iter()
            .flat_map(|subject| derived.adoptions_of(subject))
            .find(|other| other.adopter == key.0 && other.target == *target);
        // If the record was lost, the current entry says nothing about the adopted one.
        if let Some(before) = before {
            return Ok(before.pin());
        }

        let leaf = self.store.reader().leaf(&target.0, &target.1);
        let leaf = leaf.map_err(store::read_failure)?;
        Ok(leaf.and_then(|leaf| Some((leaf.rev(), leaf.entry()?.0))))
    }

    /// Records which version of the entry `about` we use, without publishing that information.
    /// `slug` identifies our adoption of the entry.
    pub(super) fn record_version(
        &mut self,
        slug: Slug,
        about: &EntryRef,
        name: Option<String>,
    ) -> Result<(), Failure> {
        let mut private = PrivateVersions::clone(&self.derived.borrow().versions);
        let target = (about.publisher(), about.slug().clone());
        let pin = about.pin();
        private.set((self.own(), slug), target, VersionInUse { pin, name });
        self.store_versions(private)?;
        self.unpin_unreferenced()
    }

    fn store_versions(&self, private: PrivateVersions) -> Result<(), Failure> {
        if *self.derived.borrow().versions != private {
            private.save(&self.versions_file)?;
            self.modify_derived(|derived| derived.versions = Arc::new(private));
        }
        Ok(())
    }

    /// Unpins versions that our entries no longer reference.
    pub(crate) fn unpin_unreferenced(&mut self) -> Result<(), Failure> {
        let versions = pinned_versions(&self.derived.borrow(), self.own());
        self.store
            .set_pinned(&versions)
            .map(|_| ())
            .map_err(|error| store::storage_failure(&error))
    }
}
