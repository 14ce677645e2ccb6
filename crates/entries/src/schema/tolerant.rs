//! Reduces a received entry to the parts that this version understands and may show.
//!
//! Unknown fields are dropped first. Then each value that fails the reader's check is removed. If
//! the value was required in its table, the table is removed too. This repeats until the check
//! passes or a required top-level field is gone.

use super::value::REF_KEYS;
use super::{
    Field, Issue, Level, Path, PathStep, Schema, Shape, ValidationContext, check, envelope, slug,
};
use crate::tree::{Tree, TreeMap};

/// Fallback schema for entries of an unknown kind or version.
pub(crate) const ANY_KIND: Schema = Schema {
    body: &[super::envelope::MANIFEST],
    ..Schema::DEFAULT
};

/// Validation problems that prevent publishing but are ignored in received entries, because other
/// program versions may check them differently.
const AUTHORS_ONLY: &[&str] = &[
    slug::UNKNOWN_AGS,
    slug::NO_GERMAN,
    slug::NO_LICENCE_FILE,
    slug::MANIFEST_MISMATCH,
];

fn errors(schema: &Schema, root: &TreeMap, context: ValidationContext<'_>) -> Vec<Issue> {
    let mut issues = check(schema, root, context);
    issues.retain(|issue| issue.level() == Level::Error && !AUTHORS_ONLY.contains(&issue.slug()));
    issues
}

/// Returns whether all of the entry's critical fields are known and valid (cf. RFC 9052 §3.1).
pub(crate) fn understands_critical_fields(schema: &Schema, root: &TreeMap) -> bool {
    let Some(crit) = root.get("crit") else {
        return true;
    };
    let Tree::List(names) = crit else {
        return false;
    };

    let envelope = envelope(schema);
    let issues = errors(schema, root, ValidationContext::default());
    let is_understood = |name: &str| {
        let mut fields = envelope.iter().chain(schema.body);
        let path = Path::from_key(name);
        fields.any(|field| field.name == name)
            && !issues.iter().any(|issue| issue.path().is_within(&path))
    };
    names
        .iter()
        .all(|name| name.as_text().is_some_and(is_understood))
}

/// Removes unknown and invalid values from an entry, and returns the problems found.
///
/// The problems are returned as `Err` if the entry is still invalid afterwards.
pub(crate) fn prune(
    schema: &Schema,
    root: &mut TreeMap,
    context: ValidationContext<'_>,
) -> Result<Vec<Issue>, Vec<Issue>> {
    let envelope = envelope(schema);
    let context = ValidationContext {
        is_reader: true,
        ..context
    };

    retain_known_in_entry(root, &envelope, schema.body);
    // Later rounds only find consequences of the removals, so report the first round.
    let causes = errors(schema, root, context);

    let mut remaining = causes.clone();
    while remove_invalid(root, &remaining) {
        // The removals may have left empty values behind.
        retain_known_in_entry(root, &envelope, schema.body);
        remaining = errors(schema, root, context);
    }

    if remaining.is_empty() {
        Ok(causes)
    } else {
        Err(causes)
    }
}

/// Removes the values that `issues` are about. Returns whether any of them existed.
fn remove_invalid(root: &mut TreeMap, issues: &[Issue]) -> bool {
    let mut paths: Vec<Path> = issues.iter().filter_map(path_to_remove).collect();
    // Remove in reverse order to keep list indices valid.
    paths.sort_unstable_by(|a, b| b.cmp(a));
    paths.dedup();

    let mut has_removed = false;
    for path in &paths {
        has_removed |= remove(root, path);
    }
    has_removed
}

fn path_to_remove(issue: &Issue) -> Option<Path> {
    if issue.slug() == slug::MISSING {
        issue.path().parent()
    } else {
        Some(issue.path().clone())
    }
}

/// Removes unknown fields and empty values from the envelope and the body.
fn retain_known_in_entry(root: &mut TreeMap, envelope: &[Field], body_fields: &[Field]) {
    let body = root.remove("body");
    retain_known(root, envelope);
    if let Some(Tree::Map(mut body)) = body {
        retain_known(&mut body, body_fields);
        root.insert("body", Tree::Map(body));
    }
}

fn retain_known(table: &mut TreeMap, fields: &[Field]) {
    table.retain(|key, value| {
        let field = fields.iter().find(|field| field.name == key);
        field.is_some_and(|field| retain_known_in(value, &field.shape))
    });
}

/// Removes unknown fields from `value` recursively. Returns `false` if it becomes empty.
fn retain_known_in(value: &mut Tree, shape: &Shape) -> bool {
    match (shape, &mut *value) {
        (Shape::Table(fields), Tree::Map(table)) => retain_known(table, fields),
        (Shape::Ref(_), Tree::Map(table)) => {
            table.retain(|key, _| REF_KEYS.contains(&key));
        }
        (Shape::List { element, max }, Tree::List(items)) => {
            items.retain_mut(|item| retain_known_in(item, element));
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
