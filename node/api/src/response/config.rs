//! `kreisnetz.config/1`: settings and where they come from.

use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::Document;

/// The settings and where they come from.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct ConfigData {
    /// The files that were read. Later files override earlier ones.
    pub files: Vec<String>,
    /// All settings, or only the requested one.
    pub items: Vec<ConfigKey>,
}

/// A setting with its value, default and origin.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct ConfigKey {
    /// Name of the setting, `section.key`.
    pub key: String,
    /// The effective value.
    pub value: Value,
    pub default: Value,
    /// Whether a change takes effect on SIGHUP.
    pub reload: bool,
    pub origin: ConfigOrigin,
}

/// Where a value comes from.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct ConfigOrigin {
    /// `default`, `system`, `home` or `environment`.
    pub layer: String,
    /// Path of the config file, or name of the environment variable, that set the value.
    pub file: Option<String>,
    /// Line number, starting at 1.
    pub line: Option<u32>,
}

impl Document for ConfigData {
    const SCHEMA: &'static str = "kreisnetz.config/1";
}
