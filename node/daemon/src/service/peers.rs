//! Converts the network's peer reports into the `peers` response.

use std::collections::BTreeMap;

use kreisnetz_address::display_address;
use kreisnetz_api::{
    Moment, PeerItem, PeerPath, PeerState, PeerTransport, Publisher, UnreachablePeer, moment_of,
};
use kreisnetz_identity::Timestamp;
use kreisnetz_lifecycle::unreachable_peer;
use kreisnetz_net::dialler;
use kreisnetz_net::handle::{Link, PeerReport};
use kreisnetz_net::translate::{Carrier, Direction};
use libp2p::Multiaddr;

/// Converts peer reports to API items. `owners` maps peer ids to their publishers, if known.
pub(super) fn items(reports: &[PeerReport], owners: &BTreeMap<String, Publisher>) -> Vec<PeerItem> {
    reports.iter().map(|report| item(report, owners)).collect()
}

/// The details of an established link.
struct Connection<'a> {
    carrier: Carrier,
    path: PeerPath,
    address: &'a Multiaddr,
    is_outbound: bool,
    since: Timestamp,
}

impl<'a> Connection<'a> {
    fn of(link: &'a Link) -> Option<Self> {
        let Link::Connected {
            direction,
            carrier,
            is_proxied,
            address,
            since,
        } = link
        else {
            return None;
        };
        let path = if *is_proxied {
            PeerPath::Proxy
        } else {
            PeerPath::Direct
        };

        Some(Self {
            carrier: *carrier,
            path,
            address,
            is_outbound: matches!(direction, Direction::Outbound),
            since: *since,
        })
    }
}

fn item(report: &PeerReport, owners: &BTreeMap<String, Publisher>) -> PeerItem {
    let peer_id = report.peer.to_string();
    let connection = Connection::of(&report.link);
    let retry_at = match &report.link {
        Link::Backoff { retry_at } => Moment::from_unix(retry_at.as_secs()).ok(),
        _ => None,
    };
    let address = match &connection {
        Some(connection) => Some(connection.address),
        None => report.addresses.first(),
    };
    let listens_at = match &connection {
        Some(connection) if connection.is_outbound => Some(connection.address),
        _ => report.addresses.first(),
    };

    PeerItem {
        publisher: owners.get(&peer_id).cloned(),
        peer_id,
        version: report.version.clone(),
        state: state(report),
        path: connection.as_ref().map(|connection| connection.path),
        transport: connection
            .as_ref()
            .map(|connection| transport(connection.carrier)),
        address: address.map(ToString::to_string),
        listens_at: listens_at.map(ToString::to_string),
        outbound: connection
            .as_ref()
            .is_some_and(|connection| connection.is_outbound),
        since: connection.map(|connection| moment_of(connection.since)),
        rtt_ms: report
            .round_trip
            .map(|time| u64::try_from(time.as_millis()).unwrap_or(u64::MAX)),
        heads_behind: report.compared.map(|(behind, _)| behind as u64),
        heads_ahead: report.compared.map(|(_, ahead)| ahead as u64),
        reconciled_at: report.reconciled_at.map(moment_of),
        offence_points: points(report.points),
        retry_at,
        unreached: report.unreached.as_ref().map(unreached),
    }
}

/// Converts a dial failure to its API form, with a human-readable address.
pub(super) fn unreached(peer: &dialler::Unreached) -> UnreachablePeer {
    unreachable_peer(peer.address.as_ref().map(display_address), peer.failure)
}

fn state(report: &PeerReport) -> PeerState {
    match &report.link {
        Link::Connected { .. } => PeerState::Connected,
        Link::Dialling => PeerState::Dialling,
        Link::Idle if report.addresses.is_empty() => PeerState::Unreachable,
        Link::Idle if report.unreached.is_none() => PeerState::Idle,
        Link::Backoff { .. } | Link::Idle => PeerState::Backoff,
        Link::Refused => PeerState::Banned,
    }
}

const fn transport(carrier: Carrier) -> PeerTransport {
    match carrier {
        Carrier::Tcp | Carrier::Tunnel => PeerTransport::Tcp,
        Carrier::Https => PeerTransport::Https,
    }
}

/// Converts a peer's negative reputation to a positive number of penalty points.
fn points(standing: f64) -> u64 {
    let lost = (-standing).max(0.0).round();
    // Standing is bounded, so this is at most 100.
    format!("{lost:.0}").parse().unwrap_or(0)
}
