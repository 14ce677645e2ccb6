//! Works on the file of a store without migrating it, whichever version wrote it.

use std::path::Path;

use redb::{ReadableDatabase, ReadableTable};

use crate::open::needs_migration;
use crate::tables::{EVENTS, FORMAT, META, META_FORMAT, META_OWN};
use crate::{OpenError, StorageFault, database, record};

/// Returns the layout of a store that nobody has open for writing. Repairs it first after a crash.
///
/// # Errors
///
/// [`OpenError`], but never for the layout.
pub fn layout_of(path: &Path) -> Result<u64, OpenError> {
    Ok(match database::open_read_only(path) {
        Err(OpenError::NeedsRepair) => read(&database::open(path)?)?,
        opened => read(&opened?)?,
    })
}

pub(crate) fn read(database: &impl ReadableDatabase) -> Result<u64, StorageFault> {
    record::read_number(&database.begin_read()?.open_table(META)?, META_FORMAT)
}

pub(crate) fn require_current(database: &impl ReadableDatabase) -> Result<(), OpenError> {
    let found = read(database)?;
    if needs_migration(found)? {
        return Err(OpenError::MigrationNeeded {
            found,
            known: FORMAT,
        });
    }
    Ok(())
}

/// The events of the county's own identity, as signed and in the order in which they were stored.
#[derive(Debug, Default)]
pub struct OwnEvents(Vec<Vec<u8>>);

impl OwnEvents {
    /// Reads them from a store, after checking all its pages.
    ///
    /// # Errors
    ///
    /// [`OpenError`], but never for the layout.
    pub fn read(path: &Path) -> Result<Self, OpenError> {
        Ok(Self::read_from(&database::open(path)?)?)
    }

    /// Checks all pages of an earlier copy of that store, and adds the events that it lacks.
    ///
    /// # Errors
    ///
    /// [`OpenError`], but never for the layout.
    pub fn add_to(&self, path: &Path) -> Result<(), OpenError> {
        Ok(self.append(&database::open(path)?)?)
    }

    fn read_from(database: &redb::Database) -> Result<Self, StorageFault> {
        let transaction = database.begin_read()?;
        let own = record::read_required(&transaction.open_table(META)?, META_OWN)?;
        Self::of(&transaction.open_table(EVENTS)?, &own)
    }

    fn of(
        events: &impl ReadableTable<(&'static [u8; 32], u64), &'static [u8]>,
        own: &[u8; 32],
    ) -> Result<Self, StorageFault> {
        events
            .range((own, 0)..=(own, u64::MAX))?
            .map(|row| Ok(row?.1.value().to_vec()))
            .collect::<Result<_, _>>()
            .map(Self)
    }

    fn append(&self, database: &redb::Database) -> Result<(), StorageFault> {
        let transaction = database::begin_write(database)?;
        let own = record::read_required(&transaction.open_table(META)?, META_OWN)?;
        let mut events = transaction.open_table(EVENTS)?;
        let Self(held) = Self::of(&events, &own)?;
        let new = self.0.iter().filter(|event| !held.contains(event));
        for (place, event) in (held.len() as u64..).zip(new) {
            events.insert((&own, place), event.as_slice())?;
        }
        drop(events);
        Ok(transaction.commit()?)
    }
}
