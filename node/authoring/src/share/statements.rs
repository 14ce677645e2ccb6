//! Carries the changes of a `publiccode.yml` over to its entry, which the author may have edited too.

use std::collections::BTreeSet;

use file_format::FileFormat;
use kreisnetz_entries::path::PICTURE_COPIES;
use toml::{Table, Value};

use super::evidence::{for_entry, take_answers};
use super::fields::{AssetFields, items, path_of, take_list, text_of};
use super::{Evidence, Published, Share};
use crate::files::names::is_publiccode;
use crate::publiccode::{Publiccode, keeps_published};

/// The fields that only a `publiccode.yml` fills.
const OWN_FIELDS: [&str; 3] = ["features", "maintenance", "maintained_until"];

impl Share {
    pub fn has_publiccode(&self) -> bool {
        self.top_file(is_publiccode).is_some()
    }

    /// Applies to `fields` what differs from the `publiccode.yml` of the `latest` release. Without that
    /// file, applies all. The licence has rules of its own.
    pub fn apply_statements(
        &self,
        AssetFields(fields): &mut AssetFields,
        found: &Evidence,
        latest: Option<&Published>,
    ) {
        if !self.has_publiccode() {
            return;
        }
        let AssetFields(stated) = &found.stated;
        let AssetFields(proposed) = &found.proposed;
        let before = latest.and_then(|release| self.stated_in(release));
        let mut before = before.unwrap_or_else(|| assumed_before(fields, stated));
        // A mistyped value is no deletion.
        before.retain(|key, _| {
            stated.contains_key(key) || !found.left_out.iter().any(|left| left == key)
        });

        // An answer follows the file only if it was taken from there.
        for (key, old) in take_answers(&mut before) {
            let is_taken = fields.get(&key).is_some_and(|value| is_same(value, &old));
            if let Some(new) = proposed.get(&key)
                && is_taken
                && text_of(proposed, &key).is_some()
            {
                fields.insert(key, new.clone());
            }
        }
        apply(fields, &before, stated);
    }

    fn stated_in(&self, release: &Published) -> Option<Table> {
        let mut texts = release.texts.iter();
        let (name, text) = texts.find(|(path, _)| is_publiccode(&path.to_lowercase()))?;
        // A picture that `export-ignore` names is in no release.
        let format_of = |path: &str| {
            let mut files = release.files.iter();
            let was_there = files.any(|file| file.path.as_untrusted() == path)
                || (!self.has_file(path) && self.format_of(path).is_some());
            was_there.then_some(FileFormat::PortableNetworkGraphics)
        };
        let read = Publiccode::read_with(name, text.as_bytes(), &format_of).ok()?;
        Some(for_entry(read.fields))
    }
}

/// Stands in for an earlier file that is not known: the values in `fields` that `stated` replaces or ends.
fn assumed_before(fields: &Table, stated: &Table) -> Table {
    let mut before = fields.clone();
    before.retain(|key, _| {
        OWN_FIELDS.contains(&key)
            || (stated.contains_key(key) && !["description", "requirements"].contains(&key))
    });
    // The date may have been written by hand, unless the file speaks of the maintenance.
    if !stated.contains_key("maintenance") {
        before.remove("maintained_until");
    }
    if before.contains_key("files") {
        let copies = take_list(&mut before, "files")
            .into_iter()
            .filter_map(|mut file| {
                let original = path_of(&file).strip_prefix(PICTURE_COPIES)?.to_owned();
                file.as_table_mut()?.insert("path".into(), original.into());
                Some(file)
            });
        before.insert("files".into(), copies.collect::<Vec<_>>().into());
    }
    before
}

fn apply(fields: &mut Table, before: &Table, stated: &Table) {
    let keys: BTreeSet<&String> = before.keys().chain(stated.keys()).collect();
    for key in keys {
        let [old, new] = [before, stated].map(|file| file.get(key));
        let lacks_german = |value: &Value| value.get("de").is_none();
        match (key.as_str(), new) {
            _ if old == new || key == "licence" => {}
            _ if keeps_published(fields, key)
                && !old.is_some_and(|old| is_same(&fields[key], old)) => {}
            // An English text can only accompany a German one. The README is shown in its place.
            ("description", Some(texts))
                if lacks_german(texts) && text_of(fields, key).is_none() => {}
            ("features", Some(Value::Array(features)))
                if fields.contains_key(key) && features.iter().all(lacks_german) => {}
            ("files", _) => replace_pictures(fields, items(old), items(new)),
            _ => {
                let merged = merge(fields.remove(key), old, new);
                let is_valid =
                    |value: &Value| key != "description" || value.is_str() || !lacks_german(value);
                fields.extend(merged.filter(is_valid).map(|value| (key.clone(), value)));
            }
        }
    }
}

/// Returns what becomes of the entry's value `own` when the file changes from `old` to `new`.
fn merge(own: Option<Value>, old: Option<&Value>, new: Option<&Value>) -> Option<Value> {
    let Some(own) = own else {
        return new.filter(|_| old != new).cloned();
    };
    if old == new {
        return Some(own);
    }
    if old.is_some_and(|old| is_same(&own, old)) {
        return new.cloned();
    }

    match own {
        Value::Array(mut list) => {
            let has = |list: &[Value], item: &Value| list.iter().any(|other| is_same(other, item));
            list.retain(|item| !has(items(old), item) || has(items(new), item));
            for item in items(new) {
                if !has(items(old), item) && !has(&list, item) {
                    list.push(item.clone());
                }
            }
            (!list.is_empty()).then_some(list.into())
        }
        Value::Table(table) => merge_parts(table, old, new),
        Value::String(_) if old.or(new).is_some_and(Value::is_table) => {
            merge_parts(Table::from_iter([("de".to_owned(), own)]), old, new)
        }
        // Deleting a line of the file does not take back what the author has written.
        _ => Some(new.cloned().unwrap_or(own)),
    }
}

fn merge_parts(mut own: Table, old: Option<&Value>, new: Option<&Value>) -> Option<Value> {
    let tables = old.into_iter().chain(new).filter_map(Value::as_table);
    for key in tables.flat_map(Table::keys).collect::<BTreeSet<_>>() {
        let [old, new] = [old, new].map(|table| table?.get(key));
        let merged = merge(own.remove(key), old, new);
        own.extend(merged.map(|value| (key.clone(), value)));
    }
    (!own.is_empty()).then_some(own.into())
}

/// The entry lists a cleaned copy in place of each picture.
fn replace_pictures(fields: &mut Table, old: &[Value], new: &[Value]) {
    let mut files = take_list(fields, "files");
    files.retain(|file| {
        let original = path_of(file).trim_start_matches(PICTURE_COPIES);
        old.iter()
            .chain(new)
            .all(|picture| path_of(picture) != original)
    });
    files.extend(new.iter().cloned());
    fields.insert("files".into(), files.into());
}

/// Compares two values. An entry writes a date without quotes, and a German text without its language.
fn is_same(one: &Value, other: &Value) -> bool {
    fn plain(value: &Value) -> Value {
        match value {
            Value::Datetime(date) => date.to_string().into(),
            Value::Array(items) => Value::Array(items.iter().map(plain).collect()),
            Value::Table(texts) if texts.len() == 1 && texts.contains_key("de") => {
                texts["de"].clone()
            }
            Value::Table(parts) => Value::Table(
                parts
                    .iter()
                    .map(|(key, part)| (key.clone(), plain(part)))
                    .collect(),
            ),
            _ => value.clone(),
        }
    }
    plain(one) == plain(other)
}
