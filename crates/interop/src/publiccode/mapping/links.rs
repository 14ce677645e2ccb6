//! Maps links to the software's pages.

use super::super::draft::{Draft, Link};
use super::super::reader::{Entry, Reader};

const LINKS_MAX: usize = 12;

/// Adds the URL in `entry` to the draft's links, unless the draft already has that link.
pub(crate) fn link(
    reader: &mut Reader<'_>,
    draft: &mut Draft,
    entry: &Entry<'_>,
    rel: &'static str,
) {
    if let Some(url) = reader.url(entry) {
        let link = Link { rel, url };
        if !draft.links.contains(&link) {
            draft.links.push(link);
        }
    }
}

/// Truncates the links to `LINKS_MAX`. Called after all keys have been read.
pub(crate) fn finish(reader: &mut Reader<'_>, draft: &mut Draft, root_entry: &Entry<'_>) {
    let entry = Entry {
        path: "links".to_owned(),
        ..root_entry.clone()
    };
    reader.limit(&entry, &mut draft.links, LINKS_MAX);
}
