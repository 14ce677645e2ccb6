//! Builds the `kreisnetz` binary for the nodes, unless the environment specifies one. Also
//! starts the simulator and the attacks, which are built only when they are needed.

use std::io::{self};
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use serde_json::Value;

use crate::interrupt;
use crate::node::{CallError, Node};

/// Environment variable with the path of a prebuilt binary.
pub(crate) const BINARY_VARIABLE: &str = "KREISNETZ_BIN";
const PACKAGE: &str = "kreisnetz";
/// As in the `cargo testnet` alias: quiet, except for a progress bar.
const PROGRESS_ONLY: [&str; 3] = [
    "--quiet",
    "--config=term.progress.when='always'",
    "--config=term.progress.width=80",
];

/// Error building or locating the binary.
#[derive(Debug, thiserror::Error)]
pub enum BuildError {
    #[error("failed to run cargo: {0}")]
    Cargo(io::Error),
    #[error("failed to build the node")]
    Failed,
    #[error("cargo did not produce a {PACKAGE} binary")]
    NoBinary,
    #[error("{BINARY_VARIABLE} is set to {}, which is not a file", .0.display())]
    Missing(PathBuf),
    #[error("interrupted")]
    Interrupted,
}

/// Returns the path of the binary, building it if necessary. Reports progress on stderr.
pub(crate) fn find_or_build() -> Result<PathBuf, BuildError> {
    find_or_build_with(&[])
}

/// Whether the environment names the binary.
pub(crate) fn is_given() -> bool {
    std::env::var_os(BINARY_VARIABLE).is_some()
}

/// Returns the path of the binary. If it must be built, it gets these Cargo `features`.
pub fn find_or_build_with(features: &[&str]) -> Result<PathBuf, BuildError> {
    match std::env::var_os(BINARY_VARIABLE) {
        Some(path) => check_prebuilt(PathBuf::from(path)),
        None => build(features),
    }
}

/// Builds a development binary for key generation, or returns `None` if `binary` already is one.
/// Release builds refuse to generate keys from a seed.
pub(crate) fn keygen_binary(binary: &Path, home: &Path) -> Result<Option<PathBuf>, BuildError> {
    is_release_build(binary, home)
        .then(|| build(&[]))
        .transpose()
}

/// Returns whether `binary` is a release build. Release builds reject all `KREISNETZ_TEST_`
/// variables.
pub(crate) fn is_release_build(binary: &Path, home: &Path) -> bool {
    let probe =
        Node::new(binary, home).json_seeded(0, &["config", "check"], crate::wait::STALL_MAX);
    matches!(probe, Err(CallError::Failed { message, .. }) if message.ends_with("[config_unknown_key]"))
}

/// Replaces this process with an optimised build of the simulator. Returns only on failure.
pub(crate) fn run_simulator() -> BuildError {
    hand_over("kreisnetz-sim", "test", &[])
}

/// Replaces this process with the attacks. Returns only on failure.
pub(crate) fn run_attacks() -> BuildError {
    hand_over("kreisnetz-attacks", "dev", &PROGRESS_ONLY)
}

/// Replaces this process with `cargo run` of `package`, and passes our arguments on. A release
/// build of the launcher uses the release profile instead of `profile`.
fn hand_over(package: &str, profile: &str, options: &[&str]) -> BuildError {
    let profile = if cfg!(debug_assertions) {
        profile
    } else {
        "release"
    };
    let mut cargo = cargo();
    // The working directory stays the same, because the arguments may contain relative paths.
    cargo
        .args(["run", "--package", package, "--profile", profile])
        .arg("--manifest-path")
        .arg(workspace_root().join("Cargo.toml"))
        .args(options)
        .arg("--")
        .args(std::env::args_os().skip(1));
    BuildError::Cargo(cargo.exec())
}

fn check_prebuilt(path: PathBuf) -> Result<PathBuf, BuildError> {
    let found = std::path::absolute(&path)
        .ok()
        .filter(|path| path.is_file());
    found.ok_or(BuildError::Missing(path))
}

fn build(features: &[&str]) -> Result<PathBuf, BuildError> {
    let output = cargo()
        .args(["build", "--package", PACKAGE])
        .args(["--features", &features.join(",")])
        .arg("--message-format=json-render-diagnostics")
        .args(PROGRESS_ONLY)
        .current_dir(workspace_root())
        .stderr(Stdio::inherit())
        .output()
        .map_err(BuildError::Cargo)?;
    if interrupt::is_pending() {
        return Err(BuildError::Interrupted);
    }
    if !output.status.success() {
        return Err(BuildError::Failed);
    }

    let messages = serde_json::Deserializer::from_slice(&output.stdout).into_iter();
    messages
        .map_while(Result::ok)
        .find_map(|message| executable_path(&message))
        .ok_or(BuildError::NoBinary)
}

fn executable_path(message: &Value) -> Option<PathBuf> {
    let is_node_binary = message["reason"] == "compiler-artifact"
        && message["target"]["name"] == PACKAGE
        && message["target"]["kind"]
            .as_array()?
            .iter()
            .any(|kind| kind == "bin");
    if is_node_binary {
        message["executable"].as_str().map(PathBuf::from)
    } else {
        None
    }
}

/// Returns a `cargo` command. It does not inherit Cargo's package environment variables, because
/// they would trigger rebuilds.
fn cargo() -> Command {
    let mut cargo = Command::new(std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
    for (name, _) in std::env::vars_os() {
        if ["CARGO_PKG_", "CARGO_MANIFEST_"]
            .iter()
            .any(|prefix| name.to_string_lossy().starts_with(prefix))
        {
            cargo.env_remove(name);
        }
    }
    cargo
}

/// Returns the root of the workspace that the launcher was built from.
fn workspace_root() -> &'static Path {
    let package = Path::new(env!("CARGO_MANIFEST_DIR"));
    package.ancestors().nth(2).unwrap_or(package)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn distinguishes_binary_from_library() {
        let artifact = |kind: &str, executable: Value| json!({"reason": "compiler-artifact", "target": {"name": "kreisnetz", "kind": [kind]}, "executable": executable});
        assert_eq!(
            executable_path(&artifact("bin", json!("/t/kreisnetz"))),
            Some("/t/kreisnetz".into())
        );
        assert_eq!(executable_path(&artifact("lib", Value::Null)), None);
        assert_eq!(executable_path(&json!({"reason": "build-finished"})), None);
    }

    #[test]
    fn error_includes_name_of_missing_binary() {
        let error = check_prebuilt("no/such/kreisnetz".into()).unwrap_err();
        assert!(error.to_string().contains("no/such/kreisnetz"), "{error}");
    }
}
