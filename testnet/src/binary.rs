//! Builds the `kreisnetz` binary for the nodes, unless the environment specifies one. Also
//! starts the simulator and the attacks, which are built only when they are needed.

use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, BufRead, BufReader};
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::{ChildStdout, Command, Stdio};
use std::sync::mpsc;
use std::thread;

use serde_json::Value;

use crate::interrupt;
use crate::node::{CallError, Node};
use crate::progress::Progress;
use crate::terminal::Terminal;

/// Environment variable with the path of a prebuilt binary.
pub(crate) const BINARY_VARIABLE: &str = "KREISNETZ_BIN";
const PACKAGE: &str = "kreisnetz";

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
pub fn find_or_build(terminal: Terminal) -> Result<PathBuf, BuildError> {
    match std::env::var_os(BINARY_VARIABLE) {
        Some(path) => check_prebuilt(PathBuf::from(path)),
        None => build(terminal),
    }
}

/// Builds a development binary for key generation, or returns `None` if `binary` already is one.
/// Release builds refuse to generate keys from a seed.
pub(crate) fn keygen_binary(binary: &Path, home: &Path) -> Result<Option<PathBuf>, BuildError> {
    is_release_build(binary, home)
        .then(|| build(Terminal::detect()))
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
    // As in the `cargo testnet` alias: quiet, except for a progress bar.
    let options = [
        "--quiet",
        "--config=term.progress.when='always'",
        "--config=term.progress.width=80",
    ];
    hand_over("kreisnetz-attacks", "dev", &options)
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

fn build(terminal: Terminal) -> Result<PathBuf, BuildError> {
    let mut cargo = cargo();
    cargo.args([
        "build",
        "--package",
        PACKAGE,
        "--message-format=json-render-diagnostics",
    ]);
    // Cargo's progress bar would interfere with ours.
    cargo
        .arg("--quiet")
        .current_dir(workspace_root())
        .stdin(Stdio::null())
        .stdout(Stdio::piped());

    let mut child = cargo.spawn().map_err(BuildError::Cargo)?;
    let binary = child
        .stdout
        .take()
        .and_then(|stdout| track_progress(stdout, terminal));
    let status = child.wait().map_err(BuildError::Cargo)?;

    if interrupt::is_pending() {
        return Err(BuildError::Interrupted);
    }
    if status.success() {
        binary.ok_or(BuildError::NoBinary)
    } else {
        Err(BuildError::Failed)
    }
}

/// Shows build progress from cargo's JSON messages and returns the path of the binary.
fn track_progress(stdout: ChildStdout, terminal: Terminal) -> Option<PathBuf> {
    let (sender, total) = mpsc::channel();
    // Count the build units on another thread, so that a build with nothing to do does not wait for
    // the count.
    thread::spawn(move || sender.send(count_units()));

    let mut progress = Progress::start(terminal, terminal.text("Building", "Übersetzen"), 0);
    let mut binary = None;
    for line in BufReader::new(stdout).lines().map_while(Result::ok) {
        if let Ok(Some(total)) = total.try_recv() {
            progress.set_total(total);
        }
        let Ok(message) = serde_json::from_str::<Value>(&line) else {
            continue;
        };
        if message["reason"] == "compiler-artifact" {
            progress.advance(message["target"]["name"].as_str().unwrap_or_default());
        }
        binary = executable_path(&message).or(binary);
    }
    progress.finish();
    binary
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

/// Estimates the number of artifacts that cargo will build.
fn count_units() -> Option<u64> {
    let mut cargo = cargo();
    cargo
        .args(["metadata", "--format-version=1", "--quiet", "--offline"])
        .current_dir(workspace_root());
    let metadata: Value =
        serde_json::from_slice(&cargo.stderr(Stdio::null()).output().ok()?.stdout).ok()?;

    let packages: BTreeMap<&str, &Value> = metadata["packages"]
        .as_array()?
        .iter()
        .filter_map(|package| Some((package["id"].as_str()?, package)))
        .collect();
    let needed = dependency_closure(&metadata["resolve"])?;
    let units = needed
        .iter()
        .filter_map(|id| packages.get(id))
        .map(|package| {
            let targets = package["targets"].as_array().map_or(&[][..], Vec::as_slice);
            let has_build_script = targets
                .iter()
                .any(|target| target["kind"][0] == "custom-build");
            if has_build_script { 2 } else { 1 }
        });
    Some(units.sum::<u64>() + 1)
}

/// Returns the `kreisnetz` package and its transitive dependencies on this platform.
/// Dev-dependencies are excluded.
fn dependency_closure(resolve: &Value) -> Option<BTreeSet<&str>> {
    let nodes: BTreeMap<&str, &Value> = resolve["nodes"]
        .as_array()?
        .iter()
        .filter_map(|node| Some((node["id"].as_str()?, node)))
        .collect();
    let root = nodes.keys().copied().find(|id| is_root(id))?;

    let mut seen = BTreeSet::from([root]);
    let mut pending = vec![root];
    while let Some(id) = pending.pop() {
        for dependency in nodes.get(id)?["deps"].as_array()? {
            let uses = dependency["dep_kinds"].as_array()?;
            let wanted = uses
                .iter()
                .any(|kind| kind["kind"] != "dev" && applies_to_host(&kind["target"]));
            let id = dependency["pkg"].as_str()?;
            if wanted && seen.insert(id) {
                pending.push(id);
            }
        }
    }
    Some(seen)
}

fn is_root(id: &str) -> bool {
    id.rsplit_once('#')
        .is_some_and(|(_, name)| name.starts_with(&format!("{PACKAGE}@")))
}

/// Guesses whether a `cfg` condition applies to this machine.
fn applies_to_host(condition: &Value) -> bool {
    let foreign = [
        "windows", "macos", "apple", "wasm", "android", "hermit", "wasi", "redox", "ios",
    ];
    let condition = condition.as_str().unwrap_or_default();
    condition.contains("not(") || !foreign.iter().any(|system| condition.contains(system))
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
    package.parent().unwrap_or(package)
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
    fn skips_dev_dependencies_and_other_platforms() {
        let dependency = |id: &str, kind: Value, target: Value| json!({"pkg": id, "dep_kinds": [{"kind": kind, "target": target}]});
        let resolve = json!({"nodes": [
            {"id": "path+file:///w/node#kreisnetz@0.1.0", "deps": [
                dependency("a", Value::Null, Value::Null),
                dependency("b", json!("dev"), Value::Null),
                dependency("c", Value::Null, json!("cfg(windows)")),
            ]},
            {"id": "path+file:///w/testnet#kreisnetz-testnet@0.1.0", "deps": [dependency("b", Value::Null, Value::Null)]},
            {"id": "a", "deps": []}, {"id": "b", "deps": []}, {"id": "c", "deps": []},
        ]});
        let expected = BTreeSet::from(["a", "path+file:///w/node#kreisnetz@0.1.0"]);
        assert_eq!(dependency_closure(&resolve), Some(expected));
    }

    #[test]
    fn error_includes_name_of_missing_binary() {
        let error = check_prebuilt("no/such/kreisnetz".into()).unwrap_err();
        assert!(error.to_string().contains("no/such/kreisnetz"), "{error}");
    }
}
