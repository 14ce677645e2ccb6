//! Locates the home folder.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use rustix::process::geteuid;
use uzers::os::unix::UserExt;

use crate::{Home, Instance, SYSTEM_HOME};

/// Runtime directory of the system-wide node.
pub(super) const SYSTEM_RUNTIME_DIR: &str = "/run/kreisnetz";

/// The home folder and how it was chosen.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct HomeLocation {
    pub home: PathBuf,
    /// Whether the folder was set with `--home` or `KREISNETZ_HOME`, in which case system-wide
    /// settings are ignored. `false` if the user only selected an [`Instance`].
    pub explicit: bool,
}

/// Locates the node's home folder. Uses the first of these that applies:
///
/// 1. the path in `flag`
/// 2. `$KREISNETZ_HOME`
/// 3. `$STATE_DIRECTORY`
/// 4. the per-user folder, if it contains a charter and the user has no access to the machine's node
/// 5. `/var/lib/kreisnetz`, if that folder or the folder `system` exists
/// 6. the per-user folder
///
/// The per-user folder is `kreisnetz` in the data directory of the XDG Base Directory Specification
/// 0.8.
pub fn find_home(
    flag: Option<&Path>,
    variables: &BTreeMap<String, String>,
    system: &Path,
) -> HomeLocation {
    let variable = |name: &str| {
        variables
            .get(name)
            .filter(|value| !value.is_empty())
            .map(PathBuf::from)
    };

    if let Some(home) = flag
        .map(Path::to_path_buf)
        .or_else(|| variable("KREISNETZ_HOME"))
    {
        let instance = Instance::of_home(&home);
        return HomeLocation {
            explicit: instance.is_none(),
            home: instance.map_or(home, |instance| instance.home()),
        };
    }

    let own = user_home(variables);
    let is_own_in_use = !has_machine_access() && Home::new(&own).charter().exists();
    let home = if let Some(state) = first_folder(variables, "STATE_DIRECTORY") {
        state
    } else if !is_own_in_use && (system.exists() || Path::new(SYSTEM_HOME).exists()) {
        PathBuf::from(SYSTEM_HOME)
    } else {
        own
    };
    HomeLocation {
        home,
        explicit: false,
    }
}

impl HomeLocation {
    /// Ignores a copy in the per-user folder if the package is installed.
    pub fn prefer_machine(&mut self, variables: &BTreeMap<String, String>) {
        if !self.explicit && self.home == user_home(variables) && Path::new(SYSTEM_HOME).exists() {
            self.home = SYSTEM_HOME.into();
        }
    }

    /// Falls back to the per-user home folder if the user has no access to the machine's node.
    pub fn prefer_writable(&mut self, variables: &BTreeMap<String, String>) {
        let is_system = !self.explicit && self.home == Path::new(SYSTEM_HOME);
        if is_system && !has_machine_access() && !Home::new(&self.home).is_own() {
            self.home = user_home(variables);
        }
    }
}

/// Whether the user is root or in the group of the machine's node, which may enter its runtime folder.
fn has_machine_access() -> bool {
    geteuid().is_root() || std::fs::read_dir(SYSTEM_RUNTIME_DIR).is_ok()
}

/// Returns the per-user home folder in the XDG data directory.
fn user_home(variables: &BTreeMap<String, String>) -> PathBuf {
    let variable = |name: &str| {
        let value = variables.get(name).filter(|value| !value.is_empty());
        value.map(PathBuf::from)
    };
    // Never resolve relative to the working directory.
    let fallback = || {
        let home = variable("HOME").filter(|home| home.is_absolute());
        let home = home.or_else(passwd_home).unwrap_or_else(|| "/".into());
        home.join(".local/share")
    };
    let data = variable("XDG_DATA_HOME").unwrap_or_else(fallback);
    data.join("kreisnetz")
}

/// Returns the current user's home directory from passwd(5).
fn passwd_home() -> Option<PathBuf> {
    uzers::get_user_by_uid(uzers::get_current_uid()).map(|user| user.home_dir().to_path_buf())
}

/// Returns the first path in a colon-separated systemd directory variable (systemd.exec(5)).
pub(super) fn first_folder(variables: &BTreeMap<String, String>, name: &str) -> Option<PathBuf> {
    variables
        .get(name)?
        .split(':')
        .next()
        .filter(|folder| !folder.is_empty())
        .map(PathBuf::from)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn variables(pairs: &[(&str, &str)]) -> BTreeMap<String, String> {
        pairs
            .iter()
            .map(|(name, value)| ((*name).to_owned(), (*value).to_owned()))
            .collect()
    }

    #[test]
    fn flag_overrides_environment() {
        let variables = variables(&[
            ("KREISNETZ_HOME", "/srv/uelzen"),
            ("STATE_DIRECTORY", "/var/lib/x"),
            ("HOME", "/home/u"),
        ]);
        let none = Path::new("/nonexistent");
        assert_eq!(
            find_home(Some(Path::new("/tmp/h")), &variables, none),
            HomeLocation {
                home: "/tmp/h".into(),
                explicit: true
            }
        );
        assert_eq!(
            find_home(None, &variables, none),
            HomeLocation {
                home: "/srv/uelzen".into(),
                explicit: true
            }
        );
    }

    #[test]
    fn falls_back_to_default_data_directory() {
        let none = Path::new("/nonexistent");
        let unit = variables(&[("STATE_DIRECTORY", "/var/lib/x"), ("HOME", "/home/u")]);
        assert_eq!(
            find_home(None, &unit, none),
            HomeLocation {
                home: "/var/lib/x".into(),
                explicit: false
            }
        );
        let user = variables(&[("HOME", "/home/u")]);
        assert_eq!(
            find_home(None, &user, none).home,
            Path::new("/home/u/.local/share/kreisnetz")
        );
        assert!(
            find_home(None, &variables(&[]), none).home.is_absolute(),
            "without HOME"
        );
        assert_eq!(
            find_home(None, &user, Path::new("/")).home,
            Path::new("/var/lib/kreisnetz")
        );
    }
}
