//! The word lists in `words/`, loaded and folded on first use.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use super::ending_filter::EndingFilter;
use super::fold::fold;
use super::hashes::{WordHashes, hash, prefix_hash};
use super::{Language, Word, stem};

static STOP_GERMAN: LazyLock<BTreeSet<String>> =
    LazyLock::new(|| parse_list(include_str!("../../words/stop_de.txt"), Language::German));
static STOP_ENGLISH: LazyLock<BTreeSet<String>> =
    LazyLock::new(|| parse_list(include_str!("../../words/stop_en.txt"), Language::English));
static FILLER: LazyLock<BTreeSet<String>> =
    LazyLock::new(|| parse_list(include_str!("../../words/filler.txt"), Language::German));
static GENERIC_STEMS: LazyLock<BTreeSet<String>> = LazyLock::new(|| {
    let words = parse_list(include_str!("../../words/general.txt"), Language::German);
    let words = stem::words(words.into_iter().collect(), Language::German);
    words.into_iter().map(|word| word.stem).collect()
});
static PARTS: LazyLock<BTreeSet<String>> =
    LazyLock::new(|| parse_list(include_str!("../../words/parts_de.txt"), Language::German));
static PART_HASHES: LazyLock<WordHashes> =
    LazyLock::new(|| PARTS.iter().map(|part| hash(part)).collect());
static PART_PREFIX_HASHES: LazyLock<WordHashes> =
    LazyLock::new(|| PARTS.iter().filter_map(|part| prefix_hash(part)).collect());

static PART_ENDINGS: LazyLock<EndingFilter> =
    LazyLock::new(|| PARTS.iter().map(String::as_str).collect());

pub(crate) fn is_stop_word(word: &str, language: Language) -> bool {
    match language {
        Language::German => STOP_GERMAN.contains(word),
        Language::English => STOP_ENGLISH.contains(word),
    }
}

/// Whether `typed` is a filler word in a query, such as *sucht* ("looks for"). Case matters: the
/// noun *Sucht* ("addiction") is not a filler.
pub(crate) fn is_filler(typed: &str) -> bool {
    typed == "wissen" || (typed != "Sucht" && FILLER.contains(&fold(typed, Language::German)))
}

/// Whether `word` is so generic that it applies to most entries.
pub(crate) fn is_generic(word: &Word) -> bool {
    GENERIC_STEMS.contains(&word.stem) && !word.surface.starts_with("helfer")
}

/// Whether a word is neither generic, a filler nor a stop word.
pub(crate) fn is_specific(word: &Word) -> bool {
    !is_generic(word) && !FILLER.contains(&word.surface) && !STOP_GERMAN.contains(&word.surface)
}

/// Whether a normalized word is a known part of German compounds. `hash` must be its hash.
pub(crate) fn is_part(word: &str, hash: u64) -> bool {
    PART_HASHES.contains(&hash) && PARTS.contains(word)
}

/// Whether a normalized word is a known part of German compounds.
pub(crate) fn is_listed(word: &str) -> bool {
    PARTS.contains(word)
}

/// Whether `prefix` is the hash of a prefix of any known compound part.
pub(crate) fn is_part_prefix(prefix: u64) -> bool {
    PART_PREFIX_HASHES.contains(&prefix)
}

/// Returns a filter over the last three letters of the known compound parts. It quickly rules out
/// other words.
pub(crate) fn part_endings() -> &'static EndingFilter {
    &PART_ENDINGS
}

/// Returns the words that are known to occur in compounds, normalized and sorted.
pub(crate) fn parts() -> impl Iterator<Item = &'static str> {
    PARTS.iter().map(String::as_str)
}

fn parse_list(list: &str, language: Language) -> BTreeSet<String> {
    let lines = list.lines().filter(|line| !line.starts_with('#'));
    lines
        .flat_map(str::split_whitespace)
        .map(|word| fold(word, language))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn word_lists_are_normalised_and_exclude_comments() {
        assert!(is_stop_word("fur", Language::German) && is_stop_word("the", Language::English));
        assert!(PARTS.contains("strasse") && PARTS.contains("burger"));
        assert!(
            !PARTS.contains("written") && !is_part("written", hash("strasse")),
            "a matching hash is not sufficient"
        );
    }
}
