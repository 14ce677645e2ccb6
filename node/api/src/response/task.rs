//! `kreisnetz.task/1` and `kreisnetz.tasks/1`: what counties use for their tasks.

use std::collections::BTreeSet;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{Adopter, CostSummary, Document, Entry, SearchHit, UntrustedText};

/// Everything that is listed for one task.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct TaskData {
    pub id: String,
    /// Name of the county that the users are compared with.
    pub county: Option<UntrustedText>,
    /// In the order in which they are shown. No section is empty.
    pub sections: Vec<TaskSection>,
}

/// An asset or a service that is used for a task.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct TaskSolution {
    pub entry: Entry,
    /// The price among all who use it for this task or named none.
    pub costs: CostSummary,
    /// Sorted names of the counties that use it, for any task.
    pub used_by: Vec<UntrustedText>,
    /// Up to ten users for this task: the compared county, and then the most similar ones. Their
    /// `distance` refers to that county.
    pub users: Vec<Adopter>,
    /// Up to ten users that named no task, in the same order. They do not affect the order of the
    /// solutions, and `users` may be empty if there are any.
    pub without_task: Vec<Adopter>,
    /// Number of further users, for this or another task.
    pub more_users: u64,
    /// The reports about the solution by the users that are listed, newest first.
    pub reports: Vec<crate::ReportInfo>,
}

/// The entries of one sort that name a task.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct TaskSection {
    pub what: TaskSectionKind,
    /// Number of entries, including those that are not listed.
    pub total: u64,
    /// The solutions that a county has in operation. Those of similar counties come first.
    pub used: Vec<TaskSolution>,
    /// The other entries.
    pub items: Vec<SearchHit>,
    /// The range of the yearly prices in `used`, if these are products that can replace each other.
    pub yearly: Option<crate::PriceRange>,
}

impl TaskSection {
    /// Returns the entries that are listed, in order.
    pub fn entries(&self) -> impl Iterator<Item = &Entry> {
        let used = self.used.iter().map(|solution| &solution.entry);
        used.chain(self.items.iter().map(|hit| &hit.entry))
    }

    /// Returns the solutions whose prices count, with their positions in `used`. Mirrors that tie have
    /// the same users, so only the first of them is returned.
    pub fn priced(&self) -> impl Iterator<Item = (usize, &TaskSolution)> {
        let mut products = BTreeSet::new();
        self.used.iter().enumerate().filter(move |(_, solution)| {
            let product = solution.entry.product.as_ref();
            product.is_none_or(|product| products.insert(product.key()))
        })
    }

    pub fn has_more(&self) -> bool {
        self.total > self.entries().count() as u64
    }
}

/// The sections of a task, in their order.
#[derive(
    Clone, Copy, Debug, Deserialize, Eq, JsonSchema, Ord, PartialEq, PartialOrd, Serialize,
)]
#[serde(rename_all = "snake_case")]
pub enum TaskSectionKind {
    /// What can be reused or joined.
    Reusable,
    /// What counties have bought.
    Products,
    /// Products that are offered or listed, and that no member uses.
    UnusedProducts,
    /// Services that others cannot join, and that run on no listed solution.
    Services,
    Reports,
    Offers,
    Plans,
    Requests,
}

/// All tasks, and how many counties list something for each.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct TasksData {
    /// Name of the county that the others are compared with.
    pub county: Option<UntrustedText>,
    /// Names of the up to ten members that resemble it, the most similar first.
    pub peers: Vec<UntrustedText>,
    /// If `false`, no member is similar, and `peers` lists the closest ones.
    pub is_similar: bool,
    /// In the order of the list of tasks.
    pub items: Vec<TaskCount>,
}

/// Who uses or offers something for a task.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct TaskCount {
    pub id: String,
    pub counties: u64,
    /// Names of those that are among `peers`.
    pub peers: Vec<UntrustedText>,
    /// Whether the compared county is among them.
    pub is_listed: bool,
    /// Whether any entry names the task, also a mirror or a question.
    pub has_entries: bool,
}

impl TaskCount {
    /// Whether the task's page has something to show.
    pub const fn is_in_use(&self) -> bool {
        self.has_entries || self.counties > 0
    }
}

impl TaskData {
    /// Whether anything is used or offered for the task.
    pub fn has_solution(&self) -> bool {
        self.sections
            .iter()
            .any(|section| section.what <= TaskSectionKind::Services)
    }

    /// Returns the solutions in use of all sections.
    pub fn used(&self) -> impl Iterator<Item = &TaskSolution> {
        self.sections.iter().flat_map(|section| &section.used)
    }
}

impl TasksData {
    /// Returns the tasks for which the peers list something and the compared county does not, the most
    /// common first. Catch-all tasks and the duties of every county are left out.
    pub fn of_others(&self) -> Vec<&TaskCount> {
        let is_specific = |id| {
            kreisnetz_entries::task::by_id(id)
                .is_some_and(|task| !task.is_general() && !task.is_duty)
        };
        let mut items: Vec<_> = self
            .items
            .iter()
            .filter(|task| !task.peers.is_empty() && !task.is_listed && is_specific(&task.id))
            .collect();
        items.sort_by_key(|task| std::cmp::Reverse((task.peers.len(), task.counties)));
        items
    }
}

impl Document for TaskData {
    const SCHEMA: &'static str = "kreisnetz.task/1";
}

impl Document for TasksData {
    const SCHEMA: &'static str = "kreisnetz.tasks/1";
}
