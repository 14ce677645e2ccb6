//! Errors of all commands, with their exit codes.

use std::io;
use std::path::PathBuf;

use crate::binary::BuildError;
use crate::content::ContentError;
use crate::home::HomeError;
use crate::interrupt;
use crate::node::CallError;
use crate::process::ProcessError;
use crate::sim::SimError;
use crate::state::StateError;

/// Top-level error type of the launcher.
#[derive(Debug, thiserror::Error)]
pub(crate) enum Failure {
    #[error("there is no signal {0}")]
    NoSignal(i32),
    #[error("no node {wanted:?} in this testnet")]
    UnknownNode { wanted: String, known: Vec<String> },
    #[error("the node of {0} does not run")]
    NotRunning(String),
    #[error("{node}: {failure}")]
    At { node: String, failure: Box<Failure> },
    #[error("no port is free on loopback: {0}")]
    NoPort(io::Error),
    #[error("port {port} of {node} is taken by another program")]
    PortTaken { node: String, port: u16 },
    #[error("its node ended; the end of its log:\n  {log}")]
    NodeEnded { log: String },
    #[error("`kreisnetz {command}` answered without {field}")]
    Lacks {
        command: &'static str,
        field: &'static str,
    },
    #[error("{0} failed")]
    Steps(String),
    #[error("{0} did not hold")]
    Attacked(String),
    #[error("no attack {0:?}")]
    NoAttack(String),
    #[error("the attacker needs a runtime and a folder: {0}")]
    Attacker(io::Error),
    #[error(transparent)]
    Sim(#[from] SimError),
    #[error("signals cannot be handled: {0}")]
    Signals(io::Error),
    #[error("{program} cannot be run: {source}")]
    Exec { program: String, source: io::Error },
    #[error("interrupted")]
    Interrupted,
    #[error("network namespaces are made by root alone")]
    NotRoot,
    #[error("{} is not there", .files.join(", "))]
    Missing {
        files: Vec<&'static str>,
        packages: Vec<&'static str>,
    },
    #[error("another run of this scene is under way")]
    SceneRuns,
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
    pub(crate) fn at(self, node: &str) -> Self {
        if self.exit_code() == interrupt::EXIT_CODE {
            return Self::Interrupted;
        }
        Self::At {
            node: node.to_owned(),
            failure: Box::new(self),
        }
    }

    pub(crate) fn exit_code(&self) -> u8 {
        match self {
            Self::NoSignal(_)
            | Self::Sim(SimError::Scenario(_))
            | Self::NoAttack(_)
            | Self::Build(BuildError::Missing(_)) => 2,
            Self::UnknownNode { .. } => 4,
            Self::State(StateError::AlreadyUp(_) | StateError::NotUp | StateError::NotOurs(_))
            | Self::NotRunning(_)
            | Self::NotRoot
            | Self::Missing { .. }
            | Self::SceneRuns => 5,
            Self::Steps(_) | Self::Sim(SimError::Violated { .. }) | Self::Attacked(_) => 50,
            Self::At { failure, .. } => failure.exit_code(),
            Self::Interrupted
            | Self::Sim(SimError::Interrupted)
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
                "cargo testnet status; to end it: cargo testnet down".to_owned()
            }
            Self::State(StateError::NotUp) => "cargo testnet up".to_owned(),
            Self::State(
                StateError::TooLong { .. } | StateError::NotOurs(_) | StateError::OfAnotherUser(_),
            ) => {
                format!("name another folder in {}", crate::state::FOLDER_VARIABLE)
            }
            Self::UnknownNode { known, .. } => format!("nodes: {}", known.join(" ")),
            Self::NoAttack(_) => "cargo testnet attack --list".to_owned(),
            Self::NotRunning(node) => format!("cargo testnet restart {node}"),
            Self::NotRoot => "sudo -E cargo testnet firewalls".to_owned(),
            Self::Missing { packages, .. } => {
                let packages = packages.join(" ");
                format!("apt-get install --no-install-recommends {packages}")
            }
            Self::At { failure, .. } => return failure.hint(),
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
            wanted: "ulzen".into(),
            known: vec!["uelzen".into()],
        };
        for (failure, code) in [
            (Failure::NoSignal(99), 2),
            (unknown, 4),
            (StateError::NotUp.into(), 5),
            (StateError::AlreadyUp("/net".into()).into(), 5),
            (Failure::Steps("1 step".into()), 50),
            (
                Failure::Sim(SimError::Violated {
                    name: "churn".into(),
                    seed: 7,
                }),
                50,
            ),
            (Failure::Steps("1 step".into()).at("uelzen"), 50),
            (CallError::Interrupted.into(), 130),
            (BuildError::Failed.into(), 1),
        ] {
            assert_eq!(failure.exit_code(), code, "{failure}");
        }
    }

    #[test]
    fn hint_lists_missing_packages() {
        let missing = Failure::Missing {
            files: vec!["/usr/sbin/nft", "/usr/sbin/nginx"],
            packages: vec!["nftables", "nginx"],
        };
        let hint = missing.hint().unwrap_or_default();
        assert!(hint.starts_with("apt-get install"), "{hint}");
        assert!(hint.ends_with(" nftables nginx"), "{hint}");
    }

    #[test]
    fn hint_lists_known_nodes() {
        let unknown = Failure::UnknownNode {
            wanted: "ulzen".into(),
            known: vec!["uelzen".into(), "coesfeld".into()],
        };
        assert_eq!(unknown.hint().as_deref(), Some("nodes: uelzen coesfeld"));
    }
}
