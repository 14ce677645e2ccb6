//! Decides which documents may be found: live ones of admitted publishers. Also tells
//! which of them are stale.

use std::collections::BTreeSet;

use tantivy::SegmentReader;

use crate::document::PublisherKey;
use crate::query::Query;
use crate::schema::column;
use crate::snapshot::Snapshot;

/// What follows from the age of a document.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(crate) enum Age {
    Shown,
    /// It is stale, and the query hides what is stale.
    Hidden,
}

/// Returns for each document whether it is live and its publisher admitted.
pub(crate) fn admitted(snapshot: &Snapshot, query: &Query) -> tantivy::Result<Vec<bool>> {
    let mut admitted = Vec::with_capacity(snapshot.len());
    for (_, segment) in snapshot.segments() {
        let mut live = match &query.allowed_publishers {
            Some(allowed) => published_by(segment, allowed)?,
            None => vec![true; segment.max_doc() as usize],
        };
        if let Some(alive) = segment.alive_bitset() {
            (0..)
                .zip(&mut live)
                .for_each(|(document, live)| *live &= alive.is_alive(document));
        }
        admitted.append(&mut live);
    }
    Ok(admitted)
}

/// Returns the age of each document that matches and has changed since the time that the query
/// names. A document is stale if it is too old, has expired, or its publisher's catalog has.
pub(crate) fn ages(
    snapshot: &Snapshot,
    query: &Query,
    matches: impl Fn(usize) -> bool,
) -> tantivy::Result<Vec<Option<Age>>> {
    let [since, stale_before, now] =
        [query.updated_since, query.stale_before, query.now].map(|time| time.unwrap_or(i64::MIN));
    let mut ages = Vec::with_capacity(snapshot.len());
    for (first, segment) in snapshot.segments() {
        let rows = snapshot.rows()?[first..]
            .iter()
            .zip(published_by(segment, &query.stale_publishers)?);
        ages.extend(
            rows.enumerate()
                .map(|(document, (row, in_expired_catalog))| {
                    let is_stale =
                        in_expired_catalog | (row.updated < stale_before) | (row.expires < now);
                    let age = if query.hide_stale & is_stale {
                        Age::Hidden
                    } else {
                        Age::Shown
                    };
                    (matches(first + document) & (row.updated >= since)).then_some(age)
                }),
        );
    }
    Ok(ages)
}

/// Returns for each document of a segment whether its publisher is in a set.
fn published_by(
    segment: &SegmentReader,
    set: &BTreeSet<PublisherKey>,
) -> tantivy::Result<Vec<bool>> {
    let documents = segment.max_doc();
    let publishers = segment.fast_fields().bytes(column::PUBLISHER)?;
    let Some(publishers) = publishers.filter(|_| !set.is_empty()) else {
        return Ok(vec![false; documents as usize]);
    };
    let mut in_set = Vec::with_capacity(publishers.num_terms());
    let mut stream = publishers.dictionary().stream()?;
    while stream.advance() {
        in_set.push(PublisherKey::try_from(stream.key()).is_ok_and(|key| set.contains(&key)));
    }
    if !in_set.contains(&false) {
        return Ok(vec![true; documents as usize]);
    }
    let is_in_set = |document| in_set.get(publishers.ords().first(document)? as usize);
    Ok((0..documents)
        .map(|document| is_in_set(document) == Some(&true))
        .collect())
}
