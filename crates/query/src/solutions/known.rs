//! The `known` query: suggestions for somebody who records a product.
//!
//! Similar names, repositories and words are compared only here. They never join entries.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{ApiResult, KnownData, KnownRequest, KnownSolution, SearchRequest};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::product::{self, ProductKey};
use kreisnetz_replica::derived::{Key, Solution, SolutionId, Subject};

use crate::solutions::tasks::suggest_task;
use crate::solutions::usage::operator_names;
use crate::solutions::well_known;
use crate::{Context, Query, QueryView};

/// Maximum number of solutions that are suggested for one product.
const SUGGESTIONS_MAX: usize = 3;
/// Maximum number of products whose entry is read to compare its name.
const COMPARED_MAX: usize = 50;

impl QueryView {
    pub fn known(&self, request: &KnownRequest) -> Result<KnownData, Failure> {
        let key = ProductKey::new(&request.name, request.vendor.as_deref());
        let all = self.solutions();
        let mut candidates = self.resembling(&request.name)?;
        if let Some(source) = request.url.as_deref().and_then(Key::source) {
            let foreign = self.linked(&source, |row| *row.publisher() != self.membership.own);
            candidates.extend(foreign.into_iter().map(|row| all.of_row(row)));
        }
        candidates.extend(self.assets_named(&request.name)?);
        candidates.retain(|candidate| candidate.id != SolutionId::Product(&key));

        let mut solutions = self.worth_joining(&key, candidates, "de")?;
        solutions.truncate(SUGGESTIONS_MAX);

        let chosen = all
            .product(&key)
            .and_then(|product| Some(product.tasks().first()?.task));
        let by_list = || {
            let listed = well_known::find(&request.name, request.vendor.as_deref())?;
            listed.tasks.first().copied()
        };
        let by_words = || suggest_task(request.purpose.as_deref()?);

        Ok(KnownData {
            solutions,
            task: chosen
                .or_else(by_list)
                .or_else(by_words)
                .or_else(|| suggest_task(&request.name))
                .map(|task| task.id().to_owned()),
        })
    }

    /// Returns the most widely used product that our use of the product `name` may be.
    pub(crate) fn suggestion(
        &self,
        ours: &Subject,
        name: &str,
        lang: &str,
    ) -> Result<Option<KnownSolution>, Failure> {
        let Some(key) = self.derived.model.product_of(ours) else {
            return Ok(None);
        };
        let others = self.worth_joining(key, self.resembling(name)?, lang)?;
        Ok(others.into_iter().next())
    }

    /// Describes those `candidates` that have at least as many users as the product `key` has besides
    /// us. Of two camps of spellings, the smaller one is thus offered the larger.
    fn worth_joining<'a>(
        &'a self,
        key: &ProductKey,
        candidates: Vec<Solution<'a>>,
        lang: &str,
    ) -> Result<Vec<KnownSolution>, Failure> {
        let product = self.solutions().product(key);
        let mut users: Vec<_> = product.iter().flat_map(Solution::users).collect();
        users.retain(|one| *one.row.publisher() != self.membership.own);
        let camp = operator_names(&users).len();

        let mut solutions = self.known_solutions(candidates, lang)?;
        solutions.retain(|other| other.used_by.len() >= camp);
        Ok(solutions)
    }

    /// Returns the products with a similar name that we do not use ourselves. The vendor is ignored,
    /// because offices name the maker, a reseller or an abbreviation.
    fn resembling(&self, name: &str) -> Result<Vec<Solution<'_>>, Failure> {
        // A key has lost the gaps between its words, so it only narrows down the entries to read.
        let letters = |key: &ProductKey| key.name().replace(|c: char| !c.is_alphanumeric(), "");
        let ours = letters(&ProductKey::new(name, None));
        let overlapping = self.solutions().products(|other| {
            let theirs = letters(other);
            theirs.contains(&ours) || ours.contains(&theirs)
        });

        let mut similar = Vec::new();
        for candidate in overlapping.take(COMPARED_MAX) {
            let mut rows = candidate.descriptions();
            if rows.all(|row| *row.publisher() != self.membership.own || row.mirror.is_some())
                && let Some(lead) = candidate.lead()
                && let Some(found) = self.live_entry(&lead.subject)?
                && let Some(other) = found.entry.product()
                && product::names_resemble(name, other.name)
            {
                similar.push(candidate);
            }
        }
        Ok(similar)
    }

    /// Returns the others' assets whose title is `name`, or begins with it and a colon.
    fn assets_named(&self, name: &str) -> Result<Vec<Solution<'_>>, Failure> {
        let request = SearchRequest {
            q: name.to_owned(),
            kind: vec![Kind::Asset.to_string()],
            counted_facets: Some(&[]),
            ..SearchRequest::default()
        };
        let mut found = Vec::new();
        for hit in self.search(&request)?.data.items {
            let title = hit
                .entry
                .title
                .as_untrusted()
                .split(':')
                .next()
                .unwrap_or_default();
            if ProductKey::new(title, None) == ProductKey::new(name, None) {
                found.extend(self.solution_of(&self.find(&hit.entry.reference)?));
            }
        }
        found.retain(|solution| {
            let mut rows = solution.descriptions();
            rows.any(|row| *row.publisher() != self.membership.own)
        });
        Ok(found)
    }
}

impl Query for KnownRequest {
    fn run(&self, context: &Context<'_>) -> ApiResult<KnownData> {
        Ok(context.catalogs.respond(context.catalogs.known(self)?))
    }
}
