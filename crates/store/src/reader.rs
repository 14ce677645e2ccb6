//! Thread-safe read access to the store.

use std::collections::BTreeSet;
use std::fmt;
use std::path::Path;
use std::sync::{Arc, PoisonError, RwLock};

use kreisnetz_catalog::{Head, Leaf, LeafTree, Since, parse_head};
use kreisnetz_entries::{EntryKey, Slug};
use kreisnetz_identity::{Digest, Identity, NetworkId, PublisherId, Timestamp, Verified};
use redb::{ReadTransaction, ReadableTable};

use crate::database::DatabaseHandle;
use crate::leaf_cache::LeafCache;
use crate::open::require_current_layout;
use crate::rows::{
    blocked_slugs, decode_leaf, leaf_range, mask_blocked, read_entry, release_leaves,
    verified_head, with_releases,
};
use crate::tables::{
    BLOCKED, ENTRIES, ENTRY_PLACES, HEAD_HISTORY, HEADS, IDENTITIES, KEPT, LEAVES, META,
    META_NETWORK, META_OWN, PEER_MEMORY,
};
use crate::{
    Base, DeltaStream, OpenError, ReadError, StorageError, StoredCatalog, database, entries,
    identities, pins, record,
};

/// Read handle to the store. Each method call sees its own consistent snapshot.
#[derive(Clone)]
pub struct StoreReader {
    /// The shared database handle. It is replaced when the database file is rewritten.
    database: Arc<RwLock<DatabaseHandle>>,
    network: NetworkId,
    /// Blocked data to hide from reads. See [`Self::with_hidden`].
    hidden: Arc<Hidden>,
    pub(crate) leaf_cache: LeafCache,
}

#[derive(Default)]
struct Hidden {
    entries: BTreeSet<EntryKey>,
    /// Digests of the blocked entry versions.
    versions: BTreeSet<Digest>,
}

impl StoreReader {
    /// Opens a store read-only. It must not be in use by a running node.
    ///
    /// # Errors
    ///
    /// [`OpenError::NeedsRepair`] after a crash, [`OpenError::AlreadyOpen`] if a writer has it
    /// open, or any other error from opening the file.
    pub fn open_read_only(path: &Path) -> Result<Self, OpenError> {
        let database = database::open_read_only(path)?;
        require_current_layout(&database)?;
        Ok(Self::from_database(Arc::new(database))?)
    }

    /// Repairs a store after a crash, and opens it read-only. The caller must hold the home lock.
    pub fn repair_and_open(path: &Path) -> Result<Self, OpenError> {
        drop(database::open(path)?);
        Self::open_read_only(path)
    }

    pub(crate) fn from_database(database: DatabaseHandle) -> Result<Self, StorageError> {
        let network =
            record::read_required(&database.begin_read()?.open_table(META)?, META_NETWORK)?;
        Ok(Self {
            database: Arc::new(RwLock::new(database)),
            network: NetworkId::from_bytes(network),
            hidden: Arc::default(),
            leaf_cache: LeafCache::default(),
        })
    }

    /// Makes the reader hide data that is blocked but not yet deleted. Use this to read the store
    /// of a stopped node.
    pub fn with_hidden(mut self, entries: BTreeSet<EntryKey>) -> Result<Self, ReadError> {
        let entries = with_releases(&self.begin()?.open_table(LEAVES)?, &entries)?;
        let mut versions = BTreeSet::new();
        for (publisher, slug, digest) in pins::versions(&self.begin()?.open_table(KEPT)?)? {
            if entries.contains(&EntryKey::new(publisher, slug)) {
                versions.insert(digest);
            }
        }
        self.hidden = Arc::new(Hidden { entries, versions });
        Ok(self)
    }

    pub(crate) fn hidden_entries(&self) -> &BTreeSet<EntryKey> {
        &self.hidden.entries
    }

    /// Returns the network this store belongs to.
    pub const fn network(&self) -> NetworkId {
        self.network
    }

    /// Returns the ID of this node's own publisher, or `None` if it has not been set.
    pub fn own_publisher(&self) -> Result<Option<PublisherId>, ReadError> {
        let own_publisher = record::read(&self.begin()?.open_table(META)?, META_OWN)?;
        Ok(own_publisher.map(PublisherId::from_bytes))
    }

    /// Returns all publishers with a stored identity, sorted by ID.
    pub fn publishers(&self) -> Result<Vec<PublisherId>, ReadError> {
        let identities = self.begin()?.open_table(IDENTITIES)?;
        let rows = identities.iter()?;
        rows.map(|row| Ok(PublisherId::from_bytes(*row?.0.value())))
            .collect()
    }

