//! Encodes a proof file as one deterministic CBOR map.

use kreisnetz_entries::Slug;
use kreisnetz_identity::{Digest, INCEPTION_BYTES_MAX, Identity};
use serde::{Deserialize, Serialize};
use serde_bytes::ByteBuf;

use super::{Evidence, PROOF_BYTES_MAX, PROOF_WITNESSES_MAX, ProofError};
use crate::{InclusionPath, Leaf, Neighbours, Sight, VerifiedWitness, WITNESS_BYTES_MAX};

/// The supported format version.
const VERSION: u64 = 1;

/// CBOR `{v, head, kind, leaf, path, slug, entry, inception, witnesses}`. A proof of absence has
/// `neighbours` instead of `leaf`, `path` and `entry`. A proof of withdrawal omits `entry`. Heads,
/// inceptions, leaves and entries are embedded as the exact bytes that were signed or hashed.
#[derive(Debug, Deserialize, Serialize)]
pub(super) struct File {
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

/// A witness and the inception of its author.
#[derive(Debug, Deserialize, Serialize)]
pub(super) struct WitnessRecord {
    pub(super) witness: ByteBuf,
    pub(super) inception: ByteBuf,
}

impl File {
    pub(super) fn of(evidence: Evidence<'_>) -> Result<Self, ProofError> {
        let Evidence {
            head,
            identity,
            leaves,
            slug,
            entry,
            witnesses,
        } = evidence;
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
            Ok(place) => file.include(leaves, place, entry)?,
            Err(_) => {
                file.neighbours = Some(Neighbours::of(leaves, slug).ok_or(ProofError::Neighbours)?)
            }
        }
        let telling = witnesses
            .into_iter()
            .filter_map(|(witness, identity)| Some((witness.sight(head)?, witness, identity)))
            .collect();
        file.witnesses = chosen(telling);
        Ok(file)
    }

    fn include(
        &mut self,
        leaves: &[Leaf],
        place: usize,
        entry: Option<&[u8]>,
    ) -> Result<(), ProofError> {
        let leaf = &leaves[place];
        if leaf.entry().map(|(digest, _)| digest) != entry.map(Digest::of) {
            return Err(ProofError::Entry);
        }
        let encoded: Vec<Vec<u8>> = leaves.iter().map(Leaf::encode).collect();
        self.path = InclusionPath::of(&encoded, place);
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
        let form = |error: kreisnetz_canonical::DecodeError| ProofError::Form(error.to_string());
        let version: Version =
            kreisnetz_canonical::decode_extensible(bytes, PROOF_BYTES_MAX).map_err(form)?;
        if version.v != VERSION {
            return Err(ProofError::UnknownVersion(version.v));
        }
        let file: Self =
            kreisnetz_canonical::decode_extensible(bytes, PROOF_BYTES_MAX).map_err(form)?;
        if file.witnesses.len() > PROOF_WITNESSES_MAX {
            return Err(ProofError::TooLarge);
        }
        Ok(file)
    }
}

/// Selects up to [`PROOF_WITNESSES_MAX`] witnesses, contradicting ones first and then the earliest.
/// Returns them sorted by publisher.
fn chosen(mut candidates: Vec<(Sight, VerifiedWitness, Identity)>) -> Vec<WitnessRecord> {
    candidates.sort_by_key(|(sight, witness, _)| {
        (
            *sight != Sight::Contradicts,
            witness.issued(),
            witness.witness(),
        )
    });
    let mut taken = std::collections::BTreeMap::new();
    for (_, witness, identity) in candidates {
        if taken.len() == PROOF_WITNESSES_MAX {
            break;
        }
        taken
            .entry(witness.witness())
            .or_insert_with(|| WitnessRecord {
                inception: ByteBuf::from(identity.bytes()),
                witness: ByteBuf::from(witness.encode()),
            });
    }
    taken.into_values().collect()
}

const _: () = assert!(
    PROOF_WITNESSES_MAX * (INCEPTION_BYTES_MAX + WITNESS_BYTES_MAX + 32) + 128 * 1024
        <= PROOF_BYTES_MAX,
    "all witnesses fit beside an entry"
);
