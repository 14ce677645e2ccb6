//! Parses YAML into a tree that records source positions.
//!
//! Scalars keep their source text (`1.10` stays `1.10`) and whether they were quoted. The parser accepts a
//! single document without anchors, ignores tags, and limits size and nesting depth.

use std::collections::BTreeSet;

use granit_parser::{ErrorKind, Event, Marker, Parser, ScalarStyle, ScanError, Span};

use super::error::{BYTES_MAX, DEPTH_MAX, Mark, ParseError, ParseErrorKind};

/// A YAML value and its source position.
#[derive(Clone, Debug)]
pub(crate) struct Node {
    pub(crate) at: Mark,
    pub(crate) value: Value,
}

#[derive(Clone, Debug)]
pub(crate) enum Value {
    Scalar { text: String, is_plain: bool },
    List(Vec<Node>),
    Map(Vec<Pair>),
}

/// A key-value pair of a mapping.
#[derive(Clone, Debug)]
pub(crate) struct Pair {
    pub(crate) key: Node,
    pub(crate) value: Node,
    /// Whether the same key appears earlier in the mapping.
    pub(crate) is_duplicate: bool,
}

impl Node {
    /// Parses a file whose root is a mapping.
    pub(crate) fn parse(bytes: &[u8]) -> Result<Self, ParseError> {
        if bytes.len() > BYTES_MAX {
            return Err(ParseError::at(
                Mark::START,
                ParseErrorKind::TooLarge { bytes: bytes.len() },
            ));
        }

        let source = std::str::from_utf8(bytes).map_err(|error| {
            let valid = String::from_utf8_lossy(&bytes[..error.valid_up_to()]);
            ParseError::at(end_of(&valid), ParseErrorKind::NotUtf8)
        })?;

        let root = Builder::default().build(source)?;
        match root.value {
            Value::Map(_) => Ok(root),
            _ => Err(ParseError::at(root.at, ParseErrorKind::NotMapping)),
        }
    }

    /// Returns the text of a non-null scalar.
    pub(crate) fn text(&self) -> Option<&str> {
        match &self.value {
            Value::Scalar { text, is_plain } if !(*is_plain && is_null(text)) => Some(text),
            _ => None,
        }
    }

    pub(crate) fn is_null(&self) -> bool {
        matches!(&self.value, Value::Scalar { text, is_plain: true } if is_null(text))
    }

    pub(crate) fn pairs(&self) -> &[Pair] {
        if let Value::Map(pairs) = &self.value {
            pairs
        } else {
            &[]
        }
    }

    /// Returns the value of the first key called `name`.
    pub(crate) fn child(&self, name: &str) -> Option<&Self> {
        self.pairs()
            .iter()
            .find(|pair| pair.key.text() == Some(name))
            .map(|pair| &pair.value)
    }

    /// Visits this node and all descendants, including keys.
    pub(crate) fn walk<'a>(&'a self, visit: &mut impl FnMut(&'a Self)) {
        visit(self);
        match &self.value {
            Value::Scalar { .. } => {}
            Value::List(items) => items.iter().for_each(|item| item.walk(visit)),
            Value::Map(pairs) => {
                for pair in pairs {
                    pair.key.walk(visit);
                    pair.value.walk(visit);
                }
            }
        }
    }
}

fn is_null(text: &str) -> bool {
    matches!(text, "" | "~" | "null" | "Null" | "NULL")
}

fn end_of(text: &str) -> Mark {
    let line = text.matches('\n').count() + 1;
    let column = text.rsplit('\n').next().unwrap_or_default().chars().count() + 1;
    mark(line, column)
}

fn mark(line: usize, column: usize) -> Mark {
    let bounded = |number: usize| u32::try_from(number.max(1)).unwrap_or(u32::MAX);
    Mark {
        line: bounded(line),
        column: bounded(column),
    }
}

/// Converts a parser position to a `Mark`, changing the column from 0-based to 1-based.
fn mark_from_marker(marker: &Marker) -> Mark {
    mark(marker.line(), marker.col() + 1)
}

