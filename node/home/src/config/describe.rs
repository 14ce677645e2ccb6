//! Output of `config show`.

use kreisnetz_api::{ConfigData, ConfigKey};
use serde_json::json;

use super::key::Key;
use super::load::LoadedConfig;

impl LoadedConfig {
    /// Returns the value and origin of every setting, or of the setting `only`.
    pub fn describe(&self, only: Option<&Key>) -> ConfigData {
        let entries = self.entries.iter();
        let items = entries
            .filter(|entry| only.is_none_or(|only| only.name == entry.key.name))
            .map(|entry| ConfigKey {
                key: entry.key.name.to_owned(),
                value: json!(entry.key.masked(&entry.value)),
                default: json!(entry.key.default_value()),
                origin: entry.origin.clone(),
            });
        ConfigData {
            files: self.files.clone(),
            items: items.collect(),
        }
    }
}
