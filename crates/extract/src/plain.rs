//! Markdown and plain text.

use kreisnetz_entries::encoding::{decode, decode_lossy};
use kreisnetz_entries::markdown;
use pulldown_cmark::{Event, Tag, TagEnd};

use crate::{Hidden, Obstacle, Text};

pub(crate) fn lines(bytes: &[u8]) -> Result<Text, Obstacle> {
    let body = decode(bytes).map_err(|_| Obstacle::Encoding)?;
    Ok(Text {
        body,
        ..Text::default()
    })
}

pub(crate) fn markdown(bytes: &[u8]) -> Result<Text, Obstacle> {
    let source = decode_lossy(bytes);
    let document = markdown::read(&source);

    let mut text = Text {
        title: document.title.map(str::to_owned),
        ..Text::default()
    };
    if document.has_comments {
        text.reading.hidden.insert(Hidden::Comments);
    }
    if document.has_hidden_text {
        text.reading.hidden.insert(Hidden::Text);
    }
    // Comments can be found in any encoding, but the words would be wrong.
    if let Err(obstacle) = lines(bytes) {
        text.title = None;
        text.reading.obstacle = Some(obstacle);
        return Ok(text);
    }

    let mut heading_start = 0;
    let mut skipped_depth = 0;
    for event in document.events {
        match event {
            Event::Start(Tag::Strikethrough | Tag::Image { .. }) => skipped_depth += 1,
            Event::End(TagEnd::Strikethrough | TagEnd::Image) => skipped_depth -= 1,
            Event::Text(piece) | Event::Code(piece) if skipped_depth == 0 => text.body += &piece,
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
