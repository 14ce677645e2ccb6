//! Conversion between form values and drafts.
//!
//! A value is named by its key in the draft, such as `title.de` or `links[0].url`. Numbers are in
//! German notation. A list of plain lines is a single value with one item per line. A long text is
//! as it is [`typed`], and an estimate begins with "ca.".

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::markdown::typed;
use kreisnetz_entries::schema::{self, Field, Presence, SetBy, Shape};
use kreisnetz_entries::{county, lenient};
use toml::{Table, Value};

use crate::editing::Values;

/// The parts of `costs` that [`ESTIMATE`] is about.
const AMOUNTS: [&str; 2] = ["yearly", "once"];
const ESTIMATE: &str = "estimate";

/// Creates a form field that is not part of an entry's schema. Its label comes from the message
/// `edit-label-…`.
pub const fn field(name: &'static str, shape: Shape, presence: Presence) -> Field {
    Field {
        name,
        shape,
        presence,
        set_by: SetBy::Author,
        de: "",
        en: "",
    }
}

/// Returns the top-level fields that an author can set, without `kind`.
pub fn draft_fields(kind: Kind) -> Vec<Field> {
    let mut fields = public_fields(kind);
    fields.retain(|field| field.set_by == SetBy::Author);
    fields
}

/// Like [`draft_fields`], with the fields that commands set.
pub fn public_fields(kind: Kind) -> Vec<Field> {
    let schema = schema::of(kind);
    let mut fields = schema::envelope(schema);
    fields.extend(schema.body);
    fields.retain(|field| field.set_by != SetBy::Publish && field.name != "kind");
    fields
}

/// Applies `values` to the fields of a draft. An empty value removes what it names, and a list
/// replaces the whole list.
pub(crate) fn patch(kind: Kind, fields: &mut Table, values: &Values) {
    let (removed, given): (Values, Values) = values
        .clone()
        .into_iter()
        .partition(|(_, text)| text.is_empty());
    for name in removed.keys() {
        remove(fields, name);
    }
    merge(fields, to_draft(kind, &given));
    fields.insert("kind".into(), kind.name().into());
}

fn remove(table: &mut Table, name: &str) {
    let (key, rest) = name.split_once('.').unwrap_or((name, ""));
    if !rest.is_empty()
        && let Some(Value::Table(inner)) = table.get_mut(key)
    {
        remove(inner, rest);
        if !inner.is_empty() {
            return;
        }
    }
    table.remove(key);
}

fn merge(table: &mut Table, changes: Table) {
    for (key, value) in changes {
        match (table.get_mut(&key), value) {
            (Some(Value::Table(inner)), Value::Table(changes)) => merge(inner, changes),
            (_, value) => drop(table.insert(key, value)),
        }
    }
}

/// Converts form values to a draft, without `kind`. All values stay text, which validation parses.
pub fn to_draft(kind: Kind, values: &Values) -> Table {
    let fields = draft_fields(kind).into_iter();
    fields
        .filter_map(|field| Some((field.name.into(), read(values, field.name, &field.shape)?)))
        .collect()
}

fn read(values: &Values, name: &str, shape: &Shape) -> Option<Value> {
    let non_empty = |table: Table| (!table.is_empty()).then_some(Value::Table(table));
    match shape {
        Shape::List { element, max } => read_list(values, name, element, *max),
        Shape::LangLine { .. } => non_empty(read_texts(values, name, typed::line)),
        Shape::LangText { .. } => non_empty(read_texts(values, name, typed::to_markdown)),
        Shape::Table(fields) => non_empty(read_table(values, name, fields)),
        _ => Some(typed::line(values.get(name)?).into()),
    }
}

/// Reads a list from the lines of one value, or from numbered rows. Returns `None` if it is empty.
fn read_list(values: &Values, name: &str, element: &Shape, max: usize) -> Option<Value> {
    // Parsing a county name is slow. One item beyond the limit is enough for the error.
    let items: Vec<Value> = if is_multiline(element) {
        let lines = values.get(name)?.lines().map(typed::line);
        let lines = lines.filter(|line| !line.is_empty());
        lines.take(max + 1).map(Value::from).collect()
    } else {
        let rows = rows(values, name).into_iter();
        rows.filter_map(|row| read(values, &format!("{name}[{row}]"), element))
            .take(max + 1)
            .collect()
    };
    (!items.is_empty()).then_some(Value::Array(items))
}

/// Reads the translations of a text, by language.
fn read_texts(values: &Values, name: &str, convert: fn(&str) -> String) -> Table {
    parts(values, name)
        .map(|(key, text)| (key.into(), convert(text).into()))
        .collect()
}

/// Reads those of `fields` that have a value below `name`.
fn read_table(values: &Values, name: &str, fields: &[Field]) -> Table {
    let part = |field: &Field| read(values, &format!("{name}.{}", field.name), &field.shape);
    let mut table: Table = fields
        .iter()
        .filter_map(|field| Some((field.name.into(), part(field)?)))
        .collect();

    for name in AMOUNTS {
        let estimated = table
            .get(name)
            .and_then(Value::as_str)
            .and_then(lenient::estimated);
        if let Some(amount) = estimated.map(Value::from) {
            table.insert(name.into(), amount);
            table.insert(ESTIMATE.into(), "true".into());
        }
    }
    table
}

