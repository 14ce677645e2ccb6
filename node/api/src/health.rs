//! Health checks, with their severities and messages.
//!
//! `status`, `/health/ready`, the metrics and the exit codes are all derived from the [`CheckId`]
//! table, so they cannot disagree.
//!
//! To add a check, add a row to the table, and call [`Checks::report`] where the problem is
//! detected, with the new messages `check-<id>` and `check-<id>-hint`. The compiler then asks for
//! these two, for the summary `web-health-<id>` and for the explanation `help-check-<id>`.

use std::collections::BTreeMap;
use std::fmt;

use serde::{Deserialize, Serialize};

use crate::i18n::{Label, Message, msg};
use crate::{Check, Level, NodeState, UnreachablePeer, UnreachedReason};

macro_rules! checks {
    ($($(#[$doc:meta])* $name:ident $text:literal $level:ident;)+) => {
        /// Stable name of a check; monitoring relies on it.
        #[derive(Clone, Copy, Debug, Deserialize, Eq, Label, Ord, PartialEq, PartialOrd, Serialize)]
        #[label(summary = "web-health-{}", explanation = "help-check-{}")]
        pub enum CheckId { $($(#[$doc])* #[serde(rename = $text)] $name,)+ }

        impl CheckId {
            /// All checks, in display order.
            pub const ALL: &[Self] = &[$(Self::$name,)+];

            /// Returns the name that JSON, metrics and `help` use.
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
// and only it can fix, and for what is not known yet.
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
    /// Members reach no address in `network.external`, one cannot be published, or a web address fails.
    AddressStale "address_stale" Warning;
    /// The node's web address has not been tested since the node started.
    AddressUntested "address_untested" Notice;
    /// The node has not compared its catalogs with a peer for too long.
    Lag "lag" Warning;
    /// Blocked or erased entries could not be removed from the disk.
    ErasureOverdue "erasure_overdue" Warning;
    /// Free disk space is running out.
    DiskLow "disk_low" Warning;
    /// The newest backup is more than a week old.
    BackupOld "backup_old" Warning;
    /// Mail cannot be delivered.
    Mail "mail" Warning;
    /// This county has saved or adopted something, and `mail.relay` is empty.
    NoMail "no_mail" Warning;
    /// The file of a proposal cannot be read.
    ProposalDamaged "proposal_damaged" Warning;
    /// Re-encoded pictures cannot be stored or deleted.
    Pictures "pictures" Warning;
    /// The search index is being rebuilt.
    IndexRebuilding "index_rebuilding" Warning;
    /// The settings have changed since the node started. They need a restart, or are invalid.
    SettingsChanged "settings_changed" Warning;
    /// The local publisher is not a member of the network.
    NotAdmitted "not_admitted" Warning;
    /// The AGS of this county, or of a publisher it vouches for, is claimed by two
    /// members.
    Disputed "disputed" Warning;
    /// Some data from members requires a newer version of the program.
    UpgradeNeeded "upgrade_needed" Notice;
    /// A newer head has been verified, but its catalog is not stored.
    Behind "behind" Notice;
    /// The same for ten minutes, and this county uses something of that publisher.
    ProviderBehind "provider_behind" Warning;
    /// Own or adopted files are damaged, and not repaired yet.
    FilesDamaged "files_damaged" Warning;
    /// Nobody supplies some files that this node should keep.
    NoCopy "no_copy" Notice;
    /// This node has no room for files whose first keeper it is.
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
    LocalReleasesDamaged "local_releases_damaged" Warning;
    /// The last exported site holds an entry that has since been erased, blocked or recalled.
    SiteOutdated "site_outdated" Warning;
    /// Adopted files are hidden because their entry was erased or blocked, and await deletion.
    FilesToDelete "files_to_delete" Warning;
    /// None of the keepers that this node has visited has some of its own files.
    NoKeeper "no_keeper" Warning;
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
                | Self::NoKeeper
                | Self::NoMail
                | Self::ProviderBehind
                | Self::SupportEnding
        )
    }
}

/// Stable name of one of `doctor`'s connection tests.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum ProbeId {
    Targets,
    Proxy,
    Name,
    Tcp,
    #[serde(rename = "tcp_443")]
    Tcp443,
    Tunnel,
    Https,
    Certificate,
    OwnCertificate,
    Clock,
    Upload,
    Wait,
    Peer,
    Slots,
    Reached,
}

/// The id of a [`Check`]. In JSON it is a plain string.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(untagged)]
pub enum CheckName {
    Health(CheckId),
    Probe(ProbeId),
}

impl CheckName {
    /// Returns the id, if this is a health check.
    pub const fn health(&self) -> Option<CheckId> {
        match self {
            Self::Health(id) => Some(*id),
            Self::Probe(_) => None,
        }
    }

    /// Describes a failure of the check for all staff, so without addresses or paths.
    pub fn summary(&self) -> Message {
        match self.health() {
            Some(id) => id.summary(),
            None => msg!("check-failed", name = %self),
        }
    }
}

impl From<CheckId> for CheckName {
    fn from(id: CheckId) -> Self {
        Self::Health(id)
    }
}

impl From<ProbeId> for CheckName {
    fn from(id: ProbeId) -> Self {
        Self::Probe(id)
    }
}

impl PartialEq<CheckId> for CheckName {
    fn eq(&self, id: &CheckId) -> bool {
        self.health() == Some(*id)
    }
}

impl fmt::Display for CheckName {
    /// Writes the name as JSON spells it.
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.serialize(formatter)
    }
}

/// A node component that can fail independently.
#[derive(Clone, Copy, Debug, Eq, Label, Ord, PartialEq, PartialOrd)]
#[label(label = "part-{}")]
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
    /// Periodically logs how many repeated log lines were suppressed.
    Log,
    /// Queues and delivers mail.
    Mail,
}

impl Component {
    /// Returns the name that the log uses.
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
            Self::Log => "log",
            Self::Mail => "mail",
        }
    }
}

