//! Related words, from OpenThesaurus and from our own mapping of everyday words to administrative
//! terms.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

use memchr::{memchr, memchr_iter, memrchr};

use crate::analysis::fold::fold;
use crate::analysis::{Language, Word, stem};

/// Attribution and licence of the bundled thesaurus.
pub const THESAURUS_NOTICE: &str = concat!(
    include_str!("../thesaurus/README.md"),
    "\n",
    include_str!("../thesaurus/LICENSE")
);

/// The thesaurus, with one group of related words per line. Each word is normalized and enclosed in
/// semicolons.
static GROUPS: &str = include_str!("../thesaurus/groups.txt");

/// Offsets of all words in [`GROUPS`], bucketed by their first three bytes. About 0.4 MB.
static WORD_OFFSETS: LazyLock<Vec<Vec<u32>>> = LazyLock::new(|| {
    let mut buckets = vec![Vec::new(); BUCKETS];
    for start in memchr_iter(b';', GROUPS.as_bytes()).map(|semicolon| semicolon + 1) {
        if !GROUPS[start..].starts_with('\n') {
            buckets[bucket(&GROUPS[start..])].push(start as u32);
        }
    }
    buckets
});
const BUCKETS: usize = 2_039;

/// Suffix replacements that turn an inflected word into its dictionary form.
const INFLECTIONS: [(&str, &str); 11] = [
    ("", ""),
    ("n", ""),
    ("e", ""),
    ("s", ""),
    ("en", ""),
    ("er", ""),
    ("es", ""),
    ("ern", ""),
    ("t", "en"),
    ("le", ""),
    ("chen", ""),
];

/// Maps the stem of an everyday word to administrative terms.
static OFFICIAL: LazyLock<BTreeMap<String, Vec<&str>>> = LazyLock::new(|| {
    let mut official: BTreeMap<String, Vec<&str>> = BTreeMap::new();
    let lines = include_str!("../words/related.txt").lines();
    for (everyday, term) in lines.filter_map(|line| line.split_once(" > ")) {
        let folded = everyday
            .split(", ")
            .map(|word| fold(word, Language::German));
        for word in stem::words(folded.collect(), Language::German) {
            let known = official.entry(word.stem).or_default();
            for term in term.split(", ") {
                if !known.contains(&term) {
                    known.push(term);
                }
            }
        }
    }
    official
});

/// Returns the administrative terms for a word, best match first.
pub(crate) fn official_words(word: &Word) -> &'static [&'static str] {
    // Snowball gives *Firmen* and *Firma* different stems.
    let found = OFFICIAL
        .get(&word.stem)
        .or_else(|| OFFICIAL.get(&format!("{}a", word.stem)));
    found.map_or(&[], Vec::as_slice)
}

/// Returns the stems of the known everyday words that start with `prefix`.
pub(crate) fn everyday_with_prefix(prefix: &str) -> impl Iterator<Item = &'static str> {
    let from = OFFICIAL.range(prefix.to_owned()..);
    from.map(|(stem, _)| stem.as_str())
        .take_while(move |stem| stem.starts_with(prefix))
}

/// Whether `text` is the stem of a colloquial word that has an official equivalent. Stems under
/// four letters never match.
pub(crate) fn is_everyday(text: &str) -> bool {
    text.len() >= 4 && OFFICIAL.contains_key(text)
}

/// Returns the thesaurus words related to `word`, closest first.
pub(crate) fn similar_words(word: &Word) -> Vec<&'static str> {
    let listed = INFLECTIONS.iter().filter_map(|(ending, listed)| {
        let base = word.surface.strip_suffix(ending)?;
        let needle = format!("{base}{listed};");
        let groups: Vec<_> = offsets_with_prefix(&needle).map(line_at).collect();
        (!groups.is_empty()).then_some(groups)
    });
    let mut groups: Vec<_> = listed.take(1).flatten().collect();
    groups.sort_by_key(|group| group.len());
    let mut seen = BTreeSet::from([""]);
    let words = groups.into_iter().flat_map(|group| group.split(';'));
    words.filter(|word| seen.insert(word)).collect()
}

/// Returns the thesaurus words of at least four letters that occur in `text`.
pub(crate) fn words_in(text: &str) -> BTreeSet<&'static str> {
    let mut words = BTreeSet::new();
    for prefix in (0..text.len()).filter_map(|at| text.get(at..at + 4)) {
        let found = offsets_with_prefix(prefix).filter_map(|at| GROUPS[at..].split(';').next());
        words.extend(found.filter(|word| text.contains(word)));
    }
    words
}

/// Returns the offsets of the words that start with `text`. `text` must have at least three bytes.
fn offsets_with_prefix(text: &str) -> impl Iterator<Item = usize> {
    let positions = WORD_OFFSETS[bucket(text)].iter().map(|at| *at as usize);
    positions.filter(move |at| GROUPS[*at..].starts_with(text))
}

fn bucket(text: &str) -> usize {
    text.bytes()
        .take(3)
        .fold(0, |sum, byte| sum << 8 | usize::from(byte))
        % BUCKETS
}

fn line_at(at: usize) -> &'static str {
    let (before, after) = GROUPS.as_bytes().split_at(at);
    let start = memrchr(b'\n', before).map_or(0, |newline| newline + 1);
    &GROUPS[start..at + memchr(b'\n', after).unwrap_or(after.len())]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn thesaurus_uses_the_same_normalisation_as_the_index() {
        for (typed, similar) in [("Fördermitteln", "Unterstützung"), ("Bußgeld", "Geldbuße")] {
            let word = stem::word(fold(typed, Language::German), Language::German);
            assert!(similar_words(&word).contains(&fold(similar, Language::German).as_str()));
        }
    }
}
