//! Pins the entry versions that this county has adopted or judged, for as long as our catalog
//! references them.

use std::collections::BTreeSet;

use kreisnetz_api::failure::Failure;
use kreisnetz_catalog::Change;
use kreisnetz_entries::entry::{Entry, EntryRef};
use kreisnetz_identity::{Digest, PublisherId};
use kreisnetz_store::KeptVersion;

use super::Storage;
use crate::derived::{Derived, Judgement, Subject};
use kreisnetz_home::store;

/// Returns the versions referenced by our adoptions and judgements.
pub(crate) fn kept(derived: &Derived, own: PublisherId) -> BTreeSet<KeptVersion> {
    let judged = derived.judgements.by(own);
    let judged = judged.flat_map(|judgement| judgement.pins.iter().map(version));
    let adopted = derived.ledger.by(own).map(|(_, adoption)| {
        let (publisher, slug) = adoption.named.clone();
        (publisher, slug, adoption.about_digest)
    });
    adopted.chain(judged).collect()
}

fn version(pin: &EntryRef) -> KeptVersion {
    (pin.publisher(), pin.slug().clone(), pin.digest())
}

/// Returns the versions of `subject` referenced by our adoptions and judgements, as pairs of head
/// sequence number and digest.
pub fn versions_named(
    derived: &Derived,
    own: PublisherId,
    subject: &Subject,
) -> Vec<(u64, Digest)> {
    let adopted = derived
        .ledger
        .by(own)
        .filter(|(_, adoption)| adoption.named == *subject)
        .map(|(_, adoption)| (adoption.about_seq, adoption.about_digest));
    let judged = derived
        .judgements
        .by(own)
        .flat_map(|judgement| &judgement.pins);
    let judged = judged
        .filter(|pin| pin.publisher() == subject.0 && *pin.slug() == subject.1)
        .map(|pin| (pin.seq(), pin.digest()));
    adopted.chain(judged).collect()
}

/// Returns the versions referenced by the adoptions and judgements in `changes`.
fn named(changes: &[Change], own: PublisherId) -> impl Iterator<Item = KeptVersion> {
    let entry = |change: &Change| match change {
        Change::Put { entry, .. } => Entry::parse(entry).ok(),
        Change::Withdraw { .. } => None,
    };
    changes.iter().filter_map(entry).flat_map(move |entry| {
        let adopted = entry.adoption().map(|adoption| version(adoption.about()));
        let judged = Judgement::of(own, 0, &entry)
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
    pub fn keep_named(&mut self, changes: &[Change]) -> Result<(), Failure> {
        let mut versions = kept(&self.derived.borrow(), self.signer.publisher());
        let held = versions.len();
        versions.extend(named(changes, self.signer.publisher()));
        if versions.len() == held {
            return Ok(());
        }
        self.store
            .keep_entries(&versions)
            .map(|_| ())
            .map_err(|fault| store::fault_failure(&fault))
    }

    /// Unpins versions that our entries no longer reference.
    pub(crate) fn keep_named_only(&mut self) -> Result<(), Failure> {
        let versions = kept(&self.derived.borrow(), self.signer.publisher());
        self.store
            .keep_entries(&versions)
            .map(|_| ())
            .map_err(|fault| store::fault_failure(&fault))
    }
}
