//! Vocabulary lookups for compound splitting and spelling correction.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use crate::analysis::compound::{Lexicon, PREFIX_LETTERS};
use crate::analysis::hashes::{WordHashes, hash, prefix_hash};
use crate::analysis::{Language, Word, stem, typos, words};
use crate::limits::{CORRECTIONS_MAX, TYPO_LETTERS_MIN};
use crate::segment_words::{SegmentWords, UNLISTED_PART_LETTERS_MIN};
use crate::snapshot::Snapshot;
use crate::text_index::TextField;

impl Snapshot {
    /// Returns the indexed German words that share the longest prefix with `word`.
    pub(crate) fn words_sharing_prefix(&self, word: &Word) -> tantivy::Result<Vec<Word>> {
        let typed = word.surface.as_str();
        let mut candidates = BTreeSet::new();
        for words in self.words()?.values() {
            for other in words.with_prefix(
                &typed[..typed.floor_char_boundary(PREFIX_LETTERS)],
                Language::German,
            ) {
                let shared = other
                    .bytes()
                    .zip(typed.bytes())
                    .take_while(|(a, b)| a == b)
                    .count();
                if shared >= PREFIX_LETTERS {
                    candidates.insert((Reverse(shared), other.len(), other));
                }
            }
        }
        let best = candidates
            .into_iter()
            .take(CORRECTIONS_MAX)
            .map(|(.., other)| other.to_owned());
        Ok(distinct_stems(best.collect(), Language::German))
    }

    /// Returns the shortest indexed German words that extend `stem` by at least three bytes.
    pub(crate) fn words_with_prefix(&self, stem: &str) -> tantivy::Result<Vec<Word>> {
        let mut found = BTreeSet::new();
        for words in self.words()?.values() {
            let longer = words
                .with_prefix(stem, Language::German)
                .filter(|word| word.len() > stem.len() + 2);
            found.extend(longer.map(|word| (word.len(), word)));
        }
        let shortest = found
            .into_iter()
            .take(CORRECTIONS_MAX)
            .map(|(_, word)| word.to_owned());
        Ok(distinct_stems(shortest.collect(), Language::German))
    }

    pub(crate) fn corrections_of(
        &self,
        word: &Word,
        language: Language,
    ) -> tantivy::Result<Vec<Word>> {
        let typed = word.surface.as_str();
        if typed.chars().count() < TYPO_LETTERS_MIN - 1
            || typed.bytes().any(|byte| byte.is_ascii_digit())
        {
            return Ok(Vec::new());
        }
        let mut close = BTreeSet::new();
        for words in self.words()?.values() {
            close.extend(
                words
                    .with_prefix(&typed[..typed.ceil_char_boundary(1)], language)
                    .filter(|line| is_likely_typo(line, typed))
                    .map(str::to_owned),
            );
        }
        close.retain(|word| self.is_live_word(word, language));
        if language == Language::German {
            close.extend(
                words::parts()
                    .filter(|part| is_likely_typo(part, typed))
                    .map(str::to_owned),
            );
        }
        if close.is_empty() && language == Language::German {
            close.extend(self.corrected_first_part(typed)?);
        }
        Ok(distinct_stems(
            close.into_iter().take(CORRECTIONS_MAX).collect(),
            language,
        ))
    }

    /// Corrects a typo in the first part of a compound word. Returns a prefix of an indexed word
    /// that is one edit away from `typed`.
    fn corrected_first_part(&self, typed: &str) -> tantivy::Result<Option<String>> {
        let is_long = typed.len() >= 2 * PREFIX_LETTERS;
        let Some(prefix) = typed.get(..PREFIX_LETTERS).filter(|_| is_long) else {
            return Ok(None);
        };
        let segments = self.words()?.values();
        let starts = segments
            .flat_map(|words| words.with_prefix(prefix, Language::German))
            .flat_map(|line| (typed.len() - 1..=typed.len() + 1).filter_map(|end| line.get(..end)))
            // A start that differs only in its last letter is cut at the wrong position.
            .filter(|start| start.chars().last() == typed.chars().last());
        let close = starts.filter(|start| typos::is_one_edit_apart(start, typed));
        Ok(close.min().map(str::to_owned))
    }

    /// Whether any segment contains `hash` in the word set returned by `select`. Read errors are
    /// ignored, because the search itself reports them.
    fn any_segment_has(&self, hash: u64, select: impl Fn(&SegmentWords) -> &WordHashes) -> bool {
        self.words()
            .is_ok_and(|words| words.values().any(|words| select(words).contains(&hash)))
    }

    /// Whether a live document contains `word`. Read errors are ignored, because the search itself
    /// reports them.
    fn is_live_word(&self, word: &str, language: Language) -> bool {
        (self.doc_freq(TextField::Vocabulary(language), word, 1)).is_ok_and(|count| count > 0)
    }
}

impl Lexicon for Snapshot {
    fn contains(&self, part: &str) -> bool {
        let hash = hash(part);
        let is_long = part.len() >= UNLISTED_PART_LETTERS_MIN;
        words::is_part(part, hash)
            || (is_long
                && self.any_segment_has(hash, |words| &words.parts)
                && self.is_live_word(part, Language::German))
    }

    fn may_contain_prefix(&self, text: &str) -> bool {
        prefix_hash(text).is_some_and(|hash| {
            words::is_part_prefix(hash) || self.any_segment_has(hash, |words| &words.prefixes)
        })
    }

    fn may_contain_ending(&self, text: &str) -> bool {
        self.endings()
            .is_ok_and(|endings| endings.may_contain(text))
    }
}

fn distinct_stems(surfaces: Vec<String>, language: Language) -> Vec<Word> {
    let mut seen = BTreeSet::new();
    let mut words = stem::words(surfaces, language);
    words.retain(|word| seen.insert(word.stem.clone()));
    words
}

/// Whether two words sound alike or are one edit apart.
fn is_likely_typo(word: &str, typed: &str) -> bool {
    if word.as_bytes().first() != typed.as_bytes().first() || word.len().abs_diff(typed.len()) > 4 {
        return false;
    }
    if word != typed && typos::sound_alike(word, typed) {
        return true;
    }
    if typed.len() < TYPO_LETTERS_MIN {
        return false;
    }
    let (word_base, typed_base) = (stem::strip_inflection(word), stem::strip_inflection(typed));
    let has_long_bases = word_base.len().min(typed_base.len()) >= TYPO_LETTERS_MIN;
    typos::is_one_edit_apart(word, typed)
        || (has_long_bases && typos::is_one_edit_apart(word_base, typed_base))
}
