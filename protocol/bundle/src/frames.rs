//! Length-prefixed framing of records, with a running digest.

use std::io::{self, ErrorKind, Read, Write};

use kreisnetz_identity::Digest;
use sha2::{Digest as _, Sha256};

use crate::format::RECORD_BYTES_MAX;

/// Size of the length prefix.
const LENGTH_BYTES: usize = 4;

/// Running byte count and SHA-256.
#[derive(Clone, Default)]
pub(crate) struct RunningDigest {
    hasher: Sha256,
    bytes: u64,
}

impl RunningDigest {
    pub(crate) fn update(&mut self, bytes: &[u8]) {
        self.hasher.update(bytes);
        self.bytes += bytes.len() as u64;
    }

    pub(crate) const fn bytes(&self) -> u64 {
        self.bytes
    }

    pub(crate) fn digest(&self) -> Digest {
        Digest::from_bytes(self.hasher.clone().finalize().into())
    }
}

/// Result of reading a frame.
pub(crate) enum Frame {
    Record(Vec<u8>),
    /// End of file, possibly in the middle of a record.
    Eof,
    InvalidLength,
}

/// Reads the next record. Fails only on I/O errors.
pub(crate) fn read(source: &mut impl Read) -> io::Result<Frame> {
    let mut length = [0; LENGTH_BYTES];
    if !try_read_exact(source, &mut length)? {
        return Ok(Frame::Eof);
    }
    let length = u32::from_be_bytes(length) as usize;
    if length > RECORD_BYTES_MAX {
        return Ok(Frame::InvalidLength);
    }
    let mut record = vec![0; length];
    Ok(if try_read_exact(source, &mut record)? {
        Frame::Record(record)
    } else {
        Frame::Eof
    })
}

/// Fills `buffer`. Returns `false` on end of file.
pub(crate) fn try_read_exact(source: &mut impl Read, buffer: &mut [u8]) -> io::Result<bool> {
    match source.read_exact(buffer) {
        Ok(()) => Ok(true),
        Err(error) if error.kind() == ErrorKind::UnexpectedEof => Ok(false),
        Err(error) => Err(error),
    }
}

/// Adds a record and its length prefix to the running digest.
pub(crate) fn hash_record(checksum: &mut RunningDigest, record: &[u8]) {
    checksum.update(&(record.len() as u32).to_be_bytes());
    checksum.update(record);
}

/// Writes a length-prefixed record and adds it to the running digest.
pub(crate) fn write(
    target: &mut impl Write,
    checksum: &mut RunningDigest,
    record: &[u8],
) -> io::Result<()> {
    debug_assert!(
        record.len() <= RECORD_BYTES_MAX,
        "record exceeds the size limit"
    );
    target.write_all(&(record.len() as u32).to_be_bytes())?;
    target.write_all(record)?;
    hash_record(checksum, record);
    Ok(())
}
