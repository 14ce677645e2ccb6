//! Disk monitoring. Maintains a space reserve for our own publications, rejects other publishers'
//! catalogs while space is low, and detects a hung disk.

use std::time::Duration;

use kreisnetz_api::health::Component;
use kreisnetz_home::blocking::spawn_blocking;
use tokio::time::sleep;
use tokio_util::sync::CancellationToken;

use crate::service::Node;
use kreisnetz_home::SpaceLevel;

/// Time after which an unresponsive storage thread counts as failed.
const RESPONSE_TIMEOUT: Duration = Duration::from_secs(60);

/// Monitors free space until `stop` is cancelled.
pub(super) async fn watch_space(node: Node, stop: CancellationToken) {
    let mut before = None;
    loop {
        let disk = node.disk_space.clone();
        let reserve = node.settings.config.node.reserve.bytes();
        let check = spawn_blocking(move || (disk.resize_reserve(reserve), disk.level()));
        let Ok((restored, space)) = check.await else {
            return;
        };
        if let Err(error) = restored {
            tracing::debug!(%error, "failed to resize the disk reserve");
        }

        if before != Some(space) {
            let is_normal_start = before.is_none() && space == SpaceLevel::Plenty;
            if !is_normal_start {
                log_space_change(space);
            }
            let is_intake_open = &node.forwarding.is_intake_open;
            is_intake_open.send_replace(space == SpaceLevel::Plenty);
            before = Some(space);
        }

        tokio::select! {
            () = stop.cancelled() => return,
            () = sleep(node.timing.poll_interval) => {}
        }
    }
}

fn log_space_change(space: SpaceLevel) {
    match space {
        SpaceLevel::Plenty => tracing::info!(
            event = "disk_has_room",
            "accepting other publishers' catalogs again"
        ),
        SpaceLevel::Low => tracing::warn!(
            event = "disk_scarce",
            "the disk is nearly full; rejecting other publishers' catalogs"
        ),
        SpaceLevel::Full => tracing::error!(
            event = "disk_full",
            "the disk is full; nothing can be published or withdrawn"
        ),
    }
}

/// Records whether the storage thread is responsive, until `stop` is cancelled.
pub(super) async fn watch_storage(node: Node, stop: CancellationToken) {
    let storage = &node.storage;
    let supervisor = &node.supervisor;
    loop {
        tokio::select! {
            () = stop.cancelled() => return,
            is_responsive = storage.responds_within(RESPONSE_TIMEOUT) => supervisor.set_health(Component::Storage, is_responsive),
        }
        tokio::select! {
            () = stop.cancelled() => return,
            () = sleep(node.timing.poll_interval) => {}
        }
    }
}
