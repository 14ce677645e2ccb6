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
    pub origin: ConfigOrigin,
}

/// Where a value comes from.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct ConfigOrigin {
    pub layer: ConfigLayer,
    /// Path of the config file, or name of the environment variable, that set the value.
    pub file: Option<String>,
    /// Line number, starting at 1.
    pub line: Option<u32>,
}

/// The sources of settings. Later ones override earlier ones.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum ConfigLayer {
    Default,
    /// The system-wide config files.
    System,
    /// The config file in the node's home folder.
    Home,
    Environment,
}

impl ConfigLayer {
    /// Returns the name used in JSON.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Default => "default",
            Self::System => "system",
            Self::Home => "home",
            Self::Environment => "environment",
        }
    }
}

impl Document for ConfigData {
    const SCHEMA: &'static str = "kreisnetz.config/1";
}
