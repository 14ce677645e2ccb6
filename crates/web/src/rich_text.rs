//! Turns a description into paragraphs and lists of plain spans.
//!
//! Authors write prose, and parsing it as full Markdown would change its meaning. For example,
//! `3*400 and 2*150` would contain emphasis, and `15. März` would be a list item. Only bullets,
//! headings, `**bold**` and links are interpreted, the last two only if they span whole words.
//! Everything else is shown as written.

use kreisnetz_api::terminal;
use pulldown_cmark::{Event, Parser, Tag};

use crate::links::external_host;

/// A run of text within a line.
#[derive(Clone, Debug, Default)]
pub(crate) struct Span {
    pub(crate) text: String,
    /// The link target, or an empty string if the span is not a link.
    pub(crate) href: String,
    pub(crate) is_strong: bool,
}

impl Span {
    pub(crate) fn plain(text: &str) -> Self {
        Self {
            text: terminal::line(text),
            ..Self::default()
        }
    }

    pub(crate) fn link(text: &str, href: String) -> Self {
        Self {
            href,
            ..Self::plain(text)
        }
    }
}

/// Consecutive paragraphs, or the items of a list.
pub(crate) struct Block {
    pub(crate) is_list: bool,
    pub(crate) lines: Vec<Vec<Span>>,
}

pub(crate) fn blocks(markdown: &str) -> Vec<Block> {
    let mut blocks = Vec::<Block>::new();
    for (kind, text) in paragraphs(markdown) {
        let mut line = spans(&text);
        if kind == Kind::Heading {
            line.iter_mut().for_each(|span| span.is_strong = true);
        }

        let is_list = kind == Kind::Item;
        match blocks.last_mut().filter(|block| block.is_list == is_list) {
            Some(block) => block.lines.push(line),
            None => blocks.push(Block {
                is_list,
                lines: vec![line],
            }),
        }
    }
    blocks
}

#[derive(Clone, Copy, Eq, PartialEq)]
enum Kind {
    Text,
    Item,
    Heading,
}

/// Joins wrapped lines, and removes bullets and heading marks.
fn paragraphs(markdown: &str) -> Vec<(Kind, String)> {
    let lines = || markdown.lines().map(str::trim);
    // A lone line starting with `*` is a footnote, not a list.
    let has_star_list = lines().filter(|line| line.starts_with("* ")).count() > 1;

    let mut paragraphs: Vec<(Kind, String)> = Vec::new();
    let mut is_open = false;
    for line in lines() {
        if line.is_empty() {
            is_open = false;
            continue;
        }

        let (kind, text) = strip_mark(line, has_star_list);
        let is_continuation = is_open && kind == Kind::Text && !starts_with_label(line);
        match paragraphs.last_mut() {
            Some((_, open)) if is_continuation => {
                open.push(' ');
                open.push_str(text);
            }
            _ => paragraphs.push((kind, text.to_owned())),
        }
        is_open = kind != Kind::Heading;
    }
    paragraphs
}

/// Returns the kind of a trimmed line, and its text without the bullet or heading mark.
fn strip_mark(line: &str, has_star_list: bool) -> (Kind, &str) {
    match line.split_once(' ') {
        Some(("-", text)) => (Kind::Item, text),
        Some(("*", text)) if has_star_list => (Kind::Item, text),
        Some(("#" | "##" | "###" | "####", text)) => (Kind::Heading, text),
        _ => (Kind::Text, line),
    }
}

/// Whether `line` starts with a label such as `1.`, `2)` or `*`, which begins a new paragraph.
fn starts_with_label(line: &str) -> bool {
    let first_word = line.split(' ').next().unwrap_or_default();
    let is_number = first_word
        .strip_suffix(['.', ')'])
        .is_some_and(|number| number.parse::<u32>().is_ok());
    is_number || matches!(first_word, "*" | "+")
}

/// Splits a line into plain, bold and link spans.
fn spans(text: &str) -> Vec<Span> {
    let mut spans = Vec::new();
    let mut consumed = 0;
    for (event, range) in Parser::new(text).into_offset_iter() {
        if let Event::Start(tag) = event
            && range.start >= consumed
            && let Some(styled) = styled_spans(&tag, &text[range.clone()])
            && is_outside_word(text[..range.start].chars().rev())
            && is_outside_word(text[range.end..].chars())
        {
            spans.push(Span::plain(&text[consumed..range.start]));
            spans.extend(styled);
            consumed = range.end;
        }
    }
    spans.push(Span::plain(&text[consumed..]));
    spans
}

/// Whether `chars` reaches whitespace or its end before any letter or digit.
fn is_outside_word(mut chars: impl Iterator<Item = char>) -> bool {
    chars
        .find(|c| c.is_whitespace() || c.is_alphanumeric())
        .is_none_or(char::is_whitespace)
}

fn styled_spans(tag: &Tag<'_>, source: &str) -> Option<Vec<Span>> {
    match tag {
        Tag::Strong => {
            let text = source.strip_prefix("**")?.strip_suffix("**")?;
            Some(vec![Span {
                is_strong: true,
                ..Span::plain(text)
            }])
        }
        Tag::Link { dest_url: url, .. } => {
            external_host(url)?;
            // Show the URL itself, so that a label cannot disguise the target.
            let link = Span::link(url, url.to_string());
            if source == format!("<{url}>") {
                return Some(vec![link]);
            }

            let label = source
                .strip_prefix('[')?
                .strip_suffix(&format!("]({url})"))?;
            Some(vec![
                Span::plain(&format!("{label} (")),
                link,
                Span::plain(")"),
            ])
        }
        _ => None,
    }
}
