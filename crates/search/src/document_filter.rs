//! Selects the documents that a query may see.

use std::collections::BTreeSet;

use tantivy::SegmentReader;

use crate::document::PublisherKey;
use crate::query::Query;
use crate::schema::column;
use crate::snapshot::Snapshot;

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

    for id in &query.excluded {
        let term = snapshot.fields.id_term(*id);
        snapshot.for_each_with(&term, |document| admitted[document] = false)?;
    }
    Ok(admitted)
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
