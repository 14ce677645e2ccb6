//! Schedules deletions on the storage thread and notifies the network of deleted catalogs.

use std::time::Duration;

use kreisnetz_net::handle::NetworkHandle;
use tokio::time::{Instant, timeout};

use kreisnetz_replica::storage::{StorageHandle, StoreView};

const SWEEP_INTERVAL: Duration = Duration::from_secs(5);
/// Membership counts as settled after this long without a change. Until then, vouches for an
/// apparent former member may still arrive.
///
/// The timer starts after the first reconciliation with a peer.
const SETTLE_TIME: Duration = Duration::from_secs(20);
/// Upper bound on the settling time, so that a member cannot delay deletions by constantly changing
/// vouches.
const SETTLE_TIME_MAX: Duration = Duration::from_secs(10 * 60);

/// Sweeps periodically and after each membership change, until the storage thread stops.
pub(super) async fn run(storage: StorageHandle, store_view: StoreView, net: NetworkHandle) {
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
