//! Who belongs to the network, as this node sees it.

use std::sync::Arc;

use kreisnetz_api::failure::ErrorCode;
use kreisnetz_catalog::admission::Register;
use kreisnetz_catalog::{Admission, Membership, NetworkFile};
use kreisnetz_identity::{Class, PublisherId};

use super::KnownPublisher;

/// Who belongs to the network in this node's view, and which publisher is the node's own.
#[derive(Clone, Debug)]
pub struct MembershipView {
    /// The node's own publisher.
    pub own: PublisherId,
    /// Who belongs to the network.
    pub admission: Admission,
    /// What admission was computed from.
    pub register: Arc<Register>,
}

impl MembershipView {
    /// Returns how a node sees publishers that knows nothing but the network file.
    #[must_use]
    pub fn founded(own: PublisherId, network: &NetworkFile) -> Self {
        Self {
            own,
            admission: Admission::of(network),
            register: Arc::new(Register::new(network)),
        }
    }

    /// Returns how somebody sees publishers who knows of no network but itself.
    #[must_use]
    pub fn alone(own: PublisherId) -> Self {
        Self {
            own,
            admission: Admission::default(),
            register: Arc::default(),
        }
    }

    /// Says whether the catalog of a publisher is searched here: those of members, and one's own.
    #[must_use]
    pub fn is_searched(&self, id: &PublisherId) -> bool {
        *id == self.own || self.admission.membership(id).is_member()
    }

    /// Whether the local policy blocks a publisher.
    #[must_use]
    pub fn is_blocked(&self, id: &PublisherId) -> bool {
        self.admission.membership(id) == Membership::Blocked
    }

    /// The error code for a publisher whose catalog is not searched here.
    #[must_use]
    pub fn refusal(&self, id: &PublisherId) -> ErrorCode {
        if self.is_blocked(id) {
            ErrorCode::Blocked
        } else {
            ErrorCode::NotAdmitted
        }
    }

    /// Returns a publisher as documents show it.
    #[must_use]
    pub fn publisher(&self, known: &KnownPublisher) -> kreisnetz_api::Publisher {
        let id = known.identity.publisher();
        let ags = known.identity.ags();
        kreisnetz_api::Publisher {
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
                Membership::Pending | Membership::Lapsed => kreisnetz_api::Admission::Pending,
                Membership::Conflict => kreisnetz_api::Admission::Conflict,
                Membership::Blocked => kreisnetz_api::Admission::Blocked,
            },
        }
    }
}
