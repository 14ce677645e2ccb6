//! The rows of all catalogs, and the lists through which they are found.
//!
//! A changed entry replaces its row, and updates only the lists that the old or the new row belongs
//! to. Snapshots share all other rows and lists. The model knows nothing of membership, blocks or the
//! date: [`Solution`](super::Solution) applies them when it is read.

use std::borrow::Borrow;
use std::cell::Cell;
use std::collections::BTreeMap;
use std::sync::Arc;

use kreisnetz_entries::EntryKey;
use kreisnetz_entries::ProductKey;
use kreisnetz_entries::entry::EntryRef;
use kreisnetz_identity::PublisherId;

use super::entry_map::EntryMap;
use super::resolver::Resolver;
use super::{Key, Row};

thread_local! {
    static ROWS_TOUCHED: Cell<u64> = const { Cell::new(0) };
}

/// Returns how many rows this thread has read or moved so far. Unlike time, this shows exactly how
/// the cost of an operation grows with the network.
pub fn rows_touched() -> u64 {
    ROWS_TOUCHED.get()
}

fn touch(rows: usize) {
    ROWS_TOUCHED.set(ROWS_TOUCHED.get() + rows as u64);
}

#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct ReadModel {
    rows: EntryMap<Arc<Row>>,
    /// The rows that name each product, and those that refer to it.
    by_product: RowLists<Arc<ProductKey>>,
    /// The mirrors of each product that their directories still list.
    mirrors: RowLists<Arc<ProductKey>>,
    /// The rows that refer to each entry.
    by_target: RowLists<EntryKey>,
    by_key: RowLists<Key>,
    /// The targets of those rows whose references a new identity has redirected.
    redirected: EntryMap<Box<[EntryKey]>>,
}

impl ReadModel {
    pub fn row(&self, entry_key: &EntryKey) -> Option<&Row> {
        touch(1);
        self.rows.get(entry_key).map(Arc::as_ref)
    }

    /// Returns all rows, sorted by publisher and slug.
    pub fn rows(&self) -> impl Iterator<Item = &Row> {
        self.rows.values().map(Arc::as_ref).inspect(|_| touch(1))
    }

    /// Returns the rows of one catalog, sorted by slug.
    pub fn catalog(&self, publisher: PublisherId) -> impl Iterator<Item = &Row> {
        let rows = self.rows.of(publisher);
        rows.map(Arc::as_ref).inspect(|_| touch(1))
    }

    pub fn with_key(&self, key: &Key) -> impl Iterator<Item = &Row> + use<'_> {
        self.by_key.get(key).iter()
    }

    /// Returns the entries that some row refers to.
    pub fn targets(&self) -> impl Iterator<Item = &EntryKey> {
        self.by_target.0.keys()
    }

    /// Returns the current entry for each of [`Row::about`].
    pub fn targets_of(&self, row: &Row) -> Vec<EntryKey> {
        match self.redirected_targets(row) {
            Some(targets) => targets.to_vec(),
            None => named_targets(row),
        }
    }

    pub(crate) fn redirected_targets(&self, row: &Row) -> Option<&[EntryKey]> {
        self.redirected.get(&row.entry_key).map(AsRef::as_ref)
    }

    pub(crate) fn referring_to(&self, target: &EntryKey) -> RowList<'_> {
        self.by_target.get(target)
    }

    pub(crate) fn about_product(&self, key: &ProductKey) -> RowList<'_> {
        self.by_product.get(key)
    }

    pub(crate) fn mirrors_of(&self, key: &ProductKey) -> RowList<'_> {
        self.mirrors.get(key)
    }

    /// Returns the products that have a mirror, sorted by name and vendor.
    pub(crate) fn products(&self) -> impl Iterator<Item = &ProductKey> {
        self.mirrors.0.keys().map(Arc::as_ref)
    }

    /// Adds `row`, whose references lead to `targets`. An earlier row must have been removed.
    pub(crate) fn insert(&mut self, mut row: Row, targets: Vec<EntryKey>) {
        if let Some(product) = &mut row.product
            && let Some((shared, _)) = self.by_product.0.get_key_value(&product.0)
        {
            product.0 = Arc::clone(shared);
        }

        let row = Arc::new(row);
        for key in product_keys(&row) {
            self.by_product.insert(key, &row);
        }
        if let Some(key) = mirrored_key(&row) {
            self.mirrors.insert(Arc::clone(key), &row);
        }
        for key in row.keys() {
            self.by_key.insert(key, &row);
        }
        self.link(&row, targets);
        self.rows.insert(row.entry_key.clone(), row);
    }

    pub(crate) fn remove(&mut self, entry_key: &EntryKey) {
        let Some(row) = self.rows.remove(entry_key) else {
            return;
        };
        for key in product_keys(&row) {
            self.by_product.remove(&key, &row);
        }
        if let Some(key) = mirrored_key(&row) {
            self.mirrors.remove(key, &row);
        }
        for key in row.keys() {
            self.by_key.remove(&key, &row);
        }
        self.unlink(&row);
    }

    /// Moves the rows whose references `resolver` now leads to other entries.
    pub(super) fn redirect(&mut self, resolver: Resolver<'_>) {
        // A reference to a member leads where it says. So only those rows can move that refer to
        // somebody else, or that have been moved before.
        let lists = self.by_target.0.iter();
        let to_others = lists
            .filter(|(target, _)| !resolver.is_current(&target.publisher))
            .flat_map(|(_, rows)| rows.iter());
        let moved_before = self.redirected.keys().filter_map(|key| self.rows.get(&key));
        let rows: BTreeMap<EntryKey, Arc<Row>> = to_others
            .chain(moved_before)
            .map(|row| (row.entry_key.clone(), Arc::clone(row)))
            .collect();
        touch(rows.len());

        for row in rows.into_values() {
            let about = row.about.iter();
            let targets: Vec<EntryKey> = about.map(|named| resolver.resolve(named)).collect();
            if targets != self.targets_of(&row) {
                self.unlink(&row);
                self.link(&row, targets);
            }
        }
    }

    fn link(&mut self, row: &Arc<Row>, targets: Vec<EntryKey>) {
        for target in &targets {
            self.by_target.insert(target.clone(), row);
        }
        if targets != named_targets(row) {
            self.redirected
                .insert(row.entry_key.clone(), targets.into());
        }
    }

    fn unlink(&mut self, row: &Row) {
        for target in self.targets_of(row) {
            self.by_target.remove(&target, row);
        }
        self.redirected.remove(&row.entry_key);
    }
}

