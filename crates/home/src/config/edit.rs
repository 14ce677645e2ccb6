//! Edits a single setting in a config file, preserving everything else.

use std::io::ErrorKind;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};

use kreisnetz_api::failure::{ErrorCode, Failure};
use toml_edit::{DocumentMut, Item, Table};

use super::CONFIG_BYTES_MAX;
use super::key::Key;
use super::layer::{HOME, Layers, SYSTEM, nearest};
use super::load::{LoadedConfig, finish, load};
use super::settings::keys;
use crate::{PLAIN_MODE, SECRET_MODE, create_folder, io_failure, read_text, replace};

/// Mode of `/etc/kreisnetz`: world-readable.
const SYSTEM_FOLDER_MODE: u32 = 0o755;

impl LoadedConfig {
    /// Sets a value in the home's config file, or in the system-wide one if `system` is true.
    ///
    /// Comments are preserved, and the resulting file is validated before it is written.
    ///
    /// # Errors
    ///
    /// `not_found` for an unknown key, `config_invalid` for an invalid value, `permission_denied`,
    /// `internal`.
    pub fn set(
        &self,
        name: &str,
        text: &str,
        system: bool,
        dry_run: bool,
    ) -> Result<Self, Failure> {
        let key = find(name)?;
        let path = self.file(system);
        let before = read(&path)?;
        let after = with_value(&before, key, text)?;

        let mut layers = Layers::default();
        layers.parse(&path, &after, if system { SYSTEM } else { HOME });
        finish(layers, self.sources.clone())?;
        if dry_run {
            return Ok(self.clone());
        }

        if system {
            write_system_wide(&path, &after)?;
        } else {
            write(&path, &after, SECRET_MODE)?;
        }
        load(self.sources.clone())
    }

    fn file(&self, system: bool) -> PathBuf {
        let folder = if system {
            let instance = self.sources.instance_folder();
            instance.unwrap_or_else(|| self.sources.system.clone())
        } else {
            self.sources.location.home.clone()
        };
        folder.join("config.toml")
    }
}

/// Looks up a setting by name.
///
/// # Errors
///
/// `not_found`, with the closest known name as a hint.
pub fn find(name: &str) -> Result<&'static Key, Failure> {
    keys().find(|key| key.name == name).ok_or_else(|| {
        let failure = Failure::new(ErrorCode::NotFound)
            .detail("key")
            .with("key", name);
        match nearest(name, keys().map(|key| key.name.to_owned())) {
            Some(nearest) => failure.hint("nearest").with("nearest", nearest),
            None => failure,
        }
    })
}

fn with_value(before: &str, key: &Key, text: &str) -> Result<String, Failure> {
    let invalid = |_| Failure::new(ErrorCode::ConfigInvalid).with("key", key.name);
    let mut document: DocumentMut = before.parse().map_err(invalid)?;

    let (section, name) = key.parts();
    let value: toml_edit::Value = key.parse(text).to_string().parse().map_err(invalid)?;
    let table = document
        .entry(section)
        .or_insert_with(|| Item::Table(Table::new()));
    let table = table
        .as_table_like_mut()
        .ok_or_else(|| Failure::new(ErrorCode::ConfigInvalid).with("key", section))?;

    match table.get_mut(name).and_then(Item::as_value_mut) {
        Some(existing) => {
            let decor = existing.decor().clone();
            *existing = value;
            *existing.decor_mut() = decor;
        }
        None => {
            table.insert(name, Item::Value(value));
        }
    }
    Ok(document.to_string())
}

fn read(path: &Path) -> Result<String, Failure> {
    match read_text(path, CONFIG_BYTES_MAX) {
        Ok(text) => Ok(text),
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(String::new()),
        Err(error) => Err(io_failure(path, &error)),
    }
}

/// Writes the system-wide config file, creating its folder if necessary.
fn write_system_wide(path: &Path, text: &str) -> Result<(), Failure> {
    // The system-wide settings belong to root; the node's user cannot write them.
    if let Some(folder) = path.parent()
        && !folder.exists()
    {
        create_folder(folder, SYSTEM_FOLDER_MODE).map_err(|failure| failure.hint("system"))?;
        set_mode(folder, SYSTEM_FOLDER_MODE)?;
    }
    write(path, text, PLAIN_MODE).map_err(|failure| match failure.code() {
        ErrorCode::PermissionDenied => failure.hint("system"),
        _ => failure,
    })
}

/// Atomically replaces the file at `path`. `mode` applies only to a new file.
fn write(path: &Path, text: &str, mode: u32) -> Result<(), Failure> {
    let mode = path
        .metadata()
        .map_or(mode, |metadata| metadata.permissions().mode() & 0o777);
    replace(path, mode, text.as_bytes()).map_err(|failure| match failure.code() {
        ErrorCode::NotFound => Failure::new(ErrorCode::NotInitialised),
        _ => failure,
    })?;
    set_mode(path, mode)
}

/// Sets the permissions of `path`, regardless of the umask. A strict umask could make the
/// system-wide settings unreadable for the service.
fn set_mode(path: &Path, mode: u32) -> Result<(), Failure> {
    std::fs::set_permissions(path, PermissionsExt::from_mode(mode))
        .map_err(|error| io_failure(path, &error))
}
