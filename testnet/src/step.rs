//! Runs the steps of the demo. Each step prints a description, runs commands and checks the result.

use crate::failure::Failure;
use crate::network::Network;
use crate::node::{CallError, Node, no_timeout};
use crate::screen;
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
    #[error("expected {expected}; came {came}")]
    Unexpected { expected: String, came: String },
    #[error(transparent)]
    Failed(#[from] Failure),
}

impl From<CallError> for StepError {
    fn from(error: CallError) -> Self {
        Self::Failed(error.into())
    }
}

/// Creates the error for a failed check.
pub(crate) fn unexpected(expected: impl Into<String>, came: impl Into<String>) -> StepError {
    StepError::Unexpected {
        expected: expected.into(),
        came: came.into(),
    }
}

impl Story {
    pub(crate) fn new(terminal: Terminal, network: Network) -> Self {
        Self { terminal, network }
    }

    /// Prints the description `words`, runs `body` and prints the outcome.
    ///
    /// # Errors
    ///
    /// Fails if the step fails, after printing the cause.
    pub(crate) fn step(
        &mut self,
        name: &str,
        words: &str,
        body: impl FnOnce(&mut Self) -> Result<String, StepError>,
    ) -> Result<(), Failure> {
        if !words.is_empty() {
            self.terminal.line("");
            self.terminal
                .line(&self.terminal.paint(Tone::Strong, words));
        }
        let (sign, tone, text, result) = match body(self) {
            Ok(held) => ("✓", Tone::Good, held, Ok(())),
            Err(StepError::Failed(failure))
                if failure.exit_code() == crate::interrupt::EXIT_CODE =>
            {
                return Err(failure);
            }
            Err(error) => (
                "✗",
                Tone::Bad,
                error.to_string(),
                Err(Failure::Steps(format!("step {name:?}"))),
            ),
        };
        self.terminal.line(&format!(
            "{} {name:<10} {text}",
            self.terminal.paint(tone, sign)
        ));
        result
    }

    /// Runs a command on a county's node, and prints the command and its human-readable output.
    ///
    /// # Errors
    ///
    /// Fails if the command fails.
    pub(crate) fn show(&self, county: &str, arguments: &[&str]) -> Result<(), StepError> {
        let line = format!("{county} $ kreisnetz {}", as_typed(arguments));
        self.terminal
            .line(&format!("  {}", self.terminal.paint(Tone::Faint, &line)));
        let node = self.node(county)?;
        let words = [arguments, no_timeout(arguments)].concat();
        let output = retry(STALL_MAX, CallError::is_transient, || {
            let output = screen::capture(&node, &words, self.terminal.has_colour(), STALL_MAX)?;
            match output.exit {
                0 => Ok(output),
                exit => Err(CallError::Failed {
                    command: as_typed(arguments),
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

fn as_typed(arguments: &[&str]) -> String {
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
            as_typed(&["search", "ehrenamt", "--lang", "de"]),
            "search ehrenamt --lang de"
        );
        assert_eq!(
            as_typed(&["adopt", "uelzen/kuubu", "--note", "im Herbst"]),
            "adopt uelzen/kuubu --note 'im Herbst'"
        );
    }
}
