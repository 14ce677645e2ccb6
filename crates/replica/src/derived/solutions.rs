//! Groups the assets, mirrors and product uses that describe the same product.
//!
//! Each entry is reduced to a few keys (`claim`, from `names` and `address`), and `clusters` joins
//! the entries by their keys. The result depends only on the members' current entries.
//!
//! Nobody can prove that an address is theirs. A solution is therefore represented by its *lead*:
//! the asset or mirror that most counties operate, or the most typical use if more counties name
//! the product itself. An asset always has a hit of its own, and no other asset or mirror inherits
//! its adopters.

mod address;
mod claim;
mod clusters;
mod groups;
mod likeness;
mod names;
mod support;
#[cfg(test)]
mod tests;

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::sync::Arc;

use kreisnetz_api::SolutionRole;
use kreisnetz_entries::Slug;
use kreisnetz_entries::vocabulary::TOPIC;
use kreisnetz_identity::{Ags, PublisherId};

pub(super) use claim::Claim;
use claim::Keys;
pub use claim::product_key;
pub(super) use claim::recall_keys;

use super::Subject;

/// Maximum number of entries per publisher in one solution. Further entries stay ungrouped.
const PER_PUBLISHER_MAX: usize = 4;

/// Groups the entries that describe the same product. Each group is called a solution.
#[derive(Clone, Debug, Default)]
pub struct Solutions {
    /// Each entry's description of its product, by publisher and slug.
    claims: BTreeMap<PublisherId, Arc<BTreeMap<Slug, Claim>>>,
    grouping: Arc<Grouping>,
    /// Whether the grouping is out of date and must be recomputed.
    pub(super) is_stale: bool,
}

/// The solutions that have more than one entry.
#[derive(Debug, Default)]
pub(super) struct Grouping {
    solutions: Vec<Solution>,
    /// Maps each entry to the index of its solution.
    by_entry: HashMap<Subject, usize>,
    /// Groups of document ids in the search index. Each group is shown as a single hit.
    hits: Arc<Vec<Vec<u64>>>,
}

#[derive(Debug, Eq, PartialEq)]
struct Solution {
    /// The entries in order of precedence. The first one represents the solution.
    entries: Vec<Subject>,
    /// Whether the first entry leads the solution and several counties publish or use that entry.
    /// If so, it is credited with the adoptions and reviews of the other entries, except assets.
    is_backed: bool,
    /// Hash of the product's domain, if the counties agree on one.
    origin: Option<u64>,
    /// The topics of all entries, as a bit set.
    topics: u64,
}

/// Information about publishers and entries that is needed for grouping.
pub(super) trait Standing {
    /// Whether `publisher` is a member or is this node's own publisher.
    fn is_member(&self, publisher: &PublisherId) -> bool;
    /// Whether a successor of `publisher` has taken over the entry.
    fn is_continued(&self, publisher: PublisherId, slug: &Slug) -> bool;
    /// Returns the code of the publisher's county, or `None` for a partner organisation.
    fn county(&self, publisher: &PublisherId) -> Option<Ags>;
    /// Whether the entry has an adoption that has not ended.
    fn is_adopted(&self, subject: &Subject) -> bool;
    /// Returns the counties whose adoption of the entry is in the operation stage.
    fn operators(&self, subject: &Subject) -> BTreeSet<Ags>;
    /// Whether a recall is in force for `version` of the entry.
    fn is_recalled(&self, subject: &Subject, version: Option<&str>) -> bool;
}

/// A member's entry that may be grouped into a solution.
#[derive(Clone, Copy)]
struct Candidate<'a> {
    publisher: PublisherId,
    slug: &'a Slug,
    county: Option<Ags>,
    claim: &'a Claim,
}

impl Candidate<'_> {
    fn subject(&self) -> Subject {
        (self.publisher, self.slug.clone())
    }
}

/// An entry of a solution, with the data for ranking it.
#[derive(Clone, Copy)]
struct Ranked<'a> {
    entry: Candidate<'a>,
    /// Number of counties that publish or use the entry. At least 1.
    backing: usize,
    is_recalled: bool,
}

impl Solutions {
    /// Sets or clears an entry's product description.
    pub(super) fn set(&mut self, subject: &Subject, claim: Option<Claim>) {
        if self.claim(subject) == claim.as_ref() {
            return;
        }
        self.is_stale = true;
        let catalog = Arc::make_mut(self.claims.entry(subject.0).or_default());
        match claim {
            Some(claim) => catalog.insert(subject.1.clone(), claim),
            None => catalog.remove(&subject.1),
        };
    }

    fn claim(&self, (publisher, slug): &Subject) -> Option<&Claim> {
        self.claims.get(publisher)?.get(slug)
    }

