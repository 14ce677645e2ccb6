//! Supplies queries with data that is only available from a running node.

use std::collections::BTreeMap;
use std::time::Duration;

use kreisnetz_address::Contact;
use kreisnetz_address::display_address;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::health::Component;
use kreisnetz_api::{PeerItem, Publisher, TrafficStatus};
use kreisnetz_catalog::Position;
use kreisnetz_identity::PublisherId;
use kreisnetz_lifecycle::outbound::unpublishable_addresses;
use kreisnetz_net::handle::{Link, NetworkStatus, PeerReport};
use kreisnetz_net::translate::{Carrier, carrier};
use kreisnetz_protocol::NodeOwners;
use kreisnetz_query::{Connectivity, RunningNode, RuntimeStatus};
use kreisnetz_replica::address_book::AddressBook;
use kreisnetz_replica::files::NamedAsset;
use kreisnetz_replica::storage::StoreView;
use libp2p::PeerId;
use tokio::runtime::Handle;

use super::{NodeState, peers, stopping};

impl RunningNode for NodeState {
    fn status(&self) -> Result<RuntimeStatus, Failure> {
        let network = Handle::current().block_on(self.net.status());
        let peers = Handle::current()
            .block_on(self.net.peers())
            .map_err(stopping)?;
        let owners = self.book.owners(&self.store_view.snapshot());
        let mut failed = self.supervisor.failed();
        if !self.settings.control_socket().exists() {
            // The socket file was deleted and cannot be recreated.
            failed.push(Component::Control);
        }

        let mut stale_addresses = unpublishable_addresses(&self.settings);
        stale_addresses.extend_from_slice(&self.stale_addresses.borrow());

        let failing_web_addresses = self.failing_web_addresses.borrow().clone();
        let mut untested = self.settings.config.network.external_addresses();
        untested.retain(|address| {
            failing_web_addresses.is_none() && carrier(address) == Carrier::Https
        });

        Ok(RuntimeStatus {
            uptime_seconds: self.started.elapsed().as_secs(),
            network: connectivity(network.map_err(stopping)?, &peers, &owners),
            held_by: Some(self.authoring.holder_count() as u64),
            failed,
            lost_files: self.lost_files(),
            is_erasure_overdue: self.store_view.is_erasure_overdue()
                || self.editing.has_erasure_failed(),
            mail: self.mail_problem.borrow().clone(),
            lacks_mail: self.lacks_mail(),
            picture_error: self.assets.pictures.error(),
            files: self.assets.keeper.status(),
            stale_addresses,
            failing_web_addresses: failing_web_addresses.unwrap_or_default(),
            untested_web_addresses: untested.iter().map(display_address).collect(),
            space: self.disk_space.level(),
            changed_settings: self.settings.changed_keys().ok(),
        })
    }

    fn own_contact(&self) -> Option<Contact> {
        let node = self.this_node.as_ref()?.borrow();
        Contact::of(&node.peer_id, node.addresses.iter().map(String::as_str)).ok()
    }

    fn peers(&self) -> Result<Vec<PeerItem>, Failure> {
        let reports = Handle::current().block_on(self.net.peers());
        let owners = owners(&self.store_view, &self.book);
        Ok(peers::items(&reports.map_err(stopping)?, &owners))
    }

    fn head_arrivals(&self, publisher: PublisherId) -> Result<Vec<(Position, Duration)>, Failure> {
        Handle::current()
            .block_on(self.net.heard(publisher))
            .map_err(stopping)
    }

    fn files(&self, asset: NamedAsset) -> Result<Option<Vec<kreisnetz_api::File>>, Failure> {
        Handle::current().block_on(self.assets.known_files(asset))
    }
}

impl NodeState {
    /// Whether this is a county's service whose administrator has not decided about mail.
    pub(super) fn lacks_mail(&self) -> bool {
        let is_service = !self.sync.is_embedded();
        is_service && !self.home.is_reader() && self.settings.config.mail.is_undecided()
    }

    fn lost_files(&self) -> Vec<String> {
        let mut needed = Vec::new();
        if !self.store_view.snapshot().membership.is_reader() {
            needed.extend([self.home.signing_key_in_use(), self.home.transport_key()]);
        }
        needed.extend([self.home.charter(), self.home.blobs()]);

        let lost = self
            .store_view
            .files
            .lost()
            .into_iter()
            .chain(needed.into_iter().filter(|path| !path.exists()));
        lost.map(|path| path.display().to_string()).collect()
    }
}

fn connectivity(
    network: NetworkStatus,
    peers: &[PeerReport],
    owners: &NodeOwners<PeerId>,
) -> Connectivity {
    let connected_members = peers
        .iter()
        .filter(|peer| matches!(peer.link, Link::Connected { .. }))
        .flat_map(|peer| owners.of(&peer.peer))
        .copied()
        .collect();
    let failed_dials = network.unreached.iter().map(peers::unreached);
    Connectivity {
        connected: network.connected,
        known: network.known,
        left_out: network.left_out,
        behind: network.behind,
        connected_members,
        on_other_charter: network.on_other_charter,
        is_short_of_memory: network.is_short_of_memory,
        is_short_of_slots: network.is_short_of_slots,
        clock: network.clock,
        reconciled_at: network.reconciled_at,
        traffic: TrafficStatus {
            requests: network.traffic.asked,
            stream_sent_bytes: network.traffic.stream_out,
            stream_received_bytes: network.traffic.stream_in,
            gossip_sent_bytes: network.traffic.gossip_out,
            gossip_received_bytes: network.traffic.gossip_in,
            pulls: network.traffic.pulls,
            rejections: network.traffic.rejections,
            bans: network.traffic.bans,
            turned_away: network.turned_away,
        },
        alone_for: network.alone_for,
        failed_dials: failed_dials.collect(),
        proxy: network.proxy,
    }
}

/// Maps peer ids to their publishers.
fn owners(store_view: &StoreView, book: &AddressBook) -> BTreeMap<String, Publisher> {
    let snapshot = store_view.snapshot();
    let owners = book.owners(&snapshot);
    let owner_of = |peer| {
        let id = owners.of(peer).next()?;
        let publisher = snapshot
            .membership
            .publisher(snapshot.derived.publisher(id)?);
        Some((PeerId::to_string(peer), publisher))
    };
    owners.peers().filter_map(owner_of).collect()
}
