//! Writes catalogs from the store to a bundle.

use std::io::Write;
use std::sync::Arc;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{AnswerSource, Moment, SkippedPublisher};
use kreisnetz_bundle::{Totals, WriteError, Writer};
use kreisnetz_catalog::{Chain, Since};
use kreisnetz_home::blocking::spawn_blocking;
use kreisnetz_identity::{Identity, PublisherId};
use kreisnetz_store::{DeltaStream, ReadError, StoreReader};
use serde::{Deserialize, Serialize};
use tokio::sync::mpsc;

use crate::bundle::chunks::{self, Chunk, ChunkWriter};
use kreisnetz_home::panics::catch_silently;
use kreisnetz_home::store::read_failure;

/// The catalogs to export as a bundle.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
pub struct ExportPlan {
    /// Publishers of the catalogs, sorted by id.
    #[serde(skip)]
    pub publishers: Vec<PublisherId>,
    /// Whether the bundle is for a backup, and so has the own entries that others cannot get.
    #[serde(skip)]
    pub for_backup: bool,
    pub catalogs: u64,
    /// Requested publishers for which this node has no catalog.
    pub skipped: Vec<SkippedPublisher>,
}

#[derive(Debug)]
pub struct Export {
    pub plan: ExportPlan,
    /// The bytes of the bundle.
    pub chunks: mpsc::Receiver<Chunk>,
    pub source: AnswerSource,
    /// The export reflects the node's state at this time.
    pub as_of: Moment,
}

/// Starts an export on a blocking thread. `guard` is dropped when the export ends.
pub fn start_export(
    db: StoreReader,
    charter: Arc<Chain>,
    plan: ExportPlan,
    source: AnswerSource,
    as_of: Moment,
    guard: impl Send + 'static,
) -> Export {
    let (sender, chunks) = chunks::channel();
    let mut writer = ChunkWriter::new(sender);
    let publishers = plan.publishers.clone();
    let for_backup = plan.for_backup;

    spawn_blocking(move || {
        let written =
            catch_silently(|| write_bundle(&db, &charter, &publishers, for_backup, &mut writer));
        match written.unwrap_or_else(|| Err(Failure::from(ErrorCode::StoreDamaged))) {
            Ok(totals) => tracing::info!(
                event = "exported",
                catalogs = totals.catalogs,
                bytes = totals.bytes,
                "exported bundle"
            ),
            Err(failure) => {
                tracing::warn!(event = "export_failed", %failure, "bundle export failed");
                writer.fail(failure);
            }
        }
        drop(guard);
    });

    Export {
        plan,
        chunks,
        source,
        as_of,
    }
}

/// Writes the stored catalogs to `target` as a bundle.
///
/// # Errors
///
/// `store_damaged` if stored data fails verification, or a write error from `target`.
pub fn write_bundle(
    db: &StoreReader,
    charter: &Chain,
    publishers: &[PublisherId],
    for_backup: bool,
    mut target: impl Write,
) -> Result<Totals, Failure> {
    let target_failed = |error| chunks::into_failure(error, "writing the bundle");
    let mut writer = Writer::new(&mut target, db.network()).map_err(target_failed)?;
    writer.write_charter(charter).map_err(target_failed)?;

    for publisher in publishers {
        let identity = db.identity(publisher).map_err(read_failure)?;
        let identity = identity.ok_or(ErrorCode::StoreDamaged)?;

        let catalog = catalog_to_export(db, &identity, for_backup);
        // The publisher's catalog may have been deleted since the export was planned.
        let Some(catalog) = catalog.map_err(read_failure)? else {
            continue;
        };

        let head = catalog.head().clone();
        let leaves = catalog.leaves().to_vec();
        writer
            .write_catalog(&identity, &head, &leaves, catalog)
            .map_err(write_failure)?;
    }

    writer.finish().map_err(target_failed)
}

/// Returns the stored catalog. A backup has our own with its blocked entries, and during an alarm as
/// it was before the alarm.
fn catalog_to_export(
    db: &StoreReader,
    identity: &Identity,
    for_backup: bool,
) -> Result<Option<DeltaStream>, ReadError> {
    let stored = || db.delta_with_identity(identity, None, Since::Start);
    if !for_backup {
        return stored();
    }

    let catalog = match db.last_own(identity)? {
        Some(catalog) => Some(catalog),
        None => stored()?,
    };
    let blocked = db.own_blocked_entries()?;
    Ok(catalog.map(|catalog| catalog.including(blocked)))
}

fn write_failure(error: WriteError<ReadError>) -> Failure {
    match error {
        WriteError::Io(error) => chunks::into_failure(error, "writing the bundle"),
        WriteError::Entry(error) => read_failure(error),
        WriteError::Order => Failure::internal("the catalogs of a bundle are not sorted"),
    }
}
