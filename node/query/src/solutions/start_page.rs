//! The query of the start page: some solutions to reuse, the tasks that have any, and open questions.
//!
//! Most entries of a large network are uses, and every visit begins here. So nothing is chosen by
//! its users: only the few solutions that are shown have theirs looked up.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::Language;
use kreisnetz_api::{Entry, SearchHit};
use kreisnetz_entries::task::{self, Task};
use kreisnetz_entries::vocabulary::{AssetType, Availability};
use kreisnetz_identity::PublisherId;
use kreisnetz_replica::derived::Row;

use crate::QueryView;
use crate::solutions::availability;
use crate::solutions::fair_share::in_turns;
use crate::solutions::tasks::is_plan;
use crate::solutions::usage::maintained_until;

const SOLUTIONS_MAX: usize = 6;
/// Maximum number of entries that are read to find those that are neither recalled nor unmaintained.
const CANDIDATES_MAX: usize = 48;
const QUESTIONS_MAX: usize = 3;

/// What the start page shows.
#[derive(Clone, Debug)]
pub struct StartData {
    /// What can be reused or joined. Mirrors only fill the places that members leave.
    pub solutions: Vec<SearchHit>,
    /// The tasks with something to reuse or join, the best served first.
    pub tasks: Vec<&'static Task>,
    /// The newest open questions, each with the number of its answers.
    pub questions: Vec<(Entry, usize)>,
}

/// What there is to reuse or join for a task.
#[derive(Default)]
struct Supply {
    makers: BTreeSet<PublisherId>,
    mirrors: usize,
}

impl QueryView {
    /// Returns what the start page shows.
    pub fn start(&self, lang: Language) -> Result<StartData, Failure> {
        let shared = self.derived.model.rows().filter(|row| {
            availability::of_row(row).is_some_and(Availability::is_shared)
                && row.is_ready()
                && !is_plan(row)
        });
        let shared: Vec<&Row> = self.solutions().shown(shared).collect();

        let mut questions = Vec::new();
        for row in in_turns(self.open_questions()).take(QUESTIONS_MAX) {
            if let Some(found) = self.live_entry(&row.entry_key)? {
                let answers = self.related(&self.solutions().of_row(row), lang)?;
                questions.push((self.item(&found, lang), answers.len()));
            }
        }

        Ok(StartData {
            tasks: self.best_served_tasks(&shared),
            solutions: self.featured(shared, lang)?,
            questions,
        })
    }

    fn featured(&self, mut rows: Vec<&Row>, lang: Language) -> Result<Vec<SearchHit>, Failure> {
        rows.sort_by_cached_key(|row| {
            let mentions = self.solutions().of_row(row).mentions();
            let is_software = row.asset_type == Some(AssetType::Software);
            let named_users = row.mirror.as_ref().map(|mirror| mirror.named_users);
            Reverse((mentions, is_software, named_users, row.last_change().1))
        });
        let (made, mirrors): (Vec<_>, Vec<_>) =
            rows.into_iter().partition(|row| row.mirror.is_none());

        // A county can refer to its own work at will, but that gains it no second turn.
        let candidates = in_turns(made).chain(in_turns(mirrors));
        let mut hits = Vec::new();
        for row in candidates.take(CANDIDATES_MAX) {
            if let Some(found) = self.live_entry(&row.entry_key)?
                && !self.is_recalled(&found)
                && maintained_until(&found.entry).is_none_or(|last| last >= self.today())
            {
                hits.push(self.list_row(&found, hits.len() as u64 + 1, lang)?);
            }
            if hits.len() == SOLUTIONS_MAX {
                break;
            }
        }
        Ok(hits)
    }

    fn best_served_tasks(&self, rows: &[&Row]) -> Vec<&'static Task> {
        let mut supplies: BTreeMap<&str, Supply> = BTreeMap::new();
        for row in rows {
            for task in &row.tasks {
                let supply = supplies.entry(task.id()).or_default();
                match row.mirror {
                    Some(_) => supply.mirrors += 1,
                    None => {
                        supply.makers.insert(*row.publisher());
                    }
                }
            }
        }

        let mut served: Vec<_> = task::all()
            .iter()
            .filter_map(|task| Some((task, supplies.get(task.id())?)))
            .collect();
        served.sort_by_key(|(task, supply)| {
            (
                task.is_general(),
                Reverse((supply.makers.len(), supply.mirrors)),
            )
        });
        served.into_iter().map(|(task, _)| task).collect()
    }
}
