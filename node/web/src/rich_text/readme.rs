//! Renders a README. It was written for a forge, so none of its marks are taken for prose.
//!
//! Of HTML, only text and links remain. A picture leaves its description, except in a link or a
//! heading, where most are badges and logos.

use std::collections::BTreeMap;
use std::vec::IntoIter;

use kreisnetz_api::terminal;
use kreisnetz_entries::markdown;
use percent_encoding::percent_decode_str;
use pulldown_cmark::{Event, Tag, TagEnd};

use super::{Rendered, Span, Token, Writer};
use crate::links::external_host;

/// `locate` returns the URL for a relative address, if the entry has such a file. `picture` is the
/// word that stands for an image.
pub(crate) fn render(
    source: &str,
    picture: &str,
    locate: &dyn Fn(&str) -> Option<String>,
) -> Rendered {
    let mut renderer = Renderer {
        writer: Writer::below_heading(),
        picture,
        locate,
        starts: Vec::new(),
        numbers: Vec::new(),
        link: None,
        is_in_heading: false,
        line_start: 0,
        headings: BTreeMap::new(),
    };

    let mut events = markdown::read(source).events.into_iter();
    while let Some(event) = events.next() {
        if renderer.writer.cut_if_full() {
            break;
        }
        renderer.event(event, &mut events);
    }
    renderer.finish()
}

struct Renderer<'a> {
    writer: Writer,
    picture: &'a str,
    locate: &'a dyn Fn(&str) -> Option<String>,
    /// Where each open element began.
    starts: Vec<Position>,
    /// The number of the next item of each open list, or `None` for bullets.
    numbers: Vec<Option<u64>>,
    link: Option<OpenLink>,
    is_in_heading: bool,
    /// The value of `Writer::visible` at the start of the current line.
    line_start: usize,
    /// The number of each heading's anchor, by the name that a forge gives it.
    headings: BTreeMap<String, usize>,
}

struct Position {
    tokens: usize,
    visible: usize,
}

struct OpenLink {
    address: String,
    label: String,
}

impl Renderer<'_> {
    fn event(&mut self, event: Event<'_>, rest: &mut IntoIter<Event<'_>>) {
        match event {
            Event::Start(Tag::Image { dest_url, .. }) => self.image(&dest_url, &description(rest)),
            Event::Start(Tag::Link { dest_url, .. }) => self.start_link(dest_url.to_string()),
            Event::End(TagEnd::Link) => self.end_link(),
            Event::Start(tag) => self.start(&tag),
            Event::End(tag) => self.end(tag),
            Event::Code(code) if self.link.is_none() => self.writer.code(&code),
            Event::Text(text) | Event::Code(text) => self.text(&text),
            Event::SoftBreak => self.text(" "),
            Event::HardBreak => self.line_break(),
            Event::Rule => self.writer.push(Token::Markup("<hr/>\n")),
            // The other events belong to extensions that are not enabled.
            _ => {}
        }
    }

    fn start(&mut self, tag: &Tag<'_>) {
        self.starts.push(Position {
            tokens: self.writer.tokens.len(),
            visible: self.writer.visible,
        });
        self.writer.separate(tag.to_end());
        self.writer.start(tag, matches!(tag, Tag::List(None)), "");

        match tag {
            Tag::Paragraph => self.line_start = self.writer.visible,
            Tag::Heading { .. } => self.is_in_heading = true,
            Tag::List(first) => self.numbers.push(*first),
            Tag::Item => {
                if let Some(Some(number)) = self.numbers.last_mut() {
                    self.writer.text(&format!("{number}. "));
                    *number += 1;
                }
            }
            _ => {}
        }
    }

    fn end(&mut self, tag: TagEnd) {
        let Some(start) = self.starts.pop() else {
            return;
        };
        // HTML can leave a link open.
        if !matches!(
            tag,
            TagEnd::Emphasis | TagEnd::Strong | TagEnd::Strikethrough
        ) {
            self.end_link();
        }

        let is_empty = self.writer.visible == start.visible;
        match tag {
            TagEnd::Heading(_) => {
                self.is_in_heading = false;
                if !is_empty {
                    self.anchor(start.tokens);
                }
            }
            TagEnd::List(_) => drop(self.numbers.pop()),
            _ => {}
        }
        self.writer.end();
        self.writer.separate(tag);

        // Nothing is left of a row of badges. An empty cell keeps the others in their columns.
        if is_empty && tag != TagEnd::TableCell {
            self.writer.tokens.truncate(start.tokens);
        }
    }

    /// Lets links lead to the heading that begins with the token `start`.
    fn anchor(&mut self, start: usize) {
        let mut name = String::new();
        for token in &self.writer.tokens[start..] {
            if let Token::Span(span) = token {
                name.push_str(&span.text.to_lowercase().replace(' ', "-"));
            }
        }
        name.retain(|c| c.is_alphanumeric() || "-_".contains(c));
        self.headings.entry(name).or_insert(start);
        self.writer.push(Token::Anchor(start));
    }

    fn line_break(&mut self) {
        if self.link.is_some() {
            self.text(" ");
        } else if self.writer.visible > self.line_start {
            self.writer.push(Token::Markup("<br>\n"));
            self.line_start = self.writer.visible;
        }
    }

    fn text(&mut self, text: &str) {
        match &mut self.link {
            Some(link) => link.label.push_str(text),
            None => self.writer.text(text),
        }
    }

    /// Links to a picture that is one of the entry's files, and only describes any other.
    fn image(&mut self, address: &str, description: &str) {
        if self.link.is_some() {
            return;
        }
        let is_described = !terminal::is_blank(description);
        let name = if is_described { description } else { address };
        let label = format!("[{}: {name}]", self.picture);

        if let Some(href) = (self.locate)(address) {
            self.write_link(&label, href);
        } else if is_described && !self.is_in_heading {
            self.writer.text(&label);
        }
    }

    fn start_link(&mut self, address: String) {
        self.end_link();
        self.link = Some(OpenLink {
            address,
            label: String::new(),
        });
    }

    fn end_link(&mut self) {
        let Some(OpenLink { address, label }) = self.link.take() else {
            return;
        };
        let words: Vec<&str> = label.split_whitespace().collect();
        let label = words.join(" ");
        if terminal::is_blank(&label) {
            return;
        }

        let host = external_host(&address);
        if host.is_some() || address.starts_with('#') {
            self.write_link(&label, address.clone());
        } else if let Some(href) = (self.locate)(&address) {
            self.write_link(&label, href);
        } else {
            self.writer.text(&label);
        }

        // A label must not hide that its link leaves these pages.
        if address.contains(':') && label != address.trim_start_matches("mailto:") {
            self.writer
                .text(&format!(" ({})", host.unwrap_or(&address)));
        }
    }

    fn write_link(&mut self, label: &str, href: String) {
        self.writer.visible += 1;
        self.writer.push(Token::Span(Span::link(label, href)));
    }

    fn finish(self) -> Rendered {
        let mut rendered = self.writer.finish();
        // A table of contents comes before the headings that it names.
        for token in &mut rendered.tokens {
            if let Token::Span(span) = token
                && let Some(name) = span.href.strip_prefix('#')
            {
                let name = percent_decode_str(name).decode_utf8_lossy().to_lowercase();
                span.href = match self.headings.get(&name) {
                    Some(number) => format!("#heading-{number}"),
                    None => String::new(),
                };
            }
        }
        rendered
    }
}

