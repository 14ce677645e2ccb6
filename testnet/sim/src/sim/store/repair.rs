//! Merges foreign heads, modelling `kreisnetz_store::repair`. Higher epochs are not handled,
//! because simulated counties never move to another machine.

use kreisnetz_catalog::{Head, Leaf, LeafTree, Merge, Revision};
use kreisnetz_identity::{Digest, Signer, Timestamp, Verified};

use super::Store;
use crate::sim::cast::NodeId;
use crate::sim::signed_catalog::SignedCatalog;

/// Outcome of a merge. The caller stores the result.
#[derive(Debug)]
pub(crate) enum Repair {
    Unchanged,
    /// The other machine's catalog is used unchanged.
    Adopted,
    Signed(SignedCatalog),
}

impl Store {
    /// Records that this machine has signed or merged a head.
    pub(crate) fn mark_merged(&mut self, head: Digest) {
        self.merged.insert(head);
    }

    /// Whether `head` is an unmerged fork of the signer's own catalog.
    pub(crate) fn is_unmerged(&self, signer: &Signer, head: &Verified<Head>) -> bool {
        head.has_delegation(signer.delegation()) && !self.merged.contains(&head.digest())
    }

    /// Merges a fork into the county's own catalog. Returns the outcome and the discarded leaves.
    pub(crate) fn repair(
        &mut self,
        (county, signer): (NodeId, &Signer),
        foreign: &SignedCatalog,
        now: Timestamp,
    ) -> (Repair, Vec<Leaf>) {
        self.mark_merged(foreign.head.digest());
        let Some(own) = self.catalog(county) else {
            return (Repair::Adopted, Vec::new());
        };

        let is_adopted = foreign.rank() > own.rank();
        let winner = if is_adopted { foreign } else { own };
        let merge = Merge::new((&own.head, &own.leaves), (&foreign.head, &foreign.leaves));
        let sign = || {
            let entries = foreign.entries.values().map(|entry| entry.to_vec());
            let revision = Revision::merged(&winner.head, &merge, entries.collect()).ok()?;
            let held = LeafTree::new(&own.leaves);
            let update = revision.sign(signer, now, &held, |digest| own.entry(digest));
            Some(SignedCatalog::of(&update.ok()?, Some(own)))
        };
        let signed = if merge.leaves == winner.leaves {
            None
        } else {
            sign()
        };

        let result = &signed.as_ref().unwrap_or(winner).leaves;
        let is_lost = |leaf: &&Leaf| {
            let kept = result.iter().find(|kept| kept.slug() == leaf.slug());
            kept.and_then(Leaf::entry) != leaf.entry()
        };
        let lost = own.leaves.iter().chain(&foreign.leaves).filter(is_lost);
        let lost = lost.cloned().collect();

        match signed {
            Some(signed) => (Repair::Signed(signed), lost),
            None if is_adopted => (Repair::Adopted, lost),
            None => (Repair::Unchanged, lost),
        }
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::collections::BTreeSet;
    use std::sync::Arc;

    use kreisnetz_catalog::{Delta, Ranked, Since};
    use kreisnetz_store::Publication;

    use super::*;
    use crate::sim::cast::Cast;
    use crate::sim::clock::START;
    use crate::sim::entries;
    use crate::sim::rng::SimRng;
    use crate::sim::signed_catalog::Draft;
    use crate::sim::store::InitialState;

    const UELZEN: NodeId = NodeId(0);

    /// A simulated store and a real store that receive the same operations.
    struct Machine {
        simulated: Store,
        real: kreisnetz_store::Store,
    }

    impl Machine {
        fn publish(&mut self, signer: &Signer, rng: &mut SimRng) {
            let before = self.simulated.catalog(UELZEN).cloned();
            let leaves = before.as_ref().map_or(&[][..], |own| &own.leaves);
            let title = rng.number().to_string();
            let changes: Vec<_> = entries::change(leaves, rng, &title, 200)
                .into_iter()
                .collect();
            let publication = Publication {
                changes: changes.clone(),
                issued: START,
            };
            kreisnetz_store::publish(&mut self.real, signer, publication).unwrap();
            let draft = Draft {
                changes,
                issued: START,
            };
            self.keep(SignedCatalog::sign(signer, before.as_deref(), draft).unwrap());
        }

        fn keep(&mut self, signed: SignedCatalog) {
            self.simulated.mark_merged(signed.head.digest());
            self.simulated.put(UELZEN, Arc::new(signed));
        }

        /// Merges a fork into the real and the simulated store, and compares the results. Returns
        /// whether a new head was signed.
        fn merge(&mut self, signer: &Signer, foreign: Arc<SignedCatalog>) -> bool {
            let delta = Delta {
                head: Verified::clone(&foreign.head),
                since: Since::Start,
                leaves: foreign.leaves.clone(),
                entries: foreign
                    .entries
                    .values()
                    .map(|entry| entry.to_vec())
                    .collect(),
            };
            kreisnetz_store::repair(&mut self.real, signer, delta, START).unwrap();
            let (repair, mut lost) = if self.simulated.is_unmerged(signer, &foreign.head) {
                self.simulated.repair((UELZEN, signer), &foreign, START)
            } else {
                (Repair::Unchanged, Vec::new())
            };
            // What was erased is discarded on purpose, so the real store does not report it.
            let merged = self.real.reader().catalog(&signer.publisher()).unwrap();
            for erased in merged.leaves().iter().filter(|leaf| leaf.is_erased()) {
                lost.retain(|leaf| leaf.slug() != erased.slug());
            }

            let drafts = self.real.reader().lost_entries().unwrap();
            let digests = |leaves: &[Leaf]| {
                leaves
                    .iter()
                    .filter_map(Leaf::entry)
                    .collect::<BTreeSet<_>>()
            };
            assert_eq!(digests(&drafts), digests(&lost));
            let alarm = self.real.reader().foreign_heads().unwrap();
            assert_eq!(
                alarm.listed.first().map_or(0, |head| head.lost.len()),
                lost.len()
            );
            self.real.acknowledge_alarm(alarm.count).unwrap();
            self.real.release_lost(&drafts).unwrap();
            let is_signed = matches!(repair, Repair::Signed(_));
            match repair {
                Repair::Unchanged => {}
                Repair::Adopted => self.simulated.put(UELZEN, foreign),
                Repair::Signed(signed) => self.keep(signed),
            }
            is_signed
        }
    }

    #[test]
    fn simulated_store_merges_forks_like_the_real_store() {
        let cast = Cast::new(1);
        let folder = tempfile::tempdir().unwrap();
        let signer = &cast.part(UELZEN).signer;
        let mut machines = ["original", "copy"].map(|name| {
            let mut real =
                kreisnetz_store::Store::create(&folder.path().join(name), cast.network).unwrap();
            real.put_identity(signer.identity()).unwrap();
            real.set_own_publisher(&signer.publisher()).unwrap();
            let simulated = Store::new(InitialState::new(&cast, Vec::new()), UELZEN);
            Machine { simulated, real }
        });
        let mut rng = SimRng::of(1, "forks");
        let mut merges = 0;
        for _ in 0..80 {
            if rng.below(2) == 0 {
                machines.rotate_left(1);
            }
            let [machine, other] = &mut machines;
            match other.simulated.catalog(UELZEN) {
                Some(foreign) if rng.below(3) == 0 => {
                    if machine.merge(signer, Arc::clone(foreign)) {
                        merges += 1;
                    }
                }
                _ => machine.publish(signer, &mut rng),
            }
            let real = machine
                .real
                .reader()
                .head_with_identity(signer.identity())
                .unwrap();
            assert_eq!(real.map(|head| head.rank()), machine.simulated.rank(UELZEN));
        }
        assert!(merges > 0);
    }
}
