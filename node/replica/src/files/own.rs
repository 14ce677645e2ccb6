//! Imports our own files into the blob store. They are synced to disk before their entry is signed.

use std::io::Read;
use std::path::Path;
use std::sync::Arc;

use kreisnetz_api::failure::{Cause, Failure, failure};
use kreisnetz_blobs::{Blob, BlobStore, FileSet, ImportError, Purpose, open_beneath};
use kreisnetz_entries::Slug;
use kreisnetz_entries::entry::ManifestSummary;
use kreisnetz_entries::manifest::{Manifest, ManifestFile};
use kreisnetz_entries::release::ReleaseId;
use kreisnetz_identity::PublisherId;

use super::{room_failure, write_failure};

#[derive(Clone, Debug)]
pub struct OwnFiles {
    store: Arc<BlobStore>,
}

impl OwnFiles {
    pub fn new(store: Arc<BlobStore>) -> Self {
        Self { store }
    }

    /// Opens a published file, or returns `None` if it is not stored intact.
    pub fn open(&self, file: &ManifestFile) -> Option<std::fs::File> {
        self.store.read(file).ok()
    }

    /// Returns the files of a manifest of our entry `slug`, or an empty list if they are unknown.
    pub fn of(
        &self,
        own: PublisherId,
        slug: &Slug,
        summary: Option<ManifestSummary>,
    ) -> Vec<ManifestFile> {
        let set = summary.map(|summary| FileSet {
            publisher: own,
            slug: slug.asset(),
            manifest: summary.digest(),
        });
        self.of_set(set)
    }

    /// Returns the files of the withdrawn release `id` of our `asset`, or an empty list if they are gone.
    pub fn of_withdrawn(&self, own: PublisherId, asset: &Slug, id: ReleaseId) -> Vec<ManifestFile> {
        let is_it = |set: &FileSet| {
            set.publisher == own && set.slug == *asset && ReleaseId::of(&set.manifest) == id
        };
        let found = self
            .store
            .kept()
            .into_values()
            .find(|kept| is_it(&kept.set));
        self.of_set(found.map(|kept| kept.set))
    }

    fn of_set(&self, set: Option<FileSet>) -> Vec<ManifestFile> {
        let manifest = set.and_then(|set| self.store.manifest(&set.id()).ok().flatten());
        manifest.map_or_else(Vec::new, |manifest| manifest.files().to_vec())
    }

    /// Lets all files of an entry follow its withdrawal, which is about to be signed. Blocking.
    ///
    /// Files that were just published look like those that wait for a signature, which outlast a
    /// withdrawal for an hour. That delay is all that a failure costs, so it does not stop the
    /// withdrawal.
    pub fn prepare_withdrawal(&self, own: PublisherId, slug: &Slug) {
        if let Err(error) = self.store.mark_own(own, slug) {
            tracing::error!(event = "files_not_settled", %error, "failed to prepare files for their withdrawal");
        }
    }

    /// Imports an entry's files from `folder`, except those that are already stored. Blocking.
    ///
    /// # Errors
    ///
    /// `draft_invalid` if a file changed since the manifest was built; `disk_full` or
    /// `store_damaged` if writing fails.
    pub fn import_from(
        &self,
        own: PublisherId,
        folder: &Path,
        slug: &Slug,
        manifest: &Manifest,
    ) -> Result<(), Failure> {
        self.import_with(own, slug, manifest, |file| {
            open_beneath(folder, file.path().as_str()).map_err(|error| changed(slug, file, &error))
        })
    }

    /// Stores the files of an entry that is about to be signed. `open` is called for those that are not stored yet. Blocking.
    pub fn import_with<R: Read>(
        &self,
        own: PublisherId,
        slug: &Slug,
        manifest: &Manifest,
        mut open: impl FnMut(&ManifestFile) -> Result<R, Failure>,
    ) -> Result<(), Failure> {
        let set = FileSet {
            publisher: own,
            slug: slug.clone(),
            manifest: manifest.digest(),
        };
        let blobs: Vec<Blob> = manifest.files().iter().map(Blob::from).collect();

        // A damaged file becomes incomplete, and so is copied again.
        for blob in &blobs {
            self.store.check(blob).map_err(Failure::internal)?;
        }

        let missing: u64 = blobs
            .iter()
            .filter(|blob| !self.store.is_complete(blob))
            .map(Blob::size)
            .sum();
        self.store
            .make_room(Purpose::Own, missing)
            .map_err(|error| room_failure(&error))?;

        // Hold the files first, so that garbage collection leaves them alone.
        let held = self
            .store
            .request(&set, manifest)
            .and_then(|()| self.store.hold(&set.id(), &blobs));
        held.map_err(|error| write_failure(&error))?;

        for (file, blob) in manifest.files().iter().zip(&blobs) {
            if !self.store.is_complete(blob) {
                self.store
                    .import(blob, open(file)?)
                    .map_err(|error| match error {
                        ImportError::Changed => changed(slug, file, &error),
                        ImportError::Write(error) => write_failure(&error),
                    })?;
            }
        }

        self.store
            .finish(&blobs)
            .map(drop)
            .map_err(|error| write_failure(&error))
    }
}

fn changed(slug: &Slug, file: &ManifestFile, why: &dyn std::fmt::Display) -> Failure {
    failure!("error-draft_invalid-file", path = format!("{slug}/{}", file.path()), %why)
        .with_cause(Cause::LocalFile)
}
