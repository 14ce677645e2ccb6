//! Shows a Markdown or text file of an entry.
//!
//! Raw HTML is shown as text, images are replaced by their description, and a link shows its URL.

use std::sync::{Mutex, PoisonError};

use askama::Template;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::args;
use kreisnetz_api::terminal;
use kreisnetz_present::wording::text::line;
use pulldown_cmark::{Event, Options, Parser, Tag};

use crate::exchange::{Response, TextFile};
use crate::links::{encode_segments, external_host};
use crate::pictures::file_label;
use crate::rich_text::Span;
use crate::ui::{Ui, full_name};

/// Maximum number of source bytes shown.
const SHOWN_BYTES_MAX: usize = 48 * 1024;
/// Maximum size of the rendered output. Tables and link references can make the output much larger
/// than the source.
const OUTPUT_BYTES_MAX: usize = 4 * SHOWN_BYTES_MAX;
/// Maximum number of table cells in a file, including empty ones.
const CELLS_MAX: usize = 60_000;
/// Maximum nesting depth of elements. Deeper elements are shown as plain text.
const DEPTH_MAX: usize = 12;
/// Levels of nesting that a list or a table needs: for itself, a row and a cell.
const CONTAINER_DEPTH: usize = 3;

/// Ensures that only one document is rendered at a time, because a malicious one can use about 10
/// MB of memory.
static RENDERING: Mutex<()> = Mutex::new(());

const HEADINGS: [(&str, &str); 5] = [
    ("<h2>", "</h2>"),
    ("<h3>", "</h3>"),
    ("<h4>", "</h4>"),
    ("<h5>", "</h5>"),
    ("<h6>", "</h6>"),
];

#[derive(Template)]
#[template(path = "document.html")]
struct Page<'a> {
    ui: &'a Ui<'a>,
    title: String,
    origin: String,
    entry_href: String,
    download_href: String,
    is_recalled: bool,
    note: Option<String>,
    tokens: Vec<Token>,
}

enum Token {
    /// Trusted HTML that is written without escaping. It must be `'static`, which rules out
    /// untrusted input.
    Markup(&'static str),
    /// The start tag of an ordered list, with the number of its first item.
    OrderedList(u64),
    Span(Span),
}

pub(crate) fn page(ui: &Ui<'_>, file: &TextFile) -> Result<Response, Failure> {
    let data = ui.show(&file.reference)?.data;
    let entry = &data.entry;
    let path = terminal::line(&file.path);
    let text = file.text.as_deref().unwrap_or_default();
    let shown = &text[..text.floor_char_boundary(SHOWN_BYTES_MAX)];

    let _guard = RENDERING.lock().unwrap_or_else(PoisonError::into_inner);
    let mut writer = Writer::default();
    if TextFile::is_markdown(&file.path) {
        writer.markdown(shown, &ui.say("web-read-picture"));
    } else if !shown.is_empty() {
        writer.push(Token::Markup("<pre>"));
        writer.text(shown);
        writer.push(Token::Markup("</pre>"));
    }

    let note = match file.text {
        None => Some("web-read-unreadable"),
        Some(_) => (shown.len() < text.len() || writer.is_cut).then_some("web-read-cut"),
    };
    let name = entry.publisher.as_ref().map(full_name).unwrap_or_default();
    let origin = args!["path" => &path, "title" => &entry.title, "name" => name];
    let download = format!("/entries/{}/files/{}", entry.reference, file.path);
    Response::html(&Page {
        ui,
        title: file_label(ui, &data, &file.path).unwrap_or_else(|| line(&entry.title)),
        origin: ui.text("web-read-origin", &origin),
        entry_href: ui.entry_href(&entry.reference),
        download_href: ui.to(&encode_segments(&download)),
        is_recalled: entry.recalled,
        note: note.map(|key| ui.say(key)),
        tokens: writer.tokens,
    })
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
    is_in_table_head: bool,
    is_cut: bool,
}

/// An element whose end has not been written yet.
struct Open {
    end: &'static str,
    /// The target of a link.
    url: Option<String>,
    /// The value of `Writer::visible` when this element was opened. If it is unchanged on closing,
    /// the element is empty and gets a dash. `None` if the element may stay empty.
    visible: Option<usize>,
}

impl Writer {
    fn markdown(&mut self, source: &str, picture: &str) {
        let columns = source.lines().map(|line| line.matches('|').count()).max();
        let cells = columns.unwrap_or_default() * source.matches(['\n', '\r']).count();
        let mut options = Options::empty();
        options.set(Options::ENABLE_TABLES, cells <= CELLS_MAX);

        for event in Parser::new_ext(source, options) {
            if self.bytes > OUTPUT_BYTES_MAX {
                self.is_cut = true;
                break;
            }
            match event {
                Event::Start(tag) => self.start(&tag, picture),
                Event::End(_) => self.end(),
                Event::Text(text) | Event::Html(text) | Event::InlineHtml(text) => self.text(&text),
                Event::Code(code) => {
                    self.push(Token::Markup("<code>"));
                    self.text(&code);
                    self.push(Token::Markup("</code>"));
                }
                Event::SoftBreak => self.text("\n"),
                Event::HardBreak => self.push(Token::Markup("<br>")),
                Event::Rule => self.push(Token::Markup("<hr/>")),
                // The other events belong to extensions that are not enabled.
                _ => {}
            }
        }

        while !self.open.is_empty() {
            self.end();
        }
    }

    fn start(&mut self, tag: &Tag<'_>, picture: &str) {
        let (start, end) = if let Some(substitute) = self.substitute_if_too_deep(tag) {
            substitute
        } else {
            self.enter(tag, picture);
            self.markup(tag)
        };
        self.push(Token::Markup(start));

        let url = match tag {
            Tag::Link { dest_url, .. } => Some(dest_url.to_string()),
            _ => None,
        };
        let is_heading = end == "</th>" || end.starts_with("</h");
        self.open.push(Open {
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
            Tag::List(Some(first)) => self.push(Token::OrderedList(*first)),
            Tag::Image { .. } => self.text(&format!("[{picture}: ")),
            _ => {}
        }
    }

    /// Returns the start and end of an element that has just been entered.
    fn markup(&self, tag: &Tag<'_>) -> (&'static str, &'static str) {
        match tag {
            Tag::Paragraph => ("<p>", "</p>"),
            // The page has its own `h1`, and screen readers expect no level to be skipped.
            Tag::Heading { .. } => HEADINGS[self.sections.len().min(HEADINGS.len()) - 1],
            Tag::BlockQuote(_) => ("<blockquote>", "</blockquote>"),
            Tag::CodeBlock(_) | Tag::HtmlBlock => ("<pre>", "</pre>"),
            Tag::List(Some(_)) => ("", "</ol>"),
            Tag::List(None) => ("<ul>", "</ul>"),
            Tag::Item => ("<li>", "</li>"),
            Tag::Table(_) => ("<table>", "</table>"),
            Tag::TableHead | Tag::TableRow => ("<tr>", "</tr>"),
            Tag::TableCell if self.is_in_table_head => ("<th>", "</th>"),
            Tag::TableCell => ("<td>", "</td>"),
            Tag::Emphasis => ("<em>", "</em>"),
            Tag::Strong => ("<b>", "</b>"),
            Tag::Image { .. } => ("", "]"),
            _ => ("", ""),
        }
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
            Token::OrderedList(_) => "<ol start=\"1\">".len(),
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
