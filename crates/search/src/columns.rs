//! Per-document values used for filtering and ranking.

use std::collections::BTreeMap;

use tantivy::SegmentReader;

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

        let mut by_ordinal = Vec::new();
        if let Some(publishers) = &publishers {
            let mut keys = publishers.dictionary().stream()?;
            while keys.advance() {
                let next = numbers.len() as u32;
                by_ordinal.push(*numbers.entry(keys.key().to_vec()).or_insert(next));
            }
        }

        let publisher = |document| {
            let ordinal = publishers.as_ref()?.ords().first(document)?;
            by_ordinal.get(ordinal as usize).copied()
        };
        let narrow = |number: Option<u64>| number.unwrap_or(0).try_into().unwrap_or(u32::MAX);
        rows.extend((0..segment.max_doc()).map(|document| {
            Row {
                updated: updated.first(document).unwrap_or_default(),
                expires: expires.first(document).unwrap_or(i64::MAX),
                adopters: narrow(adopters.first(document)),
                is_evaluated: evaluated.first(document).unwrap_or_default(),
                was_in_use: was_in_use.first(document).unwrap_or_default(),
                is_author_counted: author_counted.first(document).unwrap_or_default(),
                is_unready: unready.first(document).unwrap_or_default(),
                publisher: publisher(document).unwrap_or_default(),
                reference: narrow(
                    references
                        .as_ref()
                        .and_then(|all| all.ords().first(document)),
                ),
            }
        }));
    }

    Ok(Table {
        rows,
        publishers: numbers,
    })
}