    /// Returns all hashes that may identify an entry's product.
    pub(super) fn keys(&self, subject: &Subject) -> Vec<u64> {
        let all = |claim: &Claim| [&claim.keys.stated[..], &claim.keys.guessed[..]].concat();
        self.claim(subject).map(all).unwrap_or_default()
    }

    fn solution(&self, subject: &Subject) -> Option<&Solution> {
        (self.grouping.solutions).get(*self.grouping.by_entry.get(subject)?)
    }

    /// Returns an entry's role in its solution: asset, mirror or product adoption.
    pub fn role(&self, subject: &Subject) -> Option<SolutionRole> {
        Some(self.claim(subject)?.role)
    }

    /// Returns all entries about the same product as `subject`, including `subject` itself. They
    /// are in order of precedence.
    pub fn entries<'a>(&'a self, subject: &'a Subject) -> Vec<&'a Subject> {
        (self.solution(subject)).map_or_else(|| vec![subject], |it| it.entries.iter().collect())
    }

    /// Returns the main entry of the solution that `subject` belongs to. Returns `subject` itself
    /// if it belongs to no solution.
    pub fn lead<'a>(&'a self, subject: &'a Subject) -> &'a Subject {
        let lead = self.solution(subject).and_then(|it| it.entries.first());
        lead.unwrap_or(subject)
    }

    /// Returns the entries whose adoptions and reviews count towards `subject`, including `subject`
    /// itself.
    ///
    /// A product adoption is pooled with all entries of its solution. A solution's main entry is
    /// pooled with its mirrors and product adoptions, but only if several counties publish or use
    /// it. Any other entry stands alone.
    pub fn pooled<'a>(&'a self, subject: &'a Subject) -> Vec<&'a Subject> {
        if self.role(subject) == Some(SolutionRole::Use) {
            return self.entries(subject);
        }
        let is_backed_lead = |it: &Solution| it.is_backed && it.entries.first() == Some(subject);
        if !self.solution(subject).is_some_and(is_backed_lead) {
            return vec![subject];
        }
        let mut entries = self.entries(subject);
        entries.retain(|it| *it == subject || self.role(it) != Some(SolutionRole::Asset));
        entries
    }

    /// Groups a product's adoptions by the domain of their product URL, largest group first.
    ///
    /// Returns an empty list if the URL in `subject` has the domain that the counties agree on.
    pub fn unconfirmed_addresses(&self, subject: &Subject) -> Vec<Vec<&Subject>> {
        let origin = |entry: &Subject| {
            let claim = self.claim(entry)?;
            let origin = claim.wording.origin;
            (claim.role == SolutionRole::Use && origin != 0).then_some(origin)
        };
        let (Some(solution), Some(own)) = (self.solution(subject), origin(subject)) else {
            return Vec::new();
        };
        if solution.origin == Some(own) {
            return Vec::new();
        }
        let mut groups: BTreeMap<u64, Vec<&Subject>> = BTreeMap::new();
        for entry in &solution.entries {
            if let Some(origin) = origin(entry) {
                groups.entry(origin).or_default().push(entry);
            }
        }
        let mut groups: Vec<_> = groups.into_values().collect();
        groups.sort_by_key(|uses| Reverse(uses.len()));
        groups
    }

