//! Reads a bundle one catalog at a time, skipping invalid ones.
//!
//! A [`Part`] is unverified. The reader enforces the wire limits, so a catalog uses no more memory
//! than a response from a peer.

use std::io::{self, Read};

use kreisnetz_catalog::{CHAIN_BYTES_MAX, Chain, Delta, Head, Since};
use kreisnetz_identity::{Digest, NetworkId, PublisherId, Verified};
use kreisnetz_protocol::limits::PUBLISHERS_MAX;
use kreisnetz_protocol::{Progress, Pull, Response};

use crate::format::{MAGIC, VERSION};
use crate::frames::{self, Frame, RunningDigest};
use crate::record::{self, Trailer, kind};
use crate::{Refusal, RefusedCatalog};

/// Maximum number of parts in a bundle: one per catalog, plus the trailer.
const PARTS_MAX: usize = PUBLISHERS_MAX + 1;

/// Streaming bundle reader.
pub struct Reader<R> {
    source: R,
    checksum: RunningDigest,
    network: NetworkId,
    last_publisher: Option<PublisherId>,
    parts: usize,
    catalogs: u64,
    entries: u64,
    state: State,
    /// The next record, if it has already been read.
    lookahead: Option<Vec<u8>>,
    charter: Vec<u8>,
}

#[derive(Clone, Copy, Eq, PartialEq)]
enum State {
    BetweenCatalogs,
    InCatalog,
    Ended(Integrity),
}

/// The next part of a bundle.
#[derive(Debug)]
pub enum Part {
    /// The start of a catalog. The caller may read or skip its body.
    Catalog(CatalogHeader),
    /// A catalog whose header is malformed or truncated.
    Refused(RefusedCatalog),
    End(Integrity),
}

/// The unverified header of a catalog.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct CatalogHeader {
    /// The publisher's ID, which is the digest of its inception.
    pub publisher: PublisherId,
    /// The publisher's signed inception.
    pub inception: Vec<u8>,
    /// The signed head of the catalog, which states its version and Merkle root.
    pub head: Vec<u8>,
}

/// Result of reading the contents of one catalog.
#[derive(Debug)]
pub enum Body {
    /// The complete but unverified contents.
    Complete(Box<Delta>),
    /// The contents are truncated or malformed.
    Refused(Refusal),
}

/// Integrity of a bundle, according to its trailer.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Integrity {
    /// The trailer matches the content.
    Intact,
    /// The trailer is missing: the file is truncated or still being copied.
    Truncated,
    /// The content differs from what was written.
    Altered,
}

