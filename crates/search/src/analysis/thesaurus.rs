//! Related words, from OpenThesaurus and from our own mapping of everyday words to administrative
//! terms.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

use memchr::{memchr, memmem, memrchr};

use crate::analysis::fold::fold;
use crate::analysis::{Language, Word, stem};

/// Attribution and licence of the bundled thesaurus.
pub const THESAURUS_NOTICE: &str = concat!(
    include_str!("../../thesaurus/README.md"),
    "\n",
    include_str!("../../thesaurus/LICENSE")
);

/// The thesaurus, with one group of related words per line. Each word is normalized and enclosed in
/// semicolons.
static GROUPS: &str = include_str!("../../thesaurus/groups.txt");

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

/// What our own list says about a word.
#[derive(Debug, Default)]
pub(crate) struct Equivalents {
    /// The terms that an office writes instead of this everyday word. They count as its synonyms.
    pub(crate) closest: Vec<&'static str>,
    /// The other terms for the word, and the everyday words for which it is the closest term.
    pub(crate) loose: Vec<&'static str>,
    /// Whether the list explains the word, and does not only use it as a term.
    pub(crate) is_explained: bool,
}

/// Our own list, by stem.
static EQUIVALENTS: LazyLock<BTreeMap<String, Equivalents>> = LazyLock::new(|| {
    let mut all = BTreeMap::<_, Equivalents>::new();
    let stem = |word| stem::word(fold(word, Language::German), Language::German).stem;
    let lines = include_str!("../../words/related.txt")
        .lines()
        .filter_map(|line| line.split_once(" > "));
    let official: BTreeSet<_> = lines
        .clone()
        .flat_map(|(_, terms)| terms.split(", "))
        .map(stem)
        .collect();

    for (everyday, terms) in lines {
        let terms: Vec<_> = terms.split(", ").collect();
        for word in everyday.split(", ") {
            let known = all.entry(stem(word)).or_default();
            // A term has a meaning of its own, and a compound means more than one of its parts.
            let is_loose = official.contains(&stem(word))
                || fold(word, Language::German).contains(&stem(terms[0]));
            if is_loose {
                known.loose.extend(&terms);
            } else {
                known.closest.push(terms[0]);
                known.loose.extend(&terms[1..]);
            }
            known.is_explained = true;
        }
        all.entry(stem(terms[0]))
            .or_default()
            .loose
            .extend(everyday.split(", "));
    }
    all
});

pub(crate) fn equivalents(word: &Word) -> Option<&'static Equivalents> {
    // Snowball gives *Firmen* and *Firma* different stems.
    EQUIVALENTS
        .get(&word.stem)
        .or_else(|| EQUIVALENTS.get(&format!("{}a", word.stem)))
}

/// Returns all words of the thesaurus, normalized and with repetitions.
pub(crate) fn all_words() -> impl Iterator<Item = &'static str> {
    GROUPS.split(';')
}

/// Returns the thesaurus words related to `word`, closest first.
pub(crate) fn similar_words(word: &Word) -> Vec<&'static str> {
    let listed = INFLECTIONS.iter().filter_map(|(ending, listed)| {
        let base = word.surface.strip_suffix(ending)?;
        let needle = format!(";{base}{listed};");
        let groups: Vec<_> = memmem::find_iter(GROUPS.as_bytes(), &needle)
            .map(line_at)
            .collect();
        (!groups.is_empty()).then_some(groups)
    });

    let mut groups: Vec<_> = listed.take(1).flatten().collect();
    groups.sort_by_key(|group| group.len());

    let mut seen = BTreeSet::from([""]);
    let words = groups.into_iter().flat_map(|group| group.split(';'));
    words.filter(|word| seen.insert(word)).collect()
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
