//! Handles and serves batch requests, which fetch many small catalogs at once.
//!
//! Batches cover only the common case. Catalogs missing from the response are pulled individually.

use kreisnetz_catalog::{Rank, Since};
use kreisnetz_identity::PublisherId;

use super::Engine;
use super::responses::{Flow, Handled};
use crate::limits::{BATCH_CATALOG_BYTES_MAX, BATCH_CATALOG_LEAVES_MAX, ENTRY_BYTES_PER_FRAME};
use crate::need::Need;
use crate::requests::Sent;
use crate::session::{Allowance, RateClass};
use crate::{
    BatchPart, BatchRead, Offence, Output, Reason, Response, Route, StoreRead, StreamToken,
};

impl<P: Clone + Ord> Engine<P> {
    /// Handles a batch response. Catalogs that did not fit in the frame are requested again.
    pub(super) fn batch_response(
        &mut self,
        sent: &Sent<P>,
        batch: &[PublisherId],
        response: Response,
        frame_bytes: usize,
    ) -> Handled {
        let now = self.now.millis;
        let is_late = now >= sent.late_at();
        let parts = match response {
            Response::Batch(parts) if (1..=batch.len()).contains(&parts.len()) => parts,
            _ => return Flow::declined(&response),
        };

        let (served, omitted) = batch.split_at(parts.len());
        self.pulls.batch_answered(is_late);
        // Smaller batches can run in parallel.
        if !omitted.is_empty() && frame_bytes > ENTRY_BYTES_PER_FRAME / 2 {
            self.pulls.limit_batches(served.len());
        }

        for (publisher, part) in served.iter().zip(parts) {
            self.handle_batch_part(sent, *publisher, part)?;
        }
        for publisher in self.pulled_by(sent, served) {
            self.pull_alone(publisher);
        }

        for publisher in self.pulled_by(sent, omitted) {
            // Otherwise one slow peer could stall them all.
            if is_late {
                self.pull_alone(publisher);
            } else {
                self.end_pull(publisher);
            }
            // Other sources get the first chance.
            if let Some(neighbour) = self.neighbours.get_mut(&sent.peer) {
                let need = Need::Catalog(publisher);
                neighbour.retries.reschedule(need, now + 1);
            }
        }
        Ok(Flow::Close)
    }

    /// Ends a failed batch. A catalog that fails repeatedly is then requested on its own.
    pub(super) fn batch_failed(&mut self, sent: &Sent<P>, batch: &[PublisherId], not_before: u64) {
        if self.now.millis >= sent.first_frame_deadline() {
            self.pulls
                .limit_batches(self.pulls.batch_size().div_ceil(2));
        }

        let pace = self.pace_of(&sent.peer);
        for publisher in self.pulled_by(sent, batch) {
            let neighbour = self.neighbours.get(&sent.peer);
            let next = neighbour.and_then(|peer| peer.retries.get(Need::Catalog(publisher)));
            if next.is_some_and(|next| next.failures > 1) {
                self.pulls.require_alone(publisher);
            }
            self.end_pull(publisher);
            self.pull_failed(&sent.peer, publisher, pace, not_before);
        }
    }

    /// Takes a catalog out of its batch, to be requested on its own.
    pub(super) fn pull_alone(&mut self, publisher: PublisherId) {
        self.pulls.require_alone(publisher);
        self.end_pull(publisher);
        self.review_everywhere(publisher);
    }

    /// Processes one publisher's part of a batch response.
    fn handle_batch_part(
        &mut self,
        sent: &Sent<P>,
        publisher: PublisherId,
        part: BatchPart,
    ) -> Result<(), Reason> {
        let peer = &sent.peer;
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
            Ok(_) if self.pulls.is_pulled_alone(&publisher) => Ok(()),
            Ok((head, since)) => {
                self.store_small(peer, Route::Batch(sent.id), delta.into_delta(head, since));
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
