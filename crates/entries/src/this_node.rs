//! The peer id and addresses of the local node, as they appear in its publisher's `node` entry.

use jiff::civil::Date;
use kreisnetz_identity::{PublisherId, Signature};

use crate::entry::Entry;
use crate::kind::Kind;
use crate::schema;
use crate::tree::{Tree, TreeMap};

/// Peer id and addresses of the node that signs a catalog.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct ThisNode {
    /// Its peer id, base58.
    pub peer_id: String,
    /// The literal addresses at which others reach it, at most [`Self::ADDRESSES_MAX`]; none where
    /// it only dials.
    pub addresses: Vec<String>,
    /// Its key's signature over [`Self::statement`], so that nobody names the key of another
    /// publisher's node.
    pub proof: Option<Signature>,
}

impl ThisNode {
    /// Addresses of one node at most.
    pub const ADDRESSES_MAX: usize = schema::node::ADDRESSES_MAX;

    /// Returns what a node signs to say whose it is.
    #[must_use]
    pub fn statement(publisher: &PublisherId) -> Vec<u8> {
        kreisnetz_canonical::encode(&("kreisnetz/node/1", publisher))
    }

    /// Returns what an entry says of the node that signed it: the first one that it lists.
    #[must_use]
    pub fn named_by(entry: &Entry) -> Option<Self> {
        let view = entry.node()?;
        let first = view.nodes().next()?;
        let addresses = first.addresses().into_iter().map(str::to_owned).collect();
        Some(Self {
            peer_id: first.peer_id()?.to_owned(),
            addresses,
            proof: first.proof(),
        })
    }

    /// Returns a `node` entry with this peer id and these addresses, changed today, and otherwise
    /// as it was. Returns nothing where the entry says so already, or is of another kind.
    #[must_use]
    pub fn corrected(&self, entry: &Entry, today: Date) -> Option<Entry> {
        if entry.kind() != Some(Kind::Node) {
            return None;
        }
        let mut root = entry.root().clone();
        let Some(Tree::Map(body)) = root.get_mut("body") else {
            return None;
        };
        self.put_into(body);
        if root == *entry.root() {
            return None;
        }
        if entry.issued() > Some(today) {
            root.insert("issued", Tree::from(today.to_string()));
        }
        root.insert("modified", Tree::from(today.to_string()));
        Entry::parse(&Tree::Map(root).encode()).ok()
    }

    /// Puts peer id and addresses into the body of a `node` entry, in place of what it says of this
    /// node: of the one with this peer id, or else of the first one, which is this node under an
    /// earlier id.
    pub(crate) fn put_into(&self, body: &mut TreeMap) {
        let place = self.place_in(body);
        if body.get("nodes").is_none() {
            body.insert("nodes", Tree::List(vec![Tree::Map(TreeMap::default())]));
        }
        let Some(Tree::List(nodes)) = body.get_mut("nodes") else {
            return;
        };
        let Some(Tree::Map(node)) = nodes.get_mut(place) else {
            return;
        };
        node.insert("peer_id", Tree::from(self.peer_id.as_str()));
        match self.proof {
            Some(proof) => node.insert("proof", Tree::Bytes(proof.as_bytes().to_vec())),
            None => node.remove("proof"),
        };
        if self.addresses.is_empty() {
            node.remove("addresses");
        } else {
            node.insert(
                "addresses",
                Tree::List(
                    self.addresses
                        .iter()
                        .map(|address| Tree::from(address.as_str()))
                        .collect(),
                ),
            );
        }
    }

    /// Returns the place of this node in the list of a body.
    pub(crate) fn place_in(&self, body: &TreeMap) -> usize {
        let is_this = |node: &Tree| {
            node.as_map().and_then(|node| node.text("peer_id")) == Some(&self.peer_id)
        };
        body.items("nodes")
            .iter()
            .position(is_this)
            .unwrap_or_default()
    }
}
