//! Serialises triples as Turtle or RDF/XML.

use std::io;

use oxrdf::TripleRef;
use oxrdfxml::{RdfXmlSerializer, WriterRdfXmlSerializer};
use oxttl::TurtleSerializer;
use oxttl::turtle::WriterTurtleSerializer;

use super::Format;
use super::names::PREFIXES;

/// Serializes triples one at a time.
pub(super) enum Writer {
    Turtle(WriterTurtleSerializer<LimitedBuffer>),
    RdfXml(WriterRdfXmlSerializer<LimitedBuffer>),
}

impl Writer {
    /// Creates a writer that fails with [`io::ErrorKind::FileTooLarge`] after `limit` bytes.
    pub(super) fn new(format: Format, limit: usize) -> io::Result<Self> {
        let to_io_error =
            |error: oxrdf::IriParseError| io::Error::new(io::ErrorKind::InvalidInput, error);
        let buffer = LimitedBuffer {
            bytes: Vec::new(),
            limit,
        };

        Ok(match format {
            Format::Turtle => {
                let mut serializer = TurtleSerializer::new();
                for (prefix, namespace) in PREFIXES {
                    serializer = serializer
                        .with_prefix(*prefix, *namespace)
                        .map_err(to_io_error)?;
                }
                Self::Turtle(serializer.for_writer(buffer))
            }
            Format::RdfXml => {
                let mut serializer = RdfXmlSerializer::new();
                for (prefix, namespace) in PREFIXES {
                    serializer = serializer
                        .with_prefix(*prefix, *namespace)
                        .map_err(to_io_error)?;
                }
                Self::RdfXml(serializer.for_writer(buffer))
            }
        })
    }

    pub(super) fn write(&mut self, triple: TripleRef<'_>) -> io::Result<()> {
        match self {
            Self::Turtle(writer) => writer.serialize_triple(triple),
            Self::RdfXml(writer) => writer.serialize_triple(triple),
        }
    }

    pub(super) fn finish(self) -> io::Result<Vec<u8>> {
        let buffer = match self {
            Self::Turtle(writer) => writer.finish(),
            Self::RdfXml(writer) => writer.finish(),
        };
        Ok(buffer?.bytes)
    }
}

/// A buffer that rejects writes beyond `limit` bytes.
pub(super) struct LimitedBuffer {
    bytes: Vec<u8>,
    limit: usize,
}

impl io::Write for LimitedBuffer {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        if self.bytes.len() + bytes.len() > self.limit {
            return Err(io::ErrorKind::FileTooLarge.into());
        }
        self.bytes.extend_from_slice(bytes);
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}
