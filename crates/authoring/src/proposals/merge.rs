//! Three-way merges of form values, by top-level field.
//!
//! A form carries a fingerprint of each field as it was rendered. That identifies the fields that
//! its user changed, and those that somebody else has changed since.

use std::collections::{BTreeMap, BTreeSet};

use crate::desk::{Conflict, Edit, Values, field_of};
use kreisnetz_entries::manifest::ManifestFile;
use kreisnetz_identity::Digest;

use super::store::Record;

/// Number of hexadecimal digits in the fingerprint of a field.
const HASH_DIGITS: usize = 12;
/// Key of the random form ID within a form's fingerprint.
const FORM: &str = "!form";
/// Fingerprint key for a conflict that the form showed.
const CONFLICT: &str = "!conflict";
/// Key under which a form's fingerprint lists each upload that the user saw.
const UPLOAD: &str = "!upload";
/// Key that marks the fingerprint of a stored proposal.
const STORED: &str = "!stored";
/// The field that lists an entry's files.
const FILES: &str = "files";

/// Trims a value and normalises its line breaks.
pub(super) fn clean(value: &str) -> String {
    value.trim().replace("\r\n", "\n").replace('\r', "\n")
}

/// Normalises all values and drops the empty ones.
pub(super) fn clean_all(values: &Values) -> Values {
    let values = values
        .iter()
        .map(|(name, value)| (name.clone(), clean(value)));
    values.filter(|(_, value)| !value.is_empty()).collect()
}

fn changed_fields(one: &Values, other: &Values) -> BTreeSet<String> {
    let names = one.keys().chain(other.keys());
    let changed = names.filter(|name| one.get(*name) != other.get(*name));
    changed.map(|name| field_of(name).to_owned()).collect()
}

/// Rebases a proposal onto the currently `published` values. Records a conflict for each field that
/// the two sides changed differently.
pub(super) fn rebase(record: &mut Record, published: &Values) {
    let ours = changed_fields(&record.base, &record.values);
    for field in changed_fields(&record.base, published) {
        let theirs = select(published, &field);
        if !ours.contains(&field) {
            set(&mut record.values, &field, theirs);
        } else if theirs != select(&record.values, &field) {
            add_conflict(record, field, theirs);
        }
    }
    record.base = published.clone();
}

/// Records a conflict if an upload would overwrite a file that has been published in the meantime.
pub(super) fn rebase_uploads(record: &mut Record, published: &[ManifestFile]) {
    let mut is_overtaken = false;
    for (name, origin) in &mut record.uploads {
        let current = checksum(published, name);
        is_overtaken |= current.is_some() && current != origin.replaces;
        origin.replaces = current;
    }
    if is_overtaken {
        add_conflict(record, FILES.to_owned(), select(&record.base, FILES));
    }
}

pub(super) fn checksum(files: &[ManifestFile], name: &str) -> Option<[u8; 32]> {
    let file = files.iter().find(|file| file.path().as_str() == name)?;
    Some(*file.sha256())
}

/// Adds to `files` any uploads that were not shown on the submitted form. The user never saw them,
/// and so cannot have meant to remove them.
fn keep_unseen_uploads(record: &Record, rendered: &[(&str, &str)], files: &mut Values) {
    let stored = select(&record.values, FILES);
    for (input, name) in &stored {
        let Some(row) = input.strip_suffix(".path") else {
            continue;
        };
        if !record.uploads.contains_key(name)
            || rendered.contains(&(UPLOAD, name_hash(name).as_str()))
            || files
                .iter()
                .any(|(input, path)| input.ends_with(".path") && path == name)
        {
            continue;
        }

        let rows: BTreeSet<_> = files
            .keys()
            .filter_map(|input| input.split_once(']'))
            .map(|(row, _)| row)
            .collect();
        let count = rows.len();
        files.extend(stored.iter().filter_map(|(input, value)| {
            let part = input.strip_prefix(row)?;
            Some((format!("{FILES}[{count}]{part}"), value.clone()))
        }));
    }
}

