//! Everything that follows from the stored catalogs, as one value.

use std::collections::{BTreeMap, BTreeSet};

use jiff::civil::Date;
use kreisnetz_catalog::{FrontierItem, Head};
use kreisnetz_entries::kind::Kind;
use kreisnetz_identity::{Ags, Class, PublisherId, Verified};

use super::{
    Adoption, AdoptionClass, Client, Judgement, Judgements, KnownPublisher, Ledger, MembershipView,
    Repositories, Subject, Vouches,
};

/// Everything that is derived from the store. A change replaces the whole value, so a reader keeps
/// a consistent one.
#[derive(Clone, Debug, Default)]
pub struct Derived {
    /// Publishers by their ids.
    pub publishers: BTreeMap<PublisherId, KnownPublisher>,
    /// All live adoptions.
    pub ledger: Ledger,
    /// All live judgements.
    pub judgements: Judgements,
    /// All live vouches.
    pub vouches: Vouches,
    /// All live mirrored assets.
    pub mirrors: Repositories,
    /// All other live assets that name a repository, faulty ones included.
    pub originals: Repositories,
    /// Former keys that county entries declare, five digits each, by whose entry says so.
    pub predecessors: BTreeMap<PublisherId, BTreeSet<Ags>>,
}

impl Derived {
    /// Returns a publisher.
    #[must_use]
    pub fn publisher(&self, id: &PublisherId) -> Option<&KnownPublisher> {
        self.publishers.get(id)
    }

    /// Returns the newest head of a publisher.
    #[must_use]
    pub fn head(&self, id: &PublisherId) -> Option<&Verified<Head>> {
        self.publishers.get(id)?.head.as_ref()
    }

    /// Returns the frontier items of all publishers but one, in the order of their ids: what
    /// `seen_root` is made of.
    pub fn frontier_without(&self, own: PublisherId) -> impl Iterator<Item = FrontierItem> + '_ {
        self.publishers
            .iter()
            .filter(move |(id, _)| **id != own)
            .filter_map(|(_, known)| known.frontier_item())
    }

    /// Returns the mirrors whose place an entry may take.
    pub(crate) fn mirrors_of(&self, original: &Subject) -> impl Iterator<Item = Subject> {
        let repository = self.originals.of(original).into_iter();
        repository.flat_map(|repository| self.mirrors.naming(repository))
    }

    /// Returns all former keys that are declared.
    #[must_use]
    pub fn former_keys(&self) -> BTreeSet<Ags> {
        self.predecessors.values().flatten().copied().collect()
    }

    /// Returns who counts among the adopters of an entry on a day, one a county, each in its best
    /// class; among equals the county itself speaks for its municipalities.
    ///
    /// Counted are members of the network and this node's own county, never the county whose entry
    /// it is; a municipality counts for its county.
    #[must_use]
    pub fn counted(
        &self,
        subject: &Subject,
        membership: &MembershipView,
        today: Date,
    ) -> Vec<(&KnownPublisher, &Adoption, AdoptionClass)> {
        let area = |known: &KnownPublisher| known.identity.ags().map(|ags| ags.county());
        let provider = self.publisher(&subject.0).and_then(area);
        let mut best: BTreeMap<Ags, (&KnownPublisher, &Adoption, AdoptionClass)> = BTreeMap::new();
        for adoption in self.ledger.of(subject) {
            if !membership.is_searched(&adoption.adopter) {
                continue;
            }
            let Some(known) = self.publisher(&adoption.adopter) else {
                continue;
            };
            let Some(county) = area(known).filter(|county| Some(*county) != provider) else {
                continue;
            };
            let class = adoption.class(today);
            let held = best.entry(county).or_insert((known, adoption, class));
            let worth =
                |known: &KnownPublisher, class| (class, known.identity.class() != Class::County);
            if worth(known, class) < worth(held.0, held.2) {
                *held = (known, adoption, class);
            }
        }
        best.into_values().collect()
    }

    /// Returns what members of the network and this node's own county say of an entry, by author
    /// and slug. Superseded judgements are left out.
    #[must_use]
    pub fn judged(
        &self,
        subject: &Subject,
        membership: &MembershipView,
    ) -> Vec<(&KnownPublisher, &Judgement)> {
        let counts = |judgement: &&Judgement| {
            let known = self.publisher(&judgement.author)?;
            (membership.is_searched(&judgement.author)
                && judgement.kind != Kind::Service
                && judgement.state.as_deref() != Some("superseded"))
            .then_some(known)
        };
        self.judgements
            .of(subject)
            .into_iter()
            .filter_map(|judgement| Some((counts(&judgement)?, judgement)))
            .collect()
    }

    /// Says whether its own publisher runs a service on an asset.
    #[must_use]
    pub fn is_operated(&self, subject: &Subject) -> bool {
        self.judgements
            .of(subject)
            .into_iter()
            .any(|judgement| judgement.kind == Kind::Service)
    }

    /// Says whether an evaluation is independent: neither its author nor who commissioned it
    /// publishes any of the entries it is about, and the author is not of the same county either.
    #[must_use]
    pub fn is_independent(&self, judgement: &Judgement) -> bool {
        let area = |id: &PublisherId| self.publisher(id)?.identity.ags().map(|ags| ags.county());
        let own = area(&judgement.author);
        let is_client = |publisher: &PublisherId| match &judgement.client {
            Some(Client::Publisher(client)) => client == publisher,
            Some(Client::Named(name)) => self
                .publisher(publisher)
                .is_some_and(|known| known.is_named(name)),
            None => false,
        };
        let judges_itself = |(publisher, _): &Subject| {
            *publisher == judgement.author
                || is_client(publisher)
                || own.is_some_and(|own| area(publisher) == Some(own))
        };
        !judgement.about.iter().any(judges_itself)
    }
}
