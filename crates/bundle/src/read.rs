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
use crate::frames::{self, Next, Tally};
use crate::record::{self, Trailer, kind};
use crate::{Refusal, Refused};

/// Maximum number of parts, including refused ones: one per possible publisher, plus the trailer.
const PARTS_MAX: usize = PUBLISHERS_MAX + 1;

/// Streaming bundle reader.
pub struct Reader<R> {
    source: R,
    tally: Tally,
    network: NetworkId,
    last: Option<PublisherId>,
    parts: usize,
    catalogs: u64,
    entries: u64,
    place: Place,
    /// One record of lookahead.
    ahead: Option<Vec<u8>>,
    charter: Vec<u8>,
}

#[derive(Clone, Copy, Eq, PartialEq)]
enum Place {
    Between,
    Inside,
    Ended(Ending),
}

/// The next part of a bundle.
#[derive(Debug)]
pub enum Part {
    /// The start of a catalog. The caller may read or skip its body.
    Catalog(Opening),
    /// A catalog with an unreadable inception or head.
    Refused(Refused),
    End(Ending),
}

/// The unverified start of a catalog.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Opening {
    /// Digest of the inception.
    pub publisher: PublisherId,
    /// The signed inception.
    pub inception: Vec<u8>,
    /// The newest head.
    pub head: Vec<u8>,
}

/// The leaves and entries of a catalog.
#[derive(Debug)]
pub enum Body {
    /// Complete, but not yet verified against the head.
    Whole(Box<Delta>),
    /// Truncated or malformed.
    Refused(Refusal),
}

/// Integrity of a bundle, according to its trailer.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Ending {
    /// The trailer matches the content.
    Whole,
    /// The trailer is missing: the file is truncated or still being copied.
    CutOff,
    /// The content differs from what was written.
    Altered,
}

