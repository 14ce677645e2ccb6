//! The private record of the releases that this home has saved or uses, and the warnings about them.
//!
//! It is never signed or sent to a peer. A warning is stored rather than computed from the catalogs,
//! because a recall can vanish from them while the recalled software keeps running.

use std::collections::{BTreeMap, BTreeSet};

use jiff::civil::Date;
use kreisnetz_blobs::FileSet;
use kreisnetz_catalog::Head;
use kreisnetz_entries::release::{Release, ReleaseId};
use kreisnetz_entries::{EntryKey, Slug};
use kreisnetz_identity::{Digest, PublisherId, Timestamp};
use serde::{Deserialize, Serialize};

use super::Adoption;

/// Maximum number of causes that a warning remembers. A publisher can sign recalls without end.
const CAUSES_MAX: usize = 5;

/// A reason not to use a release. It has no text, so it can be remembered after an erasure, and
/// stays the same when a recall is reworded.
#[derive(Clone, Debug, Deserialize, Eq, Ord, PartialEq, PartialOrd, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Objection {
    /// The `recall` entry with this slug covers the release.
    Recall(Slug),
    /// The entry or the release was withdrawn for legal reasons or because of personal data.
    Erasure,
    /// The charter blocks the entry.
    EntryBlock,
    /// The charter or the local policy blocks the publisher.
    PublisherBlock,
    /// The publisher is no longer a member, so its recalls do not arrive.
    Lapse,
    /// The local policy hides the entry.
    Hidden,
    /// The catalog that is signed with these keys does not list the release. New keys make this a new
    /// objection, because the old ones may have been stolen.
    Unlisted { epoch: u64, publisher: PublisherId },
}

impl Objection {
    pub const fn is_recall(&self) -> bool {
        matches!(self, Self::Recall(_))
    }

    /// Whether the objection can be checked without the publisher's catalog.
    pub const fn is_block(&self) -> bool {
        matches!(self, Self::EntryBlock | Self::PublisherBlock | Self::Hidden)
    }
}

/// A head that a review has seen.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub(crate) struct Sighting {
    pub(crate) seq: u64,
    pub(crate) epoch: u64,
    pub(crate) publisher: PublisherId,
}

impl Sighting {
    pub(crate) const fn of(head: &Head) -> Self {
        Self {
            seq: head.seq,
            epoch: head.epoch,
            publisher: head.publisher,
        }
    }
}

/// A release that this home has saved or uses. The default is an unknown release.
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(default)]
pub struct LocalRelease {
    /// The objections at the last review. Only others raise a warning.
    pub(crate) seen: BTreeSet<Objection>,
    /// The [digest of the facts](kreisnetz_entries::entry::Entry::facts) that the adopted entry stated.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub facts: Option<Digest>,
    /// The folders that hold the release.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub folders: Vec<Folder>,
    /// `None` if it is unknown, which includes every entry without releases.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub release: Option<Release>,
    /// The version of an asset without releases.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) version: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub warning: Option<OpenWarning>,
    /// The digest of the entry when it was saved or adopted.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub revision: Option<Digest>,
    /// Whether a command has saved files of the release.
    pub has_files: bool,
    /// The head that the last review went by.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) last_seen: Option<Sighting>,
    /// The last head that listed the release or the attachments.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) listed_at: Option<Sighting>,
    /// Whether our adoption means this release. At most one local release of an entry has the mark.
    pub(crate) is_adopted: bool,
    /// The manifest of an unknown release.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) attachments: Option<Digest>,
    /// The last day on which somebody downloaded files of the release in a browser.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub browser_day: Option<Date>,
    /// Set for the unknown release to which the county may have updated after a backup. The recalls up to
    /// this head were known by then, so they do not concern it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) backed_up_at: Option<Sighting>,
    /// The releases that the head `listed_at` listed. Only recorded for an adopted release.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub(crate) listed_beside: BTreeSet<ReleaseId>,
    /// Like `revision`, for the entry of the release.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) release_revision: Option<Digest>,
}

