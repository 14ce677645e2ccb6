//! Settings for networks whose members are admitted by vouches.

use serde::Deserialize;

/// Settings for a network whose members are admitted by vouches.
///
/// If the scenario is `synced`, each county except the founders starts with three to five vouches.
/// Otherwise the counties join one by one.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Vouching {
    /// Number of trustees in the first charter.
    pub(crate) founders: usize,
    /// Number of days over which the publishers that are not founders join the network.
    #[serde(default)]
    pub(crate) arrive_over_days: u64,
    /// Interval between vouching rounds.
    #[serde(default)]
    pub(crate) every_days: u64,
}

/// Settings for attacks in which stolen keys vouch for fake identities.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct SybilPlan {
    /// Number of fake counties and partners.
    pub(crate) identities: usize,
    /// The target of the first attack: a federal state, and the number of keys to steal there.
    pub(crate) one_land: (String, usize),
    /// The counties whose keys are stolen in the second attack.
    pub(crate) quorum: Vec<String>,
}

/// Settings for a simulation of several years. Rates are in events per year per thousand counties.
#[derive(Clone, Copy, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct DecadePlan {
    pub(crate) years: u64,
    /// Number of simulated periods per year. The time between them is skipped.
    pub(crate) periods_per_year: u64,
    /// Rate at which nodes go offline permanently.
    pub(crate) silent: u64,
    pub(crate) departures: u64,
    pub(crate) lost_sheets: u64,
    /// Rate at which nodes are restored from a snapshot.
    pub(crate) restores: u64,
    /// Rate at which signing keys are stolen.
    pub(crate) thefts: u64,
    /// Maximum number of incidents of each type per period. The types are departures, lost root keys,
    /// restores and thefts. Every incident makes all nodes reconcile, which is expensive to
    /// simulate.
    pub(crate) incidents_max: usize,
    /// Rate at which counties publish a new file.
    pub(crate) publications: u64,
    /// Rate at which counties ask for another vouch when they have fewer than recommended.
    pub(crate) follow_advice: u64,
    /// Number of files that fit into one GiB. Each county offers 1 to 4 GiB for other counties'
    /// files.
    pub(crate) files_per_gib: u64,
}