    /// Reads and verifies a publisher's identity.
    pub fn identity(&self, publisher: &PublisherId) -> Result<Option<Identity>, ReadError> {
        Ok(identities::read(
            &self.begin()?.open_table(IDENTITIES)?,
            publisher,
        )?)
    }

    /// Reads a publisher's newest head and verifies it against the stored identity.
    pub fn head(&self, publisher: &PublisherId) -> Result<Option<Verified<Head>>, ReadError> {
        match self.identity(publisher)? {
            Some(identity) => self.head_with_identity(&identity),
            None => Ok(None),
        }
    }

    /// Reads a publisher's newest head and verifies it against the given identity.
    pub fn head_with_identity(
        &self,
        identity: &Identity,
    ) -> Result<Option<Verified<Head>>, ReadError> {
        let heads = self.begin()?.open_table(HEADS)?;
        match heads.get(identity.publisher().as_bytes())? {
            Some(bytes) => verified_head(bytes.value(), identity).map(Some),
            None => Ok(None),
        }
    }

    /// Reads and verifies the newest head of every publisher, sorted by ID. Used at node startup.
    pub fn heads(&self) -> Result<Vec<Verified<Head>>, ReadError> {
        let heads = self
            .publishers()?
            .iter()
            .map(|publisher| self.head(publisher))
            .collect::<Result<Vec<_>, _>>()?;
        Ok(heads.into_iter().flatten().collect())
    }

    /// Returns up to `limit` encoded heads of a publisher, newest first.
    pub fn history(
        &self,
        publisher: &PublisherId,
        limit: usize,
    ) -> Result<Vec<Vec<u8>>, ReadError> {
        let history = self.begin()?.open_table(HEAD_HISTORY)?;
        let range = (publisher.as_bytes(), 0, 0)..=(publisher.as_bytes(), u64::MAX, u64::MAX);
        let mut heads = Vec::new();
        for row in history.range(range)?.rev().take(limit) {
            heads.push(row?.1.value().to_vec());
        }
        Ok(heads)
    }

    /// Reads and verifies up to `limit` heads of a publisher, newest first.
    pub fn verified_history(
        &self,
        identity: &Identity,
        limit: usize,
    ) -> Result<Vec<Verified<Head>>, ReadError> {
        let heads = self.history(&identity.publisher(), limit)?;
        heads
            .iter()
            .map(|bytes| verified_head(bytes, identity))
            .collect()
    }

    /// Returns when `leaf` of the catalog `newest` was signed. If that head is no longer stored, returns
    /// the time of the next one that is.
    pub fn signed_at(&self, newest: &Head, leaf: &Leaf) -> Result<Timestamp, ReadError> {
        let history = self.begin()?.open_table(HEAD_HISTORY)?;
        let key = |seq| (newest.publisher.as_bytes(), newest.epoch, seq);
        let Some(row) = history.range(key(leaf.rev())..=key(newest.seq))?.next() else {
            return Ok(newest.issued);
        };
        let head = parse_head(row?.1.value()).map_err(|_| StorageError::corrupt("invalid head"))?;
        Ok(head.claims().issued)
    }

    /// Returns the sequence number of the last head that is at least `age` seconds old.
    ///
    /// Only heads in `from..=newest.seq` with the same epoch as `newest` are considered. The scan
    /// stops at the first head that is too recent.
    pub(crate) fn last_issued_before(
        &self,
        newest: &Head,
        from: u64,
        now: Timestamp,
        age: u64,
    ) -> Result<Option<u64>, ReadError> {
        let history = self.begin()?.open_table(HEAD_HISTORY)?;
        let key = |seq| (newest.publisher.as_bytes(), newest.epoch, seq);
        let mut last = None;
        for row in history.range(key(from)..=key(newest.seq))? {
            let head =
                parse_head(row?.1.value()).map_err(|_| StorageError::corrupt("invalid head"))?;
            if head.claims().issued.plus(age) > now {
                break;
            }
            last = Some(head.claims().seq);
        }
        Ok(last)
    }

    /// Returns all leaves of a publisher (up to 20,000), sorted by slug.
    ///
    /// Blocked entries appear as tombstones. Use [`catalog`](Self::catalog) to get the leaves as signed.
    pub fn leaves(&self, publisher: &PublisherId) -> Result<Vec<Leaf>, ReadError> {
        self.leaves_matching(publisher, |_| true)
    }

