//! Requests and response headers on a file stream.
//!
//! Each message is a deterministic CBOR array `[type, body]`. Sets of groups or files are encoded
//! as flat lists `[from, count, from, count, …]` of ascending, non-adjacent ranges.

use std::collections::BTreeMap;

use kreisnetz_catalog::groups::{Groups, group_count};
use kreisnetz_entries::manifest::{FILE_BYTES_MAX, FILES_MAX, MANIFEST_BYTES_MAX};
use kreisnetz_identity::Digest;

use crate::limits::{GROUPS_PER_REQUEST, HAVE_BYTES_MAX, TRANSFER_REQUEST_BYTES_MAX};
use crate::message::{MessageError, body, peek};

/// A request on a file stream.
#[derive(Clone, Debug, Eq, PartialEq)]
pub enum TransferRequest {
    /// Requests the manifest with this SHA-256 digest.
    Manifest { digest: Digest },
    /// Asks the peer which of the manifest's files it has.
    Have {
        /// Digest of the manifest.
        digest: Digest,
    },
    /// Requests some groups (16 KiB pieces) of a file.
    Groups {
        /// BLAKE3 root of the file.
        root: [u8; 32],
        /// File size in bytes.
        size: u64,
        /// The groups to send. There must be 1 to [`GROUPS_PER_REQUEST`] of them, all within the
        /// file.
        groups: Groups,
    },
}

/// The header frame of a response.
#[derive(Clone, Debug, Eq, PartialEq)]
pub enum TransferResponse {
    /// This many bytes of data follow.
    Follows(u64),
    /// Lists which of the manifest's files the peer has.
    Have(Have),
    /// The peer lacks some or all of the requested data.
    Absent,
    /// Retry after this many milliseconds. Ends the stream.
    Busy(u64),
}

/// The files of a manifest that a peer has. The list may be incomplete.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct Have {
    /// Indices of the complete files.
    pub whole: Groups,
    /// The available groups (16 KiB pieces) of each incomplete file.
    pub partial: BTreeMap<u64, Groups>,
}

mod kind {
    pub(super) const MANIFEST: u64 = 0;
    pub(super) const HAVE: u64 = 1;
    pub(super) const GROUPS: u64 = 2;
    pub(super) const ABSENT: u64 = 3;
    pub(super) const BUSY: u64 = 4;
}

impl TransferRequest {
    #[must_use]
    pub fn encode(&self) -> Vec<u8> {
        match self {
            Self::Manifest { digest } => kreisnetz_canonical::encode(&(kind::MANIFEST, digest)),
            Self::Have { digest } => kreisnetz_canonical::encode(&(kind::HAVE, digest)),
            Self::Groups { root, size, groups } => kreisnetz_canonical::encode(&(
                kind::GROUPS,
                (Digest::from_bytes(*root), size, flat(groups)),
            )),
        }
    }

    /// Decodes a request of up to [`TRANSFER_REQUEST_BYTES_MAX`] bytes.
    ///
    /// # Errors
    ///
    /// Returns [`MessageError`] if the request is malformed or of an unknown type.
    pub fn decode(bytes: &[u8]) -> Result<Self, MessageError> {
        match peek(bytes, TRANSFER_REQUEST_BYTES_MAX)? {
            kind::MANIFEST => {
                body(bytes, TRANSFER_REQUEST_BYTES_MAX).map(|digest| Self::Manifest { digest })
            }
            kind::HAVE => {
                body(bytes, TRANSFER_REQUEST_BYTES_MAX).map(|digest| Self::Have { digest })
            }
            kind::GROUPS => {
                let (root, size, groups): (Digest, u64, Vec<u64>) =
                    body(bytes, TRANSFER_REQUEST_BYTES_MAX)?;
                let groups = set(&groups, group_count(size.min(FILE_BYTES_MAX)))?;
                if groups.is_empty() || groups.count() > GROUPS_PER_REQUEST {
                    return Err(MessageError::Malformed(format!(
                        "expected 1 to {GROUPS_PER_REQUEST} groups"
                    )));
                }
                Ok(Self::Groups {
                    root: *root.as_bytes(),
                    size,
                    groups,
                })
            }
            unknown => Err(MessageError::UnknownType(unknown)),
        }
    }
}

