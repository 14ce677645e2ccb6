//! Sorts drafts topologically. A reference contains the digest of its target, so the target must be
//! resolved first.

use std::collections::{BTreeMap, BTreeSet};

use super::{Draft, Problem};
use crate::Slug;
use crate::schema::{Issue, Path, slug};

/// A reference from one draft to another.
struct Edge {
    path: Path,
    to: usize,
    /// Whether this edge can be ignored to break a cycle. That is possible if the target draft
    /// already has a published version.
    breakable: bool,
}

/// Returns the indices of `drafts` in dependency order, with referenced drafts first.
///
/// `is_own` tests whether a publisher name means the drafts' author. `is_published` tests whether a
/// slug is already published.
///
/// # Errors
///
/// Fails if unpublished drafts refer to each other in a cycle.
pub fn order(
    drafts: &[Draft],
    is_own: impl Fn(&str) -> bool,
    is_published: impl Fn(&Slug) -> bool,
) -> Result<Vec<usize>, Vec<Problem>> {
    let by_slug: BTreeMap<&str, usize> = drafts
        .iter()
        .enumerate()
        .map(|(index, draft)| (draft.slug().as_str(), index))
        .collect();
    let edges_from = |draft: &Draft| {
        let mut edges = Vec::new();
        for (path, reference) in draft.references() {
            if reference.publisher().is_none_or(&is_own)
                && let Some(&to) = by_slug.get(reference.slug().as_str())
            {
                let breakable = is_published(drafts[to].slug());
                edges.push(Edge {
                    path,
                    to,
                    breakable,
                });
            }
        }
        edges
    };
    let edges: Vec<Vec<Edge>> = drafts.iter().map(edges_from).collect();

    let mut pending: BTreeSet<usize> = (0..drafts.len()).collect();
    let mut sorted = Vec::with_capacity(drafts.len());
    while !pending.is_empty() {
        let Some(index) = next_draft(&edges, &pending) else {
            return Err(report_cycle(drafts, &edges, &pending));
        };

        pending.remove(&index);
        sorted.push(index);
    }
    Ok(sorted)
}

/// Returns a pending draft that refers to no pending one, or else only by breakable edges.
fn next_draft(edges: &[Vec<Edge>], pending: &BTreeSet<usize>) -> Option<usize> {
    let is_met = |edge: &Edge| !pending.contains(&edge.to);
    let is_free = |index: &usize| edges[*index].iter().all(is_met);
    let can_be_freed = |index: &usize| {
        edges[*index]
            .iter()
            .all(|edge| is_met(edge) || edge.breakable)
    };

    let candidates = || pending.iter().copied();
    candidates()
        .find(is_free)
        .or_else(|| candidates().find(can_be_freed))
}

/// Follows unbreakable edges between `pending` drafts until one repeats, and returns that cycle.
fn find_cycle(edges: &[Vec<Edge>], pending: &BTreeSet<usize>) -> Vec<usize> {
    let mut trail: Vec<usize> = Vec::new();
    let mut current = pending.first().copied();
    while let Some(index) = current {
        if let Some(start) = trail.iter().position(|visited| *visited == index) {
            return trail.split_off(start);
        }
        trail.push(index);
        current = edges[index]
            .iter()
            .find(|edge| pending.contains(&edge.to) && !edge.breakable)
            .map(|edge| edge.to);
    }
    trail
}

/// Finds a cycle among the `pending` drafts and reports each draft in it.
fn report_cycle(drafts: &[Draft], edges: &[Vec<Edge>], pending: &BTreeSet<usize>) -> Vec<Problem> {
    let cycle = find_cycle(edges, pending);
    let slugs: Vec<&str> = cycle
        .iter()
        .map(|index| drafts[*index].slug().as_str())
        .collect();
    let slugs = slugs.join(", ");

    let cycle_edge = |index: &usize| {
        edges[*index]
            .iter()
            .find(|edge| cycle.contains(&edge.to) && !edge.breakable)
    };
    let report = |index: &usize| {
        let path = cycle_edge(index).map_or_else(Path::default, |edge| edge.path.clone());
        drafts[*index].source.problem(&Issue::new(
            path,
            slug::REF_CIRCLE,
            [("slugs", slugs.clone())],
        ))
    };
    cycle.iter().map(report).collect()
}
