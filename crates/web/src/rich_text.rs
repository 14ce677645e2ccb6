//! Turns the Markdown of a catalog into paragraphs and lists of plain spans. Nothing of it becomes
//! markup: HTML stays text, a picture becomes its description, and a heading a bold line.

use kreisnetz_api::terminal;
use pulldown_cmark::{Event, Parser, Tag, TagEnd};

use crate::links::external_host;

/// A piece of a line.
#[derive(Clone, Debug, Default)]
pub(crate) struct Span {
    pub(crate) text: String,
    /// Empty unless it is a link.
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

/// Paragraphs that follow each other, or the items of a list.
pub(crate) struct Block {
    pub(crate) is_list: bool,
    pub(crate) lines: Vec<Vec<Span>>,
}

pub(crate) fn blocks(markdown: &str) -> Vec<Block> {
    let (mut blocks, mut line) = (Vec::<Block>::new(), Vec::new());
    let (mut list_depth, mut is_strong, mut href) = (0, false, String::new());
    for event in Parser::new(markdown) {
        let ends_line = matches!(
            event,
            Event::Start(Tag::List(_))
                | Event::End(
                    TagEnd::Paragraph
                        | TagEnd::Heading(_)
                        | TagEnd::Item
                        | TagEnd::CodeBlock
                        | TagEnd::HtmlBlock
                )
        );
        if ends_line && !line.is_empty() {
            let (line, is_list) = (std::mem::take(&mut line), list_depth > 0);
            match blocks.last_mut().filter(|block| block.is_list == is_list) {
                Some(block) => block.lines.push(line),
                None => blocks.push(Block {
                    is_list,
                    lines: vec![line],
                }),
            }
        }
        match event {
            Event::Text(text) | Event::Code(text) | Event::Html(text) | Event::InlineHtml(text) => {
                line.push(Span {
                    is_strong,
                    ..Span::plain(&text)
                });
            }
            Event::SoftBreak | Event::HardBreak => line.push(Span::plain(" ")),
            Event::Start(Tag::List(_)) => list_depth += 1,
            Event::End(TagEnd::List(_)) => list_depth -= 1,
            Event::Start(Tag::Strong | Tag::Heading { .. }) => is_strong = true,
            Event::End(TagEnd::Strong | TagEnd::Heading(_)) => is_strong = false,
            Event::Start(Tag::Link { dest_url, .. }) => href = dest_url.into_string(),
            // The host is the link, so that its text cannot claim another target.
            Event::End(TagEnd::Link) => {
                if let Some(host) = external_host(&href) {
                    line.extend([
                        Span::plain(" ("),
                        Span::link(host, href.clone()),
                        Span::plain(")"),
                    ]);
                }
            }
            _ => {}
        }
    }
    blocks
}
