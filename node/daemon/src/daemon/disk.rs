//! Disk monitoring. Maintains a space reserve for our own publications, rejects other publishers'
//! catalogs while the disk is nearly full, and detects a hung disk.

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
    // A test network has up to 400 nodes on one disk, whose reserves would take 25 GiB. It is also
    // measured with release builds, so this cannot be a `KREISNETZ_TEST_` variable.
    let switch = node.settings.variables().get("KREISNETZ_TESTNET_RESERVE");
    let has_reserve = switch.is_none_or(|value| value != "off");

    let mut before = None;
    loop {
        let disk = node.disk_space.clone();
        let check = spawn_blocking(move || {
            if has_reserve && let Err(error) = disk.fill_reserve() {
                tracing::debug!(%error, "failed to fill the disk reserve");
            }
            disk.level()
        });
        let Ok(space) = check.await else {
            return;
        };

        if before != Some(space) {
            let is_normal_start = before.is_none() && space == SpaceLevel::Plenty;
            if !is_normal_start {
                log_space_change(space);
            }
            let is_intake_open = &node.forwarding.is_intake_open;
            is_intake_open.send_replace(space < SpaceLevel::OwnOnly);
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
            event = "disk_low",
            "disk space is low; accepting only the catalogs of members"
        ),
        SpaceLevel::OwnOnly => tracing::warn!(
            event = "disk_low",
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
