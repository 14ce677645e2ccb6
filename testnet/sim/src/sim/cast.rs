//! The simulated publishers: their names, keys, identities and network.
//!
//! The cast does not depend on the seed, so it is built once and shared by all runs. Each publisher
//! has a single root key, so that thousands of identities can be created in seconds.

mod sybils;

use std::collections::BTreeMap;
use std::sync::Arc;

use kreisnetz_catalog::{Admission, Chain, CharterError, Terms, Trustee};
use kreisnetz_identity::{Ags, FIRST_EPOCH, Identity, NetworkId, PublisherId, SecretKey, Signer};
use kreisnetz_protocol::NodeOwners;
use kreisnetz_testkit::{identity, numbered_key, signer, trustee};
use kreisnetz_testnet::counties;

use super::scenario::Scenario;

/// Number of low bits of a [`NodeId`] that contain the node index.
const NODE_BITS: u32 = 20;
/// The epoch number that is reserved for deriving root keys.
const ROOT: u64 = 0;
/// Number of further peer IDs of each besieger that all nodes know in advance.
const BESIEGER_IDS: usize = 16;

/// The index of a simulated node, or one of its peer IDs.
///
/// In a peer ID, the low bits hold the index and the high bits count the node's transport key
/// changes.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub(crate) struct NodeId(pub(crate) u32);

impl NodeId {
    pub(crate) const fn index(self) -> usize {
        self.0 as usize
    }

    /// Returns the peer id of the same node after it has replaced its transport key.
    pub(crate) const fn rekeyed(self) -> Self {
        Self(self.0 + (1 << NODE_BITS))
    }

    /// Returns the node that this peer ID belongs to.
    pub(crate) const fn node(self) -> Self {
        Self(self.0 & ((1 << NODE_BITS) - 1))
    }

    pub(crate) fn of(index: usize) -> Self {
        Self(u32::try_from(index).unwrap_or(u32::MAX))
    }
}

/// One simulated publisher with its identity and keys.
#[derive(Debug)]
pub(crate) struct Part {
    pub(crate) name: String,
    pub(crate) identity: Arc<Identity>,
    /// The signer at the start of the run.
    pub(crate) signer: Arc<Signer>,
    /// The publisher's former signing keys.
    pub(crate) former: Vec<Arc<Signer>>,
    number: usize,
}

/// The name and AGS that a publisher claims in its identity.
#[derive(Clone, Debug)]
pub(crate) struct Claims {
    /// The AGS, or an empty string for a partner organisation.
    pub(crate) ags: String,
    pub(crate) name: String,
}

/// All publishers of a network.
#[derive(Debug)]
pub(crate) struct Cast {
    pub(crate) network: NetworkId,
    /// The network's first charter, if the scenario uses one.
    pub(crate) charter: Option<Arc<Chain>>,
    /// The initial members: the founders if the scenario simulates vouching, and every real
    /// publisher otherwise.
    pub(crate) admission: Arc<Admission>,
    /// The publisher that each peer belongs to. All nodes know this mapping from the start.
    pub(crate) owners: NodeOwners<NodeId>,
    /// Number of real publishers. They have the lowest indices.
    real: usize,
    /// Number of publishers that are active from the start.
    initial: usize,
    /// Number of non-member peers that publish nothing. They have the highest indices.
    guests: usize,
    /// Number of nodes that take part in a siege. They are the last real ones.
    besiegers: usize,
    parts: Vec<Part>,
    /// For each cloned node, the node that it was cloned from.
    copies: Vec<NodeId>,
    numbers: BTreeMap<PublisherId, NodeId>,
}

