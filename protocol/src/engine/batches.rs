//! Sends and serves batch requests, which fetch many small catalogs at once.
//!
//! Batches cover only the common case. Catalogs missing from the response are pulled individually.

use kreisnetz_catalog::{Rank, Since};
use kreisnetz_identity::PublisherId;
use rand_core::Rng;

use super::{Engine, decode};
use crate::fetch::{Batch, Start};
use crate::limits::{
    BATCH_CATALOG_BYTES_MAX, BATCH_CATALOG_LEAVES_MAX, BUSY_MS_MAX, CATCH_UP_AFTER,
    ENTRY_BYTES_PER_FRAME,
};
use crate::reconcile::ReconcileStep;
use crate::session::{Allowance, RequestClass};
use crate::{
    BatchPart, BatchReading, Offence, Output, Reading, Reason, Request, RequestId, Response,
    StreamToken,
};

impl<P: Clone + Ord> Engine<P> {
    /// Records that a member's first catalog was stored. Returns whether to relay its head.
    pub(super) fn first_catalog_stored(&mut self, publisher: PublisherId) -> bool {
        let is_behind = self.catch_up.is_active() || self.lacking() > CATCH_UP_AFTER;
        !is_behind || self.catch_up.stored(publisher, self.now.millis)
    }

    /// During catch-up, reconciles with a random peer when due.
    pub(super) fn plan_catch_up(&mut self) {
        if self.lacking() == 0 {
            self.catch_up.end();
        }
        if let Some(publisher) = self.catch_up.take_withheld(self.now.millis)
            && let Some(head) = self.knowledge.head(&publisher).cloned()
        {
            self.announce(&head);
        }
        let is_busy = self.fetches.is_busy() || self.reconciles.is_busy();
        if self.catch_up.take_due(self.now.millis, is_busy) {
            let drawn = self.entropy.next_u32() as usize % self.sessions.peers().count().max(1);
            if let Some(peer) = self.sessions.peers().nth(drawn) {
                self.reconciles.plan(peer, ReconcileStep::List);
            }
        }
    }

    /// Returns the number of other members without a stored catalog.
    fn lacking(&self) -> usize {
        (self.other_members + usize::from(self.is_own_listed()))
            .saturating_sub(self.knowledge.frontier.len())
    }

    /// Tries to batch a pull with others queued for the same peer. Returns whether a batch was
    /// sent.
    pub(super) fn start_batch(&mut self, start: &Start<P>) -> bool {
        let Some(publishers) = self.fetches.gather(start, self.now.millis) else {
            return false;
        };
        let with_held = |publisher: &PublisherId| (*publisher, self.held(publisher));
        let request = Request::Batch(publishers.iter().map(with_held).collect());
        let request = self.send(&start.peer, &request);
        self.fetches
            .batch_started(request, start.peer.clone(), publishers, self.now.millis);
        if self.is_outranked(&start.peer) {
            self.fetches.exempt_from_window(request, self.now.millis);
        }
        true
    }

    /// Handles a batch response. Catalogs that did not fit in the frame are requested again.
    pub(super) fn batch_answered(&mut self, request: RequestId, batch: &Batch<P>, frame: &[u8]) {
        self.out(Output::Cancel { request });
        let now = self.now.millis;
        let taken = match decode(frame) {
            Ok(Response::Batch(parts)) if (1..=batch.publishers.len()).contains(&parts.len()) => {
                self.fetches.batch_cut_short(batch, parts.len(), now);
                let mut parts = batch.publishers.iter().zip(parts);
                parts
                    .try_for_each(|(publisher, part)| self.take_part(&batch.peer, *publisher, part))
            }
            Ok(Response::Absent) => {
                return batch
                    .publishers
                    .iter()
                    .for_each(|publisher| self.fetches.pull_alone(publisher));
            }
            Ok(Response::Busy(millis)) => {
                self.fetches.batch_failed(batch, now);
                for publisher in &batch.publishers {
                    self.fetches
                        .put_off(publisher, &batch.peer, now + millis.min(BUSY_MS_MAX));
                }
                return;
            }
            Ok(_) => Err(Reason::BrokenPromise),
            Err(reason) => Err(reason),
        };
        if let Err(reason) = taken {
            self.fetches.batch_failed(batch, now);
            self.refused(&batch.peer, None, reason);
        }
    }

    /// Handles one publisher's part of a batch response. An error means the peer misbehaved.
    fn take_part(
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
    pub(super) fn batch_asked(
        &mut self,
        peer: &P,
        stream: StreamToken,
        wanted: Vec<(PublisherId, Option<Rank>)>,
    ) {
        let (mut readings, mut bytes) = (Vec::new(), 0);
        for (publisher, held) in wanted {
            let head = self.knowledge.head(&publisher);
            let (leaves, whole_bytes) = head.map_or((0, 0), |head| (head.count, head.bytes));
            // Check the size only for full catalogs. The size of an incremental delta is known only
            // to the store.
            let since = self.served_since(&publisher, held).filter(|since| {
                leaves <= BATCH_CATALOG_LEAVES_MAX
                    && (*since != Since::Nothing || whole_bytes <= BATCH_CATALOG_BYTES_MAX as u64)
            });
            let identity = self.identity(&publisher).filter(|_| held.is_none());
            let inception = identity.map(|identity| identity.bytes().to_vec());
            bytes += inception.as_ref().map_or(0, Vec::len) as u64;
            bytes += if since == Some(Since::Nothing) {
                whole_bytes
            } else {
                0
            };
            // The request itself was already charged to the quota, which covers the first catalog.
            let is_free = readings.is_empty() || since.is_none();
            if bytes > ENTRY_BYTES_PER_FRAME as u64
                || !is_free
                    && self
                        .sessions
                        .allow(peer, RequestClass::Delta, self.now.millis)
                        != Allowance::Granted
            {
                break;
            }
            readings.push(BatchReading {
                publisher,
                inception,
                since,
            });
        }
        self.out(Output::Serve {
            stream,
            reading: Reading::Batch(readings),
        });
    }
}
