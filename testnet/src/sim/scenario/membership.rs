//! Settings for networks whose members are admitted by vouches.

use serde::Deserialize;

/// Settings that make every node compute the membership from vouches.
///
/// If the scenario starts `synced`, each county except the founders already has three to five
/// vouches. Otherwise the counties join one by one.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Vouching {
    /// Number of trustees in the first charter. The publishers with the lowest indices are chosen.
    pub(crate) founders: usize,
    /// Period over which the other publishers arrive.
    #[serde(default)]
    pub(crate) arrive_over_days: u64,
    /// Interval between vouching rounds.
    #[serde(default)]
    pub(crate) every_days: u64,
}

/// Settings for two attacks in which thieves use stolen signing keys to vouch for fake identities.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct SybilPlan {
    /// Number of fake counties and partners.
    pub(crate) identities: usize,
    /// Number of fake municipalities. They all claim to belong to the first county listed in
    /// `quorum`.
    pub(crate) municipalities: usize,
    /// The federal state in which the first attack steals keys, and the number of counties whose
    /// keys it steals.
    pub(crate) one_land: (String, usize),
    /// The counties whose keys are stolen in the second attack.
    pub(crate) quorum: Vec<String>,
}

/// Settings for a simulation of several years. Each rate is a number of events per thousand
/// counties per year.
#[derive(Clone, Copy, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct DecadePlan {
    pub(crate) years: u64,
    /// Number of periods per year that are simulated. The time between these periods is skipped.
    pub(crate) periods_per_year: u64,
    /// Rate at which nodes go offline permanently.
    pub(crate) silent: u64,
    pub(crate) mergers: u64,
    pub(crate) lost_sheets: u64,
    /// Rate at which nodes are restored from a snapshot. An affected node is down for one period
    /// first.
    pub(crate) restores: u64,
    /// Rate at which signing keys are stolen. The victim may be a county that is permanently
    /// offline.
    pub(crate) thefts: u64,
    /// Maximum number of mergers, lost root keys, restores and thefts per period. The limit applies
    /// to each kind separately.
    ///
    /// Incidents are expensive to simulate, because each one makes all nodes reconcile.
    pub(crate) incidents_max: usize,
    /// Rate at which counties publish a new file.
    pub(crate) publications: u64,
    /// Rate at which counties ask for an additional vouch when the `status` command recommends one.
    pub(crate) follow_advice: u64,
    /// Number of other counties' files that a node can store per GiB of disk space that it offers.
    /// Each county offers 1 to 4 GiB.
    pub(crate) files_per_gib: u64,
}
