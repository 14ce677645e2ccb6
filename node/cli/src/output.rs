//! Writes to stdout and stderr: text, or one JSON document.

use std::borrow::Borrow;
use std::io::{self, ErrorKind, Write};
use std::path::Path;

use kreisnetz_api::failure::{ErrorCode, Failure, failure};
use kreisnetz_api::i18n::{Installation, Language, Message, instant, msg, with_plain_spaces};
use kreisnetz_api::{
    AnswerSource, ApiResponse, Document, Moment, Problem, ProblemLevel, Warning, WarningKind,
    terminal,
};
use kreisnetz_home::Home;
use serde::Serialize;

use crate::fit;
use crate::process::Process;
use crate::style::{self, Widths};

#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(super) enum OutputFormat {
    Text,
    Json,
}

impl OutputFormat {
    pub(super) const fn new(json: bool) -> Self {
        if json { Self::Json } else { Self::Text }
    }
}

/// Maximum number of problems below an error. JSON has them all.
const PROBLEMS_SHOWN_MAX: usize = 20;

/// Age in seconds at which a read-only home's data counts as stale and triggers a warning.
const OLD_AFTER_SECONDS: i64 = 24 * 60 * 60;

pub(super) struct Output<'a> {
    pub(super) stdout: &'a mut dyn Write,
    pub(super) stderr: &'a mut dyn Write,
    pub(super) format: OutputFormat,
    pub(super) language: Language,
    pub(super) is_terminal: bool,
    pub(super) installation: Installation,
    pub(super) quiet: bool,
    pub(super) widths: Widths,
    pub(super) accessible: bool,
    /// Whether progress bars may be drawn on stderr.
    pub(super) show_progress_bars: bool,
    /// Whether this is a reader, which cannot publish.
    pub(super) is_reader: bool,
    pub(super) now: Moment,
}

impl<'a> Output<'a> {
    /// Creates an output for use when the flags or settings are invalid.
    pub(super) fn fallback(process: &'a mut Process<'_>) -> Self {
        let accessible = process
            .env_var("ACCESSIBLE")
            .is_some_and(|value| value != "0");
        let flag = style::flag_value("--home", process).map(Path::new);
        let home = Home::new(process.sources(flag).location.home);
        Self {
            format: OutputFormat::new(process.has_arg(&["--json"])),
            language: style::fallback_language(process),
            is_terminal: process.terminals.stdout,
            installation: home.installation(flag, &process.env).for_wrapping(),
            quiet: false,
            widths: style::widths(process, accessible),
            accessible,
            show_progress_bars: false,
            is_reader: false,
            now: process.now,
            stdout: process.stdout,
            stderr: process.stderr,
        }
    }

    /// Renders `message`, with suggested commands that the user can paste.
    pub(super) fn say(&self, message: impl Borrow<Message>) -> String {
        self.language.say_for(&self.installation, message.borrow())
    }

    /// Writes a response in the selected format. `text` renders the human-readable form.
    pub(super) fn write_response<T: Document + Serialize>(
        &mut self,
        response: &ApiResponse<T>,
        text: impl FnOnce() -> String,
    ) -> WriteResult {
        match self.format {
            OutputFormat::Text => {
                self.print_warnings(response.source, response.as_of, &response.warnings);
                self.wrapped_text(&text())
            }
            OutputFormat::Json => self.json(response),
        }
    }

    /// Writes untrusted content. Removes control sequences if stdout is a terminal.
    pub(super) fn content<T: Document>(
        &mut self,
        response: &ApiResponse<T>,
        content: &str,
    ) -> WriteResult {
        self.print_warnings(response.source, response.as_of, &response.warnings);
        if self.is_terminal {
            self.text(&terminal::block(content))
        } else {
            write_out(self.stdout, content)
        }
    }

    /// Writes text without wrapping it. Removes control sequences.
    pub(super) fn verbatim(&mut self, text: &str) -> WriteResult {
        self.text(&format!("{}\n", terminal::code(text).trim_end()))
    }

    /// Writes raw bytes. Fails if stdout is a terminal.
    pub(super) fn bytes(&mut self, mut content: impl io::Read) -> WriteResult {
        if self.is_terminal {
            return Err(failure!("error-usage-terminal"));
        }
        io::copy(&mut content, self.stdout)
            .and_then(|_| self.stdout.flush())
            .or_else(handle_write_error)
    }

    /// Writes text wrapped to the terminal width, ensuring a trailing newline.
    pub(super) fn wrapped_text(&mut self, text: &str) -> WriteResult {
        self.text(&fit::lines(text, self.widths.stdout))
    }

    /// Writes text without wrapping, ensuring a trailing newline.
    pub(super) fn text(&mut self, text: &str) -> WriteResult {
        let line_break = if text.is_empty() || text.ends_with('\n') {
            ""
        } else {
            "\n"
        };
        write_out(self.stdout, &(with_plain_spaces(text) + line_break))
    }

    /// Writes text to stderr without wrapping it, even with `--quiet`.
    pub(super) fn show(&mut self, text: &str) {
        // If stderr is closed, there is nowhere to report the error.
        let _ = self.stderr.write_all(with_plain_spaces(text).as_bytes());
    }

