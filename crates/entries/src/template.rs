//! Generates the text of a new draft from the schema, with one line for each field.
//!
//! Required fields get an empty placeholder; all others are commented out. A template must be
//! filled in before it can be published.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use crate::kind::Kind;
use crate::schema::{self, Field, Presence, SetBy, Shape};
use crate::vocabulary::FILE_ROLE;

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
    fn with(mut self, key: &str, toml: &str) -> Self {
        self.values.insert(key.to_owned(), toml.to_owned());
        self
    }

    pub fn with_text(self, key: &str, text: &str) -> Self {
        let toml = toml::Value::String(text.to_owned()).to_string();
        self.with(key, &toml)
    }

    /// Sets a field to a list of one text.
    pub fn with_item(self, key: &str, text: &str) -> Self {
        self.with(key, &toml::Value::from(vec![text]).to_string())
    }

    /// Renders the draft, with German comments if `language` is `de`, and English ones otherwise.
    pub fn render(&self, language: &str) -> String {
        let mut text = pick(
            language,
            "# Zeilen mit # am Anfang gelten nicht.\n",
            "# Lines that begin with # do not count.\n",
        )
        .to_owned();
        // Writing to a `String` cannot fail.
        let _ = writeln!(text, "kind = \"{}\"", self.kind);
        for field in schema::draft_fields(schema::of(self.kind)) {
            let preset = self.values.get(field.name);
            if field.name == "kind" || (field.set_by != SetBy::Author && preset.is_none()) {
                continue;
            }

            let is_active = preset.is_some() || field.presence == Presence::Required;
            let mark = if is_active { "" } else { "# " };
            let value = preset.cloned().unwrap_or_else(|| placeholder(&field.shape));
            let _ = writeln!(
                text,
                "{mark}{} = {value}  # {}",
                field.name,
                hint(&field, language)
            );
        }
        text
    }
}

fn placeholder(shape: &Shape) -> String {
    match shape {
        Shape::Uint { .. } | Shape::Euro => "0".to_owned(),
        Shape::Bool => "false".to_owned(),
        Shape::Term(vocabulary) if vocabulary.name == FILE_ROLE.name => "\"main\"".to_owned(),
        Shape::List { element, .. } => format!("[{}]", placeholder(element)),
        Shape::Table(fields) => {
            // An empty optional text would be an error, so only the first field stands for those.
            let is_shown = |(index, field): &(usize, &Field)| {
                *index == 0
                    || field.presence == Presence::Required
                    || matches!(field.shape, Shape::Euro | Shape::Bool)
            };
            let pairs: Vec<_> = fields
                .iter()
                .enumerate()
                .filter(|(_, field)| field.set_by != SetBy::Publish)
                .filter(is_shown)
                .map(|(_, field)| format!("{} = {}", field.name, placeholder(&field.shape)))
                .collect();
            format!("{{ {} }}", pairs.join(", "))
        }
        _ => "\"\"".to_owned(),
    }
}

fn pick<'a>(language: &str, german: &'a str, english: &'a str) -> &'a str {
    if language == "de" { german } else { english }
}

/// Returns the label of a field, with its values or an example.
fn hint(field: &Field, language: &str) -> String {
    let shape = match field.shape {
        Shape::List { element, .. } => *element,
        shape => shape,
    };
    let values = match shape {
        Shape::Term(vocabulary) => vocabulary.values().collect::<Vec<_>>().join(" "),
        Shape::Task => pick(language, "etwa e-akte", "such as e-akte").to_owned(),
        Shape::Date | Shape::PastDate => {
            pick(language, "etwa 01.03.2026", "such as 2026-03-01").to_owned()
        }
        Shape::Ref(_) => pick(language, "kreis/kurzname", "county/slug").to_owned(),
        _ => return pick(language, field.de, field.en).to_owned(),
    };
    format!(
        "{}: {values}",
        pick(language, field.label_de(), field.label_en())
    )
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;
    use crate::draft::Draft;

    #[test]
    fn comments_follow_the_language() {
        assert!(
            Template::new(Kind::Asset)
                .render("en")
                .contains("title = \"\"  # title")
        );
    }

    #[test]
    fn templates_list_every_field() {
        for kind in Kind::ALL {
            let text = Template::new(*kind).render("de");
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
    fn templates_fit_on_one_screen() {
        for kind in Kind::ALL.iter().filter(|kind| **kind != Kind::Node) {
            let text = Template::new(*kind).render("de");
            let rows: usize = text
                .lines()
                .map(|line| line.chars().count().div_ceil(100))
                .sum();
            assert!(rows <= 30, "{text}");
        }
    }

    #[test]
    fn commented_lines_are_valid_toml() {
        for kind in Kind::ALL {
            let text = Template::new(*kind).render("de");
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
            .with("population", "92000")
            .with_text("title", "Kreis \"A\"")
            .render("de");
        assert!(text.contains("\npopulation = 92000 "));
        let draft = Draft::parse("county.toml", &text).unwrap();
        assert_eq!(draft.slug().as_str(), "county");
        assert!(text.contains("Kreis \"A\"") || text.contains("Kreis \\\"A\\\""));
    }
}
