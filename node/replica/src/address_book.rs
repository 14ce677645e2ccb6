//! Addresses of members' nodes, taken from their published `node` entries.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use kreisnetz_address::{Contact, PeerId};
use kreisnetz_catalog::{Chain, Leaf, Rank, Ranked, Trustee};
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::LocalNode;
use kreisnetz_entries::entry::{Entry, PeerView};
use kreisnetz_identity::{Digest, FIRST_EPOCH, PublisherId, Timestamp};
use kreisnetz_protocol::NodeOwners;
use kreisnetz_store::ReadError;

use crate::Snapshot;
use crate::derived::in_use;
use crate::storage::StoreView;

/// Slug of the entry in which a publisher lists its nodes.
pub const NODE_SLUG: &str = "node";

/// A member's node, as listed in its `node` entry.
#[derive(Clone, Debug)]
pub struct MemberNode {
    pub contact: Contact,
    /// Whether the node is willing to keep other publishers' files.
    pub keeps_copies: bool,
}

/// Cache of all members' node addresses. Clones share the cache.
#[derive(Clone, Debug)]
pub struct AddressBook {
    store_view: StoreView,
    cache: Arc<Mutex<BTreeMap<PublisherId, CachedNodes>>>,
}

#[derive(Debug)]
struct CachedNodes {
    rank: Rank,
    /// Digest of the charter used to verify the nodes.
    charter: Digest,
    /// Digest of the publisher's `node` entry.
    entry: Option<Digest>,
    nodes: Vec<MemberNode>,
}

impl AddressBook {
    /// Creates an empty address book. Entries are read lazily.
    pub fn new(store_view: StoreView) -> Self {
        Self {
            store_view,
            cache: Arc::default(),
        }
    }

    pub fn store_view(&self) -> &StoreView {
        &self.store_view
    }

    /// Returns the trustees' nodes from the charter.
    ///
    /// Skips trustees that have replaced their keys, because the old keys may be stolen.
    pub fn trustee_nodes(&self, snapshot: &Snapshot) -> Vec<(PublisherId, Contact)> {
        let Snapshot {
            derived,
            membership,
            ..
        } = snapshot;
        let has_recovered = |id| {
            derived
                .head(&id)
                .is_some_and(|head| head.epoch != FIRST_EPOCH)
        };

        let mut nodes = Vec::new();
        for trustee in &membership.charter.trustees {
            let id = trustee.publisher();
            if membership.is_member_or_own(&id) && !has_recovered(id) {
                nodes.extend(contacts_of(trustee).into_iter().map(|node| (id, node)));
            }
        }
        nodes
    }

    /// Returns the addresses of all trustees in the charter, for dialling.
    ///
    /// This includes trustees that are blocked or have replaced their keys. The dialler sorts them out.
    pub fn charter_contacts(charter: &Chain) -> Vec<Contact> {
        charter.trustees.iter().flat_map(contacts_of).collect()
    }

    /// Returns the nodes of each member.
    pub fn member_nodes(&self) -> BTreeMap<PublisherId, Vec<MemberNode>> {
        self.refresh(&self.store_view.snapshot())
            .iter()
            .map(|(id, cached)| (*id, cached.nodes.clone()))
            .collect()
    }

    /// Returns the contacts from all members' `node` entries.
    pub fn contacts(&self) -> Vec<Contact> {
        self.refresh(&self.store_view.snapshot())
            .values()
            .flat_map(CachedNodes::contacts)
            .cloned()
            .collect()
    }

    /// Maps each peer to the member that runs it.
    pub fn owners(&self, snapshot: &Snapshot) -> NodeOwners<PeerId> {
        let cache = self.refresh(snapshot);
        let named = cache
            .iter()
            .flat_map(|(id, cached)| cached.contacts().map(|contact| (contact.peer(), *id)));
        let trustees = self.trustee_nodes(snapshot).into_iter();
        let trustees = trustees.map(|(id, contact)| (contact.peer(), id));
        trustees.chain(named).collect()
    }

    /// Returns the members that own any of `peers`, excluding ourselves.
    pub fn members(&self, peers: &BTreeSet<PeerId>) -> Vec<PublisherId> {
        let snapshot = self.store_view.snapshot();
        let owners = self.owners(&snapshot);
        peers
            .iter()
            .filter_map(|peer| {
                owners
                    .of(peer)
                    .find(|id| **id != snapshot.own_id())
                    .copied()
            })
            .collect()
    }

    /// Returns the publishers whose entries this county uses, each with its nodes.
    ///
    /// We always sync with these nodes directly, so that other peers cannot withhold a recall.
    pub(crate) fn providers(&self, snapshot: &Snapshot) -> BTreeMap<PublisherId, BTreeSet<PeerId>> {
        let Snapshot {
            derived,
            membership,
            ..
        } = snapshot;
        let used = derived
            .adoptions_by(membership.own)
            .map(|(entry_key, _)| entry_key);
        let used = used.filter(|entry_key| in_use(derived, membership.own, entry_key).is_some());
        let providers: BTreeSet<PublisherId> =
            used.map(|EntryKey { publisher, .. }| *publisher).collect();
        if providers.is_empty() {
            return BTreeMap::new();
        }

        let cache = self.refresh(snapshot);
        let nodes_of =
            |id: PublisherId| Some((id, cache.get(&id)?.contacts().map(Contact::peer).collect()));
        providers.into_iter().filter_map(nodes_of).collect()
    }

