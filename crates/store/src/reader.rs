//! Reads the store, from any number of threads.

use std::collections::BTreeSet;
use std::fmt;
use std::path::Path;
use std::sync::{Arc, PoisonError, RwLock};

use kreisnetz_catalog::{Head, Leaf, LeafTree, Since, parse_head};
use kreisnetz_entries::Slug;
use kreisnetz_identity::{Digest, Identity, NetworkId, PublisherId, Timestamp, Verified};
use redb::{ReadTransaction, ReadableTable};

use crate::database::OpenDatabase;
use crate::layout::require_current;
use crate::leaf_cache::LeafCache;
use crate::rows::{blocked_slugs, decode_leaf, leaf_range, masked, read_entry, verified_head};
use crate::tables::{
    BLOCKED, ENTRIES, ENTRY_PLACES, HEAD_HISTORY, HEADS, IDENTITIES, KEPT, LEAVES, META,
    META_NETWORK, META_OWN, META_SEQUENCE, PEER_MEMORY,
};
use crate::{
    Base, Changes, HeldCatalog, OpenError, ReadError, Serving, StorageFault, changes, database,
    entries, identities, kept, record,
};

/// The ground state, open for reading. Each method sees one state of it; several calls may see
/// several.
#[derive(Clone)]
pub struct Reader {
    /// Replaced when the store is rewritten.
    database: Arc<RwLock<OpenDatabase>>,
    network: NetworkId,
    /// Blocks that the store has not applied yet; see [`Self::hiding`].
    hidden: Arc<Hidden>,
    pub(crate) leaf_cache: LeafCache,
}

#[derive(Default)]
struct Hidden {
    entries: BTreeSet<(PublisherId, Slug)>,
    /// Kept versions, which readers find by their digest alone.
    versions: BTreeSet<Digest>,
}

impl Reader {
    /// Opens a store for reading while no node has it open.
    ///
    /// # Errors
    ///
    /// [`OpenError::NeedsRepair`] after a crash, [`OpenError::AlreadyOpen`] beside a writer, and
    /// the others.
    pub fn open_read_only(path: &Path) -> Result<Self, OpenError> {
        let database = database::open_read_only(path)?;
        require_current(&database)?;
        Ok(Self::of(Arc::new(database))?)
    }

    pub(crate) fn of(database: OpenDatabase) -> Result<Self, StorageFault> {
        let network =
            record::read_required(&database.begin_read()?.open_table(META)?, META_NETWORK)?;
        Ok(Self {
            database: Arc::new(RwLock::new(database)),
            network: NetworkId::from_bytes(network),
            hidden: Arc::default(),
            leaf_cache: LeafCache::default(),
        })
    }

    /// Hides blocked entries, and the kept versions of blocked publishers, while the node that will
    /// delete them is stopped.
    ///
    /// # Errors
    ///
    /// [`ReadError`].
    pub fn hiding(
        mut self,
        entries: BTreeSet<(PublisherId, Slug)>,
        is_blocked: impl Fn(&PublisherId) -> bool,
    ) -> Result<Self, ReadError> {
        let mut versions = BTreeSet::new();
        for (publisher, slug, digest) in kept::versions(&self.begin()?.open_table(KEPT)?)? {
            if is_blocked(&publisher) || entries.contains(&(publisher, slug)) {
                versions.insert(digest);
            }
        }
        self.hidden = Arc::new(Hidden { entries, versions });
        Ok(self)
    }

    /// Returns the network whose data this is.
    #[must_use]
    pub const fn network(&self) -> NetworkId {
        self.network
    }

    /// Returns the publisher whose heads are all kept.
    ///
    /// # Errors
    ///
    /// [`ReadError`].
    pub fn own(&self) -> Result<Option<PublisherId>, ReadError> {
        self.own_of(&self.begin()?)
    }

    pub(crate) fn own_of(
        &self,
        transaction: &ReadTransaction,
    ) -> Result<Option<PublisherId>, ReadError> {
        let own = record::read(&transaction.open_table(META)?, META_OWN)?;
        Ok(own.map(PublisherId::from_bytes))
    }

    /// Returns all publishers whose identity is stored, in the order of their ids.
    ///
    /// # Errors
    ///
    /// [`ReadError`].
    pub fn publishers(&self) -> Result<Vec<PublisherId>, ReadError> {
        let identities = self.begin()?.open_table(IDENTITIES)?;
        let rows = identities.iter()?;
        rows.map(|row| Ok(PublisherId::from_bytes(*row?.0.value())))
            .collect()
    }

    /// Returns a publisher's identity, verified again.
    ///
    /// # Errors
    ///
    /// [`ReadError`].
    pub fn identity(&self, publisher: &PublisherId) -> Result<Option<Identity>, ReadError> {
        Ok(identities::read(
            &self.begin()?.open_table(IDENTITIES)?,
            publisher,
        )?)
    }

