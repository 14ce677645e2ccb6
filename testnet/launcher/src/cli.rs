//! Command-line interface of `cargo testnet`.
//!
//! The arguments of the simulator and the attacks are also defined here, so that help and usage
//! errors need no build of those packages.

mod sim;

use clap::{Args, Parser, Subcommand};

pub use self::sim::Sim;
use crate::measure::Measure;
use crate::{firewalls, pilot};

/// Start, inspect and stop a local network of real kreisnetz nodes.
#[derive(Debug, Parser)]
#[command(
    name = "cargo testnet",
    bin_name = "cargo testnet",
    version,
    after_help = "KREISNETZ_TESTNET_DIR names the folder of the nodes, KREISNETZ_BIN the program that they run, KREISNETZ_LOG__LEVEL how much they log."
)]
pub(crate) struct Cli {
    #[command(subcommand)]
    pub(crate) command: Command,
}

#[derive(Debug, Subcommand)]
pub(crate) enum Command {
    /// Start nodes and their web pages on loopback, and publish the examples in `testnet/content`.
    Up(Up),
    /// Watch a county find and adopt what another has built. The solution and the network outlive
    /// their founder.
    Demo(Demo),
    /// Show each node with its state and its neighbours, and which catalogs it lacks.
    Status(Status),
    /// Wait until some nodes, or all running ones, have the same catalogs.
    Wait(Wait),
    /// Print the log of one node, or of all nodes in chronological order, with counties in place of
    /// their ids.
    Logs(Logs),
    /// Run any kreisnetz command as one county: `exec uelzen -- search ehrenamt`.
    Exec(Exec),
    /// Send a signal to a node's process (default: SIGKILL).
    Kill(Kill),
    /// Rebuild the program and restart a node, stopping it gracefully first if it is running.
    Restart(Restart),
    /// Start a node for one more county. The county becomes a member once three counties vouch for
    /// it.
    Add(Add),
    /// Cut counties off from the others: `partition uelzen coesfeld`. Restarts the running nodes.
    Partition(Partition),
    /// End the partition. Restarts the running nodes.
    Heal,
    /// Move all clocks forward: `time +400d`. Restarts the running nodes.
    Time(Time),
    /// Stop all nodes and remove their homes.
    Down,
    /// Run a scenario in virtual time, with real engines, simulated links and stores, and hostile
    /// peers.
    Sim(Sim),
    /// Attack three real nodes with hostile peers and check that they keep working.
    Attack(Attack),
    /// Run seven counties behind realistic data centre firewalls and proxies. Requires root.
    Firewalls(firewalls::Arguments),
    /// Run counties over delayed links with restarts and outages. Check that changes and a recall
    /// arrive in time, and what an idle node costs.
    Pilot(pilot::Arguments),
    /// Measure a running network: convergence time, propagation latency, and each node's memory and
    /// traffic.
    Measure(Measure),
}

/// Arguments of the `up` command.
#[derive(Args, Debug)]
pub(crate) struct Up {
    /// Number of nodes to start.
    ///
    /// The 8 demo counties come first, then the others in order of their AGS.
    /// The first 16 nodes serve web pages.
    #[arg(long, default_value_t = 8, value_parser = clap::value_parser!(u16).range(1..=401))]
    pub(crate) nodes: u16,
    /// Seed for keys and the network id. Testnets with the same seed are the same network.
    #[arg(long, default_value_t = 42)]
    pub(crate) seed: u64,
}

/// Arguments of the `demo` command.
#[derive(Args, Debug)]
pub(crate) struct Demo {
    /// Stop the network after the demo. The exit code is 0 only if all steps passed.
    #[arg(long)]
    pub(crate) exit: bool,
}

/// Arguments of the `attack` command.
#[derive(Args, Debug)]
pub struct Attack {
    /// Name of the attack to run, or `all`.
    #[arg(required_unless_present = "list")]
    pub name: Option<String>,
    /// List the available attacks.
    #[arg(long)]
    pub list: bool,
    /// Duration of the attack.
    #[arg(long, default_value_t = 30, value_name = "SECONDS", value_parser = clap::value_parser!(u64).range(1..=600))]
    pub seconds: u64,
    /// Check only outcomes, counts and memory. Time limits need a quiet machine.
    #[arg(long)]
    pub untimed: bool,
}

/// Arguments of the `status` command.
#[derive(Args, Debug)]
pub(crate) struct Status {
    /// Print one JSON document.
    #[arg(long)]
    pub(crate) json: bool,
    /// Redraw the tables whenever they change, until Ctrl-C.
    #[arg(long, conflicts_with = "json")]
    pub(crate) watch: bool,
}

/// Arguments of the `wait` command.
#[derive(Args, Debug)]
pub(crate) struct Wait {
    /// Slugs, AGS or names of the counties.
    pub(crate) nodes: Vec<String>,
    /// Fail if nothing changes for this long.
    #[arg(long, default_value_t = 120, value_name = "SECONDS")]
    pub(crate) timeout: u32,
}

/// Arguments of the `logs` command.
#[derive(Args, Debug)]
pub(crate) struct Logs {
    /// Slug, AGS or name of the county.
    pub(crate) node: Option<String>,
    /// Keep printing new lines until Ctrl-C.
    #[arg(short, long)]
    pub(crate) follow: bool,
}

/// Arguments of the `add` command.
#[derive(Args, Debug)]
pub(crate) struct Add {
    /// Slug, AGS or name of any German county.
    pub(crate) county: String,
}

/// Arguments of the `partition` command.
#[derive(Args, Debug)]
pub(crate) struct Partition {
    /// The counties to cut off. They can then reach only each other. Replaces any earlier
    /// partition.
    #[arg(required = true)]
    pub(crate) nodes: Vec<String>,
}

/// Arguments of the `time` command.
#[derive(Args, Debug)]
pub(crate) struct Time {
    /// Days to skip, such as +400d. Clocks never go back.
    #[arg(value_parser = parse_days, allow_hyphen_values = true)]
    pub(crate) days: u16,
}

fn parse_days(text: &str) -> Result<u16, &'static str> {
    let days = text.strip_suffix('d').and_then(|days| days.parse().ok());
    days.ok_or("expected a number of days into the future, such as +400d")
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
            "status --json",
            "status --watch",
            "wait",
            "wait uelzen celle --timeout 5",
            "logs",
            "logs uelzen --follow",
            "add heidekreis",
            "partition uelzen coesfeld",
            "heal",
            "time +400d",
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
            "pilot",
            "pilot --reachable 3 --hidden 0 --proxied 150 --minutes 0",
            "pilot --minutes 3 --seed 7 --idle 30",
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
            "status --watch --json",
            "partition",
            "time 400",
            "time -3d",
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
            "pilot --reachable 1",
            "pilot --proxied 0",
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
