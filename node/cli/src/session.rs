//! Per-command state: settings, global flags, client and output.

use std::borrow::Borrow;
use std::io::{BufRead, Read};
use std::path::{Path, PathBuf};
use std::time::Duration;

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::{Message, msg};
use kreisnetz_api::{ApiResponse, Document};
use kreisnetz_home::config::{Config, LoadedConfig};
use kreisnetz_home::{DASH, io_failure, read_prefix};
use serde::Serialize;

use crate::args::Global;
use crate::client::Client;
use crate::output::{Output, OutputFormat, WriteResult};
use crate::process::Process;
use crate::render::page::{Page, ROWS, Window};
use crate::render::screen::{Layout, Screen};
use crate::row_numbers::{Numbered, Resolved};
use crate::{page_url, row_numbers, style};

/// Context passed to every command.
pub(super) struct Session<'a> {
    pub(super) loaded: &'a LoadedConfig,
    pub(super) global: &'a Global,
    pub(super) screen: &'a Screen,
    pub(super) output: Output<'a>,
    pub(super) stdin: &'a mut dyn BufRead,
    /// Path of the controlling terminal. `None` in non-interactive use.
    pub(super) terminal: Option<PathBuf>,
    pub(super) has_alternate_screen: bool,
    /// Whether prompts may take over the terminal, which then is standard input and output.
    pub(super) can_edit_lines: bool,
    /// Created at the first such prompt.
    pub(super) line_editor: Option<rustyline::DefaultEditor>,
    /// How long the command has synced and fetched. It counts against the `--timeout` of a download.
    pub(super) time_spent: Duration,
    /// Whether the command has tried in vain to refresh the catalogs.
    pub(super) is_stale: bool,
}

impl<'a> Session<'a> {
    pub(super) fn new(
        loaded: &'a LoadedConfig,
        global: &'a Global,
        screen: &'a Screen,
        process: &'a mut Process<'_>,
    ) -> Self {
        let term = process.env_var("TERM");
        let has_alternate_screen = term.is_some_and(|term| term != "dumb") && !screen.accessible;
        let show_progress_bars =
            process.terminals.stderr && !screen.accessible && !global.quiet && term != Some("dumb");

        let output = Output {
            format: OutputFormat::new(global.json),
            language: screen.language,
            is_terminal: process.terminals.stdout,
            installation: screen.installation.clone(),
            quiet: global.quiet,
            widths: style::widths(process, screen.accessible),
            accessible: screen.accessible,
            show_progress_bars,
            is_reader: kreisnetz_home::Home::new(loaded.home()).is_reader(),
            now: process.now,
            stdout: process.stdout,
            stderr: process.stderr,
        };

        Self {
            loaded,
            global,
            screen,
            output,
            stdin: process.stdin,
            can_edit_lines: process.owns_signals
                && process.terminals.stdin
                && process.terminals.stdout
                && screen.layout() == Layout::Terminal,
            line_editor: None,
            time_spent: Duration::ZERO,
            is_stale: false,
            terminal: (process.terminals.stdin && !global.no_input)
                .then(|| process.tty_path.clone()),
            has_alternate_screen,
        }
    }

    /// Renders `message`, with suggested commands that the user can paste.
    pub(super) fn say(&self, message: impl Borrow<Message>) -> String {
        self.screen.say(message)
    }

    /// Prints a response in the selected format. `render` produces the text form.
    pub(super) fn print<T: Document + Serialize>(
        &mut self,
        response: &ApiResponse<T>,
        render: impl FnOnce(&ApiResponse<T>, &Screen) -> String,
    ) -> WriteResult {
        let screen = self.screen;
        self.output
            .write_response(response, || render(response, screen))
    }

    /// Prints a response whose text form is `page`. `list` is the command that asked for it.
    pub(super) fn print_page<T: Document + Serialize>(
        &mut self,
        list: &str,
        response: &ApiResponse<T>,
        page: Page,
    ) -> WriteResult {
        // After a view without rows, the numbers of the list above it still apply.
        if !page.references.is_empty() {
            self.remember_rows(
                Numbered::References,
                list.trim_end(),
                page.references.into_iter(),
            );
        }
        self.output.write_response(response, || page.text)?;
        if self.output.format == OutputFormat::Text && !page.footer.is_empty() {
            self.output.note(&page.footer);
        }
        Ok(())
    }

    /// Returns the rows to print. Only a terminal has a default limit.
    pub(super) fn window(&self, offset: Option<u64>, mut limit: Option<u64>) -> Window {
        if self.output.is_terminal && !self.global.json {
            limit.get_or_insert(ROWS);
        }
        Window {
            offset: offset.unwrap_or(0),
            limit,
        }
    }