    /// Returns a publisher's newest head, verified again through its identity.
    ///
    /// # Errors
    ///
    /// [`ReadError`].
    pub fn head(&self, publisher: &PublisherId) -> Result<Option<Verified<Head>>, ReadError> {
        match self.identity(publisher)? {
            Some(identity) => self.head_of(&identity),
            None => Ok(None),
        }
    }

    /// Returns the newest head of an identity that the caller has read already, verified again.
    ///
    /// # Errors
    ///
    /// [`ReadError`].
    pub fn head_of(&self, identity: &Identity) -> Result<Option<Verified<Head>>, ReadError> {
        let heads = self.begin()?.open_table(HEADS)?;
        match heads.get(identity.publisher().as_bytes())? {
            Some(bytes) => verified_head(bytes.value(), identity).map(Some),
            None => Ok(None),
        }
    }

    /// Returns the newest heads of all publishers in the order of their ids, each verified again:
    /// for the start of a node.
    ///
    /// # Errors
    ///
    /// [`ReadError`].
    pub fn heads(&self) -> Result<Vec<Verified<Head>>, ReadError> {
        let heads = self
            .publishers()?
            .iter()
            .map(|publisher| self.head(publisher))
            .collect::<Result<Vec<_>, _>>()?;
        Ok(heads.into_iter().flatten().collect())
    }

    /// Returns at most `limit` heads of a publisher as signed, the newest first.
    ///
    /// # Errors
    ///
    /// [`ReadError`].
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

