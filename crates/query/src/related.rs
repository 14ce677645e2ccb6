//! Collects the services, offers and documents that belong to an entry.
//!
//! Any member can refer to an entry, so each county has a fixed share of the list.

use std::collections::BTreeSet;

use kreisnetz_api::Related;
use kreisnetz_api::failure::Failure;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::tree::Tree;
use kreisnetz_entries::vocabulary::PAPER_ROLES;
use kreisnetz_identity::PublisherId;
use kreisnetz_replica::derived::{Subject, links};

use super::QueryView;
use super::fair_share::Shares;
use super::index::search_failure;
use super::item::best_text;
use super::resolve::ResolvedEntry;

/// Maximum number of listed entries for each county.
const LISTED_MAX: usize = 4;
/// Maximum number of entries of each county that one lookup reads.
const CANDIDATES_MAX: usize = 8;
/// Maximum number of results for one index key.
const LINKED_MAX: usize = 400;

impl QueryView {
    pub(super) fn related(
        &self,
        found: &ResolvedEntry<'_>,
        lang: &str,
    ) -> Result<Vec<Related>, Failure> {
        if found.is_adoption() {
            return Ok(Vec::new());
        }

        let is_request = found.entry.kind() == Some(Kind::Request);
        let mut reads = Shares::new(CANDIDATES_MAX);
        let mut shares = Shares::new(LISTED_MAX);
        let mut list = Vec::new();
        for candidate in self.related_candidates(found)? {
            let Some(known) = self.derived.publisher(&candidate.0) else {
                continue;
            };
            if !reads.take(known.voice()) {
                continue;
            }
            let Some(other) = self.listable_entry(&candidate)? else {
                continue;
            };
            if !shares.take(other.known.voice()) {
                continue;
            }

            let mut related = self.describe_related(&other, lang);
            if is_request {
                let answer = other.entry.description().or(other.entry.summary());
                related.text = best_text(answer, lang);
            }
            list.push(related);
        }
        Ok(list)
    }

    /// Returns the entries that refer to `found`, adopt it or are funded by it. Reports are left out.
    fn related_candidates(&self, found: &ResolvedEntry<'_>) -> Result<Vec<Subject>, Failure> {
        let subject = found.subject();
        let referrers = self
            .derived
            .referrers_of(&subject, &self.membership)
            .into_iter();
        let mut candidates: Vec<_> = referrers
            .filter(|(_, referrer)| referrer.report_type.is_none())
            .map(|(_, referrer)| referrer.entry.clone())
            .collect();
        // Users attach their tenders and contracts to their adoptions.
        candidates.extend(
            self.users(found)
                .iter()
                .map(|(_, adoption)| (adoption.adopter, adoption.slug.clone())),
        );
        if found.entry.kind() == Some(Kind::Programme) {
            candidates.extend(self.linked([links::funding_key(&subject)])?);
        }
        Ok(candidates)
    }

    /// Looks up an entry that is valid and current. An adoption counts only if it has files.
    fn listable_entry(&self, subject: &Subject) -> Result<Option<ResolvedEntry<'_>>, Failure> {
        let found = self.valid_entry(subject)?;
        Ok(found.filter(|found| {
            let is_bare_adoption = found.is_adoption() && found.entry.manifest().is_none();
            let is_over = self.is_expired(found) || found.entry.is_discontinued();
            !is_bare_adoption && !is_over
        }))
    }

    fn describe_related(&self, found: &ResolvedEntry<'_>, lang: &str) -> Related {
        let entry = &found.entry;
        let body = entry.body();
        let roles = PAPER_ROLES
            .iter()
            .filter(|role| entry.files().any(|file| file.role() == Some(role)));
        Related {
            reference: found.reference(),
            kind: entry.kind_name().to_owned(),
            title: self.title(found, lang),
            publisher: self.membership.publisher(found.known),
            roles: roles.map(|role| (*role).to_owned()).collect(),
            licence: entry
                .asset()
                .and_then(|asset| asset.licence())
                .map(Into::into),
            form: body.and_then(|body| body.text("form")).map(str::to_owned),
            paid: body
                .and_then(|body| body.get("paid"))
                .and_then(Tree::as_bool),
            text: None,
        }
    }

    /// Returns the members' entries that are indexed under one of `keys`, a few for each county.
    pub(super) fn linked(
        &self,
        keys: impl IntoIterator<Item = String>,
    ) -> Result<BTreeSet<Subject>, Failure> {
        let mut shares = Shares::new(CANDIDATES_MAX);
        let is_listed = |id: &PublisherId| {
            self.membership.is_member_or_own(id)
                && self
                    .derived
                    .publisher(id)
                    .is_some_and(|known| shares.take(known.voice()))
        };

        let linked = self
            .index
            .ensure_open()?
            .all_linked(keys, LINKED_MAX, is_listed)
            .map_err(|error| search_failure(&error))?;
        Ok(linked.into_iter().collect())
    }
}
