//! `kreisnetz.publisher/1`: one publisher with its identity, heads and membership.

use serde::{Deserialize, Serialize};

use super::Document;
use crate::{LackNote, Moment, PendingStanding, Publisher};

/// One publisher in full: its identity, heads and membership.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct PublisherData {
    /// The publisher.
    pub publisher: Publisher,
    /// Date of its last head if that is older than 30 days, otherwise `null`.
    #[serde(default)]
    pub silent_since: Option<crate::Moment>,
    /// The digits that two people compare by telephone.
    pub check_digits: String,
    /// Why it belongs to the network, or that it does not.
    pub path: AdmissionPath,
    /// Its last heads that are held here, newest first; at most 64.
    pub heads: Vec<HeadNote>,
    /// Other identities that claim the same official key.
    pub rivals: Vec<Publisher>,
    /// Two heads of the current epoch with the same number, if any are known.
    pub conflict: Option<ConflictNote>,
}

/// The reasons for which a publisher is a member.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct AdmissionPath {
    /// The rule that admits it.
    pub rule: AdmissionRule,
    /// The members whose vouches for it count, one for each AGS.
    pub vouchers: Vec<Publisher>,
    /// Where it stands, where it does not belong to the network.
    pub standing: Option<PendingStanding>,
    /// The conditions of membership that are not met.
    pub lacks: Vec<LackNote>,
}

/// The rules by which a publisher can be a member.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum AdmissionRule {
    /// The charter names it as a trustee or former trustee.
    Founding,
    /// The local policy takes it.
    Allowed,
    /// Members vouch for it.
    Vouched,
    /// None does: it is pending.
    None,
}

/// A stored head, and how it follows the one before.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct HeadNote {
    /// Epoch of the head.
    pub epoch: u64,
    /// Number of the head within its epoch.
    pub seq: u64,
    /// SHA-256 of its bytes, 64 hex digits.
    pub digest: String,
    /// Digest of the head before; `null` for the first.
    pub prev: Option<String>,
    /// When it was signed.
    pub issued: Moment,
    /// Its entries, withdrawn ones too while their tombstones last.
    pub count: u64,
    /// How it goes on from the head held before it.
    pub link: HeadLink,
    /// When this node stored it, in milliseconds since 1970; `null` after a restart.
    pub received_unix_ms: Option<u64>,
    /// When gossip brought it here, in milliseconds since 1970; `null` where it came otherwise, or
    /// before the node started.
    pub heard_unix_ms: Option<u64>,
}

/// How a head is linked to the one before it.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum HeadLink {
    /// It is the first of its epoch.
    First,
    /// It names the head that is held before it.
    Linked,
    /// It names another one, which this node does not hold.
    Gap,
    /// It is the oldest that is held here.
    Oldest,
}

/// Two heads with one number: the publisher's machine was restored or cloned, or its key was stolen.
/// The conflict has no effect on the catalog.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct ConflictNote {
    /// Epoch of both heads.
    pub epoch: u64,
    /// Number of both heads.
    pub seq: u64,
    /// The lower head, then the higher one.
    pub heads: [ConflictHead; 2],
}

/// One head of a conflict.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct ConflictHead {
    /// SHA-256 of its bytes, 64 hex digits.
    pub digest: String,
    /// Time of signing, by the signer's clock.
    pub issued: Moment,
}

impl Document for PublisherData {
    const SCHEMA: &'static str = "kreisnetz.publisher/1";
}