impl TransferResponse {
    #[must_use]
    pub fn encode(&self) -> Vec<u8> {
        match self {
            Self::Follows(bytes) => kreisnetz_canonical::encode(&(kind::GROUPS, bytes)),
            Self::Have(have) => {
                let partial: Vec<(u64, Vec<u64>)> = have
                    .partial
                    .iter()
                    .map(|(file, groups)| (*file, flat(groups)))
                    .collect();
                kreisnetz_canonical::encode(&(kind::HAVE, (flat(&have.whole), partial)))
            }
            Self::Absent => kreisnetz_canonical::encode(&(kind::ABSENT, NOTHING)),
            Self::Busy(millis) => kreisnetz_canonical::encode(&(kind::BUSY, millis)),
        }
    }

    /// Decodes a frame of up to [`HAVE_BYTES_MAX`] bytes.
    ///
    /// # Errors
    ///
    /// Returns [`MessageError`] if the frame is malformed or of an unknown type.
    pub fn decode(bytes: &[u8]) -> Result<Self, MessageError> {
        match peek(bytes, HAVE_BYTES_MAX)? {
            kind::GROUPS => match body(bytes, HAVE_BYTES_MAX)? {
                bytes if bytes <= MANIFEST_BYTES_MAX as u64 => Ok(Self::Follows(bytes)),
                bytes => Err(MessageError::Malformed(format!(
                    "response of {bytes} bytes exceeds the limit"
                ))),
            },
            kind::HAVE => {
                let (whole, partial): (Vec<u64>, Vec<(u64, Vec<u64>)>) =
                    body(bytes, HAVE_BYTES_MAX)?;
                let file = |(file, groups): (u64, Vec<u64>)| match set(
                    &groups,
                    group_count(FILE_BYTES_MAX),
                ) {
                    Ok(groups) if file < FILES_MAX as u64 => Ok((file, groups)),
                    Ok(_) => Err(MessageError::Malformed("file index out of range".into())),
                    Err(error) => Err(error),
                };
                if !partial.is_sorted_by(|(a, _), (b, _)| a < b) {
                    return Err(MessageError::Malformed("files out of order".into()));
                }
                let partial = partial.into_iter().map(file).collect::<Result<_, _>>()?;
                Ok(Self::Have(Have {
                    whole: set(&whole, FILES_MAX as u64)?,
                    partial,
                }))
            }
            kind::ABSENT => body::<[u64; 0]>(bytes, HAVE_BYTES_MAX).map(|_| Self::Absent),
            kind::BUSY => body(bytes, HAVE_BYTES_MAX).map(Self::Busy),
            unknown => Err(MessageError::UnknownType(unknown)),
        }
    }
}

impl Have {
    /// Returns which chunk groups of a file the peer has. `file` is the file's index in the
    /// manifest, and `size` is its size in bytes.
    #[must_use]
    pub fn groups(&self, file: u64, size: u64) -> Groups {
        if self.whole.contains(file) {
            return Groups::all(size);
        }
        self.partial
            .get(&file)
            .map(|groups| groups.intersection(&Groups::all(size)))
            .unwrap_or_default()
    }

    /// Marks the given chunk groups of `file` as unavailable from this peer.
    pub(super) fn remove(&mut self, file: u64, size: u64, groups: &Groups) {
        let left = self.groups(file, size).difference(groups);
        self.whole = self
            .whole
            .difference(&std::iter::once(file..file + 1).collect());
        self.partial.insert(file, left);
    }

    /// Shortens the list until it fits in one frame.
    #[must_use]
    pub fn fitting(mut self) -> Self {
        let mut parts: Vec<(usize, u64)> = self
            .partial
            .iter()
            .map(|(file, groups)| (groups.ranges().len(), *file))
            .collect();
        parts.sort_unstable();
        let mut bytes = 32 + 18 * self.whole.ranges().len();
        for (ranges, file) in parts {
            bytes += 16 + 18 * ranges;
            if bytes > HAVE_BYTES_MAX {
                self.partial.remove(&file);
            }
        }
        self
    }
}

const NOTHING: [u64; 0] = [];

fn flat(groups: &Groups) -> Vec<u64> {
    groups
        .ranges()
        .flat_map(|range| [range.start, range.end - range.start])
        .collect()
}

