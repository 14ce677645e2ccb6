//! Retention and deletion of files whose entry was removed.
//!
//! Such files are kept for 30 days but not served. This allows `recover` to undo a withdrawal that
//! was made with a stolen key: once an entry references the files again, the publisher fetches them
//! back. Files of a blocked entry are deleted immediately. A file is never deleted while another
//! live entry references it. A former member's files are kept for as long as its catalog is stored.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use kreisnetz_blobs::{Blob, RetainedAsset, RetentionReason, WriteError};
use kreisnetz_entries::entry::Entry;
use kreisnetz_identity::Digest;
use tokio::time::{Instant, sleep};

use super::Assets;
use super::withheld::Withheld;
use kreisnetz_replica::derived::erasure::{GRACE_SECONDS, is_erased};
use kreisnetz_replica::derived::{MembershipView, Subject};
use kreisnetz_replica::files::AssetFiles;
use kreisnetz_replica::storage::throttle;

/// Minimum time between two checks for erased entries.
const PAUSE_MIN: Duration = Duration::from_millis(50);

/// Stops serving an entry's files as soon as the entry is erased or blocked.
pub(super) async fn withhold_removed(assets: Assets) {
    let mut changes = assets.store_view.changes();
    let mut memberships = assets.store_view.membership_changes();
    // Watch the set of withheld files too, since housekeeping may overwrite it with an outdated
    // set.
    let mut withheld = assets.withheld.subscribe();
    loop {
        let (checking, start) = (assets.clone(), Instant::now());
        if tokio::task::spawn_blocking(move || checking.update_withheld())
            .await
            .is_err()
        {
            return;
        }
        sleep(throttle::pause_after(start.elapsed(), PAUSE_MIN)).await;
        tokio::select! {
            Ok(()) = changes.changed() => {}
            Ok(()) = memberships.changed() => {}
            Ok(()) = withheld.changed() => {}
            else => return,
        }
    }
}

impl Assets {
    fn update_withheld(&self) {
        let membership = self.store_view.membership();
        let mut removed = BTreeSet::new();
        for (digest, record) in self.store.retained() {
            if is_blocked(&record, &membership) {
                self.blocked.notify_one();
                removed.insert(digest);
            } else if self.record_erasure(&digest, &record) {
                removed.insert(digest);
            }
        }
        let current = self.withheld.borrow().clone();
        if let Some(current) = current.filter(|current| !removed.is_subset(current.manifests())) {
            removed.extend(current.manifests());
            let extended = Arc::new(Withheld::new(&self.store, removed));
            self.withheld.send_if_modified(|withheld| {
                // If housekeeping replaced the set meanwhile, the next iteration checks it.
                let is_current = withheld
                    .as_ref()
                    .is_some_and(|set| Arc::ptr_eq(set, &current));
                is_current && withheld.replace(extended).is_some()
            });
        }
    }

    /// Returns whether the asset's entry has been erased, and if so marks the asset as erased in
    /// the store.
    ///
    /// Without the mark, the erasure would go unnoticed once a new entry reuses the slug.
    pub(super) fn record_erasure(&self, digest: &Digest, record: &RetainedAsset) -> bool {
        if record.is_erased {
            return true;
        }
        // Read errors are ignored here; other users of the store report them.
        let is_erased = entry_of(record).is_some_and(|(publisher, slug)| {
            // A former identity inherits erasures in the store only while its catalog is stored.
            let replacement = self.store_view.membership().replacement(&publisher);
            let mut identities = std::iter::once(publisher).chain(replacement);
            identities
                .any(|id| is_erased(&self.store_view.reader, &(id, slug.clone())).unwrap_or(false))
        });
        if is_erased && let Err(error) = self.store.mark_erased(digest) {
            tracing::warn!(manifest = %digest, %error, "an erasure could not be recorded");
        }
        is_erased
    }

