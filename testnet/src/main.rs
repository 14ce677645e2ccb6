//! `cargo testnet`: a launcher for real kreisnetz nodes on loopback, a demo and a simulator.
//!
//! Each node runs the production binary with its own home, keys and ports. The launcher starts the
//! processes and controls them through their CLI, without knowledge of catalogs or the protocol.
//! The simulator is independent of the launcher and starts no processes.

mod attack;
mod binary;
mod cli;
mod commands;
mod conditions;
mod content;
mod counties;
mod demo;
mod failure;
mod firewalls;
mod founders;
mod home;
mod interrupt;
mod join;
mod logs;
mod measure;
mod measurement;
mod network;
mod node;
mod parallel;
mod ports;
mod process;
mod progress;
mod pty;
mod sim;
mod state;
mod status;
mod step;
mod terminal;
mod up;
mod wait;

use std::process::ExitCode;

use clap::Parser;

use crate::cli::{Cli, Command};
use crate::failure::Failure;
use crate::terminal::Terminal;

fn main() -> ExitCode {
    let cli = Cli::parse();
    let terminal = Terminal::detect();
    match run(&cli, terminal) {
        Ok(()) => ExitCode::SUCCESS,
        Err(failure) => {
            terminal.stderr_line(&format!("error: {failure}"));
            if let Some(hint) = failure.hint() {
                terminal.stderr_line(&format!("  hint: {hint}"));
            }
            ExitCode::from(failure.exit_code())
        }
    }
}

fn run(cli: &Cli, terminal: Terminal) -> Result<(), Failure> {
    match &cli.command {
        Command::Exec(exec) => return commands::exec(exec),
        Command::Sim(_) if binary::is_unoptimised() => return Err(binary::run_optimised().into()),
        // A simulation cannot stop in the middle of a seed, and has nothing to clean up.
        Command::Sim(_) => interrupt::install_handlers(false).map_err(Failure::Signals)?,
        _ => interrupt::install_handlers(true).map_err(Failure::Signals)?,
    }

    match &cli.command {
        Command::Up(up) => commands::up(terminal, up),
        Command::Demo(demo) => demo::run(terminal.localised(), demo),
        Command::Status(status) => commands::status(terminal, status.json),
        Command::Logs(logs) => commands::logs(logs),
        Command::Add(add) => commands::add(terminal, &add.county),
        Command::Partition(partition) => commands::partition(terminal, &partition.nodes),
        Command::Heal => commands::partition(terminal, &[]),
        Command::Time(time) => commands::time(terminal, time.days),
        Command::Kill(kill) => commands::kill(terminal, &kill.node, kill.signal),
        Command::Restart(restart) => commands::restart(terminal, restart.node.as_deref()),
        Command::Down => commands::down(terminal),
        Command::Measure(options) => measure::run(terminal, options),
        Command::Sim(arguments) => sim::run(terminal, arguments).map_err(Failure::from),
        Command::Attack(arguments) => attack::run(terminal, arguments),
        Command::Firewalls(arguments) => firewalls::run(terminal, arguments),
        // Handled above.
        Command::Exec(_) => Ok(()),
    }
}
