//! The manifest of an asset: the list of its files with sizes and digests.
//!
//! An entry contains only the manifest's digest, its size and the number of files. The manifest
//! itself is a separate document, deterministic CBOR `{v: 1, files: [[path, size, sha256, blake3],
//! …]}`, sorted by path, and optionally `executable: [index, …]` and `links: [[index, target], …]`.
//! It is fetched and checked before any file. This module opens no files.

mod hazards;

pub use hazards::{Hazard, hazards};

use std::collections::HashSet;

use kreisnetz_cbor::{DecodeError, decode_extensible};
use kreisnetz_identity::Digest;
use serde::{Deserialize, Serialize};

use crate::path::SafePath;
use crate::tree::{Tree, TreeMap};

/// Maximum number of files in an asset.
pub const FILES_MAX: usize = 10_000;
/// Maximum size of an encoded manifest in bytes.
pub const MANIFEST_BYTES_MAX: usize = 2 * 1024 * 1024;
/// Maximum size of an encoded manifest for each of its files. A file takes less than half of this,
/// and the rest is for later fields.
const MANIFEST_BYTES_PER_FILE: usize = 2 * 1024;
/// Maximum size of a single file in bytes.
pub const FILE_BYTES_MAX: u64 = 4 * 1024 * 1024 * 1024;
/// Maximum total size of an asset's files in bytes.
pub const ASSET_BYTES_MAX: u64 = 16 * 1024 * 1024 * 1024;
const _: () = assert!(FILE_BYTES_MAX <= ASSET_BYTES_MAX);
/// Maximum size of an image (roles `screenshot` and `logo`) in bytes.
pub const IMAGE_BYTES_MAX: u64 = 512 * 1024;
/// Size of a group, the unit in which files are requested and verified. The last group of a file
/// may be shorter.
pub const GROUP_BYTES: u64 = 16 * 1024;

/// Version of the manifest format.
const VERSION: u64 = 1;

/// Returns the number of groups in a file of `size` bytes. An empty file has none.
pub const fn group_count(size: u64) -> u64 {
    size.div_ceil(GROUP_BYTES)
}

/// The mode of a file, as git records it.
#[derive(Clone, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub enum FileMode {
    Regular,
    Executable,
    /// A symbolic link with its target, which may be a [`Hazard`]. As in git, the target is also the
    /// file's content.
    Link(Box<str>),
}

/// Path, size and digests of one file.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct ManifestFile {
    path: SafePath,
    size: u64,
    sha256: [u8; 32],
    blake3: [u8; 32],
    mode: FileMode,
}

impl ManifestFile {
    pub const fn new(path: SafePath, size: u64, sha256: [u8; 32], blake3: [u8; 32]) -> Self {
        Self {
            path,
            size,
            sha256,
            blake3,
            mode: FileMode::Regular,
        }
    }

    pub fn with_mode(self, mode: FileMode) -> Self {
        Self { mode, ..self }
    }

    pub const fn mode(&self) -> &FileMode {
        &self.mode
    }

    /// Returns the path relative to the asset's folder.
    pub const fn path(&self) -> &SafePath {
        &self.path
    }

    pub const fn size(&self) -> u64 {
        self.size
    }

    /// Returns the SHA-256 digest (FIPS 180-4).
    pub const fn sha256(&self) -> &[u8; 32] {
        &self.sha256
    }

    pub const fn blake3(&self) -> &[u8; 32] {
        &self.blake3
    }
}

/// All files of an asset, sorted by path.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Manifest {
    files: Vec<ManifestFile>,
    bytes: u64,
    digest: Digest,
    /// The original bytes, if the manifest has unknown fields. They are kept because the digest
    /// covers those fields too.
    extended: Option<Vec<u8>>,
}

#[derive(Clone, Debug, Eq, PartialEq, thiserror::Error)]
pub enum ManifestError {
    /// There are no files.
    #[error("no files")]
    Empty,
    /// There are more than [`FILES_MAX`] files.
    #[error("{0} files, at most {FILES_MAX} are allowed")]
    TooMany(usize),
    /// Two paths would collide on a case-insensitive file system, or one path is both a file and a
    /// folder.
    #[error("{0} collides with another path")]
    PathCollision(SafePath),
    /// A file exceeds [`FILE_BYTES_MAX`].
    #[error("{path} has {size} bytes, at most {FILE_BYTES_MAX} are allowed")]
    FileTooLarge {
        path: SafePath,
        /// Size of the file in bytes.
        size: u64,
    },
    /// The total size exceeds [`ASSET_BYTES_MAX`].
    #[error("total size of {0} bytes exceeds the limit of {ASSET_BYTES_MAX}")]
    TooLarge(u64),
    /// The encoded manifest exceeds [`MANIFEST_BYTES_MAX`].
    #[error("manifest of {0} bytes exceeds the limit of {MANIFEST_BYTES_MAX}")]
    DocumentTooLarge(usize),
}

