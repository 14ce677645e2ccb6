//! The catalogs that are on their way: at most one pull per publisher, from the request until the
//! store has answered.

use std::collections::BTreeMap;

use kreisnetz_catalog::{Delta, Head, Leaf, Rank, Since};
use kreisnetz_identity::PublisherId;

use crate::backoff::Pace;
use crate::limits::{BATCH_CATALOGS_MAX, PULL_BYTES_IN_FLIGHT};
use crate::requests::Sent;
use crate::turns::{Party, Turns};
use crate::window::Window;

#[derive(Debug)]
pub(crate) struct Pulls<P> {
    running: BTreeMap<PublisherId, Running<P>>,
    storing: BTreeMap<PublisherId, Storing<P>>,
    /// Total size in bytes of the catalogs that are being stored.
    storing_bytes: u64,
    /// What failed pulls have shown. An entry ends when the publisher's next catalog is stored.
    histories: BTreeMap<PublisherId, History>,
    /// Who was asked for each catalog. An entry ends when a catalog is stored and no newer one is on offer.
    turns: BTreeMap<PublisherId, Turns>,
    /// Who was asked for any catalog.
    pub(crate) request_turns: Turns,
    /// Current maximum number of catalogs per batch request.
    batch_size: usize,
    pub(crate) window: Window,
}

/// The request that is fetching a catalog.
#[derive(Clone, Debug)]
pub(crate) struct Running<P> {
    pub(crate) sent: Sent<P>,
    pub(crate) is_batch: bool,
}

/// A catalog that the store is verifying.
#[derive(Debug)]
pub(crate) struct Storing<P> {
    pub(crate) peer: P,
    pub(crate) since: Since,
    /// Total size of the received entries.
    pub(crate) entry_bytes: u64,
    /// The part of `entry_bytes` that an incremental delta would have left out.
    pub(crate) repeated_bytes: u64,
    /// Whether the update arrived by gossip or in a batch.
    pub(crate) is_small: bool,
    reserved_bytes: u64,
}

/// What failed pulls of one catalog have shown, whichever peer they went to.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct History {
    /// Whether the catalog needs a request of its own, instead of a place in a batch.
    pub(crate) is_alone: bool,
    /// Until this time, only a party that has had no try is asked.
    pub(crate) reserved_until: u64,
    /// Number of times that our own store failed to take the catalog.
    pub(crate) store_failures: u32,
    pub(crate) not_before: u64,
}

impl<P: Clone> Pulls<P> {
    pub(crate) const fn new() -> Self {
        Self {
            running: BTreeMap::new(),
            storing: BTreeMap::new(),
            storing_bytes: 0,
            histories: BTreeMap::new(),
            turns: BTreeMap::new(),
            request_turns: Turns::new(),
            batch_size: BATCH_CATALOGS_MAX,
            window: Window::new(),
        }
    }

    /// Whether the catalog of `publisher` is being fetched or stored.
    pub(crate) fn is_active(&self, publisher: &PublisherId) -> bool {
        self.running.contains_key(publisher) || self.is_storing(publisher)
    }

    pub(crate) fn is_storing(&self, publisher: &PublisherId) -> bool {
        self.storing.contains_key(publisher)
    }

    /// Whether our frontier is about to change. A slow source does not count.
    pub(crate) fn is_busy(&self) -> bool {
        !self.storing.is_empty() || !self.window.is_empty()
    }

    /// Whether another request may be sent, while `receiving_bytes` are reserved for the others.
    pub(crate) fn has_capacity(&self, receiving_bytes: u64) -> bool {
        self.window.has_capacity() && self.storing_bytes + receiving_bytes < PULL_BYTES_IN_FLIGHT
    }

    pub(crate) fn running(&self, publisher: &PublisherId) -> Option<&Running<P>> {
        self.running.get(publisher)
    }

    pub(crate) fn is_pulled_alone(&self, publisher: &PublisherId) -> bool {
        self.running(publisher)
            .is_some_and(|running| !running.is_batch)
    }

    pub(crate) fn started(&mut self, publisher: PublisherId, running: Running<P>) {
        self.running.insert(publisher, running);
    }

    /// Detaches a catalog from its request, which is returned.
    pub(crate) fn end(&mut self, publisher: &PublisherId) -> Option<Running<P>> {
        self.running.remove(publisher)
    }

