//! Runs the health checks on the data of a home and the report of its running node.

use kreisnetz_api::health::{CheckId, Checks, Part};
use kreisnetz_api::i18n::{Args, Language, ago, args, day_of, size};
use kreisnetz_api::{Check, OwnHead, Unreached};
use kreisnetz_identity::{SETTLED_SECONDS, Timestamp};

use super::status::{Disk, own_head_of};
use super::stopped::last_written;
use super::{ChangedSettings, NetworkView, QueryView, StatusContext, Thresholds};
use crate::config::Share;
use crate::derived::{KnownPublisher, Subject, recalled};
use crate::home::signing_key::holds;
use crate::home::{Home, Space};
use crate::index::IndexState;
use crate::keys::in_home;
use crate::own_head;
use crate::system::clock::{ClockComparison, moment_of};

/// Why others are not reached, where that lies in the county's own network, as the names of
/// `DialFailure`. The first one has to be mended first.
const OWN_CAUSES: [&str; 4] = [
    "proxy_unreachable",
    "proxy_password",
    "proxy_refused",
    "certificate",
];
/// Nodes of which the sentence says why they were not reached.
const TRIES_TOLD_MAX: usize = 3;

impl QueryView {
    /// Returns the health checks: of a running node all of them, of a stopped one those that fail.
    pub(super) fn checks(
        &self,
        own: &KnownPublisher,
        context: &StatusContext<'_>,
        disk: Disk,
    ) -> Vec<Check> {
        let mut checks = Checks::new(context.language);
        match context.node {
            Some(node) => {
                self.check_parts(&mut checks, node);
                self.check_network(&mut checks, node, &context.thresholds);
            }
            None => checks.report(CheckId::Stopped, &Args::default()),
        }
        let clock = self.clock(own, context.node);
        check_clock(&mut checks, own, clock);
        check_own_head(&mut checks, own, context.node, self.now);
        if let Some(head) = own
            .head
            .as_ref()
            .filter(|head| head.expires < clock.others())
        {
            checks.report(
                CheckId::OwnHeadExpired,
                &args!["until" => day_of(checks.language(), moment_of(head.expires))],
            );
        }
        // By the others' clocks: a wrong one of this machine is not the key's fault.
        check_key(
            &mut checks,
            own,
            clock.others(),
            context.thresholds.key_warn_seconds,
        );
        let home = Home::new(context.store.parent().unwrap_or(context.store));
        check_own_key(&mut checks, own, context.node, &home);
        self.check_standing(&mut checks, own);
        self.check_others(&mut checks, own);
        check_disk(&mut checks, disk, context.thresholds.disk_free_min);
        check_root_keys(&mut checks, &home);
        self.check_backup(&mut checks, own, context, &home);
        checks.finish(context.node.is_some())
    }

    fn clock(&self, own: &KnownPublisher, node: Option<&NetworkView>) -> ClockComparison {
        let difference = node.and_then(|node| node.clock);
        ClockComparison::new(
            self.now,
            difference,
            self.derived.last_signed_by_others(&own.log.publisher()),
        )
    }

    /// Checks whether all of the running node works, with the settings that its people want.
    fn check_parts(&self, checks: &mut Checks, node: &NetworkView) {
        let index = self.index.state();
        let failed = node
            .failed
            .iter()
            .chain((index == IndexState::Failed).then_some(&Part::Index));
        let failed: Vec<String> = failed
            .map(|part| checks.language().say(&format!("part-{}", part.as_str())))
            .collect();
        if !node.lost_files.is_empty() {
            checks.report(
                CheckId::FilesLost,
                &args!["files" => node.lost_files.join(", ")],
            );
        }
        if !failed.is_empty() {
            checks.report(CheckId::PartFailed, &args!["parts" => failed.join(", ")]);
        }
        if index == IndexState::Filling {
            checks.report(CheckId::IndexRebuilding, &Args::default());
        }
        match node.space {
            Space::Plenty => {}
            Space::Scarce => checks.report(CheckId::DiskScarce, &Args::default()),
            Space::None => checks.report(CheckId::DiskFull, &Args::default()),
        }
        match &node.changed_settings {
            None => checks.report(CheckId::SettingsRefused, &Args::default()),
            Some(ChangedSettings {
                to_reload,
                to_restart,
            }) => {
                for (id, keys) in [
                    (CheckId::RestartNeeded, to_restart),
                    (CheckId::ReloadNeeded, to_reload),
                ] {
                    if !keys.is_empty() {
                        checks.report(id, &args!["keys" => keys.join(", ")]);
                    }
                }
            }
        }
    }

