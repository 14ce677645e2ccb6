//! Records which release an asset offers, where it comes from, and which releases preceded it.

use super::{Context, files};
use crate::entry::Entry;
use crate::manifest::Manifest;
use crate::release::{DIGEST_FIELD, HISTORY_FIELD, Release, main_digest, name_of, remember};
use crate::tree::{Tree, TreeMap};

/// Sets the commit, the digest, the number of an edition and the history in the asset `root`.
pub(super) fn record(
    root: &mut TreeMap,
    manifest: Option<&Manifest>,
    previous: Option<&Entry>,
    context: &dyn Context,
) {
    let Some(Tree::Map(body)) = root.get_mut("body") else {
        return;
    };
    if let Some(commit) = context.commit() {
        body.insert("commit", Tree::from(commit));
    }
    // A mirror only repeats what its source says.
    if body.get("mirror").is_some() {
        return;
    }
    let digest = manifest.and_then(|manifest| main_digest(body, manifest.files()));
    if let Some(digest) = digest {
        body.insert(DIGEST_FIELD, Tree::from(digest));
    }
    let Some((previous, before)) = previous.zip(previous.and_then(Entry::body)) else {
        return;
    };

    let last = previous.release();
    let has_same_files = digest == last.digest;

    if body.get("version").is_none() && previous.counts_editions() {
        let had_files = files::listed(before).iter().any(|file| file.is_main);
        let is_first = !had_files && previous.history().is_empty();
        if !has_same_files && !is_first {
            let edition = previous.next_edition(|name| context.is_recalled(previous.slug(), name));
            body.insert("version", Tree::from(edition));
        } else if let Some(version) = before.get("version") {
            body.insert("version", version.clone());
        }
    }

    let mut history = previous.history().to_vec();
    if body.get("version") == before.get("version") {
        if let Some(drafted) = body.get(HISTORY_FIELD) {
            history = corrected(&history, drafted.items().to_vec());
        }
    } else if let Some(item) = history_item(&last, before) {
        remember(&mut history, item);
    }
    if !history.is_empty() {
        body.insert(HISTORY_FIELD, Tree::List(history));
    }
}

/// Returns what the history keeps of `release`, which the asset `body` offered.
fn history_item(release: &Release, body: &TreeMap) -> Option<TreeMap> {
    let mut item = release.to_item()?;
    for (from, to) in [("release_notes", "notes"), ("commit", "commit")] {
        if let Some(value) = body.get(from) {
            item.insert(to, value.clone());
        }
    }
    Some(item)
}

/// Applies an author's corrections, for example of notes that name a person. Every `published`
/// release keeps its name and its digest, because a recall may need them.
fn corrected(published: &[Tree], mut drafted: Vec<Tree>) -> Vec<Tree> {
    let mut history = Vec::new();
    for release in published.iter().filter_map(Tree::as_map) {
        let index = drafted
            .iter()
            .position(|item| name_of(item) == release.text("version"));
        let mut item = match index.map(|index| drafted.remove(index)) {
            Some(Tree::Map(item)) => item,
            _ => TreeMap::default(),
        };
        for key in ["version", DIGEST_FIELD] {
            if let Some(value) = release.get(key) {
                item.insert(key, value.clone());
            }
        }
        history.push(Tree::Map(item));
    }
    history.extend(drafted);
    history
}
