//! Proof verification and its report.

use kreisnetz_entries::Slug;
use kreisnetz_identity::{
    Ags, Class, Digest, Identity, NetworkId, PublisherId, Signed, Timestamp, Verified,
};

use super::ProofError;
use super::file::{ProofFile, WitnessRecord};
use crate::LEAF_BYTES_MAX;
use crate::{Content, Head, HeadRelation, Leaf, Position, Witness, verify_head};

/// The facts established by a valid proof.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct ProofReport {
    pub slug: Slug,
    pub claim: ProvenClaim,
    /// The publisher's self-declared details. To confirm who the publisher is, users must compare
    /// the check digits of its id.
    pub publisher: ProvenPublisher,
    pub network: NetworkId,
    pub head: Verified<Head>,
    /// Other counties that have seen this or a later version of the catalog, sorted by id.
    pub witnesses: Vec<ProvenWitness>,
    /// Counties that have seen a conflicting version of the catalog.
    pub contradictions: Vec<ProvenWitness>,
}

/// What a proof shows about an entry: that it is published, withdrawn or absent.
#[derive(Clone, Debug, Eq, PartialEq)]
pub enum ProvenClaim {
    /// The catalog lists this entry.
    Entry {
        leaf: Leaf,
        /// The encoded entry.
        bytes: Vec<u8>,
    },
    /// The entry was withdrawn.
    Withdrawn {
        /// The tombstone.
        leaf: Leaf,
    },
    /// The catalog has no entry with this slug, not even a withdrawn one.
    Absent,
}

/// A publisher as described by its own identity document.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct ProvenPublisher {
    /// The publisher's id. This is the only verified field.
    pub id: PublisherId,
    pub class: Class,
    pub ags: Option<Ags>,
    /// The publisher's name. The text is untrusted and must be sanitised before display.
    pub name: String,
}

/// Verified evidence that a county has seen the catalog.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct ProvenWitness {
    /// The witnessing county.
    pub publisher: ProvenPublisher,
    /// Generation number of the witness's signing key.
    pub epoch: u64,
    /// Time at which the witness signed.
    pub issued: Timestamp,
    /// The catalog version that the witness saw.
    pub position: Position,
    /// How the version that the witness saw relates to the proven version.
    pub relation: HeadRelation,
}

impl From<&Identity> for ProvenPublisher {
    fn from(identity: &Identity) -> Self {
        Self {
            id: identity.publisher(),
            class: identity.class(),
            ags: identity.ags(),
            name: identity.name().to_owned(),
        }
    }
}

impl ProofReport {
    /// Returns the earliest signing time among the witnesses.
    #[must_use]
    pub fn witnessed_since(&self) -> Option<Timestamp> {
        self.witnesses.iter().map(|witness| witness.issued).min()
    }
}

/// Verifies all parts of a proof file and returns the report.
pub(super) fn check(
    file: &ProofFile,
    claimed: Signed<Head>,
    identity: &Identity,
) -> Result<ProofReport, ProofError> {
    let head = verify_head(claimed, identity)?;
    let claim = verify_claim(file, &head)?;
    let mut verified = Vec::new();
    let mut last = None;
    for (index, row) in (1..).zip(&file.witnesses) {
        let witness = verify_witness(row, &head, index)?;
        // Require strictly ascending ids, so that the encoding is unique and no county counts
        // twice.
        if last >= Some(witness.publisher.id) {
            return Err(ProofError::UnexpectedWitness(index));
        }
        last = Some(witness.publisher.id);
        verified.push(witness);
    }
    let (contradictions, witnesses) = verified
        .into_iter()
        .partition(|witness| witness.relation == HeadRelation::Contradicts);
    let (slug, publisher) = (file.slug.clone(), ProvenPublisher::from(identity));
    Ok(ProofReport {
        slug,
        claim,
        publisher,
        network: identity.network(),
        head,
        witnesses,
        contradictions,
    })
}

fn verify_claim(file: &ProofFile, head: &Head) -> Result<ProvenClaim, ProofError> {
    match (&file.leaf, &file.path, &file.entry, &file.neighbours) {
        (None, None, None, Some(neighbours)) if neighbours.proves_absence(&file.slug, head) => {
            Ok(ProvenClaim::Absent)
        }
        (None, None, None, Some(_)) => Err(ProofError::Neighbours),
        (Some(bytes), Some(path), entry, None) => {
            let leaf: Leaf =
                kreisnetz_canonical::decode(bytes, LEAF_BYTES_MAX).map_err(|_| ProofError::Leaf)?;
            if *leaf.slug() != file.slug {
                return Err(ProofError::Leaf);
            }
            if path.size() != head.count || !path.proves(&head.root, bytes) {
                return Err(ProofError::Path);
            }
            verify_entry(leaf, entry.as_ref().map(|entry| entry.as_slice()))
        }
        _ => Err(ProofError::Malformed(
            "proves neither inclusion nor absence".to_owned(),
        )),
    }
}

fn verify_entry(leaf: Leaf, entry: Option<&[u8]>) -> Result<ProvenClaim, ProofError> {
    match (leaf.content(), entry) {
        (Content::Live { digest, length }, Some(bytes))
            if *digest == Digest::of(bytes) && *length == bytes.len() as u64 =>
        {
            Ok(ProvenClaim::Entry {
                bytes: bytes.to_vec(),
                leaf,
            })
        }
        (Content::Withdrawn { .. }, None) => Ok(ProvenClaim::Withdrawn { leaf }),
        _ => Err(ProofError::Entry),
    }
}

fn verify_witness(
    row: &WitnessRecord,
    head: &Verified<Head>,
    index: usize,
) -> Result<ProvenWitness, ProofError> {
    let identity = Identity::verify(&row.inception, head.network)
        .map_err(|error| ProofError::WitnessIdentity { index, error })?;
    let witness = Witness::verify(&row.witness, &identity)
        .map_err(|error| ProofError::Witness { index, error })?;
    let relation = witness
        .relation_to(head)
        .ok_or(ProofError::UnexpectedWitness(index))?;
    let (issued, position) = (witness.issued(), witness.item().rank.position());
    Ok(ProvenWitness {
        publisher: ProvenPublisher::from(&identity),
        epoch: witness.head().epoch,
        issued,
        position,
        relation,
    })
}
