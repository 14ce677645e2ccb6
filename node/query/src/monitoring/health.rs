//! Health checks on a home's data and its running node.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::time::Duration;

use kreisnetz_api::health::{CheckId, Checks, Component};
use kreisnetz_api::i18n::{Args, Language, ago, args, instant, size, utc_day};
use kreisnetz_api::{KeysStatus, moment_of};
use kreisnetz_entries::vocabulary::Stage;
use kreisnetz_home::clock::ClockComparison;
use kreisnetz_home::config::Size;
use kreisnetz_home::{Home, SpaceLevel, proposals};
use kreisnetz_identity::Timestamp;
use kreisnetz_identity::{Class, PublisherId};
use kreisnetz_protocol::Behind;
use kreisnetz_replica::derived::{KnownPublisher, Subject};
use kreisnetz_replica::index::IndexState;

use crate::monitoring::status::Disk;
use crate::sources::stopped::modified_time;
use crate::{ChangedSettings, Connectivity, QueryView, RuntimeStatus, StatusContext};

/// Causes of dial failures that point to a problem in the local network, in the order they should
/// be fixed.
const LOCAL_CAUSES: [&str; 4] = [
    "proxy_unreachable",
    "proxy_password",
    "proxy_refused",
    "certificate",
];
/// Maximum number of dial failures listed in the message.
const DIAL_FAILURES_MAX: usize = 3;
/// Maximum number of publishers that a message names.
const NAMES_MAX: usize = 5;
/// How long a node may have no peer before it warns. A restarted peer is back by then.
const NO_PEERS_AFTER: Duration = Duration::from_mins(2);
/// How long a node may go without comparing its catalogs with a peer before it warns.
const LAG_MAX: Duration = Duration::from_hours(24);
/// How long a node may lack the newest catalog of a publisher whose work it uses before it warns.
const BEHIND_MAX: Duration = Duration::from_mins(10);
/// Age of the newest backup above which a node warns.
const BACKUP_AGE_MAX: Duration = Duration::from_hours(7 * 24);

impl QueryView {
    /// Runs the health checks, except for those on files.
    pub(crate) fn checks(
        &self,
        own: Option<&KnownPublisher>,
        context: &StatusContext<'_>,
        disk: Disk,
        keys: &KeysStatus,
        home: &Home,
        damaged_proposals: &[PathBuf],
    ) -> Checks {
        let mut checks = Checks::new(context.language);
        match context.node {
            Some(node) => {
                self.check_components(&mut checks, node);
                check_settings(&mut checks, node.changed_settings.as_ref());
                self.check_network(&mut checks, node);
            }
            // A reader needs no running node, and neither does a publisher without a server.
            None if own.is_none() || !home.expects_service() => {}
            // After `leave` the service is meant to be off.
            None if keys.epoch.is_none() && own.is_some_and(|own| own.has_left) => {}
            None => checks.report(CheckId::Stopped, &Args::default()),
        }

        check_clock(&mut checks, context.node, self.now);

        if let Some(own) = own {
            check_own_catalog(&mut checks, own, keys, self.now);
            self.check_membership(&mut checks, own, context.node.is_some());
            self.check_copies(&mut checks);
            self.check_upkeep(&mut checks);
            self.check_backup(&mut checks, own, context, home);
        }

        check_proposals(&mut checks, home, damaged_proposals);
        self.check_holdings(&mut checks, home);
        self.check_site(&mut checks, home);
        self.check_charter(&mut checks, context.node);
        self.check_version(&mut checks, context.node);
        self.check_load(&mut checks, context.node);
        check_disk(&mut checks, disk, context.disk_free_min);

        checks
    }

