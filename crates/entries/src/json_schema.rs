//! Generates a JSON Schema (draft 7) for the drafts of each kind. Editors use it for completion and
//! checks.
//!
//! The schema accepts every draft that `draft lint` accepts, and some that it rejects. The schema
//! does not cover references, files, personal data or most cross-field rules. If JSON Schema cannot
//! express a rule exactly, the schema is more lenient.

use std::collections::BTreeSet;

use serde_json::{Map, Value, json};

use crate::kind::Kind;
use crate::language::{LANGUAGES, MIRRORED_LANGUAGES};
use crate::schema::value::{ORGANISATION, SCORE};
use crate::schema::{self, Condition, Field, Origin, Presence, SetBy, Shape, mirror};
use crate::text::slugify;
use crate::vocabulary::{Term, Vocabulary};

/// Subfolder of the drafts folder that contains the schema files.
pub const FOLDER: &str = ".schemas";

/// Returns the name of the schema file for `kind` in [`FOLDER`].
pub fn file_name(kind: Kind) -> String {
    format!("{kind}.json")
}

/// Returns the `#:schema` line that points editors to the schema for `kind`.
///
/// The line ends with a newline. It must be placed before the draft's first key.
pub fn directive(kind: Kind) -> String {
    format!("#:schema ./{FOLDER}/{}\n", file_name(kind))
}

/// Returns the schema for drafts of `kind`.
pub fn document(kind: Kind) -> Value {
    let fields = schema::draft_fields(schema::of(kind));
    let draft = |mirrored| {
        let rules = Rules {
            mirrored,
            partial: false,
        };
        let mut table = rules.table(&fields, |field| {
            let is_body = || schema::of(kind).shape_at(field.name).is_some();
            (mirrored && mirror::OPTIONAL.contains(&field.name))
                || (schema::of(kind).origin == Origin::Node && is_body())
        });
        let labels = [kind.name(), kind.label("de"), kind.label("en")];
        table["properties"]["kind"]["anyOf"] =
            json!([{ "enum": [kind.name()] }, { "type": "string", "pattern": pattern(labels) }]);
        table
    };
    let mut root = draft(false);
    if fields.iter().any(|field| field.name == mirror::KEY) {
        let regular = json!({ "$ref": "#/definitions/regular" });
        root = json!({
            "definitions": { "regular": root },
            "if": { "required": [mirror::KEY] },
            "then": draft(true),
            "else": regular,
            // Always valid. Editors look for completions in `anyOf`, but not in `else`.
            "anyOf": [regular, {}],
        });
    }
    root["$schema"] = "http://json-schema.org/draft-07/schema#".into();
    root["title"] = format!("{} / {}", kind.label("de"), kind.label("en")).into();
    root
}

/// Options that make the generated schema less strict.
#[derive(Clone, Copy)]
struct Rules {
    /// Whether the draft is a copy from a public directory.
    mirrored: bool,
    /// Whether required fields and minimum lengths are ignored.
    partial: bool,
}

impl Rules {
    fn table(self, fields: &[Field], is_partial: impl Fn(&Field) -> bool) -> Value {
        let (mut properties, mut required, mut conditions) = (Map::new(), Vec::new(), Vec::new());
        for field in fields.iter().filter(|field| field.set_by == SetBy::Author) {
            let partial = self.partial || is_partial(field);
            let mut value = Self { partial, ..self }.value(&field.shape);
            value["description"] = format!("{} / {}", field.de, field.en).into();
            properties.insert(field.name.to_owned(), value);
            if partial {
                continue;
            }
            if field.presence == Presence::Required {
                required.push(field.name);
            }
            if let Presence::RequiredWhen(condition) | Presence::ExactlyWhen(condition) =
                field.presence
            {
                conditions.extend(conditional(
                    fields,
                    condition,
                    true,
                    &json!({ "required": [field.name] }),
                ));
            }
            if let Presence::OnlyWhen(condition) | Presence::ExactlyWhen(condition) = field.presence
            {
                let forbidden = json!({ "properties": { field.name: false } });
                conditions.extend(conditional(fields, condition, false, &forbidden));
            }
        }
        let mut table = json!({
            "type": "object",
            "properties": properties,
            "required": required,
            "additionalProperties": false,
        });
        if !conditions.is_empty() {
            table["allOf"] = conditions.into();
        }
        table
    }

    fn value(self, shape: &Shape) -> Value {
        let value = self.non_blank(shape);
        if self.partial && !matches!(shape, Shape::Table(_) | Shape::List { .. }) {
            json!({ "anyOf": [value, { "type": "string", "pattern": "^\\s*$" }] })
        } else {
            value
        }
    }