    /// Deletes unneeded manifests, either now or after a grace period. Returns whether garbage
    /// collection should run. This call blocks.
    ///
    /// `kept` holds the stored manifests. Those in `needed` are retained. So are those of the
    /// `referenced` assets, which are published or used by this county.
    pub(super) fn reconcile<'a>(
        &self,
        kept: &BTreeMap<Digest, RetainedAsset>,
        referenced: impl Iterator<Item = &'a AssetFiles>,
        needed: &BTreeMap<Digest, BTreeSet<RetentionReason>>,
    ) -> bool {
        let mut entries: BTreeMap<Digest, Vec<&Subject>> = BTreeMap::new();
        for asset in referenced.filter(|asset| kept.contains_key(&asset.summary.digest)) {
            let digest = asset.summary.digest;
            entries.entry(digest).or_default().push(&asset.subject);
        }
        let membership = self.store_view.membership();
        let mut is_discarded = false;
        // Reinstate first, so that retiring a manifest cannot displace one that is in use again.
        let (used, unused): (Vec<_>, Vec<_>) = kept
            .iter()
            .partition(|(digest, _)| entries.contains_key(*digest) || needed.contains_key(*digest));
        for (digest, record) in used.into_iter().chain(unused) {
            let result = match entries.get(digest) {
                Some(entries) => self
                    .keep_referenced(digest, record, entries)
                    .map(|()| false),
                None if is_blocked(record, &membership) => self.discard_blocked(digest, record),
                None if needed.contains_key(digest) => self.store.reinstate(digest).map(|()| false),
                None => self.retire(digest, record),
            };
            is_discarded |= result.unwrap_or_else(|error| {
                tracing::error!(event = "files_not_settled", manifest = %digest, %error, "failed to retire or delete the files of a removed entry");
                false
            });
        }
        is_discarded
    }

    fn keep_referenced(
        &self,
        digest: &Digest,
        record: &RetainedAsset,
        entries: &[&Subject],
    ) -> Result<(), WriteError> {
        let recorded = entry_of(record);
        let same = entries
            .iter()
            .find(|entry| Some(**entry) == recorded.as_ref());
        // Skip an unchanged entry, so that an erasure recorded during this round stays marked.
        if (same.is_none() || record.is_erased)
            && let Some((publisher, slug)) = same.or(entries.first())
        {
            self.store.set_entry(digest, *publisher, slug)?;
        }
        self.store.reinstate(digest)
    }

    /// Deletes the manifest of a blocked entry.
    ///
    /// Also deletes the publisher's outdated manifests that share a file with it, since they may
    /// contain the blocked content.
    fn discard_blocked(&self, digest: &Digest, kept: &RetainedAsset) -> Result<bool, WriteError> {
        let files_of = |digest: &Digest| -> Result<BTreeSet<Blob>, WriteError> {
            let manifest = self.store.manifest(digest)?;
            let files = manifest.iter().flat_map(|manifest| manifest.files());
            Ok(files.map(Blob::from).collect())
        };
        let files = files_of(digest)?;
        let is_sibling =
            |other: &RetainedAsset| other.publisher == kept.publisher && other.retired.is_some();
        for (other, record) in self.store.retained() {
            if is_sibling(&record) && !files.is_disjoint(&files_of(&other)?) {
                self.store.discard_if(&other, is_sibling)?;
            }
        }
        self.store.discard_if(digest, |_| true)?;
        Ok(true)
    }

    /// Schedules the deletion of an unreferenced manifest, or deletes it if its grace period is
    /// over. Returns whether garbage collection should run.
    fn retire(&self, digest: &Digest, record: &RetainedAsset) -> Result<bool, WriteError> {
        let now = self.clock.now().as_seconds();
        let is_expired = |record: &RetainedAsset| {
            record
                .retired
                .is_some_and(|since| now.saturating_sub(since) >= GRACE_SECONDS)
        };
        if is_expired(record)
            && !self.is_in_former_catalog(digest, record)
            && self.store.discard_if(digest, is_expired)?
        {
            return Ok(true);
        }
        let was_needed = record
            .reasons
            .iter()
            .any(|reason| *reason != RetentionReason::Wanted);
        if record.valid == Some(false) {
            return Ok(false);
        }
        let is_retired = self.store.retire(digest, now)?;
        if !is_retired && was_needed {
            tracing::warn!(event = "files_not_retired", manifest = %digest, publisher = %record.publisher, "the files of a removed entry exceed the quota and are deleted now");
        }
        // Starting a grace period may have displaced other manifests.
        Ok(is_retired && record.retired.is_none())
    }

    /// Whether a former member's stored catalog still references the manifest.
    fn is_in_former_catalog(&self, digest: &Digest, record: &RetainedAsset) -> bool {
        let entry = entry_of(record).and_then(|(publisher, slug)| {
            let reader = &self.store_view.reader;
            let (digest, _) = reader.leaf(&publisher, &slug).ok()??.entry()?;
            AssetFiles::from_entry(
                publisher,
                &Entry::parse(&reader.entry(&digest).ok()??).ok()?,
            )
        });
        !self
            .store_view
            .membership()
            .is_member_or_own(&record.publisher)
            && entry.is_some_and(|asset| asset.summary.digest == *digest)
    }
}

pub(super) fn entry_of(record: &RetainedAsset) -> Option<Subject> {
    Some((record.publisher, record.slug.clone()?))
}

fn is_blocked(record: &RetainedAsset, membership: &MembershipView) -> bool {
    membership.blocks_catalog(&record.publisher)
        || entry_of(record).is_some_and(|entry| membership.blocks(&entry))
}
