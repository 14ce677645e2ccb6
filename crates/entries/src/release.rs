//! Releases of an asset: their names, the digest of their main files, and their order.

use std::collections::BTreeSet;

use kreisnetz_identity::Digest;

use crate::entry::{Entry, EntryParseError};
use crate::kind::Kind;
use crate::manifest::{FileMode, ManifestFile};
use crate::path::{SafePath, WHOLE_FOLDER};
use crate::schema::asset::EARLIER_RELEASES_MAX;
use crate::tree::{Tree, TreeMap};
use crate::vocabulary::MAIN_ROLES;

pub use crate::schema::asset::DIGEST_FIELD;
pub use crate::schema::recall::{DIGESTS_FIELD, DIGESTS_MAX};

/// The name of files that were published without a version.
pub const FIRST_EDITION: &str = "0";
/// The reason of the recalls that a recovery signs. They are recognised by it, so it must not change.
pub const THEFT_REASON: &str = "Diese Fassung wurde mit einem entwendeten Schlüssel veröffentlicht und stammt nicht von uns. Bitte verwenden Sie ihre Dateien nicht.";

pub(crate) const HISTORY_FIELD: &str = "earlier_releases";
/// The size from which earlier releases lose their notes, which leaves most of an entry to its author.
const HISTORY_BYTES_MAX: usize = 8 * 1024;
/// A higher number is a year or a date, which must not be counted up.
const EDITION_MAX: u16 = 999;

/// What an asset offered at one time.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct Release {
    /// The digest of the main files, as their publisher states it. `None` if there are none.
    pub digest: Option<Digest>,
    pub version: Option<String>,
}

impl Release {
    pub const UNKNOWN: Self = Self {
        digest: None,
        version: None,
    };

    /// Returns a release of which at most the version is known.
    pub fn named(version: Option<&str>) -> Self {
        Self {
            digest: None,
            version: version.map(str::to_owned),
        }
    }

    /// Returns the name by which recalls know this release, or `None` if nothing tells it from
    /// the entry's other releases.
    pub fn name(&self) -> Option<&str> {
        match (&self.version, self.digest) {
            (Some(version), _) => Some(version),
            (None, Some(_)) => Some(FIRST_EDITION),
            (None, None) => None,
        }
    }

    fn from_map(map: &TreeMap) -> Self {
        let digest = map.get(DIGEST_FIELD).and_then(Tree::as_bytes32);
        Self {
            digest: digest.map(Digest::from_bytes),
            version: map.text("version").map(str::to_owned),
        }
    }

    /// Returns this as an item of the history, unless it is unknown.
    pub(crate) fn to_item(&self) -> Option<TreeMap> {
        let mut item = TreeMap::default();
        item.insert("version", Tree::from(self.name()?));
        if let Some(digest) = self.digest {
            item.insert(DIGEST_FIELD, Tree::from(digest));
        }
        Some(item)
    }
}

impl Entry {
    /// Returns the release on offer. Only an asset has a known one.
    pub fn release(&self) -> Release {
        match self.body() {
            Some(body) if self.kind() == Some(Kind::Asset) => Release::from_map(body),
            _ => Release::UNKNOWN,
        }
    }

    /// Returns the digest of those `files` that this entry lists as its main files.
    pub fn main_digest(&self, files: &[ManifestFile]) -> Option<Digest> {
        main_digest(self.body()?, files)
    }

    /// Returns the current release, and then the earlier ones from the newest to the oldest. A
    /// release to which the publisher has returned occurs twice.
    pub fn known_releases(&self) -> Vec<Release> {
        let items = self.history().iter().take(EARLIER_RELEASES_MAX);
        let earlier = items.filter_map(Tree::as_map).map(Release::from_map);
        std::iter::once(self.release()).chain(earlier).collect()
    }

    /// Whether the release `name` first appeared before `than`, or has a lower number.
    pub fn is_older(&self, name: &str, than: &str) -> bool {
        let known = self.known_releases();
        let age = |name| known.iter().rposition(|known| known.name() == Some(name));
        let came_earlier = age(name)
            .zip(age(than))
            .is_some_and(|(age, other)| age > other);
        came_earlier || has_lower_number(name, than)
    }

