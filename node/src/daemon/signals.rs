//! Signal handling. SIGTERM or SIGINT starts a graceful shutdown, and a second one exits
//! immediately. SIGHUP reloads the settings.
//!
//! Other signals that would silently terminate the process are logged and ignored.

use std::io::IsTerminal;
use std::process::exit;
use std::sync::Arc;
use std::thread;
use std::time::{Duration, Instant};

use kreisnetz_api::failure::{ErrorCode, Failure};
use tokio::signal::unix::{Signal, SignalKind, signal};
use tokio::sync::Notify;
use tokio_util::sync::CancellationToken;

/// Signals within this window count as one: a terminal signals the entire process group, and `sudo`
/// may forward a duplicate.
const ONE_WISH: Duration = Duration::from_secs(1);
/// Time limit for a graceful shutdown.
const END_MAX: Duration = Duration::from_secs(30);

/// The installed signal handlers.
pub(super) struct Signals {
    terminate: Signal,
    interrupt: Signal,
    hang_up: Signal,
    meaningless: [Signal; 3],
    had_terminal: bool,
}

impl Signals {
    /// Installs the handlers, replacing the default actions. Must be called inside a tokio runtime.
    ///
    /// # Errors
    ///
    /// Returns `internal` if a handler cannot be installed.
    pub(super) fn catch() -> Result<Self, Failure> {
        let caught = |kind| {
            signal(kind).map_err(|error| Failure::internal(format!("catching signals: {error}")))
        };
        Ok(Self {
            terminate: caught(SignalKind::terminate())?,
            interrupt: caught(SignalKind::interrupt())?,
            hang_up: caught(SignalKind::hangup())?,
            meaningless: [
                caught(SignalKind::user_defined1())?,
                caught(SignalKind::user_defined2())?,
                caught(SignalKind::alarm())?,
            ],
            had_terminal: has_terminal(),
        })
    }

    /// Handles signals until the process exits.
    pub(super) async fn obey(mut self, stop: CancellationToken, reload: Arc<Notify>) {
        let mut first: Option<Instant> = None;
        let [user_1, user_2, alarm] = &mut self.meaningless;
        loop {
            let (name, slug) = tokio::select! {
                _ = self.terminate.recv() => ("SIGTERM", ErrorCode::Terminated),
                _ = self.interrupt.recv() => ("SIGINT", ErrorCode::Interrupted),
                _ = async { tokio::select! { _ = user_1.recv() => {}, _ = user_2.recv() => {}, _ = alarm.recv() => {} } } => {
                    tracing::warn!(event = "signal_ignored", "SIGUSR1, SIGUSR2 and SIGALRM mean nothing to the node; SIGTERM ends it");
                    continue;
                }
                _ = self.hang_up.recv() => {
                    if !self.had_terminal || has_terminal() {
                        reload.notify_one();
                        continue;
                    }
                    // The terminal was closed, so the user expects the node to exit.
                    ("SIGHUP", ErrorCode::Terminated)
                }
            };
            match first {
                None => {
                    tracing::info!(event = "stopping", signal = name, "the node stops");
                    first = Some(Instant::now());
                    stop.cancel();
                }
                Some(first) if first.elapsed() < ONE_WISH => {}
                Some(_) => {
                    tracing::warn!(
                        event = "stopped_at_once",
                        signal = name,
                        "the node ends at once; nothing that was acknowledged is lost"
                    );
                    exit(slug.exit().into());
                }
            }
        }
    }
}

/// Forces the process to exit if shutdown takes too long.
pub(super) async fn limit_end(stop: CancellationToken) {
    stop.cancelled().await;
    // Use an OS thread, since the runtime itself may be stuck.
    thread::spawn(|| {
        thread::sleep(END_MAX);
        tracing::error!(
            event = "stopped_at_once",
            "the node did not end in time; nothing that was acknowledged is lost"
        );
        exit(ErrorCode::Internal.exit().into());
    });
}

fn has_terminal() -> bool {
    std::io::stderr().is_terminal() || std::io::stdin().is_terminal()
}
