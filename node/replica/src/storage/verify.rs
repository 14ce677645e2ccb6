//! Verifies a received catalog against the stored one. Large catalogs are verified outside the
//! storage thread, because hashing dominates the cost.
//!
//! The engine does not do this itself, because reading and hashing entries would stall the network
//! task.

use std::cell::LazyCell;
use std::collections::BTreeSet;

use kreisnetz_catalog::charter::Chain;
use kreisnetz_catalog::{Delta, Leaf, VerifiedUpdate};
use kreisnetz_protocol::StoreOutcome;
use kreisnetz_store::{Base, ReadError, StoreReader};

/// A verified catalog and the store state it was verified against.
#[derive(Debug)]
pub(crate) struct VerifiedCatalog {
    pub update: VerifiedUpdate,
    pub base: Base,
}

/// Verifies a delta. On failure, returns the outcome to report.
pub(crate) fn verify(
    db: &StoreReader,
    charter: &Chain,
    delta: Delta,
) -> Result<VerifiedCatalog, Box<StoreOutcome>> {
    let publisher = delta.head.publisher;
    let since = delta.since;
    let unreadable = |error: ReadError| {
        tracing::error!(event = "integrity_failed", %publisher, %error, "failed to read the stored catalog for verification");
        Box::new(StoreOutcome::Failed)
    };
    let stored = db.catalog(&publisher).map_err(unreadable)?;
    let blocked = db.blocked_slugs(&publisher).map_err(unreadable)?;

    // Only the entries of the stored catalog may be left out. If any stored entry would do, a
    // publisher could find out which of its old versions this node has pinned.
    let current = LazyCell::new(|| {
        let entries = stored.tree().iter().filter_map(Leaf::entry);
        entries.map(|(digest, _)| digest).collect::<BTreeSet<_>>()
    });
    // Treat an unreadable entry as missing, so that another source is tried.
    let stored_entry = |digest: &_| {
        if current.contains(digest) {
            db.entry(digest).ok().flatten()
        } else {
            None
        }
    };

    match delta.verify_tolerating(
        stored.tree(),
        &blocked,
        &charter.ever_blocked(&publisher),
        stored_entry,
    ) {
        Ok(update) => Ok(VerifiedCatalog {
            update,
            base: stored.base(),
        }),
        Err(error) => {
            tracing::debug!(%publisher, %error, "catalog does not match its head");
            Err(Box::new(StoreOutcome::of_error(&error, since)))
        }
    }
}
