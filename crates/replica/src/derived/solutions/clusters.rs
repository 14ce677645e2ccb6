//! Decides which entries describe the same product.
//!
//! 1. Entries that share a key form a *group*: they have the same name and maker, or the same
//!    repository.
//! 2. A group attaches itself to at most one other group of its maker, as [`Fit`] describes. It
//!    stays alone if several fit equally, or if its counties show that the products differ.
//!
//! What only one county states never joins two sets that each have two other counties. It takes two
//! counties to object to a join, unless the group has only one. `docs/security.md` has the limits.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use kreisnetz_identity::Ags;

use super::claim::Keys;
use super::groups::{Entry, Fit, Group};
use super::support::{Counties, QUORUM, Sets, Witness};

/// Maximum number of other groups that a group is compared with, per lookup key.
const CANDIDATES_MAX: usize = 6;
/// Maximum number of groups to compare per county. Applies only to groups that no other county
/// backs.
const LONE_GROUPS_MAX: usize = 1_000;

/// The hashes that identify an entry's product, and the county of the entry's publisher (`None` for
/// a partner organisation).
pub(super) type Input<'a> = (&'a Keys, Option<Ags>);

/// Finds the clusters of entries about the same product, as lists of indices into `inputs`. Each
/// list is sorted and has at least two indices.
pub(super) fn find(inputs: &[Input<'_>]) -> Vec<Vec<usize>> {
    let mut numbers: BTreeMap<Ags, usize> =
        inputs.iter().filter_map(|it| Some((it.1?, 0))).collect();
    (numbers.values_mut().enumerate()).for_each(|(at, number)| *number = at);
    let entries = inputs.iter().map(|(keys, county)| Entry {
        keys,
        county: county.and_then(|county| numbers.get(&county).copied()),
    });
    let entries: Vec<Entry<'_>> = entries.collect();
    let groups = group_by_key(&entries).into_iter();
    let mut groups: Vec<Group<'_>> = groups.map(|it| Group::new(it, &entries)).collect();
    groups.sort_by_cached_key(|it| (Reverse(it.counties.len()), it.name.text().len(), it.id));
    let mut sets = attach(&groups);
    let mut clusters = vec![Vec::new(); groups.len()];
    for (at, group) in groups.iter().enumerate() {
        clusters[sets.root(at)].extend(&group.entries);
    }
    clusters.retain(|cluster| cluster.len() > 1);
    for cluster in &mut clusters {
        cluster.sort_unstable();
    }
    clusters
}

/// Groups the entries that share a key. Returns each group as a list of indices.
fn group_by_key(entries: &[Entry<'_>]) -> Vec<Vec<usize>> {
    let mut mentions = Vec::new();
    for (at, entry) in entries.iter().enumerate() {
        let keys = entry.keys.identities().enumerate();
        mentions.extend(keys.map(|(position, key)| (key, position, at)));
    }
    mentions.sort_unstable();
    // Each entry counts for its first key, and links that to its other keys.
    let (mut homes, mut counties, mut others) = (vec![None; entries.len()], Vec::new(), Vec::new());
    let by_key = mentions.chunk_by(|a, b| a.0 == b.0);
    for same in by_key.filter(|same| same.len() > 1 || same[0].1 == 0) {
        let (first, further) = same.split_at(same.partition_point(|it| it.1 == 0));
        for (_, _, at) in first {
            homes[*at] = Some(counties.len());
        }
        others.extend(further.iter().map(|it| (it.2, counties.len())));
        counties.push(Counties::of(
            first.iter().filter_map(|it| entries[it.2].county),
        ));
    }
    let votes = others.into_iter().filter_map(|(at, key)| {
        let home = homes[at]?;
        Some(((home.min(key), home.max(key)), entries[at].county))
    });
    let mut votes: Vec<_> = votes.collect();
    votes.sort_unstable();
    let links = votes.chunk_by(|a, b| a.0 == b.0);
    let links = links.map(|same| (Witness::of(same.iter().map(|it| it.1)), same[0].0));
    let mut links: Vec<_> = links.collect();
    links.sort_by_key(|(witness, _)| *witness != Witness::Quorum);

    let mut groups = vec![Vec::new(); counties.len()];
    let mut sets = Sets::new(counties);
    for (witness, (a, b)) in links {
        let (a, b) = (sets.root(a), sets.root(b));
        if sets.may_join(a, b, witness) {
            sets.join(a, b);
        }
    }
    for (at, home) in homes.into_iter().enumerate() {
        if let Some(home) = home {
            groups[sets.root(home)].push(at);
        }
    }
    groups.retain(|group| !group.is_empty());
    groups
}

/// Returns the index pairs of the groups that are worth comparing.
fn candidates(groups: &[Group<'_>]) -> Vec<(usize, usize)> {
    let (mut index, mut lone) = (Vec::new(), BTreeMap::new());
    for (at, group) in groups.iter().enumerate() {
        if group.counties.len() < QUORUM {
            let count = lone.entry(group.counties).or_insert(0);
            *count += 1;
            if *count > LONE_GROUPS_MAX {
                continue;
            }
        }
        index.extend(group.terms().into_iter().map(|term| (term, at)));
    }
    index.sort_unstable();
    let mut pairs = Vec::new();
    for same in index.chunk_by(|a, b| a.0 == b.0) {
        for &(_, at) in same {
            let others = same.iter().take(CANDIDATES_MAX).filter(|it| it.1 != at);
            pairs.extend(others.map(|it| (at, it.1)));
        }
    }
    pairs.sort_unstable();
    pairs.dedup();
    pairs
}

/// Merges the groups that describe the same product.
///
/// `groups` must be sorted by descending number of counties.
fn attach(groups: &[Group<'_>]) -> Sets {
    let mut fits = Vec::new();
    for (at, other) in candidates(groups) {
        let reasons = groups[at].fits(&groups[other]).into_iter().flatten();
        fits.extend(reasons.map(|(fit, witness)| (fit, at, other, witness)));
    }
    fits.sort_unstable();

    let mut sets = Sets::new(groups.iter().map(|group| group.counties).collect());
    let mut has_repository: Vec<bool> = groups.iter().map(|it| it.has_repository).collect();
    let choices = fits.chunk_by(|a, b| (a.0, a.1) == (b.0, b.1));
    // The second round finds the groups whose rivals have turned out to be one product.
    for options in choices.clone().chain(choices) {
        let (fit, at, ..) = options[0];
        if sets.root(at) != at {
            continue;
        }
        let (group, own) = (&groups[at], sets.counties[at]);
        let mut targets = Vec::new();
        for &(_, _, other, witness) in options {
            let root = sets.root(other);
            let witnesses = [witness, group.witness, groups[other].witness];
            if root != at && witnesses.iter().all(|it| sets.may_join(at, root, *it)) {
                let size = sets.counties[root].len();
                // "Nova Server Pro" belongs to "Nova Server" rather than to "Nova".
                let added = group.added_to(&groups[other]).map(u8::count_ones);
                targets.push((
                    size < QUORUM,
                    added.unwrap_or(0),
                    Reverse(size),
                    root,
                    other,
                ));
            }
        }
        let Some(&(_, _, Reverse(size), best, other)) = targets.iter().min() else {
            continue;
        };
        let mut rivals = targets
            .iter()
            .filter(|it| !it.0 && it.1 == 0 && it.3 != best);
        let is_ambiguous = matches!(fit, Fit::Page | Fit::Shorter) && rivals.next().is_some();
        let is_larger = size >= group.support_needed(&groups[other], fit, own.len());
        // A county objects by listing both products, or by giving one a page of its own.
        let pages = (group.own_pages(&groups[other])).chain(groups[other].own_pages(group));
        let by_page = pages.filter_map(|witness| match witness {
            Witness::Single(county) if fit > Fit::Page && own.len() >= QUORUM => county,
            _ => None,
        });
        let by_list = own.combine(sets.counties[best], |a, b| a & b);
        let objections = by_list.combine(Counties::of(by_page), |a, b| a | b).len();
        let is_disputed = objections >= own.len().clamp(1, QUORUM)
            && groups[at].name.text() != groups[best].name.text();
        let are_two_repositories = has_repository[at] && has_repository[best];
        if is_larger && !is_ambiguous && !is_disputed && !are_two_repositories {
            sets.join(at, best);
            has_repository[best] |= has_repository[at];
        }
    }
    sets
}
