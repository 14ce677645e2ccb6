//! A delta that fits into one message: the announcement of a small change, or one of many catalogs
//! in an answer.

use kreisnetz_catalog::{Delta, Head, Leaf, Since, Terms, VerifiedUpdate};
use kreisnetz_identity::{Digest, PublisherId, Verified};
use serde::{Deserialize, Serialize};
use serde_bytes::ByteBuf;

use crate::limits::GOSSIP_MESSAGE_BYTES_MAX;

/// CBOR `[head, since, [leaf, …], [entry, …]]`, not verified.
///
/// It has the entry of every live leaf, in the order of the leaves. Whether it verifies therefore
/// does not depend on the entries that a node happens to hold, and a node that relays one after
/// verifying it cannot be blamed by the next. A delta with a blocked entry never takes this form.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(try_from = "Row", into = "Row")]
pub struct SmallDelta {
    head: ByteBuf,
    since: u64,
    leaves: Vec<Leaf>,
    entries: Vec<ByteBuf>,
}

type Row = (ByteBuf, u64, Vec<Leaf>, Vec<ByteBuf>);

impl SmallDelta {
    /// Puts a delta together; `entry` is called for each live leaf in turn. Returns `None` if an
    /// entry is missing, or, without reading any, if head, leaves and entries exceed `bytes_max`.
    pub fn collect(
        head: &Verified<Head>,
        since: Since,
        leaves: &[Leaf],
        bytes_max: usize,
        mut entry: impl FnMut(&Digest) -> Option<Vec<u8>>,
    ) -> Option<Self> {
        let mut room = bytes_max.checked_sub(head.bytes().len())? as u64;
        for leaf in leaves {
            room = room.checked_sub(leaf.encode().len() as u64)?;
            room = room.checked_sub(leaf.entry().map_or(0, |(_, length)| length))?;
        }
        let live = leaves.iter().filter_map(Leaf::entry);
        Some(Self {
            head: ByteBuf::from(head.bytes()),
            since: since.seq(),
            leaves: leaves.to_vec(),
            entries: live
                .map(|(digest, _)| entry(&digest).map(ByteBuf::from))
                .collect::<Option<_>>()?,
        })
    }

    /// Returns what a publication changed since the head numbered `since`, if gossip can carry it.
    #[must_use]
    pub fn for_gossip(update: &VerifiedUpdate, since: u64) -> Option<Self> {
        Self::collect(
            update.head(),
            Since::Held(since),
            update.changed(),
            GOSSIP_MESSAGE_BYTES_MAX,
            |digest| update.entries().get(digest).cloned(),
        )
    }

    /// Returns the head as it was signed.
    #[must_use]
    pub fn head(&self) -> &[u8] {
        &self.head
    }

    /// Returns the `seq` from which the leaves count; 0 if it lists all.
    #[must_use]
    pub const fn since(&self) -> u64 {
        self.since
    }

    /// Returns the entries of the live leaves.
    pub fn entries(&self) -> impl Iterator<Item = &[u8]> {
        self.entries.iter().map(|entry| entry.as_slice())
    }

    /// Whether it contains the bytes of an entry that the charter blocks.
    pub(crate) fn carries_blocked(&self, publisher: &PublisherId, terms: &Terms) -> bool {
        let mut live = self.leaves.iter().filter(|leaf| leaf.entry().is_some());
        live.any(|leaf| terms.blocks_entry(publisher, leaf.slug()))
    }

    /// Returns the delta for the store, once its head and its base have been checked.
    pub(crate) fn into_delta(self, head: Verified<Head>, since: Since) -> Box<Delta> {
        Box::new(Delta {
            head,
            since,
            leaves: self.leaves,
            entries: self.entries.into_iter().map(ByteBuf::into_vec).collect(),
        })
    }
}

impl TryFrom<Row> for SmallDelta {
    type Error = &'static str;

    fn try_from((head, since, leaves, entries): Row) -> Result<Self, Self::Error> {
        let named = leaves
            .iter()
            .filter_map(Leaf::entry)
            .map(|(digest, _)| digest);
        if !named.eq(entries.iter().map(|entry| Digest::of(entry))) {
            return Err("the entries are not those of the leaves");
        }
        Ok(Self {
            head,
            since,
            leaves,
            entries,
        })
    }
}

impl From<SmallDelta> for Row {
    fn from(delta: SmallDelta) -> Self {
        (delta.head, delta.since, delta.leaves, delta.entries)
    }
}
