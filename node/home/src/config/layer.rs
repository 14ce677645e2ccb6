//! Reads and validates one layer of settings: a file or the environment.

use std::collections::BTreeMap;
use std::io;
use std::ops::Range;
use std::path::Path;

use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{ConfigLayer, ConfigOrigin, Problem, ProblemKind};
use kreisnetz_entries::vocabulary::nearest;
use toml::Value;
use toml_edit::{Document, Item, TableLike};

use super::CONFIG_BYTES_MAX;
use super::key::Key;
use super::settings::{SECTIONS, keys};
use crate::{io_failure, is_absent, read_text};

/// The `KREISNETZ_*` environment variables that do not correspond to a setting.
const OTHER_VARIABLES: &[&str] = &[
    "KREISNETZ_HOME",
    "KREISNETZ_REVISION",
    "KREISNETZ_BIN",
    "KREISNETZ_PYTHON",
    "KREISNETZ_TESTNET_DIR",
    "KREISNETZ_TESTNET_RESERVE",
];
/// Variables that are recognised only in builds with debug assertions.
const TEST_VARIABLES: &[&str] = &[
    "KREISNETZ_TEST_SEED",
    "KREISNETZ_TEST_NOW",
    "KREISNETZ_TEST_FILES",
    "KREISNETZ_TEST_KILL",
];

/// A setting with its effective value.
#[derive(Clone, Debug)]
pub(super) struct Entry {
    pub(super) key: &'static Key,
    pub(super) value: Value,
    pub(super) origin: ConfigOrigin,
    /// Where the system-wide files have a different value, if the home's file overrides it.
    pub(super) hides: Option<ConfigOrigin>,
}

/// The settings merged so far, and their validation errors.
#[derive(Debug)]
pub(super) struct Layers {
    /// The current value of each setting, in declaration order.
    pub(super) entries: Vec<Entry>,
    pub(super) files: Vec<String>,
    pub(super) problems: Vec<Problem>,
}

impl Default for Layers {
    fn default() -> Self {
        let entries = keys().map(|key| Entry {
            key,
            value: key.default_value(),
            origin: origin(ConfigLayer::Default, None, None),
            hides: None,
        });
        Self {
            entries: entries.collect(),
            files: Vec::new(),
            problems: Vec::new(),
        }
    }
}

impl Layers {
    /// Reads a config file and applies its values. A missing file is ignored.
    pub(super) fn read(&mut self, path: &Path, layer: ConfigLayer) -> Result<(), Failure> {
        match read_text(path, CONFIG_BYTES_MAX) {
            Ok(text) => {
                self.files.push(path.display().to_string());
                self.parse(path, &text, layer);
            }
            Err(error) if is_absent(path, &error) => {}
            Err(error) => return Err(unreadable(path, &error)),
        }
        Ok(())
    }

    /// Parses the text of a config file and applies its values.
    pub(super) fn parse(&mut self, path: &Path, text: &str, layer: ConfigLayer) {
        let file = &path.display().to_string();
        let document = match Document::parse(text) {
            Ok(document) => document,
            Err(error) => {
                let problem = Problem::error(
                    file,
                    msg!("problem-config_syntax", detail = error.message()),
                );
                let line = line_of(text, error.span());
                self.problems.push(problem.at(line, None));
                return;
            }
        };

        let line_in = |table: &dyn TableLike, name: &str| {
            line_of(text, table.key(name).and_then(toml_edit::Key::span))
        };

        for (section, item) in document.iter() {
            let is_known = SECTIONS.iter().any(|known| known.name == section);
            // `config unset` leaves the header of an unknown section behind.
            let table = item.as_table_like();
            let Some(table) = table.filter(|table| is_known || table.is_empty()) else {
                let line = line_in(document.as_table(), section);
                self.problems.push(unknown_key(file, section, line));
                continue;
            };

            for (name, item) in table.iter() {
                let line = line_in(table, name);
                let name = format!("{section}.{name}");
                match keys().find(|key| key.name == name) {
                    Some(key) => self.set(key, value_of(item), origin(layer, Some(file), line)),
                    None => self.problems.push(unknown_key(file, &name, line)),
                }
            }
        }
    }

