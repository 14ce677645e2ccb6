//! The rules for a new release of an asset. They apply however it was written.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{Problem, ProblemLevel};
use kreisnetz_blobs::claimed_bytes;
use kreisnetz_catalog::CatalogLimits;
use kreisnetz_entries::draft::Draft;
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::manifest::{FileMode, ManifestFile};
use kreisnetz_entries::path::SafePath;
use kreisnetz_entries::schema::Path;
use kreisnetz_entries::tree::Tree;
use kreisnetz_entries::vocabulary::MAIN_ROLES;
use kreisnetz_replica::derived::is_older;

use super::Planner;
use crate::files::located;

pub(super) struct Release<'a> {
    pub(super) draft: &'a Draft,
    pub(super) entry: &'a Entry,
    pub(super) files: &'a [ManifestFile],
    pub(super) allows_older: bool,
}

impl Release<'_> {
    /// Checks that this may follow `before`, whose files are `public`.
    pub(super) fn check(
        &self,
        planner: &Planner<'_>,
        before: &Entry,
        public: &[ManifestFile],
    ) -> Vec<Problem> {
        let previous = before.content_version();
        let version = self.entry.content_version();
        if version == previous || self.entry.mirror().is_some() {
            return Vec::new();
        }
        let mut problems = Vec::new();
        let mut report = |level, key: &Path, slug, args: &[(&str, &str)]| {
            problems.push(located(
                self.draft,
                key,
                Problem::with_args(level, "", slug, args),
            ))
        };
        let version_key = Path::from_key("version");

        if let Some((version, previous)) = version.zip(previous)
            && is_older(version, previous)
        {
            let level = if self.allows_older {
                ProblemLevel::Warning
            } else {
                ProblemLevel::Error
            };
            report(
                level,
                &version_key,
                "version_older",
                &[("actual", version), ("before", previous)],
            );
        }

        let view = &planner.view;
        let subject = (view.own(), before.slug().clone());
        let is_recalled = |version| {
            view.derived
                .is_recalled(&subject, version, &view.membership)
        };
        let mut main = self.draft.files();
        main.retain(|listed| listed.is_main);
        let absent: Vec<_> = main
            .iter()
            .filter(|listed| !planner.is_supplied(listed))
            .collect();
        // A first version number only names the files that are there.
        if (previous.is_some() || is_recalled(None)) && !absent.is_empty() {
            for listed in absent {
                report(
                    ProblemLevel::Error,
                    &listed.key,
                    "file_of_old_version",
                    &[("path", listed.path.as_str())],
                );
            }
            return problems;
        }

        // A job in CI has only the digest of the published files.
        let is_unchanged = self.entry.manifest() == before.manifest()
            || main_contents(self.entry, self.files) == main_contents(before, public);
        let had_main = before
            .files()
            .any(|listed| listed.role().is_some_and(|role| MAIN_ROLES.contains(&role)));
        let is_renumbered = had_main && is_unchanged && is_recalled(previous);
        let earlier = before
            .body()
            .map_or(&[][..], |body| body.items("earlier_releases"));
        let is_revived = earlier.iter().filter_map(Tree::as_map).any(|release| {
            self.entry.commit().is_some()
                && release.text("commit") == self.entry.commit()
                && is_recalled(release.text("version"))
        });
        if (is_renumbered || is_revived) && !is_recalled(version) {
            report(ProblemLevel::Error, &version_key, "files_recalled", &[]);
        }
        problems
    }
}

/// Returns the digests and modes of the main files, each with its path below the listed one. A renamed
/// archive is no fix.
fn main_contents<'a>(
    entry: &Entry,
    files: &'a [ManifestFile],
) -> BTreeSet<(&'a str, &'a [u8; 32], &'a FileMode)> {
    let mut contents = BTreeSet::new();
    for listed in entry
        .files()
        .filter(|listed| listed.role().is_some_and(|role| MAIN_ROLES.contains(&role)))
    {
        let Some(Ok(top)) = listed.path().map(SafePath::parse_listed) else {
            continue;
        };
        for file in files.iter().filter(|file| file.path().is_within(&top)) {
            let path = file.path().as_str();
            contents.insert((
                path.strip_prefix(top.as_str()).unwrap_or(path),
                file.sha256(),
                file.mode(),
            ));
        }
    }
    contents
}

/// Returns a warning if, with the planned changes, our files exceed what others keep for one publisher.
pub(super) fn beyond_quota(planner: &Planner<'_>) -> Result<Option<Problem>, Failure> {
    let mut entries = BTreeMap::new();
    for kind in Kind::ALL.iter() {
        for entry in planner.sources.all_published(*kind)? {
            entries.insert(entry.slug().clone(), entry);
        }
    }
    entries.extend(planner.accepted.clone());

    let manifests = entries.values().filter_map(Entry::manifest);
    let total: u64 = manifests
        .map(|files| claimed_bytes(files.bytes(), files.files()))
        .sum();
    let limit = CatalogLimits::of(planner.own.identity.class()).file_bytes;
    if total <= limit {
        return Ok(None);
    }
    let actual = total.div_ceil(1_000_000).to_string();
    let limit = (limit / 1_000_000).to_string();
    Ok(Some(Problem::with_args(
        ProblemLevel::Warning,
        &planner.own.slug(),
        "files_beyond_quota",
        &[("actual", &actual), ("limit", &limit)],
    )))
}
