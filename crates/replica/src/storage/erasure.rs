//! Deletes blocked data, erased entries and former members' catalogs, and purges their bytes from
//! disk (docs/data-protection.md).

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::{Duration, Instant};

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_catalog::Ranked;
use kreisnetz_entries::Slug;
use kreisnetz_identity::{Digest, PublisherId, Timestamp};

use super::Storage;
use super::erasure_state::Inheritance;
use super::pinned_entries::pinned_versions;
use super::throttle::pause_after;
use crate::derived::{Derived, KnownPublisher, MembershipView};
use kreisnetz_home::store::{open_failure, read_failure, storage_failure};
use kreisnetz_home::{DiskSpace, Home, SpaceLevel, io_failure};

const DAY: u64 = 24 * 60 * 60;
/// Number of days for which a former member's catalog is kept.
const FORMER_MEMBER_RETENTION_DAYS: u64 = 366;
/// How long a replaced store file stays open, so that reads in progress can finish.
const REPLACED_FILE_GRACE: Duration = Duration::from_secs(60);

impl Storage {
    /// Runs all due deletions. Returns the publishers whose catalogs were deleted since the last
    /// call.
    ///
    /// Former members' catalogs are deleted only if `is_settled` is `true`. An error stops the
    /// storage thread.
    pub(super) fn sweep(&mut self, is_settled: bool) -> Result<Vec<PublisherId>, Failure> {
        let replaced = &mut self.erasure.replaced;
        replaced.retain(|(at, _)| at.elapsed() < REPLACED_FILE_GRACE);
        if self.apply_blocks()? {
            self.readmit()?;
        }
        let is_inherited = self.inherit_blocks()?;
        let is_expired = self.expire_erasures()?;
        if self.disk_space.can_write() {
            self.refetch_readmitted(is_settled)?;
            self.expire_former_members(is_settled)?;
        }
        let is_purged = self.rewrite()?;
        let is_done = is_inherited && is_expired && is_purged && !self.has_blocked();
        self.erasure.is_overdue.store(!is_done, Ordering::Relaxed);
        Ok(std::mem::take(&mut self.erasure.deleted))
    }

    /// Deletes blocked entries and catalogs. Returns whether the membership must be recomputed. If
    /// the disk is full, the deletion is left for a later call.
    pub(super) fn apply_blocks(&mut self) -> Result<bool, Failure> {
        if !self.has_blocked() || !self.disk_space.make_space() {
            return Ok(false);
        }
        let charter = Arc::clone(&self.membership.borrow().charter);
        let entries = self.store.block_entries(&charter.blocked_entries);
        let entries = entries.map_err(|error| storage_failure(&error))?;
        self.erasure.charter = Some(charter.digest());
        for (publisher, slug) in &entries {
            tracing::info!(event = "entry_blocked", %publisher, %slug, "deleted an entry blocked by the charter");
        }
        if !entries.is_empty() {
            self.apply_deletion(&entries, None)?;
        }
        let catalogs = self.blocked_catalogs();
        for publisher in &catalogs {
            self.delete_catalog(publisher, "blocked")?;
        }
        Ok(!entries.is_empty() || !catalogs.is_empty())
    }

    /// If a member's entry is erased or blocked, deletes it from the catalogs of the member's
    /// former identities too. Returns `false` if the disk is full.
    pub(super) fn inherit_blocks(&mut self) -> Result<bool, Failure> {
        let (derived, membership) = (
            self.derived.borrow().clone(),
            self.membership.borrow().clone(),
        );
        for (former, _) in catalogs(&derived) {
            let Some(member) = membership.replacement(former) else {
                continue;
            };
            let state = Inheritance {
                member,
                charter: membership.charter.digest(),
                heads: [former, &member].map(|id| self.head_digest(id)),
            };
            if self.erasure.inherited.get(former) == Some(&state) {
                continue;
            }
            let mut blocked = self.unblocked_slugs(former)?;
            let leaves = self.store.reader().leaves(&member).map_err(read_failure)?;
            let erased = leaves.iter().filter(|leaf| leaf.is_erased());
            let erased = &erased.map(|leaf| leaf.slug().clone()).collect() & &blocked;
            blocked.retain(|slug| membership.charter.blocks_entry(&member, slug));
            for (slugs, erased) in [(blocked, None), (erased, Some(self.clock.now()))] {
                if slugs.is_empty() {
                    continue;
                }
                if !self.disk_space.make_space() {
                    return Ok(false);
                }
                let deleted = self.store.inherit_blocks(former, &slugs, erased);
                deleted.map_err(|error| storage_failure(&error))?;
                tracing::info!(event = "blocks_inherited", publisher = %former, %member, entries = slugs.len(), "erased or blocked entries were also deleted from an earlier identity");
                self.erasure.quiet.end = self.erasure.quiet.start;
                let subjects = Vec::from_iter(slugs.into_iter().map(|slug| (*former, slug)));
                self.apply_deletion(&subjects, None)?;
            }
            self.erasure.inherited.insert(*former, state);
        }
        Ok(true)
    }

