//! Reads and writes the local releases.

use std::fs;

use kreisnetz_api::failure::Failure;
use kreisnetz_blobs::Purpose;
use kreisnetz_entries::EntryKey;
use kreisnetz_home::{Home, SECRET_MODE, io_failure, is_absent, read_file, replace};
use kreisnetz_identity::Timestamp;

use super::Snapshot;
use crate::derived::{LocalRelease, LocalReleases, in_use};

/// Maximum size of the file. A local release takes about 400 bytes, and an adopted one 9 more for
/// each release of its asset.
const FILE_BYTES_MAX: usize = 64 << 20;

impl LocalReleases {
    /// Loads and reviews the local releases of `home`.
    ///
    /// A damaged file is set aside, so that the node still starts and receives recalls. `status`
    /// reports it.
    pub fn load(home: &Home, snapshot: &Snapshot, now: Timestamp) -> Result<Self, Failure> {
        let mut local_releases = match read(home)? {
            Some(local_releases) => local_releases,
            None => Self::from_adoptions(home, snapshot)?,
        };
        local_releases.review(snapshot, now)?;
        Ok(local_releases)
    }

    /// Replaces the file atomically and durably.
    pub fn save(&self, home: &Home) -> Result<(), Failure> {
        let entries: Vec<_> = self.0.iter().collect();
        let bytes = kreisnetz_cbor::encode(&entries);
        replace(&home.local_releases(), SECRET_MODE, &bytes)
    }

    /// Adds to the record that a restore has written into `home` what may have been saved since the backup.
    ///
    /// The record of the `replaced` home knows that. Otherwise the county may have updated each adoption, so
    /// it gets an unknown release, which every recall concerns that the backup does not know.
    pub fn complete_restored(home: &Home, replaced: Option<&Home>) -> Result<(), Failure> {
        let restored = read(home)?;
        let later = replaced.map(read).transpose()?.flatten();
        if restored.is_none() && later.is_none() {
            return Ok(());
        }

        let mut complete = later.unwrap_or_default();
        for (entry_key, mut earlier) in restored.unwrap_or_default().0 {
            for held in &mut earlier {
                held.folders.retain_mut(|folder| {
                    folder.is_unconfirmed = true;
                    complete.folder(&folder.path).is_none()
                });
            }
            let all = complete.0.entry(entry_key).or_default();
            let knows_adopted = all.iter().any(|known| known.is_adopted);
            let adopted = earlier
                .iter()
                .find(|held| held.is_adopted && held.release.is_some() && !knows_adopted);
            let unknown = adopted.map(|adopted| LocalRelease {
                seen: adopted.seen.clone(),
                backed_up_at: adopted.last_seen,
                ..LocalRelease::default()
            });

            // The oldest release comes first.
            let mut missing: Vec<_> = earlier.into_iter().chain(unknown).collect();
            missing.retain(|held| !all.iter().any(|known| known.is_same(held)));
            for held in &mut missing {
                held.is_adopted &= !knows_adopted;
            }
            all.splice(..0, missing);
        }
        complete.save(home)
    }

    /// Works out the local releases of a home that has no record of them.
    fn from_adoptions(home: &Home, snapshot: &Snapshot) -> Result<Self, Failure> {
        let mut local_releases = Self::default();
        let used = local_releases.add_used(snapshot);
        if used.is_empty() {
            return Ok(local_releases);
        }

        // After an erasure or a restore, only the blob store knows which files were adopted.
        let kept = kreisnetz_blobs::read_all(&home.blobs())
            .map_err(|error| crate::files::write_failure(&error))?;
        for kept in kept.into_values() {
            let entry_key = EntryKey::new(kept.set.publisher, kept.set.slug);
            if kept.retention.purpose != Purpose::Adopted || !used.contains(&entry_key) {
                continue;
            }
            let all = local_releases.0.entry(entry_key);
            if let [local_release] = &mut all.or_insert_with(|| vec![LocalRelease::default()])[..] {
                local_release.attachments.get_or_insert(kept.set.manifest);
                local_release.is_adopted = true;
            }
        }

        // Whether files were saved is not recorded, so assume it of every adoption.
        let derived = &snapshot.derived;
        for (entry_key, all) in &mut local_releases.0 {
            let adoption = in_use(
                derived,
                snapshot.membership.own,
                &derived.current_key(entry_key),
            );
            for local_release in all {
                local_release.has_files = adoption.is_some();
            }
        }
        Ok(local_releases)
    }
}

/// Returns `None` if the file is missing, or was damaged and has been set aside.
fn read(home: &Home) -> Result<Option<LocalReleases>, Failure> {
    let path = &home.local_releases();
    let bytes = match read_file(path, FILE_BYTES_MAX as u64) {
        Err(error) if is_absent(path, &error) => return Ok(None),
        read => read.map_err(|error| io_failure(path, &error))?,
    };
    // Unlike the strict decoder, this one accepts a record that lacks a field with a default.
    match ciborium::from_reader::<Vec<(EntryKey, Vec<LocalRelease>)>, _>(&bytes[..]) {
        Ok(list) => Ok(Some(LocalReleases(list.into_iter().collect()))),
        Err(error) => {
            tracing::warn!(event = "local_releases_damaged", path = %path.display(), %error, "the record of the saved releases is damaged");
            fs::rename(path, home.damaged_local_releases())
                .map_err(|error| io_failure(path, &error))?;
            Ok(None)
        }
    }
}
