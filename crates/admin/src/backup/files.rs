//! The published files in a backup.
//!
//! A manifest is stored as `blobs/DIGEST.manifest`. A file is stored as `blobs/SHA256`, unless another
//! member has the same content.

use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, Write};
use std::path::Path;
use std::sync::Arc;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_blobs::{Blob, BlobStore, Purpose, Retention, read_manifest, stored_path};
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::manifest::{MANIFEST_BYTES_MAX, Manifest};
use kreisnetz_home::{io_failure, open_file};
use kreisnetz_identity::{Digest, PublisherId};
use kreisnetz_replica::files::{AssetFiles, OwnFiles, write_failure};

use super::FILES_PREFIX;
use super::archive::{Writer, parse_sums, read_bytes};
use super::verify::{VerifiedBackup, WalkError};

/// Returns the files that the encoded `entries` of `own` declare.
pub(crate) fn assets<'a>(
    own: PublisherId,
    entries: impl Iterator<Item = &'a Vec<u8>>,
) -> Vec<AssetFiles> {
    let files = entries.filter_map(|bytes| AssetFiles::from_entry(own, &Entry::parse(bytes).ok()?));
    files.collect()
}

fn manifest_name(asset: &AssetFiles) -> String {
    format!("{FILES_PREFIX}{}.manifest", asset.summary.digest)
}

/// Appends the files of `assets` from the blob store in `blobs`. Returns the slugs of those that lack some.
pub(super) fn append(
    writer: &mut Writer<impl Write>,
    blobs: &Path,
    assets: &[AssetFiles],
    target: &Path,
) -> Result<Vec<String>, Failure> {
    let failed = |error| io_failure(target, &error);
    let mut present: BTreeSet<_> = parse_sums(writer.sums())
        .map(|(_, sum)| sum.to_owned())
        .collect();
    let mut lacking = BTreeSet::new();

    for asset in assets {
        let (_, slug) = &asset.subject;
        let slug = slug.to_string();
        let manifest = read_manifest(blobs, &asset.id()).map_err(|error| write_failure(&error))?;
        let Some(manifest) = manifest else {
            lacking.insert(slug);
            continue;
        };

        let name = manifest_name(asset);
        let bytes = manifest.encode();
        if present.insert(name.clone()) {
            writer
                .append_member(&name, bytes.len() as u64, &bytes[..])
                .map_err(failed)?;
        }

        let is_complete = append_blobs(writer, blobs, &manifest, &mut present).map_err(failed)?;
        if !is_complete {
            lacking.insert(slug);
        }
    }

    Ok(lacking.into_iter().collect())
}

/// Appends the files of `manifest` whose checksums are not yet `present`. Returns `false` if the
/// blob store lacks one.
fn append_blobs(
    writer: &mut Writer<impl Write>,
    blobs: &Path,
    manifest: &Manifest,
    present: &mut BTreeSet<String>,
) -> io::Result<bool> {
    let mut is_complete = true;
    for file in manifest.files() {
        let sum = hex::encode(file.sha256());
        if present.contains(&sum) {
            continue;
        }
        let Ok(source) = open_file(&stored_path(blobs, file)) else {
            is_complete = false;
            continue;
        };
        writer.append_member(&format!("{FILES_PREFIX}{sum}"), file.size(), source)?;
        present.insert(sum);
    }
    Ok(is_complete)
}

/// Marks imported files as those of a signed entry. Files that still await their signature would
/// outlast an erasure that followed the backup.
fn mark_signed(store: &BlobStore, id: &Digest) -> Result<(), Failure> {
    let Some(kept) = store.get(id) else {
        return Ok(());
    };
    let signed = Retention {
        purpose: Purpose::Own,
        ..kept.retention
    };
    store
        .set_retention(id, kept.retention, Some(signed))
        .map_err(|error| write_failure(&error))
}

impl VerifiedBackup {
    /// Copies the files of `assets` into the store of a stopped node, as far as the backup has them.
    pub(crate) fn import_files(
        &self,
        store: &Arc<BlobStore>,
        assets: &[AssetFiles],
    ) -> Result<(), Failure> {
        let manifests = self.read_manifests(assets)?;
        self.import_blobs(store, &manifests)?;

        for asset in assets {
            let Some(manifest) = manifests.get(&asset.summary.digest) else {
                continue;
            };
            let is_complete = manifest
                .files()
                .iter()
                .all(|file| store.is_complete(&file.into()));
            if is_complete {
                let (own, slug) = &asset.subject;
                OwnFiles::new(Arc::clone(store)).import_with(*own, slug, manifest, |file| {
                    store.read(file).map_err(Failure::internal)
                })?;
                mark_signed(store, &asset.id())?;
            }
        }
        Ok(())
    }

    /// Reads those manifests of `assets` that the backup has.
    fn read_manifests(&self, assets: &[AssetFiles]) -> Result<BTreeMap<Digest, Manifest>, Failure> {
        let wanted: BTreeSet<_> = assets.iter().map(manifest_name).collect();
        let mut manifests = BTreeMap::new();
        self.walk(|name, size, member| {
            if wanted.contains(name) {
                let bytes = read_bytes(member, size, MANIFEST_BYTES_MAX as u64)?;
                if let Ok(manifest) = Manifest::decode(&bytes) {
                    manifests.insert(manifest.digest(), manifest);
                }
            }
            Ok(())
        })?;
        Ok(manifests)
    }

    /// Copies the members whose content one of the `manifests` lists into `store`.
    fn import_blobs(
        &self,
        store: &Arc<BlobStore>,
        manifests: &BTreeMap<Digest, Manifest>,
    ) -> Result<(), Failure> {
        let files = manifests.values().flat_map(Manifest::files);
        let mut blobs: BTreeMap<_, _> = files
            .map(|file| (hex::encode(file.sha256()), Blob::from(file)))
            .collect();
        let sums: BTreeMap<_, _> = parse_sums(&self.sums).collect();
        let mut imported = Vec::new();
        self.walk(|name, _, member| {
            if let Some(blob) = sums.get(name).and_then(|sum| blobs.remove(*sum)) {
                let failed = |error| {
                    WalkError::Failed(Failure::new(ErrorCode::StoreDamaged).with("why", error))
                };
                store.import(&blob, member).map_err(failed)?;
                imported.push(blob);
            }
            Ok(())
        })?;
        store
            .finish(&imported)
            .map_err(|error| write_failure(&error))?;
        Ok(())
    }
}
