//! Releases: the sets of files that an asset offers.
//!
//! A release is signed as an entry of its own, with the slug `ASSET--ID`. Authors and readers see it as
//! part of its asset: [`Entry::split`] separates the two, and [`Entry::with_release`] joins them.

mod history;

use jiff::civil::Date;
use kreisnetz_identity::Digest;
use serde::{Deserialize, Serialize};

pub use self::history::{History, State, Statements};
use crate::draft::is_picture;
use crate::entry::{Entry, EntryParseError};
use crate::kind::Kind;
pub use crate::release_id::{ReleaseId, ReleaseIdError};
use crate::schema::FieldName;
pub use crate::schema::recall::RECALLED_MAX;
use crate::schema::release::NUMBER_MAX;
use crate::tree::{Tree, TreeMap};
pub use crate::version::{is_lower, is_pre_release};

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
    /// Whether its publisher does not want it to be the latest release.
    #[serde(default)]
    pub is_aside: bool,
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
            is_aside: view.aside() == Some(true),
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

    /// Whether this has a lower version than `other`, or else was published first, unless `other` is lower.
    pub fn precedes(&self, other: &Self) -> bool {
        let versions = [&self.version, &other.version].map(Option::as_deref);
        precedes(versions, self.order() < other.order())
    }

    /// Returns why this release does not replace `latest` unless its publisher says so.
    pub fn reason_to_set_aside(&self, latest: &Self) -> Option<AsideReason> {
        let version = self.version.as_deref()?;
        let latest = latest.version.as_deref().unwrap_or_default();
        if is_lower(version, latest) {
            Some(AsideReason::Lower)
        } else if is_pre_release(version) && !is_pre_release(latest) {
            Some(AsideReason::PreRelease)
        } else {
            None
        }
    }

    /// Returns the number of the files of `manifest`: the one that they have among `listed`, or else the
    /// next.
    pub fn number_for(listed: &[Self], manifest: &Digest) -> u64 {
        if let Some(known) = listed.iter().find(|release| release.manifest == *manifest) {
            return known.number;
        }
        let last = listed.iter().map(|release| release.number).max();
        NUMBER_MAX.min(last.unwrap_or(0) + 1)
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

#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum AsideReason {
    /// Its version is lower than that of the latest release.
    Lower,
    /// It is a pre-release, and the latest release is none.
    PreRelease,
}

/// Like [`Release::precedes`], for the `versions` of two releases.
pub fn precedes(versions: [Option<&str>; 2], is_published_first: bool) -> bool {
    let [one, other] = versions.map(Option::unwrap_or_default);
    is_lower(one, other) || (is_published_first && !is_lower(other, one))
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

    /// Separates a drafted asset into the asset to sign and its release, which is not set aside. `listed`
    /// are the releases so far. Returns no release for an asset without files, or another kind of entry.
    pub fn split(&self, listed: &[Release]) -> Result<(Self, Option<Self>), EntryParseError> {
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
        own.insert("number", Tree::Uint(Release::number_for(listed, &manifest)));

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
        self.body()?.get(name.as_str())?;
        self.with_field(name, None).ok()
    }

    /// Returns this entry with `value` as the field `name` of its body. `None` removes the field.
    pub fn with_field(
        &self,
        name: FieldName,
        value: Option<Tree>,
    ) -> Result<Self, EntryParseError> {
        let mut body = self.body().cloned().unwrap_or_default();
        body.remove(name.as_str());
        if let Some(value) = value {
            body.insert(name.as_str(), value);
        }
        let mut root = self.root.clone();
        root.insert("body", Tree::Map(body));
        Self::from_root(root)
    }

    /// Returns this asset without its logo and screenshots, which are its only files outside a release.
    pub fn without_pictures(&self) -> Result<Self, EntryParseError> {
        self.with_field(FieldName::Pictures, None)?
            .with_field(FieldName::Files, None)
    }

    /// Returns this release with the flag `aside` set or removed.
    pub fn with_aside(&self, is_aside: bool) -> Result<Self, EntryParseError> {
        self.with_field(FieldName::Aside, is_aside.then_some(Tree::Bool(true)))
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
            is_aside: false,
            manifest: Digest::from_bytes([byte; 32]),
        }
    }

    #[test]
    fn files_keep_their_first_number() {
        let listed = [release(3, 1, "1.0"), release(7, 2, "2.0")];
        let new = Digest::from_bytes([3; 32]);
        assert_eq!(Release::number_for(&[], &new), 1);
        assert_eq!(Release::number_for(&listed, &new), 8);
        assert_eq!(Release::number_for(&listed, &listed[0].manifest), 3);
    }

    #[test]
    fn lower_version_or_else_earlier_release_precedes() {
        for (first, second) in [
            (release(2, 1, "1.9.1"), release(1, 2, "2.0")),
            (release(1, 2, "2.0-rc1"), release(2, 1, "2.0")),
            (release(1, 2, "Winter"), release(2, 1, "Herbst")),
            // Two machines have given out the same number.
            (release(7, 1, "1.0"), release(7, 2, "1.0")),
        ] {
            assert!(first.precedes(&second), "{first:?}");
            assert!(!second.precedes(&first), "{second:?}");
        }
    }

    #[test]
    fn tags_of_real_projects_give_the_expected_offer() {
        let mut unexpected = Vec::new();
        let lines = include_str!("../tests/tags.txt").lines();
        for line in lines.filter(|line| !line.starts_with('#')) {
            let mut latest: Option<Release> = None;
            let mut expected = None;
            for marked in line.split(' ').skip(1) {
                let tag = marked.trim_start_matches('~');
                if tag == marked {
                    expected = Some(tag);
                }
                let new = release(1, 1, tag);
                if latest
                    .as_ref()
                    .is_none_or(|latest| new.reason_to_set_aside(latest).is_none())
                {
                    latest = Some(new);
                }
                if latest.as_ref().and_then(|latest| latest.version.as_deref()) != expected {
                    unexpected.push(tag);
                }
            }
        }
        assert_eq!(
            unexpected,
            ["2306.3", "0.7.2+ci-test-version", "0.7.2_ci-test-2"]
        );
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
