//! The configuration of an engine.

use std::sync::Arc;

use kreisnetz_identity::{Delegation, NetworkId, PublisherId, Signed};

use crate::limits::{INTAKE_BYTES_PER_DAY, RECONCILE_EVERY_MS};
use crate::{HeadCheck, UncachedHeadCheck};

/// Settings of an [`Engine`](crate::Engine).
#[derive(Clone, Debug)]
pub struct Config {
    /// The network that the node takes part in.
    pub network: NetworkId,
    /// The delegation to the signing key of this node, if it has one.
    pub own: Option<Signed<Delegation>>,
    /// Seed of everything that is to vary: jitter, and the choice of peers.
    pub seed: u64,
    /// Milliseconds between two rounds of reconciliation.
    pub reconcile_every_ms: u64,
    /// Bytes of entries taken of one publisher and epoch in a day. The simulator lowers it.
    pub intake_bytes_per_day: u64,
    /// Who checks the signatures of heads.
    pub check: Arc<dyn HeadCheck>,
}

impl Config {
    /// Returns the usual configuration.
    #[must_use]
    pub fn new(network: NetworkId, own: Option<Signed<Delegation>>, seed: u64) -> Self {
        Self {
            network,
            own,
            seed,
            reconcile_every_ms: RECONCILE_EVERY_MS,
            intake_bytes_per_day: INTAKE_BYTES_PER_DAY,
            check: UncachedHeadCheck::shared(),
        }
    }

    /// Whether this is the own publisher, and an epoch before the own one. A node ignores those even
    /// if its store is empty.
    pub(crate) fn is_former_epoch(&self, publisher: &PublisherId, epoch: u64) -> bool {
        let own = self.own.as_ref().map(Signed::claims);
        own.is_some_and(|own| own.publisher == *publisher && epoch < own.epoch)
    }
}