    fn check_network(&self, checks: &mut Checks, node: &NetworkView, thresholds: &Thresholds) {
        if node.connected < thresholds.peers_min
            && node.lonely_seconds >= thresholds.no_peers_after_seconds
        {
            let tries = tries(node, checks.language());
            checks.report(
                CheckId::NoPeers,
                &args![
                    "connected" => node.connected,
                    "tried" => tries.len(),
                    "tries" => tries.join(", "),
                    "proxy" => node.proxy.as_deref().unwrap_or("none"),
                    "cause" => cause(node),
                ],
            );
        }
        let lag = node
            .reconciled_at
            .map_or(node.uptime_seconds, |at| self.now.since(at));
        if lag > thresholds.lag_max_seconds {
            let last = node
                .reconciled_at
                .map(|at| ago(checks.language(), moment_of(at), moment_of(self.now)));
            checks.report(
                CheckId::Lag,
                &args!["ago" => last.unwrap_or_else(|| "never".to_owned())],
            );
        }
    }

    /// Checks that backups arrive in their folder, where one is set and there is a catalog.
    fn check_backup(
        &self,
        checks: &mut Checks,
        own: &KnownPublisher,
        context: &StatusContext<'_>,
        home: &Home,
    ) {
        let Some(folder) = context.backups.filter(|_| own.head.is_some()) else {
            return;
        };
        let (last, now) = (
            self.last_backup(own, Some(folder)).last_at,
            moment_of(self.now),
        );
        // A new home is given the same time for its first backup. It is as old as its transport key.
        let since = last.or_else(|| last_written(&home.transport_key()));
        let age = since.and_then(|since| u64::try_from(now.unix() - since.unix()).ok());
        if age > Some(context.thresholds.backup_max_age_seconds) {
            let day = last.map_or_else(
                || "never".to_owned(),
                |last| day_of(checks.language(), last),
            );
            checks.report(
                CheckId::BackupOld,
                &args!["day" => day, "folder" => folder.display().to_string()],
            );
        }
    }

    /// Checks how this county stands in the network.
    fn check_standing(&self, checks: &mut Checks, own: &KnownPublisher) {
        if !self
            .membership
            .admission
            .membership(&own.log.publisher())
            .is_member()
        {
            checks.report(CheckId::NotAdmitted, &Args::default());
        }
        if let Some(days) = self.leaves_within() {
            checks.report(
                CheckId::VouchesExpiring,
                &args!["days" => days.unsigned_abs() as usize],
            );
        }
        // If it was not the county itself, one of its root keys can still stop the claim until
        // then.
        if let Some(pending) = own.log.pending_claims().into_iter().next() {
            let from = day_of(
                checks.language(),
                moment_of(pending.claim.created.plus(SETTLED_SECONDS)),
            );
            checks.report(CheckId::RecoveryClaimed, &args!["from" => from]);
        }
    }

    /// Checks what others did that concerns this county.
    fn check_others(&self, checks: &mut Checks, own: &KnownPublisher) {
        let own = own.log.publisher();
        let is_recalled = |subject: &&Subject| {
            matches!(
                recalled(&self.reader, &self.derived, own, subject),
                Ok(Some(_))
            )
        };
        let subjects = self.derived.ledger.by(own).map(|(subject, _)| subject);
        let recalled: Vec<String> = subjects
            .filter(is_recalled)
            .map(|subject| self.name_of(&subject.0, &subject.1))
            .collect();
        let frozen = self.frozen().filter(|known| known.log.publisher() != own);
        let frozen: Vec<String> = frozen.map(KnownPublisher::slug).collect();
        for (id, names) in [(CheckId::Recalled, recalled), (CheckId::Frozen, frozen)] {
            if let Some(first) = names.first() {
                checks.report(id, &args!["first" => first, "names" => names.join(", ")]);
            }
        }
    }
}

fn check_clock(checks: &mut Checks, own: &KnownPublisher, clock: ClockComparison) {
    let id = match (clock.is_wrong_for(&own.log), clock.is_off()) {
        (true, _) => CheckId::ClockWrong,
        (_, true) => CheckId::ClockOff,
        _ => return,
    };
    let [own, others] = clock.local_times();
    checks.report(id, &args!["own" => own, "others" => others]);
}

