//! Resolves references across mergers, splits and identity changes.
//!
//! Two rules are applied repeatedly, for as long as one of them matches:
//!
//! 1. If the publisher is not a member and exactly one member has its AGS, use that member's entry
//!    with the same slug.
//! 2. If the publisher and a successor declare each other, use the successor's entry whose
//!    `continues` field points to this entry.
//!
//! Only statements by members count, because a node that joins later never receives the statements
//! of non-members.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use kreisnetz_entries::Slug;
use kreisnetz_entries::entry::{CountyView, EntryRef};
use kreisnetz_identity::{Ags, PublisherId};

use super::{KnownPublisher, MembershipView, Subject};

/// Maximum number of successors that one reference is followed through. Two counties that name each
/// other could otherwise chain all their entries, and stall every catalog update.
const STEPS_MAX: usize = 16;

/// Maps a successor and an original entry to the slug of the successor's entry that continues it.
type Continuations = BTreeMap<(PublisherId, Subject), Slug>;

/// Predecessors and successors declared in one `county` entry.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub(super) struct Lineage {
    predecessors: BTreeSet<Ags>,
    successors: Vec<Ags>,
}

impl Lineage {
    pub(super) fn from_county(county: &CountyView<'_>) -> Self {
        Self {
            predecessors: county.predecessors().collect(),
            successors: county.successors().collect(),
        }
    }
}

/// Index of the predecessors and successors that publishers have declared. It includes unconfirmed
/// declarations.
#[derive(Clone, Debug, Default)]
pub struct Succession {
    lineages: BTreeMap<PublisherId, Lineage>,
    /// Maps each entry to the entry that it names as its predecessor.
    continues: BTreeMap<Subject, EntryRef>,
    /// Reverse index of `continues`. Rebuilt whenever references are resolved again.
    continuations: Continuations,
    /// The current membership. `None` at startup. No references are redirected until it is set.
    membership: Option<Arc<MembershipView>>,
    /// Whether a reference may lead elsewhere since the last [`Self::take_change`].
    has_changed: bool,
}

impl Succession {
    pub(super) fn set_membership(&mut self, membership: &MembershipView) {
        self.membership = Some(Arc::new(membership.clone()));
        self.has_changed = true;
    }

    /// Returns whether the membership or a declaration has changed since the last call.
    pub(super) fn take_change(&mut self) -> bool {
        std::mem::take(&mut self.has_changed)
    }

    /// Sets the predecessors and successors that `publisher` declares. Returns whether they
    /// changed.
    pub(super) fn set_lineage(&mut self, publisher: PublisherId, lineage: Lineage) -> bool {
        let before = if lineage == Lineage::default() {
            self.lineages.remove(&publisher)
        } else {
            self.lineages.insert(publisher, lineage)
        };
        let has_changed = before.as_ref() != self.lineages.get(&publisher);
        self.has_changed |= has_changed;
        has_changed
    }

    pub(super) fn set_continues(&mut self, entry: &Subject, target: Option<EntryRef>) {
        self.has_changed |= self.continues.get(entry) != target.as_ref();
        if let Some(target) = target {
            self.continues.insert(entry.clone(), target);
        } else {
            self.continues.remove(entry);
        }
    }

    /// Rebuilds the lookup table for continuations. If several entries of a publisher continue the
    /// same entry, the first slug wins.
    pub(super) fn index_continuations(
        &mut self,
        publishers: &BTreeMap<PublisherId, KnownPublisher>,
    ) {
        let resolver = Resolver {
            succession: self,
            publishers,
        };
        let mut continuations = Continuations::new();
        for ((successor, slug), named) in &resolver.succession.continues {
            let publisher = resolver.current_identity(named.publisher(), named.ags());
            let key = (*successor, (publisher, named.slug().clone()));
            continuations.entry(key).or_insert_with(|| slug.clone());
        }
        self.continuations = continuations;
    }

    pub fn predecessors(&self, publisher: &PublisherId) -> impl Iterator<Item = Ags> {
        let lineage = self.lineages.get(publisher).into_iter();
        lineage.flat_map(|lineage| lineage.predecessors.iter().copied())
    }

    pub fn successors(&self, publisher: &PublisherId) -> &[Ags] {
        let lineage = self.lineages.get(publisher);
        lineage.map_or(&[], |lineage| &lineage.successors)
    }

    /// Returns the publishers that declare a predecessor or successor.
    pub fn publishers(&self) -> impl Iterator<Item = &PublisherId> {
        self.lineages.keys()
    }

    /// Returns the entry that `entry` claims to continue.
    pub fn continuation_target(&self, entry: &Subject) -> Option<&EntryRef> {
        self.continues.get(entry)
    }

    pub(super) fn continuation_targets(&self) -> impl Iterator<Item = &EntryRef> {
        self.continues.values()
    }
}

