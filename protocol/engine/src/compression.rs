//! Compression of responses, the same for catalogs and files (docs/protocol.md, "Compression").
//!
//! Each body is a complete DEFLATE stream (RFC 1951), whose preset dictionary is the end of the
//! bodies that were compressed before it. Small files thus shrink as if they were one stream, and
//! yet a peer that reads slowly occupies no compressor.

use flate2::{Compress, Compression, Decompress, FlushCompress, FlushDecompress, Status};
use serde::de::IgnoredAny;

use crate::limits::INFLATION_MAX;
use crate::message::MessageError;

/// The third element of a request whose response may be compressed. It is its own CBOR encoding.
const ACCEPTS_DEFLATE: u8 = 1;
/// The CBOR header of an array of two elements.
const PAIR: u8 = 0x82;
/// The CBOR header of an array of three elements.
const TRIPLE: u8 = 0x83;
/// How far DEFLATE can refer back.
const DICTIONARY_BYTES: usize = 32 * 1024;
/// A body must shrink by this much, to pay for the frame that wraps it.
const SAVING_BYTES_MIN: usize = 8;
/// Smaller bodies are not worth setting up a compressor.
const BODY_BYTES_MIN: usize = 64;
/// Approximate number of bytes from which the entropy of a body is estimated.
const SAMPLE_BYTES: usize = 8 * 1024;
/// Bits per byte above which a body counts as compressed already. Random samples have over 7.95.
const ENTROPY_MAX: f64 = 7.9;

/// Extends an encoded `[type, body]` request, so that it asks for a compressed response.
pub fn ask(mut request: Vec<u8>) -> Vec<u8> {
    if let Some(header @ &mut PAIR) = request.first_mut() {
        *header = TRIPLE;
        request.push(ACCEPTS_DEFLATE);
    }
    request
}

/// Whether an encoded request asks for a compressed response.
pub fn is_asked(request: &[u8]) -> bool {
    let elements = kreisnetz_cbor::decode_extensible(request, request.len());
    matches!(elements, Ok((IgnoredAny, IgnoredAny, ACCEPTS_DEFLATE)))
}

/// Estimates from a sample whether `body` is worth compressing, as Btrfs does. DEFLATE itself needs
/// longer to fail on an archive or a video than a fast line needs to carry it.
pub fn may_shrink(body: &[u8]) -> bool {
    if body.len() < BODY_BYTES_MIN {
        return false;
    }

    // An even step would see only some of the columns of binary records.
    let step = (body.len() / SAMPLE_BYTES) | 1;
    let sample = body.iter().step_by(step);
    let total = sample.len() as f64;
    let mut counts = [0_u32; 256];
    for byte in sample {
        counts[usize::from(*byte)] += 1;
    }

    let occurring = counts.into_iter().filter(|count| *count > 0);
    let shares = occurring.map(|count| f64::from(count) / total);
    let entropy: f64 = shares.map(|share| -share * share.log2()).sum();
    entropy <= ENTROPY_MAX
}

/// The end of what has travelled compressed on one stream. Sender and receiver each keep one.
#[derive(Default)]
pub struct Dictionary(Vec<u8>);

impl std::fmt::Debug for Dictionary {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(formatter, "Dictionary({} bytes)", self.0.len())
    }
}

impl Dictionary {
    /// Compresses the next body, or returns `None` if it does not shrink. The result must be sent,
    /// because later ones refer to it.
    pub fn deflate(&mut self, body: &[u8]) -> Option<Vec<u8>> {
        let mut deflated = vec![0; body.len().checked_sub(SAVING_BYTES_MIN)?];
        let mut encoder = Compress::new(Compression::default(), false);
        encoder.set_dictionary(&self.0).ok()?;
        let status = encoder.compress(body, &mut deflated, FlushCompress::Finish);
        if status.ok()? != Status::StreamEnd {
            return None;
        }

        // Zeros pad a body that has shrunk more than the receiver allows.
        let bytes_min = body.len().div_ceil(INFLATION_MAX);
        deflated.truncate(bytes_min.max(encoder.total_out() as usize));
        self.append(body);
        Some(deflated)
    }

