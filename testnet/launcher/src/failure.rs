//! Errors of all commands except `sim`, with their exit codes.

use std::io;
use std::path::PathBuf;
use std::process::ExitCode;

use crate::binary::{BINARY_VARIABLE, BuildError};
use crate::content::ContentError;
use crate::home::HomeError;
use crate::interrupt;
use crate::node::CallError;
use crate::process::ProcessError;
use crate::state::StateError;
use crate::terminal::Terminal;

/// Top-level error type of the launcher and the attacks.
#[derive(Debug, thiserror::Error)]
pub enum Failure {
    #[error("unknown signal {0}")]
    UnknownSignal(i32),
    #[error("no node {name:?} in this testnet")]
    UnknownNode { name: String, known: Vec<String> },
    #[error("{0:?} does not name exactly one county")]
    UnknownCounty(String),
    #[error("there are only {0} counties")]
    TooManyNodes(usize),
    #[error("{0} is already in this testnet")]
    AlreadyAdded(String),
    #[error("no node is reachable that could invite the county")]
    NoInviter,
    #[error("the clock of a release build cannot be moved")]
    FixedClock,
    #[error("node {0} is not running")]
    NotRunning(String),
    #[error("node {node} has died; last log lines:\n  {log}")]
    Died { node: String, log: String },
    #[error("{node}: {failure}")]
    AtNode { node: String, failure: Box<Failure> },
    #[error("no free port on loopback: {0}")]
    NoFreePort(io::Error),
    #[error("port {port} of {node} is taken by another program")]
    PortTaken { node: String, port: u16 },
    #[error("node exited; last log lines:\n  {log}")]
    NodeExited { log: String },
    #[error("output of `kreisnetz {command}` is missing {field}")]
    MissingField {
        command: &'static str,
        field: &'static str,
    },
    #[error("{0} failed")]
    StepsFailed(String),
    #[error("the nodes do not have the same catalogs:\n{0}")]
    NodesDiffer(String),
    #[error("limits violated under attack: {0}")]
    AttackSucceeded(String),
    #[error("unknown attack {0:?}")]
    UnknownAttack(String),
    #[error("failed to set up the attacker: {0}")]
    AttackerSetup(io::Error),
    #[error("failed to set up the relays: {0}")]
    Relays(io::Error),
    #[error("failed to install signal handlers: {0}")]
    Signals(io::Error),
    #[error("failed to run {program}: {source}")]
    Exec { program: String, source: io::Error },
    #[error("interrupted")]
    Interrupted,
    #[error("creating network namespaces requires root")]
    NotRoot,
    #[error("not found: {}", .files.join(", "))]
    MissingPrograms {
        files: Vec<&'static str>,
        packages: Vec<&'static str>,
    },
    #[error("this scenario is already running")]
    ScenarioRunning,
    #[error("`{command}` failed: {message}")]
    Command { command: String, message: String },
    #[error("{}: {source}", .path.display())]
    File { path: PathBuf, source: io::Error },
    #[error(transparent)]
    Build(#[from] BuildError),
    #[error(transparent)]
    State(#[from] StateError),
    #[error(transparent)]
    Home(#[from] HomeError),
    #[error(transparent)]
    Content(#[from] ContentError),
    #[error(transparent)]
    Call(#[from] CallError),
    #[error(transparent)]
    Process(#[from] ProcessError),
}

impl Failure {
    /// Returns a closure that attaches `path` to an I/O error.
    pub(crate) fn at_file(path: impl Into<PathBuf>) -> impl FnOnce(io::Error) -> Self {
        |source| Self::File {
            path: path.into(),
            source,
        }
    }

    /// Attaches the node's name to the error.
    pub(crate) fn at_node(self, node: &str) -> Self {
        if self.exit_code() == interrupt::EXIT_CODE {
            return Self::Interrupted;
        }
        Self::AtNode {
            node: node.to_owned(),
            failure: Box::new(self),
        }
    }

    /// Prints the error and its hint to stderr, and returns the exit code.
    pub fn report(&self, terminal: Terminal) -> ExitCode {
        terminal.stderr_line(&format!("error: {self}"));
        if let Some(hint) = self.hint() {
            terminal.stderr_line(&format!("  hint: {hint}"));
        }
        ExitCode::from(self.exit_code())
    }

    pub(crate) fn exit_code(&self) -> u8 {
        match self {
            Self::UnknownSignal(_)
            | Self::UnknownAttack(_)
            | Self::TooManyNodes(_)
            | Self::Build(BuildError::Missing(_)) => 2,
            Self::UnknownNode { .. } | Self::UnknownCounty(_) => 4,
            Self::State(StateError::AlreadyUp(_) | StateError::NotUp | StateError::NotOurs(_))
            | Self::NotRunning(_)
            | Self::AlreadyAdded(_)
            | Self::NoInviter
            | Self::FixedClock
            | Self::NotRoot
            | Self::MissingPrograms { .. }
            | Self::ScenarioRunning => 5,
            Self::StepsFailed(_) | Self::NodesDiffer(_) | Self::AttackSucceeded(_) => 50,
            Self::AtNode { failure, .. } => failure.exit_code(),
            Self::Interrupted
            | Self::Build(BuildError::Interrupted)
            | Self::Call(CallError::Interrupted)
            | Self::Home(HomeError::Call(CallError::Interrupted)) => interrupt::EXIT_CODE,
            _ => 1,
        }
    }

    /// Returns a suggested fix, if any.
    pub(crate) fn hint(&self) -> Option<String> {
        let hint = match self {
            Self::State(StateError::AlreadyUp(_)) => {
                "cargo testnet status; to stop it: cargo testnet down".to_owned()
            }
            Self::State(StateError::NotUp) => "cargo testnet up".to_owned(),
            Self::State(
                StateError::PathTooLong { .. } | StateError::NotOurs(_) | StateError::WrongOwner(_),
            ) => {
                format!("set {} to another folder", crate::state::FOLDER_VARIABLE)
            }
            Self::UnknownNode { known, .. } => format!("nodes: {}", known.join(" ")),
            Self::UnknownCounty(_) => {
                "give its AGS or slug, such as 03358, heidekreis or muenchen-land".to_owned()
            }
            Self::AlreadyAdded(_) => "cargo testnet status".to_owned(),
            Self::NoInviter => "cargo testnet heal; cargo testnet restart --all".to_owned(),
            Self::FixedClock => format!("start the testnet without {BINARY_VARIABLE}"),
            Self::UnknownAttack(_) => "cargo testnet attack --list".to_owned(),
            Self::NotRunning(node) | Self::Died { node, .. } => {
                format!("cargo testnet restart {node}")
            }
            Self::NotRoot => "sudo -E cargo testnet firewalls".to_owned(),
            Self::MissingPrograms { packages, .. } => {
                let packages = packages.join(" ");
                format!("apt-get install --no-install-recommends {packages}")
            }
            Self::AtNode { failure, .. } => return failure.hint(),
            _ => return None,
        };
        Some(hint)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn exit_codes_match_documentation() {
        let unknown = Failure::UnknownNode {
            name: "ulzen".into(),
            known: vec!["uelzen".into()],
        };
        for (failure, code) in [
            (Failure::UnknownSignal(99), 2),
            (unknown, 4),
            (StateError::NotUp.into(), 5),
            (StateError::AlreadyUp("/net".into()).into(), 5),
            (Failure::StepsFailed("1 step".into()), 50),
            (Failure::StepsFailed("1 step".into()).at_node("uelzen"), 50),
            (CallError::Interrupted.into(), 130),
            (BuildError::Failed.into(), 1),
        ] {
            assert_eq!(failure.exit_code(), code, "{failure}");
        }
    }

    #[test]
    fn missing_packages_are_listed_in_hint() {
        let missing = Failure::MissingPrograms {
            files: vec!["/usr/sbin/nft", "/usr/sbin/nginx"],
            packages: vec!["nftables", "nginx"],
        };
        let hint = missing.hint().unwrap_or_default();
        assert!(hint.starts_with("apt-get install"), "{hint}");
        assert!(hint.ends_with(" nftables nginx"), "{hint}");
    }

    #[test]
    fn known_nodes_are_listed_in_hint() {
        let unknown = Failure::UnknownNode {
            name: "ulzen".into(),
            known: vec!["uelzen".into(), "coesfeld".into()],
        };
        assert_eq!(unknown.hint().as_deref(), Some("nodes: uelzen coesfeld"));
    }
}
