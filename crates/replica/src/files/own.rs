//! Imports our own files from the drafts folder into the blob store. They are synced to disk before
//! their entry is signed.

use std::path::Path;
use std::sync::Arc;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_blobs::{Blob, BlobStore, ImportError, RetentionReason, ScanError, open_beneath};
use kreisnetz_entries::Slug;
use kreisnetz_entries::manifest::Manifest;
use kreisnetz_identity::PublisherId;

use super::{keep_failure, write_failure};

#[derive(Clone, Debug)]
pub struct OwnFiles {
    store: Arc<BlobStore>,
}

impl OwnFiles {
    pub fn new(store: Arc<BlobStore>) -> Self {
        Self { store }
    }

    /// Imports an asset's files from its subfolder of `drafts`. Files that are already stored are
    /// skipped. Blocking.
    ///
    /// # Errors
    ///
    /// `draft_invalid` if a file changed since the manifest was built; `disk_full` or
    /// `store_damaged` if writing fails.
    pub fn import(
        &self,
        own: PublisherId,
        drafts: &Path,
        slug: &Slug,
        manifest: &Manifest,
    ) -> Result<(), Failure> {
        self.import_from(own, &drafts.join(slug.as_str()), slug, manifest)
    }

    /// Imports an asset's files from `folder`. Blocking.
    pub fn import_from(
        &self,
        own: PublisherId,
        folder: &Path,
        slug: &Slug,
        manifest: &Manifest,
    ) -> Result<(), Failure> {
        // Register the manifest first, as both `Own` and `Wanted`. Otherwise the files could be
        // garbage collected before a signed entry references them.
        for reason in [RetentionReason::Own, RetentionReason::Wanted] {
            self.store
                .retain(own, manifest, reason)
                .map_err(|error| keep_failure(&error))?;
        }
        self.store
            .set_entry(&manifest.digest(), own, slug)
            .map_err(|error| write_failure(&error))?;
        let blobs: Vec<Blob> = manifest.files().iter().map(Blob::from).collect();
        let missing: u64 = blobs
            .iter()
            .filter(|blob| !self.store.is_complete(blob))
            .map(Blob::size)
            .sum();
        self.store
            .require_free_space(missing)
            .map_err(|error| write_failure(&error))?;
        for (file, blob) in manifest.files().iter().zip(&blobs) {
            if self.store.is_complete(blob) {
                continue;
            }
            let changed = |why: &dyn std::fmt::Display| {
                Failure::new(ErrorCode::DraftInvalid)
                    .detail("file")
                    .with("path", format!("{slug}/{}", file.path()))
                    .with("why", why)
            };
            let source = open_beneath(folder, file.path().as_str())
                .map_err(|error: ScanError| changed(&error))?;
            self.store
                .import(blob, source)
                .map_err(|error| match error {
                    ImportError::Changed => changed(&error),
                    ImportError::Write(error) => write_failure(&error),
                })?;
        }
        self.store
            .finish(&blobs)
            .map_err(|error| write_failure(&error))
    }
}
