//! Ensures that one user owns all files in a home, so that the node can always read and replace
//! them.

use std::collections::BTreeMap;
use std::ffi::OsString;
use std::fs;
use std::io;
use std::os::unix::fs::{MetadataExt, lchown};
use std::os::unix::process::CommandExt;
use std::panic::resume_unwind;
use std::path::Path;
use std::process::{Child, Command, ExitStatus};

use kreisnetz_api::failure::{Cause, ErrorCode, Failure, failure};
use kreisnetz_api::i18n::{Installation, SuggestedCommand, msg};
use rustix::process::{Gid, Uid, getegid, geteuid, getgid, getuid};
use rustix::thread::{set_thread_groups, set_thread_res_gid, set_thread_res_uid};
use uzers::os::unix::UserExt;

use super::{FOLDER_MODE, Home, Instance, create_folder, io_failure};

/// Home of the system-wide node.
pub const SYSTEM_HOME: &str = "/var/lib/kreisnetz";
/// User that runs the system-wide node.
const SERVICE_USER: &str = "kreisnetz";
/// A directory that exists only if systemd is the service manager (`sd_booted(3)`).
const SYSTEMD: &str = "/run/systemd/system";

/// Path of the running executable (proc(5)). It works even if the file was replaced or the home's
/// owner cannot access its directory.
const SELF_EXE: &str = "/proc/self/exe";

/// Numeric user and group id.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
struct Owner {
    user: u32,
    group: u32,
}

impl Owner {
    /// Returns the group to run as. After `chown USER`, the home's group is still root.
    fn unprivileged_group(self) -> u32 {
        match uzers::get_user_by_uid(self.user) {
            Some(user) if self.group == 0 => user.primary_group_id(),
            _ => self.group,
        }
    }

    /// Returns a command that runs this program as this owner.
    fn command(self, arguments: impl IntoIterator<Item = OsString>) -> Command {
        let mut command = own_program(arguments);
        command.gid(self.unprivileged_group()).uid(self.user);
        command
    }

    /// Like [`Self::command`], with the user of `sudo` as the real user. This changes the ids of the
    /// calling thread, which must then start the command.
    fn command_for_user(
        self,
        arguments: impl IntoIterator<Item = OsString>,
    ) -> io::Result<Command> {
        let id = std::env::var("SUDO_UID")
            .ok()
            .and_then(|id| id.parse().ok());
        let Some(user) = uzers::get_user_by_uid(id.unwrap_or(0)) else {
            return Ok(self.command(arguments));
        };

        let uid = Uid::from_raw(self.user);
        let gid = Gid::from_raw(self.unprivileged_group());
        // Her supplementary groups go, because they would also apply to the paths that the owner chooses.
        set_thread_groups(&[])?;
        set_thread_res_gid(Gid::from_raw(user.primary_group_id()), gid, gid)?;
        set_thread_res_uid(Uid::from_raw(user.uid()), uid, uid)?;
        Ok(own_program(arguments))
    }

    fn exec_failure(self, error: &std::io::Error) -> Failure {
        Failure::internal(format!(
            "failed to re-execute as {}: {error}",
            user_name(self.user)
        ))
    }

    /// Creates `folder` if needed and changes its owner, non-recursively.
    fn chown_folder(self, folder: &Path) -> Result<(), Failure> {
        create_folder(folder, FOLDER_MODE)?;
        lchown(folder, Some(self.user), Some(self.group))
            .map_err(|error| io_failure(folder, &error))
    }
}

impl Home {
    /// Returns the Unix user of the system service that uses this home, if any.
    fn service_user(&self) -> Option<Owner> {
        let name = match Instance::of_home(self.root()) {
            Some(instance) => instance.user(),
            None if self.root() == Path::new(SYSTEM_HOME) => SERVICE_USER.to_owned(),
            None => return None,
        };
        uzers::get_user_by_name(&name).map(|user| Owner {
            user: user.uid(),
            group: user.primary_group_id(),
        })
    }

    /// Returns what suggested commands need to reach this home again. `flag` is the value of
    /// `--home`, and `variables` is the environment.
    pub fn installation(
        &self,
        flag: Option<&Path>,
        variables: &BTreeMap<String, String>,
    ) -> Installation {
        // Only who came through `sudo` gets it. Root may not have it installed, and a member of
        // the node's group may not be allowed to use it. `sudo -u` names its user in `LOGNAME`.
        let is_other_user = variables.get("LOGNAME").is_some_and(|name| name != "root");
        let needs_sudo =
            variables.contains_key("SUDO_UID") && (!is_other_user || self.service_user().is_some());

        // `sudo` drops `KREISNETZ_HOME`, so the home may have to be named even without the flag.
        let has_variable = variables
            .get("KREISNETZ_HOME")
            .is_some_and(|home| !home.is_empty());
        let root = self.root().to_string_lossy();
        let installation = match (Instance::of_home(self.root()), flag) {
            (Some(instance), _) => Installation::of_instance(instance.name()),
            (None, Some(home)) => Installation::at_home(&home.to_string_lossy()),
            (None, None) if self.root() == Path::new(SYSTEM_HOME) => Installation::default(),
            (None, None) if needs_sudo => Installation::at_home(&root),
            (None, None) if has_variable => Installation::at_home_from_variable(&root),
            (None, None) => Installation::default(),
        };
        if needs_sudo {
            installation.with_sudo()
        } else {
            installation
        }
    }