/// Converts a draft to form values.
pub fn to_values(kind: Kind, draft: &Table) -> Values {
    let mut values = Values::new();
    for field in public_fields(kind) {
        if let Some(value) = draft.get(field.name) {
            write(&mut values, field.name.to_owned(), &field.shape, value);
        }
    }
    values.retain(|_, text| !text.is_empty());

    // A ticked box would outlast the amount that it is about.
    let estimate = format!("costs.{ESTIMATE}");
    if values.get(&estimate).is_some_and(|value| value == "true") {
        for name in AMOUNTS {
            if let Some(amount) = values.get_mut(&format!("costs.{name}")) {
                amount.insert_str(0, "ca. ");
                values.remove(&estimate);
            }
        }
    }
    values
}

fn write(values: &mut Values, name: String, shape: &Shape, value: &Value) {
    match (shape, value) {
        (Shape::List { element, .. }, Value::Array(items)) if is_multiline(element) => {
            let lines: Vec<_> = items.iter().map(|item| spell(item, element)).collect();
            values.insert(name, lines.join("\n"));
        }
        (Shape::List { element, .. }, Value::Array(items)) => {
            for (row, item) in items.iter().enumerate() {
                write(values, format!("{name}[{row}]"), element, item);
            }
        }
        (Shape::LangText { .. }, Value::Table(texts)) => {
            for (language, text) in texts {
                values.insert(format!("{name}.{language}"), spell(text, shape));
            }
        }
        (_, Value::Table(table)) => {
            for (key, value) in table {
                let known = match shape {
                    Shape::Table(fields) => fields.iter().find(|field| field.name == key),
                    _ => None,
                };
                let shape = known.map_or(Shape::Line { max: 0 }, |field| field.shape);
                write(values, format!("{name}.{key}"), &shape, value);
            }
        }
        (Shape::LangLine { .. } | Shape::LangText { .. }, _) => {
            values.insert(name + ".de", spell(value, shape));
        }
        _ => {
            values.insert(name, spell(value, shape));
        }
    }
}

fn spell(value: &Value, shape: &Shape) -> String {
    let text = match value {
        Value::String(text) => text.clone(),
        Value::Datetime(date) => date.to_string(),
        Value::Integer(number) => number.to_string(),
        Value::Float(number) => number.to_string(),
        Value::Boolean(flag) => flag.to_string(),
        Value::Array(_) | Value::Table(_) => String::new(),
    };

    let spelled = match shape {
        Shape::Euro => lenient::cents(&text).map(|cents| match cents % 100 {
            0 => (cents / 100).to_string(),
            rest => format!("{},{rest:02}", cents / 100),
        }),
        Shape::Ags => county_name(&text),
        Shape::LangText { .. } => Some(typed::from_markdown(&text)),
        _ => None,
    };
    spelled.unwrap_or(text)
}

/// Returns the name of the county with the code `ags`, or `None` if the name does not identify the
/// county uniquely.
fn county_name(ags: &str) -> Option<String> {
    let name = county::find(ags).ok()?.full_name();
    (county::find(&name).ok()?.ags().to_string() == ags).then_some(name)
}

/// Whether a list of `element` is edited in one text area, with one item per line.
pub const fn is_multiline(element: &Shape) -> bool {
    matches!(
        element,
        Shape::Line { .. } | Shape::Ags | Shape::Version | Shape::Url
    )
}

/// Whether the field path `name` equals `outer` or is nested within it.
pub fn is_within(name: &str, outer: &str) -> bool {
    let rest = name.strip_prefix(outer);
    rest.is_some_and(|rest| rest.is_empty() || rest.starts_with(['.', '[']))
}

/// Iterates over the values whose names start with `prefix`, stripping the prefix.
fn with_prefix(values: &Values, prefix: String) -> impl Iterator<Item = (&str, &str)> {
    let following = values.range(prefix.clone()..);
    following.map_while(move |(name, text)| Some((name.strip_prefix(&prefix)?, text.as_str())))
}

/// Iterates over the subfields of the field `name`.
pub fn parts<'v>(
    values: &'v Values,
    name: &str,
) -> impl Iterator<Item = (&'v str, &'v str)> + use<'v> {
    with_prefix(values, format!("{name}."))
}

/// Returns the indices of the rows of the list `name`.
pub fn rows(values: &Values, name: &str) -> BTreeSet<u16> {
    with_prefix(values, format!("{name}["))
        .filter_map(|(rest, _)| rest.split_once(']')?.0.parse().ok())
        .collect()
}

/// Returns the index for a row appended to the list called `name`.
pub fn next_row(values: &Values, name: &str) -> u16 {
    let last = rows(values, name).pop_last();
    last.map_or(0, |last| last.saturating_add(1))
}

/// Renumbers the rows of all lists so that their indices have no gaps.
pub fn renumber(values: &Values) -> Values {
    let mut lists = BTreeMap::<&str, BTreeSet<u16>>::new();
    let mut renumbered = Values::new();
    'values: for (name, text) in values {
        let mut new_name = String::new();
        let mut copied = 0;
        for (at, _) in name.match_indices('[') {
            let digits = name[at + 1..].split(']').next().unwrap_or_default();
            let Ok(row) = digits.parse::<u16>() else {
                continue 'values;
            };
            let list = &name[..at];
            let rows = lists.entry(list).or_insert_with(|| rows(values, list));
            new_name.push_str(&name[copied..=at]);
            new_name.push_str(&rows.range(..row).count().to_string());
            copied = at + 1 + digits.len();
        }
        renumbered.insert(new_name + &name[copied..], text.clone());
    }
    renumbered
}
