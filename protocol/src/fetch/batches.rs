//! Groups wanted catalogs into batch requests.

use kreisnetz_identity::PublisherId;

use super::{FetchKind, Fetches, Phase, Start};
use crate::limits::{BATCH_CATALOGS_MAX, GATHER_MS};
use crate::requests::Sent;
use crate::sources::Reservation;

impl<P: Ord + Clone> Fetches<P> {
    /// Selects the catalogs for one batch request. Returns `None` if batching would not help.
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
        (publishers.len() > 1 || start.kind == FetchKind::Identity).then_some(publishers)
    }

    /// Records that the catalogs in `batch` have been requested.
    pub(crate) fn batch_started(&mut self, sent: &Sent<P>, batch: &[PublisherId]) {
        for publisher in batch {
            self.sources.suspend(publisher);
            if let Some(want) = self.wants.get_mut(publisher) {
                want.phase = Phase::Batched(sent.clone());
            }
        }
    }

    /// Ends a successful batch request and raises the batch size limit.
    pub(crate) fn batch_received(&mut self, sent: &Sent<P>, batch: &[PublisherId], now: u64) {
        self.frame_received(sent);
        let is_late = now >= sent.late_at();
        let more = if is_late { 1 } else { self.batch_size };
        self.batch_size = (self.batch_size + more).min(BATCH_CATALOGS_MAX);
        self.end_batch(sent, batch);
    }

    /// Ends a batch request and puts its catalogs back in the queue.
    pub(crate) fn end_batch(&mut self, sent: &Sent<P>, batch: &[PublisherId]) {
        self.window.ended(sent.id, sent.late_at());
        self.sources.release(&sent.peer, Reservation::Nothing);
        for publisher in batch {
            if let Some(want) = self.wants.get_mut(publisher)
                && matches!(&want.phase, Phase::Batched(of) if of.id == sent.id)
            {
                want.phase = Phase::Waiting;
                self.wait(publisher);
            }
        }
    }

    /// Retries the outstanding catalogs of a failed batch, preferring other sources.
    pub(crate) fn batch_failed(&mut self, sent: &Sent<P>, batch: &[PublisherId], now: u64) {
        if now >= sent.first_frame_deadline() {
            // Keep the size at two or more. A single catalog is never batched, so a size of one
            // would never grow again.
            self.batch_size = self.batch_size.div_ceil(2).max(2);
        }
        for publisher in batch {
            if let Some(want) = self.wants.get_mut(publisher)
                && matches!(want.phase, Phase::Waiting)
            {
                want.alone |= want.tries > 1;
                self.retry(publisher, &sent.peer, now);
            }
        }
    }

    /// Shrinks the next batches to the number of catalogs that filled a frame, so that several can run
    /// in parallel.
    pub(crate) fn batch_filled(&mut self, catalogs: usize) {
        self.batch_size = self.batch_size.min(catalogs.max(2));
    }

    /// Reschedules the catalogs that did not fit in a batch response.
    ///
    /// If the response was slow, each catalog is requested separately, so that one slow peer cannot
    /// stall them all.
    pub(crate) fn batch_truncated(&mut self, sent: &Sent<P>, omitted: &[PublisherId], now: u64) {
        for publisher in omitted {
            self.sources.defer(publisher, now + 1, Some(&sent.peer));
            if now >= sent.late_at() {
                self.pull_alone(publisher);
            }
        }
    }

    /// Marks the catalog of `publisher` to be fetched individually instead of in a batch.
    pub(crate) fn pull_alone(&mut self, publisher: &PublisherId) {
        if let Some(want) = self.wants.get_mut(publisher) {
            want.alone = true;
        }
    }
}
