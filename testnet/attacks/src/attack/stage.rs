//! Resources shared by all attacks in a run: the node binary and the attackers' runtime.

use std::io;
use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use kreisnetz_testnet::binary;
use kreisnetz_testnet::failure::Failure;
use kreisnetz_testnet::terminal::Terminal;
use tokio::runtime::{Builder, Runtime};
use tokio::task::JoinSet;

pub(crate) struct Stage {
    pub(crate) terminal: Terminal,
    pub(crate) binary: PathBuf,
    /// Duration of each attack.
    pub(crate) length: Duration,
    runtime: Runtime,
}

impl Stage {
    /// Builds the node binary and starts the runtime.
    pub(crate) fn new(terminal: Terminal, seconds: u64) -> Result<Self, Failure> {
        let runtime = Builder::new_multi_thread()
            .worker_threads(2)
            .enable_all()
            .build()
            .map_err(Failure::AttackerSetup)?;
        Ok(Self {
            terminal,
            // The limits on memory apply to the program as it is packaged.
            binary: binary::find_or_build_with(&["jemalloc"])?,
            length: Duration::from_secs(seconds),
            runtime,
        })
    }

    /// Spawns the attackers. Dropping the returned set aborts them.
    pub(crate) fn attack<F>(&self, attackers: impl IntoIterator<Item = F>) -> JoinSet<()>
    where
        F: Future<Output = ()> + Send + 'static,
    {
        let mut loose = JoinSet::new();
        for attacker in attackers {
            loose.spawn_on(attacker, self.runtime.handle());
        }
        loose
    }

    /// Blocks until all `visitors` have finished.
    pub(crate) fn finish(&self, visitors: JoinSet<()>) {
        self.runtime.block_on(visitors.join_all());
    }

    /// Runs a future on the attackers' runtime and blocks until it completes.
    pub(crate) fn wait<T>(&self, doing: impl Future<Output = io::Result<T>>) -> Result<T, Failure> {
        self.runtime.block_on(doing).map_err(Failure::AttackerSetup)
    }
}

/// A counter shared between clones.
#[derive(Clone, Debug, Default)]
pub(crate) struct Count(Arc<AtomicU64>);

impl Count {
    pub(crate) fn add(&self, more: u64) {
        self.0.fetch_add(more, Ordering::Relaxed);
    }

    /// Blocks until the counter reaches `count` or `limit` elapses.
    pub(crate) fn wait_for(&self, count: u64, limit: Duration) {
        let start = std::time::Instant::now();
        while self.get() < count && start.elapsed() < limit {
            std::thread::sleep(Duration::from_millis(20));
        }
    }

    pub(crate) fn get(&self) -> u64 {
        self.0.load(Ordering::Relaxed)
    }
}
