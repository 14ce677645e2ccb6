//! Outside products: finding them by name, and what the counties say about them.

use std::collections::BTreeSet;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{KnownSolution, Statement};
use kreisnetz_entries::ProductKey;
use kreisnetz_replica::derived::{KnownPublisher, Subject};

use super::QueryView;
use super::fair_share::Shares;
use super::item::best_text;
use super::resolve::ResolvedEntry;

/// Maximum number of solutions in a list beside an entry.
const LISTED_MAX: usize = 12;
/// Maximum number of listed solutions that only one county knows, for each county.
const LONE_MAX: usize = 3;

impl QueryView {
    /// Looks up a product by its address.
    pub(super) fn product(&self, key: &ProductKey) -> Result<ResolvedEntry<'_>, Failure> {
        let lead = self
            .derived
            .products
            .by_key(key)
            .map(|entries| self.live_entry(&entries[0]));
        let lead = lead.transpose()?.flatten();
        let lead = lead.ok_or_else(|| {
            Failure::new(ErrorCode::NotFound)
                .detail("ref")
                .with("ref", key.to_string())
        })?;
        Ok(self.as_solution(lead))
    }

    /// Returns the products called `name`, whoever their vendor is.
    pub(super) fn products_named(&self, name: &str) -> Vec<&ProductKey> {
        let wanted = ProductKey::new(name, None);
        let keys = self.derived.products.all().map(|(key, _)| key);
        keys.filter(|key| key.name() == wanted.name()).collect()
    }

    /// Returns the product that `found` names, unless only copies of one mirror name it. Otherwise
    /// returns `found`.
    pub(super) fn as_solution<'a>(&'a self, found: ResolvedEntry<'a>) -> ResolvedEntry<'a> {
        let products = &self.derived.products;
        let subject = found.subject();
        ResolvedEntry {
            is_product: products.key(&subject).is_some() && !products.has_only_copies(&subject),
            ..found
        }
    }

    /// Returns the address of the product if `subject` is an adoption of one, or else `county/slug`.
    pub(super) fn solution_name(&self, subject: &Subject) -> String {
        match self.derived.products.key(subject) {
            Some(key) if self.derived.is_product_use(subject) => key.to_string(),
            _ => self.qualified_name(&subject.0, &subject.1),
        }
    }

    /// Lazily reads what is said about the product of `subject`: for each county, the first entry
    /// that has a summary or an address. Of equal mirrors, only the first is returned.
    pub(super) fn statements<'a>(
        &'a self,
        subject: &'a Subject,
        lang: &'a str,
    ) -> impl Iterator<Item = Result<Statement, Failure>> {
        let mut reads = Shares::new(LONE_MAX);
        let mut quoted = BTreeSet::new();
        let mut mirrored = BTreeSet::new();
        self.derived
            .products
            .entries(subject)
            .iter()
            .filter_map(move |entry| {
                let voice = self.derived.publisher(&entry.0)?.voice();
                // A county is quoted once as a user and once as the publisher of a mirror.
                let source = (voice, self.derived.is_product_use(entry));
                if quoted.contains(&source) || !reads.take(voice) {
                    return None;
                }

                let found = match self.live_entry(entry) {
                    Ok(found) => found?,
                    Err(failure) => return Some(Err(failure)),
                };
                if let Some(content) = found.entry.mirrored_content()
                    && !mirrored.insert(content)
                {
                    return None;
                }

                let statement = statement_of(&found, lang)?;
                quoted.insert(source);
                Some(Ok(statement))
            })
    }

    /// Returns the other products of the vendor of `found`.
    pub(super) fn same_vendor(
        &self,
        found: &ResolvedEntry<'_>,
        lang: &str,
    ) -> Result<Vec<KnownSolution>, Failure> {
        let Some(own) = found.product_key().filter(|key| !key.vendor().is_empty()) else {
            return Ok(Vec::new());
        };
        let others = self
            .derived
            .products
            .all()
            .filter(|(key, _)| key.vendor() == own.vendor() && **key != own);
        self.known_solutions(others.map(|(_, lead)| lead), lang)
    }

    /// Describes the most widely used of `subjects`. The entries of one product count as one.
    pub(super) fn known_solutions<'a>(
        &'a self,
        subjects: impl Iterator<Item = &'a Subject>,
        lang: &str,
    ) -> Result<Vec<KnownSolution>, Failure> {
        let leads: BTreeSet<_> = subjects
            .map(|subject| self.derived.products.lead(subject))
            .collect();
        let mut ranked: Vec<_> = leads
            .into_iter()
            .map(|lead| (lead, self.one_user_per_county(lead)))
            .collect();
        ranked.sort_by_key(|(_, users)| std::cmp::Reverse(users.len()));

        let mut lone = Shares::new(LONE_MAX);
        let mut listed = Vec::new();
        for (lead, users) in ranked {
            if listed.len() == LISTED_MAX {
                break;
            }
            if users.len() <= 1 {
                let Some(publisher) = self.derived.publisher(&lead.0) else {
                    continue;
                };
                if !lone.take(publisher.voice()) {
                    continue;
                }
            }
            if let Some(found) = self.valid_entry(lead)? {
                listed.push(self.known_solution(&self.as_solution(found), &users, lang));
            }
        }
        Ok(listed)
    }

    /// Returns one publisher for each county that has `subject` in use.
    fn one_user_per_county(&self, subject: &Subject) -> Vec<&KnownPublisher> {
        let mut users = self.derived.users(subject, &self.membership);
        users.retain(|(_, adoption)| adoption.stage.is_in_use());
        users.dedup_by_key(|(known, _)| known.voice());
        users.into_iter().map(|(known, _)| known).collect()
    }

    fn known_solution(
        &self,
        found: &ResolvedEntry<'_>,
        users: &[&KnownPublisher],
        lang: &str,
    ) -> KnownSolution {
        let maker = match found.entry.product() {
            Some(product) => product.vendor.map(Into::into),
            None if found.entry.mirror().is_some() => None,
            None => Some(found.known.name().as_ref().into()),
        };
        KnownSolution {
            reference: found.reference(),
            title: self.title(found, lang),
            maker,
            used_by: users
                .iter()
                .map(|known| known.name().as_ref().into())
                .collect(),
        }
    }
}

/// Returns the statement of `found` about its product, or `None` if it only names the product.
fn statement_of(found: &ResolvedEntry<'_>, lang: &str) -> Option<Statement> {
    let licence = found.entry.asset().and_then(|asset| asset.licence());
    let statement = Statement {
        reference: found.reference(),
        name: found.known.name().as_ref().into(),
        summary: best_text(found.entry.summary(), lang),
        url: found.entry.product()?.url.map(Into::into),
        mirror: super::mirrors::mirror(&found.entry),
        licence: licence.map(Into::into),
        state: found.entry.state(),
    };
    let has_content =
        statement.summary.is_some() || statement.url.is_some() || statement.mirror.is_some();
    has_content.then_some(statement)
}