    /// Records that `delta` has arrived from `peer` and goes to the store.
    pub(crate) fn arrived(&mut self, peer: &P, delta: &Delta, held: Option<Rank>, is_small: bool) {
        let entry_bytes = delta.entry_bytes();
        let reserved_bytes = if is_small {
            entry_bytes
        } else {
            delta.head.bytes
        };
        let storing = Storing {
            peer: peer.clone(),
            since: delta.since,
            entry_bytes,
            repeated_bytes: repeated_bytes(delta, held),
            is_small,
            reserved_bytes,
        };

        self.running.remove(&delta.head.publisher);
        self.storing_bytes += reserved_bytes;
        let earlier = self.storing.insert(delta.head.publisher, storing);
        assert!(earlier.is_none(), "one pull per publisher");
    }

    /// Records that the store has answered.
    pub(crate) fn take_storing(&mut self, publisher: &PublisherId) -> Option<Storing<P>> {
        let storing = self.storing.remove(publisher)?;
        self.storing_bytes -= storing.reserved_bytes;
        Some(storing)
    }

    pub(crate) fn history(&self, publisher: &PublisherId) -> History {
        self.histories.get(publisher).copied().unwrap_or_default()
    }

    /// Forgets the failures. While a newer catalog `is_offered`, the order of the turns stays, or a
    /// source could keep its place by delivering old versions one by one.
    pub(crate) fn forget_history(&mut self, publisher: &PublisherId, is_offered: bool) {
        self.histories.remove(publisher);
        if !is_offered {
            self.turns.remove(publisher);
        } else if let Some(turns) = self.turns.get_mut(publisher) {
            turns.reset_tries();
        }
    }

    pub(crate) fn turns(&self, publisher: &PublisherId) -> &Turns {
        static NONE: Turns = Turns::new();
        self.turns.get(publisher).unwrap_or(&NONE)
    }

    pub(crate) fn take_turn(&mut self, publisher: PublisherId, party: Party) {
        self.turns.entry(publisher).or_default().take(party);
        self.request_turns.take(party);
    }

    pub(crate) fn require_alone(&mut self, publisher: PublisherId) {
        self.histories.entry(publisher).or_default().is_alone = true;
    }

    pub(crate) fn reserve(&mut self, publisher: PublisherId, until: u64) {
        self.histories.entry(publisher).or_default().reserved_until = until;
    }

    /// Backs off from all sources, because none of them is at fault.
    pub(crate) fn store_failed(&mut self, publisher: PublisherId, now: u64) {
        let history = self.histories.entry(publisher).or_default();
        history.not_before = now + Pace::UNSTORABLE.wait(history.store_failures);
        history.store_failures = history.store_failures.saturating_add(1);
    }

    /// Lets the catalogs that the store has refused be tried again.
    pub(crate) fn forget_store_failures(&mut self) {
        for history in self.histories.values_mut() {
            history.store_failures = 0;
            history.not_before = 0;
        }
    }

    pub(crate) const fn batch_size(&self) -> usize {
        self.batch_size
    }

    /// Raises the batch size after a response.
    pub(crate) fn batch_answered(&mut self, is_late: bool) {
        let more = if is_late { 1 } else { self.batch_size };
        self.batch_size = (self.batch_size + more).min(BATCH_CATALOGS_MAX);
    }

    /// Shrinks the next batches to `catalogs`.
    ///
    /// A single catalog is never batched, so a size of one would never grow again.
    pub(crate) fn limit_batches(&mut self, catalogs: usize) {
        self.batch_size = self.batch_size.min(catalogs.max(2));
    }
}

/// Returns the size of the entries in `delta` that are older than the stored head `held`.
fn repeated_bytes(delta: &Delta, held: Option<Rank>) -> u64 {
    let Some(seq) = delta_base(&delta.head, held) else {
        return 0;
    };
    let old = delta
        .leaves
        .iter()
        .filter(|leaf| leaf.rev() <= seq)
        .filter_map(Leaf::entry);
    let bytes = old.map(|(_, length)| length).fold(0, u64::saturating_add);
    bytes.min(delta.entry_bytes())
}

/// Returns the `seq` from which an incremental delta leads to `head`, or `None` if its publisher has
/// made the whole catalog necessary.
pub(crate) fn delta_base(head: &Head, held: Option<Rank>) -> Option<u64> {
    let held = held?;
    let is_possible = held.epoch == head.epoch && (head.purge_floor..head.seq).contains(&held.seq);
    is_possible.then_some(held.seq)
}
