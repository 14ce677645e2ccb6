//! The input of admission.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use kreisnetz_entries::Vouch;
use kreisnetz_identity::PublisherId;

use super::graph::{Graph, Node};
use super::members::{Admission, MembershipReason};
use super::policy::Policy;
use super::profile::Profile;
use super::rule::{TRUSTEE_VOUCHES_MAX, VOUCHES_MAX};
use crate::charter::{Terms, Trustee};

/// Maximum number of founding members whose identities are requested individually.
const MISSING_FOUNDERS_MAX: usize = 32;

/// Whether a member's vouch counts towards admitting a publisher, and if not, why.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub enum VouchStatus {
    Effective,
    /// The author has more vouches than allowed. The ones that count are chosen in slug order.
    OverLimit,
    /// The author may not give this vouch. Only counties can vouch, and not for themselves.
    NotEligible,
    /// The identity of the vouched-for publisher is unknown.
    Unknown,
    /// The class or AGS in the vouch does not match the publisher's identity.
    Mismatch,
}

/// All inputs to the membership computation.
#[derive(Clone, Debug, Default)]
pub struct Register {
    starting_points: BTreeSet<PublisherId>,
    /// The trustees that are counties.
    trustees: BTreeSet<PublisherId>,
    blocked: BTreeSet<PublisherId>,
    policy: Policy,
    profiles: BTreeMap<PublisherId, Profile>,
    /// The vouches of each author, sorted by slug.
    vouches: BTreeMap<PublisherId, Arc<[Vouch]>>,
}

impl Register {
    pub fn new(charter: &Terms) -> Self {
        let mut register = Self::default();
        register.set_charter(charter);
        register
    }

    /// Creates a register with `publishers` as the founding members.
    pub fn starting_from(publishers: impl IntoIterator<Item = PublisherId>) -> Self {
        Self {
            starting_points: publishers.into_iter().collect(),
            ..Self::default()
        }
    }

    /// Updates the founding members, the trustees and the blocked publishers from `charter`.
    pub fn set_charter(&mut self, charter: &Terms) {
        self.starting_points = charter.starting_points().collect();
        self.blocked.clone_from(&charter.blocked);
        self.set_trustees(charter.county_trustees().map(Trustee::publisher));
    }

    /// Sets the trustees that are counties. This does not make them members.
    pub fn set_trustees(&mut self, trustees: impl IntoIterator<Item = PublisherId>) {
        self.trustees = trustees.into_iter().collect();
    }

    /// Returns how many vouches of `author` can count.
    pub fn vouches_max(&self, author: &PublisherId) -> usize {
        if self.trustees.contains(author) {
            TRUSTEE_VOUCHES_MAX
        } else {
            VOUCHES_MAX
        }
    }

    /// Replaces the local policy.
    pub fn set_policy(&mut self, policy: Policy) {
        self.policy = policy;
    }

    /// Records the profile of a publisher. It must come from a verified identity.
    pub fn set_identity(&mut self, publisher: PublisherId, profile: Profile) {
        self.profiles.insert(publisher, profile);
    }

    pub fn remove_identity(&mut self, publisher: &PublisherId) {
        self.profiles.remove(publisher);
    }

    /// Replaces the vouches that `author` has given. `vouches` must be sorted by slug.
    pub fn set_vouches(&mut self, author: PublisherId, vouches: impl IntoIterator<Item = Vouch>) {
        let vouches: Arc<[Vouch]> = vouches.into_iter().collect();
        if vouches.is_empty() {
            self.vouches.remove(&author);
        } else {
            self.vouches.insert(author, vouches);
        }
    }

    pub const fn policy(&self) -> &Policy {
        &self.policy
    }

    /// Returns the profile of a publisher, or `None` if its inception is unknown.
    pub fn identity(&self, publisher: &PublisherId) -> Option<&Profile> {
        self.profiles.get(publisher)
    }

    /// Returns `publisher`, and the other identities that claim its county.
    pub fn identities_like(&self, publisher: PublisherId) -> impl Iterator<Item = PublisherId> {
        let ags = self.identity(&publisher).and_then(Profile::ags);
        let others = self.profiles.iter().filter(move |(id, profile)| {
            ags.is_some() && profile.ags() == ags && **id != publisher
        });
        std::iter::once(publisher).chain(others.map(|(id, _)| *id))
    }

    /// Returns all vouches by `author`, sorted by slug. This includes vouches that do not count.
    pub fn vouches_by(&self, author: &PublisherId) -> &[Vouch] {
        self.vouches.get(author).map_or(&[], |vouches| vouches)
    }

    /// Returns all vouches of an author in slug order, each with its status.
    pub fn vouch_statuses(&self, author: &PublisherId) -> Vec<(Vouch, VouchStatus)> {
        self.evaluate_vouches(author).collect()
    }

