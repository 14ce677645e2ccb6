//! Determines this node's reachable addresses and keeps the published `node` entry up to date.

use std::time::{Duration, Instant};

use ipnet::IpNet;
use kreisnetz_address::Contact;
use kreisnetz_api::UnreachablePeer;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_entries::LocalNode;
use kreisnetz_entries::entry::Entry;
use kreisnetz_home::config::Config;
use kreisnetz_home::{Home, peer_id, read_key};
use kreisnetz_identity::{KeyRole, PublisherId, Signature};
use kreisnetz_net::dial_rules::DialRules;
use kreisnetz_net::handle::{Link, NetworkStopped};
use kreisnetz_net::translate::{Carrier, Direction, carrier};
use kreisnetz_replica::address_book::NODE_SLUG;
use kreisnetz_replica::load_revision;
use kreisnetz_replica::storage::StoreView;
use libp2p::Multiaddr;
use libp2p::multiaddr::Protocol;
use tokio::sync::watch;
use tokio_util::sync::CancellationToken;

use super::network::parse_all;
use crate::doctor::failing_web_addresses;
use crate::service::Node;
use crate::service::dial_back::test_reachability;

/// Minimum interval between two publications of this node's addresses. This keeps a flapping
/// address from flooding the network.
const SIGN_INTERVAL_MIN: Duration = Duration::from_secs(10 * 60);
/// Interval between checks of our published addresses while another machine is using our key.
/// Frequent checks would make the two machines keep overwriting each other's addresses.
const RECHECK_INTERVAL: Duration = Duration::from_secs(7 * 24 * 60 * 60);
/// How long a fetch of our own web address, or an inbound session through it, proves that it works.
const WEB_CHECK_INTERVAL: Duration = Duration::from_hours(1);

/// The address settings, and the addresses that the next publication will name.
#[derive(Clone, Debug)]
pub(super) struct OwnAddresses {
    reach: AddressConfig,
    known: watch::Sender<LocalNode>,
}

impl OwnAddresses {
    pub(super) fn new(config: &Config, home: &Home, own: &PublisherId) -> Result<Self, Failure> {
        let key = read_key(&home.transport_key(), KeyRole::Transport)?;
        let reach =
            AddressConfig::new(config, peer_id(&key), key.sign(&LocalNode::statement(own)))?;
        let known = watch::Sender::new(reach.this_node(&[]));
        Ok(Self { reach, known })
    }

    pub(super) fn subscribe(&self) -> watch::Receiver<LocalNode> {
        self.known.subscribe()
    }

    /// Derives the addresses from those that the node listens on. Returns whether they changed.
    fn update(&self, listening: &[Multiaddr]) -> bool {
        let now = self.reach.this_node(listening);
        self.known.send_if_modified(|known| {
            let has_changed = *known != now;
            *known = now;
            has_changed
        })
    }

    fn log_published(&self, seq: u64) {
        let LocalNode {
            peer_id, addresses, ..
        } = self.known.borrow().clone();
        tracing::info!(
            event = "node_entry_signed",
            seq,
            peer_id,
            ?addresses,
            "published current addresses in the entry `node`"
        );
    }

    /// Takes over what the service has last published about itself. An embedded node listens nowhere
    /// and keeps no copies, and must not change that.
    pub(super) fn keep_published(&self, store_view: &StoreView) {
        let db = &store_view.db;
        let own = store_view.snapshot().own_id();
        let published = || {
            let leaf = db.leaf(&own, &NODE_SLUG.parse().ok()?).ok()??;
            load_revision(db, &leaf.entry()?.0).ok()?
        };
        let entry = published();
        let view = entry.as_ref().and_then(Entry::node);

        self.known.send_modify(|node| {
            let listed = view.and_then(|view| {
                view.nodes()
                    .find(|listed| listed.peer_id() == Some(&node.peer_id))
            });
            let addresses = listed.map(|listed| listed.addresses()).unwrap_or_default();
            node.addresses = addresses.into_iter().map(str::to_owned).collect();
            node.keeps_copies = listed.is_some_and(|listed| listed.keeps_copies());
        });
    }
}

