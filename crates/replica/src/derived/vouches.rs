//! All vouches, by author. Admission decides which of them count.

use std::collections::BTreeMap;
use std::sync::Arc;

use kreisnetz_entries::{Slug as EntrySlug, Vouch};
use kreisnetz_identity::PublisherId;

use super::Subject;

/// One author's vouches, by entry slug.
type OfAuthor = BTreeMap<EntrySlug, Vouch>;

/// All live vouches; cheap to clone.
#[derive(Clone, Debug, Default)]
pub struct Vouches {
    by_author: Arc<BTreeMap<PublisherId, Arc<OfAuthor>>>,
}

impl Vouches {
    /// Sets the vouch for `entry`, or removes it if `vouch` is `None`.
    pub fn set(&mut self, entry: &Subject, vouch: Option<Vouch>) {
        if self.by_entry(entry) == vouch.as_ref() {
            return;
        }
        let of_author = Arc::make_mut(
            Arc::make_mut(&mut self.by_author)
                .entry(entry.0)
                .or_default(),
        );
        match vouch {
            Some(vouch) => drop(of_author.insert(entry.1.clone(), vouch)),
            None => drop(of_author.remove(&entry.1)),
        }
    }

    /// Returns the vouch contained in `entry`.
    #[must_use]
    pub fn by_entry(&self, entry: &Subject) -> Option<&Vouch> {
        self.by_author.get(&entry.0)?.get(&entry.1)
    }

    /// Returns an author's vouches, ordered by entry slug.
    pub fn of(&self, author: &PublisherId) -> impl Iterator<Item = (&EntrySlug, &Vouch)> {
        self.by_author
            .get(author)
            .into_iter()
            .flat_map(|of_author| of_author.iter())
    }
}
