//! Answers about membership: `kreisnetz.vouch/1`, `kreisnetz.pending/1` and `kreisnetz.trust/1`.

use serde::{Deserialize, Serialize};

use super::Document;
use crate::{Day, Operation, Publisher};

/// The county's own vouches, and the one that was just given.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct VouchData {
    /// Whether nothing was signed.
    pub dry_run: bool,
    /// The publisher that vouches: this node's own.
    pub own: Publisher,
    /// The digits by which others know this publisher.
    pub own_check_digits: String,
    /// The vouch that is given; `null` where they are only listed.
    pub given: Option<VouchGiven>,
    /// The live own vouches as they are afterwards, by the slugs of their entries.
    pub items: Vec<VouchNote>,
}

/// A vouch that was just given, or the plan of it.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct VouchGiven {
    /// The publisher that the vouch is for.
    pub publisher: Publisher,
    /// The digits that were, or are to be, compared.
    pub check_digits: String,
    /// `add`, or `change` where it takes the place of an earlier one.
    pub op: Operation,
    /// The entry that contains the vouch, `county/slug`.
    #[serde(rename = "ref")]
    pub reference: String,
    /// How the digits were compared: `meeting`, `phone`, `letter`.
    pub methods: Vec<String>,
    /// Id of another identity of the same AGS, whose vouch this one ends.
    pub replaces: Option<String>,
    /// Members that lapse as a result.
    pub lapsing: Vec<Publisher>,
    /// Epoch of the head that says it.
    pub epoch: u64,
    /// Number of the own head before.
    pub seq_before: u64,
    /// Number of the own head after.
    pub seq_after: u64,
    /// The command that takes it back.
    pub undo: Option<String>,
}

/// A live vouch of this county.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct VouchNote {
    /// The entry that contains the vouch, `county/slug`.
    #[serde(rename = "ref")]
    pub reference: String,
    /// Id of the publisher that the vouch is for, 64 hex digits.
    pub id: String,
    /// The same, where the identity is known here.
    pub publisher: Option<Publisher>,
    /// The digits of the id.
    pub check_digits: String,
    /// Whether it counts, or why not.
    pub counts: VouchCounts,
}

/// Whether a vouch counts.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum VouchCounts {
    /// It does, wherever its author is a member.
    Yes,
    /// An earlier slug has a vouch for this AGS or partner.
    Duplicate,
    /// Earlier slugs have reached the limit.
    OverLimit,
    /// The identity is not known here.
    Unknown,
    /// The identity is not what the vouch says it is.
    Mismatch,
    /// The author is no county, or the vouch is for itself or for another county's municipality.
    NotEligible,
}

/// Publishers that are not members, and what each lacks.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct PendingData {
    /// One item a publisher.
    pub items: Vec<PendingNote>,
    /// Number of postponed or ignored requests, which are not listed.
    #[serde(default)]
    pub hidden: u64,
}

/// A publisher that is not a member.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct PendingNote {
    /// Id of the publisher, 64 hex digits.
    pub id: String,
    /// Who it claims to be; `null` until its identity is known here.
    pub publisher: Option<Publisher>,
    /// The digits that two people compare by telephone.
    pub check_digits: String,
    /// The reason why it is not a member.
    pub standing: PendingStanding,
    /// Id of a member that has the AGS that it claims.
    pub held_by: Option<String>,
    /// Members that vouch for it.
    pub vouchers: Vec<Publisher>,
    /// The conditions of membership that are not met.
    pub lacks: Vec<LackNote>,
    /// The command that comes next here; `null` where others have to act.
    pub next: Option<String>,
}

/// The reason why a publisher is not a member.
#[derive(Clone, Copy, Debug, Deserialize, Eq, Ord, PartialEq, PartialOrd, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum PendingStanding {
    /// Known, or vouched for by too few.
    Pending,
    /// A former member, whose catalog is still stored.
    Lapsed,
    /// A former member whose AGS now belongs to another member.
    Replaced,
    /// The charter blocks it.
    BlockedByCharter,
    /// The local policy never takes it.
    Blocked,
    /// Somebody vouches for it; its identity is not known here.
    Unknown,
}

/// A condition of membership that is not met.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct LackNote {
    /// The condition that is not met.
    pub what: LackWhat,
    /// How many there are.
    pub have: u64,
    /// How many it takes.
    pub need: u64,
}

/// The kinds of unmet conditions.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum LackWhat {
    /// Vouches from more counties.
    Counties,
    /// Länder of these counties.
    Laender,
    /// The municipality's own county.
    OwnCounty,
    /// The network has its maximum number of members.
    Capacity,
}

/// The local policy for a publisher, and the check digits to compare.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct TrustData {
    /// Whether nothing was written.
    pub dry_run: bool,
    /// The publisher.
    pub publisher: Publisher,
    /// The digits that its people read out.
    pub check_digits: String,
    /// The digits that they are told in return.
    pub own_check_digits: String,
    /// What the local policy says of it.
    pub local: LocalRule,
    /// Whether somebody here said that the digits were compared.
    #[serde(default)]
    pub compared: bool,
    /// Whether its request is not shown any more.
    #[serde(default)]
    pub ignored: bool,
    /// The day until which its request is put off.
    #[serde(default)]
    pub put_off_until: Option<Day>,
    /// What was, or would be, decided: `allow`, `block`, `confirm`, `ignore`, `later` or `forget`.
    #[serde(default)]
    pub decided: Option<String>,
    /// Other publishers that the decision removes from the members on this node.
    #[serde(default)]
    pub lapsing: Vec<Publisher>,
    /// The file of the local policy.
    pub file: String,
    /// The command that reverses what was written.
    pub undo: Option<String>,
}

/// The rule of the local policy for a publisher.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum LocalRule {
    /// Nothing: the rule of the network is in force.
    None,
    /// Taken without vouches, by this node alone.
    Allowed,
    /// Never taken by this node.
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