impl Cast {
    /// Creates all participants of a scenario.
    ///
    /// The order is: demo counties, other counties, partners, fake identities and non-member
    /// peers. In a multi-year scenario, each county also gets a spare identity.
    ///
    /// # Errors
    ///
    /// If the charter exceeds a limit.
    pub(crate) fn of(scenario: &Scenario) -> Result<Arc<Self>, CharterError> {
        let founders = scenario
            .vouching
            .as_ref()
            .map_or(scenario.publishers, |vouching| vouching.founders);

        let mut real = claims(scenario.publishers);
        if scenario.decade.is_some() {
            let second = |first: &Claims| Claims {
                name: format!("{}-2", first.name),
                ..first.clone()
            };
            real.extend(real.iter().map(second).collect::<Vec<_>>());
        }

        let mut others = scenario
            .sybil
            .as_ref()
            .map_or_else(Vec::new, |plan| sybils::claims(plan, &real));
        others.extend((0..scenario.guests).map(|number| Claims {
            ags: String::new(),
            name: format!("guest-{number}"),
        }));

        let copied = scenario.copies.iter().map(|copy| &copy.node);
        let originals = copied
            .chain(scenario.theft.iter().map(|theft| &theft.node))
            .filter_map(|name| real.iter().position(|claims| claims.name == *name));
        let copies: Vec<NodeId> = originals.map(NodeId::of).collect();

        let mut cast = Self::make("simulated", real, founders, others, scenario.former_keys);
        cast.copies = copies;
        cast.guests = scenario.guests;
        cast.besiegers = scenario.siege.map_or(0, |siege| siege.nodes);
        // In `decade`, the last county joins on the last day.
        cast.initial = if scenario.decade.is_some() {
            scenario.publishers - 1
        } else {
            scenario.publishers
        };
        if scenario.vouching.is_some() {
            cast.charter = Some(Arc::new(cast.first_charter(founders.min(cast.initial))?));
        }
        cast.owners = cast.owners_with(|node| node);
        Ok(Arc::new(cast))
    }

    /// Builds a cast of `size` publishers, all of them founders.
    #[cfg(test)]
    pub(crate) fn new(size: usize) -> Arc<Self> {
        Self::founding("simulated", size)
    }

    /// Builds the participants of the network called `name`. Their publisher IDs depend on the
    /// name.
    pub(crate) fn founding(name: &str, size: usize) -> Arc<Self> {
        Arc::new(Self::make(name, claims(size), size, Vec::new(), 0))
    }

    fn make(
        name: &str,
        real: Vec<Claims>,
        founders: usize,
        others: Vec<Claims>,
        former_keys: u64,
    ) -> Self {
        let network = NetworkId::derive(name, &[7; 16]);
        let size = real.len();
        let parts: Vec<Part> = real
            .into_iter()
            .chain(others)
            .enumerate()
            .map(|(number, claims)| Part::new(number, claims, network, former_keys))
            .collect();

        let founders = parts.iter().take(founders.min(size));
        let admission = Admission::starting_from(founders.map(|part| part.identity.publisher()));
        let numbers: BTreeMap<PublisherId, NodeId> = parts
            .iter()
            .enumerate()
            .map(|(index, part)| (part.identity.publisher(), NodeId::of(index)))
            .collect();

        Self {
            network,
            admission: Arc::new(admission),
            charter: None,
            initial: size,
            owners: NodeOwners::default(),
            real: size,
            guests: 0,
            besiegers: 0,
            parts,
            copies: Vec::new(),
            numbers,
        }
    }

    fn first_charter(&self, founders: usize) -> Result<Chain, CharterError> {
        let terms = Terms {
            name: "simulated".to_owned(),
            trustees: self.parts[..founders].iter().map(Part::trustee).collect(),
            ..Terms::default()
        };
        Chain::found(self.network, terms)
    }

