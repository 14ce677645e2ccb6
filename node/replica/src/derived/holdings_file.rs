//! Reads and writes the holdings.

use std::fs;

use kreisnetz_api::failure::Failure;
use kreisnetz_blobs::Purpose;
use kreisnetz_entries::EntryKey;
use kreisnetz_home::{Home, SECRET_MODE, io_failure, is_absent, read_file, replace};
use kreisnetz_identity::Timestamp;

use super::{Holding, Holdings, in_use};
use crate::Snapshot;

/// Maximum size of the file. A holding takes about 250 bytes.
const FILE_BYTES_MAX: usize = 64 << 20;

impl Holdings {
    /// Loads and reviews the holdings of `home`.
    ///
    /// A damaged file is set aside, so that the node still starts and receives recalls. `status`
    /// reports it.
    pub fn load(home: &Home, snapshot: &Snapshot, now: Timestamp) -> Result<Self, Failure> {
        let mut holdings = match read(home)? {
            Some(holdings) => holdings,
            None => Self::from_adoptions(home, snapshot)?,
        };
        holdings.review(snapshot, now)?;
        Ok(holdings)
    }

    /// Replaces the file atomically and durably.
    pub(crate) fn save(&self, home: &Home) -> Result<(), Failure> {
        let entries: Vec<_> = self.0.iter().collect();
        let bytes = kreisnetz_cbor::encode(&entries);
        replace(&home.holdings(), SECRET_MODE, &bytes)
    }

    /// Works out the holdings of a home that has no record of them.
    fn from_adoptions(home: &Home, snapshot: &Snapshot) -> Result<Self, Failure> {
        let mut holdings = Self::default();
        if holdings.add_used(snapshot)?.is_empty() {
            return Ok(holdings);
        }

        // After an erasure or a restore, only the blob store knows which files were adopted.
        let kept = kreisnetz_blobs::read_all(&home.blobs()).unwrap_or_default();
        for kept in kept.into_values() {
            let subject = EntryKey::new(kept.set.publisher, kept.set.slug);
            if kept.retention.purpose == Purpose::Adopted
                && let Some([holding]) = holdings.0.get_mut(&subject).map(Vec::as_mut_slice)
            {
                holding.manifest.get_or_insert(kept.set.manifest);
                holding.is_adopted = true;
            }
        }

        // Whether files were saved is not recorded, so assume it of every adoption that may have some.
        let derived = &snapshot.derived;
        for (subject, all) in &mut holdings.0 {
            let adoption = in_use(
                derived,
                snapshot.membership.own,
                &derived.resolve_subject(subject),
            );
            for holding in all {
                let may_have_files = holding.manifest.is_some() || holding.pin.is_none();
                holding.has_files = adoption.is_some() && may_have_files;
            }
        }
        Ok(holdings)
    }
}

/// Returns `None` if the file is missing, or was damaged and has been set aside.
fn read(home: &Home) -> Result<Option<Holdings>, Failure> {
    let path = &home.holdings();
    let bytes = match read_file(path, FILE_BYTES_MAX as u64) {
        Err(error) if is_absent(path, &error) => return Ok(None),
        read => read.map_err(|error| io_failure(path, &error))?,
    };
    match kreisnetz_cbor::decode::<Vec<(EntryKey, Vec<Holding>)>>(&bytes, FILE_BYTES_MAX) {
        Ok(list) => Ok(Some(Holdings(list.into_iter().collect()))),
        Err(error) => {
            tracing::warn!(event = "holdings_damaged", path = %path.display(), %error, "the record of the saved releases is damaged");
            fs::rename(path, home.damaged_holdings()).map_err(|error| io_failure(path, &error))?;
            Ok(None)
        }
    }
}
