//! `publish --from`: fetches the files of the originals, signs the copies, and writes their drafts.

use std::path::Path;

use kreisnetz_api::PublishRequest;
use kreisnetz_api::Warning;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::{ApiResult, PublishData};
use kreisnetz_blobs::Purpose;
use kreisnetz_entries::entry::Entry;
use kreisnetz_replica::derived::Subject;
use kreisnetz_replica::files::OwnFiles;
use tokio::sync::watch;

use super::Node;
use crate::assets::FileSelection;
use kreisnetz_authoring::write_missing_drafts;
use kreisnetz_replica::files::AssetFiles;

/// Files that cannot be fetched and drafts that cannot be written are reported as warnings.
pub(super) async fn run(
    node: &Node,
    from: String,
    request: PublishRequest,
) -> ApiResult<PublishData> {
    let preview = PublishRequest {
        dry_run: true,
        ..request.clone()
    };
    let (response, planned) = node.authoring.inherit(from.clone(), preview).await?;
    if request.dry_run {
        return Ok(response);
    }
    let drafts = node
        .home
        .resolve(&node.settings().loaded.config.node.drafts);
    let mut missing = Vec::new();
    for (original, entry) in planned {
        if let Err(failure) = copy_files(node, original, &entry, &drafts).await {
            let slug = entry.slug();
            tracing::warn!(event = "files_not_taken_over", %slug, %failure, "failed to copy an entry's files to the drafts folder");
            missing.push(slug.to_string());
        }
    }
    let (mut response, copies) = node.authoring.inherit(from, request).await?;
    let entries = copies.into_iter().map(|(_, entry)| entry);
    let reader = node.store_view.reader.clone();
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
    response.warnings.extend(warnings);
    Ok(response)
}

/// Fetches the files of `original`, stores them as those of `copy`, and writes them to `drafts/SLUG`.
async fn copy_files(
    node: &Node,
    original: Subject,
    copy: &Entry,
    drafts: &Path,
) -> Result<(), Failure> {
    let Some(own) = AssetFiles::from_entry(node.store_view.membership().own, copy) else {
        return Ok(());
    };
    let (store, drafts) = (node.assets.store().clone(), drafts.to_owned());
    // After an earlier run, the files are ours already.
    let subject = if store.get(&own.id()).is_some() {
        own.subject.clone()
    } else {
        original
    };
    let (source, progress) = (
        AssetFiles {
            subject,
            ..own.clone()
        },
        watch::Sender::default(),
    );
    let fetched = node
        .assets
        .fetch(&source, &FileSelection::All, Purpose::REQUESTED, &progress);
    let manifest = fetched.await?.manifest;
    blocking(move || {
        let (publisher, slug) = own.subject;
        let files = OwnFiles::new(store.clone());
        files.import_with(publisher, &slug, &manifest, |file| {
            store.read(file).map_err(Failure::internal)
        })?;
        files.write_to_drafts(&drafts, &slug, &manifest)
    })
    .await
}

async fn blocking<T: Send + 'static>(
    work: impl FnOnce() -> Result<T, Failure> + Send + 'static,
) -> Result<T, Failure> {
    tokio::task::spawn_blocking(work)
        .await
        .map_err(Failure::internal)?
}
