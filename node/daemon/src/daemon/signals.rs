//! Signal handling. SIGTERM or SIGINT starts a graceful shutdown, and a second one exits
//! immediately. SIGHUP stops the node only if its terminal was closed.
//!
//! Other signals that would silently terminate the process are logged and ignored.

use std::io::IsTerminal;
use std::process::exit;
use std::thread;
use std::time::{Duration, Instant};

use kreisnetz_api::failure::{ErrorCode, Failure};
use tokio::signal::unix::{Signal, SignalKind, signal};
use tokio_util::sync::CancellationToken;

/// Time within which repeated signals count as one. Under `sudo`, a single Ctrl-C can arrive twice.
const DEBOUNCE: Duration = Duration::from_secs(1);
/// Time limit for a graceful shutdown.
const SHUTDOWN_TIMEOUT: Duration = Duration::from_secs(30);

/// Starts handling signals.
///
/// The tasks are not supervised, because signals must also be handled during startup and shutdown.
pub(super) fn spawn(stop: &CancellationToken) -> Result<(), Failure> {
    tokio::spawn(Signals::install()?.run(stop.clone()));
    tokio::spawn(enforce_shutdown_timeout(stop.clone()));
    Ok(())
}

/// The installed signal handlers.
struct Signals {
    terminate: Signal,
    interrupt: Signal,
    hangup: Signal,
    ignored: [Signal; 3],
    had_terminal: bool,
}

impl Signals {
    /// Installs the handlers, replacing the default actions. Must be called inside a tokio runtime.
    fn install() -> Result<Self, Failure> {
        let register = |kind| {
            signal(kind).map_err(|error| {
                Failure::internal(format!("failed to install a signal handler: {error}"))
            })
        };
        Ok(Self {
            terminate: register(SignalKind::terminate())?,
            interrupt: register(SignalKind::interrupt())?,
            hangup: register(SignalKind::hangup())?,
            ignored: [
                register(SignalKind::user_defined1())?,
                register(SignalKind::user_defined2())?,
                register(SignalKind::alarm())?,
            ],
            had_terminal: has_terminal(),
        })
    }

    /// Handles signals until the process exits.
    async fn run(mut self, stop: CancellationToken) {
        let mut first: Option<Instant> = None;
        loop {
            let (name, code) = self.next_stop_signal().await;
            match first {
                None => {
                    tracing::info!(event = "stopping", signal = name, "shutting down");
                    first = Some(Instant::now());
                    stop.cancel();
                }
                Some(first) if first.elapsed() < DEBOUNCE => {}
                Some(_) => {
                    tracing::warn!(
                        event = "stopped_at_once",
                        signal = name,
                        "exiting immediately; acknowledged writes are safe"
                    );
                    exit(code.exit().into());
                }
            }
        }
    }

    /// Handles the other signals until one asks the node to stop. Returns its name and error code.
    async fn next_stop_signal(&mut self) -> (&'static str, ErrorCode) {
        let [user_1, user_2, alarm] = &mut self.ignored;
        loop {
            let ignored = async {
                tokio::select! {
                    _ = user_1.recv() => {}
                    _ = user_2.recv() => {}
                    _ = alarm.recv() => {}
                }
            };
            tokio::select! {
                _ = self.terminate.recv() => return ("SIGTERM", ErrorCode::Terminated),
                _ = self.interrupt.recv() => return ("SIGINT", ErrorCode::Interrupted),
                () = ignored => {
                    tracing::warn!(event = "signal_ignored", "ignoring SIGUSR1, SIGUSR2 or SIGALRM; send SIGTERM to stop the node");
                }
                _ = self.hangup.recv() => {
                    // If the terminal was closed, the user expects the node to exit.
                    if self.had_terminal && !has_terminal() {
                        return ("SIGHUP", ErrorCode::Terminated);
                    }
                    tracing::warn!(event = "signal_ignored", "ignoring SIGHUP; restart the node to apply changed settings");
                }
            }
        }
    }
}

/// Forces the process to exit if shutdown takes too long.
async fn enforce_shutdown_timeout(stop: CancellationToken) {
    stop.cancelled().await;
    // Use an OS thread, since the runtime itself may be stuck.
    thread::spawn(|| {
        thread::sleep(SHUTDOWN_TIMEOUT);
        tracing::error!(
            event = "stopped_at_once",
            "shutdown timed out; acknowledged writes are safe"
        );
        exit(ErrorCode::Internal.exit().into());
    });
}

fn has_terminal() -> bool {
    std::io::stderr().is_terminal() || std::io::stdin().is_terminal()
}
