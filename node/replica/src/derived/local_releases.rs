//! The private record of the releases that this home has saved or uses, and the warnings about them.
//!
//! It is never signed or sent to a peer. A warning is stored rather than computed from the catalogs,
//! because a recall can vanish from them while the recalled software keeps running.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_api::failure::Failure;
use kreisnetz_blobs::FileSet;
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::Slug;
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::release::Release;
use kreisnetz_home::store::read_failure;
use kreisnetz_identity::{Digest, Timestamp};
use kreisnetz_store::StoreReader;
use serde::{Deserialize, Serialize};

use super::{Adoption, VersionInUse};
use crate::load_revision;

/// Maximum number of local releases of one entry.
pub const HOLDINGS_MAX: usize = 16;
/// Maximum number of causes that a warning remembers. A publisher can sign recalls without end.
const CAUSES_MAX: usize = 5;

/// A reason not to use a release. It has no text, so it can be remembered after an erasure, and
/// stays the same when a recall is reworded.
#[derive(Clone, Debug, Deserialize, Eq, Ord, PartialEq, PartialOrd, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Objection {
    /// The `recall` entry with this slug covers the release.
    Recall(Slug),
    /// The entry was withdrawn for legal reasons or because of personal data.
    Erasure,
    /// The charter blocks the entry.
    EntryBlock,
    /// The charter or the local policy blocks the publisher.
    PublisherBlock,
    /// The local policy hides the entry.
    Hidden,
}

impl Objection {
    pub const fn is_recall(&self) -> bool {
        matches!(self, Self::Recall(_))
    }
}

/// A release that this home has saved or uses. The default is an unknown release.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(default)]
pub struct LocalRelease {
    /// Sequence number and digest of the entry when the release was saved or adopted.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub pin: Option<(u64, Digest)>,
    /// The objections at the last review. Only others raise a warning.
    pub(crate) seen: BTreeSet<Objection>,
    #[serde(skip_serializing_if = "Option::is_none")]
    digest: Option<Digest>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) version: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub warning: Option<OpenWarning>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub manifest: Option<Digest>,
    /// Whether a command has saved files of the release.
    pub has_files: bool,
    /// Whether our adoption means this release. At most one local release of an entry has the mark.
    pub(crate) is_adopted: bool,
}

/// A warning that the user has not resolved yet.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct OpenWarning {
    pub since: Timestamp,
    /// The objections that raised it, the latest last. They may no longer be in force.
    pub causes: Vec<Objection>,
    /// Whether a recall has meant the files, which are then refused under any name.
    pub(crate) is_about_files: bool,
}

impl LocalRelease {
    pub fn new(release: Release, manifest: Option<Digest>, pin: Option<(u64, Digest)>) -> Self {
        Self {
            pin,
            digest: release.digest,
            version: release.version,
            manifest,
            ..Self::default()
        }
    }

    /// Describes an adopted version with the help of the pinned entry, if that is stored. An
    /// adopter may name an earlier version than that of the entry.
    pub fn of_version(version: VersionInUse, db: &StoreReader) -> Result<Self, Failure> {
        let VersionInUse { pin, name } = version;
        let entry = pinned_entry(pin, db)?;
        if let Some(entry) = &entry
            && entry.content_version() == name.as_deref()
        {
            let manifest = entry.manifest().map(|files| files.digest());
            return Ok(Self::new(entry.release(), manifest, pin));
        }

        let mut known = entry.iter().flat_map(Entry::known_releases);
        let listed = known.find(|release| release.version == name);
        let release = listed.unwrap_or_else(|| Release::named(name.as_deref()));
        Ok(Self::new(release, None, pin))
    }

    pub fn release(&self) -> Release {
        Release {
            digest: self.digest,
            version: self.version.clone(),
        }
    }

    /// Whether this holding has an open warning that also applies to `other`.
    pub fn warns_of(&self, other: &Self) -> bool {
        let Some(warning) = &self.warning else {
            return false;
        };
        let is_same_release = match self.release().name() {
            Some(name) => other.release().name() == Some(name),
            None => self.manifest == other.manifest && other.version.is_none(),
        };
        // A thief could lift the recall, and offer the same files as the fix.
        let has_same_files = (self.digest.is_some() && self.digest == other.digest)
            || (self.manifest.is_some() && self.manifest == other.manifest);
        is_same_release || (warning.is_about_files && has_same_files)
    }

    pub(crate) fn has_same_content(&self, other: &Self) -> bool {
        self.release() == other.release() && self.manifest == other.manifest
    }

    /// Raises a warning for each of the `objections` that is new.
    pub(crate) fn notice(&mut self, objections: BTreeSet<Objection>, now: Timestamp) {
        for objection in &objections - &self.seen {
            let is_alarming = match objection {
                // The administrator knows what she has hidden.
                Objection::Hidden => false,
                // A block may answer a backdoor whose recall can no longer arrive.
                Objection::EntryBlock | Objection::PublisherBlock => self.has_files,
                Objection::Recall(_) | Objection::Erasure => true,
            };
            if is_alarming {
                self.warn(objection, now);
            }
        }
        self.seen = objections;
    }

