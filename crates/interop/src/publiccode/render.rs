//! Renders a draft as TOML, in schema order.
//!
//! Each missing field is written as a comment that lists the allowed values. This avoids publishing
//! made-up defaults.

use kreisnetz_entries::text;
use toml_edit::{Array, InlineTable, Value};

use super::draft::{Draft, File, Link, Maintenance, Software};
use super::language::{Language, Translations};

/// A required or recommended field that could not be imported.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct Missing {
    /// Path of the field, such as `privacy` or `software.type`.
    pub key: &'static str,
    /// The language in which the field is missing. `None` if the whole field is missing.
    pub language: Option<&'static str>,
}

const STATES: &str = "planned, operation, discontinued";
const PRIVACY: &str = "none, personal, special, unknown";
const MAINTENANCE: &str = "internal, contract, community, none";
const SOFTWARE: &str = "platforms, type, languages, localisation_ready";

/// Renders the draft with `source` as a header comment. Also returns the missing fields.
pub(crate) fn render(draft: &Draft, source: &str) -> (String, Vec<Missing>) {
    let mut writer = TomlWriter {
        text: format!("# {}\n", text::clean_line(source).text),
        ..TomlWriter::default()
    };

    writer.set("kind", "asset".into());
    writer.translations("title", &draft.title);
    writer.translations("summary", &draft.summary);
    writer.translations("description", &draft.description);
    writer.missing_list("tasks", "e-akte, terminvergabe, …");
    writer.list("keywords", &draft.keywords);
    writer.tables("links", draft.links.iter().map(link));

    writer.set("type", "software".into());
    writer.text_or_missing("state", draft.state, STATES);
    writer.licence(draft);
    writer.text("copyright", draft.copyright.as_deref());
    writer.text("version", draft.version.as_deref());
    writer.date("released", draft.released.as_deref());
    writer.text("repository", draft.repository.as_deref());
    writer.features(&draft.features);
    writer.list("standards", &draft.standards);
    writer.missing_text("privacy", PRIVACY);

    writer.maintenance(draft.maintenance.as_ref());
    writer.files(&draft.files);
    writer.software(&draft.software);

    (writer.text, writer.missing)
}

#[derive(Default)]
struct TomlWriter {
    text: String,
    missing: Vec<Missing>,
}

impl TomlWriter {
    fn set(&mut self, key: &str, value: Value) {
        self.set_with_comment(key, value, "");
    }

    /// Writes a field with a trailing comment. `comment` must be empty or start with `  # `.
    fn set_with_comment(&mut self, key: &str, value: Value, comment: &str) {
        self.text.push_str(&format!(
            "{key} = {value}{comment}\n",
            value = value.decorated("", "")
        ));
    }

    fn text(&mut self, key: &str, value: Option<&str>) {
        if let Some(value) = value {
            self.set(key, value.into());
        }
    }

    fn list(&mut self, key: &str, list: &[String]) {
        if !list.is_empty() {
            self.set(key, array(list.iter().map(|text| text.as_str().into())));
        }
    }

    fn tables(&mut self, key: &str, tables: impl Iterator<Item = Value>) {
        let tables: Vec<Value> = tables.collect();
        if !tables.is_empty() {
            self.text.push_str(&format!("{key} = [\n"));
            for table in tables {
                self.text
                    .push_str(&format!("  {table},\n", table = table.decorated("", "")));
            }
            self.text.push_str("]\n");
        }
    }

    fn text_or_missing(&mut self, key: &'static str, value: Option<&str>, values: &str) {
        if value.is_none() {
            self.missing_text(key, values)
        } else {
            self.text(key, value)
        }
    }

    fn missing_list(&mut self, key: &'static str, values: &str) {
        self.record_missing(key, None);
        self.text
            .push_str(&format!("# {key} = []  # missing: {values}\n"));
    }

    fn missing_text(&mut self, key: &'static str, values: &str) {
        self.record_missing(key, None);
        self.text
            .push_str(&format!("# {key} = \"\"  # missing: {values}\n"));
    }

    fn record_missing(&mut self, key: &'static str, language: Option<&'static str>) {
        self.missing.push(Missing { key, language });
    }

    /// Writes a multilingual text. If there is no German translation, records it as missing.
    fn translations(&mut self, key: &'static str, translations: &Translations) {
        if translations.is_empty() {
            self.record_missing(key, None);
            self.text
                .push_str(&format!("# {key} = \"\"  # missing: de\n"));
        } else if translations.contains_key(&Language::GERMAN) {
            self.set(key, translations_value(translations));
        } else {
            self.record_missing(key, Some(Language::GERMAN.code()));
            self.set_with_comment(key, translations_value(translations), "  # missing: de");
        }
    }

