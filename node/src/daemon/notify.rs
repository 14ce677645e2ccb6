//! Tells systemd how the node is (sd_notify(3)). Without `NOTIFY_SOCKET` nothing is sent.

use std::collections::BTreeMap;
use std::os::linux::net::SocketAddrExt;
use std::os::unix::net::{SocketAddr, UnixDatagram};
use std::sync::Arc;
use std::sync::mpsc::{self, RecvTimeoutError};
use std::time::Duration;
use std::{io, process, thread};

use kreisnetz_api::terminal;
use rustix::time::{ClockId, clock_gettime};

use crate::system::threads::main_run_time;

/// How long a message waits for room in systemd's queue.
const SEND_WITHIN: Duration = Duration::from_secs(5);
/// Time between two requests for more time to start.
const EXTEND_EVERY: Duration = Duration::from_secs(1);
/// How long a start may make no progress.
const EXTEND_BY: Duration = Duration::from_secs(90);
/// Characters of the status line at most; systemd drops messages of more than 4096 bytes.
const STATUS_CHARS_MAX: usize = 500;

/// The connection to systemd. Clones share it.
#[derive(Clone, Debug)]
pub(super) struct Notifier {
    socket: Option<Arc<(UnixDatagram, SocketAddr)>>,
    watchdog: Option<Duration>,
}

/// Extends the time limit of the start until it is dropped.
pub(super) struct Starting {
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

    /// Returns how long systemd waits for [`Self::alive`] before it kills the node, if it does.
    pub(super) const fn watchdog(&self) -> Option<Duration> {
        self.watchdog
    }

    /// Asks for more time whenever the main thread has worked: repairing a large store can take
    /// minutes, but a start that hangs should time out.
    pub(super) fn starting(&self) -> Starting {
        let (sender, started) = mpsc::channel();
        let notifier = self.clone();
        let extend = move || {
            let mut before = None;
            while started.recv_timeout(EXTEND_EVERY) == Err(RecvTimeoutError::Timeout) {
                let now = main_run_time();
                if now.is_none() || now != before {
                    notifier.send(&format!("EXTEND_TIMEOUT_USEC={}", EXTEND_BY.as_micros()));
                }
                before = now;
            }
        };
        if self.is_connected() {
            let _ = thread::Builder::new().spawn(extend).inspect_err(warn);
        }
        Starting {
            _until_dropped: sender,
        }
    }

    /// Ends a start or a reload.
    pub(super) fn ready(&self) {
        self.send("READY=1");
    }

    pub(super) fn reloading(&self) {
        let now = Duration::try_from(clock_gettime(ClockId::Monotonic)).unwrap_or_default();
        self.send(&format!("RELOADING=1\nMONOTONIC_USEC={}", now.as_micros()));
    }

    /// Also clears the status line, which systemd would go on showing for the stopped node.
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
    socket.set_write_timeout(Some(SEND_WITHIN))?;
    Ok((socket, address))
}

fn warn(error: &io::Error) {
    tracing::warn!(event = "notify_failed", %error, "systemd cannot be told how the node is");
}
