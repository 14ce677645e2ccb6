//! Tracks wanted catalogs and active pulls: at most one pull per publisher, and a few per peer.

mod batches;

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_catalog::{Delta, Rank, Since};
use kreisnetz_identity::PublisherId;

use crate::RequestId;
use crate::backoff::exponential;
use crate::limits::SYNC_TRIES_MAX;
use crate::limits::{
    BATCH_CATALOGS_MAX, LATE_MS, PULL_BYTES_IN_FLIGHT, RETRY_MS_MAX, RETRY_MS_MIN, SOURCES_MAX,
    TRIES_MAX, WANTS_MAX,
};
use crate::requests::Sent;
use crate::sources::{Reservation, Sources};
use crate::window::Window;

/// How long a catalog is reported as undelivered. Several comparisons fit into it, and each renews it.
const UNDELIVERED_MS: u64 = 20 * 60 * 1_000;

/// The catalogs that the node wants to fetch, and the state of each fetch.
#[derive(Debug)]
pub(crate) struct Fetches<P> {
    wants: BTreeMap<PublisherId, Want<P>>,
    /// Current maximum number of catalogs per batch request.
    batch_size: usize,
    sources: Sources<P>,
    /// Wanted catalogs with no known source.
    orphans: BTreeSet<PublisherId>,
    /// Total size in bytes of the entries that are being received or stored.
    bytes: u64,
    /// Publishers whose catalogs have priority.
    urgent: BTreeSet<PublisherId>,
    /// When each catalog that keeps failing has last failed.
    undelivered: BTreeMap<PublisherId, u64>,
    window: Window,
}

#[derive(Debug)]
struct Want<P> {
    target: Rank,
    tries: u32,
    /// Whether the publisher's inception must be fetched before the catalog.
    identity_first: bool,
    /// Whether to request the full catalog instead of only the changes.
    full: bool,
    /// Whether the catalog must be requested on its own rather than in a batch.
    alone: bool,
    by_gossip: bool,
    /// Peers that might have the catalog but have not announced it. Each is asked only once.
    guesses: BTreeSet<P>,
    /// Peers that have failed to deliver the catalog.
    failed: BTreeSet<P>,
    phase: Phase<P>,
}

#[derive(Debug)]
enum Phase<P> {
    Waiting,
    Batched(Sent<P>),
    /// The catalog has been requested on its own, not as part of a batch.
    Requested(Sent<P>, Reservation),
    Storing {
        peer: P,
        since: Since,
        bytes: u64,
        /// Total size of the received entries.
        entry_bytes: u64,
        /// Whether the update was small enough to arrive by gossip or in a batch.
        is_small: bool,
    },
}

/// A request that is ready to be sent.
#[derive(Debug)]
pub(crate) struct Start<P> {
    pub(crate) publisher: PublisherId,
    pub(crate) peer: P,
    pub(crate) kind: FetchKind,
}

#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(crate) enum FetchKind {
    Identity,
    Delta { full: bool },
}

impl<P: Ord + Clone> Fetches<P> {
    pub(crate) const fn new() -> Self {
        Self {
            wants: BTreeMap::new(),
            batch_size: BATCH_CATALOGS_MAX,
            sources: Sources::new(),
            orphans: BTreeSet::new(),
            bytes: 0,
            urgent: BTreeSet::new(),
            undelivered: BTreeMap::new(),
            window: Window::new(),
        }
    }

    /// Queues the head `target` for fetching from `source`. Returns `false` if the queue
    /// is full.
    pub(crate) fn want(
        &mut self,
        publisher: PublisherId,
        target: Rank,
        source: &P,
        not_before: u64,
        by_gossip: bool,
    ) -> bool {
        if !self.wants.contains_key(&publisher) && self.wants.len() >= WANTS_MAX {
            return false;
        }

        let want = self.wants.entry(publisher).or_insert_with(|| Want {
            target,
            tries: 0,
            identity_first: false,
            full: false,
            alone: false,
            by_gossip,
            guesses: BTreeSet::new(),
            failed: BTreeSet::new(),
            phase: Phase::Waiting,
        });
        if target > want.target {
            want.target = target;
            want.tries = 0;
        }
        want.by_gossip &= by_gossip;
        want.guesses.remove(source);

        // Take the catalog out of its batch. Otherwise one silent peer could delay the updates of
        // many publishers.
        if by_gossip
            && let Phase::Batched(batch) = &want.phase
            && batch.peer != *source
        {
            self.sources
                .defer(&publisher, batch.first_frame_deadline(), Some(&batch.peer));
            self.sources.resume(&publisher);
            want.phase = Phase::Waiting;
            want.alone = true;
        }

        let is_waiting = matches!(want.phase, Phase::Waiting);
        self.sources.add(publisher, source, not_before);
        self.orphans.remove(&publisher);
        if !is_waiting {
            self.sources.suspend(&publisher);
        }
        true
    }

