//! Gossiped changes waiting to be relayed. Each waits for the store to verify it and, on some
//! nodes, for a short random delay.
//!
//! The delay saves bandwidth. A node that receives a change sends IDONTWANT (gossipsub 1.2) to its
//! mesh, which only helps if its neighbours do not all send at once. The nodes that relay
//! immediately reach almost everyone, and the delayed ones fill the gaps.

use std::collections::BTreeMap;

use kreisnetz_catalog::Head;
use kreisnetz_identity::{Digest, PublisherId, Verified};

/// Gossiped catalog changes that are waiting to be relayed, at most one per publisher.
#[derive(Debug)]
pub(crate) struct Relays<P>(BTreeMap<PublisherId, Relay<P>>);

/// A gossiped catalog change that is waiting to be verified and relayed.
#[derive(Debug)]
pub(crate) struct Relay<P> {
    pub(crate) token: u64,
    pub(crate) peer: P,
    pub(crate) head: Verified<Head>,
    /// Whether the store has verified the change.
    pub(crate) is_stored: bool,
    /// Milliseconds between storing and relaying.
    pub(crate) delay: u64,
    /// Time at which to relay the change.
    pub(crate) due: u64,
}

impl<P> Relays<P> {
    pub(crate) const fn new() -> Self {
        Self(BTreeMap::new())
    }

    pub(crate) fn insert(&mut self, relay: Relay<P>) {
        self.0.insert(relay.head.publisher, relay);
    }

    pub(crate) fn remove(&mut self, publisher: &PublisherId) -> Option<Relay<P>> {
        self.0.remove(publisher)
    }

    /// Looks up a head by digest among the updates waiting to be relayed.
    pub(crate) fn head(&self, digest: Digest) -> Option<&Verified<Head>> {
        self.0
            .values()
            .map(|relay| &relay.head)
            .find(|head| head.digest() == digest)
    }

    /// Returns the publisher's gossiped change if it is still waiting to be stored.
    pub(crate) fn storing(&mut self, publisher: &PublisherId) -> Option<&mut Relay<P>> {
        self.0.get_mut(publisher).filter(|relay| !relay.is_stored)
    }

    pub(crate) fn take_due(&mut self, now: u64) -> Vec<Relay<P>> {
        self.0
            .extract_if(.., |_, relay| relay.due <= now)
            .map(|(_, relay)| relay)
            .collect()
    }

    pub(crate) fn deadline(&self) -> u64 {
        self.0
            .values()
            .map(|relay| relay.due)
            .min()
            .unwrap_or(u64::MAX)
    }
}
