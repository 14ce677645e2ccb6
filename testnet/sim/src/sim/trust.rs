//! A simulated node's view of membership, computed by the real admission code.

use std::collections::BTreeMap;
use std::sync::Arc;

use kreisnetz_catalog::admission::{Profile, Register};
use kreisnetz_catalog::{Admission, Charter};
use kreisnetz_entries::Vouch;
use kreisnetz_identity::{Digest, Identity, PublisherId};

/// Maximum number of cached membership results.
const OUTCOMES_MAX: usize = 256;

/// One node's view of membership.
#[derive(Debug)]
pub(crate) struct Trust {
    register: Register,
    charter: Digest,
    /// A hash of the known identities and vouches, used as a cache key.
    inputs: [u8; 32],
    outcome: Outcome,
    /// Whether a recomputation of the membership is scheduled.
    pub(crate) is_planned: bool,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Outcome {
    pub(crate) admission: Arc<Admission>,
    /// The publishers whose inceptions are needed to compute the membership.
    pub(crate) needed_identities: Arc<[PublisherId]>,
}

/// A cache of membership results that all nodes share, keyed by a hash of the input.
#[derive(Debug, Default)]
pub(crate) struct Outcomes(BTreeMap<(Digest, [u8; 32]), Outcome>);

impl Trust {
    /// Creates a view that has no members until the first [`Self::run`].
    pub(crate) fn new(charter: &Charter) -> Self {
        Self {
            register: Register::new(charter),
            charter: charter.digest(),
            inputs: [0; 32],
            outcome: Outcome::default(),
            is_planned: false,
        }
    }

    pub(crate) const fn register(&self) -> &Register {
        &self.register
    }

    pub(crate) const fn outcome(&self) -> &Outcome {
        &self.outcome
    }

    pub(crate) fn is_member(&self, publisher: &PublisherId) -> bool {
        self.outcome.admission.membership(publisher).is_member()
    }

    pub(crate) fn set_charter(&mut self, charter: &Charter) {
        self.register.set_charter(charter);
        self.charter = charter.digest();
    }

    /// Records a publisher's identity. Returns whether it was new.
    pub(crate) fn learn(&mut self, identity: &Identity) -> bool {
        let publisher = identity.publisher();
        let is_new = self.register.identity(&publisher).is_none();
        if is_new {
            self.register
                .set_identity(publisher, Profile::from_identity(identity));
            self.toggle(Digest::of(publisher.as_bytes()));
        }
        is_new
    }

    /// Replaces the vouches of an author. Returns whether they changed.
    pub(crate) fn set_vouches(&mut self, author: PublisherId, vouches: &[Vouch]) -> bool {
        let before = self.register.vouches_by(&author);
        if before == vouches {
            return false;
        }

        // Simulated vouches always match their subject's inception, so the ids identify them.
        let digest = |vouches: &[Vouch]| {
            let subjects = vouches.iter().map(Vouch::publisher);
            let ids = subjects.chain([author]).flat_map(|id| *id.as_bytes());
            (!vouches.is_empty()).then(|| Digest::of(&ids.collect::<Vec<u8>>()))
        };
        let removed = digest(before);
        let added = digest(vouches);
        if let Some(removed) = removed {
            self.toggle(removed);
        }
        if let Some(added) = added {
            self.toggle(added);
        }

        self.register.set_vouches(author, vouches.iter().copied());
        true
    }

    /// Admits a publisher that nobody has vouched for. Tests use this to inject a bug.
    #[cfg(test)]
    pub(crate) fn admit_falsely(&mut self, charter: &Charter, publisher: PublisherId) {
        let mut terms = kreisnetz_catalog::Terms::clone(charter);
        terms.further_members.insert(publisher);
        self.misread(&terms);
    }

    /// Goes by other terms than those of the charter. Tests use this to inject a bug.
    #[cfg(test)]
    pub(crate) fn misread(&mut self, terms: &kreisnetz_catalog::Terms) {
        self.register.set_charter(terms);
    }

    /// Recomputes the membership, and returns the previous result.
    pub(crate) fn run(&mut self, Outcomes(cache): &mut Outcomes) -> Outcome {
        self.is_planned = false;
        if cache.len() >= OUTCOMES_MAX {
            cache.clear();
        }
        let outcome = cache
            .entry((self.charter, self.inputs))
            .or_insert_with(|| Outcome {
                admission: Arc::new(self.register.admit()),
                needed_identities: self.register.wanted_identities().into_iter().collect(),
            });
        std::mem::replace(&mut self.outcome, outcome.clone())
    }

    fn toggle(&mut self, digest: Digest) {
        for (byte, other) in self.inputs.iter_mut().zip(digest.as_bytes()) {
            *byte ^= other;
        }
    }
}