    /// Returns a publisher's leaves whose slug matches `is_wanted`, sorted by slug.
    pub fn leaves_matching(
        &self,
        publisher: &PublisherId,
        mut is_wanted: impl FnMut(&str) -> bool,
    ) -> Result<Vec<Leaf>, ReadError> {
        let transaction = self.begin()?;
        let blocked = self.blocked_in(&transaction, publisher)?;
        let mut leaves = Vec::new();
        for row in transaction
            .open_table(LEAVES)?
            .range(leaf_range(publisher))?
        {
            let (key, leaf) = row?;
            if is_wanted(key.value().1) {
                leaves.push(mask_blocked(decode_leaf(leaf.value())?, &blocked));
            }
        }
        Ok(leaves)
    }

    /// Like [`Self::leaves`], for the releases of `asset`.
    pub fn release_leaves(&self, asset: &EntryKey) -> Result<Vec<Leaf>, ReadError> {
        let transaction = self.begin()?;
        let blocked = self.blocked_in(&transaction, &asset.publisher)?;
        let leaves = release_leaves(&transaction.open_table(LEAVES)?, asset)?;
        Ok(leaves
            .into_iter()
            .map(|leaf| mask_blocked(leaf, &blocked))
            .collect())
    }

    /// Returns a publisher's catalog exactly as signed, including the leaves of blocked entries.
    pub fn catalog(&self, publisher: &PublisherId) -> Result<StoredCatalog, ReadError> {
        let transaction = self.begin()?;
        let heads = transaction.open_table(HEADS)?;
        let base = heads
            .get(publisher.as_bytes())?
            .map_or(Base::EMPTY, |head| Base::from_head(head.value()));
        match self.leaf_cache.get(base) {
            Some(catalog) => Ok(catalog),
            None => Ok(StoredCatalog::new(
                base,
                LeafTree::new(&leaves_after(&transaction, publisher, 0)?),
            )),
        }
    }

    /// Returns one leaf. A blocked entry appears as a tombstone.
    pub fn leaf(&self, publisher: &PublisherId, slug: &Slug) -> Result<Option<Leaf>, ReadError> {
        let transaction = self.begin()?;
        let leaves = transaction.open_table(LEAVES)?;
        let Some(bytes) = leaves.get((publisher.as_bytes(), slug.as_str()))? else {
            return Ok(None);
        };
        let mut blocked = BTreeSet::new();
        if self.is_blocked_in(&transaction, publisher, slug)? {
            blocked.insert(slug.clone());
        }
        Ok(Some(mask_blocked(decode_leaf(bytes.value())?, &blocked)))
    }

    /// Looks up one slug. A blocked asset can put thousands of releases into [`Self::blocked_in`].
    pub(crate) fn is_blocked_in(
        &self,
        transaction: &ReadTransaction,
        publisher: &PublisherId,
        slug: &Slug,
    ) -> Result<bool, ReadError> {
        let blocked = transaction.open_table(BLOCKED)?;
        let key = EntryKey::new(*publisher, slug.clone());
        Ok(self.hidden.entries.contains(&key)
            || blocked
                .get((publisher.as_bytes(), slug.as_str()))?
                .is_some())
    }

    /// Returns the slugs of a publisher's blocked entries.
    pub fn blocked_slugs(&self, publisher: &PublisherId) -> Result<BTreeSet<Slug>, ReadError> {
        self.blocked_in(&self.begin()?, publisher)
    }

    pub(crate) fn blocked_in(
        &self,
        transaction: &ReadTransaction,
        publisher: &PublisherId,
    ) -> Result<BTreeSet<Slug>, ReadError> {
        let mut blocked = blocked_slugs(&transaction.open_table(BLOCKED)?, publisher)?;
        let hidden = self
            .hidden
            .entries
            .iter()
            .filter(|EntryKey { publisher: id, .. }| id == publisher);
        blocked.extend(hidden.map(|EntryKey { slug, .. }| slug.clone()));
        Ok(blocked)
    }

    /// Reads an entry and verifies it against its digest.
    ///
    /// # Errors
    ///
    /// [`ReadError::Corrupt`] if the digest does not match.
    pub fn entry(&self, digest: &Digest) -> Result<Option<Vec<u8>>, ReadError> {
        if self.hidden.versions.contains(digest) {
            return Ok(None);
        }
        let transaction = self.begin()?;
        read_entry(
            &transaction.open_table(ENTRY_PLACES)?,
            &transaction.open_table(ENTRIES)?,
            digest,
        )
    }