/// A folder that holds a [`LocalRelease`].
#[derive(Clone, Debug, Default, Deserialize, Eq, PartialEq, Serialize)]
#[serde(default)]
pub struct Folder {
    pub path: String,
    /// The manifest that was on offer when the user chose another release.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub declined: Option<Digest>,
    /// The entry and the manifest that the folder held before its last update.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) previous: Option<(EntryKey, Digest)>,
    /// The release to which an update has begun. It is a copy, because the user may resolve its own record.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub unfinished: Option<Box<(EntryKey, LocalRelease)>>,
    /// Whether only a restored backup knows the folder.
    pub is_unconfirmed: bool,
}

/// A warning that the user has not resolved yet.
#[derive(Clone, Debug, Deserialize, Eq, PartialEq, Serialize)]
pub struct OpenWarning {
    pub since: Timestamp,
    /// The objections that raised it, the latest last. They may no longer be in force.
    pub causes: Vec<Objection>,
}

impl LocalRelease {
    /// Returns the manifest of a known release.
    pub fn digest(&self) -> Option<Digest> {
        Some(self.release.as_ref()?.manifest)
    }

    pub fn manifest(&self) -> Option<Digest> {
        self.digest().or(self.attachments)
    }

    pub fn version(&self) -> Option<&str> {
        match &self.release {
            Some(release) => release.version.as_deref(),
            None => self.version.as_deref(),
        }
    }

    /// Returns the entry that names the files, which is a release or has attachments, and its revision.
    pub(crate) fn signed_files(&self, entry_key: &EntryKey) -> Option<(EntryKey, Option<Digest>)> {
        match &self.release {
            Some(release) => Some((entry_key.of_release(release.id()), self.release_revision)),
            None => self.attachments.map(|_| (entry_key.clone(), self.revision)),
        }
    }

    /// Returns the record of a download in a browser. It has no revisions, so it pins nothing.
    pub fn downloaded_in_browser(self, day: Date) -> Self {
        Self {
            browser_day: Some(day),
            revision: None,
            release_revision: None,
            ..self
        }
    }

    /// Whether a command or a browser has saved files of the release.
    pub const fn is_saved(&self) -> bool {
        self.has_files || self.browser_day.is_some()
    }

    /// Whether only a browser has saved the release. Anybody on the intranet can add such a record, so it
    /// must not stand in for what the administrator has saved or adopted.
    pub const fn is_only_in_browser(&self) -> bool {
        self.browser_day.is_some() && !self.has_files && !self.is_adopted && self.revision.is_none()
    }

    /// Whether `offer` is another release, or has another version or other attachments.
    pub fn differs_from(&self, offer: &Self) -> bool {
        self.manifest() != offer.manifest() || self.version != offer.version
    }

    /// Whether both are known releases, and this one [precedes](Release::precedes) `other`.
    pub fn precedes(&self, other: &Self) -> bool {
        match (&self.release, &other.release) {
            (Some(own), Some(other)) => own.precedes(other),
            _ => false,
        }
    }

