//! Snapshot of all state derived from the stored catalogs.

use std::collections::{BTreeMap, BTreeSet};

use jiff::civil::Date;
use kreisnetz_catalog::{FrontierItem, Head};
use kreisnetz_entries::entry::EntryRef;
use kreisnetz_entries::kind::Kind;
use kreisnetz_identity::{Ags, Class, PublisherId, Timestamp, Verified};

use super::succession::Resolver;
use super::{
    Adoption, AdoptionClass, AdoptionIndex, Client, Judgement, Judgements, KnownPublisher,
    MembershipView, Repositories, Subject, Succession, Vouches,
};

/// Age at which a head counts as stale. Active members sign a new head every week.
const STALE_AFTER_SECONDS: u64 = 9 * 24 * 60 * 60;

/// State derived from the store. Each change replaces the entire value, so readers see a consistent
/// snapshot.
#[derive(Clone, Debug, Default)]
pub struct Derived {
    pub publishers: BTreeMap<PublisherId, KnownPublisher>,
    /// All live adoptions.
    pub adoptions: AdoptionIndex,
    /// All live judgements.
    pub judgements: Judgements,
    /// All live vouches.
    pub vouches: Vouches,
    /// All live mirrored assets.
    pub mirrors: Repositories,
    /// All other live assets that have a repository, including invalid ones.
    pub originals: Repositories,
    /// Live entries that need a newer version of the program.
    pub unsupported: BTreeSet<Subject>,
    /// Predecessors, successors and `continues`.
    pub succession: Succession,
    /// Members' entries that have been continued by a successor's entry.
    pub(super) continued: BTreeSet<Subject>,
}

impl Derived {
    #[must_use]
    pub fn publisher(&self, id: &PublisherId) -> Option<&KnownPublisher> {
        self.publishers.get(id)
    }

    /// Returns the newest head of a publisher.
    #[must_use]
    pub fn head(&self, id: &PublisherId) -> Option<&Verified<Head>> {
        self.publishers.get(id)?.head.as_ref()
    }

    /// If the heads of all other members are stale, returns the date of the newest one.
    ///
    /// In that case this node has probably been offline, so it cannot tell which members are
    /// inactive.
    #[must_use]
    pub fn stale_since(&self, membership: &MembershipView, now: Timestamp) -> Option<Timestamp> {
        self.publishers
            .iter()
            .filter(|(id, _)| **id != membership.own && membership.is_member_or_own(id))
            .filter_map(|(_, known)| known.last_signed())
            .max()
            .filter(|newest| now.since(*newest) > STALE_AFTER_SECONDS)
    }

