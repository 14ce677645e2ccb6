//! Generates the text of a new draft from the schema.
//!
//! Required fields get an empty placeholder; all others are commented out. Each field has a German
//! and an English description. A template must be filled in before it can be published; `lint`
//! reports the missing values.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use crate::kind::Kind;
use crate::schema::{self, Condition, Field, Presence, Shape};
use crate::vocabulary::Vocabulary;
use crate::{Slug, json_schema};

/// The fields that a template lists last.
const TRAILING_FIELDS: [&str; 5] = ["continues", "contact", "keywords", "links", "funding"];

/// Builder for the text of a new draft.
#[derive(Clone, Debug)]
pub struct Template {
    kind: Kind,
    values: BTreeMap<String, String>,
}

impl Template {
    /// Creates a template with no values set.
    pub const fn new(kind: Kind) -> Self {
        Self {
            kind,
            values: BTreeMap::new(),
        }
    }

    /// Sets a field to a TOML literal, such as `"03360"` or `{ value = 1 }`.
    pub fn with(mut self, key: &str, toml: &str) -> Self {
        self.values.insert(key.to_owned(), toml.to_owned());
        self
    }

    pub fn with_text(self, key: &str, text: &str) -> Self {
        let toml = toml::Value::String(text.to_owned()).to_string();
        self.with(key, &toml)
    }

    /// Renders the draft for the entry `slug`.
    pub fn render(&self, slug: &Slug) -> String {
        let mut text = json_schema::directive(self.kind);
        let (de, en) = (self.kind.label("de"), self.kind.label("en"));
        // Writing to a `String` cannot fail.
        let _ = writeln!(
            text,
            "# {de} „{slug}“: ! = Pflichtangabe; Zeilen mit # am Anfang gelten nicht. Prüfen: kreisnetz entwurf prüfen"
        );
        let _ = writeln!(
            text,
            "# {en} “{slug}”: ! = required; lines starting with # are comments. Check with: kreisnetz draft lint\n"
        );
        let _ = writeln!(text, "kind = \"{}\"", self.kind);
        let mut fields = schema::draft_fields(schema::of(self.kind));
        fields.retain(|field| field.name != "kind");
        fields.sort_by_key(|field| TRAILING_FIELDS.contains(&field.name));
        for field in &fields {
            self.write_field(&mut text, field);
        }
        text
    }

    fn write_field(&self, text: &mut String, field: &Field) {
        let preset = self.values.get(field.name);
        let active = preset.is_some() || field.presence == Presence::Required;
        let value = preset.cloned().unwrap_or_else(|| placeholder(&field.shape));
        let mark = if active { "" } else { "# " };
        let _ = writeln!(text, "\n# {} / {}", field.de, field.en);
        let _ = writeln!(
            text,
            "#   {}{}",
            presence_marker(field.presence),
            describe(&field.shape)
        );
        if let Some(labels) = german_labels(&field.shape) {
            let _ = writeln!(text, "#   oder: {}", labels.join(" | "));
        }
        let _ = writeln!(text, "{mark}{} = {value}", field.name);
    }
}

/// Returns the German labels of the values that `shape` allows, if they are fixed.
fn german_labels(shape: &Shape) -> Option<Vec<&'static str>> {
    match shape {
        Shape::Term(vocabulary) => Some(vocabulary.terms.iter().map(|term| term.de).collect()),
        Shape::State(lifecycle) => lifecycle
            .states()
            .map(|state| Some(lifecycle.labels().term(state)?.de))
            .collect(),
        Shape::List { element, .. } => german_labels(element),
        _ => None,
    }
}

fn presence_marker(presence_marker: Presence) -> String {
    let when = |Condition { key, any_of }: Condition| format!("{key} = {}", any_of.join(" | "));
    match presence_marker {
        Presence::Required => "! ".to_owned(),
        Presence::Optional => String::new(),
        Presence::RequiredWhen(condition) => format!("! {}: ", when(condition)),
        Presence::ExactlyWhen(condition) => format!("! {}: ", when(condition)),
        Presence::OnlyWhen(condition) => format!("? {}: ", when(condition)),
    }
}

fn placeholder(shape: &Shape) -> String {
    match shape {
        Shape::LangLine { .. } | Shape::LangText { .. } => "{ de = \"\" }".to_owned(),
        Shape::Uint { .. } | Shape::Decimal | Shape::Euro => "0".to_owned(),
        Shape::Bool => "false".to_owned(),
        Shape::List { element, .. } => match **element {
            Shape::Table(_) => format!("[{}]", placeholder(element)),
            _ => "[]".to_owned(),
        },
        Shape::Table(fields) => {
            let required = fields
                .iter()
                .filter(|field| field.presence == Presence::Required);
            let pairs: Vec<String> = required
                .map(|field| format!("{} = {}", field.name, placeholder(&field.shape)))
                .collect();
            format!("{{ {} }}", pairs.join(", "))
        }
        Shape::DateOf(_) | Shape::ScoreOf(_) => "{}".to_owned(),
        Shape::Org => "{ name = \"\" }".to_owned(),
        _ => "\"\"".to_owned(),
    }
}

