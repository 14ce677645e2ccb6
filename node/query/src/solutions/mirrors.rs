//! Mirrored entries: their origin, and how names and uses lead to them.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{Day, Mirror, Warning, WarningKind};
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::entry::Entry;
use kreisnetz_replica::LiveEntry;
use kreisnetz_replica::Resolved;
use kreisnetz_replica::Solution;
use kreisnetz_replica::derived::Row;

use crate::QueryView;

impl QueryView {
    /// Returns the references of up to `max` shown mirrors with the title `name`.
    pub(crate) fn mirrors_named(&self, name: &str, max: usize) -> Vec<String> {
        let mirrors = self.solutions().mirrors_named(name).take(max);
        mirrors
            .map(|row| self.name(&row.entry_key).into())
            .collect()
    }

    /// Returns the mirror that stands for the product which the adoption `entry_key` names.
    pub(crate) fn adopted_mirror(&self, entry_key: &EntryKey) -> Option<&Row> {
        let row = self
            .derived
            .model
            .row(entry_key)
            .filter(|row| row.is_product_use())?;
        self.solutions().described_by(row).description_for(row)
    }

    /// Like [`Self::find`], but an adoption of a shown mirror, or an equal copy, leads to that mirror.
    pub(crate) fn find_solution(&self, resolved: &Resolved) -> Result<LiveEntry<'_>, Failure> {
        let found = self.find(resolved)?;
        let mirror = match found.entry.mirrored_content() {
            Some(content) => {
                let mut shown = self.solutions().of_entry(&found.key()).descriptions();
                shown.find(|row| row.mirrored_content() == Some(content))
            }
            None => self.adopted_mirror(&found.key()),
        };
        match mirror {
            Some(row) => Ok(self.live_entry(&row.entry_key)?.unwrap_or(found)),
            None => Ok(found),
        }
    }
}

/// Returns the origin of `entry`, if it is a mirror of `solution`.
pub(crate) fn mirror(entry: &Entry, solution: &Solution<'_>) -> Option<Mirror> {
    let mirror = entry.mirror()?;
    let content = entry.mirrored_content();
    Some(Mirror {
        source: mirror.source().unwrap_or_default().into(),
        repository: entry
            .asset()
            .and_then(|asset| asset.repository())
            .map(Into::into),
        as_of: mirror.as_of().map(Day::from),
        last_activity: mirror.last_activity().map(Day::from),
        delisted: mirror.is_delisted(),
        contested: solution
            .descriptions()
            .any(|row| row.mirrored_content() != content),
        used_by: mirror.used_by().into_iter().map(Into::into).collect(),
    })
}

/// Returns the warnings to show for a mirrored entry.
pub(crate) fn warnings(entry: &kreisnetz_api::Entry) -> Vec<Warning> {
    let Some(mirror) = &entry.mirror else {
        return Vec::new();
    };

    let mut warnings = vec![Warning::of_kind(
        WarningKind::Mirrored,
        msg!("warning-mirrored", where = mirror.source),
    )];
    if mirror.delisted {
        warnings.push(Warning::of_kind(
            WarningKind::Content,
            msg!("warning-mirror_delisted", where = mirror.source),
        ));
    }

    warnings
}