#[derive(Clone, Debug, Eq, PartialEq, thiserror::Error)]
pub enum ManifestDecodeError {
    /// The input is too long, is not deterministic CBOR, or has the wrong structure.
    #[error("invalid manifest: {0}")]
    Encoding(#[from] DecodeError),
    /// The format version is not supported.
    #[error("unsupported manifest version {0}")]
    Version(u64),
    /// A path is not safe to write to disk.
    #[error("invalid manifest: {0}")]
    Path(#[from] crate::path::SafePathError),
    #[error("invalid manifest: more than {MANIFEST_BYTES_PER_FILE} bytes for each file")]
    Padded,
    /// The files are not sorted by path.
    #[error("invalid manifest: not sorted by path")]
    Unsorted,
    /// The file list exceeds a limit, is empty, or has colliding paths.
    #[error("invalid manifest: {0}")]
    Files(#[from] ManifestError),
}

#[derive(Deserialize, Serialize)]
struct Document {
    v: u64,
    files: Vec<FileRecord>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    links: Vec<(usize, Box<str>)>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    executable: Vec<usize>,
}

#[derive(Deserialize, Serialize)]
struct FileRecord(String, u64, Digest, Digest);

impl Manifest {
    /// Creates a manifest from files in any order. Exact duplicates are removed.
    pub fn new(mut files: Vec<ManifestFile>) -> Result<Self, ManifestError> {
        files.sort_by(|a, b| a.path.cmp(&b.path));
        files.dedup();
        let bytes = check(&files)?;
        let document = encode(&files);
        if document.len() > MANIFEST_BYTES_MAX {
            return Err(ManifestError::DocumentTooLarge(document.len()));
        }
        Ok(Self {
            files,
            bytes,
            digest: Digest::of(&document),
            extended: None,
        })
    }

    /// Decodes and validates a manifest.
    pub fn decode(bytes: &[u8]) -> Result<Self, ManifestDecodeError> {
        #[derive(Deserialize)]
        struct Version {
            v: u64,
        }

        let Version { v } = decode_extensible(bytes, MANIFEST_BYTES_MAX)?;
        if v != VERSION {
            return Err(ManifestDecodeError::Version(v));
        }

        let document: Document = decode_extensible(bytes, MANIFEST_BYTES_MAX)?;
        if bytes.len() > MANIFEST_BYTES_PER_FILE * document.files.len().max(1) {
            return Err(ManifestDecodeError::Padded);
        }

        let records = document.files.into_iter();
        let mut files: Vec<ManifestFile> = records
            .map(|FileRecord(path, size, sha256, blake3)| {
                Ok(ManifestFile::new(
                    path.parse()?,
                    size,
                    *sha256.as_bytes(),
                    *blake3.as_bytes(),
                ))
            })
            .collect::<Result<_, ManifestDecodeError>>()?;
        if !files.is_sorted_by(|a, b| a.path < b.path) {
            return Err(ManifestDecodeError::Unsorted);
        }

        // A mode that does not fit its file is ignored, which leaves a regular file.
        for index in document.executable {
            if let Some(file) = files.get_mut(index) {
                file.mode = FileMode::Executable;
            }
        }
        for (index, target) in document.links {
            if let Some(file) = files.get_mut(index)
                && Digest::of(target.as_bytes()).as_bytes() == &file.sha256
            {
                file.mode = FileMode::Link(target);
            }
        }

        Ok(Self {
            bytes: check(&files)?,
            digest: Digest::of(bytes),
            extended: (encode(&files) != bytes).then(|| bytes.to_vec()),
            files,
        })
    }

    /// Encodes the manifest as deterministic CBOR.
    pub fn encode(&self) -> Vec<u8> {
        self.extended.clone().unwrap_or_else(|| encode(&self.files))
    }

    /// Returns the digest of the encoding, which peers use to request the manifest.
    pub const fn digest(&self) -> Digest {
        self.digest
    }

    /// Returns the files, sorted by path.
    pub fn files(&self) -> &[ManifestFile] {
        &self.files
    }

    pub fn file(&self, path: &str) -> Option<&ManifestFile> {
        let index = self
            .files
            .binary_search_by(|file| file.path.as_str().cmp(path));
        self.files.get(index.ok()?)
    }

    /// Returns one bit for each file, the highest first. It is set for those that are `wanted`.
    pub fn bits(&self, wanted: impl Fn(&ManifestFile) -> bool) -> Vec<u8> {
        let byte = |files: &[ManifestFile]| {
            let set = files.iter().enumerate().filter(|(_, file)| wanted(file));
            set.fold(0, |byte, (index, _)| byte | (0x80 >> index))
        };
        self.files.chunks(8).map(byte).collect()
    }

    /// Returns the files whose [bits](Self::bits) are set.
    pub fn select(&self, bits: &[u8]) -> impl Iterator<Item = &ManifestFile> {
        self.files.chunks(8).zip(bits).flat_map(|(files, byte)| {
            let files = files.iter().enumerate();
            files.filter_map(move |(index, file)| (byte & (0x80 >> index) != 0).then_some(file))
        })
    }

    /// Returns the files that a saved folder or an archive gets: all but the copies of pictures.
    ///
    /// # Errors
    ///
    /// Returns the first path that must not be written.
    pub fn tree(&self) -> Result<Vec<&ManifestFile>, (&SafePath, Hazard)> {
        if let Some(first) = hazards(&self.files).first() {
            return Err(*first);
        }
        Ok(self
            .files
            .iter()
            .filter(|file| !file.path.is_picture_copy())
            .collect())
    }

    /// Returns the total size of all files in bytes.
    pub const fn bytes(&self) -> u64 {
        self.bytes
    }

    /// Returns the summary stored in the entry: `{digest, bytes, files}`.
    pub fn summary(&self) -> Tree {
        let map: TreeMap = [
            ("digest", Tree::Bytes(self.digest().as_bytes().to_vec())),
            ("bytes", Tree::Uint(self.bytes)),
            ("files", Tree::Uint(self.files.len() as u64)),
        ]
        .into_iter()
        .collect();
        Tree::Map(map)
    }
}

fn encode(files: &[ManifestFile]) -> Vec<u8> {
    let record = |file: &ManifestFile| {
        FileRecord(
            file.path.to_string(),
            file.size,
            Digest::from_bytes(file.sha256),
            Digest::from_bytes(file.blake3),
        )
    };
    let mut document = Document {
        v: VERSION,
        files: files.iter().map(record).collect(),
        executable: Vec::new(),
        links: Vec::new(),
    };
    for (index, file) in files.iter().enumerate() {
        match &file.mode {
            FileMode::Regular => {}
            FileMode::Executable => document.executable.push(index),
            FileMode::Link(target) => document.links.push((index, target.clone())),
        }
    }
    kreisnetz_cbor::encode(&document)
}

/// Validates a sorted file list and returns the total size.
fn check(files: &[ManifestFile]) -> Result<u64, ManifestError> {
    if files.is_empty() {
        return Err(ManifestError::Empty);
    }
    if files.len() > FILES_MAX {
        return Err(ManifestError::TooMany(files.len()));
    }
    if let Some(file) = files.iter().find(|file| file.size > FILE_BYTES_MAX) {
        return Err(ManifestError::FileTooLarge {
            path: file.path.clone(),
            size: file.size,
        });
    }
    check_names(files)?;

    let bytes = files.iter().map(|file| file.size).sum();
    if bytes > ASSET_BYTES_MAX {
        Err(ManifestError::TooLarge(bytes))
    } else {
        Ok(bytes)
    }
}

/// Checks that no two paths collide on a case-insensitive file system.
fn check_names(files: &[ManifestFile]) -> Result<(), ManifestError> {
    let folded: Vec<String> = files.iter().map(|file| file.path.folded()).collect();
    let mut names = HashSet::with_capacity(files.len());
    let mut folders = HashSet::new();
    for (file, name) in files.iter().zip(&folded) {
        // The folders around a known one are known too.
        for (end, _) in name.rmatch_indices('/') {
            if !folders.insert(&name[..end]) {
                break;
            }
        }
        if !names.insert(name) {
            return Err(ManifestError::PathCollision(file.path.clone()));
        }
    }

    let mut named = files.iter().zip(&folded);
    match named.find(|(_, name)| folders.contains(name.as_str())) {
        Some((file, _)) => Err(ManifestError::PathCollision(file.path.clone())),
        None => Ok(()),
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    fn file(path: &str, size: u64) -> ManifestFile {
        ManifestFile::new(path.parse().unwrap(), size, [1; 32], [2; 32])
    }

    #[test]
    fn manifest_is_sorted_by_path_and_round_trips() {
        let manifest = Manifest::new(vec![file("b", 2), file("a/x", 1), file("b", 2)]).unwrap();
        assert_eq!(
            manifest
                .files()
                .iter()
                .map(|file| file.path().as_str())
                .collect::<Vec<_>>(),
            ["a/x", "b"]
        );
        assert_eq!(
            (manifest.bytes(), Manifest::decode(&manifest.encode())),
            (3, Ok(manifest.clone()))
        );
    }

    #[test]
    fn digest_covers_unknown_fields() {
        #[derive(Serialize)]
        struct FutureDocument {
            v: u64,
            new: String,
            files: [(&'static str, u64, Digest, Digest, &'static str); 1],
        }
        let files = [("a", 1, Digest::default(), Digest::default(), "mode")];
        let encode = |padding| {
            kreisnetz_cbor::encode(&FutureDocument {
                v: 1,
                new: "x".repeat(padding),
                files,
            })
        };
        assert_eq!(
            Manifest::decode(&encode(2_048)),
            Err(ManifestDecodeError::Padded)
        );
        let bytes = encode(1_000);
        let manifest = Manifest::decode(&bytes).unwrap();
        assert_eq!(
            (manifest.bytes(), manifest.digest()),
            (1, Digest::of(&bytes))
        );
    }

    #[test]
    fn rejects_colliding_paths() {
        for [a, b] in [
            ["README", "readme"],
            ["a", "a/b"],
            ["A", "a/b"],
            ["straße", "STRASSE"],
            ["strasse", "STRAẞE"],
            ["straße", "STRAẞE/a"],
        ] {
            assert!(
                matches!(
                    Manifest::new(vec![file(a, 1), file(b, 1)]),
                    Err(ManifestError::PathCollision(_))
                ),
                "{a} {b}"
            );
        }
        let other = ManifestFile::new("a".parse().unwrap(), 1, [9; 32], [2; 32]);
        assert!(
            matches!(
                Manifest::new(vec![file("a", 1), other]),
                Err(ManifestError::PathCollision(_))
            ),
            "one path, two contents"
        );
    }

    #[test]
    fn enforces_limits() {
        assert_eq!(Manifest::new(Vec::new()), Err(ManifestError::Empty));
        assert!(matches!(
            Manifest::new(vec![file("a", FILE_BYTES_MAX + 1)]),
            Err(ManifestError::FileTooLarge { .. })
        ));
        let four = |extra| {
            let mut files: Vec<_> = (0..4)
                .map(|n| file(&n.to_string(), FILE_BYTES_MAX))
                .collect();
            if extra > 0 {
                files.push(file("x", extra));
            }
            files
        };
        assert!(Manifest::new(four(0)).is_ok());
        assert!(matches!(
            Manifest::new(four(1)),
            Err(ManifestError::TooLarge(_))
        ));
        let many = |count: usize| (0..count).map(|n| file(&format!("{n:05}"), 1)).collect();
        assert!(Manifest::new(many(FILES_MAX)).is_ok());
        assert_eq!(
            Manifest::new(many(FILES_MAX + 1)),
            Err(ManifestError::TooMany(FILES_MAX + 1))
        );
        let long = (0..FILES_MAX)
            .map(|n| file(&format!("{}{n:05}", "d".repeat(200)), 1))
            .collect();
        assert!(matches!(
            Manifest::new(long),
            Err(ManifestError::DocumentTooLarge(_))
        ));
    }

    #[test]
    fn rejects_invalid_documents() {
        let record =
            |path: &str| FileRecord(path.to_owned(), 1, Digest::default(), Digest::default());
        let document = |records| {
            kreisnetz_cbor::encode(&Document {
                v: 1,
                files: records,
                executable: Vec::new(),
                links: Vec::new(),
            })
        };
        assert_eq!(
            Manifest::decode(&document(vec![record("b"), record("a")])),
            Err(ManifestDecodeError::Unsorted)
        );
        assert!(matches!(
            Manifest::decode(&document(vec![record("../a")])),
            Err(ManifestDecodeError::Path(_))
        ));
        assert_eq!(
            Manifest::decode(&document(Vec::new())),
            Err(ManifestDecodeError::Files(ManifestError::Empty))
        );
        let newer = kreisnetz_cbor::encode(&Document {
            v: 2,
            files: vec![record("a")],
            executable: Vec::new(),
            links: Vec::new(),
        });
        assert_eq!(
            Manifest::decode(&newer),
            Err(ManifestDecodeError::Version(2))
        );
    }
}
