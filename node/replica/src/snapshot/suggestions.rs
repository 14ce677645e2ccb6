//! Suggests entries for an incomplete or mistyped reference.
//!
//! Suggestions are never applied automatically, since anyone can publish an entry under any name.

use kreisnetz_api::failure::{Cause, ErrorCode, Failure};
use kreisnetz_api::i18n::{Message, msg};
use kreisnetz_catalog::Leaf;
use kreisnetz_entries::reference::Reference;
use kreisnetz_entries::text::slugify;
use kreisnetz_entries::{EntryKey, vocabulary};
use kreisnetz_identity::PublisherId;

use super::Snapshot;
use crate::derived::NamingError;

const SUGGESTIONS_MAX: usize = 5;
/// Maximum number of fuzzy comparisons per lookup. After that, only exact matches are found.
const COMPARED_MAX: usize = 50_000;
/// Maximum input length in bytes. Longer input gets no suggestions.
const INPUT_BYTES_MAX: usize = 200;

/// How closely a slug matches the input, best first.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
enum Similarity {
    Exact,
    Typos(usize),
    Prefix,
    Substring,
}

/// A possible suggestion. Candidates sort best first, by the fields in this order.
#[derive(Eq, Ord, PartialEq, PartialOrd)]
struct Candidate {
    similarity: Option<Similarity>,
    /// Whether the entry is outside the catalog that the input names.
    is_elsewhere: bool,
    slug_len: usize,
    county: String,
    key: EntryKey,
}

impl Snapshot {
    /// Returns the error for an `input` that is no reference.
    pub fn malformed(&self, input: &str) -> Failure {
        let message = msg!("error-usage-reference", ref = input);
        self.failure_with_suggestions(input, ErrorCode::Usage, message)
    }

    /// Returns the error for an `input` that names no entry.
    pub(crate) fn not_found(&self, input: &str, message: Message) -> Failure {
        self.failure_with_suggestions(input, ErrorCode::NotFound, message)
    }

    /// Returns a failure that suggests entries like `input`, or else a search for it.
    fn failure_with_suggestions(&self, input: &str, code: ErrorCode, message: Message) -> Failure {
        let mut failure = Failure::new(code, message);
        if let Some(slug) = slug_of(input) {
            failure = failure.hint(msg!("hint-not_found-words", words = slug.replace('-', " ")));
        }
        self.add_suggestions(input, failure)
    }

    pub(crate) fn add_suggestions(&self, input: &str, failure: Failure) -> Failure {
        let similar = self.similar_entries(input);
        let suggestions: Vec<String> = similar.iter().map(|key| self.name(key).into()).collect();
        failure
            .with_suggestions(suggestions.clone())
            .with_cause(Cause::UnknownEntry {
                suggestions,
                typed: Some(input.to_owned()),
                slug: slug_of(input),
            })
    }

    /// Returns up to five entries, best match first. Skips unreadable catalogs.
    pub fn similar_entries(&self, input: &str) -> Vec<EntryKey> {
        let Some((county, query)) = split_reference(input) else {
            return Vec::new();
        };

        let county = county.as_deref();
        let named = self.nearest_publisher(county.unwrap_or(&query));
        let mut publishers: Vec<_> = self
            .derived
            .publishers
            .iter()
            .filter(|(id, _)| self.membership.is_member_or_own(id))
            .collect();
        publishers.sort_by_key(|(id, _)| Some(**id) != named);

        let mut found = Vec::new();
        let mut compared = 0;
        for (id, known) in publishers {
            let is_named = Some(*id) == named;
            // A bare county name refers to the county's profile.
            let query = if is_named && (county.is_none() || query.is_empty()) {
                "county"
            } else {
                &query
            };

            let leaves = self.similar_leaves(id, query, &mut compared);
            for leaf in leaves.iter().filter(|leaf| leaf.entry().is_some()) {
                let slug = leaf.slug().as_str();
                found.push(Candidate {
                    similarity: similarity(query, slug),
                    is_elsewhere: !is_named,
                    slug_len: slug.len(),
                    county: known.slug(),
                    key: EntryKey::new(*id, leaf.slug().clone()),
                });
            }
        }

        found.sort();
        drop_noise(&mut found);
        found
            .into_iter()
            .take(SUGGESTIONS_MAX)
            .map(|candidate| candidate.key)
            .collect()
    }

    /// Returns the leaves whose slug resembles `query`. `compared` counts the fuzzy comparisons.
    fn similar_leaves(
        &self,
        publisher: &PublisherId,
        query: &str,
        compared: &mut usize,
    ) -> Vec<Leaf> {
        if *compared >= COMPARED_MAX {
            let exact = query
                .parse()
                .ok()
                .and_then(|slug| self.db.leaf(publisher, &slug).ok()?);
            return exact.into_iter().collect();
        }

        let similar = self.db.leaves_matching(publisher, |slug| {
            // Only the slug of a release has two hyphens in a row.
            if slug.contains("--") {
                return false;
            }
            *compared += 1;
            similarity(query, slug).is_some()
        });
        similar.unwrap_or_default()
    }

    /// Resolves a publisher name, falling back to the most similar one.
    fn nearest_publisher(&self, name: &str) -> Option<PublisherId> {
        let found = match self.membership.resolve(&self.derived, name) {
            Err(NamingError::Unknown { nearest }) => {
                self.membership.resolve(&self.derived, &nearest?)
            }
            found => found,
        };
        found.ok().map(|(id, _)| id)
    }
}

/// Returns the slug in a possibly malformed reference, if it has one.
fn slug_of(input: &str) -> Option<String> {
    let (_, slug) = split_reference(input)?;
    (!slug.is_empty()).then_some(slug)
}

/// If there is an exact match, similar names in other catalogs are noise. If it is in the named
/// catalog, so is everything else. `found` must be sorted.
fn drop_noise(found: &mut Vec<Candidate>) {
    let is_exact = |candidate: &Candidate| candidate.similarity == Some(Similarity::Exact);
    let Some(best) = found.first().filter(|best| is_exact(best)) else {
        return;
    };
    if best.is_elsewhere {
        found.retain(|candidate| is_exact(candidate) || !candidate.is_elsewhere);
    } else {
        found.retain(|candidate| is_exact(candidate) && !candidate.is_elsewhere);
    }
}

/// Returns the county and the slug of a possibly malformed reference.
fn split_reference(input: &str) -> Option<(Option<String>, String)> {
    let corrected = input.replace(['\\', ':'], "/");
    let parts = Reference::split(&corrected);
    let county = parts.publisher.map(|county| county.trim().to_owned());
    (parts.name.len() <= INPUT_BYTES_MAX).then(|| (county, slugify(parts.slug)))
}

fn similarity(query: &str, slug: &str) -> Option<Similarity> {
    if query == slug {
        return Some(Similarity::Exact);
    }
    if query.len() < 3 {
        return None;
    }

    if let Some(typos) = vocabulary::typos(query, slug) {
        return Some(Similarity::Typos(typos));
    }
    if slug.starts_with(query) {
        return Some(Similarity::Prefix);
    }
    (slug.contains(query) || query.split('-').any(|word| word == slug))
        .then_some(Similarity::Substring)
}
