//! Resolves the references in a draft against the stored catalogs and the accepted drafts.

use kreisnetz_entries::Slug;
use kreisnetz_entries::draft::{Context, RefError};
use kreisnetz_entries::entry::{Entry, EntryRef};
use kreisnetz_entries::reference::{Pin, Reference};
use kreisnetz_identity::{Ags, PublisherId};
use kreisnetz_replica::derived::NamingError;
use kreisnetz_replica::storage::referenced_versions;
use kreisnetz_store::StoreReader;

use super::Planner;

impl Planner<'_> {
    /// Whether the publisher name `name` refers to us.
    pub(super) fn is_own(&self, name: &str) -> bool {
        self.resolve(name)
            .is_ok_and(|(id, _)| id == self.view.own())
    }

    const fn reader(&self) -> &StoreReader {
        &self.sources.store_view.reader
    }

    fn resolve(&self, name: &str) -> Result<(PublisherId, u64), RefError> {
        match self.view.membership.resolve(&self.view.derived, name) {
            Ok((id, known)) => Ok((id, known.head.as_ref().map_or(0, |head| head.seq))),
            Err(NamingError::Ambiguous { slugs }) => Err(RefError::Ambiguous(slugs)),
            Err(NamingError::Unknown { .. } | NamingError::NoCatalog { .. }) => {
                Err(RefError::Publisher)
            }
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
        let subject = (*publisher, reference.slug().clone());
        let named = referenced_versions(&self.view.derived, self.view.own(), &subject);
        let (seq, digest) = named.into_iter().flatten().find(|(seq, digest)| {
            let bytes = self.reader().entry(digest).ok().flatten();
            let entry = bytes.and_then(|bytes| Entry::parse(&bytes).ok());
            entry.is_some_and(|entry| matches_pin(&entry, *seq, *seq, pin))
        })?;
        Some(
            EntryRef::new(*publisher, reference.slug().clone(), seq, digest)
                .with_ags(self.ags_of(publisher))
                .with_part(reference.part().map(str::to_owned)),
        )
    }

    fn ags_of(&self, publisher: &PublisherId) -> Option<Ags> {
        self.view.derived.publisher(publisher)?.identity.ags()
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
        let bytes = self
            .reader()
            .entry(&digest)
            .map_err(|_| RefError::NotFound)?
            .ok_or(RefError::NotFound)?;
        Entry::parse(&bytes)
            .map(|entry| (leaf.rev(), entry))
            .map_err(|_| RefError::NotFound)
    }

    pub(super) fn find(&self, reference: &Reference, kinds: &[&str]) -> Result<EntryRef, RefError> {
        let own = self.view.own();
        let with_suggestion = |error| match error {
            RefError::NotFound | RefError::Publisher => {
                let input = reference.to_string();
                let similar = self.view.suggester(self.reader()).references(&input);
                similar.into_iter().next().map_or(error, RefError::Similar)
            }
            other => other,
        };

        let (publisher, newest) = match reference.publisher() {
            Some(name) => self.resolve(name).map_err(with_suggestion)?,
            None => (own, self.next.seq),
        };

        let resolved = if publisher == own {
            self.accepted.get(reference.slug()).cloned()
        } else {
            None
        };
        let (seq, newest, entry) = match resolved {
            Some(entry) if self.previous(entry.slug()).as_ref() != Some(&entry) => {
                (self.next.seq, self.next.seq, entry)
            }
            _ => match (
                self.live_entry(&publisher, reference.slug()),
                reference.pin(),
            ) {
                // Our published entries may go on naming an entry that is gone.
                (Err(error), Some(pin)) => {
                    return self
                        .find_referenced_version(&publisher, reference, pin)
                        .ok_or_else(|| with_suggestion(error));
                }
                (Err(error), None) => {
                    let subject = (publisher, reference.slug().clone());
                    if referenced_versions(&self.view.derived, own, &subject).is_empty() {
                        return Err(with_suggestion(error));
                    }
                    return Ok(EntryRef::any_version(publisher, subject.1)
                        .with_ags(self.ags_of(&publisher))
                        .with_part(reference.part().map(str::to_owned)));
                }
                (Ok((rev, entry)), _) => (rev, newest, entry),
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
        if reference.part().is_some_and(|part| !entry.has_part(part)) {
            return Err(RefError::Part);
        }

        let part = reference.part().map(str::to_owned);
        Ok(
            EntryRef::new(publisher, entry.slug().clone(), seq, entry.digest())
                .with_ags(self.ags_of(&publisher))
                .with_product(entry.product().map(|product| product.key()))
                .with_part(part),
        )
    }
}

/// Whether `pin` is the entry's version name, or a sequence number in `rev..=newest`.
fn matches_pin(entry: &Entry, rev: u64, newest: u64, pin: &Pin) -> bool {
    entry.content_version() == Some(pin.version())
        || pin.seq().is_some_and(|seq| (rev..=newest).contains(&seq))
}
