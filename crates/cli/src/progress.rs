//! Progress reporting: a bar on a terminal, periodic lines otherwise, or events with `--jsonl`.
//!
//! Operations that finish quickly print nothing.

use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};

use indicatif::{ProgressBar, ProgressDrawTarget, ProgressStyle};
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::{Args, Language, args, size, whole};
use kreisnetz_api::{Event, Moment, Unit};

use super::output::{Output, OutputFormat, Written};

/// Interval for polling the progress counter.
const LOOK_EVERY: Duration = Duration::from_millis(100);
/// Delay before any progress is shown.
const PATIENCE: Duration = Duration::from_millis(300);
/// Minimum interval between progress events.
const EVENTS_EVERY: Duration = Duration::from_millis(500);
/// Minimum interval between progress lines, which are used if no bar can be drawn.
const LINES_EVERY: Duration = Duration::from_secs(10);

/// The progress of one phase of a command.
pub(super) struct Progress {
    /// Phase name used in events. Its label is the message `progress-<phase>`.
    phase: &'static str,
    unit: Unit,
    total: Option<u64>,
    started: Instant,
    bar: Option<ProgressBar>,
    told: Option<Instant>,
    tenth: u64,
}

/// Progress snapshot.
struct Figures {
    done: u64,
    total: Option<u64>,
    rate: Option<u64>,
    left: Option<u64>,
}

impl Progress {
    /// Starts a phase. `total` is the amount of work, if known.
    pub(super) fn begin(phase: &'static str, unit: Unit, total: Option<u64>) -> Self {
        Self {
            phase,
            unit,
            total,
            started: Instant::now(),
            bar: None,
            told: None,
            tenth: 0,
        }
    }

    /// Reports that `done` units are complete.
    pub(super) fn show(&mut self, output: &mut Output<'_>, done: u64) -> Written {
        if self.started.elapsed() < PATIENCE {
            return Ok(());
        }
        let standing = self.standing(done);
        match output.form {
            OutputFormat::Events if self.is_due(EVENTS_EVERY) => self.event(output, &standing),
            OutputFormat::Text if output.draws_bars => {
                self.draw(output.language, &standing);
                Ok(())
            }
            OutputFormat::Text => {
                self.line(output, &standing);
                Ok(())
            }
            OutputFormat::Events | OutputFormat::Json => Ok(()),
        }
    }

    /// Ends the phase and clears the bar. Reports completion only if `is_done` is set.
    pub(super) fn end(self, output: &mut Output<'_>, is_done: bool) {
        if let Some(bar) = self.bar {
            bar.finish_and_clear();
        } else if is_done && output.form == OutputFormat::Text && self.told.is_some() {
            let told = args!["phase" => phase(output.language, self.phase), "seconds" => self.started.elapsed().as_secs()];
            output.say(&output.language.text("progress-done", &told));
        }
    }

    /// Awaits `work` while displaying the progress in `counter`.
    ///
    /// # Errors
    ///
    /// The error from `work`, `timeout` if `counter` stalls for longer than `idle_max`, or an
    /// output error.
    pub(super) async fn follow<T>(
        mut self,
        work: impl Future<Output = Result<T, Failure>>,
        counter: &AtomicU64,
        idle_max: Option<Duration>,
        output: &mut Output<'_>,
    ) -> Result<T, Failure> {
        let mut work = std::pin::pin!(work);
        let (mut last, mut moved) = (0, Instant::now());
        let done = loop {
            tokio::select! {
                done = &mut work => break done,
                () = tokio::time::sleep(LOOK_EVERY) => {}
            }
            let now = counter.load(Ordering::Relaxed);
            if now != last {
                (last, moved) = (now, Instant::now());
            }
            if let Some(idle_max) = idle_max.filter(|idle_max| moved.elapsed() > *idle_max) {
                return Err(Failure::new(ErrorCode::Timeout).with("seconds", idle_max.as_secs()));
            }
            self.show(output, now)?;
        };
        self.end(output, done.is_ok());
        done
    }

    fn standing(&self, done: u64) -> Figures {
        let seconds = self.started.elapsed().as_secs_f64();
        let total = self.total.map(|total| total.max(done));
        let rate = (seconds > 0.0)
            .then(|| (done as f64 / seconds) as u64)
            .filter(|rate| *rate > 0);
        let left = total.zip(rate).map(|(total, rate)| (total - done) / rate);
        Figures {
            done,
            total,
            rate,
            left,
        }
    }

    fn is_due(&mut self, every: Duration) -> bool {
        let is_due = self.told.is_none_or(|told| told.elapsed() >= every);
        if is_due {
            self.told = Some(Instant::now());
        }
        is_due
    }

    fn event(&self, output: &mut Output<'_>, standing: &Figures) -> Written {
        output.event(&Event::Progress {
            at: Moment::now(),
            phase: self.phase.to_owned(),
            done: standing.done,
            total: standing.total,
            unit: self.unit,
            rate: standing.rate,
            eta_s: standing.left,
            sources: None,
        })
    }

    fn draw(&mut self, language: Language, standing: &Figures) {
        let bar = self
            .bar
            .get_or_insert_with(|| new_bar(self.total, phase(language, self.phase)));
        bar.set_position(standing.done);
        bar.set_message(figures(language, self.unit, standing));
    }

    /// Prints a line at the start, then at most one per 10% of progress.
    fn line(&mut self, output: &mut Output<'_>, standing: &Figures) {
        let tenth = standing
            .total
            .map_or(0, |total| standing.done * 10 / total.max(1));
        if self.told.is_some() && (tenth <= self.tenth || !self.is_due(LINES_EVERY)) {
            return;
        }
        (self.told, self.tenth) = (Some(Instant::now()), tenth);
        let language = output.language;
        let told = args!["phase" => phase(language, self.phase), "figures" => figures(language, self.unit, standing)];
        output.say(&language.text("progress-line", &told));
    }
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

fn phase(language: Language, phase: &str) -> String {
    language.say(&format!("progress-{phase}"))
}

fn figures(language: Language, unit: Unit, standing: &Figures) -> String {
    let shown = |number| {
        if unit == Unit::Bytes {
            size(language, number)
        } else {
            whole(language, number)
        }
    };
    let rate = shown(standing.rate.unwrap_or_default());
    let (Some(total), Some(left)) = (standing.total, standing.left) else {
        return language.text(
            "progress-figures-open",
            &args!["done" => shown(standing.done), "rate" => rate],
        );
    };
    let mut told = Args::default();
    told.set("share", standing.done * 100 / total.max(1));
    told.set("done", shown(standing.done));
    told.set("total", shown(total));
    told.set("rate", rate);
    told.set("seconds", left);
    language.text("progress-figures", &told)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn formats_figures_in_both_languages() {
        let standing = Figures {
            done: 120_000_000,
            total: Some(148_000_000),
            rate: Some(9_000_000),
            left: Some(3),
        };
        let text = |language| figures(language, Unit::Bytes, &standing);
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
    fn total_grows_when_exceeded() {
        let progress = Progress::begin("import", Unit::Bytes, Some(10));
        assert_eq!(progress.standing(12).total, Some(12));
    }
}
