//! Converts single values by the schema of an asset, and names those that it skips.

use kreisnetz_api::i18n::{Message, msg};
use kreisnetz_api::{Problem, ProblemLevel};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::schema::{self, Shape, licence};
use kreisnetz_entries::{lenient, text};
use toml::{Table, Value};

use super::yaml::Node;

/// Maximum number of problems that are reported for one file.
pub(super) const PROBLEMS_MAX: usize = 100;

/// Collects the fields of a draft. A field is named by its path, such as `maintenance.type`.
pub(super) struct Reader<'a> {
    pub(super) fields: Table,
    pub(super) problems: Vec<Problem>,
    /// The fields of a draft for which the file has a value that they do not accept.
    pub(super) left_out: Vec<String>,
    file: &'a str,
}

impl<'a> Reader<'a> {
    pub(super) fn new(file: &'a str) -> Self {
        Self {
            fields: Table::new(),
            problems: Vec::new(),
            left_out: Vec::new(),
            file,
        }
    }

    /// Runs `read`, whose problems are all about `field`.
    pub(super) fn fill(&mut self, field: &str, read: impl FnOnce(&mut Self)) {
        let before = self.problems.len();
        read(self);
        if self.problems.len() > before {
            self.left_out.push(field.to_owned());
        }
    }

    /// Returns the value at the dotted `path` below `node`.
    pub(super) fn find(&mut self, node: &Node<'a>, path: &str) -> Option<Node<'a>> {
        path.split('.').try_fold(node.clone(), |section, key| {
            if section.keys().is_none() {
                self.skip(&section);
            }
            section.get(key)
        })
    }

    /// Returns the items of the list at `path` below `node`.
    pub(super) fn items(&mut self, node: &Node<'a>, path: &str) -> Vec<Node<'a>> {
        let list = self.find(node, path);
        list.map(|list| list.items()).unwrap_or_default()
    }

    /// Copies the value at `path` below `node` to `field`. If that is a list, copies each item.
    pub(super) fn copy(&mut self, node: &Node<'a>, path: &str, field: &str) {
        let found = match shape_of(field) {
            Some(Shape::List { .. }) => self.items(node, path),
            _ => self.find(node, path).into_iter().collect(),
        };
        for node in found {
            if let Some(value) = self.value(&node, field) {
                self.put(&node, field, value);
            }
        }
    }

    /// Returns the scalar `node` if `field` accepts it.
    pub(super) fn value(&mut self, node: &Node<'a>, field: &str) -> Option<Value> {
        let Some(text) = node.text() else {
            self.skip(node);
            return None;
        };
        self.convert(node, text, field)
    }

    /// Returns `text`, which comes from `node`, if `field` accepts it.
    pub(super) fn convert(&mut self, node: &Node<'a>, text: &str, field: &str) -> Option<Value> {
        let shape = item_shape(shape_of(field)?);
        let mut text = normalise(text, shape);
        if text.is_empty() {
            return None;
        }
        // Every list shows these two, where half a sentence would stand out.
        let may_be_cut = !field.starts_with("title") && !field.starts_with("summary");
        if let Shape::Line { max } | Shape::LangLine { max } | Shape::LangText { max } = shape
            && may_be_cut
            && !text::fits(&text, max)
        {
            self.warn(node, msg!("problem-publiccode_shortened", limit = %max));
            text = text::shorten(&text, max);
        }

        if let Some(issue) = schema::check_text(schema::of(Kind::Asset), &shape, &text).first() {
            let mut reason = Problem::from_violation(self.file, issue);
            reason.level = ProblemLevel::Warning;
            self.record(node, reason);
            self.warn(node, msg!("problem-field_left_out"));
            self.left_out
                .extend(field.split('.').next().map(str::to_owned));
            return None;
        }
        Some(text.into())
    }

    /// Sets `field`, or appends to it if it is a list. `value` comes from `node`.
    pub(super) fn put(&mut self, node: &Node<'a>, field: &str, value: Value) {
        let Some((table, key)) = parent_table(&mut self.fields, field) else {
            return;
        };
        let Some(Shape::List { max, .. }) = shape_of(field) else {
            table.insert(key.into(), value);
            return;
        };

        if let Value::Array(items) = table.entry(key).or_insert(Value::Array(Vec::new()))
            && !items.contains(&value)
        {
            if items.len() < max {
                items.push(value);
            } else {
                self.warn(node, msg!("problem-publiccode_surplus", limit = %max));
            }
        }
    }

    /// Reports that `node` does not have the form that the standard prescribes.
    pub(super) fn skip(&mut self, node: &Node<'a>) {
        self.warn(node, msg!("problem-publiccode_value"));
    }

    pub(super) fn warn(&mut self, node: &Node<'a>, message: Message) {
        let problem = Problem::new(ProblemLevel::Warning, self.file, message);
        self.record(node, problem);
    }

    pub(super) fn note(&mut self, node: &Node<'a>, message: Message) {
        let problem = Problem::new(ProblemLevel::Note, self.file, message);
        self.record(node, problem);
    }

    fn record(&mut self, node: &Node<'a>, problem: Problem) {
        let line = node.location().line().try_into().ok();
        let column = node.location().column().try_into().ok();
        let problem = problem.at(line, column).with_key(&node.path);
        // A malformed section is met once for each of its keys.
        if self.problems.len() < PROBLEMS_MAX && !self.problems.contains(&problem) {
            self.problems.push(problem);
        }
    }
}

/// Returns the table that holds `field`, creating it if necessary, and the key in that table.
fn parent_table<'t, 'f>(fields: &'t mut Table, field: &'f str) -> Option<(&'t mut Table, &'f str)> {
    let Some((parent, key)) = field.split_once('.') else {
        return Some((fields, field));
    };
    let parent = fields.entry(parent).or_insert(Table::new().into());
    Some((parent.as_table_mut()?, key))
}

/// Returns the shape of an asset's field. A translation such as `title.de` has that of its text.
fn shape_of(field: &str) -> Option<Shape> {
    let asset = schema::of(Kind::Asset);
    let (name, key) = field.split_once('.').unwrap_or((field, ""));
    let envelope = schema::envelope(asset);
    let top = envelope
        .iter()
        .chain(asset.body)
        .find(|top| top.name == name)?;
    match item_shape(top.shape) {
        Shape::Table(fields) if !key.is_empty() => {
            Some(fields.iter().find(|inner| inner.name == key)?.shape)
        }
        _ => Some(top.shape),
    }
}

fn item_shape(shape: Shape) -> Shape {
    match shape {
        Shape::List { element, .. } => *element,
        single => single,
    }
}

/// Returns `text` in the spelling that entries use.
fn normalise(text: &str, shape: Shape) -> String {
    let line = text::clean_line(text);
    match shape {
        Shape::LangText { .. } => text::clean_paragraphs(text),
        Shape::Spdx => licence::canonical(&line).unwrap_or(line),
        Shape::Term(vocabulary) => match vocabulary.by_label(&line) {
            Some(term) => term.value.to_owned(),
            None => line,
        },
        Shape::Url => lenient::ascii_url(&line),
        // Generators append a time.
        Shape::Date | Shape::PastDate => line.chars().take("2026-01-31".len()).collect(),
        _ => line,
    }
}
