//! Reduces the HTML in a Markdown file to its text, headings, links and pictures.
//!
//! Safety does not depend on this module: whatever it takes for text is escaped like any other.

use pulldown_cmark::{CodeBlockKind, Event, HeadingLevel, Parser, Tag};

/// The starts and ends of what browsers do not show.
const HIDDEN: [(&str, &str); 3] = [
    ("<!--", "-->"),
    ("<script", "</script>"),
    ("<style", "</style>"),
];

/// The elements that have no end tag, and so cannot hide what follows (HTML, section 13.1.2).
const VOID: [&str; 9] = [
    "br", "col", "embed", "hr", "img", "input", "link", "meta", "source",
];

pub(super) enum Piece {
    Text(String),
    LinkStart(String),
    LinkEnd,
    Picture {
        address: String,
        description: String,
    },
    LineBreak,
    /// A cell of a table begins.
    Cell,
    /// A heading or a block of code begins, or the paragraph after it.
    Block(Tag<'static>),
    Comment,
    Start {
        name: String,
        hides: bool,
    },
    End {
        name: String,
    },
}

pub(super) fn pieces(html: &str) -> Vec<Piece> {
    let lowercase = html.to_ascii_lowercase();
    let mut pieces = Vec::new();
    let mut consumed = 0;
    for (start, _) in html.match_indices('<') {
        let rest = &lowercase[start..];
        let is_tag = rest[1..].starts_with(|c: char| c.is_ascii_alphabetic() || "/!?".contains(c));
        if start < consumed || !is_tag {
            continue;
        }

        pieces.push(Piece::Text(unescape(&html[consumed..start])));
        consumed = start + markup_len(rest).unwrap_or(rest.len());
        read_tag(&html[start..consumed], &mut pieces);
    }
    pieces.push(Piece::Text(unescape(&html[consumed..])));
    pieces
}

/// Returns the length of the tag or hidden element at the start of `html`, if it ends.
fn markup_len(html: &str) -> Option<usize> {
    if let Some((_, end)) = HIDDEN.iter().find(|(start, _)| html.starts_with(start)) {
        return Some(html.find(end)? + end.len());
    }

    let mut is_quoted = false;
    for (index, character) in html.char_indices() {
        match character {
            '"' => is_quoted = !is_quoted,
            '>' if !is_quoted => return Some(index + 1),
            _ => {}
        }
    }
    None
}

/// Whether `comment` only instructs a tool, such as one that writes a table of contents.
fn is_marker(comment: &str) -> bool {
    let comment = comment.trim().trim_start_matches('/').to_ascii_lowercase();
    let tools = ["markdownlint-", "prettier-", "start doctoc", "end doctoc"];
    ["", "more", "toc", "tocstop"].contains(&comment.as_str())
        || tools.iter().any(|tool| comment.starts_with(tool))
}

fn read_tag(tag: &str, pieces: &mut Vec<Piece>) {
    if let Some(comment) = tag.strip_prefix("<!--") {
        if !is_marker(comment.trim_end_matches("-->")) {
            pieces.push(Piece::Comment);
        }
        return;
    }
    let inner = tag[1..].trim_end_matches('>');
    let (name, rest) = inner.split_once(char::is_whitespace).unwrap_or((inner, ""));
    let name = name.trim_end_matches('/').to_ascii_lowercase();
    let attributes = attributes(rest);
    let attribute = |wanted: &str| {
        let found = attributes
            .iter()
            .find(|(name, _)| name.eq_ignore_ascii_case(wanted));
        found.map(|(_, value)| unescape(value))
    };

    if let Some(name) = name.strip_prefix('/') {
        pieces.push(Piece::End {
            name: name.to_owned(),
        });
    } else if !VOID.contains(&name.as_str()) {
        let style = attribute("style").unwrap_or_default().to_lowercase();
        let hides = ["del", "s", "strike"].contains(&name.as_str())
            || attribute("hidden").is_some()
            || style.replace(' ', "").contains("display:none");
        pieces.push(Piece::Start {
            name: name.clone(),
            hides,
        });
    }

    pieces.extend(match name.as_str() {
        "a" => attribute("href").map(Piece::LinkStart),
        "/a" => Some(Piece::LinkEnd),
        "img" => attribute("src").map(|address| Piece::Picture {
            address,
            description: attribute("alt").unwrap_or_default(),
        }),
        "td" | "th" => Some(Piece::Cell),
        "/dt" => Some(Piece::Text(" ".to_owned())),
        "br" | "p" | "li" | "/p" | "/div" | "/li" | "/ul" | "/ol" | "/tr" | "/dd" | "/summary" => {
            Some(Piece::LineBreak)
        }
        "pre" => Some(Piece::Block(Tag::CodeBlock(CodeBlockKind::Indented))),
        "/pre" | "/h1" | "/h2" | "/h3" | "/h4" | "/h5" | "/h6" => {
            Some(Piece::Block(Tag::Paragraph))
        }
        other => heading(other).map(Piece::Block),
    });
}

fn heading(name: &str) -> Option<Tag<'static>> {
    let number: usize = name.strip_prefix('h')?.parse().ok()?;
    Some(Tag::Heading {
        level: HeadingLevel::try_from(number).ok()?,
        id: None,
        classes: Vec::new(),
        attrs: Vec::new(),
    })
}

/// Splits what follows the name of a tag into names and values.
fn attributes(mut rest: &str) -> Vec<(&str, &str)> {
    let mut found = Vec::new();
    while !rest.is_empty() {
        let end = rest.find(|c: char| c == '=' || c.is_whitespace());
        let (name, after) = rest.split_at(end.unwrap_or(rest.len()));
        let (value, after) = match after.trim_start().strip_prefix('=').map(str::trim_start) {
            None => ("", after),
            Some(text) if text.starts_with(['"', '\'']) => {
                text[1..].split_once(&text[..1]).unwrap_or((&text[1..], ""))
            }
            Some(text) => text.split_once(char::is_whitespace).unwrap_or((text, "")),
        };
        found.push((name, value));
        rest = after.trim_start();
    }
    found
}

/// Replaces character references such as `&nbsp;`. The Markdown parser has the list of their names.
fn unescape(text: &str) -> String {
    let mut plain = String::new();
    for part in text.split_inclusive(';') {
        let (before, reference) = part.split_at(part.rfind('&').unwrap_or(part.len()));
        plain.push_str(before);
        match Parser::new(reference).into_offset_iter().nth(1) {
            Some((Event::Text(character), range)) if range.len() == reference.len() => {
                plain.push_str(&character);
            }
            _ => plain.push_str(reference),
        }
    }
    plain
}
