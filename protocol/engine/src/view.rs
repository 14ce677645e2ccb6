//! What the node holds and wants, as the caller reports it to the engine.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use kreisnetz_catalog::{Admission, Chain, Head};
use kreisnetz_entries::Slug;
use kreisnetz_identity::{Digest, PublisherId, Signed};

use crate::{Knowledge, NodeOwners};

/// A snapshot of the node's stored state. `P` identifies a peer.
///
/// The caller sends a new view whenever any part may have changed. Views must arrive in the order
/// in which they were read. A view may lag behind an [`Input::Stored`](crate::Input::Stored).
#[derive(Clone, Debug)]
pub struct View<P> {
    /// The stored identities, heads and conflicts.
    pub knowledge: Knowledge,
    /// The current charter and its ancestors.
    pub charter: Option<Arc<Chain>>,
    pub admission: Arc<Admission>,
    pub owners: NodeOwners<P>,
    /// The publishers whose identities are to be fetched and kept, the most urgent first.
    pub wanted_identities: Vec<PublisherId>,
    /// The nodes of each publisher whose entries are in use here. Its updates are fetched first.
    pub followed: BTreeMap<PublisherId, BTreeSet<P>>,
    /// The heads of the stored catalogs that lost a fork.
    pub losers: Vec<Signed<Head>>,
    /// The entries that the store lacks because they were blocked earlier, by digest.
    pub missing_entries: BTreeMap<Digest, (PublisherId, Slug)>,
    /// Whether there is room for other publishers' catalogs.
    pub is_intake_open: bool,
}

impl<P> View<P> {
    /// Creates the view of a node that has no charter, and knows no peers.
    pub fn new(knowledge: Knowledge, admission: Arc<Admission>) -> Self {
        Self {
            knowledge,
            charter: None,
            admission,
            owners: NodeOwners::default(),
            wanted_identities: Vec::new(),
            followed: BTreeMap::new(),
            losers: Vec::new(),
            missing_entries: BTreeMap::new(),
            is_intake_open: true,
        }
    }
}