    /// Returns the combined topics of all entries in a solution. Yields nothing unless `subject` is
    /// the solution's lead entry.
    pub(crate) fn topics(&self, subject: &Subject) -> impl Iterator<Item = &'static str> + use<> {
        let led = (self.solution(subject)).filter(|it| it.entries.first() == Some(subject));
        let topics = led.map_or(0, |solution| solution.topics);
        let positions = (0..u64::BITS).zip(TOPIC.values());
        positions.filter_map(move |(at, topic)| ((topics >> at) & 1 == 1).then_some(topic))
    }

    /// Returns the groups of entries that a search shows as one hit. Pass them as
    /// [`kreisnetz_search::Query::solutions`].
    pub fn hits(&self) -> Arc<Vec<Vec<u64>>> {
        Arc::clone(&self.grouping.hits)
    }

    /// Finds all entries for a product with the given name or URL. The flag in each result is
    /// `true` if the maker matches too.
    pub fn resembling(
        &self,
        name: &str,
        url: Option<&str>,
        vendor: Option<&str>,
    ) -> Vec<(Subject, bool)> {
        let wanted = Keys::of_product(name, url, vendor);
        let mut found = Vec::new();
        for (publisher, catalog) in &self.claims {
            for (slug, Claim { keys, .. }) in catalog.iter() {
                let shares = |wanted: &[u64]| keys.stated.iter().any(|key| wanted.contains(key));
                let is_same = shares(&wanted.stated);
                if is_same
                    || shares(&wanted.guessed)
                    || keys.name == wanted.name
                    || (keys.page.is_some() && keys.page == wanted.page)
                {
                    found.push(((*publisher, slug.clone()), is_same));
                }
            }
        }
        found
    }

    /// Computes which entries describe the same product.
    pub(super) fn group(&self, standing: &impl Standing) -> Grouping {
        let mut candidates = Vec::new();
        for (publisher, catalog) in &self.claims {
            if !standing.is_member(publisher) {
                continue;
            }
            let county = standing.county(publisher);
            let current = (catalog.iter()).filter(|it| !standing.is_continued(*publisher, it.0));
            candidates.extend(current.map(|(slug, claim)| Candidate {
                publisher: *publisher,
                slug,
                county,
                claim,
            }));
        }
        candidates.retain(|it| {
            let is_delisted = it.claim.role == SolutionRole::Mirror && it.claim.is_over;
            !is_delisted || standing.is_adopted(&it.subject())
        });
        let inputs = candidates.iter().map(|it| (&it.claim.keys, it.county));
        let (mut grouping, mut hits) = (Grouping::default(), Vec::new());
        for cluster in clusters::find(&inputs.collect::<Vec<_>>()) {
            let members: Vec<Candidate<'_>> = cluster
                .chunk_by(|a, b| candidates[*a].publisher == candidates[*b].publisher)
                .flat_map(|own| own.iter().take(PER_PUBLISHER_MAX))
                .map(|at| candidates[*at])
                .collect();
            let mut ranked = rank(&members, standing);
            let has_lead = choose_lead(&mut ranked);
            let is_backed = has_lead && ranked.first().is_some_and(|lead| lead.backing > 1);
            if has_lead {
                hits.extend(fold(&ranked, is_backed));
            }
            let entries: Vec<Subject> = ranked.iter().map(|it| it.entry.subject()).collect();
            let index = grouping.solutions.len();
            (grouping.by_entry).extend(entries.iter().map(|entry| (entry.clone(), index)));
            grouping.solutions.push(Solution {
                entries,
                is_backed,
                origin: agreed_origin(&members),
                topics: members.iter().fold(0, |all, it| all | it.claim.topics),
            });
        }
        grouping.hits = Arc::new(hits);
        grouping
    }

    /// Replaces the current grouping. Returns the main entry of each solution that has changed as a
    /// result.
    pub(super) fn replace(&mut self, grouping: Grouping) -> Vec<Subject> {
        let before = std::mem::replace(&mut self.grouping, Arc::new(grouping));
        self.is_stale = false;
        let mut changed = BTreeSet::new();
        for (one, other) in [(&before, &self.grouping), (&self.grouping, &before)] {
            for solution in &one.solutions {
                let lead = solution.entries.first();
                let index = lead.and_then(|lead| other.by_entry.get(lead));
                if index.and_then(|index| other.solutions.get(*index)) != Some(solution) {
                    changed.extend(lead.cloned());
                }
            }
        }
        changed.into_iter().collect()
    }
}

/// Moves the entry that should represent the solution to the front of `ranked`. Returns `false` if
/// no entry qualifies.
///
/// Recalled entries never qualify. An asset qualifies only if more counties publish or use it than
/// any other publisher's asset.
fn choose_lead(ranked: &mut [Ranked<'_>]) -> bool {
    let is_asset = |it: &Ranked<'_>| it.entry.claim.role == SolutionRole::Asset;
    let is_rivalled = |asset: &Ranked<'_>| {
        let mut rivals = ranked.iter().filter(|it| is_asset(it) && !it.is_recalled);
        rivals.any(|it| it.entry.publisher != asset.entry.publisher && it.backing >= asset.backing)
    };
    let may_lead = |it: &Ranked<'_>| !(it.is_recalled || (is_asset(it) && is_rivalled(it)));
    let Some(at) = ranked.iter().position(may_lead) else {
        return false;
    };
    ranked[..=at].rotate_right(1);
    true
}

