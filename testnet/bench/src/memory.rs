//! Samples the memory usage of processes. Excludes file-backed pages, which the kernel can evict.

use std::collections::BTreeMap;
use std::process::{Command, Stdio};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread::JoinHandle;
use std::time::{Duration, Instant};

use anyhow::{Context, anyhow, ensure};

/// Sampling interval. The first samples come sooner, because many commands end within it.
const LOOK_EVERY: Duration = Duration::from_millis(10);

/// Tracks the peak memory usage of each process.
pub(crate) struct Watch {
    end: Arc<AtomicBool>,
    thread: JoinHandle<BTreeMap<u32, u64>>,
}

impl Watch {
    pub(crate) fn begin(processes: &[u32]) -> Self {
        let end = Arc::new(AtomicBool::new(false));
        let processes = processes.to_vec();
        let ended = Arc::clone(&end);
        let thread = std::thread::spawn(move || {
            let mut most = BTreeMap::new();
            let mut pause = Duration::from_millis(1);
            while !ended.load(Ordering::Relaxed) {
                for process in &processes {
                    if let Ok(bytes) = resident(*process) {
                        let known = most.entry(*process).or_insert(bytes);
                        *known = bytes.max(*known);
                    }
                }
                std::thread::sleep(pause);
                pause = LOOK_EVERY.min(pause + Duration::from_millis(1));
            }
            most
        });
        Self { end, thread }
    }

    /// Stops sampling and returns the peak usage in bytes for each PID.
    pub(crate) fn end(self) -> anyhow::Result<BTreeMap<u32, u64>> {
        self.end.store(true, Ordering::Relaxed);
        self.thread.join().map_err(|_| anyhow!("the watch failed"))
    }
}

/// Runs a command to completion. Returns the seconds it took and its peak memory in MiB.
pub(crate) fn timed(mut command: Command) -> anyhow::Result<(f64, f64)> {
    let start = Instant::now();
    let child = command
        .stdout(Stdio::null())
        .stderr(Stdio::piped())
        .spawn()?;
    let watch = Watch::begin(&[child.id()]);
    let output = child.wait_with_output()?;
    let seconds = start.elapsed().as_secs_f64();
    let peak = watch.end()?.into_values().max().unwrap_or_default();
    let errors = String::from_utf8_lossy(&output.stderr);
    ensure!(output.status.success(), "{command:?}: {errors}");
    Ok((seconds, peak as f64 / f64::from(1 << 20)))
}

/// Returns the resident memory of a process in bytes, excluding file-backed pages. This is the sum
/// of `RssAnon` and `RssShmem` in proc_pid_status(5).
pub(crate) fn resident(process: u32) -> anyhow::Result<u64> {
    let text = std::fs::read_to_string(format!("/proc/{process}/status"))
        .context("the memory of a process")?;
    parse(&text).context("no RssAnon among the figures of a process")
}

fn parse(text: &str) -> Option<u64> {
    let of = |name: &str| {
        let kib = text
            .lines()
            .find_map(|line| line.strip_prefix(name))?
            .trim()
            .strip_suffix(" kB")?;
        kib.trim().parse::<u64>().ok().map(|kib| kib * 1024)
    };
    Some(of("RssAnon:")? + of("RssShmem:")?)
}

/// Returns the CPU time of a process, including threads that have exited.
pub(crate) fn cpu(process: u32) -> anyhow::Result<Duration> {
    cpu_at(process, 14)
}

/// Returns the CPU time of the children that this process has waited for.
pub(crate) fn cpu_of_children() -> anyhow::Result<Duration> {
    cpu_at(std::process::id(), 16)
}

/// Adds `field` of proc_pid_stat(5) and the next one, which are in hundredths of a second.
fn cpu_at(process: u32, field: usize) -> anyhow::Result<Duration> {
    let text = std::fs::read_to_string(format!("/proc/{process}/stat"))
        .context("the CPU time of a process")?;
    // Skip the process name, which may contain spaces and parentheses.
    let fields = text
        .rsplit_once(") ")
        .map(|(_, fields)| fields)
        .unwrap_or_default();
    let mut ticks = fields
        .split(' ')
        .skip(field - 3)
        .map(|field| field.parse::<u64>().unwrap_or_default());
    let ticks = ticks.next().unwrap_or_default() + ticks.next().unwrap_or_default();
    Ok(Duration::from_millis(ticks * 10))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn excludes_file_backed_pages() {
        let text = "Name:\tnode\nVmRSS:\t 900 kB\nRssAnon:\t 100 kB\nRssFile:\t 795 kB\nRssShmem:\t 5 kB\n";
        assert_eq!(parse(text), Some(105 * 1024));
    }

    #[test]
    fn reads_own_memory_and_cpu_time() {
        assert!(resident(std::process::id()).is_ok_and(|bytes| bytes > 0));
        assert!(cpu(std::process::id()).is_ok());
    }
}
