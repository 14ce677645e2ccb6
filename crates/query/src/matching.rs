//! Matches support offers with support requests from other counties.

use std::collections::BTreeSet;

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{Day, MatchInfo};
use kreisnetz_entries::entry::{Entry, EntryRef};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::tree::Tree;
use kreisnetz_identity::PublisherId;
use kreisnetz_search::Query;
use kreisnetz_search::limits::HITS_MAX;

use super::QueryView;
use super::resolve::ResolvedEntry;
use kreisnetz_replica::derived::Subject;

/// Maximum number of matches returned.
const MATCHES_MAX: usize = 20;

/// The overlap between an offer and a request.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub(super) struct Overlap {
    /// Forms of support both offered and requested.
    pub(super) forms: Vec<String>,
    /// Number of entries that both refer to.
    pub(super) about: usize,
    /// Shared topics.
    pub(super) topics: Vec<String>,
}

impl QueryView {
    /// Returns the open offers that match a request, or the open requests that match an offer. The
    /// best match comes first. Empty for other kinds of entry.
    pub(super) fn matches(
        &self,
        found: &ResolvedEntry<'_>,
        lang: &str,
    ) -> Result<Vec<MatchInfo>, Failure> {
        let Some(wanted) = found.entry.kind().and_then(counterpart) else {
            return Ok(Vec::new());
        };
        let others = self.entries_in_state(wanted, &["open"])?;
        Ok(best_matches(found, &others)
            .into_iter()
            .map(|(fit, other)| self.match_info(fit, other, lang))
            .collect())
    }

    /// Returns the entries of `kind` that are in one of `states`.
    pub(super) fn entries_in_state(
        &self,
        kind: Kind,
        states: &[&str],
    ) -> Result<Vec<ResolvedEntry<'_>>, Failure> {
        let states = states.iter().map(|state| (*state).to_owned()).collect();
        let query = Query {
            filters: [
                ("kind".to_owned(), vec![kind.name().to_owned()]),
                ("state".to_owned(), states),
            ]
            .into(),
            allowed_publishers: Some(self.searched().map(|(id, _)| *id.as_bytes()).collect()),
            limit: HITS_MAX,
            now: i64::try_from(self.now.as_seconds()).ok(),
            hide_expired: true,
            ..Query::default()
        };
        let found = self.search_index(&query)?;
        let mut live = Vec::with_capacity(found.hits.len());
        for hit in found.hits {
            let Ok(slug) = hit.slug.parse() else { continue };
            live.extend(self.live_entry(&(PublisherId::from_bytes(hit.publisher), slug))?);
        }
        Ok(live)
    }

    fn match_info(&self, fit: Overlap, other: &ResolvedEntry<'_>, lang: &str) -> MatchInfo {
        MatchInfo {
            reference: other.reference(),
            title: other
                .entry
                .title()
                .and_then(|title| title.best(lang))
                .map(|(_, text)| text.into())
                .unwrap_or_default(),
            publisher: self.membership.publisher(other.known),
            forms: fit.forms,
            topics: fit.topics,
            about: fit.about as u64,
            until: other.entry.expiry_date().map(Day::from),
        }
    }
}

/// Maps offers to requests and vice versa.
pub(super) const fn counterpart(kind: Kind) -> Option<Kind> {
    match kind {
        Kind::SupportOffer => Some(Kind::SupportRequest),
        Kind::SupportRequest => Some(Kind::SupportOffer),
        _ => None,
    }
}

/// Returns the entries in `others` that match `found`, best match first. Skips entries from the
/// same publisher.
pub(super) fn best_matches<'a, 'l>(
    found: &ResolvedEntry<'_>,
    others: &'a [ResolvedEntry<'l>],
) -> Vec<(Overlap, &'a ResolvedEntry<'l>)> {
    let land = |request: &ResolvedEntry<'_>| {
        request
            .known
            .identity
            .ags()
            .map(|ags| ags.land().to_owned())
    };
    let overlap_with = |other: &'a ResolvedEntry<'l>| match found.entry.kind() {
        Some(Kind::SupportRequest) => overlap(&other.entry, &found.entry, land(found).as_deref()),
        _ => overlap(&found.entry, &other.entry, land(other).as_deref()),
    };
    let others = others
        .iter()
        .filter(|other| other.known.identity.publisher() != found.known.identity.publisher());
    let mut overlaps: Vec<_> = others
        .filter_map(|other| Some((overlap_with(other)?, other)))
        .collect();
    overlaps.sort_by_key(|(fit, other)| {
        (
            std::cmp::Reverse((fit.about, fit.topics.len(), fit.forms.len())),
            other.reference(),
        )
    });
    overlaps.truncate(MATCHES_MAX);
    overlaps
}

/// Whether the request's `matched` field points to `offer`.
pub(super) fn is_matched_to(request: &ResolvedEntry<'_>, offer: &Subject) -> bool {
    let matched = request
        .entry
        .body()
        .and_then(|body| EntryRef::from_map(body.map("matched")?));
    matched.is_some_and(|to| to.publisher() == offer.0 && *to.slug() == offer.1)
}

/// Returns the overlap between an offer and a request, or `None` if they do not match. They match
/// if all of these hold:
///
/// - They share a form of support.
/// - They share an entry or a topic.
/// - The offer covers `land`, the requester's Land.
pub(super) fn overlap(offer: &Entry, request: &Entry, land: Option<&str>) -> Option<Overlap> {
    let laender: Vec<&str> = offer.body()?.texts("laender").collect();
    if !laender.is_empty() && !land.is_some_and(|land| laender.contains(&land)) {
        return None;
    }
    let common = |values: fn(&Entry) -> BTreeSet<String>| {
        values(offer)
            .intersection(&values(request))
            .cloned()
            .collect::<Vec<_>>()
    };
    let forms = common(|entry| {
        entry
            .body()
            .map(|body| body.texts("forms").map(str::to_owned).collect())
            .unwrap_or_default()
    });
    let topics = common(|entry| entry.topics().map(str::to_owned).collect());
    let about = subjects(offer).intersection(&subjects(request)).count();
    (!forms.is_empty() && (about > 0 || !topics.is_empty())).then_some(Overlap {
        forms,
        about,
        topics,
    })
}

fn subjects(entry: &Entry) -> BTreeSet<(PublisherId, String)> {
    let about = entry
        .body()
        .map(|body| body.items("about"))
        .unwrap_or_default();
    about
        .iter()
        .filter_map(Tree::as_map)
        .filter_map(EntryRef::from_map)
        .map(|to| (to.publisher(), to.slug().to_string()))
        .collect()
}
