//! Membership responses: `kreisnetz.vouch/1`, `kreisnetz.pending/1` and `kreisnetz.trust/1`.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Document;
use crate::{Day, Operation, Publisher};

/// This county's vouches, including the one just issued.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct VouchData {
    pub dry_run: bool,
    /// The local publisher.
    pub own: Publisher,
    /// Check digits of the local publisher.
    pub own_check_digits: String,
    /// The new vouch; `null` when only listing.
    pub given: Option<IssuedVouch>,
    /// All live vouches after the operation, sorted by slug.
    pub items: Vec<VouchItem>,
}

/// A vouch that was just issued, or that a dry run would issue.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct IssuedVouch {
    /// The publisher being vouched for.
    pub publisher: Publisher,
    /// The check digits to compare.
    pub check_digits: String,
    /// `add`, or `change` if it replaces an earlier vouch.
    pub op: Operation,
    /// The entry that contains the vouch, `county/slug`.
    #[serde(rename = "ref")]
    pub reference: String,
    /// How the digits were compared: `meeting`, `phone`, `letter`.
    pub methods: Vec<String>,
    /// Id of another identity with the same AGS, if the new vouch revokes the vouch for it.
    pub replaces: Option<String>,
    /// Members that lose their membership as a result.
    pub lapsing: Vec<Publisher>,
    /// Epoch of the head that contains the vouch.
    pub epoch: u64,
    /// Sequence number of the local head before the change.
    pub seq_before: u64,
    /// Sequence number of the local head after the change.
    pub seq_after: u64,
    /// Command that undoes the change.
    pub undo: Option<String>,
}

/// A live vouch of this county.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct VouchItem {
    /// The entry that contains the vouch, `county/slug`.
    #[serde(rename = "ref")]
    pub reference: String,
    /// Id of the publisher being vouched for, 64 hex digits.
    pub id: String,
    /// That publisher, if its identity is known.
    pub publisher: Option<Publisher>,
    pub check_digits: String,
    pub counts: VouchValidity,
}

/// Whether a vouch counts towards admission, and if not, why.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum VouchValidity {
    /// The vouch counts as long as its author is a member.
    Yes,
    /// The author has several vouches for this AGS or partner. Only the first in slug order counts.
    Duplicate,
    /// The author has too many vouches. They count in slug order, and this one is beyond the limit.
    OverLimit,
    /// The identity is unknown to this node.
    Unknown,
    /// The identity does not match the vouch.
    Mismatch,
    /// The author may not issue this vouch. Only counties can vouch, and a county cannot vouch for
    /// itself or for another county's municipality.
    NotEligible,
}

/// Non-members and their unmet admission conditions.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct PendingData {
    pub items: Vec<PendingItem>,
    /// Number of postponed or ignored requests, which are not listed.
    #[serde(default)]
    pub hidden: u64,
}

/// A publisher that is not a member.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct PendingItem {
    /// Id of the publisher, 64 hex digits.
    pub id: String,
    /// The claimed identity; `null` until it has been received.
    pub publisher: Option<Publisher>,
    /// Check digits to compare by telephone.
    pub check_digits: String,
    pub standing: PendingStatus,
    /// If a member already has the claimed AGS, the id of that member.
    pub held_by: Option<String>,
    /// Members that vouch for it.
    pub vouchers: Vec<Publisher>,
    /// The conditions of membership that are not met.
    pub lacks: Vec<UnmetCondition>,
    /// Suggested next command; `null` if other counties have to act.
    pub next: Option<String>,
}

/// Why a publisher is not a member.
#[derive(
    Clone, Copy, Debug, Deserialize, Eq, JsonSchema, Ord, PartialEq, PartialOrd, Serialize,
)]
#[serde(rename_all = "snake_case")]
pub enum PendingStatus {
    /// Known, but without enough vouches.
    Pending,
    /// A former member, whose catalog is still stored.
    Lapsed,
    /// A former member whose AGS now belongs to another member.
    Replaced,
    /// The charter blocks it.
    BlockedByCharter,
    /// The local policy blocks it.
    Blocked,
    /// Has a vouch, but its identity is unknown to this node.
    Unknown,
}

/// A membership requirement that is not met, with the current and the required count.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct UnmetCondition {
    pub what: AdmissionCondition,
    /// Current count.
    pub have: u64,
    /// Required count.
    pub need: u64,
}

#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum AdmissionCondition {
    /// Too few counties vouch for it.
    Counties,
    /// The vouching counties are in too few Länder.
    Laender,
    /// A municipality lacks the vouch of its own county.
    OwnCounty,
    /// The network has its maximum number of members.
    Capacity,
}

/// The local policy for a publisher, and the check digits to compare.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct TrustData {
    pub dry_run: bool,
    pub publisher: Publisher,
    /// Check digits of `publisher`.
    pub check_digits: String,
    /// Check digits of the local publisher.
    pub own_check_digits: String,
    pub local: LocalRule,
    /// Whether an operator confirmed comparing the check digits.
    #[serde(default)]
    pub compared: bool,
    /// Whether its membership request is hidden.
    #[serde(default)]
    pub ignored: bool,
    /// Day until which its membership request is postponed.
    #[serde(default)]
    pub put_off_until: Option<Day>,
    /// The decision: `allow`, `block`, `confirm`, `ignore`, `later` or `forget`.
    #[serde(default)]
    pub decided: Option<String>,
    /// Other publishers that lose their membership on this node as a result.
    #[serde(default)]
    pub lapsing: Vec<Publisher>,
    /// Path of the local policy file.
    pub file: String,
    /// Command that undoes the change.
    pub undo: Option<String>,
}

/// Local policy for a publisher.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum LocalRule {
    /// No override; the network's admission rule applies.
    None,
    /// Accepted by this node without vouches.
    Allowed,
    /// Never accepted by this node.
    Blocked,
}

impl Document for VouchData {
    const SCHEMA: &'static str = "kreisnetz.vouch/1";
}

impl Document for PendingData {
    const SCHEMA: &'static str = "kreisnetz.pending/1";
}

impl Document for TrustData {
    const SCHEMA: &'static str = "kreisnetz.trust/1";
}
