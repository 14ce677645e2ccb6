//! Bundle-specific records, and helpers that inspect a record without decoding it.

use kreisnetz_identity::{Digest, NetworkId};
use serde_bytes::{ByteBuf, Bytes};

use crate::format::RECORD_BYTES_MAX;

/// Record types. Values below 64 belong to the wire protocol.
pub(crate) mod kind {
    pub(crate) const INCEPTION: u64 = 3;
    pub(crate) const ENTRIES: u64 = 5;
    pub(crate) const END: u64 = 8;
    pub(crate) const BEGIN: u64 = 64;
    pub(crate) const TRAILER: u64 = 65;
    pub(crate) const CHARTER: u64 = 66;
}

/// The last record of a bundle, with its totals and checksum.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(crate) struct Trailer {
    pub(crate) catalogs: u64,
    pub(crate) entries: u64,
    pub(crate) bytes: u64,
    pub(crate) sha256: Digest,
}

/// Returns the type of a record from its first bytes.
pub(crate) fn peek_kind(record: &[u8]) -> Option<u64> {
    kreisnetz_cbor::leading_number(record)
}

/// Returns the number of entries in a record without decoding them.
pub(crate) fn peek_entry_count(record: &[u8]) -> u64 {
    match record.get(2..).unwrap_or_default() {
        [header @ 0x80..=0x97, ..] => u64::from(header - 0x80),
        [0x98, count, ..] => u64::from(*count),
        [0x99, high, low, ..] => u64::from(u16::from_be_bytes([*high, *low])),
        [0x9a, a, b, c, d, ..] => {
            u64::from(u32::from_be_bytes([*a, *b, *c, *d])).min(record.len() as u64)
        }
        _ => 0,
    }
}

pub(crate) fn encode_begin(network: NetworkId) -> Vec<u8> {
    kreisnetz_cbor::encode(&(kind::BEGIN, network))
}

/// Parses the network ID from the first record of a bundle.
pub(crate) fn parse_begin(record: &[u8]) -> Option<NetworkId> {
    let (kind, network): (u64, NetworkId) =
        kreisnetz_cbor::decode_extensible(record, RECORD_BYTES_MAX).ok()?;
    (kind == kind::BEGIN).then_some(network)
}

/// Splits a charter file into records.
pub(crate) fn encode_charter(file: &[u8]) -> impl Iterator<Item = Vec<u8>> {
    file.chunks(RECORD_BYTES_MAX / 2)
        .map(|chunk| kreisnetz_cbor::encode(&(kind::CHARTER, Bytes::new(chunk))))
}

pub(crate) fn parse_charter(record: &[u8]) -> Option<Vec<u8>> {
    let (_, chunk): (u64, ByteBuf) =
        kreisnetz_cbor::decode_extensible(record, RECORD_BYTES_MAX).ok()?;
    Some(chunk.into_vec())
}

impl Trailer {
    pub(crate) fn encode(&self) -> Vec<u8> {
        kreisnetz_cbor::encode(&(
            kind::TRAILER,
            (self.catalogs, self.entries, self.bytes, self.sha256),
        ))
    }

    pub(crate) fn parse(record: &[u8]) -> Option<Self> {
        type Row = (u64, (u64, u64, u64, Digest));
        let (kind, (catalogs, entries, bytes, sha256)): Row =
            kreisnetz_cbor::decode_extensible(record, RECORD_BYTES_MAX).ok()?;
        (kind == kind::TRAILER).then_some(Self {
            catalogs,
            entries,
            bytes,
            sha256,
        })
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use kreisnetz_protocol::Response;

    use super::*;

    #[test]
    fn entry_count_is_read_without_decoding() {
        for count in [0, 1, 23, 24, 255, 256, 70_000] {
            let record = Response::Entries(vec![Vec::new(); count]).encode();
            assert_eq!(
                (peek_kind(&record), peek_entry_count(&record)),
                (Some(kind::ENTRIES), count as u64)
            );
        }
        assert_eq!(peek_entry_count(&[0x82, 5]), 0);
    }

    #[test]
    fn record_type_is_read_from_first_bytes() {
        assert_eq!(
            peek_kind(&Response::Inception(vec![1]).encode()),
            Some(kind::INCEPTION)
        );
        assert_eq!(peek_kind(&Response::End.encode()), Some(kind::END));
        assert_eq!(
            peek_kind(&encode_begin(NetworkId::from_bytes([7; 32]))),
            Some(kind::BEGIN)
        );
        let trailer = Trailer {
            catalogs: 1,
            entries: 2,
            bytes: 3,
            sha256: Digest::of(b""),
        };
        assert_eq!(peek_kind(&trailer.encode()), Some(kind::TRAILER));
        assert_eq!(Trailer::parse(&trailer.encode()), Some(trailer));
        for invalid in [&b""[..], &[0x82], &[0x80, 1], &[0x82, 0x18, 5], &[0xff]] {
            assert_eq!(peek_kind(invalid), None, "{invalid:?}");
        }
    }
}
