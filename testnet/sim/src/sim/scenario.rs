//! Scenario files, which describe the nodes, links, events and expected outcome of a run in TOML.
//!
//! The built-in scenarios are in `testnet/sim/scenarios/`. Unknown keys are rejected.

mod membership;

use std::path::PathBuf;

use serde::Deserialize;

use super::clock::{MILLISECOND, Micros, SECOND};

pub(crate) use self::membership::{DecadePlan, SybilPlan, Vouching};

/// The built-in scenarios, in the order in which `all` runs them.
const BUILT_IN: [(&str, &str); 30] = [
    ("join", include_str!("../../scenarios/join.toml")),
    (
        "quick-join",
        include_str!("../../scenarios/quick-join.toml"),
    ),
    ("bursts", include_str!("../../scenarios/bursts.toml")),
    ("no-gossip", include_str!("../../scenarios/no-gossip.toml")),
    ("refusals", include_str!("../../scenarios/refusals.toml")),
    ("siege", include_str!("../../scenarios/siege.toml")),
    (
        "siege-random",
        include_str!("../../scenarios/siege-random.toml"),
    ),
    ("stalling", include_str!("../../scenarios/stalling.toml")),
    ("islands", include_str!("../../scenarios/islands.toml")),
    ("partition", include_str!("../../scenarios/partition.toml")),
    ("churn", include_str!("../../scenarios/churn.toml")),
    ("crash", include_str!("../../scenarios/crash.toml")),
    (
        "restored-backup",
        include_str!("../../scenarios/restored-backup.toml"),
    ),
    ("clone", include_str!("../../scenarios/clone.toml")),
    ("thief", include_str!("../../scenarios/thief.toml")),
    ("old-keys", include_str!("../../scenarios/old-keys.toml")),
    ("replay", include_str!("../../scenarios/replay.toml")),
    (
        "equivocation",
        include_str!("../../scenarios/equivocation.toml"),
    ),
    (
        "split-view",
        include_str!("../../scenarios/split-view.toml"),
    ),
    ("freeze", include_str!("../../scenarios/freeze.toml")),
    ("recall", include_str!("../../scenarios/recall.toml")),
    (
        "recall-orphaned",
        include_str!("../../scenarios/recall-orphaned.toml"),
    ),
    ("flood", include_str!("../../scenarios/flood.toml")),
    ("admission", include_str!("../../scenarios/admission.toml")),
    ("sybil", include_str!("../../scenarios/sybil.toml")),
    ("decade", include_str!("../../scenarios/decade.toml")),
    ("country", include_str!("../../scenarios/country.toml")),
    ("firewalls", include_str!("../../scenarios/firewalls.toml")),
    (
        "firewalls-hostile",
        include_str!("../../scenarios/firewalls-hostile.toml"),
    ),
    ("besieged", include_str!("../../scenarios/besieged.toml")),
];

/// Maximum number of publishers in a scenario. This is the protocol's own limit.
const PUBLISHERS_MAX: usize = kreisnetz_protocol::limits::PUBLISHERS_MAX;

/// Number of nodes that a scenario may restore from snapshots.
pub(crate) const RESTORED: usize = 2;

