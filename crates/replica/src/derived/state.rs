//! Snapshot of all state derived from the stored catalogs.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use jiff::civil::Date;
use kreisnetz_api::SolutionRole;
use kreisnetz_catalog::CatalogLimits;
use kreisnetz_catalog::Head;
use kreisnetz_entries::Slug;
use kreisnetz_entries::entry::EntryRef;
use kreisnetz_entries::kind::Kind;
use kreisnetz_identity::{Ags, Class, PublisherId, Timestamp, Verified};

use super::solutions::Standing;
use super::succession::Resolver;
use super::{
    Adoption, AdoptionClass, AdoptionIndex, Client, Effort, Judgement, Judgements, KnownPublisher,
    MembershipView, PrivateVersions, Recall, Recalls, Solutions, Subject, Succession, Vouches,
};

/// Age at which a catalog counts as stale. Active members re-sign theirs weekly.
const STALE_AFTER_SECONDS: u64 = 9 * 24 * 60 * 60;

/// Number of entries in all members' catalogs from which a node is full. The most expensive entries
/// take 3 KiB of memory each.
const TOTAL_ENTRIES_MAX: u64 = 120_000;
/// Size of all members' catalogs from which a node is full.
const TOTAL_BYTES_MAX: u64 = 256 << 20;

/// A consistent snapshot of the state derived from the store.
#[derive(Clone, Debug, Default)]
pub struct Derived {
    pub publishers: BTreeMap<PublisherId, KnownPublisher>,
    /// The publishers with a stored catalog that are no longer members, and since when. Their entries
    /// are neither loaded nor indexed.
    pub former: Arc<BTreeMap<PublisherId, Timestamp>>,
    /// All adoptions that have not been withdrawn.
    pub adoptions: AdoptionIndex,
    /// Index of all evaluations, pilots, feedback and services that have not been withdrawn.
    pub judgements: Judgements,
    pub recalls: Recalls,
    /// Private record of which software versions this county uses. It is loaded from a file rather
    /// than derived from the store.
    pub versions: Arc<PrivateVersions>,
    pub vouches: Vouches,
    /// The groups of entries that describe the same product.
    pub solutions: Solutions,
    /// The entries that can only be read by a newer version of this program.
    pub unsupported: BTreeSet<Subject>,
    /// The publishers' declared predecessors and successors.
    pub succession: Succession,
    /// Members' entries that have moved to the successor of their publisher.
    pub(super) continued: BTreeSet<Subject>,
}

impl Derived {
    pub fn publisher(&self, id: &PublisherId) -> Option<&KnownPublisher> {
        self.publishers.get(id)
    }

    /// Returns the latest head of a publisher's catalog.
    pub fn head(&self, id: &PublisherId) -> Option<&Verified<Head>> {
        self.publishers.get(id)?.head.as_ref()
    }

    /// Returns the share of the node's total that each loaded catalog takes, as `(entries, bytes)`.
    pub fn catalog_sizes(&self) -> impl Iterator<Item = (&KnownPublisher, (u64, u64))> {
        let loaded = self
            .publishers
            .iter()
            .filter(|(id, _)| !self.former.contains_key(id));
        loaded.filter_map(|(_, known)| {
            // A head counts tombstones too.
            let entries_max = CatalogLimits::of(known.identity.class()).entries as u64;
            let head = known.head.as_ref()?;
            Some((known, (head.count.min(entries_max), head.bytes)))
        })
    }

    /// Whether the catalogs have reached the total that a node can hold in memory.
    pub fn is_full(&self) -> bool {
        let sizes = self.catalog_sizes().map(|(_, size)| size);
        let (entries, bytes) = sizes.fold((0, 0), |sum, size| (sum.0 + size.0, sum.1 + size.1));
        entries >= TOTAL_ENTRIES_MAX || bytes >= TOTAL_BYTES_MAX
    }

    /// If the catalogs of all other members are stale, returns when the newest one was signed.
    ///
    /// In that case, this node has probably been offline and cannot tell which members are
    /// inactive.
    pub fn stale_since(&self, membership: &MembershipView, now: Timestamp) -> Option<Timestamp> {
        self.publishers
            .iter()
            .filter(|(id, _)| **id != membership.own && membership.is_member_or_own(id))
            .filter_map(|(_, known)| known.last_signed())
            .max()
            .filter(|newest| now.since(*newest) > STALE_AFTER_SECONDS)
    }

    /// Whether `subject` is an adoption that names a product.
    pub fn is_product_use(&self, subject: &Subject) -> bool {
        self.solutions.role(subject) == Some(SolutionRole::Use)
    }

