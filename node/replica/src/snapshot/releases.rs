//! The releases that this home has recorded, and whether a release may be taken.

use kreisnetz_api::HeldRelease;
use kreisnetz_api::failure::{Cause, ErrorCode, Failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::reference::{EntryName, Reference};
use kreisnetz_identity::PublisherId;

use super::{Scope, Snapshot};
use crate::derived::{LocalRelease, Objection};

impl Snapshot {
    /// Returns why the release of `wanted` must not be taken: an objection to it, or an open
    /// warning about it. The code is `recalled`, `withdrawn` or `blocked`.
    pub fn refusal(
        &self,
        entry_key: &EntryKey,
        wanted: &LocalRelease,
    ) -> Result<Option<Failure>, Failure> {
        let objections = self.objections(entry_key, &wanted.release())?;
        let held = self
            .derived
            .local_releases
            .of_entry(entry_key, &self.derived);
        let is_warned = held.iter().any(|held| held.warns_of(wanted));

        let name = || self.name(entry_key);
        let refusal = match objections.first() {
            Some(Objection::Recall(_)) => Failure::new(
                ErrorCode::Recalled,
                msg!("error-recalled-ref", ref = name()),
            )
            .hint(msg!("hint-recalled-release", ref = name())),
            Some(Objection::Erasure) => Failure::new(
                ErrorCode::Withdrawn,
                msg!("error-withdrawn-copy", ref = name()),
            )
            .hint(msg!("hint-withdrawn-copy")),
            Some(Objection::EntryBlock | Objection::PublisherBlock | Objection::Hidden) => {
                Failure::new(ErrorCode::Blocked, msg!("error-blocked-copy", ref = name()))
                    .hint(msg!("hint-blocked-copy"))
                    .with_cause(Cause::BlockedEntry)
            }
            None if is_warned => Failure::new(
                ErrorCode::Recalled,
                msg!("error-recalled-unresolved", ref = name()),
            )
            .hint(msg!("hint-recalled-unresolved", ref = name())),
            None => return Ok(None),
        };
        Ok(Some(refusal))
    }

    /// Returns all local releases of the entry or the publisher `name`. Both may be blocked or gone.
    pub fn local_releases_named(&self, name: &str) -> Vec<(EntryKey, LocalRelease)> {
        let entry = Reference::qualified(name);
        let county = entry
            .as_ref()
            .and_then(Reference::publisher)
            .unwrap_or(name);
        let slug = entry.as_ref().map(Reference::slug);

        // A warning must be resolvable under the name that it shows, whatever became of its publisher.
        let named = self.resolve_publisher(county, Scope::Exact).ok();
        let is_named = |id: &PublisherId| {
            named.is_some_and(|known| known.identity.publisher() == *id)
                || self.derived.slug_of(id) == county
        };
        self.derived
            .local_releases
            .iter()
            .filter(|(held, _)| slug.is_none_or(|slug| *slug == held.slug))
            .filter(|(held, _)| {
                is_named(&held.publisher) || is_named(&self.derived.current_key(held).publisher)
            })
            .map(|(entry_key, local_release)| (entry_key.clone(), local_release.clone()))
            .collect()
    }

    /// Describes `local_releases`, each release once.
    pub fn describe_local_releases(
        &self,
        local_releases: &[(EntryKey, LocalRelease)],
    ) -> Vec<HeldRelease> {
        let mut releases = Vec::new();
        for (entry_key, local_release) in local_releases {
            let release = HeldRelease {
                reference: self.current_name(entry_key),
                version: local_release.release().name().map(Into::into),
                has_warning: local_release.warning.is_some(),
            };
            if !releases.contains(&release) {
                releases.push(release);
            }
        }
        releases
    }

    /// Returns the name of an entry under its county's current identity.
    pub fn current_name(&self, entry_key: &EntryKey) -> EntryName {
        self.name(&self.derived.current_key(entry_key))
    }
}
