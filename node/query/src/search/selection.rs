//! Applies the filters of a search, and counts the hits for each value of each facet.
//!
//! A facet is counted as if its own filter were not set. So each count is the number of hits that
//! choosing this value would give.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};
use std::sync::LazyLock;

use foldhash::fast::RandomState;
use jiff::civil::Date;
use kreisnetz_api::FacetValue;
use kreisnetz_api::facets::MIN_ADOPTERS;
use kreisnetz_api::search_limits::FACET_VALUES_MAX;
use kreisnetz_entries::county::CountyType;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::vocabulary::MODEL_REGION;
use kreisnetz_home::clock::day_of;
use kreisnetz_identity::{Class, PublisherId};
use kreisnetz_replica::derived::{Amounts, KnownPublisher, Row};

use super::candidates::Candidate;
use crate::QueryView;
use crate::search::filters::{Filters, Has, LICENCE, MIN_ADOPTERS_MAX, PUBLISHER};
use crate::solutions::availability;

const KIND: &str = "kind";
const AVAILABILITY: &str = "availability";
/// The facets of an [`Origin`].
const ORIGIN: [&str; 4] = [PUBLISHER, "land", "level", "region"];

/// The values of the facet [`MIN_ADOPTERS`], starting at 1.
static THRESHOLDS: LazyLock<Vec<String>> = LazyLock::new(|| {
    let numbers = 1..=MIN_ADOPTERS_MAX;
    numbers.map(|number| number.to_string()).collect()
});

/// The candidates that pass the filters.
#[derive(Default)]
pub(super) struct Selection<'a> {
    pub(super) hits: Vec<Candidate<'a>>,
    pub(super) related: Vec<Candidate<'a>>,
    /// Number of hits that are left out because they have expired.
    pub(super) expired: u64,
    pub(super) facets: BTreeMap<String, Vec<FacetValue>>,
}

/// How something fares against the filters.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
enum Verdict<'a> {
    Passes,
    /// Only the filter of this facet excludes it, so it still counts for that facet.
    FailsOnly(&'a str),
    Fails,
}

impl Verdict<'_> {
    const fn and(self, other: Self) -> Self {
        match (self, other) {
            (Self::Passes, verdict) | (verdict, Self::Passes) => verdict,
            _ => Self::Fails,
        }
    }

    fn counts_for(self, facet: &str) -> bool {
        self == Self::Passes || self == Verdict::FailsOnly(facet)
    }
}

/// The facets that an entry has through its publisher.
struct Origin {
    slug: String,
    land: Option<String>,
    level: &'static str,
    is_model_region: bool,
}

impl Origin {
    fn of(known: &KnownPublisher) -> Self {
        let county_type = known.county().map(|county| county.county_type());
        let level = match known.identity.class() {
            Class::Partner => "partner",
            Class::County if county_type == Some(CountyType::City) => "city",
            Class::County => "county",
        };
        Self {
            slug: known.stable_slug(),
            is_model_region: known
                .county()
                .is_some_and(|county| county.is_model_region()),
            land: known.identity.ags().map(|ags| ags.land().to_owned()),
            level,
        }
    }

    fn facets(&self) -> impl Iterator<Item = (&str, &str)> {
        let region = self.is_model_region.then_some(("region", MODEL_REGION));
        let land = self.land.as_deref().map(|land| ("land", land));
        [(PUBLISHER, self.slug.as_str()), ("level", self.level)]
            .into_iter()
            .chain(land)
            .chain(region)
    }
}

/// A set of `(facet, value)` pairs.
type Values<'a> = HashSet<(&'a str, &'a str), RandomState>;
type Counts<'a> = HashMap<(&'a str, &'a str), u64, RandomState>;

pub(super) struct Selector<'a> {
    view: &'a QueryView,
    filters: &'a Filters,
    origins: HashMap<PublisherId, Origin, RandomState>,
    today: Date,
    shows_expired: bool,
    asks_for_uses: bool,
    counted_facets: Option<&'a [&'a str]>,
}

