//! Collects the solutions that a list or a search may show.
//!
//! An entry is folded into another one only if its own publisher declares the relation. So no
//! publisher can hide the entries of another.

use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};

use jiff::civil::Date;
use kreisnetz_api::failure::Failure;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::task::Task;
use kreisnetz_entries::vocabulary::{AssetType, Stage};
use kreisnetz_replica::derived::{AdoptionClass, Key, Row, Solution, SolutionId, Solutions, Use};
use kreisnetz_search::{Match, SearchResults, Tier};

use crate::QueryView;

/// Maximum length of a chain of relations, such as report → service → software.
const DEPTH_MAX: usize = 3;

/// Score multiplier for a match that a solution inherits from another entry than its lead.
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
    /// The descriptions by which the solution may be shown.
    pub(super) rows: Vec<&'a Row>,
    pub(super) found: Match,
    /// Whether it stands below the line, and so is no hit.
    pub(super) is_weak: bool,
    /// The solution that is shown instead of this one, if both pass the filters.
    pub(super) folded_into: Option<SolutionId<'a>>,
    counties: OnceCell<Vec<Use<'a>>>,
}

impl<'a> Candidate<'a> {
    fn new(solution: Solution<'a>, found: Match) -> Self {
        let rows = solution.descriptions().filter(|row| !row.is_delisted());
        Self {
            rows: rows.collect(),
            solution,
            found,
            is_weak: false,
            folded_into: None,
            counties: OnceCell::new(),
        }
    }

    /// Returns the row by which the solution is shown.
    pub(super) fn lead(&self) -> Option<&'a Row> {
        if let [only] = self.rows[..] {
            return Some(only);
        }
        let allowed: BTreeSet<_> = self.rows.iter().map(|row| row.document).collect();
        let mut ranked = self.solution.ranked_descriptions().into_iter();
        ranked.find(|row| allowed.contains(&row.document))
    }

    /// See [`Solution::counties`].
    pub(super) fn counties(&self, today: Date) -> &[Use<'a>] {
        self.counties.get_or_init(|| self.solution.counties(today))
    }

    /// Counts the counties that use the solution, as its entry shows them.
    pub(super) fn user_count(&self, today: Date) -> usize {
        self.counties(today)
            .iter()
            .filter(|one| one.stage() == Stage::Operation)
            .count()
    }

    /// Returns the counties that have confirmed their use. The maker's own use proves nothing.
    pub(super) fn confirmed(&self, today: Date) -> impl Iterator<Item = &Use<'a>> {
        let counties = self.counties(today).iter();
        counties.filter(move |one| {
            one.class(today) == AdoptionClass::Confirmed && !self.solution.is_made_by(one.known)
        })
    }

    /// Raises the score if a description names `task`, and compares it with the `line`.
    fn weigh(&mut self, task: Option<&Task>, line: f32) {
        if task.is_some_and(|task| self.rows.iter().any(|row| row.has_task(task))) {
            self.found.score += line;
        }
        let factor = if self.rows.iter().any(|row| row.is_ready()) {
            1.0
        } else {
            UNFINISHED_FACTOR
        };
        self.is_weak = self.found.tier == Tier::Related && self.found.score * factor < line;
    }

    /// Raises the match to that of the best description that has the words.
    fn add_own_matches(&mut self, results: &SearchResults) {
        // A search that names one copy must not be answered with another.
        let is_named = |row: &&Row| {
            let found = results.matches.get(&row.document);
            found.is_some_and(|found| found.tier == Tier::Named)
        };
        if self.rows.iter().any(is_named) {
            self.rows.retain(is_named);
        }

        let lead = self.lead().map(|row| row.document);
        for row in &self.rows {
            let Some(&found) = results.matches.get(&row.document) else {
                continue;
            };
            let is_lead = lead == Some(row.document);
            let found = if is_lead || found.tier == Tier::Named {
                found
            } else {
                inherited(found)
            };
            self.found = better(self.found, found);
        }
    }
}

fn inherited(found: Match) -> Match {
    Match {
        tier: found.tier.min(Tier::Hit),
        score: found.score * INHERITED_FACTOR,
    }
}

fn better(one: Match, other: Match) -> Match {
    if other > one { other } else { one }
}

impl QueryView {
    /// Returns rows for the entries that were recalled while we use them. They describe the version
    /// that we adopted, and let our staff find the recall.
    pub(super) fn recalled_rows(&self) -> Result<Vec<Row>, Failure> {
        let adoptions = self.derived.adoptions_by(self.membership.own);
        let gone: BTreeSet<_> = adoptions
            .map(|(subject, _)| subject)
            .filter(|subject| self.derived.model.row(subject).is_none())
            .collect();

        let mut rows = Vec::new();
        for subject in gone {
            if let Some(found) = self.live_entry(subject)?
                && found.is_recalled()
                && found.entry.product().is_none()
            {
                rows.push(Row::new(subject.0, found.leaf.rev(), &found.entry));
            }
        }
        Ok(rows)
    }