#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Scenario {
    /// The scenario's name, which is taken from its file name.
    #[serde(skip)]
    pub(crate) name: String,
    /// One-sentence description.
    pub(crate) about: String,
    /// Number of publishers, each with its own node and catalog.
    pub(crate) publishers: usize,
    /// Initial number of entries per catalog.
    pub(crate) entries: usize,
    /// Simulated size of each entry in bytes.
    #[serde(default = "entry_bytes")]
    pub(crate) entry_bytes: u64,
    /// Whether all nodes start with all catalogs.
    #[serde(default)]
    pub(crate) synced: bool,
    /// Number of nodes that start without other publishers' catalogs, even if `synced` is set.
    /// These nodes have the lowest indices.
    #[serde(default)]
    pub(crate) newcomers: usize,
    /// Number of former signing keys per publisher.
    #[serde(default)]
    pub(crate) former_keys: u64,
    /// Number of hostile non-member peers. They know all former and stolen signing keys.
    #[serde(default)]
    pub(crate) guests: usize,
    /// How many of every thousand changes to existing entries are erasures.
    #[serde(default)]
    pub(crate) erasures: u32,
    /// Overrides the daily download quota per publisher, in bytes.
    pub(crate) intake_bytes_per_day: Option<u64>,
    /// Period over which the nodes start, in seconds.
    #[serde(default)]
    pub(crate) join_over_s: u64,
    /// Duration of the run in seconds. A scripted run ends with its script instead.
    #[serde(default)]
    pub(crate) until_s: u64,
    /// Interval between greetings, in seconds.
    #[serde(default = "reconcile_every_s")]
    pub(crate) reconcile_every_s: u64,
    #[serde(default)]
    pub(crate) links: Links,
    #[serde(default)]
    pub(crate) clocks: Clocks,
    #[serde(default, rename = "publish")]
    pub(crate) publications: Vec<Publications>,
    #[serde(default, rename = "partition")]
    pub(crate) partitions: Vec<Partition>,
    #[serde(default, rename = "outage")]
    pub(crate) outages: Vec<Outages>,
    #[serde(default, rename = "hostile")]
    pub(crate) hostile: Vec<Hostile>,
    pub(crate) crowd: Option<Crowd>,
    pub(crate) firewalls: Option<Firewalls>,
    pub(crate) recall: Option<RecallPlan>,
    pub(crate) vouching: Option<Vouching>,
    pub(crate) sybil: Option<SybilPlan>,
    pub(crate) decade: Option<DecadePlan>,
    pub(crate) suppress: Option<Suppress>,
    pub(crate) siege: Option<Siege>,
    #[serde(default, rename = "copy")]
    pub(crate) copies: Vec<Copied>,
    pub(crate) theft: Option<Theft>,
    #[serde(default)]
    pub(crate) hold: Requirements,
}

/// Kinds of hostile behaviour.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Mode {
    /// Sends old heads as if they were new, and serves old catalogs.
    Replay,
    /// Sends heads and handshakes that belong to another network.
    Foreign,
    /// Signs two heads with the same sequence number and sends each to half of its peers.
    Equivocate,
    /// Forks its catalog into two branches, each several heads long. Each half of the network sees
    /// only one branch.
    SplitView,
    /// Withholds all updates from one victim.
    Freeze,
    /// Withholds all updates from all peers.
    Suppress,
    /// Serves valid heads with mismatched content.
    Mixed,
    /// Advertises heads that do not exist.
    LyingFrontier,
    /// Floods peers with requests.
    Flood,
    /// Sends random bytes.
    Junk,
    /// Sends slow responses that never end.
    Endless,
    /// Announces each head first, and then stalls the download.
    Stall,
    /// Renews invented offers in turn with others, and answers `Absent` after nine seconds.
    Besiege,
    /// Like `Besiege`, but also announces first, stays silent, omits leaves or drips.
    BesiegeAtRandom,
}

impl Mode {
    /// The modes of a [`Crowd`].
    pub(crate) const CROWD: [Self; 11] = [
        Self::Replay,
        Self::Foreign,
        Self::Equivocate,
        Self::SplitView,
        Self::Freeze,
        Self::Suppress,
        Self::Mixed,
        Self::LyingFrontier,
        Self::Flood,
        Self::Junk,
        Self::Endless,
    ];

    /// Returns whether this mode signs two heads with the same sequence number.
    pub(crate) const fn equivocates(self) -> bool {
        matches!(self, Self::Equivocate | Self::SplitView)
    }
}

