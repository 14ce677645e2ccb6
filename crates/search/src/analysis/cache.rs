//! Memoizes folding and stemming, which would otherwise take most of the indexing time.

use std::collections::HashMap;

use super::{Language, Word, fold, for_each_raw_word, is_indexable, stem, words};
use crate::limits::WORD_BYTES_MAX;

/// Maximum length of a word that is stored inline as a cache key, in bytes.
const SPELLING_BYTES_MAX: usize = 24;

/// Index of a word in a [`WordList`].
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(crate) struct WordId(u32);

impl WordId {
    pub(crate) fn index(self) -> usize {
        self.0 as usize
    }
}

/// A list of normalised words and their stems. A word appears once for each of its original
/// spellings.
#[derive(Debug, Default)]
pub(crate) struct WordList {
    text: String,
    /// Three offsets into `text` per word: the start of the word as written, the start of its stem,
    /// and the end of the stem.
    offsets: Vec<[u32; 3]>,
}

impl WordList {
    pub(crate) fn ids(&self) -> impl Iterator<Item = WordId> {
        (0..self.offsets.len() as u32).map(WordId)
    }

    pub(crate) fn surface(&self, id: WordId) -> &str {
        let [start, end, _] = self.offsets[id.index()];
        &self.text[start as usize..end as usize]
    }

    pub(crate) fn stem(&self, id: WordId) -> &str {
        let [_, start, end] = self.offsets[id.index()];
        &self.text[start as usize..end as usize]
    }

    fn push(&mut self, word: &Word) -> WordId {
        self.offsets
            .push([&*word.surface, &word.stem, ""].map(|part| {
                let start = self.text.len() as u32;
                self.text.push_str(part);
                start
            }));
        WordId(self.offsets.len() as u32 - 1)
    }
}

#[derive(Clone, Copy, Debug)]
struct CachedWord {
    id: WordId,
    is_stop_word: bool,
}

/// Cache of word analysis results for one language.
#[derive(Debug)]
pub(crate) struct WordCache {
    language: Language,
    /// Cached words, keyed by their zero-padded original spelling. Storing the keys inline avoids a
    /// CPU cache miss per lookup.
    spellings: HashMap<[u8; SPELLING_BYTES_MAX], CachedWord>,
    long_spellings: HashMap<Box<str>, CachedWord>,
    words: WordList,
}

impl WordCache {
    pub(crate) fn new(language: Language) -> Self {
        Self {
            language,
            spellings: HashMap::new(),
            long_spellings: HashMap::new(),
            words: WordList::default(),
        }
    }

    /// Returns the approximate memory usage.
    pub(crate) fn bytes(&self) -> usize {
        self.spellings.capacity() * size_of::<([u8; SPELLING_BYTES_MAX], CachedWord)>()
            + self.long_spellings.len() * (size_of::<(Box<str>, CachedWord)>() + WORD_BYTES_MAX)
            + self.words.text.len()
            + size_of_val(&*self.words.offsets)
    }

    /// Frees the lookup tables and returns the words.
    pub(crate) fn into_words(self) -> WordList {
        self.words
    }

    /// Appends the words of `text` to `ids`. Drops stop words.
    pub(crate) fn analyze(&mut self, text: &str, ids: &mut Vec<WordId>) {
        for_each_raw_word(text, |raw, keeps_stop_word| {
            if let Some(word) = self.lookup(raw)
                && (!word.is_stop_word || keeps_stop_word())
            {
                ids.push(word.id);
            }
        });
    }

    fn lookup(&mut self, raw: &str) -> Option<CachedWord> {
        let mut key = [0; SPELLING_BYTES_MAX];
        let Some(prefix) = key.get_mut(..raw.len()) else {
            return self.lookup_long(raw);
        };
        prefix.copy_from_slice(raw.as_bytes());
        if let Some(cached) = self.spellings.get(&key) {
            return Some(*cached);
        }
        let cached = self.add(raw)?;
        self.spellings.insert(key, cached);
        Some(cached)
    }

    fn lookup_long(&mut self, raw: &str) -> Option<CachedWord> {
        if let Some(cached) = self.long_spellings.get(raw) {
            return Some(*cached);
        }
        let cached = self.add(raw)?;
        self.long_spellings.insert(raw.into(), cached);
        Some(cached)
    }

    /// Analyzes `raw` and appends it to the word list. Returns `None` if the word is empty or too
    /// long to be indexed.
    fn add(&mut self, raw: &str) -> Option<CachedWord> {
        let surface = Some(fold::fold(raw, self.language)).filter(|word| is_indexable(word))?;
        let word = stem::word(surface, self.language);
        Some(CachedWord {
            id: self.words.push(&word),
            is_stop_word: words::is_stop_word(&word.surface, self.language),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn yields_the_same_words_as_uncached_analysis() {
        let text = "Die IT der Bürger-Busse: it, Buerger, BÜRGER:innen, Not, not, 2020-2024 Kraftfahrzeugzulassungsstellen";
        for language in [Language::German, Language::English] {
            let (mut cache, mut ids) = (WordCache::new(language), Vec::new());
            cache.analyze(text, &mut ids);
            let list = cache.into_words();
            let cached = ids.iter().map(|id| (list.surface(*id), list.stem(*id)));
            let words = super::super::words(text, language);
            let expected = words.iter().map(|word| (&*word.surface, &*word.stem));
            assert_eq!(Vec::from_iter(cached), Vec::from_iter(expected));
        }
    }

    #[test]
    fn repeated_words_are_cached_only_once() {
        let (mut cache, mut ids) = (WordCache::new(Language::German), Vec::new());
        cache.analyze(&"Müll Kraftfahrzeugzulassungsstellen ".repeat(2), &mut ids);
        assert_eq!(ids[..2], ids[2..]);
        assert_eq!(cache.into_words().ids().count(), 2);
    }
}
