//! Groups wanted catalogs into batch requests.

use kreisnetz_identity::PublisherId;

use super::{Fetches, Phase, Start, What};
use crate::RequestId;
use crate::limits::{BATCH_CATALOGS_MAX, GATHER_MS, IDLE_MS_MAX};
use crate::sources::Coming;

/// A request for several catalogs.
#[derive(Debug)]
pub(crate) struct Batch<P> {
    pub(crate) peer: P,
    pub(crate) publishers: Vec<PublisherId>,
    /// Deadline for the response.
    pub(super) due: u64,
    /// Time after which the response counts as late.
    late: u64,
}

impl<P: Ord + Clone> Fetches<P> {
    /// Whether a batch is in flight, or entries are being received or stored.
    pub(crate) fn is_busy(&self) -> bool {
        !self.batches.is_empty() || self.bytes > 0
    }

    /// Returns the catalogs to request as a batch instead of `start`, or `None` if batching would
    /// not save a request.
    pub(crate) fn gather(&self, start: &Start<P>, now: u64) -> Option<Vec<PublisherId>> {
        let fits = |publisher: &PublisherId, not_before: u64| {
            !self.urgent.contains(publisher)
                && self.wants.get(publisher).is_some_and(|want| {
                    let is_gathering =
                        want.identity_first && want.tries == 0 && not_before <= now + GATHER_MS;
                    !want.alone && (not_before <= now || is_gathering)
                })
        };
        if !fits(&start.publisher, now) {
            return None;
        }
        let queued = self
            .sources
            .queued(&start.peer)
            .take(4 * BATCH_CATALOGS_MAX);
        let others = queued
            .filter(|(not_before, publisher)| fits(publisher, *not_before))
            .map(|(_, publisher)| publisher);
        let publishers: Vec<_> = [start.publisher]
            .into_iter()
            .chain(others)
            .take(self.batch_size)
            .collect();
        (publishers.len() > 1 || start.what == What::Identity).then_some(publishers)
    }

    /// Records a sent batch, which occupies one of the peer's slots.
    pub(crate) fn batch_started(
        &mut self,
        request: RequestId,
        peer: P,
        publishers: Vec<PublisherId>,
        now: u64,
    ) {
        for publisher in &publishers {
            self.sources.suspend(publisher);
            if let Some(want) = self.wants.get_mut(publisher) {
                want.phase = Phase::Batched(request);
            }
        }
        let late = self.window.sent(request, now);
        self.batches.insert(
            request,
            Batch {
                peer,
                publishers,
                due: now + IDLE_MS_MAX,
                late,
            },
        );
    }

    /// Ends a batch whose response has arrived, and grows the batch size.
    pub(crate) fn batch_answered(&mut self, request: RequestId, now: u64) -> Option<Batch<P>> {
        let late = self.batches.get(&request)?.late;
        self.window.answered(request, late);
        let more = if now < late { self.batch_size } else { 1 };
        self.batch_size = (self.batch_size + more).min(BATCH_CATALOGS_MAX);
        self.end_batch(request)
    }

    /// Ends a batch and requeues its catalogs.
    pub(crate) fn end_batch(&mut self, request: RequestId) -> Option<Batch<P>> {
        let batch = self.batches.remove(&request)?;
        self.window.ended(request, batch.late);
        self.sources.freed(&batch.peer, Coming::Nothing);
        for publisher in &batch.publishers {
            if let Some(want) = self.wants.get_mut(publisher)
                && matches!(want.phase, Phase::Batched(of) if of == request)
            {
                want.phase = Phase::Waiting;
                self.wait(publisher);
            }
        }
        Some(batch)
    }

    /// Retries the outstanding catalogs of a failed batch, preferring other sources.
    pub(crate) fn batch_failed(&mut self, batch: &Batch<P>, now: u64) {
        if now >= batch.due {
            // Keep a minimum of two: single catalogs are not batched, so a size of one would never
            // grow again.
            self.batch_size = self.batch_size.div_ceil(2).max(2);
        }
        for publisher in &batch.publishers {
            if let Some(want) = self.wants.get_mut(publisher)
                && matches!(want.phase, Phase::Waiting)
            {
                want.alone |= want.tries > 1;
                self.retry(publisher, &batch.peer, now);
            }
        }
    }

    /// Prefers other sources for the catalogs that did not fit in a response. If the response was
    /// late, these catalogs are also excluded from further batches. Otherwise the peer could stall
    /// them all indefinitely.
    pub(crate) fn batch_cut_short(&mut self, batch: &Batch<P>, answered: usize, now: u64) {
        for publisher in &batch.publishers[answered..] {
            self.sources.put_off(publisher, now + 1, Some(&batch.peer));
            if now >= batch.late {
                self.pull_alone(publisher);
            }
        }
    }

    /// Excludes a catalog from further batches.
    pub(crate) fn pull_alone(&mut self, publisher: &PublisherId) {
        if let Some(want) = self.wants.get_mut(publisher) {
            want.alone = true;
        }
    }
}