/// Returns a short syntax hint for a value, such as `true | false`.
fn describe(shape: &Shape) -> String {
    match shape {
        Shape::Line { max } | Shape::Role { max } => format!("1..{max}"),
        Shape::LangLine { min, max } => format!("{{ de, en? }} {min}..{max}"),
        Shape::LangText { min, max } => format!("{{ de, en? }} {min}..{max}, Markdown"),
        Shape::Uint { min, max } => format!("{min}..{max}"),
        Shape::Decimal => "1234.5678".to_owned(),
        Shape::Euro => "EUR 1234.56".to_owned(),
        Shape::Date | Shape::PastDate => r#"2026-03-01 | "01.03.2026""#.to_owned(),
        Shape::Bool => "true | false".to_owned(),
        Shape::Term(vocabulary) => values(vocabulary),
        Shape::State(lifecycle) => lifecycle.states().collect::<Vec<_>>().join(" | "),
        Shape::Ref(kinds) => format!("[county/]slug[@version] {}", kinds.names().join(" | "))
            .trim_end()
            .to_owned(),
        Shape::RefOrUrl(kinds) => {
            format!(
                "[county/]slug[@version] {} | https://…",
                kinds.names().join(" | ")
            )
        }
        Shape::Org => "{ ref } | { name }".to_owned(),
        Shape::Ags => "03360 | 03360025".to_owned(),
        Shape::CountyAgs => "16056".to_owned(),
        Shape::Land => "01..16".to_owned(),
        Shape::Nuts3 => "DE93A".to_owned(),
        Shape::Leika => "99012003011001".to_owned(),
        Shape::Ozg => "10004".to_owned(),
        Shape::Spdx => "EUPL-1.2 (SPDX)".to_owned(),
        Shape::Slug => "a-z 0-9 -".to_owned(),
        Shape::Version => "2.1.0".to_owned(),
        Shape::Url => "https://…".to_owned(),
        Shape::Email => "digitalisierung@kreis.example".to_owned(),
        Shape::Phone => "+49581820".to_owned(),
        Shape::FilePath => "docs/anleitung.pdf".to_owned(),
        Shape::PeerId => "12D3KooW…".to_owned(),
        Shape::Address => "/ip4/203.0.113.10/tcp/4480".to_owned(),
        Shape::Digest => "SHA-256".to_owned(),
        Shape::Signature => "Ed25519".to_owned(),
        Shape::List { element, max } => format!("[1..{max}] {}", describe(element)),
        Shape::Table(fields) => {
            let mark = |field: &Field| {
                if field.presence == Presence::Required {
                    ""
                } else {
                    "?"
                }
            };
            let pairs: Vec<String> = fields
                .iter()
                .map(|field| format!("{}{}: {}", field.name, mark(field), describe(&field.shape)))
                .collect();
            format!("{{ {} }}", pairs.join(", "))
        }
        Shape::ScoreOf(vocabulary) => format!("{{ {}: 1..5 }}", values(vocabulary)),
        Shape::DateOf(vocabulary) => format!("{{ {}: 2026-03-01 }}", values(vocabulary)),
    }
}

fn values(vocabulary: &Vocabulary) -> String {
    vocabulary.values().collect::<Vec<_>>().join(" | ")
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;
    use crate::draft::Draft;
    use crate::schema::SetBy;

    #[test]
    fn templates_list_every_field() {
        for kind in Kind::ALL {
            let text = Template::new(*kind).render(&"neu".parse().unwrap());
            let draft = Draft::parse("drafts/neu.toml", &text).unwrap();
            assert_eq!(draft.kind(), Some(*kind));
            for field in schema::of(*kind)
                .body
                .iter()
                .filter(|field| field.set_by == SetBy::Author)
            {
                let line = format!("{} = ", field.name);
                let active = text.lines().any(|text| text.starts_with(&line));
                let comment = text
                    .lines()
                    .any(|text| text.starts_with(&format!("# {line}")));
                assert_eq!(
                    (active, comment),
                    (
                        field.presence == Presence::Required,
                        field.presence != Presence::Required
                    ),
                    "{kind} {}",
                    field.name
                );
            }
        }
    }

    #[test]
    fn commented_lines_are_valid_toml() {
        for kind in Kind::ALL {
            let text = Template::new(*kind).render(&"neu".parse().unwrap());
            let field = |line: &str| {
                line.strip_prefix("# ")
                    .is_some_and(|line| line.split(' ').nth(1) == Some("="))
            };
            let active: Vec<&str> = text
                .lines()
                .map(|line| if field(line) { &line[2..] } else { line })
                .collect();
            assert!(
                Draft::parse("neu.toml", &active.join("\n")).is_ok(),
                "{kind}"
            );
        }
    }

    #[test]
    fn placeholders_are_replaced_by_given_values() {
        let text = Template::new(Kind::County)
            .with("ags", "\"03360\"")
            .with_text("title", "Kreis \"A\"")
            .render(&"county".parse().unwrap());
        assert!(text.contains("\nags = \"03360\"\n"));
        let draft = Draft::parse("county.toml", &text).unwrap();
        assert_eq!(draft.slug().as_str(), "county");
        assert!(text.contains("Kreis \"A\"") || text.contains("Kreis \\\"A\\\""));
    }
}
