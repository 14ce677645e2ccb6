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

/// Boost for each doubling of the number of confirmed adopters, up to `LIFT_BY_ADOPTERS_MAX`.
///
/// A keyword match with two adopters outranks a title match with none. A match in the description
/// never outranks a title match.
const LIFT_PER_DOUBLING: f64 = 0.8;
const LIFT_BY_ADOPTERS_MAX: f64 = 2.0;

/// Boost for unconfirmed use. Smaller than the boost for one confirmed adopter.
const LIFT_BY_UNCONFIRMED_USE: f64 = 0.6;

/// Boost for an independent evaluation.
const LIFT_BY_EVALUATION: f64 = 0.1;

/// Boost for a just-updated entry. Decays to zero over [`FRESH_SECONDS`].
const LIFT_BY_FRESHNESS: f64 = 0.1;
const FRESH_SECONDS: f64 = 365.0 * 86_400.0;

/// Score multiplier for entries with a silent publisher and no confirmed use. They rank below
/// comparable hits, but above entries that merely mention the words.
const ABANDONED_FACTOR: f64 = 0.8;

/// Scores are rounded to multiples of `1 / SCORE_STEPS`, so floating-point noise cannot affect the
/// order.
const SCORE_STEPS: f64 = 1_000.0;

/// Sort key of a hit. Greater is better.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
struct SortKey {
    weight: u32,
    /// The requested sort field, or 0 when sorting by relevance.
    chosen: i64,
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
        let here;
        (here, hits) =
            hits.split_at(hits.partition_point(|at| *at < first + segment.max_doc() as usize));
        let Some(references) = segment.fast_fields().str(column::REFERENCE)? else {
            continue;
        };
        let mut floor = ranked.get(keep - 1).map(|(key, ..)| (*key, u32::MAX));
        let mut best = BinaryHeap::new();
        for &document in here {
            let Some(found) = matches[document] else {
                continue;
            };
            let row = &rows[document];
            let lift = lift(row, query.now);
            // Dampen the boost for partial matches, which may be off topic.
            let lift = if found.is_partial { lift.sqrt() } else { lift };
            let lift = if abandoned[document] {
                lift * ABANDONED_FACTOR
            } else {
                lift
            };
            let key = SortKey {
                weight: weights.get(document).copied().unwrap_or_default(),
                chosen: match query.sort {
                    Sort::Relevance => 0,
                    Sort::Fresh => row.updated,
                    Sort::Adopters => i64::from(row.adopters),
                },
                tier: found.tier,
                score: (f64::from(found.score) * lift * SCORE_STEPS + 0.5) as i64,
            };
            if floor.is_some_and(|floor| (Reverse(key), row.reference).cmp(&floor).is_gt()) {
                continue;
            }
            let candidate = (Reverse(key), row.reference, document);
            if best.len() < keep {
                best.push(candidate);
            } else if let Some(mut worst) = best.peek_mut() {
                floor = Some((worst.0, worst.1));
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
fn lift(row: &Row, now: Option<i64>) -> f64 {
    let by_adopters = match row.adopters {
        0 if row.was_in_use => LIFT_BY_UNCONFIRMED_USE,
        0 => 0.0,
        _ => (LIFT_PER_DOUBLING * (1.0 + f64::from(row.adopters)).log2()).min(LIFT_BY_ADOPTERS_MAX),
    };
    let age = now.map_or(f64::INFINITY, |now| {
        now.saturating_sub(row.updated).max(0) as f64
    });
    let by_evaluation = if row.is_evaluated {
        LIFT_BY_EVALUATION
    } else {
        0.0
    };
    1.0 + by_adopters + by_evaluation + LIFT_BY_FRESHNESS * (1.0 - age / FRESH_SECONDS).max(0.0)
}
