//! Writes the settings that `init` determines into the config file, keeping all others.

use std::io::ErrorKind;
use std::os::unix::fs::PermissionsExt;

use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_home::config::CONFIG_BYTES_MAX;
use kreisnetz_home::{Home, PLAIN_MODE, io_failure, read_text, replace};
use toml_edit::{Array, DocumentMut, Item, Value, table};

use super::plan::Plan;
use crate::init::InitRequest;

const HEADER: &str = "# Settings of this node; every other key has its default.\n";

/// Returns the new text of the config file.
pub(super) fn render(plan: &Plan, home: &Home, request: &InitRequest) -> Result<String, Failure> {
    let existing = read(home)?;
    let header = if existing.is_some() { "" } else { HEADER };
    let mut settings = existing.unwrap_or_default();
    let mut set = |section: &str, key: &str, value: Value| {
        let section = settings.entry(section).or_insert_with(table);
        if let Some(section) = section.as_table_like_mut() {
            section.insert(key, Item::Value(value));
        }
    };

    set("node", "county", plan.holder.key().into());
    set("node", "contact", request.contact.as_str().into());
    if let Some(url) = request.proxy_setting() {
        set("proxy", "url", url.into());
    }
    if let Some(founder) = &request.found {
        for (key, list) in [("external", &founder.external), ("listen", &founder.listen)] {
            if !list.is_empty() {
                set("network", key, Array::from_iter(list).into());
            }
        }
        if let Some(address) = founder.https_listen {
            set("network", "https_listen", address.into());
        }
    }

    Ok(format!("{header}{settings}"))
}

/// Replaces the config file, keeping its permissions.
pub(super) fn write(home: &Home, text: &str) -> Result<(), Failure> {
    let path = home.config();
    let mode = path
        .metadata()
        .map_or(PLAIN_MODE, |file| file.permissions().mode() & 0o777);
    replace(&path, mode, text.as_bytes())
}

/// Reads `node.contact` from the home's config file.
pub(super) fn read_contact(home: &Home) -> Result<Option<String>, Failure> {
    let settings = read(home)?.unwrap_or_default();
    let contact = settings.get("node").and_then(|node| node.get("contact"));
    Ok(contact
        .and_then(|contact| contact.as_str())
        .filter(|contact| !contact.is_empty())
        .map(str::to_owned))
}

fn read(home: &Home) -> Result<Option<DocumentMut>, Failure> {
    let path = home.config();
    let text = match read_text(&path, CONFIG_BYTES_MAX) {
        Ok(text) => text,
        Err(error) if error.kind() == ErrorKind::NotFound => return Ok(None),
        Err(error) => return Err(io_failure(&path, &error)),
    };
    let invalid = |error: toml_edit::TomlError| {
        failure!(
            "error-config_invalid-reason",
            reason = format!("{}: {error}", path.display())
        )
    };
    text.parse().map(Some).map_err(invalid)
}
