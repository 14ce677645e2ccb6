//! Converts entries into search index documents.

mod labels;

use std::path::Path;

use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::language::LangMap;
use kreisnetz_search::{Document, LocalText};

use crate::derived::{KnownPublisher, languages};

/// Builds the document for a valid entry. It depends only on the entry and its publisher's identity.
pub(crate) fn document(publisher: &KnownPublisher, entry: &Entry, fingerprint: u64) -> Document {
    Document {
        publisher: *publisher.identity.publisher().as_bytes(),
        slug: entry.slug().to_string(),
        reference: format!("{}/{}", publisher.stable_slug(), entry.slug()),
        fingerprint,
        labels: labels::build(publisher, entry),
        texts: texts(publisher, entry),
        content: file_content(entry),
    }
}

/// Returns the words of the entry's documents and the names of its files, one on each line.
pub fn file_content(entry: &Entry) -> String {
    let files = entry
        .files()
        .filter(|file| !matches!(file.role(), Some("logo" | "screenshot" | "licence")));
    let names = files.filter_map(|file| Path::new(file.path()?).file_stem()?.to_str());
    let lines: Vec<&str> = entry.words().split(' ').chain(names).collect();
    lines.join("\n").replace('_', " ")
}

fn texts(publisher: &KnownPublisher, entry: &Entry) -> Vec<LocalText> {
    let fixed_title = adoption_title(publisher, entry);
    let languages = languages(entry);
    let primary = languages.get("de").or(languages.first()).copied();

    let local_text = |language: &str| {
        let title = match &fixed_title {
            Some(title) => title.clone(),
            None => text_in(entry.title(), language),
        };
        LocalText {
            lang: language.to_owned(),
            title,
            summary: text_in(entry.summary(), language),
            description: description_text(entry, language),
            other: other_text(entry, language, primary == Some(language)),
        }
    };
    languages.into_iter().map(local_text).collect()
}

fn text_in(map: Option<LangMap<'_>>, language: &str) -> String {
    let text = map.and_then(|map| map.get(language));
    text.unwrap_or_default().to_owned()
}

/// Builds an adoption's title from the slug of the adopted entry, not from that entry's text. This
/// way, the adoption's document need not change when the adopted entry is erased.
fn adoption_title(publisher: &KnownPublisher, entry: &Entry) -> Option<String> {
    let adoption = entry.adoption()?;
    if let Some(product) = entry.product() {
        return Some(product.name.to_owned());
    }
    let slug = adoption.about()?.slug().as_str().replace('-', " ");
    Some(format!("{slug} in {}", publisher.claim().name()))
}

/// Returns the text for [`LocalText::other`].
fn other_text(entry: &Entry, language: &str, is_primary: bool) -> String {
    // Index language-neutral text only once, under the primary language.
    let mut lines = if is_primary {
        neutral_terms(entry)
    } else {
        Vec::new()
    };
    if let Some(asset) = entry.asset() {
        let features = asset
            .features()
            .into_iter()
            .filter_map(|feature| feature.get(language));
        lines.extend(features.map(str::to_owned));
    }
    lines.join("\n")
}

fn description_text(entry: &Entry, language: &str) -> String {
    let texts = entry.description().into_iter().chain(entry.body_texts());
    texts
        .filter_map(|text| text.get(language))
        .collect::<Vec<_>>()
        .join("\n")
}

fn neutral_terms(entry: &Entry) -> Vec<String> {
    let adoption = entry.adoption();
    let product = entry.product();
    // The slug of a product use only repeats the name.
    let slug =
        (adoption.is_none() || product.is_none()).then(|| entry.slug().as_str().replace('-', " "));
    let names = [
        product.and_then(|product| product.vendor),
        adoption.and_then(|adoption| adoption.provider()),
        entry.programme().and_then(|programme| programme.funder()),
    ];
    let terms = names.into_iter().flatten().chain(entry.keywords());
    slug.into_iter().chain(terms.map(str::to_owned)).collect()
}
