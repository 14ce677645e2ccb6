//! Health checks on a home's data and its running node.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::time::Duration;

use kreisnetz_api::failure::Failure;
use kreisnetz_api::health::{CheckId, Checks, Component, no_peers_remedy};
use kreisnetz_api::i18n::{Language, Message, Value, ago, instant, msg};
use kreisnetz_api::{InboxItem, KeysStatus, RecallInfo, ReleaseLabel, UnreachablePeer, moment_of};
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::vocabulary::Stage;
use kreisnetz_home::clock::ClockComparison;
use kreisnetz_home::{Home, SpaceLevel};
use kreisnetz_identity::PublisherId;
use kreisnetz_identity::Timestamp;
use kreisnetz_protocol::Behind;
use kreisnetz_replica::derived::KnownPublisher;
use kreisnetz_replica::index::IndexState;

use crate::monitoring::status::Disk;
use crate::sources::stopped::modified_time;
use crate::{Connectivity, QueryView, RuntimeStatus, StatusContext};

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
        let key_failure = own.and_then(|own| home.check_keys(own.identity.clone()).err());

        let mut checks = Checks::default();
        match context.node {
            Some(node) => {
                self.check_components(&mut checks, node);
                check_settings(&mut checks, node.changed_settings.as_deref());
                self.check_network(&mut checks, node);
                self.check_somebody_is_told(&mut checks, node);
            }
            // A reader needs no running node, and neither does a publisher without a server.
            None if own.is_none() || !home.expects_service() => {}
            // The node cannot start, and `key_missing` says why.
            None if key_failure.is_some() => {}
            None => checks.report(
                CheckId::Stopped,
                msg!("check-stopped"),
                msg!("check-stopped-hint"),
            ),
        }

        check_clock(&mut checks, context.node, self.now);

        if let Some(own) = own {
            if let Some(failure) = &key_failure {
                report_unusable_key(&mut checks, own, failure);
            }
            check_own_catalog(&mut checks, own, keys, self.now);
            self.check_membership(&mut checks, own, context.node.is_some());
            self.check_upkeep(&mut checks);
            self.check_backup(&mut checks, own, context, home);
        }

        check_proposals(&mut checks, damaged_proposals);
        self.check_local_releases(&mut checks, home);
        self.check_site(&mut checks, home);
        self.check_charter(&mut checks, context.node);
        self.check_version(&mut checks, context.node);
        self.check_load(&mut checks, context.node);
        check_disk(&mut checks, disk, context);

        checks
    }

    /// Checks that all node components are working.
    fn check_components(&self, checks: &mut Checks, node: &RuntimeStatus) {
        if !node.lost_files.is_empty() {
            checks.report(
                CheckId::FilesLost,
                msg!("check-files_lost", files = Value::list(&node.lost_files)),
                msg!("check-files_lost-hint"),
            );
        }
        if node.is_erasure_overdue {
            checks.report(
                CheckId::ErasureOverdue,
                msg!("check-erasure_overdue"),
                msg!("check-erasure_overdue-hint"),
            );
        }
        if let Some(problem) = &node.mail {
            checks.report(CheckId::Mail, problem.message(), problem.hint());
        }
        if let Some(why) = &node.picture_error {
            checks.report(
                CheckId::Pictures,
                msg!("check-pictures", why),
                msg!("check-pictures-hint"),
            );
        }

        let index = self.index.state();
        let mut failed: Vec<_> = node.failed.iter().map(Component::label).collect();
        if index == IndexState::Failed {
            failed.push(Component::Index.label());
        }
        if !failed.is_empty() {
            checks.report(
                CheckId::PartFailed,
                msg!("check-part_failed", parts = Value::list(&failed)),
                msg!("check-part_failed-hint"),
            );
        }
        if index == IndexState::Rebuilding {
            checks.report(
                CheckId::IndexRebuilding,
                msg!("check-index_rebuilding"),
                msg!("check-index_rebuilding-hint"),
            );
        }
    }

    /// Warns if a recall that concerns this county would be mailed to nobody.
    fn check_somebody_is_told(&self, checks: &mut Checks, node: &RuntimeStatus) {
        // `settings_changed` asks for the restart.
        let mut changed = node.changed_settings.iter().flatten();
        if !node.lacks_mail || changed.any(|key| *key == "mail.relay") {
            return;
        }
        let mut adoptions = self.derived.adoptions_by(self.own_id());
        let has_adopted = adoptions
            .any(|(_, adoption)| adoption.stage != Stage::Ended && !adoption.names_product());
        if has_adopted || !self.providers().is_empty() {
            checks.report(
                CheckId::NoMail,
                msg!("check-no_mail"),
                msg!("check-no_mail-hint"),
            );
        }
    }

    fn check_network(&self, checks: &mut Checks, node: &RuntimeStatus) {
        let network = &node.network;
        let has_company = self.membership.has_other_members();
        if has_company && network.alone_for >= Some(NO_PEERS_AFTER) {
            report_no_peers(checks, network);
        }

        if let Some(first) = node.failing_web_addresses.first() {
            let tries = node
                .failing_web_addresses
                .iter()
                .map(UnreachablePeer::describe);
            checks.report(
                CheckId::AddressStale,
                msg!("check-address_stale-web", tries = Value::list(tries)),
                first.inbound_hint(),
            );
        } else if !node.stale_addresses.is_empty() {
            checks.report(
                CheckId::AddressStale,
                msg!(
                    "check-address_stale",
                    addresses = Value::list(&node.stale_addresses)
                ),
                msg!("check-address_stale-hint"),
            );
        }

        if !node.untested_web_addresses.is_empty() {
            let addresses = Value::list(&node.untested_web_addresses);
            checks.report(
                CheckId::AddressUntested,
                msg!("check-address_untested", addresses),
                msg!("check-address_untested-hint"),
            );
        }

        let lag = network
            .reconciled_at
            .map_or(node.uptime_seconds, |at| self.now.since(at));
        if has_company && lag > LAG_MAX.as_secs() {
            let message = match network.reconciled_at {
                Some(at) => msg!("check-lag", ago = ago(moment_of(at), moment_of(self.now))),
                None => msg!("check-lag-never"),
            };
            checks.report(CheckId::Lag, message, msg!("check-lag-hint"));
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
            let message = match last {
                Some(last) => msg!("check-backup_old", folder, day = last.day()),
                None => msg!("check-backup_old-never", folder),
            };
            checks.report(CheckId::BackupOld, message, msg!("check-backup_old-hint"));
        }
    }

    fn check_version(&self, checks: &mut Checks, node: Option<&RuntimeStatus>) {
        let is_searched = |entry_key: &&EntryKey| {
            self.membership.is_member_or_own(&entry_key.publisher)
                && !self.membership.blocks(entry_key)
        };
        let entries: Vec<_> = self
            .derived
            .unsupported
            .iter()
            .filter(is_searched)
            .collect();
        let names = self.names(
            &entries
                .iter()
                .map(|EntryKey { publisher: id, .. }| *id)
                .collect(),
        );
        let entries = entries.len();
        let statements = node.map_or(0, |node| node.network.left_out);
        if entries + statements > 0 {
            checks.report(
                CheckId::UpgradeNeeded,
                msg!("check-upgrade_needed", entries, statements, names),
                msg!("check-upgrade_needed-hint"),
            );
        }
    }

    /// Reports what other publishers cost this node, and names them.
    fn check_load(&self, checks: &mut Checks, node: Option<&RuntimeStatus>) {
        let catalogs = || {
            let sizes = self.derived.catalog_sizes();
            self.largest(sizes.map(|(known, (_, bytes))| (known, bytes)))
        };
        if self.derived.is_full() {
            checks.report(
                CheckId::StoreFull,
                msg!("check-store_full", names = catalogs()),
                msg!("check-store_full-hint"),
            );
        }

        let Some(RuntimeStatus { network, files, .. }) = node else {
            return;
        };
        if network.is_short_of_memory {
            checks.report(
                CheckId::MemoryShort,
                msg!("check-memory_short", names = catalogs()),
                msg!("check-memory_short-hint"),
            );
        }
        if network.is_short_of_slots {
            checks.report(
                CheckId::SlotsFull,
                msg!("check-slots_full", count = network.traffic.turned_away),
                msg!("check-slots_full-hint"),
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
            let kept = sizes.clone().count();
            let names = self.largest(sizes);
            checks.report(
                CheckId::CopiesFull,
                msg!(
                    "check-copies_full",
                    count = files.refused.len(),
                    kept,
                    names
                ),
                msg!("check-copies_full-hint", quota = Value::size(files.quota)),
            );
        }
    }

    fn check_behind(&self, checks: &mut Checks, behind: &Behind) {
        let Some(first) = behind.values().min() else {
            return;
        };
        let since = instant(moment_of(*first), moment_of(self.now));
        let names = self.names(&behind.keys().copied().collect());
        checks.report(
            CheckId::Behind,
            msg!("check-behind", count = behind.len(), since, names),
            msg!("check-behind-hint"),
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
            .map(|(EntryKey { publisher, .. }, _)| *publisher)
            .filter(is_overdue)
            .collect();
        if !overdue.is_empty() {
            checks.report(
                CheckId::ProviderBehind,
                msg!("check-provider_behind", names = self.names(&overdue)),
                msg!("check-provider_behind-hint"),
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

    /// Lists the publishers with the most bytes.
    fn largest<'a>(&self, sizes: impl Iterator<Item = (&'a KnownPublisher, u64)>) -> Value {
        let mut sizes: Vec<_> = sizes.collect();
        sizes.sort_by_key(|(_, bytes)| Reverse(*bytes));
        let name = |(known, bytes): &(&KnownPublisher, u64)| {
            msg!(
                "check-item",
                name = known.slug(),
                detail = Value::size(*bytes)
            )
        };
        Value::list(sizes.iter().take(NAMES_MAX).map(name))
    }

    /// Reports the open warnings about saved releases, and the loss of their record.
    fn check_local_releases(&self, checks: &mut Checks, home: &Home) {
        let damaged = home.damaged_local_releases();
        if damaged.exists() {
            checks.report(
                CheckId::LocalReleasesDamaged,
                msg!("check-local_releases_damaged"),
                msg!("check-local_releases_damaged-hint", path = damaged),
            );
        }

        let Some(first) = self.unresolved().pop_first() else {
            return;
        };
        let mut warnings = Vec::new();
        let names = match self.add_warnings(&mut warnings, |_| true, Language::default()) {
            Ok(()) => Value::list(warnings.iter().map(describe_warning)),
            // The warning matters more than its details.
            Err(_) => Value::list(self.unresolved()),
        };
        let first = warnings
            .first()
            .and_then(InboxItem::affected)
            .unwrap_or_else(|| first.to_string());
        checks.report(
            CheckId::Recalled,
            msg!("check-recalled", names),
            msg!("check-recalled-hint", first),
        );
    }
}

/// Names the entry, the versions and the cause of the open warning of `item`.
fn describe_warning(item: &InboxItem) -> Message {
    let releases = item.unresolved.iter().flat_map(|open| &open.releases);
    let versions = Value::list(releases.map(ReleaseLabel::name));
    // A recall also covers releases that are no longer listed, but its reason was not written about them.
    let is_named = |recall: &&RecallInfo| {
        let mut releases = item.unresolved.iter().flat_map(|open| &open.releases);
        recall.all_clear.is_none() && releases.all(|release| recall.names(release))
    };
    match item.event.recall().filter(is_named) {
        Some(recall) => {
            msg!("check-recalled-reason", ref = item.reference, versions, reason = recall.reason)
        }
        None => {
            msg!("check-recalled-cause", ref = item.reference, versions, cause = item.what().label())
        }
    }
}

/// Checks that the configured settings are in effect. `changed` is `None` if they are invalid.
fn check_settings(checks: &mut Checks, changed: Option<&[&str]>) {
    match changed {
        Some([]) => {}
        Some(keys) => checks.report(
            CheckId::SettingsChanged,
            msg!("check-settings_changed", keys = Value::list(keys)),
            msg!("check-settings_changed-hint"),
        ),
        None => checks.report(
            CheckId::SettingsChanged,
            msg!("check-settings_changed-invalid"),
            msg!("check-settings_changed-invalid-hint"),
        ),
    }
}

fn check_clock(checks: &mut Checks, node: Option<&RuntimeStatus>, now: Timestamp) {
    let clock = ClockComparison::new(now, node.and_then(|node| node.network.clock));
    if clock.is_skewed() {
        let [own, others] = clock.local_times();
        checks.report(
            CheckId::ClockOff,
            msg!("check-clock_off", own, others),
            msg!("check-clock_off-hint"),
        );
    }
}

fn check_proposals(checks: &mut Checks, damaged: &[PathBuf]) {
    if !damaged.is_empty() {
        checks.report(
            CheckId::ProposalDamaged,
            msg!("check-proposal_damaged", files = Value::list(damaged)),
            msg!("check-proposal_damaged-hint"),
        );
    }
}

/// Reports that no member is connected, and lists the recent dial failures without duplicates.
fn report_no_peers(checks: &mut Checks, network: &Connectivity) {
    let mut dials = Vec::new();
    for dial in &network.failed_dials {
        if !dials.contains(&dial) {
            dials.push(dial);
        }
    }
    dials.truncate(DIAL_FAILURES_MAX);
    let tried = dials.len();
    let tries = Value::list(dials.iter().map(|dial| dial.describe()));

    let message = match &network.proxy {
        Some(proxy) => msg!("check-no_peers-proxied", tried, tries, proxy),
        None => msg!("check-no_peers", tried, tries),
    };
    let hint = no_peers_remedy(&network.failed_dials).unwrap_or(msg!("check-no_peers-hint"));
    checks.report(CheckId::NoPeers, message, hint);
}

fn report_unusable_key(checks: &mut Checks, own: &KnownPublisher, failure: &Failure) {
    let message = if own.has_left {
        msg!("check-key_missing-left")
    } else {
        msg!("check-key_missing", why = failure.message())
    };
    let hint = failure.hints().first().cloned();
    let hint = hint.unwrap_or_else(|| msg!("hint-key_missing"));
    checks.report(CheckId::KeyMissing, message, hint);
}

fn check_own_catalog(checks: &mut Checks, own: &KnownPublisher, keys: &KeysStatus, now: Timestamp) {
    if let count @ 1.. = keys.foreign_heads.count {
        checks.report(
            CheckId::ForeignHead,
            msg!("check-foreign_head", count),
            msg!("check-foreign_head-hint"),
        );
    }

    let Some(head) = &own.head else { return };
    if keys.moved {
        checks.report(
            CheckId::Moved,
            msg!("check-moved"),
            msg!("check-moved-hint"),
        );
    } else if own.is_silent(now) && !own.has_left {
        let day = moment_of(head.issued).day();
        checks.report(
            CheckId::Silent,
            msg!("check-silent", day),
            msg!("check-silent-hint"),
        );
    }
}

fn check_disk(checks: &mut Checks, disk: Disk, context: &StatusContext<'_>) {
    let space = context.node.map(|node| node.space);
    if space == Some(SpaceLevel::Full) {
        checks.report(
            CheckId::DiskFull,
            msg!("check-disk_full"),
            msg!("check-disk_full-hint"),
        );
    }

    let wanted = context.disk_free_min;
    if space == Some(SpaceLevel::OwnOnly) {
        checks.report(
            CheckId::DiskLow,
            msg!("check-disk_low-paused"),
            msg!("check-disk_low-hint"),
        );
    } else if let Some(free) = disk.free_bytes.filter(|free| *free < wanted) {
        checks.report(
            CheckId::DiskLow,
            msg!(
                "check-disk_low",
                free = Value::size(free),
                wanted = Value::size(wanted)
            ),
            msg!("check-disk_low-hint"),
        );
    }
}
