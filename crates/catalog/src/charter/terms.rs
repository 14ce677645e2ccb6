//! The content of a charter version.

use std::collections::BTreeSet;
use std::sync::Arc;

use kreisnetz_entries::Slug;
use kreisnetz_identity::{Ags, Identity, PublisherId};

/// Maximum number of trustees.
pub const TRUSTEES_MAX: usize = 32;
/// Maximum number of addresses of one trustee.
pub const ADDRESSES_MAX: usize = 8;

/// A publisher whose root keys approve the next version of the charter.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Trustee {
    /// The charter embeds the inception, so that a chain can be verified on its own.
    pub identity: Arc<Identity>,
    /// Multiaddresses of its node, which new nodes dial first. This is untrusted text.
    pub addresses: Vec<String>,
}

impl Trustee {
    /// Returns the trustee's id.
    #[must_use]
    pub fn publisher(&self) -> PublisherId {
        self.identity.publisher()
    }

    /// Returns the trustee's AGS. A partner has none.
    #[must_use]
    pub fn ags(&self) -> Option<Ags> {
        self.identity.ags()
    }
}

/// The content of a charter version.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct Terms {
    /// Name of the network, for display: 1 to 100 bytes without control characters.
    pub name: String,
    /// In a [`Charter`](super::Charter), sorted by id and unique.
    pub trustees: Vec<Trustee>,
    /// Former trustees that are still starting points.
    pub former_trustees: BTreeSet<PublisherId>,
    /// Publishers that are never members.
    pub blocked: BTreeSet<PublisherId>,
    /// Entries whose bytes no node keeps. Their leaves stay.
    pub blocked_entries: BTreeSet<(PublisherId, Slug)>,
}

impl Terms {
    /// Returns the publishers that need no vouches: trustees and former trustees.
    pub fn starting_points(&self) -> impl Iterator<Item = PublisherId> + '_ {
        let trustees = self.trustees.iter().map(Trustee::publisher);
        trustees.chain(self.former_trustees.iter().copied())
    }

    /// Looks up a trustee by id.
    #[must_use]
    pub fn trustee(&self, publisher: &PublisherId) -> Option<&Trustee> {
        self.trustees.iter().find(|it| it.publisher() == *publisher)
    }

    /// Whether an entry is blocked by name. Blocks of whole publishers are not considered.
    #[must_use]
    pub fn blocks_entry(&self, publisher: &PublisherId, slug: &Slug) -> bool {
        !self.blocked_entries.is_empty()
            && self.blocked_entries.contains(&(*publisher, slug.clone()))
    }

    /// Adds a trustee, or replaces its addresses.
    pub fn add_trustee(&mut self, trustee: Trustee) {
        self.remove_trustee(&trustee.publisher());
        self.former_trustees.remove(&trustee.publisher());
        self.trustees.push(trustee);
        self.trustees.sort_by_key(Trustee::publisher);
    }

    /// Turns a trustee into a former one, which stays a starting point.
    pub fn remove_trustee(&mut self, publisher: &PublisherId) {
        if self.trustee(publisher).is_some() {
            self.trustees.retain(|it| it.publisher() != *publisher);
            self.former_trustees.insert(*publisher);
        }
    }

    /// Blocks a publisher. A trustee becomes a former one, so that unblocking makes it a starting
    /// point again.
    pub fn block(&mut self, publisher: PublisherId) {
        self.remove_trustee(&publisher);
        self.blocked.insert(publisher);
    }

    /// Adds the trustees, starting points and blocks of another charter. The name and the addresses of
    /// common trustees stay.
    pub fn merge(&mut self, other: &Self) {
        for trustee in &other.trustees {
            if self.trustee(&trustee.publisher()).is_none() {
                self.add_trustee(trustee.clone());
            }
        }
        for former in &other.former_trustees {
            if self.trustee(former).is_none() {
                self.former_trustees.insert(*former);
            }
        }
        for blocked in &self.blocked | &other.blocked {
            self.block(blocked);
        }
        (self.blocked_entries).extend(other.blocked_entries.iter().cloned());
    }
}
