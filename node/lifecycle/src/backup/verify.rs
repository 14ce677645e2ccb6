//! Verifies a backup's checksums and catalog.

use std::fs::File;
use std::io::{Read, Seek};
use std::path::Path;

use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{BackupContents, BackupVerifyData};
use kreisnetz_bundle::{Bundle, BundleReport};
use kreisnetz_catalog::{CHAIN_BYTES_MAX, Chain, Leaf, VerifiedUpdate};
use kreisnetz_entries::Slug;
use kreisnetz_identity::Identity;
use kreisnetz_replica::files::{AssetFiles, Demand};

use super::FILES_PREFIX;
use super::archive::{ArchiveError, read_bytes, read_string, walk};
use super::foreign::ForeignSet;
use super::members::is_restorable;
use super::{CATALOG, IN_MEMORY_BYTES_MAX, METADATA, Metadata, SCHEMA};
use kreisnetz_entries::encoding::decode_lossy;
use kreisnetz_home::{charter_file, io_failure, open_file};

#[derive(Debug)]
pub(super) enum WalkError {
    Archive(ArchiveError),
    Failed(Failure),
}

impl From<ArchiveError> for WalkError {
    fn from(error: ArchiveError) -> Self {
        Self::Archive(error)
    }
}

impl From<Failure> for WalkError {
    fn from(failure: Failure) -> Self {
        Self::Failed(failure)
    }
}

impl WalkError {
    fn into_failure(self, path: &Path) -> Failure {
        match self {
            Self::Failed(failure) => failure,
            Self::Archive(ArchiveError::Read(error)) => io_failure(path, &error),
            Self::Archive(error @ ArchiveError::Malformed(_)) => {
                failure!("error-import_invalid-backup", file = path.display(), why = %error)
                    .hint(msg!("hint-import_invalid-backup"))
            }
            Self::Archive(error) => failure!("error-hash_mismatch-backup", path, why = %error)
                .hint(msg!("hint-hash_mismatch-backup")),
        }
    }
}

/// A backup whose checksums and catalog have been verified.
#[derive(Debug)]
pub(crate) struct VerifiedBackup {
    /// The path, for messages.
    pub name: String,
    /// Its `lacking_files` are empty; see [`Self::contents_for`].
    pub contents: BackupContents,
    pub identity: Identity,
    file: File,
    pub(super) sums: String,
    pub(super) foreign: Vec<ForeignSet>,
}

impl VerifiedBackup {
    /// Describes the backup, and names the files of `assets` that it lacks.
    pub(super) fn contents_for(
        &self,
        assets: &[(AssetFiles, Demand)],
    ) -> Result<BackupContents, Failure> {
        Ok(BackupContents {
            lacking_files: self.lacking_files(assets)?,
            ..self.contents.clone()
        })
    }

    /// Like [`verify`], but accepts a catalog that lacks entries.
    pub(crate) fn open(path: &Path) -> Result<Self, Failure> {
        let file = open_file(path).map_err(|error| io_failure(path, &error))?;
        let bytes = file
            .metadata()
            .map_err(|error| io_failure(path, &error))?
            .len();

        let contents = scan(&file).map_err(|broken| broken.into_failure(path))?;

        let incomplete = || {
            failure!(
                "error-import_invalid-backup",
                file = path.display(),
                why = "required members are missing"
            )
            .hint(msg!("hint-import_invalid-backup"))
        };
        let metadata = contents.metadata.ok_or_else(incomplete)?;
        let report = contents.report.ok_or_else(incomplete)?;
        let own = match report.catalogs.as_slice() {
            [own] if report.is_valid() => own,
            _ => return Err(invalid_catalog(path.display())),
        };

        let summary = BackupContents {
            bytes,
            publisher: own.identity.publisher().to_string(),
            check_digits: own.identity.publisher().check_digits().to_string(),
            slug: metadata.slug,
            left_out: metadata.left_out,
            created: metadata.created,
            epoch: own.head.epoch,
            seq: own.head.seq,
            records: own.entries,
            members: contents.members,
            lacking_files: Vec::new(),
        };
        Ok(Self {
            name: path.display().to_string(),
            contents: summary,
            identity: own.identity.clone(),
            file,
            sums: contents.sums,
            foreign: metadata.foreign,
        })
    }

    /// Calls `visit` for each file in the backup. Fails if one that it reads has changed since it was
    /// verified.
    pub(super) fn walk(
        &self,
        visit: impl FnMut(&str, u64, &mut dyn Read) -> Result<(), WalkError>,
    ) -> Result<(), Failure> {
        let path = Path::new(&self.name);
        (&self.file)
            .rewind()
            .map_err(|error| io_failure(path, &error))?;
        let result = walk(&self.file, &self.sums, visit);
        if result.map_err(|broken| broken.into_failure(path))? != self.sums {
            return Err(failure!("error-hash_mismatch-path", path = path.display()));
        }
        Ok(())
    }

    /// Fails if any file has changed since the backup was verified.
    pub(super) fn require_unchanged(&self) -> Result<(), Failure> {
        self.walk(|_, _, member| {
            std::io::copy(member, &mut std::io::sink()).map_err(ArchiveError::Read)?;
            Ok(())
        })
    }

