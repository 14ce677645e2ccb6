//! Strips images and HTML from descriptions, preserving other Markdown.
//!
//! This is a simple scan for `![text](target)` and tags rather than a Markdown parser, and leaves
//! `a < b` unchanged. Any remaining text that resembles an image or a tag is escaped, because
//! [`kreisnetz_entries::text::check`] would reject it.

/// Maximum length of an image or tag in bytes. The limit prevents quadratic run time.
const SPAN_MAX: usize = 1_000;

/// Elements whose tags are removed without inserting a space.
const INLINE: [&str; 18] = [
    "a", "abbr", "b", "big", "cite", "code", "em", "font", "i", "kbd", "mark", "small", "span",
    "strong", "sub", "tt", "u", "var",
];
/// HTML elements whose tags are replaced with whitespace, because they separate words.
const SEPARATING: [&str; 28] = [
    "blockquote",
    "br",
    "center",
    "dd",
    "details",
    "div",
    "dl",
    "dt",
    "h1",
    "h2",
    "h3",
    "h4",
    "h5",
    "h6",
    "hr",
    "img",
    "li",
    "ol",
    "p",
    "pre",
    "summary",
    "table",
    "tbody",
    "td",
    "th",
    "thead",
    "tr",
    "ul",
];

/// Strips images and HTML tags. Returns `None` if there were none.
pub(crate) fn strip(text: &str) -> Option<String> {
    let plain = strip_tags(&strip_images(text));
    (plain != text).then_some(plain)
}

/// Escapes text that looks like an image or an HTML tag.
pub(crate) fn escape(text: &str) -> String {
    let mut plain = String::with_capacity(text.len());
    let mut rest = text;
    while let Some(at) = rest.find('<') {
        plain.push_str(&rest[..at]);
        rest = &rest[at + 1..];

        if let Some(link) = autolink(&plain, rest) {
            plain.push_str(link);
            rest = &rest[link.len() + 1..];
        } else {
            let looks_like_tag =
                rest.starts_with(|c: char| c.is_ascii_alphabetic() || matches!(c, '/' | '!' | '?'));
            plain.push_str(if looks_like_tag { "< " } else { "<" });
        }
    }
    plain.push_str(rest);
    plain.replace("![", "!\\[")
}

/// Returns the address in `<address>`, unless the brackets touch a word. `before` and `after` are
/// the texts on either side of the `<`.
fn autolink<'a>(before: &str, after: &'a str) -> Option<&'a str> {
    let end = lookahead(after).find('>')?;
    let link = &after[..end];
    let is_address = link.contains([':', '@']) && !link.contains([' ', '\n', '<']);
    let touches_word = before.ends_with(char::is_alphanumeric)
        || after[end + 1..].starts_with(char::is_alphanumeric);
    (is_address && !touches_word).then_some(link)
}

fn strip_images(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    let mut rest = text;
    while let Some(at) = rest.find("![") {
        out.push_str(&rest[..at]);
        rest = &rest[at + 2..];

        let window = lookahead(rest);
        let line = &window[..window.find("\n\n").unwrap_or(window.len())];
        let image = line.find("](").and_then(|middle| {
            line[middle..]
                .find(')')
                .map(|end| (middle, middle + end + 1))
        });
        match image {
            Some((middle, end)) => {
                out.push_str(&rest[..middle]);
                rest = &rest[end..];
            }
            None => out.push_str("!["),
        }
    }
    out.push_str(rest);
    out
}

fn strip_tags(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    let mut rest = text;
    while let Some(at) = rest.find('<') {
        out.push_str(&rest[..at]);
        rest = &rest[at..];
        let (length, replacement) = tag(rest).unwrap_or((1, "<"));
        rest = &rest[length..];
        let is_spaced = out.is_empty()
            || out.ends_with(char::is_whitespace)
            || rest.starts_with(char::is_whitespace);
        if replacement != " " || !is_spaced {
            out.push_str(replacement);
        }
    }
    out.push_str(rest);
    out
}

fn lookahead(text: &str) -> &str {
    &text[..text.floor_char_boundary(SPAN_MAX)]
}

/// Returns the length and the replacement of the HTML tag at the start of `text`.
fn tag(text: &str) -> Option<(usize, &'static str)> {
    let text = lookahead(text);
    if text.starts_with("<!--") {
        return Some((text.find("-->")? + 3, ""));
    }

    let end = text.find('>')?;
    let inside = text[1..end].trim_matches('/').trim_end();
    let (name, attributes) = inside
        .split_once(char::is_whitespace)
        .unwrap_or((inside, ""));
    // `a<b und c>d` is a comparison.
    if !(attributes.is_empty() || attributes.contains('=')) {
        return None;
    }

    let replacement = match name.to_ascii_lowercase().as_str() {
        "sup" if text.starts_with("</") => "",
        "sup" => "^",
        name if INLINE.contains(&name) => "",
        name if SEPARATING.contains(&name) => " ",
        _ => return None,
    };
    Some((end + 1, replacement))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn strips_images_and_tags() {
        let text =
            "Ein <b>Portal</b>.<br/>\n![Logo](img/logo.svg)\n<!-- weg --><img src=\"x\">Ende";
        assert_eq!(strip(text).as_deref(), Some("Ein Portal.\nLogo\nEnde"));
    }

    #[test]
    fn removing_tags_keeps_words_apart() {
        let text = "<td>3</td><td>400</td>eins<br>zwei 10<sup>3</sup>";
        assert_eq!(strip(text).as_deref(), Some("3 400 eins zwei 10^3"));
    }

    #[test]
    fn text_that_only_resembles_html_is_not_stripped() {
        for text in [
            "<https://kreis.example>",
            "<info@kreis.example>",
            "1 < 2 > 1",
            "[Seite](https://kreis.example)",
            "a<",
            "a<b und c>d",
            "Sehr geehrte <Name>",
            "<",
            "**fett!**",
        ] {
            assert_eq!(strip(text), None, "{text}");
        }
    }

    #[test]
    fn escapes_incomplete_markup() {
        for (text, expected) in [
            ("![offen", "!\\[offen"),
            ("a<b und 1 < 2", "a< b und 1 < 2"),
            (
                "<https://kreis.example> <info@kreis.example>",
                "https://kreis.example info@kreis.example",
            ),
            ("<<b>b>", "<< b>b>"),
        ] {
            assert_eq!(escape(text), expected);
        }
    }
}
