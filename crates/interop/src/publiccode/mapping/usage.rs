//! Reads `usedBy` and counts the items of `fundedBy`. These are never treated as adoptions.

use super::super::finding::slug;
use super::super::reader::{Entry, Reader, is_placeholder};
use super::dedup;
use crate::publiccode::persons;
use kreisnetz_entries::schema::mirror::USED_BY_MAX;

/// Returns the names in `usedBy` that are not those of persons, and records the count as a finding.
pub(crate) fn used_by(reader: &mut Reader<'_>, entry: &Entry<'_>) -> Vec<String> {
    let items = reader.items(entry);
    count_items(reader, entry, &items, slug::USED_BY);

    let names = items
        .iter()
        .filter_map(|item| item.node.text())
        .map(str::trim);
    let names = names.filter(|name| {
        (1..=100).contains(&name.chars().count())
            && !is_placeholder(name)
            && persons::strip_persons(name).as_deref() == Some(name)
            && reader.personal_data.scrub_for_entry(name, "").text == *name
    });
    let mut names: Vec<_> = names.take(USED_BY_MAX).map(str::to_owned).collect();
    dedup(&mut names);
    names
}

/// Counts the funders listed in `entry` and reports the count in a note.
pub(crate) fn funded_by(reader: &mut Reader<'_>, entry: &Entry<'_>) {
    let items = reader.items(entry);
    count_items(reader, entry, &items, slug::FUNDED_BY);
}

fn count_items(
    reader: &mut Reader<'_>,
    entry: &Entry<'_>,
    items: &[Entry<'_>],
    finding: &'static str,
) {
    for item in items {
        if let Some(text) = item.node.text()
            && is_placeholder(text)
        {
            reader.warn_value(item, slug::PLACEHOLDER, text);
            break;
        }
    }

    let is_blank = |item: &Entry<'_>| match item.node.text() {
        Some(text) => text.trim().is_empty() || is_placeholder(text),
        None => item.node.pairs().is_empty(),
    };
    let count = items.iter().filter(|item| !is_blank(item)).count();
    if count > 0 {
        reader.note(entry, finding, &[("count", count.to_string())]);
    }
}
