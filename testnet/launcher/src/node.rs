//! Runs `kreisnetz` commands on a node's home with a timeout and parses their JSON output.
//!
//! The launcher queries a node's state only through this CLI.

use std::ffi::OsStr;
use std::io::{self, Read};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, ExitStatus, Stdio};
use std::thread::{self, JoinHandle};
use std::time::{Duration, Instant};

use serde_json::Value;

use crate::interrupt;
use crate::wait::retry;

/// Initial interval for polling a running command.
const POLL_MIN: Duration = Duration::from_millis(3);
const POLL_MAX: Duration = Duration::from_millis(500);
const BACKOFF_DIVISOR: u32 = 20;
/// Error codes that are worth retrying.
const TRANSIENT_CODES: [&str; 3] = ["node_starting", "no_holder", "files_incomplete"];

/// The folder in each home where the testnet keeps that county's TOML files.
pub const DRAFTS: &str = "drafts";

/// Handle for running CLI commands on one node.
#[derive(Clone, Debug)]
pub struct Node {
    binary: PathBuf,
    home: PathBuf,
    variables: Vec<(&'static str, String)>,
}

/// Exit code and output of a command.
#[derive(Clone, Debug)]
pub struct Output {
    pub(crate) exit: i32,
    pub stdout: String,
    pub(crate) stderr: String,
}

/// Error running a command or parsing its output.
#[derive(Debug, thiserror::Error)]
pub enum CallError {
    #[error("failed to run {}: {source}", .binary.display())]
    Spawn { binary: PathBuf, source: io::Error },
    #[error("`kreisnetz {command}` timed out after {seconds} s")]
    TimedOut { command: String, seconds: u64 },
    #[error("`kreisnetz {command}` printed no JSON (exit {exit}): {text}")]
    NotJson {
        command: String,
        exit: i32,
        text: String,
    },
    #[error("`kreisnetz {command}` failed (exit {exit}): {message}")]
    Failed {
        command: String,
        exit: i32,
        message: String,
    },
    #[error("interrupted")]
    Interrupted,
}

impl CallError {
    /// Returns whether a retry may succeed.
    pub(crate) fn is_transient(&self) -> bool {
        matches!(self, Self::Failed { message, .. } if TRANSIENT_CODES.iter().any(|slug| message.contains(slug)))
    }
}

impl Node {
    pub fn new(binary: &Path, home: &Path) -> Self {
        Self {
            binary: binary.to_owned(),
            home: home.to_owned(),
            variables: Vec::new(),
        }
    }

