//! Applies the charter's blocks, unloads and later deletes the catalogs of former members, and purges
//! deleted bytes from the disk (docs/data-protection.md).

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::{Duration, Instant};

use kreisnetz_api::failure::{ErrorCode, Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_catalog::VerifiedUpdate;
use kreisnetz_catalog::admission::VOUCHES_MAX;
use kreisnetz_entries::EntryKey;
use kreisnetz_identity::{PublisherId, Timestamp};

use super::Storage;
use super::throttle::pause_after;
use crate::derived::{Derived, KnownPublisher, MembershipView, cache};
use kreisnetz_home::store::{open_failure, read_failure, storage_failure};
use kreisnetz_home::{DiskSpace, Home, SpaceLevel, io_failure};

const DAY: u64 = 24 * 60 * 60;
/// How much a catalog may still grow by in one update when the node is full. Enough for recalls and vouches.
const GROWTH_WHEN_FULL_BYTES_MAX: u64 = 64 << 10;
/// Number of days for which a former member's catalog is kept.
const FORMER_MEMBER_RETENTION_DAYS: u64 = 366;
/// Minimum time for which a readmitted catalog stays loaded. Otherwise a county could keep every
/// node indexing by giving and ending its vouches. It applies to no more catalogs than one county
/// may vouch for.
const RELOADED_MIN: Duration = Duration::from_mins(30);
/// Pause after a failed rewrite.
const REWRITE_RETRY: Duration = Duration::from_secs(10);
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
        self.update_former_members()?;
        let local_releases = Arc::clone(&self.derived().local_releases);
        self.save_local_releases_if_possible(&local_releases)?;

        if self.disk_space.can_write() {
            if std::mem::take(&mut self.erasure.has_changes) {
                // A recovery may have restored an adopted version that a thief had erased.
                self.unpin_unreferenced()?;
            }
            if is_settled {
                self.expire_former_members()?;
            }
        }

        let is_done = self.rewrite()? && !self.has_unapplied_blocks();
        self.erasure.is_overdue.store(!is_done, Ordering::Relaxed);
        Ok(std::mem::take(&mut self.erasure.deleted))
    }

    /// Deletes blocked entries, and lifts the blocks that have ended. Returns whether the membership
    /// must be recomputed. If the disk is full, this is left for a later call.
    pub(super) fn apply_blocks(&mut self) -> Result<bool, Failure> {
        if !self.has_unapplied_blocks() || !self.disk_space.make_space() {
            return Ok(false);
        }
        self.update_blocks(Vec::new())
    }

    /// Stores those of the encoded entries in `received` whose block has ended.
    pub(super) fn restore_entries(&mut self, received: Vec<Vec<u8>>) -> Result<(), Failure> {
        // One of them may be a vouch.
        if !received.is_empty() && self.update_blocks(received)? {
            self.readmit()?;
        }
        Ok(())
    }

    /// Returns whether any entry was deleted or has returned.
    fn update_blocks(&mut self, received: Vec<Vec<u8>>) -> Result<bool, Failure> {
        let charter = Arc::clone(&self.membership().charter);
        let changed = self.store.set_blocked(&charter.blocked_entries, received);
        let changed = changed.map_err(|error| storage_failure(&error))?;
        self.erasure.charter = Some(charter.digest());
        if changed.is_empty() {
            return Ok(false);
        }

        for EntryKey { publisher, slug } in &changed {
            if charter.blocks_entry(publisher, slug) {
                tracing::info!(event = "entry_blocked", %publisher, %slug, "the charter blocks an entry");
            } else {
                tracing::info!(event = "entry_unblocked", %publisher, %slug, "the block of an entry has ended");
            }
        }
        self.reload(&changed, None)?;
        Ok(true)
    }

    /// Whether another publisher's catalog is refused, because it is blocked or the node is full.
    pub(super) fn refuses(&self, update: &VerifiedUpdate) -> bool {
        let head = update.head();
        let derived = self.derived();
        let stored = derived.head(&head.publisher);
        let grows =
            stored.is_none_or(|stored| head.bytes > stored.bytes + GROWTH_WHEN_FULL_BYTES_MAX);
        let is_blocked = self.membership().blocks_catalog(&head.publisher);
        is_blocked || (grows && derived.is_full())
    }

    fn has_unapplied_blocks(&self) -> bool {
        let charter = Arc::clone(&self.membership().charter);
        let is_applied = self.erasure.charter == Some(charter.digest());
        !is_applied && charter.blocked_entries != *self.derived().omitted
    }

    fn delete_catalog(&mut self, publisher: &PublisherId, reason: &str) -> Result<(), Failure> {
        let slugs = self.store.delete_catalog(publisher);
        let slugs = slugs.map_err(|error| storage_failure(&error))?;
        tracing::info!(event = "catalog_deleted", %publisher, reason, "a catalog was deleted");

        let slugs = slugs.into_iter().flatten();
        let entry_keys: Vec<_> = slugs.map(|slug| EntryKey::new(*publisher, slug)).collect();
        self.erasure.deleted.push(*publisher);
        self.reload(&entry_keys, Some(publisher))
    }

    /// Unloads the catalogs of publishers that are no longer members, and loads those of readmitted ones.
    pub(super) fn update_former_members(&mut self) -> Result<(), Failure> {
        let derived = self.derived();
        let membership = self.membership();
        let reloaded = &mut self.erasure.reloaded;
        reloaded.retain(|_, at| at.elapsed() < RELOADED_MIN);

        let lapsed: Vec<_> = catalogs(&derived)
            .map(|(id, _)| *id)
            .filter(|id| !membership.is_member_or_own(id) && !reloaded.contains_key(id))
            .collect();
        if lapsed.is_empty() && derived.former.is_empty() {
            return Ok(());
        }

        let (_, latest) = time_bounds(&derived, &membership, self.clock.now());
        let since = |id: &PublisherId| {
            derived
                .former
                .get(id)
                .map_or(latest, |since| latest.min(*since))
        };
        let former: BTreeMap<_, _> = lapsed.iter().map(|id| (*id, since(id))).collect();
        if former == *derived.former || !self.disk_space.can_write() {
            return Ok(());
        }
        self.replace_former_members(&derived.former, former)
    }

    /// Stores the new list of former members, and reloads the catalogs that enter or leave it.
    fn replace_former_members(
        &mut self,
        previous: &BTreeMap<PublisherId, Timestamp>,
        former: BTreeMap<PublisherId, Timestamp>,
    ) -> Result<(), Failure> {
        self.store
            .set_former_members(&former)
            .map_err(|error| storage_failure(&error))?;

        let before: BTreeSet<_> = previous.keys().copied().collect();
        let after: BTreeSet<_> = former.keys().copied().collect();
        let readmitted = before.difference(&after).map(|id| (*id, Instant::now()));
        let reloaded = &mut self.erasure.reloaded;
        let room = VOUCHES_MAX.saturating_sub(reloaded.len());
        reloaded.extend(readmitted.take(room));

        let mut entry_keys = Vec::new();
        for publisher in before.symmetric_difference(&after) {
            let leaves = self
                .store
                .reader()
                .leaves(publisher)
                .map_err(read_failure)?;
            entry_keys.extend(
                leaves
                    .iter()
                    .map(|leaf| EntryKey::new(*publisher, leaf.slug().clone())),
            );
        }
        self.modify_derived(|derived| derived.former = Arc::new(former));
        self.reload(&entry_keys, None)
    }

    /// Deletes the catalogs of former members after a year, or if space is short.
    fn expire_former_members(&mut self) -> Result<(), Failure> {
        let derived = self.derived();
        if derived.former.is_empty() {
            return Ok(());
        }

        let (earliest, _) = time_bounds(&derived, &self.membership(), self.clock.now());
        let is_low_on_space = self.disk_space.level() >= SpaceLevel::OwnOnly;
        let day = |time: Timestamp| time.as_seconds() / DAY;
        let mut former: Vec<_> = derived.former.iter().collect();
        former.sort_by_key(|(_, since)| **since);

        for (publisher, since) in former {
            if day(earliest) >= day(*since) + FORMER_MEMBER_RETENTION_DAYS {
                self.delete_catalog(publisher, "not a member for a year")?;
            } else if is_low_on_space && self.disk_space.make_space() {
                self.delete_catalog(publisher, "not a member, and disk space is low")?;
            }
        }
        Ok(())
    }

    /// Like [`Self::rewrite`], but ignores the pause between two rewrites.
    pub(super) fn rewrite_now(&mut self) -> Result<bool, Failure> {
        self.erasure.rewrite_after = Instant::now();
        self.rewrite()
    }

    /// Rewrites the store file to purge deleted data. Returns `false` on failure.
    fn rewrite(&mut self) -> Result<bool, Failure> {
        if !self.store.reader().needs_rewrite().map_err(read_failure)? {
            return Ok(true);
        }

        let start = Instant::now();
        let was_overdue = self.erasure.is_overdue.load(Ordering::Relaxed);
        if start < self.erasure.rewrite_after {
            return Ok(!was_overdue);
        }

        let is_done = self.replace_store_file(start, was_overdue)?;
        let pause = if is_done {
            self.erasure.rewrite_pause
        } else {
            self.erasure.rewrite_pause.min(REWRITE_RETRY)
        };
        self.erasure.rewrite_after = Instant::now() + pause_after(start.elapsed(), pause);
        Ok(is_done)
    }

    /// Replaces the store file with a copy. Returns `false` if copying fails, and an error if the
    /// copy cannot be installed.
    fn replace_store_file(&mut self, start: Instant, was_overdue: bool) -> Result<bool, Failure> {
        let path = self.erasure.home.store();
        let copied = self.prepare_rewrite().and_then(|()| {
            let copied = self.store.rewrite(&path);
            copied.map_err(|error| open_failure(&path, &error))
        });
        let copy = match copied {
            Ok(copy) => copy,
            Err(failure) => {
                if !was_overdue {
                    tracing::error!(event = "erasure_overdue", %failure, "deleted entries are still in the store's file; the node keeps trying");
                }
                return Ok(false);
            }
        };

        let replaced = self.files.replace(|| copy.install());
        let replaced = replaced.map_err(|fault| storage_failure(&fault))?;
        self.erasure.replaced.push((Instant::now(), replaced));
        let millis = start.elapsed().as_millis();
        tracing::info!(
            event = "store_rewritten",
            millis,
            "purged deleted entries from the store file"
        );
        Ok(true)
    }

    fn prepare_rewrite(&mut self) -> Result<(), Failure> {
        // The file at the store's path is no longer ours and must not be overwritten.
        if let Some(lost) = self.files.lost().first() {
            return Err(failure!("error-store_damaged-lost", path = lost.display())
                .hint(msg!("hint-store_damaged-lost")));
        }
        delete_store_leftovers(&self.erasure.home)?;
        cache::delete(&self.erasure.home)?;
        if let Some(received) = &mut self.received_parts {
            received.clear();
        }
        let bytes = self.store.used_bytes();
        let bytes = bytes.map_err(|error| storage_failure(&error))?;
        if !DiskSpace::new(&self.erasure.home).fits(bytes) {
            return Err(Failure::from(ErrorCode::DiskFull));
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
        let path = file.path();
        let name = file.file_name();
        let name = name.to_string_lossy();
        let is_damaged_store = name.starts_with("store.damaged-") && name.ends_with(".redb");
        if is_damaged_store || path == unfinished {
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
    let earliest = confirmed.map_or(Timestamp::from_seconds(0), |confirmed| confirmed.min(now));

    let mut issued: Vec<_> = others()
        .filter_map(|known| Some(known.head.as_ref()?.issued))
        .collect();
    issued.sort_unstable();
    let second = issued.get(issued.len().saturating_sub(2));
    let latest = second.map_or(now, |second| now.max(*second));

    (earliest, latest)
}
