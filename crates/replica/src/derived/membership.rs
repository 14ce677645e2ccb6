//! This node's view of network membership.

use std::sync::{Arc, OnceLock};

use kreisnetz_api::Publisher;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_catalog::admission::Register;
use kreisnetz_catalog::{Admission, Chain, Membership};
use kreisnetz_identity::{Class, PublisherId};

use super::KnownPublisher;

/// Placeholder publisher id for a read-only node.
pub const NOBODY: PublisherId = PublisherId::from_bytes([0; 32]);

/// This node's view of which publishers are members.
#[derive(Clone, Debug)]
pub struct MembershipView {
    /// Our own publisher, or [`NOBODY`].
    pub own: PublisherId,
    /// The current charter.
    pub charter: Arc<Chain>,
    /// The membership status of each publisher.
    pub admission: Admission,
    /// The inputs from which the membership was computed.
    pub register: Arc<Register>,
    sole_supports: OnceLock<Vec<PublisherId>>,
}

impl MembershipView {
    /// Computes the membership from `register`, which must have been built for `charter`.
    #[must_use]
    pub fn new(own: PublisherId, charter: Arc<Chain>, register: Arc<Register>) -> Self {
        Self {
            own,
            charter,
            admission: register.admit(),
            register,
            sole_supports: OnceLock::new(),
        }
    }

    /// Returns the initial view, based only on the charter.
    #[must_use]
    pub fn from_charter(own: PublisherId, charter: Arc<Chain>) -> Self {
        let register = Arc::new(Register::new(&charter));
        Self::new(own, charter, register)
    }

    /// Whether this is a read-only node.
    #[must_use]
    pub fn is_reader(&self) -> bool {
        self.own == NOBODY
    }

    /// Whether `id` is a member or this node's own publisher.
    #[must_use]
    pub fn is_member_or_own(&self, id: &PublisherId) -> bool {
        *id == self.own || self.admission.membership(id).is_member()
    }

    /// Whether the charter or the local policy blocks a publisher.
    #[must_use]
    pub fn is_blocked(&self, id: &PublisherId) -> bool {
        self.admission.membership(id) == Membership::Blocked
    }

    /// Returns the error for a publisher that is blocked or not a member.
    #[must_use]
    pub fn admission_failure(&self, id: &PublisherId, slug: &str) -> Failure {
        let failure = if self.charter.blocked.contains(id) {
            Failure::new(ErrorCode::Blocked).detail("charter")
        } else if self.is_blocked(id) {
            Failure::new(ErrorCode::Blocked).hint("policy")
        } else {
            Failure::new(ErrorCode::NotAdmitted)
        };
        failure.with("publisher", slug)
    }

    /// Returns the members whose vouches we depend on: losing any one of them would end our
    /// membership. The result is cached because it is expensive to compute.
    pub fn sole_supports(&self) -> &[PublisherId] {
        self.sole_supports
            .get_or_init(|| self.register.critical_vouchers(&self.own))
    }

    /// Converts a publisher to its API representation.
    #[must_use]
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
                Class::Municipality => kreisnetz_api::PublisherKind::Municipality,
                Class::Partner => kreisnetz_api::PublisherKind::Partner,
            },
            admission: match self.admission.membership(&id) {
                _ if id == self.own => kreisnetz_api::Admission::Own,
                Membership::Founding => kreisnetz_api::Admission::Founding,
                Membership::Allowed | Membership::Admitted => kreisnetz_api::Admission::Admitted,
                Membership::Pending => kreisnetz_api::Admission::Pending,
                Membership::Blocked => kreisnetz_api::Admission::Blocked,
            },
            disputed: known.is_disputed,
        }
    }
}