/// Groups a solution's entries so that each group appears as one search hit. Returns each group as
/// a list of search index ids, starting with the entry to show.
fn fold(ranked: &[Ranked<'_>], is_backed: bool) -> Vec<Vec<u64>> {
    let mut groups: Vec<(&Ranked<'_>, Vec<u64>)> = Vec::new();
    for (at, other) in ranked.iter().enumerate() {
        let claim = other.entry.claim;
        if at > 0 && claim.role == SolutionRole::Asset {
            continue;
        }
        let mut heads = groups.iter().map(|(shown, _)| shown).enumerate();
        match heads.find(|(index, shown)| may_fold(shown, other, is_backed && *index == 0)) {
            Some((index, _)) => groups[index].1.push(claim.anchor),
            None if other.is_recalled => {}
            None => groups.push((other, vec![claim.anchor])),
        }
    }
    let groups = groups.into_iter().map(|(_, anchors)| anchors);
    groups.filter(|anchors| anchors.len() > 1).collect()
}

/// Whether `other` may be merged into the search hit for `shown`.
///
/// `inherits` is true if `shown` inherits the adopters of `other`.
fn may_fold(shown: &Ranked<'_>, other: &Ranked<'_>, inherits: bool) -> bool {
    let (first, second) = (shown.entry.claim, other.entry.claim);
    let has_same_name = first.keys.name == second.keys.name;
    match (first.role, second.role) {
        (SolutionRole::Use, SolutionRole::Use) => true,
        (SolutionRole::Use, _) => has_same_name,
        _ if inherits => true,
        (_, SolutionRole::Use) => has_same_name && other.backing == 1,
        (SolutionRole::Mirror, _) => first.wording.text == second.wording.text,
        (SolutionRole::Asset, _) => false,
    }
}

/// Returns the hash of the product's web domain.
///
/// If the entries disagree, the domain reported by the most counties wins. Returns `None` if there
/// is a tie or the winner has only one vote.
fn agreed_origin(members: &[Candidate<'_>]) -> Option<u64> {
    let origin = |it: &Candidate<'_>| it.claim.wording.origin;
    let first = origin(members.first()?);
    if members.iter().all(|it| origin(it) == first) {
        return Some(first);
    }
    let stated = members.iter().filter(|it| origin(it) != 0);
    let votes = stated.filter_map(|it| Some((origin(it), it.county?)));
    let votes = Vec::from_iter(votes.collect::<BTreeSet<(u64, Ags)>>());
    let same = votes.chunk_by(|a, b| a.0 == b.0);
    let mut counts: Vec<(usize, u64)> = same.map(|it| (it.len(), it[0].0)).collect();
    counts.sort_unstable();
    let (most, origin) = counts.pop()?;
    (most > counts.last().map_or(1, |next| next.0)).then_some(origin)
}

/// Sorts the entries of a solution by precedence.
fn rank<'a>(members: &[Candidate<'a>], standing: &impl Standing) -> Vec<Ranked<'a>> {
    let votes = |value: fn(&Claim) -> u64| {
        let votes = members
            .iter()
            .filter_map(|it| Some((value(it.claim), it.county?)));
        let mut votes: Vec<(u64, Ags)> = votes.collect();
        votes.sort_unstable();
        votes.dedup();
        move |claim: &Claim| {
            let value = value(claim);
            let first = votes.partition_point(|it| it.0 < value);
            Reverse(votes.partition_point(|it| it.0 <= value) - first)
        }
    };
    let names = votes(|claim| claim.keys.name);
    let origins = votes(|claim| claim.wording.origin);
    let makers = votes(|claim| claim.wording.maker);
    let texts = votes(|claim| claim.wording.text);
    let details = votes(|claim| claim.wording.details);
    let users = members
        .iter()
        .filter(|it| it.claim.role == SolutionRole::Use && !it.claim.is_over);
    let users: BTreeSet<Ags> = users.filter_map(|it| it.county).collect();
    let backing = |it: &Candidate<'_>| {
        if it.claim.role == SolutionRole::Use {
            return users.len();
        }
        let mut counties = standing.operators(&it.subject());
        counties.extend(it.county);
        counties.len()
    };
    let ranked = members.iter().map(|it| Ranked {
        entry: *it,
        backing: backing(it).max(1),
        is_recalled: it.claim.role != SolutionRole::Use
            && standing.is_recalled(&it.subject(), it.claim.version.as_deref()),
    });
    let mut ranked: Vec<Ranked<'a>> = ranked.collect();
    ranked.sort_by_cached_key(|it| {
        let (claim, wording) = (it.entry.claim, it.entry.claim.wording);
        let role = match claim.role {
            SolutionRole::Mirror => 0,
            SolutionRole::Asset => 1,
            SolutionRole::Use => 2,
        };
        let agreement = (names(claim), origins(claim), makers(claim));
        let spelling = (wording.has_extras, texts(claim), details(claim));
        // A name or vendor that does not fit the address adds a key.
        let tie = (claim.keys.stated.len(), wording.length, wording.lot);
        (
            it.is_recalled,
            Reverse(it.backing),
            role,
            claim.is_over,
            agreement,
            spelling,
            tie,
        )
    });
    ranked
}
