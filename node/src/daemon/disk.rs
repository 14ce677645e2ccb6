//! Disk monitoring. Maintains a space reserve for our own publications, rejects other publishers'
//! catalogs while space is low, and detects a hung disk.

use std::time::Duration;

use kreisnetz_api::health::Part;
use kreisnetz_net::handle::NetworkHandle;
use tokio::time::sleep;
use tokio_util::sync::CancellationToken;

use crate::parts::Parts;
use crate::service::InForce;
use kreisnetz_home::{Room, Space};
use kreisnetz_replica::storage::StorageHandle;

/// Interval between checks.
const LOOK_EVERY: Duration = Duration::from_secs(5);
/// The storage thread counts as failed if it does not respond within this time. No transaction
/// takes this long.
const ANSWER_MAX: Duration = Duration::from_secs(60);

/// Monitors free space until `stop` is cancelled.
pub(super) async fn keep_room(
    room: Room,
    settings: InForce,
    net: NetworkHandle,
    stop: CancellationToken,
) {
    let mut before = None;
    loop {
        let (looked_at, reserve) = (
            room.clone(),
            settings.borrow().loaded.config.node.reserve.bytes(),
        );
        let look =
            tokio::task::spawn_blocking(move || (looked_at.restore(reserve), looked_at.space()));
        let Ok((restored, space)) = look.await else {
            return;
        };
        if let Err(error) = restored {
            tracing::debug!(%error, "the reserve on the disk was not made");
        }
        if before != Some(space) {
            match space {
                Space::Plenty if before.is_none() => {}
                Space::Plenty => tracing::info!(
                    event = "disk_has_room",
                    "catalogs of others are taken again"
                ),
                Space::Scarce => tracing::warn!(
                    event = "disk_scarce",
                    "the disk is nearly full; catalogs of others are not taken"
                ),
                Space::None => tracing::error!(
                    event = "disk_full",
                    "the disk is full; nothing can be published or withdrawn"
                ),
            }
            if net.set_intake(space == Space::Plenty).await.is_err() {
                return;
            }
            before = Some(space);
        }
        tokio::select! {
            () = stop.cancelled() => return,
            () = sleep(LOOK_EVERY) => {}
        }
    }
}

/// Records whether the storage thread is responsive, until `stop` is cancelled.
pub(super) async fn watch_storage(storage: StorageHandle, parts: Parts, stop: CancellationToken) {
    loop {
        tokio::select! {
            () = stop.cancelled() => return,
            answers = storage.answers_within(ANSWER_MAX) => parts.note(Part::Storage, answers),
        }
        tokio::select! {
            () = stop.cancelled() => return,
            () = sleep(LOOK_EVERY) => {}
        }
    }
}
