//! Writes to stdout and stderr: text, or one JSON document.

use std::borrow::Cow;
use std::io::{self, ErrorKind, Write};
use std::path::Path;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::{Language, args};
use kreisnetz_api::{
    AnswerSource, ApiResponse, Document, Moment, Problem, ProblemLevel, Warning, terminal,
};
use kreisnetz_entries::text::slugify;
use kreisnetz_home::Instance;
use serde::Serialize;

use crate::fit;
use crate::process::Process;
use crate::shell::shell_quote;
use crate::style::{self, Widths};

/// Key that is added to a `Failure` to mark it as a broken pipe.
const BROKEN_PIPE_KEY: &str = "closed_pipe";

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

/// Age in seconds at which a read-only home's data counts as stale and triggers a warning.
const OLD_AFTER_SECONDS: i64 = 24 * 60 * 60;

pub(super) struct Output<'a> {
    pub(super) stdout: &'a mut dyn Write,
    pub(super) stderr: &'a mut dyn Write,
    pub(super) format: OutputFormat,
    pub(super) language: Language,
    pub(super) is_terminal: bool,
    /// Shell-quoted value of `--home`, which is added to suggested commands.
    pub(super) home: Option<String>,
    /// The command-line grammar, used to recognise suggested commands.
    pub(super) grammar: &'static clap::Command,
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
    pub(super) fn fallback(process: &'a mut Process<'_>, grammar: &'static clap::Command) -> Self {
        let accessible = process
            .env_var("ACCESSIBLE")
            .is_some_and(|value| value != "0");
        let flag = style::flag_value("--home", process);
        let home = home_flag(flag, &process.sources(flag.map(Path::new)).location.home);
        Self {
            format: OutputFormat::new(process.has_arg(&["--json"])),
            language: style::fallback_language(process),
            is_terminal: process.terminals.stdout,
            home,
            grammar,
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
        write_out(
            self.stdout,
            &format!("{}\n", terminal::block(text).trim_end()),
        )
    }

    /// Writes raw bytes. Fails if stdout is a terminal.
    pub(super) fn bytes(&mut self, mut content: impl io::Read) -> WriteResult {
        if self.is_terminal {
            return Err(Failure::new(ErrorCode::Usage).detail("terminal"));
        }
        io::copy(&mut content, self.stdout)
            .and_then(|_| self.stdout.flush())
            .map_err(|error| write_failure(&error))
    }

    /// Writes text wrapped to the terminal width, ensuring a trailing newline.
    pub(super) fn wrapped_text(&mut self, text: &str) -> WriteResult {
        self.lines(&fit::lines(&self.with_home_flag(text), self.widths.stdout))
    }

    /// Writes text without wrapping, ensuring a trailing newline.
    pub(super) fn text(&mut self, text: &str) -> WriteResult {
        self.lines(&self.with_home_flag(text))
    }

    fn lines(&mut self, text: &str) -> WriteResult {
        let line_break = if text.is_empty() || text.ends_with('\n') {
            ""
        } else {
            "\n"
        };
        write_out(self.stdout, &format!("{text}{line_break}"))
    }

    /// Adds `--home`, if given, to the commands in `text` so that they can be pasted.
    fn with_home_flag<'t>(&self, text: &'t str) -> Cow<'t, str> {
        self.home.as_deref().map_or(Cow::Borrowed(text), |home| {
            Cow::Owned(insert_home_flag(text, home, self.grammar))
        })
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

    fn write_note(&mut self, text: &str) {
        let text = fit::lines(&self.with_home_flag(text), self.widths.stderr);
        // If stderr is closed, there is nowhere to report the error.
        let _ = writeln!(self.stderr, "{text}");
    }

    /// Writes an error in the selected format.
    pub(super) fn failure(&mut self, failure: &Failure) {
        match self.format {
            OutputFormat::Text => {
                let text = failure_text(failure, self.language, self.accessible);
                self.write_error(&(text + &code_line(failure, self.language)));
            }
            OutputFormat::Json => drop(self.json(failure)),
        }
    }

    /// Explains why an answer is refused. The command goes on, so no exit code is named.
    pub(super) fn explain_failure(&mut self, failure: &Failure) {
        self.write_error(&failure_text(failure, self.language, self.accessible));
    }

    fn write_error(&mut self, text: &str) {
        let text = fit::lines(&self.with_home_flag(text), self.widths.stderr);
        let text = kreisnetz_daemon::daemon::as_journal_error(&text).unwrap_or(text);
        let _ = self.stderr.write_all(text.as_bytes());
    }

    pub(super) fn print_warnings(
        &mut self,
        source: AnswerSource,
        as_of: Moment,
        warnings: &[Warning],
    ) {
        let is_fresh = self.is_reader && self.now.unix() - as_of.unix() < OLD_AFTER_SECONDS;
        if source == AnswerSource::Store && !is_fresh {
            let key = if self.is_reader {
                "note-old"
            } else {
                "note-store"
            };
            let as_of = kreisnetz_api::i18n::instant(self.language, as_of, self.now);
            let note = self.language.text(key, &args!["as_of" => as_of]);
            self.note(&note);
        }
        for warning in warnings {
            let note = self
                .language
                .text("note-line", &args!["text" => warning.text(self.language)]);
            // A quiet `sync` from cron may be all that a reader ever looks at.
            if !self.quiet || warning.slug == "unresolved" {
                self.write_note(&note);
            }
        }
    }
}

