//! Snapshot of all state derived from the stored catalogs.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use jiff::civil::Date;
use kreisnetz_catalog::CatalogLimits;
use kreisnetz_catalog::Head;
use kreisnetz_entries::entry::EntryRef;
use kreisnetz_entries::vocabulary::ReportType;
use kreisnetz_identity::{Ags, PublisherId, Timestamp, Verified};

use super::succession::Resolver;
use super::{
    Adoption, AdoptionClass, AdoptionIndex, KnownPublisher, MembershipView, PrivateVersions,
    Recall, Recalls, Subject, Succession, Vouches,
};
use super::{Amounts, Products, Referrer, Referrers};

/// Age at which a catalog counts as stale. Active members re-sign theirs weekly.
const STALE_AFTER_SECONDS: u64 = 9 * 24 * 60 * 60;

/// Number of entries in all members' catalogs from which a node is full. Each takes up to 1 kB
/// of memory.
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
    pub referrers: Referrers,
    pub recalls: Recalls,
    /// Private record of which software versions this county uses. It is loaded from a file rather
    /// than derived from the store.
    pub versions: Arc<PrivateVersions>,
    pub vouches: Vouches,
    pub products: Products,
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
        let mut entries = 0;
        let mut bytes = 0;
        for (_, (catalog_entries, catalog_bytes)) in self.catalog_sizes() {
            entries += catalog_entries;
            bytes += catalog_bytes;
        }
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
        self.products.key(subject).is_some() && self.adoptions.contains(subject)
    }

    /// Regroups the entries by product.
    pub fn regroup(&mut self, membership: &MembershipView) {
        let groups = self.products.group(|entry| {
            let known = self.publisher(&entry.0)?;
            self.is_current(entry, membership).then(|| known.voice())
        });
        self.products.replace(groups);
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
    fn continuation_targets(&self) -> impl Iterator<Item = Subject> {
        self.succession.continuation_targets().map(|named| {
            let publisher = self
                .resolver()
                .current_identity(named.publisher(), named.ags());
            (publisher, named.slug().clone())
        })
    }

    /// Re-resolves all references after a membership change.
    pub fn redirect(&mut self, membership: &MembershipView) {
        self.succession.set_membership(membership);
        self.products.is_stale = true;
        self.relink();
    }

    /// Re-resolves the targets of all adoptions and referrers.
    pub(crate) fn relink(&mut self) {
        self.succession.index_continuations(&self.publishers);
        let continued = self
            .continuation_targets()
            .filter(|entry| self.resolve_subject(entry) != *entry);
        let continued: BTreeSet<Subject> = continued.collect();
        self.products.is_stale |= continued != self.continued;
        self.continued = continued;
        self.recalls = self.recalls.linked(|about| self.resolve(about));

        let adoptions = self.redirected_adoptions();
        let referrers = self.redirected_referrers();
        for (subject, adoption) in adoptions {
            self.adoptions.insert(subject, adoption);
        }
        for referrer in referrers {
            self.referrers.set(&referrer.entry.clone(), Some(referrer));
        }

        if self.products.is_stale
            && let Some(membership) = self.succession.membership()
        {
            self.regroup(&membership);
        }
    }

    /// Returns the adoptions whose target now resolves to another entry, each with that entry.
    fn redirected_adoptions(&self) -> Vec<(Subject, Adoption)> {
        let resolver = self.resolver();
        let mut redirected = Vec::new();
        for (indexed, adoption) in self.adoptions.all() {
            let (publisher, slug) = &adoption.target;
            let (publisher, slug) = resolver.resolve(*publisher, adoption.target_ags, slug);
            if (publisher, slug) != (indexed.0, &indexed.1) {
                redirected.push(((publisher, slug.clone()), adoption.clone()));
            }
        }
        redirected
    }

    /// Returns updated copies of the referrers whose references now resolve to other entries.
    fn redirected_referrers(&self) -> Vec<Referrer> {
        let mut redirected = Vec::new();
        for referrer in self.referrers.all() {
            let about: Vec<_> = referrer.named.iter().map(|to| self.resolve(to)).collect();
            if about != referrer.about {
                redirected.push(Referrer {
                    about,
                    ..referrer.clone()
                });
            }
        }
        redirected
    }

    /// Returns the users of `subject`, or of the product that it names: one adoption for each
    /// publisher, sorted by AGS.
    ///
    /// Only members and our own publisher count, and not the county that made the solution.
    pub fn users(
        &self,
        subject: &Subject,
        membership: &MembershipView,
    ) -> Vec<(&KnownPublisher, &Adoption)> {
        self.users_of(self.products.entries(subject), membership)
    }

    fn users_of(
        &self,
        entries: &[Subject],
        membership: &MembershipView,
    ) -> Vec<(&KnownPublisher, &Adoption)> {
        let mut users = Vec::new();
        for entry in entries {
            for adoption in self.adoptions.for_subject(entry) {
                if let Some(known) = self.publisher(&adoption.adopter)
                    && known.identity.ags().is_some()
                    && self.counts_as_use(adoption, entry, membership)
                {
                    users.push((known, adoption));
                }
            }
        }

        // Each adopter's most informative adoption sorts first, and is the one that is kept.
        users.sort_by_cached_key(|(known, adoption)| {
            let ags = known.identity.ags().map(|ags| ags.to_string());
            let recency = Reverse((adoption.rev, adoption.modified));
            (
                ags,
                adoption.adopter,
                !adoption.stage.is_in_use(),
                adoption.amounts == Amounts::default(),
                recency,
            )
        });
        users.dedup_by_key(|(_, adoption)| adoption.adopter);
        users
    }

    /// Whether `adoption` is current, is about what `entry` names now, and is not the maker's own.
    fn counts_as_use(
        &self,
        adoption: &Adoption,
        entry: &Subject,
        membership: &MembershipView,
    ) -> bool {
        let product = self.products.key(entry);
        let is_same_product =
            adoption.is_product() || adoption.target_product.as_deref() == product;
        if !is_same_product {
            return false;
        }
        if !self.is_current(&(adoption.adopter, adoption.slug.clone()), membership) {
            return false;
        }
        // No county is the maker of an outside product.
        if product.is_some() {
            return true;
        }

        let county = self.county(&adoption.adopter);
        county != self.county(&entry.0) && county != self.county(&adoption.target.0)
    }

    /// Returns [`Self::users`] with one adoption for each county, which may be a municipality's.
    pub fn counted_adoptions(
        &self,
        subject: &Subject,
        membership: &MembershipView,
        today: Date,
    ) -> Vec<(&KnownPublisher, &Adoption, AdoptionClass)> {
        by_county(&self.users(subject, membership), today)
    }

    /// Like [`Self::counted_adoptions`], but without the other entries of the same product.
    pub fn direct_adoptions(
        &self,
        subject: &Subject,
        membership: &MembershipView,
        today: Date,
    ) -> Vec<(&KnownPublisher, &Adoption, AdoptionClass)> {
        by_county(
            &self.users_of(std::slice::from_ref(subject), membership),
            today,
        )
    }

    /// Whether `entry` is a member's or ours, and no successor has taken it over.
    fn is_current(&self, entry: &Subject, membership: &MembershipView) -> bool {
        membership.is_member_or_own(&entry.0) && !self.is_continued(entry)
    }

    /// Returns the code of the county that a publisher belongs to.
    fn county(&self, publisher: &PublisherId) -> Option<Ags> {
        Some(self.publisher(publisher)?.identity.ags()?.county())
    }

    /// Returns the current entries that refer to `subject` or to the product that it names, each
    /// with its publisher.
    pub fn referrers_of(
        &self,
        subject: &Subject,
        membership: &MembershipView,
    ) -> Vec<(&KnownPublisher, &Referrer)> {
        let mut referrers = Vec::new();
        for entry in self.products.entries(subject) {
            for referrer in self.referrers.for_subject(entry) {
                if referrer.product_of(entry) == self.products.key(entry)
                    && self.is_current(&referrer.entry, membership)
                {
                    referrers.push(referrer);
                }
            }
        }

        referrers.sort_by_key(|referrer| &referrer.entry);
        referrers.dedup();
        referrers
            .into_iter()
            .filter_map(|referrer| Some((self.publisher(&referrer.entry.0)?, referrer)))
            .collect()
    }

    /// Counts the counties and partners that have evaluated `subject`, other than its maker.
    pub fn evaluators(&self, subject: &Subject, membership: &MembershipView) -> usize {
        let mut referrers = self.referrers_of(subject, membership);
        referrers.retain(|(known, referrer)| {
            referrer.report_type == Some(ReportType::Evaluation) && !self.is_maker(known, subject)
        });
        let voices: BTreeSet<_> = referrers.iter().map(|(known, _)| known.voice()).collect();
        voices.len()
    }

    /// Whether `known` belongs to the county or partner that offers `subject`, or the entry that it
    /// continues. The publisher of a mirror or of a product's use is not its maker.
    pub fn is_maker(&self, known: &KnownPublisher, subject: &Subject) -> bool {
        let is_offered_by = |id| {
            self.publisher(id)
                .is_some_and(|publisher| publisher.voice() == known.voice())
        };
        let continued = self
            .succession
            .continuation_target(subject)
            .map(EntryRef::publisher);
        self.products.key(subject).is_none()
            && (is_offered_by(&subject.0) || continued.as_ref().is_some_and(is_offered_by))
    }

    /// Returns the recalls of `subject`, including lifted ones.
    pub fn recalls_of<'a>(
        &'a self,
        subject: &Subject,
        membership: &'a MembershipView,
    ) -> impl Iterator<Item = &'a Recall> + use<'a> {
        let publisher = subject.0;
        let recalls = self.recalls.for_subject(subject);
        recalls.iter().map(Arc::as_ref).filter(move |recall| {
            let entry = &recall.entry;
            !membership.blocks(entry)
                && (entry.0 == publisher
                    || (membership.is_member_or_own(&entry.0) && !self.is_continued(entry)))
        })
    }
}

/// Selects the most advanced adoption of each county. `users` must be sorted by AGS.
fn by_county<'a>(
    users: &[(&'a KnownPublisher, &'a Adoption)],
    today: Date,
) -> Vec<(&'a KnownPublisher, &'a Adoption, AdoptionClass)> {
    let counties = users.chunk_by(|(a, _), (b, _)| a.voice() == b.voice());
    let best = counties.filter_map(|users| {
        users
            .iter()
            .min_by_key(|(_, adoption)| adoption.class(today))
    });
    best.map(|&(known, adoption)| (known, adoption, adoption.class(today)))
        .collect()
}
