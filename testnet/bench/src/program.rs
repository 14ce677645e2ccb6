//! Starts this executable again, as a node or for an auxiliary job.

use std::cell::RefCell;
use std::path::{Path, PathBuf};
use std::process::Command;

/// Builds commands that run the current executable as a child process.
pub(crate) struct Own;
pub(crate) const PROGRAM: Own = Own;
/// Environment variable that makes this executable act as the `kreisnetz` CLI.
const NODE: &str = "COMPARE_IS_NODE";

/// Environment variable that names another build of `kreisnetz` to measure.
const OTHER_PROGRAM: &str = "COMPARE_PROGRAM";

thread_local! {
    /// The build that this thread runs as `kreisnetz`.
    static BUILD: RefCell<PathBuf> = RefCell::new(
        std::env::var_os(OTHER_PROGRAM).map_or_else(|| "/proc/self/exe".into(), PathBuf::from),
    );
}

impl Own {
    /// Returns whether this process should act as the `kreisnetz` CLI.
    pub(crate) fn is_node(&self) -> bool {
        std::env::var_os(NODE).is_some()
    }

    /// Returns a command that runs this executable as the `kreisnetz` CLI. It does not inherit
    /// `KREISNETZ_COMPARE_ALONE`, because the CLI rejects unknown `KREISNETZ_` variables.
    pub(crate) fn command(&self) -> Command {
        let mut command = BUILD.with_borrow(|build| Command::new(build));
        command
            .env(NODE, "1")
            .env_remove(crate::namespace::MARK)
            .env("LANG", "en_GB.UTF-8");
        command
    }

    /// Runs `work` with `build` as the `kreisnetz` CLI.
    pub(crate) fn replaced_by<T>(&self, build: &Path, work: impl FnOnce() -> T) -> T {
        let usual = BUILD.replace(build.to_owned());
        let result = work();
        BUILD.set(usual);
        result
    }

    /// Returns a command that runs the internal subcommand `what`.
    pub(crate) fn job(&self, what: &str) -> anyhow::Result<Command> {
        let mut command = Command::new(std::env::current_exe()?);
        command.args(["job", what]);
        Ok(command)
    }
}
