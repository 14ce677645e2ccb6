//! The `known` query: suggestions for somebody who records a product.
//!
//! Similar names, repositories and words are compared only here. They never join entries.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{ApiResult, KnownData, KnownRequest, KnownSolution, SearchRequest};
use kreisnetz_entries::ProductKey;
use kreisnetz_entries::kind::Kind;
use kreisnetz_replica::derived::{Key, Solution, SolutionId, Subject};

use super::tasks::suggest_task;
use super::{Context, Query, QueryView};

/// Maximum number of solutions that are suggested for one product.
const SUGGESTIONS_MAX: usize = 3;

impl QueryView {
    pub fn known(&self, request: &KnownRequest) -> Result<KnownData, Failure> {
        let key = ProductKey::new(&request.name, request.vendor.as_deref());
        let all = self.solutions();
        let mut candidates: Vec<_> = self.resembling(&key).collect();
        if let Some(source) = request.url.as_deref().and_then(Key::source) {
            let foreign = self.linked(&source, |row| *row.publisher() != self.membership.own);
            candidates.extend(foreign.into_iter().map(|row| all.of_row(row)));
        }
        candidates.extend(self.assets_named(&request.name)?);
        candidates.retain(|candidate| candidate.id != SolutionId::Product(&key));

        let mut solutions = self.known_solutions(candidates, "de")?;
        if self.is_shared(&key) {
            solutions.clear();
        }
        solutions.truncate(SUGGESTIONS_MAX);

        let chosen = all
            .product(&key)
            .and_then(|product| Some(product.tasks().first()?.task));
        let by_words = || suggest_task(request.purpose.as_deref()?);

        Ok(KnownData {
            solutions,
            task: chosen
                .or_else(by_words)
                .or_else(|| suggest_task(&request.name))
                .map(|task| task.id().to_owned()),
        })
    }

    /// Returns the most widely used product that ours may be, if nobody else names it as we do.
    pub(super) fn suggestion(
        &self,
        ours: &Subject,
        lang: &str,
    ) -> Result<Option<KnownSolution>, Failure> {
        let Some(key) = self
            .derived
            .model
            .product_of(ours)
            .filter(|key| !self.is_shared(key))
        else {
            return Ok(None);
        };
        Ok(self
            .known_solutions(self.resembling(key), lang)?
            .into_iter()
            .next())
    }

    /// Whether another publisher names exactly this product.
    fn is_shared(&self, key: &ProductKey) -> bool {
        let product = self.solutions().product(key);
        let mut rows = product
            .into_iter()
            .flat_map(|product| product.descriptions());
        rows.any(|row| *row.publisher() != self.membership.own)
    }

    /// Returns the similar products that we do not list ourselves.
    fn resembling<'a>(&'a self, key: &ProductKey) -> impl Iterator<Item = Solution<'a>> {
        let similar = self.solutions().products(|other| key.resembles(other));
        similar.filter(|product| {
            let mut rows = product.descriptions();
            rows.all(|row| *row.publisher() != self.membership.own)
        })
    }

    /// Returns the others' assets whose title is `name`, or begins with it and a colon.
    fn assets_named(&self, name: &str) -> Result<Vec<Solution<'_>>, Failure> {
        let request = SearchRequest {
            q: name.to_owned(),
            kind: vec![Kind::Asset.to_string()],
            without_facets: true,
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
