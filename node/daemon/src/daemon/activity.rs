//! Tells the log what happens in the network, one line each, with the county's name.
//!
//! Members and catalogs are compared at intervals, so a burst or a short reconnection adds no lines.
//! The lines that a stranger can cause have the field `peer`, which limits them to three a minute.

use std::collections::BTreeSet;
use std::sync::Arc;

use kreisnetz_catalog::Ranked;
use kreisnetz_identity::PublisherId;
use kreisnetz_net::dial_failure::DialFailure;
use kreisnetz_net::dialler::Unreached;
use kreisnetz_net::handle::NetworkEvent;
use kreisnetz_protocol::Reason;
use kreisnetz_replica::derived::{Derived, last_contact};
use libp2p::PeerId;
use tokio::sync::broadcast::error::RecvError;
use tokio::time::sleep;

use crate::service::Node;

/// If more catalogs than this change at once, they share one line.
const LINES_MAX: usize = 8;
/// Maximum number of intervals for which the line of a first sync waits for further catalogs.
const SYNC_INTERVALS_MAX: usize = 24;
/// How old the stored time of contact with a connected member may get.
const CONTACT_SECONDS: u64 = 60 * 60;

pub(super) fn run(node: Node) -> impl Future<Output = ()> {
    // Read before the network task starts, so that no catalog is missed.
    let stored = node.store_view.snapshot().derived;
    async move {
        tokio::join!(
            log_members(&node),
            log_catalogs(&node, stored),
            log_offences(&node)
        );
    }
}

/// Logs who connects and who is lost, and stores when.
async fn log_members(node: &Node) {
    let mut contacts = last_contact::read(&node.store_view.db);
    let mut before = BTreeSet::new();
    let mut logged = BTreeSet::new();
    loop {
        let connected = node.assets.peers.connected_members().await;
        log_presence(node, &connected, &mut logged).await;

        let now = node.clock.now();
        let is_stale = |member| {
            contacts
                .get(member)
                .is_none_or(|at| now.since(*at) > CONTACT_SECONDS)
        };
        if !before.is_subset(&connected) || connected.iter().any(is_stale) {
            contacts.extend(before.union(&connected).map(|member| (*member, now)));
            if let Err(failure) = node
                .storage
                .put_record(last_contact::STORE_KEY, last_contact::encode(&contacts))
                .await
            {
                tracing::debug!(%failure, "failed to store the times of contact");
            }
        }

        before = connected;
        sleep(node.timing.poll_interval).await;
    }
}

/// `logged` has the members that were logged as connected, and not as lost since.
async fn log_presence(
    node: &Node,
    connected: &BTreeSet<PublisherId>,
    logged: &mut BTreeSet<PublisherId>,
) {
    let reports = node.net.peers().await.unwrap_or_default();
    let down = reports
        .iter()
        .filter(|report| is_down(report.unreached.as_ref()))
        .map(|report| report.peer);
    let down = node.book.members(&down.collect());

    let derived = node.store_view.snapshot().derived;
    for member in connected {
        // A member's name arrives only after its first connection.
        if derived.publisher(member).is_some() && logged.insert(*member) {
            tracing::info!(event = "member_connected", county = %derived.slug_of(member), "a member is connected");
        }
    }
    for member in &down {
        if !connected.contains(member) && logged.remove(member) {
            tracing::info!(event = "member_lost", county = %derived.slug_of(member), "a member can no longer be reached");
        }
    }
}

/// Whether the last dial has shown that a peer cannot be reached.
///
/// A closed connection does not show that: either side closes one to rotate, or to end a visit.
fn is_down(unreached: Option<&Unreached>) -> bool {
    unreached.is_some_and(|unreached| match unreached.failure {
        DialFailure::NoAddress | DialFailure::NotAllowed | DialFailure::OwnLimit => false,
        failure => !failure.is_transient(),
    })
}

async fn log_catalogs(node: &Node, mut before: Arc<Derived>) {
    let count = |derived: &Derived| {
        derived
            .publishers
            .values()
            .filter(|known| known.head.is_some())
            .count()
    };
    loop {
        let mut now = Arc::clone(&before);
        for _ in 0..SYNC_INTERVALS_MAX {
            sleep(node.timing.poll_interval).await;
            let previous = std::mem::replace(&mut now, node.store_view.snapshot().derived);
            if count(&now) <= count(&previous) {
                break;
            }
        }
        if !Arc::ptr_eq(&before, &now) {
            log_changes(node.store_view.snapshot().own_id(), &before, &now);
        }
        before = now;
    }
}

fn log_changes(own: PublisherId, before: &Derived, now: &Derived) {
    let heads = now
        .publishers
        .values()
        .filter_map(|known| known.head.as_ref());
    let changed =
        heads.filter(|head| before.head(&head.publisher).map(Ranked::rank) != Some(head.rank()));
    let (signed, stored): (Vec<_>, Vec<_>) = changed.partition(|head| head.publisher == own);
    for head in signed {
        tracing::info!(event = "catalog_signed", county = %now.slug_of(&own), seq = head.seq, "our catalog has a new version");
    }

    let new = stored
        .iter()
        .filter(|head| before.head(&head.publisher).is_none())
        .count();
    if new > 1 || stored.len() > LINES_MAX {
        tracing::info!(
            event = "catalogs_stored",
            catalogs = stored.len(),
            new,
            "caught up with the network"
        );
        return;
    }
    for head in stored {
        tracing::info!(event = "catalog_stored", county = %now.slug_of(&head.publisher), seq = head.seq, "stored a catalog");
    }
}

async fn log_offences(node: &Node) {
    let Ok(mut events) = node.net.events() else {
        return;
    };
    let name = |id: Option<PublisherId>, otherwise: &str| {
        id.map_or_else(
            || otherwise.to_owned(),
            |id| node.store_view.snapshot().derived.slug_of(&id),
        )
    };
    let owner = |peer: PeerId| name(node.book.members(&[peer].into()).pop(), "guest");
    loop {
        match events.recv().await {
            Ok(NetworkEvent::Refused {
                peer,
                publisher,
                reason: reason @ (Reason::BadSignature | Reason::BadCatalog),
            }) => {
                tracing::warn!(event = "catalog_rejected", county = %name(publisher, "unknown"), sender = %owner(peer), %peer, reason = reason.code(), "rejected a catalog");
            }
            Ok(NetworkEvent::PeerRefused { peer, .. }) => {
                tracing::warn!(event = "peer_banned", county = %owner(peer), %peer, "peer banned for misbehaviour");
            }
            Ok(_) | Err(RecvError::Lagged(_)) => {}
            Err(RecvError::Closed) => return,
        }
    }
}