    /// Whether there may have been releases before the known ones.
    pub fn is_history_full(&self) -> bool {
        self.history().len() >= EARLIER_RELEASES_MAX
    }

    /// Whether the program numbers this asset's releases, because its author has named none.
    pub fn counts_editions(&self) -> bool {
        if self.kind() != Some(Kind::Asset) || self.mirror().is_some() {
            return false;
        }
        let Some(version) = self.content_version() else {
            return true;
        };
        let began_unnamed = self
            .history()
            .iter()
            .any(|item| name_of(item) == Some(FIRST_EDITION));
        edition(version).is_some() && (began_unnamed || self.is_history_full())
    }

    /// Returns the number of the next edition. It skips those that a thief has used up.
    pub(crate) fn next_edition(&self, is_recalled: impl Fn(&str) -> bool) -> String {
        let known = self.known_releases();
        let editions = known.iter().filter_map(|release| edition(release.name()?));
        let next = editions.max().unwrap_or(0) + 1;
        let mut names = (next..=EDITION_MAX).map(|number| number.to_string());
        names
            .find(|name| !is_recalled(name))
            .unwrap_or_else(|| next.to_string())
    }

    /// Returns this entry as it takes the place of its successor `undone` again. Others may have
    /// saved that release, so it stays in the history.
    ///
    /// # Errors
    ///
    /// Fails if the entry becomes too large.
    pub fn restored_after(&self, undone: &Self) -> Result<Self, EntryParseError> {
        let releases = [self.release(), undone.release()];
        if releases[0].name() == releases[1].name() || self.mirror().is_some() {
            return Ok(self.clone());
        }

        let mut history = self.history().to_vec();
        for item in releases.iter().filter_map(Release::to_item) {
            remember(&mut history, item);
        }
        let mut root = self.root().clone();
        if let Some(Tree::Map(body)) = root.get_mut("body") {
            body.insert(HISTORY_FIELD, Tree::List(history));
        }
        Self::parse(&Tree::Map(root).encode())
    }

    pub(crate) fn history(&self) -> &[Tree] {
        self.body().map_or(&[], |body| body.items(HISTORY_FIELD))
    }
}

/// Returns the name of an item of the history.
pub(crate) fn name_of(item: &Tree) -> Option<&str> {
    item.as_map()?.text("version")
}

/// Adds `item` to `history`. A release that is listed already keeps its place, which tells its age.
pub(crate) fn remember(history: &mut Vec<Tree>, item: TreeMap) {
    let item = Tree::Map(item);
    match history
        .iter_mut()
        .find(|listed| name_of(listed) == name_of(&item))
    {
        Some(listed) => *listed = item,
        None => history.insert(0, item),
    }
    history.truncate(EARLIER_RELEASES_MAX);

    // Recalls need the names and digests, so only notes make room.
    let mut bytes = 0;
    for item in history {
        bytes += item.encode().len();
        if bytes > HISTORY_BYTES_MAX
            && let Tree::Map(item) = item
        {
            item.remove("notes");
        }
    }
}

/// Returns the digest of those `files` that `body` lists as main files, or `None` if there are none.
///
/// Paths count from the listed one, because a renamed archive or folder is no other release.
pub(crate) fn main_digest(body: &TreeMap, files: &[ManifestFile]) -> Option<Digest> {
    let listing = |file: &TreeMap| {
        let path = SafePath::parse_listed(file.text("path")?).ok()?;
        Some((
            path,
            file.text("role")
                .is_some_and(|role| MAIN_ROLES.contains(&role)),
        ))
    };
    let listed: Vec<_> = body
        .items("files")
        .iter()
        .filter_map(Tree::as_map)
        .filter_map(listing)
        .collect();

    let mut records = BTreeSet::new();
    for file in files {
        // An attachment can lie inside a main folder, so the closest listing decides.
        let closest = listed
            .iter()
            .filter(|(path, _)| file.path().is_within(path))
            .max_by_key(|(path, is_main)| (depth(path), *is_main));
        if let Some((path, true)) = closest {
            let below: Vec<&str> = file.path().parts().skip(depth(path)).collect();
            let mode = match file.mode() {
                FileMode::Regular => 0,
                FileMode::Executable => 1,
                FileMode::Link(_) => 2,
            };
            records.insert((below.join("/"), file.sha256(), mode));
        }
    }
    if records.is_empty() {
        return None;
    }

    let records = records.into_iter().map(|(path, sha256, mode)| {
        Tree::List(vec![
            Tree::from(path),
            Tree::Bytes(sha256.to_vec()),
            Tree::Uint(mode),
        ])
    });
    Some(Digest::of(&Tree::List(records.collect()).encode()))
}

