//! The rules for a new release of an asset. They apply however it was written.

use std::collections::BTreeMap;

use kreisnetz_api::failure::{ErrorCode, Failure, failure};
use kreisnetz_api::i18n::{Message, msg};
use kreisnetz_api::{DraftText, Problem, ProblemKind, ProblemLevel};
use kreisnetz_entries::draft::{Draft, Resolved};
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::manifest::Manifest;
use kreisnetz_entries::release::{AsideReason, History, Release, ReleaseId, is_pre_release};
use kreisnetz_entries::schema::{FieldName, Path};
use kreisnetz_entries::vocabulary::PACKAGE_ROLE;
use kreisnetz_entries::{EntryKey, Slug};
use kreisnetz_home::store::read_failure;
use kreisnetz_replica::{EntryState, load_revision};

use super::{Part, Planner, has_errors};
use crate::files::located;
use crate::files::remarks::enumerate;
use crate::inherit::earlier_identities;
use crate::plan::joined;

/// Maximum number of earlier releases whose packages are compared with a new one.
const COMPARED_MAX: usize = 20;

/// The entries that a draft is signed as.
pub(super) struct Split {
    pub(super) parts: Vec<Part>,
    /// The draft as one entry.
    pub(super) joined: Entry,
    /// Whether the rest of the draft is ignored, because its release is not the latest.
    pub(super) is_release_only: bool,
    pub(super) problems: Vec<Problem>,
}

/// Why our county has taken back the files of a release.
#[derive(Clone, Copy)]
pub(super) enum Retraction {
    Erased,
    Recalled,
}

/// The releases that our county has taken back under any identity, each with the slug of its asset.
pub(super) type Retractions = BTreeMap<(ReleaseId, Slug), Retraction>;

/// A drafted release, and its place among the published ones.
struct Placement<'a> {
    release: &'a Release,
    history: &'a History,
    /// The releases of `history`, and those that the charter blocks.
    all: &'a [Release],
    /// The published release with the same files.
    known: Option<&'a Release>,
    /// What its author has asked for.
    wants_latest: Option<bool>,
}

impl Placement<'_> {
    fn reason_to_set_aside(&self) -> Option<AsideReason> {
        self.release.reason_to_set_aside(self.history.benchmark()?)
    }

    fn has_new_version(&self) -> bool {
        let version = &self.release.version;
        version.is_some() && self.known.is_none_or(|known| known.version != *version)
    }

    fn becomes_latest(&self) -> bool {
        let is_candidate = self.known.is_none() || self.has_new_version();
        let by_version = is_candidate && self.reason_to_set_aside().is_none();
        self.wants_latest.unwrap_or(by_version)
    }

    fn is_aside(&self) -> bool {
        !self.becomes_latest() && self.known.is_none_or(|known| known.is_aside)
    }

    /// Whether this release is the latest afterwards. Only then does the asset get its search words.
    fn is_latest(&self) -> bool {
        self.becomes_latest() || (self.was_shown() && !self.is_aside())
    }

    /// Whether these are the files that the asset's draft lists already.
    fn was_shown(&self) -> bool {
        self.known.is_some() && self.known == self.history.shown()
    }
}