    /// Reassigns a catalog fetch to the peers in `members`. Returns the request to cancel, if any.
    ///
    /// Set `is_guess` if these peers are not known to have the catalog.
    pub(crate) fn reassign(
        &mut self,
        publisher: PublisherId,
        members: &[P],
        is_guess: bool,
        now: u64,
    ) -> Option<RequestId> {
        if matches!(self.wants.get(&publisher)?.phase, Phase::Storing { .. }) {
            return None;
        }

        let request = self.end(&publisher).map(|sent| sent.id);
        let want = self.wants.get_mut(&publisher)?;
        want.phase = Phase::Waiting;
        want.tries = 0;

        self.sources.defer(&publisher, now + LATE_MS, None);
        for member in members {
            want.failed.remove(member);
            if self.sources.add_member(publisher, member, now) && is_guess {
                want.guesses.insert(member.clone());
            }
        }

        self.orphans.remove(&publisher);
        self.wait(&publisher);
        request
    }

    /// Returns the candidate sources of a catalog.
    pub(crate) fn sources_of(&self, publisher: &PublisherId) -> impl Iterator<Item = &P> {
        self.sources.of(publisher)
    }

    /// Removes one source of a catalog. A running request is not affected.
    pub(crate) fn remove_source(&mut self, publisher: &PublisherId, peer: &P) {
        self.sources.remove(publisher, peer);
    }

    /// Counts a request against the congestion window.
    pub(crate) fn enter_window(&mut self, sent: &Sent<P>) {
        self.window.sent(sent.id, sent.at);
    }

    /// Tells the congestion window that a response frame has arrived.
    pub(crate) fn frame_received(&mut self, sent: &Sent<P>) {
        self.window.responded(sent.id, sent.late_at());
    }

    /// Shrinks the congestion window for each overdue response.
    pub(crate) fn expire_window(&mut self, now: u64) {
        self.window.expire(now);
    }

    /// Whether entries are being received or stored.
    pub(crate) const fn has_bytes_in_flight(&self) -> bool {
        self.bytes > 0
    }

    /// Replaces the set of publishers whose catalogs have priority.
    pub(crate) fn set_urgent(&mut self, publishers: BTreeSet<PublisherId>) {
        self.urgent = publishers;
    }

    /// Returns the version of the publisher's catalog that the node wants to fetch.
    pub(crate) fn target(&self, publisher: &PublisherId) -> Option<Rank> {
        self.wants.get(publisher).map(|want| want.target)
    }

    /// Returns the number of failed attempts to fetch the publisher's catalog.
    pub(crate) fn tries(&self, publisher: &PublisherId) -> u32 {
        self.wants.get(publisher).map_or(0, |want| want.tries)
    }

    /// Records that the publisher's inception must be fetched before its catalog.
    pub(crate) fn need_identity(&mut self, publisher: &PublisherId) {
        if let Some(want) = self.wants.get_mut(publisher) {
            want.identity_first = true;
        }
    }

    /// Records that the publisher's inception is now known.
    pub(crate) fn has_identity(&mut self, publisher: &PublisherId) {
        if let Some(want) = self.wants.get_mut(publisher) {
            want.identity_first = false;
        }
    }

