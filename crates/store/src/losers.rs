//! Keeps catalogs that lost a fork, so that their publisher's node can merge them.

use std::collections::BTreeMap;

use kreisnetz_catalog::{Head, Leaf, parse_head};
use kreisnetz_identity::{Digest, Identity, PublisherId, Signed, Timestamp, Verified};
use redb::{ReadTransaction, ReadableTable, WriteTransaction};

use crate::rows::{decode_leaf, verified_head};
use crate::tables::{ENTRIES, ENTRY_PLACES, LOSERS};
use crate::{ReadError, Reader, Serving, StorageFault, entries};

/// Time for which a losing catalog is kept: 30 days.
pub const LOSER_SECONDS: u64 = 30 * 24 * 60 * 60;
/// Maximum number of losing catalogs of one publisher. The oldest is dropped first.
pub const LOSERS_MAX: usize = 4;

type Key = (PublisherId, Digest);

/// Keeps a catalog whose entries are still stored.
pub(crate) fn keep(
    transaction: &WriteTransaction,
    head: &Verified<Head>,
    leaves: &[Leaf],
) -> Result<(), StorageFault> {
    entries::retain(transaction, leaves, &BTreeMap::new())?;
    let encoded: Vec<Vec<u8>> = leaves.iter().map(Leaf::encode).collect();
    let row = (
        None,
        head.bytes(),
        encoded.iter().map(Vec::as_slice).collect(),
    );
    let digest = head.digest();
    transaction
        .open_table(LOSERS)?
        .insert((head.publisher.as_bytes(), digest.as_bytes()), row)?;
    Ok(())
}

/// Removes all but the newest `count` losers of a publisher.
pub(crate) fn trim(
    transaction: &WriteTransaction,
    publisher: &PublisherId,
    count: usize,
) -> Result<(), StorageFault> {
    let mut kept = list(transaction, Some(publisher))?;
    kept.sort_by_key(|(_, since)| since.unwrap_or(u64::MAX));
    kept.iter()
        .rev()
        .skip(count)
        .try_for_each(|(key, _)| remove(transaction, *key))
}

/// Starts the 30 days of new losers and removes those whose time is over. Returns how many were
/// started and how many were removed.
pub(crate) fn expire(
    transaction: &WriteTransaction,
    now: Timestamp,
) -> Result<(usize, usize), StorageFault> {
    let (mut started, mut removed) = (0, 0);
    for (key, since) in list(transaction, None)? {
        match since.map(Timestamp::from_seconds) {
            Some(since) if now.since(since) >= LOSER_SECONDS => {
                remove(transaction, key)?;
                removed += 1;
            }
            // A time in the future was taken from a wrong clock.
            Some(since) if since <= now => {}
            _ => {
                start(transaction, key, now)?;
                started += 1;
            }
        }
    }
    Ok((started, removed))
}

fn start(
    transaction: &WriteTransaction,
    (publisher, head): Key,
    now: Timestamp,
) -> Result<(), StorageFault> {
    let mut table = transaction.open_table(LOSERS)?;
    let key = (publisher.as_bytes(), head.as_bytes());
    let copy = table.get(key)?.map(|row| {
        let (_, head, leaves) = row.value();
        (
            head.to_vec(),
            Vec::from_iter(leaves.into_iter().map(<[u8]>::to_vec)),
        )
    });
    if let Some((head, leaves)) = copy {
        let leaves = leaves.iter().map(Vec::as_slice).collect();
        table.insert(key, (Some(now.as_seconds()), head.as_slice(), leaves))?;
    }
    Ok(())
}

fn list(
    transaction: &WriteTransaction,
    publisher: Option<&PublisherId>,
) -> Result<Vec<(Key, Option<u64>)>, StorageFault> {
    let (first, last) = (&[0; 32], &[u8::MAX; 32]);
    let (from, to) = publisher.map_or((first, last), |id| (id.as_bytes(), id.as_bytes()));
    let mut kept = Vec::new();
    for row in transaction
        .open_table(LOSERS)?
        .range((from, first)..=(to, last))?
    {
        let (key, value) = row?;
        let (publisher, head) = key.value();
        let key = (
            PublisherId::from_bytes(*publisher),
            Digest::from_bytes(*head),
        );
        kept.push((key, value.value().0));
    }
    Ok(kept)
}

fn remove(transaction: &WriteTransaction, (publisher, head): Key) -> Result<(), StorageFault> {
    let mut table = transaction.open_table(LOSERS)?;
    match table.remove((publisher.as_bytes(), head.as_bytes()))? {
        Some(row) => entries::release(transaction, &decode_leaves(row.value().2)?),
        None => Ok(()),
    }
}

fn decode_leaves(encoded: Vec<&[u8]>) -> Result<Vec<Leaf>, StorageFault> {
    encoded.into_iter().map(decode_leaf).collect()
}

/// Returns the leaves of all losers.
pub(crate) fn leaves(transaction: &ReadTransaction) -> Result<Vec<Leaf>, StorageFault> {
    let mut leaves = Vec::new();
    for row in transaction.open_table(LOSERS)?.iter()? {
        leaves.extend(decode_leaves(row?.1.value().2)?);
    }
    Ok(leaves)
}

impl Reader {
    /// Returns the heads of all losing catalogs.
    ///
    /// # Errors
    ///
    /// [`ReadError`].
    pub fn losers(&self) -> Result<Vec<Signed<Head>>, ReadError> {
        let mut heads = Vec::new();
        for row in self.begin()?.open_table(LOSERS)?.iter()? {
            heads.push(parse_head(row?.1.value().1).map_err(|_| StorageFault::damaged("a head"))?);
        }
        Ok(heads)
    }

    /// Returns the complete losing catalog of the head with this digest.
    ///
    /// # Errors
    ///
    /// [`ReadError`].
    pub fn loser(&self, identity: &Identity, head: &Digest) -> Result<Option<Serving>, ReadError> {
        let transaction = self.begin()?;
        let table = transaction.open_table(LOSERS)?;
        let Some(row) = table.get((identity.publisher().as_bytes(), head.as_bytes()))? else {
            return Ok(None);
        };
        let (_, head, leaves) = row.value();
        let tables = (
            transaction.open_table(ENTRY_PLACES)?,
            transaction.open_table(ENTRIES)?,
        );
        let (head, leaves) = (verified_head(head, identity)?, decode_leaves(leaves)?);
        Ok(Some(Serving::new(head, leaves, tables)))
    }
}