impl Planner<'_> {
    /// Returns the entries to sign for a draft. For an asset with files, those are the asset, its release,
    /// and the later releases that are set aside.
    pub(super) fn split(
        &mut self,
        draft: &Draft,
        drafted: &Entry,
        resolved: &Resolved,
        input: &DraftText,
    ) -> Result<Split, Failure> {
        let slug = drafted.slug();
        let numbered = self.sources.releases_with_blocked(slug)?.all;
        let (mut asset, release_entry) = drafted.split(&numbered).map_err(Failure::internal)?;
        let history = self.sources.history(slug, &[])?;
        let Some(release_entry) = release_entry else {
            return self.without_release(draft, asset, resolved, &history, input);
        };
        let mut problems = Vec::new();
        let release_entry = self.keep_name(draft, release_entry, &history, input, &mut problems)?;
        let release = Release::from_entry(&release_entry).ok_or(ErrorCode::Internal)?;

        let mut listed = history.releases().iter();
        let placement = Placement {
            known: listed.find(|other| other.manifest == release.manifest),
            release: &release,
            history: &history,
            all: &numbered,
            wants_latest: input.latest,
        };
        let flagged = release_entry.with_aside(placement.is_aside());
        let release_part = self.part(flagged.map_err(Failure::internal)?, resolved.manifest())?;

        problems.extend(self.check_release(draft, drafted, &placement, &release_part, input)?);
        if !placement.is_latest() || !self.sources.blocked_successors(slug, &release)?.is_empty() {
            asset = self.sources.with_signed_words(&asset)?;
        }
        let asset_part = self.part(asset, resolved.pictures())?;
        let joined = joined(asset_part.entry.clone(), Some(&release_part.entry));

        let is_release_only =
            !placement.becomes_latest() && !placement.was_shown() && asset_part.before.is_some();
        let mut parts = Vec::new();
        if !is_release_only {
            parts.push(asset_part);
        } else if !has_errors(&problems) {
            let label = self.sources.releases(slug)?.label(&release);
            let message = msg!(
                "problem-release_only",
                release = format!("{slug}@{}", label.pin())
            );
            problems.push(Problem::new(ProblemLevel::Note, draft.file(), message));
        }
        parts.push(release_part);
        if placement.becomes_latest() {
            parts.extend(self.set_aside_after(slug, &release)?);
        }

        Ok(Split {
            parts,
            joined,
            is_release_only,
            problems,
        })
    }

    /// Returns the drafted `release`, unless that would take a good name from published files.
    ///
    /// They keep their version if the draft has none. A final release stays as it is if the draft is for a
    /// pre-release, because one commit often has both tags, and scripts publish them in either order. So
    /// does one that others have followed, because the draft probably comes from an outdated checkout.
    fn keep_name(
        &self,
        draft: &Draft,
        release: Entry,
        history: &History,
        input: &DraftText,
        problems: &mut Vec<Problem>,
    ) -> Result<Entry, Failure> {
        let Some(published) = self.sources.signed(release.slug())? else {
            return Ok(release);
        };
        let version_of = |entry: &Entry| Release::from_entry(entry)?.version;
        let is_last = history.releases().last().map(Release::id) == release.slug().release_id();
        let is_doubtful = |before: &str, actual: &str| {
            before != actual && !is_pre_release(before) && (is_pre_release(actual) || !is_last)
        };
        match (version_of(&published), version_of(&release)) {
            (Some(before), None) => {
                let named = release.with_field(FieldName::Version, Some(before.into()));
                named.map_err(Failure::internal)
            }
            (Some(before), Some(actual))
                if is_doubtful(&before, &actual) && !input.allow_repeat =>
            {
                let message = msg!("problem-files_final", before, actual);
                let problem = Problem::new(ProblemLevel::Warning, "", message);
                problems.push(at(draft, "version", problem.with_kind(ProblemKind::Repeat)));
                Ok(published)
            }
            _ => Ok(release),
        }
    }

    fn without_release(
        &mut self,
        draft: &Draft,
        entry: Entry,
        resolved: &Resolved,
        history: &History,
        input: &DraftText,
    ) -> Result<Split, Failure> {
        let mut problems = Vec::new();
        // Readers would still be offered the latest release.
        if draft.kind() == Some(Kind::Asset) && !history.releases().is_empty() {
            let message = msg!("problem-files_removed", slug = %draft.slug());
            problems.push(at(draft, "files", Problem::error("", message)));
        }

        let part = self.part(entry, resolved.manifest().or(resolved.pictures()))?;
        if let Some(files) = part.entry.manifest()
            && part.before.as_ref().and_then(Entry::manifest) != Some(files)
        {
            let id = ReleaseId::of(&files.digest());

            // The slug of a withdrawn asset can be used again, for an entry of another kind.
            let release = EntryKey::new(self.snapshot.own_id(), draft.slug().of_release(id));
            let leaf = self.sources.leaf(&release.slug)?;
            if leaf.is_some() {
                self.snapshot.require_unblocked(&release)?;
            }

            if leaf.is_some_and(|leaf| leaf.is_erased()) {
                let problem = Problem::error("", msg!("problem-files_erased"));
                problems.push(at(draft, "files", problem));
            } else if let Some(message) = self.retraction(draft.slug(), id)? {
                problems.push(at(draft, "files", repeat(message, input)));
            }
        }
        Ok(Split {
            joined: part.entry.clone(),
            parts: vec![part],
            is_release_only: false,
            problems,
        })
    }

    pub(super) fn part(&self, entry: Entry, files: Option<&Manifest>) -> Result<Part, Failure> {
        let before = self.sources.signed(entry.slug())?;
        let entry = entry.replacing(before.as_ref());
        Ok(Part {
            entry: entry.map_err(Failure::internal)?,
            before,
            files: files.cloned(),
        })
    }

    /// Returns the changes that set aside all releases of `asset` that were published after `release`.
    /// Fails if one of them is blocked, because that cannot be changed.
    pub(super) fn set_aside_after(
        &self,
        asset: &Slug,
        release: &Release,
    ) -> Result<Vec<Part>, Failure> {
        if let Some(blocked) = self.sources.blocked_successors(asset, release)?.first() {
            let name = format!("{asset}@{}", blocked.id());
            let failure = failure!("error-blocked-later", %name);
            return Err(failure.hint(msg!("hint-blocked-later", %name)));
        }

        let mut parts = Vec::new();
        for other in self.sources.releases(asset)?.all {
            if other.order() > release.order()
                && let Some(entry) = self.sources.signed(&asset.of_release(other.id()))?
            {
                let flagged = entry.with_aside(true).map_err(Failure::internal)?;
                parts.push(self.part(flagged, None)?);
            }
        }
        Ok(parts)
    }

    /// Checks that the release in `part` may be published.
    fn check_release(
        &mut self,
        draft: &Draft,
        drafted: &Entry,
        placement: &Placement<'_>,
        part: &Part,
        input: &DraftText,
    ) -> Result<Vec<Problem>, Failure> {
        let slug = draft.slug();
        let release = placement.release;
        // The texts of an asset can be corrected even while its release is recalled.
        if part.is_unchanged() && placement.was_shown() && !placement.becomes_latest() {
            return Ok(Vec::new());
        }
        if let Some(message) = self.refusal(drafted, placement)? {
            return Ok(vec![at(draft, "files", Problem::error("", message))]);
        }

        let warning = |message| Problem::new(ProblemLevel::Warning, "", message);
        let mut problems = Vec::new();
        let mut repeats = Vec::new();
        if let Some(known) = placement.known {
            if !placement.was_shown() || known.version != release.version {
                let before = self.sources.releases(slug)?.label(known).name();
                problems.push(at(
                    draft,
                    "files",
                    warning(msg!("problem-files_known", before)),
                ));
            }
        } else {
            let key = EntryKey::new(self.snapshot.own_id(), slug.of_release(release.id()));
            if placement
                .all
                .iter()
                .any(|blocked| blocked.manifest == release.manifest)
            {
                self.snapshot.require_unblocked(&key)?;
            }
            repeats.extend(
                self.retraction(slug, release.id())?
                    .map(|message| ("files", message)),
            );
            let unchanged = self.unchanged_packages(slug, part, placement.history)?;
            problems.extend(unchanged.map(|message| at(draft, "files", warning(message))));
            if let Some(message) = why_set_aside(placement) {
                let problem = warning(message).with_kind(ProblemKind::SetAside);
                problems.push(at(draft, "version", problem));
                repeats.extend(version_leap(placement).map(|message| ("version", message)));
            }
        }
        repeats.extend(used_version(placement).map(|message| ("version", message)));

        for (key, message) in repeats {
            problems.push(at(draft, key, repeat(message, input)));
        }
        Ok(problems)
    }

    /// Says why the asset `drafted` cannot have this release, whatever its author allows.
    fn refusal(
        &self,
        drafted: &Entry,
        placement: &Placement<'_>,
    ) -> Result<Option<Message>, Failure> {
        let slug = drafted.slug();
        let id = placement.release.id();
        if drafted.mirror().is_some() {
            return Ok(Some(msg!("problem-files_in_mirror")));
        }
        if placement.history.is_recalled(id) {
            return Ok(Some(msg!("problem-files_recalled")));
        }
        let leaf = self.sources.leaf(&slug.of_release(id))?;
        if leaf.is_some_and(|leaf| leaf.is_erased()) {
            return Ok(Some(msg!("problem-files_erased")));
        }
        self.refusal_by_earlier_identity(slug, id)
    }

    /// Says why an earlier identity of our county stands against the release `id` of the asset `slug`.
    fn refusal_by_earlier_identity(
        &self,
        slug: &Slug,
        id: ReleaseId,
    ) -> Result<Option<Message>, Failure> {
        let snapshot = &self.snapshot;
        let is_new = self.sources.leaf(slug)?.is_none();
        for earlier in earlier_identities(snapshot) {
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
            // `publish --from` may not have copied the tombstone yet.
            let release = snapshot.stored_entry(&asset.of_release(id))?;
            if matches!(release, EntryState::Erased { .. }) {
                return Ok(Some(msg!("problem-files_erased")));
            }
        }
        Ok(None)
    }

    /// Says so if our county has taken back the files `id`, which the asset `slug` does not list.
    fn retraction(&mut self, slug: &Slug, id: ReleaseId) -> Result<Option<Message>, Failure> {
        if self.retractions.is_none() {
            self.retractions = Some(self.load_retractions()?);
        }
        let mut retractions = self.retractions.iter().flatten();
        if let Some(((_, slug), retraction)) = retractions.find(|((other, _), _)| *other == id) {
            return Ok(Some(match retraction {
                Retraction::Erased => msg!("problem-files_erased_elsewhere", %slug),
                Retraction::Recalled => msg!("problem-files_recalled_elsewhere", %slug),
            }));
        }

        let leaf = self.sources.leaf(&slug.of_release(id))?;
        let is_withdrawn = leaf.is_some_and(|leaf| leaf.entry().is_none());
        let is_live = self.sources.signed(slug)?.is_some();
        Ok((is_withdrawn && is_live).then(|| msg!("problem-files_withdrawn")))
    }

    fn load_retractions(&self) -> Result<Retractions, Failure> {
        let db = &self.sources.store_view.db;
        let identities = earlier_identities(&self.snapshot).chain([&self.own]);
        let mut retractions = Retractions::new();
        for known in identities {
            for leaf in db
                .leaves(&known.identity.publisher())
                .map_err(read_failure)?
            {
                if let Some(id) = leaf.slug().release_id()
                    && leaf.is_erased()
                {
                    retractions.insert((id, leaf.slug().asset()), Retraction::Erased);
                }
                if leaf.kind() == Kind::Recall.name()
                    && let Some((digest, _)) = leaf.entry()
                    && let Some(entry) = load_revision(db, &digest).map_err(read_failure)?
                    && let Some(recall) = entry.recall()
                    && let Some(about) = recall.about()
                {
                    for id in recall.open_release_ids() {
                        let key = (id, about.slug().clone());
                        retractions.entry(key).or_insert(Retraction::Recalled);
                    }
                }
            }
        }
        Ok(retractions)
    }

    /// Names the packages in `part` that a release of another commit has too.
    fn unchanged_packages(
        &self,
        asset: &Slug,
        part: &Part,
        history: &History,
    ) -> Result<Option<Message>, Failure> {
        let (Some(commit), Some(manifest)) = (part.entry.commit(), &part.files) else {
            return Ok(None);
        };
        let mut packages = manifest.files().to_vec();
        packages.retain(|file| {
            let mut listed = part.entry.files();
            listed.any(|listed| {
                listed.role() == Some(PACKAGE_ROLE) && listed.path() == Some(file.path().as_str())
            })
        });
        if packages.is_empty() {
            return Ok(None);
        }

        for earlier in history.releases().iter().rev().take(COMPARED_MAX) {
            let entry = self.sources.signed(&asset.of_release(earlier.id()))?;
            if entry
                .as_ref()
                .and_then(Entry::commit)
                .is_none_or(|other| other == commit)
            {
                continue;
            }
            let files = self.sources.published_files(entry.as_ref());
            let unchanged = packages
                .iter()
                .filter(|package| files.iter().any(|file| file.sha256() == package.sha256()));
            let names: Vec<_> = unchanged
                .map(|package| package.path().to_string())
                .collect();
            if !names.is_empty() {
                let before = self.sources.releases(asset)?.label(earlier).name();
                return Ok(Some(msg!(
                    "problem-package_unchanged",
                    names = enumerate(&names),
                    before
                )));
            }
        }
        Ok(None)
    }
}

