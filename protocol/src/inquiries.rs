//! Inquiries: small requests to one peer about one publisher, with a single-frame response.

use std::collections::BTreeSet;

use kreisnetz_identity::{Digest, PublisherId};

use crate::limits::INQUIRIES_WAITING_MAX;

#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub(crate) enum InquiryKind {
    Conflict,
    /// Tells a publisher about a fork of its catalog, identified by the digest of the fork's head.
    Offer(Digest),
    /// Submits our own inception, so that the peer's county can vouch for us.
    Introduce,
}

#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub(crate) struct Inquiry {
    pub(crate) publisher: PublisherId,
    pub(crate) kind: InquiryKind,
}

/// A queue of small requests that are waiting to be sent.
#[derive(Debug)]
pub(crate) struct InquiryQueue<P>(BTreeSet<(P, Inquiry)>);

impl<P: Ord + Clone> InquiryQueue<P> {
    pub(crate) const fn new() -> Self {
        Self(BTreeSet::new())
    }

    /// Queues an inquiry, ignoring duplicates. Returns `false` if the queue is full.
    pub(crate) fn push(&mut self, peer: &P, inquiry: Inquiry) -> bool {
        let has_capacity = self.0.len() < INQUIRIES_WAITING_MAX;
        if has_capacity {
            self.0.insert((peer.clone(), inquiry));
        }
        has_capacity
    }

    /// Dequeues the next inquiry that can be sent.
    pub(crate) fn pop(
        &mut self,
        is_connected: impl Fn(&P) -> bool,
        has_slot: impl Fn(&P) -> bool,
    ) -> Option<(P, Inquiry)> {
        self.0.retain(|(peer, _)| is_connected(peer));
        self.0.extract_if(.., |(peer, _)| has_slot(peer)).next()
    }

    pub(crate) fn forget(&mut self, peer: &P) {
        self.0.retain(|(other, _)| other != peer);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn queue_ignores_duplicates_and_skips_busy_peers() {
        let conflict = |publisher| Inquiry {
            publisher: PublisherId::from_bytes([publisher; 32]),
            kind: InquiryKind::Conflict,
        };
        let mut queue = InquiryQueue::new();
        for publisher in [0, 1, 2, 0, 1, 2] {
            assert!(queue.push(&"coesfeld", conflict(publisher)));
        }
        assert!(queue.push(&"uelzen", conflict(3)));
        let mut pop = || queue.pop(|_| true, |peer| *peer != "coesfeld");
        assert_eq!([pop(), pop()], [Some(("uelzen", conflict(3))), None]);
        assert_eq!(queue.0.len(), 3);
        queue.forget(&"coesfeld");
        assert!(queue.0.is_empty());
    }
}
