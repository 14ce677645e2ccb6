//! All vouches, by author. Admission decides which of them count.

use std::collections::BTreeMap;
use std::sync::Arc;

use kreisnetz_entries::{Slug as EntrySlug, Vouch};
use kreisnetz_identity::PublisherId;

use super::Subject;

type AuthorVouches = BTreeMap<EntrySlug, Vouch>;

/// All live vouches; cheap to clone.
#[derive(Clone, Debug, Default)]
pub struct Vouches {
    by_author: Arc<BTreeMap<PublisherId, Arc<AuthorVouches>>>,
}

impl Vouches {
    /// Sets the vouch for `entry`, or removes it if `vouch` is `None`.
    pub fn set(&mut self, entry: &Subject, vouch: Option<Vouch>) {
        if self.by_entry(entry) == vouch.as_ref() {
            return;
        }
        let vouches = Arc::make_mut(
            Arc::make_mut(&mut self.by_author)
                .entry(entry.0)
                .or_default(),
        );
        match vouch {
            Some(vouch) => drop(vouches.insert(entry.1.clone(), vouch)),
            None => drop(vouches.remove(&entry.1)),
        }
    }

    pub fn by_entry(&self, entry: &Subject) -> Option<&Vouch> {
        self.by_author.get(&entry.0)?.get(&entry.1)
    }

    /// Returns an author's vouches, ordered by entry slug.
    pub fn by_author(&self, author: &PublisherId) -> impl Iterator<Item = (&EntrySlug, &Vouch)> {
        self.by_author
            .get(author)
            .into_iter()
            .flat_map(|vouches| vouches.iter())
    }
}
