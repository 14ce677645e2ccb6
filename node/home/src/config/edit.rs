//! Edits a single setting in a config file, preserving everything else.

use std::io::ErrorKind;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};

use kreisnetz_api::ConfigLayer;
use kreisnetz_api::failure::{ErrorCode, Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_entries::vocabulary::nearest;
use toml_edit::{DocumentMut, Item, RawString, Table, TableLike};

use super::CONFIG_BYTES_MAX;
use super::key::Key;
use super::layer::Layers;
use super::load::{LoadedConfig, finish, load_lenient};
use super::login;
use super::settings::{SECTIONS, keys};
use crate::write::behind_link;
use crate::{PLAIN_MODE, SECRET_MODE, create_folder, io_failure, read_text, replace};

/// Mode of `/etc/kreisnetz`: world-readable.
const SYSTEM_FOLDER_MODE: u32 = 0o755;

impl LoadedConfig {
    /// Sets a value in the home's config file, or in the system-wide one if `system` is true.
    ///
    /// Comments are preserved, and the value is validated before it is written. Errors in other
    /// settings do not matter, so that they can be corrected one by one.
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
        let after = with_value(self.document(system)?, key, text)?;

        let mut layers = Layers::default();
        layers.parse(
            &path,
            &after,
            if system {
                ConfigLayer::System
            } else {
                ConfigLayer::Home
            },
        );
        layers
            .problems
            .retain(|problem| problem.key.as_deref() == Some(name));
        let changed = finish(layers, self.sources.clone())?;
        changed.require_valid()?;
        changed.require_no_doubts(Some(name))?;
        self.save(&after, system, dry_run)
    }

    /// Removes a setting from the file that [`Self::set`] writes, also an unknown one. Returns `None`
    /// if that file does not have it.
    ///
    /// # Errors
    ///
    /// `config_invalid` if the file is not TOML, `permission_denied`, `internal`.
    pub fn unset(&self, name: &str, system: bool, dry_run: bool) -> Result<Option<Self>, Failure> {
        let after = without(self.document(system)?, name);
        after
            .map(|text| self.save(&text, system, dry_run))
            .transpose()
    }

    /// Returns `text` as [`Self::set`] stores it for `key`. A text stands without its quotes.
    pub fn spelled(key: &Key, text: &str) -> String {
        let value = key.masked(&key.parse(text));
        value
            .as_str()
            .map_or_else(|| value.to_string(), str::to_owned)
    }

    /// Returns the value that the file itself has for `key`, whatever overrides it. An address comes
    /// without its login.
    pub fn written(&self, key: &Key, system: bool) -> Result<Option<String>, Failure> {
        let document = self.document(system)?;
        let (section, name) = key.parts();
        let value = document
            .get(section)
            .and_then(|table| table.get(name)?.as_value());
        Ok(value.map(|value| match value.as_str() {
            Some(text) if key.has_password(&text.into()) => login::without_login(text),
            Some(text) => text.to_owned(),
            None => value.clone().decorated("", "").to_string(),
        }))
    }

    fn document(&self, system: bool) -> Result<DocumentMut, Failure> {
        let path = self.file(system);
        let invalid = |_| {
            failure!("error-config_invalid-file", file = path.display())
                .hint(msg!("hint-config_invalid-syntax"))
        };
        read(&path)?.parse().map_err(invalid)
    }

    /// Replaces the file with `text`, and returns the settings that result.
    fn save(&self, text: &str, system: bool, dry_run: bool) -> Result<Self, Failure> {
        if dry_run {
            return Ok(self.clone());
        }

        let path = self.file(system);
        if system {
            write_system_wide(&path, text)?;
        } else {
            // A proxy has to be set before `init` or `connect` can reach the network.
            crate::create_folder(self.home(), crate::FOLDER_MODE)?;
            write(&path, text, SECRET_MODE)?;
        }
        load_lenient(self.sources.clone())
    }

    /// Returns the path of the system-wide config file, or of the home's.
    pub fn file(&self, system: bool) -> PathBuf {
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
        let failure = failure!("error-not_found-key", key = name).hint(msg!("hint-not_found-key"));
        match nearest(name, keys().map(|key| key.name)) {
            Some(nearest) => failure.hint(msg!("hint-not_found-nearest", nearest)),
            None => failure,
        }
    })
}

/// Returns the text of `document` without `section.key`, or without an unknown name at its top.
fn without(mut document: DocumentMut, name: &str) -> Option<String> {
    let before = document.to_string();
    let is_section = SECTIONS.iter().any(|section| section.name == name);
    let (table, key): (&mut dyn TableLike, _) = match document.get(name) {
        Some(item) if is_section && item.is_table_like() => return None,
        Some(_) => (document.as_table_mut(), name),
        None => {
            let (section, key) = name.split_once('.')?;
            (document.get_mut(section)?.as_table_like_mut()?, key)
        }
    };
    let prefix = table.key(key)?.leaf_decor().prefix();
    let comments = prefix
        .and_then(RawString::as_str)
        .unwrap_or_default()
        .to_owned();
    table.remove(key);

    // The comments above a key are removed with it. In a copy of the sample file they describe other
    // settings too, so put them back at the first line that differs.
    let mut after = document.to_string();
    let lines = before
        .split_inclusive('\n')
        .zip(after.split_inclusive('\n'));
    let unchanged = lines.take_while(|(old, new)| old == new);
    let position = unchanged.map(|(line, _)| line.len()).sum();
    after.insert_str(position, comments.trim_end_matches([' ', '\t']));
    Some(after)
}

fn with_value(mut document: DocumentMut, key: &Key, text: &str) -> Result<String, Failure> {
    let invalid = |_| failure!("error-config_invalid-value", key = key.name, value = text);
    let (section, name) = key.parts();
    let value: toml_edit::Value = key.parse(text).to_string().parse().map_err(invalid)?;
    let table = document
        .entry(section)
        .or_insert_with(|| Item::Table(Table::new()));
    let table = table
        .as_table_like_mut()
        .ok_or_else(|| failure!("error-config_invalid-section", section))?;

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
    let needs_root = |failure: Failure| match failure.code() {
        ErrorCode::PermissionDenied => failure.hint(msg!("hint-permission_denied-system")),
        _ => failure,
    };
    if let Some(folder) = path.parent()
        && !folder.exists()
    {
        create_folder(folder, SYSTEM_FOLDER_MODE).map_err(needs_root)?;
        set_mode(folder, SYSTEM_FOLDER_MODE)?;
    }
    write(path, text, PLAIN_MODE).map_err(needs_root)
}

/// Atomically replaces the file at `path`. `mode` applies only to a new file.
fn write(path: &Path, text: &str, mode: u32) -> Result<(), Failure> {
    let mode = path
        .metadata()
        .map_or(mode, |metadata| metadata.permissions().mode() & 0o777);
    replace(&behind_link(path), mode, text.as_bytes())?;
    set_mode(path, mode)
}

/// Sets the permissions of `path`, regardless of the umask. A strict umask could make the
/// system-wide settings unreadable for the service.
fn set_mode(path: &Path, mode: u32) -> Result<(), Failure> {
    std::fs::set_permissions(path, PermissionsExt::from_mode(mode))
        .map_err(|error| io_failure(path, &error))
}
