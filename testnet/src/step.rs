//! Runs the steps of the demo. Each step prints a description, runs commands and checks the result.

use crate::failure::Failure;
use crate::network::Network;
use crate::node::{CallError, Node, no_timeout};
use crate::pty;
use crate::state::Member;
use crate::terminal::{Terminal, Tone};
use crate::wait::{STALL_MAX, retry};

/// Maximum number of output lines shown per command.
const LINES_MAX: usize = 24;

/// A demo in progress, with its network and terminal.
#[derive(Debug)]
pub(crate) struct Story {
    terminal: Terminal,
    pub(crate) network: Network,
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
        Self { terminal, network }
    }

    /// Prints `description`, runs `body` and prints the outcome.
    ///
    /// # Errors
    ///
    /// Fails if the step fails, after printing the cause.
    pub(crate) fn step(
        &mut self,
        name: &str,
        description: &str,
        body: impl FnOnce(&mut Self) -> Result<String, StepError>,
    ) -> Result<(), Failure> {
        if !description.is_empty() {
            self.terminal.line("");
            self.terminal
                .line(&self.terminal.paint(Tone::Strong, description));
        }
        let (mark, tone, text, result) = match body(self) {
            Ok(summary) => ("✓", Tone::Good, summary, Ok(())),
            Err(StepError::Failed(failure))
                if failure.exit_code() == crate::interrupt::EXIT_CODE =>
            {
                return Err(failure);
            }
            Err(error) => (
                "✗",
                Tone::Bad,
                error.to_string(),
                Err(Failure::StepsFailed(format!("step {name:?}"))),
            ),
        };
        self.terminal.line(&format!(
            "{} {name:<10} {text}",
            self.terminal.paint(tone, mark)
        ));
        result
    }

    /// Runs a command on a county's node, and prints the command and its human-readable output.
    ///
    /// # Errors
    ///
    /// Fails if the command fails.
    pub(crate) fn show(&self, county: &str, arguments: &[&str]) -> Result<(), StepError> {
        let line = format!("{county} $ kreisnetz {}", shell_join(arguments));
        self.terminal
            .line(&format!("  {}", self.terminal.paint(Tone::Faint, &line)));
        let node = self.node(county)?;
        let args = [arguments, no_timeout(arguments)].concat();
        let output = retry(STALL_MAX, CallError::is_transient, || {
            let output = pty::capture(&node, &args, self.terminal.has_colour(), STALL_MAX)?;
            match output.exit {
                0 => Ok(output),
                exit => Err(CallError::Failed {
                    command: shell_join(arguments),
                    exit,
                    message: format!("{}{}", output.stderr, output.stdout),
                }),
            }
        })?;
        let lines: Vec<&str> = output.stderr.lines().chain(output.stdout.lines()).collect();
        for line in lines.iter().take(LINES_MAX) {
            self.terminal.line(format!("    {line}").trim_end());
        }
        if lines.len() > LINES_MAX {
            self.terminal
                .line(&format!("    … {} lines more", lines.len() - LINES_MAX));
        }
        Ok(())
    }

    /// Returns a handle for running commands on a county's node.
    ///
    /// # Errors
    ///
    /// Fails if the county is not in the network.
    pub(crate) fn node(&self, county: &str) -> Result<Node, Failure> {
        Ok(self.network.node(self.member(county)?))
    }

    /// Returns the recorded state of a county's node.
    ///
    /// # Errors
    ///
    /// Fails if the county is not in the network.
    pub(crate) fn member(&self, county: &str) -> Result<&Member, Failure> {
        Ok(&self.network.testnet.nodes[self.network.find(county)?])
    }

    /// Returns the indices of all nodes except those of `counties`.
    pub(crate) fn others(&self, counties: &[&str]) -> Vec<usize> {
        let nodes = self.network.testnet.nodes.iter().enumerate();
        nodes
            .filter(|(_, node)| !counties.contains(&node.slug.as_str()))
            .map(|(index, _)| index)
            .collect()
    }
}

fn shell_join(arguments: &[&str]) -> String {
    let quoted = arguments
        .iter()
        .map(|argument| match argument.contains([' ', '"']) {
            true => format!("'{argument}'"),
            false => (*argument).to_owned(),
        });
    quoted.collect::<Vec<_>>().join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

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
