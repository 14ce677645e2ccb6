//! The local policy in `policy.toml`: blocked publishers, hidden entries and ignored requests for
//! membership. It is not shared with other nodes.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::SuggestedCommand;
use kreisnetz_api::{Decision, LocalRule, TrustData};
use kreisnetz_catalog::admission::Policy;
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::reference::EntryName;
use kreisnetz_entries::reference::Reference;
use kreisnetz_identity::PublisherId;
use serde::Deserialize;
use toml_edit::{Array, DocumentMut};

use crate::{Home, io_failure, is_absent, read_text};

/// Text of a new policy file. A comment without a key after it would end up below the first rule.
const TEMPLATE: &str = "\
# What this node alone decides, by the ids of publishers. No other node learns of it.
block = []
";
/// Maximum size of a policy file.
const POLICY_BYTES_MAX: u64 = 1024 * 1024;

/// Serialised form of the policy.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq)]
#[serde(deny_unknown_fields)]
struct PolicyFile {
    /// Publishers that are never admitted, and entries that are hidden, as `ID/SLUG`.
    #[serde(default)]
    block: BTreeSet<String>,
    /// Publishers whose membership requests are hidden.
    #[serde(default)]
    ignored: BTreeSet<String>,
}

/// Name of the policy file in the home.
pub const FILE_NAME: &str = "policy.toml";

/// Returns the path of the policy file.
pub fn path(home: &Home) -> PathBuf {
    home.resolve(FILE_NAME)
}

/// Reads the policy file. Returns the default policy if the file does not exist.
///
/// # Errors
///
/// `config_invalid` if the file is malformed; `permission_denied`.
pub fn read(path: &Path) -> Result<Policy, Failure> {
    load(path).map(|(policy, _)| policy)
}

/// Reads the ids of the publishers whose membership requests are hidden.
pub fn ignored(path: &Path) -> Result<BTreeSet<String>, Failure> {
    load(path).map(|(_, ignored)| ignored)
}

fn load(path: &Path) -> Result<(Policy, BTreeSet<String>), Failure> {
    let invalid = |reason: String| failure!("error-config_invalid-policy_file", path = path.display(), why = %reason);
    let text = match read_text(path, POLICY_BYTES_MAX) {
        Ok(text) => text,
        Err(error) if is_absent(path, &error) => return Ok(Default::default()),
        Err(error) => return Err(io_failure(path, &error)),
    };
    parse(&text).map_err(invalid)
}

/// Returns the command that restores the rule in `before`, or `None` if no single command can.
pub fn undo_command(before: &TrustData) -> Option<SuggestedCommand> {
    if before.ignored {
        return None;
    }
    let rule = match before.local {
        LocalRule::None => "--forget",
        LocalRule::Blocked => "--block",
    };
    Some(SuggestedCommand::new(["trust", &key_of(before), rule]))
}

/// Returns how the policy file names the publisher or the entry that `data` is about.
pub fn key_of(data: &TrustData) -> String {
    match &data.entry {
        Some(slug) => format!("{}/{slug}", data.publisher.id),
        None => data.publisher.id.clone(),
    }
}

/// Saves a decision about `key`, as returned by [`key_of`], and returns the new policy.
///
/// # Errors
///
/// `permission_denied`, `disk_full`, or an error from [`read`], in which case nothing is written.
pub fn decide(path: &Path, key: &str, decision: Decision) -> Result<Policy, Failure> {
    let (policy, text) = plan(path, key, decision)?;
    crate::replace(&crate::write::behind_link(path), 0o600, text.as_bytes())?;
    Ok(policy)
}

/// Adds the blocks in the file `from` to the file `to`. A file that cannot be parsed is passed over.
pub fn add_blocks(from: &Path, to: &Path) -> Result<(), Failure> {
    if read(from).is_err() || read(to).is_err() {
        return Ok(());
    }
    let text = read_text(from, POLICY_BYTES_MAX).unwrap_or_default();
    for key in toml::from_str::<PolicyFile>(&text)
        .unwrap_or_default()
        .block
    {
        decide(to, &key, Decision::Block)?;
    }
    Ok(())
}

/// Applies `decision` to the policy in memory only. Returns the new policy and the new text of the
/// policy file.
pub fn plan(path: &Path, key: &str, decision: Decision) -> Result<(Policy, String), Failure> {
    read(path)?;
    let invalid = |reason: String| failure!("error-config_invalid-policy_file", path = path.display(), why = %reason);

    let text = match read_text(path, POLICY_BYTES_MAX) {
        Ok(text) => text,
        Err(error) if is_absent(path, &error) => TEMPLATE.to_owned(),
        Err(error) => return Err(io_failure(path, &error)),
    };

    let text = apply_decision(&text, key, decision).map_err(invalid)?;
    let (policy, _) = parse(&text).map_err(invalid)?;
    Ok((policy, text))
}

