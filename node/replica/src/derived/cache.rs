//! Keeps what was read from each catalog in a file, so that a command need not parse every entry again.
//!
//! The file is disposable. A catalog's part is found by a hash of all that it was derived from, so an
//! outdated part is never used. It is deleted whenever the store is purged.

use std::collections::BTreeMap;
use std::os::unix::fs::MetadataExt;

use kreisnetz_api::failure::Failure;
use kreisnetz_home::{Home, SECRET_MODE, io_failure, read_file, replace};
use kreisnetz_identity::PublisherId;
use serde::Serialize;

/// More than the rows of a full store take.
const FILE_BYTES_MAX: u64 = 128 << 20;

pub(super) type Fingerprint = [u8; blake3::OUT_LEN];
/// The encoded statements of each catalog.
pub(super) type Parts<'a> = BTreeMap<Fingerprint, &'a [u8]>;

/// The parts of the catalogs that a command's node has received whole. The next command would
/// otherwise parse all their entries again.
#[derive(Debug, Default)]
pub(crate) struct ReceivedParts(pub(super) BTreeMap<PublisherId, (Fingerprint, Vec<u8>)>);

impl ReceivedParts {
    /// Adds the parts to the file.
    pub(crate) fn save(&self, home: &Home) {
        if self.0.is_empty() {
            return;
        }
        let content = read(home).unwrap_or_default();
        let mut parts = decode(&content);
        for (fingerprint, part) in self.0.values() {
            parts.insert(*fingerprint, part);
        }
        write(home, &parts);
    }

    pub(crate) fn clear(&mut self) {
        self.0.clear();
    }
}

pub(super) fn fingerprint(inputs: &impl Serialize) -> Fingerprint {
    blake3::hash(&encode(inputs)).into()
}

pub(super) fn encode(value: &impl Serialize) -> Vec<u8> {
    postcard::to_vec(value).expect("all sequences have a known length")
}

pub(super) fn decode(content: &[u8]) -> Parts<'_> {
    postcard::from_bytes(content).unwrap_or_default()
}

/// Returns the content of the file, unless it is missing, damaged or from another build.
pub(super) fn read(home: &Home) -> Option<Vec<u8>> {
    let mut content = read_file(&home.rows(), FILE_BYTES_MAX).ok()?;
    let stated = content.split_off(content.len().checked_sub(blake3::OUT_LEN)?);
    (stated == checksum(&content)?).then_some(content)
}

pub(super) fn write(home: &Home, parts: &Parts<'_>) {
    let mut content = encode(parts);
    let Some(checksum) = checksum(&content) else {
        return;
    };
    content.extend(checksum);

    // The home may be read-only, or its disk full. That only costs the next command time.
    if let Err(failure) = replace(&home.rows(), SECRET_MODE, &content) {
        tracing::debug!(%failure, "failed to save the rows");
    }
}

/// Deletes the file, and what an interrupted write has left.
pub(crate) fn delete(home: &Home) -> Result<(), Failure> {
    for path in [home.rows(), home.rows().with_added_extension("unfinished")] {
        if let Err(error) = std::fs::remove_file(&path)
            && path.is_file()
        {
            return Err(io_failure(&path, &error));
        }
    }
    Ok(())
}

/// Covers the program too, because any other build may read entries differently.
fn checksum(content: &[u8]) -> Option<Fingerprint> {
    let program = std::fs::metadata("/proc/self/exe").ok()?;
    let key = fingerprint(&(env!("CARGO_PKG_VERSION"), program.len(), program.mtime()));
    Some(blake3::keyed_hash(&key, content).into())
}

/// Serialises an `Arc` as its value.
pub(super) mod shared {
    use std::sync::Arc;

    use serde::{Deserialize, Deserializer, Serialize, Serializer};

    pub(crate) fn serialize<T: Serialize, S: Serializer>(
        value: &Arc<T>,
        serializer: S,
    ) -> Result<S::Ok, S::Error> {
        T::serialize(value, serializer)
    }

    pub(crate) fn deserialize<'de, T: Deserialize<'de>, D: Deserializer<'de>>(
        deserializer: D,
    ) -> Result<Arc<T>, D::Error> {
        T::deserialize(deserializer).map(Arc::new)
    }
}
