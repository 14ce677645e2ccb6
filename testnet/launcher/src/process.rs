//! Spawns, tracks and signals detached node processes.
//!
//! Pids are reused, so a process is identified by both its pid and its start time. This avoids
//! signalling an unrelated process.

use std::ffi::OsStr;
use std::fs::{self};
use std::os::unix::ffi::OsStrExt;
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::{Duration, Instant};
use std::{io, thread};

use kreisnetz_testkit::process::log_to;
use rustix::io::Errno;
use rustix::process::{Pid, PidfdFlags, Signal, pidfd_open, pidfd_send_signal};
use serde::{Deserialize, Serialize};

use crate::wait::STALL_MAX;

/// Polling interval while waiting for a process to exit.
const POLL_INTERVAL: Duration = Duration::from_millis(5);

/// The unit of times in `/proc`, which Linux fixes as `USER_HZ`.
const TICK_MS: u64 = 10;

/// Identifies a process even if its pid is reused.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct ProcessId {
    pid: i32,
    /// Start time in clock ticks since boot: field 22 of `/proc/<pid>/stat`, see proc(5).
    start_time: u64,
}

/// Error starting or signalling a process.
#[derive(Debug, thiserror::Error)]
pub enum ProcessError {
    #[error("failed to start {program}: {source}")]
    Start { program: PathBuf, source: io::Error },
    #[error("failed to open {log}: {source}")]
    Log { log: PathBuf, source: io::Error },
    #[error("process {pid} exited immediately")]
    ExitedImmediately { pid: u32 },
    #[error("failed to signal process {pid}: {source}")]
    Signal { pid: i32, source: Errno },
    #[error("process {pid} is still running after SIGKILL")]
    Survived { pid: i32 },
}

impl ProcessId {
    /// Spawns `command` with its output appended to `log`. It gets its own process group so that
    /// Ctrl-C does not reach it.
    pub(crate) fn spawn(mut command: Command, log: &Path) -> Result<Self, ProcessError> {
        log_to(&mut command, log).map_err(|source| ProcessError::Log {
            log: log.to_owned(),
            source,
        })?;
        command.process_group(0);

        let program = PathBuf::from(command.get_program());
        // The child is never reaped, since it is meant to outlive the launcher. Zombies are treated
        // as exited.
        let child = command
            .spawn()
            .map_err(|source| ProcessError::Start { program, source })?;
        let pid = child.id();
        i32::try_from(pid)
            .ok()
            .and_then(Self::from_pid)
            .ok_or(ProcessError::ExitedImmediately { pid })
    }

    /// Looks up the process that currently has `pid`, including zombies.
    pub(crate) fn from_pid(pid: i32) -> Option<Self> {
        stat(pid).map(|stat| Self {
            pid,
            start_time: stat.start_time,
        })
    }

    /// Returns this user's processes that were started with `name` set to `value`.
    pub(crate) fn with_variable(name: &str, value: &Path) -> Vec<Self> {
        let processes = fs::read_dir("/proc").into_iter().flatten().flatten();
        processes
            .filter_map(|folder| Self::from_pid(folder.file_name().to_str()?.parse().ok()?))
            .filter(|process| process.variable(name).as_deref() == Some(value))
            .collect()
    }

    /// Returns the path that the environment variable `name` had when the process started.
    pub(crate) fn variable(self, name: &str) -> Option<PathBuf> {
        let environment = fs::read(format!("/proc/{}/environ", self.pid)).ok()?;
        let mut variables = environment.split(|byte| *byte == 0);
        let prefix = format!("{name}=");
        let value = variables.find_map(|variable| variable.strip_prefix(prefix.as_bytes()))?;
        Some(OsStr::from_bytes(value).into())
    }

    pub fn pid(self) -> i32 {
        self.pid
    }

    pub(crate) fn is_running(self) -> bool {
        stat(self.pid).is_some_and(|stat| stat.start_time == self.start_time && !stat.is_zombie)
    }

    /// Returns the processor time that all threads have used so far, in user and kernel mode.
    pub(crate) fn processor_time(self) -> Option<Duration> {
        stat(self.pid).map(|stat| stat.processor_time)
    }

    /// Sends `signal`. Returns `false` if the process has already exited.
    pub(crate) fn signal(self, signal: Signal) -> Result<bool, ProcessError> {
        let failed = |source| ProcessError::Signal {
            pid: self.pid,
            source,
        };

        let Some(pid) = Pid::from_raw(self.pid) else {
            return Ok(false);
        };

        // Open a pidfd first, so that the pid cannot refer to another process between the check and
        // the signal.
        let pidfd = match pidfd_open(pid, PidfdFlags::empty()) {
            Ok(pidfd) => pidfd,
            Err(Errno::SRCH) => return Ok(false),
            Err(error) => return Err(failed(error)),
        };
        if !self.is_running() {
            return Ok(false);
        }

        match pidfd_send_signal(pidfd, signal) {
            Ok(()) => Ok(true),
            Err(Errno::SRCH) => Ok(false),
            Err(error) => Err(failed(error)),
        }
    }

