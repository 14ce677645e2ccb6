//! The two COSE (RFC 9052) structures that kreisnetz uses for signing.
//!
//! Heads use `COSE_Sign1` (§4.2), with one signature by the delegated key. Inceptions and
//! delegations use `COSE_Sign` (§4.1), with several signers. The format version fixes the
//! algorithm, which is compared bytewise and never negotiated. Unprotected headers must be empty,
//! payloads attached and tags present.
//!
//! A `COSE_Sign` may carry extra signatures with other algorithms, which are skipped. A
//! `COSE_Sign1` allows no unsigned additions, so only the signer can change its digest.

use std::collections::BTreeMap;

use ciborium::tag::Required;
use coset::{ProtectedHeader, SignatureContext};
use kreisnetz_cbor::decode_extensible;
use serde::de::{DeserializeOwned, IgnoredAny};
use serde::{Deserialize, Serialize};
use serde_bytes::ByteBuf;

use crate::key::COSE_ED25519;
use crate::{BadSignature, PublicKey, SecretKey, Signature, Signed, Verified};

/// Protected header of a `COSE_Sign1`: `{1: -19}`, Ed25519 (RFC 9864).
const SIGN1_PROTECTED: [u8; 3] = [0xa1, 0x01, 0x32];
/// CBOR tag of `COSE_Sign1`.
const SIGN1_TAG: u64 = 18;
/// CBOR tag of `COSE_Sign`.
const SIGN_TAG: u64 = 98;

/// An unprotected header: a map that must be empty.
#[derive(Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
struct EmptyHeader {}

type Sign1 = Required<(ByteBuf, EmptyHeader, ByteBuf, ByteBuf), SIGN1_TAG>;
type Sign = Required<
    (
        ByteBuf,
        EmptyHeader,
        ByteBuf,
        Vec<(ByteBuf, EmptyHeader, ByteBuf)>,
    ),
    SIGN_TAG,
>;

/// Error parsing a COSE structure.
#[derive(Clone, Debug, Eq, PartialEq, thiserror::Error)]
pub enum CoseError {
    /// The envelope is not deterministic CBOR of the right shape.
    #[error("invalid envelope: {0}")]
    Envelope(kreisnetz_cbor::DecodeError),
    /// The protected header is not the one that this version requires.
    #[error("unexpected algorithm or header")]
    Header,
    /// A signature is not 64 bytes long, or a key is invalid.
    #[error("malformed signature or key")]
    Signature,
    /// The payload is not deterministic CBOR of the expected type.
    #[error("invalid payload: {0}")]
    Payload(kreisnetz_cbor::DecodeError),
}

/// Maximum size of a signed statement in any format version, including future ones.
pub const STATEMENT_BYTES_MAX: usize = 64 * 1024;

/// The reason why a signed statement needs a newer version of this software. The sender is not at
/// fault.
#[derive(Clone, Copy, Debug, Eq, PartialEq, thiserror::Error)]
pub enum Unsupported {
    /// The statement uses a newer format version, whose number is given.
    #[error("version {0}")]
    Version(u64),
    /// No signature uses a supported algorithm.
    #[error("an unknown signature algorithm")]
    Algorithm,
    /// The publisher's class is unknown.
    #[error("an unknown class")]
    Class,
    /// The statement exceeds the size limit for its type.
    #[error("{0} bytes")]
    Size(usize),
}

