//! Digest that binds a confirmation to the plan the user saw.
//!
//! While the user reviews the plan, the node may sign a head automatically to update the `node`
//! entry or renew the catalog. The digest therefore excludes the `node` entry and the sequence
//! numbers in references to our own entries. It also excludes the dates set during publishing.

use kreisnetz_catalog::{Change, Leaf};
use kreisnetz_entries::ENTRY_BYTES_MAX;
use kreisnetz_entries::entry::EntryRef;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::tree::{Tree, TreeMap};
use kreisnetz_identity::{Digest, PublisherId};

/// Returns a digest that identifies the planned `changes`. `leaves` is the current content of the
/// catalog.
pub(super) fn digest(own: PublisherId, leaves: &[Leaf], changes: &[Change]) -> String {
    let is_node = |kind: &str| kind == Kind::Node.name();
    let lines = changes.iter().filter_map(|change| match change {
        Change::Put { kind, .. } if is_node(kind) => None,
        Change::Put { slug, entry, .. } => {
            Some(format!("+{slug} {}\n", content_digest(own, entry)))
        }
        Change::Withdraw { slug, reason } => {
            let version = leaves
                .iter()
                .find(|leaf| leaf.slug() == slug && !is_node(leaf.kind()))
                .and_then(Leaf::entry)
                .map(|(digest, _)| digest.to_string());
            Some(format!(
                "-{slug} {reason} {}\n",
                version.unwrap_or_default()
            ))
        }
    });
    Digest::of(lines.collect::<String>().as_bytes()).to_string()
}

/// Combines a plan's `digest` and the `text` of the `node` draft into a new digest.
pub(super) fn with_node_draft(digest: &str, text: &str) -> String {
    Digest::of(format!("{digest}{text}").as_bytes()).to_string()
}

fn content_digest(own: PublisherId, entry: &[u8]) -> Digest {
    let Ok(Tree::Map(mut root)) = Tree::decode(entry, ENTRY_BYTES_MAX) else {
        return Digest::of(entry);
    };
    root.remove("issued");
    root.remove("modified");
    Digest::of(&strip_own_pins(own, &Tree::Map(root)).encode())
}

/// Removes the version from all references to our own entries.
fn strip_own_pins(own: PublisherId, tree: &Tree) -> Tree {
    match tree {
        Tree::List(items) => {
            Tree::List(items.iter().map(|item| strip_own_pins(own, item)).collect())
        }
        Tree::Map(map) => {
            let is_own = EntryRef::from_map(map).is_some_and(|to| to.publisher() == own);
            let mut stripped = TreeMap::default();
            for (key, value) in map.iter() {
                if !(is_own && matches!(key, "seq" | "digest")) {
                    stripped.insert(key, strip_own_pins(own, value));
                }
            }
            Tree::Map(stripped)
        }
        other => other.clone(),
    }
}
