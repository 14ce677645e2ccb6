//! Resolves a name, slug, AGS or id to a publisher.

use std::collections::BTreeSet;

use kreisnetz_entries::county::{self, CountyError};
use kreisnetz_entries::reference::OWN_NAME;
use kreisnetz_entries::text;
use kreisnetz_identity::PublisherId;

use super::{Derived, KnownPublisher, MembershipView};

/// Error resolving a name to a single publisher.
#[derive(Clone, Debug, Eq, PartialEq, thiserror::Error)]
pub enum NamingError {
    /// No publisher matches.
    #[error("no publisher has this name")]
    Unknown {
        /// The most similar slug in the official county list.
        nearest: Option<String>,
    },
    /// The county is in the official list, but has no catalog on this node.
    #[error("the county {slug} has no catalog here")]
    NoCatalog { slug: String },
    /// The name is `self`, and this home has no identity.
    #[error("this home has no identity")]
    NoIdentity,
    /// Several publishers match.
    #[error("several publishers have this name")]
    Ambiguous {
        /// The slugs of the matching publishers. Publishers that share a slug are told apart by
        /// their ids.
        slugs: Vec<String>,
    },
}

impl NamingError {
    /// Builds an `Ambiguous` error that lists the candidates.
    pub fn ambiguous<'a>(candidates: impl Iterator<Item = &'a KnownPublisher> + Clone) -> Self {
        let forms: [fn(&KnownPublisher) -> String; 2] =
            [KnownPublisher::slug, KnownPublisher::slug_with_id];
        for form in forms {
            let slugs: BTreeSet<_> = candidates.clone().map(form).collect();
            if slugs.len() == candidates.clone().count() {
                return Self::Ambiguous {
                    slugs: slugs.into_iter().collect(),
                };
            }
        }

        let ids = candidates.map(|known| known.identity.publisher().to_string());
        Self::Ambiguous {
            slugs: ids.collect(),
        }
    }
}

impl MembershipView {
    /// Resolves a slug, AGS, name, hex id or `self` to a publisher. Members take precedence.
    ///
    /// # Errors
    ///
    /// Returns a [`NamingError`] unless exactly one publisher matches.
    pub fn resolve<'d>(
        &self,
        derived: &'d Derived,
        name: &str,
    ) -> Result<(PublisherId, &'d KnownPublisher), NamingError> {
        if name == OWN_NAME {
            let own = derived
                .publisher(&self.own)
                .ok_or(NamingError::NoIdentity)?;
            return Ok((self.own, own));
        }
        if let Some((id, known)) = name
            .parse()
            .ok()
            .and_then(|id| derived.publishers.get_key_value(&id))
        {
            return Ok((*id, known));
        }

        let ags = county::parse_ags(name);
        let slug = text::slugify(name);
        let found = self.find_preferring_members(derived, |known| {
            (ags.is_some() && known.identity.ags() == ags) || has_slug(known, &slug)
        });
        match at_most_one(found)? {
            Some(publisher) => Ok(publisher),
            None => self.resolve_by_county_list(derived, name),
        }
    }

    /// Resolves a name through the official county list, or else as a short name.
    fn resolve_by_county_list<'d>(
        &self,
        derived: &'d Derived,
        name: &str,
    ) -> Result<(PublisherId, &'d KnownPublisher), NamingError> {
        match county::find(name) {
            Ok(county) => {
                let claims = |known: &KnownPublisher| known.identity.ags() == Some(county.ags());
                let found = self.find_preferring_members(derived, claims);
                at_most_one(found)?.ok_or_else(|| NamingError::NoCatalog {
                    slug: county.slug().to_owned(),
                })
            }
            Err(CountyError::Ambiguous { slugs }) => Err(NamingError::Ambiguous {
                slugs: slugs.into_iter().map(str::to_owned).collect(),
            }),
            Err(CountyError::NotFound { nearest }) => {
                let found = self
                    .find_preferring_members(derived, |known| known.claim().is_short_name(name));
                at_most_one(found)?.ok_or_else(|| NamingError::Unknown {
                    nearest: nearest.map(str::to_owned),
                })
            }
        }
    }

    fn find_preferring_members<'d>(
        &self,
        derived: &'d Derived,
        predicate: impl Fn(&KnownPublisher) -> bool,
    ) -> Vec<(PublisherId, &'d KnownPublisher)> {
        let found: Vec<_> = derived
            .publishers
            .iter()
            .filter(|(_, known)| predicate(known))
            .map(|(id, known)| (*id, known))
            .collect();
        let members: Vec<_> = found
            .iter()
            .copied()
            .filter(|(id, _)| self.is_member_or_own(id))
            .collect();
        if members.is_empty() { found } else { members }
    }
}

fn has_slug(known: &KnownPublisher, slug: &str) -> bool {
    slug.strip_prefix(&*known.stable_slug)
        .is_some_and(|rest| rest.is_empty() || known.has_exact_slug(slug))
}

fn at_most_one(
    mut found: Vec<(PublisherId, &KnownPublisher)>,
) -> Result<Option<(PublisherId, &KnownPublisher)>, NamingError> {
    if found.len() > 1 {
        return Err(NamingError::ambiguous(
            found.iter().map(|(_, known)| *known),
        ));
    }
    Ok(found.pop())
}