impl<'a> Selector<'a> {
    pub(super) fn new(
        view: &'a QueryView,
        filters: &'a Filters,
        shows_expired: bool,
        counted_facets: Option<&'a [&'a str]>,
    ) -> Self {
        let publishers = view.searched();
        let mut kinds = filters.facets.get(KIND).into_iter().flatten();
        let asks_for_uses =
            kinds.any(|kind| kind == Kind::Adoption.name()) || filters.adopted_by.is_some();
        Self {
            view,
            filters,
            origins: publishers
                .map(|(id, known)| (*id, Origin::of(known)))
                .collect(),
            today: view.today(),
            shows_expired,
            asks_for_uses,
            counted_facets,
        }
    }

    fn counts_any_facet(&self) -> bool {
        self.counted_facets
            .is_none_or(|counted| !counted.is_empty())
    }

    fn counts(&self, facet: &str) -> bool {
        self.counted_facets
            .is_none_or(|counted| counted.contains(&facet))
    }

    /// Whether `row` may become a hit of a list, or count for one of its facets.
    pub(super) fn may_count(&self, row: &Row) -> bool {
        // Most entries are uses, and each would repeat the name of what it uses.
        if row.adoption.is_some() && !self.asks_for_uses {
            return false;
        }
        let tolerated = if self.counts_any_facet() { 1 } else { 0 };
        self.failed_facets(row).nth(tolerated).is_none() && !self.is_ruled_out(row)
    }

    pub(super) fn select<'c>(&self, candidates: Vec<Candidate<'c>>) -> Selection<'c> {
        let (expired, current): (Vec<_>, Vec<_>) = candidates
            .into_iter()
            .partition(|candidate| self.is_hidden_as_expired(candidate));

        let mut selection = Selection::default();
        if self.counts_any_facet() {
            selection.facets = self.count_facets(&current);
        }
        let expired = self.passing(expired);
        selection.expired = expired.iter().filter(|one| is_hit(one)).count() as u64;

        let mut passing = self.passing(current);
        remove_folded(&mut passing);
        (selection.hits, selection.related) = passing.into_iter().partition(is_hit);
        selection
    }

    fn is_hidden_as_expired(&self, candidate: &Candidate<'_>) -> bool {
        !self.shows_expired && candidate.row.expires.is_some_and(|last| last < self.today)
    }

    fn passing<'c>(&self, mut candidates: Vec<Candidate<'c>>) -> Vec<Candidate<'c>> {
        candidates.retain(|candidate| {
            self.judge_row(candidate.row) == Verdict::Passes
                && self.judge_solution(candidate) == Verdict::Passes
        });
        candidates
    }

    /// Applies the filters that concern what one entry says.
    fn judge_row(&self, row: &Row) -> Verdict<'a> {
        if self.is_ruled_out(row) {
            return Verdict::Fails;
        }

        let mut failed = self.failed_facets(row);
        match (failed.next(), failed.next()) {
            (None, _) => Verdict::Passes,
            (Some(facet), None) => Verdict::FailsOnly(facet),
            (Some(_), Some(_)) => Verdict::Fails,
        }
    }

    /// Whether `row` fails a filter that is not a facet.
    fn is_ruled_out(&self, row: &Row) -> bool {
        let lacks_files = self.filters.has.contains(&Has::Files) && !row.has_files();
        let adopted = self.filters.adopted_by.as_ref();
        let is_not_adopted = adopted.is_some_and(|adopted| !adopted.contains(&row.entry_key));
        lacks_files || is_not_adopted || self.is_too_old(row)
    }

    /// Returns the facets whose filters `row` fails. Each filter runs only when it is reached.
    fn failed_facets<'r>(&'r self, row: &'r Row) -> impl Iterator<Item = &'a str> + use<'a, 'r> {
        let facets = &self.filters.facets;
        let shows_uses = self.asks_for_uses || facets.contains_key(PUBLISHER);
        let missing_filter = if !row.has_listed_kind() && !facets.contains_key(KIND) {
            Some(KIND)
        } else if row.is_product_use() && !shows_uses {
            // It has the product's name, so any other search would show the product once for each user.
            Some(PUBLISHER)
        } else {
            None
        };
        let failed = facets
            .iter()
            .filter(move |(facet, wanted)| !self.has_any(row, facet, wanted))
            .map(|(facet, _)| facet.as_str());
        missing_filter.into_iter().chain(failed)
    }

    fn is_too_old(&self, row: &Row) -> bool {
        self.filters.updated_since.is_some_and(|since| {
            let known = self.view.derived.publisher(row.publisher());
            known.is_none_or(|known| day_of(known.row_updated_at(row)) < since)
        })
    }

    fn has_any(&self, row: &Row, facet: &str, wanted: &[String]) -> bool {
        let is_wanted = |(name, value): (&str, &str)| match name {
            _ if name != facet => false,
            LICENCE => self.filters.licences.iter().any(|one| one.matches(value)),
            _ => wanted.iter().any(|one| one == value),
        };
        match facet {
            KIND => is_wanted((KIND, row.kind_name())),
            AVAILABILITY => availability_facet(row).is_some_and(is_wanted),
            _ if ORIGIN.contains(&facet) => self.origin_facets(row).any(is_wanted),
            _ => row.facets().any(is_wanted),
        }
    }

    /// A mirror is not its publisher's work, so no list of what a county offers contains it.
    fn origin_facets(&self, row: &Row) -> impl Iterator<Item = (&str, &str)> + use<'_> {
        let origin = match row.mirror {
            Some(_) => None,
            None => self.origins.get(row.publisher()),
        };
        origin.into_iter().flat_map(Origin::facets)
    }

    /// Applies the filters that concern what others say about the solution.
    fn judge_solution(&self, candidate: &Candidate<'_>) -> Verdict<'a> {
        let filters = self.filters;
        let has = |wanted: &Has| match wanted {
            Has::Files => true,
            Has::Cost => self.has_costs(candidate),
            Has::Evaluation => candidate.solution.evaluators() > 0,
        };
        if !filters.has.iter().all(has) {
            return Verdict::Fails;
        }

        let wanted = filters.min_adopters;
        if wanted > 0 && candidate.user_count() < wanted {
            return Verdict::FailsOnly(MIN_ADOPTERS);
        }
        Verdict::Passes
    }

    fn has_costs(&self, candidate: &Candidate<'_>) -> bool {
        let mut counties = candidate.counties().iter();
        candidate.row.has_costs
            || counties.any(|one| one.stage().is_acquired() && one.amounts() != Amounts::default())
    }

    fn count_facets(&self, candidates: &[Candidate<'_>]) -> BTreeMap<String, Vec<FacetValue>> {
        let hits = || candidates.iter().filter(|candidate| is_hit(candidate));
        let root_ids: BTreeSet<_> = hits().filter_map(|hit| hit.folded_into.as_ref()).collect();
        let mut roots: BTreeMap<_, Values<'_>> = BTreeMap::new();
        for root in hits().filter(|hit| root_ids.contains(&hit.solution.id)) {
            roots
                .entry(&root.solution.id)
                .or_default()
                .extend(self.counted_values(root));
        }

        let mut counts = Counts::default();
        for hit in hits() {
            // Under a value that its root has too, a folded hit is not shown.
            let root = hit.folded_into.as_ref().and_then(|id| roots.get(id));
            for value in self.counted_values(hit) {
                if root.is_none_or(|root| !root.contains(&value)) {
                    *counts.entry(value).or_default() += 1;
                }
            }
        }
        most_frequent(counts)
    }

    /// Returns the values under which `candidate` would be a hit.
    fn counted_values<'v>(&'v self, candidate: &'v Candidate<'_>) -> Values<'v> {
        let row = candidate.row;
        let verdict = self.judge_row(row).and(self.judge_solution(candidate));
        let is_counted =
            |(facet, _): &(&str, &str)| self.counts(facet) && verdict.counts_for(facet);
        let mut values: Values<'_> = self.origin_facets(row).filter(is_counted).collect();

        let counts_only_origins = self
            .counted_facets
            .is_some_and(|counted| counted.iter().all(|facet| ORIGIN.contains(facet)));
        if !counts_only_origins {
            values.extend(
                row.facets()
                    .chain(availability_facet(row))
                    .filter(is_counted),
            );
        }

        if verdict.counts_for(MIN_ADOPTERS) && self.counts(MIN_ADOPTERS) {
            let users = candidate.user_count();
            let reached = THRESHOLDS.iter().take(users);
            values.extend(reached.map(|number| (MIN_ADOPTERS, number.as_str())));
        }
        values
    }
}

