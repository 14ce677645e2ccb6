//! Builds catalogs, computes their Merkle root (RFC 9162 §2.1.1) and serves them to nodes.

use std::sync::Arc;

use ciborium::Value;

use super::publisher::Summary;
use super::sync::{self, Frames, Handler};
use super::{Id, Publisher, Target, cbor};

/// Number of leaves to send per frame. A frame holds at most 256 KiB.
const LEAVES_PER_FRAME: usize = 1_000;
const ENTRIES_PER_FRAME: u64 = 6;

/// An encoded catalog entry.
#[derive(Clone)]
pub(crate) struct Entry {
    pub(crate) slug: String,
    pub(crate) kind: &'static str,
    pub(crate) bytes: Vec<u8>,
}

/// A publisher's first catalog. Entries are generated on demand to save memory.
#[derive(Clone)]
pub(crate) struct Catalog {
    count: u64,
    entry: Arc<dyn Fn(u64) -> Entry + Send + Sync>,
    leaves: Vec<Value>,
    pub(crate) summary: Summary,
}

impl Catalog {
    /// Creates a catalog of `count` entries. `entry` must yield them in slug order.
    pub(crate) fn new(count: u64, entry: impl Fn(u64) -> Entry + Send + Sync + 'static) -> Self {
        Self::with_leaves(count, entry, |leaf| leaf)
    }

    /// Like `new`, but passes each leaf through `edit`.
    pub(crate) fn with_leaves(
        count: u64,
        entry: impl Fn(u64) -> Entry + Send + Sync + 'static,
        edit: impl Fn(Value) -> Value,
    ) -> Self {
        let mut bytes = 0;
        let leaf = |number| {
            let Entry {
                slug,
                kind,
                bytes: entry,
            } = entry(number);
            bytes += entry.len() as u64;
            Value::Array(vec![
                slug.into(),
                kind.into(),
                1.into(),
                cbor::bytes(cbor::sha256(&entry)),
                (entry.len() as u64).into(),
            ])
        };
        let leaves: Vec<Value> = (0..count).map(leaf).map(edit).collect();

        let hashes: Vec<Id> = leaves
            .iter()
            .map(|leaf| cbor::sha256(&[&[0][..], &cbor::encode(leaf)].concat()))
            .collect();

        Self {
            count,
            entry: Arc::new(entry),
            leaves,
            summary: Summary {
                root: root(&hashes),
                count,
                bytes,
            },
        }
    }

    /// Signs this catalog as `publisher` and returns a request handler that serves it.
    pub(crate) fn served_by(self, target: &Target, publisher: &Publisher) -> Handler {
        let head = publisher.head(1, None, self.summary);
        self.served_under(head, target, publisher)
    }

    /// Like `served_by`, but uses `head` as the catalog's signed head.
    pub(crate) fn served_under(
        self,
        head: Vec<u8>,
        target: &Target,
        publisher: &Publisher,
    ) -> Handler {
        let publisher = publisher.clone();
        let otherwise = sync::empty_node(target);
        Arc::new(move |kind, body| match kind {
            sync::IDENTITY if body.as_bytes().is_some_and(|id| *id == publisher.id) => {
                sync::identity(&publisher.inception)
            }
            sync::DELTA
                if body
                    .as_array()
                    .and_then(|requested| requested.first()?.as_bytes())
                    .is_some_and(|id| *id == publisher.id) =>
            {
                self.delta(&head)
            }
            _ => otherwise(kind, body),
        })
    }

    fn delta(&self, head: &[u8]) -> Frames {
        let head = sync::message(sync::DELTA, Value::Array(vec![cbor::bytes(head), 0.into()]));
        let leaves: Vec<Vec<u8>> = self
            .leaves
            .chunks(LEAVES_PER_FRAME)
            .map(|part| sync::message(sync::LEAVES, Value::Array(part.to_vec())))
            .collect();

        let count = self.count;
        let entry = Arc::clone(&self.entry);
        let entries = (0..count)
            .step_by(ENTRIES_PER_FRAME as usize)
            .map(move |first| {
                let part = (first..count.min(first + ENTRIES_PER_FRAME))
                    .map(|number| Value::Bytes(entry(number).bytes));
                sync::message(sync::ENTRIES, Value::Array(part.collect()))
            });

        Box::new(
            [head]
                .into_iter()
                .chain(leaves)
                .chain(entries)
                .chain([sync::end()]),
        )
    }
}

/// Computes the Merkle root.
fn root(hashes: &[Id]) -> Id {
    match hashes {
        [] => cbor::sha256(&[]),
        [leaf] => *leaf,
        _ => {
            let (left, right) = hashes.split_at(hashes.len().next_power_of_two() / 2);
            cbor::sha256(&[&[1][..], &root(left), &root(right)].concat())
        }
    }
}
