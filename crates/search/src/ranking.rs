//! Ranks hits by relevance, boosted by adoption, evaluation and recency.

use std::cmp::Reverse;
use std::collections::BinaryHeap;

use crate::columns::Row;
use crate::document_filter::abandoned;
use crate::limits::HITS_MAX;
use crate::matching::{Match, Tier};
use crate::query::{Query, Sort};
use crate::schema::column;
use crate::snapshot::Snapshot;

/// The boost for each doubling of the number of confirmed adopters, up to `ADOPTER_BOOST_MAX`.
///
/// A keyword match with two adopters outranks a title match without adopters. A match in the
/// description never outranks a title match.
const BOOST_PER_DOUBLING: f64 = 0.8;
const ADOPTER_BOOST_MAX: f64 = 2.0;

/// Boost for unconfirmed use. Smaller than the boost for one confirmed adopter.
const UNCONFIRMED_USE_BOOST: f64 = 0.6;

/// Boost for an independent evaluation.
const EVALUATION_BOOST: f64 = 0.1;

/// Boost for a just-updated entry. Decays to zero over [`RECENCY_WINDOW_SECONDS`].
const RECENCY_BOOST: f64 = 0.1;
const RECENCY_WINDOW_SECONDS: f64 = 365.0 * 86_400.0;

/// Score multiplier for an abandoned entry: its publisher is inactive and nobody has confirmed
/// using it. The entry still outranks entries that merely mention the query words.
const ABANDONED_FACTOR: f64 = 0.8;

/// Scores are rounded to multiples of `1 / SCORE_STEPS`, so floating-point noise cannot affect the
/// order.
const SCORE_STEPS: f64 = 1_000.0;

/// Sort key of a hit. Greater is better.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
struct SortKey {
    weight: u32,
    /// The requested sort field, or 0 when sorting by relevance.
    sort_value: i64,
    tier: Tier,
    score: i64,
}

/// Returns the requested page as `(document, score)` pairs. Ties are broken by reference. `hits`
/// must be sorted in ascending order.
pub(crate) fn page(
    snapshot: &Snapshot,
    query: &Query,
    mut hits: &[usize],
    matches: &[Option<Match>],
) -> tantivy::Result<Vec<(usize, f64)>> {
    if query.limit == 0 {
        return Ok(Vec::new());
    }
    let keep = query.offset + query.limit.min(HITS_MAX);
    let (rows, weights) = (snapshot.rows()?, weights(snapshot, query)?);
    let abandoned = abandoned(snapshot, query)?;
    let mut ranked: Vec<(Reverse<SortKey>, String, usize)> = Vec::new();
    for (first, segment) in snapshot.segments() {
        let segment_hits;
        (segment_hits, hits) =
            hits.split_at(hits.partition_point(|at| *at < first + segment.max_doc() as usize));
        let Some(references) = segment.fast_fields().str(column::REFERENCE)? else {
            continue;
        };
        let mut threshold = ranked.get(keep - 1).map(|(key, ..)| (*key, u32::MAX));
        let mut best = BinaryHeap::new();
        for &document in segment_hits {
            let Some(found) = matches[document] else {
                continue;
            };
            let row = &rows[document];
            let boost = boost_factor(row, query.now);
            // Dampen the boost for partial matches, which may be off topic.
            let boost = if found.is_partial {
                boost.sqrt()
            } else {
                boost
            };
            let boost = if abandoned[document] {
                boost * ABANDONED_FACTOR
            } else {
                boost
            };
            let key = SortKey {
                weight: weights.get(document).copied().unwrap_or_default(),
                sort_value: match query.sort {
                    Sort::Relevance => 0,
                    Sort::Fresh => row.updated,
                    Sort::Adopters => i64::from(row.adopters),
                },
                tier: found.tier,
                score: (f64::from(found.score) * boost * SCORE_STEPS + 0.5) as i64,
            };
            if threshold
                .is_some_and(|threshold| (Reverse(key), row.reference).cmp(&threshold).is_gt())
            {
                continue;
            }
            let candidate = (Reverse(key), row.reference, document);
            if best.len() < keep {
                best.push(candidate);
            } else if let Some(mut worst) = best.peek_mut() {
                threshold = Some((worst.0, worst.1));
                if candidate < *worst {
                    *worst = candidate;
                }
            }
        }
        for (key, ordinal, document) in best {
            let mut reference = String::new();
            references.ord_to_str(ordinal.into(), &mut reference)?;
            ranked.push((key, reference, document));
        }
        ranked.sort();
        ranked.truncate(keep);
    }
    let page = ranked.into_iter().skip(query.offset);
    Ok(page
        .map(|(Reverse(key), _, document)| (document, key.score as f64 / SCORE_STEPS))
        .collect())
}

/// Returns [`Query::weights`] indexed by document, omitting trailing zeros.
fn weights(snapshot: &Snapshot, query: &Query) -> tantivy::Result<Vec<u32>> {
    let mut weights = Vec::new();
    for (publisher, slug, weight) in &query.weights {
        snapshot.for_each_with(&snapshot.fields.key_term(publisher, slug), |document| {
            weights.resize(weights.len().max(document + 1), 0);
            weights[document] = *weight;
        })?;
    }
    Ok(weights)
}

/// Returns the score multiplier for adoption, evaluation and recency.
#[allow(clippy::cast_precision_loss)]
fn boost_factor(row: &Row, now: Option<i64>) -> f64 {
    let by_adopters = match row.adopters {
        0 if row.was_in_use => UNCONFIRMED_USE_BOOST,
        0 => 0.0,
        _ => (BOOST_PER_DOUBLING * (1.0 + f64::from(row.adopters)).log2()).min(ADOPTER_BOOST_MAX),
    };
    let age = now.map_or(f64::INFINITY, |now| {
        now.saturating_sub(row.updated).max(0) as f64
    });
    let by_evaluation = if row.is_evaluated {
        EVALUATION_BOOST
    } else {
        0.0
    };
    1.0 + by_adopters
        + by_evaluation
        + RECENCY_BOOST * (1.0 - age / RECENCY_WINDOW_SECONDS).max(0.0)
}
