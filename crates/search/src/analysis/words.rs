//! The word lists in `words/`, loaded and folded on first use.

use std::sync::LazyLock;

use rustc_hash::FxHashSet;

use super::fold::fold;
use super::{Language, Word, stem};

static STOP_GERMAN: LazyLock<FxHashSet<String>> =
    LazyLock::new(|| parse_list(include_str!("../../words/stop_de.txt"), Language::German));
static STOP_ENGLISH: LazyLock<FxHashSet<String>> =
    LazyLock::new(|| parse_list(include_str!("../../words/stop_en.txt"), Language::English));
static FILLER: LazyLock<FxHashSet<String>> =
    LazyLock::new(|| parse_list(include_str!("../../words/filler.txt"), Language::German));
static GENERIC_STEMS: LazyLock<FxHashSet<String>> = LazyLock::new(|| {
    let words = parse_list(include_str!("../../words/general.txt"), Language::German);
    let words = stem::words(words.into_iter().collect(), Language::German);
    words.into_iter().map(|word| word.stem).collect()
});

/// Whether a normalized word is a stop word of `language`.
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

/// Returns the normalized words that our own list names as parts of compounds.
pub(crate) fn parts() -> impl Iterator<Item = &'static str> {
    static PARTS: LazyLock<FxHashSet<String>> =
        LazyLock::new(|| parse_list(include_str!("../../words/parts_de.txt"), Language::German));
    PARTS.iter().map(String::as_str)
}

fn parse_list(list: &str, language: Language) -> FxHashSet<String> {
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
        assert!(parts().any(|part| part == "strasse") && parts().any(|part| part == "burger"));
        assert!(
            parts().all(|part| part != "written"),
            "a matching hash is not sufficient"
        );
    }
}