    /// Like [`Self::installation`], for text that is read elsewhere, such as a mail. The reader's
    /// shell is unknown, so commands for a system service always get `sudo`, and the others `--home`.
    pub fn installation_for_others(&self) -> Installation {
        match Instance::of_home(self.root()) {
            Some(instance) => Installation::of_instance(instance.name()).with_sudo(),
            None if self.is_systemd_service() => Installation::default().with_sudo(),
            None if self.root() == Path::new(SYSTEM_HOME) => Installation::default(),
            None => {
                let root = std::path::absolute(self.root()).unwrap_or_else(|_| self.root().into());
                Installation::at_home(&root.to_string_lossy())
            }
        }
    }

    fn is_systemd_service(&self) -> bool {
        self.service_user().is_some() && Path::new(SYSTEMD).exists()
    }

    /// Returns the systemd unit that runs the node of this home, if the package has installed one.
    pub fn service_unit(&self) -> Option<String> {
        if !self.is_systemd_service() {
            return None;
        }
        Some(match Instance::of_home(self.root()) {
            Some(instance) => format!("kreisnetz@{}.service", instance.name()),
            None => "kreisnetz.service".to_owned(),
        })
    }

    /// Returns the command that starts the node of this home.
    pub fn start_command(&self) -> SuggestedCommand {
        if self.is_systemd_service() {
            SuggestedCommand::start_service()
        } else {
            SuggestedCommand::new(["run"])
        }
    }

    /// Fails if the home is given as `@NAME` and that service instance does not exist.
    pub fn require_known_instance(&self) -> Result<(), Failure> {
        match Instance::of_home(self.root()) {
            Some(instance) if self.service_user().is_none() && self.owner().is_none() => {
                let name = instance.name();
                Err(failure!("error-not_found-instance", name)
                    .hint(msg!("hint-not_found-instance", name)))
            }
            _ => Ok(()),
        }
    }

    /// Hands a system-wide home that is not in use yet over to the service user, creating the
    /// folder if necessary. This prevents root from creating files that the service cannot read.
    ///
    /// Does nothing unless the process runs as root.
    pub fn chown_to_service_user(&self) -> Result<(), Failure> {
        self.require_known_instance()?;
        let is_unused = self.owner().is_none_or(|owner| owner.user == 0) && !self.store().exists();
        match self.service_user() {
            Some(user) if is_unused && geteuid().is_root() => {
                // The home may be a link to another disk.
                user.chown_folder(
                    &fs::canonicalize(self.root()).unwrap_or_else(|_| self.root().into()),
                )
            }
            _ => Ok(()),
        }
    }

    /// Returns the home's owner, or `None` if the home is missing or inaccessible.
    fn owner(&self) -> Option<Owner> {
        let owner_of = |file: fs::Metadata| Owner {
            user: file.uid(),
            group: file.gid(),
        };
        let folder = fs::metadata(self.root()).ok().map(owner_of)?;
        // A container volume belongs to root regardless of who uses it, so check the store's owner.
        if folder.user == 0
            && let Ok(store) = fs::metadata(self.store())
        {
            return Some(owner_of(store));
        }
        Some(folder)
    }

    fn owner_for_root(&self) -> Option<Owner> {
        self.owner()
            .filter(|owner| geteuid().is_root() && owner.user != 0)
    }

    /// Whether this process runs as root and the home belongs to another user.
    pub fn is_used_by_root(&self) -> bool {
        self.owner_for_root().is_some()
    }

    /// Whether the home belongs to the effective user.
    pub fn is_own(&self) -> bool {
        self.owner()
            .is_some_and(|owner| owner.user == geteuid().as_raw())
    }

    /// Checks that the effective user owns the home. Call this before writing anything.
    ///
    /// # Errors
    ///
    /// `permission_denied`, naming both users.
    pub fn require_owner(&self) -> Result<(), Failure> {
        let own = geteuid().as_raw();
        match self.owner() {
            Some(owner) if owner.user != own => {
                let owner = user_name(owner.user);
                let user = user_name(own);
                Err(failure!(
                    "error-permission_denied-owner",
                    home = self.root(),
                    owner,
                    user
                )
                .hint(msg!("hint-permission_denied-owner")))
            }
            _ => Ok(()),
        }
    }

    /// If running as root, re-executes the program as the home's owner.
    ///
    /// # Errors
    ///
    /// `internal` if `exec` fails.
    pub fn become_owner(&self) -> Result<(), Failure> {
        let Some(owner) = self.owner_for_root() else {
            return Ok(());
        };
        let error = owner.command(std::env::args_os().skip(1)).exec();
        Err(owner.exec_failure(&error))
    }

