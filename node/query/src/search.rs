//! The `search` query: lists and searches of our own and all members' catalogs.
//!
//! `candidates` collects the solutions that have the words, or all of them for a list. `selection`
//! applies the filters and counts the facets, and `order` ranks what remains. All three read the
//! rows of the read model. Only the words are looked up in the index. `results` runs these steps, for
//! a page of hits or for a whole `list`.

mod candidates;
pub(crate) mod filters;
pub(crate) mod index;
pub(crate) mod list;
mod order;
mod results;
mod selection;
mod share;

use std::collections::BTreeSet;

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::Language;
use kreisnetz_api::search_limits::{HITS_MAX, OFFSET_MAX};
use kreisnetz_api::{
    ApiResponse, ApiResult, CountyRequest, Offers, Programme, SearchData, SearchHit, SearchRequest,
    UntrustedText,
};
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::reference::Reference;
use kreisnetz_entries::schema::{self, Listing};
use kreisnetz_entries::task::{self, Task};
use kreisnetz_identity::PublisherId;
use kreisnetz_replica::LiveEntry;
use kreisnetz_replica::Scope;
use kreisnetz_replica::derived::{KnownPublisher, Row};
use kreisnetz_replica::index::file_content;

use self::order::{Order, Ranked, Ranker};
use self::results::Results;
use self::selection::Selector;
use crate::search::filters::{Filters, PUBLISHER, bounded};
use crate::search::index::WordMatches;
use crate::solutions::availability;
use crate::solutions::tasks::suggest_task;
use crate::{Context, QueryView};

const DEFAULT_LIMIT: u64 = 20;

/// How the hits of a search are described.
#[derive(Clone, Copy, Default)]
struct Style<'a> {
    lang: Language,
    words: Option<&'a WordMatches<'a>>,
}

/// Returns all entries that `request` finds, or `None` if it has neither words nor filters.
pub(crate) fn filtered_keys(
    view: &QueryView,
    request: &SearchRequest,
) -> Result<Option<BTreeSet<EntryKey>>, Failure> {
    let filters = view.filters(request)?;
    let selector = Selector::new(view, &filters, request.all, Some(&[]));
    let candidates = if !request.q.trim().is_empty() {
        let words = view.match_words(&request.q)?;
        view.matching(
            &words.results,
            named_task(&request.q),
            view.named_row(&request.q),
        )
    } else if filters.echoed.is_empty() {
        return Ok(None);
    } else {
        view.listed(|row| selector.may_count(row))
    };
    let hits = selector.select(candidates).hits;
    Ok(Some(
        hits.iter().map(|hit| hit.row.entry_key.clone()).collect(),
    ))
}

impl QueryView {
    /// Lists or searches the catalogs. An empty result is not an error.
    ///
    /// # Errors
    ///
    /// `usage` for an invalid value, `not_found` or `ambiguous` for a bad publisher name,
    /// `store_damaged`. With words also `node_busy` if the index is unreadable.
    pub fn search(&self, request: &SearchRequest) -> Result<ApiResponse<SearchData>, Failure> {
        let results = Results::of(self, request, DEFAULT_LIMIT as usize)?;
        let style = Style {
            lang: request.lang,
            words: results.words.as_ref(),
        };
        let items = self.hits(&results.hits, results.first_rank, style)?;
        let related = self.hits(&results.related, 1, style)?;
        Ok(results.respond(items, related))
    }

    /// Returns the visible row whose reference is `words`.
    fn named_row(&self, words: &str) -> Option<&Row> {
        let reference = Reference::qualified(words.trim())?;
        let row = self
            .derived
            .model
            .row(&self.resolve(&reference, Scope::Browse).ok()?.key)?;
        self.solutions().is_visible(row).then_some(row)
    }

    /// Counts the entries of the network. Every command that states their number uses this, so it
    /// is the length of the list without filters.
    pub fn listed_entries(&self) -> u64 {
        self.count_listed(&Filters::default(), self.derived.model.rows())
    }

    /// Counts the entries that a list of what `known` has published contains.
    pub(crate) fn count_published(&self, known: &KnownPublisher) -> u64 {
        let mut filters = Filters::default();
        filters
            .facets
            .insert(PUBLISHER.to_owned(), vec![known.stable_slug()]);
        // A rival for the same AGS has the same slug.
        let rows = self.derived.model.catalog(known.identity.publisher());
        self.count_listed(&filters, rows)
    }

