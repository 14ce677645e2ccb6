//! A delta that fits in one message, used for gossiped changes and batch responses.

use kreisnetz_catalog::{Delta, Head, Leaf, Since, Terms, VerifiedUpdate};
use kreisnetz_identity::{Digest, PublisherId, Verified};
use serde::{Deserialize, Serialize};
use serde_bytes::ByteBuf;

use crate::limits::GOSSIP_MESSAGE_BYTES_MAX;

/// An unverified catalog update that fits in one message.
///
/// Encoded as `[head, since, [leaf, …], [entry, …]]`. It includes the content of every added or
/// changed entry. An update with a blocked entry is never sent in this form.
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
    /// Builds a delta from `leaves`, loading their content with `entry`.
    ///
    /// Returns `None` if an entry is missing or the delta exceeds `bytes_max`.
    pub fn collect(
        head: &Verified<Head>,
        since: Since,
        leaves: &[Leaf],
        bytes_max: usize,
        mut entry: impl FnMut(&Digest) -> Option<Vec<u8>>,
    ) -> Option<Self> {
        let mut budget = bytes_max.checked_sub(head.bytes().len())? as u64;
        for leaf in leaves {
            budget = budget.checked_sub(leaf.encode().len() as u64)?;
            budget = budget.checked_sub(leaf.entry().map_or(0, |(_, length)| length))?;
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

    /// Builds a delta from `update`. Returns `None` if it is too large for gossip. `since` is the
    /// sequence number before the update.
    pub fn for_gossip(update: &VerifiedUpdate, since: u64) -> Option<Self> {
        Self::collect(
            update.head(),
            Since::Seq(since),
            update.changed(),
            GOSSIP_MESSAGE_BYTES_MAX,
            |digest| update.entries().get(digest).cloned(),
        )
    }

    /// Returns the signed head.
    pub fn head(&self) -> &[u8] {
        &self.head
    }

    /// Returns the sequence number that the delta starts from, or 0 for a full catalog.
    pub const fn since(&self) -> u64 {
        self.since
    }

    /// Returns the encoded entries that the delta adds or changes.
    pub fn entries(&self) -> impl Iterator<Item = &[u8]> {
        self.entries.iter().map(|entry| entry.as_slice())
    }

    /// Whether the delta contains the bytes of an entry that the charter blocks.
    pub(crate) fn carries_blocked(&self, publisher: &PublisherId, terms: &Terms) -> bool {
        let mut live = self.leaves.iter().filter(|leaf| leaf.entry().is_some());
        live.any(|leaf| terms.blocks_entry(publisher, leaf.slug()))
    }

    /// Converts to a delta for the store. The caller must have validated `head` and `since`.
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
        let digests = leaves
            .iter()
            .filter_map(Leaf::entry)
            .map(|(digest, _)| digest);
        if !digests.eq(entries.iter().map(|entry| Digest::of(entry))) {
            return Err("entries do not match the leaves");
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
