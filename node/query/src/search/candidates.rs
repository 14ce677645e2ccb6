//! Collects the solutions that a list or a search may show.
//!
//! An entry is folded into another one only if its own publisher declares the relation. So no
//! publisher can hide the entries of another.

use std::cell::OnceCell;
use std::collections::BTreeMap;

use kreisnetz_entries::EntryKey;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::task::Task;
use kreisnetz_entries::vocabulary::{AssetType, Stage};
use kreisnetz_replica::derived::{Key, Row};
use kreisnetz_replica::{Solution, SolutionId, Solutions, Use};
use kreisnetz_search::{Match, SearchResults, Tier};

use crate::QueryView;

/// Maximum length of a chain of relations, such as report → service → software.
const DEPTH_MAX: usize = 3;

/// Score multiplier for a match that a solution inherits from another entry.
const INHERITED_FACTOR: f32 = 0.9;

/// The score below which a result with only some of the words is weak, in rare words. That is 10 in a
/// catalog of 330 entries. The task of the search is worth as much.
const LINE_RARE_WORDS: f32 = 1.85;
/// Score multiplier for what is unfinished, discontinued or ended.
pub(super) const UNFINISHED_FACTOR: f32 = 0.8;
/// The match of every entry in a list.
const LISTED: Match = Match {
    tier: Tier::Hit,
    score: 1.0,
};

/// The match of an entry that has the task of a search, but none of its words.
const SAME_TASK: Match = Match {
    tier: Tier::Related,
    score: 0.1,
};

/// A solution that may become one hit.
pub(super) struct Candidate<'a> {
    pub(super) solution: Solution<'a>,
    /// The entry by which the solution is shown.
    pub(super) row: &'a Row,
    pub(super) found: Match,
    /// Whether it stands below the line, and so is no hit.
    pub(super) is_weak: bool,
    /// The solution that is shown instead of this one, if both pass the filters.
    pub(super) folded_into: Option<SolutionId<'a>>,
    counties: OnceCell<Vec<Use<'a>>>,
}

impl<'a> Candidate<'a> {
    fn new(solution: Solution<'a>, row: &'a Row, found: Match) -> Self {
        Self {
            row,
            solution,
            found,
            is_weak: false,
            folded_into: None,
            counties: OnceCell::new(),
        }
    }

    /// See [`Solution::users`].
    pub(super) fn counties(&self) -> &[Use<'a>] {
        self.counties.get_or_init(|| self.solution.users())
    }

    /// Counts the counties that use the solution, as its entry shows them.
    pub(super) fn user_count(&self) -> usize {
        self.counties()
            .iter()
            .filter(|one| one.stage() == Stage::Operation)
            .count()
    }

    /// Returns the counties that use the solution, except its maker, whose use proves nothing.
    pub(super) fn other_users(&self) -> impl Iterator<Item = &Use<'a>> {
        let counties = self.counties().iter();
        counties.filter(move |one| {
            one.stage() == Stage::Operation && !self.solution.is_made_by(one.known)
        })
    }

    /// Raises the score if the entry names `task`, and compares it with the `line`.
    fn weigh(&mut self, task: Option<&Task>, line: f32) {
        if task.is_some_and(|task| self.row.has_task(task)) {
            self.found.score += line;
        }
        let factor = if self.row.is_ready() {
            1.0
        } else {
            UNFINISHED_FACTOR
        };
        self.is_weak = self.found.tier == Tier::Related && self.found.score * factor < line;
    }
}

fn inherited(found: Match) -> Match {
    Match {
        tier: found.tier.min(Tier::Hit),
        score: found.score * INHERITED_FACTOR,
    }
}

/// Combines two matches of one entry. The tier says nothing about the score, so each is the better one.
fn better(one: Match, other: Match) -> Match {
    Match {
        tier: one.tier.max(other.tier),
        score: one.score.max(other.score),
    }
}

