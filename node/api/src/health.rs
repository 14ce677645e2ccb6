//! Health checks, with their severities and messages.
//!
//! `status`, `/health/ready`, the metrics and the exit codes are all derived from the [`CheckId`]
//! table, so they cannot disagree.
//!
//! To add a check, add a row to the table, add the messages `check-<id>`, `check-<id>-hint` and
//! `help-check-<id>`, and call [`Checks::report`] where the problem is detected.

use std::collections::BTreeMap;

use crate::i18n::{Args, Language};
use crate::{Check, Level, NodeState};

macro_rules! checks {
    ($($(#[$doc:meta])* $name:ident $text:literal $level:ident;)+) => {
        /// Stable name of a check; monitoring relies on it.
        #[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
        pub enum CheckId { $($(#[$doc])* $name,)+ }

        impl CheckId {
            /// All checks, in display order.
            pub const ALL: &[Self] = &[$(Self::$name,)+];

            /// Returns the name that JSON, metrics and translations use.
            pub const fn as_str(self) -> &'static str {
                match self { $(Self::$name => $text,)+ }
            }

            /// Returns the severity of a failure of this check.
            pub const fn level(self) -> Level {
                match self { $(Self::$name => Level::$level,)+ }
            }
        }
    };
}

// Use `Error` if the node cannot work until an operator intervenes: the node is not ready,
// `/health/ready` returns 503 and `status` exits with 1. With a `Warning` the node is degraded:
// `/health/ready` returns 200 and `status` exits with 3. Use `Notice` for what another county can cause
// and only it can fix.
checks! {
    /// The node is not running.
    Stopped "stopped" Error;
    /// A component of the running node has failed.
    PartFailed "part_failed" Error;
    /// The disk is full.
    DiskFull "disk_full" Error;
    /// Files needed for the next start are missing or have been replaced.
    FilesLost "files_lost" Error;
    /// The signing key is missing, for example after a restore.
    KeyMissing "key_missing" Error;
    /// The county has moved its node to another machine.
    Moved "moved" Error;
    /// Another machine signed a catalog with this county's key.
    ForeignHead "foreign_head" Warning;
    /// The local catalog was last signed more than 30 days ago.
    Silent "silent" Warning;
    /// The machine's clock is more than a minute off.
    ClockOff "clock_off" Warning;
    /// No node of another member is connected.
    NoPeers "no_peers" Warning;
    /// Members cannot reach any address in `network.external`, or one cannot be published.
    AddressStale "address_stale" Warning;
    /// The node has not compared its catalogs with a peer for too long.
    Lag "lag" Warning;
    /// Blocked or erased entries could not be removed from the disk.
    ErasureOverdue "erasure_overdue" Warning;
    /// There is no disk space for other publishers' catalogs.
    DiskScarce "disk_scarce" Warning;
    /// Free disk space is below the configured threshold.
    DiskLow "disk_low" Warning;
    /// The newest backup is more than a week old.
    BackupOld "backup_old" Warning;
    /// Mail cannot be delivered.
    Mail "mail" Warning;
    /// The file of a proposal cannot be read.
    ProposalDamaged "proposal_damaged" Warning;
    /// Proposals of version 0.11 or earlier are left, which this version does not read.
    ProposalsObsolete "proposals_obsolete" Warning;
    /// Re-encoded pictures cannot be stored or deleted.
    Pictures "pictures" Warning;
    /// The search index is being rebuilt.
    IndexRebuilding "index_rebuilding" Warning;
    /// Changed settings have not been reloaded yet.
    ReloadNeeded "reload_needed" Warning;
    /// The settings were changed, but the new values are invalid.
    SettingsRefused "settings_refused" Warning;
    /// Changed settings require a restart.
    RestartNeeded "restart_needed" Warning;
    /// The local publisher is not a member of the network.
    NotAdmitted "not_admitted" Warning;
    /// The municipality code of this county, or of a publisher it vouches for, is claimed by two
    /// members.
    Disputed "disputed" Warning;
    /// Some data from members requires a newer version of the program.
    UpgradeNeeded "upgrade_needed" Notice;
    /// A newer head has been verified, but its catalog is not stored.
    Behind "behind" Notice;
    /// The same for ten minutes, and this county uses something of that publisher.
    ProviderBehind "provider_behind" Warning;
    /// Some members do not answer, or have missed their weekly renewal.
    MembersSilent "members_silent" Notice;
    /// Own, adopted or backed-up files are damaged, and not repaired yet.
    FilesDamaged "files_damaged" Warning;
    /// This node has the only confirmed copy of another publisher's files, and no backup of it.
    LastCopy "last_copy" Warning;
    /// No intact copy is known of files that this node should keep.
    NoCopy "no_copy" Notice;
    /// This node has no room for files that no other steward holds.
    CopiesRefused "copies_refused" Warning;
    /// The copies for other publishers have reached `assets.total`, or the disk's reserve.
    CopiesFull "copies_full" Notice;
    /// The catalogs have reached the total that a node holds.
    StoreFull "store_full" Warning;
    /// The node uses so much memory that it refuses guests.
    MemoryShort "memory_short" Warning;
    /// The node has recently refused or disconnected members for lack of slots.
    SlotsFull "slots_full" Warning;
    /// Trustees have signed two competing versions of the charter.
    CharterRival "charter_rival" Warning;
    /// The charter blocks one of this county's published entries.
    EntryBlocked "entry_blocked" Warning;
    /// A release that this home has saved or uses has an open warning.
    Recalled "recalled" Warning;
    /// The record of those releases was damaged, and has been set aside.
    HoldingsDamaged "holdings_damaged" Warning;
    /// The last exported site holds an entry that has since been erased, blocked or recalled.
    SiteOutdated "site_outdated" Warning;
    /// Adopted files are hidden because their entry was erased or blocked, and await deletion.
    FilesToDelete "files_to_delete" Warning;
    /// The files of a local or adopted asset are known to have fewer than three copies, or no other
    /// member has confirmed one.
    FewCopies "few_copies" Warning;
    /// Support for an adopted entry is ending, and the notice about it is still unread.
    SupportEnding "support_ending" Warning;
}

impl CheckId {
    /// Whether the check applies only to nodes that have a publisher identity.
    pub const fn needs_identity(self) -> bool {
        matches!(
            self,
            Self::KeyMissing
                | Self::Moved
                | Self::ForeignHead
                | Self::Silent
                | Self::BackupOld
                | Self::NotAdmitted
                | Self::Disputed
                | Self::EntryBlocked
                | Self::FilesToDelete
                | Self::FewCopies
                | Self::ProviderBehind
                | Self::LastCopy
                | Self::SupportEnding
        )
    }
}

/// A node component that can fail independently.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub enum Component {
    /// The thread that stores and signs catalogs.
    Storage,
    Index,
    /// The sockets of the control API.
    Control,
    /// Tracks network membership.
    Admission,
    /// Tracks the addresses of members' nodes.
    Addresses,
    /// Keeps the published `node` entry up to date.
    OwnAddresses,
    /// Stores asset files.
    Files,
    /// Re-signs the local catalog periodically.
    Renewal,
    /// Persists known peers across restarts.
    PeerMemory,
    /// Keeps a reserve of disk space.
    Disk,
    Settings,
    /// Periodically logs how many repeated log lines were suppressed.
    Log,
    /// Queues and delivers mail.
    Mail,
}

impl Component {
    pub const ALL: [Self; 13] = [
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
        Self::Mail,
    ];

    /// Returns the name that the log and translations use.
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
            Self::Mail => "mail",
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
    /// Creates an empty collector whose messages use `language`.
    pub const fn new(language: Language) -> Self {
        Self {
            language,
            failed: BTreeMap::new(),
        }
    }

    /// Returns the language in which to format arguments such as dates and sizes.
    pub const fn language(&self) -> Language {
        self.language
    }

    /// Records a failed check. `args` are the arguments of its message and hint.
    pub fn report(&mut self, id: CheckId, args: &Args) {
        let name = id.as_str();
        let language = self.language;
        let check = Check {
            id: name.to_owned(),
            level: id.level(),
            message: language.text(&format!("check-{name}"), args),
            hint: Some(language.text(&format!("check-{name}-hint"), args)),
        };
        self.failed.insert(id, check);
    }

    /// Returns the failed checks, plus the passed ones if `is_running` is set.
    pub fn finish(mut self, is_running: bool) -> Vec<Check> {
        let ok_message = self.language.say("check-fine");
        let passed = |id: CheckId| Check {
            id: id.as_str().to_owned(),
            level: Level::Ok,
            message: ok_message.clone(),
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

/// Derives the overall state from the most severe check.
pub fn overall_state(checks: &[Check]) -> NodeState {
    match checks.iter().map(|check| check.level).max() {
        Some(Level::Error) => NodeState::NotReady,
        Some(Level::Warning) => NodeState::Degraded,
        Some(Level::Ok | Level::Notice) | None => NodeState::Ready,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns a value for each variable that the message of some check uses.
    fn every_argument() -> Args {
        let mut args = Args::default();
        let messages = include_str!("../locales/en/check.ftl");
        for rest in messages.split('$').skip(1) {
            let name = rest.split([' ', ',', ')', '}']).next().unwrap();
            args.set(name, "1");
        }
        args
    }

    #[test]
    fn every_health_check_is_translated() {
        for (language, id) in Language::ALL
            .into_iter()
            .flat_map(|language| CheckId::ALL.iter().map(move |id| (language, *id)))
        {
            let mut checks = Checks::new(language);
            checks.report(id, &every_argument());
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
    fn components_have_localised_names() {
        for (language, component) in Language::ALL
            .into_iter()
            .flat_map(|language| Component::ALL.map(|component| (language, component)))
        {
            let name = language.say(&format!("part-{}", component.as_str()));
            assert!(
                !name.is_empty() && !name.starts_with("part-"),
                "{component:?}: {name}"
            );
        }
    }

    #[test]
    fn worst_check_determines_state() {
        let checks = |ids: &[CheckId], is_running| {
            let mut checks = Checks::new(Language::English);
            ids.iter()
                .for_each(|id| checks.report(*id, &every_argument()));
            checks.finish(is_running)
        };
        assert_eq!(overall_state(&checks(&[], true)), NodeState::Ready);
        assert_eq!(
            overall_state(&checks(&[CheckId::Lag], true)),
            NodeState::Degraded
        );
        assert_eq!(
            overall_state(&checks(&[CheckId::Lag, CheckId::Moved], true)),
            NodeState::NotReady
        );
        assert_eq!(checks(&[CheckId::Lag], true).len(), CheckId::ALL.len());
        assert_eq!(checks(&[CheckId::Stopped], false).len(), 1);
    }
}