/// Resolves references across mergers and identity changes.
#[derive(Clone, Copy)]
pub(super) struct Resolver<'a> {
    pub(super) succession: &'a Succession,
    pub(super) publishers: &'a BTreeMap<PublisherId, KnownPublisher>,
}

impl<'a> Resolver<'a> {
    pub(super) fn resolve_reference(self, reference: &'a EntryRef) -> Subject {
        let (publisher, slug) =
            self.resolve(reference.publisher(), reference.ags(), reference.slug());
        (publisher, slug.clone())
    }

    /// Resolves a reference to the current entry, following mergers and identity changes.
    pub(super) fn resolve(
        self,
        publisher: PublisherId,
        ags: Option<Ags>,
        slug: &'a Slug,
    ) -> (PublisherId, &'a Slug) {
        let mut current = (self.current_identity(publisher, ags), slug);
        let mut visited = Vec::new();
        while let Some(next) = self.continuation(current)
            && visited.len() < STEPS_MAX
            && !visited.contains(&current)
        {
            visited.push(current);
            current = next;
        }
        current
    }

    /// Returns the current identity of `publisher`. For a non-member, this is the member with the
    /// same AGS, if there is exactly one. A blocked municipality has none, since its county alone
    /// could invent it.
    ///
    /// `ags` supplies the AGS if the publisher's identity is not stored.
    pub(super) fn current_identity(self, publisher: PublisherId, ags: Option<Ags>) -> PublisherId {
        let Some(membership) = &self.succession.membership else {
            return publisher;
        };
        if membership.is_member_or_own(&publisher) {
            return publisher;
        }

        let known = self.publishers.get(&publisher);
        known
            .map_or(ags, |known| known.identity.ags())
            .filter(|ags| !ags.is_municipality() || !membership.is_blocked(&publisher))
            .and_then(|ags| self.only_member(ags))
            .unwrap_or(publisher)
    }

    /// Returns the successors of `publisher`, in declaration order.
    ///
    /// A succession counts only if both publishers are members and both declare it.
    pub(super) fn successors(self, publisher: PublisherId) -> impl Iterator<Item = PublisherId> {
        let named = self.succession.successors(&publisher).iter();
        named.filter_map(move |ags| {
            let membership = self.succession.membership.as_ref()?;
            let own = self.publishers.get(&publisher)?.identity.ags()?;
            let successor = self.only_member(*ags)?;
            let lineage = self.succession.lineages.get(&successor)?;
            (membership.is_member_or_own(&publisher)
                && successor != publisher
                && lineage.predecessors.contains(&own))
            .then_some(successor)
        })
    }

    /// Returns the entry that replaces `current` in the catalog of its publisher's successor, if
    /// any.
    fn continuation(self, current: (PublisherId, &Slug)) -> Option<(PublisherId, &'a Slug)> {
        let (publisher, slug) = current;
        self.successors(publisher).find_map(|successor| {
            let key = (successor, (publisher, slug.clone()));
            Some((successor, self.succession.continuations.get(&key)?))
        })
    }

    fn only_member(self, ags: Ags) -> Option<PublisherId> {
        match self.succession.membership.as_ref()?.admission.with_ags(ags) {
            [only] => Some(*only),
            _ => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use kreisnetz_catalog::admission::Policy;
    use kreisnetz_identity::Digest;
    use kreisnetz_testkit::{County, charter, slug};

    use super::*;
    use crate::derived::{Derived, NOBODY};

    #[test]
    fn competing_continuations_share_one_table_row() {
        let identities = [1, 2].map(|number| Arc::clone(County::new(number).identity()));
        let [old, new] = identities.each_ref().map(|identity| identity.publisher());
        let mut derived = Derived::default();
        for identity in &identities {
            let known = KnownPublisher::new(Arc::clone(identity));
            derived.publishers.insert(identity.publisher(), known);
            let lineage = Lineage {
                predecessors: identities[0].ags().into_iter().collect(),
                successors: identities[1].ags().into_iter().collect(),
            };
            derived
                .succession
                .set_lineage(identity.publisher(), lineage);
        }
        let original = EntryRef::new(old, slug("kuubu"), 1, Digest::default());
        for name in ["first", "second", "third"] {
            let target = Some(original.clone());
            derived.succession.set_continues(&(new, slug(name)), target);
        }
        let charter = Arc::new(charter("testnet", &identities, 1));
        let register = Arc::new(derived.register(&charter, Policy::default()));
        derived.redirect(&MembershipView::new(NOBODY, charter, register));
        assert_eq!(derived.succession.continuations.len(), 1);
        assert_eq!(derived.resolve(&original), (new, slug("first")));

        derived
            .succession
            .set_continues(&(new, slug("first")), None);
        derived.relink();
        assert_eq!(derived.resolve(&original), (new, slug("second")));
    }
}
