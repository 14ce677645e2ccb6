//! `kreisnetz.publisher/1`: one publisher with its identity, heads and membership.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Document;
use crate::{Moment, PendingStatus, Publisher, UnmetCondition};

/// Details of one publisher: its identity, catalog versions and membership.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct PublisherData {
    pub publisher: Publisher,
    /// When the publisher last signed its catalog, if it has left or that was more than 30 days ago;
    /// otherwise `null`.
    pub silent_since: Option<crate::Moment>,
    /// Whether the publisher has left the network. Its entries and vouches stay.
    pub has_left: bool,
    /// Check digits to compare by telephone.
    pub check_digits: String,
    /// Why the publisher is or is not a member.
    pub path: AdmissionPath,
    /// Up to 64 stored versions of the publisher's catalog head, newest first.
    pub heads: Vec<HeadInfo>,
    /// Other publishers that claim the same AGS.
    pub rivals: Vec<Publisher>,
    /// Evidence that the publisher signed two conflicting catalog versions, if any.
    pub conflict: Option<ConflictInfo>,
}

/// Why a publisher is or is not a member.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct AdmissionPath {
    /// The rule under which the publisher is a member.
    pub rule: AdmissionRule,
    /// Members with a valid vouch for this publisher.
    pub vouchers: Vec<Publisher>,
    /// The reason why the publisher is not a member; `null` for a member.
    pub standing: Option<PendingStatus>,
    /// The membership conditions that the publisher does not meet.
    pub lacks: Vec<UnmetCondition>,
}

/// The rule under which a publisher qualifies as a member.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum AdmissionRule {
    /// The charter lists the publisher as a current or former trustee.
    Founding,
    /// Enough members vouch for the publisher.
    Vouched,
    /// No rule applies; the publisher is pending.
    None,
}

/// A stored catalog head.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct HeadInfo {
    pub epoch: u64,
    pub seq: u64,
    /// SHA-256 of the head, 64 hex digits.
    pub digest: String,
    /// Digest of the preceding catalog head; `null` for the first head.
    pub prev: Option<String>,
    /// Signing time.
    pub issued: Moment,
    /// Number of entries in the catalog, including withdrawn ones.
    pub count: u64,
    pub link: HeadLink,
    /// Time at which this node stored the head; `null` if that was before the node last started.
    pub received_unix_ms: Option<u64>,
    /// Time at which the head arrived by gossip; `null` if it arrived in another way or before the
    /// node last started.
    pub heard_unix_ms: Option<u64>,
}

/// How a catalog head relates to the previous stored head.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum HeadLink {
    /// The head is the first one signed with its key.
    First,
    /// The head directly follows the previous stored head.
    Linked,
    /// This node does not have the preceding head.
    Gap,
    /// The head is the oldest one that this node stores.
    Oldest,
}

/// Two different catalog heads with the same sequence number.
///
/// The cause is a restored backup, a cloned machine or a stolen key.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct ConflictInfo {
    pub epoch: u64,
    pub seq: u64,
    /// The two conflicting heads. The second one takes precedence.
    pub heads: [ConflictHead; 2],
}

/// One of two conflicting catalog heads.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct ConflictHead {
    /// SHA-256 of the head, 64 hex digits.
    pub digest: String,
    /// Time of signing, by the signer's clock.
    pub issued: Moment,
}

impl Document for PublisherData {
    const SCHEMA: &'static str = "kreisnetz.publisher/1";
}
