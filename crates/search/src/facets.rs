//! Facet counting.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use tantivy::SegmentReader;
use tantivy::columnar::StrColumn;

use crate::families::Member;
use crate::limits::FACET_VALUES_MAX;
use crate::schema::{FACET_SEPARATOR, column};

/// Value counts by facet name, most frequent first.
pub(crate) type FacetCounts = BTreeMap<String, Vec<(String, u64)>>;

/// The facet values of all documents in a snapshot.
pub(crate) struct FacetTable {
    /// Maps `name U+001F value` to a value ID.
    ids: BTreeMap<String, u32>,
    /// Start offset of each document's values, followed by the end offset.
    starts: Vec<u32>,
    values: Vec<u32>,
    /// Number of documents per value ID.
    totals: Vec<u64>,
}

impl FacetTable {
    pub(crate) fn read(segments: &[SegmentReader]) -> tantivy::Result<Self> {
        let mut ids = BTreeMap::new();
        let mut starts = vec![0];
        let mut values: Vec<u32> = Vec::new();
        for segment in segments {
            let Some(column) = segment.fast_fields().str(column::FACET)? else {
                starts.extend((0..segment.max_doc()).map(|_| values.len() as u32));
                continue;
            };

            let by_ordinal = assign_ids(&column, &mut ids)?;
            for document in 0..segment.max_doc() {
                values.extend(
                    column
                        .term_ords(document)
                        .filter_map(|ordinal| by_ordinal.get(ordinal as usize)),
                );
                starts.push(values.len() as u32);
            }
        }

        values.shrink_to_fit();
        let mut totals = vec![0; ids.len()];
        for value in &values {
            totals[*value as usize] += 1;
        }
        Ok(Self {
            totals,
            ids,
            starts,
            values,
        })
    }

    /// Counts the `visible` hits for each facet value.
    ///
    /// A hit also counts towards the values of the documents merged into it, which are listed in
    /// `folded` and `represented`. `represented` must be grouped by hit.
    pub(crate) fn count(
        &self,
        visible: &[usize],
        folded: &[Member],
        represented: &[Member],
    ) -> FacetCounts {
        let mut counts = self.count_values(visible);
        self.count_represented(represented, &mut counts);
        self.count_folded(folded, &mut counts);
        self.group_by_facet(&counts)
    }

    /// Adds the values that a hit has only through the documents that it represents.
    fn count_represented(&self, represented: &[Member], counts: &mut [u64]) {
        // The hit for which each value was last counted, so that it counts once per hit.
        let mut counted_for = vec![usize::MAX; counts.len()];
        for group in represented.chunk_by(|a, b| a.solution == b.solution) {
            let solution = group[0].solution;
            for value in self.values_of(solution) {
                counted_for[*value as usize] = solution;
            }
            for value in group
                .iter()
                .flat_map(|member| self.values_of(member.document))
            {
                let value = *value as usize;
                if counted_for[value] != solution {
                    counted_for[value] = solution;
                    counts[value] += 1;
                }
            }
        }
    }

    /// Adds each value of a folded document that its hit lacks.
    fn count_folded(&self, folded: &[Member], counts: &mut [u64]) {
        for member in folded {
            for value in self.values_of(member.document) {
                if !self.values_of(member.solution).contains(value) {
                    counts[*value as usize] += 1;
                }
            }
        }
    }

    /// Converts counts by value ID to the most frequent values of each facet.
    fn group_by_facet(&self, counts: &[u64]) -> FacetCounts {
        let mut facets = FacetCounts::new();
        for (facet, id) in &self.ids {
            let count = counts[*id as usize];
            if count > 0
                && let Some((name, value)) = facet.split_once(FACET_SEPARATOR)
            {
                facets
                    .entry(name.to_owned())
                    .or_default()
                    .push((value.to_owned(), count));
            }
        }

        for values in facets.values_mut() {
            values.sort_by_key(|(_, count)| Reverse(*count));
            values.truncate(FACET_VALUES_MAX);
        }
        facets
    }

    /// Counts the facet values of `documents`, which must be sorted.
    fn count_values(&self, documents: &[usize]) -> Vec<u64> {
        let all = self.starts.len() - 1;
        if documents.len() <= all / 2 {
            let mut counts = vec![0; self.totals.len()];
            for document in documents {
                for value in self.values_of(*document) {
                    counts[*value as usize] += 1;
                }
            }
            return counts;
        }

        // With most documents selected, it is cheaper to subtract the others from the totals.
        let mut counts = self.totals.clone();
        let mut next = 0;
        for document in documents.iter().copied().chain([all]) {
            for value in &self.values[self.starts[next] as usize..self.starts[document] as usize] {
                counts[*value as usize] -= 1;
            }
            next = document + 1;
        }
        counts
    }

    fn values_of(&self, document: usize) -> &[u32] {
        &self.values[self.starts[document] as usize..self.starts[document + 1] as usize]
    }
}

/// Adds the facet values of one segment to `ids`. Returns their IDs, indexed by ordinal.
fn assign_ids(column: &StrColumn, ids: &mut BTreeMap<String, u32>) -> tantivy::Result<Vec<u32>> {
    let mut by_ordinal = Vec::new();
    let mut names = column.dictionary().stream()?;
    while names.advance() {
        let next = ids.len() as u32;
        let name = String::from_utf8_lossy(names.key()).into_owned();
        by_ordinal.push(*ids.entry(name).or_insert(next));
    }
    Ok(by_ordinal)
}