    /// Returns all solutions that have a wanted description.
    pub(super) fn listed<'a>(
        &'a self,
        recalled: &'a [Row],
        is_wanted: impl Fn(&Row) -> bool,
    ) -> Vec<Candidate<'a>> {
        let solutions = self.solutions();
        let products = solutions
            .products_with(&is_wanted)
            .map(|product| Candidate::new(product, LISTED));

        let rows = self.derived.model.rows().chain(recalled);
        let entries = rows
            .filter(|row| row.product.is_none() && is_wanted(row) && solutions.is_visible(row))
            .map(|row| self.candidate(row, LISTED));
        products.chain(entries).collect()
    }

    /// Returns one candidate for each solution that `rows` describe. Only these rows may show it.
    pub(super) fn grouped<'a>(&'a self, rows: impl Iterator<Item = &'a Row>) -> Vec<Candidate<'a>> {
        let mut candidates = BTreeMap::new();
        for row in rows.filter(|row| !row.is_delisted()) {
            let solution = self.solutions().of_row(row);
            let candidate = candidates.entry(solution.id.clone());
            let candidate = candidate.or_insert_with(|| Candidate {
                rows: Vec::new(),
                ..Candidate::new(solution, LISTED)
            });
            candidate.rows.push(row);
        }
        candidates.into_values().collect()
    }

    /// Returns the solutions that have some of the words, or the `task` that they name.
    pub(super) fn matching<'a>(
        &'a self,
        results: &SearchResults,
        task: Option<&'static Task>,
        recalled: &'a [Row],
    ) -> Vec<Candidate<'a>> {
        let solutions = self.solutions();
        let rows = self.derived.model.rows().chain(recalled);
        let with_words = rows
            .filter(|row| results.matches.contains_key(&row.document))
            .filter(|row| solutions.is_visible(row));
        let with_task = task
            .into_iter()
            .flat_map(|task| solutions.rows_with(&Key::Task(task.id())));

        let mut candidates = BTreeMap::new();
        for row in with_words.chain(with_task) {
            let id = solutions.of_row(row).id;
            candidates.entry(id).or_insert_with(|| {
                let mut candidate = self.candidate(row, SAME_TASK);
                candidate.add_own_matches(results);
                candidate.weigh(task, results.rare_word_score * LINE_RARE_WORDS);
                candidate
            });
        }

        self.pass_to_roots(&mut candidates);
        candidates.into_values().collect()
    }

    fn candidate<'a>(&'a self, row: &'a Row, found: Match) -> Candidate<'a> {
        let mut candidate = Candidate::new(self.solutions().of_row(row), found);
        // The read model has no row for a recalled entry.
        if row.product.is_none() && candidate.rows.is_empty() && !row.is_delisted() {
            candidate.rows.push(row);
        }
        candidate
    }

    /// Lets each solution inherit the matches of its adoptions, services, material and reports.
    fn pass_to_roots<'a>(&'a self, candidates: &mut BTreeMap<SolutionId<'a>, Candidate<'a>>) {
        let mut lineage = Lineage {
            solutions: self.solutions(),
            described: BTreeMap::new(),
        };
        let mut inheritance = Vec::new();
        for candidate in candidates.values_mut() {
            let [row] = candidate.rows[..] else {
                continue;
            };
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
            let root = candidates
                .entry(root.id.clone())
                .or_insert_with(|| Candidate {
                    is_weak,
                    ..Candidate::new(root, found)
                });
            root.found = better(root.found, found);
            root.is_weak &= is_weak;
        }
    }
}

/// Finds the parents of rows during one search.
struct Lineage<'a> {
    solutions: Solutions<'a>,
    /// What is known of each parent so far. Thousands of rows may refer to one product with
    /// thousands of rows.
    described: BTreeMap<SolutionId<'a>, Described<'a>>,
}

#[derive(Clone, Copy)]
struct Described<'a> {
    first: Option<&'a Row>,
    is_software: bool,
}

impl<'a> Lineage<'a> {
    /// Follows the parents of `row` to the end. A chain that is cyclic or too long has no root.
    fn root_of(&mut self, row: &'a Row) -> Option<Solution<'a>> {
        let mut current = self.parent_of(row)?;
        for _ in 0..DEPTH_MAX {
            let row = self.describe(&current).first?;
            match self.parent_of(row) {
                Some(parent) => current = parent,
                None => return Some(current),
            }
        }
        None
    }

    /// Returns what an adoption or a report is about, or the software of a service or of material.
    fn parent_of(&mut self, row: &'a Row) -> Option<Solution<'a>> {
        if row.product.is_some() || is_software(row) {
            return None;
        }

        let mut referred = self.solutions.referred_to_by(row);
        match row.kind? {
            Kind::Adoption | Kind::Report => {
                referred.find(|parent| self.describe(parent).first.is_some())
            }
            Kind::Asset | Kind::Service => {
                referred.find(|parent| self.describe(parent).is_software)
            }
            _ => None,
        }
    }

    fn describe(&mut self, solution: &Solution<'a>) -> Described<'a> {
        let described = self.described.entry(solution.id.clone());
        *described.or_insert_with(|| Described {
            first: solution.descriptions().next(),
            is_software: solution.descriptions().any(is_software),
        })
    }
}

fn is_software(row: &Row) -> bool {
    row.asset_type == Some(AssetType::Software)
}
