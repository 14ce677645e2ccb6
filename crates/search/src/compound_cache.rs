//! Caches the compounds of words that were searched recently, because people repeat a search with
//! other filters or on the next page.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use tantivy::DocId;

use crate::limits::COMPOUND_BYTES_REMEMBERED;
use crate::schema::ClassMask;

/// Bytes of a word beside its letters, about.
const BESIDE_LETTERS: usize = 64;

/// The compounds of one word.
#[derive(Debug, Default, Eq, PartialEq)]
pub(crate) struct Compounds {
    /// The compounds as they are written, folded, the shortest first; no form of the word itself.
    pub(crate) words: Vec<String>,
    /// Live documents that have one of them.
    pub(crate) live_documents: u64,
    /// The documents that have one, deleted ones too, numbered across all segments.
    pub(crate) documents: Vec<DocId>,
    /// For each of these, the classes of text in which it has one.
    pub(crate) classes: Vec<ClassMask>,
}

impl Compounds {
    pub(crate) fn is_empty(&self) -> bool {
        self.words.is_empty()
    }

    /// Returns whether a folded word is one of them.
    pub(crate) fn contains(&self, surface: &str) -> bool {
        self.words
            .binary_search_by(|word| (word.len(), word.as_str()).cmp(&(surface.len(), surface)))
            .is_ok()
    }
}

/// What is remembered of one state of the index, the oldest forgotten first; by the word as it was
/// written.
#[derive(Debug, Default)]
pub(crate) struct CompoundCache {
    by_word: BTreeMap<String, Arc<Compounds>>,
    order: VecDeque<String>,
    bytes: usize,
}

impl CompoundCache {
    /// Returns the compounds of a word, if they are remembered.
    pub(crate) fn get(&self, word: &str) -> Option<Arc<Compounds>> {
        self.by_word.get(word).cloned()
    }

    /// Remembers the compounds of a word.
    pub(crate) fn keep(&mut self, word: &str, compounds: &Arc<Compounds>) {
        if self
            .by_word
            .insert(word.to_owned(), Arc::clone(compounds))
            .is_some()
        {
            return;
        }
        self.order.push_back(word.to_owned());
        self.bytes += bytes(word, compounds);
        while self.bytes > COMPOUND_BYTES_REMEMBERED {
            let Some(oldest) = self.order.pop_front() else {
                break;
            };
            self.bytes -= self
                .by_word
                .remove(&oldest)
                .map_or(0, |compounds| bytes(&oldest, &compounds));
        }
    }
}

fn bytes(word: &str, compounds: &Compounds) -> usize {
    let words: usize = compounds
        .words
        .iter()
        .map(|word| word.len() + size_of::<String>())
        .sum();
    2 * (word.len() + BESIDE_LETTERS)
        + words
        + size_of_val(&*compounds.documents)
        + size_of_val(&*compounds.classes)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_oldest_word_is_forgotten_when_the_cache_is_full() {
        let large = Arc::new(Compounds {
            documents: vec![0; COMPOUND_BYTES_REMEMBERED / 10],
            ..Compounds::default()
        });
        let (mut cache, words) = (CompoundCache::default(), ["bus", "amt", "rad"]);
        for word in words {
            cache.keep(word, &large);
            cache.keep(word, &large);
        }
        assert_eq!(
            words.map(|word| cache.get(word).is_some()),
            [false, true, true]
        );
        for number in 0..200_000 {
            cache.keep(&number.to_string(), &Arc::default());
        }
        assert!(cache.get("rad").is_none() && cache.get("99999").is_some());
        assert!(
            cache.bytes <= COMPOUND_BYTES_REMEMBERED && cache.by_word.len() == cache.order.len()
        );
    }
}
