//! Matches a support request with solutions, offers, other requests and planned measures.
//!
//! The index proposes candidates, and [`KeyTerms::fit`] decides by their words. Offers and requests
//! also match if they name the same entry. A shared topic alone is never enough.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{Day, MatchInfo, MatchKind, Need, UntrustedText};
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::language::LangMap;
use kreisnetz_replica::derived::{Subject, needs};
use kreisnetz_search::{Fit, Headline, KeyTerms, Pool, PoolFilter};

use super::QueryView;
use super::needs::{german_title, unfiltered};
use super::resolve::ResolvedEntry;

/// Maximum number of candidates to fetch from the search index per category (solutions, offers,
/// etc.).
const CANDIDATES_MAX: usize = 30;
/// Maximum number of matches of one kind.
const PER_KIND_MAX: usize = 10;
const PER_COUNTY_MAX: usize = 3;
/// The default topic of a request. It is ignored when topics are compared.
const ANY_TOPIC: &str = "cross-cutting";

pub(super) struct Match<'a> {
    pub(super) other: ResolvedEntry<'a>,
    pub(super) kind: MatchKind,
    pub(super) title: UntrustedText,
    fit: Fit,
}

impl QueryView {
    /// Lists the entries that match a support request or offer, for the `show` response.
    pub(super) fn match_list(
        &self,
        found: &ResolvedEntry<'_>,
        need: Option<&Need>,
        lang: &str,
    ) -> Result<Vec<MatchInfo>, Failure> {
        let mut matches = self.matches(found, lang)?;
        matches.retain(|found| {
            let publisher = self.membership.publisher(found.other.known);
            found.kind != MatchKind::Request || !need.is_some_and(|need| need.includes(&publisher))
        });
        let describe = |Match {
                            other, kind, title, ..
                        }: Match<'_>| MatchInfo {
            reference: other.reference(),
            what: kind,
            title,
            publisher: self.membership.publisher(other.known),
            forms: match (kind, needs::pool(&found.entry)) {
                (MatchKind::Offer, _) | (_, Some(needs::OFFERS)) => {
                    shared_forms(&found.entry, &other.entry)
                }
                _ => Vec::new(),
            },
            until: other.entry.expiry_date().map(Day::from),
        };
        Ok(matches.into_iter().map(describe).collect())
    }

    /// Returns other publishers' entries that match a support request or offer.
    pub(super) fn matches(
        &self,
        found: &ResolvedEntry<'_>,
        lang: &str,
    ) -> Result<Vec<Match<'_>>, Failure> {
        use needs::{OFFERS, PLANS, REQUESTS, SOLUTIONS, USES};
        let links = match self.current_pool(found) {
            Some(REQUESTS) => &[SOLUTIONS, USES, OFFERS, REQUESTS, PLANS][..],
            Some(OFFERS) => &[REQUESTS][..],
            _ => return Ok(Vec::new()),
        };
        let about = self.named_subjects(&found.entry);
        let by_reference = needs::about(&found.entry)
            .map(|to| unfiltered(needs::about_key(to.slug()), CANDIDATES_MAX));
        let by_words = links.iter().map(|link| Pool {
            link: (*link).to_owned(),
            filter: match *link {
                PLANS => PoolFilter::AnyText,
                _ => PoolFilter::Headline,
            },
            limit: CANDIDATES_MAX,
        });
        let terms = KeyTerms::new(german_title(found));
        let mut matches = Vec::new();
        for other in self.candidates(&terms, &Vec::from_iter(by_reference.chain(by_words)))? {
            let other = other?;
            // The author already knows the entries that the request names.
            if other.subject().0 != found.subject().0
                && !about.contains(&other.subject())
                && (self.current_pool(&other)).is_some_and(|pool| links.contains(&pool))
            {
                matches.extend(self.compare_with(found, &terms, &about, other, lang));
            }
        }
        matches.sort_by_key(|found| (found.kind, found.fit));
        self.limit_matches(&mut matches);
        Ok(matches)
    }

    /// Returns a match if the entry `other` is relevant to the entry `found`.
    ///
    /// `terms` are the key terms of `found`, and `about` are the entries that it refers to.
    fn compare_with<'a>(
        &self,
        found: &ResolvedEntry<'_>,
        terms: &KeyTerms,
        about: &BTreeSet<Subject>,
        other: ResolvedEntry<'a>,
        lang: &str,
    ) -> Option<Match<'a>> {
        let has_topic = shares_topic(&found.entry, &other.entry);
        let is_enough = |fit: &Fit| *fit == Fit::Complete || has_topic;
        let by_reference =
            || (!self.named_subjects(&other.entry).is_disjoint(about)).then_some(Fit::Complete);
        let forward = || fit(terms, &other.entry).filter(is_enough);
        let backward = || fit(&KeyTerms::new(german_title(&other)), &found.entry).filter(is_enough);
        let mut title = None;
        let (kind, fit) = match needs::pool(&other.entry)? {
            needs::SOLUTIONS => (MatchKind::Solution, forward()?),
            needs::USES => {
                title = Some(other.entry.adoption()?.product()?.name().into());
                (MatchKind::Product, forward()?)
            }
            needs::PLANS => {
                let (fit, measure) = best_measure(terms, &other.entry, &found.entry)?;
                title = Some(measure.best(lang)?.1.into());
                (MatchKind::Measure, fit)
            }
            needs::OFFERS if serves(&other, found) => {
                (MatchKind::Offer, by_reference().or_else(forward)?)
            }
            needs::REQUESTS if needs::pool(&found.entry) == Some(needs::REQUESTS) => {
                let fit = by_reference().or_else(forward).or_else(backward)?;
                (MatchKind::Request, fit)
            }
            needs::REQUESTS if serves(found, &other) => {
                (MatchKind::Request, by_reference().or_else(backward)?)
            }
            _ => return None,
        };
        Some(Match {
            title: title.unwrap_or_else(|| self.title(&other, lang)),
            other,
            kind,
            fit,
        })
    }

    /// Drops duplicate matches and applies the limits per kind and per county.
    fn limit_matches(&self, matches: &mut Vec<Match<'_>>) {
        let (mut kinds, mut counties) = (BTreeMap::new(), BTreeMap::new());
        let mut solutions = BTreeSet::new();
        matches.retain(|found| {
            let of_kind = kinds.entry(found.kind).or_insert(0);
            let of_county = counties.entry(found.other.known.voice()).or_insert(0);
            if *of_kind == PER_KIND_MAX || *of_county == PER_COUNTY_MAX {
                return false;
            }
            let subject = found.other.subject();
            let is_new = solutions.insert(self.derived.solutions.lead(&subject).clone());
            if !is_new && found.kind == MatchKind::Product {
                return false;
            }
            *of_kind += 1;
            *of_county += 1;
            true
        });
    }

    fn named_subjects(&self, entry: &Entry) -> BTreeSet<Subject> {
        (needs::about(entry).map(|to| self.derived.resolve(&to))).collect()
    }
}

