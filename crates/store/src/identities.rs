//! Stores inceptions, and verifies them again when they are read.

use kreisnetz_identity::{Identity, PublisherId};
use redb::{ReadableTable, WriteTransaction};

use crate::StorageError;
use crate::tables::{HEADS, IDENTITIES, Id};

pub(crate) fn read(
    table: &impl ReadableTable<Id, &'static [u8]>,
    publisher: &PublisherId,
) -> Result<Option<Identity>, StorageError> {
    let Some(bytes) = table.get(publisher.as_bytes())? else {
        return Ok(None);
    };
    match Identity::verify_in_any_network(bytes.value()) {
        Ok(identity) if identity.publisher() == *publisher => Ok(Some(identity)),
        _ => Err(StorageError::corrupt("invalid identity")),
    }
}

pub(crate) fn contains(
    transaction: &WriteTransaction,
    publisher: &PublisherId,
) -> Result<bool, StorageError> {
    Ok(transaction
        .open_table(IDENTITIES)?
        .get(publisher.as_bytes())?
        .is_some())
}

/// Stores an identity and returns whether it is new.
pub(crate) fn insert(
    transaction: &WriteTransaction,
    identity: &Identity,
) -> Result<bool, StorageError> {
    let mut table = transaction.open_table(IDENTITIES)?;
    Ok(table
        .insert(identity.publisher().as_bytes(), identity.bytes())?
        .is_none())
}

/// Removes an identity unless the publisher has a stored catalog. Returns whether the identity was
/// removed.
pub(crate) fn remove(
    transaction: &WriteTransaction,
    publisher: &PublisherId,
) -> Result<bool, StorageError> {
    let key = publisher.as_bytes();
    let has_catalog = transaction.open_table(HEADS)?.get(key)?.is_some();
    Ok(!has_catalog && transaction.open_table(IDENTITIES)?.remove(key)?.is_some())
}