    /// Reads the catalog and the charter from the backup.
    pub(crate) fn read(&self) -> Result<(VerifiedUpdate, Option<Chain>), Failure> {
        let mut update = None;
        let mut charter = None;
        self.walk(|name, _, member| {
            if name == CATALOG {
                let reader = kreisnetz_bundle::Reader::open(member).ok();
                update =
                    reader.and_then(|mut reader| reader.find(&self.identity.publisher()).ok()?);
            } else if name == charter_file::FILE_NAME {
                let mut bytes = Vec::new();
                let read = member.take(CHAIN_BYTES_MAX as u64).read_to_end(&mut bytes);
                read.map_err(ArchiveError::Read)?;
                let malformed = |error| ArchiveError::Malformed(format!("{name}: {error}"));
                charter = Some(Chain::parse(&bytes).map_err(malformed)?);
            }
            Ok(())
        })?;

        let (_, update) = update.ok_or_else(|| invalid_catalog(&self.name))?;
        Ok((update, charter))
    }

    /// Returns the text of the file `wanted`, decoded as the node would decode it.
    pub(super) fn text(&self, wanted: &str) -> Result<Option<String>, Failure> {
        let mut text = None;
        self.walk(|name, size, member| {
            if name == wanted {
                let bytes = read_bytes(member, size, IN_MEMORY_BYTES_MAX)?;
                text = Some(decode_lossy(&bytes));
            }
            Ok(())
        })?;
        Ok(text)
    }

    /// Like [`Self::read`], but fails if the content of an entry is missing, unless it is blocked.
    pub(super) fn read_complete(&self) -> Result<(VerifiedUpdate, Option<Chain>), Failure> {
        let (update, charter) = self.read()?;
        let publisher = self.identity.publisher();
        let is_blocked = |slug: &Slug| {
            charter
                .as_ref()
                .is_some_and(|charter| charter.blocks_entry(&publisher, slug))
        };
        let absent = absent_slugs(&update).find(|slug| !is_blocked(slug));

        match absent {
            Some(slug) => Err(
                failure!("error-hash_mismatch-absent_entry", file = %self.name, %slug)
                    .hint(msg!("hint-hash_mismatch-backup")),
            ),
            None => Ok((update, charter)),
        }
    }
}

/// Returns the slugs of the live entries whose content `catalog` lacks.
pub(super) fn absent_slugs(catalog: &VerifiedUpdate) -> impl Iterator<Item = &Slug> {
    let is_absent = |leaf: &&Leaf| {
        let entry = leaf.entry();
        entry.is_some_and(|(digest, _)| !catalog.entries().contains_key(&digest))
    };
    catalog.leaves().iter().filter(is_absent).map(Leaf::slug)
}

/// Verifies the checksums and the catalog of the backup at `path`.
///
/// # Errors
///
/// `not_found`; `import_invalid` if the file is not a backup; `hash_mismatch` if it is truncated or
/// modified; `hash_mismatch` if the catalog fails verification or lacks an entry.
pub fn verify(path: &Path) -> Result<BackupVerifyData, Failure> {
    let backup = VerifiedBackup::open(path)?;
    let (catalog, _) = backup.read_complete()?;
    Ok(BackupVerifyData {
        contents: backup.contents_for(&backup.assets(&catalog))?,
        file: backup.name,
    })
}

/// What the first pass over an archive finds.
struct Contents {
    metadata: Option<Metadata>,
    report: Option<BundleReport>,
    members: u64,
    sums: String,
}

/// Verifies the checksums and the catalog, and rejects members that do not belong in a backup.
fn scan(file: &File) -> Result<Contents, WalkError> {
    let mut metadata = None;
    let mut report = None;
    let mut members = 0;
    let sums = walk(file, "", |name, bytes, source| {
        members += 1;
        match name {
            METADATA => {
                let text = read_string(source, bytes, IN_MEMORY_BYTES_MAX)?;
                metadata = Some(parse_metadata(&text)?);
            }
            CATALOG => report = Some(verify_catalog(source)?),
            name if is_restorable(name) || name.starts_with(FILES_PREFIX) => {}
            name => {
                let why = format!("{name:?} is not allowed in a backup");
                return Err(ArchiveError::Malformed(why).into());
            }
        }
        Ok::<_, WalkError>(())
    })?;
    Ok(Contents {
        metadata,
        report,
        members,
        sums,
    })
}

fn invalid_catalog(file: impl std::fmt::Display) -> Failure {
    failure!("error-hash_mismatch-catalog", %file).hint(msg!("hint-hash_mismatch-backup"))
}

fn parse_metadata(text: &str) -> Result<Metadata, WalkError> {
    let malformed = |error: serde_json::Error| ArchiveError::Malformed(error.to_string());
    let document: serde_json::Value = serde_json::from_str(text).map_err(malformed)?;
    // Another schema may have other fields, so it is compared first.
    if document["schema"]
        .as_str()
        .is_some_and(|schema| schema != SCHEMA)
    {
        let failure = failure!("error-import_invalid-backup_version")
            .hint(msg!("hint-import_invalid-backup_version"));
        return Err(failure.into());
    }
    Ok(serde_json::from_value(document).map_err(malformed)?)
}

fn verify_catalog(source: &mut dyn Read) -> Result<BundleReport, ArchiveError> {
    Bundle::verify(source, None).map_err(|error| ArchiveError::Malformed(error.to_string()))
}