    /// Writes a JSON document, such as a schema.
    pub(super) fn json(&mut self, value: &impl Serialize) -> WriteResult {
        let text = if self.is_terminal {
            serde_json::to_string_pretty(value)
        } else {
            serde_json::to_string(value)
        };
        let text =
            text.map_err(|error| Failure::internal(format!("serialising the response: {error}")))?;
        write_out(self.stdout, &format!("{}\n", terminal::escape_json(&text)))
    }

    /// Writes a line to stderr, unless `--quiet` is set.
    pub(super) fn note(&mut self, text: &str) {
        if !self.quiet {
            self.write_note(text);
        }
    }

    /// Writes a line to stderr, even with `--quiet`.
    pub(super) fn write_note(&mut self, text: &str) {
        self.show(&(fit::lines(text, self.widths.stderr) + "\n"));
    }

    /// Writes an error in the selected format.
    pub(super) fn failure(&mut self, failure: &Failure) {
        match self.format {
            OutputFormat::Text => {
                let text = self.failure_text(failure);
                self.write_error(&(text + &self.code_line(failure)));
            }
            OutputFormat::Json => drop(self.json(failure)),
        }
    }

    /// Explains why an answer is refused. The command goes on, so no exit code is named.
    pub(super) fn explain_failure(&mut self, failure: &Failure) {
        self.write_error(&self.failure_text(failure));
    }

    /// Formats an error as human-readable text.
    fn failure_text(&self, failure: &Failure) -> String {
        let mut lines = Vec::new();
        for (index, text) in self.say(failure.message()).lines().enumerate() {
            let line = if index == 0 {
                msg!("failure-first", text)
            } else {
                msg!("failure-more", text)
            };
            lines.push(self.say(line));
        }

        // Errors are what has to be corrected, so remarks must not crowd them out.
        let problems = failure.problems();
        let is_error = |problem: &&Problem| problem.level == ProblemLevel::Error;
        let mut shown: Vec<&Problem> = problems.iter().collect();
        if shown.len() > PROBLEMS_SHOWN_MAX {
            shown.sort_by_key(|problem| !is_error(problem));
            shown.truncate(PROBLEMS_SHOWN_MAX);
        }
        for problem in &shown {
            lines.push(format!("  {}", self.problem_line(problem)));
        }
        if shown.len() < problems.len() {
            let count = problems.len() - shown.len();
            lines.push(format!(
                "  {}",
                self.say(msg!("failure-more-problems", count))
            ));
        }
        for hint in failure.hints() {
            for text in self.say(hint).lines() {
                lines.push(format!("  {}", self.say(msg!("failure-hint", text))));
            }
        }
        lines.join("\n") + "\n"
    }

    /// Formats the last line of an error that ends the command: its help topic, code and exit code.
    fn code_line(&self, failure: &Failure) -> String {
        let help = self.say(msg!("failure-help", topic = failure.help_topic()));
        let code = self.say(msg!(
            "failure-code",
            slug = failure.code().as_str(),
            exit = failure.exit_code().to_string()
        ));
        format!("  {help:<45} {code}\n")
    }

    /// Formats a problem as `! file:line:column: key: sentence`.
    pub(crate) fn problem_line(&self, problem: &Problem) -> String {
        let (symbol, word) = match problem.level {
            ProblemLevel::Error => ("✗", msg!("mark-error")),
            ProblemLevel::Warning => ("!", msg!("mark-warning")),
            ProblemLevel::Note => ("·", msg!("mark-note")),
        };
        let mark = if self.accessible {
            self.say(word)
        } else {
            symbol.to_owned()
        };
        let sentence = self.say(&problem.message);
        format!("{mark} {}: {sentence}", problem.location())
    }

    fn write_error(&mut self, text: &str) {
        let text = fit::lines(text, self.widths.stderr);
        let text = kreisnetz_daemon::daemon::as_journal_error(&text).unwrap_or(text);
        self.show(&text);
    }

    pub(super) fn print_warnings(
        &mut self,
        source: AnswerSource,
        as_of: Moment,
        warnings: &[Warning],
    ) {
        let is_fresh = self.is_reader && self.now.unix() - as_of.unix() < OLD_AFTER_SECONDS;
        if source == AnswerSource::Store && !is_fresh {
            let as_of = instant(as_of, self.now);
            let note = if self.is_reader {
                msg!("note-old", as_of)
            } else {
                msg!("note-store", as_of)
            };
            self.note(&self.say(note));
        }
        for warning in warnings {
            let note = self.say(msg!("note-line", text = warning.message));
            // A quiet `sync` from cron may be all that a reader ever looks at.
            if !self.quiet || warning.kind == Some(WarningKind::Unresolved) {
                self.write_note(&note);
            }
        }
    }
}

pub(super) type WriteResult = Result<(), Failure>;

/// A reader that has gone is no failure. The command finishes its work, and keeps its exit code.
fn handle_write_error(error: io::Error) -> WriteResult {
    match error.kind() {
        ErrorKind::BrokenPipe => Ok(()),
        ErrorKind::StorageFull => Err(Failure::from(ErrorCode::DiskFull)),
        _ => Err(Failure::internal(format!("writing to stdout: {error}"))),
    }
}

pub(super) fn write_out(stdout: &mut dyn Write, text: &str) -> WriteResult {
    stdout
        .write_all(text.as_bytes())
        .and_then(|()| stdout.flush())
        .or_else(handle_write_error)
}