    /// Like [`Self::become_owner`], but the user who ran `sudo` stays the real user, as in a setuid
    /// program. [`Self::as_user`] can then act with her rights.
    pub fn become_owner_for_user(
        &self,
        arguments: impl IntoIterator<Item = OsString>,
    ) -> Result<(), Failure> {
        let Some(owner) = self.owner_for_root() else {
            return Ok(());
        };
        // `exec` ends all threads that are still root's.
        let error = match owner.command_for_user(arguments) {
            Ok(mut command) => command.exec(),
            Err(error) => error,
        };
        Err(owner.exec_failure(&error))
    }

    /// Runs this program again as [`Self::become_owner_for_user`] would, but in a child process, and waits
    /// for it. The caller stays root.
    ///
    /// # Panics
    ///
    /// Unless the home [is used by root](Self::is_used_by_root).
    pub fn run_as_owner_for_user(&self) -> Result<ExitStatus, Failure> {
        let owner = self
            .owner_for_root()
            .expect("only root can switch to the owner");
        let run = move || {
            owner
                .command_for_user(std::env::args_os().skip(1))?
                .status()
        };
        let thread = std::thread::Builder::new().spawn(run);
        let status =
            thread.and_then(|thread| thread.join().unwrap_or_else(|panic| resume_unwind(panic)));
        status.map_err(|error| owner.exec_failure(&error))
    }

    /// Whether root has started this process for a user, with the owner's rights.
    pub fn acts_for_user(&self) -> bool {
        self.is_own() && getuid() != geteuid()
    }

    /// Runs `work`, which accesses a `path` that the user has named, with her rights. What the home's
    /// owner controls is accessed as the owner, who could otherwise plant a link to her files.
    pub fn as_user<T>(&self, path: &Path, work: impl FnOnce() -> T) -> T {
        let owner = geteuid();
        let group = getegid();
        if owner == getuid() || self.is_controlled_by(owner, path) {
            return work();
        }

        let switch = |user, group| {
            let switched = set_thread_res_gid(None, Some(group), None)
                .and_then(|()| set_thread_res_uid(None, Some(user), None));
            assert!(
                switched.is_ok(),
                "a thread can always take its real or saved ids"
            );
        };

        switch(getuid(), getgid());
        let result = work();
        switch(owner, group);
        result
    }

    /// Starts `command` in the user's `folder`, as that user.
    ///
    /// # Errors
    ///
    /// Refuses under `sudo` if the home's owner controls the folder. The program could read its settings
    /// there, and can always regain the caller's rights.
    pub fn spawn_as_user(&self, folder: &Path, command: &mut Command) -> io::Result<Child> {
        if geteuid() != getuid() {
            if self.is_controlled_by(geteuid(), folder) {
                return Err(io::ErrorKind::PermissionDenied.into());
            }
            if let Some(user) = uzers::get_user_by_uid(getuid().as_raw()) {
                command.env("HOME", user.home_dir());
            }
            // `exec` then makes these the saved ids too.
            command.uid(getuid().as_raw()).gid(getgid().as_raw());
        }
        command.current_dir(folder).spawn()
    }

    /// Whether `path` is inside the home, or leads through a link or folder of `owner`.
    fn is_controlled_by(&self, owner: Uid, path: &Path) -> bool {
        let Ok(path) = std::path::absolute(path) else {
            return false;
        };
        let is_owned = |file: fs::Metadata| file.uid() == owner.as_raw();
        let leads_through_owned = path.ancestors().any(|step| {
            step.symlink_metadata().is_ok_and(is_owned) || step.metadata().is_ok_and(is_owned)
        });
        path.starts_with(self.root()) || leads_through_owned
    }

    /// Names the home's file system or its owner as the cause of `failure`, if either is.
    pub fn explain(&self, failure: Failure) -> Failure {
        let failure = self.blame_file_system(failure);
        let is_about_file = failure.code() == ErrorCode::PermissionDenied
            && failure.cause() == Some(&Cause::LocalFile);
        if is_about_file && failure.has_general_hint() && self.is_own() {
            let runs_as = user_name(geteuid().as_raw());
            failure.hint(if self.acts_for_user() {
                msg!("hint-permission_denied-sudo", runs_as)
            } else {
                msg!("hint-permission_denied-runs_as", runs_as)
            })
        } else {
            failure
        }
    }
}

fn own_program(arguments: impl IntoIterator<Item = OsString>) -> Command {
    let mut command = Command::new(SELF_EXE);
    command.args(arguments).arg0("kreisnetz");
    command
}

/// Returns the user's name, or the uid if there is no name.
fn user_name(user: u32) -> String {
    uzers::get_user_by_uid(user).map_or_else(
        || user.to_string(),
        |user| user.name().to_string_lossy().into_owned(),
    )
}
