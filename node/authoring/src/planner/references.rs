//! Resolves the references in a draft against the stored catalogs and the accepted drafts.

use kreisnetz_entries::EntryKey;
use kreisnetz_entries::draft::RefError;
use kreisnetz_entries::entry::{Entry, EntryRef};
use kreisnetz_entries::reference::Reference;
use kreisnetz_identity::PublisherId;
use kreisnetz_replica::derived::NamingError;
use kreisnetz_replica::{EntryState, Scope};

use super::Planner;

impl Planner<'_> {
    /// Whether the publisher name `name` refers to us.
    pub(super) fn is_own(&self, name: &str) -> bool {
        self.resolve(name) == Ok(self.snapshot.own_id())
    }

    fn resolve(&self, name: &str) -> Result<PublisherId, RefError> {
        match self.snapshot.resolve_publisher(name, Scope::Exact) {
            Ok(known) => Ok(known.identity.publisher()),
            Err(NamingError::Ambiguous { slugs }) => Err(RefError::Ambiguous(slugs)),
            Err(_) => Err(RefError::Publisher),
        }
    }

    /// Returns an accepted or a stored entry. Fails if it is unknown or withdrawn.
    fn live_entry(&self, key: &EntryKey) -> Result<Entry, RefError> {
        if key.publisher == self.snapshot.own_id()
            && let Some(entry) = self.accepted.get(&key.slug)
        {
            return Ok(entry.clone());
        }
        match self.snapshot.stored_entry(key) {
            Ok(EntryState::Live(live)) => Ok(live.entry),
            Ok(EntryState::Missing | EntryState::NotMember | EntryState::Damaged) | Err(_) => {
                Err(RefError::NotFound)
            }
            Ok(_) => Err(RefError::Withdrawn),
        }
    }

    /// Whether one of our published entries refers to `key`. It may go on doing so after `key` is gone.
    fn is_referred_to(&self, key: &EntryKey) -> bool {
        let rows = self.snapshot.derived.model.catalog(self.snapshot.own_id());
        rows.flat_map(|row| &row.about)
            .any(|to| to.publisher() == key.publisher && *to.slug() == key.slug)
    }

    /// Replaces an error about an unknown name with one that suggests a similar reference, if any.
    fn with_suggestion(&self, error: RefError, reference: &Reference) -> RefError {
        if !matches!(error, RefError::NotFound | RefError::Publisher) {
            return error;
        }
        let input = reference.to_string();
        let similar = self.snapshot.similar_entries(&input);
        similar.first().map_or(error, |key| {
            RefError::Similar(self.snapshot.name(key).to_string())
        })
    }

    pub(super) fn find(&self, reference: &Reference, kinds: &[&str]) -> Result<EntryRef, RefError> {
        let publisher = match reference.publisher() {
            Some(name) => self
                .resolve(name)
                .map_err(|error| self.with_suggestion(error, reference))?,
            None => self.snapshot.own_id(),
        };
        let key = EntryKey::new(publisher, reference.slug().clone());
        let ags = self
            .snapshot
            .derived
            .publisher(&publisher)
            .and_then(|known| known.identity.ags());
        let found = EntryRef::new(publisher, key.slug.clone()).with_ags(ags);

        let entry = match self.live_entry(&key) {
            Ok(entry) => entry,
            Err(_) if self.is_referred_to(&key) => return Ok(found),
            Err(error) => return Err(self.with_suggestion(error, reference)),
        };
        if !kinds.is_empty() && !kinds.contains(&entry.kind_name()) {
            return Err(RefError::Kind(entry.kind_name().to_owned()));
        }
        Ok(found.with_product(entry.product().map(|product| product.key())))
    }
}
