//! `draft import --source`: mirrors a public directory of publiccode.yml files as drafts.
//!
//! Software is recognised by its repository, so names and paths may change between imports. Each
//! import is the whole directory: drafts of the same source that it lacks are delisted.

mod candidate;
mod collection;
mod drafts;
mod limited;
mod stamp;
#[cfg(test)]
mod tests;

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{
    Answer, MirrorImportData, MirrorItem, MirrorOutcome, MirrorsData, Problem, Source,
};
use kreisnetz_entries::schema::mirror::{KEY, SOURCE_CHARS_MAX};
use kreisnetz_entries::text;

use self::candidate::{Candidate, refusal};
use self::collection::Member;
pub use self::collection::is_collection;
use self::drafts::{Drafts, Existing, Generated};
use self::stamp::Stamp;
use super::offline_context::Offline;
use super::{DraftsFolder, update};
use crate::derived::Repository;
use crate::system::clock::moment_of;

/// Days after which an unchanged draft gets a new date, so that its entry does not become stale. A
/// new date at every import would send the whole mirror to every node each time.
const REDATE_AFTER_DAYS: i32 = 90;

/// What to mirror.
#[derive(Clone, Copy, Debug)]
pub struct MirrorImport<'a> {
    /// A folder, or a tar, tar.gz or zip archive.
    pub path: &'a Path,
    /// Name or address of the directory, 1 to 100 characters.
    pub source: &'a str,
    /// What the own catalog holds now.
    pub published: &'a MirrorsData,
    /// Whether only the report is made.
    pub dry_run: bool,
}

/// Creates, updates and delists the drafts of a source. Files that give no draft are listed in the
/// answer.
///
/// # Errors
///
/// `usage` for an unfit name of the source; `too_large`; `import_invalid` for a collection that is
/// damaged or has no usable file; `draft_invalid` for a mirrored draft that is no TOML any more.
/// Nothing is written in these cases.
pub fn import(
    place: &DraftsFolder<'_>,
    request: &MirrorImport<'_>,
) -> Result<Answer<MirrorImportData>, Failure> {
    let source = text::clean_line(request.source).text;
    if !(1..=SOURCE_CHARS_MAX).contains(&source.chars().count()) {
        return Err(Failure::new(ErrorCode::Usage)
            .detail("mirror_source")
            .with("limit", SOURCE_CHARS_MAX));
    }
    let stamp = Stamp {
        source,
        as_of: place.clock.today(),
        delisted: false,
    };
    let members = collection::read(request.path)?;
    let mut drafts = Drafts::read(place.drafts(), request.published)?;
    let (candidates, mut refused) = candidates(&members, &stamp, &Offline::of(place));
    if candidates.is_empty() {
        return Err(Failure::new(ErrorCode::ImportInvalid)
            .detail("collection_empty")
            .with("file", request.path.display())
            .with_problems(refused));
    }
    let still_listed = still_listed(&members, &refused, &drafts);

    let mut items = Vec::new();
    for candidate in without_duplicates(candidates, &mut refused) {
        match drafts.existing.remove(&candidate.repository) {
            Some(other) if !other.stamp.delisted && !other.stamp.has_source_of(&stamp) => {
                let args = [
                    ("source", other.stamp.source.as_str()),
                    ("slug", &other.slug),
                ];
                refused.push(refusal(&candidate.file, "mirror_other_source", &args));
            }
            existing => items.push(take(&mut drafts, candidate, existing, &stamp)?),
        }
    }
    for (repository, existing) in std::mem::take(&mut drafts.existing) {
        if existing.stamp.delisted || !existing.stamp.has_source_of(&stamp) {
            continue;
        }
        let mut item = MirrorItem {
            slug: existing.slug,
            ..MirrorItem::default()
        };
        if !still_listed.contains(&repository) {
            item.outcome = MirrorOutcome::Delisted;
            let delisted = Stamp {
                delisted: true,
                ..stamp.clone()
            };
            let was_published = request.published.taken.contains(&item.slug);
            drafts.changes.insert(
                item.slug.clone(),
                was_published.then(|| delisted.on(existing.draft)),
            );
        }
        items.push(item);
    }
    if !request.dry_run {
        drafts.write()?;
    }

    for item in &mut items {
        let published = request.published.mirrors.get(&item.slug);
        item.superseded_by = published.and_then(|mirror| mirror.superseded_by.clone());
    }
    items.sort_by(|a, b| a.slug.cmp(&b.slug));
    refused.sort_by(|a, b| a.file.cmp(&b.file));
    let data = MirrorImportData {
        dry_run: request.dry_run,
        source: stamp.source,
        files: members.len() as u64,
        items,
        refused,
    };
    Ok(Answer::new(
        data,
        moment_of(place.clock.now()),
        Source::Files,
    ))
}

