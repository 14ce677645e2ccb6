//! The Markdown renderer, for descriptions and for files.
//!
//! Raw HTML is shown as text, an image is replaced by its description, and a link shows its URL.
//!
//! Authors also write prose, whose meaning must not change. So marks inside a word stay as they are
//! (`Schüler*innen`, `3*400`), and so does the number or sign before a line (`15. März`, `+ 20 %`).

pub(crate) mod readme;

use std::ops::Range;

use kreisnetz_api::terminal;
use kreisnetz_entries::markdown::prose::{is_literal, is_outside_word, unescape};
use kreisnetz_entries::markdown::table_options;
use pulldown_cmark::{Event, Parser, Tag, TagEnd};

use crate::links::external_host;

/// Maximum size of the rendered output. Tables and link references can make the output much larger
/// than the source.
const OUTPUT_BYTES_MAX: usize = 192 * 1024;
/// Maximum nesting depth of elements. Deeper elements are shown as plain text.
const DEPTH_MAX: usize = 12;
/// Levels of nesting that a list or a table needs: for itself, a row and a cell.
const CONTAINER_DEPTH: usize = 3;

/// Starts a list whose items show their own number or sign.
const LABELLED_LIST: &str = "<ul class=\"labelled\">";

const HEADINGS: [(&str, &str); 5] = [
    ("<h2>", "</h2>"),
    ("<h3>", "</h3>"),
    ("<h4>", "</h4>"),
    ("<h5>", "</h5>"),
    ("<h6>", "</h6>"),
];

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

pub(crate) enum Token {
    /// Trusted HTML that is written without escaping. It must be `'static`, which rules out
    /// untrusted input.
    Markup(&'static str),
    Span(Span),
    /// The target of links to a heading. It is a number, so that no author chooses an id on the page.
    Anchor(usize),
}

pub(crate) struct Rendered {
    pub(crate) tokens: Vec<Token>,
    /// Whether the output has reached its limit.
    pub(crate) is_cut: bool,
}

/// Renders a field of an entry. Its headings stay out of the page's outline.
pub(crate) fn field(markdown: &str) -> Vec<Token> {
    let mut writer = Writer::default();
    writer.markdown(markdown, "Bild");
    writer.finish().tokens
}

/// Renders a file that is a page of its own. `picture` is the word that stands for an image.
pub(crate) fn document(markdown: &str, picture: &str) -> Rendered {
    let mut writer = Writer {
        has_outline: true,
        ..Writer::default()
    };
    writer.markdown(markdown, picture);
    writer.finish()
}

pub(crate) fn preformatted(text: &str) -> Rendered {
    let mut writer = Writer::default();
    if !text.is_empty() {
        writer.push(Token::Markup("<pre>"));
        writer.text(text);
        writer.push(Token::Markup("</pre>"));
    }
    writer.finish()
}

#[derive(Default)]
struct Writer {
    tokens: Vec<Token>,
    bytes: usize,
    /// Number of text tokens with visible characters.
    visible: usize,
    open: Vec<Open>,
    /// The levels of the enclosing headings, as written in the source document.
    sections: Vec<usize>,
    has_outline: bool,
    /// The end of the source text that has been written.
    consumed: usize,
    keeps_backslashes: bool,
    is_in_table_head: bool,
    is_cut: bool,
}

/// An element whose end has not been written yet.
struct Open {
    start: &'static str,
    end: &'static str,
    /// The target of a link.
    url: Option<String>,
    /// The value of `Writer::visible` when this element was opened. If it is unchanged on closing,
    /// the element is empty and gets a dash. `None` if the element may stay empty.
    visible: Option<usize>,
}

impl Writer {
    /// Returns a writer for a section of a page, which has its `h2` already.
    fn below_heading() -> Self {
        Self {
            has_outline: true,
            sections: vec![0],
            ..Self::default()
        }
    }

    fn markdown(&mut self, source: &str, picture: &str) {
        self.keeps_backslashes = has_windows_path(source);

        let mut events = Parser::new_ext(source, table_options(source)).into_offset_iter();
        while let Some((event, range)) = events.next() {
            if self.cut_if_full() {
                break;
            }
            if is_literal(&event, source, &range) {
                if let Event::Start(tag) = event {
                    let end = (Event::End(tag.to_end()), range.clone());
                    events.find(|next| *next == end);
                }
                self.catch_up(source, range.start);
                self.text(&unescape(&source[range.clone()]));
                self.consumed = range.end;
            } else {
                self.event(event, source, range, picture);
            }
        }
        self.catch_up(source, source.len());
    }

    /// Returns whether the output has reached its limit.
    fn cut_if_full(&mut self) -> bool {
        self.is_cut |= self.bytes > OUTPUT_BYTES_MAX;
        self.is_cut
    }

    fn finish(mut self) -> Rendered {
        while !self.open.is_empty() {
            self.end();
        }
        Rendered {
            tokens: self.tokens,
            is_cut: self.is_cut,
        }
    }

