//! Releases: the sets of files that an asset offers.
//!
//! A release is signed as an entry of its own, with the slug `ASSET--ID`. Authors and readers see it as
//! part of its asset: [`Entry::split`] separates the two, and [`Entry::with_release`] joins them.

use jiff::civil::Date;
use kreisnetz_identity::Digest;
use serde::{Deserialize, Serialize};

use crate::draft::is_picture;
use crate::entry::{Entry, EntryParseError};
use crate::kind::Kind;
pub use crate::release_id::{ReleaseId, ReleaseIdError};
use crate::schema::FieldName;
pub use crate::schema::recall::RECALLED_MAX;
use crate::schema::release::NUMBER_MAX;
use crate::tree::{Tree, TreeMap};

/// The fields that an asset leaves to its release. The two share `files`.
const FIELDS: [&str; 8] = [
    "licence",
    "version",
    "released",
    "release_notes",
    "commit",
    "readme",
    "manifest",
    "pages",
];

/// What identifies, names and orders a release.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Release {
    /// The stated date, such as that of the commit, or else the day of its first publication.
    pub date: Date,
    pub number: u64,
    #[serde(with = "as_list")]
    pub version: Option<String>,
    /// The digest of the manifest.
    pub manifest: Digest,
}

impl Release {
    /// Returns `None` unless `entry` is a release whose ID matches its manifest.
    pub fn from_entry(entry: &Entry) -> Option<Self> {
        let view = entry.release()?;
        let release = Self {
            date: view.released().or(entry.issued())?,
            number: view.number()?,
            version: view.version().map(str::to_owned),
            manifest: entry.manifest()?.digest(),
        };
        (entry.slug().release_id() == Some(release.id())).then_some(release)
    }

    pub fn id(&self) -> ReleaseId {
        ReleaseId::of(&self.manifest)
    }

    /// Returns the sort key. Two machines of one publisher can give out the same number.
    pub fn order(&self) -> (u64, ReleaseId) {
        (self.number, self.id())
    }

    /// Returns the number with which the files of `manifest` come last, if `newest` does so now.
    pub fn next_number(newest: Option<&Self>, manifest: &Digest) -> u64 {
        match newest {
            Some(newest) if newest.manifest == *manifest => newest.number,
            Some(newest) => NUMBER_MAX.min(newest.number + 1),
            None => 1,
        }
    }

    /// Returns those of `releases` that `name` can mean: one by its ID, or else all with that version.
    pub fn named<'a>(releases: &'a [Self], name: &str) -> Vec<&'a Self> {
        let id = name.parse().ok();
        // Otherwise a release could take the ID of another as its version.
        if let Some(release) = releases.iter().find(|release| Some(release.id()) == id) {
            return vec![release];
        }
        releases
            .iter()
            .filter(|release| release.version.as_deref() == Some(name))
            .collect()
    }
}

/// Serialises an `Option` as a list. Our CBOR has no null, and postcard cannot omit a field.
mod as_list {
    use serde::{Deserialize, Deserializer, Serializer};

    pub(super) fn serialize<S: Serializer>(
        value: &Option<String>,
        serializer: S,
    ) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(value)
    }

    pub(super) fn deserialize<'de, D: Deserializer<'de>>(
        deserializer: D,
    ) -> Result<Option<String>, D::Error> {
        Ok(Vec::deserialize(deserializer)?.pop())
    }
}

/// Compares the leading digits and dots of two versions. Returns `false` if one has none.
pub fn is_lower(version: &str, than: &str) -> bool {
    leading_numbers(version)
        .zip(leading_numbers(than))
        .is_some_and(|(version, than)| version < than)
}

fn leading_numbers(version: &str) -> Option<Vec<u128>> {
    let start = version
        .split(|c: char| !c.is_ascii_digit() && c != '.')
        .next()?;
    let mut numbers: Vec<u128> = start
        .split('.')
        .map_while(|digits| digits.parse().ok())
        .collect();
    if numbers.is_empty() {
        return None;
    }
    // 1.0 is no lower than 1.0.0.
    while numbers.last() == Some(&0) {
        numbers.pop();
    }
    Some(numbers)
}

impl Entry {
    /// Returns this asset with the files and fields of `release`. Its bytes and its digest stay those
    /// that were signed. Other kinds of entry are returned as they are.
    pub fn with_release(mut self, release: Option<&Self>) -> Self {
        if self.kind() != Some(Kind::Asset) {
            return self;
        }
        let mut body = self.body().cloned().unwrap_or_default();
        // An asset that named files itself could pass them off as fine.
        body.remove("manifest");
        let mut files = body.items("files").to_vec();
        files.retain(is_picture);

        if let Some(release) = release {
            let mut own = release.body().cloned().unwrap_or_default();
            move_fields(&mut own, &mut body);
            files.splice(..0, own.items("files").iter().cloned());
            if let Some(modified) = release.modified().max(self.modified()) {
                self.root
                    .insert("modified", Tree::from(modified.to_string()));
            }
        }
        set_files(&mut body, files);
        self.root.insert("body", Tree::Map(body));
        self
    }