fn depth(listed: &SafePath) -> usize {
    if listed.as_str() == WHOLE_FOLDER {
        0
    } else {
        listed.parts().count()
    }
}

fn edition(name: &str) -> Option<u16> {
    name.parse().ok().filter(|number| *number <= EDITION_MAX)
}

/// Whether both names begin with a digit, and the first number that differs is lower in `name`.
fn has_lower_number(name: &str, than: &str) -> bool {
    let is_numeric = |name: &str| name.starts_with(|c: char| c.is_ascii_digit());
    let differing = numbers(name)
        .zip(numbers(than))
        .find(|(number, other)| number != other);
    is_numeric(name) && is_numeric(than) && differing.is_some_and(|(number, other)| number < other)
}

fn numbers(name: &str) -> impl Iterator<Item = u128> {
    name.split(|c: char| !c.is_ascii_digit())
        .filter(|digits| !digits.is_empty())
        .map(|digits| digits.parse().unwrap_or(u128::MAX))
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    fn table(fields: [(&str, &str); 2]) -> TreeMap {
        fields
            .into_iter()
            .map(|(key, text)| (key, Tree::from(text)))
            .collect()
    }

    fn digest(listed: &[(&str, &str)], files: &[(&str, u8)]) -> Option<Digest> {
        let listed = listed
            .iter()
            .map(|(path, role)| Tree::Map(table([("path", path), ("role", role)])));
        let body = TreeMap::from_iter([("files", Tree::List(listed.collect()))]);
        let files: Vec<_> = files
            .iter()
            .map(|(path, byte)| ManifestFile::new(path.parse().unwrap(), 1, [*byte; 32], [0; 32]))
            .collect();
        main_digest(&body, &files)
    }

    #[test]
    fn digest_ignores_listed_names_and_attachments() {
        let whole = digest(&[(".", "main")], &[(".a", 1)]);
        assert_eq!(
            whole.unwrap().to_string(),
            "c511ce52dce03e40d4d6f49823029101d05b50095662a09a7e803f658b9daec5"
        );
        assert_eq!(whole, digest(&[("app", "source")], &[("app/.a", 1)]));
        assert_eq!(
            whole,
            digest(&[(".", "main"), ("b", "logo")], &[(".a", 1), ("b", 2)])
        );
        assert_ne!(whole, digest(&[(".", "main")], &[(".a", 2)]));
        assert_ne!(whole, digest(&[(".", "main")], &[("a", 1)]));
        assert_eq!(
            digest(&[("a", "main")], &[("a", 1)]),
            digest(&[("b", "main")], &[("b", 1)])
        );
        assert_eq!(digest(&[("a", "logo")], &[("a", 1)]), None);
    }

    #[test]
    fn first_differing_number_decides() {
        for (lower, higher) in [
            ("2.9", "2.10"),
            ("2.5.0-ue45", "2.5.0-ue47"),
            ("3.1.2044", "3.2.0"),
        ] {
            assert!(has_lower_number(lower, higher) && !has_lower_number(higher, lower));
        }
        for (one, other) in [("2.0", "2.0-rc1"), ("git-1a", "git-2b"), ("Herbst", "1")] {
            assert!(!has_lower_number(one, other) && !has_lower_number(other, one));
        }
    }

    #[test]
    fn long_notes_displace_no_release() {
        let mut history = Vec::new();
        for number in 0..12 {
            remember(
                &mut history,
                table([
                    ("version", &number.to_string()),
                    ("notes", &"x".repeat(2000)),
                ]),
            );
        }
        assert_eq!(history.len(), EARLIER_RELEASES_MAX);
        assert!(Tree::List(history).encode().len() < HISTORY_BYTES_MAX + 1024);
    }
}