/// The configured addresses at which others can reach this node.
#[derive(Clone, Debug)]
struct AddressConfig {
    peer_id: String,
    /// Proof that the peer id belongs to this publisher.
    proof: Signature,
    /// Addresses from the `network.external` setting. The listen addresses are published only if
    /// these are all web addresses.
    external: Vec<Multiaddr>,
    /// Rules that decide which of the `external` addresses peers can dial.
    rules: DialRules,
    /// Whether inbound connections are enabled.
    accepts_inbound: bool,
    /// URL of the public page, if others may link to it.
    page: Option<String>,
    keeps_copies: bool,
}

impl AddressConfig {
    /// Reads the address settings.
    ///
    /// # Errors
    ///
    /// Returns `config_invalid` if a range cannot be parsed.
    fn new(config: &Config, peer_id: String, proof: Signature) -> Result<Self, Failure> {
        let external = config.network.external_addresses();
        let ranges: Vec<IpNet> =
            parse_all("network.private_ranges", &config.network.private_ranges)?;
        let rules = DialRules::new(&ranges, &[]);

        for address in &external {
            if let Err(why) = rules.check(address) {
                tracing::warn!(event = "address_not_published", %address, %why, "not publishing an address from network.external");
            } else if !is_publishable(&peer_id, address) {
                tracing::warn!(event = "address_not_published", %address, "not publishing this address: peers accept only public host names, and a web server only on port 443");
            }
        }

        Ok(Self {
            peer_id,
            proof,
            external,
            rules,
            accepts_inbound: config.network.inbound,
            keeps_copies: config.assets.keep_copies,
            page: Some(config.web.public.clone()).filter(|url| url.starts_with("https://")),
        })
    }

    /// Returns this node's peer id and the addresses to publish.
    ///
    /// A private address is included only if `network.external` lists it and
    /// `network.private_ranges` allows it.
    fn this_node(&self, listening: &[Multiaddr]) -> LocalNode {
        let public = DialRules::default();
        let configured = self.external.iter().filter(|address| {
            self.rules.check(address).is_ok() && is_publishable(&self.peer_id, address)
        });

        let has_external = self
            .external
            .iter()
            .any(|address| carrier(address) == Carrier::Tcp);
        let mut own: Vec<&Multiaddr> = listening
            .iter()
            .filter(|address| !has_external && public.check(address).is_ok())
            .collect();
        // Sort, so that the same set of addresses always produces the same entry.
        own.sort_unstable_by_key(ToString::to_string);

        let mut addresses: Vec<String> = Vec::new();
        if self.accepts_inbound {
            let advertised = own.into_iter().chain(configured);
            addresses.extend(advertised.map(|address| without_peer(address).to_string()));
        }
        addresses.dedup();
        addresses.truncate(LocalNode::ADDRESSES_MAX);

        LocalNode {
            peer_id: self.peer_id.clone(),
            addresses,
            proof: Some(self.proof),
            page: self.page.clone(),
            keeps_copies: self.keeps_copies,
        }
    }
}

/// Whether peers would accept this address in a published entry.
fn is_publishable(peer_id: &str, address: &Multiaddr) -> bool {
    Contact::of(peer_id, [address.to_string().as_str()])
        .is_ok_and(|contact| !contact.addresses().is_empty())
}

fn without_peer(address: &Multiaddr) -> Multiaddr {
    address
        .iter()
        .filter(|part| !matches!(part, Protocol::P2p(_)))
        .collect()
}

/// Decides when to compare this node's published addresses with its actual ones.
#[derive(Debug, Default)]
struct Schedule {
    /// Time of the last check. `None` after startup or an address change.
    checked: Option<Instant>,
    signed: Option<Instant>,
}

impl Schedule {
    /// Whether the published addresses should be checked now.
    ///
    /// `has_alarm` is set if another machine uses our key. Checks then run less often, so that the
    /// two machines do not keep overwriting each other's addresses.
    fn is_due(&self, now: Instant, has_alarm: bool) -> bool {
        let has_passed = |at: Option<Instant>, span| at.is_none_or(|at| now - at >= span);
        has_passed(self.signed, SIGN_INTERVAL_MIN)
            && (!has_alarm || has_passed(self.checked, RECHECK_INTERVAL))
    }
}

