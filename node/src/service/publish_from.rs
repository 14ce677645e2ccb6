//! Completes `publish --from`: fetches the files of the new entries, and writes their drafts.

use std::path::{Path, PathBuf};
use std::time::Duration;

use kreisnetz_api::Warning;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_blobs::{BlobStore, Export, RetentionReason};
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::manifest::Manifest;
use rustix::fs::{Mode, OFlags};
use tokio::sync::watch;
use tokio::time::{Instant, sleep};

use crate::assets::{Assets, FileSelection};
use kreisnetz_authoring::write_missing_drafts;
use kreisnetz_home::{FOLDER_MODE, create_folder};
use kreisnetz_replica::files::AssetFiles;
use kreisnetz_replica::storage::StoreView;

/// How long to retry downloading the files taken over from a former member. Peers serve these files
/// only after they have received our updated catalog.
const RETRY_TIMEOUT: Duration = Duration::from_secs(20);
const RETRY_INTERVAL: Duration = Duration::from_secs(1);

/// Finishes `publish --from` by downloading the entries' files and writing their drafts. Failures
/// are returned as warnings.
pub(super) async fn complete(
    entries: Vec<Entry>,
    assets: &Assets,
    store_view: &StoreView,
    drafts: PathBuf,
) -> Vec<Warning> {
    let (own, deadline) = (store_view.membership().own, Instant::now() + RETRY_TIMEOUT);
    let mut missing = Vec::new();
    for files in entries
        .iter()
        .filter_map(|entry| AssetFiles::from_entry(own, entry))
    {
        if let Err(failure) = copy_files(&files, assets, &drafts, deadline).await {
            let slug = &files.subject.1;
            tracing::warn!(event = "files_not_taken_over", %slug, %failure, "failed to copy an entry's files to the drafts folder");
            missing.push(slug.to_string());
        }
    }
    let reader = store_view.reader.clone();
    let written = blocking(move || write_missing_drafts(entries, &reader, &drafts)).await;
    let mut warnings = match written {
        Ok(warnings) => warnings,
        Err(failure) => vec![Warning::new(
            "drafts_not_written",
            Some(failure.to_string()),
        )],
    };
    warnings.retain_mut(|warning| match warning.slug.as_str() {
        "recover_new_drafts" => {
            *warning = Warning::new("drafts_taken_over", warning.place.take());
            true
        }
        slug => slug != "recover_draft_files",
    });
    if !missing.is_empty() {
        warnings.push(Warning::new(
            "files_not_taken_over",
            Some(missing.join(", ")),
        ));
    }
    warnings
}

/// Fetches the files of an asset and copies them to `drafts/SLUG`, unless that folder exists.
async fn copy_files(
    files: &AssetFiles,
    assets: &Assets,
    drafts: &Path,
    deadline: Instant,
) -> Result<(), Failure> {
    let progress = watch::Sender::default();
    let manifest = loop {
        match assets
            .fetch(files, &FileSelection::All, RetentionReason::Own, &progress)
            .await
        {
            Err(failure) if failure.code() == ErrorCode::NoHolder && Instant::now() < deadline => {
                sleep(RETRY_INTERVAL).await;
            }
            fetched => break fetched?.manifest,
        }
    };
    let (store, drafts) = (assets.store().clone(), drafts.to_owned());
    let slug = files.subject.1.clone();
    blocking(move || {
        let folder = drafts.join(slug.as_str());
        if folder.symlink_metadata().is_ok() {
            return Ok(());
        }
        create_folder(&drafts, FOLDER_MODE)?;
        // Write to a temporary folder, since `publish` would mistake a partial folder for a changed
        // set of files.
        let partial = drafts.join(format!(".{slug}.partial"));
        export(&store, &manifest, &partial).map_err(Failure::internal)?;
        std::fs::rename(&partial, &folder).map_err(Failure::internal)
    })
    .await
}

fn export(
    store: &BlobStore,
    manifest: &Manifest,
    to: &Path,
) -> Result<(), Box<dyn std::error::Error>> {
    store.require_free_space(manifest.bytes())?;
    let export = Export::open(to, manifest)?;
    for file in export.missing()? {
        export.write(file, store.read(file)?)?;
    }
    // Sync manually: `finish` would add a checksum file, which is not part of the entry.
    let flags = OFlags::RDONLY | OFlags::DIRECTORY | OFlags::CLOEXEC;
    let folder = rustix::fs::open(to, flags, Mode::empty())?;
    Ok(rustix::fs::syncfs(folder)?)
}

async fn blocking<T: Send + 'static>(
    work: impl FnOnce() -> Result<T, Failure> + Send + 'static,
) -> Result<T, Failure> {
    tokio::task::spawn_blocking(work)
        .await
        .map_err(Failure::internal)?
}
