//! Exports and imports bundles of catalogs.

use std::sync::Arc;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{
    AnswerSource, ApiResponse, ApiResult, BundleIntegrity, ExportRequest, ImportData,
    ImportRequest, Moment, moment_of,
};
use kreisnetz_home::blocking::spawn_blocking;
use kreisnetz_home::charter_file::Update;
use kreisnetz_replica::bundle::chunks::ChunkReader;
use kreisnetz_replica::bundle::{Export, Importer};
use tokio::runtime::Handle;

use super::Node;

impl Node {
    /// Starts exporting catalogs as a bundle.
    pub(crate) async fn export(&self, request: ExportRequest) -> Result<Export, Failure> {
        let permit = self.begin_export()?;
        self.read(move |catalogs| catalogs.export(&request, permit))
            .await
    }

    /// Verifies a bundle's catalogs and stores the newer ones.
    pub(crate) async fn import(
        &self,
        request: ImportRequest,
        bundle: ChunkReader,
    ) -> ApiResult<ImportData> {
        let permit = Arc::clone(&self.imports)
            .try_acquire_owned()
            .map_err(|_| ErrorCode::NodeBusy)?;
        let store_view = self.store_view.clone();
        let storage = self.storage.clone();
        let now = self.clock.now();
        let runtime = Handle::current();

        // The import continues with the data it has received even if the caller disconnects.
        let data = spawn_blocking(move || {
            let bundle = Importer::open(&store_view.db, bundle)?;
            // Apply the charter first, because it determines which catalogs are accepted.
            let has_new_charter = match bundle.charter() {
                Some(chain) if !request.check => {
                    runtime.block_on(storage.update_charter(Update::Extend(chain.into())))?
                }
                _ => false,
            };

            let mut store_batch = |parts| runtime.block_on(storage.import(parts));
            let importer = Importer::new(
                store_view.snapshot(),
                (!request.check).then_some(&mut store_batch),
            );
            let data = importer.run(bundle)?;

            if !request.check {
                // Imported vouches must take effect before the caller's next query.
                runtime.block_on(storage.readmit())?;
            }
            drop(permit);
            Ok::<_, Failure>((data, has_new_charter))
        });
        let (data, has_new_charter) = data.await.map_err(Failure::internal)??;
        self.forward().await?;

        let response = import_response(data, moment_of(now));
        Ok(if has_new_charter {
            response.warn(msg!("warning-bundle_charter"))
        } else {
            response
        })
    }
}

/// Wraps the result in a response, with a warning if the bundle was truncated or altered.
fn import_response(data: ImportData, as_of: Moment) -> ApiResponse<ImportData> {
    let end = data.end;
    let response = ApiResponse::new(data, as_of, AnswerSource::Node);
    match end {
        BundleIntegrity::Whole => response,
        BundleIntegrity::CutOff => response.warn(msg!("warning-bundle_cut_off")),
        BundleIntegrity::Altered => response.warn(msg!("warning-bundle_altered")),
    }
}
