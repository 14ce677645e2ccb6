//! Gossiped changes that wait for the store to verify them, before they are relayed.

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
    /// Time at which only the head is relayed, if the store has not answered.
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