    /// Returns the publishers that take part from the start.
    pub(crate) fn initial(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.initial).map(NodeId::of)
    }

    pub(crate) fn ags(&self, node: NodeId) -> Option<Ags> {
        self.part(node).identity.ags()
    }

    /// Returns the two-digit code of a publisher's federal state.
    pub(crate) fn land(&self, node: NodeId) -> Option<String> {
        self.ags(node).map(|ags| ags.land().to_owned())
    }

    /// Whether `node` is a fake identity or a guest.
    pub(crate) const fn is_false(&self, node: NodeId) -> bool {
        node.index() >= self.real
    }

    /// Whether `node` is a guest: a peer that publishes nothing and belongs to no publisher.
    pub(crate) fn is_guest(&self, node: NodeId) -> bool {
        (self.parts.len() - self.guests..self.parts.len()).contains(&node.index())
    }

    /// Returns the mapping from peer IDs to publishers.
    pub(crate) fn owners_with(&self, peer_id: impl Fn(NodeId) -> NodeId) -> NodeOwners<NodeId> {
        let mut owners = Vec::new();
        for node in self.all().filter(|node| !self.is_guest(*node)) {
            let mut peer = peer_id(node);
            let owner = if self.is_besieger(node) {
                // All besiegers are nodes of the last county.
                self.publisher(NodeId::of(self.real - 1))
            } else {
                self.publisher(node)
            };
            owners.push((peer, owner));
            if self.is_besieger(node) {
                for _ in 0..BESIEGER_IDS {
                    // With the ID in between, it appears as a guest.
                    peer = peer.rekeyed().rekeyed();
                    owners.push((peer, owner));
                }
            }
        }
        owners.into_iter().collect()
    }

    pub(crate) fn is_besieger(&self, node: NodeId) -> bool {
        (self.real.saturating_sub(self.besiegers)..self.real).contains(&node.index())
    }

    /// Returns the number of genuine publishers, excluding fake identities and guests.
    pub(crate) const fn real(&self) -> usize {
        self.real
    }

    pub(crate) fn len(&self) -> usize {
        self.parts.len()
    }

    pub(crate) fn all(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.parts.len()).map(NodeId::of)
    }

    pub(crate) fn part(&self, node: NodeId) -> &Part {
        &self.parts[self.original(node).index()]
    }

    /// Returns the node that `node` was cloned from, or `node` itself if it is not a copy.
    pub(crate) fn original(&self, node: NodeId) -> NodeId {
        node.index()
            .checked_sub(self.parts.len())
            .and_then(|copy| self.copies.get(copy))
            .copied()
            .unwrap_or(node)
    }

    /// Returns each cloned node as a `(copy, original)` pair.
    pub(crate) fn copies(&self) -> impl Iterator<Item = (NodeId, NodeId)> + '_ {
        (self.parts.len()..)
            .map(NodeId::of)
            .zip(self.copies.iter().copied())
    }

    pub(crate) const fn is_copy(&self, node: NodeId) -> bool {
        node.index() >= self.parts.len()
    }

    pub(crate) fn name(&self, node: NodeId) -> &str {
        &self.part(node).name
    }

    pub(crate) fn publisher(&self, node: NodeId) -> PublisherId {
        self.part(node).identity.publisher()
    }

    pub(crate) fn number(&self, publisher: &PublisherId) -> Option<NodeId> {
        self.numbers.get(publisher).copied()
    }

    pub(crate) fn by_name(&self, name: &str) -> Option<NodeId> {
        self.parts
            .iter()
            .position(|part| part.name == name)
            .map(NodeId::of)
    }
}

impl Part {
    fn new(number: usize, claims: Claims, network: NetworkId, former_keys: u64) -> Self {
        let Claims { ags, name } = claims;
        let identity = identity(network, &ags, &name, &numbered_key(number, ROOT));
        let current = FIRST_EPOCH + former_keys;
        Self {
            signer: delegate(number, &identity, current),
            former: (FIRST_EPOCH..current)
                .map(|epoch| delegate(number, &identity, epoch))
                .collect(),
            name,
            identity,
            number,
        }
    }

    /// Creates the publisher's signing key for `epoch`.
    pub(crate) fn delegate(&self, epoch: u64) -> Arc<Signer> {
        delegate(self.number, &self.identity, epoch)
    }

    pub(crate) fn root_key(&self) -> SecretKey {
        numbered_key(self.number, ROOT)
    }

    /// Returns the publisher as a trustee. Simulated nodes need no addresses.
    pub(crate) fn trustee(&self) -> Trustee {
        trustee(&self.identity)
    }
}

/// Returns the names and AGS codes of the first `size` publishers.
fn claims(size: usize) -> Vec<Claims> {
    let counties = counties::first(size);
    let claim = |number: usize| match counties.get(number) {
        Some(county) => Claims {
            ags: county.ags.clone(),
            name: county.slug.clone(),
        },
        None => Claims {
            ags: String::new(),
            name: format!("partner-{number:05}"),
        },
    };
    (0..size).map(claim).collect()
}

fn delegate(number: usize, identity: &Arc<Identity>, epoch: u64) -> Arc<Signer> {
    let [root, key] = [ROOT, epoch].map(|epoch| numbered_key(number, epoch));
    Arc::new(signer(identity, &root, key, epoch))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn generates_county_and_partner_members() {
        let cast = Cast::new(402);
        assert_eq!(cast.name(NodeId(0)), "uelzen");
        assert_eq!(cast.name(NodeId(401)), "partner-00401");
        assert_eq!(cast.admission.members().count(), 402);
        assert_eq!(cast.number(&cast.publisher(NodeId(17))), Some(NodeId(17)));
    }

    #[test]
    fn publisher_ids_differ_between_networks() {
        let (ours, theirs) = (Cast::new(1), Cast::founding("foreign", 1));
        assert_eq!(ours.name(NodeId(0)), theirs.name(NodeId(0)));
        assert_ne!(ours.publisher(NodeId(0)), theirs.publisher(NodeId(0)));
    }
}
