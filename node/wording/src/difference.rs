//! Formats a changed field using its schema. For example, `costs.once` is shown as a label and an
//! amount in euros.

use kreisnetz_api::i18n::{Language, msg};
use kreisnetz_api::{Difference, terminal};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::schema::FieldName;
use kreisnetz_entries::schema::{self, Shape};
use serde_json::Value;
use similar::{Algorithm, DiffTag, capture_diff_slices, group_diff_ops};

use super::fields;
use super::text::join_nonempty;

/// Fields of a reference that are hidden from users.
const REFERENCE_INTERNALS: [&str; 4] = ["publisher", "ags", "slug", "product"];
/// Number of unchanged words shown on each side of a change.
const CONTEXT_WORDS: usize = 5;
/// Maximum number of words in a value that is shown in full, before and after.
const PLAIN_WORDS_MAX: usize = 3;
const TEXT: Shape = Shape::Line { max: 0 };

/// Formats a change as `label: before → after`. Returns `None` for internal fields.
pub fn change_text(kind: &str, change: &Difference, language: Language) -> Option<String> {
    if change.field == "manifest.digest" {
        return Some(language.say(msg!("change-files")));
    }
    if change.field == "pictures.digest" {
        return Some(language.say(msg!("change-pictures")));
    }
    let (label, values) = labelled(kind, change, language)?;

    let described = match values {
        [Some(before), Some(after)] => {
            format!("{label}: {}", changed_text(&before, &after))
        }
        [None, Some(added)] => language.say(msg!("change-added", label, value = added)),
        [removed, None] => language.say(msg!("change-removed", label, value = removed?)),
    };
    // The path is as untrusted as the values.
    Some(terminal::line(&described))
}

/// Returns the label of a changed field, with its value before and after. Returns `None` for
/// internal fields.
pub fn labelled(
    kind: &str,
    change: &Difference,
    language: Language,
) -> Option<(String, [Option<String>; 2])> {
    let path = change.field.as_str();
    let (parent, last) = path.rsplit_once('.').unwrap_or(("", path));
    let is_in_reference =
        || resolve(language, kind, parent).is_some_and(|(_, shape)| is_reference(&shape));
    match (parent, last) {
        ("manifest" | "pictures", _) | ("", "words" | "readme") => return None,
        // The path of an added or removed file says enough.
        (_, "role")
            if parent.starts_with("files")
                && (change.before.is_none() || change.after.is_none()) =>
        {
            return None;
        }
        _ if REFERENCE_INTERNALS.contains(&last) && is_in_reference() => return None,
        _ => {}
    }

    let (label, shape) = resolve(language, kind, path).unwrap_or_else(|| (path.to_owned(), TEXT));
    let text = |value: &Value| match fields::find(kind, path) {
        // The phrase adds the unit.
        Some(field) if matches!(shape, Shape::Uint { .. }) => {
            fields::phrase(language, path, field, value)
        }
        _ if path.starts_with(FieldName::ReleaseNotes.as_str()) => {
            fields::value(language, FieldName::ReleaseNotes.as_str(), &shape, value)
        }
        _ => fields::value(language, "", &shape, value),
    };
    Some((
        terminal::line(&label),
        [&change.before, &change.after].map(|value| value.as_ref().map(text)),
    ))
}

/// Returns the label and type of a field path such as `costs.once`.
fn resolve(language: Language, kind: &str, path: &str) -> Option<(String, Shape)> {
    let schema = schema::of(kind.parse::<Kind>().ok()?);
    let envelope = schema::envelope(schema);
    let mut steps = path.split(['.', '[']);
    let first = steps.next()?;
    let field = schema
        .body
        .iter()
        .chain(&envelope)
        .find(|field| field.name == first)?;

    if first == "files" && path.ends_with("].label.de") {
        return Some((language.say(msg!("change-file-label")), TEXT));
    }
    if first == "files" && path.ends_with("].path") {
        return Some((language.say(msg!("change-item-file")), TEXT));
    }
    // The number of an item follows the singular: "Node 1", not "Nodes 1".
    let mut label = match path.split_once('[') {
        Some(("nodes", _)) => language.say(msg!("change-item-node")),
        Some(("files", _)) => language.say(msg!("change-item-file")),
        _ => fields::label(language, kind, field),
    };
    let mut shape = field.shape;
    for step in steps {
        let (suffix, inner) = descend(language, shape, step)?;
        label += &suffix;
        shape = inner;
    }
    Some((label, shape))
}

