//! Length-prefixed framing of records, with a running digest.

use std::io::{self, ErrorKind, Read, Write};

use kreisnetz_identity::Digest;
use sha2::{Digest as _, Sha256};

use crate::format::RECORD_BYTES_MAX;

/// Size of the length prefix.
const LENGTH_BYTES: usize = 4;

/// Running byte count and SHA-256.
#[derive(Clone, Default)]
pub(crate) struct Tally {
    hasher: Sha256,
    bytes: u64,
}

impl Tally {
    pub(crate) fn add(&mut self, bytes: &[u8]) {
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
pub(crate) enum Next {
    /// A record, not yet added to the tally.
    Record(Vec<u8>),
    /// End of file, possibly in the middle of a record.
    Ended,
    /// Invalid length prefix. The next record boundary is unknown.
    Lost,
}

/// Reads the next record. Fails only on I/O errors.
pub(crate) fn read(source: &mut impl Read) -> io::Result<Next> {
    let mut length = [0; LENGTH_BYTES];
    if !fill(source, &mut length)? {
        return Ok(Next::Ended);
    }
    let length = u32::from_be_bytes(length) as usize;
    if length > RECORD_BYTES_MAX {
        return Ok(Next::Lost);
    }
    let mut record = vec![0; length];
    Ok(if fill(source, &mut record)? {
        Next::Record(record)
    } else {
        Next::Ended
    })
}

/// Fills `buffer`. Returns `false` on end of file.
pub(crate) fn fill(source: &mut impl Read, buffer: &mut [u8]) -> io::Result<bool> {
    match source.read_exact(buffer) {
        Ok(()) => Ok(true),
        Err(error) if error.kind() == ErrorKind::UnexpectedEof => Ok(false),
        Err(error) => Err(error),
    }
}

/// Adds a record and its length prefix to the tally.
pub(crate) fn count(tally: &mut Tally, record: &[u8]) {
    tally.add(&(record.len() as u32).to_be_bytes());
    tally.add(record);
}

/// Writes a length-prefixed record and adds it to the tally.
pub(crate) fn write(target: &mut impl Write, tally: &mut Tally, record: &[u8]) -> io::Result<()> {
    debug_assert!(
        record.len() <= RECORD_BYTES_MAX,
        "records are cut to size before"
    );
    target.write_all(&(record.len() as u32).to_be_bytes())?;
    target.write_all(record)?;
    count(tally, record);
    Ok(())
}
