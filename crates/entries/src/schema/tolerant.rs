//! Reduces a received entry to the parts that this version understands and may show.
//!
//! Unknown fields are dropped first. Then each value that fails the reader's check is removed,
//! together with any table that requires it. This repeats until the check passes or a required
//! top-level field is gone.

use super::value::{ORGANISATION, REF_KEYS};
use super::{
    Fault, Field, Known, Level, Need, Path, PathStep, Schema, Shape, asset, check, envelope, slug,
};
use crate::tree::{Tree, TreeMap};

/// The fields that can be read in an entry of any kind and version.
pub(crate) const ANY_KIND: Schema = Schema {
    summary: Need::Optional,
    topics: Need::Optional,
    body: &[Field::optional(
        "manifest",
        asset::MANIFEST,
        "Dateien",
        "files",
    )],
    ..Schema::DEFAULT
};

/// Rules that readers do not enforce. Some depend on tables and heuristics that change between
/// versions. Others require information that a later version may move to a different field.
const AUTHORS_ONLY: &[&str] = &[
    slug::PERSON_MAILBOX,
    slug::PERSON_DOMAIN,
    slug::PERSON_ROLE,
    slug::UNKNOWN_AGS,
    slug::SHORT_NAME,
    slug::NO_GERMAN,
    slug::TEXT_TOO_SHORT,
    slug::MISSING_WHEN,
    slug::NO_SOURCE,
    slug::NO_LICENCE_FILE,
    slug::MANIFEST_MISMATCH,
    slug::NO_STAGE_DATE,
    slug::NO_DATE_AHEAD,
];

fn errors(schema: &Schema, root: &TreeMap, known: Known<'_>) -> Vec<Fault> {
    let mut faults = check(schema, root, known);
    faults.retain(|fault| fault.level() == Level::Error && !AUTHORS_ONLY.contains(&fault.slug()));
    faults
}

/// Returns whether this version understands every field listed in `crit`: the field must be known
/// and its value must be valid in this version (compare RFC 9052 §3.1).
pub(crate) fn understands_critical_fields(schema: &Schema, root: &TreeMap) -> bool {
    let Some(crit) = root.get("crit") else {
        return true;
    };
    let (envelope, faults) = (envelope(schema), errors(schema, root, Known::default()));
    let is_understood = |name: &str| {
        let mut fields = envelope.iter().chain(schema.body);
        let path = Path::of(name);
        fields.any(|field| field.name == name)
            && !faults.iter().any(|fault| fault.path().is_within(&path))
    };
    matches!(crit, Tree::List(names) if names.iter().all(|name| name.as_text().is_some_and(is_understood)))
}

/// Removes unknown and invalid values, and returns the errors that made values invalid. The result
/// is `Err` if a required field is missing afterwards.
pub(crate) fn prune(
    schema: &Schema,
    root: &mut TreeMap,
    known: Known<'_>,
) -> Result<Vec<Fault>, Vec<Fault>> {
    let envelope = envelope(schema);
    let known = Known {
        is_reader: true,
        ..known
    };
    let mut causes = None;
    loop {
        // In later rounds this drops the values that have become empty.
        let body = root.remove("body");
        keep_known(root, &envelope);
        if let Some(Tree::Map(mut body)) = body {
            keep_known(&mut body, schema.body);
            root.insert("body", Tree::Map(body));
        }
        let faults = errors(schema, root, known);
        let mut paths: Vec<Path> = faults.iter().filter_map(culprit).collect();
        // Remove in reverse order to keep list indices valid.
        paths.sort_unstable_by(|a, b| b.cmp(a));
        paths.dedup();
        let removed = paths.iter().filter(|path| remove(root, path)).count();
        let is_valid = faults.is_empty();
        let first = causes.take().unwrap_or(faults);
        if removed == 0 {
            return if is_valid { Ok(first) } else { Err(first) };
        }
        causes = Some(first);
    }
}

/// Returns the path of the value to remove because of `fault`.
fn culprit(fault: &Fault) -> Option<Path> {
    if fault.slug() == slug::MISSING {
        fault.path().parent()
    } else {
        Some(fault.path().clone())
    }
}

fn keep_known(table: &mut TreeMap, fields: &[Field]) {
    table.retain(|key, value| {
        let field = fields.iter().find(|field| field.name == key);
        field.is_some_and(|field| keep_known_in(value, &field.shape))
    });
}

/// Removes unknown fields from `value` recursively. Returns `false` if it becomes empty.
fn keep_known_in(value: &mut Tree, shape: &Shape) -> bool {
    match (shape, &mut *value) {
        (Shape::Table(fields), Tree::Map(table)) => keep_known(table, fields),
        (Shape::Org, Tree::Map(table)) => keep_known(table, ORGANISATION),
        (Shape::Ref(_) | Shape::RefOrUrl(_), Tree::Map(table)) => {
            table.retain(|key, _| REF_KEYS.contains(&key));
        }
        (Shape::List { of, max }, Tree::List(items)) => {
            items.retain_mut(|item| keep_known_in(item, of));
            items.truncate(*max);
        }
        _ => {}
    }
    match value {
        Tree::List(items) => !items.is_empty(),
        Tree::Map(table) => !table.is_empty(),
        _ => true,
    }
}

/// Removes the value at a path, in the envelope or in the body. Returns whether it existed.
fn remove(root: &mut TreeMap, path: &Path) -> bool {
    let in_body = |body: &mut Tree| remove_in(body, path.steps());
    remove_in_table(root, path.steps()) || root.get_mut("body").is_some_and(in_body)
}

fn remove_in_table(table: &mut TreeMap, steps: &[PathStep]) -> bool {
    let [PathStep::Key(key), rest @ ..] = steps else {
        return false;
    };
    let Some(value) = table.get_mut(key) else {
        return false;
    };
    if rest.is_empty() {
        table.remove(key).is_some()
    } else {
        remove_in(value, rest)
    }
}

fn remove_in(value: &mut Tree, steps: &[PathStep]) -> bool {
    match (value, steps) {
        (Tree::Map(table), _) => remove_in_table(table, steps),
        (Tree::List(items), [PathStep::Index(index), rest @ ..]) if *index < items.len() => {
            if rest.is_empty() {
                items.remove(*index);
                return true;
            }
            remove_in(&mut items[*index], rest)
        }
        _ => false,
    }
}
