//! Reduces the HTML in a Markdown file to its text, headings, links and pictures.
//!
//! Safety does not depend on this module: whatever it takes for text is escaped like any other.

use html5gum::{DefaultEmitter, StartTag, Token, Tokenizer};
use pulldown_cmark::{CodeBlockKind, HeadingLevel, Tag};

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
    let mut emitter = DefaultEmitter::default();
    emitter.naively_switch_states(true);

    let mut pieces = Vec::new();
    let mut is_shown = true;
    for Ok(token) in Tokenizer::new_with_emitter(html, emitter) {
        match token {
            Token::StartTag(tag) => {
                is_shown = !matches!(&tag.name[..], b"script" | b"style");
                read_start(&tag, &mut pieces);
            }
            Token::EndTag(tag) => {
                is_shown = true;
                read_end(text(&tag.name), &mut pieces);
            }
            Token::String(found) if is_shown => pieces.push(Piece::Text(text(&found))),
            Token::Comment(found) if !is_marker(&text(&found)) => pieces.push(Piece::Comment),
            _ => {}
        }
    }
    pieces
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

fn read_start(tag: &StartTag<()>, pieces: &mut Vec<Piece>) {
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
