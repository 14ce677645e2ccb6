//! Fork handling: records conflicts, offers losing catalogs to their publisher's nodes, and pulls
//! the local publisher's losing catalogs. See "Two heads with one number" in docs/protocol.md.

use kreisnetz_catalog::{Conflict, ConflictError, Head, Ranked, Since};
use kreisnetz_identity::{PublisherId, Verified};

use super::{Engine, decode};
use crate::inquiries::Question;
use crate::judge::{Refused, parse_reason};
use crate::limits::{IDLE_MS_MAX, REQUEST_MS_MAX};
use crate::losers::LoserPull;
use crate::{Notice, Output, Progress, Pull, Reason, Request, Response, StoreOutcome};

impl<P: Clone + Ord> Engine<P> {
    /// Checks whether a verified head that differs from the stored one indicates a fork.
    pub(super) fn observe(&mut self, peer: &P, head: &Verified<Head>) {
        let held = self.knowledge.head(&head.publisher).map(AsRef::as_ref);
        let mut known = held.into_iter().chain(self.announced.get(&head.publisher));
        let conflict = known.find_map(|known| Conflict::of(known, head));
        let is_own = self
            .config
            .own
            .as_ref()
            .is_some_and(|own| head.is_under(own));
        let needs_store = is_own || held.is_some_and(|held| head.position() < held.position());
        if conflict.is_none() && !needs_store
            || !self.sessions.may_be_examined(peer, self.now.millis)
        {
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

    /// Verifies a conflict received from a peer.
    pub(super) fn conflict_received(&mut self, peer: &P, publisher: PublisherId, bytes: &[u8]) {
        let Some(identity) = self.identity(&publisher) else {
            return;
        };
        let reason = match Conflict::verify(bytes, identity) {
            Ok(conflict) => {
                // If the conflict is ours, either head may have been signed elsewhere and be
                // unknown to the local store.
                if self.own() == Some(publisher) {
                    conflict
                        .heads()
                        .iter()
                        .for_each(|head| self.observe(peer, head));
                }
                return self.keep_conflict(conflict);
            }
            Err(ConflictError::Form) => Reason::Malformed,
            Err(ConflictError::Head(error)) => parse_reason(&error),
            Err(ConflictError::Refused(_)) => Reason::BadSignature,
        };
        self.refused(peer, Some(publisher), reason);
    }

    fn keep_conflict(&mut self, conflict: Conflict) {
        if self.knowledge.frontier.keep_conflict(&conflict) {
            let (publisher, position) = (conflict.publisher(), conflict.position());
            self.out(Output::StoreConflict {
                conflict: Box::new(conflict),
            });
            self.out(Output::Notice(Notice::Conflict {
                publisher,
                position,
            }));
        }
    }

    /// Offers due losing catalogs to their publishers' nodes, dialling them if necessary.
    pub(super) fn offer_losers(&mut self) {
        for (publisher, head) in self.offers.take_due(self.now.millis) {
            if self.own() == Some(publisher) {
                continue;
            }
            for peer in Vec::from_iter(self.owners.nodes(publisher).cloned()) {
                if self.sessions.is_connected(&peer) {
                    self.inquire(&peer, publisher, Question::Offer(head));
                } else if self.offers.needs_dial(publisher, head) {
                    self.out(Output::Connect { peer });
                }
            }
        }
    }

    /// Handles the offer of a losing catalog.
    pub(super) fn offered(&mut self, peer: &P, bytes: &[u8]) {
        let head = match self.judge().head(bytes) {
            Ok(head) => head,
            Err(Refused {
                lower: Some(head), ..
            }) => *head,
            Err(Refused {
                reason: Reason::Known | Reason::Old,
                ..
            }) => return,
            Err(Refused { reason, .. }) => return self.refused(peer, None, reason),
        };
        if self.own() == Some(head.publisher) {
            self.observe(peer, &head);
        }
    }

    pub(super) fn start_loser_pull(&mut self) {
        let now = self.now.millis;
        while let Some((peer, head)) = self.loser_pulls.next() {
            if !self.pulls || self.intake.open_for(&head, now) > now {
                continue;
            }
            let request = Request::Loser {
                publisher: head.publisher,
                head: head.digest(),
            };
            self.loser_pulls.active = Some(LoserPull {
                request: self.send(&peer, &request),
                peer,
                head,
                pull: None,
                due: now + IDLE_MS_MAX,
                end: now + REQUEST_MS_MAX,
            });
        }
    }

    /// Handles a response frame for a pull that the caller has removed from `loser_pulls`.
    pub(super) fn loser_received(&mut self, mut active: LoserPull<P>, frame: &[u8]) {
        let step = match (active.pull.take(), decode(frame)) {
            (_, Err(reason)) => Err(Some(reason)),
            (_, Ok(Response::Absent | Response::Busy(_))) => Err(None),
            (None, Ok(Response::Head { head, since: 0 })) if head == active.head.bytes() => Ok((
                Some(Pull::begin(active.head.clone(), Since::Nothing)),
                Progress::More,
            )),
            (None, Ok(_)) => Err(Some(Reason::BrokenPromise)),
            (Some(pull), Ok(frame)) => Ok(pull.take(frame)),
        };
        let fault = match step {
            Ok((pull, Progress::More)) => {
                (active.pull, active.due) = (pull, active.end.min(self.now.millis + IDLE_MS_MAX));
                self.loser_pulls.active = Some(active);
                return;
            }
            Ok((_, Progress::Whole(delta))) => {
                self.loser_pulls.merging = Some((active.peer, active.head, delta.entry_bytes()));
                return self.out(Output::Merge { delta });
            }
            Ok((_, Progress::Broken)) => Some(Reason::BrokenPromise),
            Err(fault) => fault,
        };
        self.out(Output::Cancel {
            request: active.request,
        });
        if let Some(reason) = fault {
            self.refused(&active.peer, Some(active.head.publisher), reason);
        }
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
