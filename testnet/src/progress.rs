//! Progress reporting on stderr.
//!
//! Draws a bar on a terminal. Otherwise prints a line at the start, every 10% (rate-limited) and at
//! the end.

use std::time::{Duration, Instant};

use indicatif::{ProgressBar, ProgressDrawTarget, ProgressStyle};

use crate::terminal::Terminal;

/// Minimum interval between progress lines.
const LINE_INTERVAL: Duration = Duration::from_secs(10);
/// Delay before progress is first shown.
const INITIAL_DELAY: Duration = Duration::from_millis(300);

#[derive(Debug)]
pub struct Progress {
    terminal: Terminal,
    phase: &'static str,
    bar: ProgressBar,
    started: Instant,
    last_printed: Option<Instant>,
    decile: u64,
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
            last_printed: None,
            decile: 0,
        }
    }

    /// Advances by one step, labelled `label`.
    pub fn advance(&mut self, label: &str) {
        self.bar.set_message(label.to_owned());
        self.bar.inc(1);

        if self.started.elapsed() < INITIAL_DELAY {
            return;
        }
        if self.terminal.draws_bars() {
            if self.bar.is_hidden() {
                self.bar.set_draw_target(ProgressDrawTarget::stderr());
            }
        } else {
            self.print_if_due();
        }
    }

    /// Ends the phase and clears the bar.
    pub fn finish(self) {
        self.bar.finish_and_clear();
        if !self.terminal.draws_bars() && self.last_printed.is_some() {
            let seconds = self.started.elapsed().as_secs_f64();
            let done = self.terminal.text("done after", "fertig nach");
            self.terminal
                .stderr_line(&format!("{}: {done} {seconds:.0} s", self.phase));
        }
    }

    fn print_if_due(&mut self) {
        let done = self.bar.position();
        let total = self.bar.length().unwrap_or_default().max(1);
        let decile = done * 10 / total;
        let due = match self.last_printed {
            None => true,
            Some(last_printed) => decile > self.decile && last_printed.elapsed() >= LINE_INTERVAL,
        };
        if due {
            self.terminal
                .stderr_line(&format!("{}: {done}/{total}", self.phase));
            self.last_printed = Some(Instant::now());
            self.decile = decile;
        }
    }
}
