//! Selects the files of other publishers that a backup takes.

use std::path::Path;

use kreisnetz_api::KeptFiles;
use kreisnetz_api::failure::Failure;
use kreisnetz_blobs::{FileSet, read_all, read_manifest};
use kreisnetz_entries::Slug;
use kreisnetz_identity::{Digest, PublisherId};
use kreisnetz_replica::files::write_failure;
use serde::{Deserialize, Serialize};

/// Upper bound on the header, the padding and the checksum of one member.
const MEMBER_OVERHEAD_BYTES: u64 = 1_280;
/// Maximum number of sets. Their list must fit into the metadata.
const SETS_MAX: usize = 10_000;

/// An adopted file set, as the metadata lists it.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub(super) struct ForeignSet {
    publisher: String,
    slug: Slug,
    manifest: String,
    /// Whether the backup has the files. Otherwise the manifest lets a restored node fetch them.
    pub(super) with_files: bool,
}

impl ForeignSet {
    pub(super) fn set(&self) -> Option<FileSet> {
        Some(FileSet {
            publisher: self.publisher.parse::<PublisherId>().ok()?,
            slug: self.slug.clone(),
            manifest: self.manifest.parse::<Digest>().ok()?,
        })
    }
}

/// What a backup can still take.
pub(super) struct Room {
    pub(super) bytes: u64,
    pub(super) members: u64,
}

impl Room {
    /// Deducts `members` with `bytes` in all, if they fit.
    pub(super) fn take(&mut self, members: u64, bytes: u64) -> bool {
        let bytes = bytes + members * MEMBER_OVERHEAD_BYTES;
        let fits = bytes <= self.bytes && members <= self.members;
        if fits {
            self.bytes -= bytes;
            self.members -= members;
        }
        fits
    }
}

/// Returns the adopted sets of `files` that fit into `room`, and the slugs of the
/// complete ones that do not.
pub(super) fn select(
    blobs: &Path,
    files: &KeptFiles,
    room: &mut Room,
) -> Result<(Vec<ForeignSet>, Vec<String>), Failure> {
    if files.sets == 0 {
        return Ok(Default::default());
    }
    let mut records: Vec<_> = read_all(blobs)
        .map_err(|error| write_failure(&error))?
        .into_iter()
        .collect();
    records.retain(|(id, _)| files.adopted.contains(&id.to_string()));
    records.sort_by_key(|(_, kept)| kept.size());

    let mut selected = Vec::new();
    let mut left_out = Vec::new();
    for (id, kept) in records {
        let with_files = kept.valid == Some(true);
        let Some(manifest) = read_manifest(blobs, &id).map_err(|error| write_failure(&error))?
        else {
            continue;
        };

        let fits = if with_files {
            room.take(1 + manifest.files().len() as u64, kept.size())
        } else {
            room.take(1, kept.size() - kept.received)
        };
        let FileSet {
            publisher,
            slug,
            manifest,
        } = kept.set;
        if fits && selected.len() < SETS_MAX {
            selected.push(ForeignSet {
                publisher: publisher.to_string(),
                slug,
                manifest: manifest.to_string(),
                with_files,
            });
        } else if with_files {
            left_out.push(slug.to_string());
        }
    }
    Ok((selected, left_out))
}
