//! The surroundings of a call: its arguments, environment and streams.

use std::collections::BTreeMap;
use std::io::{BufRead, IsTerminal, Read, Write};
use std::path::{Path, PathBuf};

use kreisnetz_api::Moment;
use kreisnetz_api::failure::Failure;
use kreisnetz_node::config::{HomeLocation, Sources, find_home};
use kreisnetz_node::home::{DASH, io_failure, read_beginning};

/// Everything that a call gets from its surroundings. Tests make their own.
pub struct Process<'a> {
    /// The arguments, without the program's name.
    pub words: Vec<String>,
    /// Environment variables.
    pub variables: BTreeMap<String, String>,
    /// The folder of the machine's settings.
    pub system: PathBuf,
    /// Standard input: answers to questions, and files named `-`.
    pub stdin: &'a mut dyn BufRead,
    /// Standard output, for data.
    pub stdout: &'a mut dyn Write,
    /// Standard error, for messages to people.
    pub stderr: &'a mut dyn Write,
    /// Which of the three are terminals.
    pub terminals: Terminals,
    /// The device of the terminal that the process belongs to, whatever its streams are (tty(4)).
    pub terminal: PathBuf,
    /// Columns of the terminal, if it says so.
    pub columns: Option<u16>,
    /// Rows of the terminal, if it says so.
    pub rows: Option<u16>,
    /// Whether the call has the process to itself, and so may handle Ctrl-C.
    pub owns_signals: bool,
    /// Current time.
    pub now: Moment,
}

/// The standard streams that are connected to a terminal.
#[derive(Clone, Copy, Debug, Default, Eq, PartialEq)]
pub struct Terminals {
    /// Answers come from a person.
    pub stdin: bool,
    /// Data go to a person.
    pub stdout: bool,
    /// Talk goes to a person.
    pub stderr: bool,
}

impl Terminals {
    /// Looks at this process's streams.
    #[must_use]
    pub fn of_process() -> Self {
        Self {
            stdin: std::io::stdin().is_terminal(),
            stdout: std::io::stdout().is_terminal(),
            stderr: std::io::stderr().is_terminal(),
        }
    }
}

impl Process<'_> {
    pub(super) fn sources(&self, home: Option<&Path>) -> Sources {
        let place: HomeLocation = find_home(home, &self.variables, &self.system);
        Sources {
            place,
            system: self.system.clone(),
            variables: self.variables.clone(),
        }
    }

    /// Returns a variable that is set and not empty.
    pub(super) fn variable(&self, name: &str) -> Option<&str> {
        self.variables
            .get(name)
            .map(String::as_str)
            .filter(|value| !value.is_empty())
    }

    /// Says whether a word stands among the arguments, before `--`.
    pub(super) fn has_word(&self, wanted: &[&str]) -> bool {
        self.words
            .iter()
            .take_while(|word| *word != "--")
            .any(|word| wanted.contains(&word.as_str()))
    }

    /// Returns the bytes of a file, or of standard input for `-`: one more than the limit where it
    /// has more.
    pub(super) fn read(&mut self, path: &Path, limit: u64) -> Result<Vec<u8>, Failure> {
        let read = if path == Path::new(DASH) {
            let mut bytes = Vec::new();
            (&mut self.stdin)
                .take(limit + 1)
                .read_to_end(&mut bytes)
                .map(|_| bytes)
        } else {
            read_beginning(path, limit + 1)
        };
        read.map_err(|error| io_failure(path, &error))
    }
}
