//! Handles API requests for asset files.

use std::collections::BTreeSet;
use std::fs::File;
use std::sync::Arc;

use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::{FetchData, FetchProgress, FileOrigin};
use kreisnetz_blobs::Blob;
use kreisnetz_entries::manifest::{Manifest, ManifestFile};
use kreisnetz_home::blocking::spawn_blocking;
use kreisnetz_identity::Digest;
use kreisnetz_query::{Offer, PermittedAsset, describe_file};
use kreisnetz_replica::files::{AssetFiles, NamedAsset, checksum_mismatch, write_failure};
use tokio::sync::watch;

use super::archive::Archive;
use super::fetch::{FetchOutcome, FileSelection, distinct_bytes};
use super::stored::{is_stored, not_stored, read_verified};
use super::{Assets, run_blocking};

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
            let fetching = self.fetcher.fetch_patiently(files, &selection, progress);
            self.fetcher.unless_changed(&files.set(), fetching).await?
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
            holders: self.peers.describe_holders(&holders),
            to: None,
        })
    }

    async fn is_behind(&self, asset: &NamedAsset) -> bool {
        let status = self.handles.net.status().await;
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
        let plan = self.fetcher.plan(files, selection).await?;
        let total = distinct_bytes(&plan.manifest, selection);
        Ok(FetchOutcome {
            manifest: plan.manifest,
            fetched: total - plan.stored_bytes,
            resumed: plan.stored_bytes,
            holders: plan.holders,
        })
    }

    /// Whether all files of the set `id` are stored.
    pub fn is_stored(&self, id: &Digest) -> bool {
        is_stored(&self.store, id)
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

        let store = Arc::clone(&self.store);
        let file = file.clone();
        let open = move || Ok::<_, Failure>((read_verified(&store, &id, &file)?, file.size()));
        spawn_blocking(open).await.map_err(Failure::internal)?
    }

    /// Prepares a zip archive of an asset's files. Fails with `files_incomplete` unless all files
    /// are stored.
    pub async fn archive(&self, asset: &PermittedAsset) -> Result<Archive, Failure> {
        let (set, manifest) = self.stored_manifest(asset).await?;
        let store = Arc::clone(&self.store);
        let clock = self.handles.clock;
        let name = asset.label.folder_name(&asset.reference.replace('/', "-"));
        let prepare = move || Archive::new(store, clock, set, manifest, &name);
        spawn_blocking(prepare).await.map_err(Failure::internal)?
    }

    /// Returns the id and the manifest of an asset's file set.
    async fn stored_manifest(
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
        let store = Arc::clone(&self.store);
        run_blocking(&self.manifests, move |manifests| {
            manifests
                .get(&store, id)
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
}

impl Offer for Assets {
    /// Other files are not offered, because that would reveal which ones the staff have downloaded.
    fn includes(&self, asset: &AssetFiles, is_own: bool) -> bool {
        (is_own || self.keeper.offers(asset)) && self.is_stored(&asset.id())
    }
}
