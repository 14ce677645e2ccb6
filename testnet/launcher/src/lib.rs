//! `cargo testnet`: a launcher for real kreisnetz nodes on loopback, and a demo.
//!
//! Each node runs the production binary with its own home, keys and ports. The launcher starts the
//! processes and controls them through their CLI, without knowledge of catalogs or the protocol.
//!
//! The simulator (`testnet/sim`) and the attacks (`testnet/attacks`) are separate packages, to which
//! the launcher hands `sim` and `attack` over. Only what they use is public.

mod assets;
pub mod binary;
pub mod cli;
mod commands;
mod conditions;
pub mod content;
pub mod counties;
mod demo;
pub mod failure;
mod firewalls;
pub mod founders;
pub mod home;
pub mod interrupt;
mod join;
mod logs;
pub mod measure;
pub mod measurement;
pub mod network;
pub mod node;
mod parallel;
mod pilot;
pub mod ports;
mod process;
pub mod progress;
mod pty;
pub mod state;
mod status;
mod step;
pub mod terminal;
pub mod up;
pub mod wait;

use std::process::ExitCode;

use clap::Parser;

use crate::cli::{Cli, Command};
use crate::failure::Failure;
use crate::terminal::Terminal;

/// Runs the command given on the command line.
pub fn main() -> ExitCode {
    let cli = Cli::parse();
    let terminal = Terminal::detect();
    match run(&cli, terminal) {
        Ok(()) => ExitCode::SUCCESS,
        Err(failure) => failure.report(terminal),
    }
}

fn run(cli: &Cli, terminal: Terminal) -> Result<(), Failure> {
    match &cli.command {
        Command::Exec(exec) => return commands::exec(exec),
        Command::Sim(_) => return Err(binary::run_simulator().into()),
        Command::Attack(_) => return Err(binary::run_attacks().into()),
        _ => interrupt::install_handlers(true).map_err(Failure::Signals)?,
    }

    match &cli.command {
        Command::Up(up) => commands::up(terminal, up),
        Command::Demo(demo) => demo::run(terminal.localised(), demo),
        Command::Status(status) => commands::status(terminal, status),
        Command::Wait(wait) => commands::wait(terminal, wait),
        Command::Logs(logs) => commands::logs(logs),
        Command::Add(add) => commands::add(terminal, &add.county),
        Command::Partition(partition) => commands::partition(terminal, &partition.nodes),
        Command::Heal => commands::partition(terminal, &[]),
        Command::Time(time) => commands::time(terminal, time.days),
        Command::Kill(kill) => commands::kill(terminal, &kill.node, kill.signal),
        Command::Restart(restart) => commands::restart(terminal, restart.node.as_deref()),
        Command::Down => commands::down(terminal),
        Command::Measure(options) => measure::run(terminal, options),
        Command::Firewalls(arguments) => firewalls::run(terminal, arguments),
        Command::Pilot(arguments) => pilot::run(terminal, arguments),
        // Handled above.
        Command::Exec(_) | Command::Sim(_) | Command::Attack(_) => Ok(()),
    }
}
