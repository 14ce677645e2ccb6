//! Settings for networks whose members are admitted by vouches.

use serde::Deserialize;

/// Every node runs admission. In a `synced` network, each county that is no founder starts with three
/// to five vouches; otherwise the counties arrive one by one.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Vouching {
    /// The first so many publishers are the trustees of the first charter.
    pub(crate) founders: usize,
    /// Days over which the others arrive.
    #[serde(default)]
    pub(crate) arrive_over_days: u64,
    /// Interval between two days on which members vouch.
    #[serde(default)]
    pub(crate) every_days: u64,
}

/// Two attacks in which stolen signing keys vouch for false identities.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct SybilPlan {
    /// False counties and partners.
    pub(crate) identities: usize,
    /// False municipalities of the first county in `quorum`.
    pub(crate) municipalities: usize,
    /// The Land whose counties are robbed in the first attack, and their number.
    pub(crate) one_land: (String, usize),
    /// The counties that are robbed in the second attack.
    pub(crate) quorum: Vec<String>,
}

/// Years of a network's life. Rates are per thousand counties and year.
#[derive(Clone, Copy, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct DecadePlan {
    pub(crate) years: u64,
    /// Periods of activity; the time between them is skipped.
    pub(crate) periods_per_year: u64,
    /// Nodes that stop for good.
    pub(crate) silent: u64,
    pub(crate) mergers: u64,
    pub(crate) lost_sheets: u64,
    /// Nodes that are off for one period, and then start from a snapshot.
    pub(crate) restores: u64,
    /// Stolen signing keys, of running and silent counties alike.
    pub(crate) thefts: u64,
    /// Maximum number of mergers, lost sheets, restores and thefts in a period, each. Every one costs
    /// all nodes a comparison with their peers.
    pub(crate) incidents_max: usize,
    /// Counties that publish a new file.
    pub(crate) publications: u64,
    /// Counties that ask for one more vouch if `status` advises it.
    pub(crate) follow_advice: u64,
    /// Files of others that fit into a pledged GiB. Counties pledge 1 to 4.
    pub(crate) files_per_gib: u64,
}