/// Keeps this node's published addresses up to date, and watches whether the configured ones work.
pub(super) async fn run(node: Node, addresses: OwnAddresses, stop: CancellationToken) {
    let is_configured = !addresses.reach.external.is_empty();
    let has_web_address = addresses
        .reach
        .external
        .iter()
        .any(|address| carrier(address) == Carrier::Https);
    tokio::select! {
        _ = watch_web_addresses(&node), if has_web_address => {}
        _ = watch_reachability(&node), if is_configured => {}
        _ = publish(&node, &addresses) => {}
        () = stop.cancelled() => {}
    }
}

/// Asks members to dial this node while nobody has done so. A setting that was copied from another
/// machine or a backup would otherwise go unnoticed.
async fn watch_reachability(node: &Node) -> Result<(), NetworkStopped> {
    loop {
        tokio::time::sleep(node.timing.reach_interval).await;
        let is_reached = node.net.peers().await?.iter().any(|peer| {
            matches!(
                peer.link,
                Link::Connected {
                    direction: Direction::Inbound,
                    ..
                }
            )
        });

        let mut stale = Vec::new();
        if !is_reached {
            let reach = test_reachability(&node.net).await?;
            if reach.reached.is_empty() {
                stale.extend(reach.unreached.into_iter().filter_map(|peer| peer.address));
            }
        }
        node.stale_addresses.send_replace(stale);
    }
}

/// Fetches this node's own web addresses every hour. A broken certificate would otherwise go unnoticed
/// for as long as some members connect over TCP.
async fn watch_web_addresses(node: &Node) -> Result<(), NetworkStopped> {
    let mut last_success: Option<Instant> = None;
    loop {
        tokio::time::sleep(node.timing.reach_interval).await;
        let has_session = node.net.peers().await?.iter().any(|peer| {
            matches!(
                peer.link,
                Link::Connected {
                    direction: Direction::Inbound,
                    carrier: Carrier::Https,
                    ..
                }
            )
        });
        let is_due = last_success.is_none_or(|at| at.elapsed() >= WEB_CHECK_INTERVAL);

        let failing = match (has_session, is_due) {
            (true, _) => Vec::new(),
            (false, true) => test_web_addresses(node).await?,
            (false, false) => continue,
        };
        // After a failure the test is repeated soon, so that the warning ends with the repair.
        last_success = failing.is_empty().then(Instant::now);
        node.failing_web_addresses.send_replace(Some(failing));
    }
}

/// Returns the web addresses that neither this node nor a member reaches. Many counties cannot reach
/// their own public address from inside.
async fn test_web_addresses(node: &Node) -> Result<Vec<UnreachablePeer>, NetworkStopped> {
    let mut failing = failing_web_addresses(&node.settings).await.unwrap_or_else(|failure| {
        tracing::warn!(event = "web_address_untested", %failure, "the node cannot test its own web address");
        Vec::new()
    });
    if !failing.is_empty() {
        let reached = test_reachability(&node.net).await?.reached;
        failing.retain(|own| {
            !own.address
                .as_ref()
                .is_some_and(|address| reached.contains(address))
        });
    }
    Ok(failing)
}

