//! The manifests that were read last. A client may request the files of an asset one by one, and
//! the manifest must not be decoded for each.

use std::collections::VecDeque;
use std::sync::{Arc, Mutex, PoisonError};

use kreisnetz_blobs::{BlobStore, WriteError};
use kreisnetz_entries::manifest::Manifest;
use kreisnetz_identity::Digest;

/// Enough for a few downloads at once. A decoded manifest takes up to 5 MiB.
const COUNT_MAX: usize = 3;

/// Manifests with the ids of their file sets, the newest first.
#[derive(Debug, Default)]
pub(super) struct RecentManifests(Mutex<VecDeque<(Digest, Arc<Manifest>)>>);

impl RecentManifests {
    /// Like [`BlobStore::manifest`]. Blocking.
    pub(super) fn get(
        &self,
        store: &BlobStore,
        id: Digest,
    ) -> Result<Option<Arc<Manifest>>, WriteError> {
        let mut recent = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        recent.retain(|(set, _)| store.get(set).is_some());
        if let Some((_, manifest)) = recent.iter().find(|(set, _)| *set == id) {
            return Ok(Some(Arc::clone(manifest)));
        }

        let Some(manifest) = store.manifest(&id)?.map(Arc::new) else {
            return Ok(None);
        };
        recent.push_front((id, Arc::clone(&manifest)));
        recent.truncate(COUNT_MAX);
        Ok(Some(manifest))
    }
}
