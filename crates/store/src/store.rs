//! Opens the store for writing. There is one writer at a time.

use std::collections::BTreeSet;
use std::path::Path;
use std::sync::Arc;

use kreisnetz_catalog::{Conflict, Leaf, VerifiedUpdate, VerifiedWitness};
use kreisnetz_identity::{Identity, NetworkId, PublisherId, Timestamp};
use redb::{Database, StorageBackend};

use crate::open::needs_migration;
use crate::tables::{
    BLOCKED, CHANGES, CONFLICTS, ENTRIES, ENTRY_PLACES, ERASURES, FORMAT, FORMER, HEAD_HISTORY,
    HEADS, IDENTITIES, INHERITED, LEAVES, LOSERS, LOST, META, META_FORMAT, META_NETWORK, META_OWN,
    META_SEQUENCE, OWN_HEADS, PEER_MEMORY, QUARANTINE, SNAPSHOTS, TRUSTED,
};
use crate::{
    Applied, Base, Group, KeptVersion, OpenError, Reader, Refusal, StorageFault, WitnessKept,
    alarm, conflicts, database, erasure, identities, kept, layout, losers, migrations,
    own_frontiers, record, witnesses,
};

/// The ground state, open for writing. There is one in a process, and one process for a file.
///
/// Every method that writes returns when the change is on the disk. After a [`StorageFault`] drop
/// the store and all its readers, and open it again: what was not acknowledged is then there as a
/// whole or not at all.
#[derive(Debug)]
pub struct Store {
    database: Arc<Database>,
    reader: Reader,
    now: Timestamp,
}