    fn warn(&mut self, cause: Objection, since: Timestamp) {
        let OpenWarning { causes, .. } = self.warning.get_or_insert(OpenWarning {
            since,
            causes: Vec::new(),
            is_about_files: false,
        });
        if causes.contains(&cause) {
            return;
        }
        if causes.len() == CAUSES_MAX {
            causes.remove(0);
        }
        causes.push(cause);
    }

    /// Becomes an unknown release that also stands for `other`.
    fn absorb(&mut self, other: Self) {
        self.pin = None;
        self.digest = None;
        self.version = None;
        self.manifest = None;
        self.has_files |= other.has_files;
        if let Some(OpenWarning { since, causes, .. }) = other.warning {
            for cause in causes {
                self.warn(cause, since);
            }
        }
    }
}

/// The local releases of each entry, the oldest first. An entry is named by the identity that signed it.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct LocalReleases(pub(crate) BTreeMap<EntryKey, Vec<LocalRelease>>);

impl LocalReleases {
    pub fn iter(&self) -> impl Iterator<Item = (&EntryKey, &LocalRelease)> {
        let entries = self.0.iter();
        entries.flat_map(|(entry_key, all)| {
            all.iter()
                .map(move |local_release| (entry_key, local_release))
        })
    }

    /// Returns the local release that `adoption` means, if that is known.
    pub fn adopted(&self, adoption: &Adoption) -> Option<&LocalRelease> {
        let all = self.0.get(&adoption.target)?;
        all.iter().find(|local_release| local_release.is_adopted)
    }

    /// Returns the files that `adoption` keeps, if they are known. Their entry may be gone.
    pub fn adopted_files(&self, adoption: &Adoption) -> Option<FileSet> {
        let EntryKey { publisher, slug } = adoption.target.clone();
        Some(FileSet {
            publisher,
            slug,
            manifest: self.adopted(adoption)?.manifest?,
        })
    }

    /// Returns the version that our `adoption` states, or else the one that is recorded for it.
    pub fn version_in_use(&self, adoption: &Adoption) -> VersionInUse {
        let held = self.adopted(adoption);
        let stated = adoption.version().map(str::to_owned);
        VersionInUse {
            pin: adoption.pin().or_else(|| held?.pin),
            name: stated.or_else(|| held?.version.clone()),
        }
    }

    /// Returns the digest that the adopted entry had at the time of adoption.
    pub fn adopted_digest(&self, adoption: &Adoption) -> Option<Digest> {
        self.version_in_use(adoption).pin.map(|(_, digest)| digest)
    }

    /// Adds a local release, unless it is recorded already.
    pub fn add(&mut self, entry_key: &EntryKey, new: &LocalRelease) {
        let all = self.0.entry(entry_key.clone()).or_default();
        if let Some(known) = all.iter_mut().find(|known| known.has_same_content(new)) {
            known.has_files |= new.has_files;
            return;
        }

        all.push(new.clone());
        // Dropping the oldest would lose its recalls. An unknown release gets them all.
        let mut oldest = (0..all.len()).filter(|index| !all[*index].is_adopted);
        if all.len() > HOLDINGS_MAX
            && let Some(first) = oldest.next()
            && let Some(second) = oldest.next()
        {
            let second = all.remove(second);
            all[first].absorb(second);
        }
    }

    /// Adds a local release as the one that our adoption means. The earlier one stays until the user says
    /// that it is gone.
    pub fn adopt(&mut self, entry_key: &EntryKey, new: &LocalRelease) {
        self.add(entry_key, new);
        let all = self.0.entry(entry_key.clone()).or_default();
        let adopted = all.iter().position(|known| known.has_same_content(new));
        for (index, local_release) in all.iter_mut().enumerate() {
            local_release.is_adopted = Some(index) == adopted;
            if local_release.is_adopted {
                local_release.pin = new.pin;
            }
        }
    }
}

/// Loads the version of an entry that `pin` names, if it is stored.
pub fn pinned_entry(
    pin: Option<(u64, Digest)>,
    db: &StoreReader,
) -> Result<Option<Entry>, Failure> {
    let Some((_, digest)) = pin else {
        return Ok(None);
    };
    load_revision(db, &digest).map_err(read_failure)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The fixtures of the releases contain only recalls.
    #[test]
    fn stored_names_of_objections_stay_readable() {
        for (name, objection) in [
            ("erasure", Objection::Erasure),
            ("entry_block", Objection::EntryBlock),
            ("publisher_block", Objection::PublisherBlock),
            ("hidden", Objection::Hidden),
        ] {
            assert_eq!(serde_json::from_value(name.into()).ok(), Some(objection));
        }
    }
}
