//! Ranks hits by relevance, boosted by adoption, evaluation and recency. Unfinished and
//! discontinued entries come last.

use std::cmp::Reverse;

use crate::columns::{Row, Table};
use crate::document_filter::abandoned;
use crate::limits::{BLOCK_HITS, HITS_MAX};
use crate::matching::{Match, Tier};
use crate::query::{Query, Sort};
use crate::schema::column;
use crate::share;
use crate::snapshot::Snapshot;

/// Score boost for each doubling of the number of confirmed adopters. With this value, a keyword
/// match with two adopters outranks a title match without adopters.
const BOOST_PER_DOUBLING: f64 = 0.8;
const ADOPTER_BOOST_MAX: f64 = 2.0;

/// Boost for an entry whose adopters have not confirmed their use for a year. It is smaller than
/// the boost for one confirmed adopter.
const UNCONFIRMED_USE_BOOST: f64 = 0.6;

const EVALUATION_BOOST: f64 = 0.1;

/// Boost for a just-updated entry. Decays to zero over [`RECENCY_WINDOW_SECONDS`].
const RECENCY_BOOST: f64 = 0.1;
const RECENCY_WINDOW_SECONDS: f64 = 365.0 * 86_400.0;

/// Score multiplier for an unused entry whose publisher is inactive.
const ABANDONED_FACTOR: f64 = 0.8;

/// Scores are rounded to multiples of `1 / SCORE_STEPS` to hide floating-point noise.
const SCORE_STEPS: f64 = 1_000.0;

/// Sort key of a hit. Greater is better.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
struct SortKey {
    weight: u32,
    /// The value of the requested sort field, or 0 when sorting by relevance.
    sort_value: i64,
    tier: Tier,
    is_ready: bool,
    score: i64,
}

/// A hit as `(sort key, reference, document)`. The best hit sorts first.
type Ranked<R> = (Reverse<SortKey>, R, usize);

/// Computes the sort keys for one query. All lists are indexed by document.
struct Ranker<'a> {
    query: &'a Query,
    matches: &'a [Option<Match>],
    rows: &'a [Row],
    weights: Vec<u32>,
    abandoned: Vec<bool>,
}

impl Ranker<'_> {
    /// Returns `document` as a hit, or `None` if it does not match.
    #[inline]
    fn rank(&self, document: usize) -> Option<Ranked<u32>> {
        let found = self.matches[document]?;
        let row = &self.rows[document];
        let sort_value = match self.query.sort {
            Sort::Relevance => 0,
            Sort::Fresh => row.updated,
            Sort::Adopters => i64::from(row.adopters),
        };

        let key = SortKey {
            weight: self.weights.get(document).copied().unwrap_or_default(),
            sort_value,
            tier: found.tier,
            is_ready: !row.is_unready,
            score: boosted_score(found, row, self.abandoned[document], self.query.now),
        };
        Some((Reverse(key), row.reference, document))
    }
}

/// Reorders the hits of a query so that no publisher takes too large a share of a page.
struct Dealer<'a> {
    rows: &'a [Row],
    /// The group number of each publisher, indexed by publisher number. Allied publishers form one
    /// group and share its limit on hits.
    counted_as: Vec<u32>,
    /// Number of top hits to keep: the query's offset plus its limit.
    keep: usize,
}

impl<'a> Dealer<'a> {
    fn new(table: &'a Table, query: &Query, keep: usize) -> Self {
        let mut counted_as: Vec<u32> = (0..).take(table.publishers.len().max(1)).collect();
        for group in &query.allied_publishers {
            let mut first = None;
            for number in group
                .iter()
                .filter_map(|key| table.publishers.get(&key[..]))
            {
                counted_as[*number as usize] = *first.get_or_insert(*number);
            }
        }
        Self {
            rows: &table.rows,
            counted_as,
            keep,
        }
    }

    fn publisher(&self, document: usize) -> u32 {
        self.counted_as[self.rows[document].publisher as usize]
    }

    /// Sorts `hits` and caps the number of hits per publisher in each block of results. Pinned hits
    /// and hits ranked by date or adopter count are exempt.
    fn deal<R: Ord>(&self, mut hits: Vec<Ranked<R>>) -> share::Dealt<Ranked<R>> {
        hits.sort_unstable();
        share::deal(hits, self.keep, |(Reverse(key), _, document)| {
            (key.weight == 0 && key.sort_value <= 0).then(|| self.publisher(*document))
        })
    }
}

/// Collects hits from one segment, skipping those that rank too low for the requested page.
struct Collector<'a> {
    dealer: &'a Dealer<'a>,
    hits: Vec<Ranked<u32>>,
    /// Hits that rank below this one cannot appear on the result page.
    cutoff: Option<Ranked<u32>>,
    /// A separate `cutoff` for each publisher's hits.
    publisher_cutoffs: Vec<Option<Ranked<u32>>>,
}

