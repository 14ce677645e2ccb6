//! `kreisnetz.publisher/1`: one publisher with its identity, heads and membership.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Document;
use crate::{Moment, PendingStatus, Publisher, UnmetCondition};

/// One publisher in full: its identity, heads and membership.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct PublisherData {
    pub publisher: Publisher,
    /// Date of its last head if that is older than 30 days, otherwise `null`.
    #[serde(default)]
    pub silent_since: Option<crate::Moment>,
    /// Check digits to compare by telephone.
    pub check_digits: String,
    /// Why the publisher is or is not a member.
    pub path: AdmissionPath,
    /// Up to 64 stored heads, newest first.
    pub heads: Vec<HeadInfo>,
    /// Other identities that claim the same AGS.
    pub rivals: Vec<Publisher>,
    /// Two heads of the current epoch with the same sequence number, if any are known.
    pub conflict: Option<ConflictInfo>,
}

/// Why a publisher is or is not a member.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct AdmissionPath {
    /// The rule that admits it.
    pub rule: AdmissionRule,
    /// Members whose vouch for this publisher counts. At most one member is listed per AGS.
    pub vouchers: Vec<Publisher>,
    /// Status of a non-member.
    pub standing: Option<PendingStatus>,
    /// The conditions of membership that are not met.
    pub lacks: Vec<UnmetCondition>,
}

/// The rules by which a publisher can be a member.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum AdmissionRule {
    /// The charter names it as a trustee or former trustee.
    Founding,
    /// The local policy allows it.
    Allowed,
    /// Members vouch for it.
    Vouched,
    /// No rule applies; the publisher is pending.
    None,
}

/// A stored head and its link to the previous one.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct HeadInfo {
    pub epoch: u64,
    pub seq: u64,
    /// SHA-256 of the head, 64 hex digits.
    pub digest: String,
    /// Digest of the head before; `null` for the first.
    pub prev: Option<String>,
    /// Signing time.
    pub issued: Moment,
    /// Number of leaves, including tombstones.
    pub count: u64,
    pub link: HeadLink,
    /// Time at which this node stored the head; `null` after a restart.
    pub received_unix_ms: Option<u64>,
    /// Time at which the head arrived by gossip; `null` if it arrived otherwise or before the node
    /// started.
    pub heard_unix_ms: Option<u64>,
}

/// Relation of a head to the previous stored head.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum HeadLink {
    /// First head of its epoch.
    First,
    /// `prev` is the previous stored head.
    Linked,
    /// `prev` is a head that this node does not have.
    Gap,
    /// Oldest stored head.
    Oldest,
}

/// Two different heads with the same sequence number. This happens if the publisher's machine was
/// restored or cloned, or if its key was stolen. The catalog is not affected.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct ConflictInfo {
    pub epoch: u64,
    pub seq: u64,
    /// In ascending order of rank.
    pub heads: [ConflictHead; 2],
}

/// One head of a conflict.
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