    /// Like [`Self::entry`] for each of `leaves`, in one transaction. A tombstone yields `None`.
    pub fn entries_of<'a>(
        &'a self,
        leaves: &'a [Leaf],
    ) -> Result<impl Iterator<Item = Result<Option<Vec<u8>>, ReadError>> + 'a, ReadError> {
        let transaction = self.begin()?;
        let places = transaction.open_table(ENTRY_PLACES)?;
        let entries = transaction.open_table(ENTRIES)?;
        Ok(leaves.iter().map(move |leaf| match leaf.entry() {
            Some((digest, _)) if !self.hidden.versions.contains(&digest) => {
                read_entry(&places, &entries, &digest)
            }
            _ => Ok(None),
        }))
    }

    /// Returns whether an entry is stored, without reading or verifying it.
    pub fn has_entry(&self, digest: &Digest) -> Result<bool, ReadError> {
        Ok(entries::contains(
            &self.begin()?.open_table(ENTRY_PLACES)?,
            digest,
        )?)
    }

    /// Returns the changes to a publisher's catalog since the version `since`.
    pub fn delta(
        &self,
        publisher: &PublisherId,
        since: Since,
    ) -> Result<Option<DeltaStream>, ReadError> {
        match self.identity(publisher)? {
            Some(identity) => self.delta_with_identity(&identity, None, since),
            None => Ok(None),
        }
    }

    /// Like [`delta`](Self::delta), but takes an identity that has already been verified.
    ///
    /// If the stored head equals `known_head`, its signatures are not verified again.
    pub fn delta_with_identity(
        &self,
        identity: &Identity,
        known_head: Option<&Verified<Head>>,
        since: Since,
    ) -> Result<Option<DeltaStream>, ReadError> {
        let publisher = &identity.publisher();
        let (transaction, database) = self.begin_with_handle()?;
        let heads = transaction.open_table(HEADS)?;
        let Some(bytes) = heads.get(publisher.as_bytes())? else {
            return Ok(None);
        };
        let head = match known_head {
            Some(known) if known.bytes() == bytes.value() => known.clone(),
            _ => verified_head(bytes.value(), identity)?,
        };

        let leaves = match self.leaf_cache.get(Base::from_head(head.bytes())) {
            Some(catalog) => catalog
                .tree()
                .iter()
                .filter(|leaf| leaf.rev() > since.seq())
                .cloned()
                .collect(),
            None => leaves_after(&transaction, publisher, since.seq())?,
        };
        let blocked = self.blocked_in(&transaction, publisher)?;
        DeltaStream::new(&transaction, database, head, leaves, blocked).map(Some)
    }

    /// Returns the value saved under `name` by [`Store::put_peer_state`](crate::Store::put_peer_state).
    pub fn peer_state(&self, name: &str) -> Result<Option<Vec<u8>>, ReadError> {
        Ok(self
            .begin()?
            .open_table(PEER_MEMORY)?
            .get(name)?
            .map(|bytes| bytes.value().to_vec()))
    }

    pub(crate) fn begin(&self) -> Result<ReadTransaction, StorageError> {
        Ok(self.begin_with_handle()?.0)
    }

    /// Begins a read transaction, and returns it with a handle that keeps the file open.
    pub(crate) fn begin_with_handle(
        &self,
    ) -> Result<(ReadTransaction, DatabaseHandle), StorageError> {
        let database = self.database.read().unwrap_or_else(PoisonError::into_inner);
        Ok((database.begin_read()?, Arc::clone(&database)))
    }

    /// Switches this reader and all its clones to another database.
    pub(crate) fn replace_database(&self, database: DatabaseHandle) {
        *self
            .database
            .write()
            .unwrap_or_else(PoisonError::into_inner) = database;
    }
}

impl fmt::Debug for StoreReader {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter
            .debug_struct("StoreReader")
            .field("network", &self.network)
            .finish_non_exhaustive()
    }
}

fn leaves_after(
    transaction: &ReadTransaction,
    publisher: &PublisherId,
    rev: u64,
) -> Result<Vec<Leaf>, StorageError> {
    let mut leaves = Vec::new();
    for row in transaction
        .open_table(LEAVES)?
        .range(leaf_range(publisher))?
    {
        let leaf = decode_leaf(row?.1.value())?;
        if leaf.rev() > rev {
            leaves.push(leaf);
        }
    }
    Ok(leaves)
}
