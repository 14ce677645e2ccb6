//! The closed vocabularies of the entry format, with German and English labels.
//!
//! Values are stable English identifiers; labels are for display. Authors must use a listed value.
//! Readers display unknown values verbatim.

mod enums;
mod synonyms;
mod tables;

pub use enums::*;
pub use tables::*;

use crate::text::slugify;
use synonyms::SYNONYMS;

/// Longer input is not taken for a misspelling.
const TYPED_CHARS_MAX: usize = 100;

#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct Term {
    /// The identifier used in drafts, encoded entries and JSON.
    pub value: &'static str,
    /// German label.
    pub de: &'static str,
    /// English label.
    pub en: &'static str,
}

impl Term {
    /// Iterates over the term's value, German label and English label.
    pub fn words(&self) -> impl Iterator<Item = &'static str> + use<> {
        [self.value, self.de, self.en].into_iter()
    }

    /// Returns the German label if `language` is `de`, and the English one otherwise.
    pub fn label(&self, language: &str) -> &'static str {
        if language == "de" { self.de } else { self.en }
    }
}

/// A fixed list of the values that a field allows.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct Vocabulary {
    /// Name of the vocabulary in the format specification.
    pub name: &'static str,
    /// The terms, in their defined order.
    pub terms: &'static [Term],
}

impl Vocabulary {
    /// Looks up a term by its exact value.
    pub fn term(&self, value: &str) -> Option<&'static Term> {
        self.terms.iter().find(|term| term.value == value)
    }

    /// Iterates over the values.
    pub fn values(&self) -> impl Iterator<Item = &'static str> + use<> {
        self.terms.iter().map(|term| term.value)
    }

    /// Looks up a term by its value, label or synonym.
    ///
    /// Ignores case and treats `ae` as `ä`. An unambiguous part of a label is accepted too.
    pub fn by_label(&self, label: &str) -> Option<&'static Term> {
        let wanted = slugify(label);
        let is_wanted = |word: &str| slugify(word) == wanted;
        let by_synonym = || {
            let (_, value, _) = SYNONYMS.iter().find(|(name, _, words)| {
                *name == self.name && words.iter().copied().any(is_wanted)
            })?;
            self.term(value)
        };
        let by_part = || {
            let mut found = self
                .terms
                .iter()
                .filter(|term| term.de.split(',').chain(term.en.split(',')).any(is_wanted));
            let first = found.next()?;
            found.next().is_none().then_some(first)
        };

        self.term(label)
            .or_else(|| self.terms.iter().find(|term| term.words().any(is_wanted)))
            .or_else(by_synonym)
            .or_else(by_part)
    }

    /// Returns the value or label most similar to `text`, if it is close enough to suggest.
    pub fn nearest(&self, text: &str) -> Option<&'static str> {
        nearest(text, self.terms.iter().flat_map(Term::words))
    }
}

/// Returns the word that `text` is most likely a misspelling of, whatever their case.
pub fn nearest<W: AsRef<str>>(text: &str, words: impl Iterator<Item = W>) -> Option<W> {
    let text = text.to_lowercase();
    let (_, word) = words
        .filter_map(|word| Some((typos(&text, &word.as_ref().to_lowercase())?, word)))
        .min_by_key(|(typos, _)| *typos)?;
    Some(word)
}

/// Returns the number of typing errors that turn `word` into `text`, or `None` if they are too many
/// to suggest `word`: more than one in three characters of the longer of the two.
pub fn typos(text: &str, word: &str) -> Option<usize> {
    let (typed, meant) = (text.chars().count(), word.chars().count());
    let allowed = typed.max(meant) / 3;
    // Edit distance has quadratic cost, so two lower bounds come first.
    if typed > TYPED_CHARS_MAX
        || typed.abs_diff(meant) > allowed
        || count_absent(word, text).max(count_absent(text, word)) > allowed
    {
        return None;
    }
    let edits = strsim::osa_distance(text, word);
    (edits <= allowed).then_some(edits)
}

/// Counts the characters of `word` that `other` certainly lacks. Each of them takes an edit.
fn count_absent(word: &str, other: &str) -> usize {
    let bit = |c: char| 1_u128 << (u32::from(c) % u128::BITS);
    let present = other.chars().fold(0, |bits, c| bits | bit(c));
    word.chars().filter(|c| present & bit(*c) == 0).count()
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn vocabularies_are_well_formed() {
        let names: BTreeSet<_> = ALL.iter().map(|vocabulary| vocabulary.name).collect();
        assert_eq!(names.len(), ALL.len());
        for vocabulary in ALL {
            let values: BTreeSet<_> = vocabulary.values().collect();
            assert_eq!(values.len(), vocabulary.terms.len(), "{}", vocabulary.name);
            assert!(
                vocabulary
                    .terms
                    .iter()
                    .all(|term| !term.de.is_empty() && !term.en.is_empty()),
                "{}",
                vocabulary.name
            );
        }
    }

    #[test]
    fn bounds_never_hide_a_typing_error() {
        let mut words = vec![String::new()];
        for index in 0..341 {
            // `ä` and `d` share a bit.
            let longer = ['a', 'd', 'ä', '-'].map(|c| format!("{}{c}", words[index]));
            words.extend(longer);
        }
        for text in words.iter().step_by(23) {
            for word in &words {
                let allowed = text.chars().count().max(word.chars().count()) / 3;
                let edits = strsim::osa_distance(text, word);
                let expected = (edits <= allowed).then_some(edits);
                assert_eq!(typos(text, word), expected, "{text} {word}");
            }
        }
    }

    #[test]
    fn terms_can_be_found_by_their_label() {
        assert_eq!(
            STATE.by_label("Betrieb").map(|term| term.value),
            Some("operation")
        );
        assert_eq!(
            OPERATING_MODEL
                .by_label("eigenbetrieb")
                .map(|term| term.value),
            Some("self-hosted")
        );
        assert_eq!(
            LEVEL.by_label("Kreis").map(|term| term.value),
            Some("county")
        );
    }

    #[test]
    fn labels_and_synonyms_are_unambiguous() {
        for vocabulary in ALL {
            for term in vocabulary.terms {
                for word in term.words() {
                    assert_eq!(vocabulary.by_label(&word.to_uppercase()), Some(term));
                }
            }
        }
        for (name, value, words) in SYNONYMS {
            let vocabulary = ALL.iter().find(|known| known.name == *name).unwrap();
            for word in *words {
                assert_eq!(vocabulary.by_label(word).unwrap().value, *value);
            }
        }
    }

    #[test]
    fn suggests_only_close_matches() {
        assert_eq!(STATE.nearest("opration"), Some("operation"));
        assert_eq!(STATE.nearest("xyz"), None);
        assert_eq!(
            nearest("titel", ["title", "topics"].into_iter()),
            Some("title")
        );
    }

    #[test]
    fn one_character_in_three_may_be_mistyped() {
        assert_eq!(typos("ab", "ac"), None);
        assert_eq!(typos("bsu", "bus"), Some(1));
        assert_eq!(typos("raum", "raeume"), Some(2));
        assert_eq!(typos("räume", "bäum"), None);
        assert_eq!(typos(&"a".repeat(101), &"a".repeat(100)), None);
    }
}