/// A recall and the adopters of the recalled entry.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct RecallPlan {
    /// The entry's publisher.
    pub(crate) node: String,
    pub(crate) at_s: u64,
    /// The counties that have adopted the entry. They contact its publisher in every reconciliation
    /// round.
    pub(crate) adopters: Vec<String>,
    /// Adopters that are offline when the recall is published. They return only after the publisher
    /// has gone offline.
    #[serde(default)]
    pub(crate) late: Vec<String>,
    /// Seconds after which the publisher's node goes offline permanently.
    pub(crate) away_after_s: Option<u64>,
}

/// Settings for cloning a running node, so that two processes sign with the same key.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Copied {
    pub(crate) node: String,
    pub(crate) at_s: u64,
    /// When the copy is shut down. If `None`, both run until the end.
    pub(crate) until_s: Option<u64>,
    /// Total number of publications on both machines.
    pub(crate) publications: u64,
    /// Period over which the publications are spread, in seconds.
    pub(crate) over_s: u64,
}

/// The theft of a county's signing key and transport key. The county later replaces both.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Theft {
    pub(crate) node: String,
    pub(crate) at_s: u64,
    /// Earliest and latest time at which the county replaces its keys, in seconds.
    pub(crate) recover_s: (u64, u64),
}

/// An attack in which every node that is not listed in `honest` withholds updates.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Suppress {
    pub(crate) from_s: u64,
    pub(crate) honest: Vec<String>,
}

/// Link and storage characteristics.
#[derive(Clone, Debug, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(crate) struct Links {
    /// Range of one-way latency, sampled per pair of nodes.
    pub(crate) latency_ms: (u64, u64),
    /// Maximum extra delay per message. This reorders gossip.
    pub(crate) jitter_ms: u64,
    /// Gossip loss rate, per thousand messages.
    pub(crate) lost: u32,
    /// Gossip duplication rate, per thousand messages.
    pub(crate) doubled: u32,
    /// Number of streams per thousand that fail or stall.
    pub(crate) broken: u32,
    /// Number of requests per thousand that get `Absent`, `Busy` or no response.
    pub(crate) refused: u32,
    /// Uplink bandwidth in kbit/s.
    pub(crate) kbit: u64,
    /// Share of slow nodes, per thousand.
    pub(crate) slow: u32,
    /// Uplink bandwidth of slow nodes in kbit/s.
    pub(crate) slow_kbit: u64,
    /// Range of commit latency.
    pub(crate) store_ms: (u64, u64),
    /// Number of outbound connections that each node maintains.
    pub(crate) anchors: usize,
}

/// Clock skew.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(crate) struct Clocks {
    /// Share of nodes with a skewed clock, per thousand.
    pub(crate) wrong: u32,
    /// Maximum skew in either direction.
    pub(crate) seconds: u32,
}

#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Publications {
    pub(crate) from_s: u64,
    /// Period over which the publications are spread, in seconds.
    pub(crate) over_s: u64,
    pub(crate) count: usize,
    /// Whether these publications are included in the latency statistics.
    #[serde(default)]
    pub(crate) measured: bool,
}

/// A partition that isolates the lowest-numbered nodes.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Partition {
    pub(crate) from_s: u64,
    pub(crate) until_s: u64,
    /// Fraction of the nodes that are isolated, in thousandths.
    pub(crate) share: u32,
    #[serde(default)]
    pub(crate) direction: Direction,
    /// Seconds until a silent connection is closed.
    #[serde(default = "noticed_s")]
    pub(crate) noticed_s: u64,
}

/// Direction of the dropped traffic.
#[derive(Clone, Copy, Debug, Default, Deserialize, Eq, PartialEq)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Direction {
    #[default]
    Both,
    /// Isolated nodes can send but not receive.
    Inward,
    /// Outgoing traffic is dropped: isolated nodes can receive but not send.
    Outward,
}

