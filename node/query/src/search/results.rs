//! Selects and ranks what a request finds, without reading any entry.

use std::time::Instant;

use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::search_limits::{HITS_MAX, OFFSET_MAX};
use kreisnetz_api::{ApiResponse, SearchData, SearchHit, SearchRequest, UntrustedText};
use kreisnetz_replica::Scope;
use kreisnetz_search::original_spelling;

use super::filters::bounded;
use super::index::WordMatches;
use super::named_task;
use super::order::{Order, Ranked, Ranker};
use super::selection::Selector;
use crate::QueryView;
use crate::solutions::item::silent_since;

/// Maximum number of weak results.
const RELATED_MAX: usize = 5;

pub(super) struct Results<'a> {
    view: &'a QueryView,
    started: Instant,
    /// The counts, without the hits.
    data: SearchData,
    pub(super) words: Option<WordMatches<'a>>,
    /// The requested hits, the best first.
    pub(super) hits: Vec<Ranked<'a>>,
    pub(super) first_rank: u64,
    pub(super) related: Vec<Ranked<'a>>,
}

impl<'a> Results<'a> {
    /// `default_limit` applies if the request has no `limit`.
    pub(super) fn of(
        view: &'a QueryView,
        request: &SearchRequest,
        default_limit: usize,
    ) -> Result<Self, Failure> {
        let started = Instant::now();
        let filters = view.filters(request)?;
        let order = Order::parse(request.sort.as_deref())?;
        let limit = match request.limit {
            Some(limit) => bounded("--limit", limit, HITS_MAX)?,
            None => default_limit,
        };
        let mut offset = bounded("--offset", request.offset, OFFSET_MAX)?;

        let mut words = None;
        let mut task = None;
        if !request.q.trim().is_empty() {
            words = Some(view.match_words(&request.q)?);
            task = named_task(&request.q);
        }

        let counted = if request.no_facets {
            Some(&[][..])
        } else {
            request.counted_facets
        };
        let selector = Selector::new(view, &filters, request.all, counted);
        let candidates = match &words {
            Some(words) => view.matching(&words.results, task, view.named_row(&request.q)),
            None => view.listed(|row| selector.may_count(row)),
        };
        let selection = selector.select(candidates);

        let mut hits = Vec::new();
        let mut related = Vec::new();
        if limit > 0 {
            let ranked = Ranker::new(view, order, words.is_some()).rank(&selection.hits);
            if let Some(last) = &request.after {
                offset += rank_of(view, last, &ranked)?;
            }
            hits.extend(ranked.into_iter().skip(offset).take(limit));
        }
        let is_past_end = offset > selection.hits.len();
        let has_next_page = offset.saturating_add(limit) < selection.hits.len();
        let is_last_page = limit > 0 && !is_past_end && !has_next_page;
        if is_last_page {
            let has_words = true;
            related = Ranker::new(view, Order::Relevance, has_words).rank(&selection.related);
            related.truncate(RELATED_MAX);
        }

        let with_files = selection.hits.iter().filter(|hit| hit.row.has_files());
        let signed = view.searched().filter_map(|(_, known)| known.last_signed());
        let data = SearchData {
            query: request.q.clone(),
            filters: filters.echoed,
            total: selection.hits.len() as u64,
            with_files: with_files.count() as u64,
            task: task.map(|task| task.id().to_owned()),
            hidden_expired: selection.expired,
            catalogs: signed.count() as u64,
            facets: selection.facets,
            ..SearchData::default()
        };
        Ok(Self {
            view,
            started,
            data,
            words,
            hits,
            first_rank: offset as u64 + 1,
            related,
        })
    }

    /// Returns the response with the described `items` and `related`, and its warnings.
    pub(super) fn respond(
        self,
        items: Vec<SearchHit>,
        related: Vec<SearchHit>,
    ) -> ApiResponse<SearchData> {
        let view = self.view;
        let mut data = SearchData {
            items,
            related,
            ..self.data
        };
        if let Some(words) = &self.words {
            describe_words(&mut data, words);
        }
        data.took_ms = u64::try_from(self.started.elapsed().as_millis()).unwrap_or(u64::MAX);

        let is_negated = |word: &str| {
            word.strip_prefix('-')
                .is_some_and(|rest| rest.starts_with(char::is_alphabetic))
        };
        let has_negation = data.query.split_whitespace().any(is_negated);
        let is_silent = |hit: &Ranked<'_>| {
            silent_since(hit.known, hit.row.mirror.is_some(), view.now).is_some()
        };
        let reports_silence = self.hits.iter().any(is_silent);

        let mut response = view.warn_if_out_of_touch(view.respond(data), reports_silence);
        if has_negation {
            response = response.warn(msg!("warning-minus_ignored"));
        }
        if self.words.is_some_and(|words| !words.is_complete) {
            response = response.warn(msg!("warning-index_rebuilding"));
        }
        response
    }
}

/// Returns the place of the entry `reference` among `ranked`, counted from 1.
fn rank_of(view: &QueryView, reference: &str, ranked: &[Ranked<'_>]) -> Result<usize, Failure> {
    let key = view.resolve_text(reference, Scope::Exact)?.key;
    let position = ranked.iter().position(|one| one.row.entry_key == key);
    let position = position.ok_or_else(|| {
        failure!("error-not_found-after", ref = reference).hint(msg!("hint-not_found-after"))
    })?;
    Ok(position + 1)
}

/// Adds to `data` how the words were understood.
fn describe_words(data: &mut SearchData, words: &WordMatches<'_>) {
    let results = &words.results;
    data.words = results
        .words
        .iter()
        .map(|word| word.as_str().into())
        .collect();
    data.corrections = results
        .corrections
        .iter()
        .filter_map(|word| written_form(word, data.items.iter().chain(&data.related)))
        .collect();
    data.corrections.dedup();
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
            .chain(&hit.in_document)
    });
    texts
        .find_map(|text| original_spelling(word, text.as_untrusted()))
        .map(UntrustedText::from)
}
