//! Runs admission on the derived state, to find disputes and to preview which members would lapse.

use kreisnetz_api::Publisher;
use kreisnetz_catalog::admission::{Policy, Profile, Register};
use kreisnetz_catalog::{Admission, Terms};
use kreisnetz_identity::PublisherId;

use super::{Derived, MembershipView};

impl MembershipView {
    /// Collects the current inputs for computing membership.
    pub fn current_register(&self, derived: &Derived) -> Register {
        derived.register(&self.charter, self.register.policy().clone())
    }

    /// Returns the publishers that would lose their membership after `change`.
    pub fn lapsing(&self, derived: &Derived, change: impl FnOnce(&mut Register)) -> Vec<Publisher> {
        let mut register = self.current_register(derived);
        let before = register.admit();
        change(&mut register);
        self.publishers(derived, before.lapsed_in(&register.admit()))
    }

    /// Returns the known publishers among `ids`, ordered by slug.
    pub fn publishers(
        &self,
        derived: &Derived,
        ids: impl IntoIterator<Item = PublisherId>,
    ) -> Vec<Publisher> {
        let known = ids.into_iter().filter_map(|id| derived.publisher(&id));
        let mut publishers: Vec<_> = known.map(|known| self.publisher(known)).collect();
        publishers.sort_by(|a, b| a.slug.cmp(&b.slug));
        publishers
    }
}

impl Derived {
    /// Collects the inputs for computing membership.
    pub fn register(&self, charter: &Terms, policy: Policy) -> Register {
        let mut register = Register::new(charter);
        register.set_policy(policy);
        for (id, known) in &self.publishers {
            register.set_identity(*id, Profile::from_identity(&known.identity));
            register.set_vouches(*id, self.vouches.by_author(id).map(|(_, vouch)| *vouch));
        }
        register
    }

    /// Whether any member's dispute flag is out of date.
    pub(crate) fn has_outdated_disputes(&self, admission: &Admission) -> bool {
        self.publishers
            .iter()
            .any(|(id, known)| known.is_disputed != is_disputed(admission, id))
    }

    /// Marks a member as disputed if another member has the same AGS.
    pub(crate) fn mark_disputes(&mut self, admission: &Admission) {
        for (id, known) in &mut self.publishers {
            known.is_disputed = is_disputed(admission, id);
        }
    }
}

fn is_disputed(admission: &Admission, id: &PublisherId) -> bool {
    admission.membership(id).is_member() && !admission.disputes(id).is_empty()
}
