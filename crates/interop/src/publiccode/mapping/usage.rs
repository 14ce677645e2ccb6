//! Counts the items of `usedBy` and `fundedBy`. These are never treated as adoptions.

use super::super::finding::slug;
use super::super::reader::{Entry, Reader, is_placeholder};

/// Counts the users listed in `usedBy`, and records the count as a finding.
pub(crate) fn used_by(reader: &mut Reader<'_>, entry: &Entry<'_>) -> usize {
    count_items(reader, entry, slug::USED_BY)
}

/// Counts the funders listed in `entry` and reports the count in a note.
pub(crate) fn funded_by(reader: &mut Reader<'_>, entry: &Entry<'_>) {
    count_items(reader, entry, slug::FUNDED_BY);
}

fn count_items(reader: &mut Reader<'_>, entry: &Entry<'_>, finding: &'static str) -> usize {
    let items = reader.items(entry);
    let is_blank = |item: &&Entry<'_>| {
        item.node
            .text()
            .map_or(item.node.pairs().is_empty(), |text| {
                text.trim().is_empty() || is_placeholder(text)
            })
    };
    if let Some(placeholder) = items
        .iter()
        .filter(is_blank)
        .find(|item| item.node.text().is_some_and(is_placeholder))
    {
        reader.warn_value(
            placeholder,
            slug::PLACEHOLDER,
            placeholder.node.text().unwrap_or_default(),
        );
    }
    let count = items.len() - items.iter().filter(is_blank).count();
    if count > 0 {
        reader.note(entry, finding, &[("count", count.to_string())]);
    }
    count
}