/// A series of temporary node outages.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Outages {
    pub(crate) from_s: u64,
    pub(crate) over_s: u64,
    pub(crate) count: usize,
    /// Minimum and maximum downtime, in seconds.
    pub(crate) away_s: (u64, u64),
    /// Whether the outages affect only nodes that accept inbound connections.
    #[serde(default)]
    pub(crate) open: bool,
    /// Whether the node crashes instead of stopping cleanly.
    #[serde(default)]
    pub(crate) crash: bool,
    /// Whether the node restarts from a snapshot. Snapshots are only taken of the first
    /// [`RESTORED`] nodes.
    #[serde(default)]
    pub(crate) restored: bool,
    /// Whether the node's last changes reach only one peer, which then goes offline.
    #[serde(default)]
    pub(crate) stranded: bool,
}

/// A node that turns hostile at `from_s`.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Hostile {
    pub(crate) node: String,
    pub(crate) mode: Mode,
    pub(crate) from_s: u64,
    /// Whether this node must end up banned by every honest node that it reached.
    #[serde(default)]
    pub(crate) cut_off: bool,
}

/// A group of hostile nodes that together run every kind of attack. These nodes have the highest
/// indices.
#[derive(Clone, Copy, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Crowd {
    /// Each kind of attack is run by one in this many publishers. For example, 100 means 1%.
    pub(crate) one_each_among: usize,
    pub(crate) from_s: u64,
}

/// A hostile county whose nodes keep changing their peer IDs. It takes over the nodes of the last
/// publishers.
#[derive(Clone, Copy, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Siege {
    pub(crate) nodes: usize,
    pub(crate) mode: Mode,
}

/// Settings for a network with firewalls. Only the first `open` counties accept inbound
/// connections. The nodes use the production dialling logic.
#[derive(Clone, Copy, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Firewalls {
    /// Number of counties that accept inbound connections.
    pub(crate) open: usize,
    /// Maximum number of inbound connections that each reachable county accepts.
    pub(crate) places: usize,
}

/// Requirements checked at the end of a run, in addition to the invariants.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(crate) struct Requirements {
    /// Maximum time from the last disturbance until all honest nodes have converged.
    pub(crate) converged_s: Option<u64>,
    /// Maximum time for a new head to reach a node, at the 99th percentile.
    pub(crate) heads_p99_ms: Option<u64>,
    /// Maximum p99 latency until a node stores a new entry.
    pub(crate) entries_p99_ms: Option<u64>,
    /// Maximum average gossip rate per node in kbit/s, sent plus received.
    pub(crate) gossip_kbit: Option<f64>,
    /// Maximum memory for a node's frontier, in bytes per publisher. Unlike a total, this
    /// limit also applies to a run with fewer publishers.
    pub(crate) frontier_bytes: Option<usize>,
    /// Maximum time for the recall to reach each adopter, in seconds.
    ///
    /// The time starts when the recall is signed. If the publisher is offline, it starts when the
    /// adopter first contacts an honest node that has the recall.
    pub(crate) recalled_s: Option<u64>,
    /// The most that an honest node may receive in answer to its pulls, in KiB.
    pub(crate) pulled_kib: Option<u64>,
    /// Minimum number of adopters that must receive the recall.
    pub(crate) recalled: usize,
    /// Whether the result must equal that of a run without attackers.
    pub(crate) as_without_hostile: bool,
    /// Maximum time, in seconds, that a county behind a firewall may have fewer than three
    /// connections.
    pub(crate) lonely_s: Option<u64>,
    /// Maximum time, in seconds, that evictions may continue after the last disturbance.
    pub(crate) calm_s: Option<u64>,
    /// Whether all honest nodes must store the same proof of each conflict.
    pub(crate) conflict_shown: bool,
    /// Length of the quiet period at the end of the run, in seconds. No honest node may sign or
    /// fetch a catalog during this period.
    pub(crate) at_rest_s: Option<u64>,
    /// Grace period, in seconds, for a new node to catch up. It starts when the node first meets an
    /// honest peer. Afterwards, the node must not show any catalog signed with a replaced key.
    pub(crate) informed_s: u64,
}

