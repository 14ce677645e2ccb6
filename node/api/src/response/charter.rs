//! `kreisnetz.charter/1`: charter requests and responses.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Document;
use crate::Publisher;

/// Request for the network's current charter (`GET /v1/charter`).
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
    /// Returns an unsigned proposal for the next version of the charter. Nothing is stored.
    Propose(CharterProposal),
    /// Applies a charter file.
    Take(ApplyCharter),
}

/// Proposed changes to the charter.
///
/// Publishers are given by slug, AGS, name or id. A proposal lists all current members, unless it has a
/// block.
#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct CharterProposal {
    /// New name of the network.
    pub name: Option<String>,
    /// Members that become trustees.
    pub trustee: Vec<String>,
    /// Identity files of additional trustees.
    pub identities: Vec<String>,
    /// Trustees to remove from office. They remain members.
    pub remove_trustee: Vec<String>,
    /// Members to leave out of the charter, together with the unlisted members that depend on them. They
    /// then need vouches to remain members.
    pub drop: Vec<String>,
    /// New addresses of trustees, each as `TRUSTEE=MULTIADDR`. They replace all previous addresses
    /// of that trustee. `TRUSTEE=` clears the addresses.
    pub address: Vec<String>,
    /// Publishers or entries to block. An entry is written as `PUBLISHER/SLUG`.
    pub block: Vec<String>,
    /// Whether to list the current members despite a block. They may include a thief's false members.
    pub keep_members: bool,
    /// Publishers or entries to unblock.
    pub unblock: Vec<String>,
}

/// Request to apply a charter file.
#[derive(Clone, Debug, Default, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct ApplyCharter {
    /// The file, in hexadecimal.
    pub contents: String,
    /// The digest of the node's current charter, passed as confirmation that it should be replaced.
    /// See [`CharterEffect::held`].
    pub replaces: Option<String>,
    /// Whether to accept the file even if it is not signed by a majority of the trustees.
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
    /// Check digits of this charter version, to compare by telephone. Adding signatures does not
    /// change the digits.
    pub check_digits: String,
    /// The current trustees. The list is empty until the network is founded.
    pub trustees: Vec<CharterTrustee>,
    /// The other members that need no vouches.
    pub further_members: Vec<CharterParty>,
    pub blocked: Vec<CharterParty>,
    pub blocked_entries: Vec<CharterEntry>,
    /// The version that this one replaces. `null` for the first.
    pub predecessor: Option<CharterPredecessor>,
    /// The effect that the charter file has on this node. `null` if there is no node, or if the
    /// response describes the current charter instead of a file.
    pub effect: Option<CharterEffect>,
    /// The charter file in hexadecimal, if requested or newly proposed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub contents: Option<String>,
}

/// A publisher listed in a charter.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct CharterParty {
    /// The publisher's id, 64 hex digits.
    pub id: String,
    /// Check digits of the publisher's identity.
    pub check_digits: String,
    /// The publisher's details, if known.
    pub publisher: Option<Publisher>,
}

#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct CharterTrustee {
    #[serde(flatten)]
    pub party: CharterParty,
    /// Multiaddresses of the trustee's node.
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

/// A preceding version of a charter, including which of its trustees have signed the new version.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct CharterPredecessor {
    #[serde(flatten)]
    pub charter: CharterVersion,
    /// Changes relative to the predecessor.
    pub changes: Vec<CharterChange>,
    /// Trustees of the previous charter version who have signed this one.
    pub signed: Vec<CharterParty>,
    /// Trustees of the previous charter version that have not signed.
    pub unsigned: Vec<CharterParty>,
    /// Number of signatures required for a majority.
    pub needed: u64,
}

/// A difference between two versions of the charter.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct CharterChange {
    pub kind: CharterChangeKind,
    /// The publisher that the change affects.
    pub party: Option<CharterParty>,
    /// The changed network name, address or entry slug.
    pub value: Option<String>,
    /// The members that vouch for a newly listed publisher, as far as this node knows.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub vouchers: Vec<Publisher>,
}

#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum CharterChangeKind {
    Name,
    TrusteeAdded,
    TrusteeRemoved,
    AddressAdded,
    AddressRemoved,
    /// The publisher no longer needs vouches to be a member.
    StartAdded,
    StartDropped,
    Blocked,
    Unblocked,
    EntryBlocked,
    EntryUnblocked,
}

impl CharterChangeKind {
    pub const fn is_about_trustee(self) -> bool {
        matches!(self, Self::TrusteeAdded | Self::TrusteeRemoved)
    }

    pub const fn is_about_address(self) -> bool {
        matches!(self, Self::AddressAdded | Self::AddressRemoved)
    }

    pub const fn starts_block(self) -> bool {
        matches!(self, Self::Blocked | Self::EntryBlocked)
    }

    pub const fn ends_block(self) -> bool {
        matches!(self, Self::Unblocked | Self::EntryUnblocked)
    }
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
    /// How the file differs from the node's current charter. Empty if the file is the very next
    /// version of that charter, or if the network is not founded yet.
    pub changes: Vec<CharterChange>,
    /// Members that would lose their membership if the file were applied.
    pub lapsing: Vec<Publisher>,
    /// What is on offer afterwards, for each asset of which the file newly blocks single releases. Here,
    /// `slug` is `county/slug`.
    pub offers: Vec<crate::OfferChange>,
    /// The publishers that a later version newly lists, although they are no members on this node.
    pub non_members: Vec<CharterParty>,
    /// Whether the charter lists this county as a trustee under a different identity.
    pub other_identity: bool,
    /// Whether this county is the only member under its current charter.
    pub is_only_member: bool,
}

/// Relation of a charter file to the current version.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum CharterRelation {
    /// The file contains the current version, or an earlier one whose trustees approved the way to it.
    Held,
    /// The file contains a later version that a majority of the trustees has signed.
    Successor,
    /// The file contains a later version that still lacks signatures.
    Proposal,
    /// The charter in the file has diverged from the current one at an earlier version.
    Fork,
    /// The file and the current charter have no common ancestor.
    Unrelated,
}

impl Document for CharterData {
    const SCHEMA: &'static str = "kreisnetz.charter/1";
}
