//! Handles Ctrl-C and SIGTERM.
//!
//! The first signal requests a graceful shutdown. The second exits immediately.

use std::sync::atomic::{AtomicBool, Ordering};
use std::{io, thread};

use tokio::signal::unix::{SignalKind, signal};

static PENDING: AtomicBool = AtomicBool::new(false);

/// Conventional exit code after SIGINT.
pub const EXIT_CODE: u8 = 130;

/// Installs the signal handlers. Unless `catch_sigterm` is set, SIGTERM keeps its default action
/// and ends the process immediately.
pub fn install_handlers(catch_sigterm: bool) -> io::Result<()> {
    let runtime = tokio::runtime::Builder::new_current_thread()
        .enable_io()
        .build()?;

    let guard = runtime.enter();
    let mut interrupt = signal(SignalKind::interrupt())?;
    let mut terminate = if catch_sigterm {
        Some(signal(SignalKind::terminate())?)
    } else {
        None
    };
    drop(guard);

    thread::Builder::new()
        .name("signals".into())
        .spawn(move || {
            runtime.block_on(async {
                for is_repeat in [false, true] {
                    tokio::select! {
                        _ = interrupt.recv() => {}
                        Some(()) = async { terminate.as_mut()?.recv().await } => {}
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
pub fn is_pending() -> bool {
    PENDING.load(Ordering::SeqCst)
}
