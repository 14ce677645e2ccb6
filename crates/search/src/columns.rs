//! Per-document values used for filtering and ranking.

use std::collections::BTreeMap;

use tantivy::SegmentReader;
use tantivy::columnar::BytesColumn;

use crate::schema::column;

/// The values by which one document is filtered and ranked.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Row {
    /// Last modification, in Unix seconds.
    pub(crate) updated: i64,
    /// Expiry in Unix seconds, or `i64::MAX` if there is none.
    pub(crate) expires: i64,
    pub(crate) adopters: u32,
    pub(crate) is_evaluated: bool,
    pub(crate) was_in_use: bool,
    pub(crate) is_author_counted: bool,
    pub(crate) is_unready: bool,
    /// Sort key that orders the documents of a segment by their entry reference.
    pub(crate) reference: u32,
    /// A small numeric ID of the publisher, valid within this snapshot.
    pub(crate) publisher: u32,
}

/// The filtering and ranking values of all documents in a snapshot.
pub(crate) struct Table {
    /// One row per document, indexed by the document's number in the snapshot.
    pub(crate) rows: Vec<Row>,
    /// Maps a publisher's key to its [`Row::publisher`].
    pub(crate) publishers: BTreeMap<Vec<u8>, u32>,
}

pub(crate) fn read(segments: &[SegmentReader]) -> tantivy::Result<Table> {
    let mut rows = Vec::with_capacity(segments.iter().map(|one| one.max_doc() as usize).sum());
    let mut numbers: BTreeMap<Vec<u8>, u32> = BTreeMap::new();
    for segment in segments {
        let columns = segment.fast_fields();
        let updated = columns.i64(column::UPDATED)?;
        let expires = columns.i64(column::EXPIRES)?;
        let adopters = columns.u64(column::ADOPTERS)?;
        let evaluated = columns.bool(column::EVALUATED)?;
        let was_in_use = columns.bool(column::WAS_IN_USE)?;
        let author_counted = columns.bool(column::AUTHOR_COUNTED)?;
        let unready = columns.bool(column::UNREADY)?;
        let references = columns.str(column::REFERENCE)?;
        let publishers = columns.bytes(column::PUBLISHER)?;

        let by_ordinal = match &publishers {
            Some(publishers) => number_publishers(publishers, &mut numbers)?,
            None => Vec::new(),
        };
        let publisher = |document| {
            let ordinal = publishers.as_ref()?.ords().first(document)?;
            by_ordinal.get(ordinal as usize).copied()
        };
        let reference = |document| references.as_ref()?.ords().first(document);

        rows.extend((0..segment.max_doc()).map(|document| Row {
            updated: updated.first(document).unwrap_or_default(),
            expires: expires.first(document).unwrap_or(i64::MAX),
            adopters: narrow(adopters.first(document)),
            is_evaluated: evaluated.first(document).unwrap_or_default(),
            was_in_use: was_in_use.first(document).unwrap_or_default(),
            is_author_counted: author_counted.first(document).unwrap_or_default(),
            is_unready: unready.first(document).unwrap_or_default(),
            publisher: publisher(document).unwrap_or_default(),
            reference: narrow(reference(document)),
        }));
    }

    Ok(Table {
        rows,
        publishers: numbers,
    })
}

/// Adds the publishers of one segment to `numbers`. Returns their numbers, indexed by ordinal.
fn number_publishers(
    publishers: &BytesColumn,
    numbers: &mut BTreeMap<Vec<u8>, u32>,
) -> tantivy::Result<Vec<u32>> {
    let mut by_ordinal = Vec::new();
    let mut keys = publishers.dictionary().stream()?;
    while keys.advance() {
        let next = numbers.len() as u32;
        by_ordinal.push(*numbers.entry(keys.key().to_vec()).or_insert(next));
    }
    Ok(by_ordinal)
}

/// Converts a value to `u32`, saturating. A missing value is 0.
fn narrow(number: Option<u64>) -> u32 {
    number.unwrap_or(0).try_into().unwrap_or(u32::MAX)
}
