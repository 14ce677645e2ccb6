//! The addresses of the members' nodes, from their published entries `node`.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use kreisnetz_catalog::{Leaf, Rank, Ranked};
use kreisnetz_entries::ThisNode;
use kreisnetz_entries::entry::{Entry, OnePeer};
use kreisnetz_identity::{Digest, FIRST_EPOCH, PublisherId};
use kreisnetz_net::addresses::AddressSource;
use kreisnetz_net::handle::{NetworkHandle, NetworkStopped};
use kreisnetz_net::peer_address::Contact;
use kreisnetz_protocol::NodeOwners;
use kreisnetz_store::ReadError;
use libp2p::PeerId;
use tokio_util::sync::CancellationToken;

use crate::derived::{MembershipView, in_use};
use crate::storage::{StoreView, throttle};

/// Slug of the entry that names a publisher's nodes.
const NODE: &str = "node";
/// Changes of this time are told together: while catalogs stream in, each of them may be a change.
const GATHERED: Duration = Duration::from_millis(250);

/// A node of a member, as its `node` entry says.
#[derive(Clone, Debug)]
pub(crate) struct PledgingNode {
    pub(crate) contact: Contact,
    /// GiB pledged for others' files, where the entry states any.
    pub(crate) storage_gib: Option<u64>,
}

/// The addresses of all members' nodes. Clones share them.
#[derive(Clone, Debug)]
pub(crate) struct AddressBook {
    store_view: StoreView,
    /// The nodes that the network file names.
    founders: Arc<[(PublisherId, PeerId)]>,
    pages: Arc<Mutex<BTreeMap<PublisherId, Page>>>,
}

/// What one publisher says, as of a head.
#[derive(Debug)]
struct Page {
    at: Rank,
    /// Digest of its entry `node`.
    entry: Option<Digest>,
    nodes: Vec<PledgingNode>,
}

impl AddressBook {
    /// Opens the book of what is held, beside the nodes that the network file names; nothing is
    /// read before it is asked for.
    pub(crate) fn new(
        store_view: StoreView,
        founders: impl IntoIterator<Item = (PublisherId, PeerId)>,
    ) -> Self {
        Self {
            store_view,
            founders: founders.into_iter().collect(),
            pages: Arc::default(),
        }
    }

    /// Returns the nodes of the members, with what they pledge.
    pub(crate) fn pledging(&self) -> BTreeMap<PublisherId, Vec<PledgingNode>> {
        self.up_to_date(&self.store_view.membership())
            .iter()
            .map(|(id, page)| (*id, page.nodes.clone()))
            .collect()
    }

    /// Returns the contacts that the members' entries name.
    pub(crate) fn contacts(&self) -> Vec<Contact> {
        self.up_to_date(&self.store_view.membership())
            .values()
            .flat_map(Page::contacts)
            .cloned()
            .collect()
    }

    /// Returns which peers are nodes of which members, as the network file and the members' entries
    /// say; all others are guests.
    pub(crate) fn owners(&self, membership: &MembershipView) -> NodeOwners<PeerId> {
        let pages = self.up_to_date(membership);
        let named = pages
            .iter()
            .flat_map(|(id, page)| page.contacts().map(|contact| (contact.peer(), *id)));
        let founders = self
            .founders
            .iter()
            .filter(|(id, _)| membership.is_searched(id))
            // After a recovery, the transport key in the network file may be a thief's.
            .filter(|(id, _)| {
                pages
                    .get(id)
                    .is_none_or(|page| page.at.epoch == FIRST_EPOCH)
            })
            .map(|(id, peer)| (*peer, *id));
        founders.chain(named).collect()
    }

    /// Returns the other members whose nodes these peers are, one for each peer.
    pub(crate) fn members(&self, peers: &BTreeSet<PeerId>) -> Vec<PublisherId> {
        let membership = self.store_view.membership();
        let owners = self.owners(&membership);
        peers
            .iter()
            .filter_map(|peer| owners.of(peer).find(|id| **id != membership.own).copied())
            .collect()
    }

    /// Returns the publishers of what this county uses, with the nodes that their entries name:
    /// they are always asked, so that no choice of peers can keep a recall away.
    pub(crate) fn providers(&self) -> BTreeMap<PublisherId, BTreeSet<PeerId>> {
        let (derived, membership) = (self.store_view.derived(), self.store_view.membership());
        let used = derived
            .ledger
            .by(membership.own)
            .map(|(subject, _)| subject);
        let used = used.filter(|subject| in_use(&derived, membership.own, subject).is_some());
        let providers: BTreeSet<PublisherId> = used.map(|(publisher, _)| *publisher).collect();
        if providers.is_empty() {
            return BTreeMap::new();
        }
        let pages = self.up_to_date(&membership);
        let nodes_of =
            |id: PublisherId| Some((id, pages.get(&id)?.contacts().map(Contact::peer).collect()));
        providers.into_iter().filter_map(nodes_of).collect()
    }

    /// Returns the digests of the members' entries `node`.
    fn entries(&self, membership: &MembershipView) -> Vec<(PublisherId, Option<Digest>)> {
        self.up_to_date(membership)
            .iter()
            .map(|(id, page)| (*id, page.entry))
            .collect()
    }