impl QueryView {
    /// Returns the wanted entries that a list may show.
    pub(super) fn listed<'a>(&'a self, is_wanted: impl Fn(&Row) -> bool) -> Vec<Candidate<'a>> {
        let rows = self.derived.model.rows();
        self.candidates(self.solutions().shown(rows.filter(|row| is_wanted(row))))
    }

    pub(super) fn candidates<'a>(
        &'a self,
        rows: impl Iterator<Item = &'a Row>,
    ) -> Vec<Candidate<'a>> {
        rows.map(|row| Candidate::new(self.solutions().of_row(row), row, LISTED))
            .collect()
    }

    /// Returns the solutions that have some of the words, or the `task` that they name. If the words
    /// are a reference, its entry is `named`, and is found even if another mirror stands for it.
    pub(super) fn matching<'a>(
        &'a self,
        results: &SearchResults,
        task: Option<&'static Task>,
        named: Option<&'a Row>,
    ) -> Vec<Candidate<'a>> {
        let solutions = self.solutions();
        let rows = self.derived.model.rows();
        let with_words =
            solutions.shown(rows.filter(|row| results.matches.contains_key(&row.document)));
        let with_task = task
            .into_iter()
            .flat_map(|task| solutions.rows_with(&Key::Task(task.id())));

        let mut candidates = BTreeMap::new();
        for row in with_words
            .chain(with_task)
            .chain(named.filter(|row| results.matches.contains_key(&row.document)))
        {
            candidates.entry(&row.entry_key).or_insert_with(|| {
                let found = results
                    .matches
                    .get(&row.document)
                    .map_or(SAME_TASK, |found| better(SAME_TASK, *found));
                let mut candidate = Candidate::new(solutions.of_row(row), row, found);
                candidate.weigh(task, results.rare_word_score * LINE_RARE_WORDS);
                candidate
            });
        }

        self.pass_to_roots(&mut candidates);
        candidates.into_values().collect()
    }

    /// Lets each solution inherit the matches of its adoptions, services, material and reports.
    fn pass_to_roots<'a>(&'a self, candidates: &mut BTreeMap<&'a EntryKey, Candidate<'a>>) {
        let mut lineage = Lineage {
            solutions: self.solutions(),
            described: BTreeMap::new(),
        };
        let mut inheritance = Vec::new();
        for candidate in candidates.values_mut() {
            let row = candidate.row;
            // What a document mentions says nothing about its subject.
            if candidate.found.tier == Tier::Mentioned {
                continue;
            }
            let Some(root) = lineage.root_of(row) else {
                continue;
            };
            // A report, a service to join, and an entry that the search names stay hits of their own.
            if row.kind != Some(Kind::Report)
                && !row.is_joinable
                && candidate.found.tier != Tier::Named
            {
                candidate.folded_into = Some(root.id.clone());
            }
            inheritance.push((root, inherited(candidate.found), candidate.is_weak));
        }

        for (root, found, is_weak) in inheritance {
            for &row in lineage.describe(&root) {
                let heir = candidates
                    .entry(&row.entry_key)
                    .or_insert_with(|| Candidate {
                        is_weak,
                        ..Candidate::new(root.clone(), row, found)
                    });
                heir.found = better(heir.found, found);
                heir.is_weak &= is_weak;
            }
        }
    }
}

/// Finds the parents of rows during one search.
struct Lineage<'a> {
    solutions: Solutions<'a>,
    /// The descriptions of each parent so far. Thousands of rows may refer to one product with
    /// hundreds of mirrors.
    described: BTreeMap<SolutionId<'a>, Vec<&'a Row>>,
}

impl<'a> Lineage<'a> {
    /// Follows the parents of `row` to the end. A chain that is cyclic or too long has no root.
    fn root_of(&mut self, row: &'a Row) -> Option<Solution<'a>> {
        let mut current = self.parent_of(row)?;
        for _ in 0..DEPTH_MAX {
            let row = *self.describe(&current).first()?;
            match self.parent_of(row) {
                Some(parent) => current = parent,
                None => return Some(current),
            }
        }
        None
    }

    /// Returns what an adoption or a report is about, or the software of a service or of material.
    fn parent_of(&mut self, row: &'a Row) -> Option<Solution<'a>> {
        if row.is_product_use() {
            return Some(self.solutions.described_by(row));
        }
        if row.mirror.is_some() || is_software(row) {
            return None;
        }

        let mut referred = self.solutions.referred_to_by(row);
        match row.kind? {
            Kind::Adoption | Kind::Report => {
                referred.find(|parent| !self.describe(parent).is_empty())
            }
            Kind::Asset | Kind::Service => {
                referred.find(|parent| self.describe(parent).iter().copied().any(is_software))
            }
            _ => None,
        }
    }

    fn describe(&mut self, solution: &Solution<'a>) -> &[&'a Row] {
        let described = self.described.entry(solution.id.clone());
        described.or_insert_with(|| solution.descriptions().collect())
    }
}

fn is_software(row: &Row) -> bool {
    row.asset_type == Some(AssetType::Software)
}
