//! Records what peers offer during a sync, so that the caller can tell when nothing is missing.
//!
//! A peer's list is kept until the sync ends, also if the peer disconnects. Publishers that become
//! members on the way are thus fetched without another comparison.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use kreisnetz_catalog::{Admission, FrontierItem, Rank};
use kreisnetz_identity::{Digest, PublisherId};

use super::Engine;
use crate::SyncCommand;
use crate::limits::{SYNC_PEERS_MAX, SYNC_TRIES_MAX};
use crate::requests::{Pool, Purpose};

/// A snapshot of the current sync.
#[derive(Clone, Debug)]
pub struct SyncStatus {
    /// The newer data that each peer claims to have.
    pub peers: Vec<PeerOffer>,
    /// Number of connected peers that we have not reconciled with yet.
    pub awaited: usize,
    /// Whether a catalog is being received from a peer that has not failed during this sync.
    pub is_receiving: bool,
    /// The network's membership at the time of this snapshot.
    pub admission: Arc<Admission>,
    /// Digest of the local charter at the time of this snapshot.
    pub charter: Option<Digest>,
}

/// Data that a peer claims to have and that this node lacks. The claims are unverified.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct PeerOffer {
    /// Members for which the peer has a newer catalog.
    pub members: Vec<PublisherId>,
    /// Non-members for which the peer has a newer catalog.
    pub strangers: Vec<PublisherId>,
    /// Whether the peer has a different charter, which may be newer than ours.
    pub has_other_charter: bool,
    /// Whether the peer has disconnected, or has failed to deliver the data that it offered.
    pub has_failed: bool,
}

#[derive(Debug)]
pub(super) struct Syncing<P> {
    /// Connected peers that this node dialled.
    pub(super) dialled: BTreeSet<P>,
    /// The state of each participating peer. `None` if no sync is running.
    peers: Option<BTreeMap<P, Peer>>,
}

#[derive(Debug, Default)]
struct Peer {
    is_greeted: bool,
    /// Digest prefix of the peer's charter. `None` if the peer has no charter version that we can
    /// use.
    charter: Option<u64>,
    /// The peer's heads that are newer than ours.
    heads: Option<Vec<(PublisherId, Rank)>>,
    has_failed: bool,
}

impl<P: Ord> Syncing<P> {
    pub(super) const fn new() -> Self {
        Self {
            dialled: BTreeSet::new(),
            peers: None,
        }
    }

    /// Marks `peer` as failed, after a failed request or a disconnect.
    pub(super) fn failed(&mut self, peer: &P) {
        if let Some(state) = self.get_mut(peer) {
            state.has_failed = true;
        }
    }

    /// Records that `peer` could not provide the identity of `publisher`. This counts as a failure
    /// if the peer had offered that publisher's catalog.
    pub(super) fn lacks(&mut self, peer: &P, publisher: PublisherId) {
        if let Some(state) = self.get_mut(peer) {
            state.has_failed |= state.heads.iter().flatten().any(|(id, _)| *id == publisher);
        }
    }

    /// Records that a peer has no charter version that we can use.
    pub(super) fn charter_exhausted(&mut self, peer: &P) {
        if let Some(state) = self.get_mut(peer) {
            state.charter = None;
        }
    }

    fn get_mut(&mut self, peer: &P) -> Option<&mut Peer> {
        self.peers.as_mut()?.get_mut(peer)
    }

    fn iter(&self) -> impl Iterator<Item = (&P, &Peer)> {
        self.peers.iter().flatten()
    }

    fn is_compared(&self, peer: &P) -> bool {
        let state = self.peers.as_ref().and_then(|peers| peers.get(peer));
        state.is_some_and(|state| state.is_greeted && state.heads.is_some())
    }

    fn has_capacity(&self, peer: &P) -> bool {
        self.peers
            .as_ref()
            .is_some_and(|peers| peers.len() < SYNC_PEERS_MAX || peers.contains_key(peer))
    }
}

impl<P: Clone + Ord> Engine<P> {
    /// Returns the state of the sync that [`SyncCommand::Start`] began.
    pub fn sync_status(&self) -> SyncStatus {
        let compared = self
            .syncing
            .iter()
            .filter(|(peer, _)| self.syncing.is_compared(peer));
        let is_reliable = |source: &P| {
            self.syncing
                .iter()
                .any(|(peer, state)| peer == source && !state.has_failed)
        };
        let is_receiving = self.requests.in_pool(Pool::Fetch).any(|pending| {
            matches!(&pending.purpose, Purpose::Delta(delta) if delta.pull.is_some())
                && is_reliable(&pending.sent.peer)
        });

        SyncStatus {
            peers: compared.map(|(_, state)| self.offer_of(state)).collect(),
            awaited: self.uncompared().count(),
            is_receiving,
            admission: Arc::clone(&self.admission),
            charter: self.charters.chain().map(|chain| chain.digest()),
        }
    }

