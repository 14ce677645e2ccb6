//! Output of `config show`, and the JSON Schema of the settings.

use kreisnetz_api::{ConfigData, ConfigKey};
use serde_json::{Map, Value, json};

use super::key::{Key, Kind, Section};
use super::load::LoadedConfig;
use super::settings::SECTIONS;

impl LoadedConfig {
    /// Returns the value and origin of every setting, or of the setting `only`.
    #[must_use]
    pub fn describe(&self, only: Option<&Key>) -> ConfigData {
        let entries = self.entries.iter();
        let items = entries
            .filter(|entry| only.is_none_or(|only| only.name == entry.key.name))
            .map(|entry| ConfigKey {
                key: entry.key.name.to_owned(),
                value: json!(entry.value),
                default: json!(entry.key.default_value()),
                reload: entry.key.reload,
                origin: entry.origin.clone(),
            });
        ConfigData {
            path: self.home().join("config.toml").display().to_string(),
            files: self.files.clone(),
            items: items.collect(),
        }
    }
}

/// Returns the JSON Schema (2020-12) of `config.toml`.
#[must_use]
pub fn schema() -> Value {
    let section = |section: &Section| {
        let keys = section.keys.iter();
        let mut schema = object(keys.map(|key| (key.parts().1, property(key))));
        schema["description"] = section.doc.trim().into();
        (section.name, schema)
    };
    let mut schema = object(SECTIONS.iter().map(section));
    schema["$schema"] = "https://json-schema.org/draft/2020-12/schema".into();
    schema["title"] = "kreisnetz config.toml".into();
    schema
}

fn object(properties: impl Iterator<Item = (&'static str, Value)>) -> Value {
    let properties = Map::from_iter(properties.map(|(name, schema)| (name.to_owned(), schema)));
    json!({ "type": "object", "additionalProperties": false, "properties": properties })
}

fn property(key: &Key) -> Value {
    let mut property = match key.kind {
        Kind::Bool => json!({ "type": "boolean" }),
        Kind::Count(min, max) => json!({ "type": "integer", "minimum": min, "maximum": max }),
        Kind::Duration(..) => json!({ "type": "string", "pattern": "^[0-9]+(ms|s|m|min|h|d)$" }),
        Kind::Choice(allowed) => json!({ "enum": allowed }),
        Kind::Text(format) => match format.pattern {
            Some(pattern) => json!({ "type": "string", "pattern": pattern }),
            None => json!({ "type": "string" }),
        },
        Kind::List(_) => json!({ "type": "array", "items": { "type": "string" } }),
    };
    property["default"] = json!(key.default_value());
    property["description"] = key.doc.trim().into();
    property
}
