//! The content of a charter version.

use std::collections::BTreeSet;
use std::sync::Arc;

use kreisnetz_entries::{EntryKey, Slug};
use kreisnetz_identity::{Ags, Class, Identity, PublisherId};

pub const TRUSTEES_MAX: usize = 32;
/// Maximum number of addresses of one trustee.
pub const ADDRESSES_MAX: usize = 8;
/// The name of a network whose content is invented. Its pages say so.
pub const TESTNET_NAME: &str = "testnet";

/// A publisher that may sign changes to the charter.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Trustee {
    /// The trustee's identity, including its root keys.
    pub identity: Arc<Identity>,
    /// Multiaddresses of the trustee's node, used for bootstrapping. Not validated.
    pub addresses: Vec<String>,
}

impl Trustee {
    pub fn publisher(&self) -> PublisherId {
        self.identity.publisher()
    }

    /// Returns the trustee's AGS, or `None` for a partner organisation.
    pub fn ags(&self) -> Option<Ags> {
        self.identity.ags()
    }
}

/// The content of a charter version.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct Terms {
    /// Name of the network, for display: 1 to 100 bytes without control characters.
    pub name: String,
    /// The trustees, sorted by id once they are part of a [`Charter`](super::Charter).
    pub trustees: Vec<Trustee>,
    /// The other members that need no vouches. Only a later charter can end their membership.
    pub further_members: BTreeSet<PublisherId>,
    /// Publishers that are never members.
    pub blocked: BTreeSet<PublisherId>,
    /// Entries that no node shows or passes on. Only their publisher's node keeps them.
    pub blocked_entries: BTreeSet<EntryKey>,
}

impl Terms {
    /// Returns the publishers that are members without needing vouches.
    pub fn starting_points(&self) -> impl Iterator<Item = PublisherId> + '_ {
        let trustees = self.trustees.iter().map(Trustee::publisher);
        trustees.chain(self.further_members.iter().copied())
    }

    /// Returns the trustees that are counties. Only they can vouch.
    pub fn county_trustees(&self) -> impl Iterator<Item = &Trustee> {
        self.trustees
            .iter()
            .filter(|trustee| trustee.identity.class() == Class::County)
    }

    /// Looks up a trustee by id.
    pub fn trustee(&self, publisher: &PublisherId) -> Option<&Trustee> {
        self.trustees
            .iter()
            .find(|trustee| trustee.publisher() == *publisher)
    }

    /// Whether an entry is blocked. The block of an asset includes its releases.
    pub fn blocks_entry(&self, publisher: &PublisherId, slug: &Slug) -> bool {
        EntryKey::new(*publisher, slug.clone()).is_covered_by(&self.blocked_entries)
    }

    pub fn add_trustee(&mut self, trustee: Trustee) {
        self.remove_trustee(&trustee.publisher());
        self.further_members.remove(&trustee.publisher());
        self.trustees.push(trustee);
        self.trustees.sort_by_key(Trustee::publisher);
    }

    /// Lists those of `members` that are neither trustees nor blocked.
    pub fn list_members(&mut self, members: impl IntoIterator<Item = PublisherId>) {
        for member in members {
            if self.trustee(&member).is_none() && !self.blocked.contains(&member) {
                self.further_members.insert(member);
            }
        }
    }

    /// Demotes a trustee to a former trustee. It remains a member without needing vouches.
    pub fn remove_trustee(&mut self, publisher: &PublisherId) {
        if self.trustee(publisher).is_some() {
            self.trustees
                .retain(|trustee| trustee.publisher() != *publisher);
            self.further_members.insert(*publisher);
        }
    }

    /// Blocks a publisher. A trustee is also demoted to a former trustee.
    pub fn block(&mut self, publisher: PublisherId) {
        self.remove_trustee(&publisher);
        self.blocked.insert(publisher);
    }
}
