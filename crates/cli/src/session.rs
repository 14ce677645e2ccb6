//! Per-command state: settings, global flags, client and output.

use std::path::Path;
use std::time::Duration;

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::args;
use kreisnetz_home::config::{Config, Loaded};

use crate::args::Global;
use crate::client::Client;
use crate::output::{Output, OutputFormat};
use crate::process::Process;
use crate::render::screen::Screen;
use crate::shell::shell_word;
use crate::{command_names, row_numbers, style};

/// Default response timeout, overridden by `--timeout`.
const TIMEOUT: Duration = Duration::from_secs(30);

/// Context passed to every command.
pub(super) struct Session<'a, B> {
    pub(super) backend: &'a B,
    pub(super) loaded: &'a Loaded,
    pub(super) global: &'a Global,
    pub(super) screen: &'a Screen,
    pub(super) output: Output<'a>,
}

impl<'a, B> Session<'a, B> {
    pub(super) fn new(
        backend: &'a B,
        loaded: &'a Loaded,
        global: &'a Global,
        screen: &'a Screen,
        process: &'a mut Process<'_>,
    ) -> Self {
        Self {
            backend,
            loaded,
            global,
            screen,
            output: output(process, global, screen),
        }
    }
}

impl<B> Session<'_, B> {
    pub(super) fn home(&self) -> &Path {
        self.loaded.home()
    }

    pub(super) fn config(&self) -> &Config {
        &self.loaded.config
    }

    pub(super) fn timeout(&self) -> Option<Duration> {
        timeout(self.global)
    }

    pub(super) fn client(&self) -> Client {
        client(self.loaded, self.global)
    }

    /// Preferred language tag for titles.
    pub(super) fn lang(&self) -> Option<String> {
        Some(self.output.language.tag().to_owned())
    }

    /// Starts the event stream if `--jsonl` is set.
    pub(super) fn start(&mut self, command: &str) -> Result<(), Failure> {
        if self.global.jsonl {
            self.output.start(command)
        } else {
            Ok(())
        }
    }

    pub(super) fn reference(&mut self, text: &str) -> Result<String, Failure> {
        let meant =
            row_numbers::resolve(self.home(), self.output.now, self.output.is_terminal, text)?;
        if let Some(list) = &meant.list {
            let note = self.output.language.text(
                "note-row",
                &args!["row" => text, "list" => command_names::translated(self.output.language, list), "ref" => &meant.reference],
            );
            self.output.say(&note);
        }
        Ok(meant.reference)
    }

    /// Resolves a list of references, which may contain commas and conjunctions: `1,2 und 3`.
    pub(super) fn references(&mut self, words: &[String]) -> Result<Vec<String>, Failure> {
        row_numbers::listed(words)
            .map(|name| self.reference(name))
            .collect()
    }

    /// Remembers the rows of a list that the command printed.
    pub(super) fn remember(&self, list: &str, refs: impl Iterator<Item = String>) {
        if self.output.is_terminal && !self.global.json && !self.global.jsonl {
            row_numbers::remember(
                self.home(),
                self.output.now,
                list.to_owned(),
                refs.collect(),
            );
        }
    }
}

fn timeout(global: &Global) -> Option<Duration> {
    let chosen = global.timeout.map_or(TIMEOUT, |span| span.duration());
    (!chosen.is_zero()).then_some(chosen)
}

/// Creates a client for the home's node, without checking that it is running.
pub(super) fn client(loaded: &Loaded, global: &Global) -> Client {
    let own = loaded.read_socket();
    // Members of the node's group cannot access its home, so fall back to the group socket.
    let read = loaded
        .group_socket()
        .filter(|group| !own.exists() && group.exists())
        .unwrap_or(own);
    Client::new(read, loaded.control_socket(), timeout(global))
}

fn output<'a>(process: &'a mut Process<'_>, global: &Global, screen: &Screen) -> Output<'a> {
    let form = match (global.json, global.jsonl) {
        (true, _) => OutputFormat::Json,
        (_, true) => OutputFormat::Events,
        _ => OutputFormat::Text,
    };
    Output {
        form,
        language: screen.language,
        is_terminal: process.terminals.stdout,
        home: global
            .home
            .as_ref()
            .map(|home| shell_word(&home.display().to_string())),
        quiet: global.quiet,
        widths: style::widths(process, screen.accessible),
        accessible: screen.accessible,
        draws_bars: process.terminals.stderr
            && !screen.accessible
            && !global.quiet
            && process.variable("TERM") != Some("dumb"),
        now: process.now,
        stdout: process.stdout,
        stderr: process.stderr,
    }
}
