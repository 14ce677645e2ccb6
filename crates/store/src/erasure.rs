//! Erases entries that are withdrawn for `personal-data` or `legal`.
//!
//! The withdrawal removes all versions of the entry, and schedules a rewrite of the file. Only the
//! copies of the own catalog that the alarm keeps are exempt, until it is cleared.
//!
//! Other nodes keep no copy, even though the withdrawal may be a thief's. Personal data would stay
//! on them for weeks, and a thief could overwrite the entry before erasing it.

use std::collections::BTreeSet;

use kreisnetz_entries::Slug;
use kreisnetz_identity::PublisherId;
use redb::WriteTransaction;

use crate::difference::Difference;
use crate::tables::{LOSERS, META, META_OWN, META_REWRITE, OWN_BLOCKED};
use crate::{StorageError, pins, record, superseded};

/// Deletes the earlier versions of the entries that an update erases.
pub(crate) fn erase(
    transaction: &WriteTransaction,
    publisher: &PublisherId,
    difference: &Difference<'_>,
) -> Result<(), StorageError> {
    let erased = difference.put.iter().filter(|leaf| leaf.is_erased());
    let mut slugs: BTreeSet<Slug> = erased.map(|leaf| leaf.slug().clone()).collect();
    slugs.retain(|slug| !difference.renumbered.contains(slug));
    if slugs.is_empty() {
        return Ok(());
    }
    detach(transaction, publisher, &slugs)?;
    require_rewrite(transaction)
}

/// Deletes the own blocked entries that an update replaces or withdraws.
pub(crate) fn drop_replaced_blocked(
    transaction: &WriteTransaction,
    publisher: &PublisherId,
    difference: &Difference<'_>,
) -> Result<(), StorageError> {
    if !is_own(transaction, publisher)? {
        return Ok(());
    }

    let mut table = transaction.open_table(OWN_BLOCKED)?;
    let put = difference.put.iter().map(|leaf| leaf.slug());
    for slug in put.chain(&difference.removed) {
        if !difference.renumbered.contains(slug) {
            table.remove(slug.as_str())?;
        }
    }
    Ok(())
}

/// Removes `slugs` from the pins and from the catalogs that lost a fork.
pub(crate) fn detach(
    transaction: &WriteTransaction,
    publisher: &PublisherId,
    slugs: &BTreeSet<Slug>,
) -> Result<(), StorageError> {
    pins::release(transaction, publisher, slugs)?;
    superseded::omit(transaction, LOSERS, publisher, slugs)
}

pub(crate) fn is_own(
    transaction: &WriteTransaction,
    publisher: &PublisherId,
) -> Result<bool, StorageError> {
    Ok(record::read(&transaction.open_table(META)?, META_OWN)? == Some(*publisher.as_bytes()))
}

/// Marks the database file as needing a rewrite. Call this after deleting data that must not remain
/// in the file's free pages.
pub(crate) fn require_rewrite(transaction: &WriteTransaction) -> Result<(), StorageError> {
    record::write(&mut transaction.open_table(META)?, META_REWRITE, &[])
}
