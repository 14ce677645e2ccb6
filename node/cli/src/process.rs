//! The arguments, environment and streams of an invocation.

use std::collections::BTreeMap;
use std::io::{BufRead, IsTerminal, Write};
use std::path::{Path, PathBuf};

use kreisnetz_api::Moment;
use kreisnetz_home::config::{HomeLocation, Sources, find_home};

/// The arguments, environment and streams of a process.
pub struct Process<'a> {
    /// Arguments, excluding the program name.
    pub args: Vec<String>,
    /// Environment variables.
    pub env: BTreeMap<String, String>,
    /// Folder containing the system-wide settings.
    pub system_dir: PathBuf,
    /// Standard input.
    pub stdin: &'a mut dyn BufRead,
    /// Standard output.
    pub stdout: &'a mut dyn Write,
    /// Standard error.
    pub stderr: &'a mut dyn Write,
    pub terminals: Terminals,
    /// Path of the controlling terminal, which is unaffected by redirection. See tty(4).
    pub tty_path: PathBuf,
    /// Terminal width, if known.
    pub columns: Option<u16>,
    /// Terminal height, if known.
    pub rows: Option<u16>,
    /// Whether the program may install a Ctrl-C handler.
    pub owns_signals: bool,
    pub now: Moment,
}

/// Whether each standard stream is a terminal.
#[derive(Clone, Copy, Debug, Default, Eq, PartialEq)]
pub struct Terminals {
    pub stdin: bool,
    pub stdout: bool,
    pub stderr: bool,
}

impl Terminals {
    /// Inspects the streams of the current process.
    pub fn detect() -> Self {
        Self {
            stdin: std::io::stdin().is_terminal(),
            stdout: std::io::stdout().is_terminal(),
            stderr: std::io::stderr().is_terminal(),
        }
    }
}

impl Process<'_> {
    pub(super) fn with_stdout<'b>(&'b mut self, stdout: &'b mut dyn Write) -> Process<'b> {
        Process {
            args: self.args.clone(),
            env: self.env.clone(),
            system_dir: self.system_dir.clone(),
            stdin: &mut *self.stdin,
            stdout,
            stderr: &mut *self.stderr,
            tty_path: self.tty_path.clone(),
            terminals: self.terminals,
            columns: self.columns,
            rows: self.rows,
            owns_signals: self.owns_signals,
            now: self.now,
        }
    }

    pub(super) fn sources(&self, home: Option<&Path>) -> Sources {
        let location: HomeLocation = find_home(home, &self.env, &self.system_dir);
        Sources {
            location,
            system: self.system_dir.clone(),
            variables: self.env.clone(),
        }
    }

    /// Returns an environment variable, treating an empty value as unset.
    pub(super) fn env_var(&self, name: &str) -> Option<&str> {
        self.env
            .get(name)
            .map(String::as_str)
            .filter(|value| !value.is_empty())
    }

    /// Returns whether any of `wanted` appears in the arguments before `--`.
    pub(super) fn has_arg(&self, wanted: &[&str]) -> bool {
        self.args
            .iter()
            .take_while(|word| *word != "--")
            .any(|word| wanted.contains(&word.as_str()))
    }
}
