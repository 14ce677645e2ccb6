//! Computes SHA-256 and BLAKE3 of a file in one pass, in bounded memory.

use std::io::{self, BufRead, BufReader, Read, Write};

use aws_lc_rs::digest::{Context, SHA256};

const BUFFER_BYTES: usize = 256 * 1024;

/// SHA-256 from aws-lc. On processors without SHA instructions, its assembly is several times as
/// fast as the `sha2` crate, which would take longer than the download.
#[derive(Clone)]
pub(crate) struct Sha256(Context);

impl Sha256 {
    pub(crate) fn new() -> Self {
        Self(Context::new(&SHA256))
    }

    pub(crate) fn update(&mut self, bytes: &[u8]) {
        self.0.update(bytes);
    }

    pub(crate) fn finish(self) -> [u8; 32] {
        let mut digest = [0; 32];
        digest.copy_from_slice(self.0.finish().as_ref());
        digest
    }
}

impl Write for Sha256 {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.update(bytes);
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

/// The SHA-256 of the beginning of a file whose parts may arrive in any order.
pub(crate) struct Prefix {
    bytes: u64,
    sha256: Sha256,
}

impl Prefix {
    /// Adds the bytes that stand at `offset`, if they continue the prefix.
    pub(crate) fn extend(&mut self, offset: u64, bytes: &[u8]) {
        if offset == self.bytes {
            self.sha256.update(bytes);
            self.bytes += bytes.len() as u64;
        }
    }

    /// Returns the SHA-256, if the prefix is the whole file of `size` bytes.
    pub(crate) fn of_whole(&self, size: u64) -> Option<[u8; 32]> {
        (self.bytes == size).then(|| self.sha256.clone().finish())
    }
}

impl Default for Prefix {
    fn default() -> Self {
        Self {
            bytes: 0,
            sha256: Sha256::new(),
        }
    }
}

impl std::fmt::Debug for Prefix {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(formatter, "Prefix({})", self.bytes)
    }
}

pub(crate) fn sha256(source: impl Read) -> io::Result<[u8; 32]> {
    let mut sha256 = Sha256::new();
    io::copy(
        &mut BufReader::with_capacity(BUFFER_BYTES, source),
        &mut sha256,
    )?;
    Ok(sha256.finish())
}

/// What a manifest says about the content of a file.
#[derive(Debug)]
pub struct FileDigests {
    pub bytes: u64,
    pub sha256: [u8; 32],
    pub blake3: [u8; 32],
}

impl FileDigests {
    /// Reads `source` to its end.
    pub fn of(mut source: impl BufRead) -> io::Result<Self> {
        let mut sha256 = Sha256::new();
        let mut blake3 = blake3::Hasher::new();
        loop {
            let part = match source.fill_buf() {
                Ok([]) => break,
                Ok(part) => part,
                Err(error) if error.kind() == io::ErrorKind::Interrupted => continue,
                Err(error) => return Err(error),
            };
            sha256.update(part);
            blake3.update(part);
            let bytes = part.len();
            source.consume(bytes);
        }

        Ok(Self {
            bytes: blake3.count(),
            sha256: sha256.finish(),
            blake3: blake3.finalize().into(),
        })
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn hashes_match_published_test_vectors() {
        let digests = FileDigests::of(&b"abc"[..]).unwrap();
        assert_eq!(
            hex::encode(digests.sha256),
            "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad"
        );
        assert_eq!(
            hex::encode(digests.blake3),
            "6437b3ac38465133ffb63b75273a8db548c558465d79db03fd359c6cd5bd9d85"
        );
    }
}
