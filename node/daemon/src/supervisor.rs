//! Supervises the node's tasks. A task that exits unexpectedly is either restarted or terminates
//! the process.
//!
//! Also tracks failed parts for the status report.

use std::collections::BTreeSet;
use std::panic::{PanicHookInfo, set_hook};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::thread;
use std::time::Duration;

use kreisnetz_api::failure::Failure;
use kreisnetz_api::health::Component;
use tokio::task::JoinError;
use tokio::time::{sleep, timeout};
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;

/// Initial restart delay. Doubles with each consecutive failure.
const RESTART_MIN: Duration = Duration::from_millis(250);
const RESTART_MAX: Duration = Duration::from_secs(5 * 60);
/// How long a restarted task must run before it counts as healthy.
const STEADY_AFTER: Duration = Duration::from_secs(if cfg!(test) { 2 } else { 60 });
/// Grace period for in-flight work during shutdown.
const SHUTDOWN_GRACE: Duration = Duration::from_secs(10);

/// Starts tasks and records which have failed. Clones share the record.
#[derive(Clone, Debug)]
pub(crate) struct Supervisor {
    stop: CancellationToken,
    tasks: TaskTracker,
    state: Arc<Mutex<State>>,
}

#[derive(Debug, Default)]
struct State {
    failed: BTreeSet<Component>,
    /// The first fatal failure, if any.
    fatal: Option<Failure>,
}

impl Supervisor {
    pub(crate) fn new(stop: CancellationToken) -> Self {
        Self {
            stop,
            tasks: TaskTracker::new(),
            state: Arc::default(),
        }
    }

    /// Runs a task until shutdown, restarting it if it exits or panics.
    pub(crate) fn spawn_restartable<C, F>(
        &self,
        part: Component,
        context: &C,
        start: impl Fn(C, CancellationToken) -> F + Send + 'static,
    ) where
        C: Clone + Send + 'static,
        F: Future<Output = ()> + Send + 'static,
    {
        let supervisor = self.clone();
        let context = context.clone();
        self.tasks.spawn(async move {
            let mut backoff = RESTART_MIN;
            let mut has_failed = false;
            loop {
                let mut task = tokio::spawn(start(context.clone(), supervisor.stop.clone()));
                let result = match timeout(STEADY_AFTER, &mut task).await {
                    Ok(result) => result,
                    Err(_) => {
                        // The task has run long enough to count as healthy.
                        if has_failed {
                            supervisor.set_health(part, true);
                        }
                        backoff = RESTART_MIN;
                        task.await
                    }
                };
                if supervisor.stop.is_cancelled() {
                    return;
                }

                supervisor.report_failure(part, result, backoff);
                has_failed = true;

                tokio::select! {
                    () = supervisor.stop.cancelled() => return,
                    () = sleep(backoff) => {}
                }
                backoff = (backoff * 2).min(RESTART_MAX);
            }
        });
    }

    /// Logs the exit of a task that will restart after `backoff`, and marks its part as failed.
    fn report_failure(&self, part: Component, result: Result<(), JoinError>, backoff: Duration) {
        let why = exit_reason(result);
        let part_name = part.as_str();
        tracing::error!(
            event = "part_failed",
            part = part_name,
            why,
            restart_ms = backoff.as_millis(),
            "a part of the node failed"
        );
        self.set_health(part, false);
    }

    /// Runs a task that cannot be restarted. If it exits, the node shuts down.
    pub(crate) fn spawn_critical(
        &self,
        name: &'static str,
        task: impl Future<Output = ()> + Send + 'static,
    ) {
        let supervisor = self.clone();
        self.tasks.spawn(async move {
            let result = tokio::spawn(task).await;
            if !supervisor.stop.is_cancelled() {
                let why = exit_reason(result);
                tracing::error!(
                    event = "part_failed",
                    part = name,
                    why,
                    "critical task exited; shutting down"
                );
                supervisor
                    .lock()
                    .fatal
                    .get_or_insert(Failure::internal(format!("{name}: {why}")));
                supervisor.stop.cancel();
            }
        });
    }

    /// Spawns a task that is cancelled when the node stops. If the task exits earlier, the node
    /// shuts down.
    pub(crate) fn spawn_until_stop(
        &self,
        name: &'static str,
        task: impl Future<Output = ()> + Send + 'static,
    ) {
        let stop = self.stop.clone();
        self.spawn_critical(name, async move {
            stop.run_until_cancelled(task).await;
        });
    }

    pub(crate) fn stop_token(&self) -> CancellationToken {
        self.stop.clone()
    }

    /// Waits until shutdown is requested.
    pub(crate) async fn stopping(&self) {
        self.stop.cancelled().await;
    }

    /// Marks a part as working or failed.
    pub(crate) fn set_health(&self, part: Component, is_healthy: bool) {
        let mut state = self.lock();
        if is_healthy {
            state.failed.remove(&part);
        } else {
            state.failed.insert(part);
        }
    }

    pub(crate) fn failed(&self) -> Vec<Component> {
        self.lock().failed.iter().copied().collect()
    }

    /// Waits for shutdown and for all tasks to finish. Returns the failure that caused the
    /// shutdown, or `None` if it was requested.
    pub(crate) async fn join(&self) -> Option<Failure> {
        self.tasks.close();
        self.stop.cancelled().await;
        if timeout(SHUTDOWN_GRACE, self.tasks.wait()).await.is_err() {
            tracing::warn!(
                event = "cut_off",
                tasks = self.tasks.len(),
                "aborting tasks that did not finish in time"
            );
        }
        self.lock().fatal.take()
    }

    /// Locks the state, ignoring poisoning. Every update is a single step, so a panic cannot leave
    /// the state inconsistent.
    fn lock(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

fn exit_reason(result: Result<(), JoinError>) -> String {
    result.map_or_else(
        |error| error.to_string(),
        |()| "exited unexpectedly".to_owned(),
    )
}

/// Installs a panic hook that logs panics at error level, in the configured log format.
pub(crate) fn log_panics() {
    set_hook(Box::new(|panic: &PanicHookInfo<'_>| {
        let thread = thread::current();
        let place = panic.location().map(ToString::to_string);
        let what = panic.payload_as_str().unwrap_or_default();
        tracing::error!(
            event = "panic",
            thread = thread.name(),
            place,
            what,
            "unexpected panic"
        );
    }));
}

#[cfg(test)]
mod tests {
    use std::sync::atomic::{AtomicUsize, Ordering};

    use super::*;

    #[tokio::test]
    async fn reports_and_restarts_panicked_task() {
        let supervisor = Supervisor::new(CancellationToken::new());
        let starts = Arc::new(AtomicUsize::new(0));
        supervisor.spawn_restartable(Component::Files, &starts, |starts, stop| async move {
            assert!(
                starts.fetch_add(1, Ordering::Relaxed) > 1,
                "the first two fail"
            );
            stop.cancelled().await;
        });
        while starts.load(Ordering::Relaxed) < 3 {
            sleep(Duration::from_millis(1)).await;
        }
        assert_eq!(supervisor.failed(), [Component::Files]);
        while !supervisor.failed().is_empty() {
            sleep(Duration::from_millis(1)).await;
        }
        assert_eq!(starts.load(Ordering::Relaxed), 3);
        supervisor.stop.cancel();
        assert_eq!(supervisor.join().await, None);
    }

    #[tokio::test]
    async fn failure_of_a_critical_task_is_fatal() {
        let supervisor = Supervisor::new(CancellationToken::new());
        supervisor.spawn_critical("network", async { panic!("on purpose") });
        assert!(supervisor.join().await.is_some());
    }
}
