//! While no member is connected, connects to peers as a guest and requests our own head.
//!
//! An attacker who stole our keys also has the transport key. They can get that key banned
//! everywhere and then publish from another peer id, so that their heads never reach this node.
//! Connecting with a throwaway key avoids the ban.

use std::hash::{BuildHasher, RandomState};
use std::sync::Arc;
use std::time::Duration;

use futures::future::join_all;
use kreisnetz_catalog::{Head, parse_head, verify_head};
use kreisnetz_identity::{Identity, Verified};
use kreisnetz_net::client::Client;
use kreisnetz_net::dial_rules::DialRules;
use kreisnetz_net::handle::{Link, NetworkHandle, PeerReport};
use kreisnetz_protocol::{Request, Response};
use tokio::time::{sleep, timeout};

use kreisnetz_replica::address_book::AddressBook;
use kreisnetz_replica::storage::{StorageHandle, StoreView};

const FIRST_AFTER: Duration = Duration::from_secs(30);
const INTERVAL_MAX: Duration = Duration::from_secs(15 * 60);
const ASK_TIMEOUT: Duration = Duration::from_secs(30);
/// Number of nodes to ask in one round.
const ASKED_MAX: usize = 4;

pub(super) struct Isolation {
    pub(super) identity: Arc<Identity>,
    pub(super) rules: DialRules,
    pub(super) net: NetworkHandle,
    pub(super) book: AddressBook,
    pub(super) store_view: StoreView,
    pub(super) storage: StorageHandle,
}

impl Isolation {
    /// Never returns.
    pub(super) async fn watch(self) {
        let mut interval = FIRST_AFTER;
        loop {
            // Ignore the error: if the network has stopped, the node is shutting down.
            let status = self.net.status().await.unwrap_or_default();
            let alone = status.connectivity.fewer_than(1).unwrap_or_default();
            if alone < FIRST_AFTER {
                interval = FIRST_AFTER;
                sleep(FIRST_AFTER.saturating_sub(alone)).await;
            } else {
                self.examine_heads().await;
                interval = (interval * 2).min(INTERVAL_MAX);
                sleep(interval).await;
            }
        }
    }

    async fn examine_heads(&self) {
        let peers = self.choose().await;
        let asked = peers
            .iter()
            .map(|peer| timeout(ASK_TIMEOUT, self.ask(peer)));
        for head in join_all(asked).await.into_iter().flatten().flatten() {
            if let Err(failure) = self.storage.examine(Box::new(head)).await {
                tracing::warn!(event = "head_not_examined", %failure, "a head was not compared with the stored ones");
            }
        }
    }

    /// Returns a random sample of other members' dialable nodes.
    async fn choose(&self) -> Vec<PeerReport> {
        let mut peers = self.net.peers().await.unwrap_or_default();
        let (owners, own) = (
            self.book.owners(&self.store_view.membership()),
            self.identity.publisher(),
        );
        peers.retain(|peer| {
            let mut addresses = peer.addresses.iter();
            peer.link != Link::Refused
                && owners.of(&peer.peer).any(|id| *id != own)
                && addresses.any(|address| self.rules.check(address).is_ok())
        });
        let random = RandomState::new();
        peers.sort_by_cached_key(|peer| random.hash_one(peer.peer));
        peers.truncate(ASKED_MAX);
        peers
    }

    /// Requests our catalog from `peer`, but reads only the first frame, which contains the head.
    async fn ask(&self, peer: &PeerReport) -> Option<Verified<Head>> {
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
