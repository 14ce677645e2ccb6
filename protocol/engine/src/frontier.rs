//! The newest stored head of each member, split into 256 buckets by the first byte of the publisher
//! ID.
//!
//! Buckets are copy-on-write, so cloning a frontier copies 256 pointers. Each bucket caches its
//! fingerprint until it changes.
//!
//! With a single list, each change would hash the heads of all members again.

use std::sync::{Arc, OnceLock};

use kreisnetz_catalog::{
    Conflict, Fingerprint, FrontierItem, Head, Position, Rank, Ranked, combine_fingerprints,
    fingerprint,
};
use kreisnetz_identity::{PublisherId, Verified};

use crate::limits::BUCKETS;

/// A frontier: the newest signed head of each publisher. Cheap to clone.
#[derive(Clone, Debug)]
pub struct Frontier {
    buckets: Vec<Arc<Bucket>>,
    count: usize,
    fingerprint: OnceLock<Fingerprint>,
}

/// The publishers whose IDs start with the same byte.
#[derive(Clone, Debug, Default)]
struct Bucket {
    /// One row per publisher, sorted by ID.
    rows: Vec<Arc<Row>>,
    fingerprint: OnceLock<Fingerprint>,
}

#[derive(Debug)]
struct Row {
    item: FrontierItem,
    head: Arc<Verified<Head>>,
    /// Proof that the publisher has signed two conflicting catalogs, if any.
    conflict: Option<Arc<Conflict>>,
}

impl Row {
    fn new(head: Arc<Verified<Head>>, conflict: Option<Arc<Conflict>>) -> Arc<Self> {
        let item = FrontierItem {
            conflict: conflict.as_deref().map(Conflict::id),
            ..FrontierItem::from_head(&head)
        };
        Arc::new(Self {
            item,
            head,
            conflict,
        })
    }
}

impl Default for Frontier {
    fn default() -> Self {
        Self {
            buckets: vec![Arc::default(); BUCKETS],
            count: 0,
            fingerprint: OnceLock::new(),
        }
    }
}

impl Frontier {
    /// Replaces the publisher's head if `head` is newer. Returns whether the frontier changed.
    pub(crate) fn advance(&mut self, head: Arc<Verified<Head>>) -> bool {
        let held = self.row(&head.publisher);
        if held.is_some_and(|held| held.item.rank >= head.rank()) {
            return false;
        }
        let conflict = held
            .filter(|held| held.head.epoch == head.epoch)
            .and_then(|held| held.conflict.clone());
        self.insert(Row::new(head, conflict));
        true
    }

    /// Records a conflict unless it is outdated. Returns whether it was recorded.
    pub(crate) fn keep_conflict(&mut self, conflict: &Conflict) -> bool {
        let Some(row) = self.row(&conflict.publisher()) else {
            return false;
        };
        let is_current = row.head.epoch == conflict.position().epoch
            && row
                .conflict
                .as_ref()
                .is_none_or(|held| conflict.supersedes(held));
        if !is_current {
            return false;
        }

        self.insert(Row::new(
            Arc::clone(&row.head),
            Some(Arc::new(conflict.clone())),
        ));
        true
    }

    pub(crate) fn conflict(&self, publisher: &PublisherId) -> Option<&Conflict> {
        self.row(publisher)?.conflict.as_deref()
    }

    /// Moves the publishers for which `is_moved` returns `true` to `other`.
    pub(crate) fn move_to(&mut self, other: &mut Self, is_moved: impl Fn(&PublisherId) -> bool) {
        let moved: Vec<PublisherId> = self
            .items()
            .map(|item| item.publisher)
            .filter(is_moved)
            .collect();
        for publisher in moved {
            if let Ok(index) = self.bucket(&publisher).search(&publisher) {
                other.insert(self.bucket_mut(&publisher).rows.remove(index));
                self.count -= 1;
            }
        }
    }

    /// Returns the epoch and sequence number of a publisher's head.
    pub fn position(&self, publisher: &PublisherId) -> Option<Position> {
        self.rank(publisher).map(Rank::position)
    }

    /// Returns the version of a publisher's newest catalog.
    pub fn rank(&self, publisher: &PublisherId) -> Option<Rank> {
        self.item(publisher).map(|item| item.rank)
    }

    pub fn head(&self, publisher: &PublisherId) -> Option<&Arc<Verified<Head>>> {
        self.row(publisher).map(|row| &row.head)
    }

    /// Returns all heads, sorted by publisher.
    pub fn heads(&self) -> impl Iterator<Item = &Arc<Verified<Head>>> {
        self.buckets
            .iter()
            .flat_map(|bucket| bucket.rows.iter().map(|row| &row.head))
    }

    /// Returns the frontier item of a publisher.
    pub fn item(&self, publisher: &PublisherId) -> Option<&FrontierItem> {
        self.row(publisher).map(|row| &row.item)
    }

    /// Returns all items, sorted by publisher.
    pub fn items(&self) -> impl Iterator<Item = &FrontierItem> {
        self.buckets
            .iter()
            .flat_map(|bucket| bucket.rows.iter().map(|row| &row.item))
    }

    /// Returns the items of one bucket, sorted by publisher.
    pub(crate) fn bucket_items(&self, bucket: u8) -> impl Iterator<Item = &FrontierItem> {
        self.buckets[usize::from(bucket)]
            .rows
            .iter()
            .map(|row| &row.item)
    }

    /// Returns the fingerprint of each bucket.
    pub(crate) fn fingerprints(&self) -> Vec<Fingerprint> {
        self.buckets
            .iter()
            .map(|bucket| bucket.fingerprint())
            .collect()
    }

    /// Returns a hash of the whole frontier.
    pub(crate) fn fingerprint(&self) -> Fingerprint {
        *self
            .fingerprint
            .get_or_init(|| combine_fingerprints(&self.fingerprints()))
    }

    /// Returns the number of publishers.
    pub const fn len(&self) -> usize {
        self.count
    }

    pub const fn is_empty(&self) -> bool {
        self.count == 0
    }

    fn row(&self, publisher: &PublisherId) -> Option<&Row> {
        let bucket = self.bucket(publisher);
        bucket
            .search(publisher)
            .ok()
            .map(|index| &*bucket.rows[index])
    }

    fn insert(&mut self, row: Arc<Row>) {
        let publisher = row.item.publisher;
        let bucket = self.bucket_mut(&publisher);
        match bucket.search(&publisher) {
            Ok(index) => bucket.rows[index] = row,
            Err(index) => {
                bucket.rows.insert(index, row);
                self.count += 1;
            }
        }
    }

    fn bucket(&self, publisher: &PublisherId) -> &Bucket {
        &self.buckets[usize::from(bucket_of(publisher))]
    }

    /// Returns a publisher's bucket for modification, and clears the cached hashes.
    fn bucket_mut(&mut self, publisher: &PublisherId) -> &mut Bucket {
        self.fingerprint = OnceLock::new();
        let bucket = Arc::make_mut(&mut self.buckets[usize::from(bucket_of(publisher))]);
        bucket.fingerprint = OnceLock::new();
        bucket
    }
}

impl Bucket {
    fn search(&self, publisher: &PublisherId) -> Result<usize, usize> {
        self.rows
            .binary_search_by(|row| row.item.publisher.cmp(publisher))
    }

    fn fingerprint(&self) -> Fingerprint {
        *self
            .fingerprint
            .get_or_init(|| fingerprint(self.rows.iter().map(|row| &row.item)))
    }
}

pub(crate) fn bucket_of(publisher: &PublisherId) -> u8 {
    publisher.as_bytes()[0]
}
