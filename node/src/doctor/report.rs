//! `doctor --report`: what somebody elsewhere needs to help, and nothing that only the county should
//! know.
//!
//! Settings that can hold a name, an address or a password are only said to be set, and what they
//! hold is taken out of all other lines, as is every IP address.

use kreisnetz_api::i18n::{Language, args};
use kreisnetz_api::{DoctorData, Level, VersionData, terminal};
use serde_json::Value;

use crate::config::{Key, Kind, Loaded};
use crate::daemon::{last_lines, without_addresses};
use crate::home::Home;

/// Characters that a host's name has; everything else ends it.
const NAME_CHARACTERS: &str = "-._";

/// Returns the text of a report.
#[must_use]
pub fn report(loaded: &Loaded, data: &DoctorData, language: Language) -> String {
    let version = VersionData::current();
    let system = format!("{} {}", std::env::consts::OS, std::env::consts::ARCH);
    let revision = version.revision.as_deref().unwrap_or("-");
    let mut text = format!(
        "kreisnetz {} ({revision}), {system}\n{}\n",
        version.version,
        language.say("report-about")
    );
    text += &format!("\n{}\n", language.say("report-checks"));
    for check in &data.checks {
        let level = match check.level {
            Level::Ok => "ok",
            Level::Warning => "warning",
            Level::Error => "error",
        };
        text += &format!("{level:<8} {}: {}\n", check.id, check.message);
    }
    let (settings, names) = settings(loaded);
    text += &format!("\n{}\n{settings}", language.say("report-settings"));
    let lines = last_lines(&Home::new(loaded.home()));
    text += &format!(
        "\n{}\n",
        language.text("report-log", &args!["count" => lines.len()])
    );
    for line in lines {
        text += &format!("{}\n", terminal::line(&line));
    }
    for name in names {
        text = text.replace(&name, "(…)");
    }
    without_addresses(&text).into_owned()
}

/// Returns the settings that somebody made, and every name in them that may be known here only.
fn settings(loaded: &Loaded) -> (String, Vec<String>) {
    let mut text = String::new();
    let mut names = vec![loaded.home().display().to_string()];
    names.extend(
        loaded
            .proxy()
            .ok()
            .and_then(|proxy| proxy.address().map(names_in))
            .unwrap_or_default(),
    );
    for item in loaded.describe(None).items {
        let is_plain = Key::find(&item.key).is_some_and(|key| {
            matches!(
                key.kind,
                Kind::Switch
                    | Kind::Count(..)
                    | Kind::Duration(..)
                    | Kind::Size
                    | Kind::Share
                    | Kind::Rate
                    | Kind::Choice(_)
            )
        });
        if item.value == item.default {
            continue;
        }
        if is_plain {
            text += &format!("{} = {}\n", item.key, item.value);
            continue;
        }
        text += &format!("{} = (…)\n", item.key);
        // Files are named as the documentation does.
        if !item.key.ends_with("_file") {
            let values = match &item.value {
                Value::Array(values) => values.clone(),
                value => vec![value.clone()],
            };
            names.extend(values.iter().filter_map(Value::as_str).flat_map(names_in));
        }
    }
    // A name may be part of another one.
    names.sort_by_key(|name| std::cmp::Reverse(name.len()));
    (text, names)
}

/// Returns the words of an address that could be the name of a host, or a password.
fn names_in(address: &str) -> Vec<String> {
    let is_between = |letter: char| !letter.is_alphanumeric() && !NAME_CHARACTERS.contains(letter);
    let words = address.split(is_between);
    let known = ["http", "https", "quic-v1", "none"];
    words
        .filter(|word| word.len() > 3 && !known.contains(word) && word.parse::<u64>().is_err())
        .map(str::to_owned)
        .collect()
}
