//! Removes the text of erased and blocked entries from the proposals and the log.

use std::collections::BTreeMap;

use crate::desk::{Action, LogEvent, LogRecord, Summary};
use kreisnetz_api::Moment;
use kreisnetz_api::failure::Failure;
use kreisnetz_query::QueryView;

use super::store::Proposals;

impl Proposals {
    /// Removes erased and blocked entries from the proposals. This call blocks.
    ///
    /// A proposal that contains a copy of such an entry is deleted. If a proposal or log record
    /// only refers to the entry, its comments are removed and the entry's title is replaced by the
    /// slug.
    pub fn erase(&self, view: &QueryView, now: Moment) -> Result<(), Failure> {
        let mut result = Ok(());
        for id in self.ids()? {
            result = result.and(self.erase_proposal(view, &id, now));
        }
        self.erase_log(view).and(result)
    }

    fn erase_proposal(&self, view: &QueryView, id: &str, now: Moment) -> Result<(), Failure> {
        let _guard = self.lock(id);
        // `status` reports an unreadable proposal.
        let Ok(Some(mut record)) = self.read(id) else {
            return Ok(());
        };
        let copied = record.base_slug.as_deref();
        if let Some(slug) = first_deleted(view, copied)? {
            redact(&mut record.summary, &slug);
            self.log(&LogRecord {
                at: now,
                user: String::new(),
                event: LogEvent::Erased,
                proposal: record.summary,
                entries: vec![slug],
                digest: None,
            })?;
            return self.remove(id);
        }

        match first_deleted(view, subject(&record.summary.action))? {
            Some(name) if record.summary.title != name => {
                redact(&mut record.summary, &name);
                self.write(&record)
            }
            _ => Ok(()),
        }
    }

    fn erase_log(&self, view: &QueryView) -> Result<(), Failure> {
        let names = self.deleted_in_log(view)?;
        if !self.log_has_text_of(&names)? {
            return Ok(());
        }

        self.rewrite_log(|record| {
            if let Some(name) = names.get(&record.proposal.id) {
                redact(&mut record.proposal, name);
            }
        })
    }

    /// Returns the name of the deleted entry that each logged proposal concerns, by the proposal's ID.
    fn deleted_in_log(&self, view: &QueryView) -> Result<BTreeMap<String, String>, Failure> {
        // Only the last record of a proposal for a new entry has its slug.
        let mut names = BTreeMap::new();
        self.visit_log(|_, record| {
            let Some(record) = record else {
                return Ok(());
            };
            let slugs = record
                .entries
                .iter()
                .filter_map(|reference| reference.rsplit('/').next());
            let entries = subject(&record.proposal.action).into_iter().chain(slugs);
            let name = first_deleted(view, entries)?;
            if let Some(name) = name {
                names.insert(record.proposal.id, name);
            }
            Ok(())
        })?;
        Ok(names)
    }

    /// Whether the log still has a title or a comment of one of the proposals in `names`.
    fn log_has_text_of(&self, names: &BTreeMap<String, String>) -> Result<bool, Failure> {
        let mut has_text = false;
        self.visit_log(|_, record| {
            if let Some(LogRecord { proposal, .. }) = record
                && let Some(name) = names.get(&proposal.id)
            {
                has_text |= proposal.title != *name || proposal.comment.is_some();
            }
            Ok(())
        })?;
        Ok(has_text)
    }
}

/// Returns the slug or reference of the existing entry that `action` applies to, if any.
fn subject(action: &Action) -> Option<&str> {
    match action {
        Action::Use { reference } => Some(reference),
        Action::Change { slug }
        | Action::Confirm { slug }
        | Action::Recall { slug }
        | Action::AllClear { slug }
        | Action::Withdraw { slug } => Some(slug),
        Action::New { .. } | Action::Vouch | Action::Lapsed | Action::Undo => None,
    }
}

fn first_deleted<'a>(
    view: &QueryView,
    names: impl IntoIterator<Item = &'a str>,
) -> Result<Option<String>, Failure> {
    for name in names {
        if view.must_delete(name)? {
            return Ok(Some(name.to_owned()));
        }
    }
    Ok(None)
}

fn redact(summary: &mut Summary, name: &str) {
    name.clone_into(&mut summary.title);
    summary.comment = None;
}
