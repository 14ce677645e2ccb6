//! Shared cache of verified catalogs, so that each delta is verified only once per run.
//!
//! The first application of a delta calls [`Delta::verify`], like a real store. A cache hit
//! requires the same base and an identical delta. Matching the head is not enough, because a
//! hostile peer may send a valid head with invalid leaves.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use kreisnetz_catalog::{CatalogError, Delta, Leaf, LeafTree, Since};
use kreisnetz_entries::Slug;
use kreisnetz_identity::Digest;
use kreisnetz_protocol::DeltaFrames;

use super::signed_catalog::SignedCatalog;

/// Maximum number of cached responses.
const RESPONSES_MAX: usize = 4_096;

/// Response frames, shared between all recipients.
pub(crate) type Frames = Arc<[Arc<[u8]>]>;

/// All verified catalogs and the deltas that produced them.
#[derive(Debug, Default)]
pub(crate) struct CatalogCache {
    by_head: BTreeMap<Digest, Arc<SignedCatalog>>,
    applied: BTreeMap<(Digest, Option<Digest>), Applied>,
    /// Cached responses, keyed by head digest, starting sequence number and number of entries. The
    /// number of entries can differ because some nodes have deleted blocked entries.
    responses: BTreeMap<(Digest, u64, usize), DeltaResponse>,
}

#[derive(Debug)]
struct Applied {
    since: Since,
    leaves: Vec<Leaf>,
    entries: Vec<Vec<u8>>,
    result: Arc<SignedCatalog>,
}

/// An encoded delta response.
#[derive(Clone, Debug)]
pub(crate) struct DeltaResponse {
    pub(crate) frames: Frames,
    pub(crate) entries: u64,
}

impl CatalogCache {
    /// Adds a catalog and returns the shared instance.
    pub(crate) fn add(&mut self, held: SignedCatalog) -> Arc<SignedCatalog> {
        self.by_head
            .entry(held.head.digest())
            .or_insert_with(|| Arc::new(held))
            .clone()
    }

    /// Applies a delta to a node's catalog.
    pub(crate) fn apply(
        &mut self,
        delta: Delta,
        before: Option<&Arc<SignedCatalog>>,
        blocked: &BTreeSet<Slug>,
    ) -> Result<Arc<SignedCatalog>, CatalogError> {
        let key = (
            delta.head.digest(),
            before.map(|before| before.head.digest()),
        );
        if blocked.is_empty()
            && let Some(known) = self.applied.get(&key)
            && known.matches(&delta)
        {
            return Ok(Arc::clone(&known.result));
        }

        // Verification consumes the delta.
        let since = delta.since;
        let leaves = delta.leaves.clone();
        let entries = delta.entries.clone();

        let held: &[Leaf] = before.map_or(&[], |before| &before.leaves);
        let kept = |digest: &Digest| {
            before
                .and_then(|before| before.entries.get(digest))
                .map(|bytes| bytes.to_vec())
        };
        let update = delta.verify_excluding(&LeafTree::new(held), blocked, kept)?;
        let result = SignedCatalog::of(&update, before.map(Arc::as_ref));
        if !blocked.is_empty() {
            return Ok(Arc::new(result));
        }

        let result = self.add(result);
        self.applied.entry(key).or_insert_with(|| Applied {
            since,
            leaves,
            entries,
            result: Arc::clone(&result),
        });
        Ok(result)
    }

    /// Returns the response frames for a delta request.
    pub(crate) fn serve(&mut self, held: &SignedCatalog, since: Since) -> DeltaResponse {
        if self.responses.len() > RESPONSES_MAX {
            self.responses.clear();
        }
        self.responses
            .entry((held.head.digest(), since.seq(), held.entries.len()))
            .or_insert_with(|| response(held, since))
            .clone()
    }

    /// Returns every catalog that was verified in this run.
    pub(crate) fn all(&self) -> impl Iterator<Item = &Arc<SignedCatalog>> {
        self.by_head.values()
    }
}

impl Applied {
    fn matches(&self, delta: &Delta) -> bool {
        self.since == delta.since && self.leaves == delta.leaves && self.entries == delta.entries
    }
}

fn response(held: &SignedCatalog, since: Since) -> DeltaResponse {
    let leaves = held.leaves_since(since);
    let mut frames = DeltaFrames::opening(held.head.bytes(), since, &leaves);
    let mut body = DeltaFrames::entries();
    let mut entries = 0;
    for (digest, _) in leaves.iter().filter_map(Leaf::entry) {
        if let Some(bytes) = held.entries.get(&digest) {
            frames.extend(body.push(bytes.to_vec()));
            entries += 1;
        }
    }
    frames.extend(body.finish());
    DeltaResponse {
        frames: shared(frames),
        entries,
    }
}

/// Wraps each frame in an `Arc`.
pub(crate) fn shared(frames: Vec<Vec<u8>>) -> Frames {
    frames.into_iter().map(Arc::from).collect()
}