    /// Checks that all node components are working.
    fn check_components(&self, checks: &mut Checks, node: &RuntimeStatus) {
        if !node.lost_files.is_empty() {
            checks.report(
                CheckId::FilesLost,
                &args!["files" => node.lost_files.join(", ")],
            );
        }
        if node.is_erasure_overdue {
            checks.report(CheckId::ErasureOverdue, &Args::default());
        }
        if let Some(problem) = &node.mail {
            checks.report(CheckId::Mail, &problem.args());
        }
        if let Some(why) = &node.picture_error {
            checks.report(CheckId::Pictures, &args!["why" => why]);
        }

        let index = self.index.state();
        let part_name =
            |part: &Component| checks.language().say(&format!("part-{}", part.as_str()));
        let mut failed: Vec<String> = node.failed.iter().map(part_name).collect();
        if index == IndexState::Failed {
            failed.push(part_name(&Component::Index));
        }
        if !failed.is_empty() {
            checks.report(CheckId::PartFailed, &args!["parts" => failed.join(", ")]);
        }
        if index == IndexState::Rebuilding {
            checks.report(CheckId::IndexRebuilding, &Args::default());
        }

        match node.space {
            SpaceLevel::Plenty => {}
            SpaceLevel::Low => checks.report(CheckId::DiskScarce, &Args::default()),
            SpaceLevel::Full => checks.report(CheckId::DiskFull, &Args::default()),
        }
    }

    fn check_network(&self, checks: &mut Checks, node: &RuntimeStatus) {
        let network = &node.network;
        let has_company = self.membership.has_other_members();
        if has_company && network.alone_for >= Some(NO_PEERS_AFTER) {
            let failures = dial_failures(network, checks.language());
            checks.report(
                CheckId::NoPeers,
                &args![
                    "tried" => failures.len(),
                    "tries" => failures.join(", "),
                    "proxy" => network.proxy.as_deref().unwrap_or("none"),
                    "cause" => local_cause(network),
                ],
            );
        }

        if let count @ 1.. = self.silent_members(Some(network)).len() {
            checks.report(CheckId::MembersSilent, &args!["count" => count]);
        }
        if !node.stale_addresses.is_empty() {
            checks.report(
                CheckId::AddressStale,
                &args!["addresses" => node.stale_addresses.join(", ")],
            );
        }

        let lag = network
            .reconciled_at
            .map_or(node.uptime_seconds, |at| self.now.since(at));
        if has_company && lag > LAG_MAX.as_secs() {
            let last = network
                .reconciled_at
                .map(|at| ago(checks.language(), moment_of(at), moment_of(self.now)));
            checks.report(
                CheckId::Lag,
                &args!["ago" => last.unwrap_or_else(|| "never".to_owned())],
            );
        }
    }

    /// Warns if the last backup is too old.
    fn check_backup(
        &self,
        checks: &mut Checks,
        own: &KnownPublisher,
        context: &StatusContext<'_>,
        home: &Home,
    ) {
        let Some(folder) = context.backups else {
            return;
        };
        if own.head.is_none() {
            return;
        }

        let last = self.last_backup(own, Some(folder)).last_at;
        let now = moment_of(self.now);

        // If there is no backup yet, measure from the creation of the home. The transport key's
        // modification time gives that date.
        let since = last.or_else(|| modified_time(&home.transport_key()));
        let age = since.and_then(|since| u64::try_from(now.unix() - since.unix()).ok());
        if age > Some(BACKUP_AGE_MAX.as_secs()) {
            let day = last.map_or_else(
                || "never".to_owned(),
                |last| utc_day(checks.language(), last),
            );
            checks.report(
                CheckId::BackupOld,
                &args!["day" => day, "folder" => folder.display().to_string()],
            );
        }
    }

    fn check_version(&self, checks: &mut Checks, node: Option<&RuntimeStatus>) {
        let is_searched = |subject: &&Subject| {
            self.membership.is_member_or_own(&subject.0) && !self.membership.blocks(subject)
        };
        let entries: Vec<_> = self
            .derived
            .unsupported
            .iter()
            .filter(is_searched)
            .collect();
        let names = self.names(&entries.iter().map(|(id, _)| *id).collect());
        let entries = entries.len();
        let statements = node.map_or(0, |node| node.network.left_out);
        if entries + statements > 0 {
            let args = args!["entries" => entries, "statements" => statements, "names" => names];
            checks.report(CheckId::UpgradeNeeded, &args);
        }
    }

