//! Links documents to the solution that they belong to, so that a solution is one hit.

use std::collections::{BTreeMap, HashMap};

use tantivy::SegmentReader;

use crate::schema::column;

/// Links that are followed at most, as from a pilot to a service to its software.
const DEPTH_MAX: usize = 3;

/// A document that belongs to another.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Member {
    pub(crate) document: usize,
    pub(crate) solution: usize,
    /// Whether the solution is shown in its place, or beside it.
    pub(crate) is_folded: bool,
}

/// Returns the members among the live documents. Each segment comes with the number of its first
/// document.
pub(crate) fn members(segments: &[(usize, &SegmentReader)]) -> tantivy::Result<Vec<Member>> {
    let anchors: HashMap<u64, usize> = values(segments, column::ANCHOR)?.into_iter().collect();
    let mut links = BTreeMap::new();
    for (column, is_folded) in [(column::PART_OF, true), (column::REPORT_ON, false)] {
        for (anchor, document) in values(segments, column)? {
            if let Some(parent) = anchors.get(&anchor) {
                links.entry(document).or_insert((*parent, is_folded));
            }
        }
    }
    let members = links
        .iter()
        .filter_map(|(&document, &(parent, is_folded))| {
            let ancestors = std::iter::successors(Some(parent), |at| Some(links.get(at)?.0));
            // Documents that name each other in a circle belong to nothing.
            let solution = ancestors
                .take(DEPTH_MAX)
                .find(|at| !links.contains_key(at))?;
            Some(Member {
                document,
                solution,
                is_folded,
            })
        });
    Ok(members.collect())
}

fn values(segments: &[(usize, &SegmentReader)], name: &str) -> tantivy::Result<Vec<(u64, usize)>> {
    let mut values = Vec::new();
    for (first, segment) in segments {
        let column = segment.fast_fields().u64(name)?;
        for document in segment.doc_ids_alive() {
            values.extend(
                column
                    .values_for_doc(document)
                    .map(|value| (value, first + document as usize)),
            );
        }
    }
    Ok(values)
}
