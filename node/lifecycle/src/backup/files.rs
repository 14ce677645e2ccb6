//! The published files in a backup.
//!
//! A manifest is stored as `blobs/DIGEST.manifest`. A file is stored as `blobs/SHA256`, unless another
//! member has the same content.

use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, Seek, Write};
use std::path::Path;

use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_blobs::{Blob, BlobStore, FileSet, ImportError, Purpose, read_manifest, stored_path};
use kreisnetz_catalog::VerifiedUpdate;
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::manifest::{MANIFEST_BYTES_MAX, Manifest};
use kreisnetz_entries::release::ReleaseId;
use kreisnetz_home::{io_failure, open_file};
use kreisnetz_identity::{Digest, PublisherId};
use kreisnetz_replica::files::{AssetFiles, Demand, file_sets, write_failure};

use super::FILES_PREFIX;
use super::archive::{Writer, parse_sums, read_bytes};
use super::foreign::ForeignSet;
use super::verify::VerifiedBackup;

/// Returns the files that the encoded `entries` of `own` declare, without past releases.
pub(crate) fn assets<'a>(
    own: PublisherId,
    entries: impl Iterator<Item = &'a Vec<u8>>,
) -> Vec<(AssetFiles, Demand)> {
    let mut sets = file_sets(own, entries.filter_map(|bytes| Entry::parse(bytes).ok()));
    sets.retain(|(_, demand)| *demand > Demand::Past);
    sets
}

/// A file set that belongs in a backup.
pub(super) struct SavedSet {
    set: FileSet,
    /// The purpose that a restore gives it.
    purpose: Purpose,
    with_files: bool,
    /// Whether it is a fault if the node has nothing of this set. A recall can put a release among
    /// those to keep that nobody has had to keep until then.
    is_required: bool,
}

/// Names an own set that is left out. The ID tells it from other releases, and from a foreign set.
fn name_of((asset, _): &(AssetFiles, Demand)) -> String {
    let id = ReleaseId::of(&asset.summary.digest);
    format!("{}@{id}", asset.entry_key.slug)
}

/// Deducts the members that `assets` need from `free`, and names those that do not fit. Files in `counted`
/// need none, because releases share most of theirs.
pub(super) fn leave_out(
    blobs: &Path,
    assets: &[&(AssetFiles, Demand)],
    free: &mut u64,
    counted: &mut BTreeSet<[u8; 32]>,
) -> Result<Vec<String>, Failure> {
    let mut left_out = Vec::new();
    for own in assets {
        let manifest = read_manifest(blobs, &own.0.id()).map_err(|error| write_failure(&error))?;
        let Some(manifest) = manifest else {
            continue;
        };
        let sums = manifest.files().iter().map(|file| *file.sha256());
        let new: BTreeSet<_> = sums.filter(|sum| !counted.contains(sum)).collect();
        // The manifest is a member too.
        match free.checked_sub(new.len() as u64 + 1) {
            Some(rest) => {
                *free = rest;
                counted.extend(new);
            }
            None => left_out.push(name_of(own)),
        }
    }
    Ok(left_out)
}

/// Returns the sets of a backup, without the own ones that are `left_out`.
pub(super) fn saved_sets(
    own: &[(AssetFiles, Demand)],
    foreign: &[ForeignSet],
    left_out: &[String],
) -> Vec<SavedSet> {
    let own = own.iter().filter(|own| !left_out.contains(&name_of(own)));
    let own = own.map(|(asset, demand)| SavedSet {
        set: asset.set(),
        purpose: Purpose::Own,
        with_files: true,
        is_required: *demand == Demand::Current,
    });
    let foreign = foreign.iter().filter_map(|foreign| {
        Some(SavedSet {
            set: foreign.set()?,
            purpose: Purpose::Adopted,
            with_files: foreign.with_files,
            is_required: true,
        })
    });
    own.chain(foreign).collect()
}

fn manifest_name(saved: &SavedSet) -> String {
    format!("{FILES_PREFIX}{}.manifest", saved.set.manifest)
}

/// Appends what the blob store in `blobs` has intact of `sets`.
pub(super) fn append(
    writer: &mut Writer<impl Write>,
    blobs: &Path,
    sets: &[SavedSet],
    target: &Path,
) -> Result<(), Failure> {
    let failed = |error| io_failure(target, &error);
    let mut present: BTreeSet<_> = parse_sums(writer.sums())
        .map(|(_, sum)| sum.to_owned())
        .collect();
    for saved in sets {
        let Some(manifest) =
            read_manifest(blobs, &saved.set.id()).map_err(|error| write_failure(&error))?
        else {
            continue;
        };
        let name = manifest_name(saved);
        let bytes = manifest.encode();
        if present.insert(name.clone()) {
            writer
                .append_member(&name, bytes.len() as u64, &bytes[..])
                .map_err(failed)?;
        }
        if saved.with_files {
            append_blobs(writer, blobs, &manifest, &mut present).map_err(failed)?;
        }
    }
    Ok(())
}

