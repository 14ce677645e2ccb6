//! Several nodes on one machine: the instances of `kreisnetz@.service`.
//!
//! `packaging/kreisnetz-instance` creates the user and folders that are named here.

use std::fmt;
use std::path::{Path, PathBuf};

const HOME_PREFIX: &str = "/var/lib/kreisnetz@";
/// Name of the folder that contains the settings of all instances.
const SETTINGS_FOLDER: &str = "instances";

/// Name of an instance of `kreisnetz@.service`. It is displayed as `@NAME`.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Instance(String);

impl Instance {
    /// Parses the instance name from `home`, which is either the path of an instance's home or
    /// `@NAME`.
    pub fn of_home(home: &Path) -> Option<Self> {
        let text = home.to_str()?.trim_end_matches('/');
        let name = text.strip_prefix(HOME_PREFIX).or(text.strip_prefix('@'))?;
        (!name.contains('/')).then(|| Self(name.to_owned()))
    }

    pub fn name(&self) -> &str {
        &self.0
    }

    /// Returns this instance's settings folder, which is inside `system`.
    pub fn settings_folder(&self, system: &Path) -> PathBuf {
        system.join(SETTINGS_FOLDER).join(&self.0)
    }

    pub fn home(&self) -> PathBuf {
        format!("{HOME_PREFIX}{}", self.0).into()
    }

    pub(crate) fn runtime_folder(&self) -> PathBuf {
        format!("/run/kreisnetz{self}").into()
    }

    pub(crate) fn user(&self) -> String {
        format!("kreisnetz-{}", self.0)
    }
}

impl fmt::Display for Instance {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "@{}", self.0)
    }
}
