//! Human-readable text for entry fields.
//!
//! The schema defines order and types, and the messages the wording. `label-KIND-FIELD` or
//! `label-FIELD` is the heading, and `phrase-FIELD` or `phrase-TABLE-FIELD` wraps the value in a
//! phrase. Without these messages, the schema's label and the bare value are used.

use kreisnetz_api::i18n::{Family, Language, day, integer, msg};
use kreisnetz_api::{Day, ShowData, terminal};
use kreisnetz_entries::county;
use kreisnetz_entries::markdown;
use kreisnetz_entries::schema::{self, Field, FieldName, Shape};
use kreisnetz_entries::vocabulary::MAINTENANCE;
use serde_json::{Map, Value};

use super::text::{capitalize, join_nonempty};
use super::{Fact, labels};

/// Formats all fields in `body`, in schema order.
pub fn all(language: Language, kind: &str, body: &Map<String, Value>) -> Vec<Fact> {
    let mut facts = Vec::new();
    let elsewhere = schema::by_name(kind).map_or(&[][..], |schema| schema.shown_elsewhere);
    for field in fields_of(kind) {
        let is_elsewhere = elsewhere.contains(&field.name)
            || matches!(
                field.name,
                "state" | "files" | "manifest" | "pictures" | "words" | "pages" | "searchable"
            );
        if is_elsewhere {
            continue;
        }
        let texts = match (field.shape, body.get(field.name)) {
            (_, None) => continue,
            (Shape::List { element: of, .. }, Some(Value::Array(items)))
                if may_contain_commas(of) =>
            {
                items
                    .iter()
                    .map(|item| value(language, field.name, of, item))
                    .collect()
            }
            (_, Some(raw)) => vec![phrase(language, field.name, field, raw)],
        };
        facts.extend(texts.into_iter().map(|text| Fact {
            name: label(language, kind, field),
            text,
            see: None,
        }));
    }
    facts
}

/// Formats the fields of `body` that are listed in `names`.
pub fn selected(
    language: Language,
    kind: &str,
    body: &Map<String, Value>,
    names: &[&str],
) -> Vec<Fact> {
    names
        .iter()
        .filter_map(|name| field_fact(language, kind, name, body.get(*name)?))
        .filter(|fact| !fact.text.is_empty())
        .collect()
}

/// Formats one field. Returns `None` if `kind` has no such field.
pub fn field_fact(language: Language, kind: &str, name: &str, raw: &Value) -> Option<Fact> {
    let field = find(kind, name)?;
    Some(Fact {
        name: label(language, kind, field),
        text: phrase(language, name, field, raw),
        see: None,
    })
}

/// Returns the body of an entry, adjusted for display.
pub fn body(data: &ShowData) -> Map<String, Value> {
    let mut body = data.body.clone();
    // A product with a mirror has a fact of its own, with a link.
    if data
        .entry
        .product
        .as_ref()
        .is_some_and(|product| product.reference.is_some())
    {
        body.remove(FieldName::Product.as_str());
    }
    body
}

/// Returns the language tag and the untrusted text of the best translation.
pub fn best_translation(language: Language, texts: &Value) -> Option<(&str, &str)> {
    let rank = |tag: &str| (tag != language.tag(), tag != "de", tag != "en");
    let (tag, text) = texts.as_object()?.iter().min_by_key(|(tag, _)| rank(tag))?;
    Some((tag, text.as_str()?))
}

pub(super) fn find(kind: &str, name: &str) -> Option<&'static Field> {
    fields_of(kind).iter().find(|field| field.name == name)
}

fn fields_of(kind: &str) -> &'static [Field] {
    kind.parse().map_or(&[], |kind| schema::of(kind).body)
}

pub(super) fn label(language: Language, kind: &str, field: &Field) -> String {
    let specific = format!("{kind}-{}", field.name);
    let heading = [specific.as_str(), field.name]
        .into_iter()
        .find_map(|name| Family::FieldHeading.lookup(name));
    match heading {
        Some(heading) => language.say(heading),
        None => capitalize(name(field, language)),
    }
}

