//! PDF (ISO 32000-1). No page is rendered, so text under a black box is read like any other.

mod characters;
mod lines;
mod page;
mod revisions;

use lopdf::{Dictionary, Document, Object};

use crate::{Hidden, Obstacle, Text};

/// Maximum unpacked size of the instructions for one page.
const PAGE_BYTES_MAX: usize = 4 << 20;
/// Once this much has been read, each further page only gets enough for text. Otherwise many
/// detailed maps would use up the time for the whole file.
const DOCUMENT_BYTES_MAX: usize = 24 << 20;
const TEXT_PAGE_BYTES_MAX: usize = 128 << 10;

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

    let author = document
        .trailer
        .get_deref(b"Info", &document)
        .and_then(Object::as_dict)
        .and_then(|info| info.get_deref(b"Author", &document))
        .and_then(lopdf::decode_text_string);
    if let Ok(name) = author {
        text.add_author(&name);
    }

    let skips_layers = text.reading.hidden.contains(&Hidden::Text);
    let mut spent = 0;
    for (number, id) in pages {
        let budget = if spent < DOCUMENT_BYTES_MAX {
            PAGE_BYTES_MAX
        } else {
            TEXT_PAGE_BYTES_MAX
        };
        let (page, bytes) = lines::of_page(&document, id, skips_layers, budget);
        spent += bytes;
        if number == 1 {
            text.title = page.title();
        }
        if !page.is_complete() {
            text.reading.obstacle = Some(Obstacle::Parts);
        }
        text.body += page.text();
        text.body.push('\n');
    }

    if let Ok(outline) = document.get_toc() {
        text.headings
            .extend(outline.toc.into_iter().map(|item| (item.level, item.title)));
    }

    if revisions::has_replaced_pages(bytes, document) {
        text.reading.hidden.insert(Hidden::Revisions);
    }
    Ok(text)
}

/// Recognises comments (section 12.5.6), embedded files (7.11.4), scripts (12.6.4.16) and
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
    if is_comment(document, dictionary) {
        Some(Hidden::Comments)
    } else if is_filled_field(document, dictionary) {
        Some(Hidden::Fields)
    } else if dictionary.has(b"EF") {
        Some(Hidden::Attachments)
    } else if dictionary.has(b"JS") {
        Some(Hidden::Macros)
    } else if layers_off.is_ok_and(|layers| !layers.is_empty()) || name(b"BaseState") == b"OFF" {
        Some(Hidden::Text)
    } else {
        None
    }
}

/// Whether `dictionary` is an annotation, other than a link or a form field. Any of them can carry a
/// text, and a drawn shape is the usual way to cover a name.
fn is_comment(document: &Document, dictionary: &Dictionary) -> bool {
    let name = |key| {
        dictionary
            .get_deref(key, document)
            .and_then(Object::as_name)
            .ok()
    };
    // An annotation need not state its type, but it must have a position.
    let is_annotation = dictionary.has(b"Rect") || name(b"Type") == Some(b"Annot");
    is_annotation && !matches!(name(b"Subtype"), None | Some(b"Link" | b"Widget"))
}

/// Whether `field` is a field of a form, and has a value (section 12.7.3).
fn is_filled_field(document: &Document, field: &Dictionary) -> bool {
    // A field may inherit its type and its name.
    if !field.has(b"FT") && !field.has(b"T") && !field.has(b"Parent") {
        return false;
    }
    let get = |key: &[u8]| field.get_deref(key, document).ok();
    // In an empty form too, a list or a group of buttons may have a selection.
    let is_preset = get(b"V") == get(b"DV");
    match get(b"V") {
        _ if is_preset && field.has(b"Opt") => false,
        Some(Object::Name(state)) => !is_preset && !state.is_empty() && state != b"Off",
        Some(text @ Object::String(..)) => {
            !lopdf::decode_text_string(text).is_ok_and(|text| text.trim().is_empty())
        }
        Some(Object::Array(selected)) => !selected.is_empty(),
        Some(Object::Stream(_)) => true,
        _ => false,
    }
}
