//! Word-by-word translation, so that German queries find entries that have only an English text.
//!
//! The German words are indexed but never displayed. Inflections, compounds and synonyms of a query
//! therefore apply to them at no cost to the query. The language tag is ignored, because
//! `publiccode.yml` files often state the wrong one.

use std::sync::LazyLock;

use rustc_hash::FxHashMap;

use crate::analysis::fold::fold;
use crate::analysis::{self, Language};
use crate::document::LocalText;

/// Minimum length of a word prefix in the glossary, in bytes.
const PREFIX_BYTES_MIN: usize = 4;

/// A dictionary that maps normalized English words to German words.
#[derive(Default)]
struct Glossary {
    words: FxHashMap<String, Vec<&'static str>>,
    prefixes: FxHashMap<String, Vec<&'static str>>,
}

static GLOSSARY: LazyLock<Glossary> = LazyLock::new(|| {
    let mut glossary = Glossary::default();
    let lines = include_str!("../words/foreign.txt").lines();
    for (german, english) in lines.filter_map(|line| line.split_once(" < ")) {
        for word in english.split_whitespace() {
            let (map, word) = match word.strip_suffix('*') {
                Some(prefix) => (&mut glossary.prefixes, prefix),
                None => (&mut glossary.words, word),
            };
            let key = fold(&word.replace('_', ""), Language::English);
            map.entry(key).or_default().push(german);
        }
    }
    glossary
});

/// Returns German words for `texts`, unless one of them has a German summary or description.
pub(crate) fn translate(texts: &[LocalText]) -> Option<LocalText> {
    let is_german = |text: &LocalText| {
        text.lang.starts_with("de")
            && [&text.summary, &text.description]
                .iter()
                .any(|passage| analysis::language_of(passage) == Some(Language::German))
    };
    if texts.iter().any(is_german) {
        return None;
    }

    let translate = |class: fn(&LocalText) -> &String| {
        let mut german = Vec::new();
        for text in texts {
            GLOSSARY.translate(class(text), &mut german);
        }
        german.sort_unstable();
        german.dedup();
        german.join("\n")
    };

    Some(LocalText {
        lang: "de".to_owned(),
        title: String::new(),
        summary: translate(|text| &text.summary),
        description: translate(|text| &text.description),
        // A translated name is a guess, so it counts only as a keyword.
        other: [translate(|text| &text.title), translate(|text| &text.other)].join("\n"),
    })
}

impl Glossary {
    /// Appends the German translations of the words in `text` to `german`.
    fn translate(&self, text: &str, german: &mut Vec<&'static str>) {
        let mut words = analysis::surfaces(text, Language::English);
        // Short words are mostly articles and prepositions, as in *speech to text*.
        words.retain(|word| word.len() > 2 || self.words.contains_key(word));
        for word in &words {
            german.extend(self.get(word, 0));
        }
        let mut pair = String::new();
        for [first, second] in words.array_windows() {
            pair.clone_from(first);
            pair.push_str(second);
            german.extend(self.get(&pair, first.len()));
        }
    }

    /// Returns the translations of `word`.
    ///
    /// If the word is unknown, falls back to its longest known prefix. That prefix must be longer
    /// than `skip` bytes.
    fn get(&self, word: &str, skip: usize) -> &[&'static str] {
        let singular = || self.words.get(word.strip_suffix('s')?);
        let prefix = || {
            (PREFIX_BYTES_MIN.max(skip + 1)..=word.len())
                .rev()
                .find_map(|end| self.prefixes.get(word.get(..end)?))
        };
        let found = self.words.get(word).or_else(singular).or_else(prefix);
        found.map_or(&[], Vec::as_slice)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_glossary_prefix_has_the_minimum_length() {
        let mut short = GLOSSARY.prefixes.keys();
        assert_eq!(short.find(|prefix| prefix.len() < PREFIX_BYTES_MIN), None);
    }
}
