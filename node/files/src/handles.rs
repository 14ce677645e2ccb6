//! The parts of a node that this crate uses, and does not own.

use kreisnetz_home::clock::Clock;
use kreisnetz_home::timing::Timing;
use kreisnetz_net::handle::NetworkHandle;
use kreisnetz_replica::address_book::AddressBook;
use kreisnetz_replica::storage::{StorageHandle, StoreView};

/// Each part of [`Assets`](crate::Assets) clones the ones that it needs.
#[derive(Clone, Debug)]
pub struct Handles {
    pub net: NetworkHandle,
    pub store_view: StoreView,
    pub book: AddressBook,
    pub storage: StorageHandle,
    pub clock: Clock,
    pub timing: Timing,
}
