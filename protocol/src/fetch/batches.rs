//! Decides which wanted catalogs are asked for together.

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
    /// When the answer has to be there.
    pub(super) due: u64,
    /// From when on it would be late.
    late: u64,
}

impl<P: Ord + Clone> Fetches<P> {
    /// Says whether a batch is awaited, or entries are on their way to the store.
    pub(crate) fn is_busy(&self) -> bool {
        !self.batches.is_empty() || self.bytes > 0
    }

    /// Returns the catalogs to ask for in place of `start`, or `None` if that saves no request.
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

    /// Notes that a batch was sent. It takes one of the peer's slots.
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

    /// Ends a batch because its answer came.
    pub(crate) fn batch_answered(&mut self, request: RequestId, now: u64) -> Option<Batch<P>> {
        let late = self.batches.get(&request)?.late;
        self.window.answered(request, late);
        let more = if now < late { self.batch_size } else { 1 };
        self.batch_size = (self.batch_size + more).min(BATCH_CATALOGS_MAX);
        self.end_batch(request)
    }

    /// Ends a batch: its catalogs wait again.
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

    /// Lets other sources go first for the catalogs of an ended batch that still wait.
    pub(crate) fn batch_failed(&mut self, batch: &Batch<P>, now: u64) {
        if now >= batch.due {
            // A single catalog is pulled without a batch, so from one the size would never grow again.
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

    /// Lets other sources go first for the catalogs that an answer had no room for. A peer that took
    /// long does not get them as a batch again, or it could hold them all for as long as it liked.
    pub(crate) fn batch_cut_short(&mut self, batch: &Batch<P>, answered: usize, now: u64) {
        for publisher in &batch.publishers[answered..] {
            self.sources.put_off(publisher, now + 1, Some(&batch.peer));
            if now >= batch.late {
                self.pull_alone(publisher);
            }
        }
    }

    /// Keeps a catalog out of further batches.
    pub(crate) fn pull_alone(&mut self, publisher: &PublisherId) {
        if let Some(want) = self.wants.get_mut(publisher) {
            want.alone = true;
        }
    }
}
