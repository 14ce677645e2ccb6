//! Handles API requests for asset files.

use std::collections::BTreeSet;
use std::fs::File;
use std::sync::Arc;

use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{FetchData, FetchProgress, FileOrigin, Publisher};
use kreisnetz_blobs::{Blob, ReadError};
use kreisnetz_entries::manifest::{Manifest, ManifestFile};
use kreisnetz_home::blocking::spawn_blocking;
use kreisnetz_identity::{Digest, PublisherId};
use kreisnetz_query::{Offer, PermittedAsset, describe_file};
use kreisnetz_replica::Snapshot;
use kreisnetz_replica::files::{AssetFiles, NamedAsset, checksum_mismatch, write_failure};
use tokio::sync::watch;

use super::Assets;
use super::fetch::{FetchOutcome, FileSelection, distinct_bytes};

impl Assets {
    /// Downloads the selected files of an asset, or only plans the download in a dry run.
    pub async fn handle_fetch(
        &self,
        asset: &PermittedAsset,
        selection: FileSelection,
        dry_run: bool,
        progress: &watch::Sender<FetchProgress>,
    ) -> Result<FetchData, Failure> {
        let reference = asset.reference.clone();
        let release = asset.label.clone();
        let Some(files) = &asset.files else {
            return Ok(FetchData {
                reference,
                release,
                recalled: asset.is_forced(),
                behind: self.is_behind(asset).await,
                refuses_changes: false,
                out_of_touch: false,
                lacks_mail: false,
                origin: asset.origin,
                manifest: None,
                dry_run,
                files: Vec::new(),
                total_bytes: 0,
                fetched_bytes: 0,
                resumed_bytes: 0,
                holders: Vec::new(),
                to: None,
            });
        };

        let FetchOutcome {
            manifest,
            fetched,
            resumed,
            holders,
        } = if asset.origin != FileOrigin::Entry {
            self.stored_copy(asset, &selection).await?
        } else if dry_run {
            self.predict_fetch(files, &selection).await?
        } else {
            let fetching = self.fetch_patiently(files, &selection, progress);
            self.unless_changed(&files.set(), fetching).await?
        };

        let mut listed = self.describe_files(files.id(), &manifest).await?;
        if let FileSelection::One(path) = &selection {
            listed.retain(|file| file.path.as_untrusted() == path);
            if listed.is_empty() {
                return Err(failure!("error-not_found-ref", ref = format!("{reference}/{path}")));
            }
        }

        Ok(FetchData {
            reference,
            release,
            recalled: asset.is_forced(),
            behind: self.is_behind(asset).await,
            refuses_changes: false,
            out_of_touch: false,
            lacks_mail: false,
            origin: asset.origin,
            manifest: Some(manifest.digest().to_string()),
            dry_run,
            files: listed,
            total_bytes: fetched + resumed,
            fetched_bytes: fetched,
            resumed_bytes: resumed,
            holders: self.describe_holders(&holders),
            to: None,
        })
    }

    async fn is_behind(&self, asset: &NamedAsset) -> bool {
        let status = self.net.status().await;
        status.is_ok_and(|status| status.awaited.contains(&asset.entry_key.publisher))
    }

    /// Returns the outcome for files that are no longer on offer. No peer is asked for them.
    async fn stored_copy(
        &self,
        asset: &NamedAsset,
        selection: &FileSelection,
    ) -> Result<FetchOutcome, Failure> {
        let (_, manifest) = self.stored_manifest(asset).await?;
        Ok(FetchOutcome {
            fetched: 0,
            resumed: distinct_bytes(&manifest, selection),
            holders: BTreeSet::new(),
            manifest: Arc::unwrap_or_clone(manifest),
        })
    }

    /// Returns the outcome that a fetch would have. Downloads only the manifest.
    async fn predict_fetch(
        &self,
        files: &AssetFiles,
        selection: &FileSelection,
    ) -> Result<FetchOutcome, Failure> {
        let plan = self.plan(files, selection).await?;
        let total = distinct_bytes(&plan.manifest, selection);
        Ok(FetchOutcome {
            manifest: plan.manifest,
            fetched: total - plan.stored_bytes,
            resumed: plan.stored_bytes,
            holders: plan.holders,
        })
    }

    /// Lists an asset's files with their download progress. Empty if the manifest is not stored, and
    /// `None` if it has a false checksum.
    pub async fn known_files(
        &self,
        asset: NamedAsset,
    ) -> Result<Option<Vec<kreisnetz_api::File>>, Failure> {
        let Some(id) = asset.files.as_ref().map(AssetFiles::id) else {
            return Ok(Some(Vec::new()));
        };
        if self.store.is_valid(&id) == Some(false) {
            return Ok(None);
        }
        match self.read_manifest(id).await? {
            Some(manifest) => self.describe_files(id, &manifest).await.map(Some),
            None => Ok(Some(Vec::new())),
        }
    }

