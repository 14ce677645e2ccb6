//! Suggests entries for an incomplete or mistyped reference.
//!
//! Suggestions are never applied automatically, since anyone can publish an entry under any name.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_entries::text::slug_of;
use kreisnetz_identity::PublisherId;
use kreisnetz_store::Reader;

use super::{Derived, MembershipView, NamingError};

const SUGGESTIONS_MAX: usize = 5;
/// Maximum number of fuzzy comparisons. Beyond it, the remaining catalogs are only checked for an
/// exact match.
const COMPARED_MAX: usize = 50_000;
/// Maximum input length in bytes. Longer input gets no suggestions.
const TYPED_MAX: usize = 200;

/// How closely a slug matches the input, best first.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
enum Likeness {
    Same,
    Typos(usize),
    Beginning,
    Part,
}

/// Suggests live entries from searchable catalogs.
pub struct Suggester<'a> {
    pub reader: &'a Reader,
    pub derived: &'a Derived,
    pub membership: &'a MembershipView,
}

impl Suggester<'_> {
    /// Adds suggestions and search terms (`words`) to an error about an unknown or malformed
    /// reference. Returns other errors unchanged.
    pub fn explain(&self, typed: &str, failure: Failure) -> Failure {
        let detail = failure.context().get("detail").map(String::as_str);
        if !matches!(
            (failure.slug(), detail),
            (ErrorCode::NotFound, None | Some("no_catalog"))
                | (ErrorCode::Usage, Some("reference"))
        ) {
            return failure;
        }
        let mut failure = failure.with_suggestions(self.references(typed));
        if failure.slug() == ErrorCode::NotFound && !typed.contains('/') {
            failure = failure.detail("bare").with("typed", typed);
        }
        match parts(typed) {
            Some((_, slug)) if !slug.is_empty() => failure.with("words", slug.replace('-', " ")),
            _ => failure,
        }
    }

    /// Returns up to five references, best match first. Skips unreadable catalogs.
    pub fn references(&self, typed: &str) -> Vec<String> {
        let Some((county, wanted)) = parts(typed) else {
            return Vec::new();
        };
        let named = self.publisher(county.unwrap_or(&wanted));
        let mut publishers: Vec<_> = self
            .derived
            .publishers
            .iter()
            .filter(|(id, _)| self.membership.is_searched(id))
            .collect();
        publishers.sort_by_key(|(id, _)| Some(**id) != named);
        let (mut found, mut compared) = (Vec::new(), 0);
        for (id, known) in publishers {
            let is_named = Some(*id) == named;
            // A bare county name refers to the county's profile.
            let wanted = if is_named && (county.is_none() || wanted.is_empty()) {
                "county"
            } else {
                &wanted
            };
            let leaves = if compared < COMPARED_MAX {
                let similar = self.reader.leaves_named(id, |slug| {
                    compared += 1;
                    likeness(wanted, slug).is_some()
                });
                similar.unwrap_or_default()
            } else {
                Vec::from_iter(
                    wanted
                        .parse()
                        .ok()
                        .and_then(|slug| self.reader.leaf(id, &slug).ok()?),
                )
            };
            for leaf in leaves.iter().filter(|leaf| leaf.entry().is_some()) {
                let slug = leaf.slug().as_str();
                found.push((
                    likeness(wanted, slug),
                    !is_named,
                    slug.len(),
                    format!("{}/{slug}", known.slug()),
                ));
            }
        }
        found.sort();
        // If there is an exact match, similar names in other catalogs are noise.
        if let Some(&(best @ Some(Likeness::Same), best_is_elsewhere, ..)) = found.first() {
            found.retain(|(likeness, is_elsewhere, ..)| {
                if best_is_elsewhere {
                    *likeness == best || !is_elsewhere
                } else {
                    *likeness == best && !is_elsewhere
                }
            });
        }
        found
            .into_iter()
            .take(SUGGESTIONS_MAX)
            .map(|(.., reference)| reference)
            .collect()
    }

    /// Resolves a publisher name, falling back to the most similar one.
    fn publisher(&self, name: &str) -> Option<PublisherId> {
        let found = match self.membership.resolve(self.derived, name) {
            Err(NamingError::Unknown { nearest }) => {
                self.membership.resolve(self.derived, &nearest?)
            }
            found => found,
        };
        found.ok().map(|(id, _)| id)
    }
}

/// Splits a possibly malformed reference into county and slug.
fn parts(typed: &str) -> Option<(Option<&str>, String)> {
    let name = typed
        .split(['@', '#'])
        .next()
        .filter(|name| name.len() <= TYPED_MAX)?;
    Some(match name.split_once(['/', '\\', ':']) {
        Some((county, slug)) => (Some(county.trim()), slug_of(slug)),
        None => (None, slug_of(name)),
    })
}

fn likeness(wanted: &str, slug: &str) -> Option<Likeness> {
    if wanted == slug {
        return Some(Likeness::Same);
    }
    if wanted.len() < 3 {
        return None;
    }
    let allowed = if wanted.len() < 8 { 1 } else { 2 };
    if wanted.len().abs_diff(slug.len()) <= allowed {
        let typos = strsim::osa_distance(wanted, slug);
        if typos <= allowed {
            return Some(Likeness::Typos(typos));
        }
    }
    if slug.starts_with(wanted) {
        return Some(Likeness::Beginning);
    }
    (slug.contains(wanted) || wanted.split('-').any(|word| word == slug)).then_some(Likeness::Part)
}
