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
        let mut filters = self.filters(request)?;

        // `node` and `vouch` entries are only found if their kind is requested.
        filters.facets.entry("kind".to_owned()).or_insert_with(|| {
            let listed = schema::names(|schema| schema.listing != Listing::Hidden);
            let kinds = listed.into_iter().chain([OTHER_KINDS]);
            kinds.map(str::to_owned).collect()
        });
        let silent = self
            .searched()
            .filter(|(_, known)| known.is_silent(self.now));
        let silent = silent.map(|(id, _)| *id.as_bytes()).collect();
        let query = Query {
            text: request.q.clone(),
            filters: filters.facets,
            updated_since: filters.updated_since,
            allowed_publishers: Some(self.searched().map(|(id, _)| *id.as_bytes()).collect()),
            allied_publishers: self.publishers_of_one_county(),
            excluded: Vec::new(),
            solutions: self.derived.products.hits(),
            sort: parse_sort(request.sort.as_deref())?,
            weights: match request.sort.as_deref() {
                Some(SIMILAR) => self.similarity_scores(),
                _ => Vec::new(),
            },
            limit: bounded("--limit", request.limit.unwrap_or(DEFAULT_LIMIT), HITS_MAX)?,
            offset: bounded("--offset", request.offset, OFFSET_MAX)?,
            still_used: self.still_used(&silent),
            silent_publishers: silent,
            hide_expired: !request.all,
            without_facets: request.without_facets,
            // An empty query lists all entries, so do not collapse hits.
            collapse: !request.q.trim().is_empty(),
            now: i64::try_from(self.now.as_seconds()).ok(),
            lang: request.lang.clone(),
        };
        let found = self.search_index(&query)?;
        let items = self.hits(&found.hits, request)?;
        let related = self.hits(&found.related, request)?;
        let shown = || items.iter().chain(&related);
        let mut corrections = Vec::from_iter(
            found
                .corrections
                .iter()
                .filter_map(|word| written_form(word, shown())),
        );
        corrections.dedup();
        let named = (query.collapse && query.offset == 0 && query.limit > 0)
            .then(|| named_task(&request.q))
            .flatten();
        let lang = request.lang.as_deref().unwrap_or("en");
        let signed = || (self.searched()).filter_map(|(_, known)| known.last_signed());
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
            task: named
                .map(|task| self.task_page(task, self.own_county(), lang))
                .transpose()?,
            items,
            related,
        };
        let is_silent = data
            .items
            .iter()
            .any(|hit| hit.entry.silent_since.is_some());
        let response = self.warn_if_out_of_touch(self.respond(data), is_silent);
        Ok(if self.index.state() == IndexState::Complete {
            response
        } else {
            response.warn("index_rebuilding", None)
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
        let (ledger, today) = (&self.derived.adoptions, self.today());
        let confirms = |adoption: &Adoption| {
            adoption.class(today) == AdoptionClass::Confirmed
                && self.membership.is_member_or_own(&adoption.adopter)
                && !silent.contains(adoption.adopter.as_bytes())
        };
        let subjects = ledger.all().map(|(subject, _)| subject);
        BTreeSet::from_iter(subjects.filter(|subject| silent.contains(subject.0.as_bytes())))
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
        let live = |publisher: PublisherKey, slug: &str| {
            slug.parse().map_or(Ok(None), |slug| {
                self.live_entry(&(PublisherId::from_bytes(publisher), slug))
            })
        };
        let mut items = Vec::with_capacity(found.len());
        for (rank, hit) in (request.offset + 1..).zip(found) {
            // The index may still contain an entry that was just withdrawn.
            let Some(entry) = live(hit.publisher, &hit.slug)? else {
                continue;
            };
            if let Some((publisher, slug)) = &hit.found_in
                && live(*publisher, slug)?.is_none()
            {
                continue;
            }
            // A search within one catalog lists that county's own statements.
            let entry = if request.publisher.is_empty() {
                self.as_solution(entry)
            } else {
                entry
            };
            // A product's snippet would not say whose text it is.
            let snippet = Some(&hit.snippet).filter(|it| !it.text.is_empty() && !entry.is_product);
            items.push(SearchHit {
                usage: self.usage(&entry, request.lang.as_deref().unwrap_or("en"))?,
                entry: self.item(&entry, request.lang.as_deref()),
                rank,
                score: hit.score,
                snippet: snippet.map(|it| it.text.as_str().into()),
                marks: snippet.map(|it| it.matches.clone()).unwrap_or_default(),
            });
        }
        Ok(items)
    }
}

impl crate::Query for SearchRequest {
    fn run(&self, context: &Context<'_>) -> ApiResult<SearchData> {
        context.catalogs.search(self)
    }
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