    /// Reports what other publishers cost this node, and names them.
    fn check_load(&self, checks: &mut Checks, node: Option<&RuntimeStatus>) {
        let language = checks.language();
        let catalogs = || {
            let sizes = self.derived.catalog_sizes();
            args!["names" => self.largest(sizes.map(|(known, (_, bytes))| (known, bytes)), language)]
        };
        if self.derived.is_full() {
            checks.report(CheckId::StoreFull, &catalogs());
        }

        let Some(RuntimeStatus { network, files, .. }) = node else {
            return;
        };
        if network.is_short_of_memory {
            checks.report(CheckId::MemoryShort, &catalogs());
        }
        if network.is_short_of_slots {
            checks.report(
                CheckId::SlotsFull,
                &args!["count" => network.traffic.turned_away],
            );
        }
        self.check_behind(checks, &network.behind);
        if !files.refused.is_empty() {
            let mut sizes: BTreeMap<PublisherId, u64> = BTreeMap::new();
            for kept in files
                .kept
                .values()
                .filter(|kept| kept.retention.is_evictable())
            {
                *sizes.entry(kept.set.publisher).or_default() += kept.size();
            }
            let sizes = sizes
                .iter()
                .filter_map(|(id, bytes)| Some((self.derived.publisher(id)?, *bytes)));
            checks.report(CheckId::CopiesFull, &args!["count" => files.refused.len(), "kept" => sizes.clone().count(), "names" => self.largest(sizes, language)]);
        }
    }

    fn check_behind(&self, checks: &mut Checks, behind: &Behind) {
        let Some(first) = behind.values().min() else {
            return;
        };
        let since = instant(checks.language(), moment_of(*first), moment_of(self.now));
        let names = self.names(&behind.keys().copied().collect());
        checks.report(
            CheckId::Behind,
            &args!["count" => behind.len(), "since" => since, "names" => names],
        );

        let adoptions = self
            .derived
            .adoptions_by(self.membership.own)
            .filter(|(_, adoption)| adoption.stage != Stage::Ended);
        let is_overdue = |id: &PublisherId| {
            behind
                .get(id)
                .is_some_and(|since| self.now.since(*since) >= BEHIND_MAX.as_secs())
        };
        let overdue: BTreeSet<_> = adoptions
            .map(|((publisher, _), _)| *publisher)
            .filter(is_overdue)
            .collect();
        if !overdue.is_empty() {
            checks.report(
                CheckId::ProviderBehind,
                &args!["names" => self.names(&overdue)],
            );
        }
    }

    /// Lists the slugs of the first few publishers.
    pub fn names(&self, publishers: &BTreeSet<PublisherId>) -> String {
        let slug = |id| self.derived.slug_of(id);
        let mut names: Vec<String> = publishers.iter().take(NAMES_MAX).map(slug).collect();
        if publishers.len() > NAMES_MAX {
            names.push("…".to_owned());
        }
        names.join(", ")
    }

    /// Lists the voices with the most bytes. A county is named for its municipalities.
    fn largest<'a>(
        &self,
        sizes: impl Iterator<Item = (&'a KnownPublisher, u64)>,
        language: Language,
    ) -> String {
        let mut voices = BTreeMap::new();
        for (known, bytes) in sizes {
            let (sum, named) = voices.entry(known.voice()).or_insert((0, known));
            *sum += bytes;
            if known.identity.class() == Class::County {
                *named = known;
            }
        }

        let mut voices: Vec<_> = voices.into_values().collect();
        voices.sort_by_key(|(bytes, _)| Reverse(*bytes));
        let name = |(bytes, known): &(u64, &KnownPublisher)| {
            format!("{} ({})", known.slug(), size(language, *bytes))
        };
        let names: Vec<_> = voices.iter().take(NAMES_MAX).map(name).collect();
        names.join(", ")
    }