/// Returns the field's label from the schema.
pub(super) fn name(field: &Field, language: Language) -> &'static str {
    match language {
        Language::German => field.label_de(),
        Language::English => field.label_en(),
    }
}

/// Formats the value of a field as a localised phrase.
pub(super) fn phrase(language: Language, path: &str, field: &Field, raw: &Value) -> String {
    let text = value(language, field.name, &field.shape, raw);
    if text.is_empty() {
        return text;
    }
    let Some(phrase) = Family::FieldPhrase.lookup(path) else {
        return text;
    };

    // Pass the raw value too, because it selects the plural form or the negation.
    let phrase = match raw.as_u64() {
        Some(count) => phrase.with("raw", count),
        None => phrase.with("raw", raw.to_string()),
    };
    language.say(phrase.with("value", text))
}

const fn may_contain_commas(shape: &Shape) -> bool {
    matches!(shape, Shape::Table(_) | Shape::LangLine { .. })
}

/// Formats only the value of the field `name`, without any label or explanatory text.
pub(super) fn value(language: Language, name: &str, shape: &Shape, raw: &Value) -> String {
    match (shape, raw) {
        (Shape::List { element: of, .. }, Value::Array(items)) => join_nonempty(
            items.iter().map(|item| value(language, name, of, item)),
            if may_contain_commas(of) { "; " } else { ", " },
        ),
        (Shape::LangLine { .. } | Shape::LangText { .. }, Value::Object(_)) => line_of(
            name,
            shape,
            best_translation(language, raw).map_or("", |(_, text)| text.trim()),
        ),
        (Shape::Term(vocabulary), Value::String(word)) => {
            labels::inline(vocabulary, language, word)
        }
        (Shape::Spdx, Value::String(licence)) => labels::licence(language, licence),
        (Shape::Task, Value::String(id)) => labels::task(language, id),
        (Shape::Ags, Value::String(key)) => key.parse().ok().and_then(county::by_ags).map_or_else(
            || terminal::line(key),
            |county| format!("{} ({key})", county.name()),
        ),
        (Shape::Euro, Value::Number(cents)) => cents
            .as_u64()
            .map_or_else(|| cents.to_string(), |cents| labels::euros(language, cents)),
        (Shape::Date | Shape::PastDate, _) => {
            date(Some(raw)).map_or_else(|| text(Some(raw)), |parsed| day(language, parsed))
        }
        (Shape::Bool, Value::Bool(flag)) => {
            language.say(if *flag { msg!("yes") } else { msg!("no") })
        }
        (Shape::Uint { .. }, Value::Number(number)) => number
            .as_u64()
            .map_or_else(|| number.to_string(), |number| integer(language, number)),
        (Shape::Ref(_), Value::Object(_)) => reference(raw),
        (Shape::Table(fields), Value::Object(map)) => table(language, name, fields, map),
        (_, Value::String(words)) => line_of(name, shape, words),
        (_, other) => terminal::line(&other.to_string()),
    }
}

/// Puts the text of the field `name` on one line, without its Markdown.
fn line_of(name: &str, shape: &Shape, text: &str) -> String {
    terminal::line(&match shape {
        _ if name == FieldName::ReleaseNotes.as_str() => markdown::as_one_line(text),
        Shape::LangText { .. } => markdown::typed::as_line(text),
        _ => text.to_owned(),
    })
}

fn table(language: Language, name: &str, fields: &[Field], map: &Map<String, Value>) -> String {
    let part = |key: &str| {
        let field = fields.iter().find(|field| field.name == key)?;
        Some(phrase(
            language,
            &format!("{name}-{key}"),
            field,
            map.get(key)?,
        ))
    };
    let parts =
        |keys: &[&str], separator| join_nonempty(keys.iter().map(|key| part(key)), separator);
    let annotated = |main: String, note: String| {
        if note.is_empty() {
            main
        } else {
            format!("{main} ({note})")
        }
    };

    match name {
        "period" => labels::period(language, date(map.get("from")), date(map.get("until"))),
        "maintenance" if map.contains_key("by") => annotated(
            parts(&["by"], ""),
            labels::term(&MAINTENANCE, language, &text(map.get("type"))),
        ),
        "costs" => annotated(
            parts(&["yearly", "once"], ", "),
            parts(&["estimate", "covers"], "; "),
        ),
        _ => {
            let formatted = fields
                .iter()
                .filter(|field| !matches!(field.shape, Shape::Signature));
            join_nonempty(formatted.map(|field| part(field.name)), ", ")
        }
    }
}