/// Returns the `--home` value to add to suggested commands, if any.
///
/// For a named instance, always returns the instance name, because `sudo` does not pass on
/// `KREISNETZ_HOME`.
pub(super) fn home_flag(flag: Option<&str>, home: &Path) -> Option<String> {
    let instance = Instance::of_home(home).map(|instance| instance.to_string());
    instance.as_deref().or(flag).map(shell_quote)
}

/// Adapts the systemd unit names and paths in `text` to the instance `name`.
fn name_instance(text: &str, name: &str) -> String {
    let mut result = String::with_capacity(text.len());
    let mut in_arguments = false;
    for word in text.split_inclusive(char::is_whitespace) {
        let unit = ["kreisnetz-backup", "kreisnetz"]
            .into_iter()
            .find_map(|unit| Some((unit, word.strip_prefix(unit)?)))
            .filter(|(_, rest)| in_arguments && !rest.starts_with('@'));
        match unit {
            Some((unit, rest)) => result.extend([unit, "@", name, rest]),
            None => result.push_str(word),
        }

        in_arguments = match word.trim() {
            "systemctl" | "journalctl" => true,
            "" | "-u" | "start" | "stop" | "restart" | "reload" | "status" => in_arguments,
            // Only the timer is followed by another unit.
            word => in_arguments && word.ends_with(".timer"),
        };
    }

    let credential = format!("/etc/kreisnetz/instances/{name}/signing.key.cred");
    result.replace("/etc/kreisnetz/signing.key.cred", &credential)
}

/// Inserts `--home` into each `kreisnetz` command in `text`, except `help`.
pub(super) fn insert_home_flag(text: &str, home: &str, grammar: &clap::Command) -> String {
    const PROGRAM: &str = "kreisnetz ";
    let mut result = String::with_capacity(text.len());
    let mut rest = text;
    while let Some(index) = rest.find(PROGRAM) {
        let (before, command) = rest.split_at(index + PROGRAM.len());
        result.push_str(before);

        let word = command
            .split(|c: char| !c.is_lowercase())
            .next()
            .unwrap_or_default();
        let takes_home = grammar
            .find_subcommand(slugify(word))
            .is_some_and(|command| command.get_name() != "help");
        if takes_home && !command.starts_with("status --all") {
            result.push_str(&format!("--home {home} "));
        }
        rest = command;
    }
    result.push_str(rest);

    match home.strip_prefix('@') {
        Some(name) if !name.contains('/') => name_instance(&result, name),
        _ => result,
    }
}

/// Result of writing output. If the error is a broken pipe, the program exits silently.
pub(super) type WriteResult = Result<(), Failure>;

pub(super) fn is_broken_pipe(failure: &Failure) -> bool {
    failure.code() == ErrorCode::Internal && failure.context().contains_key(BROKEN_PIPE_KEY)
}

