//! The view of the replica that the replication engine works from.

use std::sync::Arc;

use kreisnetz_protocol::{Knowledge, View};
use libp2p::PeerId;

use crate::address_book::AddressBook;

/// Reads what the node holds now. Blocking.
pub fn read(book: &AddressBook) -> View<PeerId> {
    let store_view = book.store_view();
    let derived = store_view.derived();
    let membership = store_view.membership();

    let publishers = || derived.publishers.values();
    let identities = publishers().map(|known| Arc::clone(&known.identity));
    let heads = publishers().filter_map(|known| known.head.clone().map(Arc::new));
    let conflicts = publishers().filter_map(|known| known.conflict.as_deref().cloned());
    let network = membership.charter.network();

    let losers = store_view.reader.losers().unwrap_or_else(|error| {
        tracing::error!(event = "integrity_failed", %error, "the losing catalogs could not be read");
        Vec::new()
    });

    View {
        knowledge: Knowledge::new(network, identities, heads, conflicts),
        charter: Some(Arc::clone(&membership.charter)),
        admission: Arc::new(membership.admission.clone()),
        owners: book.owners(&membership),
        wanted_identities: membership
            .register
            .wanted_identities()
            .into_iter()
            .collect(),
        followed: book.providers(),
        losers,
        is_intake_open: true,
    }
}