    fn event(&mut self, event: Event<'_>, source: &str, range: Range<usize>, picture: &str) {
        let written = &source[range.clone()];
        match event {
            // `end` writes the address.
            Event::End(TagEnd::Link | TagEnd::Image) => {}
            Event::End(_) => self.catch_up(source, range.end),
            _ => self.catch_up(source, range.start),
        }

        match event {
            Event::Start(tag) => {
                let is_labelled = self
                    .open
                    .last()
                    .is_some_and(|parent| parent.start == LABELLED_LIST);
                self.separate(tag.to_end());
                let is_bulleted = matches!(tag, Tag::List(_)) && has_bullets(written);
                self.start(&tag, is_bulleted, picture);
                let label = written.split_whitespace().next().unwrap_or_default();
                let is_comparison = matches!(tag, Tag::BlockQuote(_))
                    && written
                        .trim_start_matches(['>', ' '])
                        .starts_with(char::is_numeric);
                if is_labelled {
                    self.text(&format!("{label} "));
                    self.consumed = range.end - written.trim_start().len() + label.len();
                } else if is_comparison {
                    self.text("> ");
                }
                return;
            }
            Event::End(tag) => {
                self.end();
                self.separate(tag);
            }
            // `&copy;` may be part of an address.
            Event::Text(_) if written.starts_with('&') => self.text(&unescape(written)),
            Event::Text(text) if self.is_in_code() => self.text(&unescape(&text)),
            Event::Text(text) | Event::Html(text) | Event::InlineHtml(text) => self.text(&text),
            Event::Code(code) => self.code(&unescape(&code)),
            Event::SoftBreak => self.text(" "),
            Event::HardBreak if self.keeps_backslashes && written.starts_with('\\') => {
                self.push(Token::Markup("\\<br>\n"));
            }
            Event::HardBreak => self.push(Token::Markup("<br>\n")),
            Event::Rule => self.push(Token::Markup("<hr/>\n")),
            // The other events belong to extensions that are not enabled.
            _ => {}
        }
        self.consumed = self.consumed.max(range.end);
    }

    /// Keeps the words of two blocks apart for whoever reads only the text of the page.
    fn separate(&mut self, tag: TagEnd) {
        if !matches!(
            tag,
            TagEnd::Emphasis
                | TagEnd::Strong
                | TagEnd::Strikethrough
                | TagEnd::Link
                | TagEnd::Image
        ) {
            self.push(Token::Markup("\n"));
        }
    }

    /// Writes the words before `offset` for which the parser has no event, such as a footnote, and a
    /// backslash inside a word.
    fn catch_up(&mut self, source: &str, offset: usize) {
        let Some(skipped) = source.get(self.consumed..offset) else {
            return;
        };
        if skipped.contains(char::is_alphanumeric) {
            let is_plain = self.open.len() + CONTAINER_DEPTH > DEPTH_MAX;
            self.push(Token::Markup(if is_plain { " " } else { " <small>" }));
            self.text(skipped.trim().trim_start_matches('`'));
            self.push(Token::Markup(if is_plain { " " } else { "</small>\n" }));
        } else if self.keeps_backslashes && skipped.ends_with('\\') {
            self.text("\\");
        } else if skipped == "\\" && !is_outside_word(source[..offset].chars().rev()) {
            // Converters write `datei\_name`. Any other backslash may belong to a path.
            let is_escape = source[offset..].starts_with('_')
                && source[..self.consumed].ends_with(char::is_alphanumeric);
            self.text(if is_escape { "" } else { skipped });
        }
        self.consumed = offset;
    }

    fn start(&mut self, tag: &Tag<'_>, is_bulleted: bool, picture: &str) {
        let (start, end) = if let Some(substitute) = self.substitute_if_too_deep(tag) {
            substitute
        } else {
            self.enter(tag, picture);
            self.markup(tag, is_bulleted)
        };
        self.push(Token::Markup(start));

        let url = match tag {
            Tag::Link { dest_url, .. } => Some(dest_url.to_string()),
            _ => None,
        };
        let is_heading = end == "</th>" || end.starts_with("</h");
        self.open.push(Open {
            start,
            end,
            url,
            visible: is_heading.then_some(self.visible),
        });
    }

    /// Returns the start and end that replace those of an element that is nested too deeply.
    fn substitute_if_too_deep(&self, tag: &Tag<'_>) -> Option<(&'static str, &'static str)> {
        let depth = self.open.len();
        if depth >= DEPTH_MAX {
            return Some(("", " "));
        }

        let needs_flattening = match tag {
            // A list at the maximum depth would have no items.
            Tag::List(_) | Tag::Table(_) => depth + CONTAINER_DEPTH > DEPTH_MAX,
            Tag::Item | Tag::TableHead | Tag::TableRow | Tag::TableCell => self.is_flattened(),
            _ => false,
        };
        needs_flattening.then_some(("<div>", "</div>"))
    }