    /// Returns the publishers whose identities are needed to compute the membership.
    pub fn referenced_publishers(&self) -> BTreeSet<PublisherId> {
        let vouched = self
            .vouches
            .keys()
            .flat_map(|author| self.evaluate_vouches(author))
            .filter(|(_, status)| {
                matches!(
                    status,
                    VouchStatus::Effective | VouchStatus::Unknown | VouchStatus::Mismatch
                )
            })
            .map(|(vouch, _)| vouch.publisher());
        let starting_points = self.starting_points.iter().copied();
        vouched
            .chain(starting_points)
            .chain(self.policy.blocked())
            .collect()
    }

    /// Whether more than 32 founding members have no known identity, as when a large network starts.
    pub fn lacks_many_founders(&self) -> bool {
        let missing = self
            .starting_points
            .iter()
            .filter(|id| self.identity(id).is_none());
        missing.count() > MISSING_FOUNDERS_MAX
    }

    /// Returns the referenced publishers whose identities should be requested from peers.
    ///
    /// Omits the founding members if [many are missing](Self::lacks_many_founders). Their
    /// identities then arrive in batches, with their catalogs.
    pub fn wanted_identities(&self) -> BTreeSet<PublisherId> {
        let mut wanted = self.referenced_publishers();
        if self.lacks_many_founders() {
            wanted.retain(|id| !self.starting_points.contains(id) || self.identity(id).is_some());
        }
        wanted
    }

    /// Computes the members, in O((P + V) log P) for P publishers and V vouches.
    pub fn admit(&self) -> Admission {
        self.graph().admit()
    }

    /// Computes the members without the `dropped` ones, and without those that depend on their vouches.
    pub fn admit_without(&self, dropped: &[PublisherId]) -> Admission {
        let mut register = self.clone();
        register.blocked.extend(dropped);
        register.admit()
    }

    /// Returns each vouch of `author` with its status.
    ///
    /// A vouch counts against the author's limit even if its subject is unknown. Otherwise,
    /// learning the subject's identity later could push another vouch over the limit.
    fn evaluate_vouches(&self, author: &PublisherId) -> impl Iterator<Item = (Vouch, VouchStatus)> {
        let county = self.identity(author).and_then(Profile::county);
        let limit = self.vouches_max(author);

        self.vouches_by(author)
            .iter()
            .enumerate()
            .map(move |(place, vouch)| {
                let status = if place >= limit {
                    VouchStatus::OverLimit
                } else if county.is_none() || vouch.publisher() == *author {
                    VouchStatus::NotEligible
                } else {
                    self.status_by_identity(vouch)
                };
                (*vouch, status)
            })
    }

    /// Compares what `vouch` claims about its subject with the subject's identity.
    fn status_by_identity(&self, vouch: &Vouch) -> VouchStatus {
        let claimed = Profile::new(vouch.class(), vouch.ags());
        match self.identity(&vouch.publisher()) {
            None => VouchStatus::Unknown,
            Some(profile) if *profile != claimed => VouchStatus::Mismatch,
            Some(_) => VouchStatus::Effective,
        }
    }

    fn graph(&self) -> Graph {
        let mut ids: Vec<PublisherId> = self
            .profiles
            .keys()
            .copied()
            .chain(self.starting_points.iter().copied())
            .chain(self.blocked.iter().copied())
            .chain(self.policy.blocked())
            .collect();
        ids.sort();
        ids.dedup();

        let node = |id: &PublisherId| {
            // A trustee must not reach a majority by repeating its vouch.
            let mut subjects = BTreeSet::new();
            Node {
                id: *id,
                profile: self.identity(id).copied(),
                fixed_status: self.fixed_status(id),
                is_trustee: self.trustees.contains(id),
                vouches_for: self
                    .evaluate_vouches(id)
                    .filter(|(_, status)| *status == VouchStatus::Effective)
                    .filter_map(|(vouch, _)| ids.binary_search(&vouch.publisher()).ok())
                    .filter(|subject| subjects.insert(*subject))
                    .collect(),
            }
        };

        let has_trustees = !self.trustees.is_empty();
        Graph {
            nodes: ids.iter().map(node).collect(),
            trustee_majority: has_trustees.then_some(self.trustees.len() / 2 + 1),
        }
    }

    /// Returns the status of a blocked or founding publisher. Returns `None` if the status depends
    /// on vouches.
    fn fixed_status(&self, id: &PublisherId) -> Option<MembershipReason> {
        let by_charter = self.blocked.contains(id);
        if by_charter || self.policy.blocks(id) {
            Some(MembershipReason::Blocked { by_charter })
        } else if self.starting_points.contains(id) {
            Some(MembershipReason::Founding)
        } else {
            None
        }
    }
}

impl Admission {
    /// Returns a membership state whose only members are those that the charter names.
    pub fn from_charter(charter: &Terms) -> Self {
        Register::new(charter).admit()
    }

    /// Returns a membership state in which `publishers` are the only members.
    pub fn starting_from(publishers: impl IntoIterator<Item = PublisherId>) -> Self {
        Register::starting_from(publishers).admit()
    }
}
