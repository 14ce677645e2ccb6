//! Synthetic publishers that sign the benchmark catalogs.

use kreisnetz_catalog::{Change, Head, LeafTree, Revision, VerifiedUpdate};
use kreisnetz_entries::county::{self, County};
use kreisnetz_identity::{FIRST_EPOCH, NetworkId, Signer, Timestamp, Verified};
use kreisnetz_testkit::{identity, prefixed_key, signer};

pub(crate) const NETWORK: &str = "compare";

pub(crate) fn network_id() -> NetworkId {
    NetworkId::derive(NETWORK, &[7; 16])
}

/// A publisher's signer and latest head.
pub(crate) struct Publisher {
    pub(crate) signer: Signer,
    head: Option<Verified<Head>>,
}

impl Publisher {
    /// Creates the county with the given number, from 1, or an invented one if no county is left.
    /// Uelzen and Coesfeld are left out, because they run the nodes.
    pub(crate) fn new(number: usize, network: NetworkId) -> Self {
        let [root, key] = [1, 2].map(|fill| prefixed_key(&(number as u64).to_be_bytes(), fill));
        let is_free = |county: &&County| !["uelzen", "coesfeld"].contains(&county.slug());
        let counties: Vec<_> = county::all().iter().filter(is_free).collect();
        let county = counties[(number - 1) % counties.len()];
        let ags = match (number - 1).checked_sub(counties.len()) {
            None => county.ags().to_string(),
            // No real county has a key from 16100 on.
            Some(excess) => (16_100 + excess).to_string(),
        };
        let identity = identity(network, &ags, county.name(), &root);
        let signer = signer(&identity, &root, key, FIRST_EPOCH);
        Self { signer, head: None }
    }

    /// Applies `changes` to a catalog and signs the result.
    pub(crate) fn sign(
        &mut self,
        held: &LeafTree,
        changes: Vec<Change>,
        now: Timestamp,
    ) -> anyhow::Result<VerifiedUpdate> {
        let revision = Revision::next(self.head.as_ref(), held, changes, 0)?;
        let update = revision.sign(&self.signer, now, held, |_| None)?;
        self.head = Some(update.head().clone());
        Ok(update)
    }
}
