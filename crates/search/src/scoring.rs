//! Runs tantivy queries over the documents that a search may see.

use std::cell::RefCell;
use std::collections::HashMap;

use tantivy::collector::{Collector, SegmentCollector};
use tantivy::query::{Bm25StatisticsProvider, BooleanQuery, Query};
use tantivy::schema::Field;
use tantivy::{DocId, Score, SegmentOrdinal, SegmentReader, Term};

use crate::snapshot::Snapshot;

/// The admitted documents of a snapshot, and their statistics for BM25.
pub(crate) struct Corpus<'a> {
    pub(crate) snapshot: &'a Snapshot,
    /// Whether each document is searchable.
    pub(crate) admitted: &'a [bool],
    documents: u64,
    frequencies: RefCell<HashMap<String, u64>>,
}

impl<'a> Corpus<'a> {
    pub(crate) fn new(snapshot: &'a Snapshot, admitted: &'a [bool]) -> Self {
        let documents = admitted.iter().filter(|is_admitted| **is_admitted).count() as u64;
        Self {
            snapshot,
            admitted,
            documents,
            frequencies: RefCell::default(),
        }
    }

    /// Returns BM25's inverse document frequency of a term that one document has.
    pub(crate) fn rare_word_score(&self) -> Score {
        ((self.documents.max(1) as Score - 0.5) / 1.5).ln_1p()
    }

    /// Returns the admitted documents that match `query`, with their scores.
    pub(crate) fn matches(&self, query: &dyn Query) -> tantivy::Result<Vec<(usize, Score)>> {
        self.collect(query, true)
    }

    /// Counts the admitted documents that have a term in any class of text, also inside a compound.
    ///
    /// This keeps a common word from scoring high in a place where it happens to be rare.
    pub(crate) fn frequency(&self, term: &str) -> tantivy::Result<u64> {
        let stem = term.trim_start_matches('+');
        if let Some(known) = self.frequencies.borrow().get(stem) {
            return Ok(*known);
        }

        let part = format!("+{stem}");
        let classes = self.snapshot.fields.classes.iter();
        let terms = classes
            .flat_map(|class| [stem, &part].map(|text| Term::from_field_text(class.field, text)));
        let query = BooleanQuery::new_multiterms_query(terms.collect());
        let frequency = self.collect(&query, false)?.len() as u64;

        self.frequencies
            .borrow_mut()
            .insert(stem.to_owned(), frequency);
        Ok(frequency)
    }

    /// Whether the term dictionary has `term` in any class of text. Much cheaper than
    /// [`Self::frequency`], but it includes the documents that are deleted or not admitted.
    pub(crate) fn may_contain(&self, term: &str) -> tantivy::Result<bool> {
        for class in &self.snapshot.fields.classes {
            let in_class = Term::from_field_text(class.field, term);
            if self.snapshot.searcher.doc_freq(&in_class)? > 0 {
                return Ok(true);
            }
        }
        Ok(false)
    }

    fn collect(&self, query: &dyn Query, is_scored: bool) -> tantivy::Result<Vec<(usize, Score)>> {
        let collector = AllMatches {
            firsts: self.snapshot.segments().map(|(first, _)| first).collect(),
            is_scored,
        };
        let mut found = self
            .snapshot
            .searcher
            .search_with_statistics_provider(query, &collector, self)?;
        found.retain(|(document, _)| self.admitted[*document]);
        Ok(found)
    }
}

impl Bm25StatisticsProvider for Corpus<'_> {
    fn total_num_tokens(&self, field: Field) -> tantivy::Result<u64> {
        let fields = &self.snapshot.fields;
        let class = fields.classes.iter().find(|class| class.field == field);
        Ok(class.unwrap_or(&fields.labels).typical_terms * self.total_num_docs()?)
    }

    fn total_num_docs(&self) -> tantivy::Result<u64> {
        Ok(self.documents.max(1))
    }

    fn doc_freq(&self, term: &Term) -> tantivy::Result<u64> {
        self.frequency(term.value().as_str().unwrap_or_default())
    }
}

/// Collects every match, since the caller's filters and groups need more than the best ones.
struct AllMatches {
    /// The number of each segment's first document.
    firsts: Vec<usize>,
    is_scored: bool,
}

struct SegmentMatches {
    first: usize,
    found: Vec<(usize, Score)>,
}

impl Collector for AllMatches {
    type Fruit = Vec<(usize, Score)>;
    type Child = SegmentMatches;

    fn for_segment(
        &self,
        ordinal: SegmentOrdinal,
        _: &SegmentReader,
    ) -> tantivy::Result<SegmentMatches> {
        Ok(SegmentMatches {
            first: self.firsts[ordinal as usize],
            found: Vec::new(),
        })
    }

    fn requires_scoring(&self) -> bool {
        self.is_scored
    }

    fn merge_fruits(&self, fruits: Vec<Self::Fruit>) -> tantivy::Result<Self::Fruit> {
        Ok(fruits.concat())
    }
}

impl SegmentCollector for SegmentMatches {
    type Fruit = Vec<(usize, Score)>;

    fn collect(&mut self, document: DocId, score: Score) {
        self.found.push((self.first + document as usize, score));
    }

    fn harvest(self) -> Self::Fruit {
        self.found
    }
}
