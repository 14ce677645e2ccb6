//! Responses about vouches, pending publishers and local trust rules.

use kreisnetz_entries::reference::EntryName;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Document;
use crate::Publisher;
use crate::i18n::SuggestedCommand;

/// The result of vouching for a publisher.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct VouchData {
    pub dry_run: bool,
    /// The local publisher.
    pub own: Publisher,
    /// Check digits of the charter in force.
    pub charter_check_digits: String,
    pub given: IssuedVouch,
}

/// The vouches that this county has given.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct VouchesData {
    /// The local publisher.
    pub own: Publisher,
    /// Sorted by slug.
    pub items: Vec<VouchItem>,
}

/// A vouch that was just issued, or that a dry run would issue.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct IssuedVouch {
    /// The publisher being vouched for.
    pub publisher: Publisher,
    /// The publisher's slug, or its id if several identities have that slug.
    pub unique_name: String,
    /// Digest of the change. To approve a dry run, pass it as `shown` in the real request.
    pub shown: String,
    /// The publisher's check digits, which the operator must verify.
    pub check_digits: String,
    /// The entry that contains the vouch, `county/slug`.
    #[serde(rename = "ref")]
    pub reference: EntryName,
    /// Id of another member with the same AGS, if any. Both are disputed while both are members.
    pub held_by: Option<String>,
    /// Epoch of the catalog that contains the vouch.
    pub epoch: u64,
    /// Sequence number of the local catalog before the change.
    pub seq_before: u64,
    /// Sequence number of the local catalog after the change.
    pub seq_after: u64,
    /// Command that undoes the change; `null` if the publisher is then a member by vouches.
    pub undo: Option<SuggestedCommand>,
}

/// One of this county's current vouches for another publisher.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct VouchItem {
    /// The entry that contains the vouch, `county/slug`.
    #[serde(rename = "ref")]
    pub reference: EntryName,
    /// Id of the publisher being vouched for, 64 hex digits.
    pub id: String,
    /// The publisher being vouched for, if this node knows its identity.
    pub publisher: Option<Publisher>,
    pub check_digits: String,
    pub counts: VouchValidity,
}

/// Whether a vouch counts towards a publisher's admission.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum VouchValidity {
    /// The vouch is valid while its author is a member.
    Yes,
    /// The charter or this node blocks the publisher being vouched for.
    Blocked,
    /// The author has issued more vouches than allowed. Only the first ones in slug order count.
    OverLimit,
    /// This node does not know the identity of the publisher being vouched for.
    Unknown,
    /// The publisher's identity does not match the details stated in the vouch.
    Mismatch,
    /// The author is not allowed to vouch for this publisher. Only counties can vouch. A county
    /// cannot vouch for itself.
    NotEligible,
}

/// The publishers that are not members.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct PendingData {
    pub items: Vec<PendingItem>,
    /// Number of ignored membership requests that are not listed.
    pub hidden: u64,
}

/// A publisher that is not a member.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct PendingItem {
    /// Id of the publisher, 64 hex digits.
    pub id: String,
    /// The publisher's self-declared details, if this node has received them.
    pub publisher: Option<Publisher>,
    /// Check digits for verifying the publisher's id over the telephone.
    pub check_digits: String,
    pub standing: PendingStatus,
    /// Id of the member that already has the claimed AGS, if any.
    pub held_by: Option<String>,
    /// Members that vouch for this publisher.
    pub vouchers: Vec<Publisher>,
    /// The membership conditions that the publisher does not meet.
    pub lacks: Vec<UnmetCondition>,
    /// Suggested next command; `null` if other counties have to act.
    pub next: Option<SuggestedCommand>,
}

/// Why a publisher is not a member.
#[derive(
    Clone, Copy, Debug, Deserialize, Eq, JsonSchema, Ord, PartialEq, PartialOrd, Serialize,
)]
#[serde(rename_all = "snake_case")]
pub enum PendingStatus {
    /// The publisher is known, but too few members vouch for it.
    Pending,
    /// The publisher is a former member whose catalog is still stored.
    Lapsed,
    /// Another member has taken over the publisher's AGS.
    Replaced,
    /// The network's charter blocks the publisher.
    BlockedByCharter,
    /// The local policy blocks the publisher.
    Blocked,
    /// The publisher is named in a vouch, but this node does not have its identity document.
    Unknown,
}

/// A membership condition that is not met.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
pub struct UnmetCondition {
    pub what: AdmissionCondition,
    /// The count that the publisher has reached so far.
    pub have: u64,
    /// Required count.
    pub need: u64,
}

#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum AdmissionCondition {
    /// Too few counties vouch for the publisher.
    Counties,
    /// The counties that vouch for the publisher come from too few federal states.
    Laender,
    /// Too few trustees vouch for the publisher. Their vouches would replace the two conditions above.
    Trustees,
    /// The network has its maximum number of members.
    Capacity,
}

/// The local policy for a publisher, with the check digits for verifying its identity.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct TrustData {
    pub dry_run: bool,
    pub publisher: Publisher,
    /// Slug of the entry that `local` is about. Omitted if it is about the publisher.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub entry: Option<String>,
    /// Check digits of `publisher`.
    pub check_digits: String,
    /// Check digits of the charter in force.
    pub charter_check_digits: String,
    pub local: LocalRule,
    /// Whether the operator chose to ignore the publisher's membership request.
    pub ignored: bool,
    /// The decision that the request has made, if any.
    pub decided: Option<Decision>,
    /// Other publishers that lose their membership on this node because of the decision.
    pub lapsing: Vec<Publisher>,
    /// Path of the local policy file.
    pub file: String,
    /// Command that undoes the change.
    pub undo: Option<SuggestedCommand>,
}

/// Local policy for a publisher.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum LocalRule {
    /// No override; the network's admission rule applies.
    None,
    /// Never accepted by this node.
    Blocked,
}

/// An administrator's local decision about a publisher.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Decision {
    /// Never admit the publisher.
    Block,
    /// Hide the publisher's membership request.
    Ignore,
    /// Remove all previous decisions about the publisher.
    Forget,
}

impl Decision {
    /// Updates `data` to show the effect of this decision, without saving it.
    pub fn preview(self, data: &mut TrustData) {
        match self {
            Self::Block => data.local = LocalRule::Blocked,
            Self::Ignore => data.ignored = true,
            Self::Forget => {
                data.local = LocalRule::None;
                data.ignored = false;
            }
        }
    }
}

impl Document for VouchData {
    const SCHEMA: &'static str = "kreisnetz.vouch/2";
}

impl Document for VouchesData {
    const SCHEMA: &'static str = "kreisnetz.vouches/1";
}

impl Document for PendingData {
    const SCHEMA: &'static str = "kreisnetz.pending/1";
}

impl Document for TrustData {
    const SCHEMA: &'static str = "kreisnetz.trust/1";
}
