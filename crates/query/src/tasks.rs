//! The tasks of an entry or a product, what else there is for them, and the requests and offers
//! that reach this county through them.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{InboxItem, InboxKind, SearchRequest, TaskInfo, UntrustedText};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::task::{self, Task};
use kreisnetz_entries::vocabulary::{AssetType, State};
use kreisnetz_replica::derived::{KnownPublisher, Subject, links};
use kreisnetz_search::Classifier;

use super::QueryView;
use super::resolve::ResolvedEntry;

/// Maximum number of tasks of a product.
const PRODUCT_TASKS_MAX: usize = 6;
/// Number of requests that `open_requests` examines.
const REQUESTS_MAX: u64 = 40;

impl QueryView {
    /// Returns the tasks of the product of `subject`, each with one publisher for every county that
    /// names it. The most common comes first.
    pub(super) fn product_tasks(
        &self,
        subject: &Subject,
    ) -> Vec<(&'static Task, Vec<&KnownPublisher>)> {
        let mut tasks = BTreeMap::<_, (_, BTreeMap<_, _>)>::new();
        for entry in self.derived.products.entries(subject) {
            let Some(known) = self.derived.publisher(&entry.0) else {
                continue;
            };
            for task in self.derived.products.tasks(entry) {
                let (_, counties) = tasks.entry(task.id()).or_insert((task, BTreeMap::new()));
                counties.entry(known.voice()).or_insert(known);
            }
        }

        let mut tasks: Vec<_> = tasks
            .into_values()
            .map(|(task, counties)| (task, counties.into_values().collect::<Vec<_>>()))
            .collect();
        tasks.sort_by_key(|(task, counties)| (Reverse(counties.len()), task.is_general()));
        tasks.truncate(PRODUCT_TASKS_MAX);
        tasks
    }

    pub(super) fn task_infos(
        &self,
        found: &ResolvedEntry<'_>,
        lang: &str,
    ) -> Result<Vec<TaskInfo>, Failure> {
        let subject = found.subject();
        let tasks: Vec<(&str, _)> = if found.is_product {
            self.product_tasks_by_users(&subject)
        } else {
            found.entry.tasks().map(|id| (id, Vec::new())).collect()
        };
        tasks
            .into_iter()
            .map(|(id, named_by)| self.task_info(id, &named_by, &subject, lang))
            .collect()
    }

    /// Returns the ids of a product's tasks, each with the counties that name it and use the product.
    fn product_tasks_by_users(
        &self,
        subject: &Subject,
    ) -> Vec<(&'static str, Vec<&KnownPublisher>)> {
        // The publisher of a mirror has only copied its tasks.
        let entries = self.derived.products.entries(subject).iter();
        let users: BTreeSet<_> = entries
            .filter(|entry| self.derived.is_product_use(entry))
            .filter_map(|entry| Some(self.derived.publisher(&entry.0)?.voice()))
            .collect();

        let mut tasks = Vec::new();
        for (task, mut counties) in self.product_tasks(subject) {
            counties.retain(|known| users.contains(&known.voice()));
            tasks.push((task.id(), counties));
        }
        tasks
    }

    /// Describes a task of the entry `shown`, and what else there is for it unless it is a general one.
    fn task_info(
        &self,
        id: &str,
        named_by: &[&KnownPublisher],
        shown: &Subject,
        lang: &str,
    ) -> Result<TaskInfo, Failure> {
        let mut info = TaskInfo {
            id: id.to_owned(),
            named_by: named_by
                .iter()
                .map(|known| known.name().as_ref().into())
                .collect(),
            solutions: Vec::new(),
            planned_by: Vec::new(),
        };
        if let Some(task) = task::by_id(id).filter(|task| !task.is_general()) {
            let (solutions, planners) = self.task_entries(task, shown)?;
            let others = solutions
                .iter()
                .filter(|solution| self.is_alternative_to(shown, solution));
            info.solutions = self.known_solutions(others, lang)?;
            info.planned_by = planners.into_iter().collect();
        }
        Ok(info)
    }

