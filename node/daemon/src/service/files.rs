//! Fetches and opens the files of assets.

use std::fs::File;

use kreisnetz_api::endpoint::Cbor;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{
    ApiResult, ContentRequest, FetchData, FetchProgress, FetchRequest, FileRequest, ManifestRequest,
};
use kreisnetz_home::blocking::spawn_blocking;
use kreisnetz_replica::files::NamedAsset;
use tokio::sync::watch;

use super::{Handler, Node};
use crate::assets::{Archive, FileSelection};

impl Handler for ManifestRequest {
    async fn handle(self, node: &Node) -> Result<Cbor, Failure> {
        let asset = node.asset(self.reference, self.entry).await?;
        node.assets.encoded_manifest(asset).await.map(Cbor)
    }
}

impl Node {
    /// Downloads an asset's files and reports to `progress`. A dry run only reports what would be
    /// downloaded.
    pub(crate) async fn fetch(
        &self,
        request: FetchRequest,
        progress: watch::Sender<FetchProgress>,
    ) -> ApiResult<FetchData> {
        let _permit = self
            .fetches
            .try_acquire()
            .map_err(|_| ErrorCode::NodeBusy)?;
        let asset = self.asset(request.reference, request.entry).await?;
        let data = self
            .assets
            .handle_fetch(
                asset,
                FileSelection::from_path(request.path),
                request.dry_run,
                &progress,
            )
            .await?;
        Ok(self.respond(data))
    }

    /// Enables the download of logos and screenshots. Every listener that serves web pages must
    /// call this.
    pub(crate) fn fetch_pictures(&self) {
        self.assets.fetch_pictures();
    }

    /// Opens a fully downloaded file and returns it with its size.
    pub(crate) async fn open_file(&self, request: FileRequest) -> Result<(File, u64), Failure> {
        let asset = self.asset(request.reference, request.entry).await?;
        self.assets.open_file(&asset, &request.path).await
    }

    /// Opens all files of a fully downloaded asset.
    pub(crate) async fn open_archive(&self, reference: &str) -> Result<Archive, Failure> {
        let asset = self.asset(reference.to_owned(), None).await?;
        self.assets.archive(&asset).await
    }

    /// Opens all files of an asset and verifies them, because a stream that has begun cannot say what is wrong.
    pub(crate) async fn open_content(&self, request: ContentRequest) -> Result<Archive, Failure> {
        let asset = self.asset(request.reference, request.entry).await?;
        let archive = self.assets.archive(&asset).await?;
        spawn_blocking(move || archive.verify().map(|()| archive))
            .await
            .map_err(Failure::internal)?
    }

    /// Looks up an asset by `reference`. If given, `entry` is the digest of the revision to use.
    async fn asset(&self, reference: String, entry: Option<String>) -> Result<NamedAsset, Failure> {
        let digest = entry
            .map(|digest| {
                digest
                    .parse()
                    .map_err(|_| Failure::new(ErrorCode::NotFound).with("ref", &digest))
            })
            .transpose()?;
        self.read(move |catalogs| catalogs.asset(&reference, digest))
            .await
    }
}
