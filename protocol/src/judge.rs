//! Checks a head from a peer, the cheapest checks first (docs/protocol.md, "Checks on a head").

use kreisnetz_catalog::{Admission, Head, HeadError, Membership, Rank, Ranked, parse_head};
use kreisnetz_identity::{PublisherId, Signed, Verified};

use crate::{Config, Knowledge, Reason};

/// The state that the checks read.
pub(crate) struct Judge<'a> {
    pub(crate) config: &'a Config,
    pub(crate) admission: &'a Admission,
    pub(crate) knowledge: &'a Knowledge,
}

/// A head that does not replace the catalog.
#[derive(Debug)]
pub(crate) struct Refused {
    pub(crate) reason: Reason,
    /// Unverified; `None` if the head is malformed.
    pub(crate) claims: Option<(PublisherId, Rank)>,
    /// The head, if it is a valid but lower one of the held epoch. It may reveal a fork.
    pub(crate) lower: Option<Box<Verified<Head>>>,
}

impl Judge<'_> {
    /// Returns the head if it is valid and higher than the one held. Dates play no part.
    pub(crate) fn head(&self, bytes: &[u8]) -> Result<Verified<Head>, Refused> {
        let head = parse_head(bytes).map_err(|error| Refused {
            reason: parse_reason(&error),
            claims: None,
            lower: None,
        })?;
        let (publisher, rank) = (head.claims().publisher, head.rank());
        let refused = |reason, lower| Refused {
            reason,
            claims: Some((publisher, rank)),
            lower,
        };
        let held = self.knowledge.head(&publisher).map(|held| held.rank());
        let head = self
            .check_claims(head.claims(), rank, held)
            .and_then(|()| self.verify(head))
            .map_err(|reason| refused(reason, None))?;
        if Some(rank) > held {
            Ok(head)
        } else {
            Err(refused(Reason::Old, Some(Box::new(head))))
        }
    }

    /// Whether a publisher is a member, or a former one: not blocked, and its catalog is still held.
    pub(crate) fn accepts(&self, publisher: &PublisherId) -> bool {
        match self.admission.membership(publisher) {
            Membership::Pending => self.knowledge.head(publisher).is_some(),
            membership => membership.is_member(),
        }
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
        HeadError::Cose(_) | HeadError::Bounds(_) => Reason::Malformed,
    }
}
