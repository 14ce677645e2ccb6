//! Signed statements from a future protocol version. Some only add unknown fields and signatures;
//! others are unreadable for current nodes.

use ciborium::Value;

use super::{Publisher, Summary, delegation, head, key, sign};
use crate::attack::foreign::{Id, cbor};

/// The protected COSE header `{1: -49}`, which names the algorithm ML-DSA-65.
const ML_DSA: [u8; 4] = [0xa1, 0x01, 0x38, 0x30];
const ML_DSA_SIGNATURE: [u8; 3_309] = [9; 3_309];

impl Publisher {
    /// Creates a publisher whose documents have unknown fields and extra signatures.
    pub(crate) fn extended(network: Id, name: &str) -> Self {
        let [root, signer] = ["root", "signer"].map(|role| key(&format!("{name}: {role}")));
        let payload = cbor::map([
            ("v", 1.into()),
            ("class", "partner".into()),
            ("name", name.into()),
            ("network", cbor::bytes(network)),
            ("keys", vec![cbor::bytes(root.verifying_key())].into()),
            ("threshold", 1.into()),
        ]);
        let inception = sign("kreisnetz/inception/1", &cbor::extend(payload), &[&root]);
        let inception = add_signature(&inception);

        let id = cbor::sha256(&inception);
        let payload = cbor::extend(delegation(&id, &signer.verifying_key()));
        let delegation = sign("kreisnetz/delegation/1", &payload, &[&root, &signer]);
        Self {
            inception,
            ..Self::with_key(network, id, add_signature(&delegation), signer)
        }
    }

    /// Signs a head whose payload contains an unknown field and an ML-DSA signature.
    pub(crate) fn extended_head(&self, seq: u64, prev: Option<Id>, catalog: Summary) -> Vec<u8> {
        let author = (&self.network, &self.id, self.delegation.as_slice());
        let payload = cbor::extend(head(author, seq, prev, catalog));
        self.sign_head(&cbor::with(payload, "pq", cbor::bytes(ML_DSA_SIGNATURE)))
    }

    /// Signs a head with an unknown field of `bytes`. Its catalog does not exist.
    pub(crate) fn padded_head(&self, seq: u64, bytes: usize) -> Vec<u8> {
        let author = (&self.network, &self.id, self.delegation.as_slice());
        let payload = head(author, seq, Some([7; 32]), Summary::empty());
        self.sign_head(&cbor::with(payload, "padding", cbor::bytes(vec![0; bytes])))
    }

    /// Signs a head in the future format version 2. The head is almost 64 KiB long.
    pub(crate) fn head_of_version_2(&self) -> Vec<u8> {
        let filling = cbor::bytes(vec![2; 65_000]);
        self.sign_head(&cbor::map([("v", 3.into()), ("catalog", filling)]))
    }

    /// Returns a catalog's initial head, with ML-DSA as its only signature algorithm.
    pub(crate) fn head_of_another_algorithm(&self) -> Vec<u8> {
        edit(&self.head(1, None, Summary::empty()), |parts| {
            parts[0] = cbor::bytes(ML_DSA);
            parts[3] = cbor::bytes(ML_DSA_SIGNATURE);
        })
    }
}

fn add_signature(statement: &[u8]) -> Vec<u8> {
    edit(statement, |parts| {
        if let Value::Array(signatures) = &mut parts[3] {
            let header = cbor::bytes(ML_DSA);
            let signature = cbor::bytes(ML_DSA_SIGNATURE);
            signatures.push(vec![header, Value::Map(Vec::new()), signature].into());
        }
    })
}

fn edit(statement: &[u8], change: impl FnOnce(&mut [Value])) -> Vec<u8> {
    let mut statement = cbor::decode(statement);
    if let Value::Tag(_, envelope) = &mut statement
        && let Value::Array(parts) = &mut **envelope
    {
        change(parts);
    }
    cbor::encode(&statement)
}