    /// Regroups the entries by product. Returns the entries to reindex.
    pub fn regroup(&mut self, membership: &MembershipView) -> Vec<Subject> {
        let grouping = self.solutions.group(&(&*self, membership));
        self.solutions.replace(grouping)
    }

    /// Returns the AGS codes of all declared predecessors.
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

    /// Returns the entry that `reference` points to, following county mergers and identity changes.
    pub fn resolve(&self, reference: &EntryRef) -> Subject {
        let resolver = self.resolver();
        let (publisher, slug) =
            resolver.resolve(reference.publisher(), reference.ags(), reference.slug());
        (publisher, slug.clone())
    }

    /// Returns the current publisher and slug of an entry, taking county mergers and identity
    /// changes into account.
    pub fn resolve_subject(&self, subject: &Subject) -> Subject {
        let (publisher, slug) = self.resolver().resolve(subject.0, None, &subject.1);
        (publisher, slug.clone())
    }

    /// Whether a successor of the publishing county has taken over the entry.
    pub fn is_continued(&self, subject: &Subject) -> bool {
        self.continued.contains(subject)
    }

    /// Returns the successors of `county`. A succession counts only if both sides declare it.
    pub fn successors(&self, county: PublisherId) -> impl Iterator<Item = PublisherId> {
        self.resolver().successors(county)
    }

    /// Returns every entry that another entry names as its predecessor, even if the predecessor's
    /// publisher has not agreed.
    pub(crate) fn continuation_targets(&self) -> impl Iterator<Item = Subject> {
        self.succession.continuation_targets().map(|named| {
            let publisher = (self.resolver()).current_identity(named.publisher(), named.ags());
            (publisher, named.slug().clone())
        })
    }

    /// Re-resolves all references after a membership change. Returns the entries to reindex.
    pub fn redirect(&mut self, membership: &MembershipView) -> Vec<Subject> {
        self.succession.set_membership(membership);
        self.solutions.is_stale = true;
        self.relink()
    }

    /// Re-resolves the targets of all adoptions and reviews. Returns the entries to reindex.
    pub(crate) fn relink(&mut self) -> Vec<Subject> {
        self.succession.index_continuations(&self.publishers);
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
        self.recalls = self.recalls.linked(|about| self.resolve(about));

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
        if (self.solutions.is_stale || !touched.is_empty())
            && let Some(membership) = self.succession.membership()
        {
            touched.extend(self.regroup(&membership));
        }
        touched
    }

    /// Returns the adoptions of `subject` and of equivalent entries. See [`Solutions::pooled`].
    pub fn solution_adoptions(&self, subject: &Subject) -> Vec<&Adoption> {
        let entries = self.solutions.pooled(subject).into_iter();
        let adoptions = entries.flat_map(|entry| self.adoptions.for_subject(entry));
        adoptions.collect()
    }

    /// Returns the adoptions that count towards `subject`, at most one per county. Adoptions of
    /// equivalent entries are included (see [`Solutions::pooled`]).
    ///
    /// Only adoptions by members and by our own county count. Adoptions by the entry's provider do
    /// not. A municipality counts towards its county.
    pub fn counted_adoptions(
        &self,
        subject: &Subject,
        membership: &MembershipView,
        today: Date,
    ) -> Vec<(&KnownPublisher, &Adoption, AdoptionClass)> {
        self.count(subject, &self.solutions.pooled(subject), membership, today)
    }

    /// Returns the adoptions of `subject` itself, at most one per county.
    pub fn direct_adoptions(
        &self,
        subject: &Subject,
        membership: &MembershipView,
        today: Date,
    ) -> Vec<(&KnownPublisher, &Adoption, AdoptionClass)> {
        self.count(subject, &[subject], membership, today)
    }

    fn count(
        &self,
        subject: &Subject,
        entries: &[&Subject],
        membership: &MembershipView,
        today: Date,
    ) -> Vec<(&KnownPublisher, &Adoption, AdoptionClass)> {
        let is_maker = self.solutions.role(subject) == Some(SolutionRole::Asset);
        let maker = self.county(&subject.0).filter(|_| is_maker);
        let adoptions = entries.iter().flat_map(|entry| {
            let adoptions = self.adoptions.for_subject(entry).into_iter();
            adoptions.map(move |adoption| (entry.0, adoption))
        });
        let mut best: BTreeMap<Ags, (&KnownPublisher, &Adoption, AdoptionClass)> = BTreeMap::new();
        for (provider, adoption) in adoptions {
            let Some(known) = self.publisher(&adoption.adopter) else {
                continue;
            };
            let is_provider = |county: Ags| {
                let mut providers = [provider, adoption.target.0].into_iter();
                !adoption.is_product() && providers.any(|id| self.county(&id) == Some(county))
            };
            let county = known.identity.ags().map(|ags| ags.county());
            let Some(county) = county.filter(|it| Some(*it) != maker && !is_provider(*it)) else {
                continue;
            };
            if !self.is_current(adoption, membership) {
                continue;
            }
            let candidate = (known, adoption, adoption.class(today));
            let current = best.entry(county).or_insert(candidate);
            let rank = |(known, adoption, class): (&KnownPublisher, &Adoption, AdoptionClass)| {
                let is_municipality = known.identity.class() != Class::County;
                (class, is_municipality, adoption.effort == Effort::default())
            };
            if rank(candidate) < rank(*current) {
                *current = candidate;
            }
        }
        best.into_values().collect()
    }