    /// Returns the unblocked slugs of `publisher`, both from its catalog and from its pinned
    /// entries.
    fn unblocked_slugs(&self, publisher: &PublisherId) -> Result<BTreeSet<Slug>, Failure> {
        let reader = self.store.reader();
        let pinned = pinned_versions(&self.derived.borrow(), self.own()).into_iter();
        let pinned = pinned.filter_map(|(id, slug, _)| (id == *publisher).then_some(slug));
        let leaves = reader.leaves(publisher).map_err(read_failure)?;
        let listed = leaves.iter().map(|leaf| leaf.slug().clone());
        let slugs: BTreeSet<Slug> = listed.chain(pinned).collect();
        Ok(&slugs - &reader.blocked_slugs(publisher).map_err(read_failure)?)
    }

    fn head_digest(&self, publisher: &PublisherId) -> Option<Digest> {
        Some(self.derived.borrow().head(publisher)?.rank().digest)
    }

    /// Deletes the incomplete catalogs of readmitted publishers, so that they are fetched again.
    ///
    /// A catalog is deleted only after its publisher has signed a new head, which shows that the
    /// publisher's node can serve it.
    fn refetch_readmitted(&mut self, is_settled: bool) -> Result<(), Failure> {
        if !is_settled {
            return Ok(());
        }
        let heads = self.store.reader().heads_with_inherited_blocks();
        for (publisher, previous) in heads.map_err(read_failure)? {
            let has_signed = self
                .head_digest(&publisher)
                .is_some_and(|now| now != previous);
            if has_signed && self.membership.borrow().is_member_or_own(&publisher) {
                self.delete_catalog(&publisher, "readmitted with missing entries")?;
            }
        }
        Ok(())
    }

    /// Whether this publisher's catalogs must be rejected.
    pub(super) fn rejects(&self, publisher: &PublisherId) -> bool {
        *publisher != self.own() && self.membership.borrow().is_blocked(publisher)
    }

    fn has_blocked(&self) -> bool {
        let charter = Arc::clone(&self.membership.borrow().charter);
        let is_applied = self.erasure.charter == Some(charter.digest());
        !(is_applied || charter.blocked_entries.is_empty()) || !self.blocked_catalogs().is_empty()
    }

    fn blocked_catalogs(&self) -> Vec<PublisherId> {
        let derived = self.derived.borrow().clone();
        let held = catalogs(&derived).map(|(id, _)| *id);
        held.filter(|id| self.rejects(id)).collect()
    }

    fn delete_catalog(&mut self, publisher: &PublisherId, reason: &str) -> Result<(), Failure> {
        let slugs = self.store.delete_catalog(publisher);
        let slugs = slugs.map_err(|error| storage_failure(&error))?;
        tracing::info!(event = "catalog_deleted", %publisher, reason, "a catalog was deleted");
        let slugs = slugs.into_iter().flatten();
        let subjects = Vec::from_iter(slugs.map(|slug| (*publisher, slug)));
        self.erasure.former_members.remove(publisher);
        self.erasure.inherited.remove(publisher);
        self.erasure.deleted.push(*publisher);
        self.apply_deletion(&subjects, Some(publisher))
    }

    /// Permanently deletes erased entries after their quarantine. Returns `false` if the disk is
    /// full.
    fn expire_erasures(&mut self) -> Result<bool, Failure> {
        let now = self.clock.now();
        let sequence = self.store.reader().sequence().map_err(read_failure)?;
        let is_changed = sequence != self.erasure.sequence;
        if !is_changed && self.erasure.quiet.contains(&now) {
            return Ok(true);
        }
        if !self.disk_space.can_write() {
            let first = self.store.reader().next_quarantine_end();
            return Ok(first.map_err(read_failure)?.is_none_or(|end| now < end));
        }
        if is_changed {
            // A recovery may have restored an adopted version that an attacker had erased.
            self.unpin_unreferenced()?;
        }
        let next = self.store.expire_erasures(now);
        let next = next.map_err(|error| storage_failure(&error))?;
        self.erasure.quiet = now..next.unwrap_or(Timestamp::from_seconds(u64::MAX));
        self.erasure.sequence = sequence;
        Ok(true)
    }

    fn expire_former_members(&mut self, is_settled: bool) -> Result<(), Failure> {
        let (derived, membership) = (
            self.derived.borrow().clone(),
            self.membership.borrow().clone(),
        );
        let (earliest, latest) = time_bounds(&derived, &membership, self.clock.now());
        let former: BTreeMap<PublisherId, Timestamp> = catalogs(&derived)
            .filter(|(id, _)| !membership.is_member_or_own(id))
            .map(|(id, _)| {
                let since = self.erasure.former_members.get(id);
                (*id, since.map_or(latest, |since| latest.min(*since)))
            })
            .collect();
        if former != self.erasure.former_members {
            let stored = self.store.set_former_members(&former);
            stored.map_err(|error| storage_failure(&error))?;
            self.erasure.former_members.clone_from(&former);
        }
        if !is_settled || former.is_empty() {
            return Ok(());
        }
        let is_low_on_space = self.disk_space.level() != SpaceLevel::Plenty;
        let day = |time: Timestamp| time.as_seconds() / DAY;
        for (publisher, since) in former {
            if day(earliest) >= day(since) + FORMER_MEMBER_RETENTION_DAYS {
                self.delete_catalog(&publisher, "not a member for a year")?;
            } else if is_low_on_space && self.disk_space.make_space() {
                self.delete_catalog(&publisher, "not a member, and disk space is low")?;
            }
        }
        Ok(())
    }

