//! The view of the replica that the replication engine works from.

use std::collections::BTreeMap;
use std::sync::Arc;

use kreisnetz_address::PeerId;
use kreisnetz_entries::{EntryKey, Slug};
use kreisnetz_identity::{Digest, PublisherId};
use kreisnetz_protocol::{Knowledge, View};
use kreisnetz_store::{ReadError, StoreReader};

use crate::Snapshot;
use crate::address_book::AddressBook;
use crate::derived::{Derived, MembershipView};

/// Reads what the node holds now. Blocking.
pub fn read(book: &AddressBook) -> View<PeerId> {
    let store_view = book.store_view();
    let snapshot = store_view.snapshot();
    let Snapshot {
        derived,
        membership,
        ..
    } = &snapshot;

    let publishers = || derived.publishers.values();
    let identities = publishers().map(|known| Arc::clone(&known.identity));
    let heads = publishers().filter_map(|known| known.head.clone().map(Arc::new));
    let conflicts = publishers().filter_map(|known| known.conflict.as_deref().cloned());
    let network = membership.charter.network();

    let losers = store_view.db.losers().unwrap_or_else(|error| {
        tracing::error!(event = "integrity_failed", %error, "the losing catalogs could not be read");
        Vec::new()
    });

    let missing = missing_entries(&store_view.db, derived, membership);
    let missing_entries = missing.unwrap_or_else(|error| {
        tracing::error!(event = "integrity_failed", %error, "the omitted entries could not be read");
        BTreeMap::new()
    });

    View {
        knowledge: Knowledge::new(network, identities, heads, conflicts),
        charter: Some(Arc::clone(&membership.charter)),
        admission: Arc::new(membership.admission.clone()),
        owners: book.owners(&snapshot),
        wanted_identities: membership
            .register
            .wanted_identities()
            .into_iter()
            .collect(),
        followed: book.providers(&snapshot),
        losers,
        missing_entries,
        is_intake_open: true,
    }
}

/// Returns the members' entries that have not returned since their block ended, by digest.
fn missing_entries(
    db: &StoreReader,
    derived: &Derived,
    membership: &MembershipView,
) -> Result<BTreeMap<Digest, (PublisherId, Slug)>, ReadError> {
    let mut missing = BTreeMap::new();
    let blocked = &membership.charter.blocked_entries;
    for EntryKey { publisher, slug } in derived
        .omitted
        .iter()
        .filter(|key| !key.is_covered_by(blocked))
    {
        if membership.is_member_or_own(publisher)
            && let Some(leaf) = db.omitted_leaf(publisher, slug)?
            && let Some((digest, _)) = leaf.entry()
        {
            missing.insert(digest, (*publisher, slug.clone()));
        }
    }
    Ok(missing)
}