/// Appends the intact files of `manifest` whose checksums are not yet `present`.
fn append_blobs(
    writer: &mut Writer<impl Write>,
    blobs: &Path,
    manifest: &Manifest,
    present: &mut BTreeSet<String>,
) -> io::Result<()> {
    for file in manifest.files() {
        let sum = hex::encode(file.sha256());
        if !present.contains(&sum)
            && let Ok(mut source) = open_file(&stored_path(blobs, file))
            && Blob::from(file).matches(&source)
        {
            source.rewind()?;
            writer.append_member(&format!("{FILES_PREFIX}{sum}"), file.size(), source)?;
            present.insert(sum);
        }
    }
    Ok(())
}

impl VerifiedBackup {
    /// Returns the files that the backup's `catalog` declares.
    pub(super) fn assets(&self, catalog: &VerifiedUpdate) -> Vec<(AssetFiles, Demand)> {
        assets(self.identity.publisher(), catalog.entries().values())
    }

    /// Names the files of `assets`, and of the foreign sets, that the backup should have and lacks.
    pub(super) fn lacking_files(
        &self,
        assets: &[(AssetFiles, Demand)],
    ) -> Result<Vec<String>, Failure> {
        let mut sets = saved_sets(assets, &self.foreign, &self.contents.left_out);
        sets.retain(|saved| saved.with_files);
        let manifests = self.read_manifests(&sets)?;
        let present: BTreeSet<&str> = parse_sums(&self.sums).map(|(_, sum)| sum).collect();

        let mut lacking = Vec::new();
        for SavedSet {
            set, is_required, ..
        } in sets
        {
            let Some(manifest) = manifests.get(&set.manifest) else {
                if is_required {
                    lacking.push(set.slug.to_string());
                }
                continue;
            };
            let absent = manifest
                .files()
                .iter()
                .filter(|file| !present.contains(hex::encode(file.sha256()).as_str()));
            lacking.extend(absent.map(|file| format!("{}/{}", set.slug, file.path())));
        }
        Ok(lacking)
    }

    /// Copies the files of `assets`, and of the foreign sets, into the store of a stopped node, as far as
    /// the backup has them. The node fetches the rest.
    pub(crate) fn import_files(
        &self,
        store: &BlobStore,
        assets: &[(AssetFiles, Demand)],
    ) -> Result<(), Failure> {
        let failed = |error| write_failure(&error);
        let sets = saved_sets(assets, &self.foreign, &self.contents.left_out);
        let manifests = self.read_manifests(&sets)?;
        let imported = self.import_blobs(store, &manifests)?;

        for SavedSet {
            set,
            purpose,
            with_files,
            ..
        } in sets
        {
            let Some(manifest) = manifests.get(&set.manifest) else {
                continue;
            };
            let id = set.id();
            if store.manifest(&id).map_err(failed)?.is_none() {
                store.keep(&set, manifest, purpose).map_err(failed)?;
            }
            store.hold(&id, &imported).map_err(failed)?;
            // Each member was chosen by its SHA-256, and verified by its BLAKE3.
            if with_files
                && manifest
                    .files()
                    .iter()
                    .all(|file| store.holds(&id, &file.into()))
            {
                store.set_valid(&id, true).map_err(failed)?;
            }
        }
        Ok(())
    }

    /// Reads those manifests of `sets` that the backup has.
    fn read_manifests(&self, sets: &[SavedSet]) -> Result<BTreeMap<Digest, Manifest>, Failure> {
        let wanted: BTreeSet<_> = sets.iter().map(manifest_name).collect();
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
        store: &BlobStore,
        manifests: &BTreeMap<Digest, Manifest>,
    ) -> Result<Vec<Blob>, Failure> {
        let files = manifests.values().flat_map(Manifest::files);
        let mut blobs: BTreeMap<_, _> = files
            .map(|file| (hex::encode(file.sha256()), Blob::from(file)))
            .collect();
        let sums: BTreeMap<_, _> = parse_sums(&self.sums).collect();
        let mut imported = Vec::new();
        self.walk(|name, _, member| {
            if let Some(blob) = sums.get(name).and_then(|sum| blobs.remove(*sum)) {
                let failed = |error| match error {
                    ImportError::Write(error) => write_failure(&error),
                    ImportError::Changed => {
                        failure!("error-hash_mismatch-backup", path = self.name, why = %error)
                            .hint(msg!("hint-hash_mismatch-backup"))
                    }
                };
                // Otherwise a damaged file would count as stored already.
                store.check(&blob).map_err(Failure::internal)?;
                store.import(&blob, member).map_err(failed)?;
                imported.push(blob);
            }
            Ok(())
        })?;
        store
            .finish(&imported)
            .map_err(|error| write_failure(&error))?;
        Ok(imported)
    }
}
