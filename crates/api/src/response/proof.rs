//! `kreisnetz.proof/1` and `kreisnetz.verify/1`: results of writing and verifying proof files.

use serde::{Deserialize, Serialize};

use super::Document;
use crate::{Moment, PublisherKind, UntrustedText};

/// A proof file that was written, and its contents.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct ProofData {
    pub dry_run: bool,
    pub file: String,
    pub file_bytes: u64,
    #[serde(flatten)]
    pub shown: ProofContents,
}

/// The results of checking proof files.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct VerifyData {
    /// One item per file, in request order.
    pub items: Vec<VerifiedFile>,
    /// Number of valid files.
    pub valid: u64,
    /// Number of invalid files.
    pub invalid: u64,
    /// Number of proof files that are contradicted, because another county saw a conflicting
    /// catalog version. These files are not counted in `valid`.
    pub contradicted: u64,
}

/// The result for one proof file.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct VerifiedFile {
    /// The path as given.
    pub file: String,
    pub state: ProofState,
    /// Why the proof is invalid.
    pub fault: Option<ProofRejection>,
    pub digits: CheckDigitsMatch,
    /// Contents of the proof, if it is valid.
    pub shown: Option<ProofContents>,
}

/// The outcome of verifying a proof file.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum ProofState {
    Valid,
    /// The proof is valid, but another county saw a conflicting catalog version.
    Contradicted,
    Invalid,
}

/// Result of comparing the given check digits with those of the publisher in the proof.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum CheckDigitsMatch {
    Same,
    Different,
    /// No check digits were given.
    Unchecked,
}

/// The reason why a proof file is invalid.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct ProofRejection {
    /// Error code, with the same values as in error responses.
    pub slug: String,
    /// Which part of the proof file is invalid. The Fluent key `proof-fault-<part>` gives the
    /// localised error message.
    pub part: String,
    /// Details in English.
    pub message: String,
}

/// The contents of a valid proof file.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct ProofContents {
    pub claim: Claim,
    /// Reference of the entry, `county/slug`.
    #[serde(rename = "ref")]
    pub reference: String,
    /// Kind of the entry; `null` if the catalog does not contain the slug.
    pub kind: Option<String>,
    /// Title in the best available language.
    pub title: Option<UntrustedText>,
    /// The publisher's version string.
    pub version: Option<UntrustedText>,
    /// Sequence number of the catalog version in which the entry last changed.
    pub rev: Option<u64>,
    /// SHA-256 of the entry's bytes.
    pub digest: Option<String>,
    /// Reason for a withdrawal.
    pub reason: Option<String>,
    /// The publisher's self-declared identity.
    pub publisher: ProofPublisher,
    /// Id of the network in which the proof's signatures are valid.
    pub network: String,
    /// The signed head of the catalog that the proof is about.
    pub signed: ProofHead,
    /// Other publishers that confirm having seen this catalog version or a later one.
    pub witnesses: Vec<ProofWitness>,
    /// Earliest time at which another publisher confirmed having seen the catalog.
    pub witnessed_since: Option<Moment>,
    /// Publishers that saw a conflicting catalog version.
    pub contradicted_by: Vec<ProofWitness>,
}

/// What a proof asserts about a slug.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Claim {
    /// The catalog lists the entry.
    Entry,
    /// The entry was withdrawn.
    Withdrawn,
    /// The slug is not in the catalog.
    Absent,
}

/// The details that the publisher in a proof claims about itself. To authenticate the publisher,
/// compare its check digits.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct ProofPublisher {
    /// The `PublisherId`, 64 hex digits.
    pub id: String,
    /// The official municipality code (AGS) that the publisher claims.
    pub ags: Option<String>,
    pub slug: String,
    /// Name of the publisher.
    pub name: UntrustedText,
    pub kind: PublisherKind,
    /// Check digits of the publisher's identity, to compare by telephone.
    pub check_digits: String,
}

/// The signed catalog head in a proof file.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct ProofHead {
    /// Epoch of the publisher's signing key.
    pub epoch: u64,
    pub seq: u64,
    /// Digest of the head.
    pub head: String,
    /// Merkle root of the catalog.
    pub root: String,
    /// Signing time.
    pub issued: Moment,
    /// Whether the key that signed this head is known to have been replaced since. Always false if
    /// the proof is verified without a node.
    pub superseded: bool,
}

/// Another county's signed statement that it has seen a catalog head.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct ProofWitness {
    /// The county that made the statement.
    pub publisher: ProofPublisher,
    /// Signing time of the statement.
    pub issued: Moment,
    /// Epoch of the key that signed the statement.
    pub key_epoch: u64,
    /// Whether the key that signed the statement is known to have been replaced.
    pub superseded: bool,
    /// Epoch of the catalog that the witness saw.
    pub epoch: u64,
    /// Sequence number of the catalog that the witness saw.
    pub seq: u64,
}

impl Document for ProofData {
    const SCHEMA: &'static str = "kreisnetz.proof/1";
}

impl Document for VerifyData {
    const SCHEMA: &'static str = "kreisnetz.verify/1";
}
