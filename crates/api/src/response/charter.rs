//! `kreisnetz.charter/1`: charter requests and responses.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Document;
use crate::Publisher;

/// `GET /v1/charter`: the current charter.
#[derive(Clone, Copy, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct CharterRequest {
    /// Whether to include [`CharterData::contents`].
    pub contents: bool,
}

/// An operation on a charter file. Files are passed in hexadecimal.
#[derive(Clone, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum CharterOperation {
    /// Describes a charter file and the effect of applying it.
    Examine(String),
    /// Returns an unsigned successor of the current charter. Nothing is stored.
    Propose(CharterProposal),
    /// Applies a charter file.
    Take(ApplyCharter),
}

/// Proposed changes to the charter. Publishers are identified by slug, AGS, name or id.
#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct CharterProposal {
    /// New name of the network.
    pub name: Option<String>,
    /// Members that become trustees.
    pub trustee: Vec<String>,
    /// Identity files of additional trustees.
    pub identities: Vec<String>,
    /// Trustees to demote to former trustees.
    pub remove_trustee: Vec<String>,
    /// Publishers that should no longer be members without vouches.
    pub drop: Vec<String>,
    /// `TRUSTEE=MULTIADDR`. Replaces all addresses of the trustee; `TRUSTEE=` clears them.
    pub address: Vec<String>,
    /// Publishers, or entries as `PUBLISHER/SLUG`, to block.
    pub block: Vec<String>,
    /// Publishers to unblock.
    pub unblock: Vec<String>,
    /// The charter file of a network to merge with.
    pub merge: Option<String>,
}

/// Request to apply a charter file.
#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct ApplyCharter {
    /// The file, in hexadecimal.
    pub contents: String,
    /// Confirms a manual replacement of the node's charter. Must be that charter's digest, as
    /// reported in [`CharterEffect::held`].
    pub replaces: Option<String>,
    /// Whether to accept the file without a majority of signatures.
    pub without_majority: bool,
    pub dry_run: bool,
}

/// A version of the charter.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct CharterData {
    pub dry_run: bool,
    /// The file that the command wrote, or would write.
    pub file: Option<String>,
    /// Id of the network, 64 hex digits.
    pub network: String,
    pub name: String,
    /// Version number, starting at 1.
    pub version: u64,
    /// 8 groups of 4 digits, to compare by telephone. Signatures do not change them.
    pub check_digits: String,
    /// Empty until the network is founded.
    pub trustees: Vec<CharterTrustee>,
    /// Former trustees that need no vouches.
    pub former_trustees: Vec<CharterParty>,
    pub blocked: Vec<CharterParty>,
    pub blocked_entries: Vec<CharterEntry>,
    /// Direct predecessors. There are several after a merge or after resolving a rival version.
    pub predecessors: Vec<CharterPredecessor>,
    /// A competing version that was also signed by a majority of earlier trustees.
    pub rival: Option<CharterVersion>,
    /// Effect of the file on this node. `null` for the current charter, or if there is no node.
    pub effect: Option<CharterEffect>,
    /// The charter file in hexadecimal. Only included in a proposal or if requested.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub contents: Option<String>,
}

/// A publisher listed in a charter.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct CharterParty {
    /// 64 hex digits.
    pub id: String,
    /// Check digits of its identity.
    pub check_digits: String,
    /// `null` if neither the node nor the file has its identity.
    pub publisher: Option<Publisher>,
}

#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct CharterTrustee {
    #[serde(flatten)]
    pub party: CharterParty,
    /// Multiaddresses of its node.
    pub addresses: Vec<String>,
}

/// A blocked entry.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct CharterEntry {
    #[serde(flatten)]
    pub party: CharterParty,
    pub slug: String,
}

/// Summary of a charter version.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct CharterVersion {
    pub version: u64,
    pub check_digits: String,
    /// Number of trustees.
    pub trustees: u64,
}

/// A preceding version of the charter, and which of its trustees have approved the new version.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct CharterPredecessor {
    #[serde(flatten)]
    pub charter: CharterVersion,
    /// Changes relative to the predecessor.
    pub changes: Vec<CharterChange>,
    /// Trustees of the predecessor that have signed.
    pub signed: Vec<CharterParty>,
    /// Trustees of the predecessor that have not signed.
    pub unsigned: Vec<CharterParty>,
    /// Number of signatures required for a majority.
    pub needed: u64,
}

/// A difference between two versions.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct CharterChange {
    /// `name`, `trustee_added`, `trustee_removed`, `address_added`, `address_removed`,
    /// `start_added`, `start_dropped`, `blocked`, `unblocked`, `entry_blocked` or
    /// `entry_unblocked`.
    pub kind: String,
    /// The publisher concerned.
    pub party: Option<CharterParty>,
    /// The name, address or slug.
    pub value: Option<String>,
}

/// Effect of a charter file on a node.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct CharterEffect {
    /// Digest of the node's charter before the operation, 64 hex digits.
    pub held: String,
    /// How the file relates to the node's current charter.
    pub relation: CharterRelation,
    /// Whether applying the file requires the operator's confirmation.
    pub by_hand: bool,
    /// Changes relative to the node's current charter. Left empty if the file directly succeeds
    /// that charter, or if the network is not founded yet.
    pub changes: Vec<CharterChange>,
    /// Members that would no longer be members.
    pub lapsing: Vec<Publisher>,
    /// Whether a trustee has this node's AGS but a different identity.
    pub other_identity: bool,
}

/// Relation of a charter file to the current version.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum CharterRelation {
    /// The current version or an earlier one.
    Held,
    /// A successor signed by a majority.
    Successor,
    /// A successor that still lacks signatures.
    Proposal,
    /// Branches off an earlier version.
    Fork,
    /// No common ancestor.
    Unrelated,
}

impl Document for CharterData {
    const SCHEMA: &'static str = "kreisnetz.charter/1";
}
