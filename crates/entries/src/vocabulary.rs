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

/// Returns the word with the smallest edit distance to `text`, if it is close enough to suggest.
pub fn nearest<'a>(text: &str, words: impl Iterator<Item = &'a str>) -> Option<&'a str> {
    // Edit distance has quadratic cost, and long input is unlikely to be a typo.
    if text.len() > 100 {
        return None;
    }
    let wanted = text.to_lowercase();
    let distance = |word: &str| strsim::osa_distance(&wanted, &word.to_lowercase());
    let (edits, word) = words
        .map(|word| (distance(word), word))
        .min_by_key(|(edits, _)| *edits)?;
    let length = wanted.chars().count().max(word.chars().count());
    (edits * 3 <= length).then_some(word)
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
}
