//! What an entry is for a task, and the requests and offers that reach this county through its tasks.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::Language;
use kreisnetz_api::{InboxEvent, InboxItem};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::reference::EntryName;
use kreisnetz_entries::task::{self, Task};
use kreisnetz_entries::vocabulary::{AssetType, Stage, State};
use kreisnetz_replica::LiveEntry;
use kreisnetz_replica::derived::{Key, Row};
use kreisnetz_search::Classifier;

use crate::QueryView;
use crate::solutions::item::best_text;

impl QueryView {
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
