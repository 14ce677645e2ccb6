//! Lists the documents that have a link, with a fair share for each publisher.

use std::collections::{BTreeMap, HashMap};

use tantivy::schema::Value;
use tantivy::{DocId, Term};

use crate::analysis::{Language, Word, stem};
use crate::document::PublisherKey;
use crate::key_terms::{KeyTerm, KeyTerms, TERMS_MAX};
use crate::schema::column;
use crate::scores::Scope;
use crate::snapshot::Snapshot;
use crate::term_expr::{Expansion, TermExpr};

/// Maximum number of candidates per publisher and pool.
const PER_PUBLISHER_MAX: usize = 5;

/// A set of documents from which candidates are drawn.
#[derive(Clone, Debug)]
pub struct Pool {
    /// The key that selects the pool's documents. It must appear in their
    /// [`crate::Document::links`].
    pub link: String,
    pub filter: PoolFilter,
    /// Maximum number of candidates to return.
    pub limit: usize,
}

/// Selects which parts of a document are searched for the terms. A document passes if these parts
/// contain the first term or more than half of all terms.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum PoolFilter {
    /// Accepts every candidate and returns the newest first.
    None,
    /// The terms must occur in the title, keywords or summary.
    Headline,
    AnyText,
}

/// The bit set of the terms found in a document, and their total score.
type Found = (u16, f32);

const _: () = assert!(TERMS_MAX <= u16::BITS as usize);

impl Snapshot {
    pub(crate) fn candidates(
        &self,
        terms: &KeyTerms,
        pools: &[Pool],
        now: i64,
        is_admitted: &dyn Fn(&PublisherKey) -> bool,
    ) -> tantivy::Result<Vec<(PublisherKey, String)>> {
        let (mut by_scope, mut candidates) = ([None, None], Vec::new());
        for pool in pools {
            let mut documents = Vec::new();
            let link = Term::from_field_text(self.fields.link, &pool.link);
            self.for_each_with(&link, |document| documents.push((document, 0.0)))?;
            if documents.is_empty() {
                continue;
            }
            if pool.filter != PoolFilter::None {
                let (cached, scope) = match pool.filter {
                    PoolFilter::AnyText => (&mut by_scope[0], Scope::All),
                    _ => (&mut by_scope[1], Scope::Subject),
                };
                let found: &mut Vec<Found> = match cached {
                    Some(found) => found,
                    None => cached.insert(self.find_terms(terms, scope)?),
                };
                documents.retain_mut(|(document, score)| {
                    let (present, total) = found[*document];
                    *score = total;
                    present & 1 != 0 || 2 * present.count_ones() as usize > terms.0.len()
                });
            }
            let rows = self.rows()?;
            documents.retain(|(document, _)| rows[*document].expires >= now);
            let mut owned = self.with_publishers(&documents, is_admitted)?;
            owned.sort_by(|(a, a_score, _), (b, b_score, _)| {
                (b_score.total_cmp(a_score)).then(rows[*b].updated.cmp(&rows[*a].updated))
            });
            let mut counts = BTreeMap::<PublisherKey, usize>::new();
            let rounds = owned.into_iter().filter_map(|(document, _, publisher)| {
                let round = counts.entry(publisher).or_default();
                *round += 1;
                (*round <= PER_PUBLISHER_MAX).then_some((*round, document, publisher))
            });
            let mut rounds: Vec<_> = rounds.collect();
            rounds.sort_by_key(|(round, ..)| *round);
            for (_, document, publisher) in rounds.into_iter().take(pool.limit) {
                let stored = self.stored(document)?;
                let slug = stored.get_first(self.fields.slug);
                let slug = slug.and_then(|value| value.as_str()).unwrap_or_default();
                candidates.push((publisher, slug.to_owned()));
            }
        }
        Ok(candidates)
    }

    fn find_terms(&self, terms: &KeyTerms, scope: Scope) -> tantivy::Result<Vec<Found>> {
        let mut found = vec![(0, 0.0); self.len()];
        for (bit, term) in terms.0.iter().enumerate() {
            self.for_each_match(&self.term_expr(term)?, scope, &mut |document, score| {
                let (present, total): &mut Found = &mut found[document];
                *present |= 1 << bit;
                *total += score;
            })?;
        }
        Ok(found)
    }

    fn term_expr(&self, term: &KeyTerm) -> tantivy::Result<TermExpr> {
        let expand = |word: &Word| -> tantivy::Result<TermExpr> {
            let english = stem::word(word.surface.clone(), Language::English);
            Ok(TermExpr::Word(Expansion {
                stems: vec![
                    (Language::German, word.stem.clone()),
                    (Language::English, english.stem),
                ],
                compounds: Some(self.compounds_of(word)?),
                ..Expansion::default()
            }))
        };
        let any_of = |words: &Vec<Word>| {
            let exprs = words.iter().map(&expand).collect::<tantivy::Result<_>>();
            exprs.map(TermExpr::Any)
        };
        let mut exprs = vec![any_of(&term.whole)?];
        if !term.parts.is_empty() {
            let parts = term.parts.iter().map(&any_of);
            exprs.push(TermExpr::All(parts.collect::<tantivy::Result<_>>()?));
        }
        Ok(TermExpr::Any(exprs))
    }

    /// Pairs each document with its publisher. Skips deleted documents and those whose publisher
    /// fails `is_admitted`.
    fn with_publishers(
        &self,
        documents: &[(usize, f32)],
        is_admitted: &dyn Fn(&PublisherKey) -> bool,
    ) -> tantivy::Result<Vec<(usize, f32, PublisherKey)>> {
        let mut owned = Vec::new();
        for (first, segment) in self.segments() {
            let range = first..first + segment.max_doc() as usize;
            let Some(publishers) = segment.fast_fields().bytes(column::PUBLISHER)? else {
                continue;
            };
            let (mut keys, mut bytes) = (HashMap::new(), Vec::new());
            for &(document, score) in documents.iter().filter(|(at, _)| range.contains(at)) {
                let id = (document - first) as DocId;
                let ordinal = publishers.ords().first(id);
                let Some(ordinal) = ordinal.filter(|_| !segment.is_deleted(id)) else {
                    continue;
                };
                let key = match keys.get(&ordinal).copied() {
                    Some(key) => key,
                    None => {
                        publishers.ord_to_bytes(ordinal, &mut bytes)?;
                        let key = PublisherKey::try_from(bytes.as_slice()).ok();
                        *keys.entry(ordinal).or_insert(key.filter(is_admitted))
                    }
                };
                owned.extend(key.map(|key| (document, score, key)));
            }
        }
        Ok(owned)
    }
}
