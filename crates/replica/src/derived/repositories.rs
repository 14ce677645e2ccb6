//! Index of assets by source repository, for matching mirrors to their originals.

use std::collections::BTreeMap;
use std::sync::Arc;

use kreisnetz_entries::Slug;
use kreisnetz_entries::entry::Entry;
use kreisnetz_identity::{Digest, PublisherId};

use super::{Subject, links};

/// Maximum number of entries considered per publisher and repository. Avoids quadratic work if
/// thousands of mirrors and originals share a repository.
const PER_PUBLISHER_MAX: usize = 4;

/// A repository, identified by its normalised URL.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub struct Repository(Digest);

impl Repository {
    /// Returns `None` for a bare host. URLs are case-insensitive, as on GitHub and GitLab.
    pub fn from_url(url: &str) -> Option<Self> {
        links::source_key(&url.to_lowercase()).map(|link| Self(Digest::of(link.as_bytes())))
    }

    /// Returns the digest of the normalised address.
    pub const fn digest(self) -> Digest {
        self.0
    }

    pub fn from_entry(entry: &Entry) -> Option<Self> {
        Self::from_url(entry.asset()?.repository()?)
    }
}

/// Maps between assets and repositories. Copy-on-write per catalog.
#[derive(Clone, Debug, Default)]
pub struct Repositories(BTreeMap<PublisherId, Arc<CatalogRepositories>>);

#[derive(Clone, Debug, Default)]
struct CatalogRepositories {
    by_slug: BTreeMap<Slug, Repository>,
    /// Sorted, so that all nodes consider the same entries.
    by_repository: BTreeMap<Repository, Vec<Slug>>,
}

impl Repositories {
    /// Sets or clears the repository of an entry.
    pub(super) fn set(&mut self, subject: &Subject, repository: Option<Repository>) {
        if self.get(subject) == repository {
            return;
        }
        let (publisher, slug) = subject;
        let catalog = Arc::make_mut(self.0.entry(*publisher).or_default());
        if let Some(before) = catalog.by_slug.remove(slug)
            && let Some(slugs) = catalog.by_repository.get_mut(&before)
        {
            slugs.retain(|other| other != slug);
            if slugs.is_empty() {
                catalog.by_repository.remove(&before);
            }
        }
        if let Some(repository) = repository {
            catalog.by_slug.insert(slug.clone(), repository);
            let slugs = catalog.by_repository.entry(repository).or_default();
            slugs.insert(slugs.partition_point(|other| other < slug), slug.clone());
        }
    }

    pub fn get(&self, (publisher, slug): &Subject) -> Option<Repository> {
        self.0.get(publisher)?.by_slug.get(slug).copied()
    }

    /// Returns the entries that reference `repository`, up to the per-publisher limit.
    pub fn entries_for(&self, repository: Repository) -> impl Iterator<Item = Subject> {
        self.0.iter().flat_map(move |(publisher, catalog)| {
            let slugs = catalog.by_repository.get(&repository).into_iter().flatten();
            slugs
                .take(PER_PUBLISHER_MAX)
                .map(|slug| (*publisher, slug.clone()))
        })
    }

    pub fn subjects(&self) -> impl Iterator<Item = Subject> {
        self.0.iter().flat_map(|(publisher, catalog)| {
            catalog
                .by_slug
                .keys()
                .map(|slug| (*publisher, slug.clone()))
        })
    }
}