    /// Rewrites the store file to purge deleted data. Returns `false` on failure.
    fn rewrite(&mut self) -> Result<bool, Failure> {
        if !self.store.reader().needs_rewrite().map_err(read_failure)? {
            return Ok(true);
        }
        let (start, path) = (Instant::now(), self.erasure.home.store());
        let was_overdue = self.erasure.is_overdue.load(Ordering::Relaxed);
        if start < self.erasure.rewrite_after {
            return Ok(!was_overdue);
        }
        let copied = self.prepare_rewrite().and_then(|()| {
            let copied = self.store.rewrite(&path);
            copied.map_err(|error| open_failure(&path, &error))
        });
        let is_done = match copied {
            Ok(copy) => {
                let replaced = self.files.replace(|| copy.install());
                let replaced = replaced.map_err(|fault| storage_failure(&fault))?;
                self.erasure.replaced.push((Instant::now(), replaced));
                let millis = start.elapsed().as_millis();
                tracing::info!(
                    event = "store_rewritten",
                    millis,
                    "purged deleted entries from the store file"
                );
                true
            }
            Err(failure) => {
                if !was_overdue {
                    tracing::error!(event = "erasure_overdue", %failure, "deleted entries are still in the store's file; the node keeps trying");
                }
                false
            }
        };
        self.erasure.rewrite_after =
            Instant::now() + pause_after(start.elapsed(), self.erasure.rewrite_pause);
        Ok(is_done)
    }

    fn prepare_rewrite(&mut self) -> Result<(), Failure> {
        // The file at the store's path is no longer ours and must not be overwritten.
        if let Some(lost) = self.files.lost().first() {
            let failure = Failure::new(ErrorCode::StoreDamaged).detail("lost");
            return Err(failure.with("path", lost.display()));
        }
        delete_store_leftovers(&self.erasure.home)?;
        let bytes = self.store.used_bytes();
        let bytes = bytes.map_err(|error| storage_failure(&error))?;
        if !DiskSpace::new(&self.erasure.home).fits(bytes) {
            return Err(Failure::new(ErrorCode::DiskFull));
        }
        Ok(())
    }
}

/// Deletes the damaged stores that `recover` set aside, which may contain erased data, and the file
/// of an interrupted rewrite, whose space the next one needs.
fn delete_store_leftovers(home: &Home) -> Result<(), Failure> {
    let unfinished = home.store().with_added_extension("unfinished");
    let failed = |error| io_failure(home.root(), &error);
    for file in fs::read_dir(home.root()).map_err(failed)? {
        let file = file.map_err(failed)?;
        let (name, path) = (file.file_name(), file.path());
        let name = name.to_string_lossy();
        if name.starts_with("store.damaged-") && name.ends_with(".redb") || path == unfinished {
            fs::remove_file(&path).map_err(|error| io_failure(&path, &error))?;
            tracing::warn!(event = "store_leftover_deleted", path = %path.display(), "an old store file was deleted, because it may contain blocked or erased entries");
        }
    }
    Ok(())
}

fn catalogs(derived: &Derived) -> impl Iterator<Item = (&PublisherId, &KnownPublisher)> {
    let publishers = derived.publishers.iter();
    publishers.filter(|(_, known)| known.head.is_some())
}

/// Returns a lower and an upper bound on the true time, in case the local clock is wrong.
///
/// The bounds come from `now` and the dates of other members' catalogs. The upper bound uses the
/// second-newest date, so that a single member cannot raise it.
fn time_bounds(
    derived: &Derived,
    membership: &MembershipView,
    now: Timestamp,
) -> (Timestamp, Timestamp) {
    let others = || {
        let others = catalogs(derived).filter(|(id, _)| **id != membership.own);
        let members = others.filter(|(id, _)| membership.is_member_or_own(id));
        members.map(|(_, known)| known)
    };
    let confirmed = others().filter_map(KnownPublisher::last_signed).max();
    let mut issued = Vec::from_iter(others().filter_map(|known| Some(known.head.as_ref()?.issued)));
    issued.sort_unstable();
    let second = issued.get(issued.len().saturating_sub(2));
    (
        confirmed.map_or(Timestamp::from_seconds(0), |confirmed| confirmed.min(now)),
        second.map_or(now, |second| now.max(*second)),
    )
}
