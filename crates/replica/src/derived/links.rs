//! The ids and keys by which the search index relates entries.

use kreisnetz_entries::Slug;
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::vocabulary::AssetType;
use kreisnetz_entries::vocabulary::State;
use kreisnetz_identity::{Digest, PublisherId};
use kreisnetz_interop::publiccode::normalise_url;

use super::Subject;

/// The role in which an entry is referenced. An entry has a separate search index id for each role.
#[derive(Clone, Copy)]
pub(crate) enum AnchorRole {
    Entry,
    /// The software that a service runs on.
    Software,
}

/// Returns the numeric ID by which the search index refers to an entry in the given `role`.
pub(crate) fn anchor(role: AnchorRole, publisher: PublisherId, slug: &Slug) -> u64 {
    let parts = [
        &[role as u8][..],
        publisher.as_bytes(),
        slug.as_str().as_bytes(),
    ];
    let digest = Digest::of(&parts.concat());
    u64::from_be_bytes(std::array::from_fn(|at| digest.as_bytes()[at]))
}

/// Returns the index keys by which `entry` is looked up, except those of its funding.
pub(crate) fn keys(entry: &Entry) -> Vec<String> {
    let repository = entry.asset().and_then(|asset| asset.repository());
    let mut keys: Vec<_> = repository.and_then(source_key).into_iter().collect();

    let Some(kind) = entry.kind() else {
        return keys;
    };
    if matches!(entry.state(), Some(State::Discontinued | State::Closed)) {
        return keys;
    }
    if entry.mirror().is_some() {
        keys.extend(entry.tasks().map(mirror_key));
        return keys;
    }

    keys.extend(entry.tasks().map(|task| task_key(kind, task)));
    let is_plan = entry.asset().and_then(|asset| asset.asset_type()) == Some(AssetType::Strategy);
    if matches!(kind, Kind::Asset | Kind::Service) && !is_plan {
        keys.extend(entry.tasks().map(own_work_key));
    }
    keys
}

/// Returns the index key for the entries of a kind that name a task, unless they are discontinued,
/// closed or mirrors.
pub fn task_key(kind: Kind, task: &str) -> String {
    format!("{kind} {task}")
}

/// Returns the index key for the mirrors that name a task.
///
/// A lookup returns only a few entries of each county. Under a common key, its mirrors would crowd
/// out its own work.
pub fn mirror_key(task: &str) -> String {
    format!("mirrors {task}")
}

/// Returns the index key for the services and assets that their publishers have for a task. Plans and
/// mirrors are not among them.
pub fn own_work_key(task: &str) -> String {
    format!("has {task}")
}

/// Returns the index key for the assets whose source code is at `url`, or `None` for a bare host.
pub fn source_key(url: &str) -> Option<String> {
    let address = normalise_url(url);
    address.contains('/').then(|| format!("source {address}"))
}

/// Returns the index key for the entries funded by the given programme.
pub fn funding_key((publisher, slug): &Subject) -> String {
    format!("funding {publisher}/{slug}")
}
