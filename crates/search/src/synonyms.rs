//! User-editable synonym lists.
//!
//! Each line is a comma-separated group of synonyms. `#` starts a comment, and a `=` prefix
//! excludes a word's compounds.

use std::collections::BTreeMap;

use crate::analysis::{self, Form};

/// Maximum size of a synonym file in bytes.
pub const SYNONYMS_BYTES_MAX: usize = 256 * 1024;
/// Maximum number of words in a synonym group. Each one adds to the cost of a search.
const GROUP_WORDS_MAX: usize = 12;
/// Marks a synonym that must not be matched inside compounds.
const NO_COMPOUNDS_PREFIX: char = '=';
const BUILT_IN: &str = include_str!("synonyms.txt");

#[derive(Clone, Debug, Default)]
pub struct Synonyms {
    /// Maps a word's German stem to its synonyms.
    groups: BTreeMap<String, Vec<Synonym>>,
}

#[derive(Clone, Debug)]
pub(crate) struct Synonym {
    pub(crate) form: Form,
    /// Whether this synonym matches only as a whole word, not as part of a compound.
    pub(crate) excludes_compounds: bool,
}

/// An invalid line in a synonym file.
#[derive(Clone, Debug, Eq, PartialEq, thiserror::Error)]
#[error("line {line}: {reason}")]
pub struct SynonymsError {
    /// 1-based line number.
    pub line: usize,
    pub reason: &'static str,
}

impl Synonyms {
    pub fn built_in() -> Self {
        Self::parse(BUILT_IN).0
    }

    /// Parses a synonym file, skipping invalid lines and returning an error for each.
    ///
    /// A valid line has 2 to 12 single words. A file larger than [`SYNONYMS_BYTES_MAX`] is ignored
    /// entirely.
    pub fn parse(text: &str) -> (Self, Vec<SynonymsError>) {
        if text.len() > SYNONYMS_BYTES_MAX {
            let error = SynonymsError {
                line: 1,
                reason: "the file is too large",
            };
            return (Self::default(), vec![error]);
        }

        let mut synonyms = Self::default();
        let mut errors = Vec::new();
        // Strip the byte order mark added by Windows editors.
        for (number, line) in text.trim_start_matches('\u{feff}').lines().enumerate() {
            let line = line.split('#').next().unwrap_or_default().trim();
            if line.is_empty() {
                continue;
            }
            match parse_group(line) {
                Ok(words) => synonyms.add(&words),
                Err(reason) => errors.push(SynonymsError {
                    line: number + 1,
                    reason,
                }),
            }
        }
        (synonyms, errors)
    }

    fn add(&mut self, words: &[Synonym]) {
        for Synonym { form, .. } in words {
            let others = words
                .iter()
                .filter(|other| other.form.german.stem != form.german.stem)
                .cloned();
            self.groups
                .entry(form.german.stem.clone())
                .or_default()
                .extend(others);
        }
    }

    /// Merges `other` into this list.
    pub fn merge(mut self, other: Self) -> Self {
        for (stem, words) in other.groups {
            self.groups.entry(stem).or_default().extend(words);
        }
        self
    }

    pub(crate) fn get(&self, stem: &str) -> &[Synonym] {
        self.groups.get(stem).map(Vec::as_slice).unwrap_or_default()
    }
}

fn parse_group(line: &str) -> Result<Vec<Synonym>, &'static str> {
    let words: Vec<&str> = line.split(',').map(str::trim).collect();
    if !(2..=GROUP_WORDS_MAX).contains(&words.len()) {
        return Err("a group must have 2 to 12 comma-separated words");
    }
    let synonyms = words
        .into_iter()
        .map(parse_synonym)
        .collect::<Option<Vec<_>>>();
    synonyms.ok_or("each synonym must be a single word other than a stop word")
}

fn parse_synonym(word: &str) -> Option<Synonym> {
    let mut parts = analysis::tokenize_query(word)
        .into_iter()
        .flat_map(|typed| typed.parts);
    let form = parts.next()?;
    if parts.next().is_some() {
        return None;
    }
    Some(Synonym {
        form,
        excludes_compounds: word.starts_with(NO_COMPOUNDS_PREFIX),
    })
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn reports_and_skips_invalid_lines() {
        let (built_in, wrong) = Synonyms::parse(BUILT_IN);
        assert!(built_in.groups.len() > 30 && wrong.is_empty(), "{wrong:?}");
        let (own, wrong) = Synonyms::parse(
            "\u{feff}Müll, Abfall # was man wegwirft\n\nBus\nMüll, blaue Tonne\nM\u{fffd}ll, Rest\nIT, EDV",
        );
        assert_eq!(
            wrong.iter().map(|wrong| wrong.line).collect::<Vec<_>>(),
            [3, 4, 5]
        );
        assert_eq!(
            own.groups.keys().collect::<Vec<_>>(),
            ["abfall", "edv", "it", "mull"]
        );
    }

    #[test]
    fn inflected_word_finds_synonyms() {
        let synonyms = Synonyms::parse("Müll, Abfall").0;
        let typed = analysis::tokenize_query("Abfälle");
        let found = synonyms.get(&typed[0].parts[0].german.stem);
        assert_eq!(found.len(), 1);
        assert_eq!(found[0].form.original, "Müll");
    }
}
