//! Inquiries: small requests to one peer about one publisher, with a single-frame response.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_identity::{Digest, PublisherId};

use crate::RequestId;
use crate::limits::{IDLE_MS_MAX, INQUIRIES_WAITING_MAX, QUESTIONS_PER_PEER};

/// Kind of inquiry.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub(crate) enum Question {
    Conflict,
    /// Offers the losing catalog of the head with this digest.
    Offer(Digest),
    Witness,
}

#[derive(Clone, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub(crate) struct Inquiry<P> {
    pub(crate) peer: P,
    pub(crate) publisher: PublisherId,
    pub(crate) question: Question,
}

/// Queued and in-flight inquiries.
#[derive(Debug)]
pub(crate) struct Inquiries<P> {
    waiting: BTreeSet<Inquiry<P>>,
    asked: BTreeMap<RequestId, (Inquiry<P>, u64)>,
}

impl<P: Ord + Clone> Inquiries<P> {
    pub(crate) const fn new() -> Self {
        Self {
            waiting: BTreeSet::new(),
            asked: BTreeMap::new(),
        }
    }

    /// Queues an inquiry, ignoring duplicates. Returns `false` if the queue is full.
    pub(crate) fn plan(&mut self, inquiry: Inquiry<P>) -> bool {
        if self.asked.values().any(|(asked, _)| *asked == inquiry) {
            return true;
        }
        if self.waiting.len() >= INQUIRIES_WAITING_MAX {
            return false;
        }
        self.waiting.insert(inquiry);
        true
    }

    /// Takes the next inquiry to send. The caller must send it and call [`Self::asked`]. `others`
    /// counts a peer's other requests in flight.
    pub(crate) fn next(
        &mut self,
        connected: impl Fn(&P) -> bool,
        others: impl Fn(&P) -> usize,
    ) -> Option<Inquiry<P>> {
        if self.waiting.is_empty() {
            return None;
        }
        self.waiting.retain(|inquiry| connected(&inquiry.peer));
        let has_place = |peer: &P| self.under_way(peer) + others(peer) < QUESTIONS_PER_PEER;
        let next = self
            .waiting
            .iter()
            .find(|inquiry| has_place(&inquiry.peer))?
            .clone();
        self.waiting.remove(&next);
        Some(next)
    }

    pub(crate) fn asked(&mut self, request: RequestId, inquiry: Inquiry<P>, now: u64) {
        self.asked.insert(request, (inquiry, now + IDLE_MS_MAX));
    }

    /// Returns the number of inquiries in flight to a peer.
    pub(crate) fn under_way(&self, peer: &P) -> usize {
        self.asked
            .values()
            .filter(|(asked, _)| asked.peer == *peer)
            .count()
    }

    /// Removes and returns an in-flight inquiry.
    pub(crate) fn end(&mut self, request: RequestId) -> Option<Inquiry<P>> {
        self.asked.remove(&request).map(|(inquiry, _)| inquiry)
    }

    /// Removes and returns all queued and in-flight inquiries of a disconnected peer.
    pub(crate) fn forget(&mut self, peer: &P) -> Vec<Inquiry<P>> {
        let gone: Vec<RequestId> = self
            .asked
            .iter()
            .filter(|(_, (asked, _))| asked.peer == *peer)
            .map(|(request, _)| *request)
            .collect();
        let waiting: Vec<Inquiry<P>> = self
            .waiting
            .iter()
            .filter(|inquiry| inquiry.peer == *peer)
            .cloned()
            .collect();
        for inquiry in &waiting {
            self.waiting.remove(inquiry);
        }
        gone.into_iter()
            .filter_map(|request| self.end(request))
            .chain(waiting)
            .collect()
    }

    /// Whether a witness inquiry for a publisher is queued or in flight.
    pub(crate) fn seeks_witness(&self, publisher: &PublisherId) -> bool {
        let is_one = |inquiry: &Inquiry<P>| {
            inquiry.publisher == *publisher && inquiry.question == Question::Witness
        };
        self.waiting.iter().any(is_one) || self.asked.values().any(|(inquiry, _)| is_one(inquiry))
    }

    /// Returns the requests that have timed out.
    pub(crate) fn overdue(&self, now: u64) -> Vec<RequestId> {
        self.asked
            .iter()
            .filter(|(_, (_, due))| *due <= now)
            .map(|(request, _)| *request)
            .collect()
    }

    /// Returns the time of the next timeout.
    pub(crate) fn deadline(&self) -> u64 {
        self.asked
            .values()
            .map(|(_, due)| *due)
            .min()
            .unwrap_or(u64::MAX)
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    fn conflict(peer: &'static str, publisher: u8) -> Inquiry<&'static str> {
        Inquiry {
            peer,
            publisher: PublisherId::from_bytes([publisher; 32]),
            question: Question::Conflict,
        }
    }

    #[test]
    fn deduplicates_and_limits_per_peer() {
        let mut inquiries = Inquiries::new();
        for publisher in 0..6 {
            assert!(
                inquiries.plan(conflict("uelzen", publisher))
                    && inquiries.plan(conflict("uelzen", publisher))
            );
        }
        for peer in ["coesfeld", "loerrach", "loerrach"] {
            let publisher = u8::try_from(inquiries.waiting.len()).unwrap();
            assert!(inquiries.plan(conflict(peer, publisher)));
        }
        let mut asked = Vec::new();
        while let Some(inquiry) = inquiries.next(|_| true, |peer| usize::from(*peer == "loerrach"))
        {
            asked.push(inquiry.peer);
            inquiries.asked(RequestId(asked.len() as u64), inquiry, 0);
        }
        assert_eq!(
            asked.iter().filter(|peer| **peer == "uelzen").count(),
            QUESTIONS_PER_PEER
        );
        assert_eq!(
            asked.iter().filter(|peer| **peer == "loerrach").count(),
            QUESTIONS_PER_PEER - 1,
            "it is asked something else too"
        );
        assert!(
            asked.contains(&"coesfeld"),
            "one peer's questions hold up nobody else's"
        );
        assert_eq!(inquiries.forget(&"uelzen").len(), 6);
    }
}
