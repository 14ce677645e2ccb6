//! Requests and response headers on a file stream.
//!
//! Files travel on a stream protocol of their own, and responses arrive in request order. Each
//! message is a deterministic CBOR array `[type, body]`.

use std::ops::Range;

use kreisnetz_entries::manifest::{FILE_BYTES_MAX, MANIFEST_BYTES_MAX, group_count};
use kreisnetz_identity::Digest;

use crate::limits::{GROUPS_PER_REQUEST, TRANSFER_FRAME_BYTES_MAX};
use crate::message::{MessageError, body, peek};

/// A request on a file stream. `set` is the id of a file set, which covers publisher, slug and manifest.
#[derive(Clone, Debug, Eq, PartialEq)]
pub enum TransferRequest {
    /// Requests the manifest of a file set.
    Manifest { set: Digest },
    /// Asks how much the peer has of a file set.
    Have { set: Digest },
    /// Requests consecutive groups of a file, in bao encoding.
    Groups {
        set: Digest,
        /// BLAKE3 root of the file.
        root: [u8; 32],
        /// File size in bytes.
        size: u64,
        /// 1 to [`GROUPS_PER_REQUEST`] groups, all within the file.
        groups: Range<u64>,
    },
}

/// The header frame of a response.
#[derive(Clone, Debug, Eq, PartialEq)]
pub enum TransferResponse {
    /// This many bytes of data follow.
    Follows(u64),
    /// This many bytes of [compressed](crate::compression) data follow.
    Deflated(u64),
    Have(Have),
    /// The peer does not have the manifest or the complete file.
    Absent,
    /// The peer should keep the file set, but has no room for it. Answers `Manifest` and `Have`.
    NoRoom,
    /// Ask again later. Ends the stream.
    Busy,
}

/// How much of an asset a peer claims to have.
#[derive(Clone, Copy, Debug, Default, Eq, PartialEq)]
pub struct Have {
    /// Number of complete files.
    pub files: u64,
    /// Stored bytes, including those of incomplete files.
    pub bytes: u64,
}

mod kind {
    pub(super) const MANIFEST: u64 = 0;
    pub(super) const HAVE: u64 = 1;
    pub(super) const GROUPS: u64 = 2;
    pub(super) const ABSENT: u64 = 3;
    pub(super) const BUSY: u64 = 4;
    pub(super) const DEFLATED: u64 = 5;
    pub(super) const NO_ROOM: u64 = 6;
}

const NOTHING: [u64; 0] = [];

impl TransferRequest {
    pub const fn type_name(&self) -> &'static str {
        match self {
            Self::Manifest { .. } => "Manifest",
            Self::Have { .. } => "Have",
            Self::Groups { .. } => "Groups",
        }
    }

    pub const fn set(&self) -> &Digest {
        let (Self::Manifest { set } | Self::Have { set } | Self::Groups { set, .. }) = self;
        set
    }

    pub fn encode(&self) -> Vec<u8> {
        match self {
            Self::Manifest { set } => kreisnetz_cbor::encode(&(kind::MANIFEST, set)),
            Self::Have { set } => kreisnetz_cbor::encode(&(kind::HAVE, set)),
            Self::Groups {
                set,
                root,
                size,
                groups,
            } => {
                let root = Digest::from_bytes(*root);
                let fields = (set, root, size, groups.start, groups.end);
                kreisnetz_cbor::encode(&(kind::GROUPS, fields))
            }
        }
    }

    pub fn decode(bytes: &[u8]) -> Result<Self, MessageError> {
        let limit = TRANSFER_FRAME_BYTES_MAX;
        match peek(bytes, limit)? {
            kind::MANIFEST => body(bytes, limit).map(|set| Self::Manifest { set }),
            kind::HAVE => body(bytes, limit).map(|set| Self::Have { set }),
            kind::GROUPS => {
                let (set, root, size, start, end): (Digest, Digest, u64, u64, u64) =
                    body(bytes, limit)?;
                if !(1..=GROUPS_PER_REQUEST).contains(&end.saturating_sub(start))
                    || end > group_count(size.min(FILE_BYTES_MAX))
                {
                    return Err(MessageError::Malformed(format!(
                        "expected 1 to {GROUPS_PER_REQUEST} groups within the file"
                    )));
                }
                Ok(Self::Groups {
                    set,
                    root: *root.as_bytes(),
                    size,
                    groups: start..end,
                })
            }
            unknown => Err(MessageError::UnknownType(unknown)),
        }
    }
}

