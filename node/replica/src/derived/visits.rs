//! What the keepers of our own files have answered when this node last visited them.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_identity::{Digest, PublisherId, Timestamp};
use kreisnetz_store::StoreReader;
use serde::{Deserialize, Serialize};

/// The key of the record in the store.
pub const STORE_KEY: &str = "visits";

/// The answers about one file set.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct Visit {
    /// When the `holders` were checked. If there are none, since when that has been so.
    pub at: Timestamp,
    /// The keepers that have sent a random piece of the files.
    pub holders: BTreeSet<PublisherId>,
    /// The keepers that have no room for the files.
    pub without_room: BTreeSet<PublisherId>,
}

impl Visit {
    /// Whether no keeper has the files, and some have no room for them.
    pub fn is_refused(&self) -> bool {
        self.holders.is_empty() && !self.without_room.is_empty()
    }
}

/// The visits, by the id of their file set.
pub type Visits = BTreeMap<Digest, Visit>;

pub fn encode(visits: &Visits) -> Vec<u8> {
    let list: Vec<_> = visits.iter().collect();
    kreisnetz_cbor::encode(&list)
}

/// Reads the record. If it is unreadable, the keepers are simply visited again.
pub fn read(db: &StoreReader) -> Visits {
    let bytes = db.peer_state(STORE_KEY).ok().flatten();
    let list: Option<Vec<(Digest, Visit)>> =
        bytes.and_then(|bytes| kreisnetz_cbor::decode(&bytes, bytes.len()).ok());
    list.into_iter().flatten().collect()
}
