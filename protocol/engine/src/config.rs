//! Engine configuration.

use std::sync::Arc;

use kreisnetz_identity::{Delegation, NetworkId, PublisherId, Signed};

use crate::limits::{INTAKE_BYTES_PER_DAY, RECONCILE_EVERY_MS};
use crate::{HeadCheck, UncachedHeadCheck};

/// Settings of an [`Engine`](crate::Engine).
#[derive(Clone, Debug)]
pub struct Config {
    pub network: NetworkId,
    /// The certificate of this node's signing key. `None` if the node does not publish.
    pub own: Option<Signed<Delegation>>,
    /// Seed for jitter and peer selection.
    pub seed: u64,
    /// Interval between greetings to a dialled peer.
    pub reconcile_every_ms: u64,
    /// Daily download quota per publisher, in bytes. It resets when the publisher changes its
    /// signing key.
    pub intake_bytes_per_day: u64,
    /// Verifier for head signatures.
    pub check: Arc<dyn HeadCheck>,
}

impl Config {
    /// Creates a configuration with default settings.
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

    /// Whether `publisher` and `epoch` identify one of this node's former signing keys.
    pub(crate) fn is_former_epoch(&self, publisher: &PublisherId, epoch: u64) -> bool {
        let own = self.own.as_ref().map(Signed::claims);
        own.is_some_and(|own| own.publisher == *publisher && epoch < own.epoch)
    }
}
