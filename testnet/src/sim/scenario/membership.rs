//! Settings for networks whose members are admitted by vouches.

use serde::Deserialize;

/// Enables admission on every node. In a `synced` network, each non-founder starts with three to
/// five vouches. Otherwise the counties arrive one by one.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Vouching {
    /// Number of trustees in the first charter. They are the first publishers of the cast.
    pub(crate) founders: usize,
    /// Period over which the other publishers arrive.
    #[serde(default)]
    pub(crate) arrive_over_days: u64,
    /// Interval between vouching rounds.
    #[serde(default)]
    pub(crate) every_days: u64,
}

/// Two attacks in which stolen signing keys vouch for false identities.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct SybilPlan {
    /// Number of false counties and partners.
    pub(crate) identities: usize,
    /// Number of false municipalities in the first county of `quorum`.
    pub(crate) municipalities: usize,
    /// The Land (federal state) targeted by the first attack, and the number of county keys stolen
    /// there.
    pub(crate) one_land: (String, usize),
    /// The counties whose keys are stolen in the second attack.
    pub(crate) quorum: Vec<String>,
}

/// A simulation spanning several years. Rates are per thousand counties per year.
#[derive(Clone, Copy, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct DecadePlan {
    pub(crate) years: u64,
    /// Number of active periods per year. The time between them is skipped.
    pub(crate) periods_per_year: u64,
    /// Rate of nodes that stop permanently.
    pub(crate) silent: u64,
    pub(crate) mergers: u64,
    pub(crate) lost_sheets: u64,
    /// Rate of restores. In a restore, a node is down for one period and then restarts from a
    /// snapshot.
    pub(crate) restores: u64,
    /// Rate of signing key thefts. Counties that have stopped permanently can be victims too.
    pub(crate) thefts: u64,
    /// Maximum number of incidents of each kind (mergers, lost sheets, restores and thefts) per
    /// period. Each incident makes all nodes reconcile with their peers.
    pub(crate) incidents_max: usize,
    /// Rate at which counties publish a new file.
    pub(crate) publications: u64,
    /// Rate at which counties request an additional vouch when `status` recommends one.
    pub(crate) follow_advice: u64,
    /// Number of files that a steward stores per pledged GiB. Each county pledges 1 to 4 GiB.
    pub(crate) files_per_gib: u64,
}
