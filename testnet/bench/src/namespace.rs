//! Runs the benchmark in its own network namespace if the system allows that, so that the loopback
//! counters exclude unrelated traffic.

use std::env;
use std::process::{Command, ExitCode, Stdio};

/// Environment variable that is set for the process inside the namespace.
pub(crate) const MARK: &str = "KREISNETZ_COMPARE_ALONE";
/// Brings up the loopback interface, then executes the given program.
const SCRIPT: &str = r#"ip link set lo up && exec "$0" "$@""#;

/// Returns whether this process runs in its own network namespace.
pub(crate) fn is_inside() -> bool {
    env::var_os(MARK).is_some()
}

/// Reruns the program in a new network namespace and returns its exit code.
///
/// Returns `None` if the benchmark should continue in the current process.
pub(crate) fn rerun() -> Option<ExitCode> {
    if is_inside() || !is_available() {
        return None;
    }
    let program = env::current_exe().ok()?;
    let status = namespace()
        .arg(program)
        .args(env::args_os().skip(1))
        .env(MARK, "1")
        .status()
        .ok()?;
    Some(
        status
            .code()
            .and_then(|code| u8::try_from(code).ok())
            .map_or(ExitCode::FAILURE, ExitCode::from),
    )
}

fn namespace() -> Command {
    let mut command = Command::new("unshare");
    command.args(["--user", "--map-root-user", "--net", "sh", "-c", SCRIPT]);
    command
}

fn is_available() -> bool {
    let tried = namespace()
        .arg("true")
        .stdout(Stdio::null())
        .stderr(Stdio::null())
        .status();
    tried.is_ok_and(|status| status.success())
}
