//! Pins the entry versions that this county has adopted or judged, for as long as our catalog
//! references them.

use std::collections::BTreeSet;

use kreisnetz_api::failure::Failure;
use kreisnetz_catalog::Change;
use kreisnetz_entries::entry::{Entry, EntryRef};
use kreisnetz_identity::{Digest, PublisherId};
use kreisnetz_store::PinnedVersion;

use super::Storage;
use crate::derived::{Derived, Judgement, Subject};
use kreisnetz_home::store;

/// Returns the versions referenced by our adoptions and judgements.
pub(crate) fn pinned_versions(derived: &Derived, own: PublisherId) -> BTreeSet<PinnedVersion> {
    let judged = derived.judgements.by_author(own);
    let judged = judged.flat_map(|judgement| judgement.pins.iter().map(version));
    let adopted = derived.adoptions.by_adopter(own).map(|(_, adoption)| {
        let (publisher, slug) = adoption.target.clone();
        (publisher, slug, adoption.about_digest)
    });
    adopted.chain(judged).collect()
}

fn version(pin: &EntryRef) -> PinnedVersion {
    (pin.publisher(), pin.slug().clone(), pin.digest())
}

/// Returns the versions of `subject` referenced by our adoptions and judgements, as pairs of head
/// sequence number and digest.
pub fn referenced_versions(
    derived: &Derived,
    own: PublisherId,
    subject: &Subject,
) -> Vec<(u64, Digest)> {
    let adopted = derived
        .adoptions
        .by_adopter(own)
        .filter(|(_, adoption)| adoption.target == *subject)
        .map(|(_, adoption)| (adoption.about_seq, adoption.about_digest));
    let judged = derived
        .judgements
        .by_author(own)
        .flat_map(|judgement| &judgement.pins);
    let judged = judged
        .filter(|pin| pin.publisher() == subject.0 && *pin.slug() == subject.1)
        .map(|pin| (pin.seq(), pin.digest()));
    adopted.chain(judged).collect()
}

/// Returns the versions referenced by the adoptions and judgements in `changes`.
fn versions_in(changes: &[Change], own: PublisherId) -> impl Iterator<Item = PinnedVersion> {
    let entry = |change: &Change| match change {
        Change::Put { entry, .. } => Entry::parse(entry).ok(),
        Change::Withdraw { .. } => None,
    };
    changes.iter().filter_map(entry).flat_map(move |entry| {
        let adopted = entry.adoption().map(|adoption| version(adoption.about()));
        let judged = Judgement::from_entry(own, 0, &entry)
            .map(|judgement| judgement.pins)
            .unwrap_or_default();
        adopted
            .into_iter()
            .chain(judged.iter().map(version))
            .collect::<Vec<_>>()
    })
}

impl Storage {
    /// Pins the versions that `changes` reference. This happens before signing, since a publisher
    /// may replace its version at any moment.
    pub fn pin_referenced(&mut self, changes: &[Change]) -> Result<(), Failure> {
        let mut versions = pinned_versions(&self.derived.borrow(), self.own());
        let before = versions.len();
        versions.extend(versions_in(changes, self.own()));
        if versions.len() == before {
            return Ok(());
        }
        self.store
            .set_pinned(&versions)
            .map(|_| ())
            .map_err(|error| store::storage_failure(&error))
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
