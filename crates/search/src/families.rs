//! Groups related documents under a root document (the *solution*), so that they can be shown as
//! one hit.

use std::collections::{BTreeMap, HashMap};

use tantivy::SegmentReader;

use crate::schema::column;

/// Maximum length of a link chain, such as pilot → service → software.
const DEPTH_MAX: usize = 3;

/// A document that is grouped under a root document.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Member {
    pub(crate) document: usize,
    pub(crate) solution: usize,
    /// Whether this document is hidden in search results and represented by the root document of
    /// its group.
    pub(crate) is_folded: bool,
}

/// Finds the root of every document that has a parent.
///
/// Each item of `segments` holds a segment's first document number and its reader.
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
            let parent_of = |child: &usize| links.get(child).map(|(parent, _)| *parent);
            let ancestors = std::iter::successors(Some(parent), parent_of);
            // Chains that are cyclic or too long have no solution.
            let solution = ancestors
                .take(DEPTH_MAX)
                .find(|document_id| !links.contains_key(document_id))?;
            Some(Member {
                document,
                solution,
                is_folded,
            })
        });
    Ok(members.collect())
}

/// Converts groups of anchor IDs (see [`crate::Family`]) to groups of document numbers. Drops
/// groups with fewer than two documents.
pub(crate) fn solutions(
    segments: &[(usize, &SegmentReader)],
    groups: &[Vec<u64>],
) -> tantivy::Result<Vec<Vec<usize>>> {
    let anchors = groups.iter().flatten();
    let mut documents: HashMap<u64, Option<usize>> =
        anchors.map(|anchor| (*anchor, None)).collect();
    for (anchor, document) in values(segments, column::ANCHOR)? {
        if let Some(slot) = documents.get_mut(&anchor) {
            *slot = Some(document);
        }
    }

    let resolve = |group: &Vec<u64>| -> Vec<usize> {
        let found = group.iter().filter_map(|anchor| *documents.get(anchor)?);
        found.collect()
    };
    let resolved = groups.iter().map(resolve);
    Ok(resolved.filter(|group| group.len() > 1).collect())
}

/// Folds each group into a single search result, ignoring documents that fail `filter`.
///
/// The first document of a group is shown and the rest are hidden. Returns the hidden ones.
pub(crate) fn fold(groups: &[Vec<usize>], filter: impl Fn(usize) -> bool) -> Vec<Member> {
    let mut members = Vec::new();
    for group in groups {
        let mut passing = group.iter().copied().filter(|document| filter(*document));
        if let Some(solution) = passing.next() {
            members.extend(passing.map(|document| Member {
                document,
                solution,
                is_folded: true,
            }));
        }
    }
    members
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