fn at(draft: &Draft, key: &str, problem: Problem) -> Problem {
    located(draft, &Path::from_key(key), problem)
}

/// Returns a problem that is an error unless the author of `input` has allowed repeats.
pub(super) fn repeat(message: Message, input: &DraftText) -> Problem {
    let level = if input.allow_repeat {
        ProblemLevel::Warning
    } else {
        ProblemLevel::Error
    };
    Problem::new(level, "", message).with_kind(ProblemKind::Repeat)
}

/// Says why a new release is set aside, unless its author has decided.
fn why_set_aside(placement: &Placement<'_>) -> Option<Message> {
    if placement.wants_latest.is_some() {
        return None;
    }
    let actual = placement.release.version.as_deref()?;
    Some(match placement.reason_to_set_aside()? {
        AsideReason::Lower => {
            let before = placement.history.benchmark()?.version.as_deref()?;
            msg!("problem-version_lower", actual, before)
        }
        AsideReason::PreRelease => msg!("problem-version_preliminary", actual),
    })
}

/// Says so if the release is set aside for one whose version is far above all others, as 21.0 is above
/// 2.0 and 2.1.1. If that is a typing error, no later release would be offered either.
fn version_leap(placement: &Placement<'_>) -> Option<Message> {
    let benchmark = placement.history.benchmark()?;
    let others = placement.all.iter().filter(|other| *other != benchmark);
    let highest = others.chain([placement.release]).filter_map(major).max()?;
    // A factor suits both small numbers and years.
    let is_leap = major(benchmark)? / 3 > highest;

    let actual = placement.release.version.as_deref()?;
    let before = benchmark.version.as_deref()?;
    let is_lower = placement.reason_to_set_aside() == Some(AsideReason::Lower);
    (is_leap && is_lower).then(|| msg!("problem-version_leap", actual, before))
}

/// Returns the first number in the version of `release`.
fn major(release: &Release) -> Option<u64> {
    let version = release.version.as_deref()?.trim_start_matches(['v', 'V']);
    let mut numbers = version.split(|c: char| !c.is_ascii_digit());
    numbers.next()?.parse().ok()
}

/// Says so if the release gets a version that other files have.
fn used_version(placement: &Placement<'_>) -> Option<Message> {
    let actual = placement.release.version.as_deref()?;
    let mut listed = placement.all.iter();
    let is_used = listed.any(|other| other.version.as_deref() == Some(actual));
    (is_used && placement.has_new_version()).then(|| msg!("problem-version_used", actual))
}
