//! Runs the steps of the demo. Each step prints a title, runs commands and checks the result.

use std::cell::Cell;

use crate::content;
use crate::failure::Failure;
use crate::network::Network;
use crate::node::{CallError, DRAFTS, Node, no_timeout};
use crate::pty;
use crate::state::Member;
use crate::terminal::{Terminal, Tone};
use crate::wait::{STALL_MAX, retry};

/// Terminal width that the demo assumes.
const COLUMNS: usize = 100;

/// A demo in progress, with its network and terminal.
#[derive(Debug)]
pub(crate) struct Story {
    pub(crate) terminal: Terminal,
    pub(crate) network: Network,
    rows: Cell<usize>,
}

/// Error from a demo step.
#[derive(Debug, thiserror::Error)]
pub(crate) enum StepError {
    #[error("expected {expected}, got {actual}")]
    Unexpected { expected: String, actual: String },
    #[error(transparent)]
    Failed(#[from] Failure),
}

impl From<CallError> for StepError {
    fn from(error: CallError) -> Self {
        Self::Failed(error.into())
    }
}

/// Creates the error for a failed check.
pub(crate) fn unexpected(expected: impl Into<String>, actual: impl Into<String>) -> StepError {
    StepError::Unexpected {
        expected: expected.into(),
        actual: actual.into(),
    }
}

impl Story {
    pub(crate) fn new(terminal: Terminal, network: Network) -> Self {
        Self {
            terminal,
            network,
            rows: Cell::new(0),
        }
    }

    /// Returns `english` or `german`, depending on the demo's language.
    pub(crate) fn text<T>(&self, english: T, german: T) -> T {
        self.terminal.text(english, german)
    }

    /// Returns the number of terminal rows printed so far.
    pub(crate) fn rows(&self) -> usize {
        self.rows.get()
    }

    fn print(&self, text: &str) {
        self.rows.set(self.rows() + rows(text));
        self.terminal.line(text);
    }

    /// Prints the title, runs `body` and prints the summary that it returns.
    ///
    /// # Errors
    ///
    /// Fails if the step fails, after printing the cause.
    pub(crate) fn step(
        &mut self,
        [english, german]: [&str; 2],
        body: impl FnOnce(&mut Self) -> Result<String, StepError>,
    ) -> Result<(), Failure> {
        let terminal = self.terminal;
        self.print("");
        self.print(&terminal.paint(Tone::Strong, self.text(english, german)));
        match body(self) {
            Ok(summary) => {
                self.print(&format!("{} {summary}", terminal.paint(Tone::Good, "✓")));
                Ok(())
            }
            Err(StepError::Failed(failure))
                if failure.exit_code() == crate::interrupt::EXIT_CODE =>
            {
                Err(failure)
            }
            Err(error) => {
                self.print(&format!("{} {error}", terminal.paint(Tone::Bad, "✗")));
                Err(Failure::StepsFailed(format!("step {english:?}")))
            }
        }
    }

    /// Prints a command without running it. A path is shortened to its last part.
    pub(crate) fn show_command(&self, county: &str, arguments: &[&str]) {
        let words: Vec<&str> = arguments.iter().map(|word| without_folder(word)).collect();
        self.show_prompt(county, &format!("kreisnetz {}", shell_join(&words)));
    }

    pub(crate) fn show_prompt(&self, county: &str, command: &str) {
        let line = shorten(&format!("  {county} $ {command}"));
        self.print(&self.terminal.paint(Tone::Faint, &line));
    }

    /// Runs a command on a county's node, and prints the command and the start of its output.
    pub(crate) fn show_lines(
        &self,
        county: &str,
        arguments: &[&str],
        lines_max: usize,
    ) -> Result<(), StepError> {
        self.show_command(county, arguments);

        let node = self.node(county)?;
        let args = [arguments, no_timeout(arguments)].concat();
        let output = retry(STALL_MAX, CallError::is_transient, || {
            let output = pty::capture(&node, &args, self.terminal, STALL_MAX)?;
            match output.exit {
                0 => Ok(output),
                exit => Err(CallError::Failed {
                    command: shell_join(arguments),
                    exit,
                    message: format!("{}{}", output.stderr, output.stdout),
                }),
            }
        })?;

        self.show_output(&output.stdout, lines_max);
        Ok(())
    }

    /// Prints the start of a command's output.
    pub(crate) fn show_output(&self, output: &str, lines_max: usize) {
        let lines = output.lines().take_while(|line| !starts_hints(line));
        let lines: Vec<&str> = lines.collect();
        for line in lines.iter().take(lines_max) {
            self.print(format!("    {line}").trim_end());
        }
        if lines_max > 0 && lines.len() > lines_max {
            self.print("    …");
        }
    }

    /// Copies the county's example content to its own drafts.
    pub(crate) fn copy_drafts(&self, county: &str) -> Result<(), Failure> {
        let drafts = self.member(county)?.home.join(DRAFTS);
        for draft in content::load_drafts(county)? {
            draft.copy_to(&drafts)?;
        }
        Ok(())
    }

    /// Returns a handle for running commands on a county's node.
    pub(crate) fn node(&self, county: &str) -> Result<Node, Failure> {
        Ok(self.network.node(self.member(county)?))
    }

    /// Returns the recorded state of a county's node.
    pub(crate) fn member(&self, county: &str) -> Result<&Member, Failure> {
        Ok(&self.network.testnet.nodes[self.network.find(county)?])
    }
}

/// Returns the number of rows that `text` takes on the demo's terminal.
pub(crate) fn rows(text: &str) -> usize {
    let rows = |line| plain(line).chars().count().div_ceil(COLUMNS).max(1);
    text.split('\n').map(rows).sum()
}

/// Removes ANSI colour codes from a line.
fn plain(line: &str) -> String {
    let mut parts = line.split('\x1b');
    let first = parts.next();
    let rest = parts.map(|part| part.split_once('m').map_or(part, |(_, text)| text));
    first.into_iter().chain(rest).collect()
}

/// Whether `line` starts the hints at the end of a command's output.
fn starts_hints(line: &str) -> bool {
    let line = plain(line);
    line.is_empty() || (line.starts_with(char::is_alphabetic) && line.contains(": kreisnetz "))
}

/// Returns the last part of an absolute path, and any other word unchanged.
fn without_folder(word: &str) -> &str {
    match word.rsplit_once('/') {
        Some((_, name)) if word.starts_with('/') => name,
        _ => word,
    }
}

/// Cuts a line to the width of the terminal.
fn shorten(line: &str) -> String {
    if line.chars().count() <= COLUMNS {
        return line.to_owned();
    }
    line.chars().take(COLUMNS - 1).chain(['…']).collect()
}

fn shell_join(arguments: &[&str]) -> String {
    let quoted = arguments.iter().map(|argument| {
        if argument.contains([' ', '"']) {
            format!("'{argument}'")
        } else {
            (*argument).to_owned()
        }
    });
    quoted.collect::<Vec<_>>().join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn row_count_accounts_for_line_wrapping() {
        let full = format!("\x1b[1m{}\x1b[0m", "ü".repeat(COLUMNS));
        assert_eq!(rows(&full), 1);
        assert_eq!(rows(&format!("{full}.\n\nend")), 4);
    }

    #[test]
    fn quotes_arguments_with_spaces() {
        assert_eq!(
            shell_join(&["search", "ehrenamt", "--lang", "de"]),
            "search ehrenamt --lang de"
        );
        assert_eq!(
            shell_join(&["adopt", "uelzen/kuubu", "--note", "im Herbst"]),
            "adopt uelzen/kuubu --note 'im Herbst'"
        );
    }
}
