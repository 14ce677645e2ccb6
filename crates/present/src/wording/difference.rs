//! Formats a changed field using its schema. For example, `costs[0].eur` is shown as a label and an
//! amount in euros.

use kreisnetz_api::i18n::Language;
use kreisnetz_api::{Difference, Foreign, terminal};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::schema::{self, Field, Shape};
use serde_json::Value;

use super::text::joined;
use super::{fields, labels};

/// Internal fields of a reference. Changes to them are hidden, because readers are shown the
/// reference's name and sequence number instead.
const OF_REFERENCES: [&str; 3] = ["publisher", "slug", "digest"];
/// Number of unchanged words shown on each side of a change.
const CONTEXT_WORDS: usize = 5;
/// List item separator.
const APART: &str = ", ";

/// The label and type of a field path.
struct NamedField {
    name: String,
    shape: Shape,
}

/// Formats a change as `name: before → after`. Returns `None` if another change already covers it.
/// Paths that are not in the schema are shown as is.
#[must_use]
pub fn change_text(kind: &str, change: &Difference, language: Language) -> Option<String> {
    match change.field.as_str() {
        "manifest.digest" => return Some(language.say("change-files")),
        "manifest.bytes" | "manifest.files" => return None,
        _ => {}
    }
    let (path, last) = change.field.rsplit_once('.').unwrap_or(("", &change.field));
    let is_reference =
        |place: NamedField| matches!(place.shape, Shape::Ref(_) | Shape::RefOrUrl(_) | Shape::Org);
    if OF_REFERENCES.contains(&last) && place(kind, path, language).is_some_and(is_reference) {
        return None;
    }
    let place = place(kind, &change.field, language);
    let worded = |text: &Foreign| match &place {
        Some(NamedField {
            shape: Shape::Uint { .. },
            ..
        }) if path.is_empty() => {
            let number = text
                .as_untrusted()
                .parse()
                .unwrap_or_else(|_| Value::from(text.as_untrusted()));
            fields::one(language, kind, last, &number)
                .map_or_else(|| number.to_string(), |fact| fact.text)
        }
        Some(place) => value(&place.shape, text.as_untrusted(), language),
        None => text.as_untrusted().to_owned(),
    };
    let [before, after] = [&change.before, &change.after]
        .map(|text| text.as_ref().map_or_else(|| "–".to_owned(), worded));
    let [before, after] = passages([before, after]);
    let name = place.as_ref().map_or(&change.field, |place| &place.name);
    // The path is as untrusted as the values.
    Some(terminal::line(&format!("{name}: {before} → {after}")))
}

fn place(kind: &str, path: &str, language: Language) -> Option<NamedField> {
    let schema = schema::of(kind.parse::<Kind>().ok()?);
    let mut steps = path.split('.');
    let first = steps.next()?;
    let key = first.split('[').next()?;
    let envelope = schema::envelope(schema);
    let field = schema
        .body
        .iter()
        .chain(&envelope)
        .find(|field| field.name == key)?;
    steps.try_fold(
        entered(field, first, fields::label(language, kind, field))?,
        |place, step| within(place, step, language),
    )
}

/// Returns the label and type of `field`, or of the list item selected by the indices in `step`,
/// such as `costs[0]`.
fn entered(field: &Field, step: &str, name: String) -> Option<NamedField> {
    let mut place = NamedField {
        name,
        shape: field.shape,
    };
    for number in step.split('[').skip(1) {
        let Shape::List { of, .. } = place.shape else {
            return None;
        };
        let number: usize = number.strip_suffix(']')?.parse().ok()?;
        place = NamedField {
            name: format!("{} {}", place.name, number + 1),
            shape: *of,
        };
    }
    Some(place)
}

fn within(place: NamedField, step: &str, language: Language) -> Option<NamedField> {
    let text = Shape::Line { max: 0 };
    let (name, shape) = match place.shape {
        Shape::Table(fields) => {
            let key = step.split('[').next()?;
            let field = fields.iter().find(|field| field.name == key)?;
            let inner = entered(field, step, fields::name(field, language).to_owned())?;
            (inner.name, inner.shape)
        }
        Shape::LangLine { .. } | Shape::LangText { .. } | Shape::Role { .. } => {
            return Some(NamedField {
                name: format!("{} ({step})", place.name),
                shape: text,
            });
        }
        Shape::DateOf(vocabulary) => (labels::term(vocabulary, language, step), Shape::FactDate),
        Shape::ScoreOf(vocabulary) => (labels::term(vocabulary, language, step), text),
        Shape::Ref(_) | Shape::RefOrUrl(_) | Shape::Org if matches!(step, "ref" | "name") => {
            return Some(NamedField {
                shape: text,
                ..place
            });
        }
        Shape::Ref(_) | Shape::RefOrUrl(_) | Shape::Org if step == "seq" => {
            (language.say("column-seq"), text)
        }
        _ => return None,
    };
    Some(NamedField {
        name: format!("{}{APART}{name}", place.name),
        shape,
    })
}

