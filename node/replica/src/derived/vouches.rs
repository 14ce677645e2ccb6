//! All vouches, by author. Admission decides which of them count.

use std::collections::BTreeMap;
use std::sync::Arc;

use kreisnetz_entries::EntryKey;
use kreisnetz_entries::{Slug as EntrySlug, Vouch};
use kreisnetz_identity::PublisherId;

type AuthorVouches = BTreeMap<EntrySlug, Vouch>;

/// All live vouches; cheap to clone.
#[derive(Clone, Debug, Default)]
pub struct Vouches {
    by_author: Arc<BTreeMap<PublisherId, Arc<AuthorVouches>>>,
}

impl Vouches {
    /// Sets the vouch for `entry`, or removes it if `vouch` is `None`.
    pub fn set(&mut self, entry: &EntryKey, vouch: Option<Vouch>) {
        if self.by_entry(entry) == vouch.as_ref() {
            return;
        }

        let EntryKey {
            publisher: author,
            slug,
        } = entry;
        let by_author = Arc::make_mut(&mut self.by_author);
        let vouches = Arc::make_mut(by_author.entry(*author).or_default());
        match vouch {
            Some(vouch) => vouches.insert(slug.clone(), vouch),
            None => vouches.remove(slug),
        };
    }

    pub fn by_entry(&self, entry: &EntryKey) -> Option<&Vouch> {
        self.by_author.get(&entry.publisher)?.get(&entry.slug)
    }

    /// Returns an author's vouches, ordered by entry slug.
    pub fn by_author(&self, author: &PublisherId) -> impl Iterator<Item = (&EntrySlug, &Vouch)> {
        self.by_author
            .get(author)
            .into_iter()
            .flat_map(|vouches| vouches.iter())
    }
}