/// A collection that is still being parsed.
struct OpenCollection {
    at: Mark,
    value: Value,
    /// Mapping key whose value has not been parsed yet.
    key: Option<Node>,
}

#[derive(Default)]
struct Builder {
    open: Vec<OpenCollection>,
    root: Option<Node>,
    documents: usize,
}

impl Builder {
    fn build(mut self, source: &str) -> Result<Node, ParseError> {
        let mut options = granit_parser::options! { flow_nesting_limit: DEPTH_MAX + 1, block_nesting_limit: DEPTH_MAX + 1 };
        options.set_emit_comments(false);

        for next in Parser::new_from_str_with_options(source, options) {
            let (event, span) = next.map_err(|error| convert_error(&error))?;
            self.event(event, &span)?;
        }

        self.root
            .ok_or(ParseError::at(Mark::START, ParseErrorKind::NotMapping))
    }

    fn event(&mut self, event: Event<'_>, span: &Span) -> Result<(), ParseError> {
        let at = mark_from_marker(&span.start);
        if event.is_alias() || event.anchor_id().is_some() {
            return Err(ParseError::at(at, ParseErrorKind::Alias));
        }

        match event {
            Event::DocumentStart(..) => {
                self.documents += 1;
                if self.documents > 1 {
                    return Err(ParseError::at(at, ParseErrorKind::MultipleDocuments));
                }
            }
            Event::Scalar(text, style, ..) => {
                let value = Value::Scalar {
                    text: text.into_owned(),
                    is_plain: style == ScalarStyle::Plain,
                };
                self.close(Node { at, value });
            }
            Event::SequenceStart(..) => self.descend(at, Value::List(Vec::new()))?,
            Event::MappingStart(..) => self.descend(at, Value::Map(Vec::new()))?,
            Event::SequenceEnd | Event::MappingEnd => self.ascend(),
            _ => {}
        }
        Ok(())
    }

    fn descend(&mut self, at: Mark, value: Value) -> Result<(), ParseError> {
        if self.open.len() >= DEPTH_MAX {
            return Err(ParseError::at(at, ParseErrorKind::TooDeep));
        }
        self.open.push(OpenCollection {
            at,
            value,
            key: None,
        });
        Ok(())
    }

    fn ascend(&mut self) {
        let Some(mut open) = self.open.pop() else {
            return;
        };
        if let Value::Map(pairs) = &mut open.value {
            mark_duplicates(pairs);
        }
        self.close(Node {
            at: open.at,
            value: open.value,
        });
    }

    fn close(&mut self, node: Node) {
        let Some(open) = self.open.last_mut() else {
            self.root.get_or_insert(node);
            return;
        };
        match &mut open.value {
            Value::List(items) => items.push(node),
            Value::Map(pairs) => match open.key.take() {
                None => open.key = Some(node),
                Some(key) => pairs.push(Pair {
                    key,
                    value: node,
                    is_duplicate: false,
                }),
            },
            Value::Scalar { .. } => {}
        }
    }
}

fn mark_duplicates(pairs: &mut [Pair]) {
    let mut seen = BTreeSet::new();
    for pair in pairs {
        pair.is_duplicate = pair
            .key
            .text()
            .is_some_and(|name| !seen.insert(name.to_owned()));
    }
}

