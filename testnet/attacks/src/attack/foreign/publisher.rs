//! Signs inceptions, delegations and heads: deterministic CBOR in COSE (RFC 9052) envelopes, with
//! Ed25519.

pub(crate) mod later;

use std::sync::LazyLock;
use std::time::{Duration, SystemTime};

use ciborium::Value;
use ed25519_dalek::{Signer, SigningKey, VerifyingKey};

use super::{Id, cbor};

/// COSE algorithm identifier for Ed25519 (RFC 9864).
const ED25519: i64 = -19;
/// Protected header of a head: `{1: -19}`.
const HEAD_HEADER: [u8; 3] = [0xa1, 0x01, 0x32];

/// A publisher whose signing key has never been rotated.
#[derive(Clone, Debug)]
pub(crate) struct Publisher {
    pub(crate) id: Id,
    pub(crate) inception: Vec<u8>,
    delegation: Vec<u8>,
    network: Id,
    signer: SigningKey,
}

/// The fields of a head that describe its catalog.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Summary {
    pub(crate) root: Id,
    pub(crate) count: u64,
    pub(crate) bytes: u64,
}

impl Summary {
    pub(crate) fn empty() -> Self {
        Self {
            root: cbor::sha256(&[]),
            count: 0,
            bytes: 0,
        }
    }
}

impl Publisher {
    /// Creates a publisher of class `partner` with keys derived from `name`.
    pub(crate) fn new(network: Id, name: &str) -> Self {
        Self::with_ags(network, name, None)
    }

    /// Creates a county with the given AGS, or a partner if it is `None`.
    pub(crate) fn with_ags(network: Id, name: &str, ags: Option<&str>) -> Self {
        let root = key(&format!("{name}: root"));
        let keys = vec![cbor::bytes(root.verifying_key())];
        let class = if ags.is_some() { "county" } else { "partner" };
        let mut fields = vec![
            ("v", 1.into()),
            ("class", class.into()),
            ("name", name.into()),
            ("network", cbor::bytes(network)),
            ("keys", Value::Array(keys)),
            ("threshold", 1.into()),
        ];
        if let Some(ags) = ags {
            fields.push(("ags", ags.into()));
        }

        let inception = cbor::map(fields);
        let inception = sign("kreisnetz/inception/1", &inception, &[&root]);
        let publisher = Self::impersonating(network, cbor::sha256(&inception), name);
        Self {
            inception,
            ..publisher
        }
    }

    /// Creates a publisher that claims to be `id`, but whose keys are derived from `name`.
    pub(crate) fn impersonating(network: Id, id: Id, name: &str) -> Self {
        let [root, signer] = ["root", "signer"].map(|role| key(&format!("{name}: {role}")));
        let payload = delegation(&id, &signer.verifying_key());
        let delegation = sign("kreisnetz/delegation/1", &payload, &[&root, &signer]);
        Self::with_key(network, id, delegation, signer)
    }

    /// Creates a publisher from an existing signing key and its delegation. The publisher has no
    /// inception.
    pub(crate) fn with_key(network: Id, id: Id, delegation: Vec<u8>, signer: SigningKey) -> Self {
        Self {
            id,
            inception: Vec::new(),
            delegation,
            network,
            signer,
        }
    }

    /// Signs a head with sequence number `seq`.
    pub(crate) fn head(&self, seq: u64, prev: Option<Id>, catalog: Summary) -> Vec<u8> {
        let author = (&self.network, &self.id, self.delegation.as_slice());
        self.sign_head(&head(author, seq, prev, catalog))
    }

    fn sign_head(&self, payload: &Value) -> Vec<u8> {
        let payload = cbor::encode(payload);
        let structure = Value::Array(vec![
            "Signature1".into(),
            cbor::bytes(HEAD_HEADER),
            cbor::bytes("kreisnetz/head/1"),
            cbor::bytes(&payload),
        ]);
        signed_head(
            &payload,
            &self.signer.sign(&cbor::encode(&structure)).to_bytes(),
        )
    }

    /// Signs two different heads with the same `seq` and encodes them as a conflict. `seq` must be
    /// greater than 1.
    pub(crate) fn conflict(&self, seq: u64) -> Vec<u8> {
        let mut heads = [1, 2].map(|prev| self.head(seq, Some([prev; 32]), Summary::empty()));
        heads.sort_by_key(|head| cbor::sha256(head));
        cbor::encode(&Value::Array(heads.map(Value::Bytes).into()))
    }
}

/// Returns a well-formed head of a nonexistent publisher, with dummy signatures.
pub(crate) fn invented_head(network: &Id, number: u64) -> Vec<u8> {
    static KEY: LazyLock<VerifyingKey> = LazyLock::new(|| key("invented").verifying_key());
    let publisher = cbor::sha256(&number.to_be_bytes());
    let payload = cbor::encode(&delegation(&publisher, &KEY));
    let delegation = cose_sign(&payload, vec![(cosigner_header(&KEY), [7; 64]); 2]);
    forged_head(network, &publisher, &delegation, number)
}

/// Returns a head with an invalid signature, distinct for each `number`.
pub(crate) fn forged_head(network: &Id, publisher: &Id, delegation: &[u8], number: u64) -> Vec<u8> {
    let mark = cbor::sha256(&number.to_be_bytes());
    let author = (network, publisher, delegation);
    let payload = cbor::encode(&head(author, 1_000, Some(mark), Summary::empty()));
    signed_head(&payload, &[mark, mark].concat())
}