    /// Returns the last of `all` whose files were saved, in the order of releases.
    pub fn newest_saved<'a>(all: impl Iterator<Item = &'a Self>) -> Option<&'a Self> {
        all.filter(|local| local.has_files)
            .reduce(|newest, next| if next.precedes(newest) { newest } else { next })
    }

    /// Whether `other` precedes this adopted release, and was once listed beside it. A release that has
    /// come after its withdrawal is its replacement, whatever its version.
    pub fn follows(&self, other: &Release) -> bool {
        let own = self.release.as_ref();
        self.listed_beside.contains(&other.id()) && own.is_some_and(|own| other.precedes(own))
    }

    /// Whether `objection` says that other keys than those that listed the release do not list it.
    pub fn is_disowned_by(&self, objection: &Objection) -> bool {
        let Objection::Unlisted { epoch, publisher } = objection else {
            return false;
        };
        self.listed_at
            .is_some_and(|head| head.epoch != *epoch || head.publisher != *publisher)
    }

    /// Whether this only stands for a use whose release is not known. Adopting a release replaces it.
    pub fn is_placeholder(&self) -> bool {
        let is_unknown = self.manifest().is_none() && self.revision.is_none();
        is_unknown && !self.has_files && self.warning.is_none()
    }

    /// Whether this only stands for an update since a backup, and no recall has concerned it yet.
    pub const fn is_only_possible(&self) -> bool {
        self.backed_up_at.is_some() && self.warning.is_none()
    }

    pub fn is_same(&self, other: &Self) -> bool {
        self.digest() == other.digest() && self.attachments == other.attachments
    }

    /// Raises a warning for each of the `objections` that is new.
    pub(crate) fn notice(&mut self, objections: BTreeSet<Objection>, now: Timestamp) {
        for objection in &objections - &self.seen {
            if self.is_alarming(&objection, &objections) {
                self.warn(objection, now);
            }
        }
        self.seen = objections;
    }

    /// Whether `objection`, which is one of `all`, deserves a warning that only the administrator can end.
    fn is_alarming(&self, objection: &Objection, all: &BTreeSet<Objection>) -> bool {
        match objection {
            // The administrator knows what she has hidden.
            Objection::Hidden => false,
            Objection::Recall(_) => true,
            // The files may have a backdoor whose recall can no longer arrive.
            Objection::EntryBlock | Objection::PublisherBlock => self.is_saved(),
            Objection::Lapse => self.has_files,
            Objection::Erasure => !self.is_only_in_browser(),
            Objection::Unlisted { .. } if self.is_disowned_by(objection) => self.is_saved(),
            // An erasure has said more.
            Objection::Unlisted { .. } => self.has_files && !all.contains(&Objection::Erasure),
        }
    }

    /// Returns the gravest objection that would have raised a warning if a command had saved the release.
    pub fn mere_news(&self) -> Option<&Objection> {
        if !self.is_only_in_browser() {
            return None;
        }
        self.seen.iter().find(|objection| {
            **objection != Objection::Hidden && !self.is_alarming(objection, &self.seen)
        })
    }

    /// Ends `cause` without an answer from the user.
    pub(crate) fn end_warning(&mut self, cause: &Objection) {
        self.warning.take_if(|warning| {
            warning.causes.retain(|other| other != cause);
            warning.causes.is_empty()
        });
    }

    fn warn(&mut self, cause: Objection, since: Timestamp) {
        let OpenWarning { causes, .. } = self.warning.get_or_insert(OpenWarning {
            since,
            causes: Vec::new(),
        });
        if causes.contains(&cause) {
            return;
        }
        if causes.len() == CAUSES_MAX {
            causes.remove(0);
        }
        causes.push(cause);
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
            manifest: self.adopted(adoption)?.manifest()?,
        })
    }

    /// Returns the digest that the adopted entry had at the time of adoption.
    pub fn adopted_digest(&self, adoption: &Adoption) -> Option<Digest> {
        self.adopted(adoption)?.revision
    }

    /// Adds a local release, unless it is recorded already.
    pub fn add(&mut self, entry_key: &EntryKey, new: &LocalRelease) {
        let all = self.0.entry(entry_key.clone()).or_default();
        if let Some(known) = all.iter_mut().find(|known| known.is_same(new)) {
            known.has_files |= new.has_files;
            known.browser_day = known.browser_day.max(new.browser_day);
            known.revision = known.revision.or(new.revision);
            known.release_revision = known.release_revision.or(new.release_revision);
            return;
        }

        // A folder belongs to one record, also if `new` is a copy of another.
        all.push(LocalRelease {
            folders: Vec::new(),
            ..new.clone()
        });
    }

    /// Adds a local release as the one that our adoption means. The earlier one stays until the user says
    /// that it is gone.
    pub fn adopt(&mut self, entry_key: &EntryKey, new: &LocalRelease) {
        self.add(entry_key, new);
        let all = self.0.entry(entry_key.clone()).or_default();
        // A placeholder would attract every later recall.
        all.retain(|known| known.is_same(new) || !known.is_placeholder());
        let adopted = all.iter().position(|known| known.is_same(new));
        for (index, local_release) in all.iter_mut().enumerate() {
            local_release.is_adopted = Some(index) == adopted;
            if local_release.is_adopted {
                local_release.facts = new.facts;
                local_release.revision = new.revision;
                local_release.release_revision = new.release_revision;
                local_release.version.clone_from(&new.version);
            }
        }
    }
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
            ("lapse", Objection::Lapse),
            ("hidden", Objection::Hidden),
        ] {
            assert_eq!(serde_json::from_value(name.into()).ok(), Some(objection));
        }
    }
}
