//! This node's view of network membership.

use std::sync::Arc;

use kreisnetz_api::Publisher;
use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_catalog::admission::Register;
use kreisnetz_catalog::{Admission, Chain, Membership};
use kreisnetz_identity::{Class, PublisherId};

use super::KnownPublisher;

/// Placeholder publisher id for a reader.
pub const NOBODY: PublisherId = PublisherId::from_bytes([0; 32]);

/// This node's view of which publishers are members.
#[derive(Clone, Debug)]
pub struct MembershipView {
    /// Our own publisher, or [`NOBODY`].
    pub own: PublisherId,
    pub charter: Arc<Chain>,
    /// The membership status of each publisher.
    pub admission: Admission,
    /// The inputs from which the membership was computed.
    pub register: Arc<Register>,
    pub(super) hidden: Arc<std::collections::BTreeSet<kreisnetz_entries::EntryKey>>,
}

impl MembershipView {
    /// Computes the membership from `register`, which must have been built for `charter`.
    pub fn new(own: PublisherId, charter: Arc<Chain>, register: Arc<Register>) -> Self {
        let admission = register.admit();
        // A county's new identity copies its entries.
        let hidden = register.policy().hidden().iter().flat_map(|key| {
            let identities = register
                .identities_like(key.publisher)
                .filter(|id| *id != own);
            let identities = identities.chain([key.publisher]);
            identities.map(|id| kreisnetz_entries::EntryKey::new(id, key.slug.clone()))
        });
        Self {
            hidden: Arc::new(hidden.collect()),
            own,
            charter,
            admission,
            register,
        }
    }

    /// Returns the initial view, based only on the charter.
    pub fn from_charter(own: PublisherId, charter: Arc<Chain>) -> Self {
        let register = Arc::new(Register::new(&charter));
        Self::new(own, charter, register)
    }

    /// Whether this is a reader.
    pub fn is_reader(&self) -> bool {
        self.own == NOBODY
    }

    pub fn has_other_members(&self) -> bool {
        self.admission.members().any(|id| id != self.own)
    }

    /// Whether this node's publisher is the only member of its network.
    pub fn is_alone(&self) -> bool {
        self.admission.members().eq([self.own])
    }

    /// Whether `id` is a member or this node's own publisher.
    pub fn is_member_or_own(&self, id: &PublisherId) -> bool {
        *id == self.own || self.admission.membership(id).is_member()
    }

    /// Whether the charter or the local policy blocks a publisher.
    pub fn is_blocked(&self, id: &PublisherId) -> bool {
        self.admission.membership(id) == Membership::Blocked
    }

    /// Whether any publisher or entry is blocked.
    pub fn has_blocks(&self) -> bool {
        !self.charter.blocked_entries.is_empty()
            || !self.hidden().is_empty()
            || self.admission.all().any(|(id, _)| self.is_blocked(&id))
    }

    /// Whether the charter is the same as in `before`, no member has lapsed, and no new block
    /// applies.
    pub fn only_adds_members(&self, before: &Self) -> bool {
        let mut publishers = self.admission.all().map(|(id, _)| id);
        self.charter.digest() == before.charter.digest()
            && self.hidden() == before.hidden()
            && before.admission.lapsed_in(&self.admission).is_empty()
            && publishers.all(|id| !self.is_blocked(&id) || before.is_blocked(&id))
    }

    /// Returns the error for a publisher that is blocked or not a member.
    pub fn admission_failure(&self, id: &PublisherId, slug: &str) -> Failure {
        if self.charter.blocked.contains(id) {
            failure!("error-blocked-charter", publisher = slug)
        } else if self.is_blocked(id) {
            failure!("error-blocked-publisher", publisher = slug)
                .hint(msg!("hint-blocked-policy", publisher = slug))
        } else {
            failure!("error-not_admitted-publisher", publisher = slug)
        }
    }

    /// Converts a publisher to its API representation.
    pub fn publisher(&self, known: &KnownPublisher) -> Publisher {
        let id = known.identity.publisher();
        let ags = known.identity.ags();
        Publisher {
            id: id.to_string(),
            ags: ags.map(|ags| ags.to_string()),
            slug: known.slug(),
            name: known.name().as_ref().into(),
            land: ags.map(|ags| ags.land().to_owned()),
            kind: match known.identity.class() {
                Class::County => kreisnetz_api::PublisherKind::County,
                Class::Partner => kreisnetz_api::PublisherKind::Partner,
            },
            admission: match self.admission.membership(&id) {
                _ if id == self.own => kreisnetz_api::Admission::Own,
                Membership::Founding => kreisnetz_api::Admission::Founding,
                Membership::Admitted => kreisnetz_api::Admission::Admitted,
                Membership::Pending => kreisnetz_api::Admission::Pending,
                Membership::Blocked => kreisnetz_api::Admission::Blocked,
            },
            disputed: known.is_disputed,
        }
    }
}

#[cfg(test)]
mod tests {
    use kreisnetz_catalog::admission::{Policy, Profile};
    use kreisnetz_entries::Vouch;
    use kreisnetz_testkit::{County, charter, refounded, slug};

    use super::*;

    fn id(county: usize) -> PublisherId {
        County::new(county).publisher()
    }

    /// Returns the view of county 1, the only founder, which also knows county 2.
    fn view(policy: Policy, blocked_entry: Option<&str>) -> MembershipView {
        let founders = [Arc::clone(County::new(1).identity())];
        let chain = refounded(&charter("testnet", &founders, 1), |terms| {
            let blocked =
                blocked_entry.map(|name| kreisnetz_entries::EntryKey::new(id(2), slug(name)));
            terms.blocked_entries.extend(blocked);
        });
        let mut register = Register::new(&chain);
        register.set_policy(policy);
        for county in [1, 2].map(County::new) {
            register.set_identity(
                county.publisher(),
                Profile::from_identity(county.identity()),
            );
        }
        MembershipView::new(id(1), Arc::new(chain), Arc::new(register))
    }

    #[test]
    fn detects_blocked_publishers_and_entries() {
        assert!(!view(Policy::default(), None).has_blocks());
        assert!(view(Policy::default().blocking([id(2)]), None).has_blocks());
        assert!(view(Policy::default(), Some("kuubu")).has_blocks());
    }

    #[test]
    fn lapses_and_blocks_are_not_additions() {
        let vouching = |view: MembershipView| {
            let newcomer = County::new(2);
            let vouch = Vouch::new(id(2), Class::County, newcomer.identity().ags());
            let mut register = Register::clone(&view.register);
            register.set_vouches(id(1), [vouch]);
            MembershipView::new(id(1), view.charter, Arc::new(register))
        };
        let alone = view(Policy::default(), None);
        let joined = vouching(view(Policy::default(), None));
        assert!(joined.only_adds_members(&alone));
        assert!(!alone.only_adds_members(&joined));
        assert!(!view(Policy::default().blocking([id(2)]), None).only_adds_members(&alone));

        let with_block = vouching(view(Policy::default(), Some("kuubu")));
        assert!(!with_block.only_adds_members(&joined));
    }
}