    /// Returns the nodes of publishers that have been inactive for a long time.
    pub fn silent_peers(&self, now: Timestamp) -> BTreeSet<PeerId> {
        let snapshot = self.store_view.snapshot();
        let is_silent = |id: &PublisherId| {
            snapshot
                .derived
                .publisher(id)
                .is_some_and(|known| known.is_silent(now))
        };
        let cache = self.refresh(&snapshot);
        let silent = cache.iter().filter(|(id, _)| is_silent(id));
        silent
            .flat_map(|(_, cached)| cached.contacts().map(Contact::peer))
            .collect()
    }

    fn refresh(&self, snapshot: &Snapshot) -> MutexGuard<'_, BTreeMap<PublisherId, CachedNodes>> {
        let Snapshot {
            derived,
            membership,
            ..
        } = snapshot;
        // Poisoning is harmless, since cache entries are replaced in one step.
        let mut cache = self.cache.lock().unwrap_or_else(PoisonError::into_inner);
        let charter = &membership.charter;
        let digest = charter.digest();
        cache.retain(|id, cached| membership.is_member_or_own(id) && cached.charter == digest);

        for (id, known) in derived
            .publishers
            .iter()
            .filter(|(id, _)| membership.is_member_or_own(id))
        {
            let Some(rank) = known.head.as_ref().map(Ranked::rank) else {
                continue;
            };
            if cache.get(id).is_none_or(|cached| cached.rank != rank) {
                match self.read(id, rank, charter, cache.get(id)) {
                    Ok(cached) => drop(cache.insert(*id, cached)),
                    // Keep the cached nodes and retry on the next call.
                    Err(error) => {
                        tracing::warn!(publisher = %id, %error, "failed to read node addresses")
                    }
                }
            }
        }
        cache
    }

    /// Returns the nodes in `entry` that provably belong to `publisher`. A node must have signed a
    /// proof or be listed in the charter.
    ///
    /// This keeps a member from claiming another member's peer id.
    pub fn nodes(publisher: &PublisherId, entry: &Entry, charter: &Chain) -> Vec<MemberNode> {
        let Some(view) = entry.node() else {
            return Vec::new();
        };
        let confirmed = charter
            .trustee(publisher)
            .map(contacts_of)
            .unwrap_or_default();

        let proven_node = |node: PeerView<'_>| {
            let contact = Contact::of(node.peer_id()?, node.addresses()).ok()?;
            let is_proven = confirmed
                .iter()
                .any(|listed| listed.peer() == contact.peer())
                || node.proof().is_some_and(|proof| {
                    contact.has_signed(&LocalNode::statement(publisher), &proof)
                });
            is_proven.then(|| MemberNode {
                contact,
                keeps_copies: node.keeps_copies(),
            })
        };
        view.nodes().filter_map(proven_node).collect()
    }

    fn read(
        &self,
        id: &PublisherId,
        rank: Rank,
        charter: &Chain,
        before: Option<&CachedNodes>,
    ) -> Result<CachedNodes, ReadError> {
        let db = &self.store_view.db;
        let leaf = NODE_SLUG
            .parse()
            .map_or(Ok(None), |slug| db.leaf(id, &slug))?;
        let entry = leaf
            .as_ref()
            .and_then(Leaf::entry)
            .map(|(digest, _)| digest);

        let nodes = match (before, entry) {
            (Some(before), _) if before.entry == entry => before.nodes.clone(),
            (_, Some(digest)) => db
                .entry(&digest)?
                .and_then(|bytes| Entry::parse(&bytes).ok())
                .map(|entry| Self::nodes(id, &entry, charter))
                .unwrap_or_default(),
            (_, None) => Vec::new(),
        };

        Ok(CachedNodes {
            rank,
            charter: charter.digest(),
            entry,
            nodes,
        })
    }
}

fn contacts_of(trustee: &Trustee) -> Vec<Contact> {
    let addresses = trustee.addresses.iter();
    dialable(&Contact::merged(
        addresses.filter_map(|address| Contact::parse(address).ok()),
    ))
}

/// Removes the addresses that must not be dialled. The charter's addresses are filtered too,
/// because a charter may be hostile.
fn dialable(contacts: &[Contact]) -> Vec<Contact> {
    let filter = |contact: &Contact| {
        let addresses: Vec<String> = contact
            .addresses()
            .iter()
            .map(ToString::to_string)
            .collect();
        Contact::of(
            &contact.peer().to_string(),
            addresses.iter().map(String::as_str),
        )
        .ok()
    };
    contacts.iter().filter_map(filter).collect()
}

impl CachedNodes {
    fn contacts(&self) -> impl Iterator<Item = &Contact> {
        self.nodes.iter().map(|node| &node.contact)
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn intranet_addresses_in_the_charter_are_not_dialable() {
        let peer = "12D3KooWDpJ7As7BWAwRMfu1VU2WCqNjvq387JEYKDBj4kx6nXTN";
        let contacts = [
            "/dns/netz.uelzen.de/tcp/443/https",
            "/ip4/84.200.69.80/tcp/4480",
            "/dns/sap.kreisverwaltung/tcp/443/https",
            "/dns/netz.uelzen.de/tcp/8443/https",
        ]
        .map(|address| Contact::parse(&format!("{address}/p2p/{peer}")).unwrap());
        let all = Contact::merged(contacts.clone());
        assert_eq!(
            dialable(&all),
            Contact::merged(contacts.into_iter().take(2))
        );
    }
}
