//! While no member is connected, this task connects to peers as a guest and requests our own head.
//!
//! An attacker who stole our keys also has the transport key. The attacker can get that key banned
//! everywhere and then publish from another peer id. This node would then never see the attacker's
//! heads. Connecting with a throwaway key avoids the ban.
//!
//! Exempting members from bans would also work, but would let them misbehave without penalty.

use std::hash::{BuildHasher, RandomState};
use std::sync::Arc;
use std::time::Duration;

use futures::future::join_all;
use kreisnetz_catalog::{Head, parse_head, verify_head};
use kreisnetz_identity::{Identity, Verified};
use kreisnetz_net::client::Client;
use kreisnetz_net::dial_rules::DialRules;
use kreisnetz_net::handle::{Link, PeerReport};
use kreisnetz_protocol::{Request, Response};
use tokio::time::{sleep, timeout};

use crate::service::Node;

const INTERVAL_MAX: Duration = Duration::from_secs(15 * 60);
const REQUEST_TIMEOUT: Duration = Duration::from_secs(30);
/// Number of nodes to ask in one round.
const PEERS_MAX: usize = 4;

pub(super) struct IsolationMonitor {
    pub(super) identity: Arc<Identity>,
    pub(super) rules: DialRules,
    pub(super) node: Node,
}

impl IsolationMonitor {
    /// Polls peers for our own head while no member is connected, to detect misuse of our
    /// signing key. Never returns.
    pub(super) async fn run(self) {
        let delay = self.node.timing.isolation_delay;
        let mut interval = delay;
        loop {
            // Ignore the error: if the network has stopped, the node is shutting down.
            let status = self.node.net.status().await.unwrap_or_default();
            let isolated_for = status.alone_for.unwrap_or_default();
            if isolated_for < delay {
                interval = delay;
                sleep(delay.saturating_sub(isolated_for)).await;
            } else {
                self.examine_heads().await;
                interval = (interval * 2).min(INTERVAL_MAX);
                sleep(interval).await;
            }
        }
    }

    async fn examine_heads(&self) {
        let peers = self.sample_peers().await;
        let requests = peers
            .iter()
            .map(|peer| timeout(REQUEST_TIMEOUT, self.request_head(peer)));
        for head in join_all(requests).await.into_iter().flatten().flatten() {
            if let Err(failure) = self.node.storage.examine(Box::new(head)).await {
                tracing::warn!(event = "head_not_examined", %failure, "failed to check a head against the stored history");
            }
        }
    }

    /// Returns a random sample of other members' dialable nodes.
    async fn sample_peers(&self) -> Vec<PeerReport> {
        let mut peers = self.node.net.peers().await.unwrap_or_default();
        let owners = self.node.book.owners(&self.node.store_view.snapshot());
        let own = self.identity.publisher();
        peers.retain(|peer| {
            let mut addresses = peer.addresses.iter();
            peer.link != Link::Refused
                && owners.of(&peer.peer).any(|id| *id != own)
                && addresses.any(|address| self.rules.check(address).is_ok())
        });

        let random = RandomState::new();
        peers.sort_by_cached_key(|peer| random.hash_one(peer.peer));
        peers.truncate(PEERS_MAX);
        peers
    }

    /// Requests and verifies the head of our own catalog from `peer`.
    async fn request_head(&self, peer: &PeerReport) -> Option<Verified<Head>> {
        let mut client = Client::connect(&self.rules, &peer.addresses).await.ok()?;
        let request = Request::Delta {
            publisher: self.identity.publisher(),
            since: None,
        };
        let (Response::Head { head, .. }, _) = client.ask(&request.encode()).await.ok()? else {
            return None;
        };
        verify_head(parse_head(&head).ok()?, &self.identity).ok()
    }
}