fn candidates(
    members: &[Member],
    stamp: &Stamp,
    context: &Offline,
) -> (Vec<Candidate>, Vec<Problem>) {
    let (mut candidates, mut refused) = (Vec::new(), Vec::new());
    for member in members {
        match Candidate::of(member, stamp, context) {
            Ok(candidate) => candidates.push(candidate),
            Err(problem) => refused.push(*problem),
        }
    }
    (candidates, refused)
}

/// Forks carry old copies of a file: of several for one repository, the newest release counts.
fn without_duplicates(
    mut candidates: Vec<Candidate>,
    refused: &mut Vec<Problem>,
) -> Vec<Candidate> {
    candidates.sort_by_key(|candidate| Reverse(candidate.released()));
    let mut chosen: BTreeMap<Repository, String> = BTreeMap::new();
    candidates.retain(|candidate| {
        if let Some(other) = chosen.get(&candidate.repository) {
            refused.push(refusal(
                &candidate.file,
                "mirror_duplicate",
                &[("other", other)],
            ));
            return false;
        }
        chosen.insert(candidate.repository, candidate.file.clone());
        true
    });
    candidates
}

/// Returns the repositories that refused files stand for, by their `url` line or their path: a
/// typing error of the maker delists nothing.
fn still_listed(members: &[Member], refused: &[Problem], drafts: &Drafts) -> BTreeSet<Repository> {
    let files: BTreeSet<&String> = refused.iter().map(|problem| &problem.file).collect();
    let by_url = members
        .iter()
        .filter(|member| files.contains(&member.path))
        .filter_map(|member| {
            let text = String::from_utf8_lossy(&member.bytes);
            let url = text.lines().find_map(|line| line.strip_prefix("url:"))?;
            Repository::at(url.split_whitespace().next()?.trim_matches(['"', '\'']))
        });
    let by_path = drafts.existing.iter().filter_map(|(repository, existing)| {
        let generated = drafts.generated.get(&existing.slug)?;
        files.contains(&generated.file).then_some(*repository)
    });
    by_url.chain(by_path).collect()
}

/// Creates or updates the draft of a candidate.
fn take(
    drafts: &mut Drafts,
    candidate: Candidate,
    existing: Option<Existing>,
    stamp: &Stamp,
) -> Result<MirrorItem, Failure> {
    let text = candidate.draft.to_string();
    let mut item = match existing {
        Some(existing) => renew(drafts, existing, &text, stamp)?,
        None => {
            let slug = drafts.reserve_slug(&candidate);
            drafts
                .changes
                .insert(slug.clone(), Some(stamp.on(candidate.draft)));
            MirrorItem {
                slug,
                outcome: MirrorOutcome::New,
                ..MirrorItem::default()
            }
        }
    };
    item.file = Some(candidate.file.as_str().into());
    item.left_out = candidate.left_out;
    drafts.generated.insert(
        item.slug.clone(),
        Generated {
            file: candidate.file,
            text,
        },
    );
    Ok(item)
}

fn renew(
    drafts: &mut Drafts,
    mut existing: Existing,
    now: &str,
    stamp: &Stamp,
) -> Result<MirrorItem, Failure> {
    existing.draft.remove(KEY);
    let (slug, draft) = (existing.slug, existing.draft.to_string());
    let before = drafts
        .generated
        .get(&slug)
        .map_or(&draft, |generated| &generated.text);
    let merged = update::merge(&slug, &draft, before, now)?;
    let outcome = if existing.stamp.delisted {
        MirrorOutcome::New
    } else if merged.changes.is_empty() {
        MirrorOutcome::Unchanged
    } else {
        MirrorOutcome::Changed
    };
    let age = (stamp.as_of - existing.stamp.as_of).get_days();
    if outcome != MirrorOutcome::Unchanged || !(0..REDATE_AFTER_DAYS).contains(&age) {
        let draft = merged.text.parse().map_err(Failure::internal)?;
        drafts.changes.insert(slug.clone(), Some(stamp.on(draft)));
    }
    Ok(MirrorItem {
        slug,
        outcome,
        changes: merged.changes,
        kept: merged.kept,
        ..MirrorItem::default()
    })
}