fn fit(terms: &KeyTerms, entry: &Entry) -> Option<Fit> {
    let summary = german(entry.summary());
    let mut keywords = Vec::from_iter(entry.keywords());
    let adoption = entry.adoption();
    let product = adoption.as_ref().and_then(|adoption| adoption.product());
    // A product's name rarely says what it does, so its sentence counts as much as a title.
    keywords.extend(product.as_ref().map(|_| summary));
    terms.fit(&Headline {
        title: (product.as_ref()).map_or(german(entry.title()), |product| product.name()),
        keywords: &keywords.join(", "),
        summary,
    })
}

/// Finds the pending measure of `strategy` that fits `request` best.
fn best_measure<'a>(
    terms: &KeyTerms,
    strategy: &'a Entry,
    request: &Entry,
) -> Option<(Fit, LangMap<'a>)> {
    let has_topic = shares_topic(strategy, request);
    let fitting = needs::pending_measures(strategy).filter_map(|measure| {
        let title = LangMap::from_tree(measure.get("title")?)?;
        let fit = terms.fit(&Headline {
            title: title.best("de")?.1,
            ..Headline::default()
        })?;
        (fit == Fit::Complete || has_topic).then_some((fit, title))
    });
    fitting.min_by_key(|(fit, _)| *fit)
}

fn german(text: Option<LangMap<'_>>) -> &str {
    text.and_then(|text| text.best("de"))
        .map_or("", |(_, text)| text)
}

fn shares_topic(one: &Entry, other: &Entry) -> bool {
    (one.topics()).any(|topic| topic != ANY_TOPIC && other.topics().any(|theirs| theirs == topic))
}

/// Whether `offer` provides a form of support that `request` asks for, and is available in the
/// requester's federal state.
fn serves(offer: &ResolvedEntry<'_>, request: &ResolvedEntry<'_>) -> bool {
    let laender = terms_of(&offer.entry, "laender");
    let ags = request.known.identity.ags();
    (laender.is_empty() || ags.is_some_and(|ags| laender.iter().any(|land| *land == ags.land())))
        && !shared_forms(&offer.entry, &request.entry).is_empty()
}

fn shared_forms(one: &Entry, other: &Entry) -> Vec<String> {
    let (ours, theirs) = (terms_of(one, "forms"), terms_of(other, "forms"));
    (ours.intersection(&theirs).map(|form| (*form).to_owned())).collect()
}

fn terms_of<'a>(entry: &'a Entry, key: &'static str) -> BTreeSet<&'a str> {
    (entry.body().into_iter().flat_map(|body| body.texts(key))).collect()
}
