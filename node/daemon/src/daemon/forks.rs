//! Saves each of our own entries that lost a merge to a file.

use std::time::Duration;

use kreisnetz_api::failure::Failure;
use kreisnetz_home::blocking::spawn_blocking;
use tokio::sync::watch;
use tokio::time::timeout;

use crate::service::Node;
use kreisnetz_home::Home;
use kreisnetz_replica::storage::{StorageHandle, StoreView};

const RETRY_AFTER: Duration = Duration::from_secs(60);

/// Saves our entries to files when a merge overwrites them. Runs forever.
pub(super) async fn save_lost_entries(node: Node) {
    let mut changes = node.store_view.fork_changes();
    loop {
        let saved = save(node.home.clone(), &node.store_view, &node.storage).await;
        if let Err(failure) = &saved {
            tracing::warn!(event = "lost_entries_not_saved", %failure, "entries that lost a merge stay in the store until they can be saved");
        }
        wait(&mut changes, saved.is_err()).await;
    }
}

async fn save(home: Home, store_view: &StoreView, storage: &StorageHandle) -> Result<(), Failure> {
    let db = store_view.db.clone();
    let saved =
        spawn_blocking(move || kreisnetz_authoring::lost_entries::save_all(&home, &db)).await;
    let saved = saved.map_err(Failure::internal)??;
    if saved.is_empty() {
        return Ok(());
    }
    storage.forget_lost(saved).await
}

/// Waits for the next change, or for the retry interval after a failure.
async fn wait(changes: &mut watch::Receiver<()>, has_failed: bool) {
    let changed = async {
        if changes.changed().await.is_err() {
            // The storage thread has exited and reports the cause itself.
            std::future::pending::<()>().await;
        }
    };
    if has_failed {
        let _ = timeout(RETRY_AFTER, changed).await;
    } else {
        changed.await;
    }
}
