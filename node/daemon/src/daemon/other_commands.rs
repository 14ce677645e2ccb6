//! Waits at startup for other commands that are using the home folder.

use std::thread::sleep;
use std::time::{Duration, Instant};

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_store::{OpenError, StoreReader};
use tokio_util::sync::CancellationToken;

use kreisnetz_home::{EmbeddedMark, Home, HomeLock};

/// How long to wait for another writer to exit.
const WRITER_TIMEOUT: Duration = Duration::from_secs(3);
const RETRY_INTERVAL: Duration = Duration::from_millis(20);

/// Calls `open`, retrying briefly while the home is in use.
pub(super) fn retry_while_in_use<T>(open: impl Fn() -> Result<T, Failure>) -> Result<T, Failure> {
    let deadline = Instant::now() + WRITER_TIMEOUT;
    loop {
        match open() {
            Err(failure) if failure.code() == ErrorCode::HomeInUse && Instant::now() < deadline => {
                sleep(RETRY_INTERVAL)
            }
            opened => return opened,
        }
    }
}

/// Locks the home folder. If a CLI command is running an embedded node there, waits indefinitely
/// for that node to stop.
pub(super) fn lock_after_commands(home: &Home) -> Result<HomeLock, Failure> {
    let mut is_logged = false;
    loop {
        let was_set = EmbeddedMark::is_set(home);
        match retry_while_in_use(|| HomeLock::acquire(home)) {
            Err(failure)
                if failure.code() == ErrorCode::HomeInUse
                    && (was_set || EmbeddedMark::is_set(home)) => {}
            locked => return locked,
        }

        if !is_logged {
            is_logged = true;
            tracing::warn!(
                event = "waiting_for_command",
                "another command, such as `publish` or `web`, uses the data folder; the node starts when it has ended"
            );
        }
    }
}

/// Waits for all readers to close the store, then opens it. There is no timeout. Returns `None` on
/// shutdown.
///
/// The caller must hold the home lock, which keeps new readers out.
pub(super) fn open_when_free<T>(
    home: &Home,
    stop: &CancellationToken,
    open: impl Fn() -> Result<T, Failure>,
) -> Result<Option<T>, Failure> {
    let has_writer = || {
        matches!(
            StoreReader::open_read_only(&home.store()),
            Err(OpenError::AlreadyOpen)
        )
    };

    let mut is_logged = false;
    while !stop.is_cancelled() {
        match retry_while_in_use(&open) {
            Err(failure) if failure.code() == ErrorCode::HomeInUse && !has_writer() => {}
            opened => return opened.map(Some),
        }

        if !is_logged {
            is_logged = true;
            tracing::warn!(
                event = "waiting_for_reader",
                "another command reads the store; the node starts when it has ended"
            );
        }
    }
    Ok(None)
}
