//! Handles the store's result for a pulled catalog.

use kreisnetz_catalog::{Head, Ranked};
use kreisnetz_identity::{PublisherId, Verified};

use super::Engine;
use crate::input::StoreOutcome;
use crate::{Notice, Output, Reason};

impl<P: Clone + Ord> Engine<P> {
    pub(super) fn stored(&mut self, publisher: PublisherId, outcome: StoreOutcome) {
        self.schedule_relay(&publisher, &outcome);
        match outcome {
            StoreOutcome::Stored(head) => self.catalog_stored(publisher, head, false),
            StoreOutcome::Repaired(head) => self.catalog_stored(publisher, head, true),
            StoreOutcome::Superseded => self.cancel_fetch(&publisher),
            StoreOutcome::RootMismatch => self.verification_failed(publisher, false),
            StoreOutcome::BadCatalog => self.verification_failed(publisher, true),
            StoreOutcome::Incomplete | StoreOutcome::Failed => {
                self.fetches.not_stored(&publisher, self.now.millis);
            }
        }
        self.relay_due();
    }

    /// Counts `bytes` against the publisher's daily download quota.
    ///
    /// Call this only after verifying the catalog, so that forged data cannot use up the quota.
    pub(super) fn count_intake(&mut self, head: &Head, bytes: u64) {
        let publisher = head.publisher;
        if self
            .intake
            .charge(publisher, head.epoch, bytes, self.now.millis)
        {
            self.out(Output::Notice(Notice::QuotaExhausted { publisher }));
        }
    }

    fn catalog_stored(
        &mut self,
        publisher: PublisherId,
        head: Verified<Head>,
        is_locally_signed: bool,
    ) {
        self.count_intake(&head, self.fetches.storing_bytes(&publisher));
        let (announce, redundant) = self.fetches.stored(&publisher, head.rank());
        if let Some(request) = redundant {
            self.cancel(request);
        }

        self.out(Output::Notice(Notice::Replicated {
            publisher,
            seq: head.seq,
        }));

        let may_announce = self.knowledge.head(&publisher).is_some() || self.first_catalog_stored();
        if is_locally_signed || (announce && may_announce && self.is_member(&publisher)) {
            self.announce(&head);
        }

        self.advance(head);
        // Gossip does not redeliver messages, so neighbours can only learn of this head by
        // reconciling.
        if self.announced_too_early.remove(&publisher).is_some() {
            self.greet_all();
        }
    }

    /// Handles a catalog that failed verification.
    ///
    /// The sender is penalised only if it sent the full catalog, or if `is_certain` says that it is
    /// at fault. A failed delta alone proves nothing, because our copy may have forked.
    fn verification_failed(&mut self, publisher: PublisherId, is_certain: bool) {
        if let Some((peer, was_full)) = self.fetches.not_stored(&publisher, self.now.millis)
            && (was_full || is_certain)
        {
            self.refused(&peer, Some(publisher), Reason::BadCatalog);
        }
    }
}