    /// Returns the canonical encoding of a stored manifest.
    pub async fn encoded_manifest(&self, asset: &PermittedAsset) -> Result<Vec<u8>, Failure> {
        let (_, manifest) = self.stored_manifest(asset).await?;
        Ok(manifest.encode())
    }

    /// Opens one file of an asset. Fails unless the file is fully downloaded.
    pub async fn open_file(
        &self,
        asset: &PermittedAsset,
        path: &str,
    ) -> Result<(File, u64), Failure> {
        let reference = &asset.reference;
        let (id, manifest) = self.stored_manifest(asset).await?;
        let missing = || failure!("error-not_found-ref", ref = format!("{reference}/{path}"));
        let file = manifest.file(path).ok_or_else(missing)?;

        let assets = self.clone();
        let file = file.clone();
        let open = move || Ok::<_, Failure>((assets.read_verified(&id, &file)?, file.size()));
        spawn_blocking(open).await.map_err(Failure::internal)?
    }

    /// Verifies a file's checksums and opens it. Blocking.
    pub(super) fn read_verified(&self, id: &Digest, file: &ManifestFile) -> Result<File, Failure> {
        if !self.store.holds(id, &file.into()) {
            return Err(not_stored());
        }
        let opened = self.store.read(file);
        opened.map_err(|error| self.read_failure(id, error))
    }

    /// Explains why a file of the set `id` cannot be read. If the SHA-256 does not match, marks the
    /// set as invalid and deletes its files.
    pub(super) fn read_failure(&self, id: &Digest, error: ReadError) -> Failure {
        match error {
            ReadError::Incomplete => not_stored(),
            ReadError::Io(error) => Failure::internal(format!("reading a stored file: {error}")),
            ReadError::ChecksumMismatch => {
                tracing::warn!(event = "false_checksum", set = %id, "manifest has a wrong SHA-256; deleting its files");
                if let Err(error) = self.store.set_valid(id, false) {
                    return write_failure(&error);
                }
                self.collect_garbage();
                checksum_mismatch()
            }
        }
    }

    /// Returns the id and the manifest of an asset's file set.
    pub(super) async fn stored_manifest(
        &self,
        asset: &NamedAsset,
    ) -> Result<(Digest, Arc<Manifest>), Failure> {
        let missing = || failure!("error-not_found-ref", ref = %asset.reference);
        let id = asset.files.as_ref().ok_or_else(missing)?.id();
        if self.store.is_valid(&id) == Some(false) {
            return Err(checksum_mismatch());
        }

        Ok((id, self.read_manifest(id).await?.ok_or_else(not_stored)?))
    }

    async fn read_manifest(&self, id: Digest) -> Result<Option<Arc<Manifest>>, Failure> {
        self.run_blocking(move |assets| {
            assets
                .manifests
                .get(&assets.store, id)
                .map_err(|error| write_failure(&error))
        })
        .await
    }

    async fn describe_files(
        &self,
        id: Digest,
        manifest: &Manifest,
    ) -> Result<Vec<kreisnetz_api::File>, Failure> {
        let store = self.store.clone();
        let manifest = manifest.clone();
        let list = move || {
            let file = |file: &ManifestFile| {
                let blob = Blob::from(file);
                let gaps = store
                    .missing_groups(&id, &blob)
                    .map_err(|error| write_failure(&error))?;
                Ok(describe_file(file, blob.size() - gaps.bytes(&blob)))
            };
            manifest.files().iter().map(file).collect()
        };

        spawn_blocking(list).await.map_err(Failure::internal)?
    }

    pub fn describe_holders(&self, holders: &BTreeSet<PublisherId>) -> Vec<Publisher> {
        let Snapshot {
            derived,
            membership,
            ..
        } = self.store_view.snapshot();
        holders
            .iter()
            .filter_map(|id| Some(membership.publisher(derived.publisher(id)?)))
            .collect()
    }
}

impl Offer for Assets {
    /// Other files are not offered, because that would reveal which ones the staff have downloaded.
    fn includes(&self, asset: &AssetFiles, is_own: bool) -> bool {
        let id = asset.id();
        let is_offered =
            self.offers_files && asset.is_free && !self.unoffered.borrow().contains(&id);
        (is_own || is_offered) && self.is_stored(&id)
    }
}

pub(super) fn not_stored() -> Failure {
    failure!("error-files_incomplete-not_held").hint(msg!("hint-files_incomplete-not_held"))
}
