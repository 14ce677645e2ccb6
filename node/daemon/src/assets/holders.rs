//! Finds the likely holders of an asset and the steward candidates.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use futures::StreamExt;
use futures::stream::FuturesUnordered;
use kreisnetz_address::Contact;
use kreisnetz_api::failure::{Cause, ErrorCode, Failure};
use kreisnetz_api::i18n::{Message, Value, msg};
use kreisnetz_catalog::{Candidate, shortlist, stewards};
use kreisnetz_entries::vocabulary::Stage;
use kreisnetz_identity::{Class, PublisherId};
use kreisnetz_net::handle::{Link, PeerReport};
use libp2p::PeerId;
use libp2p::multiaddr::Protocol;
use tokio::time::sleep;

use super::Assets;
use kreisnetz_replica::address_book::MemberNode;
use kreisnetz_replica::derived::{Derived, copies};
use kreisnetz_replica::files::AssetFiles;

/// Default storage space that a member offers for replicas, in GiB.
const DEFAULT_PLEDGE_GIB: u64 = 1;

/// Grace period after startup. During it, members whose catalogs have not arrived yet still count
/// as possible stewards.
const WARM_UP: Duration = Duration::from_secs(600);

/// How long to wait for a holder's answer before also asking the next one.
const HEDGE_DELAY: Duration = Duration::from_secs(1);
/// Maximum number of holders that are asked at once. Each answer can be a manifest.
const IN_FLIGHT_MAX: usize = 8;
/// Maximum number of members that a failure names. A node asks all its neighbours, and may have
/// hundreds.
const NAMED_MAX: usize = 16;

/// A node that may hold files.
#[derive(Clone, Debug)]
pub(super) struct Holder {
    pub(super) publisher: PublisherId,
    pub(super) contact: Contact,
}

/// The members that were asked for files, in that order, so the likely holders come first.
#[derive(Debug, Default)]
pub(super) struct Asked(Vec<PublisherId>);

impl Asked {
    pub(super) fn add(&mut self, holders: &[Holder]) {
        for holder in holders {
            if !self.0.contains(&holder.publisher) {
                self.0.push(holder.publisher);
            }
        }
    }

    /// Returns the failure for files of which nobody has sent anything.
    pub(super) fn no_holder(&self, derived: &Derived) -> Failure {
        if self.0.is_empty() {
            return ErrorCode::NoHolder.into();
        }
        self.failure(
            ErrorCode::NoHolder,
            msg!("error-no_holder-undelivered"),
            derived,
        )
    }

    /// Returns a failure that names the members after its `summary`.
    pub(super) fn failure(&self, code: ErrorCode, summary: Message, derived: &Derived) -> Failure {
        if self.0.is_empty() {
            return Failure::new(code, summary);
        }
        let asked = self.names(derived);
        let message = msg!("failure-asked", summary, asked = Value::list(&asked));
        Failure::new(code, message).with_cause(Cause::Undelivered { asked })
    }

    pub(super) fn names(&self, derived: &Derived) -> Vec<String> {
        let named = self.0.iter().take(NAMED_MAX);
        let mut names: Vec<String> = named.map(|id| derived.slug_of(id)).collect();
        if self.0.len() > NAMED_MAX {
            names.push("…".to_owned());
        }
        names
    }
}

/// Asks `holders` in order, and returns the first for which `ask` returns `Some`. Removes those that
/// have answered or failed, so that another call continues with the rest.
pub(super) async fn first_answer<T, F: Future<Output = Option<T>>>(
    holders: &mut Vec<Holder>,
    ask: impl Fn(Contact) -> F,
) -> Option<(Holder, T)> {
    let mut remaining = holders.clone().into_iter();
    let mut pending = FuturesUnordered::new();
    loop {
        if let Some(holder) = remaining.next() {
            let answer = ask(holder.contact.clone());
            pending.push(async move { (holder, answer.await) });
        }
        let (holder, answer) = tokio::select! {
            Some(answered) = pending.next() => answered,
            () = sleep(HEDGE_DELAY), if remaining.len() > 0 && pending.len() < IN_FLIGHT_MAX => continue,
            else => return None,
        };

        holders.retain(|other| other.contact.peer() != holder.contact.peer());
        if let Some(answer) = answer {
            return Some((holder, answer));
        }
    }
}

impl Assets {
    /// Returns every node to ask for an asset's files, the likely holders first.
    pub(super) async fn all_holders(&self, asset: &AssetFiles) -> Vec<Holder> {
        let mut holders = self.likely_holders(asset).await;
        holders.extend(self.fallbacks(asset).await);
        let mut seen = BTreeSet::new();
        holders.retain(|holder| seen.insert(holder.contact.peer()));
        holders
    }

    /// Returns the nodes that probably have an asset's files.
    pub(super) async fn likely_holders(&self, asset: &AssetFiles) -> Vec<Holder> {
        let (publisher, digest) = asset.key();
        let derived = self.store_view.derived();
        let now = self.clock.now();
        let is_live = |id: &PublisherId| {
            !derived
                .publisher(id)
                .is_some_and(|known| known.is_silent(now))
        };
        let audit = copies::read(&self.store_view.reader, &publisher).remove(&digest);

        let mut likely = self.adopters(asset);
        if let Some(audit) = audit {
            likely.extend(audit.holders);
        }
        likely.retain(is_live);

        likely.extend(stewards(&digest, &publisher, self.candidates()));
        likely.push(publisher);
        self.reachable_nodes(likely, false).await
    }

