//! Tells a caller that waits for a sync what is still missing.
//!
//! A sync fetches nothing itself. It greets the neighbours, and then reads the offers and the table
//! of next tries.

use std::collections::BTreeMap;
use std::sync::Arc;

use kreisnetz_catalog::Admission;
use kreisnetz_identity::{Digest, PublisherId};

use super::Engine;
use crate::SyncCommand;
use crate::limits::{SYNC_PEERS_MAX, SYNC_TRIES_MAX};
use crate::need::Need;
use crate::neighbour::Neighbour;
use crate::requests::{Pool, Purpose};

/// A snapshot of the current sync.
#[derive(Clone, Debug)]
pub struct SyncStatus {
    /// The newer data that each peer claims to have.
    pub peers: Vec<PeerOffer>,
    /// Number of connected peers that we have not reconciled with, or asked for missing entries, yet.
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
    /// Members for which the peer has an older catalog than this node, or none.
    pub lacking: Vec<PublisherId>,
    /// Whether the peer has a different charter, which may be newer than ours.
    pub has_other_charter: bool,
    /// Whether the peer has disconnected, or has failed to deliver the data that it offered.
    pub has_failed: bool,
}

/// A running sync.
#[derive(Debug)]
pub(super) struct Sync<P> {
    started: u64,
    /// The peers that were compared and have disconnected. What they offered is still missing.
    departed: BTreeMap<P, Neighbour>,
}

impl<P> Sync<P> {
    fn has_compared(&self, neighbour: &Neighbour) -> bool {
        neighbour.comparison.compared_as_of >= Some(self.started)
    }
}

impl<P: Clone + Ord> Engine<P> {
    /// Returns the state of the sync that [`SyncCommand::Start`] began.
    pub fn sync_status(&self) -> SyncStatus {
        let mut status = SyncStatus {
            peers: Vec::new(),
            awaited: 0,
            is_receiving: false,
            admission: Arc::clone(&self.admission),
            charter: self.charters.chain.as_ref().map(|chain| chain.digest()),
        };
        let Some(sync) = &self.sync else {
            return status;
        };

        let known = self.neighbours.iter();
        let (compared, awaited): (Vec<_>, Vec<_>) = known
            .filter(|(peer, _)| self.is_known_node(peer))
            .partition(|(_, neighbour)| sync.has_compared(neighbour));
        if compared.len() < SYNC_PEERS_MAX {
            status.awaited = awaited.len();
        }
        let may_have_entries = |neighbour: &Neighbour| {
            let next = neighbour.retries.get(Need::Entries);
            next.is_some_and(|next| next.failures == 0)
        };
        let unasked = compared
            .iter()
            .filter(|(_, neighbour)| may_have_entries(neighbour));
        status.awaited += unasked.count();

        for (peer, neighbour) in compared.iter().take(SYNC_PEERS_MAX) {
            let mut offer = self.offer_of(neighbour);
            offer.has_failed |= self.sessions.timed_out_at(peer) >= Some(sync.started);
            status.is_receiving |= !offer.has_failed && self.is_receiving_from(peer);
            status.peers.push(offer);
        }
        for (peer, neighbour) in &sync.departed {
            if compared.iter().all(|(returned, _)| *returned != peer) {
                status.peers.push(PeerOffer {
                    has_failed: true,
                    ..self.offer_of(neighbour)
                });
            }
        }
        status
    }

    pub(super) fn sync(&mut self, command: SyncCommand) {
        if command == SyncCommand::End {
            self.sync = None;
            return;
        }

        let now = self.now.millis;
        self.sync = Some(Sync {
            started: now,
            departed: BTreeMap::new(),
        });

        // Somebody is waiting, and may just have removed the cause of the failures.
        self.pulls.forget_store_failures();
        for peer in self.peers() {
            if self.is_known_node(&peer)
                && let Some(neighbour) = self.neighbours.get_mut(&peer)
            {
                neighbour.greeting.plan(now);
                neighbour.comparison.list.due = neighbour.comparison.list.due.min(Some(now));
                neighbour.is_charter_exhausted = false;
                for need in neighbour.retries.needs().collect::<Vec<_>>() {
                    neighbour.retries.reset(need, now);
                }
            }
        }
    }

    pub(super) fn left_during_sync(&mut self, peer: &P, neighbour: Neighbour) {
        let is_known = neighbour.is_dialled || self.is_members_node(peer);
        if let Some(sync) = &mut self.sync
            && is_known
            && sync.has_compared(&neighbour)
            && sync.departed.len() < SYNC_PEERS_MAX
        {
            sync.departed.insert(peer.clone(), neighbour);
        }
    }

    fn is_receiving_from(&self, peer: &P) -> bool {
        self.requests.in_pool(Pool::Fetch).any(|pending| {
            let has_begun =
                matches!(&pending.purpose, Purpose::Delta(delta) if delta.pull.is_some());
            has_begun && pending.sent.peer == *peer
        })
    }

    fn offer_of(&self, neighbour: &Neighbour) -> PeerOffer {
        let keeps_failing = |need: Need| {
            let next = neighbour.retries.get(need);
            next.is_some_and(|next| next.failures >= SYNC_TRIES_MAX)
        };
        let has_other_charter =
            self.has_other_charter(neighbour) && !neighbour.is_charter_exhausted;
        let mut offer = PeerOffer {
            lacking: neighbour.comparison.lacking.clone(),
            has_other_charter,
            has_failed: has_other_charter && keeps_failing(Need::Charter),
            ..PeerOffer::default()
        };

        for (publisher, offered) in &neighbour.offers {
            let is_missing = offered.listed.is_some_and(|rank| {
                self.held(publisher) < Some(rank)
                    && !self.config.is_former_epoch(publisher, rank.epoch)
                    && !self.is_unreadable(publisher, rank)
            });
            if !is_missing {
                continue;
            }

            offer.has_failed |= Need::all_about(*publisher).any(keeps_failing)
                || self.pulls.history(publisher).store_failures >= SYNC_TRIES_MAX;
            if self.is_member(publisher) {
                offer.members.push(*publisher);
            } else {
                offer.strangers.push(*publisher);
            }
        }
        offer
    }
}
