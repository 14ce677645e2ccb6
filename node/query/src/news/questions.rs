//! The open questions, and the one message for those that concern no task of this county.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use kreisnetz_api::InboxEvent;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::{Language, SuggestedCommand, msg};
use kreisnetz_api::{InboxItem, moment_of};
use kreisnetz_entries::reference::EntryName;
use kreisnetz_entries::vocabulary::State;
use kreisnetz_identity::Timestamp;
use kreisnetz_replica::derived::{Key, Row};

use crate::QueryView;
use crate::news::inbox::message_id;
use crate::solutions::fair_share::{Shares, in_turns};

/// How long a question stays in the shared message.
const RECENT_SECONDS: u64 = 30 * 24 * 60 * 60;
/// Maximum number of one county's questions in the message. Each is remembered once it is read.
const SHARE_MAX: usize = 20;
/// Maximum number of questions whose titles the message has.
const NAMED_MAX: usize = 5;

impl QueryView {
    /// Returns the questions that are neither closed nor past their deadline, newest first.
    pub(crate) fn open_questions(&self) -> Vec<&Row> {
        let today = self.today();
        let mut rows: Vec<&Row> = self
            .solutions()
            .rows_with(&Key::Question)
            .filter(|row| row.state == Some(State::Open))
            .filter(|row| row.expires.is_none_or(|last| last >= today))
            .collect();
        rows.sort_by_cached_key(|row| Reverse((self.asked_at(row), row.rev)));
        rows
    }

    /// Returns the message about the others' recent questions. It leaves out those for our `tasks`,
    /// which get a message each.
    pub(crate) fn questions_message(
        &self,
        tasks: &BTreeMap<&'static str, EntryName>,
        lang: Language,
    ) -> Result<Option<InboxItem>, Failure> {
        let mut rows = self.open_questions();
        rows.retain(|row| {
            let is_recent = self
                .asked_at(row)
                .is_some_and(|at| self.now.since(at) <= RECENT_SECONDS);
            let has_our_task = row.tasks.iter().any(|task| tasks.contains_key(task.id()));
            is_recent && !has_our_task && *row.publisher() != self.membership.own
        });
        let mut shares = Shares::new(SHARE_MAX);
        rows.retain(|row| shares.take(*row.publisher()));
        let mut rows: Vec<&Row> = in_turns(rows).collect();
        let questions: Vec<_> = rows.iter().map(|row| self.name(&row.entry_key)).collect();

        // A new question does not bring back those that are done.
        let read = self.stored_read_ids()?;
        let is_unread =
            |row: &&Row| !read.contains(&InboxItem::question_id(&self.name(&row.entry_key)));
        if rows.iter().any(is_unread) {
            rows.retain(is_unread);
        }
        let Some(newest) = rows.first() else {
            return Ok(None);
        };

        let mut named = Vec::new();
        for row in rows.iter().take(NAMED_MAX) {
            if let Some(found) = self.live_entry(&row.entry_key)? {
                let title = self.title(&found, lang);
                named.push(format!("{} ({})", title.as_untrusted(), found.known.name()));
            }
        }
        if rows.len() > NAMED_MAX {
            named.push("…".to_owned());
        }

        let title = lang.say(msg!("inbox-questions", count = rows.len()));
        let at = moment_of(self.asked_at(newest).unwrap_or(self.now));
        let event = InboxEvent::Questions {
            text: named.join("; ").into(),
            questions,
        };
        Ok(Some(InboxItem {
            // The id stays the same whichever question is the newest.
            id: message_id(event.kind(), "", ""),
            title: Some(title.into()),
            next: SuggestedCommand::new([
                "list",
                "request",
                "--where",
                "state=open",
                "--sort",
                "fresh",
            ]),
            ..self.message(event, &self.name(&newest.entry_key), None, at, "")
        }))
    }

    fn asked_at(&self, row: &Row) -> Option<Timestamp> {
        Some(self.derived.publisher(row.publisher())?.row_updated_at(row))
    }
}
