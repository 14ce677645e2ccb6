//! Finds the indexed compounds that contain a word, and the documents in which they occur.
//!
//! A query word can expand to a thousand compounds. The postings of a compound encode the text
//! classes in which it occurs. A single lookup per compound and segment is therefore enough for
//! counting, filtering and scoring.

use std::sync::{Arc, PoisonError};

use tantivy::DocId;

use crate::analysis::{Language, Word, compound, stem};
use crate::compound_cache::Compounds;
use crate::limits::COMPOUNDS_MAX;
use crate::positions::positions;
use crate::schema::ClassMask;
use crate::segment_words::for_each_line_with;
use crate::snapshot::Snapshot;
use crate::text_index::TextField;

impl Snapshot {
    /// Returns the German compounds in the index that contain the word.
    pub(crate) fn compounds_of(&self, word: &Word) -> tantivy::Result<Arc<Compounds>> {
        let cache = || {
            self.compound_cache
                .lock()
                .unwrap_or_else(PoisonError::into_inner)
        };
        if let Some(cached) = cache().get(&word.surface) {
            return Ok(cached);
        }
        let compounds = Arc::new(self.read_compounds(&self.find_compounds(word)?)?);
        cache().insert(&word.surface, &compounds);
        Ok(compounds)
    }

    /// Returns `(compound, segment index)` pairs, shortest compound first.
    fn find_compounds(&self, word: &Word) -> tantivy::Result<Vec<(&str, usize)>> {
        let (bases, words) = (compound::bases(word), self.words()?);
        let mut candidates = Vec::new();
        for (segment_index, (_, segment)) in self.segments().enumerate() {
            let lines = words
                .get(&segment.segment_id())
                .map_or("", |words| words.lines_for(Language::German));
            for_each_line_with(lines, &bases, &mut |line| {
                candidates.push((&lines[line], segment_index))
            });
        }
        candidates.sort_unstable_by_key(|&(line, segment)| (line.len(), line, segment));
        candidates.dedup();
        let is_form = |line: &str| {
            stem::may_be_form_of(line, &word.stem)
                && stem::word(line.to_owned(), Language::German).stem == word.stem
        };
        let search = compound::Matcher::new(word, &bases, self);
        let found = candidates
            .chunk_by(|(one, _), (other, _)| one == other)
            .filter(|group| search.matches(group[0].0) && !is_form(group[0].0));
        Ok(found.take(COMPOUNDS_MAX).flatten().copied().collect())
    }

    fn read_compounds(&self, found: &[(&str, usize)]) -> tantivy::Result<Compounds> {
        if found.is_empty() {
            return Ok(Compounds::default());
        }
        let segments: Vec<_> = self.segments().collect();
        let (mut masks, mut live_documents) = (vec![ClassMask::default(); self.len()], 0);
        for (surface, segment_index) in found {
            let (first, segment) = segments[*segment_index];
            let field = TextField::Vocabulary(Language::German);
            for (document, classes) in self.texts[*segment_index].postings(field, surface)? {
                let mask = &mut masks[first + document as usize];
                live_documents +=
                    u64::from(*mask == ClassMask::default() && !segment.is_deleted(document));
                mask.merge(ClassMask::from_bits(classes));
            }
        }
        let documents = positions(&masks, |mask| *mask != ClassMask::default());
        Ok(Compounds {
            words: found
                .chunk_by(|(one, _), (other, _)| one == other)
                .map(|group| group[0].0.to_owned())
                .collect(),
            live_documents,
            classes: documents.iter().map(|at| masks[*at]).collect(),
            documents: documents.iter().map(|at| *at as DocId).collect(),
        })
    }
}
