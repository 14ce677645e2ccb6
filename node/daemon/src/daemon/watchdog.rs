//! Checks that every part of the node makes progress, for systemd and for waiting commands.
//!
//! Each part is sent a trivial request. A part counts as making progress if it responds, or if its
//! threads use CPU time while the request is queued. A part shows no such progress if it is
//! deadlocked or blocked on a hung disk.

use std::io;
use std::path::Path;
use std::time::{Duration, Instant};

use futures::future::join_all;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::UnixStream;
use tokio::time::{sleep, timeout};
use tokio_util::task::AbortOnDropHandle;

use super::notify::Notifier;
use crate::service::Node;
use kreisnetz_home::threads::cpu_time;

/// Number of probe rounds per watchdog timeout.
const ROUNDS: u32 = 6;
/// The watchdog timeout if systemd sets none. Equals `WatchdogSec` in the packaged unit.
const DEFAULT_LIMIT: Duration = Duration::from_secs(60);
/// Maximum time between two readings of a part's CPU time. A busy part passes after two readings,
/// which must be well before a waiting command gives up.
const SAMPLE_INTERVAL_MAX: Duration = Duration::from_secs(1);
/// Number of watchdog timeouts after which an unresponsive component counts as stuck even though it
/// is still using CPU.
const BUSY_TIMEOUTS_MAX: u32 = 30;

/// Checks whether one component of the node is making progress.
struct Probe {
    part: &'static str,
    /// Name prefixes of the threads that run the component.
    threads: &'static [&'static str],
    request: Box<dyn Fn() -> AbortOnDropHandle<()> + Send>,
    /// The unanswered request to the component, and the time at which it was sent.
    pending: Option<(AbortOnDropHandle<()>, Instant)>,
}

/// Returns a liveness probe for each component of the node. A probe passes on any response, even an
/// error.
fn probes(node: &Node) -> Vec<Probe> {
    let net = node.net.clone();
    let storage = node.storage.clone();
    let index = node.store_view.index();
    let control_socket = node.settings.control_socket();

    vec![
        Probe::new("network", &[], net, |net| async move {
            let _ = net.status().await;
        }),
        Probe::new("storage", &["storage"], storage, |storage| async move {
            let _ = storage.run_daily_tasks().await;
        }),
        Probe::new(
            "index",
            &["index", "thrd-tantivy"],
            index,
            |index| async move {
                index.ping().await;
            },
        ),
        Probe::new("queries", &["tokio"], node.clone(), |node| async move {
            let _ = node.read(|_| Ok(())).await;
        }),
        Probe::new("control", &[], control_socket, |socket| async move {
            let _ = request_version(&socket).await;
        }),
    ]
}

/// Probes the node on request, and reports each round that all parts pass.
///
/// If systemd watches the node, the rounds also run periodically and feed its watchdog.
pub(super) async fn run(node: Node, notifier: Option<Notifier>) {
    let systemd = notifier.filter(|notifier| notifier.watchdog().is_some());
    let limit = systemd
        .as_ref()
        .and_then(Notifier::watchdog)
        .unwrap_or(DEFAULT_LIMIT);
    let mut probes = probes(&node);

    let mut next_round = sleep(Duration::ZERO);
    loop {
        tokio::select! {
            () = next_round, if systemd.is_some() => {}
            () = node.check_requested.notified() => {}
        }
        next_round = sleep(limit / ROUNDS);

        join_all(
            probes
                .iter_mut()
                .map(|probe| probe.wait_for_progress(limit)),
        )
        .await;
        node.check_passed.send_replace(());
        if let Some(systemd) = &systemd {
            systemd.alive();
        }
    }
}

impl Probe {
    fn new<P: Clone + Send + 'static, F: Future<Output = ()> + Send + 'static>(
        part: &'static str,
        threads: &'static [&'static str],
        handle: P,
        request: fn(P) -> F,
    ) -> Self {
        Self {
            part,
            threads,
            request: Box::new(move || {
                AbortOnDropHandle::new(tokio::spawn(request(handle.clone())))
            }),
            pending: None,
        }
    }

    /// Waits until the component responds or uses CPU time. Logs an error if it is stuck.
    async fn wait_for_progress(&mut self, limit: Duration) {
        let (response, sent_at) = self
            .pending
            .get_or_insert_with(|| ((self.request)(), Instant::now()));
        let start = Instant::now();
        let mut before = None;
        let mut is_logged = false;

        let interval = SAMPLE_INTERVAL_MAX.min(limit / ROUNDS / 2);
        while timeout(interval, &mut *response).await.is_err() {
            let now = cpu_time(self.threads);
            let has_run = before.replace(now).is_some_and(|before| before != now);
            if has_run && sent_at.elapsed() < limit.saturating_mul(BUSY_TIMEOUTS_MAX) {
                return;
            }
            if !is_logged && start.elapsed() >= limit / 2 {
                is_logged = true;
                tracing::error!(
                    event = "part_stuck",
                    part = self.part,
                    "a part of the node makes no progress; if this lasts, the node must be restarted"
                );
            }
        }
        self.pending = None;
    }
}

async fn request_version(socket: &Path) -> io::Result<()> {
    let mut stream = UnixStream::connect(socket).await?;
    stream
        .write_all(b"GET /v1/version HTTP/1.0\r\n\r\n")
        .await?;
    stream.read_to_end(&mut Vec::new()).await.map(drop)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn detects_component_stuck_in_a_busy_loop() {
        let limit = Duration::from_millis(10);
        // The empty prefix matches all threads, so the test's own thread makes the part look busy.
        let mut probe = Probe::new("storage", &[""], (), |()| std::future::pending());
        let _ = timeout(limit, probe.wait_for_progress(limit)).await;
        sleep(limit * BUSY_TIMEOUTS_MAX).await;
        assert!(
            timeout(limit * 20, probe.wait_for_progress(limit))
                .await
                .is_err()
        );
    }
}
