//! Schedules deletions on the storage thread and notifies the network of deleted catalogs.

use std::time::Duration;

use tokio::time::{Instant, timeout};

use crate::service::Node;

const SWEEP_INTERVAL: Duration = Duration::from_secs(5);
/// How long membership must be stable before the catalogs of former members are deleted. This gives
/// late vouches time to restore a membership.
///
/// The timer starts once the node has synced with a peer.
const SETTLE_TIME: Duration = Duration::from_secs(20);
/// Maximum time to wait for membership to become stable. Without this limit, a member could delay
/// deletions forever by constantly changing its vouches.
const SETTLE_TIME_MAX: Duration = Duration::from_secs(10 * 60);

/// Triggers the deletion of obsolete catalogs, periodically and after membership changes.
pub(super) async fn run(node: Node) {
    let (storage, store_view, net) = (&node.storage, &node.store_view, &node.net);
    let mut memberships = store_view.membership_changes();
    let (mut caught_up, mut changed) = (None, Instant::now());
    loop {
        if net.is_caught_up() {
            caught_up.get_or_insert_with(Instant::now);
        }
        let is_settled = caught_up.is_some_and(|at: Instant| {
            at.max(changed).elapsed() >= SETTLE_TIME || at.elapsed() >= SETTLE_TIME_MAX
        });
        let Ok(deleted) = storage.sweep(is_settled).await else {
            break;
        };
        for publisher in deleted {
            // Ignore the error: if the network has stopped, the node is shutting down.
            let _ = net.catalog_deleted(publisher).await;
        }
        if timeout(SWEEP_INTERVAL, memberships.changed()).await.is_ok() {
            changed = Instant::now();
        }
    }
    // The storage thread reports the cause of its exit.
    std::future::pending().await
}
