//! Keeps the record of the folders that commands have written.

use std::path::Path;

use kreisnetz_api::endpoint::Cbor;
use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::{ApiResult, FolderData, FolderEvent, FolderManifestRequest, FolderRequest};
use kreisnetz_entries::manifest::MANIFEST_BYTES_MAX;
use kreisnetz_home::blocking::spawn_blocking;
use kreisnetz_home::read_file;
use kreisnetz_identity::Digest;
use kreisnetz_query::Requester;
use kreisnetz_replica::derived::LocalReleases;

use super::{Handler, Node};

impl Handler for FolderRequest {
    async fn handle(self, node: &Node) -> ApiResult<FolderData> {
        let path = self.folder.clone();
        if !Path::new(&path).is_absolute() {
            return Err(failure!(
                "error-usage-query_value",
                field = "folder",
                value = path
            ));
        }
        let before = node.store_view.snapshot().derived;
        let before = before.local_releases.folder(&path);
        let before = before.map(|(key, held, _)| (key.clone(), held.clone()));

        let storage = &node.storage;
        let named = path.clone();
        match self.event {
            FolderEvent::Saved | FolderEvent::Begun => node.record_release(self).await?,
            FolderEvent::Finished => {
                let finish = move |records: &mut LocalReleases| records.finish_update(&named);
                storage.change_folder(None, finish).await?;
            }
            FolderEvent::Forgotten => {
                let forget = move |records: &mut LocalReleases| drop(records.take_folder(&named));
                storage.change_folder(None, forget).await?;
            }
        }

        let data = node.read(move |view| {
            let records = &view.derived.local_releases;
            let left: Vec<_> = records
                .iter()
                .filter(|(key, held)| {
                    let was_held = |(old_key, old): &(_, _)| *key == old_key && held.is_same(old);
                    held.folders.is_empty() && before.as_ref().is_some_and(was_held)
                })
                .map(|(key, held)| (key.clone(), held.clone()))
                .collect();
            let item = records.folder(&path);
            let item = item.map(|(key, held, folder)| view.folder_item(key, held, Some(folder)));
            Ok(FolderData {
                item: item.transpose()?,
                left: view.describe_local_releases(&left)?.pop(),
            })
        });
        Ok(node.respond(data.await?))
    }
}

impl Node {
    /// Records the release that a folder has or gets. The gate has had its say when the files were fetched.
    async fn record_release(&self, request: FolderRequest) -> Result<(), Failure> {
        let owner = Requester::Owner {
            despite_recall: true,
        };
        let asset = self
            .asset(request.reference, request.manifest, owner)
            .await?;
        let manifest = self.assets.encoded_manifest(&asset).await?;
        let key = asset.entry_key.clone();
        let mut release = asset.local_release.clone();
        release.has_files = true;

        let offered = key.clone();
        let offer = self.read(move |view| view.current_offer(&offered)).await?;
        let declined = offer.filter(|offer| request.is_chosen && !offer.is_same(&release));
        let declined = declined.and_then(|offer| offer.manifest());
        let record = match request.event {
            FolderEvent::Begun => LocalReleases::begin_update,
            _ => LocalReleases::note_folder,
        };
        let change = move |records: &mut LocalReleases| {
            record(records, &request.folder, &key, &release, declined);
        };
        self.storage.change_folder(Some(manifest), change).await
    }
}

impl Handler for FolderManifestRequest {
    async fn handle(self, node: &Node) -> Result<Cbor, Failure> {
        let missing = || failure!("error-not_found-ref", ref = %self.manifest);
        let digest: Digest = self.manifest.parse().map_err(|_| missing())?;
        let path = node.home.folder_manifests().join(digest.to_string());
        let read = spawn_blocking(move || read_file(&path, MANIFEST_BYTES_MAX as u64));
        let bytes = read.await.map_err(Failure::internal)?;
        bytes.map(Cbor).map_err(|_| missing())
    }
}