impl TransferResponse {
    pub fn encode(&self) -> Vec<u8> {
        match self {
            Self::Follows(bytes) => kreisnetz_cbor::encode(&(kind::GROUPS, bytes)),
            Self::Deflated(bytes) => kreisnetz_cbor::encode(&(kind::DEFLATED, bytes)),
            Self::Have(have) => kreisnetz_cbor::encode(&(kind::HAVE, (have.files, have.bytes))),
            Self::Absent => kreisnetz_cbor::encode(&(kind::ABSENT, NOTHING)),
            Self::NoRoom => kreisnetz_cbor::encode(&(kind::NO_ROOM, NOTHING)),
            Self::Busy => kreisnetz_cbor::encode(&(kind::BUSY, NOTHING)),
        }
    }

    pub fn decode(bytes: &[u8]) -> Result<Self, MessageError> {
        let limit = TRANSFER_FRAME_BYTES_MAX;
        match peek(bytes, limit)? {
            kind::GROUPS => announced_length(bytes).map(Self::Follows),
            kind::DEFLATED => announced_length(bytes).map(Self::Deflated),
            kind::HAVE => {
                body(bytes, limit).map(|(files, bytes)| Self::Have(Have { files, bytes }))
            }
            kind::ABSENT => body::<[u64; 0]>(bytes, limit).map(|_| Self::Absent),
            kind::NO_ROOM => body::<[u64; 0]>(bytes, limit).map(|_| Self::NoRoom),
            kind::BUSY => body::<[u64; 0]>(bytes, limit).map(|_| Self::Busy),
            unknown => Err(MessageError::UnknownType(unknown)),
        }
    }
}

fn announced_length(header: &[u8]) -> Result<u64, MessageError> {
    match body(header, TRANSFER_FRAME_BYTES_MAX)? {
        bytes if bytes <= MANIFEST_BYTES_MAX as u64 => Ok(bytes),
        bytes => Err(MessageError::Malformed(format!(
            "response of {bytes} bytes exceeds the limit"
        ))),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn messages_survive_round_trip() {
        let digest = Digest::of(b"a");
        for request in [
            TransferRequest::Manifest { set: digest },
            TransferRequest::Have { set: digest },
            TransferRequest::Groups {
                set: digest,
                root: [7; 32],
                size: FILE_BYTES_MAX,
                groups: 262_080..262_144,
            },
        ] {
            assert_eq!(TransferRequest::decode(&request.encode()), Ok(request));
        }
        for response in [
            TransferResponse::Follows(2 << 20),
            TransferResponse::Deflated(2 << 20),
            TransferResponse::Have(Have { files: 3, bytes: 9 }),
            TransferResponse::Absent,
            TransferResponse::NoRoom,
            TransferResponse::Busy,
        ] {
            assert_eq!(TransferResponse::decode(&response.encode()), Ok(response));
        }
    }

    #[test]
    fn rejects_request_with_invalid_range() {
        let decode = |start: u64, end: u64| {
            let body = (
                Digest::default(),
                Digest::default(),
                2_000_000_u64,
                start,
                end,
            );
            TransferRequest::decode(&kreisnetz_cbor::encode(&(2, body)))
        };
        for (start, end) in [(0, 0), (5, 4), (0, 65), (122, 124), (1, u64::MAX)] {
            assert!(
                matches!(decode(start, end), Err(MessageError::Malformed(_))),
                "{start}..{end}"
            );
        }
        assert!(decode(59, 123).is_ok());
    }
}
