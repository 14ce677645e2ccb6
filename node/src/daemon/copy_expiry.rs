//! Counts hours of uptime until the pre-migration copy of the store can be deleted.

use std::time::Duration;

use kreisnetz_api::failure::Failure;
use tokio::task::spawn_blocking;
use tokio::time::sleep;
use tokio_util::sync::CancellationToken;

use kreisnetz_home::store_copy::StoreCopy;

const HOUR: Duration = Duration::from_secs(60 * 60);

pub(super) async fn run(copy: StoreCopy, stop: CancellationToken) {
    while stop.run_until_cancelled(sleep(HOUR)).await.is_some() {
        let copy = copy.clone();
        let counted = spawn_blocking(move || copy.count_hour()).await;
        if let Err(failure) = counted.map_err(Failure::internal).flatten() {
            tracing::warn!(event = "store_copy_kept", %failure, "failed to expire the pre-migration copy of the store");
        }
    }
}
