//! The README of software that has no description.
//!
//! A README can name persons, so it is never copied into the catalog. It is read from the entry's
//! files, or from the copy that a node with pages keeps beside the pictures.

use kreisnetz_api::Readme;
use kreisnetz_blobs::{accept_manifest, read_complete, read_record};
use kreisnetz_entries::manifest::{MANIFEST_BYTES_MAX, Manifest, ManifestFile};
use kreisnetz_entries::{encoding, readme};
use kreisnetz_home::read_file;
use kreisnetz_identity::Digest;
use kreisnetz_replica::files::AssetFiles;

use super::gate::PermittedAsset;
use super::pictures::{MANIFEST_FILE, PictureSource, README_FILE};
use crate::QueryView;

impl QueryView {
    /// Returns the README of the current release `asset`, if it is to be shown and is stored here.
    pub(crate) fn readme(&self, asset: &PermittedAsset) -> Option<Readme> {
        let source = self.picture_source(&asset.entry_key).ok()??;
        if asset.files != source.readme {
            return None;
        }
        self.kept_readme(&source)
            .or_else(|| self.prefetched_readme(&source))
    }

    fn kept_readme(&self, source: &PictureSource) -> Option<Readme> {
        let (kept, manifest) = read_record(&self.blobs, &source.readme.as_ref()?.id()).ok()??;
        let file = readme::shown(&manifest)?;
        // Otherwise an entry could show another entry's file just by naming its checksum.
        if !kept.holds(&file.into()) {
            return None;
        }
        let bytes = read_complete(&self.blobs, file).ok()??;
        Some(decode(file, &bytes))
    }

    /// Returns the size of those of `files` that are stored completely. It needs no running node.
    pub(super) fn stored_bytes(&self, files: &AssetFiles) -> u64 {
        let Ok(Some((kept, manifest))) = read_record(&self.blobs, &files.id()) else {
            return 0;
        };
        let held = manifest
            .files()
            .iter()
            .filter(|file| kept.holds(&(*file).into()));
        held.map(ManifestFile::size).sum()
    }

    fn prefetched_readme(&self, source: &PictureSource) -> Option<Readme> {
        let path = self.picture_folder(source).join(README_FILE);
        let bytes = read_file(&path, readme::BYTES_MAX).ok()?;
        let manifest = self.prefetched_manifest(source.readme.as_ref()?)?;
        let file = readme::shown(&manifest)?;
        if Digest::of(&bytes).as_bytes() != file.sha256() {
            return None;
        }
        Some(decode(file, &bytes))
    }

    /// Returns the list of files that was fetched with the README.
    pub(super) fn prefetched_manifest(&self, files: &AssetFiles) -> Option<Manifest> {
        let source = self.picture_source(&files.entry_key).ok()??;
        let path = self.picture_folder(&source).join(MANIFEST_FILE);
        let bytes = read_file(&path, MANIFEST_BYTES_MAX as u64).ok()?;
        accept_manifest(&bytes, &files.summary).ok()
    }
}

fn decode(file: &ManifestFile, bytes: &[u8]) -> Readme {
    Readme {
        path: file.path().as_str().into(),
        text: encoding::decode_lossy(bytes).into(),
    }
}
