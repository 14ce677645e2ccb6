//! Triggers the deletions of the storage thread, and tells the network which catalogs are gone.

use std::time::Duration;

use kreisnetz_net::handle::NetworkHandle;
use tokio::time::{Instant, timeout};

use crate::storage::{StorageHandle, StoreView};

const SWEEP_EVERY: Duration = Duration::from_secs(5);
/// Membership counts as settled once it has not changed for this time after the first comparison
/// with a peer. Until then, vouches for a former member may still be on their way.
const SETTLED_AFTER: Duration = Duration::from_secs(20);
/// It also does after this time, so that a member who keeps changing vouches postpones nothing.
const SETTLED_AT_THE_LATEST: Duration = Duration::from_secs(10 * 60);

/// Sweeps periodically and after each change of membership, until storage or network have ended.
pub(super) async fn run(storage: StorageHandle, store_view: StoreView, net: NetworkHandle) {
    let mut memberships = store_view.memberships();
    let (mut caught_up, mut changed) = (None, Instant::now());
    loop {
        if net.is_caught_up() {
            caught_up.get_or_insert_with(Instant::now);
        }
        let is_settled = caught_up.is_some_and(|at: Instant| {
            at.max(changed).elapsed() >= SETTLED_AFTER || at.elapsed() >= SETTLED_AT_THE_LATEST
        });
        let Ok(deleted) = storage.sweep(is_settled).await else {
            break;
        };
        for publisher in deleted {
            // A network that has stopped ends the node.
            let _ = net.catalog_deleted(publisher).await;
        }
        if timeout(SWEEP_EVERY, memberships.changed()).await.is_ok() {
            changed = Instant::now();
        }
    }
    // The storage thread reports why it has ended.
    std::future::pending().await
}