    /// Returns the frontier items of all publishers except `own`, ordered by id. This is the input
    /// to `seen_root`.
    pub fn frontier_without(&self, own: PublisherId) -> impl Iterator<Item = FrontierItem> + '_ {
        self.publishers
            .iter()
            .filter(move |(id, _)| **id != own)
            .filter_map(|(_, known)| known.frontier_item())
    }

    /// Returns the mirrors that `original` may supersede.
    pub(crate) fn mirrors_of(&self, original: &Subject) -> impl Iterator<Item = Subject> {
        let repository = self.originals.get(original).into_iter();
        repository.flat_map(|repository| self.mirrors.entries_for(repository))
    }

    /// Returns every AGS that is declared as a predecessor.
    #[must_use]
    pub fn predecessor_ags(&self) -> BTreeSet<Ags> {
        let publishers = self.succession.publishers();
        publishers
            .flat_map(|publisher| self.succession.predecessors(publisher))
            .collect()
    }

    const fn resolver(&self) -> Resolver<'_> {
        Resolver {
            succession: &self.succession,
            publishers: &self.publishers,
        }
    }

    /// Resolves a signed reference, following mergers and identity changes.
    #[must_use]
    pub fn resolve(&self, reference: &EntryRef) -> Subject {
        let resolver = self.resolver();
        let (publisher, slug) =
            resolver.resolve(reference.publisher(), reference.ags(), reference.slug());
        (publisher, slug.clone())
    }

    /// Like [`Self::resolve`], for an entry of a known publisher.
    #[must_use]
    pub fn resolve_subject(&self, subject: &Subject) -> Subject {
        let (publisher, slug) = self.resolver().resolve(subject.0, None, &subject.1);
        (publisher, slug.clone())
    }

    /// Whether a successor's entry has replaced this one.
    #[must_use]
    pub fn is_continued(&self, subject: &Subject) -> bool {
        self.continued.contains(subject)
    }

    /// Returns the successors of `county`. A succession counts only if both sides declare it.
    pub fn successors(&self, county: PublisherId) -> impl Iterator<Item = PublisherId> {
        self.resolver().successors(county)
    }

    /// Returns the targets of all `continues` fields, even if the target's publisher has not agreed
    /// to the succession.
    pub(crate) fn continuation_targets(&self) -> impl Iterator<Item = Subject> {
        self.succession.continuation_targets().map(|named| {
            let publisher = (self.resolver()).current_identity(named.publisher(), named.ags());
            (publisher, named.slug().clone())
        })
    }

    /// Re-resolves all references after a membership change. Returns the entries to reindex.
    pub(crate) fn redirect(&mut self, membership: &MembershipView) -> Vec<Subject> {
        self.succession.set_membership(membership);
        self.relink()
    }

    /// Re-resolves the subjects of all adoptions and judgements. Returns the entries to reindex.
    pub(crate) fn relink(&mut self) -> Vec<Subject> {
        let continued = self
            .continuation_targets()
            .filter(|entry| self.resolve_subject(entry) != *entry);
        let continued: BTreeSet<Subject> = continued.collect();
        let changed = continued.symmetric_difference(&self.continued);
        let mut touched: Vec<Subject> = changed.cloned().collect();
        // An adoption or judgement stops counting once a successor continues it. This also affects
        // the entries that the adoption or judgement refers to.
        let mut about = Vec::new();
        for entry in &touched {
            about.extend(self.adoptions.subject_of(entry).cloned());
            let judgement = self.judgements.by_entry(entry).into_iter();
            about.extend(judgement.flat_map(|judgement| judgement.about.iter().cloned()));
        }
        touched.append(&mut about);
        self.continued = continued;

        let resolver = self.resolver();
        let adoptions = self.adoptions.all().filter_map(|(indexed, adoption)| {
            let (publisher, slug) = &adoption.target;
            let (publisher, slug) = resolver.resolve(*publisher, adoption.target_ags, slug);
            ((publisher, slug) != (indexed.0, &indexed.1))
                .then(|| ((publisher, slug.clone()), adoption.clone()))
        });
        let adoptions: Vec<_> = adoptions.collect();
        let judgements = self.judgements.all().filter_map(|judgement| {
            let about: Vec<Subject> = judgement.pins.iter().map(|pin| self.resolve(pin)).collect();
            (about != judgement.about).then(|| Judgement {
                about,
                ..judgement.clone()
            })
        });
        let judgements: Vec<_> = judgements.collect();
        for (subject, adoption) in adoptions {
            touched.push((adoption.adopter, adoption.slug.clone()));
            touched.extend(self.adoptions.insert(subject, adoption));
        }
        for judgement in judgements {
            touched.push(judgement.entry());
            touched.extend(self.judgements.insert(judgement));
        }
        touched
    }

    /// Returns the adoptions of `subject` that count on `today`, one per county.
    ///
    /// - The adopter must be a member or this node's own county, and must not be the entry's
    ///   provider.
    /// - A municipality's adoption counts for its county.
    /// - If a county has several adoptions, the strongest class wins. On a tie, the county beats
    ///   its municipalities.
    #[must_use]
    pub fn counted_adoptions(
        &self,
        subject: &Subject,
        membership: &MembershipView,
        today: Date,
    ) -> Vec<(&KnownPublisher, &Adoption, AdoptionClass)> {
        let area = |known: &KnownPublisher| known.identity.ags().map(|ags| ags.county());
        let provider = self.publisher(&subject.0).and_then(area);
        let mut best: BTreeMap<Ags, (&KnownPublisher, &Adoption, AdoptionClass)> = BTreeMap::new();
        for adoption in self.adoptions.for_subject(subject) {
            if !membership.is_member_or_own(&adoption.adopter)
                || self.is_continued(&(adoption.adopter, adoption.slug.clone()))
            {
                continue;
            }
            let Some(known) = self.publisher(&adoption.adopter) else {
                continue;
            };
            let original_provider = self.publisher(&adoption.target.0).and_then(area);
            let is_other = |county: &Ags| ![provider, original_provider].contains(&Some(*county));
            let Some(county) = area(known).filter(is_other) else {
                continue;
            };
            let class = adoption.class(today);
            let current = best.entry(county).or_insert((known, adoption, class));
            let rank =
                |known: &KnownPublisher, class| (class, known.identity.class() != Class::County);
            if rank(known, class) < rank(current.0, current.2) {
                *current = (known, adoption, class);
            }
        }
        best.into_values().collect()
    }

    /// Returns the judgements about `subject` by members and by this node's own county, with their
    /// authors. Excludes services and superseded judgements.
    #[must_use]
    pub fn counted_judgements(
        &self,
        subject: &Subject,
        membership: &MembershipView,
    ) -> Vec<(&KnownPublisher, &Judgement)> {
        let counts = |judgement: &&Judgement| {
            let known = self.publisher(&judgement.author)?;
            (membership.is_member_or_own(&judgement.author)
                && judgement.kind != Kind::Service
                && !self.is_continued(&judgement.entry())
                && judgement.state.as_deref() != Some("superseded"))
            .then_some(known)
        };
        self.judgements
            .for_subject(subject)
            .into_iter()
            .filter_map(|judgement| Some((counts(&judgement)?, judgement)))
            .collect()
    }

    /// Whether an asset's publisher operates a service based on it.
    #[must_use]
    pub fn is_operated(&self, subject: &Subject) -> bool {
        self.judgements
            .for_subject(subject)
            .into_iter()
            .any(|judgement| judgement.kind == Kind::Service && judgement.author == subject.0)
    }

    /// Whether an evaluation is independent of the publishers of the evaluated entries. This
    /// requires that:
    ///
    /// - neither its author nor its client is one of those publishers, and
    /// - its author is in a different county from all of them.
    #[must_use]
    pub fn is_independent(&self, judgement: &Judgement) -> bool {
        let area = |id: &PublisherId| self.publisher(id)?.identity.ags().map(|ags| ags.county());
        let own = area(&judgement.author);
        let is_client = |publisher: &PublisherId| match &judgement.client {
            Some(Client::Publisher(client)) => {
                self.resolver().current_identity(*client, None) == *publisher || client == publisher
            }
            Some(Client::Named(name)) => self
                .publisher(publisher)
                .is_some_and(|known| known.matches_name(name)),
            None => false,
        };
        let is_involved = |publisher: &PublisherId| {
            *publisher == judgement.author
                || is_client(publisher)
                || own.is_some_and(|own| area(publisher) == Some(own))
        };
        // If a county evaluated its own entry, a later merger does not make that evaluation
        // independent.
        let named = judgement.pins.iter().map(EntryRef::publisher);
        let resolved = judgement.about.iter().map(|(publisher, _)| *publisher);
        !named
            .chain(resolved)
            .any(|publisher| is_involved(&publisher))
    }
}