#[derive(Debug, thiserror::Error)]
pub(crate) enum ScenarioError {
    #[error("no scenario {wanted:?}; there are {}, and any file", BUILT_IN.map(|(name, _)| name).join(", "))]
    Unknown { wanted: String },
    #[error("{} cannot be read: {source}", path.display())]
    Unreadable {
        path: PathBuf,
        source: std::io::Error,
    },
    #[error("{file}:{line}: {message}")]
    Syntax {
        file: String,
        line: usize,
        message: String,
    },
    #[error("{file}: {rule}")]
    Rule { file: String, rule: &'static str },
}

impl Scenario {
    /// Loads a built-in scenario by name, or else a scenario file by path.
    pub(crate) fn load(wanted: &str) -> Result<Self, ScenarioError> {
        if let Some((name, text)) = BUILT_IN.iter().find(|(name, _)| *name == wanted) {
            return Self::parse(name, &format!("testnet/sim/scenarios/{name}.toml"), text);
        }
        let path = PathBuf::from(wanted);
        if !path.exists() {
            return Err(ScenarioError::Unknown {
                wanted: wanted.to_owned(),
            });
        }
        let text = std::fs::read_to_string(&path)
            .map_err(|source| ScenarioError::Unreadable { path, source })?;
        Self::parse(wanted, wanted, &text)
    }

    pub(crate) fn names() -> impl Iterator<Item = &'static str> {
        BUILT_IN.iter().map(|(name, _)| *name)
    }

    pub(super) fn parse(name: &str, file: &str, text: &str) -> Result<Self, ScenarioError> {
        let mut scenario: Self = toml::from_str(text).map_err(|error| ScenarioError::Syntax {
            file: file.to_owned(),
            line: error
                .span()
                .map_or(1, |span| 1 + text[..span.start].matches('\n').count()),
            message: error.message().to_owned(),
        })?;
        name.clone_into(&mut scenario.name);
        scenario.check(file).map(|()| scenario)
    }

    fn check(&self, file: &str) -> Result<(), ScenarioError> {
        let rules = [
            (
                (2..=PUBLISHERS_MAX).contains(&self.publishers),
                "publishers must be 2 to 16384",
            ),
            (
                self.publishers + self.sybil.as_ref().map_or(0, |plan| plan.identities)
                    <= PUBLISHERS_MAX,
                "publishers and false identities must be 16384 at most",
            ),
            (
                !self.is_scripted() || self.vouching.is_some() && self.synced,
                "`sybil` and `decade` need `vouching` and `synced`",
            ),
            (
                self.decade.is_none_or(|plan| {
                    self.sybil.is_none() && (1..=6).contains(&plan.periods_per_year)
                }),
                "`decade` has 1 to 6 periods a year, and is not combined with `sybil`",
            ),
            (
                self.copies.is_sorted_by_key(|copy| copy.at_s)
                    && (self.copies.is_empty() || self.theft.is_none()),
                "copies are listed by time, and not combined with a theft",
            ),
            (
                self.synced
                    || !self.forks() && self.newcomers + self.guests == 0 && self.theft.is_none(),
                "copies, restores, thefts, guests and newcomers need `synced`",
            ),
            (
                self.vouching.as_ref().is_none_or(|vouching| {
                    (self.synced || vouching.every_days > 0) && vouching.founders > 0
                }),
                "vouching needs a founder and a day",
            ),
            (
                self.entries <= kreisnetz_catalog::ENTRIES_MAX,
                "a catalog has at most 10000 entries",
            ),
            (
                self.links.latency_ms.0 <= self.links.latency_ms.1,
                "latency_ms must be [minimum, maximum]",
            ),
            (
                self.links.kbit > 0 && self.links.slow_kbit > 0,
                "kbit must not be 0",
            ),
            (self.links.anchors > 0, "a node needs an anchor"),
            (
                self.crowd.is_none_or(|crowd| crowd.one_each_among > 0),
                "crowd.one_each_among is out of range",
            ),
            (
                self.is_scripted() || self.last_event_s() < self.until_s,
                "something happens after the end of the run",
            ),
            (
                self.partitions
                    .iter()
                    .all(|partition| partition.from_s < partition.until_s),
                "a partition must end after it begins",
            ),
        ];

        match rules.iter().find(|(holds, _)| !holds) {
            Some((_, rule)) => Err(ScenarioError::Rule {
                file: file.to_owned(),
                rule,
            }),
            None => Ok(()),
        }
    }

