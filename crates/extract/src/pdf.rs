//! PDF (ISO 32000-1). No page is rendered, so text under a black box is read like any other.

mod lines;

use lopdf::{Dictionary, Document, Object};

use crate::{Hidden, Obstacle, Text};

pub(crate) fn parse(bytes: &[u8]) -> Result<Text, Obstacle> {
    let document = match Document::load_mem(bytes) {
        Ok(document) if !document.is_encrypted() => document,
        Ok(_) | Err(lopdf::Error::Decryption(_) | lopdf::Error::InvalidPassword) => {
            return Err(Obstacle::Password);
        }
        Err(_) => return Err(Obstacle::Damaged),
    };
    let pages = document.get_pages();
    if pages.is_empty() {
        return Err(Obstacle::Damaged);
    }

    let mut text = Text::default();
    text.reading.pages = Some(pages.len() as u64);
    let mut pending: Vec<&Object> = document.objects.values().collect();
    while let Some(object) = pending.pop() {
        match object {
            Object::Array(items) => pending.extend(items),
            Object::Dictionary(dictionary) => {
                text.reading.hidden.extend(hidden(&document, dictionary));
                pending.extend(dictionary.iter().map(|(_, value)| value));
            }
            _ => {}
        }
    }

    let skips_layers = text.reading.hidden.contains(&Hidden::Text);
    let mut is_complete = true;
    for page in pages.into_values() {
        // One detailed map does not cost the text of the other pages.
        match lines::of_page(&document, page, skips_layers) {
            Ok(lines) => text.body += &lines,
            Err(_) => is_complete = false,
        }
    }
    if !is_complete {
        if text.body.trim().is_empty() {
            return Err(Obstacle::Limit);
        }
        text.reading.obstacle = Some(Obstacle::Pages);
    }

    if let Ok(outline) = document.get_toc() {
        text.headings
            .extend(outline.toc.into_iter().map(|item| (item.level, item.title)));
    }
    Ok(text)
}

/// Recognises markup annotations (section 12.5.6.2), embedded files (7.11.4), scripts (12.6.4.16) and
/// layers that are switched off (8.11.4.3).
fn hidden(document: &Document, dictionary: &Dictionary) -> Option<Hidden> {
    let name = |key| {
        dictionary
            .get(key)
            .and_then(Object::as_name)
            .unwrap_or_default()
    };
    let layers_off = dictionary
        .get_deref(b"OFF", document)
        .and_then(Object::as_array);
    match name(b"Subtype") {
        b"Text" | b"FreeText" | b"Highlight" | b"Underline" | b"StrikeOut" | b"Caret"
        | b"Popup" | b"Redact" => Some(Hidden::Comments),
        _ if dictionary.has(b"EF") => Some(Hidden::Attachments),
        _ if dictionary.has(b"JS") => Some(Hidden::Macros),
        _ if layers_off.is_ok_and(|layers| !layers.is_empty()) || name(b"BaseState") == b"OFF" => {
            Some(Hidden::Text)
        }
        _ => None,
    }
}
