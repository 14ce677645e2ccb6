//! File format of the text index.
//!
//! The file contains the posting lists, then a tantivy term dictionary, then the dictionary's
//! offset as a little-endian `u64`. A posting is two LEB128 numbers: the difference from the
//! previous document ID, and the value.

use std::io::{self, Write};

use tantivy::directory::{OwnedBytes, TerminatingWrite, WritePtr};
use tantivy::index::SegmentComponent;
use tantivy::postings::TermInfo;
use tantivy::termdict::{TermDictionary, TermDictionaryBuilder};
use tantivy::{DocId, Segment, SegmentReader};

use super::TextField;

pub(super) const EXTENSION: &str = "text";

fn component() -> SegmentComponent {
    SegmentComponent::Custom(EXTENSION.to_owned())
}

/// The text index of one segment. Includes deleted documents.
pub(crate) struct TextIndex {
    pub(super) dictionary: TermDictionary,
    postings: OwnedBytes,
}

impl TextIndex {
    pub(crate) fn open(segment: &SegmentReader) -> tantivy::Result<Self> {
        let file = segment.open_read(component())?;
        let bytes = file.read_bytes()?;
        let dictionary = (bytes.split_last_chunk())
            .map(|(body, offset)| u64::from_le_bytes(*offset) as usize..body.len())
            .filter(|range| !range.is_empty())
            .ok_or_else(|| io::Error::new(io::ErrorKind::InvalidData, "truncated text index"))?;
        Ok(Self {
            postings: bytes.slice(0..dictionary.start),
            dictionary: TermDictionary::open(file.slice(dictionary))?,
        })
    }

    /// Returns the documents that contain `term`, in ascending order.
    pub(crate) fn postings(&self, field: TextField, term: &str) -> io::Result<Postings<'_>> {
        let info = self.dictionary.get(field.key(term))?;
        Ok(self.postings_at(&info.unwrap_or_default()))
    }

    pub(super) fn postings_at(&self, info: &TermInfo) -> Postings<'_> {
        Postings {
            bytes: (self.postings.get(info.postings_range.clone())).unwrap_or_default(),
            document: 0,
            doc_freq: info.doc_freq,
        }
    }

    /// Calls `visit` with each term of `field` and its postings, in ascending order.
    pub(crate) fn for_each_term(
        &self,
        field: TextField,
        mut visit: impl FnMut(&[u8], Postings<'_>),
    ) -> io::Result<()> {
        let range = self.dictionary.range().ge([field.prefix()]);
        let mut terms = range.lt([field.prefix() + 1]).into_stream()?;
        while terms.advance() {
            visit(&terms.key()[1..], self.postings_at(terms.value()));
        }
        Ok(())
    }
}

/// Iterator over the `(document, value)` pairs of one term.
pub(crate) struct Postings<'a> {
    bytes: &'a [u8],
    document: DocId,
    /// Total number of postings.
    pub(crate) doc_freq: u32,
}

impl Iterator for Postings<'_> {
    type Item = (DocId, u32);

    #[inline]
    fn next(&mut self) -> Option<Self::Item> {
        self.document += read_number(&mut self.bytes)?;
        Some((self.document, read_number(&mut self.bytes)?))
    }
}

/// Writes the text index of one segment.
pub(super) struct FileWriter {
    file: WritePtr,
    dictionary: TermDictionaryBuilder<Vec<u8>>,
    /// Number of bytes written to `file`.
    offset: usize,
    buffer: Vec<u8>,
}

impl FileWriter {
    pub(super) fn create(segment: &Segment) -> tantivy::Result<Self> {
        Ok(Self {
            file: segment.open_write(component())?,
            dictionary: TermDictionaryBuilder::create(Vec::new())?,
            offset: 0,
            buffer: Vec::new(),
        })
    }

    /// Adds a term, unless it has no postings. Keys and documents must be in ascending order.
    pub(super) fn add_term(
        &mut self,
        key: &[u8],
        postings: impl Iterator<Item = (DocId, u32)>,
    ) -> io::Result<()> {
        let (mut previous, mut doc_freq) = (0, 0);
        self.buffer.clear();
        for (document, value) in postings {
            write_number(&mut self.buffer, document - previous);
            write_number(&mut self.buffer, value);
            (previous, doc_freq) = (document, doc_freq + 1);
        }
        if doc_freq == 0 {
            return Ok(());
        }
        let info = TermInfo {
            doc_freq,
            postings_range: self.offset..self.offset + self.buffer.len(),
            positions_range: 0..0,
        };
        self.offset = info.postings_range.end;
        self.file.write_all(&self.buffer)?;
        self.dictionary.insert(key, &info)
    }

    /// Completes the file and syncs it to disk.
    pub(super) fn finish(mut self) -> io::Result<()> {
        self.file.write_all(&self.dictionary.finish()?)?;
        self.file.write_all(&(self.offset as u64).to_le_bytes())?;
        self.file.terminate()
    }
}

fn write_number(bytes: &mut Vec<u8>, mut number: u32) {
    while number >= 0x80 {
        bytes.push(number as u8 | 0x80);
        number >>= 7;
    }
    bytes.push(number as u8);
}

#[inline]
fn read_number(bytes: &mut &[u8]) -> Option<u32> {
    let mut number = 0;
    for shift in [0, 7, 14, 21, 28] {
        let byte = *bytes.split_off_first()?;
        number |= u32::from(byte & 0x7f) << shift;
        if byte < 0x80 {
            return Some(number);
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn varints_survive_round_trip() {
        let numbers = [0, 1, 127, 128, 16_383, 16_384, 1 << 28, u32::MAX];
        let mut bytes = Vec::new();
        for number in numbers {
            write_number(&mut bytes, number);
        }
        let mut rest = bytes.as_slice();
        let read: Vec<u32> = std::iter::from_fn(|| read_number(&mut rest)).collect();
        assert_eq!(read, numbers);
    }
}
