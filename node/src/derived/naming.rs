//! Finds the publisher that a person means by a name, a slug, an official key or an id.

use kreisnetz_entries::county::{self, CountyError};
use kreisnetz_entries::text;
use kreisnetz_identity::{Class, PublisherId};

use super::{Derived, KnownPublisher, MembershipView};

/// The reasons why a text does not name exactly one publisher.
#[derive(Clone, Debug, Eq, PartialEq, thiserror::Error)]
pub enum NamingError {
    /// Nobody is called so; the slug of a county that nearly is.
    #[error("no publisher is called so")]
    Unknown {
        /// The nearest slug of the official list.
        nearest: Option<String>,
    },
    /// A county of the official list that has no catalog here.
    #[error("the county {slug} has no catalog here")]
    NoCatalog {
        /// Slug of the county.
        slug: String,
    },
    /// Several are called so.
    #[error("several publishers are called so")]
    Ambiguous {
        /// Their slugs, or their ids where the slugs are equal.
        slugs: Vec<String>,
    },
}

impl MembershipView {
    /// Returns the publisher that a text means: a slug, an AGS, a name, or an id of 64 hex digits.
    ///
    /// One that belongs to the network is preferred to one that merely claims the same county.
    ///
    /// # Errors
    ///
    /// [`NamingError`].
    pub fn resolve<'d>(
        &self,
        derived: &'d Derived,
        name: &str,
    ) -> Result<(PublisherId, &'d KnownPublisher), NamingError> {
        if let Some((id, known)) = name
            .parse()
            .ok()
            .and_then(|id| derived.publishers.get_key_value(&id))
        {
            return Ok((*id, known));
        }
        let found = self.preferred(derived, |known| is_called(known, name));
        if !found.is_empty() {
            return one_of(found);
        }
        match county::find(name) {
            Ok(county) => {
                let claims = |known: &KnownPublisher| {
                    known.identity.class() == Class::County
                        && known.identity.ags() == Some(county.ags())
                };
                let found = self.preferred(derived, |known| {
                    claims(known) || declares(derived, known, name)
                });
                if found.is_empty() {
                    Err(NamingError::NoCatalog {
                        slug: county.slug().to_owned(),
                    })
                } else {
                    one_of(found)
                }
            }
            Err(CountyError::Ambiguous { slugs }) => Err(NamingError::Ambiguous {
                slugs: slugs.into_iter().map(str::to_owned).collect(),
            }),
            Err(CountyError::NotFound { nearest }) => {
                let found = self.preferred(derived, |known| declares(derived, known, name));
                if found.is_empty() {
                    Err(NamingError::Unknown {
                        nearest: nearest.map(str::to_owned),
                    })
                } else {
                    one_of(found)
                }
            }
        }
    }

    fn preferred<'d>(
        &self,
        derived: &'d Derived,
        is_meant: impl Fn(&KnownPublisher) -> bool,
    ) -> Vec<(PublisherId, &'d KnownPublisher)> {
        let found: Vec<_> = derived
            .publishers
            .iter()
            .filter(|(_, known)| is_meant(known))
            .map(|(id, known)| (*id, known))
            .collect();
        let searched: Vec<_> = found
            .iter()
            .copied()
            .filter(|(id, _)| self.is_searched(id))
            .collect();
        if searched.is_empty() { found } else { searched }
    }
}

/// Municipalities and partners are not in the official list of counties.
fn is_called(known: &KnownPublisher, name: &str) -> bool {
    let own = county::official_key(name).is_some_and(|ags| known.identity.ags() == Some(ags));
    own || known.identity.class() != Class::County && known.slug() == text::slug_of(name)
}

/// A former key leads to the county that declares it.
fn declares(derived: &Derived, known: &KnownPublisher, name: &str) -> bool {
    let former = derived.predecessors.get(&known.identity.publisher());
    county::official_key(name)
        .is_some_and(|ags| former.is_some_and(|former| former.contains(&ags.county())))
}

fn one_of(
    mut found: Vec<(PublisherId, &KnownPublisher)>,
) -> Result<(PublisherId, &KnownPublisher), NamingError> {
    if found.len() > 1 {
        let ids = found.iter().map(|(id, _)| id.to_string()).collect();
        return Err(NamingError::Ambiguous { slugs: ids });
    }
    found.pop().ok_or(NamingError::Unknown { nearest: None })
}
