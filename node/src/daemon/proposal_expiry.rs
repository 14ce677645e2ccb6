//! Deletes old proposals. Runs even if the forms are disabled, because proposals contain their
//! authors' names.

use std::time::Duration;

use kreisnetz_api::failure::Failure;
use tokio::task::spawn_blocking;
use tokio::time::sleep;
use tokio_util::sync::CancellationToken;

use kreisnetz_home::proposals::ProposalFolder;
use kreisnetz_home::system::clock::Clock;

const INTERVAL: Duration = Duration::from_secs(60 * 60);

pub(super) async fn run(folder: ProposalFolder, clock: Clock, stop: CancellationToken) {
    loop {
        let folder = folder.clone();
        let expired = spawn_blocking(move || folder.expire(clock.today())).await;
        if let Err(failure) = expired.map_err(Failure::internal).flatten() {
            tracing::warn!(event = "proposals_not_expired", %failure, "old proposals could not be deleted");
        }
        tokio::select! {
            () = stop.cancelled() => return,
            () = sleep(INTERVAL) => {}
        }
    }
}
