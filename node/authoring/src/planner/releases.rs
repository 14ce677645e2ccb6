//! The rules for a new release of an asset. They apply however it was written.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::{Message, msg};
use kreisnetz_api::{Problem, ProblemKind, ProblemLevel};
use kreisnetz_entries::draft::{Draft, Resolved};
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::manifest::Manifest;
use kreisnetz_entries::release::{Release, ReleaseId, is_lower};
use kreisnetz_entries::schema::Path;
use kreisnetz_entries::{EntryKey, Slug};
use kreisnetz_replica::EntryState;

use super::{Part, Planner};
use crate::files::located;
use crate::inherit::earlier_identities;

impl Planner<'_> {
    /// Returns the entries to sign for a draft: its own, and then the release of an asset with files.
    pub(super) fn split(&self, drafted: &Entry, resolved: &Resolved) -> Result<Vec<Part>, Failure> {
        let listed = self.sources.releases(drafted.slug())?;
        let (entry, release) = drafted
            .split(listed.all.last())
            .map_err(Failure::internal)?;
        let part = |entry: Entry, files: Option<&Manifest>| {
            let before = self.sources.signed(entry.slug())?;
            let entry = entry
                .replacing(before.as_ref())
                .map_err(Failure::internal)?;
            Ok::<_, Failure>(Part {
                entry,
                before,
                files: files.cloned(),
            })
        };
        Ok(match release {
            Some(release) => vec![
                part(entry, resolved.pictures())?,
                part(release, resolved.manifest())?,
            ],
            None => vec![part(entry, resolved.manifest().or(resolved.pictures()))?],
        })
    }

    /// Checks that the release in `part` may become the newest.
    pub(super) fn check_release(
        &self,
        draft: &Draft,
        part: Option<&Part>,
        allows_older: bool,
    ) -> Result<Vec<Problem>, Failure> {
        let at = |key, problem| located(draft, &Path::from_key(key), problem);
        let refusal = |message| Ok(vec![at("files", Problem::error("", message))]);
        let listed = self.sources.releases(draft.slug())?;
        let Some(release) = part.and_then(|part| Release::from_entry(&part.entry)) else {
            // Readers would still be offered the last release.
            if draft.kind() == Some(Kind::Asset) && !listed.all.is_empty() {
                return refusal(msg!("problem-files_removed", slug = %draft.slug()));
            }
            return Ok(Vec::new());
        };
        if part.is_some_and(|part| part.before.as_ref() == Some(&part.entry)) {
            return Ok(Vec::new());
        }

        let snapshot = &self.snapshot;
        let key = EntryKey::new(snapshot.own_id(), draft.slug().clone());
        if snapshot
            .derived
            .is_recalled(&key, Some(release.id()), &snapshot.membership)
        {
            return refusal(msg!("problem-files_recalled"));
        }
        if self
            .sources
            .leaf(&key.slug.of_release(release.id()))?
            .is_some_and(|leaf| leaf.is_erased())
        {
            return refusal(msg!("problem-files_erased"));
        }

        if let Some(message) = self.refusal_by_earlier_identity(&key.slug, release.id())? {
            return refusal(message);
        }

        let mut problems = Vec::new();
        if let Some(before) = listed
            .all
            .iter()
            .find(|other| other.manifest == release.manifest)
        {
            if before.number == release.number && before.version == release.version {
                return Ok(problems);
            }
            let message = msg!("problem-files_known", before = listed.label(before).name());
            problems.push(at(
                "files",
                Problem::new(ProblemLevel::Warning, "", message),
            ));
        }
        if let Some(message) = doubt_about_version(&release, &listed.all) {
            let level = if allows_older {
                ProblemLevel::Warning
            } else {
                ProblemLevel::Error
            };
            problems.push(at(
                "version",
                Problem::new(level, "", message).with_kind(ProblemKind::OlderVersion),
            ));
        }
        Ok(problems)
    }

    /// Says why an earlier identity of our county stands against the release `id` of the asset `slug`.
    fn refusal_by_earlier_identity(
        &self,
        slug: &Slug,
        id: ReleaseId,
    ) -> Result<Option<Message>, Failure> {
        let snapshot = &self.snapshot;
        let is_new = self.sources.leaf(slug)?.is_none();
        for earlier in earlier_identities(snapshot, snapshot.own()?) {
            let asset = EntryKey::new(earlier.identity.publisher(), slug.clone());
            // Our asset would take its place, without its releases and recalls.
            if is_new
                && let Some(live) = snapshot.stored_entry(&asset)?.live()
                && live.release.is_some()
            {
                return Ok(Some(
                    msg!("problem-files_not_inherited", from = %asset.publisher),
                ));
            }
            // `publish --from` copies no tombstones.
            let release = snapshot.stored_entry(&asset.of_release(id))?;
            if matches!(release, EntryState::Erased { .. }) {
                return Ok(Some(msg!("problem-files_erased")));
            }
        }
        Ok(None)
    }
}

/// Says so if another release has the version of `release`, or the last one has a higher version.
fn doubt_about_version(release: &Release, listed: &[Release]) -> Option<Message> {
    let actual = release.version.as_deref()?;
    let others = listed
        .iter()
        .filter(|other| other.manifest != release.manifest);
    let mut versions = others.filter_map(|other| other.version.as_deref());
    if versions.clone().any(|version| version == actual) {
        return Some(msg!("problem-version_used", actual));
    }
    let before = versions.next_back()?;
    is_lower(actual, before).then(|| msg!("problem-version_older", actual, before))
}
