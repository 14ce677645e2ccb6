//! Reading a bundle, a catalog at a time; what does not verify is skipped, and the next one is
//! read.
//!
//! Nothing here is believed: a [`Part`] is what the file says. The reader keeps to the limits of
//! the wire, so a catalog takes at most the memory that a peer's answer would.

use std::io::{self, Read};

use kreisnetz_catalog::{CHAIN_BYTES_MAX, Chain, Delta, Head, Since};
use kreisnetz_identity::{Digest, NetworkId, PublisherId, Verified};
use kreisnetz_protocol::limits::PUBLISHERS_MAX;
use kreisnetz_protocol::{Progress, Pull, Response};

use crate::format::{MAGIC, VERSION};
use crate::frames::{self, Next, Tally};
use crate::record::{self, Trailer, kind};
use crate::{Refusal, Refused};

/// Parts that are read at most, refused ones too: a catalog of every publisher that a network may
/// have, and the end.
const PARTS_MAX: usize = PUBLISHERS_MAX + 1;

/// Reads a bundle from a file or any other source.
pub struct Reader<R> {
    source: R,
    tally: Tally,
    network: NetworkId,
    last: Option<PublisherId>,
    parts: usize,
    catalogs: u64,
    entries: u64,
    place: Place,
    /// A record that was read and belongs to what comes next.
    ahead: Option<Vec<u8>>,
    charter: Vec<u8>,
}

#[derive(Clone, Copy, Eq, PartialEq)]
enum Place {
    Between,
    Inside,
    Ended(Ending),
}

/// What a bundle goes on with.
#[derive(Debug)]
pub enum Part {
    /// A catalog begins; its body is next, or left out.
    Catalog(Opening),
    /// A catalog that cannot even be begun.
    Refused(Refused),
    /// The bundle is over.
    End(Ending),
}

/// The beginning of a catalog, unverified.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Opening {
    /// Digest of the inception.
    pub publisher: PublisherId,
    /// The signed inception.
    pub inception: Vec<u8>,
    /// The newest head.
    pub head: Vec<u8>,
}

/// What a catalog goes on with, behind its head.
#[derive(Debug)]
pub enum Body {
    /// It is whole, and has still to be verified against its head.
    Whole(Box<Delta>),
    /// It is not.
    Refused(Refusal),
}

/// How a bundle ends.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Ending {
    /// With the trailer that fits everything before it.
    Whole,
    /// Without a trailer: it was cut off, or is being copied still.
    CutOff,
    /// With other bytes than were written.
    Altered,
}

/// Why a file is not read at all.
#[derive(Debug, thiserror::Error)]
pub enum OpenError {
    /// It is something else.
    #[error("the file is no bundle")]
    NotABundle,
    /// A later version of the format.
    #[error("the bundle needs a newer kreisnetz")]
    NewerVersion,
    /// The source fails.
    #[error(transparent)]
    Source(#[from] io::Error),
}

/// The source fails: our own fault, and nothing is said about the bundle.
#[derive(Debug, thiserror::Error)]
#[error("reading the bundle: {0}")]
pub struct ReadError(#[from] pub io::Error);

impl<R: Read> Reader<R> {
    /// Begins to read.
    ///
    /// # Errors
    ///
    /// [`OpenError`].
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

    /// Returns the network that the bundle says it is of; every inception and head says so too, and
    /// signed.
    #[must_use]
    pub const fn network(&self) -> NetworkId {
        self.network
    }

    /// Returns how many bytes were read.
    #[must_use]
    pub const fn bytes(&self) -> u64 {
        self.tally.bytes()
    }

    /// Returns SHA-256 over the bytes that were read; at the end of a whole bundle that of the
    /// file.
    #[must_use]
    pub fn sha256(&self) -> Digest {
        self.tally.digest()
    }

    /// Returns the next part; what is left of a catalog is skipped.
    ///
    /// # Errors
    ///
    /// [`ReadError`].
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

    /// Reads leaves and entries of the catalog that was just opened, within what its verified head
    /// promises.
    ///
    /// # Errors
    ///
    /// [`ReadError`].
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
                (_, Progress::Whole(delta)) => {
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

    /// Reads past the end of a catalog; the entries are counted, since the trailer counts them.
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

    /// Returns the next record of a catalog, or nothing where the trailer, a record of this type or
    /// the end cuts it short.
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

    /// Returns the next record of a known type; the trailer is not counted.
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
