//! Gossiped changes that wait to be relayed: for the store, which verifies them, and on some nodes
//! for a short random time.
//!
//! The wait saves bytes. A node that receives a change tells its mesh that it wants no further copy
//! (gossipsub 1.2, IDONTWANT), which helps only if its neighbours do not all send at once. Those
//! that do send at once reach nearly everybody, and the others fill the gaps.

use std::collections::BTreeMap;

use kreisnetz_catalog::Head;
use kreisnetz_identity::{Digest, PublisherId, Verified};

/// At most one change of each publisher.
#[derive(Debug)]
pub(crate) struct Relays<P>(BTreeMap<PublisherId, Relay<P>>);

/// A message whose verdict is outstanding.
#[derive(Debug)]
pub(crate) struct Relay<P> {
    pub(crate) token: u64,
    pub(crate) peer: P,
    pub(crate) head: Verified<Head>,
    /// Whether the store has verified the change.
    pub(crate) is_stored: bool,
    /// Milliseconds between storing and relaying.
    pub(crate) delay: u64,
    /// When the verdict is given.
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

    /// Returns the head with this digest, if its change waits here.
    pub(crate) fn head(&self, digest: Digest) -> Option<&Verified<Head>> {
        self.0
            .values()
            .map(|relay| &relay.head)
            .find(|head| head.digest() == digest)
    }

    /// Returns the change of a publisher that waits for the store.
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