    /// Separates a drafted asset into the asset to sign, and the release that follows `newest`. Returns
    /// no release for an asset without files, or another kind of entry.
    pub fn split(&self, newest: Option<&Release>) -> Result<(Self, Option<Self>), EntryParseError> {
        let (Some(Kind::Asset), Some(manifest)) = (self.kind(), self.manifest()) else {
            return Ok((self.clone(), None));
        };
        let manifest = manifest.digest();

        let mut body = self.body().cloned().unwrap_or_default();
        let mut own = TreeMap::default();
        move_fields(&mut body, &mut own);
        let (pictures, files) = body.items("files").iter().cloned().partition(is_picture);
        set_files(&mut body, pictures);
        set_files(&mut own, files);
        own.insert(
            "number",
            Tree::Uint(Release::next_number(newest, &manifest)),
        );

        let mut asset = self.root.clone();
        asset.insert("body", Tree::Map(body));
        let today = Tree::from(self.root.text("modified").unwrap_or_default());
        let slug = self.slug().of_release(ReleaseId::of(&manifest));
        let release = TreeMap::from_iter([
            ("v", Tree::Uint(self.version())),
            ("kind", Tree::from(Kind::Release.name())),
            ("slug", Tree::from(slug.as_str())),
            ("issued", today.clone()),
            ("modified", today),
            ("body", Tree::Map(own)),
        ]);
        Ok((Self::from_root(asset)?, Some(Self::from_root(release)?)))
    }

    /// Returns `previous` if only the dates differ, and otherwise this with the earlier `issued`.
    pub fn replacing(mut self, previous: Option<&Self>) -> Result<Self, EntryParseError> {
        let Some(previous) = previous else {
            return Ok(self);
        };
        if crate::draft::is_unchanged(&self.root, previous) {
            return Ok(previous.clone());
        }
        if let Some(issued) = self.issued().min(previous.issued()) {
            self.root.insert("issued", Tree::from(issued.to_string()));
        }
        Self::from_root(self.root)
    }

    /// Returns this entry without the field `name` of its body, or `None` if it has no such field.
    pub fn without(&self, name: FieldName) -> Option<Self> {
        let mut body = self.body()?.clone();
        body.remove(name.as_str())?;
        let mut root = self.root.clone();
        root.insert("body", Tree::Map(body));
        Self::from_root(root).ok()
    }
}

/// Replaces all [`FIELDS`] of `to` with those of `from`.
fn move_fields(from: &mut TreeMap, to: &mut TreeMap) {
    for name in FIELDS {
        to.remove(name);
        if let Some(value) = from.remove(name) {
            to.insert(name, value);
        }
    }
}

fn set_files(body: &mut TreeMap, files: Vec<Tree>) {
    body.remove("files");
    if !files.is_empty() {
        body.insert("files", Tree::List(files));
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;
    use crate::Slug;

    fn release(number: u64, byte: u8, version: &str) -> Release {
        Release {
            date: Date::default(),
            number,
            version: Some(version.to_owned()),
            manifest: Digest::from_bytes([byte; 32]),
        }
    }

    #[test]
    fn only_leading_numbers_are_compared() {
        for (lower, higher) in [
            ("1.9", "1.10"),
            ("2.1", "2.1.1"),
            ("2.1.1", "21.0"),
            ("0", "0.1-rc"),
        ] {
            assert!(
                is_lower(lower, higher) && !is_lower(higher, lower),
                "{lower}"
            );
        }
        for (one, other) in [
            ("2.0.0-rc.1", "2.0.0-beta.4"),
            ("1.0", "1.0.0"),
            ("git-1", "2"),
            ("r1", "r2"),
        ] {
            assert!(!is_lower(one, other) && !is_lower(other, one), "{one}");
        }
    }

    #[test]
    fn published_files_come_last() {
        let newest = release(7, 1, "1.0");
        let other = release(7, 2, "1.0");
        assert_eq!(Release::next_number(None, &other.manifest), 1);
        assert_eq!(Release::next_number(Some(&newest), &other.manifest), 8);
        assert_eq!(Release::next_number(Some(&newest), &newest.manifest), 7);
        assert!(newest.order() < other.order());
        assert!(release(6, 9, "2.0").order() < newest.order());
    }

    #[test]
    fn id_wins_over_a_version() {
        let all = [
            release(1, 1, "1.0"),
            release(2, 2, "1.0"),
            release(3, 3, "0101010101010101"),
        ];
        assert_eq!(Release::named(&all, "1.0"), [&all[0], &all[1]]);
        assert_eq!(Release::named(&all, "0101010101010101"), [&all[0]]);
    }

    #[test]
    fn slug_of_a_release_may_have_82_characters() {
        let asset: Slug = "a".repeat(64).parse().unwrap();
        let id = release(1, 0xab, "1").id();
        let slug: Slug = asset.of_release(id).as_str().parse().unwrap();
        assert_eq!(slug.as_str().len(), 82);
        assert_eq!(slug.release_id(), Some(id));
        assert_eq!(slug.asset(), asset);
        assert!(asset.releases().contains(&slug));
        for text in [
            "a--b",
            "--abababababababab",
            "a---abababababababab",
            "a--ABABABABABABABAB",
            "a--+bababababababab",
        ] {
            assert!(text.parse::<Slug>().is_err(), "{text}");
        }
    }
}