    fn count_listed<'a>(&'a self, filters: &Filters, rows: impl Iterator<Item = &'a Row>) -> u64 {
        let selector = Selector::new(self, filters, false, Some(&[]));
        let wanted = rows.filter(|row| selector.may_count(row));
        let candidates = self.candidates(self.solutions().shown(wanted));
        selector.select(candidates).hits.len() as u64
    }

    /// Lists what the publisher `id` has made, offers or asks.
    pub(crate) fn offers(
        &self,
        id: PublisherId,
        request: &CountyRequest,
    ) -> Result<Offers, Failure> {
        let limit = bounded("--limit", request.limit.unwrap_or(DEFAULT_LIMIT), HITS_MAX)?;
        let offset = bounded("--offset", request.offset, OFFSET_MAX)?;

        let today = self.today();
        let candidates = self.listed(|row| {
            *row.publisher() == id
                && row.mirror.is_none()
                && row
                    .kind
                    .is_none_or(|kind| schema::of(kind).listing >= Listing::Publisher)
                && row.expires.is_none_or(|last| last >= today)
        });
        let reusable = candidates
            .iter()
            .filter(|one| availability::is_on_offer(one.row));

        let ranked = Ranker::new(self, Order::Relevance, false).rank(&candidates);
        let page: Vec<_> = ranked.into_iter().skip(offset).take(limit).collect();
        let style = Style {
            lang: request.lang,
            ..Style::default()
        };
        Ok(Offers {
            total: candidates.len() as u64,
            reusable: reusable.count() as u64,
            items: self.hits(&page, request.offset + 1, style)?,
        })
    }

    /// Describes the first `limit` solutions of `rows`, in the order of a list.
    pub(crate) fn best_of<'a>(
        &'a self,
        rows: impl Iterator<Item = &'a Row>,
        limit: usize,
        lang: Language,
    ) -> Result<Vec<SearchHit>, Failure> {
        let candidates = self.candidates(rows);
        let mut ranked = Ranker::new(self, Order::Relevance, false).rank(&candidates);
        ranked.truncate(limit);

        let style = Style {
            lang,
            ..Style::default()
        };
        self.hits(&ranked, 1, style)
    }

    /// Returns the publishers whose catalogs are searched: all members and our own publisher.
    pub(crate) fn searched(&self) -> impl Iterator<Item = (&PublisherId, &KnownPublisher)> {
        self.derived
            .publishers
            .iter()
            .filter(|(id, _)| self.membership.is_member_or_own(id))
    }

    fn hits(
        &self,
        ranked: &[Ranked<'_>],
        first_rank: u64,
        style: Style<'_>,
    ) -> Result<Vec<SearchHit>, Failure> {
        let mut hits = Vec::with_capacity(ranked.len());
        for (rank, one) in (first_rank..).zip(ranked) {
            // The entry may have been withdrawn since the snapshot was taken.
            let Some(found) = self.live_entry(&one.row.entry_key)? else {
                continue;
            };

            let snippet = match style.words {
                Some(words) => words.snippet(one.row, style.lang)?,
                None => None,
            };
            let mut in_document = Vec::new();
            if let Some(words) = style.words
                && one.is_mention()
            {
                let content = file_content(&found.entry);
                in_document.extend(
                    words
                        .results
                        .found_in(&content)
                        .into_iter()
                        .map(UntrustedText::from),
                );
            }
            hits.push(SearchHit {
                in_document,
                score: one.score(),
                snippet: snippet.as_ref().map(|snippet| snippet.text.as_str().into()),
                marks: snippet.map(|snippet| snippet.matches).unwrap_or_default(),
                ..self.list_row(&found, rank, style.lang)?
            });
        }
        Ok(hits)
    }

    /// Describes `found` for a list without words.
    pub(crate) fn list_row(
        &self,
        found: &LiveEntry<'_>,
        rank: u64,
        lang: Language,
    ) -> Result<SearchHit, Failure> {
        let mut programme = None;
        if found.entry.kind() == Some(Kind::Programme)
            && let Some(body) = found.entry.body()
        {
            let results = self.related(&self.solutions().of_entry(&found.key()), lang)?;
            programme = Some(Programme {
                body: self.body(body),
                results: results.len() as u64,
            });
        }
        let users = self.users(found);
        Ok(SearchHit {
            entry: self.item_with_users(found, &users, lang),
            usage: self.usage_among(found, &users, lang)?,
            programme,
            rank,
            score: 0.0,
            snippet: None,
            marks: Vec::new(),
            in_document: Vec::new(),
        })
    }
}

impl crate::Query for SearchRequest {
    fn run(&self, context: &Context<'_>) -> ApiResult<SearchData> {
        context.catalogs.search(self)
    }
}

/// Returns the task that the words of a search name.
fn named_task(words: &str) -> Option<&'static Task> {
    task::by_label(words).or_else(|| suggest_task(words))
}