    fn features(&mut self, features: &[Translations]) {
        if features.is_empty() {
            return;
        }
        if features
            .iter()
            .any(|feature| !feature.contains_key(&Language::GERMAN))
        {
            self.record_missing("features", Some(Language::GERMAN.code()));
            self.text.push_str("# missing: de\n");
        }
        self.tables("features", features.iter().map(translations_value));
    }

    fn licence(&mut self, draft: &Draft) {
        match &draft.licence {
            None => self.missing_text("licence", "SPDX"),
            Some(licence) if draft.confirm_licence => {
                self.set_with_comment("licence", licence.as_str().into(), "  # ?")
            }
            Some(licence) => self.set("licence", licence.as_str().into()),
        }
    }

    /// Writes an already validated date as an unquoted TOML date.
    fn date(&mut self, key: &str, date: Option<&str>) {
        if let Some(date) = date {
            self.text.push_str(&format!("{key} = {date}\n"));
        }
    }

    fn maintenance(&mut self, maintenance: Option<&Maintenance>) {
        let Some(maintenance) = maintenance else {
            self.record_missing("maintenance", None);
            self.text.push_str(&format!(
                "# maintenance = {{ type = \"\" }}  # missing: {MAINTENANCE}\n"
            ));
            return;
        };

        let undated = maintenance.kind == "contract" && maintenance.until.is_none();
        let mut table = InlineTable::new();
        table.insert("type", maintenance.kind.into());
        self.date("maintained_until", maintenance.until.as_deref());
        if let Some(by) = &maintenance.by {
            table.insert("by", by.as_str().into());
        }
        if undated {
            self.missing_text("maintained_until", "2028-12-31");
        }
        self.set("maintenance", table.into());
    }

    /// Writes the `files` field. Unavailable files are commented out.
    fn files(&mut self, files: &[File]) {
        let (available, absent): (Vec<_>, Vec<_>) = files.iter().partition(|file| file.available);
        let entry = |file: &File| {
            inline([
                ("path", file.path.as_str().into()),
                ("role", file.role.into()),
            ])
        };
        self.tables("files", available.into_iter().map(entry));
        for file in absent {
            self.text
                .push_str(&format!("# files: {}\n", entry(file).decorated("", "")));
        }
    }

    fn software(&mut self, software: &Software) {
        let fields = fields(software);
        let missing_keys: Vec<&'static str> = SOFTWARE
            .split(", ")
            .filter(|name| !fields.iter().any(|(key, _)| key == name))
            .collect();
        for name in &missing_keys {
            self.record_missing(software_key(name), None);
        }

        let comment = if missing_keys.is_empty() {
            String::new()
        } else {
            format!("  # missing: {}", missing_keys.join(", "))
        };
        if fields.is_empty() {
            self.text.push_str(&format!("# software = {{}}{comment}\n"));
        } else {
            self.set_with_comment("software", inline(fields), &comment);
        }
    }
}

fn fields(software: &Software) -> Vec<(&'static str, Value)> {
    let list = |list: &[String]| {
        (!list.is_empty()).then(|| array(list.iter().map(|text| text.as_str().into())))
    };
    [
        ("platforms", list(&software.platforms)),
        ("type", software.kind.map(Value::from)),
        ("categories", list(&software.categories)),
        ("scopes", list(&software.scopes)),
        ("languages", list(&software.languages)),
        (
            "localisation_ready",
            software.localisation_ready.map(Value::from),
        ),
        ("based_on", list(&software.based_on)),
        ("depends_on", list(&software.depends_on)),
    ]
    .into_iter()
    .filter_map(|(key, value)| value.map(|value| (key, value)))
    .collect()
}

fn software_key(name: &str) -> &'static str {
    match name {
        "platforms" => "software.platforms",
        "type" => "software.type",
        "languages" => "software.languages",
        _ => "software.localisation_ready",
    }
}

/// Returns a plain string for German-only text, otherwise a table keyed by language.
fn translations_value(translations: &Translations) -> Value {
    match translations.get(&Language::GERMAN) {
        Some(german) if translations.len() == 1 => german.as_str().into(),
        _ => inline(
            translations
                .iter()
                .map(|(language, text)| (language.code(), Value::from(text.as_str()))),
        ),
    }
}

fn link(link: &Link) -> Value {
    inline([("rel", link.rel.into()), ("url", link.url.as_str().into())])
}

fn inline<'a>(fields: impl IntoIterator<Item = (&'a str, Value)>) -> Value {
    fields.into_iter().collect::<InlineTable>().into()
}

fn array(items: impl Iterator<Item = Value>) -> Value {
    items.collect::<Array>().into()
}