fn convert_error(error: &ScanError) -> ParseError {
    let reason = match error.kind() {
        ErrorKind::RecursionLimitExceeded => ParseErrorKind::TooDeep,
        ErrorKind::UnknownAnchor => ParseErrorKind::Alias,
        _ => ParseErrorKind::NotYaml(error.info()),
    };
    ParseError::at(mark_from_marker(error.marker()), reason)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    fn parse_error(bytes: &[u8]) -> ParseError {
        Node::parse(bytes).unwrap_err()
    }

    #[test]
    fn parsed_value_keeps_its_source_text_and_position() {
        let root = Node::parse("name: kuubu\nsoftwareVersion: 1.10\n".as_bytes()).unwrap();
        let version = root.child("softwareVersion").unwrap();
        assert_eq!(version.text(), Some("1.10"));
        assert_eq!(
            version.at,
            Mark {
                line: 2,
                column: 18
            }
        );
    }

    #[test]
    fn first_value_is_used_when_a_key_is_repeated() {
        let root = Node::parse(b"name: Uelzen\nname: Coesfeld\n").unwrap();
        assert_eq!(root.child("name").and_then(Node::text), Some("Uelzen"));
        assert!(root.pairs()[1].is_duplicate);
    }

    #[test]
    fn distinguishes_null_from_quoted_string() {
        for spelling in ["", "~", "null", "Null", "NULL"] {
            let root = Node::parse(format!("a: {spelling}\n").as_bytes()).unwrap();
            assert!(root.child("a").unwrap().is_null(), "{spelling:?}");
        }
        let file = b"a: 'null'\n";
        assert_eq!(
            Node::parse(file).unwrap().child("a").unwrap().text(),
            Some("null")
        );
    }

    #[test]
    fn enforces_size_limit() {
        let mut file = b"name: ".to_vec();
        file.resize(BYTES_MAX, b'x');
        assert!(Node::parse(&file).is_ok());
        file.push(b'x');
        assert_eq!(
            parse_error(&file).reason,
            ParseErrorKind::TooLarge {
                bytes: BYTES_MAX + 1
            }
        );
    }

    #[test]
    fn depth_limit_counts_both_flow_and_block_nesting() {
        let nested = |flow: usize| {
            format!(
                "a:\n  b:\n    c: {}1{}\n",
                "[".repeat(flow),
                "]".repeat(flow)
            )
        };
        assert!(Node::parse(nested(DEPTH_MAX - 3).as_bytes()).is_ok());
        assert_eq!(
            parse_error(nested(DEPTH_MAX - 2).as_bytes()).reason,
            ParseErrorKind::TooDeep
        );
        assert_eq!(
            parse_error("[".repeat(100_000).as_bytes()).reason,
            ParseErrorKind::TooDeep
        );
        assert_eq!(
            parse_error("- ".repeat(100_000).as_bytes()).reason,
            ParseErrorKind::TooDeep
        );
    }

    #[test]
    fn rejects_anchors_and_aliases() {
        assert_eq!(
            parse_error(b"name: x\na: &a [1]\nb: *a\n").reason,
            ParseErrorKind::Alias
        );
        assert_eq!(
            parse_error(b"a: *unknown\n"),
            ParseError {
                line: 1,
                column: 4,
                reason: ParseErrorKind::Alias
            }
        );
        assert_eq!(parse_error(b"a: 1\n<<: *a\n").reason, ParseErrorKind::Alias);
    }

    #[test]
    fn document_must_be_a_single_mapping() {
        for file in [&b""[..], b"# only a comment\n", b"- a\n- b\n", b"text\n"] {
            assert_eq!(
                parse_error(file).reason,
                ParseErrorKind::NotMapping,
                "{file:?}"
            );
        }
        assert_eq!(
            parse_error(b"a: 1\n---\nb: 2\n"),
            ParseError {
                line: 2,
                column: 1,
                reason: ParseErrorKind::MultipleDocuments
            }
        );
    }

    #[test]
    fn reports_position_of_invalid_utf8() {
        assert_eq!(
            parse_error(b"name: a\nurl: \xff\n"),
            ParseError {
                line: 2,
                column: 6,
                reason: ParseErrorKind::NotUtf8
            }
        );
        assert_eq!(
            parse_error(
                "name: x\n"
                    .encode_utf16()
                    .flat_map(u16::to_le_bytes)
                    .collect::<Vec<_>>()
                    .as_slice()
            )
            .line,
            1
        );
    }

    #[test]
    fn reports_line_of_bad_indentation() {
        let parse_error = parse_error(b"description:\n  en:\n    longDescription: |\n      One line.\n     Two.\n    features: []\n");
        assert!(
            matches!(parse_error.reason, ParseErrorKind::NotYaml(_)),
            "{parse_error:?}"
        );
        assert_eq!(parse_error.line, 5, "{parse_error:?}");
    }
}
