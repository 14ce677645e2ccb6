//! Assets by the repository of their source code, so that a mirror can give way to the original.

use std::collections::BTreeMap;
use std::sync::Arc;

use kreisnetz_entries::Slug;
use kreisnetz_entries::entry::Entry;
use kreisnetz_identity::{Digest, PublisherId};

use super::{Subject, links};

/// Entries of one publisher that are looked at for one repository. Without a limit, thousands of
/// mirrors and originals of one repository would each be compared with each.
const PER_PUBLISHER_MAX: usize = 4;

/// A repository, the same however its address is written.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub(crate) struct Repository(Digest);

impl Repository {
    /// Returns nothing for a host alone. Case does not matter, as on GitHub and GitLab.
    pub(crate) fn at(url: &str) -> Option<Self> {
        links::source(&url.to_lowercase()).map(|link| Self(Digest::of(link.as_bytes())))
    }

    /// Returns the digest of the normalised address.
    pub(crate) const fn digest(self) -> Digest {
        self.0
    }

    pub(crate) fn of(entry: &Entry) -> Option<Self> {
        Self::at(entry.asset()?.repository()?)
    }
}

/// Assets with their repositories. A clone shares the catalogs that do not change.
#[derive(Clone, Debug, Default)]
pub struct Repositories(BTreeMap<PublisherId, Arc<Catalog>>);

#[derive(Clone, Debug, Default)]
struct Catalog {
    by_slug: BTreeMap<Slug, Repository>,
    /// Sorted, so that all nodes look at the same entries.
    by_repository: BTreeMap<Repository, Vec<Slug>>,
}

impl Repositories {
    /// Notes the repository of an entry, or that it has none.
    pub(super) fn set(&mut self, subject: &Subject, repository: Option<Repository>) {
        if self.of(subject) == repository {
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

    pub(crate) fn of(&self, (publisher, slug): &Subject) -> Option<Repository> {
        self.0.get(publisher)?.by_slug.get(slug).copied()
    }

    /// Returns the entries that name a repository.
    pub(crate) fn naming(&self, repository: Repository) -> impl Iterator<Item = Subject> {
        self.0.iter().flat_map(move |(publisher, catalog)| {
            let slugs = catalog.by_repository.get(&repository).into_iter().flatten();
            slugs
                .take(PER_PUBLISHER_MAX)
                .map(|slug| (*publisher, slug.clone()))
        })
    }

    pub(crate) fn subjects(&self) -> impl Iterator<Item = Subject> {
        self.0.iter().flat_map(|(publisher, catalog)| {
            catalog
                .by_slug
                .keys()
                .map(|slug| (*publisher, slug.clone()))
        })
    }
}