    /// Returns further nodes to ask for an asset's files if the likely sources fail.
    async fn fallbacks(&self, asset: &AssetFiles) -> Vec<Holder> {
        let (publisher, digest) = asset.key();
        let candidates = self.candidates();
        let as_live = candidates.iter().map(|candidate| Candidate {
            is_silent: false,
            ..*candidate
        });
        let former = shortlist(&digest, &publisher, as_live);
        let listed = shortlist(&digest, &publisher, candidates);
        let listed = listed.iter().chain(&former).map(|one| one.publisher);
        self.reachable_nodes(listed.chain(self.adopters(asset)).collect(), true)
            .await
    }

    pub(super) async fn connected_nodes(&self) -> Vec<Holder> {
        self.reachable_nodes(Vec::new(), true).await
    }

    /// Returns the connected or dialable nodes of `members`, connected ones first.
    pub(super) async fn reachable_nodes(
        &self,
        members: Vec<PublisherId>,
        include_connected: bool,
    ) -> Vec<Holder> {
        let reports = self.net.peers().await.unwrap_or_default();
        let reports: BTreeMap<PeerId, PeerReport> = reports
            .into_iter()
            .map(|report| (report.peer, report))
            .collect();
        let nodes = self.nodes();
        let membership = self.store_view.membership();

        let mut wanted: Vec<_> = members.into_iter().map(|id| (id, true)).collect();
        if include_connected {
            wanted.extend(nodes.keys().map(|id| (*id, false)));
        }

        let mut seen = BTreeSet::from([membership.own]);
        let mut connected = Vec::new();
        let mut others = Vec::new();
        for (publisher, may_dial) in wanted {
            if !seen.insert(publisher) || membership.is_blocked(&publisher) {
                continue;
            }
            for node in nodes.get(&publisher).into_iter().flatten() {
                let report = reports.get(&node.contact.peer());
                let contact = node.contact.clone();
                let has_address = !contact.addresses().is_empty()
                    || report.is_some_and(|report| !report.addresses.is_empty());
                if report.is_some_and(|report| matches!(report.link, Link::Connected { .. })) {
                    connected.push(Holder { publisher, contact });
                } else if may_dial && has_address {
                    others.push(Holder { publisher, contact });
                }
            }
        }

        connected.append(&mut others);
        connected
    }

    pub(super) fn adopters(&self, asset: &AssetFiles) -> Vec<PublisherId> {
        let derived = self.store_view.derived();
        let membership = self.store_view.membership();
        let live = derived
            .adoptions_of(&asset.subject)
            .into_iter()
            .filter(|adoption| {
                adoption.stage != Stage::Ended && membership.is_member_or_own(&adoption.adopter)
            });
        live.map(|adoption| adoption.adopter).collect()
    }

    /// Whether too few members are known to rank the stewards. The node would then take itself for
    /// a steward of most assets, so it postpones new duties. It keeps the copies that it has.
    pub(super) fn is_ranking_incomplete(&self) -> bool {
        self.started.elapsed() < WARM_UP
            && self.store_view.membership().register.lacks_many_founders()
    }

    pub(super) fn update_candidates(&self) {
        let candidates = self.candidates();
        self.stewardship().set_candidates(candidates);
    }

    /// Returns the members that may be chosen to store replicas, sorted by publisher ID.
    fn candidates(&self) -> Vec<Candidate> {
        let derived = self.store_view.derived();
        let membership = self.store_view.membership();
        let nodes = self.nodes();
        let now = self.clock.now();

        // A new node has the catalogs of only a few members. If only those members counted, the
        // node would become a steward of every asset.
        let is_warming_up = self.started.elapsed() < WARM_UP;

        let candidate = |publisher: PublisherId| {
            let known = derived.publisher(&publisher);
            let profile = membership.register.identity(&publisher)?;
            let nodes = nodes.get(&publisher).map(Vec::as_slice).unwrap_or_default();
            let county = if profile.class() == Class::County {
                profile.ags()
            } else {
                None
            };
            let pledges = nodes.iter().filter_map(|node| node.storage_gib);
            let pledged_gib = pledges.reduce(u64::saturating_add);
            let addresses = || nodes.iter().flat_map(|node| node.contact.addresses());
            let lacks_catalog = is_warming_up && derived.head(&publisher).is_none();

            Some(Candidate {
                publisher,
                county,
                is_silent: known.is_some_and(|known| known.is_silent(now)),
                gib: pledged_gib.unwrap_or(DEFAULT_PLEDGE_GIB),
                has_address: addresses().next().is_some() || lacks_catalog,
                serves_https: addresses().flatten().any(|part| part == Protocol::Https),
            })
        };

        let mut members: BTreeSet<PublisherId> = derived
            .publishers
            .keys()
            .copied()
            .filter(|id| membership.is_member_or_own(id))
            .collect();
        if is_warming_up {
            members.extend(membership.admission.members());
        }
        members.into_iter().filter_map(candidate).collect()
    }

    pub(super) fn nodes(&self) -> BTreeMap<PublisherId, Vec<MemberNode>> {
        let mut nodes = self.book.member_nodes();
        for (publisher, contact) in &self.book.trustee_nodes(&self.store_view.membership()) {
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
                    storage_gib: None,
                }),
            }
        }
        nodes
    }
}
