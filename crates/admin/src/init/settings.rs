//! Generates the config file of a new home. The file contains only the settings that have no useful
//! default.

use std::io::ErrorKind;

use kreisnetz_api::failure::{ErrorCode, Failure};
use toml_edit::{DocumentMut, table, value};

use super::plan::Plan;
use crate::init::InitRequest;
use kreisnetz_home::config::CONFIG_BYTES_MAX;
use kreisnetz_home::{Home, io_failure, read_text};

pub(super) fn render(plan: &Plan, request: &InitRequest) -> String {
    let mut text = node_section(&plan.holder.key(), &request.contact);
    // Omit the default.
    if !matches!(request.proxy.as_str(), "" | "env") {
        let mut settings = DocumentMut::new();
        settings["proxy"] = table();
        settings["proxy"]["url"] = value(&request.proxy);
        text.push_str(&format!("\n{settings}"));
    }
    text
}

/// Renders the `[node]` section. `county` is an AGS or slug; an empty `contact` is omitted.
fn node_section(county: &str, contact: &str) -> String {
    let mut settings = DocumentMut::new();
    settings["node"] = table();
    settings["node"]["county"] = value(county);
    if !contact.is_empty() {
        settings["node"]["contact"] = value(contact);
    }
    format!("# Settings of this node; every other key has its default.\n{settings}")
}

/// Reads `node.contact` from the home's config file.
pub(super) fn read_contact(home: &Home) -> Result<Option<String>, Failure> {
    let path = home.config();
    let text = match read_text(&path, CONFIG_BYTES_MAX) {
        Ok(text) => text,
        Err(error) if error.kind() == ErrorKind::NotFound => return Ok(None),
        Err(error) => return Err(io_failure(&path, &error)),
    };
    let invalid = |error: toml_edit::TomlError| {
        Failure::new(ErrorCode::ConfigInvalid)
            .with("reason", format!("{}: {error}", path.display()))
    };
    let settings: DocumentMut = text.parse().map_err(invalid)?;
    let contact = settings.get("node").and_then(|node| node.get("contact"));
    Ok(contact
        .and_then(|contact| contact.as_str())
        .filter(|contact| !contact.is_empty())
        .map(str::to_owned))
}
