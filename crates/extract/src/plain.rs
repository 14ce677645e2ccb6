//! Markdown and plain text.

use kreisnetz_entries::encoding::decode;
use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd};

use crate::{Hidden, Obstacle, Text};

pub(crate) fn lines(bytes: &[u8]) -> Result<Text, Obstacle> {
    let body = decode(bytes).map_err(|_| Obstacle::Damaged)?;
    Ok(Text {
        body,
        ..Text::default()
    })
}

pub(crate) fn markdown(bytes: &[u8]) -> Result<Text, Obstacle> {
    let source = lines(bytes)?.body;
    let options = Options::ENABLE_TABLES
        | Options::ENABLE_STRIKETHROUGH
        | Options::ENABLE_HEADING_ATTRIBUTES
        | Options::ENABLE_YAML_STYLE_METADATA_BLOCKS;

    let mut text = Text::default();
    let mut heading_start = 0;
    let mut skipped_depth = 0;
    let mut hiding = Vec::new();
    for event in Parser::new_ext(&source, options) {
        match event {
            Event::Start(Tag::Strikethrough | Tag::MetadataBlock(_) | Tag::Image { .. }) => {
                skipped_depth += 1
            }
            Event::End(TagEnd::Strikethrough | TagEnd::MetadataBlock(_) | TagEnd::Image) => {
                skipped_depth -= 1
            }
            Event::Text(piece) | Event::Code(piece) if skipped_depth == 0 && hiding.is_empty() => {
                text.body += &piece
            }
            Event::Html(html) | Event::InlineHtml(html) => {
                follow_html(&html.to_lowercase(), &mut hiding, &mut text);
                text.body.push(' ');
            }
            Event::Start(Tag::Heading { .. }) => heading_start = text.body.len(),
            Event::End(TagEnd::Heading(level)) => {
                text.end_paragraph(heading_start, Some(level as usize))
            }
            Event::Start(Tag::Emphasis | Tag::Strong | Tag::Link { .. })
            | Event::End(TagEnd::Emphasis | TagEnd::Strong | TagEnd::Link) => {}
            _ => text.body.push('\n'),
        }
    }
    Ok(text)
}

/// Keeps in `hiding` the names of the open elements that hide or strike their text.
fn follow_html(html: &str, hiding: &mut Vec<String>, text: &mut Text) {
    for tag in html
        .split('<')
        .skip(1)
        .filter_map(|rest| rest.split('>').next())
    {
        let name = tag.split_whitespace().next().unwrap_or_default();
        let innermost = hiding.last().map(String::as_str);
        let hides = ["del", "s", "strike"].contains(&name)
            || tag.contains(" hidden")
            || tag.replace(' ', "").contains("display:none");
        if name.starts_with("!--") {
            text.reading.hidden.insert(Hidden::Comments);
        } else if hides || innermost == Some(name) {
            text.reading.hidden.insert(Hidden::Text);
            hiding.push(name.to_owned());
        } else if innermost == name.strip_prefix('/') {
            hiding.pop();
        }
    }
}
