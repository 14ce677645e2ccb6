//! Reports the node's state to systemd (sd_notify(3)). Does nothing if `NOTIFY_SOCKET` is unset.
//!
//! The crate `sd-notify` 0.5 is not used: it cannot reach an abstract socket, and sends without a
//! timeout.

use std::collections::BTreeMap;
use std::os::linux::net::SocketAddrExt;
use std::os::unix::net::{SocketAddr, UnixDatagram};
use std::sync::Arc;
use std::sync::mpsc::{self, RecvTimeoutError};
use std::time::Duration;
use std::{io, process, thread};

use kreisnetz_api::terminal;

use kreisnetz_home::threads::main_cpu_time;

/// Send timeout, in case systemd's queue is full.
const SEND_TIMEOUT: Duration = Duration::from_secs(5);
/// Interval for extending the startup timeout.
const EXTEND_INTERVAL: Duration = Duration::from_secs(1);
/// How far each notification extends systemd's startup timeout. Notifications are sent only while
/// startup makes progress.
const EXTEND_BY: Duration = Duration::from_secs(90);
/// Maximum length of the status line in characters. systemd drops messages over 4096 bytes.
const STATUS_CHARS_MAX: usize = 500;

/// The connection to systemd. Clones share it.
#[derive(Clone, Debug)]
pub(super) struct Notifier {
    socket: Option<Arc<(UnixDatagram, SocketAddr)>>,
    watchdog: Option<Duration>,
}

/// Guard that keeps extending the startup timeout until dropped.
pub(super) struct StartupGuard {
    _until_dropped: mpsc::Sender<()>,
}

impl Notifier {
    pub(super) fn new(variables: &BTreeMap<String, String>) -> Self {
        let socket = variables.get("NOTIFY_SOCKET");
        let socket = socket.and_then(|name| open(name).inspect_err(warn).ok());
        let is_watched = variables
            .get("WATCHDOG_PID")
            .is_none_or(|pid| pid.parse() == Ok(process::id()));
        let watchdog = variables
            .get("WATCHDOG_USEC")
            .and_then(|micros| micros.parse().ok())
            .filter(|micros| *micros > 0 && is_watched && socket.is_some());
        Self {
            socket: socket.map(Arc::new),
            watchdog: watchdog.map(Duration::from_micros),
        }
    }

    pub(super) const fn is_connected(&self) -> bool {
        self.socket.is_some()
    }

    /// Returns systemd's watchdog timeout, if enabled. systemd kills the node unless
    /// [`Self::alive`] is called within this time.
    pub(super) const fn watchdog(&self) -> Option<Duration> {
        self.watchdog
    }

    /// Extends systemd's startup timeout while startup makes progress, until the guard is dropped.
    pub(super) fn starting(&self) -> StartupGuard {
        let (sender, started) = mpsc::channel();
        let notifier = self.clone();
        let extend = move || {
            let mut before = None;
            while started.recv_timeout(EXTEND_INTERVAL) == Err(RecvTimeoutError::Timeout) {
                let now = main_cpu_time();
                if now.is_none() || now != before {
                    notifier.send(&format!("EXTEND_TIMEOUT_USEC={}", EXTEND_BY.as_micros()));
                }
                before = now;
            }
        };

        if self.is_connected() {
            let _ = thread::Builder::new().spawn(extend).inspect_err(warn);
        }
        StartupGuard {
            _until_dropped: sender,
        }
    }

    /// Signals that startup has finished.
    pub(super) fn ready(&self) {
        self.send("READY=1");
    }

    /// Signals shutdown and clears the status line.
    pub(super) fn stopping(&self) {
        self.send("STOPPING=1\nSTATUS=");
    }

    pub(super) fn alive(&self) {
        self.send("WATCHDOG=1");
    }

    /// Sets the line that `systemctl status` shows.
    pub(super) fn status(&self, text: &str) {
        let line: String = terminal::line(text)
            .chars()
            .take(STATUS_CHARS_MAX)
            .collect();
        self.send(&format!("STATUS={line}"));
    }

    fn send(&self, message: &str) {
        if let Some((socket, address)) = self.socket.as_deref() {
            let _ = socket
                .send_to_addr(message.as_bytes(), address)
                .inspect_err(warn);
        }
    }
}

fn open(name: &str) -> io::Result<(UnixDatagram, SocketAddr)> {
    let address = match name.strip_prefix('@') {
        Some(name) => SocketAddr::from_abstract_name(name)?,
        None => SocketAddr::from_pathname(name)?,
    };
    let socket = UnixDatagram::unbound()?;
    socket.set_write_timeout(Some(SEND_TIMEOUT))?;
    Ok((socket, address))
}

fn warn(error: &io::Error) {
    tracing::warn!(event = "notify_failed", %error, "failed to notify systemd");
}
