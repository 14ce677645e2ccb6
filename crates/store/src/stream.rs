//! Streams a catalog or delta from a consistent snapshot, in bounded memory, for sending to a peer.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_catalog::{Head, Leaf};
use kreisnetz_entries::Slug;
use kreisnetz_identity::{Digest, Verified};
use redb::{OwnedRange, ReadOnlyTable, ReadTransaction, ReadableTable};

use crate::database::DatabaseHandle;
use crate::rows::verify_entry;
use crate::tables::{ENTRIES, ENTRY_PLACES, Id};
use crate::{ReadError, StorageError};

/// A stream of a catalog's head, leaves and entries, read from the store.
///
/// It keeps a database snapshot open, so callers should time out slow consumers.
pub struct DeltaStream {
    head: Verified<Head>,
    leaves: Vec<Leaf>,
    index: ReadOnlyTable<Id, (u64, u64)>,
    entries: ReadOnlyTable<u64, &'static [u8]>,
    scan: Scan,
    next: usize,
    omitted: BTreeSet<Slug>,
    /// The entries to include although their slug is in `omitted`.
    included: BTreeMap<Digest, Vec<u8>>,
    /// Keeps the database file open, even if the store is rewritten while the stream is in use.
    _database: DatabaseHandle,
}

/// A sequential scan over the entries table, which avoids one lookup per entry.
#[derive(Default)]
struct Scan {
    rest: Option<OwnedRange<u64, &'static [u8]>>,
    /// The next entry, if already read ahead.
    lookahead: Option<(Digest, Vec<u8>)>,
    /// Number of consecutive lookups for which the scan's next entry was not the requested one.
    misses: u32,
}

/// Number of consecutive entries that a `Scan` may fail to find before it is restarted at a new
/// position.
const MISSES_MAX: u32 = 2;

impl Scan {
    fn starting_at(
        entries: &ReadOnlyTable<u64, &'static [u8]>,
        position: u64,
    ) -> Result<Self, StorageError> {
        Ok(Self {
            rest: Some(entries.range_owned(position..)?),
            ..Self::default()
        })
    }

    /// Returns the next entry if it has this digest.
    fn take(&mut self, digest: &Digest) -> Result<Option<Vec<u8>>, StorageError> {
        if self.lookahead.is_none() {
            let Some(row) = self.rest.as_mut().and_then(Iterator::next) else {
                return Ok(None);
            };
            let bytes = row?.1.value().to_vec();
            self.lookahead = Some((Digest::of(&bytes), bytes));
        }
        let taken = self.lookahead.take_if(|(read, _)| read == digest);
        self.misses = if taken.is_some() { 0 } else { self.misses + 1 };
        Ok(taken.map(|(_, bytes)| bytes))
    }
}

impl DeltaStream {
    pub(crate) fn new(
        transaction: &ReadTransaction,
        database: DatabaseHandle,
        head: Verified<Head>,
        leaves: Vec<Leaf>,
        omitted: BTreeSet<Slug>,
    ) -> Result<Self, ReadError> {
        Ok(Self {
            head,
            leaves,
            index: transaction.open_table(ENTRY_PLACES)?,
            entries: transaction.open_table(ENTRIES)?,
            scan: Scan::default(),
            next: 0,
            omitted,
            included: BTreeMap::new(),
            _database: database,
        })
    }

    /// Makes the stream yield `entries`, given by digest, although they are blocked.
    #[must_use]
    pub fn including(self, entries: BTreeMap<Digest, Vec<u8>>) -> Self {
        Self {
            included: entries,
            ..self
        }
    }

    /// Returns whether the stream contains all requested entries.
    pub fn is_complete(&self) -> bool {
        let mut live = self.leaves.iter().filter(|leaf| leaf.entry().is_some());
        !live.any(|leaf| self.omitted.contains(leaf.slug()))
    }

    pub const fn head(&self) -> &Verified<Head> {
        &self.head
    }

    /// Returns the requested leaves, sorted by slug.
    pub fn leaves(&self) -> &[Leaf] {
        &self.leaves
    }

    /// Returns the bytes of an entry, checked against its digest.
    fn read(&mut self, digest: &Digest) -> Result<Vec<u8>, ReadError> {
        if let Some(bytes) = self.scan.take(digest)? {
            return Ok(bytes);
        }

        let missing = || ReadError::Corrupt(format!("entry {digest} is missing"));
        let (position, _) = self
            .index
            .get(digest.as_bytes())
            .map_err(StorageError::from)?
            .ok_or_else(missing)?
            .value();
        let bytes = verify_entry(
            digest,
            self.entries
                .get(position)
                .map_err(StorageError::from)?
                .ok_or_else(missing)?
                .value(),
        )?;

        if self.scan.rest.is_none() || self.scan.misses >= MISSES_MAX {
            self.scan = Scan::starting_at(&self.entries, position + 1)?;
        }
        Ok(bytes)
    }
}

/// Yields the verified entries in leaf order, skipping withdrawn, blocked and erased ones.
impl Iterator for DeltaStream {
    type Item = Result<Vec<u8>, ReadError>;

    fn next(&mut self) -> Option<Self::Item> {
        loop {
            let leaf = self.leaves.get(self.next)?;
            self.next += 1;
            let Some((digest, _)) = leaf.entry() else {
                continue;
            };
            if !self.omitted.contains(leaf.slug()) {
                return Some(self.read(&digest));
            }
            if let Some(bytes) = self.included.remove(&digest) {
                return Some(Ok(bytes));
            }
        }
    }
}

impl std::fmt::Debug for DeltaStream {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter
            .debug_struct("DeltaStream")
            .field("head", &self.head)
            .field("next", &self.next)
            .finish_non_exhaustive()
    }
}