/// Says of the last tries why they failed.
fn tries(node: &NetworkView, language: Language) -> Vec<String> {
    let mut tries = Vec::new();
    for Unreached { address, reason } in &node.unreached {
        let reason = language.say(&format!("unreached-{reason}"));
        let told = address
            .as_ref()
            .map_or_else(|| reason.clone(), |address| format!("{address}: {reason}"));
        if !tries.contains(&told) {
            tries.push(told);
        }
    }
    tries.truncate(TRIES_TOLD_MAX);
    tries
}

/// Returns the reason on the county's own side that explains why nobody is reached, where there is
/// one.
fn cause(node: &NetworkView) -> &'static str {
    let has = |cause: &&str| node.unreached.iter().any(|peer| peer.reason == **cause);
    OWN_CAUSES.into_iter().find(has).unwrap_or("unknown")
}

fn check_own_head(
    checks: &mut Checks,
    own: &KnownPublisher,
    node: Option<&NetworkView>,
    now: Timestamp,
) {
    // What root keys voided is replaced by the next publication; it is no contradiction.
    if own.is_voided() && own.log.frozen().is_none() {
        return checks.report(CheckId::OwnHeadVoided, &Args::default());
    }
    match own_head_of(own, node) {
        OwnHead::Conflict => checks.report(CheckId::OwnHeadConflict, &Args::default()),
        OwnHead::Asking => match node.and_then(|node| node.own_line) {
            Some(wait) if wait.is_doubled => {
                checks.report(CheckId::SecondProcess, &Args::default())
            }
            Some(wait) => checks.report(
                CheckId::OwnHeadUnconfirmed,
                &own_head::message_args(&wait, now),
            ),
            None => {}
        },
        OwnHead::Confirmed => {}
    }
}

fn check_key(checks: &mut Checks, own: &KnownPublisher, now: Timestamp, warn_seconds: u64) {
    let Some(delegation) = own.log.delegation() else {
        return checks.report(CheckId::KeyMissing, &Args::default());
    };
    if own
        .log
        .revocations()
        .any(|revocation| revocation.key == delegation.signer)
    {
        return checks.report(CheckId::KeyRevoked, &Args::default());
    }
    let day = |moment| day_of(checks.language(), moment_of(moment));
    let (from, until) = (
        args!["from" => day(delegation.not_before)],
        args!["until" => day(delegation.not_after)],
    );
    if now < delegation.not_before {
        checks.report(CheckId::KeyNotBegun, &from);
    } else if now > delegation.not_after {
        checks.report(CheckId::KeyExpired, &until);
    } else if delegation.not_after.since(now) < warn_seconds {
        checks.report(CheckId::KeyExpiring, &until);
    }
}

/// An older copy of a home brings its key along, though another one may be delegated since.
fn check_own_key(
    checks: &mut Checks,
    own: &KnownPublisher,
    node: Option<&NetworkView>,
    home: &Home,
) {
    let (delegated, here) = (
        own.log.delegation().map(|delegation| delegation.signer),
        node.and_then(|node| node.signing_key),
    );
    if delegated
        .zip(here)
        .is_some_and(|(delegated, here)| delegated != here)
    {
        let key = home.signing_key();
        let is_in_file = delegated.is_some_and(|delegated| holds(&key, delegated).unwrap_or(false));
        let stale = if is_in_file && home.uses_credential() {
            "credential"
        } else {
            "file"
        };
        checks.report(
            CheckId::KeyOther,
            &args!["stale" => stale, "where" => key.display().to_string()],
        );
    }
}

/// Whoever breaks into the node must not find what could replace its keys.
fn check_root_keys(checks: &mut Checks, home: &Home) {
    let folders = in_home(home);
    if !folders.is_empty() {
        let folders: Vec<String> = folders
            .iter()
            .map(|folder| folder.display().to_string())
            .collect();
        checks.report(
            CheckId::RootKeysHere,
            &args!["folders" => folders.join(", ")],
        );
    }
}

fn check_disk(checks: &mut Checks, disk: Disk, min: Share) {
    let wanted = match min {
        Share::Percent(percent) => disk.all_bytes / 100 * u64::from(percent),
        Share::Bytes(size) => size.bytes(),
    };
    if let Some(free) = disk.free_bytes.filter(|free| *free < wanted) {
        let told = |bytes| size(checks.language(), bytes);
        checks.report(
            CheckId::DiskLow,
            &args!["free" => told(free), "wanted" => told(wanted)],
        );
    }
}
