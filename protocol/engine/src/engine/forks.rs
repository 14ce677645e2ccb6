//! Fork handling: records conflicts, offers losing catalogs to their publisher's nodes, and pulls
//! the local publisher's losing catalogs. See "Two heads with one number" in docs/protocol.md.
//!
//! An offer of a losing catalog is answered with *busy* until it is merged. After an earlier
//! acknowledgement the holder would stop dialling, and a failed pull could lose the fork.

use kreisnetz_catalog::{Conflict, ConflictError, Head, Ranked, Since};
use kreisnetz_identity::{Digest, PublisherId, Verified};

use super::Engine;
use super::responses::{Flow, Handled};
use crate::backoff::Pace;
use crate::head_validator::{Rejection, parse_reason};
use crate::limits::{LOSERS_QUEUED_PER_PEER, OFFER_MS_MIN, RELAY_LEAD_MS};
use crate::need::Need;
use crate::requests::{Pool, Purpose, Sent};
use crate::{Notice, Output, Progress, Pull, Reason, Request, Response, StoreOutcome};

/// A fork of our own catalog that the store is merging.
#[derive(Debug)]
pub(super) struct Merging<P> {
    peer: P,
    head: Verified<Head>,
    entry_bytes: u64,
}

impl<P: Clone + Ord> Engine<P> {
    /// Checks a newly seen head for signs that its catalog has forked. The caller must not pass the
    /// currently stored head.
    pub(super) fn observe(&mut self, peer: &P, head: &Verified<Head>) {
        let held = self.knowledge.head(&head.publisher).map(AsRef::as_ref);
        let awaited = self
            .awaited
            .get(&head.publisher)
            .map(|awaited| &awaited.head);
        let mut known = held.into_iter().chain(awaited);
        let conflict = known.find_map(|known| Conflict::between(known, head));

        let is_own = self
            .config
            .own
            .as_ref()
            .is_some_and(|own| head.has_delegation(own));
        let needs_store = is_own || held.is_some_and(|held| head.position() < held.position());
        if conflict.is_none() && !needs_store {
            return;
        }
        if !self.sessions.allow_examination(peer, self.now.millis) {
            return;
        }

        if let Some(conflict) = conflict {
            self.keep_conflict(conflict);
        }
        if needs_store {
            self.out(Output::Examine {
                peer: peer.clone(),
                head: Box::new(head.clone()),
            });
        }
    }

    pub(super) fn examined(
        &mut self,
        peer: &P,
        head: Verified<Head>,
        conflict: Option<Box<Conflict>>,
        is_unmerged: bool,
    ) {
        if let Some(conflict) = conflict {
            self.keep_conflict(*conflict);
        }
        if self.own() != Some(head.publisher) {
            return;
        }
        if !is_unmerged {
            return self.merged.insert(head.digest());
        }

        // A head above ours is pulled like any other catalog.
        let is_newer = self.held(&head.publisher) < Some(head.rank());
        if let Some(neighbour) = self.neighbours.get_mut(peer)
            && !(is_newer && neighbour.offered(&head.publisher) == Some(head.rank()))
            && neighbour.losers.len() < LOSERS_QUEUED_PER_PEER
        {
            neighbour.losers.insert(head.digest(), head);
            self.review_own_affairs(peer);
        }
    }

    /// Verifies and records a proof that `publisher` has signed two conflicting catalogs.
    pub(super) fn conflict_received(
        &mut self,
        peer: &P,
        publisher: PublisherId,
        bytes: &[u8],
    ) -> Result<(), Reason> {
        let Some(identity) = self.identity(&publisher) else {
            return Ok(());
        };
        let conflict = Conflict::verify(bytes, identity).map_err(|error| match error {
            ConflictError::Malformed => Reason::Malformed,
            ConflictError::Head(error) => parse_reason(&error),
            ConflictError::Refused(_) => Reason::BadSignature,
        })?;

        // If the conflict is ours, either head may have been signed elsewhere and be unknown to the
        // local store.
        if self.own() == Some(publisher) {
            for head in conflict.heads().iter() {
                self.observe(peer, head);
            }
        }
        self.keep_conflict(conflict);
        Ok(())
    }

    fn keep_conflict(&mut self, conflict: Conflict) {
        if self.knowledge.frontier.keep_conflict(&conflict) {
            let publisher = conflict.publisher();
            let position = conflict.position();
            self.out(Output::StoreConflict {
                conflict: Box::new(conflict),
            });
            self.out(Output::Notice(Notice::Conflict {
                publisher,
                position,
            }));
            self.review_everywhere(publisher);
            // Gossip may be showing both heads to the neighbours too.
            self.plan_news(self.now.millis + RELAY_LEAD_MS);
        }
    }

    /// Dials the publishers of the catalogs that lost a fork, so that they can merge them.
    pub(super) fn dial_for_handbacks(&mut self) {
        for publisher in self.handbacks.take_due(self.now.millis) {
            if self.own() == Some(publisher) {
                continue;
            }
            let nodes: Vec<P> = self.owners.nodes(publisher).cloned().collect();
            for peer in nodes {
                if !self.neighbours.contains_key(&peer) {
                    self.out(Output::Connect { peer });
                }
            }
        }
    }

