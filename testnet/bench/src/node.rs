//! Runs a kreisnetz node as a child process with its own home.

use std::path::PathBuf;
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

use anyhow::{Context, bail, ensure};
use kreisnetz_testkit::process::{Running, free_port, log_to};
use serde_json::Value;

use crate::catalogs::Sizes;
use crate::program::PROGRAM;

/// Timeout for `poll_until`.
const PATIENCE: Duration = Duration::from_secs(300);
/// Polling interval for `poll_until`.
const ASK_EVERY: Duration = Duration::from_millis(100);

/// A node process and its home. The process is killed on drop.
pub(crate) struct Node {
    pub(crate) home: PathBuf,
    pub(crate) port: u16,
    process: Option<Running>,
    /// Length of the log when the process was started.
    log_start: usize,
}

impl Node {
    /// Creates a node for `home` with a free port. Does not start it.
    pub(crate) fn at(home: PathBuf) -> Self {
        Self {
            home,
            port: free_port(),
            process: None,
            log_start: 0,
        }
    }

    /// Builds a CLI command for this node's home.
    pub(crate) fn command(&self, arguments: &[&str]) -> Command {
        let mut command = PROGRAM.command();
        command
            .arg("--home")
            .arg(&self.home)
            .args(arguments)
            .stdin(Stdio::null());
        command
    }

    /// Spawns the node process.
    pub(crate) fn start(&mut self) -> anyhow::Result<()> {
        self.start_as(self.command(&["run"]))
    }

    /// Spawns `command`, which runs this node.
    pub(crate) fn start_as(&mut self, mut command: Command) -> anyhow::Result<()> {
        log_to(&mut command, &self.log())?;
        self.log_start = std::fs::read(self.log())?.len();
        self.process = Some(Running(command.spawn()?));
        Ok(())
    }

    fn log(&self) -> PathBuf {
        self.home.join("node.log")
    }

    /// Waits until the running process has logged `event`, and returns that line.
    pub(crate) fn wait_logged(&self, event: &str) -> anyhow::Result<String> {
        let end = Instant::now() + PATIENCE;
        loop {
            let log = std::fs::read_to_string(self.log())?;
            let mut lines = log[self.log_start..].split_inclusive('\n');
            if let Some(line) = lines.find(|line| line.contains(event) && line.ends_with('\n')) {
                return Ok(line.to_owned());
            }
            ensure!(Instant::now() < end, "the node has not logged {event}");
            std::thread::sleep(ASK_EVERY);
        }
    }

    /// Kills the node process.
    pub(crate) fn stop(&mut self) {
        self.process = None;
    }

    pub(crate) fn id(&self) -> anyhow::Result<u32> {
        self.process
            .as_ref()
            .map(|process| process.id())
            .context("the node does not run")
    }

    /// Runs a CLI command and returns the `data` field of its JSON output.
    pub(crate) fn call(&self, arguments: &[&str]) -> anyhow::Result<Value> {
        answer(self.command(arguments))
    }

    /// Waits until the running node has indexed the catalogs of the other counties.
    pub(crate) fn wait_indexed(&self, sizes: &Sizes) -> anyhow::Result<()> {
        // Otherwise `search` would open the store directly and lock the node out.
        self.poll_until(&["status"], |data| {
            matches!(data["state"].as_str(), Some("ready" | "degraded"))
        })?;
        let numbers = sizes.iter().skip(1).flat_map(|(_, size)| 0..size);
        let assets = numbers.filter(|number| sizes.is_asset(*number)).count();
        self.poll_until(&["search", "--kind", "asset"], |data| {
            data["total"] == assets
        })?;

        // Only a search for words waits for the index. It warns if it has waited in vain.
        let end = Instant::now() + PATIENCE;
        loop {
            let output = self.command(&["search", "Kreis", "--json"]).output()?;
            if !String::from_utf8_lossy(&output.stdout).contains("index_rebuilding") {
                return Ok(());
            }
            ensure!(Instant::now() < end, "the index is not complete");
        }
    }

    /// Repeats a CLI command until its output satisfies `holds`.
    pub(crate) fn poll_until(
        &self,
        arguments: &[&str],
        holds: impl Fn(&Value) -> bool,
    ) -> anyhow::Result<()> {
        let end = Instant::now() + PATIENCE;
        while !self.call(arguments).is_ok_and(|data| holds(&data)) {
            ensure!(
                Instant::now() < end,
                "waited in vain for `{}`, see {}",
                arguments.join(" "),
                self.log().display()
            );
            std::thread::sleep(ASK_EVERY);
        }
        Ok(())
    }
}

/// Runs `command` with `--json` and returns the `data` field of its output.
pub(crate) fn answer(mut command: Command) -> anyhow::Result<Value> {
    let output = command
        .arg("--json")
        .output()
        .context("a command of the node")?;
    let told: Value = serde_json::from_slice(&output.stdout)
        .with_context(|| String::from_utf8_lossy(&output.stderr).into_owned())?;
    // Ignore the exit code, because `status` exits with 1 if there are warnings.
    match told.get("data") {
        Some(data) => Ok(data.clone()),
        None => bail!("{told}"),
    }
}