/// Parses ranges encoded as `[start, count, …]`. They must not extend beyond `end`.
fn set(flat: &[u64], end: u64) -> Result<Groups, MessageError> {
    let wrong = || MessageError::Malformed("expected ascending, non-adjacent ranges".into());
    let (pairs, rest) = flat.as_chunks::<2>();
    if !rest.is_empty() {
        return Err(wrong());
    }
    let mut before = None;
    let mut groups = Groups::none();
    for [from, count] in pairs {
        let range = *from
            ..from
                .checked_add(*count)
                .filter(|after| *after <= end)
                .ok_or_else(wrong)?;
        if range.is_empty() || before.is_some_and(|before| range.start <= before) {
            return Err(wrong());
        }
        before = Some(range.end);
        groups.insert(range);
    }
    Ok(groups)
}

#[cfg(test)]
#[allow(clippy::unwrap_used, clippy::single_range_in_vec_init)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn groups(ranges: &[std::ops::Range<u64>]) -> Groups {
        ranges.iter().cloned().collect()
    }

    #[test]
    fn messages_survive_round_trip() {
        let requests = [
            TransferRequest::Manifest {
                digest: Digest::of(b"a"),
            },
            TransferRequest::Have {
                digest: Digest::of(b"b"),
            },
            TransferRequest::Groups {
                root: [7; 32],
                size: 1 << 32,
                groups: groups(&[0..1, 9..12, 262_143..262_144]),
            },
        ];
        for request in requests {
            assert_eq!(TransferRequest::decode(&request.encode()).unwrap(), request);
        }
        let have = Have {
            whole: groups(&[0..300]),
            partial: [(301, groups(&[4..5])), (302, groups(&[]))].into(),
        };
        for response in [
            TransferResponse::Follows(2 << 20),
            TransferResponse::Have(have),
            TransferResponse::Absent,
            TransferResponse::Busy(500),
        ] {
            assert_eq!(
                TransferResponse::decode(&response.encode()).unwrap(),
                response
            );
        }
    }

    #[test]
    fn largest_request_is_within_the_size_limit() {
        let scattered: Vec<_> = (0..GROUPS_PER_REQUEST)
            .map(|number| 262_000 + 2 * number..262_001 + 2 * number)
            .collect();
        let request = TransferRequest::Groups {
            root: [7; 32],
            size: FILE_BYTES_MAX,
            groups: groups(&scattered),
        };
        assert!(
            request.encode().len() <= TRANSFER_REQUEST_BYTES_MAX,
            "{}",
            request.encode().len()
        );
        assert_eq!(TransferRequest::decode(&request.encode()), Ok(request));
    }

    #[test]
    fn rejects_request_with_invalid_ranges() {
        let request = |flat: &[u64]| {
            kreisnetz_canonical::encode(&(2, (Digest::default(), 1_000_000_u64, flat)))
        };
        for flat in [
            &[][..],
            &[0],
            &[0, 0],
            &[5, 1, 5, 1],
            &[5, 1, 6, 1],
            &[5, 1, 2, 1],
            &[0, 65],
            &[61, 2],
            &[1, u64::MAX],
            &[u64::MAX, 1],
        ] {
            assert!(
                matches!(
                    TransferRequest::decode(&request(flat)),
                    Err(MessageError::Malformed(_))
                ),
                "{flat:?}"
            );
        }
        assert!(TransferRequest::decode(&request(&[0, 1, 60, 2])).is_ok());
    }

    #[test]
    fn availability_response_is_truncated_to_size_limit() {
        let scattered: Groups = (0..2_000_u64)
            .map(|number| 2 * number..2 * number + 1)
            .collect();
        let partial = (0..100)
            .map(|file| {
                (
                    file,
                    if file == 7 {
                        groups(&[0..9])
                    } else {
                        scattered.clone()
                    },
                )
            })
            .collect();
        let have = Have {
            whole: groups(&[200..9_000]),
            partial,
        }
        .fitting();
        assert_eq!(have.partial.get(&7), Some(&groups(&[0..9])));
        assert_eq!(have.whole, groups(&[200..9_000]));
        assert!(TransferResponse::Have(have).encode().len() <= HAVE_BYTES_MAX);
    }

    proptest! {
        #[test]
        fn any_decodable_message_survives_a_round_trip(bytes in proptest::collection::vec(any::<u8>(), 0..200)) {
            if let Ok(request) = TransferRequest::decode(&bytes) {
                prop_assert_eq!(TransferRequest::decode(&request.encode()), Ok(request));
            }
            if let Ok(response) = TransferResponse::decode(&bytes) {
                prop_assert_eq!(TransferResponse::decode(&response.encode()), Ok(response));
            }
        }
    }
}