#[derive(Debug, thiserror::Error)]
pub enum OpenError {
    #[error("file is not a bundle")]
    NotABundle,
    /// The bundle uses another format version.
    #[error("the bundle was written by another version of kreisnetz")]
    OtherVersion,
    /// Reading failed.
    #[error(transparent)]
    Source(#[from] io::Error),
}

/// An I/O error while reading a bundle. The bundle itself may be valid.
#[derive(Debug, thiserror::Error)]
#[error("failed to read bundle: {0}")]
pub struct ReadError(#[from] pub io::Error);

impl<R: Read> Reader<R> {
    /// Reads the bundle's header and charter.
    ///
    /// # Errors
    ///
    /// Fails if the source is not a bundle, has another version or cannot be read.
    pub fn open(mut source: R) -> Result<Self, OpenError> {
        let mut prefix = [0; MAGIC.len() + VERSION.len()];
        if !frames::try_read_exact(&mut source, &mut prefix)? || !prefix.starts_with(MAGIC) {
            return Err(OpenError::NotABundle);
        }
        if !prefix.ends_with(VERSION) {
            return Err(OpenError::OtherVersion);
        }

        let mut checksum = RunningDigest::default();
        checksum.update(&prefix);
        let Frame::Record(record) = frames::read(&mut source)? else {
            return Err(OpenError::NotABundle);
        };
        let network = record::parse_begin(&record).ok_or(OpenError::NotABundle)?;
        frames::hash_record(&mut checksum, &record);

        let mut reader = Self {
            source,
            checksum,
            network,
            last_publisher: None,
            parts: 0,
            catalogs: 0,
            entries: 0,
            state: State::BetweenCatalogs,
            lookahead: None,
            charter: Vec::new(),
        };
        reader.read_charter().map_err(|error| error.0)?;
        Ok(reader)
    }

    fn read_charter(&mut self) -> Result<(), ReadError> {
        while let Some(record) = self.next_record()? {
            let is_chunk = record::peek_kind(&record) == Some(kind::CHARTER)
                && self.charter.len() <= CHAIN_BYTES_MAX;
            if is_chunk
                && let Some(chunk) = record::parse_charter(&record)
                && !chunk.is_empty()
            {
                self.charter.extend(chunk);
            } else {
                self.lookahead = Some(record);
                break;
            }
        }
        Ok(())
    }

    /// Returns the bundle's network charter, if any. It is untrusted, so only pass it to
    /// [`Chain::extend`].
    pub fn charter(&self) -> Option<Chain> {
        Chain::parse(&self.charter).ok()
    }

    /// Returns the network ID from the bundle's header. The header is not signed.
    pub const fn network(&self) -> NetworkId {
        self.network
    }

    pub const fn bytes(&self) -> u64 {
        self.checksum.bytes()
    }

    /// Returns the SHA-256 of the bytes read so far. At the end of an intact bundle, this is the
    /// file's digest.
    pub fn sha256(&self) -> Digest {
        self.checksum.digest()
    }

    /// Returns the next part, skipping the rest of the current catalog.
    pub fn next_part(&mut self) -> Result<Part, ReadError> {
        if self.state == State::InCatalog {
            self.skip_catalog()?;
        }
        let Some(record) = self.next_record()? else {
            return Ok(self.end());
        };

        self.parts += 1;
        if self.parts > PARTS_MAX {
            self.state = State::Ended(Integrity::Altered);
            return Ok(self.end());
        }

        match record::peek_kind(&record) {
            Some(kind::TRAILER) => {
                let integrity = self.check_trailer(&record)?;
                self.state = State::Ended(integrity);
                Ok(Part::End(integrity))
            }
            Some(kind::INCEPTION) => self.read_header(&record),
            _ => {
                self.state = State::InCatalog;
                Ok(Part::Refused(RefusedCatalog {
                    publisher: None,
                    refusal: Refusal::Malformed,
                }))
            }
        }
    }

    /// Reads the contents of the current catalog, up to the size that `head` declares.
    pub fn read_body(&mut self, head: Verified<Head>) -> Result<Body, ReadError> {
        let mut pull = Pull::begin(head, Since::Start);
        loop {
            let Some(record) = self.next_record_until(kind::INCEPTION)? else {
                return Ok(Body::Refused(Refusal::Truncated));
            };
            let Ok(response) = Response::decode(&record) else {
                return Ok(Body::Refused(Refusal::Malformed));
            };
            if let Response::Entries(entries) = &response {
                self.entries += entries.len() as u64;
            }
            match pull.take(response) {
                (Some(more), Progress::More) => pull = more,
                (_, Progress::Complete(delta)) => {
                    self.finish_catalog();
                    return Ok(Body::Complete(delta));
                }
                _ => return Ok(Body::Refused(Refusal::Malformed)),
            }
        }
    }

    /// Reads a header that starts with the record `first`. Rejects repeated or unsorted
    /// publishers.
    fn read_header(&mut self, first: &[u8]) -> Result<Part, ReadError> {
        self.state = State::InCatalog;
        let refused = |publisher, refusal| Ok(Part::Refused(RefusedCatalog { publisher, refusal }));
        let Ok(Response::Inception(inception)) = Response::decode(first) else {
            return refused(None, Refusal::Malformed);
        };
        let publisher = PublisherId::from(Digest::of(&inception));

        let Some(record) = self.next_record_until(kind::INCEPTION)? else {
            return refused(Some(publisher), Refusal::Truncated);
        };
        match Response::decode(&record) {
            Ok(Response::Head { head, since: 0 }) if self.last_publisher < Some(publisher) => {
                self.last_publisher = Some(publisher);
                Ok(Part::Catalog(CatalogHeader {
                    publisher,
                    inception,
                    head,
                }))
            }
            _ => refused(Some(publisher), Refusal::Malformed),
        }
    }

    /// Skips the rest of the current catalog, but counts its entries.
    fn skip_catalog(&mut self) -> Result<(), ReadError> {
        while let Some(record) = self.next_record_until(kind::INCEPTION)? {
            match record::peek_kind(&record) {
                Some(kind::END) => {
                    self.finish_catalog();
                    return Ok(());
                }
                Some(kind::ENTRIES) => self.entries += record::peek_entry_count(&record),
                _ => {}
            }
        }
        Ok(())
    }

    const fn finish_catalog(&mut self) {
        self.catalogs += 1;
        self.state = State::BetweenCatalogs;
    }

    /// Returns the next record. Returns `None` at the end of the bundle or at a record of type
    /// `stop`.
    fn next_record_until(&mut self, stop: u64) -> Result<Option<Vec<u8>>, ReadError> {
        match self.next_record()? {
            Some(record)
                if record::peek_kind(&record)
                    .is_some_and(|kind| kind == stop || kind == kind::TRAILER) =>
            {
                self.lookahead = Some(record);
                self.state = State::BetweenCatalogs;
                Ok(None)
            }
            record => Ok(record),
        }
    }

    /// Returns the next record, skipping those of unknown types. Updates the running digest.
    fn next_record(&mut self) -> Result<Option<Vec<u8>>, ReadError> {
        if matches!(self.state, State::Ended(_)) {
            return Ok(None);
        }
        if let Some(record) = self.lookahead.take() {
            return Ok(Some(record));
        }

        let integrity = loop {
            let record = match frames::read(&mut self.source)? {
                Frame::Record(record) => record,
                Frame::Eof => break Integrity::Truncated,
                Frame::InvalidLength => break Integrity::Altered,
            };
            if record::peek_kind(&record) == Some(kind::TRAILER) {
                return Ok(Some(record));
            }
            frames::hash_record(&mut self.checksum, &record);
            if record::peek_kind(&record) == Some(kind::CHARTER) || !Response::is_unknown(&record) {
                return Ok(Some(record));
            }
        };
        self.state = State::Ended(integrity);
        Ok(None)
    }

    fn check_trailer(&mut self, record: &[u8]) -> Result<Integrity, ReadError> {
        let expected = Trailer {
            catalogs: self.catalogs,
            entries: self.entries,
            bytes: self.checksum.bytes(),
            sha256: self.checksum.digest(),
        };
        let is_last = !frames::try_read_exact(&mut self.source, &mut [0])?;
        let is_match = Trailer::parse(record) == Some(expected);
        frames::hash_record(&mut self.checksum, record);
        Ok(if is_last && is_match {
            Integrity::Intact
        } else {
            Integrity::Altered
        })
    }

    const fn end(&self) -> Part {
        match self.state {
            State::Ended(integrity) => Part::End(integrity),
            State::BetweenCatalogs | State::InCatalog => Part::End(Integrity::Truncated),
        }
    }
}
