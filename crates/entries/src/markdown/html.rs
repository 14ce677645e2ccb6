//! Reduces the HTML in a Markdown file to its text, headings, links and pictures.
//!
//! Safety does not depend on this module: whatever it takes for text is escaped like any other.

use std::collections::BTreeSet;

use html5gum::{DefaultEmitter, StartTag, Token, Tokenizer};
use pulldown_cmark::{CodeBlockKind, HeadingLevel, Tag};

/// The elements that have no end tag, and so cannot hide what follows (HTML, section 13.1.2).
const VOID: [&str; 9] = [
    "br", "col", "embed", "hr", "img", "input", "link", "meta", "source",
];

/// The elements that need no end tag (HTML, section 13.1.2.4), and those that authors often leave open.
const LEFT_OPEN: [&str; 26] = [
    "br", "center", "col", "colgroup", "dd", "div", "dt", "h1", "h2", "h3", "h4", "h5", "h6", "hr",
    "li", "ol", "p", "pre", "tbody", "td", "tfoot", "th", "thead", "tr", "ul", "wbr",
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
    /// A list begins, with the number of its first item or `None` for bullets.
    List(Option<u64>),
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

/// Returns the names in the end tags of `html`, in lower case.
pub(super) fn closed_names(html: &str) -> impl Iterator<Item = String> {
    html.split("</").skip(1).filter_map(|rest| {
        let name = rest.split(|c: char| c == '>' || c.is_whitespace()).next()?;
        Some(name.to_ascii_lowercase())
    })
}

/// `closed` has the [`closed_names`] of the whole file.
pub(super) fn pieces(html: &str, closed: &BTreeSet<String>) -> Vec<Piece> {
    let mut emitter = DefaultEmitter::<usize>::new_with_span();
    emitter.naively_switch_states(true);

    let mut pieces = Vec::new();
    for Ok(token) in Tokenizer::new_with_emitter(html, emitter) {
        match token {
            Token::StartTag(tag) => match html.get(tag.span.start..tag.span.end) {
                Some(written) if is_placeholder(&tag, written, closed) => {
                    pieces.push(Piece::Text(written.to_owned()));
                }
                _ => read_start(&tag, &mut pieces),
            },
            Token::EndTag(tag) => read_end(text(&tag.name), &mut pieces),
            Token::String(found) => pieces.push(Piece::Text(text(&found))),
            Token::Comment(found) if !is_marker(&text(&found)) => pieces.push(Piece::Comment),
            _ => {}
        }
    }
    pieces
}

/// Whether `tag` stands for what the reader must fill in, such as `<Ihr Server>`.
///
/// The name cannot tell, because `<input>`, `<path>` and `<time>` are elements too.
fn is_placeholder(tag: &StartTag<usize>, written: &str, closed: &BTreeSet<String>) -> bool {
    let name = text(&tag.name);
    let is_complete = tag.self_closing || closed.contains(&name);
    let has_settings = written.contains('=') || tag.attributes.contains_key(&b"hidden"[..]);
    !is_complete && !has_settings && !LEFT_OPEN.contains(&name.as_str())
}

fn text(bytes: &[u8]) -> String {
    String::from_utf8_lossy(bytes).into_owned()
}

/// Whether `comment` only instructs a tool, such as one that writes a table of contents.
fn is_marker(comment: &str) -> bool {
    let comment = comment.trim().trim_start_matches('/').to_ascii_lowercase();
    let tools = ["markdownlint-", "prettier-", "start doctoc", "end doctoc"];
    ["", "more", "toc", "tocstop"].contains(&comment.as_str())
        || tools.iter().any(|tool| comment.starts_with(tool))
}

fn read_start(tag: &StartTag<usize>, pieces: &mut Vec<Piece>) {
    let name = text(&tag.name);
    let attribute = |name: &str| tag.attributes.get(name.as_bytes()).map(|value| text(value));

    if !VOID.contains(&name.as_str()) {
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
        "img" => attribute("src").map(|address| Piece::Picture {
            address,
            description: attribute("alt").unwrap_or_default(),
        }),
        "sup" => Some(Piece::Text("^".to_owned())),
        "td" | "th" => Some(Piece::Cell),
        "ol" => {
            let start = attribute("start").and_then(|number| number.parse().ok());
            Some(Piece::List(Some(start.unwrap_or(1))))
        }
        "ul" => Some(Piece::List(None)),
        "br" | "p" | "li" => Some(Piece::LineBreak),
        "pre" => Some(Piece::Block(Tag::CodeBlock(CodeBlockKind::Indented))),
        other => heading(other).map(Piece::Block),
    });
}

fn read_end(name: String, pieces: &mut Vec<Piece>) {
    let effect = match name.as_str() {
        "a" => Some(Piece::LinkEnd),
        "dt" => Some(Piece::Text(" ".to_owned())),
        "p" | "div" | "li" | "ul" | "ol" | "tr" | "dd" | "summary" => Some(Piece::LineBreak),
        other if other == "pre" || heading(other).is_some() => Some(Piece::Block(Tag::Paragraph)),
        _ => None,
    };
    pieces.push(Piece::End { name });
    pieces.extend(effect);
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
