//! Several nodes on one machine: the instances of `kreisnetz@.service`.
//!
//! `packaging/kreisnetz-instance` creates the user and folders that are named here.

use std::path::{Path, PathBuf};
use std::{fmt, fs, io};

use kreisnetz_api::failure::Failure;

use crate::{io_failure, is_absent};

const HOME_PREFIX: &str = "/var/lib/kreisnetz@";
/// Name of the folder that contains the settings of all instances.
const SETTINGS_FOLDER: &str = "instances";

/// Name of an instance of `kreisnetz@.service`. It is displayed as `@NAME`.
#[derive(Clone, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub struct Instance(String);

impl Instance {
    /// Parses the instance name from `home`, which is either the path of an instance's home or
    /// `@NAME`.
    pub fn of_home(home: &Path) -> Option<Self> {
        let text = home.to_str()?.trim_end_matches('/');
        let name = text.strip_prefix(HOME_PREFIX).or(text.strip_prefix('@'))?;
        (!name.contains('/')).then(|| Self(name.to_owned()))
    }

    /// Lists the instances that have settings in `system`, sorted by name.
    pub fn list(system: &Path) -> Result<Vec<Self>, Failure> {
        let folder = system.join(SETTINGS_FOLDER);
        let entries = match fs::read_dir(&folder).and_then(Iterator::collect::<io::Result<Vec<_>>>)
        {
            Ok(entries) => entries,
            Err(error) if is_absent(&folder, &error) => Vec::new(),
            Err(error) => return Err(io_failure(&folder, &error)),
        };
        let mut instances: Vec<Self> = entries
            .iter()
            .filter(|entry| !entry.path().is_file())
            .map(|entry| Self(entry.file_name().to_string_lossy().into_owned()))
            .collect();
        instances.sort();
        Ok(instances)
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
