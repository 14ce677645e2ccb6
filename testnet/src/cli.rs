//! Command-line interface of `cargo testnet`.

use clap::{Args, Parser, Subcommand};

use crate::measure::Measure;
use crate::sim::Sim;
use crate::{attack, firewalls};

/// Start, inspect and stop a local network of real kreisnetz nodes.
#[derive(Debug, Parser)]
#[command(
    name = "cargo testnet",
    bin_name = "cargo testnet",
    version,
    after_help = "KREISNETZ_TESTNET_DIR names the folder of the nodes, KREISNETZ_BIN the program that they run."
)]
pub(crate) struct Cli {
    #[command(subcommand)]
    pub(crate) command: Command,
}

#[derive(Debug, Subcommand)]
pub(crate) enum Command {
    /// Start nodes on loopback, each with its own home, and publish the content of
    /// `testnet/content`.
    Up(Up),
    /// Start 8 nodes and show how a service is published, found and adopted, and how it survives an
    /// outage.
    Demo(Demo),
    /// Show the status of each node.
    Status,
    /// Run any kreisnetz command as one county: `exec uelzen -- search ehrenamt`.
    Exec(Exec),
    /// Send a signal to a node's process (default: SIGKILL).
    Kill(Kill),
    /// Restart a node, stopping it gracefully first if it is running.
    Restart(Restart),
    /// Stop all nodes and remove their homes.
    Down,
    /// Run a scenario in virtual time, with real engines, simulated links and stores, and hostile
    /// peers.
    Sim(Sim),
    /// Attack three real nodes with hostile peers and check that they keep working.
    Attack(attack::Arguments),
    /// Run seven counties behind realistic data centre firewalls and proxies. Requires root.
    Firewalls(firewalls::Arguments),
    /// Measure a running network: convergence time, propagation latency, and each node's memory and
    /// traffic.
    Measure(Measure),
}

/// Arguments of the `up` command.
#[derive(Args, Debug)]
pub(crate) struct Up {
    /// Number of nodes: the 8 demo counties first, then others ordered by AGS.
    #[arg(long, default_value_t = 8, value_parser = clap::value_parser!(u16).range(1..=401))]
    pub(crate) nodes: u16,
    /// Seed for keys and the network id. Testnets with the same seed are the same network.
    #[arg(long, default_value_t = 42)]
    pub(crate) seed: u64,
    /// Run every second node from an earlier commit of this checkout, to test compatibility.
    #[arg(long, value_name = "COMMIT")]
    pub(crate) beside: Option<String>,
}

/// Arguments of the `demo` command.
#[derive(Args, Debug)]
pub(crate) struct Demo {
    /// Stop the network after the demo. The exit code is 0 only if all steps passed.
    #[arg(long)]
    pub(crate) exit: bool,
}

/// Arguments of the `exec` command.
#[derive(Args, Debug)]
pub(crate) struct Exec {
    /// Slug, AGS or name of the county.
    pub(crate) node: String,
    /// The kreisnetz command and its arguments, after `--`.
    #[arg(last = true, required = true)]
    pub(crate) arguments: Vec<std::ffi::OsString>,
}

/// Arguments of the `kill` command.
#[derive(Args, Debug)]
pub(crate) struct Kill {
    /// Slug, AGS or name of the county.
    pub(crate) node: String,
    /// Number of the signal to send.
    #[arg(long, default_value_t = 9)]
    pub(crate) signal: i32,
}

/// Arguments of the `restart` command.
#[derive(Args, Debug)]
pub(crate) struct Restart {
    /// Slug, AGS or name of the county.
    #[arg(required_unless_present = "all", conflicts_with = "all")]
    pub(crate) node: Option<String>,
    /// Restart every node.
    #[arg(long)]
    pub(crate) all: bool,
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;
    use clap::CommandFactory;
    use clap::error::ErrorKind;

    fn parse(line: &str) -> Result<Cli, clap::Error> {
        Cli::try_parse_from(std::iter::once("testnet").chain(line.split_whitespace()))
    }

    #[test]
    fn cli_definition_is_valid() {
        Cli::command().debug_assert();
    }

    #[test]
    fn valid_commands_are_parsed() {
        for line in [
            "up",
            "up --nodes 400 --seed 7",
            "demo --exit",
            "status",
            "exec uelzen -- search ehrenamt --json",
            "kill 03360 --signal 15",
            "restart uelzen",
            "restart --all",
            "measure --json --rounds 20 --idle 600",
            "sim country --publishers 40 --entries 4000 --seed 7 --json",
            "sim all --seeds 0..500",
            "attack --list",
            "attack idle-guests --seconds 10",
            "firewalls --cut-answers --web-firewall",
            "firewalls --all",
            "down",
        ] {
            parse(line).expect(line);
        }
    }

    #[test]
    fn invalid_commands_are_usage_errors() {
        for line in [
            "",
            "upp",
            "up --latency 80ms",
            "status --watch",
            "partition uelzen coesfeld",
            "up --nodes 0",
            "up --nodes 402",
            "restart",
            "restart uelzen --all",
            "exec uelzen",
            "down uelzen",
            "sim",
            "sim join --seeds 5..5",
            "sim join --publishers 1",
            "attack",
            "attack idle-guests --seconds 0",
            "firewalls --all --cut-answers",
        ] {
            let error = parse(line).expect_err(line);
            assert_ne!(error.kind(), ErrorKind::DisplayHelp, "{line}");
            assert_eq!(error.exit_code(), 2, "{line}");
        }
    }

    #[test]
    fn exec_passes_arguments_through() {
        let Command::Exec(exec) = parse("exec uelzen -- adopt 1 --dry-run").unwrap().command else {
            panic!("exec")
        };
        assert_eq!(exec.arguments, ["adopt", "1", "--dry-run"]);
    }
}
