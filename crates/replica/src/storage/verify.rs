//! Verifies a received catalog against the stored one. Large catalogs are verified outside the
//! storage thread, because hashing dominates the cost.

use kreisnetz_catalog::{BadCatalog, Delta, Since, VerifiedUpdate};
use kreisnetz_protocol::StoreOutcome;
use kreisnetz_store::{Base, ReadError, Reader};

/// A verified catalog and the store state it was verified against.
#[derive(Debug)]
pub(crate) struct Checked {
    pub update: VerifiedUpdate,
    pub base: Base,
}

/// Verifies a delta. On failure, returns the outcome to report.
pub(crate) fn verify(reader: &Reader, delta: Delta) -> Result<Checked, Box<StoreOutcome>> {
    let publisher = delta.head.publisher;
    let whole = delta.since == Since::Nothing;
    let unreadable = |error: ReadError| {
        tracing::error!(event = "integrity_failed", %publisher, %error, "a catalog could not be read to verify the next one");
        Box::new(StoreOutcome::Failed)
    };
    let held = reader.held(&publisher).map_err(unreadable)?;
    let blocked = reader.blocked_slugs(&publisher).map_err(unreadable)?;
    // Treat an unreadable entry as missing, so that another source is tried.
    let held_entry = |digest: &_| reader.entry(digest).ok().flatten();
    match delta.verify_without(held.tree(), &blocked, held_entry) {
        Ok(update) => Ok(Checked {
            update,
            base: held.base(),
        }),
        Err(BadCatalog::Root) if !whole => Err(Box::new(StoreOutcome::RootMismatch)),
        Err(BadCatalog::Missing(_)) => Err(Box::new(StoreOutcome::Incomplete)),
        Err(error) => {
            tracing::debug!(%publisher, %error, "a catalog is not the one of its head");
            Err(Box::new(StoreOutcome::BadCatalog))
        }
    }
}
