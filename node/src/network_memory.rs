//! Persists network state across restarts. It is saved at shutdown, when a user adds an address,
//! and periodically in case of power loss.

use std::time::Duration;

use kreisnetz_net::handle::NetworkHandle;
use kreisnetz_net::memory::NetworkMemory;
use tokio_util::sync::CancellationToken;

use kreisnetz_replica::storage::{StorageHandle, StoreView};

/// Store key of the saved state.
const NAME: &str = "network";
/// Interval between periodic saves.
const EVERY: Duration = Duration::from_secs(3600);

/// Loads the saved state. Falls back to an empty state, with no bans and no remembered addresses.
pub(crate) fn read(store_view: &StoreView) -> NetworkMemory {
    let kept = store_view.reader.memory(NAME).ok().flatten();
    kept.and_then(|bytes| serde_json::from_slice(&bytes).ok())
        .unwrap_or_default()
}

/// Saves the state durably. Errors are only logged, since nothing else depends on it.
pub(crate) async fn write(storage: &StorageHandle, memory: &NetworkMemory) {
    let Ok(bytes) = serde_json::to_vec(memory) else {
        return;
    };
    if let Err(failure) = storage.remember(NAME, bytes).await {
        tracing::warn!(%failure, "what the network wants to know again was not kept");
    }
}

/// Saves the state every hour until `stop` is cancelled.
pub(crate) async fn keep(network: NetworkHandle, storage: StorageHandle, stop: CancellationToken) {
    loop {
        tokio::select! {
            () = stop.cancelled() => return,
            () = tokio::time::sleep(EVERY) => {}
        }
        let Ok(memory) = network.memory().await else {
            return;
        };
        write(&storage, &memory).await;
    }
}