/// Publishes this node's peer id and addresses when they change, once it has caught up.
async fn publish(node: &Node, addresses: &OwnAddresses) -> Result<(), NetworkStopped> {
    let mut schedule = Schedule::default();
    let mut logged: Option<ErrorCode> = None;

    loop {
        tokio::time::sleep(node.timing.poll_interval).await;
        let listening = node.net.status().await?.listening;
        let has_changed = addresses.update(&listening);
        if has_changed {
            schedule.checked = None;
        }

        let is_due = node.is_caught_up() && schedule.is_due(Instant::now(), node.has_alarm().await);
        if !is_due {
            logged = None;
            continue;
        }

        match node.update_node_entry().await {
            Ok(signed_seq) => {
                logged = None;
                schedule.checked = Some(Instant::now());
                if let Some(seq) = signed_seq {
                    addresses.log_published(seq);
                    schedule.signed = Some(Instant::now());
                }
            }
            // Already logged by the storage thread.
            Err(failure) if failure.code() == ErrorCode::Moved => {}
            Err(failure) if logged == Some(failure.code()) => {}
            Err(failure) => {
                logged = Some(failure.code());
                tracing::warn!(event = "node_entry_waits", %failure, "the entry `node` is out of date, and cannot be signed yet");
            }
        }
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    const UELZEN: &str = "12D3KooWDpJ7As7BWAwRMfu1VU2WCqNjvq387JEYKDBj4kx6nXTN";

    fn addresses(texts: &[&str]) -> Vec<Multiaddr> {
        texts.iter().map(|text| text.parse().unwrap()).collect()
    }

    fn reach(external: &[&str], ranges: &[&str]) -> AddressConfig {
        let ranges: Vec<IpNet> = ranges.iter().map(|range| range.parse().unwrap()).collect();
        AddressConfig {
            keeps_copies: true,
            peer_id: UELZEN.to_owned(),
            proof: Signature::from_bytes([7; 64]),
            external: addresses(external),
            rules: DialRules::new(&ranges, &[]),
            accepts_inbound: true,
            page: None,
        }
    }

    #[test]
    fn publishes_only_public_listen_addresses() {
        let listening = addresses(&[
            "/ip6/2003:e5::1/tcp/4480",
            "/ip4/84.200.69.80/tcp/4480",
            "/ip4/127.0.0.1/tcp/4480",
            "/ip4/192.168.178.2/tcp/4480",
            "/ip6/fe80::1/tcp/4480",
        ]);
        let logged = reach(&[], &[]).this_node(&listening);
        assert_eq!(
            logged.addresses,
            ["/ip4/84.200.69.80/tcp/4480", "/ip6/2003:e5::1/tcp/4480"]
        );
        assert_eq!(
            reach(&[], &["192.168.0.0/16"])
                .this_node(&listening[3..])
                .addresses,
            [""; 0],
            "private addresses must be configured explicitly"
        );
        let closed = AddressConfig {
            accepts_inbound: false,
            ..reach(&["/ip4/84.200.69.80/tcp/443"], &[])
        };
        assert_eq!(
            closed.this_node(&listening),
            LocalNode {
                keeps_copies: true,
                peer_id: UELZEN.to_owned(),
                addresses: Vec::new(),
                proof: Some(Signature::from_bytes([7; 64])),
                page: None
            }
        );
    }

    #[test]
    fn key_conflict_slows_down_address_advertising() {
        let start = Instant::now();
        assert!(Schedule::default().is_due(start, true));
        let schedule = Schedule {
            checked: Some(start),
            signed: Some(start),
        };
        assert!(!schedule.is_due(start + SIGN_INTERVAL_MIN / 2, false));
        assert!(schedule.is_due(start + SIGN_INTERVAL_MIN, false));
        assert!(!schedule.is_due(start + SIGN_INTERVAL_MIN, true));
        assert!(schedule.is_due(start + RECHECK_INTERVAL, true));
    }

    #[test]
    fn published_addresses_include_the_public_https_address() {
        let listening = addresses(&["/ip4/84.200.69.80/tcp/4480"]);
        let web = "/dns/kreisnetz.landkreis-uelzen.de/tcp/443/https";
        let logged = reach(&[web, "/dns/nas.intern/tcp/443/https"], &[]).this_node(&listening);
        assert_eq!(logged.addresses, ["/ip4/84.200.69.80/tcp/4480", web]);
    }

    #[test]
    fn external_ips_override_listen_addresses() {
        let listening = addresses(&["/ip4/84.200.69.80/tcp/4480"]);
        let external = [
            &format!("/ip4/84.200.69.81/tcp/443/p2p/{UELZEN}"),
            "/ip4/10.1.2.3/tcp/4480",
            "/dns4/uelzen.example/tcp/443",
        ];
        assert_eq!(
            reach(&external, &[]).this_node(&listening).addresses,
            ["/ip4/84.200.69.81/tcp/443"]
        );
        let private = reach(&external, &["10.0.0.0/8"]).this_node(&listening);
        assert_eq!(
            private.addresses,
            ["/ip4/84.200.69.81/tcp/443", "/ip4/10.1.2.3/tcp/4480"]
        );
    }
}