    /// Reports the open warnings about saved releases, and the loss of their record.
    fn check_holdings(&self, checks: &mut Checks, home: &Home) {
        let damaged = home.damaged_holdings();
        if damaged.exists() {
            checks.report(
                CheckId::HoldingsDamaged,
                &args!["path" => damaged.display().to_string()],
            );
        }

        let recalled: Vec<_> = self.unresolved().into_iter().collect();
        if let Some(first) = recalled.first() {
            let args = args!["first" => first, "names" => recalled.join(", ")];
            checks.report(CheckId::Recalled, &args);
        }
    }
}

/// Checks that the configured settings are in effect. `changed` is `None` if they were refused.
fn check_settings(checks: &mut Checks, changed: Option<&ChangedSettings>) {
    let Some(changed) = changed else {
        checks.report(CheckId::SettingsRefused, &Args::default());
        return;
    };
    for (id, keys) in [
        (CheckId::RestartNeeded, &changed.to_restart),
        (CheckId::ReloadNeeded, &changed.to_reload),
    ] {
        if !keys.is_empty() {
            checks.report(id, &args!["keys" => keys.join(", ")]);
        }
    }
}

fn check_clock(checks: &mut Checks, node: Option<&RuntimeStatus>, now: Timestamp) {
    let clock = ClockComparison::new(now, node.and_then(|node| node.network.clock));
    if clock.is_skewed() {
        let [own, others] = clock.local_times();
        checks.report(CheckId::ClockOff, &args!["own" => own, "others" => others]);
    }
}

fn check_proposals(checks: &mut Checks, home: &Home, damaged: &[PathBuf]) {
    if proposals::has_obsolete(home.root()) {
        let folder = home.resolve(proposals::FOLDER).display().to_string();
        checks.report(CheckId::ProposalsObsolete, &args!["folder" => folder]);
    }
    if !damaged.is_empty() {
        let files: Vec<_> = damaged.iter().map(|path| path.to_string_lossy()).collect();
        let args = args!["files" => files.join(", ")];
        checks.report(CheckId::ProposalDamaged, &args);
    }
}

/// Formats the recent dial failures, without duplicates.
fn dial_failures(network: &Connectivity, language: Language) -> Vec<String> {
    let mut tries = Vec::new();
    for dial in &network.failed_dials {
        let reason = language.say(&format!("unreached-{}", dial.cause));
        let text = match &dial.address {
            Some(address) => format!("{address}: {reason}"),
            None => reason,
        };
        if !tries.contains(&text) {
            tries.push(text);
        }
    }
    tries.truncate(DIAL_FAILURES_MAX);
    tries
}

/// Returns the local network problem that makes dials fail, or `"unknown"`.
fn local_cause(network: &Connectivity) -> &'static str {
    let has = |cause: &&str| network.failed_dials.iter().any(|dial| dial.cause == *cause);
    LOCAL_CAUSES.into_iter().find(has).unwrap_or("unknown")
}

fn check_own_catalog(checks: &mut Checks, own: &KnownPublisher, keys: &KeysStatus, now: Timestamp) {
    if keys.epoch.is_none() {
        checks.report(
            CheckId::KeyMissing,
            &args!["left" => u64::from(own.has_left)],
        );
    }
    if let count @ 1.. = keys.foreign_heads.count {
        checks.report(CheckId::ForeignHead, &args!["count" => count]);
    }

    let Some(head) = &own.head else { return };
    if keys.moved {
        checks.report(CheckId::Moved, &Args::default());
    } else if own.is_silent(now) && !own.has_left {
        let day = utc_day(checks.language(), moment_of(head.issued));
        checks.report(CheckId::Silent, &args!["day" => day]);
    }
}

fn check_disk(checks: &mut Checks, disk: Disk, min: Size) {
    let wanted = min.bytes();
    if let Some(free) = disk.free_bytes.filter(|free| *free < wanted) {
        let format_size = |bytes| size(checks.language(), bytes);
        checks.report(
            CheckId::DiskLow,
            &args!["free" => format_size(free), "wanted" => format_size(wanted)],
        );
    }
}
