//! The `kreisnetz` command line: parses arguments, queries the node or its store, and prints the
//! response.
//!
//! Each command is one module in [`commands`]. It reaches the running node through the control API
//! ([`client`]); if no node is running, read-only commands open the store instead. [`render`] has
//! the layout code that commands share.
//!
//! This crate may depend on any other crate in the workspace. Only tests and tools depend on it.

// Tests read back files that they wrote themselves.
#![cfg_attr(test, allow(clippy::disallowed_methods))]

mod args;
mod asset_files;
mod bundle_file;
pub mod client;
pub mod commands;
mod connect;
mod corrections;
mod embedded;
mod fit;
mod folders;
mod handover;
mod interrupt;
mod invocation;
mod output;
mod page_url;
mod pager;
mod parse_errors;
mod process;
mod progress;
mod prompts;
pub mod render;
mod row_numbers;
mod secret_screen;
mod session;
mod signing;
mod style;
#[cfg(test)]
mod tests;
mod update;

pub use process::{Process, Terminals};

use std::io::{BufReader, stderr, stdin, stdout};
use std::process::ExitCode;

use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::moment_of;
use kreisnetz_home::clock::Clock;
use kreisnetz_home::hardening::protect_memory;
use rustix::termios::tcgetwinsize;

use output::{Output, OutputFormat};

/// Runs the program with this process's arguments, environment and streams.
pub fn main() -> ExitCode {
    if let Some(exit) = kreisnetz_extract::enter() {
        return exit;
    }

    // Best effort: a sandbox may forbid this.
    let _ = protect_memory();
    kreisnetz_home::panics::install_hook();
    let sources = kreisnetz_home::config::Sources::from_process(None);
    // Tests can override the clock. An invalid override is reported by the commands that sign.
    let clock = Clock::from_variables(&sources.variables).unwrap_or(Clock::System);

    let mut input = BufReader::new(stdin());
    let mut out = stdout();
    let mut err = stderr();
    let window = tcgetwinsize(&out).or_else(|_| tcgetwinsize(&err)).ok();
    let mut process = Process {
        // `run` refuses an argument that this conversion has altered.
        args: std::env::args_os()
            .skip(1)
            .map(|word| word.to_string_lossy().into_owned())
            .collect(),
        env: sources.variables,
        system_dir: sources.system,
        stdin: &mut input,
        stdout: &mut out,
        stderr: &mut err,
        terminals: Terminals::detect(),
        tty_path: "/dev/tty".into(),
        columns: window.map(|window| window.ws_col),
        rows: window.map(|window| window.ws_row),
        owns_signals: true,
        now: moment_of(clock.now()),
    };
    ExitCode::from(run_process(&mut process))
}

/// Runs one invocation and returns its exit code.
pub fn run_process(process: &mut Process<'_>) -> u8 {
    match run(process) {
        Ok(exit) => exit,
        Err(failure) => {
            Output::fallback(process).failure(&failure);
            failure.exit_code()
        }
    }
}

fn run(process: &mut Process<'_>) -> Result<u8, Failure> {
    let first_word = process.args.first();
    if first_word.is_some_and(|word| word == commands::completions::REQUEST) {
        return commands::completions::complete(process);
    }

    let is_garbled = |word: &&String| word.contains(char::REPLACEMENT_CHARACTER);
    if let Some(value) = process.args.iter().find(is_garbled) {
        let hint = msg!("hint-usage-argument_encoding");
        return Err(failure!("error-usage-argument_encoding", value).hint(hint));
    }

    let has_command = !commands::positionals(&process.args).is_empty();
    let is_version_flag = |word: &&mut String| matches!(word.as_str(), "--version" | "-V");
    if !has_command && let Some(flag) = process.args.iter_mut().find(is_version_flag) {
        "version".clone_into(flag);
    }

    let wants_help = process.has_arg(&["-h", "--help", "--hilfe", "-help", "-?", "/?"]);
    let command = commands::find_command(&process.args);
    if wants_help {
        let subcommand = commands::find_subcommand(&process.args);
        return pager::run(process, Some("help"), |process| {
            commands::help::print(process, subcommand.as_deref().or(command))
        });
    }
    match commands::parse(&process.args) {
        Ok(matches) => pager::run(process, command, |process| {
            commands::dispatch(process, &matches)
        }),
        Err(error) => greet_or_fail(process, &error),
    }
}

/// Greets a user who gave no command. Any other parse error is a failure.
fn greet_or_fail(process: &mut Process<'_>, error: &clap::Error) -> Result<u8, Failure> {
    invocation::try_drop_root(process);
    let words = process.args.clone();
    let mut output = Output::fallback(process);
    if !parse_errors::lacks_command(error, &words) || output.format == OutputFormat::Json {
        let failure = parse_errors::failure(error, &words, &output);
        return commands::status::report_usage(&words, failure, &mut output);
    }
    output
        .wrapped_text(&output.say(msg!("greeting")))
        .map(|()| 0)
}