    /// Returns whether a script drives the run instead of a fixed schedule.
    pub(crate) const fn is_scripted(&self) -> bool {
        self.sybil.is_some() || self.decade.is_some()
    }

    /// Whether the scenario can fork an honest node's catalog, by cloning the node or restoring it
    /// from a snapshot.
    pub(crate) fn forks(&self) -> bool {
        self.outages.iter().any(|outage| outage.restored) || !self.copies.is_empty()
    }

    /// Returns the time of the last scheduled event, in seconds.
    pub(crate) fn last_event_s(&self) -> u64 {
        let publications = self
            .publications
            .iter()
            .map(|some| some.from_s + some.over_s);
        let partitions = self.partitions.iter().map(|partition| partition.until_s);
        let outages = self
            .outages
            .iter()
            .map(|outage| outage.from_s + outage.over_s + outage.away_s.1);
        let recall = self
            .recall
            .iter()
            .map(|recall| recall.at_s + recall.away_after_s.unwrap_or_default());
        let copies = self
            .copies
            .iter()
            .map(|copy| (copy.at_s + copy.over_s).max(copy.until_s.unwrap_or_default()));

        publications
            .chain(partitions)
            .chain(outages)
            .chain(copies)
            .chain(recall)
            .chain(self.theft.iter().map(|theft| theft.recover_s.1))
            .chain([self.join_over_s])
            .max()
            .unwrap_or_default()
    }

    pub(crate) fn until(&self) -> Micros {
        self.until_s * SECOND
    }
}

impl Default for Links {
    fn default() -> Self {
        Self {
            latency_ms: (10, 60),
            jitter_ms: 5,
            lost: 0,
            doubled: 0,
            broken: 0,
            refused: 0,
            kbit: 10_000,
            slow: 0,
            slow_kbit: 256,
            store_ms: (2, 10),
            anchors: 4,
        }
    }
}

impl Links {
    /// Returns the range of commit latency in microseconds.
    pub(crate) fn store(&self) -> (Micros, Micros) {
        (self.store_ms.0 * MILLISECOND, self.store_ms.1 * MILLISECOND)
    }
}

const fn entry_bytes() -> u64 {
    1_200
}

const fn reconcile_every_s() -> u64 {
    kreisnetz_protocol::limits::RECONCILE_EVERY_MS / 1_000
}

const fn noticed_s() -> u64 {
    60
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn built_in_scenarios_are_valid() {
        for name in Scenario::names() {
            let scenario = Scenario::load(name).unwrap();
            assert!(scenario.about.ends_with('.'), "{name}");
        }
    }

    #[test]
    fn error_for_unknown_key_includes_file_and_line() {
        let text = "about = \"x.\"\npublishers = 3\nentries = 1\nuntil_s = 9\nlatencyms = 7\n";
        let error = Scenario::parse("storm", "storm.toml", text)
            .unwrap_err()
            .to_string();
        assert!(
            error.starts_with("storm.toml:5: unknown field `latencyms`"),
            "{error}"
        );
    }

    #[test]
    fn rejects_events_after_end() {
        let text = "about = \"x.\"\npublishers = 3\nentries = 1\nuntil_s = 9\njoin_over_s = 10\n";
        let error = Scenario::parse("storm", "storm.toml", text).unwrap_err();
        assert!(matches!(error, ScenarioError::Rule { .. }), "{error}");
    }

    #[test]
    fn error_for_unknown_scenario_lists_the_known_ones() {
        let error = Scenario::load("storm").unwrap_err().to_string();
        assert!(error.contains("split-view"), "{error}");
    }
}
