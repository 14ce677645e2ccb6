//! Verifies a backup's checksums, catalog and signature.

use std::fs::File;
use std::io::{Read, Seek};
use std::path::Path;

use kreisnetz_api::BackupData;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_bundle::{Bundle, BundleReport};
use kreisnetz_catalog::{CHAIN_BYTES_MAX, Chain, VerifiedUpdate};
use kreisnetz_identity::Identity;

use super::archive::{ArchiveError, Checksums, read_string, walk};
use super::{CATALOG, IN_MEMORY_BYTES_MAX, METADATA, Metadata, SCHEMA, signature};
use kreisnetz_home::{charter_file, io_failure, open_file};

#[derive(Debug)]
enum WalkError {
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
                Failure::new(ErrorCode::ImportInvalid)
                    .detail("backup")
                    .with("file", path.display())
                    .with("why", error)
            }
            Self::Archive(error) => Failure::new(ErrorCode::HashMismatch)
                .detail("backup")
                .with("path", path.display())
                .with("why", error),
        }
    }
}

/// A backup whose checksums and catalog have been verified.
#[derive(Debug)]
pub(crate) struct VerifiedBackup {
    pub data: BackupData,
    pub identity: Identity,
    file: File,
    sums: Checksums,
}

impl VerifiedBackup {
    /// Calls `visit` for each file in the backup. Fails if the backup has changed since it was
    /// verified.
    pub(super) fn walk(
        &self,
        mut visit: impl FnMut(&str, &mut dyn Read) -> Result<(), Failure>,
    ) -> Result<(), Failure> {
        let path = Path::new(&self.data.file);
        (&self.file)
            .rewind()
            .map_err(|error| io_failure(path, &error))?;
        let result = walk(&self.file, |name, _, member| {
            visit(name, member).map_err(WalkError::from)
        });
        if result.map_err(|broken| broken.into_failure(path))? != self.sums {
            return Err(Failure::new(ErrorCode::HashMismatch).with("path", path.display()));
        }
        Ok(())
    }

    /// Reads the catalog and the charter from the backup. An unsigned backup yields no charter.
    pub(crate) fn read(&self) -> Result<(VerifiedUpdate, Option<Chain>), Failure> {
        let (mut update, mut charter) = (None, None);
        self.walk(|name, member| {
            if name == CATALOG {
                let reader = kreisnetz_bundle::Reader::open(member).ok();
                update =
                    reader.and_then(|mut reader| reader.find(&self.identity.publisher()).ok()?);
            } else if name == charter_file::FILE_NAME && self.data.signed {
                let mut bytes = Vec::new();
                let read = member.take(CHAIN_BYTES_MAX as u64).read_to_end(&mut bytes);
                charter = read.ok().and_then(|_| Chain::parse(&bytes).ok());
            }
            Ok(())
        })?;
        let (_, update) = update.ok_or_else(|| invalid_catalog(&self.data.file))?;
        Ok((update, charter))
    }

    /// Returns the text of the backup's `config.toml`, or `None` if the file is missing or the
    /// backup is unsigned.
    pub(crate) fn config(&self) -> Result<Option<String>, Failure> {
        let mut config = None;
        self.walk(|name, member| {
            if name == "config.toml" && self.data.signed {
                config = std::io::read_to_string(member.take(IN_MEMORY_BYTES_MAX)).ok();
            }
            Ok(())
        })?;
        Ok(config)
    }

    /// Fails if the backup lacks the content of a catalog entry. In a signed backup, blocked
    /// entries may be missing.
    pub(super) fn require_complete(self) -> Result<Self, Failure> {
        let (update, charter) = self.read()?;
        let publisher = self.identity.publisher();
        let is_blocked = |slug| {
            charter
                .as_ref()
                .is_some_and(|it| it.blocks_entry(&publisher, slug))
        };
        let absent = update.leaves().iter().find(|leaf| {
            leaf.entry()
                .is_some_and(|(digest, _)| !update.entries().contains_key(&digest))
                && !is_blocked(leaf.slug())
        });
        match absent {
            Some(leaf) => Err(Failure::new(ErrorCode::HashMismatch)
                .detail("absent_entry")
                .hint("backup")
                .with("file", &self.data.file)
                .with("slug", leaf.slug())),
            None => Ok(self),
        }
    }

    /// Rejects a backup that is not signed with the county's key.
    ///
    /// # Errors
    ///
    /// `signature_invalid`.
    pub(super) fn require_signed(self) -> Result<Self, Failure> {
        if self.data.signed {
            return Ok(self);
        }
        Err(Failure::new(ErrorCode::SignatureInvalid)
            .detail("backup")
            .hint("backup")
            .with("file", self.data.file))
    }
}

/// Verifies the checksums and the catalog of the backup at `path`.
///
/// An unsigned backup is accepted, and reported as unsigned. A home without a signing key creates
/// such backups.
///
/// # Errors
///
/// `not_found`; `import_invalid` if the file is not a backup; `hash_mismatch` if it is truncated or
/// modified; `hash_mismatch` if the catalog fails verification.
pub(crate) fn verify(path: &Path) -> Result<VerifiedBackup, Failure> {
    let file = open_file(path).map_err(|error| io_failure(path, &error))?;
    let bytes = file
        .metadata()
        .map_err(|error| io_failure(path, &error))?
        .len();
    let (mut metadata, mut report, mut members) = (None, None, 0);
    let result = walk(&file, |name, bytes, source| {
        members += 1;
        match name {
            METADATA => {
                metadata = Some(parse_metadata(&read_string(
                    source,
                    bytes,
                    IN_MEMORY_BYTES_MAX,
                )?)?)
            }
            CATALOG => report = Some(verify_catalog(source)?),
            _ => {}
        }
        Ok::<_, WalkError>(())
    });
    let sums = result.map_err(|broken| broken.into_failure(path))?;
    let incomplete = || {
        Failure::new(ErrorCode::ImportInvalid)
            .detail("backup")
            .with("file", path.display())
            .with("why", "required members are missing")
    };
    let (metadata, report) = metadata.zip(report).ok_or_else(incomplete)?;
    let own = report
        .catalogs
        .first()
        .filter(|_| report.is_valid() && report.catalogs.len() == 1)
        .ok_or_else(|| invalid_catalog(path.display()))?;
    let data = BackupData {
        file: path.display().to_string(),
        bytes,
        publisher: own.identity.publisher().to_string(),
        check_digits: own.identity.publisher().check_digits().to_string(),
        signed: signature::is_valid(&sums, &own.head),
        slug: metadata.slug,
        created: Some(metadata.created),
        epoch: own.head.epoch,
        seq: own.head.seq,
        entries: own.entries,
        members,
        ..BackupData::default()
    };
    Ok(VerifiedBackup {
        data,
        identity: own.identity.clone(),
        file,
        sums,
    })
}

fn invalid_catalog(file: impl std::fmt::Display) -> Failure {
    Failure::new(ErrorCode::HashMismatch)
        .detail("catalog")
        .hint("backup")
        .with("file", file)
}

fn parse_metadata(text: &str) -> Result<Metadata, ArchiveError> {
    let metadata: Metadata =
        serde_json::from_str(text).map_err(|error| ArchiveError::Malformed(error.to_string()))?;
    if metadata.schema == SCHEMA {
        Ok(metadata)
    } else {
        Err(ArchiveError::Malformed(format!(
            "unsupported schema {}",
            metadata.schema
        )))
    }
}

fn verify_catalog(source: &mut dyn Read) -> Result<BundleReport, ArchiveError> {
    Bundle::verify(source, None).map_err(|error| ArchiveError::Malformed(error.to_string()))
}
