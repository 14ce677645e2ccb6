//! Interface between authoring and the network: announces new heads and tracks their replication.

use kreisnetz_catalog::Head;
use kreisnetz_identity::{PublisherId, Verified};
use kreisnetz_replica::storage::PublishedHead;

/// Announces new versions of our catalog to the network.
pub trait Announce: Clone + Send + Sync + 'static {
    /// Announces a new version of our catalog, which must already be stored. Does not block.
    fn announce(&self, signed: &PublishedHead);

    /// Returns the number of other nodes known to have our latest head.
    fn holder_count(&self) -> usize;

    /// Returns the connected publishers that have this head or a newer one.
    fn held_by(&self, head: &Verified<Head>) -> Vec<PublisherId>;

    /// Whether any peer is connected.
    fn is_connected(&self) -> impl Future<Output = bool> + Send;
}

/// No-op implementation for standalone nodes and tests.
#[derive(Clone, Copy, Debug, Default)]
pub struct NoNetwork;

impl Announce for NoNetwork {
    fn announce(&self, _signed: &PublishedHead) {}

    fn holder_count(&self) -> usize {
        0
    }

    fn held_by(&self, _head: &Verified<Head>) -> Vec<PublisherId> {
        Vec::new()
    }

    async fn is_connected(&self) -> bool {
        false
    }
}