    /// Handles a peer's offer to send us a fork of our own catalog. `bytes` is the fork's signed
    /// head.
    ///
    /// The response is `End` only if there is nothing left to merge. Until then, the peer keeps
    /// dialling us.
    pub(super) fn offered(&mut self, peer: &P, bytes: &[u8]) -> Response {
        let head = match self.validator().validate(bytes) {
            Ok(head) => head,
            Err(Rejection {
                lower: Some(head), ..
            }) => *head,
            Err(Rejection {
                reason: Reason::Known | Reason::Old,
                ..
            }) => return Response::End,
            Err(Rejection { reason, .. }) => {
                self.refused(peer, None, reason);
                return Response::Absent;
            }
        };

        if self.own() != Some(head.publisher) {
            return Response::Absent;
        }
        if self.merged.contains(&head.digest()) {
            return Response::End;
        }
        self.observe(peer, &head);
        Response::Busy(OFFER_MS_MIN)
    }

    /// Requests or postpones a fork of our own catalog. Returns `false` while another is on its way.
    pub(super) fn start_loser_pull(&mut self, peer: &P, digest: Digest) -> bool {
        let mut small = self.requests.in_pool(Pool::Small);
        let is_pulling = small.any(|pending| matches!(pending.purpose, Purpose::Loser { .. }));
        drop(small);
        if is_pulling || self.merging.is_some() || !self.is_intake_open {
            return false;
        }

        let need = Need::Loser(digest);
        let head = self.neighbours[peer].losers[&digest].clone();
        let available_at = self.available_at(&head);
        let Some(neighbour) = self.neighbours.get_mut(peer) else {
            return false;
        };
        if available_at > self.now.millis {
            neighbour.retries.reschedule(need, available_at);
            return true;
        }

        neighbour.retries.suspend(need);
        let request = Request::Loser {
            publisher: head.publisher,
            head: digest,
        };
        let head = Box::new(head);
        self.send(peer, &request, Purpose::Loser { head, pull: None });
        true
    }

    /// Handles one response frame while downloading the losing fork (`loser`) of our own catalog.
    pub(super) fn loser_response(
        &mut self,
        sent: &Sent<P>,
        loser: &Verified<Head>,
        pull: &mut Option<Box<Pull>>,
        response: Response,
    ) -> Handled {
        let next = match (pull.take(), response) {
            // A peer that does keep the fork offers it again.
            (_, Response::Absent) => {
                self.forget_loser(&sent.peer, &loser.digest());
                return Ok(Flow::Close);
            }
            (_, busy @ Response::Busy(_)) => return Flow::declined(&busy),
            (None, Response::Head { head, since: 0 }) if head == loser.bytes() => {
                Pull::begin(loser.clone(), Since::Start)
            }
            (None, _) => return Err(Reason::UnexpectedResponse),
            (Some(pull), response) => match (*pull).take(response) {
                (Some(pull), Progress::More) => pull,
                (_, Progress::Complete(delta)) => {
                    self.merging = Some(Merging {
                        peer: sent.peer.clone(),
                        head: loser.clone(),
                        entry_bytes: delta.entry_bytes(),
                    });
                    self.out(Output::Merge {
                        peer: sent.peer.clone(),
                        delta,
                    });
                    return Ok(Flow::Ended);
                }
                _ => return Err(Reason::UnexpectedResponse),
            },
        };

        *pull = Some(Box::new(next));
        Ok(Flow::Continue(sent.next_frame_deadline(self.now.millis)))
    }

    pub(super) fn merged(&mut self, outcome: StoreOutcome) {
        let Some(merging) = self.merging.take() else {
            return;
        };
        let now = self.now.millis;
        let digest = merging.head.digest();
        let need = Need::Loser(digest);
        let publisher = merging.head.publisher;

        match outcome {
            StoreOutcome::Incomplete | StoreOutcome::Failed => {
                return self.retry(&merging.peer, need, Pace::UNSTORABLE, now);
            }
            StoreOutcome::RootMismatch | StoreOutcome::BadCatalog => {
                self.retry(&merging.peer, need, Pace::RARELY, now);
                return self.refused(&merging.peer, Some(publisher), Reason::BadCatalog);
            }
            StoreOutcome::Stored(head) | StoreOutcome::Repaired(head) => {
                let seq = head.seq;
                self.out(Output::Notice(Notice::Replicated { publisher, seq }));
                self.published(head, None);
            }
            StoreOutcome::Superseded => {}
        }

        self.merged.insert(digest);
        self.count_intake(&merging.head, merging.entry_bytes);
        for peer in self.peers() {
            self.forget_loser(&peer, &digest);
        }
    }

    fn forget_loser(&mut self, peer: &P, head: &Digest) {
        let neighbour = self.neighbours.get_mut(peer);
        if neighbour.is_some_and(|neighbour| neighbour.losers.remove(head).is_some()) {
            self.review_own_affairs(peer);
        }
    }
}
