//! What our county may take: the offer of an asset's history, unless one of our own warnings is open.
//!
//! This is the only place where those warnings count. The public pages have a snapshot without them.

use std::collections::BTreeSet;

use kreisnetz_api::failure::{Cause, Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_entries::EntryKey;

use super::{LiveEntry, Snapshot};
use crate::derived::{LocalRelease, Objection};

/// Why the files of a release must not leave the node.
#[derive(Clone, Debug, Eq, PartialEq)]
pub enum Obstacle {
    Objection(Objection),
    /// The objection has ended, but nobody here has ended the warning that it raised.
    OpenWarning,
}

impl Snapshot {
    /// Returns what the entry `live` offers, whichever release it shows. An entry without releases
    /// offers itself.
    pub fn offer(&self, live: &LiveEntry<'_>) -> Result<Option<LocalRelease>, Failure> {
        let key = live.key();
        let mut offer = live.to_local();
        if live.release.is_some() {
            let Some(manifest) = self.history(&key)?.offer().map(|offer| offer.manifest) else {
                return Ok(None);
            };
            let Some(listed) = self.listed_release(&key, &manifest)? else {
                return Ok(None);
            };
            offer.release = Some(listed.release.clone());
            offer.release_revision = Some(listed.revision);
        }
        Ok(self.obstacle(&key, &offer)?.is_none().then_some(offer))
    }

    /// Whether `held` is fine and set aside, and the release that `asset` shows precedes it. The county
    /// has chosen it over the offer, so an update would be a step back.
    pub fn is_ahead(&self, held: &LocalRelease, asset: &EntryKey) -> Result<bool, Failure> {
        let (Some(own), Some(shown)) = (&held.release, self.shown_release(asset)?) else {
            return Ok(false);
        };
        Ok(own.is_aside
            && shown.release.precedes(own)
            && self.objections(asset, held.digest())?.is_empty())
    }

    /// Returns the failure for a request that names no version of an asset whose releases are all set aside.
    pub fn nothing_on_offer(&self, asset: &EntryKey) -> Failure {
        let name = self.name(asset);
        failure!("error-not_found-offer", ref = name)
            .hint(msg!("hint-not_found-version", ref = name))
    }

    /// Returns why the release of `wanted` must not be taken.
    pub fn obstacle(
        &self,
        entry_key: &EntryKey,
        wanted: &LocalRelease,
    ) -> Result<Option<Obstacle>, Failure> {
        let local_releases = &self.derived.local_releases;
        let mut recorded = local_releases.of_entry(entry_key, &self.derived);
        recorded.retain(|held| held.is_same(wanted));

        let mut objections = BTreeSet::new();
        if recorded.is_empty() {
            objections = self.objections(entry_key, wanted.digest())?;
        }
        // The stored catalog may be older than the one that these came from.
        for held in &recorded {
            objections.extend(self.standing_objections(entry_key, held)?);
        }
        // Every recall covers a thief's release, but none says what is wrong with it.
        let disowning = objections
            .iter()
            .find(|objection| recorded.iter().any(|held| held.is_disowned_by(objection)));
        if let Some(objection) = disowning.or(objections.first()) {
            return Ok(Some(Obstacle::Objection(objection.clone())));
        }

        let is_warned = recorded.iter().any(|held| held.warning.is_some());
        Ok(is_warned.then_some(Obstacle::OpenWarning))
    }

    /// Explains the [obstacle](Self::obstacle) to `wanted`. The code is `recalled`, `withdrawn`, `blocked`
    /// or `not_admitted`.
    pub fn refusal(
        &self,
        entry_key: &EntryKey,
        wanted: &LocalRelease,
    ) -> Result<Option<Failure>, Failure> {
        let Some(obstacle) = self.obstacle(entry_key, wanted)? else {
            return Ok(None);
        };
        let name = self.name(entry_key);
        let Obstacle::Objection(objection) = obstacle else {
            return Ok(Some(
                failure!("error-recalled-unresolved", ref = name)
                    .hint(msg!("hint-recalled-unresolved", ref = name)),
            ));
        };

        Ok(Some(match objection {
            Objection::Recall(_) => {
                // Without a version, the name would mean the latest release, which may be fine.
                let name = match self.recall_id(entry_key, wanted.digest())? {
                    Some(_) => format!("{name}@{}", self.label(entry_key, wanted)?.pin()),
                    None => name.to_string(),
                };
                failure!("error-recalled-ref", ref = name)
                    .hint(msg!("hint-recalled-release", ref = name))
            }
            Objection::Erasure => {
                failure!("error-withdrawn-copy", ref = name).hint(msg!("hint-withdrawn-copy"))
            }
            Objection::EntryBlock | Objection::PublisherBlock | Objection::Hidden => {
                failure!("error-blocked-copy", ref = name)
                    .hint(msg!("hint-blocked-copy"))
                    .with_cause(Cause::BlockedEntry)
            }
            Objection::Lapse => {
                failure!("error-not_admitted-copy", ref = name).hint(msg!("hint-blocked-copy"))
            }
            Objection::Unlisted { .. } => {
                failure!("error-withdrawn-release", ref = name).hint(msg!("hint-withdrawn-copy"))
            }
        }))
    }
}
