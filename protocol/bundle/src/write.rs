//! Writes catalogs to a bundle, sorted by publisher.

use std::io::{self, Write};

use kreisnetz_catalog::{Chain, Head, Leaf, Since};
use kreisnetz_identity::{Digest, Identity, NetworkId, PublisherId, Verified};
use kreisnetz_protocol::{DeltaFrames, Response};

use crate::format::{MAGIC, VERSION};
use crate::frames::{self, RunningDigest};
use crate::record::{self, Trailer};

/// Streaming bundle writer.
pub struct Writer<W> {
    target: W,
    checksum: RunningDigest,
    last_publisher: Option<PublisherId>,
    catalogs: u64,
    entries: u64,
}

/// Totals of a finished bundle.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct Totals {
    pub catalogs: u64,
    /// Number of entries in all catalogs, excluding withdrawn entries.
    pub entries: u64,
    /// Size of the file.
    pub bytes: u64,
    /// SHA-256 of the file, as `sha256sum` prints it.
    pub sha256: Digest,
}

/// Error writing a bundle. `E` is the error type for reading entries.
#[derive(Debug, thiserror::Error)]
pub enum WriteError<E> {
    /// Writing failed, or the receiver was closed.
    #[error("failed to write bundle: {0}")]
    Io(#[from] io::Error),
    /// An entry could not be read. The bundle is unusable.
    #[error("failed to read an entry for the bundle: {0}")]
    Entry(E),
    /// A catalog was repeated or out of order.
    #[error("catalogs must be sorted by publisher")]
    Order,
}

impl<W: Write> Writer<W> {
    /// Writes the bundle header.
    pub fn new(mut target: W, network: NetworkId) -> io::Result<Self> {
        let mut checksum = RunningDigest::default();
        for part in [MAGIC, VERSION] {
            target.write_all(part)?;
            checksum.update(part);
        }
        frames::write(&mut target, &mut checksum, &record::encode_begin(network))?;
        Ok(Self {
            target,
            checksum,
            last_publisher: None,
            catalogs: 0,
            entries: 0,
        })
    }

    /// Writes the charter. Must be called before the first catalog.
    pub fn write_charter(&mut self, chain: &Chain) -> io::Result<()> {
        record::encode_charter(&chain.encode()).try_for_each(|record| self.write_record(&record))
    }

    /// Appends a catalog to the bundle. Catalogs must be sorted by publisher ID.
    ///
    /// # Errors
    ///
    /// Fails if the catalog is out of order, an entry cannot be read or writing fails. The bundle
    /// must then be discarded.
    pub fn write_catalog<E>(
        &mut self,
        identity: &Identity,
        head: &Verified<Head>,
        leaves: &[Leaf],
        entries: impl IntoIterator<Item = Result<Vec<u8>, E>>,
    ) -> Result<(), WriteError<E>> {
        if self
            .last_publisher
            .is_some_and(|last_publisher| last_publisher >= identity.publisher())
        {
            return Err(WriteError::Order);
        }
        self.last_publisher = Some(identity.publisher());

        self.write_record(&Response::Inception(identity.bytes().to_vec()).encode())?;
        for record in DeltaFrames::opening(head.bytes(), Since::Start, leaves) {
            self.write_record(&record)?;
        }

        let mut body = DeltaFrames::entries();
        for entry in entries {
            self.entries += 1;
            if let Some(record) = body.push(entry.map_err(WriteError::Entry)?) {
                self.write_record(&record)?;
            }
        }
        for record in body.finish() {
            self.write_record(&record)?;
        }

        self.catalogs += 1;
        Ok(())
    }

    /// Writes the trailer and returns the totals.
    pub fn finish(mut self) -> io::Result<Totals> {
        let trailer = Trailer {
            catalogs: self.catalogs,
            entries: self.entries,
            bytes: self.checksum.bytes(),
            sha256: self.checksum.digest(),
        };
        self.write_record(&trailer.encode())?;
        self.target.flush()?;

        Ok(Totals {
            catalogs: self.catalogs,
            entries: self.entries,
            bytes: self.checksum.bytes(),
            sha256: self.checksum.digest(),
        })
    }

    fn write_record(&mut self, record: &[u8]) -> io::Result<()> {
        frames::write(&mut self.target, &mut self.checksum, record)
    }
}
