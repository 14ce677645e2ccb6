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
    /// Number of proof files that a witness contradicts, because it saw a different head with the
    /// same sequence number.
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

/// The possible results for a proof file.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum ProofState {
    Valid,
    /// Valid, but a witness saw a different head with the same epoch and sequence number.
    Contradicted,
    Invalid,
}

/// Whether the publisher of a proof matches the check digits that were given.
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
    /// Error code, as in error documents.
    pub slug: String,
    /// The invalid part of the file. Identifies the Fluent message `proof-fault-<part>`.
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
    /// Entry kind; `null` if the slug is not listed.
    pub kind: Option<String>,
    /// Title in the best available language.
    pub title: Option<UntrustedText>,
    /// The publisher's version string.
    pub version: Option<UntrustedText>,
    /// Sequence number of the head in which the entry last changed.
    pub rev: Option<u64>,
    /// SHA-256 of the entry's bytes.
    pub digest: Option<String>,
    /// Reason for a withdrawal.
    pub reason: Option<String>,
    /// The publisher's self-declared identity.
    pub publisher: ProofPublisher,
    /// Id of the network to which all signatures are bound.
    pub network: String,
    /// The head that signs the catalog.
    pub signed: ProofHead,
    /// Publishers that saw this head or a later one of the same epoch.
    pub witnesses: Vec<ProofWitness>,
    /// Signing time of the earliest witness statement.
    pub witnessed_since: Option<Moment>,
    /// Publishers that saw a different head with the same epoch and sequence number.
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

/// The publisher named in a proof. These details are self-declared; compare the check digits to
/// authenticate them.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct ProofPublisher {
    /// The `PublisherId`, 64 hex digits.
    pub id: String,
    /// The claimed AGS.
    pub ags: Option<String>,
    pub slug: String,
    /// Official name for the AGS, or a partner's self-chosen name.
    pub name: UntrustedText,
    pub kind: PublisherKind,
    /// Eight groups of four digits, to be compared out of band.
    pub check_digits: String,
}

/// The head in a proof file.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct ProofHead {
    /// Epoch of the publisher's keys.
    pub epoch: u64,
    pub seq: u64,
    /// Digest of the head.
    pub head: String,
    /// Merkle root of the catalog.
    pub root: String,
    /// Signing time.
    pub issued: Moment,
    /// Whether the signing key has since been revoked, meaning that this node has a head from a
    /// later epoch. Always false when verifying without a node.
    pub superseded: bool,
}

/// Another county's signed observation of the head.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct ProofWitness {
    /// The county that made the statement.
    pub publisher: ProofPublisher,
    /// Signing time of the statement.
    pub issued: Moment,
    /// Epoch of the key that signed the statement.
    pub key_epoch: u64,
    /// Whether the witness's key has since been revoked, meaning that this node has a head of the
    /// witness from a later epoch.
    pub superseded: bool,
    /// Epoch of the observed head.
    pub epoch: u64,
    /// Sequence number of the observed head.
    pub seq: u64,
}

impl Document for ProofData {
    const SCHEMA: &'static str = "kreisnetz.proof/1";
}

impl Document for VerifyData {
    const SCHEMA: &'static str = "kreisnetz.verify/1";
}
