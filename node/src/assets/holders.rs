//! Finds the publishers that should hold an asset's files, from the catalogs alone.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use kreisnetz_catalog::{Pledge, stewards};
use kreisnetz_identity::PublisherId;
use kreisnetz_net::handle::{Link, PeerReport};
use kreisnetz_net::peer_address::Contact;
use libp2p::PeerId;
use libp2p::multiaddr::Protocol;

use super::{AssetFiles, Assets};
use crate::network::address_book::PledgingNode;

/// GiB that a member counts with whose `node` entry states none.
const PLEDGE_UNSTATED: u64 = 1;

/// How long after a start members of whom nothing is known yet count as stewards that can be
/// reached.
const MEETING_TIME: Duration = Duration::from_secs(600);

/// A node that may hold files.
#[derive(Clone, Debug)]
pub(super) struct Holder {
    pub(super) publisher: PublisherId,
    pub(super) contact: Contact,
}

/// Returns the stewards of an asset among members, given with what they pledge.
pub(super) fn among(
    asset: &AssetFiles,
    members: &BTreeMap<PublisherId, Pledge>,
) -> Vec<PublisherId> {
    stewards(
        &asset.promised.digest,
        &asset.subject.0,
        members.iter().map(|(id, pledge)| (*id, *pledge)),
    )
}

impl Assets {
    /// Returns the nodes that may hold an asset and can be asked, as [`Self::holders`] orders them:
    /// those that are connected, then those whose address is known.
    pub(super) async fn holders_in_reach(&self, asset: &AssetFiles) -> Vec<Holder> {
        let reports = self.net.peers().await.unwrap_or_default();
        let reports: BTreeMap<PeerId, PeerReport> = reports
            .into_iter()
            .map(|report| (report.peer, report))
            .collect();
        let (mut connected, mut others) = (Vec::new(), Vec::new());
        for holder in self.holders(asset) {
            let report = reports.get(&holder.contact.peer());
            if report.is_some_and(|report| matches!(report.link, Link::Connected { .. })) {
                connected.push(holder);
            } else if !holder.contact.addresses().is_empty()
                || report.is_some_and(|report| !report.addresses.is_empty())
            {
                others.push(holder);
            }
        }
        connected.append(&mut others);
        connected
    }

    /// Returns the nodes that may hold an asset, adopters first: they are many, and the publisher
    /// is one.
    pub(super) fn holders(&self, asset: &AssetFiles) -> Vec<Holder> {
        let nodes = self.nodes();
        let own = self.store_view.membership().own;
        let mut seen = BTreeSet::from([own]);
        let publishers = self
            .adopters(asset)
            .into_iter()
            .chain(among(asset, &self.pledges(&nodes)))
            .chain([asset.subject.0]);
        let once: Vec<PublisherId> = publishers
            .filter(|publisher| seen.insert(*publisher))
            .collect();
        let contacts = |publisher: PublisherId| {
            let nodes = nodes.get(&publisher).into_iter().flatten();
            nodes
                .map(move |node| Holder {
                    publisher,
                    contact: node.contact.clone(),
                })
                .collect::<Vec<_>>()
        };
        once.into_iter().flat_map(contacts).collect()
    }

    fn adopters(&self, asset: &AssetFiles) -> Vec<PublisherId> {
        let (derived, membership) = (self.store_view.derived(), self.store_view.membership());
        let live = derived
            .ledger
            .of(&asset.subject)
            .into_iter()
            .filter(|adoption| {
                adoption.stage != "ended" && membership.is_searched(&adoption.adopter)
            });
        live.map(|adoption| adoption.adopter).collect()
    }

    /// Returns the members that can be stewards, with what each pledges.
    pub(super) fn members(&self) -> BTreeMap<PublisherId, Pledge> {
        self.pledges(&self.nodes())
    }

    fn pledges(
        &self,
        nodes: &BTreeMap<PublisherId, Vec<PledgingNode>>,
    ) -> BTreeMap<PublisherId, Pledge> {
        let (derived, membership) = (self.store_view.derived(), self.store_view.membership());
        // Whom a new node knows so far are few; were these all, it would hold everything for a
        // while, and let go of it again.
        let is_new_here = self.started.elapsed() < MEETING_TIME;
        let is_met = |id: &PublisherId| derived.head(id).is_some();
        let pledge = |id: &PublisherId| {
            let nodes = nodes.get(id).map(Vec::as_slice).unwrap_or_default();
            let stated = nodes.iter().filter_map(|node| node.storage_gib);
            let addresses = || nodes.iter().flat_map(|node| node.contact.addresses());
            Pledge {
                gib: stated
                    .reduce(u64::saturating_add)
                    .unwrap_or(PLEDGE_UNSTATED),
                is_reachable: addresses().next().is_some() || is_new_here && !is_met(id),
                serves_https: addresses().flatten().any(|part| part == Protocol::Https),
            }
        };
        let mut members: BTreeSet<PublisherId> = derived
            .publishers
            .keys()
            .copied()
            .filter(|id| membership.is_searched(id))
            .collect();
        if is_new_here {
            members.extend(membership.admission.members());
        }
        members.into_iter().map(|id| (id, pledge(&id))).collect()
    }

    /// Returns the nodes of these publishers.
    pub(super) fn nodes_of(
        &self,
        publishers: impl Iterator<Item = PublisherId>,
    ) -> BTreeSet<PeerId> {
        let nodes = self.nodes();
        publishers
            .filter_map(|publisher| nodes.get(&publisher))
            .flatten()
            .map(|node| node.contact.peer())
            .collect()
    }

    /// The nodes of all members: as their `node` entries say. Where these name no address, as the
    /// network file says of founders.
    pub(super) fn nodes(&self) -> BTreeMap<PublisherId, Vec<PledgingNode>> {
        let mut nodes = self.book.pledging();
        for (publisher, contact) in self.founders.iter() {
            let of_publisher = nodes.entry(*publisher).or_default();
            match of_publisher
                .iter_mut()
                .find(|node| node.contact.peer() == contact.peer())
            {
                Some(node) if node.contact.addresses().is_empty() => {
                    node.contact = contact.clone();
                }
                Some(_) => {}
                None => of_publisher.push(PledgingNode {
                    contact: contact.clone(),
                    storage_gib: None,
                }),
            }
        }
        nodes
    }
}
