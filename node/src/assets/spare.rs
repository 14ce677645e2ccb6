//! Spare copies. When this node stops being a steward of a live entry, it keeps the files until it
//! needs the space.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::SystemTime;

use kreisnetz_blobs::{BlobStore, RetainError, RetentionReason, WriteError};
use kreisnetz_entries::manifest::Manifest;
use kreisnetz_identity::{Digest, PublisherId};

/// The replicas that may be deleted to free space, in deletion order.
#[derive(Clone, Debug, Default)]
pub(super) struct SpareCopies(Arc<Mutex<Vec<Digest>>>);

impl SpareCopies {
    /// Sets the replicas that may be deleted, as `(publisher_is_inactive, digest)` pairs. Replicas
    /// from inactive publishers are deleted last.
    pub(super) fn set(&self, mut copies: Vec<(bool, Digest)>) {
        copies.sort_unstable();
        *self.lock() = copies.into_iter().map(|(_, digest)| digest).collect();
    }

    /// Stores `manifest`, deleting spare replicas if the quota requires it.
    pub(super) fn keep(
        &self,
        store: &BlobStore,
        publisher: PublisherId,
        manifest: &Manifest,
        reason: RetentionReason,
    ) -> Result<(), RetainError> {
        loop {
            let (excess, owner, error) = match store.retain(publisher, manifest, reason) {
                Err(error @ RetainError::Quota { limit, needed }) => {
                    (needed - limit, Some(publisher), error)
                }
                Err(error @ RetainError::Total { limit, needed }) => (needed - limit, None, error),
                result => return result,
            };
            let victims = self.evictable(store, owner);
            let is_enough = victims.iter().map(|(_, bytes)| bytes).sum::<u64>() >= excess;
            match victims.first() {
                Some((digest, _)) if is_enough => evict(store, digest)?,
                _ => return Err(error),
            }
        }
    }

    /// Deletes spare replicas until there is room for `bytes` bytes. If that is impossible, deletes
    /// them only to restore the disk reserve.
    pub(super) fn make_space(&self, store: &BlobStore, bytes: u64) -> Result<(), WriteError> {
        loop {
            match store.require_free_space(bytes) {
                Err(WriteError::DiskFull) => {
                    let victims = self.evictable(store, None);
                    if store.require_free_space(0).is_ok() {
                        let evictable = victims.iter().map(|(_, bytes)| bytes).sum();
                        store.require_free_space(bytes.saturating_sub(evictable))?;
                    }
                    evict(store, &victims.first().ok_or(WriteError::DiskFull)?.0)?;
                }
                result => return result,
            }
        }
    }

    /// Returns the replicas that may be deleted, with their sizes. If `owner` is set, returns only
    /// that publisher's assets.
    fn evictable(&self, store: &BlobStore, owner: Option<PublisherId>) -> Vec<(Digest, u64)> {
        let kept = store.retained();
        let victim = |digest: &Digest| {
            let kept = kept.get(digest)?;
            let is_spare = kept.reasons.iter().eq([&RetentionReason::Stewarded]);
            (is_spare && owner.is_none_or(|owner| owner == kept.publisher))
                .then_some((*digest, kept.bytes))
        };
        self.lock().iter().filter_map(victim).collect()
    }

    fn lock(&self) -> MutexGuard<'_, Vec<Digest>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

fn evict(store: &BlobStore, digest: &Digest) -> Result<(), WriteError> {
    store.release(digest, RetentionReason::Stewarded)?;
    let bytes = store.collect_garbage(SystemTime::now())?.bytes;
    tracing::info!(event = "spare_copy_evicted", manifest = %digest, bytes, "files kept as a former steward were deleted to free space");
    Ok(())
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use kreisnetz_blobs::Limits;
    use kreisnetz_entries::manifest::ManifestFile;

    use super::*;

    fn manifest(number: u8, bytes: u64) -> Manifest {
        let file = ManifestFile::new("a.txt".parse().unwrap(), bytes, [number; 32], [number; 32]);
        Manifest::new(vec![file]).unwrap()
    }

    #[test]
    fn replicas_of_inactive_publishers_are_evicted_last() {
        let folder = tempfile::tempdir().unwrap();
        let limits = Limits {
            quota_per_publisher: 100_000,
            total: 30_000,
            free_min: 0,
        };
        let (store, spare) = (
            BlobStore::open(folder.path(), limits).unwrap(),
            SpareCopies::default(),
        );
        let keep = |number, bytes| {
            let publisher = PublisherId::from_bytes([number; 32]);
            spare.keep(
                &store,
                publisher,
                &manifest(number, bytes),
                RetentionReason::Stewarded,
            )
        };
        let [silent, active] = [1, 2].map(|number| manifest(number, 10_000).digest());
        let held = || [silent, active].map(|digest| store.retained().contains_key(&digest));
        spare.set(vec![(true, silent), (false, active)]);
        (1..=3).for_each(|number| keep(number, 10_000).unwrap());
        assert_eq!(held(), [true, true]);
        keep(4, 25_000).unwrap_err();
        assert_eq!(held(), [true, true], "evicting would not have been enough");
        spare.make_space(&store, u64::MAX / 2).unwrap_err();
        assert_eq!(held(), [true, true], "the disk is too small anyway");
        keep(5, 10_000).unwrap();
        assert_eq!(held(), [true, false]);
    }
}
