//! Decides which drafts `publish` skips, so that publishing everything does not undo a later
//! `withdraw` or `adopt`.
//!
//! Those commands, a merge and `recover` change the published entry and not its draft. A draft that
//! is named on the command line is always published, with a warning if it undoes such a change.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_api::{DraftText, Problem, ProblemLevel};
use kreisnetz_entries::draft::{self, Context, Draft, Resolved};
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::manifest::Manifest;
use kreisnetz_identity::FIRST_EPOCH;

use super::{DraftContext, View};
use crate::authoring::problems;

/// What is said of a draft whose entry was withdrawn.
pub const WITHDRAWN: &str = "draft_withdrawn";
/// What is said of a draft whose entry another command changed since.
pub const OVERTAKEN: &str = "draft_overtaken";
/// What is said of a draft that was changed on top of an older version of its entry.
pub const BEHIND: &str = "draft_behind";
/// Warning for a named draft that replaces a version which was published from elsewhere.
pub const REPLACES: &str = "draft_replaces";
/// Warning for a named draft whose entry was withdrawn for `recall`, `legal` or `personal-data`.
pub const RECALLED: &str = "draft_recalled";

/// Decides for each draft of one run whether it is skipped.
pub(super) struct SkippedDrafts<'a> {
    context: &'a DraftContext,
    /// Slugs of drafts that lie as they were when they were last published.
    untouched: BTreeSet<&'a str>,
    /// Digests of the entries that drafts became when they were last published, by slug.
    became: BTreeMap<&'a str, &'a str>,
    /// Whether all drafts are published, and none is named.
    is_possible: bool,
    /// Whether an entry may have gone without a tombstone, by a purge or by `recover`.
    has_forgotten: bool,
}

impl<'a> SkippedDrafts<'a> {
    pub(super) fn of(
        view: &View,
        context: &'a DraftContext,
        drafts: &[&'a DraftText],
        are_all: bool,
    ) -> Self {
        let untouched = drafts
            .iter()
            .filter(|draft| draft.published)
            .map(|draft| draft.slug.as_str())
            .collect();
        let became = drafts
            .iter()
            .filter_map(|draft| Some((draft.slug.as_str(), draft.entry.as_deref()?)))
            .collect();
        let has_forgotten = view
            .derived
            .head(&view.own())
            .is_some_and(|head| head.purge_floor > 0 || head.epoch > FIRST_EPOCH);
        Self {
            context,
            untouched,
            became,
            is_possible: are_all,
            has_forgotten,
        }
    }

    /// Says whether drafts may be set aside at all.
    pub(super) const fn is_possible(&self) -> bool {
        self.is_possible
    }

    /// Returns what is to be said of a draft that is set aside; nothing where it is to be
    /// published.
    pub(super) fn reason_to_skip(
        &self,
        draft: &Draft,
        became: &Result<Resolved, Vec<draft::Problem>>,
    ) -> Option<Vec<Problem>> {
        if !self.is_possible {
            return None;
        }
        let is_untouched = self.untouched.contains(draft.slug().as_str());
        let Some(before) = self.context.previous(draft.slug()) else {
            let is_withdrawn =
                self.context.is_withdrawn(draft.slug()) || (is_untouched && self.has_forgotten);
            return is_withdrawn.then(|| vec![note(draft, WITHDRAWN)]);
        };
        match became {
            Ok(resolved)
                if !is_untouched && resolved.is_changed() && self.is_behind(draft, &before) =>
            {
                Some(vec![Problem {
                    level: ProblemLevel::Warning,
                    ..note(draft, BEHIND)
                }])
            }
            _ if !is_untouched => None,
            // It was sound when it was published, and what it says is still published.
            Err(faults) => Some(
                faults
                    .iter()
                    .cloned()
                    .filter_map(problems::problem)
                    .map(lowered)
                    .collect(),
            ),
            Ok(resolved) if !resolved.is_changed() => None,
            // Files beside the draft changed, unless the entry is a newer one than this draft ever
            // was.
            Ok(resolved)
                if has_other_files(&before, resolved) && !self.is_behind(draft, &before) =>
            {
                None
            }
            Ok(_) => Some(vec![note(draft, OVERTAKEN)]),
        }
    }
}

impl SkippedDrafts<'_> {
    /// Returns the warning for a draft that is published although it undoes another change.
    pub(super) fn warning(&self, draft: &Draft) -> Option<Problem> {
        let slug = match self.context.previous(draft.slug()) {
            Some(before) => self.is_behind(draft, &before).then_some(REPLACES),
            None => self.context.is_recalled(draft.slug()).then_some(RECALLED),
        }?;
        Some(Problem {
            level: ProblemLevel::Warning,
            ..note(draft, slug)
        })
    }

    /// Says whether the entry was published since from elsewhere. The program itself keeps the
    /// entry `node` true.
    fn is_behind(&self, draft: &Draft, published: &Entry) -> bool {
        let became = self.became.get(draft.slug().as_str());
        draft.kind() != Some(Kind::Node)
            && became.is_some_and(|became| **became != published.digest().to_string())
    }
}

/// Says whether files beside the draft changed, which its text does not show.
fn has_other_files(before: &Entry, resolved: &Resolved) -> bool {
    let held = before.asset().and_then(|asset| asset.manifest());
    held.map(|held| held.digest()) != resolved.manifest().map(Manifest::digest)
}

fn note(draft: &Draft, slug: &str) -> Problem {
    let args = BTreeMap::from([("slug".to_owned(), draft.slug().to_string())]);
    Problem::new(ProblemLevel::Note, draft.file(), slug, args)
}

fn lowered(problem: Problem) -> Problem {
    Problem {
        level: problem.level.max(ProblemLevel::Warning),
        ..problem
    }
}
