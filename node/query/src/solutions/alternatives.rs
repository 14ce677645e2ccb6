//! What else there is for the tasks of an entry.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, OnceLock, PoisonError};

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::Language;
use kreisnetz_api::{KnownSolution, TaskInfo, UntrustedText};
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::task::{self, Task};
use kreisnetz_entries::vocabulary::State;
use kreisnetz_replica::derived::{Key, Row};
use kreisnetz_replica::{LiveEntry, Solution};

use crate::QueryView;
use crate::solutions::availability::host;
use crate::solutions::fair_share::Shares;
use crate::solutions::mirrors::mirror;
use crate::solutions::tasks::{is_in_use, is_own_work, is_plan};
use crate::solutions::usage::operator_names;

/// Maximum number of other solutions that are listed for a task.
const ALTERNATIVES_MAX: usize = 12;
/// Maximum number of these with at most one user, for each county that publishes them.
const LONE_MAX: usize = 3;

/// The rankings of the tasks that one view has been asked about. They end with the view, so a request that
/// shows many entries, such as an export, ranks each task once, and describes each alternative once.
#[derive(Clone, Debug, Default)]
pub(crate) struct Rankings(Arc<Mutex<BTreeMap<TaskAndLanguage, Arc<Ranking>>>>);

type TaskAndLanguage = (&'static str, &'static str);

/// What there is for one task.
#[derive(Debug)]
struct Ranking {
    /// The most widely used first.
    solutions: Vec<Ranked>,
    /// The strategies that name the task, by the name of their county.
    plans: BTreeMap<UntrustedText, Vec<EntryKey>>,
}

#[derive(Debug)]
struct Ranked {
    /// The entry by which the solution is shown.
    description: EntryKey,
    users: Vec<UntrustedText>,
    /// Whether a county uses it for this task.
    is_in_use: bool,
    described: OnceLock<Result<Option<KnownSolution>, Failure>>,
}

impl QueryView {
    pub(crate) fn task_infos(
        &self,
        found: &LiveEntry<'_>,
        lang: Language,
    ) -> Result<Vec<TaskInfo>, Failure> {
        let shown = match self.adopted_mirror(&found.key()) {
            Some(mirror) => self.solutions().of_row(mirror),
            None => self.solutions().of_entry(&found.key()),
        };
        found
            .entry
            .tasks()
            .map(|id| self.task_info(id, &shown, lang))
            .collect()
    }

    /// Describes a task of `shown`, and what else there is for it unless it is a general one.
    fn task_info(
        &self,
        id: &str,
        shown: &Solution<'_>,
        lang: Language,
    ) -> Result<TaskInfo, Failure> {
        let mut info = TaskInfo {
            id: id.to_owned(),
            solutions: Vec::new(),
            planned_by: Vec::new(),
        };
        let Some(task) = task::by_id(id).filter(|task| !task.is_general()) else {
            return Ok(info);
        };
        let ranking = self.ranking(task, lang);
        let solutions = self.solutions();
        let other_row = |key: &EntryKey| {
            let row = self.derived.model.row(key)?;
            (solutions.of_row(row).id != shown.id).then_some(row)
        };
        let builds_on_shown = |row: &Row| {
            let mut referred = solutions.referred_to_by(row);
            referred.any(|referred| referred.id == shown.id)
        };

        let mut lone = Shares::new(LONE_MAX);
        let others = ranking.solutions.iter().filter(|ranked| {
            let publisher = ranked.description.publisher;
            let is_lone = ranked.users.len() <= 1;
            !(is_lone && lone.is_full(&publisher))
                && other_row(&ranked.description)
                    .is_some_and(|row| ranked.is_in_use || !builds_on_shown(row))
                && (!is_lone || lone.take(publisher))
        });
        for ranked in others.take(ALTERNATIVES_MAX) {
            let describe = || self.known_solution(ranked, lang);
            let described = ranked.described.get_or_init(describe);
            info.solutions.extend(described.clone()?);
        }

        for (name, plans) in &ranking.plans {
            if plans.iter().any(|plan| other_row(plan).is_some()) {
                info.planned_by.push(name.clone());
            }
        }
        Ok(info)
    }

    fn ranking(&self, task: &'static Task, lang: Language) -> Arc<Ranking> {
        let rankings = self.rankings.0.lock();
        let mut rankings = rankings.unwrap_or_else(PoisonError::into_inner);
        let ranking = rankings.entry((task.id(), lang.tag()));
        Arc::clone(ranking.or_insert_with(|| Arc::new(self.rank_task(task))))
    }

    fn rank_task(&self, task: &'static Task) -> Ranking {
        let solutions = self.solutions();
        let mut alternatives = BTreeMap::new();
        let mut plans: BTreeMap<UntrustedText, Vec<_>> = BTreeMap::new();
        for row in solutions.rows_with(&Key::Task(task.id())) {
            if is_plan(row) && row.state != Some(State::Discontinued) {
                if let Some(known) = self.derived.publisher(row.publisher()) {
                    let of_county = plans.entry(known.name().as_ref().into()).or_default();
                    of_county.push(row.entry_key.clone());
                }
            } else if is_in_use(row)
                || (is_own_work(row) && row.is_ready() && host(solutions, row).is_none())
            {
                let solution = solutions.described_by(row);
                let entry = alternatives.entry(solution.id.clone());
                let (_, is_used) = entry.or_insert((solution, false));
                *is_used |= is_in_use(row);
            }
        }

        let mut ranked = Vec::new();
        for (solution, is_in_use) in alternatives.into_values() {
            ranked.extend(descriptions(&solution, is_in_use));
        }
        ranked.sort_by_key(|ranked| Reverse(ranked.users.len()));
        Ranking {
            solutions: ranked,
            plans,
        }
    }

    /// Describes `solution` with its users. Returns `None` if it has no entry that can be adopted.
    pub(crate) fn describe_solution(
        &self,
        solution: &Solution<'_>,
        lang: Language,
    ) -> Result<Option<KnownSolution>, Failure> {
        match descriptions(solution, false).first() {
            Some(ranked) => self.known_solution(ranked, lang),
            None => Ok(None),
        }
    }

    /// Returns `None` if the entry has just been withdrawn.
    fn known_solution(
        &self,
        ranked: &Ranked,
        lang: Language,
    ) -> Result<Option<KnownSolution>, Failure> {
        let Some(found) = self.live_entry(&ranked.description)? else {
            return Ok(None);
        };
        let solution = self.solutions().of_entry(&ranked.description);
        let maker = match mirror(&found.entry, &solution).zip(found.entry.product()) {
            Some((origin, product)) if !origin.contested => product.vendor.map(Into::into),
            _ => Some(found.known.name().as_ref().into()),
        };
        Ok(Some(KnownSolution {
            reference: found.reference(),
            title: self.title(&found, lang),
            maker,
            recalled: self.is_recalled(&found),
            used_by: ranked.users.clone(),
        }))
    }
}

fn descriptions(solution: &Solution<'_>, is_in_use: bool) -> Vec<Ranked> {
    if !solution.is_adoptable() {
        return Vec::new();
    }
    let users = operator_names(&solution.users());
    let ranked = solution.descriptions().map(|row| Ranked {
        description: row.entry_key.clone(),
        users: users.clone(),
        is_in_use,
        described: OnceLock::new(),
    });
    ranked.collect()
}
