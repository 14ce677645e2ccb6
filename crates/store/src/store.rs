//! Exclusive write access to the store.

use std::collections::BTreeSet;
use std::path::Path;
use std::sync::Arc;

use kreisnetz_catalog::{Conflict, Leaf, VerifiedUpdate};
use kreisnetz_identity::{Identity, NetworkId, PublisherId, Timestamp};
use redb::{Database, StorageBackend};

use crate::open::require_current_layout;
use crate::tables::{
    BLOCKED, CONFLICTS, ENTRIES, ENTRY_PLACES, FORMAT, FORMER, HEAD_HISTORY, HEADS, IDENTITIES,
    LAST_OWN, LEAVES, LOSERS, LOST, META, META_FORMAT, META_NETWORK, META_OWN, OWN_BLOCKED,
    OWN_HEADS, PEER_MEMORY, TRUSTED,
};
use crate::{
    ApplyOutcome, Base, OpenError, PinnedVersion, Rejection, StorageError, StoreReader, WriteBatch,
    alarm, conflicts, database, identities, losers, pins, record,
};

/// Write handle to the store. Only one can exist per file.
///
/// Writes are atomic and durable. After a [`StorageError`], drop the store and all its readers,
/// then reopen it.
#[derive(Debug)]
pub struct Store {
    database: Arc<Database>,
    reader: StoreReader,
}

/// Error storing an update.
#[derive(Debug, thiserror::Error)]
pub enum PutError {
    /// The update is incompatible with the stored state.
    #[error(transparent)]
    Rejected(#[from] Rejection),
    /// An I/O error or data corruption.
    #[error(transparent)]
    Storage(#[from] StorageError),
}

impl Store {
    /// Creates an empty store. The file only appears at `path` once it is fully initialized.
    ///
    /// # Errors
    ///
    /// [`OpenError::AlreadyExists`], or if storage fails.
    pub fn create(path: &Path, network: NetworkId) -> Result<Self, OpenError> {
        Self::from_database(database::create(path, |database| {
            Ok(initialise(database, network)?)
        })?)
    }

    /// Creates an empty store on a custom backend.
    pub fn create_in(backend: impl StorageBackend, network: NetworkId) -> Result<Self, OpenError> {
        let database = database::open_backend(backend)?;
        initialise(&database, network)?;
        Self::from_database(database)
    }

    /// Opens and checks a store, repairing it if needed.
    ///
    /// # Errors
    ///
    /// [`OpenError`]. A corrupt file is not modified further.
    pub fn open(path: &Path) -> Result<Self, OpenError> {
        Self::from_database(database::open(path)?)
    }

    /// Like [`open`](Self::open), but uses a custom backend.
    pub fn open_in(backend: impl StorageBackend) -> Result<Self, OpenError> {
        Self::from_database(database::open_backend(backend)?)
    }

    fn from_database(database: Database) -> Result<Self, OpenError> {
        require_current_layout(&database)?;
        let database = Arc::new(database);
        let reader = StoreReader::from_database(database.clone())?;
        Ok(Self { database, reader })
    }

    /// Atomically stores a verified catalog: head, leaves, entries, history and change log.
    ///
    /// The publisher's identity must already be stored, see [`put_identity`](Self::put_identity).
    ///
    /// # Errors
    ///
    /// [`PutError`]. A rejected update writes nothing. After a storage error, the outcome is
    /// unknown until the store is reopened.
    pub fn put(&mut self, update: &VerifiedUpdate) -> Result<ApplyOutcome, PutError> {
        self.put_with_base(update, Base::UNKNOWN)
    }

    /// Like [`put`](Self::put), but faster if the stored catalog is still at `base`, the version
    /// that `update` was verified against.
    pub fn put_with_base(
        &mut self,
        update: &VerifiedUpdate,
        base: Base,
    ) -> Result<ApplyOutcome, PutError> {
        let mut batch = self.batch()?;
        let applied = batch.put(update, base)??;
        batch.commit()?;
        Ok(applied)
    }

    /// Sets the entry versions to keep even after they are replaced or withdrawn.
    ///
    /// Returns whether anything changed. At most [`PINNED_MAX`](crate::PINNED_MAX) versions are
    /// pinned, and unavailable ones are skipped.
    pub fn set_pinned(&mut self, versions: &BTreeSet<PinnedVersion>) -> Result<bool, StorageError> {
        let transaction = database::begin_write(&self.database)?;
        let is_changed = pins::replace(&transaction, versions)?;
        if is_changed {
            transaction.commit()?;
        }
        Ok(is_changed)
    }

    /// Stores several verified catalogs in order, in one transaction. Each is accepted or rejected
    /// individually.
    ///
    /// # Errors
    ///
    /// If storage fails. Either all accepted catalogs were stored or none.
    pub fn put_all<'a>(
        &mut self,
        updates: impl IntoIterator<Item = &'a VerifiedUpdate>,
    ) -> Result<Vec<Result<ApplyOutcome, Rejection>>, StorageError> {
        let mut batch = self.batch()?;
        let outcomes = updates
            .into_iter()
            .map(|update| batch.put(update, Base::UNKNOWN))
            .collect::<Result<_, _>>()?;
        batch.commit()?;
        Ok(outcomes)
    }

    /// Begins a batch of changes that are committed together.
    pub fn batch(&mut self) -> Result<WriteBatch<'_>, StorageError> {
        Ok(WriteBatch::new(
            database::begin_write(&self.database)?,
            &self.reader.leaf_cache,
        ))
    }

