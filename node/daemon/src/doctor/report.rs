//! `doctor --report`: a redacted diagnostic report for external support.
//!
//! Settings that may contain a name, address or password are listed without their values. Those
//! values and all IP addresses are also removed from the rest of the report.

use kreisnetz_api::i18n::{Language, msg};
use kreisnetz_api::{DoctorData, Level, VersionData, terminal};
use kreisnetz_home::Home;
use kreisnetz_home::config::{LoadedConfig, find};
use serde_json::Value;

use crate::log::{last_lines, without_addresses};

/// Non-alphanumeric characters allowed in a host name.
const NAME_CHARACTERS: &str = "-._";

pub fn report(loaded: &LoadedConfig, data: &DoctorData, language: Language) -> String {
    let version = VersionData::current();
    let system = format!("{} {}", std::env::consts::OS, std::env::consts::ARCH);
    let revision = version.revision.as_deref().unwrap_or("-");
    let mut text = format!(
        "kreisnetz {} ({revision}), {system}\n{}\n",
        version.version,
        language.say(msg!("report-about"))
    );

    text += &format!("\n{}\n", language.say(msg!("report-checks")));
    for check in &data.checks {
        let level = match check.level {
            Level::Ok | Level::Notice => "ok",
            Level::Warning => "warning",
            Level::Error => "error",
        };
        let message = language.say(&check.message);
        text += &format!("{level:<8} {}: {message}\n", check.id);
    }

    let (settings, names) = settings(loaded);
    text += &format!("\n{}\n{settings}", language.say(msg!("report-settings")));

    let lines = last_lines(&Home::new(loaded.home()));
    text += &format!(
        "\n{}\n",
        language.say(msg!("report-log", count = lines.len()))
    );
    for line in lines {
        text += &format!("{}\n", terminal::line(&line));
    }

    for name in names {
        text = text.replace(&name, "(…)");
    }
    without_addresses(&text).into_owned()
}

/// Returns the non-default settings as text, and the confidential strings to redact.
fn settings(loaded: &LoadedConfig) -> (String, Vec<String>) {
    let mut text = String::new();
    let mut names = vec![loaded.home().display().to_string()];
    if let Ok(proxy) = kreisnetz_lifecycle::outbound::proxy(loaded)
        && let Some(address) = proxy.address()
    {
        names.extend(names_in(address));
    }

    for item in loaded.describe(None).items {
        if item.value == item.default {
            continue;
        }
        if find(&item.key).is_ok_and(|key| !key.is_private()) {
            text += &format!("{} = {}\n", item.key, item.value);
            continue;
        }
        text += &format!("{} = (…)\n", item.key);
        // File names follow the documentation and need no redaction.
        if !item.key.ends_with("_file") {
            names.extend(names_in_value(&item.value));
        }
    }

    // Replace longer names first, since one name may contain another.
    names.sort_by_key(|name| std::cmp::Reverse(name.len()));
    (text, names)
}

/// Applies [`names_in`] to a setting that is a string or a list of strings.
fn names_in_value(value: &Value) -> Vec<String> {
    let values = match value {
        Value::Array(values) => values.as_slice(),
        value => std::slice::from_ref(value),
    };
    values
        .iter()
        .filter_map(Value::as_str)
        .flat_map(names_in)
        .collect()
}

/// Returns the parts of an address that could be a host name or password.
fn names_in(address: &str) -> Vec<String> {
    let is_separator = |c: char| !c.is_alphanumeric() && !NAME_CHARACTERS.contains(c);
    let words = address.split(is_separator);
    let known = ["http", "https", "none"];
    words
        .filter(|word| word.len() > 3 && !known.contains(word) && word.parse::<u64>().is_err())
        .map(str::to_owned)
        .collect()
}