    /// Whether `solution` is neither the same product as `shown` nor refers to it.
    fn is_alternative_to(&self, shown: &Subject, solution: &Subject) -> bool {
        let products = &self.derived.products;
        let referrer = self.derived.referrers.by_entry(solution);
        let refers_to_shown = referrer.is_some_and(|referrer| referrer.about.contains(shown));
        products.lead(solution) != products.lead(shown) && !refers_to_shown
    }

    /// Returns the solutions for a task, and who plans it in a strategy other than `shown`.
    fn task_entries(
        &self,
        task: &Task,
        shown: &Subject,
    ) -> Result<(Vec<Subject>, BTreeSet<UntrustedText>), Failure> {
        let used = self.derived.adoptions.all().filter(|(_, adoption)| {
            adoption.tasks().any(|named| named.id() == task.id())
                && adoption.stage.is_in_use()
                && self.membership.is_member_or_own(&adoption.adopter)
        });
        let mut solutions: Vec<_> = used.map(|(subject, _)| subject.clone()).collect();

        let mut planners = BTreeSet::new();
        let keys = [Kind::Asset, Kind::Service].map(|kind| links::task_key(kind, task.id()));
        for subject in self.linked(keys)? {
            let Some(found) = self.valid_entry(&subject)? else {
                continue;
            };
            if subject == *shown {
                continue;
            }
            if found.entry.asset().and_then(|asset| asset.asset_type()) == Some(AssetType::Strategy)
            {
                planners.insert(found.known.name().as_ref().into());
            } else if found.entry.state() != Some(State::Planned) {
                solutions.push(subject);
            }
        }
        Ok((solutions, planners))
    }

    /// Returns messages about the others' requests and offers for `tasks`, which are those for which
    /// this county uses or plans something.
    pub(super) fn task_messages(
        &self,
        tasks: &BTreeMap<&'static str, String>,
        lang: &str,
    ) -> Result<Vec<InboxItem>, Failure> {
        let mut items = Vec::new();
        for (task, ours) in tasks {
            for (kind, what) in [
                (Kind::Request, InboxKind::Request),
                (Kind::Offer, InboxKind::Offer),
            ] {
                for subject in self.linked([links::task_key(kind, task)])? {
                    if subject.0 != self.membership.own
                        && let Some(found) = self.valid_entry(&subject)?
                        && !self.is_expired(&found)
                        && !self.is_answer(&subject)?
                    {
                        items.push(self.entry_message(what, &found, ours, lang));
                    }
                }
            }
        }
        Ok(items)
    }

    /// Whether `subject` is about a request.
    fn is_answer(&self, subject: &Subject) -> Result<bool, Failure> {
        let Some(referrer) = self.derived.referrers.by_entry(subject) else {
            return Ok(false);
        };
        for about in &referrer.about {
            if let Some(found) = self.live_entry(about)?
                && found.entry.kind() == Some(Kind::Request)
            {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Returns up to `limit` open requests, newest first and at most one for each county.
    pub(super) fn open_requests(
        &self,
        limit: usize,
        lang: &str,
    ) -> Result<Vec<kreisnetz_api::Entry>, Failure> {
        let request = SearchRequest {
            kind: vec![Kind::Request.to_string()],
            facet: vec!["state=open".to_owned()],
            sort: Some("fresh".to_owned()),
            limit: Some(REQUESTS_MAX),
            without_facets: true,
            lang: Some(lang.to_owned()),
            ..SearchRequest::default()
        };

        let hits = self
            .search(&request)?
            .data
            .items
            .into_iter()
            .map(|hit| hit.entry);
        let mut counties = BTreeSet::new();
        Ok(hits
            .filter(|entry| counties.insert(entry.publisher.voice().to_owned()))
            .take(limit)
            .collect())
    }
}

/// Suggests a task by the words of a German text.
pub fn suggest_task(text: &str) -> Option<&'static Task> {
    static CLASSIFIER: LazyLock<Classifier> =
        LazyLock::new(|| Classifier::new(task::all().iter().map(Task::words)));
    task::all().get(CLASSIFIER.classify(text)?)
}