    /// Like [`Self::window`], for `list`. A pager pages it, so it has as many rows as can be numbered.
    pub(super) fn list_window(&self, offset: Option<u64>, mut limit: Option<u64>) -> Window {
        if self.screen.layout() == Layout::Terminal && !self.global.json {
            limit.get_or_insert(row_numbers::ROWS_MAX as u64);
        }
        self.window(offset, limit)
    }

    /// Lists the settings that have no effect, on stderr.
    pub(super) fn note_ignored_settings(&mut self) {
        for problem in self.loaded.ignored() {
            let line = self.output.problem_line(problem);
            self.output.note(&line);
        }
        if self.loaded.require_valid().is_err() {
            self.output.note(&self.screen.say(msg!("config-ignored")));
        }
    }

    /// Prints text that is meant to be forwarded, without wrapping it. Prints nothing unless the
    /// output format is text.
    pub(super) fn print_for_others(&mut self, text: &str) -> WriteResult {
        if self.output.format != OutputFormat::Text {
            return Ok(());
        }
        self.output.verbatim(text)
    }

    /// Reads up to `limit + 1` bytes from a file, or from stdin for `-`. The extra byte lets the
    /// caller detect oversized input.
    pub(super) fn read(&mut self, path: &Path, limit: u64) -> Result<Vec<u8>, Failure> {
        let read = if path == Path::new(DASH) {
            let mut bytes = Vec::new();
            (&mut self.stdin)
                .take(limit + 1)
                .read_to_end(&mut bytes)
                .map(|_| bytes)
        } else {
            self.as_user(path, || read_prefix(path, limit + 1))
        };
        read.map_err(|error| io_failure(path, &error))
    }

    /// Runs `work`, which accesses a `path` that the user has named, with her rights.
    pub(super) fn as_user<T>(&self, path: &Path, work: impl FnOnce() -> T) -> T {
        kreisnetz_home::Home::new(self.home()).as_user(path, work)
    }

    pub(super) fn home(&self) -> &Path {
        self.loaded.home()
    }

    pub(super) fn config(&self) -> &Config {
        &self.loaded.config
    }

    /// Returns the value of `--timeout`, if given. Zero means no limit.
    pub(super) fn timeout_flag(&self) -> Option<Duration> {
        self.global.timeout.map(|span| span.duration())
    }

    /// Creates a client for the home's node, without checking that it is running.
    pub(super) fn client(&self) -> Client {
        let own = self.loaded.read_socket();
        // Members of the node's group cannot access its home, so fall back to the group socket.
        let read = self
            .loaded
            .group_socket()
            .filter(|group| !own.exists() && group.exists())
            .unwrap_or(own);
        Client::for_command(read, self.loaded, self.timeout_flag())
    }

    /// Converts a row number or URL into an entry reference. Other text is unchanged.
    pub(super) fn reference(&mut self, text: &str) -> Result<String, Failure> {
        if let Some(reference) = page_url::reference(text)? {
            return Ok(reference);
        }
        let resolved = self.resolve_row(Numbered::References, text)?;
        if let Some(list) = &resolved.list {
            let (command, arguments) = list.split_at(list.find(' ').unwrap_or(list.len()));
            let list = self.screen.language.command_name(command) + arguments;
            let note = self.say(msg!("note-row", row = text, list, ref = resolved.reference));
            self.output.note(&note);
        }
        Ok(resolved.reference)
    }

    /// Looks up `text` if it is a row number.
    pub(super) fn resolve_row(&self, what: Numbered, text: &str) -> Result<Resolved, Failure> {
        let output = &self.output;
        row_numbers::resolve(self.home(), what, output.now, output.is_terminal, text)
    }

    /// Resolves a list of references such as `1,2 und 3`.
    pub(super) fn references(&mut self, words: &[String]) -> Result<Vec<String>, Failure> {
        let mut expanded = Vec::new();
        for word in words {
            expanded.extend(page_url::references(word)?.unwrap_or_else(|| vec![word.clone()]));
        }
        row_numbers::split_references(&expanded)
            .map(|name| self.reference(name))
            .collect()
    }

    /// Saves the rows of a printed list, so that later commands can use row numbers.
    pub(super) fn remember_rows(
        &self,
        what: Numbered,
        list: &str,
        refs: impl Iterator<Item = String>,
    ) {
        if self.output.is_terminal && !self.global.json {
            row_numbers::remember(
                self.home(),
                what,
                self.output.now,
                list.to_owned(),
                refs.collect(),
            );
        }
    }
}
