//! A map with one value for each entry, whose clones share the catalogs that have not changed.

use std::collections::BTreeMap;
use std::sync::Arc;

use kreisnetz_entries::{EntryKey, Slug};
use kreisnetz_identity::PublisherId;

#[derive(Clone, Debug, Eq, PartialEq)]
pub(super) struct EntryMap<T>(BTreeMap<PublisherId, Arc<BTreeMap<Slug, T>>>);

impl<T> Default for EntryMap<T> {
    fn default() -> Self {
        Self(BTreeMap::new())
    }
}

impl<T: Clone> EntryMap<T> {
    pub(super) fn get(&self, EntryKey { publisher, slug }: &EntryKey) -> Option<&T> {
        self.0.get(publisher)?.get(slug)
    }

    pub(super) fn insert(&mut self, EntryKey { publisher, slug }: EntryKey, value: T) {
        Arc::make_mut(self.0.entry(publisher).or_default()).insert(slug, value);
    }

    pub(super) fn remove(&mut self, EntryKey { publisher, slug }: &EntryKey) -> Option<T> {
        let catalog = self
            .0
            .get_mut(publisher)
            .filter(|catalog| catalog.contains_key(slug))?;
        let removed = Arc::make_mut(catalog).remove(slug);
        if catalog.is_empty() {
            self.0.remove(publisher);
        }
        removed
    }

    /// Returns the values of one publisher's entries, sorted by slug.
    pub(super) fn of(&self, publisher: PublisherId) -> impl Iterator<Item = &T> {
        self.0
            .get(&publisher)
            .into_iter()
            .flat_map(|catalog| catalog.values())
    }

    /// Returns the values of the releases of `asset`, sorted by ID.
    pub(super) fn releases_of(&self, asset: &EntryKey) -> impl Iterator<Item = &T> + use<'_, T> {
        let range = self
            .0
            .get(&asset.publisher)
            .map(|catalog| catalog.range(asset.slug.releases()));
        range.into_iter().flatten().map(|(_, value)| value)
    }

    pub(super) fn keys(&self) -> impl Iterator<Item = EntryKey> {
        self.0.iter().flat_map(|(publisher, catalog)| {
            let slugs = catalog.keys();
            slugs.map(|slug| EntryKey::new(*publisher, slug.clone()))
        })
    }

    /// Returns everything, sorted by publisher and slug.
    pub(super) fn values(&self) -> impl Iterator<Item = &T> {
        self.0.values().flat_map(|catalog| catalog.values())
    }
}