fn delegation(publisher: &Id, signer: &VerifyingKey) -> Value {
    cbor::map([
        ("v", 1.into()),
        ("epoch", 1.into()),
        ("signer", cbor::bytes(signer)),
        ("publisher", cbor::bytes(publisher)),
    ])
}

fn head(
    (network, publisher, delegation): (&Id, &Id, &[u8]),
    seq: u64,
    prev: Option<Id>,
    catalog: Summary,
) -> Value {
    let mut fields = vec![
        ("v", 2.into()),
        ("seq", seq.into()),
        ("root", cbor::bytes(catalog.root)),
        ("bytes", catalog.bytes.into()),
        ("count", catalog.count.into()),
        ("epoch", 1.into()),
        ("issued", now().into()),
        ("network", cbor::bytes(network)),
        ("publisher", cbor::bytes(publisher)),
        ("delegation", cbor::bytes(delegation)),
        ("purge_floor", 0.into()),
    ];
    if let Some(prev) = prev {
        fields.push(("prev", cbor::bytes(prev)));
    }
    cbor::map(fields)
}

/// Encodes a `COSE_Sign1`.
fn signed_head(payload: &[u8], signature: &[u8]) -> Vec<u8> {
    let parts = vec![
        cbor::bytes(HEAD_HEADER),
        Value::Map(Vec::new()),
        cbor::bytes(payload),
        cbor::bytes(signature),
    ];
    cbor::encode(&Value::Tag(18, Box::new(Value::Array(parts))))
}

/// Signs with multiple keys, ordering the signatures by public key.
fn sign(domain: &str, payload: &Value, signers: &[&SigningKey]) -> Vec<u8> {
    let payload = cbor::encode(payload);
    let mut signers = signers.to_vec();
    signers.sort_by_key(|signer| signer.verifying_key().to_bytes());
    let signatures = signers.into_iter().map(|signer| {
        let header = cosigner_header(&signer.verifying_key());
        let structure = Value::Array(vec![
            "Signature".into(),
            cbor::bytes([]),
            cbor::bytes(&header),
            cbor::bytes(domain),
            cbor::bytes(&payload),
        ]);
        (header, signer.sign(&cbor::encode(&structure)).to_bytes())
    });
    cose_sign(&payload, signatures.collect())
}

fn cosigner_header(key: &VerifyingKey) -> Vec<u8> {
    cbor::encode(&Value::Map(vec![
        (1.into(), ED25519.into()),
        (4.into(), cbor::bytes(key)),
    ]))
}

/// Encodes a `COSE_Sign` from pairs of protected header and signature.
fn cose_sign(payload: &[u8], signatures: Vec<(Vec<u8>, [u8; 64])>) -> Vec<u8> {
    let signatures = signatures.into_iter().map(|(header, signature)| {
        Value::Array(vec![
            Value::Bytes(header),
            Value::Map(Vec::new()),
            cbor::bytes(signature),
        ])
    });
    let parts = vec![
        cbor::bytes([]),
        Value::Map(Vec::new()),
        cbor::bytes(payload),
        Value::Array(signatures.collect()),
    ];
    cbor::encode(&Value::Tag(98, Box::new(Value::Array(parts))))
}

fn key(name: &str) -> SigningKey {
    SigningKey::from_bytes(&cbor::sha256(name.as_bytes()))
}

fn now() -> u64 {
    SystemTime::UNIX_EPOCH
        .elapsed()
        .as_ref()
        .map_or(0, Duration::as_secs)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use kreisnetz_catalog::{Conflict, HeadVerifyError, parse_head, verify_head};
    use kreisnetz_identity::{DelegationError, Identity, NetworkId};

    use super::*;

    const NETWORK: Id = [7; 32];

    fn mallory() -> (Publisher, Identity) {
        let publisher = Publisher::new(NETWORK, "Mallory");
        let identity = Identity::verify(&publisher.inception, NetworkId::from_bytes(NETWORK));
        (publisher, identity.unwrap())
    }

    #[test]
    fn messages_signed_by_the_attacker_pass_verification() {
        let (publisher, identity) = mallory();
        let head = publisher.head(1, None, Summary::empty());
        verify_head(parse_head(&head).unwrap(), &identity).unwrap();
        Conflict::verify(&publisher.conflict(2), &identity).unwrap();
    }

    #[test]
    fn forged_catalog_updates_fail_signature_verification() {
        let (publisher, identity) = mallory();
        let error = |head: &[u8]| verify_head(parse_head(head).unwrap(), &identity).unwrap_err();
        let impostor = Publisher::impersonating(NETWORK, publisher.id, "impostor");
        assert_eq!(
            error(&impostor.head(1, None, Summary::empty())),
            HeadVerifyError::Delegation(DelegationError::Signatures)
        );
        let forged = forged_head(&NETWORK, &publisher.id, &publisher.delegation, 1);
        assert_eq!(error(&forged), HeadVerifyError::Signature);
    }

    #[test]
    fn generates_distinct_well_formed_catalog_heads() {
        let heads = [1, 2].map(|number| invented_head(&[7; 32], number));
        assert_ne!(heads[0], heads[1]);
        assert!(heads.iter().all(|head| parse_head(head).is_ok()));
    }
}