/// Consumes the picture that has just begun, and returns its description.
fn description(events: &mut IntoIter<Event<'_>>) -> String {
    let mut description = String::new();
    let mut depth = 0_usize;
    for event in events {
        match event {
            Event::Start(Tag::Image { .. }) => depth += 1,
            Event::End(TagEnd::Image) if depth == 0 => break,
            Event::End(TagEnd::Image) => depth -= 1,
            Event::Text(text) | Event::Code(text) => description.push_str(&text),
            _ => {}
        }
    }
    description
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    /// Renders `markdown` for an entry whose files are below `docs/`. Links appear as `{label|href}`.
    fn shown(markdown: &str) -> String {
        let locate = |path: &str| path.starts_with("docs/").then(|| format!("/{path}"));
        let tokens = render(markdown, "Bild", &locate).tokens.into_iter();
        let parts = tokens.map(|token| match token {
            Token::Markup(markup) => markup.trim().to_owned(),
            Token::Anchor(_) => String::new(),
            Token::Span(span) if span.href.is_empty() => span.text.replace('<', "&lt;"),
            Token::Span(span) => format!("{{{}|{}}}", span.text.replace('<', "&lt;"), span.href),
        });
        parts.collect::<String>().replace('\n', "")
    }

    #[test]
    fn badges_leave_nothing_behind() {
        let badges = "---\ntitle: x\n---\n# ![Logo](https://a.example/l.png)\n\n<br>\n\n\
            [![CI](https://a.example/b.svg)](https://a.example) [<img alt=\">\" src=x>](docs/a)";
        assert_eq!(shown(badges), "");
    }

    #[test]
    fn foreign_picture_leaves_its_description() {
        let text = "Export: ![ja](https://a.example/haken.png)![](https://a.example/b.png)";
        assert_eq!(shown(text), "<p>Export: [Bild: ja]</p>");
    }

    #[test]
    fn html_keeps_only_text_and_links() {
        let html = "<div><!-- a > b --><SCRIPT>evil()</SCRIPT>Gr&uuml;n & <a href='docs/a'>gut";
        assert_eq!(shown(html), "<p>Grün & {gut|/docs/a}</p>");
    }

    #[test]
    fn struck_text_stays_struck() {
        assert_eq!(shown("~~a~~ b"), "<p><del>a</del> b</p>");
    }

    #[test]
    fn links_lead_to_files_or_name_their_host() {
        let links = "[`a`] [b](docs/b \"T\") [c](fehlt) [d](javascript:x) [e](//a.example)\n\n\
            [`a`]: https://a.example/a";
        assert_eq!(
            shown(links),
            "<p>{a|https://a.example/a} (a.example) {b|/docs/b} c d (javascript:x) e</p>"
        );
    }

    #[test]
    fn table_of_contents_leads_to_headings() {
        assert_eq!(
            shown("# Für wen?\n1. [a](#f%C3%BCr-wen)\n1. [b](#fehlt)"),
            "<h3>Für wen?</h3><ul class=\"labelled\"><li>1. {a|#heading-0}</li><li>2. b</li></ul>"
        );
    }

    proptest! {
        #[test]
        fn elements_are_always_closed(
            source in "(<a href=docs/ä>|</a>|<div>|<!--|\n- |\n# |\\]\\(docs/a\\)|[ä<>&;*!\"\\[\n ]){0,40}"
        ) {
            let html = shown(&source).replace("<br>", "").replace("<hr/>", "");
            prop_assert_eq!(html.matches('<').count(), 2 * html.matches("</").count());
        }
    }
}