/// Merges a posted form into a proposal. Returns whether that changed the proposal.
pub(super) fn apply(record: &mut Record, edit: &Edit) -> bool {
    let values_before = record.values.clone();
    let conflicts_before = record.conflicts.clone();
    let posted = clean_all(&edit.values);
    let rendered = parse(&edit.seen);
    let form = form_id(&rendered);

    // After the back button, the same form arrives again. Its user has seen their earlier input.
    let last_post = record.last_post.take().unwrap_or_default();
    let earlier = parse(&last_post);
    let is_repeated = !form.is_empty() && earlier.contains(&(FORM, form));
    let seen = if is_repeated { &earlier } else { &rendered };
    let seen_hashes: BTreeMap<_, _> = seen.iter().copied().collect();

    let is_shown =
        |conflict: &Conflict| rendered.contains(&(CONFLICT, conflict_hash(conflict).as_str()));
    record.conflicts.retain(|conflict| !is_shown(conflict));

    let nothing = hash(&Values::new());
    for field in &edit.fields {
        let seen_hash = seen_hashes.get(field.as_str()).copied().unwrap_or(&nothing);
        let mut ours = select(&posted, field);
        let theirs = select(&record.values, field);
        let is_untouched = hash(&ours) == seen_hash;
        if field == FILES {
            keep_unseen_uploads(record, &rendered, &mut ours);
        }
        if is_untouched || ours == theirs {
            continue;
        }
        let has_changed_meanwhile = hash(&theirs) != seen_hash;
        if has_changed_meanwhile {
            add_conflict(record, field.clone(), theirs);
        }
        set(&mut record.values, field, ours);
    }

    record.last_post = Some(fingerprint(&posted, form));
    values_before != record.values || conflicts_before != record.conflicts
}

/// Returns a fingerprint of the values, conflicts and uploads that the user sees when editing
/// `record`. `form` is a random ID for the form.
pub(super) fn seen(record: &Record, form: &str, is_stored: bool) -> String {
    let mut seen = fingerprint(&record.values, form);
    for conflict in &record.conflicts {
        seen.push_str(&format!(" {CONFLICT}:{}", conflict_hash(conflict)));
    }
    for name in record.uploads.keys() {
        seen.push_str(&format!(" {UPLOAD}:{}", name_hash(name)));
    }
    if is_stored {
        seen.push_str(&format!(" {STORED}:"));
    }
    seen
}

/// Whether the form with the fingerprint `seen` showed a stored proposal.
pub(super) fn was_stored(seen: &str) -> bool {
    parse(seen).contains(&(STORED, ""))
}

fn fingerprint(values: &Values, form: &str) -> String {
    let fields: BTreeSet<_> = values.keys().map(|name| field_of(name)).collect();
    let mut text = format!("{FORM}:{form}");
    for field in fields {
        text.push_str(&format!(" {field}:{}", hash(&select(values, field))));
    }
    text
}

fn parse(fingerprint: &str) -> Vec<(&str, &str)> {
    let parts = fingerprint.split(' ');
    parts.filter_map(|part| part.split_once(':')).collect()
}

/// Returns the form's ID in a parsed fingerprint, or an empty string.
fn form_id<'a>(fingerprint: &[(&str, &'a str)]) -> &'a str {
    let part = fingerprint.iter().find(|(key, _)| *key == FORM);
    part.map_or("", |(_, form)| *form)
}

fn add_conflict(record: &mut Record, field: String, theirs: Values) {
    let conflict = Conflict { field, theirs };
    if !record.conflicts.contains(&conflict) {
        record.conflicts.push(conflict);
    }
}

fn select(values: &Values, field: &str) -> Values {
    let selected = values.iter().filter(|(name, _)| field_of(name) == field);
    selected
        .map(|(name, value)| (name.clone(), value.clone()))
        .collect()
}

fn set(values: &mut Values, field: &str, new: Values) {
    values.retain(|name, _| field_of(name) != field);
    values.extend(new);
}

fn hash(values: &Values) -> String {
    let bytes = serde_json::to_vec(values).unwrap_or_default();
    Digest::of(&bytes).to_string()[..HASH_DIGITS].to_owned()
}

fn name_hash(name: &str) -> String {
    Digest::of(name.as_bytes()).to_string()[..HASH_DIGITS].to_owned()
}

fn conflict_hash(conflict: &Conflict) -> String {
    format!("{}-{}", conflict.field, hash(&conflict.theirs))
}
