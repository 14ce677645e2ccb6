//! Resolves the references in a draft against the stored catalogs and the accepted drafts.

use kreisnetz_entries::EntryKey;
use kreisnetz_entries::Slug;
use kreisnetz_entries::draft::{Context, RefError};
use kreisnetz_entries::entry::{Entry, EntryRef};
use kreisnetz_entries::reference::{Pin, Reference};
use kreisnetz_identity::{Ags, PublisherId};
use kreisnetz_replica::Scope;
use kreisnetz_replica::derived::NamingError;
use kreisnetz_replica::load_revision;
use kreisnetz_replica::storage::referenced_versions;
use kreisnetz_store::StoreReader;

use super::Planner;

impl Planner<'_> {
    /// Whether the publisher name `name` refers to us.
    pub(super) fn is_own(&self, name: &str) -> bool {
        self.resolve(name)
            .is_ok_and(|(id, _)| id == self.snapshot.own_id())
    }

    const fn reader(&self) -> &StoreReader {
        &self.sources.store_view.db
    }

    fn resolve(&self, name: &str) -> Result<(PublisherId, u64), RefError> {
        match self.snapshot.resolve_publisher(name, Scope::Exact) {
            Ok(known) => Ok((
                known.identity.publisher(),
                known.head.as_ref().map_or(0, |head| head.seq),
            )),
            Err(NamingError::Ambiguous { slugs }) => Err(RefError::Ambiguous(slugs)),
            Err(_) => Err(RefError::Publisher),
        }
    }

    /// Resolves a pinned reference against the entry versions that we have adopted or reviewed.
    /// This lets a draft keep referring to an older version after the entry is updated.
    fn find_referenced_version(
        &self,
        publisher: &PublisherId,
        reference: &Reference,
        pin: &Pin,
    ) -> Option<EntryRef> {
        let entry_key = EntryKey::new(*publisher, reference.slug().clone());
        let named = referenced_versions(&self.snapshot.derived, self.snapshot.own_id(), &entry_key);
        let (seq, digest) = named.into_iter().flatten().find(|(seq, digest)| {
            let entry = load_revision(&self.snapshot.db, digest).ok().flatten();
            entry.is_some_and(|entry| matches_pin(&entry, *seq, *seq, pin))
        })?;
        Some(
            EntryRef::new(*publisher, reference.slug().clone(), seq, digest)
                .with_ags(self.ags_of(publisher)),
        )
    }

    fn ags_of(&self, publisher: &PublisherId) -> Option<Ags> {
        self.snapshot.derived.publisher(publisher)?.identity.ags()
    }

    /// Returns an entry and the sequence number of its last change. Fails if it is unknown or
    /// withdrawn.
    fn live_entry(&self, publisher: &PublisherId, slug: &Slug) -> Result<(u64, Entry), RefError> {
        let leaf = self
            .reader()
            .leaf(publisher, slug)
            .map_err(|_| RefError::NotFound)?
            .ok_or(RefError::NotFound)?;
        let (digest, _) = leaf.entry().ok_or(RefError::Withdrawn)?;
        let entry = load_revision(&self.snapshot.db, &digest).ok().flatten();
        Ok((leaf.rev(), entry.ok_or(RefError::NotFound)?))
    }

    /// Returns the accepted entry `slug`, if this plan changes it.
    fn changed_entry(&self, publisher: &PublisherId, slug: &Slug) -> Option<Entry> {
        if *publisher != self.snapshot.own_id() {
            return None;
        }
        let entry = self.accepted.get(slug)?;
        (self.previous(entry.slug()).as_ref() != Some(entry)).then(|| entry.clone())
    }

    /// Resolves a reference to an entry that is gone. Our published entries may go on naming it.
    fn find_gone(&self, publisher: &PublisherId, reference: &Reference) -> Option<EntryRef> {
        if let Some(pin) = reference.pin() {
            return self.find_referenced_version(publisher, reference, pin);
        }
        let entry_key = EntryKey::new(*publisher, reference.slug().clone());
        if referenced_versions(&self.snapshot.derived, self.snapshot.own_id(), &entry_key)
            .is_empty()
        {
            return None;
        }
        Some(
            EntryRef::any_version(*publisher, reference.slug().clone())
                .with_ags(self.ags_of(publisher)),
        )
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
        let (publisher, head_seq) = match reference.publisher() {
            Some(name) => self
                .resolve(name)
                .map_err(|error| self.with_suggestion(error, reference))?,
            None => (self.snapshot.own_id(), self.next.seq),
        };
        let (seq, newest, entry) = match self.changed_entry(&publisher, reference.slug()) {
            Some(entry) => (self.next.seq, self.next.seq, entry),
            None => match self.live_entry(&publisher, reference.slug()) {
                Ok((rev, entry)) => (rev, head_seq, entry),
                Err(error) => {
                    return self
                        .find_gone(&publisher, reference)
                        .ok_or_else(|| self.with_suggestion(error, reference));
                }
            },
        };

        if !kinds.is_empty() && !kinds.contains(&entry.kind_name()) {
            return Err(RefError::Kind(entry.kind_name().to_owned()));
        }
        if let Some(pin) = reference.pin()
            && !matches_pin(&entry, seq, newest, pin)
        {
            return self
                .find_referenced_version(&publisher, reference, pin)
                .ok_or(RefError::Version);
        }

        Ok(
            EntryRef::new(publisher, entry.slug().clone(), seq, entry.digest())
                .with_ags(self.ags_of(&publisher))
                .with_product(entry.product().map(|product| product.key())),
        )
    }
}

/// Whether `pin` is the entry's version name, or a sequence number in `rev..=newest`.
fn matches_pin(entry: &Entry, rev: u64, newest: u64, pin: &Pin) -> bool {
    entry.content_version() == Some(pin.version())
        || pin.seq().is_some_and(|seq| (rev..=newest).contains(&seq))
}