    /// Whether `adoption` is from a member or from us, and has not been superseded.
    fn is_current(&self, adoption: &Adoption, membership: &MembershipView) -> bool {
        membership.is_member_or_own(&adoption.adopter)
            && (self.continued.is_empty()
                || !self.is_continued(&(adoption.adopter, adoption.slug.clone())))
    }

    /// Returns the code of the county that a publisher belongs to.
    fn county(&self, publisher: &PublisherId) -> Option<Ags> {
        Some(self.publisher(publisher)?.identity.ags()?.county())
    }

    /// Returns the reviews that count towards `subject`, each with its author.
    ///
    /// The author must be a member or our own county. Service entries and superseded reviews are
    /// skipped.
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
        // A judgement may refer to several entries of one solution.
        let mut seen = BTreeSet::new();
        (self.solutions.pooled(subject).into_iter())
            .flat_map(|entry| self.judgements.for_subject(entry))
            .filter(|judgement| seen.insert(judgement.entry()))
            .filter_map(|judgement| Some((counts(&judgement)?, judgement)))
            .collect()
    }

    /// Returns the recalls of `subject`, including lifted ones.
    pub fn recalls_of<'a>(
        &'a self,
        subject: &Subject,
        membership: &'a MembershipView,
    ) -> impl Iterator<Item = &'a Recall> + use<'a> {
        let (publisher, recalls) = (subject.0, self.recalls.for_subject(subject));
        recalls.iter().map(Arc::as_ref).filter(move |recall| {
            let entry = &recall.entry;
            !membership.blocks(entry)
                && (entry.0 == publisher
                    || (membership.is_member_or_own(&entry.0) && !self.is_continued(entry)))
        })
    }

    /// Returns the other entries that claim to be the same product as `subject` and were ever
    /// recalled. Includes withdrawn entries and lifted recalls.
    pub fn recall_candidates<'a>(&'a self, subject: &'a Subject) -> Vec<&'a Subject> {
        let mut found = self.solutions.entries(subject);
        let keys = found.iter().flat_map(|entry| self.solutions.keys(entry));
        let keys: BTreeSet<u64> = keys.collect();
        let named = keys.into_iter().map(|key| self.recalls.for_product(key));
        found.extend(named.flatten());
        found.retain(|other| *other != subject && !self.recalls.for_subject(other).is_empty());
        found
    }

    /// Whether the publisher of the asset `subject` also runs a service that is based on it.
    pub fn is_operated(&self, subject: &Subject) -> bool {
        self.judgements
            .for_subject(subject)
            .into_iter()
            .any(|judgement| judgement.kind == Kind::Service && judgement.author == subject.0)
    }

    /// Whether an evaluation is independent.
    ///
    /// Returns `false` if the publisher of an evaluated entry wrote or commissioned the evaluation,
    /// or is in the same county as its author.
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

impl Standing for (&Derived, &MembershipView) {
    fn is_member(&self, publisher: &PublisherId) -> bool {
        self.1.is_member_or_own(publisher)
    }

    fn is_continued(&self, publisher: PublisherId, slug: &Slug) -> bool {
        !self.0.continued.is_empty() && self.0.is_continued(&(publisher, slug.clone()))
    }

    fn county(&self, publisher: &PublisherId) -> Option<Ags> {
        self.0.county(publisher)
    }

    fn is_adopted(&self, subject: &Subject) -> bool {
        let mut adoptions = self.0.adoptions.for_subject(subject).into_iter();
        adoptions.any(|it| it.stage != "ended" && self.0.is_current(it, self.1))
    }

    fn operators(&self, subject: &Subject) -> BTreeSet<Ags> {
        let adoptions = self.0.adoptions.for_subject(subject).into_iter();
        adoptions
            .filter(|it| it.stage == "operation" && self.0.is_current(it, self.1))
            .filter_map(|it| self.0.county(&it.adopter))
            .collect()
    }

    fn is_recalled(&self, subject: &Subject, version: Option<&str>) -> bool {
        let mut recalls = self.0.recalls_of(subject, self.1);
        recalls.any(|recall| recall.affects(version))
    }
}
