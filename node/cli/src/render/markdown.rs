//! Lays out a README for a terminal, without its HTML. A picture leaves its description, except in a
//! link or a heading, where most are badges and logos.
//!
//! Prose is wrapped. Code is never broken, so that it can be copied.

use kreisnetz_api::terminal;
use kreisnetz_entries::markdown;
use pulldown_cmark::{Event, Tag, TagEnd};

use crate::fit;

/// Stands for a space at which no line may break. Sanitised text has no such character.
const GLUE: &str = "\u{e000}";
/// Deeper lists and quotations get no further margin, which would take up the whole line.
const DEPTH_MAX: usize = 8;

/// Returns the sanitised lines of the file at `path`. Only Markdown tells prose from code, so no other
/// file is wrapped.
pub(crate) fn lines(path: &str, source: &str, columns: usize) -> Vec<String> {
    if !markdown::is_markdown(path) {
        return without_pictures(&terminal::code(source));
    }

    let mut layout = Layout {
        columns,
        ..Layout::default()
    };
    for event in markdown::read(source).events {
        layout.event(event);
    }
    layout.lines
}

/// Returns the lines of `text`, except for the paragraphs that are pictures in reStructuredText.
fn without_pictures(text: &str) -> Vec<String> {
    let paragraphs = text.trim_end().split("\n\n");
    let is_picture = |paragraph: &str| {
        let first = paragraph.trim_start().lines().next().unwrap_or_default();
        first.starts_with(".. ") && first.contains(" image:: ")
    };
    let kept: Vec<&str> = paragraphs
        .filter(|paragraph| !is_picture(paragraph))
        .collect();
    kept.join("\n\n").lines().map(str::to_owned).collect()
}

#[derive(Default)]
struct Layout {
    columns: usize,
    lines: Vec<String>,
    /// The text that has no lines yet.
    text: String,
    /// What each open list item or quotation puts before the next line.
    margins: Vec<String>,
    /// The number of the next item of each open list, or `None` for bullets.
    numbers: Vec<Option<u64>>,
    /// The address of the open link, and where its label begins in `text`.
    link: Option<(String, usize)>,
    open_pictures: usize,
    /// The description of the open picture.
    description: String,
    is_in_heading: bool,
    is_in_code: bool,
    needs_gap: bool,
}

impl Layout {
    fn event(&mut self, event: Event<'_>) {
        match event {
            Event::Start(Tag::Image { .. }) => self.open_pictures += 1,
            Event::End(TagEnd::Image) => self.end_picture(),
            Event::Text(text) | Event::Code(text) if self.open_pictures > 0 => {
                self.description += &terminal::line(&text);
            }
            _ if self.open_pictures > 0 => {}
            Event::Start(tag) => self.start(tag),
            Event::End(tag) => self.end(tag),
            Event::Text(text) if self.is_in_code => self.text += &terminal::code(&text),
            Event::Text(text) => self.text += &terminal::line(&text),
            Event::Code(code) => {
                self.text += &format!("`{}`", terminal::line(&code).replace(' ', GLUE));
            }
            Event::HardBreak if self.is_in_code => self.text.push('\n'),
            Event::SoftBreak => self.text.push(' '),
            Event::HardBreak => self.end_line(),
            _ => {}
        }
    }

    fn start(&mut self, tag: Tag<'_>) {
        match tag {
            Tag::Link { dest_url, .. } => {
                self.end_link();
                self.link = Some((terminal::line(&dest_url), self.text.len()));
            }
            Tag::Strikethrough => self.text += "~~",
            Tag::Emphasis | Tag::Strong => {}
            Tag::TableCell if !self.text.is_empty() => self.text += " | ",
            // A row may take several lines.
            Tag::TableHead | Tag::TableRow => self.margins.push("- ".to_owned()),
            Tag::CodeBlock(_) => {
                self.end_line();
                self.is_in_code = true;
            }
            Tag::Heading { .. } => {
                self.end_line();
                self.is_in_heading = true;
            }
            Tag::BlockQuote(_) => {
                self.end_line();
                self.margins.push("| ".to_owned());
            }
            Tag::List(first) => {
                self.end_line();
                self.numbers.push(first);
            }
            Tag::Item => {
                let mut marker = "- ".to_owned();
                if let Some(Some(number)) = self.numbers.last_mut() {
                    marker = format!("{number}. ");
                    *number += 1;
                }
                self.margins.push(marker);
            }
            _ => self.end_line(),
        }
    }

