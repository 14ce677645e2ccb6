//! BM25 scoring of query words.
//!
//! A query word can expand to dozens of terms. Accumulating their postings term by term in a
//! per-document array is faster than merging them.

use tantivy::fieldnorm::FieldNormReader;
use tantivy::query::Bm25Weight;

use crate::analysis::{self, Language};
use crate::compound_cache::Compounds;
use crate::positions::{filled, positions};
use crate::schema::{CLASSES, ClassMask, TextClass};
use crate::snapshot::Snapshot;
use crate::term_expr::{Expansion, TermExpr};
use crate::text_index::{StemCount, TextField};

/// Score multiplier for a match inside a compound.
const COMPOUND_FACTOR: f32 = 0.9;

/// Weight of the weaker matches when a word matches a document in several ways. The best match has
/// weight 1.
const TIE_BREAKER: f32 = 0.2;

/// Weight of a match in a document's labels.
const LABEL_WEIGHT: f32 = 0.5;

/// The fields to search.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(crate) enum Scope {
    /// Title and keywords.
    Heading,
    /// Search the title, keywords and summary.
    Subject,
    /// All texts and labels.
    All,
}

/// Combines the scores of two matches of the same word.
pub(crate) fn combine_scores(one: f32, other: f32) -> f32 {
    one.max(other) + TIE_BREAKER * one.min(other)
}

impl Snapshot {
    /// Calls `on_match` with the document and score of each match. A document may be reported more
    /// than once, and deleted documents are included.
    pub(crate) fn for_each_match(
        &self,
        expr: &TermExpr,
        scope: Scope,
        on_match: &mut dyn FnMut(usize, f32),
    ) -> tantivy::Result<()> {
        match expr {
            TermExpr::Word(expansion) => self.word_matches(expansion, scope, on_match),
            TermExpr::Any(exprs) => exprs
                .iter()
                .try_for_each(|expr| self.for_each_match(expr, scope, on_match)),
            TermExpr::All(only) if only.len() == 1 => {
                self.for_each_match(&only[0], scope, on_match)
            }
            TermExpr::All(exprs) => {
                let mut sums = filled(0.0, self.len());
                for expr in exprs {
                    let mut scores = filled(0.0, self.len());
                    self.for_each_match(expr, scope, &mut |document, score| {
                        scores[document] = combine_scores(scores[document], score);
                    })?;
                    for (sum, score) in sums.iter_mut().zip(scores) {
                        *sum += if score > 0.0 {
                            score
                        } else {
                            f32::NEG_INFINITY
                        };
                    }
                }
                for document in positions(&sums, |sum| *sum > 0.0) {
                    on_match(document, sums[document]);
                }
                Ok(())
            }
        }
    }

    /// Returns the documents whose German title has the same words as `text`, in ascending order.
    pub(crate) fn titled(&self, text: &str) -> tantivy::Result<Vec<usize>> {
        let words = analysis::words(text, Language::German);
        let field = TextField::Stems(Language::German, 0);
        let mut found: Option<Vec<usize>> = None;
        for word in &words {
            let mut next = Vec::new();
            self.for_each_posting(field, &word.stem, |document, value| {
                let length =
                    FieldNormReader::id_to_fieldnorm(StemCount::decode(value).fieldnorm_id);
                if length as usize == words.len()
                    && found
                        .as_ref()
                        .is_none_or(|found| found.binary_search(&document).is_ok())
                {
                    next.push(document);
                }
            })?;
            if found.insert(next).is_empty() {
                break;
            }
        }
        Ok(found.unwrap_or_default())
    }

    fn word_matches(
        &self,
        word: &Expansion,
        scope: Scope,
        on_match: &mut dyn FnMut(usize, f32),
    ) -> tantivy::Result<()> {
        let classes = match scope {
            Scope::Heading => &self.fields.classes[..2],
            Scope::Subject => &self.fields.classes[..CLASSES - 1],
            Scope::All => &self.fields.classes,
        };
        // Score compounds and labels as if they were at least as frequent as the word itself.
        // Otherwise their rarity could make them outrank a direct match.
        let mut frequency = 0;
        for (language, stem) in &word.stems {
            frequency = frequency.max(self.stem_matches(*language, stem, classes, on_match)?);
        }
        if let Some(compounds) = &word.compounds {
            frequency = frequency.max(compounds.live_documents);
            self.compound_matches(compounds, frequency, classes, on_match);
        }
        if let (Some(label), Scope::All) = (&word.label, scope) {
            let labelled = self.doc_freq(TextField::Labels, label, usize::MAX)?;
            let score = LABEL_WEIGHT * self.idf(frequency.max(labelled));
            self.for_each_posting(TextField::Labels, label, |document, _| {
                on_match(document, score);
            })?;
        }
        Ok(())
    }

    /// Calls `on_match` for each document that contains `stem`. Returns the document frequency.
    fn stem_matches(
        &self,
        language: Language,
        stem: &str,
        classes: &[TextClass],
        on_match: &mut dyn FnMut(usize, f32),
    ) -> tantivy::Result<u64> {
        let frequency = self.frequency(language, stem)?;
        if frequency == 0 {
            return Ok(0);
        }
        let documents = self.searcher.num_docs();
        for (index, class) in classes.iter().enumerate() {
            let bm25 =
                Bm25Weight::for_one_term_without_explain(frequency, documents, class.typical_words);
            let field = TextField::Stems(language, index);
            self.for_each_posting(field, stem, |document, value| {
                let count = StemCount::decode(value);
                let score = bm25.score(count.fieldnorm_id, count.term_freq);
                on_match(document, class.weight * score);
            })?;
        }
        Ok(frequency)
    }

    /// Calls `on_match` for each document that contains one of `compounds`.
    ///
    /// All compounds are scored as a single term. Scored separately, each would be rarer than the
    /// query word and would therefore outrank it.
    fn compound_matches(
        &self,
        compounds: &Compounds,
        frequency: u64,
        classes: &[TextClass],
        on_match: &mut dyn FnMut(usize, f32),
    ) {
        let factor = COMPOUND_FACTOR * self.idf(frequency);
        let scores: [f32; ClassMask::COUNT] = std::array::from_fn(|index| {
            let present = classes
                .iter()
                .enumerate()
                .filter(|(class, _)| ClassMask::from_index(index).contains(*class));
            factor
                * present
                    .map(|(_, class)| class.weight)
                    .fold(0.0, combine_scores)
        });
        for (document, mask) in compounds.documents.iter().zip(&compounds.classes) {
            if scores[mask.to_index()] > 0.0 {
                on_match(*document as usize, scores[mask.to_index()]);
            }
        }
    }

    /// BM25 inverse document frequency (Robertson and Zaragoza 2009), with 1 added as in Lucene.
    fn idf(&self, frequency: u64) -> f32 {
        let without = self.searcher.num_docs().saturating_sub(frequency);
        ((without as f32 + 0.5) / (frequency as f32 + 0.5)).ln_1p()
    }
}
