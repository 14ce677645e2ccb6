//! Parses the TOML of a draft and remembers the position of every key and value.

use std::collections::{BTreeMap, BTreeSet};

use toml::de::{DeTable, DeValue};

use super::{DRAFT_BYTES_MAX, Problem};
use crate::schema::{Issue, Path, slug};

/// Maximum number of syntax errors that are explained. Later ones often follow from the first.
const SYNTAX_ERRORS_MAX: usize = 10;

/// A line and a column, both starting at 1.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(super) struct SourcePosition {
    pub(super) line: usize,
    pub(super) column: usize,
}

/// A TOML value as written in the draft.
#[derive(Clone, Debug)]
pub(super) enum RawValue {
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

impl RawValue {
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
    keys: Vec<(String, RawValue)>,
    /// Start positions of each key and its value.
    positions: BTreeMap<Path, (SourcePosition, SourcePosition)>,
}

impl Source {
    /// Parses `text` and collects its first syntax errors.
    pub(super) fn parse(file: &str, text: &str) -> (Self, Vec<Problem>) {
        let mut source = Self {
            file: file.to_owned(),
            keys: Vec::new(),
            positions: BTreeMap::new(),
        };

        if text.len() > DRAFT_BYTES_MAX {
            let args = [
                ("limit", DRAFT_BYTES_MAX.to_string()),
                ("actual", text.len().to_string()),
            ];
            let problem = source.problem(&Issue::new(Path::default(), slug::DRAFT_TOO_LARGE, args));
            return (source, vec![problem]);
        }

        let lines = Lines::new(text);
        // U+FFFD marks a decoding failure, so the file was not UTF-8.
        if let Some(at) = text.find(char::REPLACEMENT_CHARACTER) {
            let issue = Issue::new(Path::default(), slug::NOT_UTF8, []);
            let problem = source.problem_at(&issue, lines.position(at));
            return (source, vec![problem]);
        }

        let (table, errors) = DeTable::parse_recoverable(text);
        if errors.is_empty() {
            source.keys = source.table(table.get_ref(), &Path::default(), &lines);
        }
        let mut problems: Vec<Problem> = errors
            .iter()
            .take(SYNTAX_ERRORS_MAX)
            .map(|error| source.syntax_problem(error, text, &lines))
            .collect();
        // The parser may report the same error several times.
        let mut seen = BTreeSet::new();
        problems.retain(|problem| seen.insert((problem.line, problem.slug, problem.args.clone())));
        (source, problems)
    }

    fn syntax_problem(&self, error: &toml::de::Error, text: &str, lines: &Lines<'_>) -> Problem {
        let position = lines.position(error.span().map_or(0, |span| span.start));
        let line = text
            .lines()
            .nth(position.line.saturating_sub(1))
            .unwrap_or_default();
        self.problem_at(&syntax_issue(error, line, position.column), position)
    }

    /// Reports an issue that belongs to a place in the text, not to a key.
    fn problem_at(&self, issue: &Issue, position: SourcePosition) -> Problem {
        Problem {
            line: position.line,
            column: position.column,
            ..self.problem(issue)
        }
    }

    pub(super) fn file(&self) -> &str {
        &self.file
    }

    /// Returns the top-level keys and their values in alphabetical order.
    pub(super) fn keys(&self) -> &[(String, RawValue)] {
        &self.keys
    }

    /// Returns the value of `key` if it is a string.
    pub(super) fn text(&self, key: &str) -> Option<&str> {
        self.keys.iter().find_map(|(name, raw)| match raw {
            RawValue::Text(text) if name == key => Some(text.trim()),
            _ => None,
        })
    }

    /// Returns the position of the key or value at `path`, falling back to its nearest parent.
    pub(super) fn position(&self, path: &Path, at_key: bool) -> SourcePosition {
        if let Some((key, value)) = self.positions.get(path) {
            return if at_key { *key } else { *value };
        }
        path.parent()
            .map_or(SourcePosition { line: 1, column: 1 }, |parent| {
                self.position(&parent, at_key)
            })
    }

