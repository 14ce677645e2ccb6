//! Memoizes folding and stemming, which would otherwise take most of the indexing time.

use std::collections::HashMap;

use super::{Language, fold, for_each_raw_word, is_indexable, stem, words};

/// Number of words above which the cache is emptied. Limits its size to about 8 MB.
const WORDS_MAX: usize = 50_000;
/// Maximum length of a spelling that is cached, in bytes.
const SPELLING_BYTES_MAX: usize = 24;

/// Handle to a word in a [`WordCache`]. Valid until the next [`WordCache::trim`].
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub(crate) struct WordId {
    /// Offset of the word in [`WordCache::text`]. The word's stem is stored directly after it.
    start: u32,
    surface_len: u8,
    stem_len: u8,
    is_stop_word: bool,
}

/// The analyzed words of one language.
#[derive(Debug)]
pub(crate) struct WordCache {
    language: Language,
    /// Maps each spelling, zero-padded, to its word ID.
    spellings: HashMap<[u8; SPELLING_BYTES_MAX], WordId>,
    /// Maps each normalized word to its ID.
    surfaces: HashMap<Box<str>, WordId>,
    text: String,
}

impl WordCache {
    pub(crate) fn new(language: Language) -> Self {
        Self {
            language,
            spellings: HashMap::new(),
            surfaces: HashMap::new(),
            text: String::new(),
        }
    }

    /// Empties the cache if it is full. Invalidates all IDs.
    pub(crate) fn trim(&mut self) {
        if self.spellings.len().max(self.surfaces.len()) > WORDS_MAX {
            *self = Self::new(self.language);
        }
    }

    /// Appends the words of `text` to `ids`. Drops stop words.
    pub(crate) fn analyze(&mut self, text: &str, ids: &mut Vec<WordId>) {
        for_each_raw_word(text, |raw, keeps_stop_word| {
            ids.extend((self.lookup(raw)).filter(|id| !id.is_stop_word || keeps_stop_word()));
        });
    }

    pub(crate) fn surface(&self, id: WordId) -> &str {
        &self.text[id.start as usize..][..id.surface_len.into()]
    }

    pub(crate) fn stem(&self, id: WordId) -> &str {
        &self.text[id.start as usize + usize::from(id.surface_len)..][..id.stem_len.into()]
    }

    fn lookup(&mut self, raw: &str) -> Option<WordId> {
        let mut key = [0; SPELLING_BYTES_MAX];
        let Some(prefix) = key.get_mut(..raw.len()) else {
            return self.intern(raw);
        };
        prefix.copy_from_slice(raw.as_bytes());
        if let Some(id) = self.spellings.get(&key) {
            return Some(*id);
        }
        let id = self.intern(raw)?;
        self.spellings.insert(key, id);
        Some(id)
    }

    /// Adds a word to the cache and returns its ID. Returns `None` for an empty or overlong word.
    fn intern(&mut self, raw: &str) -> Option<WordId> {
        let surface = Some(fold::fold(raw, self.language)).filter(|word| is_indexable(word))?;
        if let Some(id) = self.surfaces.get(surface.as_str()) {
            return Some(*id);
        }
        let word = stem::word(surface, self.language);
        let id = WordId {
            start: self.text.len().try_into().ok()?,
            surface_len: word.surface.len().try_into().ok()?,
            stem_len: word.stem.len().try_into().ok()?,
            is_stop_word: words::is_stop_word(&word.surface, self.language),
        };
        self.text.extend([&*word.surface, &*word.stem]);
        self.surfaces.insert(word.surface.into(), id);
        Some(id)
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
            let cached = ids.iter().map(|id| (cache.surface(*id), cache.stem(*id)));
            let words = super::super::words(text, language);
            let expected = words.iter().map(|word| (&*word.surface, &*word.stem));
            assert_eq!(Vec::from_iter(cached), Vec::from_iter(expected));
        }
    }

    #[test]
    fn spellings_of_a_word_share_an_id() {
        let (mut cache, mut ids) = (WordCache::new(Language::German), Vec::new());
        cache.analyze("Müll muell MULL Bus", &mut ids);
        assert_eq!(ids[..3], [ids[0]; 3]);
        assert_ne!(ids[3], ids[0]);
    }
}