    fn up_to_date(
        &self,
        membership: &MembershipView,
    ) -> MutexGuard<'_, BTreeMap<PublisherId, Page>> {
        let derived = self.store_view.derived();
        // A page is written whole: a panic of another reader leaves nothing half done.
        let mut pages = self.pages.lock().unwrap_or_else(PoisonError::into_inner);
        pages.retain(|id, _| membership.is_searched(id));
        for (id, known) in derived
            .publishers
            .iter()
            .filter(|(id, _)| membership.is_searched(id))
        {
            let Some(at) = known.head.as_ref().map(Ranked::rank) else {
                continue;
            };
            if pages.get(id).is_none_or(|page| page.at != at) {
                match self.read(id, at, pages.get(id)) {
                    Ok(page) => drop(pages.insert(*id, page)),
                    // What it said before is kept, and it is read again with the next question.
                    Err(error) => {
                        tracing::warn!(publisher = %id, %error, "where a node is reached could not be read")
                    }
                }
            }
        }
        pages
    }

    /// Returns the nodes that an entry names and that are its publisher's: by their own word, or by
    /// that of the network file. A member that names another one's key would lead everybody astray
    /// who looks for that.
    fn nodes(&self, publisher: &PublisherId, entry: &Entry) -> Vec<PledgingNode> {
        let Some(view) = entry.node() else {
            return Vec::new();
        };
        let node = |node: OnePeer<'_>| {
            let contact = Contact::of(node.peer_id()?, node.addresses()).ok()?;
            let is_its_own = self.founders.contains(&(*publisher, contact.peer()))
                || node.proof().is_some_and(|proof| {
                    contact.has_signed(&ThisNode::statement(publisher), &proof)
                });
            is_its_own.then(|| PledgingNode {
                contact,
                storage_gib: node.storage_gib(),
            })
        };
        view.nodes().filter_map(node).collect()
    }

    fn read(&self, id: &PublisherId, at: Rank, before: Option<&Page>) -> Result<Page, ReadError> {
        let reader = &self.store_view.reader;
        let leaf = NODE
            .parse()
            .map_or(Ok(None), |slug| reader.leaf(id, &slug))?;
        let entry = leaf
            .as_ref()
            .and_then(Leaf::entry)
            .map(|(digest, _)| digest);
        let nodes = match (before, entry) {
            (Some(before), _) if before.entry == entry => before.nodes.clone(),
            (_, Some(digest)) => reader
                .entry(&digest)?
                .and_then(|bytes| Entry::parse(&bytes).ok())
                .map(|entry| self.nodes(id, &entry))
                .unwrap_or_default(),
            (_, None) => Vec::new(),
        };
        Ok(Page { at, entry, nodes })
    }
}

impl Page {
    fn contacts(&self) -> impl Iterator<Item = &Contact> {
        self.nodes.iter().map(|node| &node.contact)
    }
}

/// Tells the network of every change: new addresses, who is a member's node, and whom to ask
/// whatever others say.
pub(crate) async fn follow(book: AddressBook, network: NetworkHandle, stop: CancellationToken) {
    let (mut changes, mut memberships) = (book.store_view.changes(), book.store_view.memberships());
    let reading = book.clone();
    let Ok(mut followed) = tokio::task::spawn_blocking(move || reading.providers()).await else {
        return;
    };
    // What was adopted before this start is followed from the start on.
    if !followed.is_empty() && network.follow(followed.clone()).await.is_err() {
        return;
    }
    let mut before = None;
    let mut seen = book.store_view.membership();
    loop {
        tokio::select! {
            () = stop.cancelled() => return,
            changed = changes.changed() => if changed.is_err() { return },
            changed = memberships.changed() => if changed.is_err() { return },
        }
        let (reading, began) = (book.clone(), Instant::now());
        let admitted = Arc::clone(&seen);
        let read = tokio::task::spawn_blocking(move || {
            let membership = reading.store_view.membership();
            let entries = Some(reading.entries(&membership));
            // Most changes are of other entries.
            let is_new = entries != before || membership.admission != admitted.admission;
            let news = is_new.then(|| (reading.contacts(), reading.owners(&membership)));
            (entries, news, reading.providers(), membership)
        });
        let Ok((entries, news, providers, membership)) = read.await else {
            return;
        };
        let rest = throttle::rest_after(began.elapsed(), GATHERED);
        let told = async {
            if let Some((contacts, owners)) = news {
                network.learn(AddressSource::Entry, contacts).await?;
                network
                    .set_admission(Arc::new(membership.admission.clone()), owners)
                    .await?;
            }
            // Behind the contacts: whom to follow has to be known by address.
            if providers != followed {
                network.follow(providers.clone()).await?;
            }
            Ok::<_, NetworkStopped>(())
        };
        if told.await.is_err() {
            return;
        }
        (before, followed, seen) = (entries, providers, membership);
        tokio::select! {
            () = stop.cancelled() => return,
            () = tokio::time::sleep(rest) => {}
        }
    }
}
