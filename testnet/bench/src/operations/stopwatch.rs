//! Times commands from the start of their process to its exit, and requests until their last byte.

use std::io::{Read, Write};
use std::process::{Command, Stdio};
use std::time::Instant;

use anyhow::ensure;
use serde::Serialize;

use crate::blobs::content;
use crate::memory::{self, Watch};
use crate::node::Node;
use crate::statistics::median;

/// The exit code of a command that has done its work, and has a warning.
const DEGRADED: i32 = 3;
/// Enough for two nodes that each store the largest file.
const MUCH_BYTES: u64 = 2 << 30;
/// How often an operation runs in one scene if it changes nothing.
const READS: u8 = 3;

/// What an operation costs the command and the node together.
#[derive(Clone, Copy, Debug, Serialize)]
pub(super) struct Sample {
    pub(super) seconds: f64,
    pub(super) cpu_seconds: f64,
    pub(super) mib: f64,
}

impl Sample {
    /// Returns the median of each figure, or `None` if there are no `samples`.
    pub(super) fn median(samples: &[Self]) -> Option<Self> {
        let of = |figure: fn(&Self) -> f64| median(samples.iter().map(figure));
        (!samples.is_empty()).then(|| Self {
            seconds: of(|sample| sample.seconds),
            cpu_seconds: of(|sample| sample.cpu_seconds),
            mib: of(|sample| sample.mib),
        })
    }
}

pub(super) struct Lap {
    pub(super) operation: String,
    /// `None` if the operation has failed.
    pub(super) sample: Option<Sample>,
    pub(super) baseline: Option<(String, f64)>,
}

pub(super) struct Stopwatch {
    skipped: Vec<String>,
    pub(super) laps: Vec<Lap>,
}

impl Stopwatch {
    pub(super) const fn new(skipped: Vec<String>) -> Self {
        Self {
            skipped,
            laps: Vec::new(),
        }
    }

    pub(super) fn skips(&self, name: &str) -> bool {
        self.skipped.iter().any(|text| name.contains(text))
    }

    /// Times a command that changes nothing.
    pub(super) fn read(&mut self, name: &str, node: &Node, words: &[&str]) {
        self.lap(name, node, READS, || run(node.command(words)));
    }

    /// Times a command once.
    pub(super) fn write(&mut self, name: &str, node: &Node, words: &[&str]) {
        // Some commands call `syncfs`, and must not pay for what others have written.
        rustix::fs::sync();
        self.lap(name, node, 1, || run(node.command(words)));
    }

    /// Like [`Self::write`], for a command that writes up to [`MUCH_BYTES`].
    pub(super) fn write_much(&mut self, name: &str, node: &Node, words: &[&str]) {
        if self.skips(name) {
            return;
        }
        rustix::fs::sync();
        if let Err(error) = content::warm(&node.home, MUCH_BYTES) {
            eprintln!("{name}: {error}");
        }
        self.write(name, node, words);
    }

    /// Times `GET path` on a new connection.
    pub(super) fn get<S: Read + Write>(
        &mut self,
        name: &str,
        node: &Node,
        (host, path): (&str, &str),
        connect: impl Fn() -> std::io::Result<S>,
    ) {
        let request = format!(
            "GET {path} HTTP/1.1\r\nHost: {host}\r\nAccept-Encoding: gzip\r\nConnection: close\r\n\r\n"
        );
        self.lap(name, node, READS, || {
            let started = Instant::now();
            let mut stream = connect()?;
            stream.write_all(request.as_bytes())?;
            let mut response = Vec::new();
            stream.read_to_end(&mut response)?;
            let seconds = started.elapsed().as_secs_f64();
            let status = String::from_utf8_lossy(&response[..response.len().min(12)]);
            ensure!(status == "HTTP/1.1 200", "{status}");
            Ok((seconds, 0))
        });
    }

    /// Times `work` once. It returns its seconds, and the peak bytes of its process if it has one.
    pub(super) fn once(
        &mut self,
        name: &str,
        node: &Node,
        work: impl FnMut() -> anyhow::Result<(f64, u64)>,
    ) {
        self.lap(name, node, 1, work);
    }

    /// Times other programs that do the work of the operation `of`.
    pub(super) fn baseline(
        &mut self,
        of: &str,
        name: &str,
        commands: impl IntoIterator<Item = Command>,
    ) -> anyhow::Result<()> {
        let mut seconds = 0.0;
        for command in commands {
            seconds += memory::timed(command)?.0;
        }
        if let Some(lap) = self.laps.iter_mut().rfind(|lap| lap.operation == of) {
            lap.baseline = Some((name.to_owned(), seconds));
        }
        Ok(())
    }

    fn lap(
        &mut self,
        name: &str,
        node: &Node,
        runs: u8,
        mut work: impl FnMut() -> anyhow::Result<(f64, u64)>,
    ) {
        if self.skips(name) {
            return;
        }
        let samples = (0..runs).map(|_| sample(node.id().ok(), &mut work));
        let sample = match samples.collect::<anyhow::Result<Vec<_>>>() {
            Ok(samples) => Sample::median(&samples),
            Err(error) => {
                eprintln!("{name}: {error:#}");
                None
            }
        };
        self.laps.push(Lap {
            operation: name.to_owned(),
            sample,
            baseline: None,
        });
    }
}

fn sample(
    node: Option<u32>,
    work: impl FnOnce() -> anyhow::Result<(f64, u64)>,
) -> anyhow::Result<Sample> {
    let cpu = || {
        let of_node = node.map(memory::cpu).transpose()?.unwrap_or_default();
        anyhow::Ok(of_node + memory::cpu_of_children()?)
    };
    let before = cpu()?;
    let watch = Watch::begin(node.as_slice());
    let done = work();
    let of_node: u64 = watch.end()?.into_values().sum();
    let (seconds, of_command) = done?;
    Ok(Sample {
        seconds,
        cpu_seconds: (cpu()? - before).as_secs_f64(),
        mib: (of_node + of_command) as f64 / f64::from(1 << 20),
    })
}

/// Runs a command with its output in a pipe. Returns its seconds and its peak bytes.
fn run(mut command: Command) -> anyhow::Result<(f64, u64)> {
    let started = Instant::now();
    let child = command.stdout(Stdio::piped()).stderr(Stdio::piped());
    let child = child.spawn()?;
    let watch = Watch::begin(&[child.id()]);
    let output = child.wait_with_output()?;
    let seconds = started.elapsed().as_secs_f64();
    let peak = watch.end()?.into_values().sum();
    ensure!(
        matches!(output.status.code(), Some(0 | DEGRADED)),
        "{}: {}",
        output.status,
        String::from_utf8_lossy(&output.stderr)
    );
    Ok((seconds, peak))
}