/// Why an update was not stored; nothing of it was.
#[derive(Debug, thiserror::Error)]
pub enum PutError {
    /// The update does not fit what is held.
    #[error(transparent)]
    Refused(#[from] Refusal),
    /// The disk fails.
    #[error(transparent)]
    Storage(#[from] StorageFault),
}

impl Store {
    /// Makes an empty store. It stands under its name only once it is whole.
    ///
    /// # Errors
    ///
    /// [`OpenError::Exists`], or a failing disk.
    pub fn create(path: &Path, network: NetworkId) -> Result<Self, OpenError> {
        Self::begin(database::create(path, |database| {
            Ok(initialise(database, network)?)
        })?)
    }

    /// Makes an empty store in another kind of storage.
    ///
    /// # Errors
    ///
    /// A failing storage.
    pub fn create_in(backend: impl StorageBackend, network: NetworkId) -> Result<Self, OpenError> {
        let database = database::open_backend(backend)?;
        initialise(&database, network)?;
        Self::begin(database)
    }

    /// Opens a store: repairs it after a crash, checks every page of it, and migrates an older
    /// layout.
    ///
    /// # Errors
    ///
    /// [`OpenError`]; a damaged file is not touched further.
    pub fn open(path: &Path) -> Result<Self, OpenError> {
        Self::begin(database::open(path)?)
    }

    /// Opens a store as [`open`](Self::open) does, but leaves an older layout as it is.
    ///
    /// # Errors
    ///
    /// [`OpenError::MigrationNeeded`], and the others.
    pub fn open_current(path: &Path) -> Result<Self, OpenError> {
        let database = database::open(path)?;
        layout::require_current(&database)?;
        Self::begin(database)
    }

    /// Opens a store in another kind of storage, as [`open`](Self::open) does.
    ///
    /// # Errors
    ///
    /// [`OpenError`].
    pub fn open_in(backend: impl StorageBackend) -> Result<Self, OpenError> {
        Self::begin(database::open_backend(backend)?)
    }

    fn begin(database: Database) -> Result<Self, OpenError> {
        let found = layout::read(&database)?;
        if needs_migration(found)? {
            let transaction = database::begin_write(&database)?;
            migrations::migrate(&transaction, found)?;
            transaction.commit().map_err(StorageFault::from)?;
        }
        let database = Arc::new(database);
        let reader = Reader::of(database.clone())?;
        Ok(Self {
            database,
            reader,
            now: Timestamp::from_seconds(0),
        })
    }

    /// Sets the time of receipt for the erasures that are stored from now on. Without it, their
    /// quarantine starts with the next call of [`expire_erasures`](Self::expire_erasures).
    pub const fn set_time(&mut self, now: Timestamp) {
        self.now = now;
    }

    /// Deletes erased entries whose quarantine is over; the store then
    /// [needs a rewrite](Reader::needs_rewrite). Returns when the next quarantine ends.
    ///
    /// # Errors
    ///
    /// A failing disk: nothing was written.
    pub fn expire_erasures(&mut self, now: Timestamp) -> Result<Option<Timestamp>, StorageFault> {
        let transaction = database::begin_write(&self.database)?;
        let (is_changed, next) = erasure::expire(&transaction, now)?;
        if is_changed {
            transaction.commit()?;
        }
        Ok(next)
    }

    /// Stores a verified catalog in one transaction: head, leaves, entries, history and change log,
    /// all or nothing.
    ///
    /// The publisher's identity has to be stored before, see [`put_identity`](Self::put_identity).
    ///
    /// # Errors
    ///
    /// [`PutError`]; nothing was written, except that after a failing disk the update may turn out
    /// stored once it is opened again.
    pub fn put(&mut self, update: &VerifiedUpdate) -> Result<Applied, PutError> {
        self.put_on(update, Base::UNKNOWN)
    }

    /// Stores a verified catalog as [`put`](Self::put) does, with the state of the store on which
    /// it was verified.
    ///
    /// # Errors
    ///
    /// As [`put`](Self::put).
    pub fn put_on(&mut self, update: &VerifiedUpdate, base: Base) -> Result<Applied, PutError> {
        let mut group = self.group()?;
        let applied = group.put(update, base)??;
        group.commit()?;
        Ok(applied)
    }

    /// Keeps the word of another county about a publisher; one a county, the newest head witnessed,
    /// and that as early as it was.
    ///
    /// The identity of the county that speaks has to be stored before, see
    /// [`put_identity`](Self::put_identity).
    ///
    /// # Errors
    ///
    /// A failing disk.
    pub fn keep_witness(&mut self, witness: &VerifiedWitness) -> Result<WitnessKept, StorageFault> {
        let transaction = database::begin_write(&self.database)?;
        let kept = witnesses::keep(&transaction, witness)?;
        if kept == WitnessKept::New {
            transaction.commit()?;
        }
        Ok(kept)
    }

    /// Keeps the bytes of exactly these entries, unless they are erased or blocked: those that own
    /// adoptions name. At most [`KEPT_MAX`](crate::KEPT_MAX); one whose bytes are not held
    /// is not waited for. Says whether anything changed.
    ///
    /// # Errors
    ///
    /// A failing disk.
    pub fn keep_entries(&mut self, versions: &BTreeSet<KeptVersion>) -> Result<bool, StorageFault> {
        let transaction = database::begin_write(&self.database)?;
        let is_changed = kept::keep(&transaction, versions)?;
        if is_changed {
            transaction.commit()?;
        }
        Ok(is_changed)
    }

    /// Stores several verified catalogs in one transaction, in their order; each is taken or
    /// refused for itself.
    ///
    /// # Errors
    ///
    /// A failing disk: none of them was stored, or all that were not refused.
    pub fn put_all<'a>(
        &mut self,
        updates: impl IntoIterator<Item = &'a VerifiedUpdate>,
    ) -> Result<Vec<Result<Applied, Refusal>>, StorageFault> {
        let mut group = self.group()?;
        let outcomes = updates
            .into_iter()
            .map(|update| group.put(update, Base::UNKNOWN))
            .collect::<Result<_, _>>()?;
        group.commit()?;
        Ok(outcomes)
    }

    /// Begins changes that become durable together.
    ///
    /// # Errors
    ///
    /// A failing disk.
    pub fn group(&mut self) -> Result<Group<'_>, StorageFault> {
        Ok(Group::new(
            database::begin_write(&self.database)?,
            &self.reader.leaf_cache,
            self.now,
        ))
    }

    /// Stores an identity, and returns whether it is new.
    ///
    /// # Errors
    ///
    /// A failing disk: nothing was written.
    pub fn put_identity(&mut self, identity: &Identity) -> Result<bool, StorageFault> {
        let mut group = self.group()?;
        let is_new = group.put_identity(identity)?;
        group.commit()?;
        Ok(is_new)
    }

    /// Removes an identity, unless a catalog of the publisher is stored. Returns whether
    /// it did.
    ///
    /// # Errors
    ///
    /// A failing disk: nothing was written.
    pub fn forget_identity(&mut self, publisher: &PublisherId) -> Result<bool, StorageFault> {
        let transaction = database::begin_write(&self.database)?;
        let is_removed = identities::remove(&transaction, publisher)?;
        if is_removed {
            transaction.commit().map_err(StorageFault::from)?;
        }
        Ok(is_removed)
    }

    /// Keeps a conflict if it is of the epoch of the stored catalog and
    /// [replaces](Conflict::replaces) the one kept before. Returns whether it did.
    ///
    /// # Errors
    ///
    /// A failing disk: nothing was written.
    pub fn put_conflict(&mut self, conflict: &Conflict) -> Result<bool, StorageFault> {
        let transaction = database::begin_write(&self.database)?;
        let is_kept = conflicts::keep(&transaction, conflict)?;
        if is_kept {
            transaction.commit()?;
        }
        Ok(is_kept)
    }