    /// Stores an identity and returns whether it is new.
    ///
    /// # Errors
    ///
    /// If storage fails. Nothing is written.
    pub fn put_identity(&mut self, identity: &Identity) -> Result<bool, StorageError> {
        let mut batch = self.batch()?;
        let is_new = batch.put_identity(identity)?;
        batch.commit()?;
        Ok(is_new)
    }

    /// Removes an identity unless the publisher has a stored catalog. Returns whether it was
    /// removed.
    ///
    /// # Errors
    ///
    /// If storage fails. Nothing is written.
    pub fn remove_identity(&mut self, publisher: &PublisherId) -> Result<bool, StorageError> {
        let transaction = database::begin_write(&self.database)?;
        let is_removed = identities::remove(&transaction, publisher)?;
        if is_removed {
            transaction.commit().map_err(StorageError::from)?;
        }
        Ok(is_removed)
    }

    /// Stores evidence that a publisher signed conflicting heads.
    ///
    /// Returns `false` if the evidence is outdated, see [`Conflict::supersedes`].
    ///
    /// # Errors
    ///
    /// If storage fails. Nothing is written.
    pub fn put_conflict(&mut self, conflict: &Conflict) -> Result<bool, StorageError> {
        let transaction = database::begin_write(&self.database)?;
        let is_stored = conflicts::insert(&transaction, conflict)?;
        if is_stored {
            transaction.commit()?;
        }
        Ok(is_stored)
    }

    /// Deletes losing versions of forked catalogs once they have expired. Returns whether any were
    /// deleted.
    ///
    /// A version expires [`LOSER_RETENTION_SECONDS`](crate::LOSER_RETENTION_SECONDS) after this
    /// method first sees it.
    ///
    /// # Errors
    ///
    /// If storage fails. Nothing is written.
    pub fn expire_losers(&mut self, now: Timestamp) -> Result<bool, StorageError> {
        let transaction = database::begin_write(&self.database)?;
        let (started, removed) = losers::expire(&transaction, now)?;
        if started + removed > 0 {
            transaction.commit()?;
        }
        Ok(removed > 0)
    }

    /// Clears the alarm about another machine using this node's key. Also deletes the recovery copy
    /// of the catalog.
    ///
    /// `count` is the number of heads that the operator has reviewed. If it differs from the number
    /// of recorded heads, the alarm stays and the result is `false`.
    ///
    /// # Errors
    ///
    /// If storage fails. Nothing is written.
    pub fn acknowledge_alarm(&mut self, count: u64) -> Result<bool, StorageError> {
        let transaction = database::begin_write(&self.database)?;
        let is_cleared = alarm::clear(&transaction, Some(count))?;
        if is_cleared {
            transaction.commit()?;
        }
        Ok(is_cleared)
    }

