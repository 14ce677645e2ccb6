//! Checks a received manifest before any of its files is requested.

use std::collections::BTreeMap;

use kreisnetz_entries::manifest::{Manifest, ManifestDecodeError, ManifestError};
use kreisnetz_entries::path::SafePathError;
use kreisnetz_identity::Digest;

/// The digest and totals of a manifest, as signed in its catalog entry.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct ManifestSummary {
    /// SHA-256 of the manifest.
    pub digest: Digest,
    /// Total size of the files.
    pub bytes: u64,
    pub files: u64,
}

/// Error validating a received manifest.
#[derive(Clone, Debug, Eq, PartialEq, thiserror::Error)]
pub enum InvalidManifest {
    /// The manifest does not match the signed digest. The peer that sent it is at fault.
    #[error("manifest does not match the signed digest")]
    Digest,
    #[error(transparent)]
    Document(#[from] ManifestDecodeError),
    /// The manifest's total size differs from the signed value.
    #[error("manifest lists {listed} bytes, but the entry declares {signed}")]
    Bytes { listed: u64, signed: u64 },
    /// The manifest's file count differs from the signed value.
    #[error("manifest lists {listed} files, but the entry declares {signed}")]
    Files { listed: u64, signed: u64 },
    /// A file has an impossible size, for example two different sizes for one hash.
    #[error("{path}: size is inconsistent with the hash")]
    Size { path: String },
}

impl InvalidManifest {
    pub const fn code(&self) -> &'static str {
        use ManifestDecodeError as D;
        match self {
            Self::Digest => "manifest_digest",
            Self::Bytes { .. } => "manifest_bytes",
            Self::Files { .. } => "manifest_files",
            Self::Size { .. } => "file_size",
            Self::Document(D::Encoding(_) | D::Padded) => "manifest_encoding",
            Self::Document(D::Version(_)) => "manifest_version",
            Self::Document(D::Unsorted) => "manifest_order",
            Self::Document(D::Path(error)) => match error {
                SafePathError::EmptyPart => "path_empty_part",
                SafePathError::Dots => "path_dots",
                SafePathError::Character => "path_character",
                SafePathError::DeviceName => "path_device_name",
                SafePathError::NotNormalised => "path_not_normalised",
                SafePathError::TooLong => "path_too_long",
            },
            Self::Document(D::Files(error)) => match error {
                ManifestError::Empty => "files_none",
                ManifestError::TooMany(_) => "files_too_many",
                ManifestError::PathCollision(_) => "path_twice",
                ManifestError::FileTooLarge { .. } => "file_too_large",
                ManifestError::TooLarge(_) => "files_too_large",
                ManifestError::DocumentTooLarge(_) => "manifest_too_large",
            },
        }
    }
}

/// Decodes a manifest and checks it against the signed entry.
///
/// # Errors
///
/// Returns the first check that fails.
pub fn accept_manifest(
    document: &[u8],
    expected: &ManifestSummary,
) -> Result<Manifest, InvalidManifest> {
    if Digest::of(document) != expected.digest {
        return Err(InvalidManifest::Digest);
    }
    let manifest = Manifest::decode(document)?;

    let listed = manifest.files().len() as u64;
    if listed != expected.files {
        return Err(InvalidManifest::Files {
            listed,
            signed: expected.files,
        });
    }
    if manifest.bytes() != expected.bytes {
        return Err(InvalidManifest::Bytes {
            listed: manifest.bytes(),
            signed: expected.bytes,
        });
    }

    check_sizes(&manifest)?;
    Ok(manifest)
}

/// Checks that files with the same hash have the same size, and that empty files have the hash of
/// empty input.
fn check_sizes(manifest: &Manifest) -> Result<(), InvalidManifest> {
    let empty_hash = *blake3::hash(&[]).as_bytes();
    let mut sizes = BTreeMap::from([(empty_hash, 0)]);
    for file in manifest.files() {
        let first_size = *sizes.entry(*file.blake3()).or_insert(file.size());
        let is_falsely_empty = file.size() == 0 && *file.blake3() != empty_hash;
        if file.size() != first_size || is_falsely_empty {
            return Err(InvalidManifest::Size {
                path: file.path().to_string(),
            });
        }
    }
    Ok(())
}
