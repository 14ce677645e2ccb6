//! Tracks wanted catalogs and active pulls: at most one pull per publisher, and a few per peer.

mod batches;

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_catalog::{Delta, Rank, Since};
use kreisnetz_identity::PublisherId;

use crate::RequestId;
use crate::backoff::doubled;
use crate::limits::{
    BATCH_CATALOGS_MAX, IDLE_MS_MAX, LATE_MS, PULL_BYTES_IN_FLIGHT, REQUEST_MS_MAX, RETRY_MS_MAX,
    RETRY_MS_MIN, SOURCES_MAX, TRANSFER_RATE_MIN, TRIES_MAX, WANTS_MAX,
};
use crate::pull::Pull;
use crate::sources::{Coming, Sources};
use crate::window::Window;
pub(crate) use batches::Batch;

/// Wanted catalogs.
#[derive(Debug)]
pub(crate) struct Fetches<P> {
    wants: BTreeMap<PublisherId, Want<P>>,
    requests: BTreeMap<RequestId, PublisherId>,
    batches: BTreeMap<RequestId, Batch<P>>,
    /// Current maximum number of catalogs per batch. Shrinks after a timeout, since the link may be
    /// slow.
    batch_size: usize,
    sources: Sources<P>,
    /// Wanted catalogs with no known source.
    orphans: BTreeSet<PublisherId>,
    /// Deadlines of the requests in flight.
    due: BTreeSet<(u64, PublisherId)>,
    /// Entry bytes in flight or being stored.
    bytes: u64,
    /// Publishers whose catalogs have priority.
    urgent: BTreeSet<PublisherId>,
    window: Window,
}

#[derive(Debug)]
struct Want<P> {
    target: Rank,
    tries: u32,
    /// Whether the inception must be fetched before the catalog.
    identity_first: bool,
    /// Whether to request the full catalog, after a delta failed to match the root.
    whole: bool,
    /// Whether the catalog is excluded from batches.
    alone: bool,
    by_gossip: bool,
    /// Sources that never announced the catalog. Each is tried once.
    guesses: BTreeSet<P>,
    /// Sources that have failed. They are retried only after all others.
    failed: BTreeSet<P>,
    phase: Phase<P>,
}

#[derive(Debug)]
enum Phase<P> {
    Waiting,
    Batched(RequestId),
    Identity {
        answer: Answering<P>,
    },
    /// `bytes` is the expected size. For a full catalog it is `None` until the head arrives.
    Delta {
        answer: Answering<P>,
        pull: Option<Box<Pull>>,
        bytes: Option<u64>,
    },
    Storing {
        peer: P,
        since: Since,
        bytes: u64,
        /// Total size of the received entries.
        entry_bytes: u64,
        /// Whether the delta arrived by gossip or in a batch, rather than by its own pull.
        is_small: bool,
    },
}

#[derive(Clone, Debug)]
struct Answering<P> {
    peer: P,
    request: RequestId,
    /// Deadline for the complete response.
    end: u64,
    /// Deadline for the next frame.
    due: u64,
    /// Time after which the first frame counts as late.
    late: u64,
    /// Time until which the bytes received so far satisfy [`TRANSFER_RATE_MIN`]. Set by the first
    /// frame.
    paid_until: Option<u64>,
}

/// A request that is ready to be sent.
#[derive(Debug)]
pub(crate) struct Start<P> {
    pub(crate) publisher: PublisherId,
    pub(crate) peer: P,
    pub(crate) what: What,
}

/// Kind of fetch request.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(crate) enum What {
    Identity,
    Delta { whole: bool },
}

/// Progress of an outbound request.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(crate) enum Stage {
    /// Waiting for an inception.
    Identity,
    /// Waiting for the head of a delta.
    Head,
    /// Collecting leaves and entries.
    Body,
}

impl<P: Ord + Clone> Fetches<P> {
    pub(crate) const fn new() -> Self {
        Self {
            wants: BTreeMap::new(),
            requests: BTreeMap::new(),
            batches: BTreeMap::new(),
            batch_size: BATCH_CATALOGS_MAX,
            sources: Sources::new(),
            orphans: BTreeSet::new(),
            due: BTreeSet::new(),
            bytes: 0,
            urgent: BTreeSet::new(),
            window: Window::new(),
        }
    }

