//! Open support requests, and the counties that have joined them.
//!
//! A county joins a request by publishing one of its own that names the first under `about`.

use std::collections::BTreeSet;

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{Need, Requester};
use kreisnetz_entries::Slug;
use kreisnetz_entries::entry::EntryRef;
use kreisnetz_identity::PublisherId;
use kreisnetz_replica::derived::needs;
use kreisnetz_search::{Fit, Headline, KeyTerms, Pool, PoolFilter};

use super::QueryView;
use super::index::search_failure;
use super::resolve::ResolvedEntry;

/// Maximum number of results when looking up the entries that refer to a support request or offer.
const REFERRERS_MAX: usize = 1_000;
/// Maximum number of support requests that `newest_needs` examines.
const NEWEST_MAX: usize = 40;

impl QueryView {
    /// Returns up to `limit` open support requests, newest first and at most one per county.
    ///
    /// A request keeps its position when another county joins it. Otherwise any member could
    /// reorder the list by joining requests.
    pub(super) fn newest_needs(&self, limit: usize, lang: &str) -> Result<Vec<Need>, Failure> {
        let pools = [unfiltered(needs::REQUESTS.to_owned(), NEWEST_MAX)];
        let (mut listed, mut counties) = (Vec::new(), BTreeSet::new());
        for request in self.candidates(&KeyTerms::default(), &pools)? {
            if listed.len() == limit {
                break;
            }
            let request = request?;
            if self.is_open_request(&request)
                && self.joined(&request)?.is_none()
                && counties.insert(request.known.voice())
            {
                listed.push(self.describe_need(&request, lang)?);
            }
        }
        Ok(listed)
    }

    /// Describes an open support request. If it has joined another request, describes that one
    /// instead.
    ///
    /// Returns `None` if `found` is not an open support request.
    pub(super) fn need(
        &self,
        found: &ResolvedEntry<'_>,
        lang: &str,
    ) -> Result<Option<Need>, Failure> {
        if !self.is_open_request(found) {
            return Ok(None);
        }
        let original = self.original(found)?;
        self.describe_need(original.as_ref().unwrap_or(found), lang)
            .map(Some)
    }

