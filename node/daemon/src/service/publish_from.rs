//! `publish --from`: fetches the files of the originals, and signs the copies.

use std::collections::BTreeMap;

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{ApiResult, PublishData, PublishRequest, SyncRequest};
use kreisnetz_entries::{EntryKey, Slug};
use kreisnetz_files::FileSelection;
use kreisnetz_home::blocking::spawn_blocking;
use kreisnetz_replica::Snapshot;
use kreisnetz_replica::files::{AssetFiles, Demand, OwnFiles, file_sets};
use tokio::sync::watch;

use super::{Handler, Node};

/// Files that cannot be fetched are reported as warnings.
pub(super) async fn run(
    node: &Node,
    from: String,
    request: PublishRequest,
) -> ApiResult<PublishData> {
    let preview = PublishRequest {
        dry_run: true,
        ..request.clone()
    };
    let (response, mut planned) = node
        .authoring
        .inherit(from.clone(), preview.clone())
        .await?;
    if request.dry_run {
        return Ok(response);
    }

    // Our copy of the old catalog may come from a backup, and lack later erasures and recalls.
    let Snapshot {
        membership,
        derived,
        ..
    } = node.store_view.snapshot();
    let is_other = |id| id != membership.own && planned.iter().all(|(key, _)| key.publisher != id);
    // A restored home has its vouches, but not the identities that they admit.
    let has_vouched =
        |(key, _): &(EntryKey, _)| derived.vouches.by_author(&key.publisher).next().is_some();
    let has_others =
        membership.admission.members().any(is_other) || planned.iter().any(has_vouched);
    if !request.offline && !planned.is_empty() && has_others {
        SyncRequest {}
            .handle(node)
            .await
            .map_err(|failure| failure.with_hints(vec![msg!("hint-timeout-old_catalog")]))?;
        (_, planned) = node.authoring.inherit(from.clone(), preview).await?;
    }

    let mut missing = Vec::new();
    let originals: BTreeMap<Slug, EntryKey> = planned
        .iter()
        .map(|(key, _)| (key.slug.asset(), key.asset()))
        .collect();
    let sets = file_sets(
        node.store_view.snapshot().own_id(),
        planned.into_iter().map(|(_, copy)| copy),
    );
    for (files, demand) in sets {
        let slug = files.entry_key.slug.clone();
        let original = AssetFiles {
            entry_key: originals[&slug].clone(),
            ..files.clone()
        };
        // Only the publisher has a past release, so there is nobody to ask for it.
        if demand == Demand::Past && !node.assets.is_stored(&original.id()) {
            continue;
        }
        // Keepers drop the releases that are not on offer first.
        if let Err(failure) = copy_files(node, original.entry_key, files).await
            && demand == Demand::Current
            && !missing.contains(&slug.to_string())
        {
            tracing::warn!(event = "files_not_taken_over", %slug, %failure, "failed to copy an entry's files");
            missing.push(slug.to_string());
        }
    }

    let (mut response, _) = node.authoring.inherit(from, request).await?;
    if !missing.is_empty() {
        response = response.warn(msg!("warning-files_not_taken_over", where = missing.join(", ")));
    }
    Ok(response)
}

/// Fetches the files of `original`, and stores them as our `own`.
async fn copy_files(node: &Node, original: EntryKey, own: AssetFiles) -> Result<(), Failure> {
    let store = node.assets.store().clone();
    // After an earlier run, the files are ours already.
    let entry_key = if store.get(&own.id()).is_some() {
        own.entry_key.clone()
    } else {
        original
    };
    let source = AssetFiles {
        entry_key,
        ..own.clone()
    };
    let progress = watch::Sender::default();
    let fetched = node
        .assets
        .fetcher
        .fetch_patiently(&source, &FileSelection::All, &progress);
    let manifest = fetched.await?.manifest;

    blocking(move || {
        let EntryKey { publisher, slug } = own.entry_key;
        let files = OwnFiles::new(store.clone());
        files.import_with(publisher, &slug, &manifest, |file| {
            store.read(file).map_err(Failure::internal)
        })
    })
    .await
}

async fn blocking<T: Send + 'static>(
    work: impl FnOnce() -> Result<T, Failure> + Send + 'static,
) -> Result<T, Failure> {
    spawn_blocking(work).await.map_err(Failure::internal)?
}
