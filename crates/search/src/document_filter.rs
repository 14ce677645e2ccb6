//! Per-document filters for publisher admission, age and abandonment.

use std::collections::BTreeSet;

use tantivy::SegmentReader;

use crate::document::PublisherKey;
use crate::query::Query;
use crate::schema::column;
use crate::snapshot::Snapshot;

/// Whether a document is shown, or hidden because it has expired.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(crate) enum Visibility {
    Visible,
    /// The document has expired and the query sets `hide_expired`.
    Hidden,
}

/// Returns whether each document may appear in the results. Deleted documents may not, nor may the
/// entries and publishers that `query` excludes.
pub(crate) fn admitted(snapshot: &Snapshot, query: &Query) -> tantivy::Result<Vec<bool>> {
    let mut admitted = Vec::with_capacity(snapshot.len());
    for (_, segment) in snapshot.segments() {
        let mut live = match &query.allowed_publishers {
            Some(allowed) => published_by(segment, allowed)?,
            None => vec![true; segment.max_doc() as usize],
        };
        if let Some(alive) = segment.alive_bitset() {
            for (document, is_live) in (0..).zip(&mut live) {
                *is_live &= alive.is_alive(document);
            }
        }
        admitted.append(&mut live);
    }

    for (publisher, slug) in &query.excluded {
        let term = snapshot.fields.key_term(publisher, slug);
        snapshot.for_each_with(&term, |document| admitted[document] = false)?;
    }
    Ok(admitted)
}

/// Returns the visibility of each document, with `None` for documents that do not match the query.
pub(crate) fn visibilities(
    snapshot: &Snapshot,
    query: &Query,
    matches: impl Fn(usize) -> bool,
) -> tantivy::Result<Vec<Option<Visibility>>> {
    let since = query.updated_since.unwrap_or(i64::MIN);
    let now = query.now.unwrap_or(i64::MIN);

    let rows = snapshot.rows()?.iter().enumerate();
    let states = rows.map(|(document, row)| {
        if !matches(document) {
            return None;
        }
        let visibility = if query.hide_expired && row.expires < now {
            Visibility::Hidden
        } else {
            Visibility::Visible
        };
        (row.updated >= since).then_some(visibility)
    });
    Ok(states.collect())
}

/// Returns, for each document, whether it is abandoned. A document is abandoned if its publisher is
/// in `query.silent_publishers`, unless the document is in `query.still_used`.
pub(crate) fn abandoned(snapshot: &Snapshot, query: &Query) -> tantivy::Result<Vec<bool>> {
    let mut abandoned = Vec::with_capacity(snapshot.len());
    for (_, segment) in snapshot.segments() {
        abandoned.append(&mut published_by(segment, &query.silent_publishers)?);
    }
    for (publisher, slug) in &query.still_used {
        let key = snapshot.fields.key_term(publisher, slug);
        snapshot.for_each_with(&key, |document| abandoned[document] = false)?;
    }
    Ok(abandoned)
}

/// Returns, for each document in the segment, whether its publisher is in `set`.
fn published_by(
    segment: &SegmentReader,
    set: &BTreeSet<PublisherKey>,
) -> tantivy::Result<Vec<bool>> {
    let documents = segment.max_doc();
    let publishers = segment.fast_fields().bytes(column::PUBLISHER)?;
    let publishers = match publishers {
        Some(publishers) if !set.is_empty() => publishers,
        _ => return Ok(vec![false; documents as usize]),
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
