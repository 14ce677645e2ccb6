//! Keeps catalogs that lost a fork, so that their publisher's node can merge them.

use kreisnetz_catalog::{Head, parse_head};
use kreisnetz_identity::{Digest, Identity, Signed, Timestamp};
use redb::{ReadableTable, WriteTransaction};

use crate::rows::verified_head;
use crate::tables::LOSERS;
use crate::{DeltaStream, ReadError, StorageError, StoreReader, superseded};

/// How long a catalog is kept after losing a fork.
pub const LOSER_RETENTION_SECONDS: u64 = 30 * 24 * 60 * 60;
/// Maximum number of catalogs per publisher that are kept after losing a fork.
pub const LOSERS_MAX: usize = 4;

/// Deletes the losing versions of forked catalogs once their retention period has passed. The
/// period starts when this function first sees a version.
///
/// Returns how many periods were started and how many versions were deleted.
pub(crate) fn expire(
    transaction: &WriteTransaction,
    now: Timestamp,
) -> Result<(usize, usize), StorageError> {
    let mut started = 0;
    let mut removed = 0;
    let losers = superseded::list(&transaction.open_table(LOSERS)?, None)?;
    for (key, since) in losers {
        match since.map(Timestamp::from_seconds) {
            Some(since) if now.since(since) >= LOSER_RETENTION_SECONDS => {
                superseded::remove(transaction, LOSERS, key)?;
                removed += 1;
            }
            // A start time in the future indicates a wrong clock and is reset below.
            Some(since) if since <= now => {}
            _ => {
                superseded::set_since(transaction, LOSERS, key, now.as_seconds())?;
                started += 1;
            }
        }
    }
    Ok((started, removed))
}

impl StoreReader {
    /// Returns the heads of the catalogs that lost a fork.
    pub fn losers(&self) -> Result<Vec<Signed<Head>>, ReadError> {
        let mut heads = Vec::new();
        for row in self.begin()?.open_table(LOSERS)?.iter()? {
            let (_, row) = row?;
            let (_, head, _, _) = row.value();
            heads.push(parse_head(head).map_err(|_| StorageError::corrupt("invalid head"))?);
        }
        Ok(heads)
    }

    /// Returns a catalog that lost a fork, without its blocked and erased entries.
    pub fn loser(
        &self,
        identity: &Identity,
        head: &Digest,
    ) -> Result<Option<DeltaStream>, ReadError> {
        self.superseded(LOSERS, identity, head)
    }

    pub(crate) fn superseded(
        &self,
        table: superseded::SupersededTable,
        identity: &Identity,
        head: &Digest,
    ) -> Result<Option<DeltaStream>, ReadError> {
        let (transaction, database) = self.begin_with_handle()?;
        let key = (identity.publisher(), *head);
        let Some(loser) = superseded::read(&transaction.open_table(table)?, key)? else {
            return Ok(None);
        };
        let head = verified_head(&loser.head, identity)?;
        DeltaStream::new(&transaction, database, head, loser.leaves, loser.omitted).map(Some)
    }
}
