//! Prints each measurement at once. A run is long, so a missed limit fails it only at the end.

use crate::failure::Failure;
use crate::measurement::Measurement;
use crate::terminal::{Terminal, Tone};

#[derive(Debug)]
pub(super) struct Checks {
    terminal: Terminal,
    failed: Vec<&'static str>,
}

impl Checks {
    pub(super) fn new(terminal: Terminal) -> Self {
        Self {
            terminal,
            failed: Vec::new(),
        }
    }

    pub(super) fn report(&mut self, measurement: Measurement) {
        let mark = if measurement.passes() {
            self.terminal.paint(Tone::Good, "✓")
        } else {
            self.failed.push(measurement.label());
            self.terminal.paint(Tone::Bad, "✗")
        };
        self.terminal.line(&format!("{mark} {measurement}"));
    }

    /// Fails if any measurement has missed its limit.
    pub(super) fn finish(self) -> Result<(), Failure> {
        if self.failed.is_empty() {
            return Ok(());
        }
        Err(Failure::StepsFailed(self.failed.join(", ")))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_every_missed_limit_at_the_end() {
        let mut checks = Checks::new(Terminal::detect());
        checks.report(Measurement::at_most("first", 2, 1));
        checks.report(Measurement::at_most("second", 2, 1));
        checks.report(Measurement::at_most("third", 1, 1));
        assert_eq!(
            checks.finish().unwrap_err().to_string(),
            "first, second failed"
        );
    }
}
