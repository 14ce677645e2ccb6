//! The tasks of an entry, what else there is for them, and the requests and offers
//! that reach this county through them.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

use kreisnetz_api::InboxEvent;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::Language;
use kreisnetz_api::{InboxItem, KnownSolution, TaskInfo, UntrustedText};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::reference::EntryName;
use kreisnetz_entries::task::{self, Task};
use kreisnetz_entries::vocabulary::{AssetType, Stage, State};
use kreisnetz_replica::LiveEntry;
use kreisnetz_replica::Solution;
use kreisnetz_replica::derived::{Key, KnownPublisher, Row};
use kreisnetz_search::Classifier;

use crate::QueryView;
use crate::solutions::fair_share::Shares;
use crate::solutions::item::best_text;
use crate::solutions::mirrors::mirror;
use crate::solutions::usage::operator_names;

/// Maximum number of other solutions that are listed for a task.
const ALTERNATIVES_MAX: usize = 12;
/// Maximum number of these with at most one user, for each county that publishes them.
const LONE_MAX: usize = 3;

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
        let name = |known: &KnownPublisher| UntrustedText::from(known.name().as_ref());
        let mut info = TaskInfo {
            id: id.to_owned(),
            solutions: Vec::new(),
            planned_by: Vec::new(),
        };
        let Some(task) = task::by_id(id).filter(|task| !task.is_general()) else {
            return Ok(info);
        };

        let solutions = self.solutions();
        let mut alternatives = BTreeMap::new();
        let mut planners = BTreeSet::new();
        for row in solutions.rows_with(&Key::Task(task.id())) {
            let other = solutions.described_by(row);
            if other.id == shown.id {
                continue;
            }
            let builds_on_shown = || {
                let mut referred = solutions.referred_to_by(row);
                referred.any(|referred| referred.id == shown.id)
            };

            if is_plan(row) && row.state != Some(State::Discontinued) {
                planners.extend(self.derived.publisher(row.publisher()).map(name));
            } else if is_in_use(row)
                || (is_own_work(row)
                    && row.is_ready()
                    && !builds_on_shown()
                    && crate::solutions::availability::host(solutions, row).is_none())
            {
                alternatives.insert(other.id.clone(), other);
            }
        }

        info.solutions = self.most_used(alternatives.into_values(), lang)?;
        info.planned_by = planners.into_iter().collect();
        Ok(info)
    }

    /// Describes the most widely used of `solutions`.
    pub(crate) fn most_used<'a>(
        &self,
        solutions: impl Iterator<Item = Solution<'a>>,
        lang: Language,
    ) -> Result<Vec<KnownSolution>, Failure> {
        let mut ranked = Vec::new();
        for solution in solutions.filter(Solution::is_adoptable) {
            let users = operator_names(&solution.users());
            ranked.extend(solution.descriptions().map(|row| (row, users.clone())));
        }
        ranked.sort_by_key(|(_, users)| Reverse(users.len()));

        let mut lone = Shares::new(LONE_MAX);
        ranked.retain(|(row, users)| users.len() > 1 || lone.take(*row.publisher()));

        let mut listed = Vec::new();
        for (row, used_by) in ranked.into_iter().take(ALTERNATIVES_MAX) {
            let Some(found) = self.live_entry(&row.entry_key)? else {
                continue;
            };
            let origin = mirror(&found.entry, &self.solutions().of_row(row));
            let maker = match origin.zip(found.entry.product()) {
                Some((origin, product)) if !origin.contested => product.vendor.map(Into::into),
                _ => Some(found.known.name().as_ref().into()),
            };
            listed.push(KnownSolution {
                reference: found.reference(),
                title: self.title(&found, lang),
                maker,
                recalled: self.is_recalled(&found),
                used_by,
            });
        }
        Ok(listed)
    }

    /// Returns messages about the others' requests and offers for `tasks`, which are those for which
    /// this county uses or plans something.
    pub(crate) fn task_messages(
        &self,
        tasks: &BTreeMap<&'static str, EntryName>,
        lang: Language,
    ) -> Result<Vec<InboxItem>, Failure> {
        let mut items = Vec::new();
        for (task, ours) in tasks {
            for found in self.open_for(task, |row| row.kind == Some(Kind::Request))? {
                let text = best_text(found.entry.summary().or(found.entry.description()), lang);
                items.push(self.entry_message(InboxEvent::Request { text }, &found, ours, lang));
            }
            for found in self.open_for(task, |row| row.kind == Some(Kind::Offer))? {
                items.push(self.entry_message(InboxEvent::Offer, &found, ours, lang));
            }
        }
        Ok(items)
    }

    /// Returns the others' wanted entries for `task` that are neither closed, nor expired, nor answers.
    fn open_for(
        &self,
        task: &'static str,
        is_wanted: impl Fn(&Row) -> bool,
    ) -> Result<Vec<LiveEntry<'_>>, Failure> {
        let mut open = Vec::new();
        for row in self.linked(&Key::Task(task), |row| {
            is_wanted(row) && row.state != Some(State::Closed)
        }) {
            if *row.publisher() != self.membership.own
                && !self.is_answer(row)
                && let Some(found) = self.valid_entry(&row.entry_key)?
                && !self.is_expired(&found)
            {
                open.push(found);
            }
        }
        Ok(open)
    }

    /// Whether `row` is about a request.
    pub(crate) fn is_answer(&self, row: &Row) -> bool {
        let about = self.solutions().referred_to_by(row);
        about
            .flat_map(|about| about.descriptions())
            .any(|about| about.kind == Some(Kind::Request))
    }
}

/// Whether `row` is a strategy. Its tasks are what its county plans.
pub(crate) fn is_plan(row: &Row) -> bool {
    row.asset_type == Some(AssetType::Strategy)
}

/// Whether `row` is a service or an asset that its publisher has and has not discontinued.
pub(crate) fn is_own_work(row: &Row) -> bool {
    matches!(row.kind, Some(Kind::Asset | Kind::Service))
        && row.mirror.is_none()
        && !is_plan(row)
        && row.state != Some(State::Discontinued)
}

/// Whether `row` is an adoption of something that is in operation.
pub(crate) fn is_in_use(row: &Row) -> bool {
    let adoption = row.adoption.as_ref();
    adoption.is_some_and(|adoption| adoption.stage == Stage::Operation)
}

/// Suggests a task by the words of a German text.
pub fn suggest_task(text: &str) -> Option<&'static Task> {
    static CLASSIFIER: LazyLock<Classifier> =
        LazyLock::new(|| Classifier::new(task::all().iter().map(Task::words)));
    task::all().get(CLASSIFIER.classify(text)?)
}
