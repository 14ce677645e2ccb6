//! Fork handling: records conflicts, offers losing catalogs to their publisher's nodes, and pulls
//! the local publisher's losing catalogs. See "Two heads with one number" in docs/protocol.md.

use kreisnetz_catalog::{Conflict, ConflictError, Head, Ranked, Since};
use kreisnetz_identity::{PublisherId, Verified};

use super::Engine;
use super::responses::{Flow, Handled};
use crate::head_validator::{Rejection, parse_reason};
use crate::inquiries::InquiryKind;
use crate::requests::{Pool, Purpose, Sent};
use crate::{Notice, Output, Progress, Pull, Reason, Request, Response, StoreOutcome};

impl<P: Clone + Ord> Engine<P> {
    /// Checks a newly seen head for signs that its catalog has forked. The caller must not pass the
    /// currently stored head.
    pub(super) fn observe(&mut self, peer: &P, head: &Verified<Head>) {
        let held = self.knowledge.head(&head.publisher).map(AsRef::as_ref);
        let mut known = held.into_iter().chain(self.announced.get(&head.publisher));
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
        let is_wanted = self.fetches.target(&head.publisher) == Some(head.rank());
        if is_unmerged && !is_wanted && self.sessions.is_connected(peer) {
            self.loser_pulls.push(peer, head);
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
        }
    }

    /// Offers each catalog that lost a fork to its publisher, so that the publisher can merge it.
    pub(super) fn offer_losers(&mut self) {
        for (publisher, head) in self.offers.take_due(self.now.millis) {
            if self.own() == Some(publisher) {
                continue;
            }
            let nodes: Vec<P> = self.owners.nodes(publisher).cloned().collect();
            for peer in nodes {
                if self.sessions.is_connected(&peer) {
                    self.inquire(&peer, publisher, InquiryKind::Offer(head));
                } else if self.offers.needs_dial(publisher, head) {
                    self.out(Output::Connect { peer });
                }
            }
        }
    }

    /// Handles a peer's offer to send us a fork of our own catalog. `bytes` is the fork's signed
    /// head.
    pub(super) fn offered(&mut self, peer: &P, bytes: &[u8]) {
        let head = match self.validator().validate(bytes) {
            Ok(head) => head,
            Err(Rejection {
                lower: Some(head), ..
            }) => *head,
            Err(Rejection {
                reason: Reason::Known | Reason::Old,
                ..
            }) => return,
            Err(Rejection { reason, .. }) => return self.refused(peer, None, reason),
        };
        if self.own() == Some(head.publisher) {
            self.observe(peer, &head);
        }
    }

    pub(super) fn start_loser_pull(&mut self) {
        let now = self.now.millis;
        while !self.loser_pulls.is_empty()
            && self.requests.is_idle(Pool::Loser)
            && let Some((peer, head)) = self.loser_pulls.next()
        {
            if !self.is_pulling_enabled || self.intake.available_at(&head, now) > now {
                continue;
            }
            let request = Request::Loser {
                publisher: head.publisher,
                head: head.digest(),
            };
            let head = Box::new(head);
            self.send(&peer, &request, Purpose::Loser { head, pull: None });
        }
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
            (_, Response::Absent | Response::Busy(_)) => return Ok(Flow::Close),
            (None, Response::Head { head, since: 0 }) if head == loser.bytes() => {
                Pull::begin(loser.clone(), Since::Start)
            }
            (None, _) => return Err(Reason::UnexpectedResponse),
            (Some(pull), response) => match (*pull).take(response) {
                (Some(pull), Progress::More) => pull,
                (_, Progress::Complete(delta)) => {
                    let bytes = delta.entry_bytes();
                    self.loser_pulls.merging = Some((sent.peer.clone(), loser.clone(), bytes));
                    self.out(Output::Merge { delta });
                    return Ok(Flow::Ended);
                }
                _ => return Err(Reason::UnexpectedResponse),
            },
        };

        *pull = Some(Box::new(next));
        Ok(Flow::Continue(sent.next_frame_deadline(self.now.millis)))
    }

    pub(super) fn merged(&mut self, outcome: StoreOutcome) {
        let Some((peer, loser, bytes)) = self.loser_pulls.merging.take() else {
            return;
        };
        match outcome {
            StoreOutcome::Incomplete | StoreOutcome::Failed => return,
            StoreOutcome::RootMismatch | StoreOutcome::BadCatalog => {
                return self.refused(&peer, Some(loser.publisher), Reason::BadCatalog);
            }
            StoreOutcome::Stored(head) | StoreOutcome::Repaired(head) => self.imported(head),
            StoreOutcome::Superseded => {}
        }
        self.loser_pulls.merged(loser.digest());
        self.count_intake(&loser, bytes);
    }
}
