//! The program behind `cargo testnet sim`. It starts no nodes.

// `.ci/run` selects the simulator's tests by the name of this module.
mod sim;

use std::process::ExitCode;

use clap::Parser;
use kreisnetz_testnet::cli::Sim;
use kreisnetz_testnet::terminal::Terminal;

/// The command line that the launcher passes on.
#[derive(Debug, Parser)]
#[command(name = "cargo testnet", bin_name = "cargo testnet")]
enum Cli {
    Sim(Sim),
}

fn main() -> ExitCode {
    let Cli::Sim(arguments) = Cli::parse();
    let terminal = Terminal::detect();
    match sim::run(terminal, &arguments) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            terminal.stderr_line(&format!("error: {error}"));
            ExitCode::from(error.exit_code())
        }
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::io::{BufRead, BufReader};
    use std::os::unix::process::ExitStatusExt;
    use std::process::{Command, Stdio};

    use rustix::process::{Pid, Signal, kill_process};

    use super::*;

    #[test]
    fn failed_scenario_exits_with_documented_code() {
        let error = sim::SimError::Violated {
            name: "churn".into(),
            seed: 7,
        };
        assert_eq!(error.exit_code(), 50);
    }

    /// Runs the simulator in a second process of this test binary.
    #[test]
    fn sigterm_ends_the_simulator() {
        const CHILD: &str = "KREISNETZ_TEST_SIM_CHILD";
        if std::env::var_os(CHILD).is_some() {
            let line = "testnet sim country --publishers 40 --entries 400 --seeds 0..10000";
            let Cli::Sim(arguments) = Cli::parse_from(line.split(' '));
            sim::run(Terminal::detect(), &arguments).unwrap();
            return;
        }
        let mut child = Command::new(std::env::current_exe().unwrap())
            .args(["--nocapture", "sigterm_ends_the_simulator"])
            .env(CHILD, "1")
            .stdout(Stdio::null())
            .stderr(Stdio::piped())
            .spawn()
            .unwrap();
        // The handlers are installed before the first progress line.
        let mut lines = BufReader::new(child.stderr.take().unwrap()).lines();
        let first = lines.next();
        kill_process(Pid::from_child(&child), Signal::TERM).unwrap();
        let signal = child.wait().unwrap().signal();
        assert_eq!(signal, Some(Signal::TERM.as_raw()), "{first:?}");
    }
}
