//! Validates a head from a peer, cheapest checks first. See "Checks on a head" in docs/protocol.md.

use kreisnetz_catalog::{Admission, Head, HeadError, Rank, Ranked, parse_head};
use kreisnetz_identity::{PublisherId, Signed, Verified};

use crate::{Config, Knowledge, Reason};

/// Validates heads from peers against the engine's current state.
pub(crate) struct HeadValidator<'a> {
    pub(crate) config: &'a Config,
    pub(crate) admission: &'a Admission,
    pub(crate) knowledge: &'a Knowledge,
}

/// A head that was not accepted.
#[derive(Debug)]
pub(crate) struct Rejection {
    pub(crate) reason: Reason,
    /// The unverified publisher and version of the head, if it could be parsed.
    pub(crate) claims: Option<(PublisherId, Rank)>,
    /// The head itself, if it is valid but outdated.
    pub(crate) lower: Option<Box<Verified<Head>>>,
}

impl HeadValidator<'_> {
    /// Parses and verifies a head. Fails unless the head is newer than the stored one.
    pub(crate) fn validate(&self, bytes: &[u8]) -> Result<Verified<Head>, Rejection> {
        let head = parse_head(bytes).map_err(|error| Rejection {
            reason: parse_reason(&error),
            claims: None,
            lower: None,
        })?;

        let publisher = head.claims().publisher;
        let rank = head.rank();
        let rejection = |reason, lower| Rejection {
            reason,
            claims: Some((publisher, rank)),
            lower,
        };

        let held = self.knowledge.head(&publisher).map(|held| held.rank());
        let head = self
            .check_claims(head.claims(), rank, held)
            .and_then(|()| self.verify(head))
            .map_err(|reason| rejection(reason, None))?;
        if Some(rank) > held {
            Ok(head)
        } else {
            Err(rejection(Reason::Old, Some(Box::new(head))))
        }
    }

    /// Whether the node takes heads of `publisher`: it is a member, or our own with a catalog.
    pub(crate) fn accepts(&self, publisher: &PublisherId) -> bool {
        if self.admission.membership(publisher).is_member() {
            return true;
        }
        let own = self.config.own.as_ref();
        let is_own = own.is_some_and(|own| own.claims().publisher == *publisher);
        is_own && self.knowledge.head(publisher).is_some()
    }

    fn check_claims(&self, head: &Head, rank: Rank, held: Option<Rank>) -> Result<(), Reason> {
        if head.network != self.config.network {
            Err(Reason::WrongNetwork)
        } else if !self.accepts(&head.publisher) {
            Err(Reason::Unadmitted)
        } else if held == Some(rank) {
            Err(Reason::Known)
        } else if held.is_some_and(|held| rank.epoch < held.epoch)
            || self.config.is_former_epoch(&head.publisher, rank.epoch)
        {
            Err(Reason::Old)
        } else {
            Ok(())
        }
    }

    fn verify(&self, head: Signed<Head>) -> Result<Verified<Head>, Reason> {
        let identity = self.knowledge.identities.get(&head.claims().publisher);
        let identity = identity.ok_or(Reason::NeedIdentity)?;
        self.config
            .check
            .check(head, identity)
            .map_err(|_| Reason::BadSignature)
    }
}

pub(crate) const fn parse_reason(error: &HeadError) -> Reason {
    match error {
        HeadError::UnknownVersion(_) => Reason::UnknownVersion,
        HeadError::Cose(_) | HeadError::InvalidField(_) => Reason::Malformed,
    }
}