    /// Deletes losing catalogs [`LOSER_SECONDS`](crate::LOSER_SECONDS) after the first call that found
    /// them. Returns whether any were deleted.
    ///
    /// # Errors
    ///
    /// A failing disk: nothing was written.
    pub fn expire_losers(&mut self, now: Timestamp) -> Result<bool, StorageFault> {
        let transaction = database::begin_write(&self.database)?;
        let (started, removed) = losers::expire(&transaction, now)?;
        if started + removed > 0 {
            transaction.commit()?;
        }
        Ok(removed > 0)
    }

    /// Ends the alarm and releases the trusted catalog. Returns `false` and changes nothing unless
    /// there are exactly `count` foreign heads, so that nobody acknowledges one unseen.
    ///
    /// # Errors
    ///
    /// A failing disk: nothing was written.
    pub fn acknowledge(&mut self, count: u64) -> Result<bool, StorageFault> {
        let transaction = database::begin_write(&self.database)?;
        let is_ended = alarm::end(&transaction, Some(count))?;
        if is_ended {
            transaction.commit()?;
        }
        Ok(is_ended)
    }

    /// Releases [lost entries](Reader::lost_entries) that have been saved as drafts.
    ///
    /// # Errors
    ///
    /// A failing disk: nothing was written.
    pub fn forget_lost(&mut self, saved: &[Leaf]) -> Result<(), StorageFault> {
        let transaction = database::begin_write(&self.database)?;
        alarm::forget_lost(&transaction, saved)?;
        Ok(transaction.commit()?)
    }

    /// Says whose heads are all kept: one's own. Said once, when the home gets its identity.
    ///
    /// # Errors
    ///
    /// A failing disk.
    pub fn set_own(&mut self, publisher: &PublisherId) -> Result<(), StorageFault> {
        let transaction = database::begin_write(&self.database)?;
        record::write(
            &mut transaction.open_table(META)?,
            META_OWN,
            publisher.as_bytes(),
        )?;
        Ok(transaction.commit()?)
    }

    /// Keeps bytes about peers under a name, in place of those kept before.
    ///
    /// # Errors
    ///
    /// A failing disk.
    pub fn remember(&mut self, name: &str, bytes: &[u8]) -> Result<(), StorageFault> {
        let transaction = database::begin_write(&self.database)?;
        transaction.open_table(PEER_MEMORY)?.insert(name, bytes)?;
        Ok(transaction.commit()?)
    }

    /// Continues in another file with the same rows, and returns the old one.
    pub(crate) fn redirect(&mut self, database: Database) -> Arc<Database> {
        let database = Arc::new(database);
        self.reader.redirect(database.clone());
        std::mem::replace(&mut self.database, database)
    }

    pub(crate) fn database(&self) -> &Database {
        &self.database
    }

    /// Returns a reader of this store; clone it freely. The file stays open and locked until the
    /// last one is gone.
    #[must_use]
    pub const fn reader(&self) -> &Reader {
        &self.reader
    }
}

/// Makes all tables, so that readers find them, and the facts that never change.
fn initialise(database: &Database, network: NetworkId) -> Result<(), StorageFault> {
    let transaction = database::begin_write(database)?;
    transaction.open_table(HEADS)?;
    transaction.open_table(HEAD_HISTORY)?;
    transaction.open_table(LEAVES)?;
    transaction.open_table(ENTRIES)?;
    transaction.open_table(ENTRY_PLACES)?;
    transaction.open_table(IDENTITIES)?;
    transaction.open_table(PEER_MEMORY)?;
    transaction.open_table(CHANGES)?;
    transaction.open_table(CONFLICTS)?;
    transaction.open_table(LOSERS)?;
    transaction.open_table(OWN_HEADS)?;
    transaction.open_table(TRUSTED)?;
    transaction.open_table(LOST)?;
    transaction.open_table(BLOCKED)?;
    transaction.open_table(INHERITED)?;
    transaction.open_table(ERASURES)?;
    transaction.open_table(QUARANTINE)?;
    transaction.open_table(SNAPSHOTS)?;
    transaction.open_table(FORMER)?;
    own_frontiers::make_tables(&transaction)?;
    witnesses::make_table(&transaction)?;
    kept::make_table(&transaction)?;
    let mut meta = transaction.open_table(META)?;
    record::write(&mut meta, META_FORMAT, &FORMAT.to_be_bytes())?;
    record::write(&mut meta, META_NETWORK, network.as_bytes())?;
    record::write(&mut meta, META_SEQUENCE, &0_u64.to_be_bytes())?;
    drop(meta);
    Ok(transaction.commit()?)
}