    /// Restores the next compressed body.
    ///
    /// # Errors
    ///
    /// If `deflated` is invalid, or yields more than `limit` bytes or more than [`INFLATION_MAX`]
    /// times its own size.
    pub fn inflate(&mut self, deflated: &[u8], limit: usize) -> Result<Vec<u8>, MessageError> {
        let limit = limit.min(deflated.len().saturating_mul(INFLATION_MAX));
        let mut body = vec![0; limit];
        let mut decoder = Decompress::new(false);
        let status = decoder
            .set_dictionary(&self.0)
            .and_then(|_| decoder.decompress(deflated, &mut body, FlushDecompress::Finish));
        if !matches!(status, Ok(Status::StreamEnd)) {
            return Err(MessageError::Malformed(format!(
                "expected a DEFLATE stream of up to {limit} bytes"
            )));
        }

        body.truncate(decoder.total_out() as usize);
        self.append(&body);
        Ok(body)
    }

    fn append(&mut self, body: &[u8]) {
        let new = tail(body, DICTIONARY_BYTES);
        let old = tail(&self.0, DICTIONARY_BYTES - new.len());
        self.0 = [old, new].concat();
    }
}

fn tail(bytes: &[u8], length_max: usize) -> &[u8] {
    &bytes[bytes.len().saturating_sub(length_max)..]
}

#[cfg(test)]
mod tests {
    use kreisnetz_identity::Digest;
    use proptest::prelude::*;

    use super::*;
    use crate::{Request, TransferRequest};

    fn noise(bytes: usize) -> Vec<u8> {
        let blocks = (0_u64..).flat_map(|block| *Digest::of(&block.to_be_bytes()).as_bytes());
        blocks.take(bytes).collect()
    }

    /// Returns bytes that shrink to about half.
    fn text(bytes: usize) -> Vec<u8> {
        hex::encode(noise(bytes / 2)).into_bytes()
    }

    #[test]
    fn asking_keeps_the_request_readable() {
        let request = Request::Frontier;
        assert!(is_asked(&ask(request.encode())));
        assert_eq!(Request::decode(&ask(request.encode())), Ok(request));

        let set = Digest::of(b"set");
        let request = TransferRequest::Manifest { set };
        assert_eq!(TransferRequest::decode(&ask(request.encode())), Ok(request));
    }

    #[test]
    fn other_elements_do_not_ask() {
        assert!(!is_asked(&Request::Frontier.encode()));
        assert!(!is_asked(&kreisnetz_cbor::encode(&(1, 1, 2))));
        assert!(!is_asked(&kreisnetz_cbor::encode(&(1, 1, "later"))));
    }

    #[test]
    fn bodies_refer_to_earlier_ones() {
        let mut sender = Dictionary::default();
        let first = sender.deflate(&text(4_000)).unwrap();
        assert_eq!(sender.deflate(&noise(100_000)), None);
        let second = sender.deflate(&text(4_000)).unwrap();
        assert!(second.len() < first.len() / 4);
        assert!(Dictionary::default().inflate(&second, 4_000).is_err());
    }

    #[test]
    fn random_bytes_are_not_tried() {
        for bytes in [4_096, 16_384, 263_104] {
            assert!(!may_shrink(&noise(bytes)));
            assert!(may_shrink(&[noise(bytes), text(bytes / 4)].concat()));
        }
    }

    #[test]
    fn rejects_oversized_or_truncated_body() {
        let deflated = Dictionary::default().deflate(&text(4_000)).unwrap();
        let mut receiver = Dictionary::default();
        assert!(receiver.inflate(&deflated, 3_999).is_err());
        assert!(receiver.inflate(&deflated[..1_000], 4_000).is_err());
        assert!(receiver.inflate(&[], 4_000).is_err());
        assert_eq!(receiver.inflate(&deflated, 4_000), Ok(text(4_000)));
    }

    #[test]
    fn few_bytes_cannot_cause_much_work() {
        let body = vec![0; 1_000 * INFLATION_MAX];
        let padded = Dictionary::default().deflate(&body).unwrap();
        assert_eq!(padded.len(), 1_000);

        let mut receiver = Dictionary::default();
        assert!(receiver.inflate(&padded[..999], body.len()).is_err());
        assert_eq!(receiver.inflate(&padded, body.len()), Ok(body));
    }

    proptest! {
        #[test]
        fn any_series_of_bodies_survives_round_trip(
            shapes in prop::collection::vec((0..3_000_usize, 1..30_usize), 1..8),
        ) {
            let mut sender = Dictionary::default();
            let mut receiver = Dictionary::default();
            for (bytes, repeats) in shapes {
                let body = noise(bytes).repeat(repeats);
                if let Some(deflated) = sender.deflate(&body) {
                    prop_assert!(deflated.len() + SAVING_BYTES_MIN <= body.len());
                    prop_assert_eq!(receiver.inflate(&deflated, body.len()), Ok(body));
                }
                prop_assert!(receiver.0.len() <= DICTIONARY_BYTES);
            }
        }
    }
}