impl<'a> Collector<'a> {
    fn new(dealer: &'a Dealer<'a>, cutoff: Option<Ranked<u32>>) -> Self {
        Self {
            dealer,
            hits: Vec::new(),
            cutoff,
            publisher_cutoffs: vec![None; dealer.counted_as.len()],
        }
    }

    #[inline]
    fn push(&mut self, hit: Ranked<u32>) {
        let (_, _, document) = hit;
        let publisher = self.dealer.publisher(document) as usize;
        let misses = |cutoff: &Option<Ranked<u32>>| cutoff.as_ref().is_some_and(|last| hit > *last);
        if misses(&self.cutoff) || misses(&self.publisher_cutoffs[publisher]) {
            return;
        }
        self.hits.push(hit);
        if self.hits.len() >= 2 * (self.dealer.keep + BLOCK_HITS) {
            self.prune();
        }
    }

    fn prune(&mut self) {
        let dealt = self.dealer.deal(std::mem::take(&mut self.hits));
        if dealt.is_full {
            self.cutoff = dealt.kept.iter().max().copied();
        }
        for hit in dealt.rest.into_iter().rev() {
            let (_, _, document) = hit;
            self.publisher_cutoffs[self.dealer.publisher(document) as usize] = Some(hit);
        }
        self.hits = dealt.kept;
    }
}

/// Returns the requested page as `(document, score)` pairs. `hits` must be in ascending order.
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
    let ranker = Ranker {
        query,
        matches,
        rows: snapshot.rows()?,
        weights: weights(snapshot, query)?,
        abandoned: abandoned(snapshot, query)?,
    };
    let dealer = Dealer::new(snapshot.table()?, query, keep);

    let mut ranked: Vec<Ranked<String>> = Vec::new();
    let mut cutoff = None;
    for (first, segment) in snapshot.segments() {
        let end = first + segment.max_doc() as usize;
        let (segment_hits, later_hits) = hits.split_at(hits.partition_point(|at| *at < end));
        hits = later_hits;
        let Some(references) = segment.fast_fields().str(column::REFERENCE)? else {
            continue;
        };

        let mut best = Collector::new(&dealer, cutoff);
        for hit in segment_hits.iter().filter_map(|at| ranker.rank(*at)) {
            best.push(hit);
        }
        best.prune();

        // Ordinals order references only within one segment.
        for (key, ordinal, document) in best.hits {
            let mut reference = String::new();
            references.ord_to_str(ordinal.into(), &mut reference)?;
            ranked.push((key, reference, document));
        }

        let dealt = dealer.deal(ranked);
        ranked = dealt.kept;
        if dealt.is_full {
            // With the highest ordinal, a later hit that has the same key is still considered.
            cutoff = ranked.iter().max().map(|(key, ..)| (*key, u32::MAX, 0));
        }
    }

    let page = ranked.into_iter().take(keep).skip(query.offset);
    Ok(page
        .map(|(Reverse(key), _, document)| (document, key.score as f64 / SCORE_STEPS))
        .collect())
}

/// Returns the final score of a match, in units of `1 / SCORE_STEPS`.
fn boosted_score(found: Match, row: &Row, is_abandoned: bool, now: Option<i64>) -> i64 {
    let mut boost = boost_factor(row, now);
    // Dampen the boost for related entries, which may be off topic.
    if found.tier == Tier::Related {
        boost = boost.sqrt();
    }
    if is_abandoned {
        boost *= ABANDONED_FACTOR;
    }
    (f64::from(found.score) * boost * SCORE_STEPS + 0.5) as i64
}

/// Returns each document's weight from [`Query::weights`]. Missing weights are 0.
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

/// Returns the factor by which an entry's score is boosted for being adopted, evaluated or recently
/// updated.
#[allow(clippy::cast_precision_loss)]
fn boost_factor(row: &Row, now: Option<i64>) -> f64 {
    let others = if row.is_author_counted {
        row.adopters.saturating_sub(1)
    } else {
        row.adopters
    };
    let by_adopters = match others {
        0 if row.was_in_use && !row.is_author_counted => UNCONFIRMED_USE_BOOST,
        0 => 0.0,
        _ => (BOOST_PER_DOUBLING * (1.0 + f64::from(others)).log2()).min(ADOPTER_BOOST_MAX),
    };

    let age = now.map_or(f64::INFINITY, |now| {
        now.saturating_sub(row.updated).max(0) as f64
    });
    let by_evaluation = if row.is_evaluated {
        EVALUATION_BOOST
    } else {
        0.0
    };
    let by_recency = RECENCY_BOOST * (1.0 - age / RECENCY_WINDOW_SECONDS).max(0.0);

    1.0 + by_adopters + by_evaluation + by_recency
}