    /// Returns the next request to send. The caller must send it and call [`Self::started`].
    pub(crate) fn next<'a>(
        &mut self,
        now: u64,
        peers: impl Iterator<Item = &'a P> + Clone,
    ) -> Option<Start<P>>
    where
        P: 'a,
    {
        // Urgent pulls are few, so they bypass the byte limit and the window.
        let is_full = self.bytes >= PULL_BYTES_IN_FLIGHT || !self.window.has_capacity();
        let is_wanted = |publisher: &PublisherId| self.wants.contains_key(publisher);
        if self.wants.is_empty() || (is_full && !self.urgent.iter().any(is_wanted)) {
            return None;
        }

        self.adopt_orphans(now, peers.clone());
        for peer in peers.clone() {
            while let Some(publisher) = self.sources.take_urgent(&self.urgent, peer, now) {
                if !self.skip_failed_source(&publisher, peer, now) {
                    return self.start(publisher, peer);
                }
            }
        }

        if is_full {
            return None;
        }
        for peer in peers {
            while let Some(publisher) = self.sources.take(peer, now) {
                if !self.skip_failed_source(&publisher, peer, now) {
                    return self.start(publisher, peer);
                }
            }
        }
        None
    }

    /// Requeues a catalog fetch if `peer` has already failed to deliver the catalog and there are
    /// other peers to try. Returns whether the fetch was requeued.
    ///
    /// This stops hostile peers from using up every attempt.
    fn skip_failed_source(&mut self, publisher: &PublisherId, peer: &P, now: u64) -> bool {
        let want = self.wants.get_mut(publisher);
        let Some(want) = want.filter(|want| want.failed.contains(peer)) else {
            return false;
        };
        let mut due = self.sources.due(publisher, now + LATE_MS);
        if due.all(|source| want.failed.contains(source)) {
            want.failed.clear();
            return false;
        }
        drop(due);

        self.sources.release(peer, Reservation::Nothing);
        self.sources
            .defer(publisher, now + RETRY_MS_MIN, Some(peer));
        self.sources.resume(publisher);
        true
    }

    fn start(&self, publisher: PublisherId, peer: &P) -> Option<Start<P>> {
        let want = self.wants.get(&publisher)?;
        let kind = if want.identity_first {
            FetchKind::Identity
        } else {
            FetchKind::Delta { full: want.full }
        };
        Some(Start {
            publisher,
            peer: peer.clone(),
            kind,
        })
    }

    /// Assigns `peers` as sources to every catalog that has none.
    fn adopt_orphans<'a>(&mut self, now: u64, peers: impl Iterator<Item = &'a P> + Clone)
    where
        P: 'a,
    {
        if self.orphans.is_empty() || peers.clone().next().is_none() {
            return;
        }
        for publisher in std::mem::take(&mut self.orphans) {
            for peer in peers.clone().take(SOURCES_MAX) {
                self.sources.add(publisher, peer, now);
            }
        }
    }

    /// Records a sent request.
    pub(crate) fn started(
        &mut self,
        publisher: &PublisherId,
        sent: Sent<P>,
        reserved: Reservation,
    ) {
        if let Some(want) = self.wants.get_mut(publisher) {
            if matches!(reserved, Reservation::Unknown) {
                self.sources.expect(&sent.peer);
            }
            want.phase = Phase::Requested(sent, reserved);
        }
    }

    /// Queues a publisher's catalog now that its identity has arrived.
    pub(crate) fn identity_received(&mut self, publisher: &PublisherId) {
        if self.end(publisher).is_some() {
            self.sources.resume(publisher);
        }
    }

    /// Reserves `bytes` for the running download of a publisher's catalog.
    pub(crate) fn reserve(&mut self, publisher: &PublisherId, bytes: u64) {
        if let Some(want) = self.wants.get_mut(publisher)
            && let Phase::Requested(sent, reserved) = &mut want.phase
        {
            if let Reservation::Bytes(before) =
                std::mem::replace(reserved, Reservation::Bytes(bytes))
            {
                self.sources.resize(&sent.peer, before, bytes);
                self.bytes -= before;
            } else {
                self.sources.size_known(&sent.peer, bytes);
            }
            self.bytes += bytes;
        }
    }

    /// Records that a requested catalog has fully arrived and is now being stored.
    pub(crate) fn storing(&mut self, delta: &Delta) {
        let publisher = &delta.head.publisher;
        let bytes = delta.head.bytes;
        if let Some(sent) = self.end(publisher)
            && let Some(want) = self.wants.get_mut(publisher)
        {
            self.bytes += bytes;
            want.phase = Phase::Storing {
                peer: sent.peer,
                since: delta.since,
                bytes,
                entry_bytes: delta.entry_bytes(),
                is_small: false,
            };
        }
    }

    /// Records that `delta` has arrived from `peer` and is being stored. Returns `false` if the
    /// delta is not needed.
    pub(crate) fn arrived(&mut self, peer: &P, delta: &Delta) -> bool {
        let publisher = &delta.head.publisher;
        let bytes = delta.entry_bytes();
        let is_open =
            |want: &&mut Want<P>| matches!(want.phase, Phase::Waiting | Phase::Batched(_));
        let Some(want) = self.wants.get_mut(publisher).filter(is_open) else {
            return false;
        };

        want.phase = Phase::Storing {
            peer: peer.clone(),
            since: delta.since,
            bytes,
            entry_bytes: bytes,
            is_small: true,
        };
        self.bytes += bytes;
        self.sources.suspend(publisher);
        self.orphans.remove(publisher);
        true
    }

    /// Records that a catalog was stored.
    ///
    /// Returns whether the catalog should be announced, and the ID of a request that has become
    /// redundant, if any.
    pub(crate) fn stored(
        &mut self,
        publisher: &PublisherId,
        rank: Rank,
    ) -> (bool, Option<RequestId>) {
        self.undelivered.remove(publisher);
        let Some(want) = self.wants.get_mut(publisher) else {
            return (false, None);
        };

        let was_storing = release_stored(&mut want.phase, &mut self.bytes);
        let announce = !want.by_gossip && was_storing;
        let mut redundant = None;
        if want.target <= rank {
            redundant = self.drop_want(publisher);
        } else if was_storing {
            want.tries = 0;
            want.full = false;
            self.wait(publisher);
        }
        (announce, redundant)
    }

    /// Cancels a queued fetch because the node already has the catalog. Does nothing if the request
    /// has already been sent.
    pub(crate) fn held(&mut self, publisher: &PublisherId, rank: Rank) {
        let is_fulfilled =
            |want: &Want<P>| want.target <= rank && matches!(want.phase, Phase::Waiting);
        if self.wants.get(publisher).is_some_and(is_fulfilled) {
            self.drop_want(publisher);
        }
    }

    /// Returns the number of bytes that are being stored for `publisher`.
    pub(crate) fn storing_bytes(&self, publisher: &PublisherId) -> u64 {
        match self.wants.get(publisher).map(|want| &want.phase) {
            Some(Phase::Storing { entry_bytes, .. }) => *entry_bytes,
            _ => 0,
        }
    }

    /// Returns the peer that sent the catalog of `publisher`, if that catalog is currently being
    /// stored.
    pub(crate) fn storing_from(&self, publisher: &PublisherId) -> Option<P> {
        match &self.wants.get(publisher)?.phase {
            Phase::Storing { peer, .. } => Some(peer.clone()),
            _ => None,
        }
    }

    /// Schedules a retry after a fetched catalog was rejected. Returns the peer that sent it, and
    /// whether that peer sent the full catalog.
    pub(crate) fn not_stored(&mut self, publisher: &PublisherId, now: u64) -> Option<(P, bool)> {
        let want = self.wants.get_mut(publisher)?;
        let Phase::Storing {
            peer,
            since,
            is_small,
            ..
        } = &want.phase
        else {
            return None;
        };
        let peer = peer.clone();
        let was_full = *since == Since::Start;

        // A small bogus message must not trigger a full download.
        want.full |= !is_small;
        want.alone = true;
        release_stored(&mut want.phase, &mut self.bytes);
        self.retry(publisher, &peer, now);
        Some((peer, was_full))
    }

    /// Ends a failed catalog request and schedules a retry.
    pub(crate) fn failed(&mut self, publisher: &PublisherId, now: u64) {
        if let Some(sent) = self.end(publisher) {
            self.retry(publisher, &sent.peer, now);
        }
    }

    /// Stops fetching a publisher's catalog. Returns the request to cancel, if any.
    pub(crate) fn drop_want(&mut self, publisher: &PublisherId) -> Option<RequestId> {
        let want = self.wants.get_mut(publisher)?;
        release_stored(&mut want.phase, &mut self.bytes);
        let request = self.end(publisher).map(|sent| sent.id);
        self.wants.remove(publisher);
        self.sources.drop_publisher(publisher);
        self.orphans.remove(publisher);
        request
    }

    /// Prevents the publisher's catalog from being requested from `peer` before `until`.
    pub(crate) fn defer(&mut self, publisher: &PublisherId, peer: &P, until: u64) {
        self.sources.defer(publisher, until, Some(peer));
    }

    /// Removes a disconnected peer. Its requests must already have ended.
    pub(crate) fn forget(&mut self, peer: &P) {
        let orphans = self.sources.drop_peer(peer);
        self.orphans.extend(orphans.into_iter().filter(|publisher| {
            self.wants
                .get(publisher)
                .is_some_and(|want| matches!(want.phase, Phase::Waiting))
        }));
    }

    /// Returns the next time at which a retry is due or a response becomes overdue.
    pub(crate) fn deadline(&self, now: u64) -> u64 {
        self.sources.deadline(now).min(self.window.deadline())
    }

    /// Returns the publishers whose catalog has recently failed to arrive several times.
    pub(crate) fn undelivered(&self, now: u64) -> impl Iterator<Item = PublisherId> {
        self.undelivered
            .iter()
            .filter(move |(_, failed_at)| now < **failed_at + UNDELIVERED_MS)
            .map(|(publisher, _)| *publisher)
    }

    /// Returns the number of wanted catalogs.
    pub(crate) fn len(&self) -> usize {
        self.wants.len()
    }

    /// Ends the in-flight request for the catalog of `publisher` and returns it. Does not affect
    /// batched requests and does not schedule a retry.
    fn end(&mut self, publisher: &PublisherId) -> Option<Sent<P>> {
        let want = self.wants.get_mut(publisher)?;
        let Phase::Requested(sent, reserved) = &want.phase else {
            return None;
        };
        self.window.ended(sent.id, sent.late_at());
        self.sources.release(&sent.peer, *reserved);
        if let Reservation::Bytes(bytes) = reserved {
            self.bytes -= bytes;
        }
        let sent = sent.clone();
        want.phase = Phase::Waiting;
        Some(sent)
    }

    fn retry(&mut self, publisher: &PublisherId, peer: &P, now: u64) {
        let Some(want) = self.wants.get_mut(publisher) else {
            return;
        };
        if want.guesses.remove(peer) {
            self.sources.remove(publisher, peer);
            return self.wait(publisher);
        }

        let wait = exponential(RETRY_MS_MIN, want.tries, RETRY_MS_MAX);
        want.tries += 1;
        if want.tries >= SYNC_TRIES_MAX {
            self.undelivered.insert(*publisher, now);
        }

        want.failed
            .retain(|failed| self.sources.of(publisher).any(|source| source == failed));
        want.failed.insert(peer.clone());
        let has_untried = self
            .sources
            .of(publisher)
            .any(|source| !want.failed.contains(source));
        let tries_max = if has_untried {
            TRIES_MAX + SOURCES_MAX as u32
        } else {
            TRIES_MAX
        };
        if want.tries > tries_max {
            self.drop_want(publisher);
            return;
        }

        // Retry the failed source last, but only slightly later than the others, since it may be
        // the only source.
        self.sources.defer(publisher, now + RETRY_MS_MIN, None);
        for failed in &want.failed {
            self.sources.defer(publisher, now + wait, Some(failed));
        }
        self.sources
            .defer(publisher, now + wait + wait / 2, Some(peer));
        self.wait(publisher);
    }

    fn wait(&mut self, publisher: &PublisherId) {
        self.sources.resume(publisher);
        if self.sources.is_orphan(publisher) {
            self.orphans.insert(*publisher);
        }
    }

    /// Returns the peer from which the publisher's catalog is being fetched.
    pub(crate) fn active_source(&self, publisher: &PublisherId) -> Option<&P> {
        match &self.wants.get(publisher)?.phase {
            Phase::Requested(sent, _) | Phase::Batched(sent) => Some(&sent.peer),
            Phase::Waiting | Phase::Storing { .. } => None,
        }
    }
}

/// Moves `phase` from `Storing` to `Waiting`, and subtracts the stored bytes from `total`. Returns
/// `false` if the phase is not `Storing`.
fn release_stored<P>(phase: &mut Phase<P>, total: &mut u64) -> bool {
    let Phase::Storing { bytes, .. } = phase else {
        return false;
    };
    *total -= *bytes;
    *phase = Phase::Waiting;
    true
}