/// Error opening a bundle.
#[derive(Debug, thiserror::Error)]
pub enum OpenError {
    #[error("the file is no bundle")]
    NotABundle,
    /// The bundle uses a later format version.
    #[error("the bundle needs a newer kreisnetz")]
    NewerVersion,
    /// Reading failed.
    #[error(transparent)]
    Source(#[from] io::Error),
}

/// A local I/O error, which does not imply that the bundle is invalid.
#[derive(Debug, thiserror::Error)]
#[error("reading the bundle: {0}")]
pub struct ReadError(#[from] pub io::Error);

impl<R: Read> Reader<R> {
    /// Reads the bundle's header and charter.
    ///
    /// # Errors
    ///
    /// Fails if the source is not a bundle, has a later version or cannot be read.
    pub fn open(mut source: R) -> Result<Self, OpenError> {
        let mut beginning = [0; MAGIC.len() + VERSION.len()];
        if !frames::fill(&mut source, &mut beginning)? || !beginning.starts_with(MAGIC) {
            return Err(OpenError::NotABundle);
        }
        if !beginning.ends_with(VERSION) {
            return Err(OpenError::NewerVersion);
        }
        let mut tally = Tally::default();
        tally.add(&beginning);
        let Next::Record(record) = frames::read(&mut source)? else {
            return Err(OpenError::NotABundle);
        };
        let network = record::parse_begin(&record).ok_or(OpenError::NotABundle)?;
        frames::count(&mut tally, &record);
        let mut reader = Self {
            source,
            tally,
            network,
            last: None,
            parts: 0,
            catalogs: 0,
            entries: 0,
            place: Place::Between,
            ahead: None,
            charter: Vec::new(),
        };
        reader.read_charter().map_err(|error| error.0)?;
        Ok(reader)
    }

    fn read_charter(&mut self) -> Result<(), ReadError> {
        while let Some(record) = self.record()? {
            let is_piece = record::kind_of(&record) == Some(kind::CHARTER)
                && self.charter.len() <= CHAIN_BYTES_MAX;
            match is_piece.then(|| record::parse_charter(&record)).flatten() {
                Some(piece) if !piece.is_empty() => self.charter.extend(piece),
                _ => {
                    self.ahead = Some(record);
                    break;
                }
            }
        }
        Ok(())
    }

    /// Returns the exporter's charter, if the bundle has a readable one. It is untrusted: use it
    /// only with [`Chain::extend`].
    #[must_use]
    pub fn charter(&self) -> Option<Chain> {
        Chain::parse(&self.charter).ok()
    }

    /// Returns the network ID that the bundle claims. Each inception and head contains a signed
    /// copy of its network ID.
    #[must_use]
    pub const fn network(&self) -> NetworkId {
        self.network
    }

    /// Returns the number of bytes read.
    #[must_use]
    pub const fn bytes(&self) -> u64 {
        self.tally.bytes()
    }

    /// Returns the SHA-256 of the bytes read. At the end of an intact bundle, this is the file's
    /// digest.
    #[must_use]
    pub fn sha256(&self) -> Digest {
        self.tally.digest()
    }

    /// Returns the next part, skipping the rest of the current catalog.
    ///
    /// # Errors
    ///
    /// Fails on I/O errors.
    pub fn next_part(&mut self) -> Result<Part, ReadError> {
        if self.place == Place::Inside {
            self.skip()?;
        }
        let Some(record) = self.record()? else {
            return Ok(self.end());
        };
        self.parts += 1;
        match record::kind_of(&record) {
            _ if self.parts > PARTS_MAX => {
                self.place = Place::Ended(Ending::Altered);
                Ok(self.end())
            }
            Some(kind::TRAILER) => {
                let ending = self.trailer(&record)?;
                self.place = Place::Ended(ending);
                Ok(Part::End(ending))
            }
            Some(kind::INCEPTION) => self.opening(&record),
            _ => {
                self.place = Place::Inside;
                Ok(Part::Refused(Refused {
                    publisher: None,
                    refusal: Refusal::Form,
                }))
            }
        }
    }

    /// Reads the leaves and entries of the current catalog, bounded by the totals in its verified
    /// head.
    ///
    /// # Errors
    ///
    /// Fails on I/O errors.
    pub fn body(&mut self, head: Verified<Head>) -> Result<Body, ReadError> {
        let mut pull = Pull::begin(head, Since::Nothing);
        loop {
            let Some(record) = self.record_before(kind::INCEPTION)? else {
                return Ok(Body::Refused(Refusal::CutOff));
            };
            let Ok(response) = Response::decode(&record) else {
                return Ok(Body::Refused(Refusal::Form));
            };
            if let Response::Entries(entries) = &response {
                self.entries += entries.len() as u64;
            }
            match pull.take(response) {
                (Some(more), Progress::More) => pull = more,
                (_, Progress::Complete(delta)) => {
                    self.left();
                    return Ok(Body::Whole(delta));
                }
                _ => return Ok(Body::Refused(Refusal::Form)),
            }
        }
    }

    /// Reads the head that follows an inception. A repeated or unsorted publisher is refused.
    fn opening(&mut self, first: &[u8]) -> Result<Part, ReadError> {
        self.place = Place::Inside;
        let refused = |publisher, refusal| Ok(Part::Refused(Refused { publisher, refusal }));
        let Ok(Response::Inception(inception)) = Response::decode(first) else {
            return refused(None, Refusal::Form);
        };
        let publisher = PublisherId::from(Digest::of(&inception));
        let Some(record) = self.record_before(kind::INCEPTION)? else {
            return refused(Some(publisher), Refusal::CutOff);
        };
        match Response::decode(&record) {
            Ok(Response::Head { head, since: 0 }) if self.last < Some(publisher) => {
                self.last = Some(publisher);
                Ok(Part::Catalog(Opening {
                    publisher,
                    inception,
                    head,
                }))
            }
            _ => refused(Some(publisher), Refusal::Form),
        }
    }

    /// Skips the rest of a catalog, still counting its entries for the trailer check.
    fn skip(&mut self) -> Result<(), ReadError> {
        while let Some(record) = self.record_before(kind::INCEPTION)? {
            match record::kind_of(&record) {
                Some(kind::END) => {
                    self.left();
                    return Ok(());
                }
                Some(kind::ENTRIES) => self.entries += record::entries_in(&record),
                _ => {}
            }
        }
        Ok(())
    }

    const fn left(&mut self) {
        self.catalogs += 1;
        self.place = Place::Between;
    }

    /// Returns the next record, or `None` at the trailer, a record of type `stop` or the end of the
    /// file.
    fn record_before(&mut self, stop: u64) -> Result<Option<Vec<u8>>, ReadError> {
        match self.record()? {
            Some(record)
                if record::kind_of(&record)
                    .is_some_and(|kind| kind == stop || kind == kind::TRAILER) =>
            {
                self.ahead = Some(record);
                self.place = Place::Between;
                Ok(None)
            }
            record => Ok(record),
        }
    }

    /// Returns the next record of a known type. The trailer is not added to the tally.
    fn record(&mut self) -> Result<Option<Vec<u8>>, ReadError> {
        if matches!(self.place, Place::Ended(_)) {
            return Ok(None);
        }
        if let Some(record) = self.ahead.take() {
            return Ok(Some(record));
        }
        let ending = loop {
            let record = match frames::read(&mut self.source)? {
                Next::Record(record) => record,
                Next::Ended => break Ending::CutOff,
                Next::Lost => break Ending::Altered,
            };
            if record::kind_of(&record) == Some(kind::TRAILER) {
                return Ok(Some(record));
            }
            frames::count(&mut self.tally, &record);
            if record::kind_of(&record) == Some(kind::CHARTER) || !Response::is_unknown(&record) {
                return Ok(Some(record));
            }
        };
        self.place = Place::Ended(ending);
        Ok(None)
    }

    fn trailer(&mut self, record: &[u8]) -> Result<Ending, ReadError> {
        let expected = Trailer {
            catalogs: self.catalogs,
            entries: self.entries,
            bytes: self.tally.bytes(),
            sha256: self.tally.digest(),
        };
        let is_last = !frames::fill(&mut self.source, &mut [0])?;
        let fits = Trailer::parse(record) == Some(expected);
        frames::count(&mut self.tally, record);
        Ok(if is_last && fits {
            Ending::Whole
        } else {
            Ending::Altered
        })
    }

    const fn end(&self) -> Part {
        match self.place {
            Place::Ended(ending) => Part::End(ending),
            Place::Between | Place::Inside => Part::End(Ending::CutOff),
        }
    }
}
