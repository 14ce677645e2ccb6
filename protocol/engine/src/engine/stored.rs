//! Handles the store's result for a pulled catalog.

use std::sync::Arc;

use kreisnetz_catalog::{Head, Ranked, Since};
use kreisnetz_identity::{PublisherId, Verified};

use super::Engine;
use crate::backoff::Pace;
use crate::input::StoreOutcome;
use crate::limits::{CATCH_UP_AFTER, CATCH_UP_NEWS_MS, PARKED_MS_MAX, RELAY_LEAD_MS};
use crate::need::Need;
use crate::pulls::Storing;
use crate::{Notice, Output, Reason};

impl<P: Clone + Ord> Engine<P> {
    pub(super) fn stored(&mut self, publisher: PublisherId, outcome: StoreOutcome) {
        self.relay_stored(&publisher, &outcome);
        let storing = self.pulls.take_storing(&publisher);
        let mut entry_bytes = 0;
        if let Some(storing) = &storing {
            entry_bytes = storing.entry_bytes - storing.repeated_bytes;
            self.count_repeated(publisher, storing);
            self.end_pull(publisher);
        }

        match (outcome, storing) {
            (StoreOutcome::Stored(head), _) => self.catalog_stored(head, entry_bytes),
            (StoreOutcome::Repaired(head), _) => {
                self.announce(&head);
                self.catalog_stored(head, entry_bytes);
            }
            (outcome, Some(storing)) => self.not_stored(publisher, &storing, &outcome),
            (_, None) => {}
        }
    }

    fn catalog_stored(&mut self, head: Verified<Head>, entry_bytes: u64) {
        let now = self.now.millis;
        let publisher = head.publisher;
        self.count_intake(&head, entry_bytes);
        self.out(Output::Notice(Notice::Replicated {
            publisher,
            seq: head.seq,
        }));

        self.plan_news(now + self.news_delay(&head));
        self.stored_since_view.insert(publisher);
        self.advance(head);
    }

    /// Returns how long to wait before telling the neighbours of the catalog that was just stored.
    fn news_delay(&self, head: &Verified<Head>) -> u64 {
        let missing = self.member_count.saturating_sub(self.frontier().len());
        if self.held(&head.publisher).is_none() && missing > CATCH_UP_AFTER {
            return CATCH_UP_NEWS_MS;
        }

        // Neighbours that asked for a relayed head are still waiting for it. But the head went only
        // to the gossip mesh, which need not have all neighbours.
        let is_relayed = self.awaited.get(&head.publisher).is_some_and(|awaited| {
            let is_recent = |at| self.now.millis < at + PARKED_MS_MAX;
            awaited.head.rank() >= head.rank() && awaited.relayed_at.is_some_and(is_recent)
        });
        if is_relayed { RELAY_LEAD_MS } else { 0 }
    }

    /// Records the head of a stored catalog, and serves the requests that wait for it.
    pub(super) fn advance(&mut self, head: Verified<Head>) {
        let publisher = head.publisher;
        let awaited = self.awaited.get(&publisher);
        if awaited.is_some_and(|awaited| awaited.head.rank() <= head.rank()) {
            self.awaited.remove(&publisher);
        }

        let is_listed = self.is_member(&publisher) || self.own() == Some(publisher);
        if self.knowledge.hold(Arc::new(head), is_listed) {
            self.start_afresh(publisher);
        }
        self.serve_parked(&publisher);
    }

    fn not_stored(&mut self, publisher: PublisherId, storing: &Storing<P>, outcome: &StoreOutcome) {
        let now = self.now.millis;
        let peer = &storing.peer;

        match outcome {
            StoreOutcome::RootMismatch | StoreOutcome::BadCatalog => {
                self.widen_request(publisher, storing);
                self.pull_failed(peer, publisher, self.pace_of(peer), now);
                // A delta that does not fit proves nothing, because our copy may have forked.
                if storing.since == Since::Start || matches!(outcome, StoreOutcome::BadCatalog) {
                    self.refused(peer, Some(publisher), Reason::BadCatalog);
                }
            }
            StoreOutcome::Incomplete => {
                self.widen_request(publisher, storing);
                self.pull_failed(peer, publisher, Pace::UNSTORABLE, now);
            }
            StoreOutcome::Failed => self.pulls.store_failed(publisher, now),
            // The next view brings the head that the store prefers, and so ends the need.
            StoreOutcome::Superseded | StoreOutcome::Stored(_) | StoreOutcome::Repaired(_) => {
                self.pull_failed(peer, publisher, Pace::RARELY, now);
            }
        }
    }

    /// Asks the sender of an update that did not fit for more next time. Other sources are still asked
    /// for a delta, since the sender may have lied.
    fn widen_request(&mut self, publisher: PublisherId, storing: &Storing<P>) {
        self.pulls.require_alone(publisher);
        // A small bogus message must not trigger a full download.
        if !storing.is_small
            && let Some(neighbour) = self.neighbours.get_mut(&storing.peer)
        {
            neighbour.retries.require_full(Need::Catalog(publisher));
        }
    }

    fn count_repeated(&mut self, publisher: PublisherId, storing: &Storing<P>) {
        if storing.repeated_bytes > 0 {
            for party in self.parties(&storing.peer) {
                self.intake.charge_repeated(
                    party,
                    publisher,
                    storing.repeated_bytes,
                    self.now.millis,
                );
            }
        }
    }

    /// Returns when the quotas of its publisher allow the catalog of `head` to be fetched.
    pub(super) fn available_at(&mut self, head: &Head) -> u64 {
        self.intake.available_at(head, self.now.millis)
    }

    /// Counts a catalog with `bytes` of new entries against its publisher's quotas.
    ///
    /// Call this only after verifying the catalog, so that forged data cannot use up the quotas.
    pub(super) fn count_intake(&mut self, head: &Head, bytes: u64) {
        let publisher = head.publisher;
        let now = self.now.millis;
        if self.intake.charge(publisher, head.epoch, bytes, now) {
            self.out(Output::Notice(Notice::QuotaExhausted { publisher }));
        }
    }
}
