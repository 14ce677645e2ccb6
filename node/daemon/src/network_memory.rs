//! Persists network state across restarts. It is saved at shutdown, when a user adds an address,
//! and periodically in case of power loss.

use std::time::Duration;

use kreisnetz_identity::PublisherId;
use kreisnetz_net::handle::NetworkHandle;
use kreisnetz_net::memory::NetworkMemory;
use kreisnetz_store::StoreReader;
use tokio_util::sync::CancellationToken;

use kreisnetz_replica::derived::MembershipView;
use kreisnetz_replica::storage::{StorageHandle, StoreView};

/// The key under which the network state is saved in the database.
const STORE_KEY: &str = "network";
/// Interval between periodic saves.
const SAVE_INTERVAL: Duration = Duration::from_secs(3600);

/// Loads the saved state. Falls back to an empty state, with no bans and no remembered addresses.
pub(crate) fn read(db: &StoreReader) -> NetworkMemory {
    let stored = db.peer_state(STORE_KEY).ok().flatten();
    stored
        .and_then(|bytes| serde_json::from_slice(&bytes).ok())
        .unwrap_or_default()
}

/// Saves the state durably. Errors are only logged, since nothing else depends on it.
pub(crate) async fn write(storage: &StorageHandle, memory: &NetworkMemory) {
    let Ok(bytes) = serde_json::to_vec(memory) else {
        return;
    };
    if let Err(failure) = storage.put_record(STORE_KEY, bytes).await {
        tracing::warn!(%failure, "failed to save network state");
    }
}

/// Saves the state every hour, and when a member is blocked, until `stop` is cancelled.
pub(crate) async fn save_periodically(
    network: NetworkHandle,
    storage: StorageHandle,
    store_view: StoreView,
    stop: CancellationToken,
) {
    let mut snapshots = store_view.changes();
    loop {
        let before = blocked(&snapshots.borrow().membership);
        let block = async {
            snapshots
                .wait_for(|now| blocked(&now.membership) != before)
                .await
                .is_ok()
        };
        tokio::select! {
            () = stop.cancelled() => return,
            () = tokio::time::sleep(SAVE_INTERVAL) => {}
            true = block => {}
        }
        let Ok(memory) = network.memory().await else {
            return;
        };
        write(&storage, &memory).await;
    }
}

fn blocked(membership: &MembershipView) -> Vec<PublisherId> {
    let all = membership.admission.all().map(|(id, _)| id);
    all.filter(|id| membership.is_blocked(id)).collect()
}
