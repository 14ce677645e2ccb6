//! Terms for looking up a document by its publisher plus slug or title.

use crate::analysis::fold::fold;
use crate::analysis::{Language, words};
use crate::document::Document;

/// Optional prefixes of county names, which are ignored.
const COUNTY_PREFIXES: [&str; 4] = ["kreis", "landkreis", "lk", "stadt"];

/// Returns the index terms for looking up `document` by name. They are hashes of its titles and its
/// reference.
pub(crate) fn document_terms(document: &Document) -> Vec<u64> {
    let publisher = document.reference.split('/').next().unwrap_or_default();
    let titles = document.texts.iter().filter(|text| !text.title.is_empty());
    let titles = titles.flat_map(|text| {
        [
            term('t', &format!("{publisher} {}", text.title)),
            title_term(&text.title),
        ]
    });
    titles.chain([term('r', &document.reference)]).collect()
}

/// Returns the index terms for looking up an entry by the name `text`, as `[reference term, title
/// term]`.
pub(crate) fn query_terms(text: &str) -> [u64; 2] {
    [term('r', text), term('t', text)]
}

/// Returns the index term of the entries whose title has exactly the words of `text`.
pub(crate) fn title_term(text: &str) -> u64 {
    term('x', text)
}

/// Hashes the words in `text`, ignoring their order. A cryptographic hash is used so that
/// publishers cannot craft collisions.
fn term(class: char, text: &str) -> u64 {
    let folded = fold(text, Language::German);
    let mut words: Vec<&str> = folded
        .split(|c: char| !c.is_alphanumeric() && !matches!(c, '#' | '+'))
        .filter(|word| {
            !word.is_empty()
                && !COUNTY_PREFIXES.contains(word)
                && !words::is_stop_word(word, Language::German)
        })
        .collect();
    words.sort_unstable();
    // A title may name its publisher again, but a title that repeats a word is another title.
    words.dedup_by(|one, other| one == other && class != 'x');
    let hash = blake3::hash(format!("{class} {}", words.join(" ")).as_bytes());
    u64::from_be_bytes(std::array::from_fn(|at| hash.as_bytes()[at]))
}