    fn describe_need(&self, request: &ResolvedEntry<'_>, lang: &str) -> Result<Need, Failure> {
        let joiners = self.joiners(request)?;
        let requester = |request: &ResolvedEntry<'_>| Requester {
            reference: request.reference(),
            publisher: self.membership.publisher(request.known),
        };
        let mut needed_by = vec![requester(request)];
        needed_by.extend(joiners.iter().map(requester));
        let title = request.entry.title().and_then(|title| title.best(lang));
        Ok(Need {
            reference: request.reference(),
            title: self.title(request, lang),
            lang: title.map_or(lang, |(lang, _)| lang).to_owned(),
            needed_by,
        })
    }

    /// Returns the requests that other counties have published in support of `request`, one per
    /// county.
    pub(super) fn joiners(
        &self,
        request: &ResolvedEntry<'_>,
    ) -> Result<Vec<ResolvedEntry<'_>>, Failure> {
        let subject = request.subject();
        let mut joiners = self.referrers(request, needs::about_key)?;
        joiners.retain(|other| {
            self.is_open_request(other)
                && needs::about(&other.entry)
                    .any(|to| self.derived.resolve(&to) == subject && agrees(other, &to, request))
        });
        // A county's own AGS sorts before those of its municipalities.
        joiners.sort_by_key(|other| other.known.identity.ags().map(|ags| ags.to_string()));
        let mut counties = BTreeSet::from([request.known.voice()]);
        joiners.retain(|other| counties.insert(other.known.voice()));
        joiners.sort_by_cached_key(ResolvedEntry::reference);
        Ok(joiners)
    }

    /// Returns the open request that `request` has joined.
    ///
    /// Returns `None` if it has joined none, or if it has itself been joined by other counties.
    fn original(&self, request: &ResolvedEntry<'_>) -> Result<Option<ResolvedEntry<'_>>, Failure> {
        match self.joined(request)? {
            Some(joined) if self.joiners(request)?.is_empty() => Ok(Some(joined)),
            _ => Ok(None),
        }
    }

    fn joined(&self, request: &ResolvedEntry<'_>) -> Result<Option<ResolvedEntry<'_>>, Failure> {
        for to in needs::about(&request.entry) {
            if let Some(other) = self.live_entry(&self.derived.resolve(&to))?
                && self.is_open_request(&other)
                && agrees(request, &to, &other)
            {
                return Ok(Some(other));
            }
        }
        Ok(None)
    }

    pub(super) fn is_open_request(&self, found: &ResolvedEntry<'_>) -> bool {
        self.current_pool(found) == Some(needs::REQUESTS)
    }

    /// Returns the entry's matchmaking pool, such as the pool of open support requests.
    ///
    /// Returns `None` if the entry belongs to no pool, or is expired, recalled, unreadable or
    /// superseded.
    pub(super) fn current_pool(&self, found: &ResolvedEntry<'_>) -> Option<&'static str> {
        needs::pool(&found.entry).filter(|_| {
            (found.entry.expiry_date()).is_none_or(|last| last >= self.today())
                && !found.is_recalled()
                && found.status.is_readable()
                && !self.derived.is_continued(&found.subject())
        })
    }

    /// Returns the entries that refer to `found` or to its predecessor.
    pub(super) fn referrers(
        &self,
        found: &ResolvedEntry<'_>,
        key: fn(&Slug) -> String,
    ) -> Result<Vec<ResolvedEntry<'_>>, Failure> {
        let mut keys = BTreeSet::from([key(found.leaf.slug())]);
        keys.extend(found.entry.continues().map(|earlier| key(earlier.slug())));
        let pools = Vec::from_iter(keys.into_iter().map(|key| unfiltered(key, REFERRERS_MAX)));
        self.candidates(&KeyTerms::default(), &pools)?.collect()
    }

    /// Lazily loads the entries from `pools` that may match `terms`.
    pub(super) fn candidates<'a>(
        &'a self,
        terms: &KeyTerms,
        pools: &[Pool],
    ) -> Result<impl Iterator<Item = Result<ResolvedEntry<'a>, Failure>> + use<'a>, Failure> {
        let now = i64::try_from(self.now.as_seconds()).unwrap_or(i64::MAX);
        let is_member = |id: &PublisherId| self.membership.is_member_or_own(id);
        let found = (self.index.ensure_open()?).candidates(terms, pools, now, is_member);
        let mut found = found.map_err(|error| search_failure(&error))?;
        let mut seen = BTreeSet::new();
        found.retain(|subject| seen.insert(subject.clone()));
        let found = found.into_iter();
        Ok(found.filter_map(move |subject| self.live_entry(&subject).transpose()))
    }
}

pub(super) const fn unfiltered(link: String, limit: usize) -> Pool {
    Pool {
        link,
        filter: PoolFilter::None,
        limit,
    }
}

/// Whether the support request `original` still asks for the same thing as when `joiner` joined it.
fn agrees(joiner: &ResolvedEntry<'_>, to: &EntryRef, original: &ResolvedEntry<'_>) -> bool {
    let (title, current) = (german_title(joiner), german_title(original));
    // As keywords, the joiner's title must contain every term. The author cannot add any.
    let headline = Headline {
        keywords: title,
        ..Headline::default()
    };
    (to.pin()).is_some_and(|(_, digest)| digest == original.entry.digest())
        || title == current
        || KeyTerms::new(current).fit(&headline) == Some(Fit::Complete)
}

pub(super) fn german_title<'a>(found: &'a ResolvedEntry<'_>) -> &'a str {
    let title = found.entry.title().and_then(|title| title.best("de"));
    title.map_or("", |(_, title)| title)
}
