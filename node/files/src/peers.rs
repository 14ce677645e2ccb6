//! Knows the members that are willing to keep copies, and how their nodes can be reached.

use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, Instant};

use kreisnetz_address::Contact;
use kreisnetz_api::Publisher;
use kreisnetz_catalog::Keeper;
use kreisnetz_entries::vocabulary::Stage;
use kreisnetz_home::clock::Clock;
use kreisnetz_identity::PublisherId;
use kreisnetz_net::handle::{Link, NetworkHandle};
use kreisnetz_replica::Snapshot;
use kreisnetz_replica::address_book::{AddressBook, MemberNode};
use kreisnetz_replica::files::AssetFiles;
use kreisnetz_replica::storage::StoreView;

use super::handles::Handles;

/// For this long after the start, members whose catalogs have not arrived count as willing.
const WARM_UP: Duration = Duration::from_secs(600);

/// A node that may hold files.
#[derive(Clone, Debug)]
pub(super) struct Holder {
    pub(super) publisher: PublisherId,
    pub(super) contact: Contact,
    pub(super) is_connected: bool,
}

/// The other members, as holders of files.
#[derive(Debug)]
pub struct Peers {
    net: NetworkHandle,
    book: AddressBook,
    store_view: StoreView,
    clock: Clock,
    /// Start time of the node.
    started: Instant,
}

impl Peers {
    pub(super) fn new(handles: &Handles) -> Self {
        Self {
            net: handles.net.clone(),
            book: handles.book.clone(),
            store_view: handles.store_view.clone(),
            clock: handles.clock,
            started: Instant::now(),
        }
    }

    /// Whether too few members are known to rank the keepers. The node would then take itself for
    /// a keeper of most sets, so it postpones new duties. It keeps the copies that it has.
    pub(super) fn is_ranking_incomplete(&self) -> bool {
        self.started.elapsed() < WARM_UP
            && self
                .store_view
                .snapshot()
                .membership
                .register
                .lacks_many_founders()
    }

    /// Returns the members that are willing to keep copies, and are not silent.
    pub(super) fn candidates(&self) -> Vec<Keeper> {
        let Snapshot {
            derived,
            membership,
            ..
        } = self.store_view.snapshot();
        let mut nodes = self.nodes();
        let now = self.clock.now();
        let is_warming_up = self.started.elapsed() < WARM_UP;

        let mut candidates = Vec::new();
        for member in membership.admission.members() {
            let mut willing = nodes.remove(&member).unwrap_or_default();
            willing.retain(|node| node.keeps_copies);
            // A new node has only a few catalogs. If only those counted, it would keep every set.
            let is_awaited = is_warming_up && derived.head(&member).is_none();
            let is_silent = derived
                .publisher(&member)
                .is_some_and(|known| known.is_silent(now));

            if !is_silent && (is_awaited || !willing.is_empty()) {
                let has_address = willing
                    .iter()
                    .any(|node| !node.contact.addresses().is_empty());
                candidates.push(Keeper {
                    member,
                    has_address,
                });
            }
        }
        candidates
    }

    /// Returns the nodes of each member. The charter supplies what a trustee's entry does not say.
    fn nodes(&self) -> BTreeMap<PublisherId, Vec<MemberNode>> {
        let snapshot = self.store_view.snapshot();
        let mut nodes = self.book.member_nodes();
        for (publisher, contact) in &self.book.trustee_nodes(&snapshot) {
            let publisher_nodes = nodes.entry(*publisher).or_default();
            match publisher_nodes
                .iter_mut()
                .find(|node| node.contact.peer() == contact.peer())
            {
                Some(node) if node.contact.addresses().is_empty() => {
                    node.contact = contact.clone();
                }
                Some(_) => {}
                None => publisher_nodes.push(MemberNode {
                    contact: contact.clone(),
                    // A founder passes files on before it has published anything.
                    keeps_copies: snapshot.derived.head(publisher).is_none(),
                }),
            }
        }
        nodes
    }

    /// Returns the nodes of other members that are connected or have an address.
    pub(super) async fn reachable_nodes(&self) -> BTreeMap<PublisherId, Vec<Holder>> {
        let reports = self.net.peers().await.unwrap_or_default();
        let reports: BTreeMap<_, _> = reports
            .into_iter()
            .map(|report| (report.peer, report))
            .collect();
        let mut nodes = self.nodes();
        nodes.remove(&self.store_view.snapshot().own_id());

        let mut reachable: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for (publisher, nodes) in nodes {
            for contact in nodes.into_iter().map(|node| node.contact) {
                let report = reports.get(&contact.peer());
                let is_connected =
                    report.is_some_and(|report| matches!(report.link, Link::Connected { .. }));
                let has_address = !contact.addresses().is_empty()
                    || report.is_some_and(|report| !report.addresses.is_empty());
                if is_connected || has_address {
                    let holder = Holder {
                        publisher,
                        contact,
                        is_connected,
                    };
                    reachable.entry(publisher).or_default().push(holder);
                }
            }
        }
        reachable
    }

    pub(super) async fn connected_nodes(&self) -> Vec<Holder> {
        let nodes = self.reachable_nodes().await.into_values().flatten();
        nodes.filter(|node| node.is_connected).collect()
    }

    pub async fn connected_members(&self) -> BTreeSet<PublisherId> {
        let nodes = self.connected_nodes().await;
        nodes.iter().map(|node| node.publisher).collect()
    }

    pub(super) fn adopters(&self, asset: &AssetFiles) -> Vec<PublisherId> {
        let Snapshot {
            derived,
            membership,
            ..
        } = self.store_view.snapshot();
        let live = derived
            .adoptions_of(&asset.entry_key)
            .into_iter()
            .filter(|adoption| {
                adoption.stage != Stage::Ended && membership.is_member_or_own(&adoption.adopter)
            });
        live.map(|adoption| adoption.adopter).collect()
    }

    pub(super) fn slug_of(&self, member: &PublisherId) -> String {
        self.store_view.snapshot().derived.slug_of(member)
    }

    pub fn describe_holders(&self, holders: &BTreeSet<PublisherId>) -> Vec<Publisher> {
        let Snapshot {
            derived,
            membership,
            ..
        } = self.store_view.snapshot();
        holders
            .iter()
            .filter_map(|id| Some(membership.publisher(derived.publisher(id)?)))
            .collect()
    }
}
