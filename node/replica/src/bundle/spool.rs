//! Temporary storage for imported catalogs whose publishers are not admitted yet.

use std::convert::Infallible;
use std::fs::File;
use std::io::{self, BufReader, BufWriter, Seek, SeekFrom};

use kreisnetz_bundle::{Reader, Writer};
use kreisnetz_catalog::VerifiedUpdate;
use kreisnetz_identity::{Identity, NetworkId};

/// Size at which the spool stops accepting catalogs. Anyone can create identities, so a bundle
/// could otherwise fill the disk.
const SPOOL_BYTES_MAX: u64 = 1024 * 1024 * 1024;

/// An unnamed temporary file that contains one bundle per catalog. It is created on first use.
#[derive(Default)]
pub(super) struct Spool {
    file: Option<File>,
    bytes: u64,
}

impl Spool {
    pub(super) const fn is_full(&self) -> bool {
        self.bytes >= SPOOL_BYTES_MAX
    }

    /// Appends a catalog and returns its offset.
    pub(super) fn push(
        &mut self,
        network: NetworkId,
        identity: &Identity,
        update: &VerifiedUpdate,
    ) -> io::Result<u64> {
        let offset = self.bytes;
        let mut writer = Writer::new(BufWriter::new(self.file_at(offset)?), network)?;
        let entries = update.entries().values().cloned().map(Ok::<_, Infallible>);
        writer
            .write_catalog(identity, update.head(), update.leaves(), entries)
            .map_err(io::Error::other)?;
        self.bytes += writer.finish()?.bytes;
        Ok(offset)
    }

    /// Opens the catalog at `offset`. The reader is valid until the next use of the spool.
    pub(super) fn open(&mut self, offset: u64) -> io::Result<Reader<BufReader<File>>> {
        Reader::open(BufReader::new(self.file_at(offset)?)).map_err(io::Error::other)
    }

    fn file_at(&mut self, offset: u64) -> io::Result<File> {
        let file = self.file.take().map_or_else(tempfile::tempfile, Ok)?;
        let mut file = self.file.insert(file).try_clone()?;
        file.seek(SeekFrom::Start(offset))?;
        Ok(file)
    }
}