/// Checks that a signed statement uses a supported format version and signature algorithm.
///
/// Malformed or oversized input passes this check and is left to the parser.
pub fn check_version(bytes: &[u8], version: u64, limit: usize) -> Result<(), Unsupported> {
    #[derive(Deserialize)]
    struct Versioned {
        v: u64,
    }
    fn read<T: DeserializeOwned>(bytes: &[u8], limit: usize) -> Option<T> {
        decode_extensible(bytes, limit).ok()
    }

    let Some((tag, envelope)) = kreisnetz_cbor::split_tag(bytes) else {
        return Ok(());
    };
    let Some((protected, IgnoredAny, payload)) = read::<(ByteBuf, _, ByteBuf)>(envelope, limit)
    else {
        return Ok(());
    };
    match read(&payload, limit) {
        Some(Versioned { v }) if v > version => return Err(Unsupported::Version(v)),
        Some(_) => {}
        None => return Ok(()),
    }

    let is_unknown = match tag {
        SIGN1_TAG => protected.as_slice() != SIGN1_PROTECTED,
        SIGN_TAG => read::<(IgnoredAny, IgnoredAny, IgnoredAny, Vec<(ByteBuf,)>)>(envelope, limit)
            .is_some_and(|(.., signers)| {
                !signers.is_empty() && !signers.iter().any(|(header,)| is_ed25519(header))
            }),
        _ => false,
    };
    if is_unknown {
        Err(Unsupported::Algorithm)
    } else {
        Ok(())
    }
}

/// Like [`check_version`], but also checks the size limit of `T`.
///
/// # Errors
///
/// Fails if the version, algorithm or size is unsupported.
pub fn check_supported<T: Payload>(bytes: &[u8], version: u64) -> Result<(), Unsupported> {
    check_version(bytes, version, STATEMENT_BYTES_MAX)?;
    let is_tagged = kreisnetz_cbor::split_tag(bytes).is_some();
    if is_tagged && (T::BYTES_MAX + 1..=STATEMENT_BYTES_MAX).contains(&bytes.len()) {
        return Err(Unsupported::Size(bytes.len()));
    }
    Ok(())
}

/// Whether a signer's protected header specifies Ed25519, i.e. has the form `{1: -19, 4: …}`.
pub fn is_ed25519(protected: &[u8]) -> bool {
    protected.starts_with(&[0xa2, 0x01, 0x32, 0x04])
}

/// A type that can be signed.
pub trait Payload: Serialize + DeserializeOwned {
    /// Domain separator for signatures of this type (COSE's `external_aad`).
    const DOMAIN: &'static str;
    /// Maximum size of the signed document, including the envelope.
    const BYTES_MAX: usize;
}

pub fn sign1<T: Payload>(payload: &T, key: &SecretKey) -> Vec<u8> {
    let payload = kreisnetz_cbor::encode(payload);
    let signature = key.sign(&sign1_structure(T::DOMAIN, &payload));
    let protected = ByteBuf::from(SIGN1_PROTECTED);
    let signature = ByteBuf::from(*signature.as_bytes());
    kreisnetz_cbor::encode(&Required::<_, SIGN1_TAG>((
        protected,
        EmptyHeader {},
        ByteBuf::from(payload),
        signature,
    )))
}

/// Parses a `COSE_Sign1` without verifying its signature.
///
/// # Errors
///
/// Fails if the envelope, header, signature or payload is malformed.
pub fn parse_sign1<T: Payload>(bytes: &[u8]) -> Result<Signed<T>, CoseError> {
    let (payload, _) = split_sign1(bytes, T::BYTES_MAX)?;
    let claims = decode_extensible(&payload, T::BYTES_MAX).map_err(CoseError::Payload)?;
    Ok(Signed::new(bytes, claims))
}

/// Returns the raw payload of a `COSE_Sign1` without decoding or verifying it.
///
/// # Errors
///
/// Any [`CoseError`] except [`CoseError::Payload`].
pub fn sign1_payload(bytes: &[u8], limit: usize) -> Result<Vec<u8>, CoseError> {
    split_sign1(bytes, limit).map(|(payload, _)| payload)
}

impl<T: Payload> Signed<T> {
    pub fn verify(self, key: &PublicKey) -> Result<Verified<T>, BadSignature> {
        let (payload, signature) =
            split_sign1(self.bytes(), T::BYTES_MAX).map_err(|_| BadSignature)?;
        key.verify(&sign1_structure(T::DOMAIN, &payload), &signature)?;
        Ok(self.assume_verified())
    }
}