fn reference(to: &Value) -> String {
    text(to.get("ref"))
}

fn date(value: Option<&Value>) -> Option<Day> {
    value?.as_str()?.parse().ok()
}

fn text(value: Option<&Value>) -> String {
    terminal::line(value.and_then(Value::as_str).unwrap_or_default().trim())
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use kreisnetz_entries::kind::Kind;
    use serde_json::json;

    use super::*;

    #[test]
    fn fields_are_formatted_as_phrases() {
        let formatted = |kind, name, raw: Value| {
            let fact = field_fact(Language::German, kind, name, &raw).unwrap();
            format!("{}: {}", fact.name, fact.text).replace('\u{a0}', " ")
        };
        assert_eq!(
            formatted("asset", "maintenance", json!({ "type": "internal" })),
            "Wartung: durch die Entwickler"
        );
        assert_eq!(
            formatted(
                "adoption",
                "costs",
                json!({ "yearly": 500_000, "estimate": true })
            ),
            "Kosten: 5.000 € im Jahr (geschätzt)"
        );
    }

    #[test]
    fn every_field_has_a_heading_and_every_heading_a_field() {
        let mut unused: Vec<_> = Family::FieldHeading.names().collect();
        for schema in schema::all() {
            for field in schema.body.iter().chain(&schema::envelope(schema)) {
                let specific = format!("{}-{}", schema.name, field.name);
                unused.retain(|name| *name != field.name && *name != specific);
                for language in Language::ALL {
                    let heading = label(language, schema.name, field);
                    assert!(!heading.is_empty(), "{specific}");
                }
            }
        }
        assert!(unused.is_empty(), "{unused:?}");
    }

    /// `raw_values_are_never_displayed` finds the fields that lack a phrase.
    #[test]
    fn every_phrase_has_a_field() {
        let mut unused: Vec<_> = Family::FieldPhrase.names().collect();
        for field in schema::all().flat_map(|schema| schema.body) {
            unused.retain(|name| *name != field.name);
            let shape = match field.shape {
                Shape::List { element, .. } => *element,
                shape => shape,
            };
            if let Shape::Table(parts) = shape {
                for part in parts {
                    let path = format!("{}-{}", field.name, part.name);
                    unused.retain(|name| *name != path);
                }
            }
        }
        assert!(unused.is_empty(), "{unused:?}");
    }

    fn example(shape: &Shape) -> Value {
        match shape {
            Shape::List { element: of, .. } => json!([example(of)]),
            Shape::Table(fields) => fields
                .iter()
                .map(|field| (field.name, example(&field.shape)))
                .collect(),
            Shape::Term(vocabulary) => json!(vocabulary.values().next()),
            Shape::Uint { .. } | Shape::Euro => json!(7),
            Shape::Date | Shape::PastDate => json!("2026-03-01"),
            Shape::Bool => json!(true),
            _ => json!("Text"),
        }
    }

    #[test]
    fn raw_values_are_never_displayed() {
        for kind in Kind::ALL {
            let body = example(&Shape::Table(schema::of(*kind).body));
            for language in Language::ALL {
                for fact in all(language, kind.name(), body.as_object().unwrap()) {
                    let is_bare = |part: &str| !part.contains(char::is_alphabetic) || part == "ja";
                    assert!(!fact.text.contains([':', '{']), "{fact:?}");
                    assert!(!fact.text.split(", ").skip(1).any(is_bare), "{fact:?}");
                    assert!(
                        fact.name.chars().count() <= 18,
                        "too wide a heading: {fact:?}"
                    );
                }
            }
        }
    }
}
