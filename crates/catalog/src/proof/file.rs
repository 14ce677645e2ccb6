//! Encodes a proof file as one deterministic CBOR map.

use kreisnetz_entries::Slug;
use kreisnetz_identity::{Digest, INCEPTION_BYTES_MAX, Identity};
use serde::{Deserialize, Serialize};
use serde_bytes::ByteBuf;

use super::{PROOF_BYTES_MAX, PROOF_WITNESSES_MAX, ProofError, ProofInput};
use crate::{HeadRelation, InclusionPath, Leaf, Neighbours, VerifiedWitness, WITNESS_BYTES_MAX};

/// The supported format version.
const VERSION: u64 = 1;

/// The serialised form of a proof, a CBOR map.
///
/// A proof of absence has `neighbours` instead of `leaf`, `path` and `entry`. A proof of withdrawal
/// omits `entry`. Signed or hashed data is embedded byte for byte.
#[derive(Debug, Deserialize, Serialize)]
pub(super) struct ProofFile {
    v: u64,
    pub(super) head: ByteBuf,
    kind: Kind,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) leaf: Option<ByteBuf>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) path: Option<InclusionPath>,
    pub(super) slug: Slug,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) entry: Option<ByteBuf>,
    pub(super) inception: ByteBuf,
    pub(super) witnesses: Vec<WitnessRecord>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) neighbours: Option<Neighbours>,
}

#[derive(Debug, Deserialize, Serialize)]
enum Kind {
    #[serde(rename = "kreisnetz.proof")]
    Proof,
}

/// A witness statement that a county has seen the catalog, together with that county's identity.
#[derive(Debug, Deserialize, Serialize)]
pub(super) struct WitnessRecord {
    pub(super) witness: ByteBuf,
    pub(super) inception: ByteBuf,
}

impl ProofFile {
    pub(super) fn build(input: ProofInput<'_>) -> Result<Self, ProofError> {
        let ProofInput {
            head,
            identity,
            leaves,
            slug,
            entry,
            witnesses,
        } = input;
        let mut file = Self {
            v: VERSION,
            head: ByteBuf::from(head.bytes()),
            kind: Kind::Proof,
            leaf: None,
            path: None,
            slug: slug.clone(),
            entry: None,
            inception: ByteBuf::from(identity.bytes()),
            witnesses: Vec::new(),
            neighbours: None,
        };
        match leaves.binary_search_by(|leaf| leaf.slug().cmp(slug)) {
            Ok(index) => file.include(leaves, index, entry)?,
            Err(_) => {
                file.neighbours =
                    Some(Neighbours::find(leaves, slug).ok_or(ProofError::Neighbours)?)
            }
        }
        let relevant = witnesses
            .into_iter()
            .filter_map(|(witness, identity)| Some((witness.relation_to(head)?, witness, identity)))
            .collect();
        file.witnesses = select_witnesses(relevant);
        Ok(file)
    }

    fn include(
        &mut self,
        leaves: &[Leaf],
        index: usize,
        entry: Option<&[u8]>,
    ) -> Result<(), ProofError> {
        let leaf = &leaves[index];
        if leaf.entry().map(|(digest, _)| digest) != entry.map(Digest::of) {
            return Err(ProofError::Entry);
        }
        let encoded: Vec<Vec<u8>> = leaves.iter().map(Leaf::encode).collect();
        self.path = InclusionPath::for_leaf(&encoded, index);
        self.leaf = Some(ByteBuf::from(leaf.encode()));
        self.entry = entry.map(ByteBuf::from);
        Ok(())
    }

    pub(super) fn encode(&self) -> Vec<u8> {
        kreisnetz_canonical::encode(self)
    }

    /// Parses the file without verifying it.
    pub(super) fn parse(bytes: &[u8]) -> Result<Self, ProofError> {
        #[derive(Deserialize)]
        struct Version {
            v: u64,
        }
        if bytes.len() > PROOF_BYTES_MAX {
            return Err(ProofError::TooLarge);
        }
        let malformed =
            |error: kreisnetz_canonical::DecodeError| ProofError::Malformed(error.to_string());
        let version: Version =
            kreisnetz_canonical::decode_extensible(bytes, PROOF_BYTES_MAX).map_err(malformed)?;
        if version.v != VERSION {
            return Err(ProofError::UnknownVersion(version.v));
        }
        let file: Self =
            kreisnetz_canonical::decode_extensible(bytes, PROOF_BYTES_MAX).map_err(malformed)?;
        if file.witnesses.len() > PROOF_WITNESSES_MAX {
            return Err(ProofError::TooLarge);
        }
        Ok(file)
    }
}

/// Selects up to [`PROOF_WITNESSES_MAX`] witness statements for a proof. Prefers statements that
/// contradict the catalog head, then older ones.
fn select_witnesses(
    mut candidates: Vec<(HeadRelation, VerifiedWitness, Identity)>,
) -> Vec<WitnessRecord> {
    candidates.sort_by_key(|(relation, witness, _)| {
        (
            *relation != HeadRelation::Contradicts,
            witness.issued(),
            witness.author(),
        )
    });
    let mut selected = std::collections::BTreeMap::new();
    for (_, witness, identity) in candidates {
        if selected.len() == PROOF_WITNESSES_MAX {
            break;
        }
        selected
            .entry(witness.author())
            .or_insert_with(|| WitnessRecord {
                inception: ByteBuf::from(identity.bytes()),
                witness: ByteBuf::from(witness.encode()),
            });
    }
    selected.into_values().collect()
}

const _: () = assert!(
    PROOF_WITNESSES_MAX * (INCEPTION_BYTES_MAX + WITNESS_BYTES_MAX + 32) + 128 * 1024
        <= PROOF_BYTES_MAX,
    "proof size limit must fit an entry and all witnesses"
);
