//! Reduces the HTML in a README to its text and its links.
//!
//! Safety does not depend on this module: whatever it takes for text is escaped like any other.

use pulldown_cmark::{Event, Parser};

/// The starts and ends of what browsers do not show.
const HIDDEN: [(&str, &str); 3] = [
    ("<!--", "-->"),
    ("<script", "</script>"),
    ("<style", "</style>"),
];

pub(super) enum Piece {
    Text(String),
    LinkStart(String),
    LinkEnd,
    LineBreak,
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
        pieces.extend(meaning(&html[start..consumed]));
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

fn meaning(tag: &str) -> Option<Piece> {
    let lowercase = tag.to_ascii_lowercase();
    let name = lowercase[1..].split([' ', '\t', '\r', '\n', '>']).next()?;
    match name {
        "a" => {
            let start = lowercase.find("href=")? + "href=".len();
            let value = tag[start..].trim_start_matches(['"', '\'']);
            let address = value.split(['"', '\'', '>', ' ']).next()?;
            Some(Piece::LinkStart(unescape(address)))
        }
        "/a" => Some(Piece::LinkEnd),
        "/td" | "/th" | "/dt" => Some(Piece::Text(" ".to_owned())),
        "br" | "br/" | "/p" | "/div" | "/li" | "/tr" | "/dd" | "/summary" | "/h1" | "/h2"
        | "/h3" | "/h4" | "/h5" | "/h6" => Some(Piece::LineBreak),
        _ => None,
    }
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
