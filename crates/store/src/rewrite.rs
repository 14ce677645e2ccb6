//! Destroys deleted data by copying all rows to a new file that replaces the old one.
//!
//! redb leaves old data in freed pages and in the unused tails of live pages, and its compaction
//! moves pages without clearing them. A transaction that deletes such data sets a rewrite flag. The
//! flag is only cleared in the new file, so a rewrite is retried if a crash interrupts it.

use std::ops::Bound;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use redb::{Database, Durability, Key, ReadTransaction, ReadableTable, TableDefinition, Value};

use crate::tables::{self, META, META_REWRITE};
use crate::{OpenError, ReadError, StorageError, Store, StoreReader, database};

/// How much one transaction copies. A commit visits all its pages to compute their checksums, so it would
/// read and write those again that have left the cache.
const BATCH_BYTES: usize = database::CACHE_BYTES / 8;
/// Typical size of a key.
const KEY_BYTES: usize = 48;

/// A copy of the database file without deleted data, ready to replace the original.
#[derive(Debug)]
pub struct PendingRewrite<'store> {
    store: &'store mut Store,
    database: Database,
    path: PathBuf,
}

/// Handle to the replaced database file. Keep it alive until ongoing reads have finished.
#[derive(Debug)]
pub struct ReplacedFile {
    _database: Arc<Database>,
}

impl StoreReader {
    /// Returns whether the file must be [rewritten](Store::rewrite) to destroy deleted data.
    pub fn needs_rewrite(&self) -> Result<bool, ReadError> {
        Ok(self.begin()?.open_table(META)?.get(META_REWRITE)?.is_some())
    }
}

impl Store {
    /// Estimates the file size after a rewrite. Reads every page.
    pub fn used_bytes(&mut self) -> Result<u64, StorageError> {
        let stats = database::begin_write(self.database())?.stats()?;
        Ok(stats.allocated_pages() * stats.page_size() as u64)
    }

    /// Copies the store's rows to a new file next to the current database file at `path`.
    ///
    /// # Errors
    ///
    /// If the disk is full or fails. The copy is removed, and the store remains unchanged and
    /// usable.
    pub fn rewrite(&mut self, path: &Path) -> Result<PendingRewrite<'_>, OpenError> {
        let temp = database::temp_path(path);
        let copied = database::create_temp(&temp).and_then(|database| {
            copy_tables(&self.reader().begin()?, &database)?;
            Ok(database)
        });
        // If the removal fails too, the next attempt repeats it.
        let database = copied.inspect_err(|_| drop(std::fs::remove_file(&temp)))?;
        Ok(PendingRewrite {
            store: self,
            database,
            path: path.to_owned(),
        })
    }
}

impl PendingRewrite<'_> {
    /// Replaces the old database file with the copy.
    ///
    /// # Errors
    ///
    /// If storage fails. The store must then be dropped, as after any [`StorageError`]. No data is
    /// lost, because both files contain the same rows.
    pub fn install(self) -> Result<ReplacedFile, StorageError> {
        std::fs::rename(database::temp_path(&self.path), &self.path)?;
        let replaced = self.store.replace_database(self.database);
        database::sync_folder(&self.path)?;
        Ok(ReplacedFile {
            _database: replaced,
        })
    }
}

fn copy_tables(from: &ReadTransaction, to: &Database) -> Result<(), StorageError> {
    macro_rules! copy_all {
        ($($table:ident)+) => { $(copy_table(from, to, tables::$table)?;)+ };
    }
    copy_all!(
        BLOCKED CONFLICTS ENTRIES ENTRY_PLACES FORMER HEADS HEAD_HISTORY IDENTITIES
        KEPT LAST_OWN LEAVES LOSERS LOST META OWN_BLOCKED OWN_HEADS
        PEER_MEMORY TRUSTED
    );

    let last = database::begin_write(to)?;
    if from.list_tables()?.count() != last.list_tables()?.count() {
        return Err(StorageError::corrupt(
            "unknown table would be lost in a rewrite",
        ));
    }
    last.open_table(META)?.remove(META_REWRITE)?;
    Ok(last.commit()?)
}

/// Copies `table` in transactions that are not durable yet.
fn copy_table<K: Key + 'static, V: Value + 'static>(
    from: &ReadTransaction,
    to: &Database,
    table: TableDefinition<'_, K, V>,
) -> Result<(), StorageError> {
    let source = from.open_table(table)?;
    let mut rows = source.iter()?;
    loop {
        let mut transaction = to.begin_write()?;
        transaction.set_durability(Durability::None)?;
        let mut target = transaction.open_table(table)?;
        let mut cursor = target.upper_bound_mut(Bound::<K::SelfType<'_>>::Unbounded)?;

        let mut bytes = 0;
        while bytes < BATCH_BYTES
            && let Some(row) = rows.next()
        {
            let (key, value) = row?;
            let (key, value) = (key.value(), value.value());
            bytes += KEY_BYTES + V::as_bytes(&value).as_ref().len();
            cursor.insert_before(key, value)?;
        }

        cursor.close()?;
        drop(target);
        transaction.commit()?;
        if bytes < BATCH_BYTES {
            return Ok(());
        }
    }
}
