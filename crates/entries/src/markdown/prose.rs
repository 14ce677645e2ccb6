//! Reads the Markdown in the fields of an entry. Its authors also write prose, whose meaning must not change.

use std::ops::Range;

use pulldown_cmark::{Event, LinkType, Tag};

/// The character references that stand for what a field cannot have as it is. Any other stays as written.
const ESCAPES: [(&str, &str); 6] = [
    ("&lt;", "<"),
    ("&#91;", "["),
    ("&#124;", "|"),
    ("&#35;", "#"),
    ("&#62;", ">"),
    ("&#38;", "&"),
];

pub fn unescape(text: &str) -> String {
    let escapes = ESCAPES.iter();
    escapes.fold(text.to_owned(), |text, (escape, plain)| {
        text.replace(escape, plain)
    })
}

/// Keeps [`unescape`] from changing `text`.
pub(super) fn protect(text: &str) -> String {
    let escapes = ESCAPES.iter().rev();
    escapes.fold(text.to_owned(), |text, (escape, _)| {
        text.replace(escape, &escape.replace('&', "&#38;"))
    })
}

/// Returns `source` with each range replaced, unless it lies in an earlier one.
pub(super) fn edited(source: &str, mut edits: Vec<(Range<usize>, String)>) -> String {
    edits.sort_by_key(|(range, _)| range.start);
    let mut text = String::new();
    let mut copied = 0;
    for (range, replacement) in edits {
        if let Some(kept) = source.get(copied..range.start) {
            text += kept;
            text += &replacement;
            copied = range.end;
        }
    }
    text + &source[copied..]
}

/// Whether the inline markup at `range` is more likely to be prose.
pub fn is_literal(event: &Event<'_>, source: &str, range: &Range<usize>) -> bool {
    let is_in_word = || {
        !is_outside_word(source[..range.start].chars().rev())
            || !is_outside_word(source[range.end..].chars())
    };
    match event {
        Event::Start(Tag::Link {
            link_type: LinkType::Inline,
            dest_url,
            ..
        }) => {
            is_in_word()
                || !dest_url.contains(['.', '/', '#', ':'])
                || !source[range.clone()].ends_with(&format!("]({dest_url})"))
        }
        Event::Start(
            Tag::Emphasis
            | Tag::Strong
            | Tag::Link {
                link_type: LinkType::Autolink,
                ..
            },
        )
        | Event::Code(_) => is_in_word(),
        // `[1]` and `[1]: Quelle` are a footnote.
        Event::Start(Tag::Link { .. }) => true,
        _ => false,
    }
}

/// Whether `chars` reaches whitespace or its end before any letter or digit.
pub fn is_outside_word(mut chars: impl Iterator<Item = char>) -> bool {
    chars
        .find(|c| c.is_whitespace() || c.is_alphanumeric())
        .is_none_or(char::is_whitespace)
}
