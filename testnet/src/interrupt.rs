//! Handles Ctrl-C and SIGTERM.
//!
//! The first signal requests a graceful shutdown. The second exits immediately.

use std::sync::atomic::{AtomicBool, Ordering};
use std::{io, thread};

use tokio::signal::unix::{SignalKind, signal};

static PENDING: AtomicBool = AtomicBool::new(false);

/// Conventional exit code after SIGINT.
pub(crate) const EXIT_CODE: u8 = 130;

/// Installs the signal handlers.
///
/// # Errors
///
/// Fails if the thread, runtime or handlers cannot be created.
pub(crate) fn install_handlers() -> io::Result<()> {
    let runtime = tokio::runtime::Builder::new_current_thread()
        .enable_io()
        .build()?;
    let (mut interrupt, mut terminate) = {
        let _guard = runtime.enter();
        (
            signal(SignalKind::interrupt())?,
            signal(SignalKind::terminate())?,
        )
    };
    thread::Builder::new()
        .name("signals".into())
        .spawn(move || {
            runtime.block_on(async {
                for is_repeat in [false, true] {
                    tokio::select! {
                        _ = interrupt.recv() => {}
                        _ = terminate.recv() => {}
                    }
                    if is_repeat {
                        std::process::exit(EXIT_CODE.into());
                    }
                    PENDING.store(true, Ordering::SeqCst);
                }
            });
        })?;
    Ok(())
}

/// Returns whether a shutdown signal has been received.
pub(crate) fn is_pending() -> bool {
    PENDING.load(Ordering::SeqCst)
}