fn apply_decision(text: &str, key: &str, decision: Decision) -> Result<String, String> {
    let mut document: DocumentMut = text
        .parse()
        .map_err(|error: toml_edit::TomlError| error.to_string())?;

    match decision {
        Decision::Block => remove_from_list(&mut document, "block", key)?.push(key),
        Decision::Ignore => remove_from_list(&mut document, "ignored", key)?.push(key),
        Decision::Forget => {
            remove_from_list(&mut document, "block", key)?;
            remove_from_list(&mut document, "ignored", key)?;
        }
    }
    Ok(document.to_string())
}

/// Removes `id` from `list` and returns that list. A missing list is created.
fn remove_from_list<'a>(
    document: &'a mut DocumentMut,
    list: &str,
    id: &str,
) -> Result<&'a mut Array, String> {
    let item = document
        .entry(list)
        .or_insert_with(|| toml_edit::value(Array::new()));
    let ids = item
        .as_array_mut()
        .ok_or_else(|| format!("{list} must be an array"))?;
    ids.retain(|existing| existing.as_str() != Some(id));
    Ok(ids)
}

fn parse(text: &str) -> Result<(Policy, BTreeSet<String>), String> {
    let file: PolicyFile = toml::from_str(text).map_err(|error| {
        let line = error
            .span()
            .map_or(1, |span| 1 + text[..span.start].matches('\n').count());
        format!("line {line}: {}", error.message())
    })?;

    let (entries, publishers): (BTreeSet<_>, _) = file
        .block
        .into_iter()
        .partition(|key| Reference::split(key).publisher.is_some());
    let hidden: Result<Vec<_>, _> = entries.iter().map(|key| parse_entry(key)).collect();
    let policy = Policy::default()
        .blocking(parse_ids(&publishers)?)
        .hiding(hidden?);
    parse_ids(&file.ignored)?;
    Ok((policy, file.ignored))
}

fn parse_entry(key: &str) -> Result<EntryKey, String> {
    let name: Option<EntryName> = key.parse().ok();
    name.and_then(|name| {
        Some(EntryKey::new(
            name.publisher().parse().ok()?,
            name.slug().clone(),
        ))
    })
    .ok_or_else(|| format!("\"{key}\" is not an id of 64 hex digits, a slash and a slug"))
}

fn parse_ids(texts: &BTreeSet<String>) -> Result<Vec<PublisherId>, String> {
    texts
        .iter()
        .map(|text| {
            text.parse()
                .map_err(|_| format!("\"{text}\" is not an id of 64 hex digits"))
        })
        .collect()
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;
    use kreisnetz_api::failure::ErrorCode;

    #[test]
    fn validates_policy_file_contents() {
        let id = "ab".repeat(32);
        let (policy, _) = parse(&format!("block = [\"{id}\"]\n")).unwrap();
        assert!(policy.blocks(&id.parse().unwrap()));
        assert!(parse("\n\nblok = []\n").unwrap_err().starts_with("line 3:"));
        assert!(
            parse("block = [\"uelzen\"]\n").is_err(),
            "names are not stable identifiers"
        );
    }

    #[test]
    fn updating_policy_file_preserves_other_content() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("policy.toml");
        let luechow: PublisherId = "ab".repeat(32).parse().unwrap();
        std::fs::write(&path, "# our own rule\nblock = []\n").unwrap();
        let decide = |decision| super::decide(&path, &luechow.to_string(), decision);
        let blocked = decide(Decision::Block).unwrap();
        assert!(blocked.blocks(&luechow));
        assert_eq!(read(&path).unwrap(), blocked);
        decide(Decision::Ignore).unwrap();
        assert!(ignored(&path).unwrap().contains(&luechow.to_string()));
        assert!(
            read(&path).unwrap().blocks(&luechow),
            "ignoring must not affect admission"
        );
        let forgotten = decide(Decision::Forget).unwrap();
        assert!(ignored(&path).unwrap().is_empty());
        assert!(!forgotten.blocks(&luechow));
        assert!(
            std::fs::read_to_string(&path)
                .unwrap()
                .starts_with("# our own rule\n")
        );
        std::fs::write(&path, "block = 1\n").unwrap();
        assert!(
            decide(Decision::Block).is_err(),
            "an invalid file must not be overwritten"
        );
        assert_eq!(std::fs::read_to_string(&path).unwrap(), "block = 1\n");
    }

    #[test]
    fn new_policy_file_starts_with_its_comment() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join(FILE_NAME);
        let (_, text) = plan(&path, &"ab".repeat(32), Decision::Ignore).unwrap();
        assert!(text.starts_with('#'), "{text}");
    }

    #[test]
    fn missing_file_yields_default_policy() {
        let folder = tempfile::tempdir().unwrap();
        assert_eq!(
            read(&folder.path().join("policy.toml")).unwrap(),
            Policy::default()
        );
        std::fs::write(folder.path().join("policy.toml"), "block = 0\n").unwrap();
        assert_eq!(
            read(&folder.path().join("policy.toml")).unwrap_err().code(),
            ErrorCode::ConfigInvalid
        );
    }
}