fn named_targets(row: &Row) -> Vec<EntryKey> {
    let about = row.about.iter();
    about
        .map(|named| EntryKey::new(named.publisher(), named.slug().clone()))
        .collect()
}

/// Returns the products that `row` names or refers to.
fn product_keys(row: &Row) -> impl Iterator<Item = Arc<ProductKey>> {
    let named = row.product.iter().map(|product| Arc::clone(&product.0));
    let referred = row.about.iter().filter_map(EntryRef::product);
    named.chain(referred.cloned().map(Arc::new))
}

fn mirrored_key(row: &Row) -> Option<&Arc<ProductKey>> {
    if row.mirror.as_ref()?.is_delisted {
        return None;
    }
    Some(&row.product.as_ref()?.0)
}

/// Rows sorted by publisher and slug.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct RowList<'a>(&'a [Arc<Row>]);

impl<'a> RowList<'a> {
    pub(crate) const fn len(self) -> usize {
        self.0.len()
    }

    pub(crate) fn iter(self) -> impl Iterator<Item = &'a Row> {
        self.0.iter().map(Arc::as_ref).inspect(|_| touch(1))
    }
}

/// A list of rows for each key. No list is empty. Clones share the lists that have not changed.
#[derive(Clone, Debug, Eq, PartialEq)]
struct RowLists<K>(Arc<BTreeMap<K, Arc<Vec<Arc<Row>>>>>);

impl<K> Default for RowLists<K> {
    fn default() -> Self {
        Self(Arc::default())
    }
}

impl<K: Clone + Ord> RowLists<K> {
    fn get<Q: Ord>(&self, key: &Q) -> RowList<'_>
    where
        K: Borrow<Q>,
    {
        let rows = self.0.get(key);
        rows.map(|rows| RowList(rows)).unwrap_or_default()
    }

    fn insert(&mut self, key: K, row: &Arc<Row>) {
        let list = Arc::make_mut(&mut self.0).entry(key);
        // Most lists never get a second row.
        let rows = Arc::make_mut(list.or_insert_with(|| Arc::new(Vec::with_capacity(1))));
        touch(rows.len());
        if let Err(index) = position(rows, row) {
            rows.insert(index, Arc::clone(row));
        }
    }

    fn remove(&mut self, key: &K, row: &Row) {
        let lists = Arc::make_mut(&mut self.0);
        let Some(rows) = lists.get_mut(key).map(Arc::make_mut) else {
            return;
        };
        touch(rows.len());
        if let Ok(index) = position(rows, row) {
            rows.remove(index);
        }
        if rows.is_empty() {
            lists.remove(key);
        }
    }
}

fn position(rows: &[Arc<Row>], row: &Row) -> Result<usize, usize> {
    rows.binary_search_by(|other| other.entry_key.cmp(&row.entry_key))
}
