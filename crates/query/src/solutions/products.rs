//! Outside products: finding them by name, and what the counties say about them.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{KnownSolution, Statement, UntrustedText};
use kreisnetz_entries::ProductKey;
use kreisnetz_replica::derived::{Row, Solution, SolutionId, Subject};

use crate::QueryView;
use crate::resolve::{Product, Resolved, ResolvedEntry};
use crate::solutions::fair_share::Shares;
use crate::solutions::item::best_text;
use crate::solutions::usage::operator_names;

/// Maximum number of solutions in a list beside an entry.
const LISTED_MAX: usize = 12;
/// Maximum number of listed solutions that only one county knows, for each county.
const LONE_MAX: usize = 3;

impl QueryView {
    /// Looks up a product by its address.
    pub(crate) fn product(&self, key: &ProductKey) -> Result<Resolved<'_>, Failure> {
        let found = match self.solutions().product(key) {
            Some(product) => self.shown_as(&product)?,
            None => None,
        };
        found.ok_or_else(|| {
            Failure::new(ErrorCode::NotFound)
                .detail("ref")
                .with("ref", key.to_string())
        })
    }

    /// Returns the products called `name`, whoever their vendor is.
    pub(crate) fn products_named(&self, name: &str) -> Vec<&ProductKey> {
        let wanted = ProductKey::new(name, None);
        let products = self.solutions().products(|key| key.name() == wanted.name());
        products
            .filter_map(|product| match product.id {
                SolutionId::Product(key) => Some(key),
                SolutionId::Entry(_) => None,
            })
            .collect()
    }

    /// Returns what stands for `solution` in a list, or `None` if nothing describes it.
    pub(crate) fn shown_as<'a>(
        &'a self,
        solution: &Solution<'a>,
    ) -> Result<Option<Resolved<'a>>, Failure> {
        match solution.lead() {
            Some(lead) => self.shown_for(solution, lead),
            None => Ok(None),
        }
    }

    /// Returns the product that `row` names, unless only copies of one mirror name it. Otherwise
    /// returns the entry of `row`.
    pub(crate) fn shown_for<'a>(
        &'a self,
        solution: &Solution<'a>,
        row: &Row,
    ) -> Result<Option<Resolved<'a>>, Failure> {
        if row.product.is_none() || solution.is_only_copied_by(row) {
            return Ok(self.live_entry(&row.subject)?.map(Resolved::from));
        }
        let Some(lead) = solution.lead() else {
            return Ok(None);
        };
        let found = self.live_entry(&lead.subject)?;
        Ok(found.and_then(|found| {
            let spelled = found.entry.product()?;
            Some(Resolved::Product(Product {
                solution: solution.clone(),
                key: spelled.key(),
                name: spelled.name.into(),
                vendor: spelled.vendor.map(Into::into),
                updated: found.known.row_updated_at(lead),
            }))
        }))
    }

    /// Like [`Self::find`], but an entry that names a product stands for that product.
    pub(crate) fn find_solution(&self, text: &str) -> Result<Resolved<'_>, Failure> {
        let found = self.find(text)?;
        let subject = found.as_entry().map(ResolvedEntry::subject);
        let row = subject.and_then(|subject| self.derived.model.row(&subject));
        let Some(row) = row.filter(|row| row.product.is_some()) else {
            return Ok(found);
        };
        let product = self.shown_for(&self.solutions().of_row(row), row)?;
        Ok(product.unwrap_or(found))
    }

    /// Returns the solution that `found` is. An adoption is none: its users belong to what it adopts.
    pub(crate) fn solution_of<'a>(&'a self, found: &Resolved<'a>) -> Option<Solution<'a>> {
        match found {
            Resolved::Product(product) => Some(product.solution.clone()),
            Resolved::Entry(found) if found.is_adoption() => None,
            Resolved::Entry(found) => Some(self.solutions().of_entry(&found.subject())),
        }
    }

    /// Returns the address of the product if `subject` is an adoption of one, or else `county/slug`.
    pub(crate) fn solution_name(&self, subject: &Subject) -> String {
        let row = self.derived.model.row(subject);
        let adoption = row.filter(|row| row.adoption.is_some());
        match adoption.and_then(|row| row.product.as_ref()) {
            Some(product) => product.key.to_string(),
            None => self.qualified_name(&subject.0, &subject.1),
        }
    }

    /// Lazily reads what is said about a product: for each county, the first entry that has a summary
    /// or an address. Of equal mirrors, only the first is returned.
    pub(crate) fn statements<'a>(
        &'a self,
        product: &Product<'a>,
        lang: &'a str,
    ) -> impl Iterator<Item = Result<Statement, Failure>> + use<'a> {
        let mut reads = Shares::new(LONE_MAX);
        let mut quoted = BTreeSet::new();
        let mut mirrored = BTreeSet::new();
        let rows = product.solution.ranked_descriptions();
        rows.into_iter().filter_map(move |row| {
            let voice = self.derived.publisher(row.publisher())?.voice();
            // A county is quoted once as a user and once as the publisher of a mirror.
            let source = (voice, row.adoption.is_some());
            if quoted.contains(&source) || !reads.take(voice) {
                return None;
            }
            if let Some(mirror) = &row.mirror
                && !mirrored.insert(mirror.content)
            {
                return None;
            }

            let found = match self.live_entry(&row.subject) {
                Ok(found) => found?,
                Err(failure) => return Some(Err(failure)),
            };
            let statement = statement_of(&found, lang)?;
            quoted.insert(source);
            Some(Ok(statement))
        })
    }

    /// Returns the other products of the vendor of `product`.
    pub(crate) fn same_vendor(
        &self,
        product: &Product<'_>,
        lang: &str,
    ) -> Result<Vec<KnownSolution>, Failure> {
        let own = &product.key;
        if own.vendor().is_empty() {
            return Ok(Vec::new());
        }
        let is_sibling = |key: &ProductKey| key.vendor() == own.vendor() && key != own;
        self.known_solutions(self.solutions().products(is_sibling), lang)
    }

    /// Describes the most widely used of `solutions`, each of them once.
    pub(crate) fn known_solutions<'a>(
        &'a self,
        solutions: impl IntoIterator<Item = Solution<'a>>,
        lang: &str,
    ) -> Result<Vec<KnownSolution>, Failure> {
        let distinct: BTreeMap<_, _> = solutions
            .into_iter()
            .map(|solution| (solution.id.clone(), solution))
            .collect();
        let mut ranked: Vec<_> = distinct
            .values()
            .filter(|solution| solution.is_adoptable())
            .map(|solution| (solution, operator_names(&solution.users())))
            .collect();
        ranked.sort_by_key(|(_, users)| Reverse(users.len()));

        let mut lone = Shares::new(LONE_MAX);
        let mut listed = Vec::new();
        for (solution, users) in ranked {
            if listed.len() == LISTED_MAX {
                break;
            }
            let Some(lead) = solution.lead() else {
                continue;
            };
            let Some(publisher) = self.derived.publisher(lead.publisher()) else {
                continue;
            };
            if users.len() <= 1 && !lone.take(publisher.voice()) {
                continue;
            }
            if let Some(found) = self.shown_for(solution, lead)? {
                listed.push(self.known_solution(&found, users, lang));
            }
        }
        Ok(listed)
    }

    fn known_solution(
        &self,
        found: &Resolved<'_>,
        used_by: Vec<UntrustedText>,
        lang: &str,
    ) -> KnownSolution {
        let maker = match found {
            Resolved::Product(product) => product.vendor.clone(),
            Resolved::Entry(found) => match found.entry.mirror() {
                Some(mirror) => mirror.vendor().map(Into::into),
                None => Some(found.known.name().as_ref().into()),
            },
        };
        KnownSolution {
            reference: found.reference(),
            title: self.name(found, lang),
            maker,
            recalled: matches!(found, Resolved::Entry(found) if self.is_recalled(found)),
            used_by,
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
        mirror: crate::solutions::mirrors::mirror(&found.entry),
        licence: licence.map(Into::into),
        state: found.entry.state(),
    };
    let has_content =
        statement.summary.is_some() || statement.url.is_some() || statement.mirror.is_some();
    has_content.then_some(statement)
}