    fn table(
        &mut self,
        table: &DeTable<'_>,
        path: &Path,
        lines: &Lines<'_>,
    ) -> Vec<(String, RawValue)> {
        let mut keys = Vec::new();
        for (key, value) in table {
            let path = path.key(key.get_ref());
            let key_start = lines.position(key.span().start);
            let value_start = lines.position(value.span().start);
            self.positions
                .insert(path.clone(), (key_start, value_start));

            let raw = self.value(value.get_ref(), &path, lines);
            keys.push((key.get_ref().to_string(), raw));
        }
        keys
    }

    fn value(&mut self, value: &DeValue<'_>, path: &Path, lines: &Lines<'_>) -> RawValue {
        match value {
            DeValue::String(text) => RawValue::Text(text.to_string()),
            DeValue::Integer(number) => i64::from_str_radix(number.as_str(), number.radix())
                .map_or(RawValue::Other("number"), RawValue::Integer),
            DeValue::Float(number) => RawValue::Float(number.as_str().to_owned()),
            DeValue::Boolean(value) => RawValue::Bool(*value),
            DeValue::Datetime(datetime) if datetime.time.is_none() && datetime.offset.is_none() => {
                RawValue::Date(datetime.to_string())
            }
            DeValue::Datetime(_) => RawValue::Other("time"),
            DeValue::Table(table) => RawValue::Table(self.table(table, path, lines)),
            DeValue::Array(items) => {
                let mut list = Vec::new();
                for (index, item) in items.iter().enumerate() {
                    let path = path.index(index);
                    let start = lines.position(item.span().start);
                    self.positions.insert(path.clone(), (start, start));
                    list.push(self.value(item.get_ref(), &path, lines));
                }
                RawValue::List(list)
            }
        }
    }
}

/// Explains a syntax error in `line`.
///
/// The parser only reports which token it expected. Typographic quotes, Windows paths and missing
/// quotes get specific messages.
fn syntax_issue(error: &toml::de::Error, line: &str, column: usize) -> Issue {
    let value = line
        .split_once('=')
        .map_or("", |(_, value)| value)
        .trim_start_matches([' ', '[', '{']);

    if value.starts_with(['„', '“', '”', '‚', '‘', '’', '«', '»']) {
        Issue::new(Path::default(), slug::TOML_QUOTES, [])
    } else if line.contains('\\') && error.message().contains("escape") {
        Issue::new(Path::default(), slug::TOML_BACKSLASH, [])
    } else if let Some(bare) = unquoted(line, column) {
        let args = [("actual", bare.to_owned())];
        Issue::new(Path::default(), slug::TOML_UNQUOTED, args)
    } else {
        let args = [("detail", error.message().replace('\n', " "))];
        Issue::new(Path::default(), slug::TOML_SYNTAX, args)
    }
}

/// Returns the unquoted string near `column` in `line`, if there is one.
fn unquoted(line: &str, column: usize) -> Option<&str> {
    let (equals, _) = line
        .char_indices()
        .take(column - 1)
        .filter(|(_, c)| *c == '=')
        .last()?;
    let rest = line[equals + 1..].trim_start_matches([' ', '[']);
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
    fn new(text: &'t str) -> Self {
        let starts = std::iter::once(0)
            .chain(text.match_indices('\n').map(|(at, _)| at + 1))
            .collect();
        Self { text, starts }
    }

    fn position(&self, offset: usize) -> SourcePosition {
        let line = self.starts.partition_point(|start| *start <= offset).max(1);
        let start = self.starts.get(line - 1).copied().unwrap_or_default();
        let before = self.text.get(start..offset).unwrap_or_default();
        SourcePosition {
            line,
            column: before.chars().count() + 1,
        }
    }
}
