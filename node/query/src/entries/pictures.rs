//! Logos and screenshots: the entries that may show them, and the location of the re-encoded files.
//!
//! The node stores one folder per [`PictureSource::key`] in `blobs/pictures`. The folder is complete
//! once it contains [`GALLERY_FILE`].

use std::path::PathBuf;

use kreisnetz_api::failure::Failure;
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::path::SafePath;
use kreisnetz_entries::vocabulary::AssetType;
use kreisnetz_home::store::read_failure;
use kreisnetz_identity::{Digest, PublisherId};
use kreisnetz_pictures::Role;
use kreisnetz_replica::files::AssetFiles;

use crate::QueryView;

/// Name of the file that contains a [`Gallery`] as JSON.
pub const GALLERY_FILE: &str = "gallery.json";
/// Name of the unchanged copy of a README.
pub const README_FILE: &str = "readme";
/// Name of the manifest that comes with a README, for its links and the list below it.
pub const MANIFEST_FILE: &str = "manifest.cbor";
const GALLERY_BYTES_MAX: u64 = 64 * 1024;

/// The stored pictures of an entry.
#[derive(Clone, Debug, Default, serde::Deserialize, serde::Serialize)]
pub struct Gallery {
    pub logo: Option<Picture>,
    pub screenshots: Vec<Picture>,
    /// Untrusted paths of the first few picture files that could not be converted.
    pub skipped: Vec<String>,
    /// Whether the entry has screenshots that have not been converted yet.
    #[serde(skip)]
    pub is_pending: bool,
}

/// A re-encoded picture, served at `/pictures/{publisher id}/{slug}/{name}`.
#[derive(Clone, Debug, serde::Deserialize, serde::Serialize)]
pub struct Picture {
    pub name: String,
    /// Path of the file or folder that the picture comes from, as declared in the entry.
    pub declared_path: String,
    pub width: u32,
    pub height: u32,
}

/// The pictures that an entry declares.
#[derive(Clone, Debug)]
pub struct PictureSource {
    /// Cache key for the pictures. It changes with the files and their roles.
    pub key: Digest,
    pub entry_key: EntryKey,
    pub pictures: Option<AssetFiles>,
    /// The role and path of each picture file or folder, in the author's order.
    pub paths: Vec<(Role, SafePath)>,
    /// The release of software without a description. Its README is kept with the pictures.
    pub readme: Option<AssetFiles>,
}

impl QueryView {
    pub fn pictures_folder(&self) -> PathBuf {
        self.blobs.join("pictures")
    }

    pub(super) fn picture_folder(&self, source: &PictureSource) -> PathBuf {
        self.pictures_folder().join(source.key.to_string())
    }

    /// Returns the pictures that a member's entries declare. This reads all of the member's assets and services
    /// from the store.
    pub fn picture_sources(&self, publisher: PublisherId) -> Result<Vec<PictureSource>, Failure> {
        let leaves = self.db.leaves(&publisher).map_err(read_failure)?;
        leaves
            .iter()
            .filter(|leaf| {
                leaf.entry().is_some()
                    && [Kind::Asset, Kind::Service]
                        .iter()
                        .any(|kind| kind.name() == leaf.kind())
            })
            .map(|leaf| self.picture_source(&EntryKey::new(publisher, leaf.slug().clone())))
            .filter_map(Result::transpose)
            .collect()
    }

    /// Returns the pictures that an entry declares, if the entry may be shown.
    pub(super) fn picture_source(
        &self,
        entry_key: &EntryKey,
    ) -> Result<Option<PictureSource>, Failure> {
        let found = self.live_entry(entry_key)?;
        let found = found.filter(|found| found.status.is_readable() && !self.is_recalled(found));
        let Some(found) = found else {
            return Ok(None);
        };

        let mut key = String::new();
        let mut paths = Vec::new();
        for file in found.entry.files() {
            let (Some(name), Some(path)) = (file.role(), file.path()) else {
                continue;
            };
            let role = match name {
                "logo" => Role::Logo,
                "screenshot" => Role::Screenshot,
                _ => continue,
            };
            key += &format!("\n{name} {path}");
            if let Ok(path) = path.parse::<SafePath>() {
                paths.push((role, path));
            }
        }

        let asset_type = found.entry.asset().and_then(|asset| asset.asset_type());
        let shows_readme =
            asset_type == Some(AssetType::Software) && found.entry.description().is_none();
        let publisher = entry_key.publisher;
        let readme = if shows_readme {
            AssetFiles::from_entry(publisher, &found.entry)
        } else {
            None
        };
        let pictures = if paths.is_empty() {
            None
        } else {
            AssetFiles::attached_to(publisher, &found.entry)
        };
        if readme.is_none() && pictures.is_none() {
            return Ok(None);
        }
        for files in pictures.iter().chain(&readme) {
            key += &format!("\n{}", files.id());
        }
        Ok(Some(PictureSource {
            key: Digest::of(key.as_bytes()),
            entry_key: entry_key.clone(),
            pictures,
            paths,
            readme,
        }))
    }

    /// Returns an entry's picture folder and its list of pictures.
    fn stored_gallery(&self, publisher: &str, slug: &str) -> Option<(PathBuf, Gallery)> {
        let entry_key = EntryKey::new(publisher.parse().ok()?, slug.parse().ok()?);
        let source = self.picture_source(&entry_key).ok()??;
        let folder = self.picture_folder(&source);
        let stored = kreisnetz_home::read_file(&folder.join(GALLERY_FILE), GALLERY_BYTES_MAX).ok();
        let gallery = stored.and_then(|json| serde_json::from_slice(&json).ok());
        let pending = || Gallery {
            is_pending: source
                .paths
                .iter()
                .any(|(role, _)| *role == Role::Screenshot),
            ..Gallery::default()
        };
        Some((folder, gallery.unwrap_or_else(pending)))
    }

    pub(crate) fn gallery(&self, publisher: &str, slug: &str) -> Gallery {
        let stored = self.stored_gallery(publisher, slug);
        stored.map(|(_, gallery)| gallery).unwrap_or_default()
    }

    /// Returns the path of an entry's picture, if the picture may be shown. `publisher` is a
    /// publisher id.
    pub fn picture(&self, publisher: &str, slug: &str, name: &str) -> Option<PathBuf> {
        let (folder, gallery) = self.stored_gallery(publisher, slug)?;
        let mut pictures = gallery.logo.iter().chain(&gallery.screenshots);
        pictures
            .any(|picture| picture.name == name)
            .then(|| folder.join(name))
    }
}
