//! Caches compound lookups, since users often repeat a query with different filters or for the next
//! page.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use tantivy::DocId;

use crate::limits::COMPOUND_CACHE_BYTES;
use crate::schema::ClassMask;

/// Approximate memory overhead per cache key, in bytes.
const KEY_OVERHEAD_BYTES: usize = 64;

/// The indexed compounds that contain a given word.
#[derive(Debug, Default, Eq, PartialEq)]
pub(crate) struct Compounds {
    /// The normalized compounds, shortest first. Inflections of the word itself are excluded.
    pub(crate) words: Vec<String>,
    /// Number of live documents containing any of the compounds.
    pub(crate) live_documents: u64,
    /// The documents that contain any of the compounds. Deleted documents are included. IDs are
    /// relative to the snapshot, not to a segment.
    pub(crate) documents: Vec<DocId>,
    /// The text fields that contain one of the compounds, with one mask per item of `documents`.
    pub(crate) classes: Vec<ClassMask>,
}

impl Compounds {
    pub(crate) fn is_empty(&self) -> bool {
        self.words.is_empty()
    }

    /// Whether this set contains the normalized word `surface`.
    pub(crate) fn contains(&self, surface: &str) -> bool {
        self.words
            .binary_search_by(|word| (word.len(), word.as_str()).cmp(&(surface.len(), surface)))
            .is_ok()
    }
}

/// A bounded FIFO cache that maps words to the compounds containing them. It is valid for one
/// snapshot.
#[derive(Debug, Default)]
pub(crate) struct CompoundCache {
    by_word: BTreeMap<String, Arc<Compounds>>,
    order: VecDeque<String>,
    bytes: usize,
}

impl CompoundCache {
    pub(crate) fn get(&self, word: &str) -> Option<Arc<Compounds>> {
        self.by_word.get(word).cloned()
    }

    /// Inserts an entry, evicting the oldest ones if the cache is full.
    pub(crate) fn insert(&mut self, word: &str, compounds: &Arc<Compounds>) {
        if self
            .by_word
            .insert(word.to_owned(), Arc::clone(compounds))
            .is_some()
        {
            return;
        }
        self.order.push_back(word.to_owned());
        self.bytes += entry_bytes(word, compounds);
        while self.bytes > COMPOUND_CACHE_BYTES {
            let Some(oldest) = self.order.pop_front() else {
                break;
            };
            self.bytes -= self
                .by_word
                .remove(&oldest)
                .map_or(0, |compounds| entry_bytes(&oldest, &compounds));
        }
    }
}

fn entry_bytes(word: &str, compounds: &Compounds) -> usize {
    let words: usize = compounds
        .words
        .iter()
        .map(|word| word.len() + size_of::<String>())
        .sum();
    2 * (word.len() + KEY_OVERHEAD_BYTES)
        + words
        + size_of_val(&*compounds.documents)
        + size_of_val(&*compounds.classes)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn evicts_oldest_when_full() {
        let large = Arc::new(Compounds {
            documents: vec![0; COMPOUND_CACHE_BYTES / 10],
            ..Compounds::default()
        });
        let (mut cache, words) = (CompoundCache::default(), ["bus", "amt", "rad"]);
        for word in words {
            cache.insert(word, &large);
            cache.insert(word, &large);
        }
        assert_eq!(
            words.map(|word| cache.get(word).is_some()),
            [false, true, true]
        );
        for number in 0..200_000 {
            cache.insert(&number.to_string(), &Arc::default());
        }
        assert!(cache.get("rad").is_none() && cache.get("99999").is_some());
        assert!(cache.bytes <= COMPOUND_CACHE_BYTES && cache.by_word.len() == cache.order.len());
    }
}