fn split_sign1(bytes: &[u8], limit: usize) -> Result<(Vec<u8>, Signature), CoseError> {
    let Required((protected, EmptyHeader {}, payload, signature)) =
        kreisnetz_cbor::decode::<Sign1>(bytes, limit).map_err(CoseError::Envelope)?;
    if protected.as_slice() != SIGN1_PROTECTED {
        return Err(CoseError::Header);
    }
    Ok((payload.into_vec(), parse_signature(&signature)?))
}

/// One unverified signature of a `COSE_Sign`.
struct Cosigner {
    key: PublicKey,
    signature: Signature,
}

/// Signs a payload with several keys. The signatures are sorted by public key.
pub fn sign<T: Payload>(payload: &T, keys: &[&SecretKey]) -> Vec<u8> {
    let payload = kreisnetz_cbor::encode(payload);
    let keys: BTreeMap<PublicKey, &SecretKey> =
        keys.iter().map(|key| (key.public(), *key)).collect();

    let signatures: Vec<_> = keys
        .iter()
        .map(|(public, key)| {
            let protected = cosigner_protected(public);
            let signature = key.sign(&sign_structure(T::DOMAIN, &protected, &payload));
            let signature = ByteBuf::from(*signature.as_bytes());
            (ByteBuf::from(protected), EmptyHeader {}, signature)
        })
        .collect();

    let body = (
        ByteBuf::new(),
        EmptyHeader {},
        ByteBuf::from(payload),
        signatures,
    );
    kreisnetz_cbor::encode(&Required::<_, SIGN_TAG>(body))
}

/// Parses the payload of a `COSE_Sign` without verifying its signatures.
pub(crate) fn parse_sign<T: Payload>(bytes: &[u8]) -> Result<Signed<T>, CoseError> {
    let payload = sign_payload(bytes, T::BYTES_MAX)?;
    let claims = decode_extensible(&payload, T::BYTES_MAX).map_err(CoseError::Payload)?;
    Ok(Signed::new(bytes, claims))
}

/// Returns the raw payload of a `COSE_Sign` without verifying its signatures.
///
/// # Errors
///
/// Any [`CoseError`] except [`CoseError::Payload`].
pub fn sign_payload(bytes: &[u8], limit: usize) -> Result<Vec<u8>, CoseError> {
    let Required((protected, EmptyHeader {}, payload, _)) =
        kreisnetz_cbor::decode::<Sign>(bytes, limit).map_err(CoseError::Envelope)?;
    if protected.is_empty() {
        Ok(payload.into_vec())
    } else {
        Err(CoseError::Header)
    }
}

/// Verifies the Ed25519 signatures of a `COSE_Sign`. Also fails if `is_authorised` rejects the
/// signers' keys.
pub(crate) fn verify_sign<T: Payload>(
    signed: &Signed<T>,
    is_authorised: impl FnOnce(&[PublicKey]) -> bool,
) -> Result<(), BadSignature> {
    let Required((_, EmptyHeader {}, payload, signatures)) =
        kreisnetz_cbor::decode::<Sign>(signed.bytes(), T::BYTES_MAX).map_err(|_| BadSignature)?;

    let cosigners: Vec<Cosigner> = signatures
        .iter()
        .filter(|(protected, ..)| is_ed25519(protected))
        .map(|(protected, EmptyHeader {}, signature)| parse_cosigner(protected, signature))
        .collect::<Result<_, _>>()
        .map_err(|_| BadSignature)?;

    let keys: Vec<PublicKey> = cosigners.iter().map(|cosigner| cosigner.key).collect();
    if !keys.is_sorted_by(|a, b| a < b) || !is_authorised(&keys) {
        return Err(BadSignature);
    }

    for Cosigner { key, signature } in &cosigners {
        let message = sign_structure(T::DOMAIN, &cosigner_protected(key), &payload);
        key.verify(&message, signature)?;
    }
    Ok(())
}