    pub(super) fn sync(&mut self, command: SyncCommand) {
        match command {
            SyncCommand::Start => {
                self.syncing.peers = Some(BTreeMap::new());
                self.backoff.end_waits();
            }
            SyncCommand::Retry => {
                self.want_offered(|engine, publisher| engine.fetches.target(publisher).is_none());
                self.request_offered_charters();
                self.unknown_identities.begin_round();
            }
            SyncCommand::End => self.syncing.peers = None,
        }

        let is_comparing = |peer: &&P| {
            let mut active = self.requests.in_pool(Pool::Reconcile);
            command == SyncCommand::Retry && active.any(|pending| pending.sent.peer == **peer)
        };
        let peers = self.uncompared().filter(|peer| !is_comparing(peer));
        let peers: Vec<P> = peers.take(SYNC_PEERS_MAX).cloned().collect();
        for peer in peers {
            // Only a greeting reveals the peer's charter.
            self.notify(&peer);
        }
    }

    /// Records the charter version from a peer's handshake.
    pub(super) fn record_greeting(&mut self, peer: &P, charter: Option<u64>) {
        if let Some(state) = self.sync_peer(peer) {
            state.is_greeted = true;
            state.charter = charter;
        }
    }

    /// Records which catalogs in a peer's frontier are newer than ours.
    pub(super) fn record_offer(&mut self, peer: &P, items: &[FrontierItem]) {
        if self.sync_peer(peer).is_none() {
            return;
        }
        let heads = items
            .iter()
            .filter(|item| self.held(&item.publisher) < Some(item.rank))
            .map(|item| (item.publisher, item.rank))
            .collect();
        if let Some(state) = self.syncing.get_mut(peer) {
            state.heads = Some(heads);
        }
    }

    /// Schedules fetches of the member catalogs that peers have offered. `is_wanted` filters by
    /// publisher.
    pub(super) fn want_offered(&mut self, is_wanted: impl Fn(&Self, &PublisherId) -> bool) {
        let mut wanted = Vec::new();
        for (peer, state) in self.syncing.iter() {
            for (publisher, rank) in state.heads.iter().flatten() {
                if self.sessions.is_connected(peer)
                    && self.is_member(publisher)
                    && is_wanted(self, publisher)
                {
                    wanted.push((peer.clone(), *publisher, *rank));
                }
            }
        }
        for (peer, publisher, rank) in wanted {
            self.want(publisher, rank, &peer, self.now.millis, false);
        }
    }

    /// Queues a charter request to each peer that may have a newer charter.
    pub(super) fn request_offered_charters(&mut self) {
        let peers: Vec<P> = self
            .syncing
            .iter()
            .filter(|(_, state)| self.has_other_charter(state))
            .map(|(peer, _)| peer.clone())
            .collect();
        for peer in peers {
            self.queue_charter_request(&peer);
        }
    }

    /// Whether `peer` may take part in the sync. Inbound peers must be members.
    fn may_sync_with(&self, peer: &P) -> bool {
        self.syncing.has_capacity(peer)
            && (self.syncing.dialled.contains(peer) || self.is_members_node(peer))
    }

    fn sync_peer(&mut self, peer: &P) -> Option<&mut Peer> {
        if !self.may_sync_with(peer) {
            return None;
        }
        let peers = self.syncing.peers.as_mut()?;
        Some(peers.entry(peer.clone()).or_default())
    }

    fn uncompared(&self) -> impl Iterator<Item = &P> {
        self.sessions
            .peers()
            .filter(|peer| self.may_sync_with(peer) && !self.syncing.is_compared(peer))
    }

    fn has_other_charter(&self, state: &Peer) -> bool {
        state
            .charter
            .is_some_and(|prefix| !self.charters.has_version(prefix))
    }

    fn offer_of(&self, state: &Peer) -> PeerOffer {
        let mut offer = PeerOffer {
            has_other_charter: self.has_other_charter(state),
            has_failed: state.has_failed,
            ..PeerOffer::default()
        };

        for (publisher, rank) in state.heads.iter().flatten() {
            if self.held(publisher) >= Some(*rank)
                || self.config.is_former_epoch(publisher, rank.epoch)
                || self.is_unreadable(publisher, *rank)
            {
                continue;
            }
            if self.is_member(publisher) {
                offer.members.push(*publisher);
                offer.has_failed |= self.fetches.tries(publisher) >= SYNC_TRIES_MAX;
            } else {
                offer.strangers.push(*publisher);
            }
        }
        offer
    }
}