/// Follows one step of a path into `shape`. Returns the addition to the label, and the inner type.
fn descend(language: Language, shape: Shape, step: &str) -> Option<(String, Shape)> {
    match shape {
        Shape::List { element, .. } => {
            let index: u16 = step.strip_suffix(']')?.parse().ok()?;
            // Only the parts of an item need a number that holds them together.
            let number =
                matches!(element, Shape::Table(_)).then(|| format!(" {}", u32::from(index) + 1));
            Some((number.unwrap_or_default(), *element))
        }
        Shape::Table(table) => {
            let field = table.iter().find(|field| field.name == step)?;
            Some((format!(", {}", fields::name(field, language)), field.shape))
        }
        Shape::LangLine { .. } | Shape::LangText { .. } => {
            if step == language.tag() {
                return Some((String::new(), shape));
            }
            let name = language.say(msg!("language-name", tag = step));
            Some((format!(" ({name})"), shape))
        }
        Shape::Ref(_) if step == "ref" => Some((String::new(), TEXT)),
        _ => None,
    }
}

const fn is_reference(shape: &Shape) -> bool {
    matches!(shape, Shape::Ref(_))
}

/// Shows a short value as `before → after`. In a longer text, marks the words as `git diff
/// --word-diff` does, and leaves out what is far from a change.
fn changed_text(before: &str, after: &str) -> String {
    let [old, new] = [before, after].map(|text| text.split(' ').collect::<Vec<_>>());
    if old.len().max(new.len()) <= PLAIN_WORDS_MAX || old == new {
        return format!("{before} → {after}");
    }

    let mut pieces = Vec::new();
    let mut shown = 0;
    let operations = capture_diff_slices(Algorithm::Myers, &old, &new);
    for operation in group_diff_ops(operations, CONTEXT_WORDS).concat() {
        let (tag, removed, added) = operation.as_tag_tuple();
        if removed.start > shown {
            pieces.push("…".to_owned());
        }
        shown = removed.end;

        if tag == DiffTag::Equal {
            pieces.push(old[removed].join(" "));
            continue;
        }
        if !removed.is_empty() {
            pieces.push(format!("[-{}-]", old[removed].join(" ")));
        }
        if !added.is_empty() {
            pieces.push(format!("{{+{}+}}", new[added].join(" ")));
        }
    }
    if shown < old.len() {
        pieces.push("…".to_owned());
    }
    join_nonempty(pieces, " ")
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn describe(
        kind: &str,
        field: &str,
        before: Option<Value>,
        after: Option<Value>,
    ) -> Option<String> {
        let change = Difference {
            field: field.into(),
            before,
            after,
        };
        change_text(kind, &change, Language::German)
    }

    #[test]
    fn numbered_items_are_named_in_the_singular() {
        for (kind, path, expected) in [
            ("node", "nodes[0].addresses", "Node 1, addresses"),
            ("asset", "files[1]", "File 2"),
            ("asset", "files[1].path", "File"),
        ] {
            let label = resolve(Language::English, kind, path).map(|(label, _)| label);
            assert_eq!(label.as_deref(), Some(expected));
        }
    }

    #[test]
    fn elides_unchanged_words() {
        let text = |word| format!("a b c d e f g {word} h i j k l m n");
        assert_eq!(
            describe(
                "asset",
                "description.de",
                Some(json!(text("alt"))),
                Some(json!(text("neu")))
            )
            .as_deref(),
            Some("Beschreibung: … c d e f g [-alt-] {+neu+} h i j k l …")
        );
    }

    #[test]
    fn changed_values_are_formatted_according_to_their_type() {
        let cases = [
            (
                "costs.once",
                json!(480_000),
                json!(520_000),
                ": 4.800\u{a0}€ → 5.200\u{a0}€",
            ),
            (
                "state",
                json!("planned"),
                json!("operation"),
                " → in Betrieb",
            ),
            (
                "tasks",
                json!(["ehrenamt", "from-a-later-release"]),
                json!(["ehrenamt"]),
                "from-a-later-release → Ehrenamtsbörse",
            ),
            (
                "title.de",
                json!("kuubu"),
                json!("kuubu 2"),
                "Titel: kuubu → kuubu 2",
            ),
        ];
        for (field, before, after, expected) in cases {
            let text = describe("asset", field, Some(before), Some(after)).unwrap_or_default();
            assert!(text.ends_with(expected) && !text.contains(field), "{text}");
        }
    }

    #[test]
    fn describes_changes_to_references_and_unknown_fields() {
        for internal in ["about[0].publisher", "about[0].ags"] {
            let text = describe("asset", internal, Some(json!("aa")), Some(json!("bb")));
            assert_eq!(text, None);
        }
        assert_eq!(
            describe("asset", "moon[0].phase", None, Some(json!("full"))).as_deref(),
            Some("moon[0].phase ergänzt: full")
        );
        assert_eq!(
            describe("horoscope", "sign", Some(json!("a\u{1b}b")), None).as_deref(),
            Some("sign entfernt: ab")
        );
        assert_eq!(
            describe("asset", "title.d\u{1b}e", None, Some(json!("kuubu"))).as_deref(),
            Some("Titel (Deutsch) ergänzt: kuubu")
        );
    }
}