    /// Sets environment variables for every command.
    pub(crate) fn with_env(self, variables: Vec<(&'static str, String)>) -> Self {
        Self { variables, ..self }
    }

    /// Returns the path of the county's folder of drafts, or with a `slug` that of one draft.
    pub(crate) fn drafts(&self, slug: Option<&str>) -> String {
        let folder = self.home.join(DRAFTS).display().to_string();
        slug.map_or(folder.clone(), |slug| format!("{folder}/{slug}.toml"))
    }

    /// Publishes the county's folder of drafts.
    pub fn publish(&self, timeout: Duration) -> Result<Value, CallError> {
        self.json_retrying(
            &["publish", &self.drafts(None), "--yes", "--no-input"],
            timeout,
        )
    }

    /// Builds a command for this home, with a sanitized environment.
    pub fn command<A: AsRef<OsStr>>(&self, arguments: impl IntoIterator<Item = A>) -> Command {
        let mut command = kreisnetz_testkit::process::command(&self.binary, &self.home);
        command.envs(self.variables.iter().cloned()).args(arguments);
        command
    }

    /// Runs a command with `--json` and returns the `data` field of its output.
    ///
    /// # Errors
    ///
    /// Fails if the command cannot be spawned, reports an error or prints invalid JSON. Kills it
    /// and fails if it exceeds `timeout`.
    pub fn json(&self, arguments: &[&str], timeout: Duration) -> Result<Value, CallError> {
        self.run_json(self.command(arguments), arguments, timeout)
    }

    /// Runs a command with `--json`, deriving any new keys from `seed`.
    pub(crate) fn json_seeded(
        &self,
        seed: u64,
        arguments: &[&str],
        timeout: Duration,
    ) -> Result<Value, CallError> {
        let mut command = self.command(arguments);
        command.env("KREISNETZ_TEST_SEED", seed.to_string());
        self.run_json(command, arguments, timeout)
    }

    /// Runs a command with `--json`, retrying on transient errors.
    pub fn json_retrying(&self, arguments: &[&str], timeout: Duration) -> Result<Value, CallError> {
        retry(timeout, CallError::is_transient, || {
            self.json(arguments, timeout)
        })
    }

    /// Repeats a query until `accept` returns `Ok`. A changed error message counts as progress and
    /// restarts the timeout.
    ///
    /// # Errors
    ///
    /// Returns the last error after `timeout` passes without progress.
    pub fn poll_until<T>(
        &self,
        arguments: &[&str],
        timeout: Duration,
        mut accept: impl FnMut(&Value) -> Result<T, String>,
    ) -> Result<T, CallError> {
        retry(
            timeout,
            |_| true,
            || {
                accept(&self.json(arguments, timeout)?).map_err(|message| CallError::Failed {
                    command: arguments.join(" "),
                    exit: 0,
                    message,
                })
            },
        )
    }

    fn run_json(
        &self,
        mut command: Command,
        arguments: &[&str],
        timeout: Duration,
    ) -> Result<Value, CallError> {
        command
            .arg("--json")
            .args(no_timeout(arguments))
            .stdout(Stdio::piped());
        let output = self.run_to_completion(command, arguments, timeout)?;
        parse_data(&output, arguments)
    }

    /// Runs `command` to completion, capturing stderr and, if piped, stdout.
    ///
    /// # Errors
    ///
    /// Fails if the command cannot be spawned. Kills it and fails if it exceeds `timeout`.
    pub fn run_to_completion(
        &self,
        mut command: Command,
        arguments: &[&str],
        timeout: Duration,
    ) -> Result<Output, CallError> {
        command.stdin(Stdio::null()).stderr(Stdio::piped());
        let run_error = |source| CallError::Spawn {
            binary: self.binary.clone(),
            source,
        };
        let mut child = command.spawn().map_err(run_error)?;
        // `command` may own the write end of a pipe or pty. Drop it so that the reader sees EOF.
        drop(command);

        let stdout = drain(child.stdout.take());
        let stderr = drain(child.stderr.take());
        let ended = wait(&mut child, timeout);
        if !matches!(ended, Ok(Some(_))) {
            // The child may have exited in the meantime. Reap it either way.
            let _ = child.kill();
            let _ = child.wait();
        }

        let status = ended.map_err(run_error)?;
        if interrupt::is_pending() {
            return Err(CallError::Interrupted);
        }
        let Some(status) = status else {
            return Err(CallError::TimedOut {
                command: arguments.join(" "),
                seconds: timeout.as_secs(),
            });
        };
        Ok(Output {
            exit: status.code().unwrap_or(-1),
            stdout: collect(stdout),
            stderr: collect(stderr),
        })
    }
}

/// Returns the extra arguments that disable the CLI's timeout. Empty if `arguments` already
/// contains `--timeout`.
pub(crate) fn no_timeout(arguments: &[&str]) -> &'static [&'static str] {
    if arguments.contains(&"--timeout") {
        &[]
    } else {
        &["--timeout", "0"]
    }
}

fn parse_data(output: &Output, arguments: &[&str]) -> Result<Value, CallError> {
    let not_json = || CallError::NotJson {
        command: arguments.join(" "),
        exit: output.exit,
        text: first_lines(&[&output.stderr, &output.stdout]),
    };
    let document: Value = serde_json::from_str(&output.stdout).map_err(|_| not_json())?;
    if let Some(message) = document["error"]["message"].as_str() {
        let message = format!(
            "{message} [{}]",
            document["error"]["slug"].as_str().unwrap_or_default()
        );
        return Err(CallError::Failed {
            command: arguments.join(" "),
            exit: output.exit,
            message,
        });
    }
    document.get("data").cloned().ok_or_else(not_json)
}

/// Waits for `child` to exit. Returns `None` on timeout or interrupt.
fn wait(child: &mut Child, timeout: Duration) -> io::Result<Option<ExitStatus>> {
    let started = Instant::now();
    let deadline = started + timeout;
    loop {
        if let Some(status) = child.try_wait()? {
            return Ok(Some(status));
        }
        if Instant::now() >= deadline || interrupt::is_pending() {
            return Ok(None);
        }
        thread::sleep((started.elapsed() / BACKOFF_DIVISOR).clamp(POLL_MIN, POLL_MAX));
    }
}

/// Reads a pipe to EOF on a separate thread, so that the child never blocks on it.
fn drain(pipe: Option<impl Read + Send + 'static>) -> JoinHandle<Vec<u8>> {
    thread::spawn(move || {
        let mut bytes = Vec::new();
        if let Some(mut pipe) = pipe {
            // Keep partial output on error.
            let _ = pipe.read_to_end(&mut bytes);
        }
        bytes
    })
}

fn collect(reader: JoinHandle<Vec<u8>>) -> String {
    String::from_utf8_lossy(&reader.join().unwrap_or_default()).into_owned()
}

fn first_lines(texts: &[&str]) -> String {
    let lines = texts
        .iter()
        .flat_map(|text| text.lines())
        .map(str::trim)
        .filter(|line| !line.is_empty());
    lines.take(3).collect::<Vec<_>>().join(" / ")
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;
    use crate::wait::STALL_MAX;
    use std::fs;

    const TIMEOUT: Duration = STALL_MAX;

    fn scripted_node(script: &str) -> (tempfile::TempDir, Node) {
        let folder = tempfile::tempdir().unwrap();
        let binary = folder.path().join("node");
        // Write the script from a child process. If this process had the file open for writing
        // while another test forked, executing the script would fail.
        let text = format!("#!/bin/sh\n{script}");
        let write = Command::new("sh")
            .args(["-c", r#"printf '%s\n' "$1" > "$0" && chmod 700 "$0""#])
            .args([binary.as_os_str(), text.as_ref()])
            .status();
        assert!(write.unwrap().success());
        let node = Node::new(&binary, folder.path());
        (folder, node)
    }

    #[test]
    fn json_helper_returns_only_the_data_field() {
        let (_folder, node) = scripted_node(
            r#"echo '{"schema":"kreisnetz.status/1","data":{"home":"'$KREISNETZ_HOME'"}}'"#,
        );
        let data = node.json(&["status"], TIMEOUT).unwrap();
        assert_eq!(data["home"].as_str(), node.home.to_str());
    }

    #[test]
    fn command_error_includes_its_error_code() {
        let (_folder, node) = scripted_node(
            r#"echo '{"schema":"kreisnetz.error/1","error":{"slug":"not_found","message":"no such entry"}}'; exit 4"#,
        );
        let error = node.json(&["show", "x/y"], TIMEOUT).unwrap_err();
        let CallError::Failed { exit, message, .. } = error else {
            panic!("{error}")
        };
        assert_eq!((exit, message.as_str()), (4, "no such entry [not_found]"));
    }

    #[test]
    fn error_includes_non_json_output() {
        let (_folder, node) = scripted_node("echo broken >&2; exit 1");
        let error = node.json(&["status"], TIMEOUT).unwrap_err();
        assert!(error.to_string().contains("broken"), "{error}");
    }

    #[test]
    fn kills_hanging_command() {
        let (_folder, node) = scripted_node("exec sleep 600");
        let error = node
            .json(&["status"], Duration::from_millis(50))
            .unwrap_err();
        assert!(matches!(error, CallError::TimedOut { .. }), "{error}");
    }

    #[test]
    fn polling_repeats_until_the_output_is_accepted() {
        let (folder, node) = scripted_node(
            r#"echo x >> "$KREISNETZ_HOME/asked"; echo '{"data":'$(wc -l < "$KREISNETZ_HOME/asked")'}'"#,
        );
        let count = node
            .poll_until(&["status"], TIMEOUT, |data| {
                data.as_u64()
                    .filter(|count| *count == 3)
                    .ok_or("too few".into())
            })
            .unwrap();
        assert_eq!(count, 3);
        assert_eq!(
            fs::read_to_string(folder.path().join("asked"))
                .unwrap()
                .lines()
                .count(),
            3
        );
    }

    #[test]
    fn retries_only_transient_errors() {
        let (_folder, node) = scripted_node(
            r#"slug=not_found; mkdir "$KREISNETZ_HOME/once" && slug=node_starting
            echo '{"error":{"slug":"'$slug'","message":"no"}}'; exit 4"#,
        );
        let error = node.json_retrying(&["publish"], TIMEOUT).unwrap_err();
        assert!(error.to_string().contains("not_found"), "{error}");
    }
}