    /// Overrides settings with the values of their environment variables.
    pub(super) fn apply_environment(&mut self, variables: &BTreeMap<String, String>) {
        for (name, text) in variables {
            let is_other = OTHER_VARIABLES.contains(&name.as_str())
                || cfg!(debug_assertions) && TEST_VARIABLES.contains(&name.as_str());
            if is_other || !name.starts_with("KREISNETZ_") {
                continue;
            }
            if let Some(key) = keys().find(|key| key.variable() == *name) {
                self.set(
                    key,
                    key.parse(text),
                    origin(ConfigLayer::Environment, Some(name), None),
                );
            } else {
                self.problems.push(unknown_variable(name));
            }
        }
    }

    /// Overrides a single value, or records a problem if it is invalid.
    fn set(&mut self, key: &'static Key, value: Value, origin: ConfigOrigin) {
        if !key.accepts(&value) {
            let problem = Problem::error(origin.file.unwrap_or_default(), key.objection(&value))
                .with_kind(ProblemKind::Setting);
            self.problems
                .push(problem.at(origin.line, None).with_key(key.name));
        } else if let Some(entry) = self.entries.iter_mut().find(|e| e.key.name == key.name) {
            let overrides_system =
                entry.origin.layer == ConfigLayer::System && origin.layer == ConfigLayer::Home;
            let hides = (overrides_system && entry.value != value).then(|| entry.origin.clone());
            *entry = Entry {
                key,
                value,
                origin,
                hides,
            };
        }
    }
}

/// Returns the value of a setting. Anything but a plain value becomes an empty table.
fn value_of(item: &Item) -> Value {
    item.as_value()
        .and_then(|value| value.to_string().trim().parse().ok())
        .unwrap_or_else(|| Value::Table(toml::Table::new()))
}

fn origin(layer: ConfigLayer, file: Option<&str>, line: Option<u32>) -> ConfigOrigin {
    ConfigOrigin {
        layer,
        file: file.map(str::to_owned),
        line,
    }
}

/// Converts an I/O error on a config file or directory into an API error.
pub(super) fn unreadable(path: &Path, error: &io::Error) -> Failure {
    match error.kind() {
        io::ErrorKind::PermissionDenied => io_failure(path, error),
        _ => failure!("error-config_invalid-file", file = path.display()),
    }
}

/// Returns the problem for an unknown `section` or `section.key`.
fn unknown_key(file: &str, name: &str, line: Option<u32>) -> Problem {
    let is_section = !name.contains('.');
    let known = keys().map(|key| {
        if is_section {
            let (section, _) = key.parts();
            section.to_owned()
        } else {
            key.name.to_owned()
        }
    });
    // A known name in the wrong place, such as `ui = "de"`, would suggest itself.
    let nearest = nearest(name, known).filter(|nearest| nearest != name);
    let message = match &nearest {
        Some(nearest) => msg!("problem-config_unknown_key_nearest", key = name, nearest),
        None => msg!("problem-config_unknown_key", key = name),
    };
    Problem::error(file, message)
        .at(line, None)
        .with_key(name)
        .with_kind(ProblemKind::UnknownSetting { nearest })
}

fn unknown_variable(key: &str) -> Problem {
    let nearest = nearest(key, keys().map(Key::variable));
    let message = match &nearest {
        Some(nearest) => msg!("problem-config_unknown_variable_nearest", key, nearest),
        None => msg!("problem-config_unknown_variable", key),
    };
    Problem::error(key, message)
        .with_key(key)
        .with_kind(ProblemKind::UnknownSetting { nearest })
}

fn line_of(text: &str, span: Option<Range<usize>>) -> Option<u32> {
    let before = text.bytes().take(span?.start);
    u32::try_from(before.filter(|byte| *byte == b'\n').count() + 1).ok()
}
