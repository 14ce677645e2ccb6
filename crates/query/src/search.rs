//! The `search` query: full-text search over our own and all members' catalogs.

use super::tasks::suggest_task;
use kreisnetz_entries::task::{self, Task};
use std::collections::{BTreeMap, BTreeSet};
use std::time::Instant;

use kreisnetz_api::facets::OTHER_KINDS;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::{
    ApiResponse, ApiResult, FacetValue, SearchData, SearchHit, SearchRequest, UntrustedText,
};
use kreisnetz_entries::schema::{self, Listing};
use kreisnetz_identity::PublisherId;
use kreisnetz_search::limits::{HITS_MAX, OFFSET_MAX};
use kreisnetz_search::{Hit, PublisherKey, Query, original_spelling};

use super::filters::{SIMILAR, invalid_value, parse_sort};
use super::resolve::ResolvedEntry;
use super::{Context, QueryView};
use kreisnetz_replica::derived::{Adoption, AdoptionClass, KnownPublisher};
use kreisnetz_replica::index::{IndexState, hidden};
use kreisnetz_system::clock::moment_of;

const DEFAULT_LIMIT: u64 = 20;

impl QueryView {
    /// Searches the index. An empty result is not an error.
    ///
    /// # Errors
    ///
    /// `usage` for an invalid value, `not_found` or `ambiguous` for a bad publisher name,
    /// `store_damaged`.
    pub fn search(&self, request: &SearchRequest) -> Result<ApiResponse<SearchData>, Failure> {
        let started = Instant::now();
        let filters = self.filters(request)?;
        let query = self.index_query(request, filters.facets, filters.updated_since)?;
        let found = self.search_index(&query)?;

        let items = self.hits(&found.hits, request)?;
        let related = self.hits(&found.related, request)?;
        let mut corrections: Vec<_> = found
            .corrections
            .iter()
            .filter_map(|word| written_form(word, items.iter().chain(&related)))
            .collect();
        corrections.dedup();

        let is_first_page = query.offset == 0 && query.limit > 0;
        let task = if has_words(request) && is_first_page {
            named_task(&request.q)
        } else {
            None
        };
        let lang = request.lang.as_deref().unwrap_or("en");
        let is_silent = items.iter().any(|hit| hit.entry.silent_since.is_some());
        let signed = || self.searched().filter_map(|(_, known)| known.last_signed());
        let data = SearchData {
            query: request.q.clone(),
            words: found.words.into_iter().map(UntrustedText::from).collect(),
            corrections,
            filters: filters.echoed,
            total: found.total,
            hidden_expired: found.hidden_expired,
            catalogs: signed().count() as u64,
            oldest_catalog: signed().min().map(moment_of),
            newest_catalog: signed().max().map(moment_of),
            took_ms: u64::try_from(started.elapsed().as_millis()).unwrap_or(u64::MAX),
            facets: public_facets(found.facets),
            task: task
                .map(|task| self.task_page(task, self.own_county(), lang))
                .transpose()?,
            items,
            related,
        };

        let mut response = self.warn_if_out_of_touch(self.respond(data), is_silent);
        if self.index.state() != IndexState::Complete {
            response = response.warn("index_rebuilding", None);
        }
        Ok(response)
    }

    /// Translates `request` and its validated filters into a query for the index.
    fn index_query(
        &self,
        request: &SearchRequest,
        mut facets: BTreeMap<String, Vec<String>>,
        updated_since: Option<i64>,
    ) -> Result<Query, Failure> {
        let sort = parse_sort(request.sort.as_deref())?;
        let limit = bounded("--limit", request.limit.unwrap_or(DEFAULT_LIMIT), HITS_MAX)?;
        let offset = bounded("--offset", request.offset, OFFSET_MAX)?;

        // `node` and `vouch` entries are only found if their kind is requested.
        facets.entry("kind".to_owned()).or_insert_with(listed_kinds);
        let weights = match request.sort.as_deref() {
            Some(SIMILAR) => self.similarity_scores(),
            _ => Vec::new(),
        };
        let silent: BTreeSet<PublisherKey> = self
            .searched()
            .filter(|(_, known)| known.is_silent(self.now))
            .map(|(id, _)| *id.as_bytes())
            .collect();

        Ok(Query {
            text: request.q.clone(),
            filters: facets,
            updated_since,
            allowed_publishers: Some(self.searched().map(|(id, _)| *id.as_bytes()).collect()),
            allied_publishers: self.publishers_of_one_county(),
            excluded: Vec::new(),
            solutions: self.derived.products.hits(),
            sort,
            weights,
            limit,
            offset,
            still_used: self.still_used(&silent),
            silent_publishers: silent,
            hide_expired: !request.all,
            without_facets: request.without_facets,
            // An empty query lists all entries, so do not collapse hits.
            collapse: has_words(request),
            now: i64::try_from(self.now.as_seconds()).ok(),
            lang: request.lang.clone(),
        })
    }

    /// Groups the publishers that belong to the same county. Counties with a single publisher are
    /// omitted.
    fn publishers_of_one_county(&self) -> Vec<Vec<PublisherKey>> {
        let mut voices: Vec<_> = self
            .searched()
            .map(|(id, known)| (known.voice(), id))
            .collect();
        voices.sort_unstable();
        voices
            .chunk_by(|one, other| one.0 == other.0)
            .filter(|group| group.len() > 1)
            .map(|group| group.iter().map(|(_, id)| *id.as_bytes()).collect())
            .collect()
    }

