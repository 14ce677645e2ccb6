//! Feeds systemd's watchdog while every part of the node makes progress.
//!
//! Each part is asked something trivial. It makes progress if it answers, or if its threads run
//! while the question waits its turn. A deadlock or a disk that hangs does neither.

use std::io;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use futures::future::join_all;
use kreisnetz_net::handle::NetworkHandle;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::UnixStream;
use tokio::time::{sleep, timeout};
use tokio_util::task::AbortOnDropHandle;

use super::notify::Notifier;
use super::service::Node;
use crate::index::IndexView;
use crate::storage::StorageHandle;
use crate::system::threads::run_time;

/// Rounds of questions within the watchdog's time limit.
const ROUNDS: u32 = 6;
/// A part that runs for so many time limits without answering is taken to be in an endless loop.
const BUSY_LIMITS_MAX: u32 = 30;

/// Finds out whether one part makes progress.
pub(super) struct Probe {
    part: &'static str,
    /// What the names of the threads begin with that work for this part.
    threads: &'static [&'static str],
    ask: Box<dyn Fn() -> AbortOnDropHandle<()> + Send>,
    /// The unanswered question and when it was asked. It keeps its place in the part's queue.
    pending: Option<(AbortOnDropHandle<()>, Instant)>,
}

/// Returns the probes of all parts. An error is an answer too: parts that end are noticed elsewhere.
pub(super) fn probes(
    net: NetworkHandle,
    storage: StorageHandle,
    index: IndexView,
    node: Node,
    control_socket: PathBuf,
) -> Vec<Probe> {
    vec![
        Probe::new("network", &[], net, |net| async move {
            let _ = net.status().await;
        }),
        Probe::new("storage", &["storage"], storage, |storage| async move {
            let _ = storage.count_for_today().await;
        }),
        Probe::new(
            "index",
            &["index", "thrd-tantivy"],
            index,
            |index| async move {
                index.ping().await;
            },
        ),
        Probe::new("queries", &["tokio"], node, |node| async move {
            let _ = node.read(|_| Ok(())).await;
        }),
        Probe::new("control", &[], control_socket, |socket| async move {
            let _ = ask_version(&socket).await;
        }),
    ]
}

/// Feeds a watchdog with the time limit `limit`. Never returns.
pub(super) async fn feed(notifier: Notifier, limit: Duration, mut probes: Vec<Probe>) {
    loop {
        let round = sleep(limit / ROUNDS);
        join_all(probes.iter_mut().map(|probe| probe.progress(limit))).await;
        notifier.alive();
        round.await;
    }
}

impl Probe {
    fn new<P: Clone + Send + 'static, F: Future<Output = ()> + Send + 'static>(
        part: &'static str,
        threads: &'static [&'static str],
        handle: P,
        ask: fn(P) -> F,
    ) -> Self {
        Self {
            part,
            threads,
            ask: Box::new(move || AbortOnDropHandle::new(tokio::spawn(ask(handle.clone())))),
            pending: None,
        }
    }

    /// Waits until the part has made progress. Logs a stuck part before systemd kills the node.
    async fn progress(&mut self, limit: Duration) {
        let (answer, asked) = self
            .pending
            .get_or_insert_with(|| ((self.ask)(), Instant::now()));
        let (began, mut before, mut is_logged) = (Instant::now(), None, false);
        while timeout(limit / ROUNDS / 2, &mut *answer).await.is_err() {
            let now = run_time(self.threads);
            let has_run = before.replace(now).is_some_and(|before| before != now);
            if has_run && asked.elapsed() < limit.saturating_mul(BUSY_LIMITS_MAX) {
                return;
            }
            if !is_logged && began.elapsed() >= limit / 2 {
                is_logged = true;
                tracing::error!(
                    event = "part_stuck",
                    part = self.part,
                    "a part of the node makes no progress; systemd restarts the node if this lasts"
                );
            }
        }
        self.pending = None;
    }
}

async fn ask_version(socket: &Path) -> io::Result<()> {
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
    async fn a_part_that_runs_without_ever_answering_is_given_up_in_the_end() {
        let limit = Duration::from_millis(10);
        // Every thread counts, so the one of this test keeps the part busy.
        let mut probe = Probe::new("storage", &[""], (), |()| std::future::pending());
        let _ = timeout(limit, probe.progress(limit)).await;
        sleep(limit * BUSY_LIMITS_MAX).await;
        assert!(timeout(limit * 20, probe.progress(limit)).await.is_err());
    }
}
