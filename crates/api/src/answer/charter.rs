//! `kreisnetz.charter/1`: a version of the charter, and the requests that work on one.

use serde::{Deserialize, Serialize};

use super::Document;
use crate::Publisher;

/// `GET /v1/charter`: the charter in force.
#[derive(Clone, Copy, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct CharterRequest {
    /// Whether the answer includes [`CharterData::contents`].
    pub contents: bool,
}

/// `POST /v1/charter/file`. Files are passed in hexadecimal.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum CharterOperation {
    /// Describes a charter file, and what taking it would change.
    Examine(String),
    /// Returns an unsigned successor of the charter in force. Nothing is stored.
    Propose(CharterProposal),
    /// Puts a charter file in force.
    Take(CharterTaking),
}

/// The changes that a proposal makes. Publishers are named by slug, AGS, name or id.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct CharterProposal {
    /// New name of the network.
    pub name: Option<String>,
    /// Members that become trustees.
    pub trustee: Vec<String>,
    /// Identity files of further trustees.
    pub identities: Vec<String>,
    /// Trustees that become former ones.
    pub remove_trustee: Vec<String>,
    /// Publishers that are no longer starting points.
    pub drop: Vec<String>,
    /// `TRUSTEE=MULTIADDR`. These replace all addresses of the trustee; `TRUSTEE=` leaves none.
    pub address: Vec<String>,
    /// Publishers, or entries as `PUBLISHER/SLUG`.
    pub block: Vec<String>,
    /// Blocked publishers.
    pub unblock: Vec<String>,
    /// The charter file of a network to merge with.
    pub merge: Option<String>,
}

/// A charter file to put in force.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct CharterTaking {
    /// The file.
    pub contents: String,
    /// Consent to take it by hand: [`CharterEffect::held`] as the person saw it.
    pub replaces: Option<String>,
    /// Whether it may lack signatures.
    pub without_majority: bool,
    /// Whether nothing is stored.
    pub dry_run: bool,
}

/// A version of the charter.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct CharterData {
    /// Whether the command was told to write nothing.
    pub dry_run: bool,
    /// The file that the command wrote, or would write.
    pub file: Option<String>,
    /// Id of the network, 64 hex digits.
    pub network: String,
    /// Name of the network.
    pub name: String,
    /// Number of the version, from 1.
    pub version: u64,
    /// 8 groups of 4 digits, to compare by telephone. Signatures do not change them.
    pub check_digits: String,
    /// Empty until the network is founded.
    pub trustees: Vec<CharterTrustee>,
    /// Former trustees that need no vouches.
    pub former_trustees: Vec<CharterParty>,
    /// Blocked publishers.
    pub blocked: Vec<CharterParty>,
    /// Blocked entries.
    pub blocked_entries: Vec<CharterEntry>,
    /// The versions that this one succeeds. There are several after a merge or a rival.
    pub predecessors: Vec<CharterPredecessor>,
    /// A competing version that a majority of earlier trustees has signed too.
    pub rival: Option<CharterVersion>,
    /// What a file means for this node. `null` for the charter in force, and without a node.
    pub effect: Option<CharterEffect>,
    /// The charter file in hexadecimal, for a proposal or on request.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub contents: Option<String>,
}

/// A publisher that a charter names.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct CharterParty {
    /// 64 hex digits.
    pub id: String,
    /// Check digits of its identity.
    pub check_digits: String,
    /// `null` if neither the node nor the file has its identity.
    pub publisher: Option<Publisher>,
}

/// A trustee.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct CharterTrustee {
    /// Its identity.
    #[serde(flatten)]
    pub party: CharterParty,
    /// Multiaddresses of its node.
    pub addresses: Vec<String>,
}

/// A blocked entry.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct CharterEntry {
    /// Its publisher.
    #[serde(flatten)]
    pub party: CharterParty,
    /// Its slug.
    pub slug: String,
}

/// A version in brief.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct CharterVersion {
    /// Its number.
    pub version: u64,
    /// Its check digits.
    pub check_digits: String,
    /// Number of its trustees.
    pub trustees: u64,
}

/// A predecessor, with the signatures of its trustees.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct CharterPredecessor {
    /// The predecessor.
    #[serde(flatten)]
    pub charter: CharterVersion,
    /// All differences from it.
    pub changes: Vec<CharterChange>,
    /// Its trustees that have signed.
    pub signed: Vec<CharterParty>,
    /// Its other trustees.
    pub unsigned: Vec<CharterParty>,
    /// Number of signatures that makes a majority.
    pub needed: u64,
}

/// A difference between two versions.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct CharterChange {
    /// `name`, `trustee_added`, `trustee_removed`, `address_added`, `address_removed`, `start_added`,
    /// `start_dropped`, `blocked`, `unblocked`, `entry_blocked` or `entry_unblocked`.
    pub kind: String,
    /// The publisher concerned.
    pub party: Option<CharterParty>,
    /// The name, address or slug.
    pub value: Option<String>,
}

/// What a charter file means for a node.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct CharterEffect {
    /// Digest of the version in force before, 64 hex digits.
    pub held: String,
    /// How the file relates to that version.
    pub relation: CharterRelation,
    /// Whether taking it needs a person's consent.
    pub by_hand: bool,
    /// Differences from that version, unless it is a predecessor or unfounded.
    pub changes: Vec<CharterChange>,
    /// Members that would no longer be members.
    pub lapsing: Vec<Publisher>,
    /// Whether another identity with this node's AGS is a trustee.
    pub other_identity: bool,
}

/// How a charter file relates to the version in force.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum CharterRelation {
    /// It is that version, or an earlier one.
    Held,
    /// It follows by the majority rule.
    Successor,
    /// It would follow with more signatures.
    Proposal,
    /// It branches off an earlier version.
    Fork,
    /// They have no version in common.
    Unrelated,
}

impl Document for CharterData {
    const SCHEMA: &'static str = "kreisnetz.charter/1";
}