    /// Returns the entries of inactive publishers that active members still use.
    fn still_used(&self, silent: &BTreeSet<PublisherKey>) -> Vec<(PublisherKey, String)> {
        let today = self.today();
        let confirms = |adoption: &Adoption| {
            adoption.class(today) == AdoptionClass::Confirmed
                && self.membership.is_member_or_own(&adoption.adopter)
                && !silent.contains(adoption.adopter.as_bytes())
        };
        let of_silent: BTreeSet<_> = self
            .derived
            .adoptions
            .all()
            .map(|(subject, _)| subject)
            .filter(|subject| silent.contains(subject.0.as_bytes()))
            .collect();
        of_silent
            .into_iter()
            .filter(|subject| self.derived.products.lead(subject) == *subject)
            .filter(|subject| {
                let users = self.derived.users(subject, &self.membership);
                users.iter().any(|(_, adoption)| confirms(adoption))
            })
            .map(|(publisher, slug)| (*publisher.as_bytes(), slug.to_string()))
            .collect()
    }

    /// Returns the publishers whose catalogs are searched: all members and our own publisher.
    pub(super) fn searched(&self) -> impl Iterator<Item = (&PublisherId, &KnownPublisher)> {
        self.derived
            .publishers
            .iter()
            .filter(|(id, _)| self.membership.is_member_or_own(id))
    }

    fn hits(&self, found: &[Hit], request: &SearchRequest) -> Result<Vec<SearchHit>, Failure> {
        let lang = request.lang.as_deref();
        let mut items = Vec::with_capacity(found.len());
        for (rank, hit) in (request.offset + 1..).zip(found) {
            let Some(mut entry) = self.live_hit(hit)? else {
                continue;
            };
            // A search within one catalog lists that county's own statements.
            if request.publisher.is_empty() {
                entry = self.as_solution(entry);
            }

            // A product's snippet would not say whose text it is.
            let has_snippet = !hit.snippet.text.is_empty() && !entry.is_product;
            let snippet = has_snippet.then_some(&hit.snippet);
            items.push(SearchHit {
                usage: self.usage(&entry, lang.unwrap_or("en"))?,
                entry: self.item(&entry, lang),
                rank,
                score: hit.score,
                snippet: snippet.map(|snippet| snippet.text.as_str().into()),
                marks: snippet
                    .map(|snippet| snippet.matches.clone())
                    .unwrap_or_default(),
            });
        }
        Ok(items)
    }

    /// Returns the entry of `hit`, unless it or the entry in which the words were found is gone. The
    /// index may still contain an entry that was just withdrawn.
    fn live_hit(&self, hit: &Hit) -> Result<Option<ResolvedEntry<'_>>, Failure> {
        let Some(entry) = self.indexed_entry(hit.publisher, &hit.slug)? else {
            return Ok(None);
        };
        if let Some((publisher, slug)) = &hit.found_in
            && self.indexed_entry(*publisher, slug)?.is_none()
        {
            return Ok(None);
        }
        Ok(Some(entry))
    }

    fn indexed_entry(
        &self,
        publisher: PublisherKey,
        slug: &str,
    ) -> Result<Option<ResolvedEntry<'_>>, Failure> {
        let Ok(slug) = slug.parse() else {
            return Ok(None);
        };
        self.live_entry(&(PublisherId::from_bytes(publisher), slug))
    }
}

impl crate::Query for SearchRequest {
    fn run(&self, context: &Context<'_>) -> ApiResult<SearchData> {
        context.catalogs.search(self)
    }
}

fn has_words(request: &SearchRequest) -> bool {
    !request.q.trim().is_empty()
}

/// Returns the kinds that are searched if the request names none.
fn listed_kinds() -> Vec<String> {
    let listed = schema::names(|schema| schema.listing != Listing::Hidden);
    let kinds = listed.into_iter().chain([OTHER_KINDS]);
    kinds.map(str::to_owned).collect()
}

/// Returns a normalised word as one of `hits` writes it. So only words of live entries are shown.
fn written_form<'a>(
    word: &str,
    hits: impl Iterator<Item = &'a SearchHit>,
) -> Option<UntrustedText> {
    let mut texts = hits.flat_map(|hit| {
        [&hit.entry.title]
            .into_iter()
            .chain(&hit.entry.summary)
            .chain(&hit.snippet)
    });
    texts
        .find_map(|text| original_spelling(word, text.as_untrusted()))
        .map(UntrustedText::from)
}

/// Returns the task that the words of a search name.
fn named_task(words: &str) -> Option<&'static Task> {
    task::by_label(words).or_else(|| suggest_task(words))
}

/// Drops the internal facets that exist only for filtering.
fn public_facets(
    facets: BTreeMap<String, Vec<(String, u64)>>,
) -> BTreeMap<String, Vec<FacetValue>> {
    let facets = facets
        .into_iter()
        .filter(|(name, _)| !hidden::contains(name));
    facets
        .map(|(name, values)| {
            (
                name,
                values
                    .into_iter()
                    .map(|(value, count)| FacetValue { value, count })
                    .collect(),
            )
        })
        .collect()
}

fn bounded(flag: &str, number: u64, limit: usize) -> Result<usize, Failure> {
    let valid = usize::try_from(number)
        .ok()
        .filter(|number| *number <= limit);
    valid.ok_or_else(|| invalid_value(flag, &number.to_string(), &format!("0..{limit}")))
}
