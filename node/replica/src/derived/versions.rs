//! The private record of the versions that this county runs.
//!
//! It is never signed or sent to a peer. Without it a version is unknown, and every recall applies.

use std::collections::BTreeMap;
use std::path::Path;

use kreisnetz_api::failure::Failure;
use kreisnetz_home::{SECRET_MODE, is_absent, read_file, replace};
use kreisnetz_identity::Digest;

use super::{Adoption, Subject, VersionInUse};

/// Maximum size of the versions file. Leaves room for a full catalog that consists only of
/// adoptions.
const FILE_BYTES_MAX: usize = 512 * kreisnetz_catalog::ENTRIES_MAX;

/// The version that this county uses of each adopted solution. This data is never published.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct PrivateVersions(BTreeMap<Subject, (Subject, VersionInUse)>);

impl PrivateVersions {
    /// Loads the versions from `path`. An unreadable file is logged and treated as empty, so that
    /// the node can still start and receive recalls.
    pub fn load(path: &Path) -> Self {
        let rows: Result<Vec<(Subject, _)>, String> = match read_file(path, FILE_BYTES_MAX as u64) {
            Ok(bytes) => {
                kreisnetz_cbor::decode(&bytes, FILE_BYTES_MAX).map_err(|error| error.to_string())
            }
            Err(error) if is_absent(path, &error) => Ok(Vec::new()),
            Err(error) => Err(error.to_string()),
        };
        let rows = rows.unwrap_or_else(|error| {
            tracing::warn!(event = "versions_unreadable", path = %path.display(), %error, "the versions in use are unknown; restore the file from a backup");
            Vec::new()
        });
        Self(rows.into_iter().collect())
    }

    /// Replaces the file atomically and durably.
    pub fn save(&self, path: &Path) -> Result<(), Failure> {
        let rows: Vec<_> = self.0.iter().collect();
        let bytes = kreisnetz_cbor::encode(&rows);
        replace(path, SECRET_MODE, &bytes)
    }

    /// Returns the version recorded for `adoption`, or `None` if there is no record or it belongs
    /// to an entry other than `target`.
    pub fn get(&self, adoption: &Subject, target: &Subject) -> Option<&VersionInUse> {
        let (recorded, version) = self.0.get(adoption)?;
        (recorded == target).then_some(version)
    }

    pub fn set(&mut self, adoption: Subject, target: Subject, version: VersionInUse) {
        self.0.insert(adoption, (target, version));
    }

    pub fn remove(&mut self, adoption: &Subject) {
        self.0.remove(adoption);
    }

    /// Returns which version of the adopted entry is in use. If `adoption` states a version, that
    /// overrides the privately recorded one.
    pub fn of(&self, adoption: &Adoption) -> VersionInUse {
        let key = (adoption.adopter, adoption.slug.clone());
        let private = if adoption.pin().is_none() {
            self.get(&key, &adoption.target)
        } else {
            None
        };
        VersionInUse {
            pin: adoption.pin().or_else(|| private?.pin),
            name: adoption
                .version()
                .map(str::to_owned)
                .or_else(|| private?.name.clone()),
        }
    }

    /// Returns the digest that the adopted entry had at the time of adoption.
    pub fn digest(&self, adoption: &Adoption) -> Option<Digest> {
        self.of(adoption).pin.map(|(_, digest)| digest)
    }
}
