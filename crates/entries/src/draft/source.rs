//! Parses the TOML of a draft and remembers the position of every key and value.

use std::collections::{BTreeMap, BTreeSet};

use toml::de::{DeTable, DeValue};

use super::{DRAFT_BYTES_MAX, Problem};
use crate::schema::{Fault, Path, slug};

/// A line and a column, both starting at 1.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(super) struct SourcePosition {
    pub(super) line: usize,
    pub(super) column: usize,
}

/// A TOML value as written in the draft.
#[derive(Clone, Debug)]
pub(super) enum Given {
    Text(String),
    Integer(i64),
    /// A float, kept as its source text.
    Float(String),
    Bool(bool),
    /// A date, such as `2026-03-01`.
    Date(String),
    /// An unsupported value: a time or an out-of-range integer. Contains the type name.
    Other(&'static str),
    List(Vec<Self>),
    Table(Vec<(String, Self)>),
}

impl Given {
    /// Returns the type name used in translated messages.
    pub(super) const fn type_name(&self) -> &'static str {
        match self {
            Self::Text(_) => "text",
            Self::Integer(_) => "integer",
            Self::Float(_) => "number",
            Self::Bool(_) => "boolean",
            Self::Date(_) => "date",
            Self::Other(name) => name,
            Self::List(_) => "list",
            Self::Table(_) => "table",
        }
    }
}

/// The parsed TOML of a draft.
#[derive(Clone, Debug)]
pub(super) struct Source {
    file: String,
    keys: Vec<(String, Given)>,
    /// Start positions of each key and its value.
    places: BTreeMap<Path, (SourcePosition, SourcePosition)>,
}

impl Source {
    /// Parses `text` and collects all syntax errors.
    pub(super) fn parse(file: &str, text: &str) -> (Self, Vec<Problem>) {
        let mut source = Self {
            file: file.to_owned(),
            keys: Vec::new(),
            places: BTreeMap::new(),
        };
        if text.len() > DRAFT_BYTES_MAX {
            let args = [
                ("limit", DRAFT_BYTES_MAX.to_string()),
                ("actual", text.len().to_string()),
            ];
            let problem = source.problem(&Fault::new(Path::default(), slug::DRAFT_TOO_LARGE, args));
            return (source, vec![problem]);
        }
        let lines = Lines::of(text);
        // U+FFFD marks a decoding failure, so the file was not UTF-8.
        if let Some(at) = text.find(char::REPLACEMENT_CHARACTER) {
            let mut problem = source.problem(&Fault::new(Path::default(), slug::NOT_UTF8, []));
            let SourcePosition { line, column } = lines.place(at);
            (problem.line, problem.column) = (line, column);
            return (source, vec![problem]);
        }
        let (table, errors) = DeTable::parse_recoverable(text);
        if errors.is_empty() {
            source.keys = source.table(table.get_ref(), &Path::default(), &lines);
        }
        let mut problems: Vec<Problem> = errors
            .iter()
            .map(|error| source.syntax(error, text, &lines))
            .collect();
        // The parser may report the same error several times.
        let mut seen = BTreeSet::new();
        problems.retain(|problem| seen.insert((problem.line, problem.slug, problem.args.clone())));
        (source, problems)
    }

    fn syntax(&self, error: &toml::de::Error, text: &str, lines: &Lines<'_>) -> Problem {
        let SourcePosition { line, column } =
            lines.place(error.span().map_or(0, |span| span.start));
        // The parser only reports which token it expected. Give specific messages for typographic
        // quotes, Windows paths and missing quotes.
        let wrong = text.lines().nth(line.saturating_sub(1)).unwrap_or_default();
        let value = wrong
            .split_once('=')
            .map_or("", |(_, value)| value)
            .trim_start_matches([' ', '[', '{']);
        let fault = if value.starts_with(['„', '“', '”', '‚', '‘', '’', '«', '»']) {
            Fault::new(Path::default(), slug::TOML_QUOTES, [])
        } else if wrong.contains('\\') && error.message().contains("escape") {
            Fault::new(Path::default(), slug::TOML_BACKSLASH, [])
        } else if let Some(value) = unquoted(wrong, column) {
            Fault::new(
                Path::default(),
                slug::TOML_UNQUOTED,
                [("actual", value.to_owned())],
            )
        } else {
            Fault::new(
                Path::default(),
                slug::TOML_SYNTAX,
                [("detail", error.message().replace('\n', " "))],
            )
        };
        let mut problem = self.problem(&fault);
        (problem.line, problem.column) = (line, column);
        problem
    }