    /// Records that `source` has a newer head, to be requested no earlier than `not_before`.
    /// Returns `false` if the table is full.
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
        let phase = Phase::Waiting;
        let new = || Want {
            target,
            tries: 0,
            identity_first: false,
            whole: false,
            alone: false,
            by_gossip,
            guesses: BTreeSet::new(),
            failed: BTreeSet::new(),
            phase,
        };
        let want = self.wants.entry(publisher).or_insert_with(new);
        if target > want.target {
            (want.target, want.tries) = (target, 0);
        }
        want.by_gossip &= by_gossip;
        want.guesses.remove(source);
        // Take the catalog out of its batch. Otherwise one silent peer could delay the updates of
        // many publishers.
        if by_gossip
            && let Phase::Batched(request) = want.phase
            && let Some(batch) = self.batches.get(&request)
            && batch.peer != *source
        {
            (want.phase, want.alone) = (Phase::Waiting, true);
            self.sources
                .put_off(&publisher, batch.due, Some(&batch.peer));
            self.sources.resume(&publisher);
        }
        let is_waiting = matches!(want.phase, Phase::Waiting);
        self.sources.add(publisher, source, not_before);
        self.orphans.remove(&publisher);
        if !is_waiting {
            self.sources.suspend(&publisher);
        }
        true
    }

    /// Interrupts a pull and gives `members` priority as sources. `is_guess` means that they have
    /// not announced the catalog. Returns the request to cancel.
    pub(crate) fn reassign(
        &mut self,
        publisher: PublisherId,
        members: &[P],
        is_guess: bool,
        now: u64,
    ) -> Option<RequestId> {
        let request = match &self.wants.get(&publisher)?.phase {
            Phase::Identity { answer } | Phase::Delta { answer, .. } => Some(answer.request),
            Phase::Waiting | Phase::Batched(_) => None,
            Phase::Storing { .. } => return None,
        };
        request.and_then(|request| self.end(request));
        let want = self.wants.get_mut(&publisher)?;
        (want.phase, want.tries) = (Phase::Waiting, 0);
        self.sources.put_off(&publisher, now + LATE_MS, None);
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

    /// Removes a request from the congestion window, so that a slow response neither occupies a
    /// slot nor shrinks the window.
    pub(crate) fn exempt_from_window(&mut self, request: RequestId, now: u64) {
        self.window.ended(request, now + LATE_MS);
    }

    /// Replaces the set of publishers whose catalogs have priority.
    pub(crate) fn hurry(&mut self, publishers: BTreeSet<PublisherId>) {
        self.urgent = publishers;
    }

    /// Returns the rank of the wanted head of a publisher.
    pub(crate) fn target(&self, publisher: &PublisherId) -> Option<Rank> {
        self.wants.get(publisher).map(|want| want.target)
    }

    /// Makes the next attempt fetch the inception first.
    pub(crate) fn need_identity(&mut self, publisher: &PublisherId) {
        if let Some(want) = self.wants.get_mut(publisher) {
            want.identity_first = true;
        }
    }

    /// Records that the inception has arrived.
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
        let is_full = self.bytes >= PULL_BYTES_IN_FLIGHT || !self.window.has_room();
        if self.wants.is_empty()
            || is_full
                && !self
                    .urgent
                    .iter()
                    .any(|publisher| self.wants.contains_key(publisher))
        {
            return None;
        }
        self.adopt_orphans(now, peers.clone());
        for peer in peers.clone() {
            while let Some(publisher) = self.sources.take_of(&self.urgent, peer, now) {
                if !self.yield_turn(&publisher, peer, now) {
                    return self.start(publisher, peer);
                }
            }
        }
        if is_full {
            return None;
        }
        for peer in peers {
            while let Some(publisher) = self.sources.take(peer, now) {
                if !self.yield_turn(&publisher, peer, now) {
                    return self.start(publisher, peer);
                }
            }
        }
        None
    }

    /// Requeues a catalog if `peer` has already failed and another source is still untried.
    /// Otherwise two hostile sources could alternate forever.
    fn yield_turn(&mut self, publisher: &PublisherId, peer: &P, now: u64) -> bool {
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
        self.sources.freed(peer, Coming::Nothing);
        self.sources
            .put_off(publisher, now + RETRY_MS_MIN, Some(peer));
        self.sources.resume(publisher);
        true
    }

    fn start(&self, publisher: PublisherId, peer: &P) -> Option<Start<P>> {
        let want = self.wants.get(&publisher)?;
        let what = if want.identity_first {
            What::Identity
        } else {
            What::Delta { whole: want.whole }
        };
        Some(Start {
            publisher,
            peer: peer.clone(),
            what,
        })
    }

    /// Adds connected peers as sources for catalogs that have none.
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

    /// Records a sent request. `is_whole` is set if it asks for the full catalog rather than a
    /// delta.
    pub(crate) fn started(
        &mut self,
        start: Start<P>,
        request: RequestId,
        is_whole: bool,
        now: u64,
    ) {
        let Some(want) = self.wants.get_mut(&start.publisher) else {
            return;
        };
        let late = self.window.sent(request, now);
        let answer = Answering {
            peer: start.peer,
            request,
            end: now + REQUEST_MS_MAX,
            due: now + IDLE_MS_MAX,
            late,
            paid_until: None,
        };
        self.due.insert((answer.due, start.publisher));
        want.phase = match start.what {
            What::Identity => Phase::Identity { answer },
            What::Delta { .. } if is_whole => {
                self.sources.expect(&answer.peer);
                Phase::Delta {
                    answer,
                    pull: None,
                    bytes: None,
                }
            }
            What::Delta { .. } => Phase::Delta {
                answer,
                pull: None,
                bytes: Some(0),
            },
        };
        self.requests.insert(request, start.publisher);
    }

    /// Returns the publisher that a request refers to.
    pub(crate) fn subject(&self, request: RequestId) -> Option<PublisherId> {
        self.requests.get(&request).copied()
    }

    /// Returns the publisher, peer and stage of a request, and extends its deadline in proportion
    /// to `frame_bytes`.
    pub(crate) fn stage(
        &mut self,
        request: RequestId,
        frame_bytes: usize,
        now: u64,
    ) -> Option<(PublisherId, P, Stage)> {
        let publisher = *self.requests.get(&request)?;
        let (answer, stage) = match &mut self.wants.get_mut(&publisher)?.phase {
            Phase::Identity { answer } => (answer, Stage::Identity),
            Phase::Delta { answer, pull, .. } => (
                answer,
                if pull.is_some() {
                    Stage::Body
                } else {
                    Stage::Head
                },
            ),
            Phase::Waiting | Phase::Batched(_) | Phase::Storing { .. } => return None,
        };
        self.window.answered(request, answer.late);
        self.due.remove(&(answer.due, publisher));
        let paid_until = answer.paid_until.get_or_insert(now);
        *paid_until += frame_bytes as u64 * 1_000 / TRANSFER_RATE_MIN;
        answer.due = (now.min(*paid_until) + IDLE_MS_MAX).min(answer.end);
        self.due.insert((answer.due, publisher));
        Some((publisher, answer.peer.clone(), stage))
    }

    /// Completes an inception request and requeues the catalog.
    pub(crate) fn identity_answered(&mut self, request: RequestId) {
        if let Some((publisher, _)) = self.end(request) {
            self.sources.resume(&publisher);
        }
    }

    /// Takes a publisher's pull state out to process a frame.
    pub(crate) fn take_pull(&mut self, publisher: &PublisherId) -> Option<Pull> {
        match &mut self.wants.get_mut(publisher)?.phase {
            Phase::Delta { pull, .. } => pull.take().map(|pull| *pull),
            _ => None,
        }
    }

    /// Stores a new or updated pull state and adjusts the bytes in flight.
    pub(crate) fn keep_pull(&mut self, publisher: &PublisherId, kept: Pull) {
        if let Some(Want {
            phase:
                Phase::Delta {
                    answer,
                    pull,
                    bytes,
                },
            ..
        }) = self.wants.get_mut(publisher)
        {
            let (before, now) = (bytes.unwrap_or(0), kept.bytes_held());
            match bytes {
                None => self.sources.begun(&answer.peer, now),
                Some(before) => self.sources.grown(&answer.peer, *before, now),
            }
            self.bytes = self.bytes - before + now;
            *bytes = Some(now);
            *pull = Some(Box::new(kept));
        }
    }

    /// Completes a request whose catalog has been fully received and passed to the store.
    pub(crate) fn storing(&mut self, request: RequestId, delta: &Delta) {
        let bytes = delta.head.bytes;
        let Some((publisher, Phase::Delta { answer, .. })) = self.end(request) else {
            return;
        };
        if let Some(want) = self.wants.get_mut(&publisher) {
            self.bytes += bytes;
            want.phase = Phase::Storing {
                peer: answer.peer,
                since: delta.since,
                bytes,
                entry_bytes: delta.entry_bytes(),
                is_small: false,
            };
        }
    }

    /// Marks a single-message delta as being stored. Returns `false` if the catalog is not wanted,
    /// or is already being pulled or stored.
    pub(crate) fn arrived(&mut self, peer: &P, delta: &Delta) -> bool {
        let (publisher, bytes) = (&delta.head.publisher, delta.entry_bytes());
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

    /// Records that a catalog was stored. Returns whether to announce the head (because it did not
    /// arrive by gossip), and any request that is now redundant.
    pub(crate) fn stored(
        &mut self,
        publisher: &PublisherId,
        rank: Rank,
    ) -> (bool, Option<RequestId>) {
        let Some(want) = self.wants.get_mut(publisher) else {
            return (false, None);
        };
        let was_storing = leave_store(&mut want.phase, &mut self.bytes);
        let announce = !want.by_gossip && was_storing;
        let mut useless = None;
        if want.target <= rank {
            useless = self.drop_want(publisher);
        } else if was_storing {
            (want.tries, want.whole) = (0, false);
            self.wait(publisher);
        }
        (announce, useless)
    }

    /// Stops wanting a catalog that was obtained by other means, unless a request for it is already
    /// in flight.
    pub(crate) fn held(&mut self, publisher: &PublisherId, rank: Rank) {
        let is_fulfilled =
            |want: &Want<P>| want.target <= rank && matches!(want.phase, Phase::Waiting);
        if self.wants.get(publisher).is_some_and(is_fulfilled) {
            self.drop_want(publisher);
        }
    }

    /// Returns the entry bytes received for the catalog being stored.
    pub(crate) fn storing_bytes(&self, publisher: &PublisherId) -> u64 {
        match self.wants.get(publisher).map(|want| &want.phase) {
            Some(Phase::Storing { entry_bytes, .. }) => *entry_bytes,
            _ => 0,
        }
    }

    /// Returns the sender of the catalog being stored.
    pub(crate) fn storing_from(&self, publisher: &PublisherId) -> Option<P> {
        match &self.wants.get(publisher)?.phase {
            Phase::Storing { peer, .. } => Some(peer.clone()),
            _ => None,
        }
    }

    /// Records that the store rejected a catalog. Returns the sender and whether it was a full
    /// catalog.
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
        let (peer, was_whole) = (peer.clone(), *since == Since::Nothing);
        // A small bogus message must not trigger a full download.
        want.whole |= !is_small;
        want.alone = true;
        leave_store(&mut want.phase, &mut self.bytes);
        self.retry(publisher, &peer, now);
        Some((peer, was_whole))
    }

    /// Ends a failed or empty request and schedules a delayed retry, preferring another source.
    /// Returns the request's peer.
    pub(crate) fn failed(&mut self, request: RequestId, now: u64) -> Option<P> {
        let (publisher, phase) = self.end(request)?;
        let (Phase::Identity { answer } | Phase::Delta { answer, .. }) = phase else {
            return None;
        };
        self.retry(&publisher, &answer.peer, now);
        Some(answer.peer)
    }

    /// Stops fetching a publisher's catalog. Returns the request to cancel, if any.
    pub(crate) fn drop_want(&mut self, publisher: &PublisherId) -> Option<RequestId> {
        let want = self.wants.get_mut(publisher)?;
        leave_store(&mut want.phase, &mut self.bytes);
        let request = match &want.phase {
            Phase::Identity { answer } | Phase::Delta { answer, .. } => Some(answer.request),
            Phase::Waiting | Phase::Batched(_) | Phase::Storing { .. } => None,
        };
        request.and_then(|request| self.end(request));
        self.wants.remove(publisher);
        self.sources.drop_publisher(publisher);
        self.orphans.remove(publisher);
        request
    }

    /// Delays the next attempt at a peer until the given time.
    pub(crate) fn put_off(&mut self, publisher: &PublisherId, peer: &P, until: u64) {
        self.sources.put_off(publisher, until, Some(peer));
    }

    /// Removes a disconnected peer and fails its requests.
    pub(crate) fn forget(&mut self, peer: &P, now: u64) {
        let gone: Vec<RequestId> = self
            .requests
            .iter()
            .filter(|(_, id)| self.answering(id) == Some(peer))
            .map(|(id, _)| *id)
            .collect();
        for request in &gone {
            self.failed(*request, now);
        }
        let batches: Vec<RequestId> = self
            .batches
            .iter()
            .filter(|(_, batch)| batch.peer == *peer)
            .map(|(request, _)| *request)
            .collect();
        for request in batches {
            if let Some(batch) = self.end_batch(request) {
                self.batch_failed(&batch, now);
            }
        }
        let orphans = self.sources.drop_peer(peer);
        self.orphans.extend(orphans.into_iter().filter(|publisher| {
            self.wants
                .get(publisher)
                .is_some_and(|want| matches!(want.phase, Phase::Waiting))
        }));
    }

    /// Returns the requests that have timed out. Requests that are merely late only affect the
    /// window.
    pub(crate) fn overdue(&mut self, now: u64) -> Vec<RequestId> {
        self.window.expire(now);
        let late = self.due.iter().take_while(|(due, _)| *due <= now);
        let batches = self.batches.iter().filter(|(_, batch)| batch.due <= now);
        late.filter_map(|(_, publisher)| match &self.wants.get(publisher)?.phase {
            Phase::Identity { answer } | Phase::Delta { answer, .. } => Some(answer.request),
            Phase::Waiting | Phase::Batched(_) | Phase::Storing { .. } => None,
        })
        .chain(batches.map(|(request, _)| *request))
        .collect()
    }

    /// Returns the time of the next timeout or retry.
    pub(crate) fn deadline(&self, now: u64) -> u64 {
        let overdue = self.due.first().map_or(u64::MAX, |(due, _)| *due);
        self.batches
            .values()
            .map(|batch| batch.due)
            .fold(overdue, u64::min)
            .min(self.sources.deadline(now))
            .min(self.window.deadline())
    }

    /// Returns the number of wanted catalogs.
    pub(crate) fn len(&self) -> usize {
        self.wants.len()
    }

    /// Ends a request and resets the wanted catalog to `Waiting`, without requeueing the catalog.
    fn end(&mut self, request: RequestId) -> Option<(PublisherId, Phase<P>)> {
        let publisher = self.requests.remove(&request)?;
        let want = self.wants.get_mut(&publisher)?;
        let phase = std::mem::replace(&mut want.phase, Phase::Waiting);
        if let Phase::Identity { answer } | Phase::Delta { answer, .. } = &phase {
            self.due.remove(&(answer.due, publisher));
            self.window.ended(request, answer.late);
            let coming = match &phase {
                Phase::Delta {
                    bytes: Some(bytes), ..
                } => Coming::Bytes(*bytes),
                Phase::Delta { bytes: None, .. } => Coming::Unknown,
                _ => Coming::Nothing,
            };
            self.sources.freed(&answer.peer, coming);
        }
        if let Phase::Delta {
            bytes: Some(bytes), ..
        } = &phase
        {
            self.bytes -= bytes;
        }
        Some((publisher, phase))
    }

    fn retry(&mut self, publisher: &PublisherId, peer: &P, now: u64) {
        let Some(want) = self.wants.get_mut(publisher) else {
            return;
        };
        if want.guesses.remove(peer) {
            self.sources.suspend(publisher);
            self.sources.remove(publisher, peer);
            return self.wait(publisher);
        }
        let wait = doubled(RETRY_MS_MIN, want.tries, RETRY_MS_MAX);
        want.tries += 1;
        want.failed
            .retain(|failed| self.sources.of(publisher).any(|source| source == failed));
        want.failed.insert(peer.clone());
        let has_untried = self
            .sources
            .of(publisher)
            .any(|source| !want.failed.contains(source));
        if want.tries > TRIES_MAX + u32::from(has_untried) * SOURCES_MAX as u32 {
            self.drop_want(publisher);
            return;
        }
        // Retry the failed source last, but only slightly later than the others, since it may be
        // the only source.
        self.sources.put_off(publisher, now + RETRY_MS_MIN, None);
        for failed in &want.failed {
            self.sources.put_off(publisher, now + wait, Some(failed));
        }
        self.sources
            .put_off(publisher, now + wait + wait / 2, Some(peer));
        self.wait(publisher);
    }

    fn wait(&mut self, publisher: &PublisherId) {
        self.sources.resume(publisher);
        if self.sources.is_orphan(publisher) {
            self.orphans.insert(*publisher);
        }
    }

    /// Returns the peer from which a catalog or its inception is being requested.
    pub(crate) fn answering(&self, publisher: &PublisherId) -> Option<&P> {
        match &self.wants.get(publisher)?.phase {
            Phase::Identity { answer } | Phase::Delta { answer, .. } => Some(&answer.peer),
            Phase::Batched(request) => Some(&self.batches.get(request)?.peer),
            Phase::Waiting | Phase::Storing { .. } => None,
        }
    }
}

/// Leaves the `Storing` phase and releases its bytes. Returns `false` in any other phase.
fn leave_store<P>(phase: &mut Phase<P>, total: &mut u64) -> bool {
    let Phase::Storing { bytes, .. } = phase else {
        return false;
    };
    *total -= *bytes;
    *phase = Phase::Waiting;
    true
}
