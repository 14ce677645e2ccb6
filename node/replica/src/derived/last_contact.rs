//! When this node was last connected to each member.

use std::collections::BTreeMap;

use kreisnetz_identity::{PublisherId, Timestamp};
use kreisnetz_store::StoreReader;

pub const STORE_KEY: &str = "last-contact";

pub type LastContacts = BTreeMap<PublisherId, Timestamp>;

pub fn encode(contacts: &LastContacts) -> Vec<u8> {
    let list: Vec<_> = contacts.iter().collect();
    kreisnetz_cbor::encode(&list)
}

/// An unreadable record counts as empty.
pub fn read(db: &StoreReader) -> LastContacts {
    let bytes = db.peer_state(STORE_KEY).ok().flatten();
    let list: Option<Vec<(PublisherId, Timestamp)>> =
        bytes.and_then(|bytes| kreisnetz_cbor::decode(&bytes, bytes.len()).ok());
    list.into_iter().flatten().collect()
}