/// Collects the failed checks.
#[derive(Debug, Default)]
pub struct Checks {
    failed: BTreeMap<CheckId, Check>,
}

impl Checks {
    /// Records a failed check.
    pub fn report(&mut self, id: CheckId, message: Message, hint: Message) {
        self.failed.insert(id, Check::failed(id, message, hint));
    }

    /// Returns the failed checks, plus the passed ones if `is_running` is set.
    pub fn finish(mut self, is_running: bool) -> Vec<Check> {
        let passed = |id: CheckId| Check::passed(id, msg!("check-fine"));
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

/// Returns the hint for [`CheckId::NoPeers`], if the failed dials show what is wrong.
pub fn no_peers_remedy(failed_dials: &[UnreachablePeer]) -> Option<Message> {
    // A node that has nobody to dial waits for others, so its outbound routes do not matter.
    if failed_dials.iter().all(|dial| dial.address.is_none()) {
        return Some(msg!("check-no_peers-inbound-hint"));
    }

    // These are problems of the local network, in the order in which they should be fixed.
    let has = |reason: UnreachedReason| failed_dials.iter().any(|dial| dial.reason == reason);
    if has(UnreachedReason::ProxyUnreachable) {
        Some(msg!("check-no_peers-proxy_unreachable-hint"))
    } else if has(UnreachedReason::ProxyPassword) {
        Some(msg!("check-no_peers-proxy_password-hint"))
    } else if has(UnreachedReason::ProxyScheme) {
        Some(msg!("doctor-proxy-password-hint-scheme"))
    } else if has(UnreachedReason::ProxyRefused) {
        Some(msg!("check-no_peers-proxy_refused-hint"))
    } else if has(UnreachedReason::Certificate) {
        Some(msg!("doctor-certificate-issuer-hint"))
    } else {
        None
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn name_of_a_check_is_a_plain_string() {
        for (name, id) in [
            ("no_peers", CheckName::Health(CheckId::NoPeers)),
            ("tcp_443", CheckName::Probe(ProbeId::Tcp443)),
        ] {
            assert_eq!(id.to_string(), name);
            assert_eq!(json!(id), name);
            assert_eq!(
                serde_json::from_value::<CheckName>(json!(name)).unwrap(),
                id
            );
        }
    }

    #[test]
    fn worst_check_determines_state() {
        let checks = |ids: &[CheckId], is_running| {
            let mut checks = Checks::default();
            for id in ids {
                checks.report(*id, id.summary(), id.explanation());
            }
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