    /// Tracks sections and table heads, and writes the starts that are not static markup.
    fn enter(&mut self, tag: &Tag<'_>, picture: &str) {
        match tag {
            Tag::Heading { level, .. } => {
                let level = *level as usize;
                self.sections.retain(|outer| *outer < level);
                self.sections.push(level);
            }
            Tag::TableHead => self.is_in_table_head = true,
            Tag::TableRow => self.is_in_table_head = false,
            Tag::Image { .. } => self.text(&format!("[{picture}: ")),
            _ => {}
        }
    }

    /// Returns the start and end of an element that has just been entered.
    fn markup(&self, tag: &Tag<'_>, is_bulleted: bool) -> (&'static str, &'static str) {
        match tag {
            Tag::Paragraph => ("<p>", "</p>"),
            Tag::Heading { .. } if !self.has_outline => ("<p><b>", "</b></p>"),
            // The page has its own `h1`, and screen readers expect no level to be skipped.
            Tag::Heading { .. } => HEADINGS[self.sections.len().min(HEADINGS.len()) - 1],
            Tag::BlockQuote(_) => ("<blockquote>", "</blockquote>"),
            Tag::CodeBlock(_) | Tag::HtmlBlock => ("<pre>", "</pre>"),
            Tag::List(_) if is_bulleted => ("<ul>", "</ul>"),
            Tag::List(_) => (LABELLED_LIST, "</ul>"),
            Tag::Item => ("<li>", "</li>"),
            Tag::Table(_) => ("<table>", "</table>"),
            Tag::TableHead | Tag::TableRow => ("<tr>", "</tr>"),
            Tag::TableCell if self.is_in_table_head => ("<th>", "</th>"),
            Tag::TableCell => ("<td>", "</td>"),
            Tag::Emphasis => ("<em>", "</em>"),
            Tag::Strong => ("<b>", "</b>"),
            Tag::Strikethrough => ("<del>", "</del>"),
            Tag::Image { .. } => ("", "]"),
            _ => ("", ""),
        }
    }

    /// Whether this is a block of code in a field, which can have no `<` as it is.
    fn is_in_code(&self) -> bool {
        !self.has_outline
            && self
                .open
                .last()
                .is_some_and(|parent| parent.end == "</pre>")
    }

    fn is_flattened(&self) -> bool {
        self.open
            .last()
            .is_some_and(|parent| parent.end == "</div>")
    }

    fn end(&mut self) {
        let Some(open) = self.open.pop() else {
            return;
        };
        if open.visible == Some(self.visible) {
            self.text("–");
        }

        if let Some(url) = open
            .url
            .filter(|url| !url.is_empty() && !url.starts_with('#'))
        {
            let is_label =
                |token: &mut Token| matches!(token, Token::Span(last) if last.text == url);
            let is_bare = self.tokens.pop_if(is_label).is_some();
            self.text(if is_bare { "" } else { " (" });
            self.push(Token::Span(match external_host(&url) {
                Some(_) => Span::link(&url, url.clone()),
                None => Span::plain(&url),
            }));
            self.text(if is_bare { "" } else { ")" });
        }

        self.push(Token::Markup(open.end));
    }

    fn code(&mut self, code: &str) {
        self.push(Token::Markup("<code>"));
        self.text(code);
        self.push(Token::Markup("</code>"));
    }

    fn text(&mut self, text: &str) {
        if !terminal::is_blank(text) {
            self.visible += 1;
        }
        self.push(Token::Span(Span {
            text: terminal::block(&text.replace('\t', "    ")),
            ..Span::default()
        }));
    }

    fn push(&mut self, token: Token) {
        self.bytes += match &token {
            Token::Markup(markup) => markup.len(),
            Token::Anchor(_) => r#"<span id="heading-10000"></span>"#.len(),
            Token::Span(span) => escaped_len(&span.text) + escaped_len(&span.href),
        };
        if self.bytes > OUTPUT_BYTES_MAX && matches!(token, Token::Span(_)) {
            self.is_cut = true;
        } else {
            self.tokens.push(token);
        }
    }
}

/// Returns the length of `text` after HTML escaping.
fn escaped_len(text: &str) -> usize {
    text.len() + text.matches(['&', '<', '>', '"', '\'']).count() * "#38;".len()
}

/// Whether `source` has a backslash that is not meant as an escape. Its author then does not escape
/// with the others either.
fn has_windows_path(source: &str) -> bool {
    source.match_indices('\\').any(|(index, _)| {
        let after = &source[index + 1..];
        let follows_drive = source[..index].ends_with(':') && !after.starts_with(['\r', '\n']);
        follows_drive || after.starts_with(char::is_alphanumeric)
    })
}

/// Whether the list `source` has mere bullets. A lone star is a footnote.
fn has_bullets(source: &str) -> bool {
    let mut stars = source
        .lines()
        .filter(|line| line.trim_start().starts_with("* "));
    match source.trim_start().chars().next() {
        Some('-') => true,
        Some('*') => stars.nth(1).is_some(),
        _ => false,
    }
}
