//! Stores one conflict per publisher, for the epoch of its current catalog.

use kreisnetz_catalog::{Conflict, Head, parse_head};
use kreisnetz_identity::{Identity, PublisherId, Verified};
use redb::{ReadableTable, WriteTransaction};

use crate::rows::verified_head;
use crate::tables::{CONFLICTS, HEAD_HISTORY, HEADS, IDENTITIES, Id};
use crate::{ReadError, StorageError, StoreReader, identities};

/// Stores a conflict, unless it is outdated. Returns whether it was stored.
pub(crate) fn insert(
    transaction: &WriteTransaction,
    conflict: &Conflict,
) -> Result<bool, StorageError> {
    let publisher = conflict.publisher();
    let heads = transaction.open_table(HEADS)?;
    let identity = identities::read(&transaction.open_table(IDENTITIES)?, &publisher)?;
    let (Some(head), Some(identity)) = (heads.get(publisher.as_bytes())?, identity) else {
        return Ok(false);
    };
    let head = parse_head(head.value()).map_err(|_| StorageError::corrupt("invalid head"))?;
    let mut table = transaction.open_table(CONFLICTS)?;
    let should_store = conflict.position().epoch == head.claims().epoch
        && read(&table, &identity)?.is_none_or(|existing| conflict.supersedes(&existing));
    if should_store {
        table.insert(publisher.as_bytes(), conflict.encode().as_slice())?;
    }
    Ok(should_store)
}

fn read(
    table: &impl ReadableTable<Id, &'static [u8]>,
    identity: &Identity,
) -> Result<Option<Conflict>, StorageError> {
    let bytes = table.get(identity.publisher().as_bytes())?;
    let conflict = bytes.map(|bytes| Conflict::verify(bytes.value(), identity));
    conflict
        .transpose()
        .map_err(|_| StorageError::corrupt("invalid conflict"))
}

impl StoreReader {
    /// Reads and verifies the evidence that a publisher signed conflicting heads.
    pub fn conflict(&self, identity: &Identity) -> Result<Option<Conflict>, ReadError> {
        Ok(read(&self.begin()?.open_table(CONFLICTS)?, identity)?)
    }

    /// Reads and verifies all stored conflicts.
    pub fn conflicts(&self) -> Result<Vec<Conflict>, ReadError> {
        let mut conflicts = Vec::new();
        for row in self.begin()?.open_table(CONFLICTS)?.iter()? {
            if let Some(identity) = self.identity(&PublisherId::from_bytes(*row?.0.value()))? {
                conflicts.extend(self.conflict(&identity)?);
            }
        }
        Ok(conflicts)
    }

    /// Returns the conflict between `head` and a stored head, if any.
    pub fn find_conflict(&self, head: &Verified<Head>) -> Result<Option<Conflict>, ReadError> {
        let history = self.begin()?.open_table(HEAD_HISTORY)?;
        let other = history.get((head.publisher.as_bytes(), head.epoch, head.seq))?;
        let Some(other) = other.filter(|other| other.value() != head.bytes()) else {
            return Ok(None);
        };
        let Some(identity) = self.identity(&head.publisher)? else {
            return Ok(None);
        };
        Ok(Conflict::between(
            head,
            &verified_head(other.value(), &identity)?,
        ))
    }
}
