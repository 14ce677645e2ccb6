//! Deletes the proposals that must not wait any longer.

use kreisnetz_api::Moment;
use kreisnetz_api::failure::Failure;
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::kind::Kind;
use kreisnetz_replica::Scope;
use kreisnetz_replica::Snapshot;

use super::store::{Proposals, Record};
use super::target::Target;
use crate::editing::{Action, LIFETIME_DAYS};

const LIFETIME_SECONDS: i64 = LIFETIME_DAYS * 24 * 60 * 60;

impl Proposals {
    /// Deletes expired proposals, and those whose entry has been erased or blocked. This call blocks.
    pub fn sweep(&self, snapshot: &Snapshot, now: Moment) -> Result<(), Failure> {
        let _guard = self.lock();
        // One failure must not keep the other proposals from being deleted.
        let mut result = Ok(());
        for id in self.ids()? {
            result = result.and(self.sweep_one(snapshot, &id, now));
        }
        result
    }

    fn sweep_one(&self, snapshot: &Snapshot, id: &str, now: Moment) -> Result<(), Failure> {
        // `status` reports an unreadable proposal.
        let Ok(Some(record)) = self.read(id) else {
            return Ok(());
        };
        let is_expired = now.unix() - record.summary.changed.unix() >= LIFETIME_SECONDS;
        if is_expired || has_lost_entry(snapshot, &record)? {
            self.remove(id)?;
        }
        Ok(())
    }
}

/// Notes in `record` the entries whose erasure or block deletes it.
///
/// An entry that is hidden already does not count, because staff must still be able to withdraw it
/// or to end its use.
pub(super) fn note_entry_keys(
    snapshot: &Snapshot,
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
        // A form may be saved with a reference that is still wrong.
        if let Ok(resolved) = snapshot.resolve_text(name, Scope::Exact)
            && !is_hidden(snapshot, &resolved.named)?
        {
            record.entry_keys.insert(resolved.named);
        }
    }
    Ok(())
}

fn has_lost_entry(snapshot: &Snapshot, record: &Record) -> Result<bool, Failure> {
    for key in &record.entry_keys {
        if is_hidden(snapshot, key)? {
            return Ok(true);
        }
    }
    // A proposal can copy one of our blocked entries, which may be erased later.
    match record.slug.as_ref().and_then(|slug| slug.parse().ok()) {
        Some(slug) => snapshot.must_delete(&EntryKey::new(snapshot.own_id(), slug)),
        None => Ok(false),
    }
}

fn is_hidden(snapshot: &Snapshot, key: &EntryKey) -> Result<bool, Failure> {
    Ok(snapshot.membership.blocks(key) || snapshot.must_delete(key)?)
}
