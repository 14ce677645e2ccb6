//! Collects witnesses from peers on behalf of waiting callers. The witnesses are not verified. No
//! I/O.

use std::collections::BTreeMap;
use std::time::Duration;

use kreisnetz_identity::PublisherId;
use tokio::sync::oneshot;

/// Maximum number of publishers for which we collect witness statements concurrently.
const PUBLISHERS_MAX: usize = 16;

#[derive(Debug, Default)]
pub(super) struct Witnesses {
    gathering: BTreeMap<PublisherId, Gathering>,
}

/// Timeout for collecting the peers' responses.
const GATHERED_WITHIN: Duration = Duration::from_secs(2);

#[derive(Debug, Default)]
struct Gathering {
    since: Duration,
    received: Vec<Vec<u8>>,
    waiting: Vec<oneshot::Sender<Vec<Vec<u8>>>>,
}

impl Witnesses {
    /// Registers a caller waiting for attestations of `publisher`'s catalog.
    ///
    /// Returns `true` if a new query must be sent to the peers. If too many queries are running,
    /// `reply` immediately gets an empty result.
    pub(super) fn wanted(
        &mut self,
        now: Duration,
        publisher: PublisherId,
        reply: oneshot::Sender<Vec<Vec<u8>>>,
    ) -> bool {
        let is_new = !self.gathering.contains_key(&publisher);
        if is_new && self.gathering.len() >= PUBLISHERS_MAX {
            let _ = reply.send(Vec::new());
            return false;
        }
        let new = || Gathering {
            since: now,
            ..Gathering::default()
        };
        self.gathering
            .entry(publisher)
            .or_insert_with(new)
            .waiting
            .push(reply);
        is_new
    }

    /// Stores a peer's attestation that it has seen the catalog of `publisher`.
    pub(super) fn received(&mut self, publisher: &PublisherId, bytes: Vec<u8>) {
        if let Some(gathering) = self.gathering.get_mut(publisher) {
            gathering.received.push(bytes);
        }
    }

    /// Completes the timed-out queries with their partial results.
    pub(super) fn complete_overdue(&mut self, now: Duration) {
        let is_over =
            |gathering: &Gathering| now.saturating_sub(gathering.since) >= GATHERED_WITHIN;
        let over: Vec<PublisherId> = self
            .gathering
            .iter()
            .filter(|(_, gathering)| is_over(gathering))
            .map(|(id, _)| *id)
            .collect();
        over.iter().for_each(|publisher| self.gathered(publisher));
    }

    /// Finishes collecting witnesses for `publisher` and sends them to the waiting callers.
    pub(super) fn gathered(&mut self, publisher: &PublisherId) {
        let Some(Gathering {
            received, waiting, ..
        }) = self.gathering.remove(publisher)
        else {
            return;
        };
        for reply in waiting {
            // The caller may have stopped waiting.
            let _ = reply.send(received.clone());
        }
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use kreisnetz_identity::PublisherId;
    use tokio::sync::oneshot;

    use super::{Duration, GATHERED_WITHIN, PUBLISHERS_MAX, Witnesses};

    #[test]
    fn concurrent_callers_share_result() {
        let (uelzen, mut witnesses) = (PublisherId::from_bytes([1; 32]), Witnesses::default());
        let ((first, mut one), (second, mut two)) = (oneshot::channel(), oneshot::channel());
        assert!(witnesses.wanted(Duration::ZERO, uelzen, first));
        assert!(!witnesses.wanted(Duration::ZERO, uelzen, second));
        witnesses.received(&uelzen, vec![7]);
        witnesses.gathered(&uelzen);
        assert_eq!(
            (one.try_recv().unwrap(), two.try_recv().unwrap()),
            (vec![vec![7]], vec![vec![7]])
        );
    }

    #[test]
    fn timeout_returns_partial_result() {
        let (uelzen, mut witnesses) = (PublisherId::from_bytes([1; 32]), Witnesses::default());
        let (reply, mut result) = oneshot::channel();
        witnesses.wanted(Duration::ZERO, uelzen, reply);
        witnesses.received(&uelzen, vec![7]);
        witnesses.complete_overdue(Duration::from_secs(1));
        assert!(result.try_recv().is_err(), "not yet");
        witnesses.complete_overdue(GATHERED_WITHIN);
        assert_eq!(result.try_recv().unwrap(), vec![vec![7]]);
    }

    #[test]
    fn limits_number_of_concurrent_lookups() {
        let mut witnesses = Witnesses::default();
        for number in 0..=u8::try_from(PUBLISHERS_MAX).unwrap() {
            let (reply, mut result) = oneshot::channel();
            let is_started =
                witnesses.wanted(Duration::ZERO, PublisherId::from_bytes([number; 32]), reply);
            assert_eq!(is_started, usize::from(number) < PUBLISHERS_MAX);
            assert_eq!(result.try_recv().is_ok(), !is_started);
        }
    }
}
