//! Migrates older database layouts to the current one, within one transaction.
//!
//! Each migration is a function `migration_00n_what_it_does` that reads the old tables, writes new
//! ones under a higher number and deletes the old ones. To add one, append it to [`STEPS`] and
//! increase [`FORMAT`] by one. Migrations are never changed or removed.

use redb::WriteTransaction;

use crate::tables::{FORMAT, META, META_FORMAT};
use crate::{OpenError, StorageError, record};

/// A migration step. The step at index `i` migrates from layout `i + 1` to `i + 2`.
type Migration = fn(&WriteTransaction) -> Result<(), StorageError>;

const STEPS: &[Migration] = &[];
const _: () = assert!(
    STEPS.len() as u64 + 1 == FORMAT,
    "every layout version needs a migration step"
);

/// Migrates the tables to the current layout. The caller commits.
pub(crate) fn migrate(transaction: &WriteTransaction, found: u64) -> Result<(), OpenError> {
    run_migrations(STEPS, transaction, found)
}

fn run_migrations(
    steps: &[Migration],
    transaction: &WriteTransaction,
    found: u64,
) -> Result<(), OpenError> {
    let known = steps.len() as u64 + 1;
    let first = found
        .checked_sub(1)
        .and_then(|done| usize::try_from(done).ok());
    let Some(pending) = first.and_then(|first| steps.get(first..)) else {
        return Err(OpenError::MigrationNeeded { found, known });
    };
    for step in pending {
        step(transaction)?;
    }
    let mut meta = transaction.open_table(META).map_err(StorageError::from)?;
    Ok(record::write(&mut meta, META_FORMAT, &known.to_be_bytes())?)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use redb::ReadableDatabase;

    use super::*;

    fn mark(transaction: &WriteTransaction, name: &'static str) -> Result<(), StorageError> {
        record::write(&mut transaction.open_table(META)?, name, b"done")
    }

    #[test]
    fn runs_only_pending_steps() {
        let steps: &[Migration] = &[
            |transaction| mark(transaction, "first"),
            |transaction| mark(transaction, "second"),
        ];
        let database = redb::Builder::new()
            .create_with_backend(redb::backends::InMemoryBackend::new())
            .unwrap();
        let transaction = database.begin_write().unwrap();
        run_migrations(steps, &transaction, 2).unwrap();
        transaction.commit().unwrap();
        let meta = database.begin_read().unwrap().open_table(META).unwrap();
        assert_eq!(
            record::read::<4>(&meta, "first").unwrap(),
            None,
            "first step should be skipped for layout 2"
        );
        assert_eq!(record::read::<4>(&meta, "second").unwrap(), Some(*b"done"));
        assert_eq!(record::read_number(&meta, META_FORMAT).unwrap(), 3);
    }

    #[test]
    fn fails_if_no_migration_exists() {
        let database = redb::Builder::new()
            .create_with_backend(redb::backends::InMemoryBackend::new())
            .unwrap();
        let transaction = database.begin_write().unwrap();
        assert!(matches!(
            migrate(&transaction, 0),
            Err(OpenError::MigrationNeeded {
                found: 0,
                known: FORMAT
            })
        ));
    }
}
