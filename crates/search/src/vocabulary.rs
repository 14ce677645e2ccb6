//! Vocabulary lookups for compound splitting and spelling correction.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use tantivy::Term;

use crate::analysis::compound::{BEGINNING_LETTERS, Lexicon};
use crate::analysis::hashes::{Hashes, beginning, hash};
use crate::analysis::{Language, Word, stem, typos, words};
use crate::limits::{CORRECTIONS_MAX, TYPING_ERROR_LETTERS_MIN};
use crate::segment_words::{SegmentWords, UNLISTED_PART_LETTERS_MIN};
use crate::snapshot::Snapshot;

impl Snapshot {
    /// Returns the indexed German words that share the longest prefix with `word`. The prefix must
    /// have at least [`BEGINNING_LETTERS`] letters.
    pub(crate) fn beginning_alike(&self, word: &Word) -> tantivy::Result<Vec<Word>> {
        let typed = word.surface.as_str();
        let mut alike = BTreeSet::new();
        for words in self.words()?.values() {
            for other in words.beginning_with(
                &typed[..typed.floor_char_boundary(BEGINNING_LETTERS)],
                Language::German,
            ) {
                let shared = other
                    .bytes()
                    .zip(typed.bytes())
                    .take_while(|(a, b)| a == b)
                    .count();
                if shared >= BEGINNING_LETTERS {
                    alike.insert((Reverse(shared), other.len(), other));
                }
            }
        }
        let best = alike
            .into_iter()
            .take(CORRECTIONS_MAX)
            .map(|(.., other)| other.to_owned());
        Ok(distinct_stems(best.collect(), Language::German))
    }

    /// Returns the shortest indexed German words that extend `stem` by three or more bytes.
    pub(crate) fn beginning_with(&self, stem: &str) -> tantivy::Result<Vec<Word>> {
        let mut found = BTreeSet::new();
        for words in self.words()?.values() {
            let longer = words
                .beginning_with(stem, Language::German)
                .filter(|word| word.len() > stem.len() + 2);
            found.extend(longer.map(|word| (word.len(), word)));
        }
        let shortest = found
            .into_iter()
            .take(CORRECTIONS_MAX)
            .map(|(_, word)| word.to_owned());
        Ok(distinct_stems(shortest.collect(), Language::German))
    }

    /// Returns spelling corrections from the index and, for German, from the list of compound
    /// parts.
    pub(crate) fn corrections_of(
        &self,
        word: &Word,
        language: Language,
    ) -> tantivy::Result<Vec<Word>> {
        let typed = word.surface.as_str();
        if typed.chars().count() < TYPING_ERROR_LETTERS_MIN - 1
            || typed.bytes().any(|byte| byte.is_ascii_digit())
        {
            return Ok(Vec::new());
        }
        let mut close = BTreeSet::new();
        for words in self.words()?.values() {
            close.extend(
                words
                    .beginning_with(&typed[..typed.ceil_char_boundary(1)], language)
                    .filter(|line| is_close(line, typed))
                    .map(str::to_owned),
            );
        }
        close.retain(|word| self.is_live_word(word, language));
        if language == Language::German {
            close.extend(
                words::parts()
                    .filter(|part| is_close(part, typed))
                    .map(str::to_owned),
            );
        }
        Ok(distinct_stems(
            close.into_iter().take(CORRECTIONS_MAX).collect(),
            language,
        ))
    }

    /// Whether any segment has `hash` in the set selected by `among`. Read errors are ignored here,
    /// since the search itself reports them.
    fn may_have(&self, hash: u64, among: impl Fn(&SegmentWords) -> &Hashes) -> bool {
        self.words()
            .is_ok_and(|words| words.values().any(|words| among(words).contains(&hash)))
    }

    /// Whether a live document contains `word`. Read errors are ignored here, since the search
    /// itself reports them.
    fn is_live_word(&self, word: &str, language: Language) -> bool {
        self.is_alive(&Term::from_field_text(
            self.fields.vocabulary(language),
            word,
        ))
        .unwrap_or(false)
    }
}

impl Lexicon for Snapshot {
    fn knows(&self, part: &str) -> bool {
        let hash = hash(part);
        let is_long = part.len() >= UNLISTED_PART_LETTERS_MIN;
        words::is_part(part, hash)
            || (is_long
                && self.may_have(hash, |words| &words.parts)
                && self.is_live_word(part, Language::German))
    }

    fn may_know_beginning(&self, text: &str) -> bool {
        beginning(text).is_some_and(|hash| {
            words::is_beginning_of_part(hash) || self.may_have(hash, |words| &words.beginnings)
        })
    }

    fn may_know_ending(&self, text: &str) -> bool {
        self.endings().is_ok_and(|endings| endings.may_be_of(text))
    }
}

fn distinct_stems(surfaces: Vec<String>, language: Language) -> Vec<Word> {
    let mut seen = BTreeSet::new();
    let mut words = stem::words(surfaces, language);
    words.retain(|word| seen.insert(word.stem.clone()));
    words
}

/// Whether two words sound alike or are one edit apart. Long words are also compared without their
/// inflection.
fn is_close(word: &str, typed: &str) -> bool {
    if word.as_bytes().first() != typed.as_bytes().first() || word.len().abs_diff(typed.len()) > 4 {
        return false;
    }
    if word != typed && typos::sound_alike(word, typed) {
        return true;
    }
    if typed.len() < TYPING_ERROR_LETTERS_MIN {
        return false;
    }
    let (word_base, typed_base) = (
        stem::without_inflection(word),
        stem::without_inflection(typed),
    );
    let has_long_bases = word_base.len().min(typed_base.len()) >= TYPING_ERROR_LETTERS_MIN;
    typos::is_one_error_apart(word, typed)
        || (has_long_bases && typos::is_one_error_apart(word_base, typed_base))
}
