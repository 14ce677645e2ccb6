//! Splits the preview of a proposal with many entries into pages of limited size.

use std::ops::Range;

use crate::table::Detail;
use kreisnetz_authoring::desk::{EntryChange, Preview, Values};

/// Maximum estimated size of the items on one page, in bytes of HTML.
const PAGE_BYTES: usize = 24_000;
/// Estimated bytes of HTML that markup and a label add to each line or value.
const LINE_BYTES: usize = 90;
/// Estimated size of the heading and markup for one entry, in bytes.
const ENTRY_BYTES: usize = 500;

/// The items of a preview, in display order.
pub(super) struct Items<'a> {
    pub(super) errors: Vec<String>,
    pub(super) warnings: Vec<String>,
    pub(super) facts: Vec<Detail>,
    pub(super) changes: Vec<&'a EntryChange>,
}

#[derive(Clone, Copy)]
pub(super) struct Position {
    /// The page number, starting at 1.
    pub(super) page: usize,
    pub(super) pages: usize,
}

impl Items<'_> {
    /// Keeps only the items on the `wanted` page. The page number is clamped to the valid range. A
    /// preview of a single entry always has one page.
    pub(super) fn select(&mut self, preview: &Preview, wanted: usize) -> Position {
        if preview.table.is_none() && preview.changes.len() <= 1 {
            return Position { page: 1, pages: 1 };
        }
        let pages = split(self.sizes());
        let page = wanted.clamp(1, pages.len().max(1));
        let shown = pages.get(page - 1).cloned().unwrap_or_default();
        let mut indices = 0..;
        let mut is_shown = || indices.next().is_some_and(|index| shown.contains(&index));
        self.errors.retain(|_| is_shown());
        self.warnings.retain(|_| is_shown());
        for fact in &mut self.facts {
            fact.lines.retain(|_| is_shown());
        }
        self.changes.retain(|_| is_shown());
        Position {
            page,
            pages: pages.len().max(1),
        }
    }

    fn sizes(&self) -> impl Iterator<Item = usize> {
        let texts = self.errors.iter().chain(&self.warnings).map(String::len);
        let lines = self.facts.iter().flat_map(|fact| &fact.lines);
        let lines = lines.map(|spans| spans.iter().map(|span| span.text.len()).sum::<usize>());
        let size = |values: &Values| -> usize {
            values.values().map(|text| text.len() + LINE_BYTES).sum()
        };
        // A changed value appears in the difference and in the complete entry.
        let entries = self.changes.iter().map(move |change| {
            let copies = if change.values_before.is_empty() {
                1
            } else {
                2
            };
            ENTRY_BYTES + size(&change.values_before) + copies * size(&change.values_after)
        });
        let lines = texts.chain(lines).map(|bytes| bytes + LINE_BYTES);
        lines.chain(entries)
    }
}

/// Returns the indices of the items on each page. An oversized item gets a page of its own.
fn split(sizes: impl Iterator<Item = usize>) -> Vec<Range<usize>> {
    let (mut pages, mut used) = (Vec::<Range<usize>>::new(), 0);
    for (index, size) in sizes.enumerate() {
        match pages.last_mut() {
            Some(page) if used + size <= PAGE_BYTES => page.end += 1,
            _ => {
                pages.push(index..index + 1);
                used = 0;
            }
        }
        used += size;
    }
    pages
}
