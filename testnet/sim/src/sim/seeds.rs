//! Runs many seeds of a scenario on all cores.

use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::mpsc::sync_channel;
use std::thread;

use super::report::Report;
use super::run::{Failed, Setup};

/// Seeds run in parallel only if the simulation has at most this many publishers. Otherwise they
/// run one at a time to save memory.
const PARALLEL_PUBLISHERS_MAX: usize = 2_000;

/// Combined result of all seeds.
#[derive(Debug, Default)]
pub(crate) struct Outcome {
    /// Number of successful runs.
    pub(crate) runs: u64,
    /// Report for the lowest seed.
    pub(crate) first: Option<Report>,
    pub(crate) worst: Worst,
    /// The highest value that each counter in [`Report::figures`] reached in any run.
    pub(crate) highest: BTreeMap<&'static str, u64>,
    /// The lowest seed that failed. After a failure, no further seeds are started.
    pub(crate) failed: Option<Box<Failed>>,
}

/// Worst value of each metric across all runs.
#[derive(Clone, Copy, Debug, Default, PartialEq, serde::Serialize)]
pub(crate) struct Worst {
    pub(crate) converged_s: f64,
    pub(crate) heads_p99_ms: f64,
    pub(crate) entries_p99_ms: f64,
    pub(crate) gossip_kbit: f64,
    pub(crate) lonely_s: f64,
}

enum WorkerMessage {
    /// The run with this seed has made progress.
    Part(u64),
    Ended(Box<Result<Report, Box<Failed>>>),
}

/// Runs the scenario with all seeds. Stops early if `on_progress` returns `false`.
pub(crate) fn run_all(
    setup: &Setup,
    seeds: Range<u64>,
    mut on_progress: impl FnMut(u64) -> bool,
) -> Outcome {
    let next = AtomicU64::new(seeds.start);
    let stop = AtomicBool::new(false);
    let workers = workers(setup, &seeds);
    let (sender, results) = sync_channel(2 * workers);

    thread::scope(|scope| {
        for _ in 0..workers {
            let sender = sender.clone();
            scope.spawn(|| {
                let sender = sender;
                while let Some(seed) = take(&next, &seeds, &stop) {
                    // Ignore send errors: if the receiver is gone, the command is exiting.
                    let result = setup.run(seed, || drop(sender.send(WorkerMessage::Part(seed))));
                    stop.fetch_or(result.is_err(), Ordering::SeqCst);
                    if sender.send(WorkerMessage::Ended(Box::new(result))).is_err() {
                        return;
                    }
                }
            });
        }
        drop(sender);

        let mut outcome = Outcome::default();
        for message in results {
            match message {
                WorkerMessage::Ended(result) => outcome.add(*result),
                WorkerMessage::Part(seed) if on_progress(seed) => {}
                WorkerMessage::Part(_) => stop.store(true, Ordering::SeqCst),
            }
        }
        outcome
    })
}

fn workers(setup: &Setup, seeds: &Range<u64>) -> usize {
    let cores = thread::available_parallelism().map_or(1, std::num::NonZeroUsize::get);
    let most = if setup.scenario.publishers > PARALLEL_PUBLISHERS_MAX {
        1
    } else {
        cores
    };
    most.min(usize::try_from(seeds.end - seeds.start).unwrap_or(most))
        .max(1)
}

fn take(next: &AtomicU64, seeds: &Range<u64>, stop: &AtomicBool) -> Option<u64> {
    if stop.load(Ordering::SeqCst) {
        return None;
    }
    Some(next.fetch_add(1, Ordering::SeqCst)).filter(|seed| seeds.contains(seed))
}

impl Outcome {
    fn add(&mut self, result: Result<Report, Box<Failed>>) {
        match result {
            Ok(report) => {
                self.runs += 1;
                self.worst.add(&report);
                for (name, value) in &report.figures {
                    let highest = self.highest.entry(name).or_default();
                    *highest = (*highest).max(*value);
                }

                if self
                    .first
                    .as_ref()
                    .is_none_or(|first| report.seed < first.seed)
                {
                    self.first = Some(report);
                }
            }
            Err(failed) => {
                if self
                    .failed
                    .as_ref()
                    .is_none_or(|known| failed.seed < known.seed)
                {
                    self.failed = Some(failed);
                }
            }
        }
    }
}

impl Worst {
    fn add(&mut self, report: &Report) {
        self.converged_s = self.converged_s.max(report.converged_s.unwrap_or_default());
        self.heads_p99_ms = self.heads_p99_ms.max(report.heads.p99_ms);
        self.entries_p99_ms = self.entries_p99_ms.max(report.entries.p99_ms);
        self.gossip_kbit = self.gossip_kbit.max(report.gossip_kbit);
        self.lonely_s = self.lonely_s.max(report.lonely_s);
    }
}
