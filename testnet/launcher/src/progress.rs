//! Progress reporting on stderr.
//!
//! Draws a bar on a terminal. Otherwise prints a line at the start, at the end, and in between
//! every 10% or every half minute.

use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

use indicatif::{ProgressBar, ProgressDrawTarget, ProgressStyle};

use crate::terminal::Terminal;

/// Minimum interval between progress lines.
const LINE_INTERVAL: Duration = Duration::from_secs(10);
/// Interval after which a line is printed however little has been done.
const SILENCE_MAX: Duration = Duration::from_secs(30);
/// Delay before progress is first shown.
const INITIAL_DELAY: Duration = Duration::from_millis(300);

#[derive(Debug)]
pub struct Progress {
    terminal: Terminal,
    phase: &'static str,
    bar: ProgressBar,
    started: Instant,
    last_line: Mutex<Option<Line>>,
}

#[derive(Clone, Copy, Debug)]
struct Line {
    at: Instant,
    decile: u64,
}

impl Line {
    fn is_due_after(self, last: Self) -> bool {
        let pause = if self.decile > last.decile {
            LINE_INTERVAL
        } else {
            SILENCE_MAX
        };
        self.at >= last.at + pause
    }
}

impl Progress {
    pub fn start(terminal: Terminal, phase: &'static str, total: u64) -> Self {
        let bar = ProgressBar::with_draw_target(Some(total), ProgressDrawTarget::hidden());
        let template = "{prefix:10} {bar:24} {percent:>3} %  {pos}/{len}  {elapsed}  {wide_msg}";
        if let Ok(style) = ProgressStyle::with_template(template) {
            bar.set_style(style.progress_chars("█░"));
        }
        bar.set_prefix(phase);
        Self {
            terminal,
            phase,
            bar,
            started: Instant::now(),
            last_line: Mutex::default(),
        }
    }

    /// Advances by one step, labelled `label`.
    pub fn advance(&self, label: &str) {
        self.bar.inc(1);
        self.show(label);
    }

    /// Sets the number of completed steps.
    pub(crate) fn set(&self, done: u64) {
        self.bar.set_position(done);
        self.show("");
    }

    /// Shows how far the current step has got.
    pub(crate) fn show(&self, label: &str) {
        self.bar.set_message(label.to_owned());

        if !self.terminal.shows_progress() || self.started.elapsed() < INITIAL_DELAY {
            return;
        }
        if self.terminal.draws_bars() {
            if self.bar.is_hidden() {
                self.bar.set_draw_target(ProgressDrawTarget::stderr());
            }
        } else {
            self.print_if_due(label);
        }
    }

    /// Ends the phase and clears the bar.
    pub fn finish(self) {
        self.bar.finish_and_clear();
        if matches!(self.last_line.into_inner(), Ok(Some(_))) {
            let seconds = self.started.elapsed().as_secs_f64();
            let done = self.terminal.text("done after", "fertig nach");
            self.terminal
                .stderr_line(&format!("{}: {done} {seconds:.0} s", self.phase));
        }
    }

    fn print_if_due(&self, label: &str) {
        let done = self.bar.position();
        let total = self.bar.length().unwrap_or_default().max(1);
        let line = Line {
            at: Instant::now(),
            decile: done * 10 / total,
        };

        let mut last_line = self
            .last_line
            .lock()
            .unwrap_or_else(PoisonError::into_inner);
        if last_line.is_none_or(|last| line.is_due_after(last)) {
            let text = format!("{}: {done}/{total}  {label}", self.phase);
            self.terminal.stderr_line(text.trim_end());
            *last_line = Some(line);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn slow_phase_is_not_silent() {
        let start = Instant::now();
        let line = |seconds, decile| Line {
            at: start + Duration::from_secs(seconds),
            decile,
        };
        assert!(!line(9, 1).is_due_after(line(0, 0)));
        assert!(line(10, 1).is_due_after(line(0, 0)));
        assert!(!line(29, 0).is_due_after(line(0, 0)));
        assert!(line(30, 0).is_due_after(line(0, 0)));
    }
}