    /// Waits for the process to exit. Returns `false` if `timeout` elapses first.
    pub(crate) fn wait(self, timeout: Duration) -> bool {
        let deadline = Instant::now() + timeout;
        while self.is_running() {
            if Instant::now() >= deadline {
                return false;
            }
            thread::sleep(POLL_INTERVAL);
        }
        true
    }

    /// Sends SIGTERM to all `processes`, then SIGKILL to those still running after `timeout`.
    ///
    /// # Errors
    ///
    /// Returns the first error, after trying all processes.
    pub(crate) fn stop_all(processes: &[Self], timeout: Duration) -> Result<(), ProcessError> {
        let mut first_error = None;
        for process in processes {
            // A stopped process needs SIGCONT before it can handle SIGTERM.
            let result = process
                .signal(Signal::TERM)
                .and_then(|_| process.signal(Signal::CONT));
            first_error = first_error.or(result.err());
        }

        let deadline = Instant::now() + timeout;
        for process in processes {
            if !process.wait(deadline.saturating_duration_since(Instant::now())) {
                let result = process.kill();
                first_error = first_error.or(result.err());
            }
        }
        first_error.map_or(Ok(()), Err)
    }

    /// Sends SIGKILL and waits for the process to exit.
    ///
    /// # Errors
    ///
    /// Fails if the signal cannot be sent or the process is stuck in the kernel.
    pub(crate) fn kill(self) -> Result<(), ProcessError> {
        self.signal(Signal::KILL)?;
        if self.wait(STALL_MAX) {
            Ok(())
        } else {
            Err(ProcessError::Survived { pid: self.pid })
        }
    }
}

struct Stat {
    is_zombie: bool,
    processor_time: Duration,
    start_time: u64,
}

fn stat(pid: i32) -> Option<Stat> {
    parse_stat(&fs::read_to_string(format!("/proc/{pid}/stat")).ok()?)
}

/// Parses a line of `/proc/<pid>/stat`. The program name in it may contain spaces and parentheses.
fn parse_stat(line: &str) -> Option<Stat> {
    let (_, rest) = line.rsplit_once(')')?;
    let mut fields = rest.split_ascii_whitespace();
    let state = fields.next()?;
    let user_ticks: u64 = fields.nth(10)?.parse().ok()?;
    let kernel_ticks: u64 = fields.next()?.parse().ok()?;
    let start_time = fields.nth(6)?.parse().ok()?;
    Some(Stat {
        is_zombie: matches!(state, "Z" | "X"),
        processor_time: Duration::from_millis((user_ticks + kernel_ticks) * TICK_MS),
        start_time,
    })
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    fn sleeper(folder: &Path) -> ProcessId {
        let mut command = Command::new("sleep");
        command.arg("600");
        ProcessId::spawn(command, &folder.join("log")).unwrap()
    }

    #[test]
    fn process_runs_until_it_is_killed() {
        let folder = tempfile::tempdir().unwrap();
        let process = sleeper(folder.path());
        assert!(process.is_running());
        process.kill().unwrap();
        assert!(!process.is_running());
        assert!(
            !process.signal(Signal::TERM).unwrap(),
            "the process has already exited"
        );
    }

    #[test]
    fn ignores_reused_pid() {
        let folder = tempfile::tempdir().unwrap();
        let process = sleeper(folder.path());
        let stale = ProcessId {
            start_time: process.start_time - 1,
            ..process
        };
        assert!(!stale.is_running());
        assert!(!stale.signal(Signal::KILL).unwrap());
        assert!(
            process.is_running(),
            "signalled a process that reused the pid"
        );
        process.kill().unwrap();
    }

    #[test]
    fn stop_all_escalates_to_sigkill() {
        let folder = tempfile::tempdir().unwrap();
        let mut deaf = Command::new("sh");
        deaf.args(["-c", "trap '' TERM; echo deaf; while :; do sleep 1; done"]);
        let both = [
            sleeper(folder.path()),
            ProcessId::spawn(deaf, &folder.path().join("deaf")).unwrap(),
        ];
        while fs::read(folder.path().join("deaf")).unwrap().is_empty() {
            assert!(both[1].is_running());
            thread::sleep(POLL_INTERVAL);
        }
        ProcessId::stop_all(&both, Duration::from_millis(200)).unwrap();
        assert!(both.iter().all(|process| !process.is_running()));
    }

    #[test]
    fn parses_process_name_containing_parentheses() {
        let numbers: Vec<String> = (4..=25).map(|field| field.to_string()).collect();
        let stat = parse_stat(&format!("7 (a) b (c) S {}", numbers.join(" "))).unwrap();
        assert_eq!((stat.start_time, stat.is_zombie), (22, false));
        assert_eq!(stat.processor_time, Duration::from_millis(140 + 150));
    }

    #[test]
    fn error_includes_name_of_missing_program() {
        let folder = tempfile::tempdir().unwrap();
        let error = ProcessId::spawn(Command::new("no-such-program"), &folder.path().join("log"))
            .unwrap_err();
        assert!(error.to_string().contains("no-such-program"), "{error}");
    }
}