    fn end(&mut self, tag: TagEnd) {
        match tag {
            TagEnd::Link => self.end_link(),
            TagEnd::Strikethrough => self.text += "~~",
            TagEnd::Emphasis | TagEnd::Strong | TagEnd::TableCell => {}
            TagEnd::Heading(level) => {
                self.is_in_heading = false;
                self.end_link();
                if !self.text.trim().is_empty() {
                    self.text = format!("{} {}", "#".repeat(level as usize), self.text);
                }
                self.end_block();
            }
            TagEnd::CodeBlock => {
                self.link = None;
                for line in std::mem::take(&mut self.text).trim_matches('\n').lines() {
                    self.push(&format!("    {line}"));
                }
                self.is_in_code = false;
                self.needs_gap = true;
            }
            TagEnd::Item | TagEnd::BlockQuote(_) | TagEnd::TableHead | TagEnd::TableRow => {
                self.end_line();
                self.margins.pop();
            }
            TagEnd::List(_) => {
                self.numbers.pop();
                self.needs_gap |= self.numbers.is_empty();
            }
            _ => self.end_block(),
        }
    }

    fn end_picture(&mut self) {
        self.open_pictures -= 1;
        if self.open_pictures > 0 {
            return;
        }
        let description = std::mem::take(&mut self.description);
        if self.link.is_none() && !self.is_in_heading && !terminal::is_blank(&description) {
            self.text += &format!("[{description}]");
        }
    }

    /// Adds the address to the label of a link. A badge has no label, and so leaves nothing.
    fn end_link(&mut self) {
        let Some((address, start)) = self.link.take() else {
            return;
        };
        let label = self.text[start..].trim().trim_matches('`');
        let address = match address.strip_prefix("mailto:") {
            Some(mail) => mail.split('?').next().unwrap_or(mail),
            None => &address,
        };
        if !label.is_empty() && label != address && !address.starts_with('#') {
            self.text += &format!(" ({address})");
        }
    }

    fn end_block(&mut self) {
        self.end_line();
        self.needs_gap = true;
    }

    fn end_line(&mut self) {
        self.end_link();
        let text = std::mem::take(&mut self.text);
        let words: Vec<&str> = text.split_whitespace().collect();
        if words.is_empty() {
            return;
        }

        let width = self.columns.saturating_sub(self.margin().len());
        for line in textwrap::wrap(&words.join(" "), fit::options(width)) {
            self.push(&line.replace(GLUE, " "));
        }
    }

    fn margin(&self) -> String {
        let innermost = self.margins.len().saturating_sub(DEPTH_MAX);
        self.margins[innermost..].concat()
    }

    fn push(&mut self, line: &str) {
        if std::mem::take(&mut self.needs_gap) && !self.lines.is_empty() {
            self.lines.push(String::new());
        }
        let line = self.margin() + line;
        self.lines.push(line.trim_end().to_owned());

        // Only the first line of an item has its bullet or number.
        for margin in self.margins.iter_mut().rev().take(DEPTH_MAX) {
            if !margin.starts_with('|') {
                *margin = " ".repeat(margin.len());
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::lines;

    #[test]
    fn badges_and_tags_leave_nothing() {
        let source = "<p>\n<img\n src=\"a.png\">\n</p>\n\n<h1>Kasse</h1>\n\n[![CI](a)](b)\n\n1 < 2";
        assert_eq!(lines("README.md", source, 80), ["# Kasse", "", "1 < 2"]);

        let source = "Kasse\n\n.. image:: a.svg\n   :target: b\n\nText";
        assert_eq!(lines("README.rst", source, 80), ["Kasse", "", "Text"]);
    }

    #[test]
    fn picture_leaves_its_description() {
        let source =
            "# Kasse ![Logo](l.png)\n\nExport: ![ja](https://a.example/haken.png)![](b.png)";
        assert_eq!(
            lines("README.md", source, 80),
            ["# Kasse", "", "Export: [ja]"]
        );
    }

    #[test]
    fn code_keeps_its_tabs() {
        let source = "```make\nall:\n\tcc main.c\n```";
        assert_eq!(
            lines("README.md", source, 80),
            ["    all:", "    \tcc main.c"]
        );
        assert_eq!(lines("README", "all:\n\tcc", 80), ["all:", "\tcc"]);
    }

    #[test]
    fn cells_of_an_html_table_stay_apart() {
        let source = "<table><tr><th>Ort</th><th>Tag</th></tr>\n<tr>\n<td>Bad Bevensen</td>\n\
            <td>Montag</td></tr><tr><td><img src=a></td><td><img src=b></td></tr></table>";
        assert_eq!(
            lines("README.md", source, 80),
            ["Ort | Tag", "Bad Bevensen | Montag"]
        );
    }

    #[test]
    fn prose_is_wrapped_and_code_is_not() {
        let source =
            "1. Rufen Sie `make all install` auf\n\n```sh\nrsync --archive --delete a b\n```";
        assert_eq!(
            lines("README.md", source, 16),
            [
                "1. Rufen Sie",
                "   `make all install`",
                "   auf",
                "",
                "    rsync --archive --delete a b"
            ]
        );
        assert_eq!(
            lines(
                "README.md",
                "<pre><code>\ncd /srv\nmake all\n</code></pre>",
                5
            ),
            ["    cd /srv", "    make all"]
        );
        assert_eq!(
            lines("README.rst", "make all install", 5),
            ["make all install"]
        );
    }
}
