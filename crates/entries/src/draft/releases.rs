//! Records where an asset's release comes from, and which releases preceded it.

use crate::entry::Entry;
use crate::schema::asset::EARLIER_RELEASES_MAX;
use crate::tree::{Tree, TreeMap};

const FIELD: &str = "earlier_releases";
/// Maximum encoded size of the earlier releases, which leaves most of an entry to its author.
const BYTES_MAX: usize = 8 * 1024;

/// Sets `commit` and `earlier_releases` in the asset `root`.
pub(super) fn record(root: &mut TreeMap, previous: Option<&Entry>, commit: Option<&str>) {
    let Some(Tree::Map(body)) = root.get_mut("body") else {
        return;
    };
    if let Some(commit) = commit {
        body.insert("commit", Tree::from(commit));
    }
    let Some(before) = previous.and_then(Entry::body) else {
        return;
    };

    // Between two releases the author may correct the list, for example to remove a name.
    let is_release = body.get("version") != before.get("version");
    if body.get("mirror").is_some() || (!is_release && body.get(FIELD).is_some()) {
        return;
    }

    let mut releases = before.items(FIELD).to_vec();
    if is_release && let Some(version) = before.get("version") {
        let mut release = TreeMap::default();
        release.insert("version", version.clone());
        if let Some(notes) = before.get("release_notes") {
            release.insert("notes", notes.clone());
        }
        if let Some(commit) = before.get("commit") {
            release.insert("commit", commit.clone());
        }
        releases.insert(0, Tree::Map(release));
    }

    releases.truncate(EARLIER_RELEASES_MAX);
    let mut bytes = 0;
    releases.retain(|release| {
        bytes += release.encode().len();
        bytes <= BYTES_MAX
    });
    if !releases.is_empty() {
        body.insert(FIELD, Tree::List(releases));
    }
}
