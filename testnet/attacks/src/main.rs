//! The program behind `cargo testnet attack`. It starts its victims with the launcher's library.

mod attack;

use std::process::ExitCode;

use clap::Parser;
use kreisnetz_testnet::cli::Attack;
use kreisnetz_testnet::failure::Failure;
use kreisnetz_testnet::interrupt;
use kreisnetz_testnet::terminal::Terminal;

/// The command line that the launcher passes on.
#[derive(Debug, Parser)]
#[command(name = "cargo testnet", bin_name = "cargo testnet")]
enum Cli {
    Attack(Attack),
}

fn main() -> ExitCode {
    let Cli::Attack(arguments) = Cli::parse();
    let terminal = Terminal::detect();
    match run(terminal, &arguments) {
        Ok(()) => ExitCode::SUCCESS,
        Err(failure) => failure.report(terminal),
    }
}

fn run(terminal: Terminal, arguments: &Attack) -> Result<(), Failure> {
    interrupt::install_handlers(true).map_err(Failure::Signals)?;
    attack::run(terminal, arguments)
}