fn availability_facet<'a>(row: &Row) -> Option<(&'a str, &'a str)> {
    Some((AVAILABILITY, availability::of_row(row)?.value()))
}

fn is_hit(candidate: &Candidate<'_>) -> bool {
    !candidate.is_weak
}

/// Removes the candidates that are folded into one of the others.
fn remove_folded(candidates: &mut Vec<Candidate<'_>>) {
    let root_ids: BTreeSet<_> = candidates
        .iter()
        .filter_map(|candidate| candidate.folded_into.as_ref())
        .collect();
    let present: BTreeSet<_> = candidates
        .iter()
        .map(|candidate| &candidate.solution.id)
        .filter(|id| root_ids.contains(id))
        .cloned()
        .collect();
    candidates.retain(|candidate| {
        let root = candidate.folded_into.as_ref();
        root.is_none_or(|root| !present.contains(root))
    });
}

/// Groups counts by facet, the most frequent values first.
fn most_frequent(counts: Counts<'_>) -> BTreeMap<String, Vec<FacetValue>> {
    let mut counts: Vec<_> = counts.into_iter().collect();
    counts.sort_unstable_by_key(|(value, count)| (Reverse(*count), *value));

    let mut facets: BTreeMap<String, Vec<FacetValue>> = BTreeMap::new();
    for ((facet, value), count) in counts {
        let values = facets.entry(facet.to_owned()).or_default();
        if values.len() < FACET_VALUES_MAX {
            let value = value.to_owned();
            values.push(FacetValue { value, count });
        }
    }
    facets
}