    pub(super) fn file(&self) -> &str {
        &self.file
    }

    /// Returns the top-level keys and their values in alphabetical order.
    pub(super) fn keys(&self) -> &[(String, Given)] {
        &self.keys
    }

    /// Returns the value of `key` if it is a string.
    pub(super) fn text(&self, key: &str) -> Option<&str> {
        self.keys.iter().find_map(|(name, given)| match given {
            Given::Text(text) if name == key => Some(text.trim()),
            _ => None,
        })
    }

    /// Returns the German text of a multilingual field. A plain string counts as German.
    pub(super) fn german(&self, key: &str) -> Option<&str> {
        let of_table = || {
            let (_, given) = self.keys.iter().find(|(name, _)| name == key)?;
            let Given::Table(texts) = given else {
                return None;
            };
            texts.iter().find_map(|(language, text)| match text {
                Given::Text(text) if language == "de" => Some(text.trim()),
                _ => None,
            })
        };
        self.text(key).or_else(of_table)
    }

    /// Returns the position of the value at `path`, or of its key if `of_the_key` is set. Falls
    /// back to the parent if the path does not exist.
    pub(super) fn place(&self, path: &Path, of_the_key: bool) -> SourcePosition {
        if let Some((key, value)) = self.places.get(path) {
            return if of_the_key { *key } else { *value };
        }
        path.parent()
            .map_or(SourcePosition { line: 1, column: 1 }, |holder| {
                self.place(&holder, of_the_key)
            })
    }

    fn table(
        &mut self,
        table: &DeTable<'_>,
        path: &Path,
        lines: &Lines<'_>,
    ) -> Vec<(String, Given)> {
        let mut keys = Vec::new();
        for (key, value) in table {
            let path = path.key(key.get_ref());
            self.places.insert(
                path.clone(),
                (
                    lines.place(key.span().start),
                    lines.place(value.span().start),
                ),
            );
            keys.push((
                key.get_ref().to_string(),
                self.value(value.get_ref(), &path, lines),
            ));
        }
        keys
    }

    fn value(&mut self, value: &DeValue<'_>, path: &Path, lines: &Lines<'_>) -> Given {
        match value {
            DeValue::String(text) => Given::Text(text.to_string()),
            DeValue::Integer(number) => i64::from_str_radix(number.as_str(), number.radix())
                .map_or(Given::Other("number"), Given::Integer),
            DeValue::Float(number) => Given::Float(number.as_str().to_owned()),
            DeValue::Boolean(value) => Given::Bool(*value),
            DeValue::Datetime(moment) if moment.time.is_none() && moment.offset.is_none() => {
                Given::Date(moment.to_string())
            }
            DeValue::Datetime(_) => Given::Other("time"),
            DeValue::Table(table) => Given::Table(self.table(table, path, lines)),
            DeValue::Array(items) => {
                let mut list = Vec::new();
                for (place, item) in items.iter().enumerate() {
                    let path = path.index(place);
                    let start = lines.place(item.span().start);
                    self.places.insert(path.clone(), (start, start));
                    list.push(self.value(item.get_ref(), &path, lines));
                }
                Given::List(list)
            }
        }
    }
}

/// Returns the value at or before `column` if it is a string that lacks quotes.
fn unquoted(line: &str, column: usize) -> Option<&str> {
    let (sign, _) = line
        .char_indices()
        .take(column - 1)
        .filter(|(_, c)| *c == '=')
        .last()?;
    let rest = line[sign + 1..].trim_start_matches([' ', '[']);
    let value = rest
        .split(", ")
        .next()?
        .split(['}', ']', '#'])
        .next()?
        .trim();
    let is_bare = value.starts_with(char::is_alphanumeric) && !value.contains(['"', '=']);
    (is_bare && DeValue::parse(value).is_err()).then_some(value)
}

/// Maps byte offsets to lines and columns.
struct Lines<'t> {
    text: &'t str,
    starts: Vec<usize>,
}

impl<'t> Lines<'t> {
    fn of(text: &'t str) -> Self {
        let starts = std::iter::once(0)
            .chain(text.match_indices('\n').map(|(at, _)| at + 1))
            .collect();
        Self { text, starts }
    }

    fn place(&self, offset: usize) -> SourcePosition {
        let line = self.starts.partition_point(|start| *start <= offset).max(1);
        let start = self.starts.get(line - 1).copied().unwrap_or_default();
        let before = self.text.get(start..offset).unwrap_or_default();
        SourcePosition {
            line,
            column: before.chars().count() + 1,
        }
    }
}