    /// Returns at most `limit` heads of an identity, the newest first, each verified again.
    ///
    /// # Errors
    ///
    /// [`ReadError`].
    pub fn history_of(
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

    /// Walks the history of `newest`'s epoch from the number `from`, and returns the last number
    /// before the first head that is younger than `age` seconds.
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
            let head = parse_head(row?.1.value()).map_err(|_| StorageFault::damaged("a head"))?;
            if head.claims().issued.plus(age) > now {
                break;
            }
            last = Some(head.claims().seq);
        }
        Ok(last)
    }

    /// Returns all leaves of a publisher, sorted by slug: at most 20,000. A blocked entry appears as
    /// a tombstone; [`held`](Self::held) returns the leaves as they were signed.
    ///
    /// # Errors
    ///
    /// [`ReadError`].
    pub fn leaves(&self, publisher: &PublisherId) -> Result<Vec<Leaf>, ReadError> {
        self.leaves_named(publisher, |_| true)
    }

    /// Returns the leaves of a publisher whose slug passes a test, sorted by slug. The others are
    /// not decoded.
    ///
    /// # Errors
    ///
    /// [`ReadError`].
    pub fn leaves_named(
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
                leaves.push(masked(decode_leaf(leaf.value())?, &blocked));
            }
        }
        Ok(leaves)
    }

    /// Returns the catalog of a publisher as it is held: what an update is verified on.
    ///
    /// # Errors
    ///
    /// [`ReadError`].
    pub fn held(&self, publisher: &PublisherId) -> Result<HeldCatalog, ReadError> {
        let transaction = self.begin()?;
        let heads = transaction.open_table(HEADS)?;
        let base = heads
            .get(publisher.as_bytes())?
            .map_or(Base::NOTHING, |head| Base::on(head.value()));
        match self.leaf_cache.get(base) {
            Some(held) => Ok(held),
            None => Ok(HeldCatalog::new(
                base,
                LeafTree::new(&leaves_after(&transaction, publisher, 0)?),
            )),
        }
    }

    /// Returns one leaf. A blocked entry appears as a tombstone.
    ///
    /// # Errors
    ///
    /// [`ReadError`].
    pub fn leaf(&self, publisher: &PublisherId, slug: &Slug) -> Result<Option<Leaf>, ReadError> {
        let transaction = self.begin()?;
        let leaves = transaction.open_table(LEAVES)?;
        let Some(bytes) = leaves.get((publisher.as_bytes(), slug.as_str()))? else {
            return Ok(None);
        };
        let blocked = self.blocked_in(&transaction, publisher)?;
        Ok(Some(masked(decode_leaf(bytes.value())?, &blocked)))
    }

    /// Returns the blocked slugs of a publisher, whose bytes are never stored.
    ///
    /// # Errors
    ///
    /// [`ReadError`].
    pub fn blocked_slugs(&self, publisher: &PublisherId) -> Result<BTreeSet<Slug>, ReadError> {
        self.blocked_in(&self.begin()?, publisher)
    }

    pub(crate) fn blocked_in(
        &self,
        transaction: &ReadTransaction,
        publisher: &PublisherId,
    ) -> Result<BTreeSet<Slug>, ReadError> {
        let mut blocked = blocked_slugs(&transaction.open_table(BLOCKED)?, publisher)?;
        let hidden = self.hidden.entries.iter().filter(|(id, _)| id == publisher);
        blocked.extend(hidden.map(|(_, slug)| slug.clone()));
        Ok(blocked)
    }

    /// Returns the bytes of an entry, checked against the digest.
    ///
    /// # Errors
    ///
    /// [`ReadError::Damaged`] where they do not have it.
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

    /// Says whether the bytes of an entry are held; they are not looked at.
    ///
    /// # Errors
    ///
    /// [`ReadError`].
    pub fn has_entry(&self, digest: &Digest) -> Result<bool, ReadError> {
        Ok(entries::is_held(
            &self.begin()?.open_table(ENTRY_PLACES)?,
            digest,
        )?)
    }

    /// Returns what turns the catalog of an earlier head into the held one: head and leaves at
    /// once, entries one by one.
    ///
    /// All of it is one state of the store, however long it takes to read.
    ///
    /// # Errors
    ///
    /// [`ReadError`].
    pub fn delta(
        &self,
        publisher: &PublisherId,
        since: Since,
    ) -> Result<Option<Serving>, ReadError> {
        match self.identity(publisher)? {
            Some(identity) => self.delta_of(&identity, since),
            None => Ok(None),
        }
    }

    /// Returns what [`delta`](Self::delta) does, of an identity that the caller has read already:
    /// verifying it costs more than to find a small catalog.
    ///
    /// # Errors
    ///
    /// [`ReadError`].
    pub fn delta_of(
        &self,
        identity: &Identity,
        since: Since,
    ) -> Result<Option<Serving>, ReadError> {
        let publisher = &identity.publisher();
        let (transaction, database) = self.begin_long()?;
        let heads = transaction.open_table(HEADS)?;
        let Some(bytes) = heads.get(publisher.as_bytes())? else {
            return Ok(None);
        };
        let head = verified_head(bytes.value(), identity)?;
        let leaves = match self.leaf_cache.get(Base::on(head.bytes())) {
            Some(held) => held
                .tree()
                .iter()
                .filter(|leaf| leaf.rev() > since.seq())
                .cloned()
                .collect(),
            None => leaves_after(&transaction, publisher, since.seq())?,
        };
        let blocked = self.blocked_in(&transaction, publisher)?;
        Serving::new(&transaction, database, head, leaves, blocked).map(Some)
    }

    /// Returns at most `limit` changes after `watermark`, the number of the last change that the
    /// caller has seen; 0 is before all.
    ///
    /// # Errors
    ///
    /// [`ReadError`].
    pub fn changes_since(&self, watermark: u64, limit: usize) -> Result<Changes, ReadError> {
        Ok(changes::since(&self.begin()?, watermark, limit)?)
    }

    /// Returns the number of the last change.
    ///
    /// # Errors
    ///
    /// [`ReadError`].
    pub fn sequence(&self) -> Result<u64, ReadError> {
        Ok(record::read_number(
            &self.begin()?.open_table(META)?,
            META_SEQUENCE,
        )?)
    }

    /// Returns what [`Store::remember`](crate::Store::remember) kept under a name.
    ///
    /// # Errors
    ///
    /// [`ReadError`].
    pub fn memory(&self, name: &str) -> Result<Option<Vec<u8>>, ReadError> {
        Ok(self
            .begin()?
            .open_table(PEER_MEMORY)?
            .get(name)?
            .map(|bytes| bytes.value().to_vec()))
    }

    pub(crate) fn begin(&self) -> Result<ReadTransaction, StorageFault> {
        Ok(self.begin_long()?.0)
    }

    /// Begins a transaction that may outlast a rewrite, as long as the database is held with it.
    pub(crate) fn begin_long(&self) -> Result<(ReadTransaction, OpenDatabase), StorageFault> {
        let database = self.database.read().unwrap_or_else(PoisonError::into_inner);
        Ok((database.begin_read()?, Arc::clone(&database)))
    }

    /// Directs this reader and all its clones to another file.
    pub(crate) fn redirect(&self, database: OpenDatabase) {
        *self
            .database
            .write()
            .unwrap_or_else(PoisonError::into_inner) = database;
    }
}

impl fmt::Debug for Reader {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter
            .debug_struct("Reader")
            .field("network", &self.network)
            .finish_non_exhaustive()
    }
}

fn leaves_after(
    transaction: &ReadTransaction,
    publisher: &PublisherId,
    rev: u64,
) -> Result<Vec<Leaf>, StorageFault> {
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
