//! The rules for a new release of an asset. They apply however it was written.

use kreisnetz_api::i18n::{Message, msg};
use kreisnetz_api::{Problem, ProblemKind, ProblemLevel};
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::draft::Draft;
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::manifest::ManifestFile;
use kreisnetz_entries::release::{FIRST_EDITION, Release};
use kreisnetz_entries::schema::Path;
use kreisnetz_replica::derived::Recall;

use super::Planner;
use crate::files::located;

/// An entry that may bring a new release.
pub(super) struct Candidate<'a> {
    pub(super) planner: &'a Planner<'a>,
    pub(super) draft: &'a Draft,
    pub(super) entry: &'a Entry,
    pub(super) files: &'a [ManifestFile],
    pub(super) allows_older: bool,
}

impl Candidate<'_> {
    /// Checks that this may follow `before`.
    pub(super) fn check(&self, before: Option<&Entry>) -> Vec<Problem> {
        let release = self.entry.release();
        let is_own_asset = self.entry.kind() == Some(Kind::Asset) && self.entry.mirror().is_none();
        if !is_own_asset || before.is_some_and(|before| before.release() == release) {
            return Vec::new();
        }

        let mut problems = Vec::new();
        if let Some(before) = before {
            problems.extend(self.check_name(&release, before));
            problems.extend(self.inherited_files(before));
        }
        problems.extend(self.check_recalls(&release, before));
        problems
    }

    fn check_name(&self, release: &Release, before: &Entry) -> Option<Problem> {
        if release.version.is_none()
            && let Some(previous) = before.content_version()
        {
            return Some(self.problem(
                ProblemLevel::Error,
                msg!("problem-version_missing", before = previous),
            ));
        }

        let name = release.name()?;
        let known = before.known_releases();
        let namesake = known.iter().find(|known| known.name() == Some(name));
        if namesake.is_some_and(|namesake| namesake.digest != release.digest) {
            return Some(self.problem(
                ProblemLevel::Error,
                msg!("problem-version_used", actual = name),
            ));
        }

        let previous = known.first()?.name()?;
        if !before.is_older(name, previous) {
            return None;
        }
        let level = if self.allows_older {
            ProblemLevel::Warning
        } else {
            ProblemLevel::Error
        };
        let message = msg!("problem-version_older", actual = name, before = previous);
        Some(
            self.problem(level, message)
                .with_kind(ProblemKind::OlderVersion),
        )
    }

    /// Reports the main files that a new version would take over from `before`.
    fn inherited_files(&self, before: &Entry) -> Vec<Problem> {
        // The number of an edition, and an author's first version, only name the files that are there.
        if before.counts_editions() || before.content_version() == self.entry.content_version() {
            return Vec::new();
        }
        let mut problems = Vec::new();
        for listed in self.draft.files() {
            if listed.is_main && !self.planner.is_supplied(&listed) {
                let message = msg!("problem-file_of_old_version", path = %listed.path);
                let problem = Problem::error("", message);
                problems.push(located(self.draft, &listed.key, problem));
            }
        }
        problems
    }

    fn check_recalls(&self, release: &Release, before: Option<&Entry>) -> Option<Problem> {
        let snapshot = &self.planner.snapshot;
        let entry_key = EntryKey::new(snapshot.own_id(), self.entry.slug().clone());
        for recall in snapshot
            .derived
            .recalls_of(&entry_key, &snapshot.membership)
        {
            if !recall.is_cleared && self.has_files_of(recall, before) {
                return Some(self.problem(ProblemLevel::Error, msg!("problem-files_recalled")));
            }
        }

        if !snapshot
            .derived
            .is_recalled(&entry_key, release, &snapshot.membership)
        {
            return None;
        }
        let name = release.name().unwrap_or(FIRST_EDITION);
        Some(self.problem(
            ProblemLevel::Warning,
            msg!("problem-version_recalled", actual = name),
        ))
    }

    fn has_files_of(&self, recall: &Recall, before: Option<&Entry>) -> bool {
        // Listing the main files as attachments does not correct them.
        let digest = self.entry.release().digest;
        let Some(digest) = digest.or_else(|| before?.main_digest(self.files)) else {
            return false;
        };
        recall.digests.contains(&digest)
    }

    fn problem(&self, level: ProblemLevel, message: Message) -> Problem {
        let problem = Problem::new(level, "", message);
        located(self.draft, &Path::from_key("version"), problem)
    }
}