fn write_failure(error: &io::Error) -> Failure {
    match error.kind() {
        ErrorKind::BrokenPipe => Failure::new(ErrorCode::Internal).with(BROKEN_PIPE_KEY, true),
        ErrorKind::StorageFull => Failure::new(ErrorCode::DiskFull),
        _ => Failure::internal(format!("writing to stdout: {error}")),
    }
}

pub(super) fn write_out(stdout: &mut dyn Write, text: &str) -> WriteResult {
    stdout
        .write_all(text.as_bytes())
        .and_then(|()| stdout.flush())
        .map_err(|error| write_failure(&error))
}

/// Formats an error as human-readable text.
pub(super) fn failure_text(failure: &Failure, language: Language, accessible: bool) -> String {
    let mut text = String::new();
    for (index, line) in failure.message(language).lines().enumerate() {
        let line = args!["text" => line];
        let key = if index == 0 {
            "failure-first"
        } else {
            "failure-more"
        };
        text.push_str(&language.text(key, &line));
        text.push('\n');
    }

    for problem in failure.problems() {
        let line = problem_line(problem, language, accessible);
        text.push_str(&format!("  {line}\n"));
    }
    for hint in failure.hints(language) {
        let line = language.text("failure-hint", &args!["text" => hint]);
        text.push_str(&format!("  {line}\n"));
    }
    text
}

/// Formats the last line of an error that ends the command: its help topic, code and exit code.
fn code_line(failure: &Failure, language: Language) -> String {
    let help = language.text("failure-help", &args!["topic" => failure.help_topic()]);
    let code = language.text(
        "failure-code",
        &args!["slug" => failure.code().as_str(), "exit" => failure.exit_code().to_string()],
    );
    format!("  {help:<45} {code}\n")
}

/// Formats a problem as `! file:line:column: key: sentence`.
pub(crate) fn problem_line(problem: &Problem, language: Language, accessible: bool) -> String {
    let (symbol, word) = match problem.level {
        ProblemLevel::Error => ("✗", "mark-error"),
        ProblemLevel::Warning => ("!", "mark-warning"),
        ProblemLevel::Note => ("·", "mark-note"),
    };
    let mark = if accessible {
        language.say(word)
    } else {
        symbol.to_owned()
    };

    let mut location = terminal::line(&problem.file);
    for number in [problem.line, problem.column].into_iter().flatten() {
        location.push_str(&format!(":{number}"));
    }

    let sentence = problem.text(language);
    let is_mentioned = |key: &str| {
        sentence.contains(&format!("\"{key}\"")) || sentence.contains(&format!("„{key}“"))
    };
    let key = problem
        .key
        .as_deref()
        .map(terminal::line)
        .filter(|key| !key.is_empty() && !is_mentioned(key));
    match key {
        Some(key) => format!("{mark} {location}: {key}: {sentence}"),
        None => format!("{mark} {location}: {sentence}"),
    }
}

#[cfg(test)]
mod tests {
    use super::insert_home_flag;

    #[test]
    fn suggested_commands_include_the_instance_name() {
        for (text, expected) in [
            (
                "sudo systemctl start kreisnetz\nkreisnetz peers",
                "sudo systemctl start kreisnetz@u\nkreisnetz --home @u peers",
            ),
            (
                "journalctl -u\n  kreisnetz -p warning",
                "journalctl -u\n  kreisnetz@u -p warning",
            ),
            (
                "systemctl status kreisnetz-backup.timer kreisnetz-backup.service",
                "systemctl status kreisnetz-backup@u.timer kreisnetz-backup@u.service",
            ),
            ("kreisnetz status --all", "kreisnetz status --all"),
        ] {
            let grammar = &crate::commands::GRAMMAR;
            assert_eq!(insert_home_flag(text, "@u", grammar), expected);
        }
    }

    #[test]
    fn adds_home_flag_to_suggested_commands() {
        let text = insert_home_flag(
            "hint: kreisnetz peers, kreisnetz help reachability\n  sudo -u kreisnetz kreisnetz run",
            "/srv/u",
            &crate::commands::GRAMMAR,
        );
        assert_eq!(
            text,
            "hint: kreisnetz --home /srv/u peers, kreisnetz help reachability\n  sudo -u kreisnetz kreisnetz --home /srv/u run"
        );
    }
}
