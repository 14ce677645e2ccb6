//! Deletes the proposals that must not wait any longer.

use kreisnetz_api::Moment;
use kreisnetz_api::failure::Failure;
use kreisnetz_entries::kind::Kind;
use kreisnetz_query::QueryView;

use super::store::{Proposals, Record};
use super::target::Target;
use crate::desk::{Action, LIFETIME_DAYS};

const LIFETIME_SECONDS: i64 = LIFETIME_DAYS * 24 * 60 * 60;

impl Proposals {
    /// Deletes expired proposals, and those whose entry has been erased or blocked. This call blocks.
    pub fn sweep(&self, view: &QueryView, now: Moment) -> Result<(), Failure> {
        let _guard = self.lock();
        // One failure must not keep the other proposals from being deleted.
        let mut result = Ok(());
        for id in self.ids()? {
            result = result.and(self.sweep_one(view, &id, now));
        }
        result
    }

    fn sweep_one(&self, view: &QueryView, id: &str, now: Moment) -> Result<(), Failure> {
        // `status` reports an unreadable proposal.
        let Ok(Some(record)) = self.read(id) else {
            return Ok(());
        };
        let is_expired = now.unix() - record.summary.changed.unix() >= LIFETIME_SECONDS;
        if is_expired || has_lost_entry(view, &record)? {
            self.remove(id)?;
        }
        Ok(())
    }
}

/// Notes in `record` the entries whose erasure or block deletes it.
///
/// An entry that is hidden already does not count, because staff must still be able to withdraw it
/// or to end its use.
pub(super) fn note_subjects(
    view: &QueryView,
    record: &mut Record,
    target: &Target,
) -> Result<(), Failure> {
    if let Some(entry) = &target.entry {
        record.slug = Some(entry.slug().to_string());
    }
    let referred = match &record.summary.action {
        Action::Use { reference } => Some(reference),
        // An answer or a report quotes the title of the entry that it is about.
        Action::New { kind }
            if [Kind::Offer.name(), Kind::Report.name()].contains(&kind.as_str()) =>
        {
            record.values.get("about[0]")
        }
        _ => target.adopted.as_ref(),
    };
    for name in record.slug.iter().chain(referred) {
        if !is_hidden(view, name)? {
            record.subjects.insert(name.clone());
        }
    }
    Ok(())
}

fn has_lost_entry(view: &QueryView, record: &Record) -> Result<bool, Failure> {
    for name in &record.subjects {
        if is_hidden(view, name)? {
            return Ok(true);
        }
    }
    // A proposal can copy one of our blocked entries, which may be erased later.
    match &record.slug {
        Some(slug) => view.must_delete(slug),
        None => Ok(false),
    }
}

fn is_hidden(view: &QueryView, name: &str) -> Result<bool, Failure> {
    Ok(view.is_blocked_entry(name) || view.must_delete(name)?)
}
