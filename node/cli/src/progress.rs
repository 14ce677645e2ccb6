//! Progress reporting: a bar on a terminal, periodic lines otherwise.
//!
//! Operations that finish quickly print nothing.

use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

use indicatif::{ProgressBar, ProgressDrawTarget, ProgressStyle};
use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::{Language, Message, Value, msg};

use super::output::{Output, OutputFormat};

/// Interval for polling the progress counter.
const POLL_INTERVAL: Duration = Duration::from_millis(100);
/// Delay before any progress is shown.
const INITIAL_DELAY: Duration = Duration::from_millis(300);
/// Delay before the user is told what a command is waiting for.
const WAITING_DELAY: Duration = Duration::from_secs(1);
/// Minimum interval between lines of progress output.
const LINE_INTERVAL: Duration = Duration::from_secs(10);

#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(crate) enum Unit {
    Bytes,
    Items,
}

/// The progress of one phase of a command.
pub(super) struct Progress {
    phase: Message,
    unit: Unit,
    total: Option<u64>,
    started: Instant,
    bar: Option<ProgressBar>,
    last_report: Option<Instant>,
    decile: u64,
}

struct Snapshot {
    done: u64,
    total: Option<u64>,
    rate: Option<u64>,
    eta_secs: Option<u64>,
}

impl Progress {
    /// Starts a phase. `total` is the amount of work, if known.
    pub(super) fn start(phase: Message, unit: Unit, total: Option<u64>) -> Self {
        Self {
            phase,
            unit,
            total,
            started: Instant::now(),
            bar: None,
            last_report: None,
            decile: 0,
        }
    }

    /// Reports that `done` units are complete.
    pub(super) fn update(&mut self, output: &mut Output<'_>, done: u64) {
        if self.started.elapsed() < INITIAL_DELAY || output.format == OutputFormat::Json {
            return;
        }
        let snapshot = self.snapshot(done);
        if output.show_progress_bars {
            self.draw(output.language, &snapshot);
        } else {
            self.line(output, &snapshot);
        }
    }

    /// Ends the phase and clears the bar. Reports completion only if `is_done` is set.
    pub(super) fn finish(self, output: &mut Output<'_>, is_done: bool) {
        if let Some(bar) = self.bar {
            bar.finish_and_clear();
        } else if is_done && self.last_report.is_some() {
            let phase = self.phase;
            let seconds = self.started.elapsed().as_secs();
            output.note(&output.say(msg!("progress-done", phase, seconds)));
        }
    }

    /// Awaits `work` while displaying the progress in `counter`.
    pub(super) async fn track<T>(
        mut self,
        work: impl Future<Output = Result<T, Failure>>,
        counter: &AtomicU64,
        output: &mut Output<'_>,
    ) -> Result<T, Failure> {
        let mut work = std::pin::pin!(work);
        let done = loop {
            tokio::select! {
                done = &mut work => break done,
                () = tokio::time::sleep(POLL_INTERVAL) => {}
            }
            self.update(output, counter.load(Ordering::Relaxed));
        };

        self.finish(output, done.is_ok());
        done
    }

    fn snapshot(&self, done: u64) -> Snapshot {
        let seconds = self.started.elapsed().as_secs_f64();
        let total = self.total.map(|total| total.max(done));
        let rate = (seconds > 0.0)
            .then(|| (done as f64 / seconds) as u64)
            .filter(|rate| *rate > 0);
        let eta_secs = total.zip(rate).map(|(total, rate)| (total - done) / rate);
        Snapshot {
            done,
            total,
            rate,
            eta_secs,
        }
    }

    fn draw(&mut self, language: Language, snapshot: &Snapshot) {
        let bar = self
            .bar
            .get_or_insert_with(|| new_bar(self.total, language.say(&self.phase)));
        bar.set_position(snapshot.done);
        bar.set_message(language.say(figures(self.unit, snapshot)));
    }

    /// Prints a progress line, at most once per 10% of progress.
    fn line(&mut self, output: &mut Output<'_>, snapshot: &Snapshot) {
        let decile = snapshot
            .total
            .map_or(0, |total| snapshot.done * 10 / total.max(1));
        if self
            .last_report
            .is_some_and(|last| decile <= self.decile || last.elapsed() < LINE_INTERVAL)
        {
            return;
        }
        self.last_report = Some(Instant::now());
        self.decile = decile;

        let figures = figures(self.unit, snapshot);
        output.note(&output.say(msg!("progress-line", phase = self.phase, figures)));
    }
}

/// Awaits `work`, whose progress is unknown. If it is slow, a terminal shows the phase `name`.
pub(crate) async fn waiting<T>(
    output: &mut Output<'_>,
    phase: Message,
    work: impl Future<Output = T>,
) -> T {
    let mut work = std::pin::pin!(work);
    if let Ok(done) = tokio::time::timeout(WAITING_DELAY, &mut work).await {
        return done;
    }
    if output.format == OutputFormat::Json {
        return work.await;
    }

    let label = output.say(phase);
    if output.accessible {
        output.note(&label);
    }
    if !output.show_progress_bars {
        return work.await;
    }

    let spinner = new_bar(None, label);
    spinner.enable_steady_tick(POLL_INTERVAL);
    let done = work.await;
    spinner.finish_and_clear();
    done
}

fn new_bar(total: Option<u64>, phase: String) -> ProgressBar {
    let bar = ProgressBar::with_draw_target(total, ProgressDrawTarget::stderr());
    let template = if total.is_some() {
        "{prefix}  {bar:20}  {wide_msg}"
    } else {
        "{prefix}  {spinner}  {wide_msg}"
    };
    if let Ok(style) = ProgressStyle::with_template(template) {
        bar.set_style(style.progress_chars("█░"));
    }
    bar.set_prefix(phase);
    bar
}

fn figures(unit: Unit, snapshot: &Snapshot) -> Message {
    let amount = |number| match unit {
        Unit::Bytes => Value::size(number),
        Unit::Items => Value::Count(number),
    };
    let done = amount(snapshot.done);
    let rate = amount(snapshot.rate.unwrap_or_default());
    let (Some(total), Some(seconds)) = (snapshot.total, snapshot.eta_secs) else {
        return msg!("progress-figures-open", done, rate);
    };

    let share = snapshot.done * 100 / total.max(1);
    msg!(
        "progress-figures",
        share,
        done,
        total = amount(total),
        rate,
        seconds
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn formats_progress_in_both_languages() {
        let snapshot = Snapshot {
            done: 120_000_000,
            total: Some(148_000_000),
            rate: Some(9_000_000),
            eta_secs: Some(3),
        };
        let text = |language: Language| language.say(figures(Unit::Bytes, &snapshot));
        assert_eq!(
            text(Language::English),
            "81 %  120 MB/148 MB  9 MB/s  3 s left"
        );
        assert_eq!(
            text(Language::German),
            "81 %  120 MB/148 MB  9 MB/s  noch 3 s"
        );
    }

    #[test]
    fn progress_never_exceeds_total() {
        let progress = Progress::start(msg!("progress-import"), Unit::Bytes, Some(10));
        assert_eq!(progress.snapshot(12).total, Some(12));
    }
}
