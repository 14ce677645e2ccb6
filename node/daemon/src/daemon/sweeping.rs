//! Schedules deletions on the storage thread.

use std::time::Duration;

use tokio::time::{Instant, timeout};

use crate::service::Node;

/// Maximum time to wait for membership to become stable. Without this limit, a member could delay
/// deletions forever by constantly changing its vouches.
const SETTLE_TIME_MAX: Duration = Duration::from_secs(10 * 60);

/// Triggers the deletion of obsolete catalogs, periodically and after membership changes.
pub(super) async fn run(node: Node) {
    let store_view = &node.store_view;
    let net = &node.net;
    let mut caught_up = None;
    let mut changed = Instant::now();
    loop {
        let membership = store_view.snapshot().membership;
        if net.is_caught_up() {
            caught_up.get_or_insert_with(Instant::now);
        }
        let is_settled = caught_up.is_some_and(|at: Instant| {
            at.max(changed).elapsed() >= node.timing.settle_time || at.elapsed() >= SETTLE_TIME_MAX
        });
        if node.storage.sweep(is_settled).await.is_err() {
            break;
        }

        let woken = timeout(
            node.timing.poll_interval,
            store_view.membership_after(&membership),
        )
        .await;
        if woken.is_ok() {
            changed = Instant::now();
        }
    }

    // The storage thread or the network task reports the cause of its exit.
    std::future::pending().await
}
