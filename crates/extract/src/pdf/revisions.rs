//! Incremental updates (ISO 32000-1, section 7.5.6).
//!
//! An editor may save a change by appending it. The file up to each earlier end marker is then a
//! complete PDF, with the pages as they were.

use std::collections::BTreeSet;

use lopdf::{Dictionary, Document, Object, ObjectId};

const END_MARKER: &[u8] = b"%%EOF";
/// Maximum number of earlier revisions that are loaded, each of which costs as much as the file.
const COMPARED_MAX: usize = 8;

/// Whether an earlier revision in `bytes` draws something on a page that the `current` one does not.
///
/// A signature, a filled-in field and the index for viewing on the web are updates too, but they
/// leave the pages as they are.
pub(super) fn has_replaced_pages(bytes: &[u8], current: Document) -> bool {
    let windows = bytes.windows(END_MARKER.len()).enumerate();
    let mut ends: Vec<usize> = windows
        .filter(|(_, window)| *window == END_MARKER)
        .map(|(offset, _)| offset + END_MARKER.len())
        .collect();
    ends.pop();
    if ends.is_empty() {
        return false;
    }

    let drawn_now = drawn(&current);
    // Two documents at once may exceed the memory limit.
    drop(current);

    // Among many revisions, this takes the first and others at even distances.
    let step = ends.len().div_ceil(COMPARED_MAX);
    ends.into_iter().step_by(step).any(|end| {
        Document::load_mem(&bytes[..end])
            .is_ok_and(|earlier| !drawn(&earlier).is_subset(&drawn_now))
    })
}

/// Returns the digests of the instructions of all pages, of the pictures and forms that they use, and of
/// the texts of their comments and fields.
fn drawn(document: &Document) -> BTreeSet<[u8; 32]> {
    let mut pending = Vec::new();
    let mut digests = BTreeSet::new();
    for page in document.page_iter() {
        for annotation in document.get_page_annotations(page).unwrap_or_default() {
            let texts = [&b"Contents"[..], b"V"]
                .into_iter()
                .filter_map(|key| annotation.get_deref(key, document).ok()?.as_str().ok());
            let texts = texts.filter(|text| text.iter().any(u8::is_ascii_alphanumeric));
            digests.extend(texts.map(|text| *blake3::hash(text).as_bytes()));
        }
        pending.extend(document.get_page_contents(page));
        let (own, inherited) = document.get_page_resources(page).unwrap_or_default();
        let inherited = inherited
            .into_iter()
            .filter_map(|id| document.get_dictionary(id).ok());
        for resources in own.into_iter().chain(inherited) {
            pending.extend(external_objects(document, resources));
        }
    }

    let mut seen = BTreeSet::new();
    while let Some(id) = pending.pop() {
        if seen.insert(id)
            && let Ok(stream) = document.get_object(id).and_then(Object::as_stream)
        {
            digests.insert(*blake3::hash(&stream.content).as_bytes());
            let resources = stream.dict.get_deref(b"Resources", document);
            if let Ok(resources) = resources.and_then(Object::as_dict) {
                pending.extend(external_objects(document, resources));
            }
        }
    }
    digests
}

fn external_objects(document: &Document, resources: &Dictionary) -> Vec<ObjectId> {
    let Ok(named) = resources
        .get_deref(b"XObject", document)
        .and_then(Object::as_dict)
    else {
        return Vec::new();
    };
    named
        .iter()
        .filter_map(|(_, object)| object.as_reference().ok())
        .collect()
}