    /// Stops retaining [entries that a merge discarded](StoreReader::lost_entries). Call this after
    /// saving them as drafts.
    ///
    /// # Errors
    ///
    /// If storage fails. Nothing is written.
    pub fn release_lost(&mut self, saved: &[Leaf]) -> Result<(), StorageError> {
        let transaction = database::begin_write(&self.database)?;
        alarm::release_lost(&transaction, saved)?;
        Ok(transaction.commit()?)
    }

    /// Sets the ID of this node's own publisher. Call this once.
    pub fn set_own_publisher(&mut self, publisher: &PublisherId) -> Result<(), StorageError> {
        let transaction = database::begin_write(&self.database)?;
        record::write(
            &mut transaction.open_table(META)?,
            META_OWN,
            publisher.as_bytes(),
        )?;
        Ok(transaction.commit()?)
    }

    /// Makes `identity` the node's own, and its earlier one a publisher like any other.
    ///
    /// # Errors
    ///
    /// If storage fails. The store is then unfit for use, so call this on a copy.
    pub fn change_own_identity(&mut self, identity: &Identity) -> Result<(), StorageError> {
        let transaction = database::begin_write(&self.database)?;
        crate::alarm::forget_own_catalog(&transaction)?;
        transaction.open_table(OWN_BLOCKED)?.retain(|_, _| false)?;
        crate::erasure::require_rewrite(&transaction)?;
        transaction.commit()?;

        self.put_identity(identity)?;
        self.set_own_publisher(&identity.publisher())
    }

    /// Saves opaque peer state under `name`, replacing any previous value.
    pub fn put_peer_state(&mut self, name: &str, bytes: &[u8]) -> Result<(), StorageError> {
        let transaction = database::begin_write(&self.database)?;
        transaction.open_table(PEER_MEMORY)?.insert(name, bytes)?;
        Ok(transaction.commit()?)
    }

    /// Replaces the database and returns the old one. Both must contain the same rows.
    pub(crate) fn replace_database(&mut self, database: Database) -> Arc<Database> {
        let database = Arc::new(database);
        self.reader.replace_database(database.clone());
        std::mem::replace(&mut self.database, database)
    }

    pub(crate) fn database(&self) -> &Database {
        &self.database
    }

    /// Returns a cloneable reader. The file stays locked until the last clone is dropped.
    pub const fn reader(&self) -> &StoreReader {
        &self.reader
    }
}

/// Creates all tables, so that readers can open them, and writes the initial metadata.
fn initialise(database: &Database, network: NetworkId) -> Result<(), StorageError> {
    let transaction = database::begin_write(database)?;
    transaction.open_table(HEADS)?;
    transaction.open_table(HEAD_HISTORY)?;
    transaction.open_table(LEAVES)?;
    transaction.open_table(ENTRIES)?;
    transaction.open_table(ENTRY_PLACES)?;
    transaction.open_table(IDENTITIES)?;
    transaction.open_table(PEER_MEMORY)?;
    transaction.open_table(CONFLICTS)?;
    transaction.open_table(LOSERS)?;
    transaction.open_table(OWN_HEADS)?;
    transaction.open_table(TRUSTED)?;
    transaction.open_table(LOST)?;
    transaction.open_table(BLOCKED)?;
    transaction.open_table(OWN_BLOCKED)?;
    transaction.open_table(LAST_OWN)?;
    transaction.open_table(FORMER)?;
    pins::create_table(&transaction)?;

    let mut meta = transaction.open_table(META)?;
    record::write(&mut meta, META_FORMAT, &FORMAT.to_be_bytes())?;
    record::write(&mut meta, META_NETWORK, network.as_bytes())?;
    drop(meta);
    Ok(transaction.commit()?)
}
