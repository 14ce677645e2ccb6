//! Startup of a command: dropping root, loading the settings and opening a session.

use std::io::ErrorKind;
use std::path::Path;

use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_entries::county;
use kreisnetz_home::config::{LoadedConfig, Sources, load};
use kreisnetz_home::store::require_current_format;
use kreisnetz_home::{Home, io_failure, is_absent, read_text, unfinished};
use tokio::runtime::Builder;

use crate::args::Global;
use crate::output::Output;
use crate::process::Process;
use crate::render::screen::Screen;
use crate::session::Session;
use crate::{corrections, interrupt, style};

/// Maximum size of the county list file.
const COUNTIES_BYTES_MAX: u64 = 1024 * 1024;

/// A parsed command line whose settings are not loaded yet.
pub(crate) struct Invocation<'a, 'p> {
    pub(crate) process: &'a mut Process<'p>,
    pub(crate) global: Global,
}

impl Invocation<'_, '_> {
    /// Drops root, loads the settings and runs `command` on an async runtime. The command can access
    /// the files that the user names with her rights.
    pub(crate) fn run<A>(
        self,
        command: impl AsyncFn(&mut Session<'_>, A) -> Result<u8, Failure>,
        args: A,
    ) -> Result<u8, Failure> {
        self.drop_root_for_user()?;
        self.serve(command, args)
    }

    /// Like [`Self::run`], for a command that keeps running and must not keep the user's rights.
    pub(crate) fn serve<A>(
        mut self,
        command: impl AsyncFn(&mut Session<'_>, A) -> Result<u8, Failure>,
        args: A,
    ) -> Result<u8, Failure> {
        self.drop_root()?;
        self.with_session(|session| block_on(command(session, args)))
    }

    pub(crate) fn sources(&self) -> Sources {
        self.process.sources(self.global.home.as_deref())
    }

    pub(crate) fn home(&self) -> Home {
        Home::new(self.sources().location.home)
    }

    /// If running as root, re-executes the program as the home's owner.
    pub(crate) fn drop_root(&self) -> Result<(), Failure> {
        let home = self.home();
        home.chown_to_service_user()?;
        home.become_owner()
    }

    /// Like [`Self::drop_root`], but keeps the user's rights for the files that she names.
    pub(crate) fn drop_root_for_user(&self) -> Result<(), Failure> {
        let home = self.home();
        home.chown_to_service_user()?;
        home.become_owner_for_user(std::env::args_os().skip(1))
    }

    /// Loads the settings using `load`. Also loads the home's county list.
    ///
    /// Refuses a home of another format or with an unfinished restore, before the command can change anything in it.
    pub(crate) fn load_with(
        &self,
        load: impl FnOnce(Sources) -> Result<LoadedConfig, Failure>,
    ) -> Result<LoadedConfig, Failure> {
        unfinished::settle(&self.home())?;
        require_current_format(&self.home())?;
        self.load_in_any_format(load)
    }

    /// Like [`Self::load_with`], for a command that does not use the home's data.
    pub(crate) fn load_in_any_format(
        &self,
        load: impl FnOnce(Sources) -> Result<LoadedConfig, Failure>,
    ) -> Result<LoadedConfig, Failure> {
        let home = self.home();
        let loaded = load(self.sources()).map_err(|failure| home.explain(failure))?;
        load_counties(&home)?;
        Ok(loaded)
    }

    /// Loads the settings and runs `command`.
    pub(crate) fn with_session(
        &mut self,
        command: impl FnOnce(&mut Session<'_>) -> Result<u8, Failure>,
    ) -> Result<u8, Failure> {
        self.with_settings(&self.load_with(load)?, command)
    }

    /// Runs `command` with the given settings, and prints its error if it fails.
    pub(crate) fn with_settings(
        &mut self,
        loaded: &LoadedConfig,
        command: impl FnOnce(&mut Session<'_>) -> Result<u8, Failure>,
    ) -> Result<u8, Failure> {
        let screen = style::screen(self.process, &self.global, loaded);
        // Install the handler after dropping root, so that its thread runs as the home's owner. The
        // command still works if this fails.
        let _ = interrupt::install_handler(self.process, &self.global, screen.language);

        let words = self.process.args.clone();
        let mut session = self.session(loaded, &screen);
        let result = command(&mut session);
        interrupt::yield_to_handler();

        result.or_else(|failure| {
            let failure = Home::new(loaded.home()).explain(failure);
            let failure = corrections::add(failure, &words);
            session.output.failure(&failure);
            Ok(failure.exit_code())
        })
    }

    pub(crate) fn session<'s>(
        &'s mut self,
        loaded: &'s LoadedConfig,
        screen: &'s Screen,
    ) -> Session<'s> {
        Session::new(loaded, &self.global, screen, self.process)
    }

    /// Returns a fallback output that works even if the settings are invalid.
    pub(crate) fn output(&mut self) -> Output<'_> {
        Output::fallback(self.process)
    }
}

/// Runs a command on the current thread.
///
/// Its connections get a thread of their own. They must be able to close while the command blocks on
/// stopping an in-process node, because that node waits for its open responses.
pub(crate) fn block_on<T>(command: impl Future<Output = Result<T, Failure>>) -> Result<T, Failure> {
    Builder::new_multi_thread()
        .worker_threads(1)
        .enable_all()
        .build()
        .map_err(|error| Failure::internal(format!("starting the runtime: {error}")))?
        .block_on(command)
}

/// If running as root, tries to re-execute the program as the owner of the home directory. Ignores
/// errors.
///
/// This lets messages use the configured language, because the settings are not read as root.
pub(crate) fn try_drop_root(process: &Process<'_>) {
    let sources = process.sources(style::flag_value("--home", process).map(Path::new));
    let _ = Home::new(sources.location.home).become_owner();
}

/// Replaces the built-in county list with the home's list, if it has one.
fn load_counties(home: &Home) -> Result<(), Failure> {
    if home.is_used_by_root() {
        return Ok(());
    }
    let path = home.counties();
    let text = match read_text(&path, COUNTIES_BYTES_MAX) {
        Ok(text) => text,
        Err(error) if is_absent(&path, &error) => return Ok(()),
        // Members of the node's group can query the node but not read its home.
        Err(error) if error.kind() == ErrorKind::PermissionDenied && !home.is_own() => {
            return Ok(());
        }
        Err(error) => return Err(io_failure(&path, &error)),
    };

    let invalid =
        |error| failure!("error-config_invalid-counties", path = path.display(), why = %error);
    county::set_list(&text).map_err(invalid)
}

#[cfg(test)]
mod tests {
    use std::sync::mpsc;
    use std::time::Duration;

    use super::block_on;

    /// Only a failing test waits this long.
    const STALL_MAX: Duration = Duration::from_secs(60);

    /// If `export site` cannot write, it blocks until its in-process node has stopped. That node
    /// waits for a background task to close the connection.
    #[test]
    fn background_tasks_run_while_the_command_blocks() {
        let received = block_on(async {
            let (close, closed) = mpsc::channel();
            tokio::spawn(async move { close.send(()) });
            Ok(closed.recv_timeout(STALL_MAX))
        });
        assert_eq!(received.unwrap(), Ok(()));
    }
}
