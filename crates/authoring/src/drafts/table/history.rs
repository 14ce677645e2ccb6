//! Records which rows have had a draft, so that an import does not recreate a deleted one.
//!
//! The file contains only checksums. Deleting all drafts of a table resets its record.

use std::collections::BTreeSet;
use std::path::Path;

use kreisnetz_api::failure::Failure;
use kreisnetz_home::{PLAIN_MODE, io_failure, is_absent, read_text, replace};

use super::existing::Existing;
use super::stamp::checksum;

/// Name of the import history file in the drafts folder.
const FILE_NAME: &str = "imported.list";
/// Maximum size of the file. Sufficient for 60,000 rows.
const BYTES_MAX: u64 = 2 * 1024 * 1024;

/// Checksums of the product name, the table name and the draft's slug.
type Record = [String; 3];

#[derive(Debug)]
pub(super) struct History {
    records: BTreeSet<Record>,
    /// The products whose drafts were deleted, as checksums of their names.
    deleted: BTreeSet<String>,
    stored: String,
}

impl History {
    pub(super) fn read(folder: &Path, existing: &[Existing]) -> Result<Self, Failure> {
        let path = folder.join(FILE_NAME);
        let stored = match read_text(&path, BYTES_MAX) {
            Err(error) if is_absent(&path, &error) => String::new(),
            result => result.map_err(|error| io_failure(&path, &error))?,
        };
        let tables = BTreeSet::from_iter(existing.iter().filter_map(Existing::table).map(checksum));
        let slugs = BTreeSet::from_iter(existing.iter().map(|draft| checksum(&draft.slug)));
        let records = stored.lines().filter_map(|line| {
            Record::try_from(Vec::from_iter(line.split(' ').map(str::to_owned))).ok()
        });
        let records: BTreeSet<Record> =
            (records.filter(|[_, table, _]| tables.contains(table))).collect();
        let deleted = (records.iter().filter(|[_, _, slug]| !slugs.contains(slug)))
            .map(|[row, ..]| row.clone())
            .collect();
        Ok(Self {
            records,
            deleted,
            stored,
        })
    }

    pub(super) fn is_deleted(&self, row: &str) -> bool {
        self.deleted.contains(row)
    }

    pub(super) fn insert(&mut self, row: String, table: &str, slug: &str) {
        self.records.insert([row, checksum(table), checksum(slug)]);
    }

    /// Forgets a row, so that the next import recreates its draft.
    pub(super) fn remove(&mut self, row: &str) {
        self.records.retain(|[other, ..]| other != row);
    }

    pub(super) fn write(&self, folder: &Path) -> Result<(), Failure> {
        let text = String::from_iter(self.records.iter().map(|it| it.join(" ") + "\n"));
        if text == self.stored {
            return Ok(());
        }
        replace(&folder.join(FILE_NAME), PLAIN_MODE, text.as_bytes())
    }
}
