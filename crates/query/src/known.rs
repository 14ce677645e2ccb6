//! The `known` query: suggestions for somebody who records a product.
//!
//! Similar names, repositories and words are compared only here. They never join entries.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{ApiResult, KnownData, KnownRequest, KnownSolution, SearchRequest};
use kreisnetz_entries::ProductKey;
use kreisnetz_entries::kind::Kind;
use kreisnetz_replica::derived::{Subject, links};

use super::tasks::suggest_task;
use super::{Context, Query, QueryView};

/// Maximum number of solutions that are suggested for one product.
const SUGGESTIONS_MAX: usize = 3;

impl QueryView {
    pub fn known(&self, request: &KnownRequest) -> Result<KnownData, Failure> {
        let key = ProductKey::new(&request.name, request.vendor.as_deref());
        let entries = self.derived.products.by_key(&key).unwrap_or_default();
        let mut candidates = self.resembling(&key);
        candidates.extend(self.linked(request.url.as_deref().and_then(links::source_key))?);
        candidates.extend(self.assets_named(&request.name)?);
        candidates.retain(|subject| subject.0 != self.membership.own && !entries.contains(subject));
        let mut solutions = self.known_solutions(candidates.iter(), "de")?;
        if self.is_shared(&key) {
            solutions.clear();
        }
        solutions.truncate(SUGGESTIONS_MAX);

        let chosen = entries
            .first()
            .and_then(|lead| Some(self.product_tasks(lead).first()?.0));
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
            .products
            .key(ours)
            .filter(|key| !self.is_shared(key))
        else {
            return Ok(None);
        };
        Ok(self
            .known_solutions(self.resembling(key).iter(), lang)?
            .into_iter()
            .next())
    }

    /// Whether another publisher names exactly this product.
    fn is_shared(&self, key: &ProductKey) -> bool {
        let entries = self.derived.products.by_key(key).unwrap_or_default();
        entries.iter().any(|entry| entry.0 != self.membership.own)
    }

    /// Returns an entry of each similar product that we do not list ourselves.
    fn resembling(&self, key: &ProductKey) -> Vec<Subject> {
        let products = &self.derived.products;
        let similar = products.all().filter(|(other, lead)| {
            key.resembles(other)
                && products
                    .entries(lead)
                    .iter()
                    .all(|entry| entry.0 != self.membership.own)
        });
        similar.map(|(_, lead)| lead.clone()).collect()
    }

    /// Returns the assets whose title is `name`, or begins with it and a colon.
    fn assets_named(&self, name: &str) -> Result<Vec<Subject>, Failure> {
        let request = SearchRequest {
            q: name.to_owned(),
            kind: vec![Kind::Asset.to_string()],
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
                found.push(self.find(&hit.entry.reference)?.subject());
            }
        }
        Ok(found)
    }
}

impl Query for KnownRequest {
    fn run(&self, context: &Context<'_>) -> ApiResult<KnownData> {
        Ok(context.catalogs.respond(context.catalogs.known(self)?))
    }
}