/// Formats a value given as text by a `Difference`. In that form, an entire list is one string.
fn value(shape: &Shape, text: &str, language: Language) -> String {
    match shape {
        Shape::List { of, .. } => text
            .split(APART)
            .map(|item| value(of, item, language))
            .collect::<Vec<_>>()
            .join(APART),
        Shape::Uint { .. } | Shape::Euro | Shape::Bool => fields::value(
            language,
            "",
            shape,
            &serde_json::from_str(text).unwrap_or_else(|_| Value::from(text)),
        ),
        shape => fields::value(language, "", shape, &Value::from(text)),
    }
}

/// Elides the common prefix and suffix of two texts, keeping a few words of context.
fn passages(texts: [String; 2]) -> [String; 2] {
    let [before, after] = texts
        .each_ref()
        .map(|text| text.split(' ').collect::<Vec<_>>());
    let start = before
        .iter()
        .zip(&after)
        .take_while(|(a, b)| a == b)
        .count();
    let end = before[start..]
        .iter()
        .rev()
        .zip(after[start..].iter().rev())
        .take_while(|(a, b)| a == b)
        .count();
    let [start, end] = [start, end].map(|same| same.saturating_sub(CONTEXT_WORDS));
    [before, after].map(|words| {
        let gap = |left_out: usize| (left_out > 0).then(|| "…".to_owned());
        joined(
            [
                gap(start),
                Some(words[start..words.len() - end].join(" ")),
                gap(end),
            ],
            " ",
        )
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn told_of(
        kind: &str,
        field: &str,
        before: Option<&str>,
        after: Option<&str>,
    ) -> Option<String> {
        let change = Difference {
            field: field.into(),
            before: before.map(Foreign::from),
            after: after.map(Foreign::from),
        };
        change_text(kind, &change, Language::German)
    }

    #[test]
    fn elides_unchanged_words() {
        let text = |word| format!("a b c d e f g {word} h i j k l m n");
        assert_eq!(
            told_of(
                "asset",
                "description.de",
                Some(&text("alt")),
                Some(&text("neu"))
            )
            .as_deref(),
            Some("Beschreibung (de): … c d e f g alt h i j k l … → … c d e f g neu h i j k l …")
        );
    }

    #[test]
    fn formats_values_by_schema() {
        let cases = [
            (
                "costs[0].eur",
                "480000",
                "520000",
                ": 4\u{a0}800\u{a0}€ → 5\u{a0}200\u{a0}€",
            ),
            ("costs[0].year", "2025", "2026", ": 2025 → 2026"),
            (
                "state",
                "development",
                "operation",
                "Zustand: Entwicklung → Betrieb",
            ),
            (
                "topics",
                "community, mobility",
                "community",
                ": Gemeinschaft und Ehrenamt, Mobilität und Verkehr → Gemeinschaft und Ehrenamt",
            ),
            (
                "title.de",
                "kuubu",
                "kuubu 2",
                "Titel (de): kuubu → kuubu 2",
            ),
        ];
        for (field, before, after, expected) in cases {
            let told = told_of("asset", field, Some(before), Some(after)).unwrap_or_default();
            assert!(told.ends_with(expected) && !told.contains(field), "{told}");
        }
    }

    #[test]
    fn handles_references_and_unknown_paths() {
        assert_eq!(
            told_of("asset", "based_on[0].digest", Some("aa"), Some("bb")),
            None
        );
        assert!(
            told_of("asset", "based_on[0].seq", Some("17"), Some("21"))
                .is_some_and(|told| told.ends_with(": 17 → 21"))
        );
        assert_eq!(
            told_of("asset", "moon[0].phase", None, Some("full")).as_deref(),
            Some("moon[0].phase: – → full")
        );
        assert_eq!(
            told_of("horoscope", "sign", Some("a\u{1b}b"), None).as_deref(),
            Some("sign: ab → –")
        );
        assert_eq!(
            told_of("asset", "title.d\u{1b}e", None, Some("kuubu")).as_deref(),
            Some("Titel (de): – → kuubu")
        );
    }
}
