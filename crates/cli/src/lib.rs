//! The `kreisnetz` command line: parses arguments, queries the node or its store, and prints the
//! response.
//!
//! Commands reach the running node through the control API ([`client`]). If no node is running,
//! read-only commands open the store instead. Operations on the home itself, such as creating an
//! identity, go through the [`Backend`] trait, which is implemented by
//! [`node_backend::NodeBackend`] and mocked in tests.
//!
//! This crate may depend on any other crate in the workspace. Only tests and tools depend on it.
//!
//! `args` defines the grammar, `dispatch` routes to the modules in `commands`, and [`render`]
//! formats responses as text.

// Tests read back files that they wrote themselves.
#![cfg_attr(test, allow(clippy::disallowed_methods))]

mod args;
mod backend;
pub mod client;
mod command_names;
mod commands;
mod connect;
mod dispatch;
mod draft_paths;
mod fields;
mod fit;
mod help;
mod interrupt;
mod man;
pub mod node_backend;
mod output;
mod parse_errors;
mod process;
mod progress;
mod prompts;
pub mod render;
mod row_numbers;
mod runtime;
mod secret_screen;
mod session;
mod shell;
mod style;
#[cfg(test)]
mod tests;

pub use backend::{Backend, Made};
pub use kreisnetz_node::daemon::Verbosity;
pub use process::{Process, Terminals};

use std::io::{BufReader, stderr, stdin, stdout};
use std::path::Path;
use std::process::ExitCode;

use clap::CommandFactory;
use kreisnetz_api::Moment;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::Language;
use kreisnetz_home::Home;
use rustix::termios::tcgetwinsize;

use crate::render::monitoring;
use args::{Call, Command, Shell};
use output::{Output, OutputFormat, Written};

/// Runs the program with this process's arguments, environment and streams.
pub fn main(backend: &impl Backend, now: Moment) -> ExitCode {
    kreisnetz_home::system::panics::mute_caught();
    let sources = kreisnetz_home::config::Sources::of_process(None);
    let (mut input, mut out, mut err) = (BufReader::new(stdin()), stdout(), stderr());
    let window = tcgetwinsize(&out).or_else(|_| tcgetwinsize(&err)).ok();
    let mut process = Process {
        // A non-UTF-8 argument cannot match anything, so a lossy conversion is enough for error
        // messages.
        words: std::env::args_os()
            .skip(1)
            .map(|word| word.to_string_lossy().into_owned())
            .collect(),
        variables: sources.variables,
        system: sources.system,
        stdin: &mut input,
        stdout: &mut out,
        stderr: &mut err,
        terminals: Terminals::of_process(),
        terminal: "/dev/tty".into(),
        columns: window.map(|window| window.ws_col),
        rows: window.map(|window| window.ws_row),
        owns_signals: true,
        now,
    };
    ExitCode::from(call(backend, &mut process))
}

/// Runs one invocation and returns its exit code.
pub fn call(backend: &impl Backend, process: &mut Process<'_>) -> u8 {
    match attempt(backend, process) {
        Ok(exit) => exit,
        Err(failure) if output::is_closed(&failure) => 0,
        Err(failure) => {
            let language = style::language_of_words(process);
            plain(process, language).failure(&failure);
            failure.exit()
        }
    }
}

fn attempt(backend: &impl Backend, process: &mut Process<'_>) -> Result<u8, Failure> {
    if process.has_word(&["-h", "--help", "--hilfe"]) {
        let topic = parse_errors::command_of(&process.words);
        return help(process, topic).map(|()| 0);
    }
    if process
        .words
        .first()
        .is_some_and(|word| word == "--version")
    {
        process.words[0] = "version".to_owned();
    }
    let call = match Call::read(&process.words).inspect_err(|_| drop_root(process)) {
        Ok(call) => call,
        Err(error)
            if parse_errors::lacks_command(&error, &process.words)
                && !process.has_word(&["--json", "--jsonl"]) =>
        {
            let language = style::language_of_words(process);
            return plain(process, language)
                .prose(&language.say("greeting"))
                .map(|()| 0);
        }
        Err(error) => return Err(parse_errors::failure(&error, &process.words)),
    };
    let Call { global, command } = call;
    match command {
        Command::Help(topic) => help(process, topic.topic.first().map(String::as_str)).map(|()| 0),
        Command::Completions(shell) => completions(process, shell.shell).map(|()| 0),
        Command::Man(given) => {
            let language = style::language_of_words(process);
            match given.to {
                Some(_) if global.dry_run => {}
                Some(folder) => man::write(&folder, language)?,
                None => plain(process, language).text(&man::overview(language)?)?,
            }
            Ok(0)
        }
        command => {
            let monitor = command.monitor();
            let done = dispatch::run(backend, process, global, command);
            match (monitor, done) {
                // Report early errors, such as unreadable settings, in the monitoring format too.
                (Some(monitor), Err(failure)) if !output::is_closed(&failure) => {
                    let language = style::language_of_words(process);
                    let (line, exit) = monitoring::line(monitor, Err(&failure), language);
                    plain(process, language).text(&line).map(|()| exit)
                }
                (_, done) => done,
            }
        }
    }
}

/// Re-executes as the home's owner to get the configured language, since root does not read the
/// home's settings. On failure, the language comes from the environment.
fn drop_root(process: &Process<'_>) {
    let sources = process.sources(style::value_of("--home", process).map(Path::new));
    let _ = Home::new(sources.place.home).become_owner(&[]);
}

fn help(process: &mut Process<'_>, topic: Option<&str>) -> Written {
    drop_root(process);
    let language = style::language_of_words(process);
    let height = style::height(process);
    let mut output = plain(process, language);
    let text = help::page(topic, language, output.widths.stdout, height)?;
    output.text(&text)
}

fn completions(process: &mut Process<'_>, shell: Shell) -> Written {
    let shell = match shell {
        Shell::Bash => clap_complete::Shell::Bash,
        Shell::Zsh => clap_complete::Shell::Zsh,
        Shell::Fish => clap_complete::Shell::Fish,
    };
    let mut script = Vec::new();
    clap_complete::generate(shell, &mut Call::command(), "kreisnetz", &mut script);
    plain(process, Language::English).text(&String::from_utf8_lossy(&script))
}

/// Creates an output for use before the flags and settings are parsed, or if they are invalid.
fn plain<'a>(process: &'a mut Process<'_>, language: Language) -> Output<'a> {
    let form = match (
        process.has_word(&["--json"]),
        process.has_word(&["--jsonl"]),
    ) {
        (true, _) => OutputFormat::Json,
        (_, true) => OutputFormat::Events,
        _ => OutputFormat::Text,
    };
    let accessible = process
        .variable("ACCESSIBLE")
        .is_some_and(|value| value != "0");
    let (is_terminal, now) = (process.terminals.stdout, process.now);
    let home = style::value_of("--home", process).map(shell::shell_word);
    Output {
        widths: style::widths(process, accessible),
        stdout: process.stdout,
        stderr: process.stderr,
        form,
        language,
        is_terminal,
        home,
        quiet: false,
        accessible,
        draws_bars: false,
        now,
    }
}
