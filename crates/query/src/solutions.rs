//! Solutions: the entries that describe the same product, and offers to move between them.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{
    Entry, Freshness, InboxItem, InboxKind, KnownSolution, Solution, SolutionEntry, SolutionRole,
    UntrustedText,
};

use super::QueryView;
use super::resolve::ResolvedEntry;
use kreisnetz_home::system::clock::moment_of;
use kreisnetz_replica::derived::mirrors::originals;
use kreisnetz_replica::derived::{AdoptionClass, Subject};

/// Maximum number of existing solutions that are suggested for one product name.
const KNOWN_MAX: usize = 3;
/// Maximum number of replacement entries suggested for one adoption.
const OFFERS_MAX: usize = 3;

/// Clears the county-specific fields of a product adoption. This includes the summary, so that one
/// county cannot dictate how the product is described to everyone.
pub(super) fn generalise(entry: &mut Entry) {
    if let Some(product) = &mut entry.product {
        product.keywords.clear();
        (entry.summary, entry.silent_since) = (None, None);
        entry.freshness = Freshness::Current;
    }
}

impl QueryView {
    /// Returns all entries that describe the same product as `subject`, or `None` if `subject` is
    /// the only one.
    pub(super) fn solution(
        &self,
        subject: &Subject,
        lang: &str,
    ) -> Result<Option<Solution>, Failure> {
        let all = self.derived.solutions.entries(subject);
        if all.len() < 2 {
            return Ok(None);
        }
        let mut entries = Vec::with_capacity(all.len());
        for subject in all {
            let role = self.derived.solutions.role(subject);
            let (Some(role), Some(known)) = (role, self.derived.publisher(&subject.0)) else {
                continue;
            };
            let title = match role {
                SolutionRole::Use => None,
                _ => match self.valid_entry(subject)? {
                    Some(found) => Some(self.title(&found, lang)),
                    None => continue,
                },
            };
            let adoptions =
                (self.derived).direct_adoptions(subject, &self.membership, self.today());
            let used_by = adoptions
                .into_iter()
                .filter(|(_, _, class)| *class <= AdoptionClass::Unconfirmed)
                .map(|(known, _, _)| UntrustedText::from(known.name().as_ref()));
            entries.push(SolutionEntry {
                reference: self.qualified_name(&subject.0, &subject.1),
                role,
                publisher: known.name().as_ref().into(),
                title,
                used_by: used_by.collect(),
            });
        }
        let [lead, _, ..] = &entries[..] else {
            return Ok(None);
        };
        let reference = lead.reference.clone();
        Ok(Some(Solution { reference, entries }))
    }

    /// Suggests existing solutions that may match a product, best match first.
    pub fn known_solutions(
        &self,
        name: &str,
        url: Option<&str>,
        vendor: Option<&str>,
    ) -> Result<Vec<KnownSolution>, Failure> {
        let solutions = &self.derived.solutions;
        let resembling = solutions.resembling(name, url, vendor);
        let mut leads: BTreeMap<&Subject, bool> = BTreeMap::new();
        for (subject, is_same) in &resembling {
            if self.membership.is_member_or_own(&subject.0) && !self.derived.is_continued(subject) {
                *leads.entry(solutions.lead(subject)).or_default() |= *is_same;
            }
        }
        let users = |lead| self.adoption_counts(lead).running();
        let leads = (leads.into_iter()).map(|(lead, is_same)| (is_same, users(lead), lead));
        let mut leads: Vec<_> = leads.collect();
        leads.sort_by_key(|(is_same, users, _)| Reverse((*is_same, *users)));
        let mut known = Vec::new();
        for (is_same, users, lead) in leads {
            if known.len() < KNOWN_MAX
                && let Some(found) = self.valid_entry(lead)?
            {
                known.push(KnownSolution {
                    reference: found.reference(),
                    title: self.title(&found, "de"),
                    is_asset: found.entry.asset().is_some(),
                    is_same,
                    users,
                });
            }
        }
        Ok(known)
    }

    /// Returns inbox messages for cases where we adopted a copy and a member publishes the
    /// original. Each message suggests switching to the original.
    pub(super) fn move_offers(&self, lang: &str) -> Result<Vec<InboxItem>, Failure> {
        let (own, solutions) = (self.membership.own, &self.derived.solutions);
        let ours: Vec<_> = self.derived.adoptions.by_adopter(own).collect();
        let adopted: BTreeSet<&Subject> = ours.iter().map(|(subject, _)| *subject).collect();
        let mut items = Vec::new();
        for (subject, adoption) in ours {
            if adoption.stage == "ended" || solutions.role(subject) == Some(SolutionRole::Asset) {
                continue;
            }
            let mut originals = originals(subject, &self.derived);
            if (originals.iter()).any(|it| it.0 == own || adopted.contains(it)) {
                continue;
            }
            let mut voices = BTreeSet::new();
            originals.retain(|(publisher, _)| {
                let known = self.derived.publisher(publisher);
                known.is_some_and(|known| voices.insert(known.voice()))
            });
            for original in originals.into_iter().take(OFFERS_MAX) {
                let found = self.valid_entry(original)?;
                let Some(found) = found.filter(|it| !it.entry.is_discontinued()) else {
                    continue;
                };
                let (name, known) = (found.reference(), found.known);
                let at = moment_of(known.updated_at(found.leaf.rev(), Some(&found.entry)));
                items.push(InboxItem {
                    about: Some(self.qualified_name(&own, &adoption.slug)),
                    title: Some(self.title(&found, lang)),
                    next: format!("kreisnetz show {name}"),
                    ..self.message(InboxKind::MoveOffer, &name, Some(known), at, "")
                });
            }
        }
        Ok(items)
    }

    /// Looks up an entry that is valid and not recalled.
    pub(super) fn valid_entry(
        &self,
        subject: &Subject,
    ) -> Result<Option<ResolvedEntry<'_>>, Failure> {
        let found = self.live_entry(subject)?;
        Ok(found.filter(|found| found.status.is_readable() && !found.is_recalled()))
    }
}
