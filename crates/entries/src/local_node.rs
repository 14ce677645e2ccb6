//! The peer id and addresses of the local node, as they appear in its publisher's `node` entry.

use jiff::civil::Date;
use kreisnetz_identity::{PublisherId, Signature};

use crate::entry::Entry;
use crate::kind::Kind;
use crate::schema;
use crate::tree::{Tree, TreeMap};

/// Peer id and addresses of the node that signs a catalog.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct LocalNode {
    /// The peer id in base58.
    pub peer_id: String,
    /// Addresses at which peers can reach the node, up to [`Self::ADDRESSES_MAX`]. Empty if the
    /// node only makes outbound connections.
    pub addresses: Vec<String>,
    /// The node's signature over [`Self::statement`]. It prevents a publisher from listing another
    /// publisher's node as its own.
    pub proof: Option<Signature>,
    /// URL of the publisher's public page.
    pub page: Option<String>,
    /// Whether the node runs as a service, and is willing to keep other publishers' files.
    pub keeps_copies: bool,
}

impl LocalNode {
    /// Maximum number of addresses per node.
    pub const ADDRESSES_MAX: usize = schema::node::ADDRESSES_MAX;

    /// Returns the message that a node signs to prove that it belongs to `publisher`.
    pub fn statement(publisher: &PublisherId) -> Vec<u8> {
        kreisnetz_cbor::encode(&("kreisnetz/node/1", publisher))
    }

    /// Returns the first node listed in a `node` entry.
    pub fn from_entry(entry: &Entry) -> Option<Self> {
        let view = entry.node()?;
        let first = view.nodes().next()?;
        let addresses = first.addresses().into_iter().map(str::to_owned).collect();
        Some(Self {
            peer_id: first.peer_id()?.to_owned(),
            addresses,
            proof: first.proof(),
            keeps_copies: first.keeps_copies(),
            page: view.page().map(str::to_owned),
        })
    }

    /// Returns `entry` updated with this node's peer id and addresses.
    ///
    /// Returns `None` if there is nothing to update.
    pub fn update_entry(&self, entry: &Entry, today: Date) -> Option<Entry> {
        if entry.kind() != Some(Kind::Node) {
            return None;
        }

        let mut root = entry.root().clone();
        let Some(Tree::Map(body)) = root.get_mut("body") else {
            return None;
        };
        self.write_to(body);
        if root == *entry.root() {
            return None;
        }

        if entry.issued() > Some(today) {
            root.insert("issued", Tree::from(today.to_string()));
        }
        root.insert("modified", Tree::from(today.to_string()));
        Entry::parse(&Tree::Map(root).encode()).ok()
    }

    /// Writes this node's details into the body of a `node` entry.
    ///
    /// Updates the item in `nodes` that has this peer id, or else the first item.
    pub(crate) fn write_to(&self, body: &mut TreeMap) {
        match &self.page {
            Some(page) => body.insert("page", Tree::from(page.as_str())),
            None => body.remove("page"),
        };

        let index = self.index_in(body);
        if body.get("nodes").is_none() {
            body.insert("nodes", Tree::List(vec![Tree::Map(TreeMap::default())]));
        }
        let Some(Tree::List(nodes)) = body.get_mut("nodes") else {
            return;
        };
        let Some(Tree::Map(node)) = nodes.get_mut(index) else {
            return;
        };

        node.insert("peer_id", Tree::from(self.peer_id.as_str()));
        match self.proof {
            Some(proof) => node.insert("proof", Tree::Bytes(proof.as_bytes().to_vec())),
            None => node.remove("proof"),
        };
        if self.keeps_copies {
            node.insert("keeps_copies", Tree::Bool(true));
        } else {
            node.remove("keeps_copies");
        }
        if self.addresses.is_empty() {
            node.remove("addresses");
        } else {
            let addresses = self
                .addresses
                .iter()
                .map(|address| Tree::from(address.as_str()))
                .collect();
            node.insert("addresses", Tree::List(addresses));
        }
    }

    /// Returns the index of this node in the node list of `body`, or 0 if it is not listed.
    pub(crate) fn index_in(&self, body: &TreeMap) -> usize {
        let is_this = |node: &Tree| {
            node.as_map().and_then(|node| node.text("peer_id")) == Some(&self.peer_id)
        };
        body.items("nodes")
            .iter()
            .position(is_this)
            .unwrap_or_default()
    }
}
