//! Sends and serves batch requests, which fetch many small catalogs at once.
//!
//! Batches cover only the common case. Catalogs missing from the response are pulled individually.

use kreisnetz_catalog::{Rank, Since};
use kreisnetz_identity::PublisherId;
use rand_core::Rng;

use super::Engine;
use super::responses::{Flow, Handled};
use crate::backoff::busy_until;
use crate::fetch::Start;
use crate::limits::{
    BATCH_CATALOG_BYTES_MAX, BATCH_CATALOG_LEAVES_MAX, CATCH_UP_AFTER, ENTRY_BYTES_PER_FRAME,
};
use crate::reconcile::ReconcileStep;
use crate::requests::{Pool, Purpose, Sent};
use crate::session::{Allowance, RateClass};
use crate::{
    BatchPart, BatchRead, Offence, Output, Reason, Request, Response, StoreRead, StreamToken,
};

impl<P: Clone + Ord> Engine<P> {
    /// Records that a publisher's first catalog was stored. Returns whether to announce it now.
    pub(super) fn first_catalog_stored(&mut self) -> bool {
        let is_behind = self.catch_up.is_active() || self.missing_catalogs() > CATCH_UP_AFTER;
        !is_behind || self.catch_up.stored(self.now.millis)
    }

    /// Schedules the next reconciliation while the node is catching up.
    pub(super) fn plan_catch_up(&mut self) {
        if self.missing_catalogs() == 0 {
            self.catch_up.end();
        }
        if self.catch_up.end_burst(self.now.millis) {
            self.notify_all();
        }

        let is_busy = self.fetches.has_bytes_in_flight()
            || !self.requests.is_idle(Pool::Batch)
            || !self.requests.is_idle(Pool::Reconcile);
        if self.catch_up.take_due(self.now.millis, is_busy) {
            let index = self.entropy.next_u32() as usize % self.sessions.peers().count().max(1);
            if let Some(peer) = self.sessions.peers().nth(index) {
                self.reconciles.plan(peer, ReconcileStep::List);
            }
        }
    }

    /// Returns the number of other members without a stored catalog.
    fn missing_catalogs(&self) -> usize {
        let mut expected = self.other_members;
        if self.is_own_listed() {
            expected += 1;
        }
        expected.saturating_sub(self.knowledge.frontier.len())
    }

    /// Requests several catalogs from one peer in a batch. Returns `None` if batching would not
    /// help.
    pub(super) fn start_batch(&mut self, start: &Start<P>) -> Option<Sent<P>> {
        let batch = self.fetches.gather(start, self.now.millis)?;
        let with_held = |publisher: &PublisherId| (*publisher, self.held(publisher));
        let request = Request::Batch(batch.iter().map(with_held).collect());
        let sent = self.send(&start.peer, &request, Purpose::Batch(batch.clone()));
        self.fetches.batch_started(&sent, &batch);
        Some(sent)
    }

    /// Handles a batch response. Catalogs that did not fit in the frame are requested again.
    pub(super) fn batch_response(
        &mut self,
        sent: &Sent<P>,
        batch: &[PublisherId],
        response: Response,
        frame_bytes: usize,
    ) -> Handled {
        let now = self.now.millis;
        match response {
            Response::Batch(parts) if (1..=batch.len()).contains(&parts.len()) => {
                let served = parts.len();
                self.fetches.batch_truncated(sent, &batch[served..], now);
                for (publisher, part) in batch.iter().zip(parts) {
                    self.handle_batch_part(&sent.peer, *publisher, part)?;
                }
                if served < batch.len() && frame_bytes > ENTRY_BYTES_PER_FRAME / 2 {
                    self.fetches.batch_filled(served);
                }
            }
            Response::Absent => {
                for publisher in batch {
                    self.fetches.pull_alone(publisher);
                }
            }
            Response::Busy(millis) => {
                self.fetches.batch_failed(sent, batch, now);
                for publisher in batch {
                    self.fetches
                        .defer(publisher, &sent.peer, busy_until(now, millis));
                }
            }
            _ => return Err(Reason::UnexpectedResponse),
        }
        Ok(Flow::Close)
    }

    /// Processes one publisher's part of a batch response.
    fn handle_batch_part(
        &mut self,
        peer: &P,
        publisher: PublisherId,
        part: BatchPart,
    ) -> Result<(), Reason> {
        self.fetches.pull_alone(&publisher);
        if let Some(inception) = part.inception {
            match self.inception_received(publisher, peer, &inception) {
                Err(Reason::UnknownVersion) => return Ok(()),
                result => result?,
            }
        }
        let Some(delta) = part.delta else {
            return Ok(());
        };
        match self.check_pulled(publisher, peer, delta.head(), delta.since()) {
            Ok((head, since)) => {
                self.store_small(peer, delta.into_delta(head, since));
                Ok(())
            }
            Err(reason) if Offence::of(reason).points > 0 => Err(reason),
            Err(_) => Ok(()),
        }
    }

    /// Serves as many of the requested catalogs as the frame size and the peer's quota allow.
    pub(super) fn handle_batch_request(
        &mut self,
        peer: &P,
        stream: StreamToken,
        wanted: Vec<(PublisherId, Option<Rank>)>,
    ) {
        let mut reads = Vec::new();
        let mut bytes = 0;
        for (publisher, held) in wanted {
            let head = self.knowledge.head(&publisher);
            let (leaves, full_bytes) = head.map_or((0, 0), |head| (head.count, head.bytes));
            // Check the size only for full catalogs. The size of an incremental delta is known only
            // to the store.
            let since = self.served_since(&publisher, held).filter(|since| {
                leaves <= BATCH_CATALOG_LEAVES_MAX
                    && (*since != Since::Start || full_bytes <= BATCH_CATALOG_BYTES_MAX as u64)
            });

            let inception = match held {
                Some(_) => None,
                None => self
                    .identity(&publisher)
                    .map(|identity| identity.bytes().to_vec()),
            };

            bytes += inception.as_ref().map_or(0, Vec::len) as u64;
            if since == Some(Since::Start) {
                bytes += full_bytes;
            }
            if bytes > ENTRY_BYTES_PER_FRAME as u64 {
                break;
            }

            // The request itself was already charged to the quota, which covers the first catalog.
            let is_free = reads.is_empty() || since.is_none();
            if !is_free
                && self.sessions.allow(peer, RateClass::Delta, self.now.millis)
                    != Allowance::Granted
            {
                break;
            }

            reads.push(BatchRead {
                publisher,
                inception,
                since,
            });
        }

        self.out(Output::Serve {
            stream,
            reading: StoreRead::Batch(reads),
        });
    }
}
