//! Removes the local copies of our erased or blocked entries, and wakes the indexer after an entry
//! is blocked.

use std::time::Duration;

use tokio::time::{Instant, sleep, sleep_until};

use crate::service::Node;

/// Maximum interval between checks for erased or blocked entries.
const INTERVAL_MAX: Duration = Duration::from_secs(60 * 60);

pub(super) async fn run(node: Node) {
    let store_view = &node.store_view;
    let mut forks = store_view.fork_changes();
    let mut wake_at = Instant::now();
    loop {
        let membership = store_view.snapshot().membership;
        let has_fork_change = forks.borrow_and_update().has_changed();

        // Waking the indexer forces a commit, which is too expensive for every new member.
        if membership.has_blocks() || has_fork_change || wake_at <= Instant::now() {
            wake_at = Instant::now() + INTERVAL_MAX;
            store_view.index().hurry();
        }
        node.erase_copies().await;
        sleep(node.timing.debounce).await;
        tokio::select! {
            () = store_view.membership_after(&membership) => {}
            Ok(()) = forks.changed() => wake_at = Instant::now(),
            () = sleep_until(wake_at) => {}
        }
    }
}

/// Deletes what was erased during a command. A service does this in the background, but the node of a
/// command may not run again for months.
pub(super) async fn finish(node: &Node) {
    // The storage thread reports its own failure, and the next start tries again.
    if node.storage.purge().await.is_ok() && node.assets.keeper.has_erased_files() {
        node.assets.keeper.tidy().await;
    }
}
