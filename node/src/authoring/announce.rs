//! The trait through which authoring tells the network of a new head and learns who holds it.

use kreisnetz_catalog::Head;
use kreisnetz_identity::{Digest, PublisherId, Verified};

use crate::storage::Signed;

/// Announces new own heads to the network.
pub trait Announce: Clone + Send + Sync + 'static {
    /// Announces a head that is durable; does not wait.
    fn announce(&self, signed: &Signed);

    /// Greets everybody besides, so that what was just announced does not depend on gossip alone.
    fn urge(&self);

    /// Returns how many other nodes were seen to hold the newest own head; asks nobody.
    fn holders(&self) -> usize;

    /// Returns whose connected nodes are known to hold this head, or a newer one.
    fn held_by(&self, head: &Verified<Head>) -> Vec<PublisherId>;

    /// Returns how many other publishers have the files of an own asset by now, given the digest of
    /// their list.
    fn files_held_by(&self, manifest: &Digest) -> u64;

    /// Whether any peer is connected.
    fn is_connected(&self) -> impl Future<Output = bool> + Send;
}

/// An implementation without a network, for a node on its own and for tests.
#[derive(Clone, Copy, Debug, Default)]
pub struct NoNetwork;

impl Announce for NoNetwork {
    fn announce(&self, _signed: &Signed) {}

    fn urge(&self) {}

    fn holders(&self) -> usize {
        0
    }

    fn held_by(&self, _head: &Verified<Head>) -> Vec<PublisherId> {
        Vec::new()
    }

    fn files_held_by(&self, _manifest: &Digest) -> u64 {
        0
    }

    async fn is_connected(&self) -> bool {
        false
    }
}