fn parse_cosigner(protected: &[u8], signature: &[u8]) -> Result<Cosigner, CoseError> {
    let key = protected
        .get(protected.len().saturating_sub(32)..)
        .ok_or(CoseError::Signature)?;
    let key: [u8; 32] = key.try_into().map_err(|_| CoseError::Signature)?;
    let key = PublicKey::from_bytes(&key).map_err(|_| CoseError::Signature)?;
    if cosigner_protected(&key) != protected {
        return Err(CoseError::Header);
    }
    Ok(Cosigner {
        key,
        signature: parse_signature(signature)?,
    })
}

/// Returns the protected COSE header for a signature by `key`: `{1: -19, 4: public key}`.
fn cosigner_protected(key: &PublicKey) -> Vec<u8> {
    #[derive(Serialize)]
    #[serde(untagged)]
    enum Value<'a> {
        Algorithm(i64),
        Key(&'a PublicKey),
    }
    let header = BTreeMap::from([(1_u8, Value::Algorithm(COSE_ED25519)), (4, Value::Key(key))]);
    kreisnetz_cbor::encode(&header)
}

fn parse_signature(bytes: &[u8]) -> Result<Signature, CoseError> {
    bytes
        .try_into()
        .map(Signature::from_bytes)
        .map_err(|_| CoseError::Signature)
}

fn sign1_structure(domain: &str, payload: &[u8]) -> Vec<u8> {
    let body = protected(&SIGN1_PROTECTED);
    coset::sig_structure_data(
        SignatureContext::CoseSign1,
        body,
        None,
        domain.as_bytes(),
        payload,
    )
}

fn sign_structure(domain: &str, signer: &[u8], payload: &[u8]) -> Vec<u8> {
    let context = SignatureContext::CoseSignature;
    coset::sig_structure_data(
        context,
        protected(&[]),
        Some(protected(signer)),
        domain.as_bytes(),
        payload,
    )
}

fn protected(bytes: &[u8]) -> ProtectedHeader {
    ProtectedHeader {
        original_data: Some(bytes.to_vec()),
        header: coset::Header::default(),
    }
}

/// Adds signatures to a `COSE_Sign`, replacing existing signatures by the same keys.
///
/// # Errors
///
/// [`CoseError::Envelope`] if `bytes` is not a `COSE_Sign`.
pub fn cosign(bytes: &[u8], domain: &str, keys: &[&SecretKey]) -> Result<Vec<u8>, CoseError> {
    let Required((protected, unprotected, payload, mut signatures)) =
        kreisnetz_cbor::decode::<Sign>(bytes, bytes.len()).map_err(CoseError::Envelope)?;
    for key in keys {
        let header = cosigner_protected(&key.public());
        let signature = key.sign(&sign_structure(domain, &header, &payload));
        signatures.retain(|(other, ..)| **other != header);
        let signature = ByteBuf::from(*signature.as_bytes());
        signatures.push((ByteBuf::from(header), EmptyHeader {}, signature));
    }
    signatures.sort_by(|(a, ..), (b, ..)| a.cmp(b));
    let body = (protected, unprotected, payload, signatures);
    Ok(kreisnetz_cbor::encode(&Required::<_, SIGN_TAG>(body)))
}

/// Returns the `keys` that have validly signed a `COSE_Sign`. Only the first signature of each key
/// is checked.
pub fn valid_signers(
    bytes: &[u8],
    domain: &str,
    keys: &std::collections::BTreeSet<PublicKey>,
) -> Vec<PublicKey> {
    let Ok(Required((_, _, payload, signatures))) =
        kreisnetz_cbor::decode::<Sign>(bytes, bytes.len())
    else {
        return Vec::new();
    };

    let has_signed = |key: &PublicKey| {
        let header = cosigner_protected(key);
        let found = signatures.iter().find(|(other, ..)| **other == header);
        let signature = found.and_then(|(.., signature)| parse_signature(signature).ok());
        signature.is_some_and(|signature| {
            let message = sign_structure(domain, &header, &payload);
            key.verify(&message, &signature).is_ok()
        })
    };
    keys.iter().copied().filter(has_signed).collect()
}
