//! Reads all files once in four weeks, a share each day, so that damage is found while other copies
//! are intact.

use std::sync::Arc;
use std::time::{Duration, Instant};

use kreisnetz_api::failure::Failure;
use kreisnetz_blobs::{Blob, BlobStore};
use kreisnetz_home::blocking::spawn_blocking;
use kreisnetz_replica::files::write_failure;
use kreisnetz_replica::storage::throttle;
use tokio::time::sleep;

use super::handles::Handles;
use super::keeping::FileKeeper;

const CYCLE_DAYS: u64 = 28;
const DAY_SECONDS: u64 = 24 * 60 * 60;
/// The store key of the last day whose share was checked, in days since 1970.
const STORE_KEY: &str = "scrubbed";

/// Runs until the node stops, or the files cannot be listed.
pub(super) async fn run(handles: &Handles, store: &Arc<BlobStore>, keeper: &FileKeeper) {
    let stored = handles.store_view.db.peer_state(STORE_KEY).ok().flatten();
    let mut last_day = stored
        .and_then(|bytes| serde_json::from_slice(&bytes).ok())
        .unwrap_or(0);
    sleep(handles.timing.scrub_delay).await;

    loop {
        let today = handles.clock.now().as_seconds() / DAY_SECONDS;
        if today != last_day {
            // A node that was switched off catches up.
            if let Err(failure) = scrub(store, keeper, today, today.abs_diff(last_day)).await {
                tracing::error!(event = "scrub_failed", %failure, "failed to check the stored files");
                return;
            }
            last_day = today;
            if let Err(failure) = handles
                .storage
                .put_record(STORE_KEY, today.to_string().into_bytes())
                .await
            {
                tracing::debug!(%failure, "the files will be checked again after a restart");
            }
        }
        sleep(handles.timing.poll_interval).await;
    }
}

/// Checks the files that were due in the `days` up to `today`.
async fn scrub(
    store: &Arc<BlobStore>,
    keeper: &FileKeeper,
    today: u64,
    days: u64,
) -> Result<(), Failure> {
    let is_due = move |blob: &Blob| (today + u64::from(blob.root()[0])) % CYCLE_DAYS < days;
    let listing = Arc::clone(store);
    let due = spawn_blocking(move || listing.complete_files(is_due))
        .await
        .map_err(Failure::internal)?;

    for blob in due.map_err(|error| write_failure(&error))? {
        let start = Instant::now();
        let store = Arc::clone(store);
        match spawn_blocking(move || store.check(&blob))
            .await
            .map_err(Failure::internal)?
        {
            Ok(true) => {}
            Ok(false) => keeper.request_round(),
            Err(error) => {
                tracing::error!(event = "scrub_failed", %error, "failed to check a stored file")
            }
        }
        sleep(throttle::pause_after(start.elapsed(), Duration::ZERO)).await;
    }
    Ok(())
}
