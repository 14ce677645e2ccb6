//! Makes sure that one user owns all files of a home, so that the node never meets a file that it
//! cannot read or replace.

use std::ffi::OsString;
use std::fs;
use std::os::unix::fs::{MetadataExt, lchown};
use std::os::unix::process::CommandExt;
use std::path::Path;
use std::process::Command;

use kreisnetz_api::failure::{ErrorCode, Failure};
use rustix::process::geteuid;

use super::{FOLDER_MODE, Home, create_folder, io_failure};

/// The home of the machine's node.
pub(crate) const MACHINE_HOME: &str = "/var/lib/kreisnetz";
/// The user that runs the machine's node.
const SERVICE_USER: &str = "kreisnetz";
/// Exists while systemd is the service manager (`sd_booted(3)`).
const SYSTEMD: &str = "/run/systemd/system";

/// This program, also where its file was replaced or lies in a folder that the owner cannot enter
/// (proc(5)).
const THIS_PROGRAM: &str = "/proc/self/exe";

/// A user and group as the system numbers them.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
struct Owner {
    user: u32,
    group: u32,
}

impl Owner {
    /// Creates a folder if it is missing, and takes it over without its content.
    fn take(self, folder: &Path) -> Result<(), Failure> {
        create_folder(folder, FOLDER_MODE)?;
        lchown(folder, Some(self.user), Some(self.group))
            .map_err(|error| io_failure(folder, &error))
    }
}

impl Home {
    /// Returns the service user, if there is one and this is the home of the machine's node.
    fn service_user(&self) -> Option<Owner> {
        if self.root() != Path::new(MACHINE_HOME) {
            return None;
        }
        uzers::get_user_by_name(SERVICE_USER).map(|user| Owner {
            user: user.uid(),
            group: user.primary_group_id(),
        })
    }

    /// Returns the command that starts the node of this home.
    pub fn start_command(&self) -> &'static str {
        if self.service_user().is_some() && Path::new(SYSTEMD).exists() {
            "sudo systemctl start kreisnetz"
        } else {
            "kreisnetz run"
        }
    }

    /// Gives the machine's home to the service user if it was deleted or is a freshly mounted disk.
    /// Root would otherwise fill it with files that the service cannot read. Does nothing for other
    /// homes and other callers.
    ///
    /// # Errors
    ///
    /// As [`io_failure`].
    pub fn give_to_service_user(&self) -> Result<(), Failure> {
        let is_unused = self.owner().is_none_or(|owner| owner.user == 0) && !self.store().exists();
        match self.service_user() {
            Some(user) if is_unused && geteuid().is_root() => {
                // The home may be a link to another disk.
                user.take(&fs::canonicalize(self.root()).unwrap_or_else(|_| self.root().into()))
            }
            _ => Ok(()),
        }
    }

    /// Lets root create a folder for the owner of the home in a place where only root may, such as
    /// `/run`. Existing folders keep their owner.
    ///
    /// # Errors
    ///
    /// As [`io_failure`].
    pub fn create_for_owner(&self, folder: &Path) -> Result<(), Failure> {
        let Some(owner) = self.owner_for_root() else {
            return Ok(());
        };
        let folder = std::path::absolute(folder).map_err(|error| io_failure(folder, &error))?;
        // Others may pass through, but not write: nobody can swap the folder for a link meanwhile.
        let is_roots = |path: &Path| {
            fs::metadata(path).is_ok_and(|above| above.uid() == 0 && above.mode() & 0o023 == 0o001)
        };
        let first_missing = folder
            .ancestors()
            .take_while(|path| path.symlink_metadata().is_err())
            .last();
        match first_missing {
            Some(missing) if missing.ancestors().skip(1).all(is_roots) => owner.take(missing),
            _ => Ok(()),
        }
    }

    /// Returns the owner; nothing where there is no home yet, or nobody may look.
    fn owner(&self) -> Option<Owner> {
        let of = |file: fs::Metadata| Owner {
            user: file.uid(),
            group: file.gid(),
        };
        let folder = fs::metadata(self.root()).ok().map(of)?;
        // A folder that the system made for a container belongs to root, whoever works in it.
        let store = (folder.user == 0)
            .then(|| fs::metadata(self.store()).ok().map(of))
            .flatten();
        Some(store.unwrap_or(folder))
    }

    fn owner_for_root(&self) -> Option<Owner> {
        self.owner()
            .filter(|owner| geteuid().is_root() && owner.user != 0)
    }

    /// Says whether root runs this program on the home of another user.
    pub fn is_used_by_root(&self) -> bool {
        self.owner_for_root().is_some()
    }

    /// Says whether the home belongs to the user that runs this program.
    pub fn is_own(&self) -> bool {
        self.owner()
            .is_some_and(|owner| owner.user == geteuid().as_raw())
    }

    /// Refuses to let anybody but the owner run the node. Nothing is written before.
    ///
    /// # Errors
    ///
    /// `permission_denied`, with both names.
    pub(crate) fn require_owner(&self) -> Result<(), Failure> {
        let own = geteuid().as_raw();
        match self.owner() {
            Some(owner) if owner.user != own => {
                let failure = Failure::new(ErrorCode::PermissionDenied)
                    .detail("owner")
                    .hint("owner")
                    .with("home", self.root().display());
                Err(failure
                    .with("owner", name(owner.user))
                    .with("user", name(own)))
            }
            _ => Ok(()),
        }
    }

    /// Goes on as the owner of the home where root called: the program is started again with the
    /// same words and `more`, as that user. Whatever it writes belongs to the owner then.
    ///
    /// # Errors
    ///
    /// `internal` where the system refuses that.
    pub fn become_owner(&self, more: &[String]) -> Result<(), Failure> {
        self.become_owner_with(
            std::env::args_os()
                .skip(1)
                .chain(more.iter().map(Into::into)),
        )
    }

    /// As [`Self::become_owner`], with other arguments.
    ///
    /// # Errors
    ///
    /// `internal` if the system refuses.
    pub fn become_owner_with(
        &self,
        arguments: impl IntoIterator<Item = OsString>,
    ) -> Result<(), Failure> {
        let Some(owner) = self.owner_for_root() else {
            return Ok(());
        };
        let mut program = Command::new(THIS_PROGRAM);
        program.args(arguments).arg0("kreisnetz");
        // `chown USER` leaves root's group on the home; its rights must be dropped too.
        let group = match uzers::get_user_by_uid(owner.user) {
            Some(user) if owner.group == 0 => user.primary_group_id(),
            _ => owner.group,
        };
        // Returns only if it fails.
        let error = program.gid(group).uid(owner.user).exec();
        Err(Failure::internal(format!(
            "going on as {}: {error}",
            name(owner.user)
        )))
    }

    /// Explains to root, or to the owner, why a file cannot be reached: the command runs as the
    /// owner, who needs the right to it.
    pub fn explain(&self, failure: Failure) -> Failure {
        let is_about_file =
            failure.slug() == ErrorCode::PermissionDenied && failure.context().keys().eq(["path"]);
        if is_about_file && self.is_own() {
            failure
                .hint("runs_as")
                .with("runs_as", name(geteuid().as_raw()))
        } else {
            failure
        }
    }
}

/// Returns the name of a user, or the number where the system knows none, as in containers.
fn name(user: u32) -> String {
    uzers::get_user_by_uid(user).map_or_else(
        || user.to_string(),
        |user| user.name().to_string_lossy().into_owned(),
    )
}
