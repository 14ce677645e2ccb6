//! Outside products: finding them by name, and what the counties say about them.

use std::collections::BTreeSet;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{KnownSolution, Statement};
use kreisnetz_entries::ProductKey;
use kreisnetz_replica::derived::Subject;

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
                let has_content = statement.summary.is_some()
                    || statement.url.is_some()
                    || statement.mirror.is_some();
                (has_content && quoted.insert(source)).then_some(Ok(statement))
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
        let leads = BTreeSet::from_iter(subjects.map(|it| self.derived.products.lead(it)));
        let mut ranked = Vec::from_iter(leads.into_iter().map(|lead| {
            let mut users = self.derived.users(lead, &self.membership);
            users.retain(|(_, adoption)| adoption.stage.is_in_use());
            users.dedup_by_key(|(known, _)| known.voice());
            (lead, users)
        }));
        ranked.sort_by_key(|(_, users)| std::cmp::Reverse(users.len()));
        let (mut lone, mut listed) = (Shares::new(LONE_MAX), Vec::new());
        for (lead, users) in ranked {
            let voice = self.derived.publisher(&lead.0).map(|known| known.voice());
            if listed.len() < LISTED_MAX
                && (users.len() > 1 || voice.is_some_and(|voice| lone.take(voice)))
                && let Some(found) = self.valid_entry(lead)?
            {
                let found = self.as_solution(found);
                listed.push(KnownSolution {
                    reference: found.reference(),
                    title: self.title(&found, lang),
                    maker: match found.entry.product() {
                        Some(product) => product.vendor.map(Into::into),
                        None => Some(found.known.name().as_ref().into()),
                    },
                    used_by: users
                        .iter()
                        .map(|(known, _)| known.name().as_ref().into())
                        .collect(),
                });
            }
        }
        Ok(listed)
    }
}