    fn non_blank(self, shape: &Shape) -> Value {
        let matching = |pattern: &str| json!({ "type": "string", "pattern": pattern });
        let digits = |count: &str| matching(&format!("^[^0-9]*{count}[^0-9]*$"));
        match *shape {
            Shape::Line { max } => self.text(1, max),
            Shape::Role { max } => self.multilingual(1, max),
            Shape::LangLine { min, max } | Shape::LangText { min, max } => {
                self.multilingual(min, max)
            }
            // An unquoted `1.500` means 1500 in a draft, but is 1.5 in JSON.
            Shape::Uint { min, max } => json!({
                "type": [if max < 1000 { "integer" } else { "number" }, "string"],
                "minimum": if max < 1000 { min } else { min.min(1) },
                "maximum": max,
                "pattern": "^[^A-Za-z]*[0-9][^A-Za-z]*$",
            }),
            Shape::Decimal => json!({ "type": ["number", "string"], "pattern": "[0-9]" }),
            Shape::Euro => {
                json!({ "type": ["number", "string"], "minimum": 0, "pattern": "[0-9]" })
            }
            // Editors pass TOML dates as strings.
            Shape::Date | Shape::PastDate => {
                matching("[0-9]{4}-[0-9]{2}-[0-9]{2}|[0-9][^/]*[^0-9/][0-9]{4}")
            }
            Shape::Bool => json!({
                "type": ["boolean", "string"],
                "pattern": pattern(["ja", "yes", "true", "nein", "no", "false"]),
            }),
            Shape::Term(_) | Shape::State(_) => {
                let terms = terms(shape);
                let values: Vec<_> = terms.iter().map(|term| term.value).collect();
                let labels: Vec<_> = terms
                    .iter()
                    .map(|term| format!("{} / {}", term.de, term.en))
                    .collect();
                json!({ "anyOf": [
                    { "enum": values, "x-taplo": { "docs": { "enumValues": labels } } },
                    matching(&term_pattern(shape)),
                ] })
            }
            Shape::Ags => digits("[0-9]{5}([0-9]{3})?"),
            Shape::CountyAgs | Shape::Ozg => digits("[0-9]{5}"),
            Shape::Leika => digits("[0-9]{14}"),
            Shape::Url => matching("://"),
            Shape::Email => matching("@"),
            Shape::List { element, max } => json!({
                "type": "array",
                "items": self.value(element),
                "minItems": usize::from(!self.partial),
                "maxItems": max,
                "uniqueItems": !self.partial,
            }),
            Shape::Table(fields) => self.table(fields, |_| false),
            Shape::Org => self.table(ORGANISATION, |_| false),
            Shape::DateOf(keys) => keyed(keys, &self.value(&Shape::PastDate)),
            Shape::ScoreOf(keys) => keyed(keys, &self.value(SCORE)),
            _ => json!({ "type": "string", "minLength": 1 }),
        }
    }

    fn text(self, min: usize, max: usize) -> Value {
        json!({
            "type": "string",
            "minLength": if self.partial { 0 } else { min },
            // `maxLength` counts code points, but our limits count the grapheme clusters of the
            // trimmed text. Apply `maxLength` only to text for which both counts are equal.
            "if": { "pattern": "^\\s|\\s$|\r|[^\t-\u{2ff}\u{2010}-\u{20bf}]" },
            "else": { "maxLength": max },
        })
    }

    /// Returns the schema of a multilingual text.
    fn multilingual(self, min: usize, max: usize) -> Value {
        let text = self.text(min, max);
        let extra = if self.mirrored {
            MIRRORED_LANGUAGES
        } else {
            &[]
        };
        let mut value = text.clone();
        value["type"] = json!(["string", "object"]);
        value["properties"] = json!({ "de": text, "en": text });
        value["propertyNames"] = json!({ "enum": ([LANGUAGES, extra].concat()) });
        value["additionalProperties"] = text;
        value
    }
}

/// Returns the allowed values if `shape` is a vocabulary term or a lifecycle state.
fn terms(shape: &Shape) -> Vec<&'static Term> {
    match shape {
        Shape::Term(vocabulary) => vocabulary.terms.iter().collect(),
        Shape::State(lifecycle) => lifecycle
            .states()
            .filter_map(|state| lifecycle.labels().term(state))
            .collect(),
        _ => Vec::new(),
    }
}

/// Builds an `if`/`then` schema that applies `then` if `condition` evaluates to `outcome`.
fn conditional(
    fields: &[Field],
    condition: Condition,
    outcome: bool,
    then: &Value,
) -> Option<Value> {
    let field = fields.iter().find(|field| field.name == condition.key)?;
    let mut terms = terms(&field.shape);
    terms.retain(|term| condition.any_of.contains(&term.value) == outcome);
    let words: BTreeSet<_> = terms.into_iter().flat_map(Term::words).collect();
    Some(json!({
        "if": { "required": [field.name], "properties": { field.name: { "enum": words } } },
        "then": then,
    }))
}

/// Returns the schema of a table with keys from the vocabulary `keys`.
fn keyed(keys: &'static Vocabulary, value: &Value) -> Value {
    let properties: Map<_, _> = keys
        .values()
        .map(|key| (key.to_owned(), value.clone()))
        .collect();
    json!({
        "type": "object",
        "properties": properties,
        "propertyNames": { "pattern": term_pattern(&Shape::Term(keys)) },
        "additionalProperties": value,
    })
}

fn term_pattern(shape: &Shape) -> String {
    let vocabulary = match *shape {
        Shape::Term(vocabulary) => vocabulary,
        Shape::State(lifecycle) => lifecycle.labels(),
        _ => return String::new(),
    };
    pattern(
        terms(shape)
            .into_iter()
            .flat_map(|term| vocabulary.aliases(term)),
    )
}

/// Returns a regular expression that matches any one of `words`, ignoring case and punctuation.
///
/// It also matches any string that contains a non-ASCII character.
fn pattern<'a>(words: impl IntoIterator<Item = &'a str>) -> String {
    const SEPARATOR: &str = "[^A-Za-z0-9]";
    let slugs: BTreeSet<String> = words.into_iter().map(slugify).collect();
    let mut choices = String::new();
    for c in Vec::from_iter(slugs).join("|").chars() {
        match c {
            'a'..='z' => choices.extend(['[', c, c.to_ascii_uppercase(), ']']),
            '-' => choices.extend([SEPARATOR, "+"]),
            _ => choices.push(c),
        }
    }
    format!("[^\t-~]|^{SEPARATOR}*({choices}){SEPARATOR}*$")
}
