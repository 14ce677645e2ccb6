//! The health checks: what can be wrong with a node, how serious it is, and what people are told.
//!
//! [`CheckId`] is the one table. `status`, `/health/ready`, the metrics and the exit codes are all
//! computed from the same checks, so they cannot disagree.
//!
//! To add a check, add a row to the table, the messages `check-<id>` and `check-<id>-hint` in
//! `locales/*/health.ftl` and `help-check-<id>` in `failures.ftl`, and call [`Checks::report`] where
//! the problem is detected.

use std::collections::BTreeMap;

use crate::i18n::{Args, Language};
use crate::{Check, Level, NodeState};

macro_rules! checks {
    ($($(#[$doc:meta])* $name:ident $text:literal $level:ident;)+) => {
        /// Stable name of a check; monitoring relies on it.
        #[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
        pub enum CheckId { $($(#[$doc])* $name,)+ }

        impl CheckId {
            /// Every check, in the order in which people are told.
            pub const ALL: &[Self] = &[$(Self::$name,)+];

            /// Returns the name that JSON, metrics and translations use.
            #[must_use]
            pub const fn as_str(self) -> &'static str {
                match self { $(Self::$name => $text,)+ }
            }

            /// Returns how much it weighs when it fails.
            #[must_use]
            pub const fn level(self) -> Level {
                match self { $(Self::$name => Level::$level,)+ }
            }
        }
    };
}

// An `Error` makes the node not ready: `/health/ready` answers 503, and `status` ends with 1. It is
// for what keeps the node from its work until somebody acts. With a `Warning` the node is degraded:
// 200, and `status` ends with 3.
checks! {
    /// No node runs on this home.
    Stopped "stopped" Error;
    /// Parts of the running node do not work at the moment.
    PartFailed "part_failed" Error;
    /// There is no room for anything on the disk.
    DiskFull "disk_full" Error;
    /// Files are gone that the next start needs, or others lie in their place.
    FilesLost "files_lost" Error;
    /// The home has no signing key, as after a restore.
    KeyMissing "key_missing" Error;
    /// The county has moved to another machine; this one signs nothing.
    Moved "moved" Error;
    /// Another machine signed with this county's key, and nobody has acknowledged it.
    ForeignHead "foreign_head" Warning;
    /// The newest own head is older than 30 days, so others show the publisher as silent.
    Silent "silent" Warning;
    /// The machine's clock is more than a minute off.
    ClockOff "clock_off" Warning;
    /// Fewer peers are connected than the settings want.
    NoPeers "no_peers" Warning;
    /// The catalogs were not compared with a peer's for too long.
    Lag "lag" Warning;
    /// Blocked or erased entries could not be removed from the disk.
    ErasureOverdue "erasure_overdue" Warning;
    /// There is no room for catalogs of others on the disk.
    DiskScarce "disk_scarce" Warning;
    /// Less is free on the disk than the settings want.
    DiskLow "disk_low" Warning;
    /// The newest backup is older than the settings want.
    BackupOld "backup_old" Warning;
    /// The search index is being made anew.
    IndexRebuilding "index_rebuilding" Warning;
    /// Settings were changed that the running node has not read again.
    ReloadNeeded "reload_needed" Warning;
    /// The settings were changed to something that is not accepted.
    SettingsRefused "settings_refused" Warning;
    /// Settings were changed that a running node does not take over.
    RestartNeeded "restart_needed" Warning;
    /// The publisher does not belong to the network.
    NotAdmitted "not_admitted" Warning;
    /// Two members have the AGS of this publisher, or of one that it vouches for.
    Disputed "disputed" Warning;
    /// Statements or entries of members are left out because they need a newer version.
    UpgradeNeeded "upgrade_needed" Warning;
    /// Trustees have signed two competing versions of the charter.
    CharterRival "charter_rival" Warning;
    /// The charter blocks an own entry that is not withdrawn yet.
    EntryBlocked "entry_blocked" Warning;
    /// This county uses what its publisher recalled.
    Recalled "recalled" Warning;
    /// This county uses files that their publisher has not published again since it recovered.
    FilesUnconfirmed "files_unconfirmed" Warning;
    /// Files of own or adopted assets have fewer than three confirmed copies.
    FewCopies "few_copies" Warning;
    /// An adopted entry is losing its support, and nobody has read the message.
    SupportEnding "support_ending" Warning;
    /// Own entries were neither changed nor confirmed for a year.
    EntriesOld "entries_old" Warning;
}

/// A part of the running node that can fail while the others work.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub enum Part {
    /// The thread that stores and signs; it counts as failed while it does not answer.
    Storage,
    /// The search index.
    Index,
    /// The sockets of the control API.
    Control,
    /// Follows who belongs to the network.
    Admission,
    /// Follows where the members' nodes are reached.
    Addresses,
    /// Keeps the published entry `node` true.
    OwnAddresses,
    /// Keeps files of assets.
    Files,
    /// Renews the own head.
    Renewal,
    /// Remembers peers for the next start.
    PeerMemory,
    /// Keeps the reserve on the disk.
    Disk,
    /// Reads the settings again.
    Settings,
    /// Counts repeated lines of the log.
    Log,
}

impl Part {
    /// All parts.
    pub const ALL: [Self; 12] = [
        Self::Storage,
        Self::Index,
        Self::Control,
        Self::Admission,
        Self::Addresses,
        Self::OwnAddresses,
        Self::Files,
        Self::Renewal,
        Self::PeerMemory,
        Self::Disk,
        Self::Settings,
        Self::Log,
    ];

    /// Returns the name that the log and translations use.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Storage => "storage",
            Self::Index => "index",
            Self::Control => "control",
            Self::Admission => "admission",
            Self::Addresses => "addresses",
            Self::OwnAddresses => "own_addresses",
            Self::Files => "files",
            Self::Renewal => "renewal",
            Self::PeerMemory => "peer_memory",
            Self::Disk => "disk",
            Self::Settings => "settings",
            Self::Log => "log",
        }
    }
}

/// Collects the failed checks.
#[derive(Debug)]
pub struct Checks {
    language: Language,
    failed: BTreeMap<CheckId, Check>,
}

impl Checks {
    /// Begins with nothing wrong; findings are told in `language`.
    #[must_use]
    pub const fn new(language: Language) -> Self {
        Self {
            language,
            failed: BTreeMap::new(),
        }
    }

    /// Returns the language for values that differ by it, such as dates and sizes.
    #[must_use]
    pub const fn language(&self) -> Language {
        self.language
    }

    /// Notes that a check fails; `args` fill its sentence and its hint.
    pub fn report(&mut self, id: CheckId, args: &Args) {
        let (name, language) = (id.as_str(), self.language);
        let check = Check {
            id: name.to_owned(),
            level: id.level(),
            message: language.text(&format!("check-{name}"), args),
            hint: Some(language.text(&format!("check-{name}-hint"), args)),
        };
        self.failed.insert(id, check);
    }

    /// Returns the checks that fail, and of a running node those that do not, too; a stopped one
    /// cannot tell.
    #[must_use]
    pub fn finish(mut self, is_running: bool) -> Vec<Check> {
        let fine = self.language.say("check-fine");
        let passed = |id: CheckId| Check {
            id: id.as_str().to_owned(),
            level: Level::Ok,
            message: fine.clone(),
            hint: None,
        };
        let row = |id: &CheckId| {
            self.failed
                .remove(id)
                .or_else(|| is_running.then(|| passed(*id)))
        };
        CheckId::ALL.iter().filter_map(row).collect()
    }
}

/// Returns the state in one word: the worst check decides.
#[must_use]
pub fn state_of(checks: &[Check]) -> NodeState {
    match checks.iter().map(|check| check.level).max() {
        Some(Level::Error) => NodeState::NotReady,
        Some(Level::Warning) => NodeState::Degraded,
        Some(Level::Ok) | None => NodeState::Ready,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_check_has_a_sentence_and_a_next_step_in_both_languages() {
        for (language, id) in Language::ALL
            .into_iter()
            .flat_map(|language| CheckId::ALL.iter().map(move |id| (language, *id)))
        {
            let mut checks = Checks::new(language);
            checks.report(id, &Args::default());
            let row = checks.finish(false).remove(0);
            let texts = [Some(row.message), row.hint].map(Option::unwrap_or_default);
            assert!(
                texts
                    .iter()
                    .all(|text| !text.is_empty() && !text.starts_with("check-")),
                "{id:?}: {texts:?}"
            );
        }
    }

    #[test]
    fn every_part_has_a_name_in_both_languages() {
        for (language, part) in Language::ALL
            .into_iter()
            .flat_map(|language| Part::ALL.map(|part| (language, part)))
        {
            let name = language.say(&format!("part-{}", part.as_str()));
            assert!(
                !name.is_empty() && !name.starts_with("part-"),
                "{part:?}: {name}"
            );
        }
    }

    #[test]
    fn the_worst_check_decides_and_a_stopped_node_tells_only_what_it_sees() {
        let checks = |ids: &[CheckId], is_running| {
            let mut checks = Checks::new(Language::English);
            ids.iter()
                .for_each(|id| checks.report(*id, &Args::default()));
            checks.finish(is_running)
        };
        assert_eq!(state_of(&checks(&[], true)), NodeState::Ready);
        assert_eq!(
            state_of(&checks(&[CheckId::Lag], true)),
            NodeState::Degraded
        );
        assert_eq!(
            state_of(&checks(&[CheckId::Lag, CheckId::Moved], true)),
            NodeState::NotReady
        );
        assert_eq!(checks(&[CheckId::Lag], true).len(), CheckId::ALL.len());
        assert_eq!(checks(&[CheckId::Stopped], false).len(), 1);
    }
}
