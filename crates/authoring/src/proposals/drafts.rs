//! Keeps the drafts folder consistent with approved proposals.
//!
//! A draft that matches its entry is updated along with it. A draft with unpublished edits is left
//! as it is. It is then based on an outdated version, so `publish` skips it unless it is named.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::{fs, io};

use crate::desk::EntryChange;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::{DraftText, Operation, Problem, ProblemLevel, TableImportData, TableOutcome};
use kreisnetz_catalog::Position;
use kreisnetz_entries::Slug;
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::json_schema::directive;
use kreisnetz_entries::schema::Origin;
use kreisnetz_home::{AtomicFile, FOLDER_MODE, PLAIN_MODE, create_folder, io_failure, replace};
use toml_edit::DocumentMut;

use super::store::Proposals;
use crate::PlanSources;
use crate::changes::published_entry;
use crate::drafts::folder::read_draft;
use crate::drafts::published::PublishedDrafts;
use crate::drafts::table::PlannedImport;
use crate::lost_entries::to_draft;
use crate::plan::Plan;

pub(super) fn named(slug: &str, text: String) -> DraftText {
    DraftText {
        path: format!("{slug}.toml"),
        slug: slug.to_owned(),
        text,
        published: false,
        entry: None,
    }
}

/// Whether a draft exists and has been edited since it was last published.
pub(super) fn has_own_edits(sources: &PlanSources, slug: &str) -> bool {
    exists(&draft_path(sources, slug))
        && !PublishedDrafts::load(&sources.drafts).is_unedited(&sources.drafts, slug)
}

/// Skips each imported row whose existing draft differs from the published entry. Importing it
/// could publish unreviewed edits or undo newer changes.
pub(super) fn skip_edited_rows(
    sources: &PlanSources,
    data: &mut TableImportData,
    import: &mut PlannedImport,
) {
    let published = PublishedDrafts::load(&sources.drafts);
    for item in &mut data.items {
        let Some(slug) = item.slug.clone() else {
            continue;
        };
        let is_current = published.is_unedited(&sources.drafts, &slug)
            && live_entry(sources, &slug)
                .is_some_and(|it| published.is_based_on(&slug, it.digest()));
        if exists(&draft_path(sources, &slug)) && !is_current {
            import.texts.remove(&slug);
            let cell = item.cell.as_ref().map_or("", |cell| cell.as_untrusted());
            let name = item.name.as_untrusted().to_owned();
            let args = BTreeMap::from([("name".to_owned(), name)]);
            item.problems = vec![Problem::new(ProblemLevel::Note, cell, "table_edited", args)];
            (item.slug, item.outcome) = (None, TableOutcome::Skipped);
            item.changes.clear();
        }
    }
}

/// Writes the drafts of an import after its entries have been published.
pub(super) fn write_import(sources: &PlanSources, import: &PlannedImport) -> Result<(), Failure> {
    import.write(&sources.drafts)?;
    let mut published = PublishedDrafts::load(&sources.drafts);
    for (slug, text) in &import.texts {
        if let Some(entry) = live_entry(sources, slug) {
            published.insert(slug, text, entry.digest());
        }
    }
    published.write(&sources.drafts)
}

/// The drafts to write after a proposal is signed.
pub(super) struct DraftUpdate<'a>(Vec<Pending<'a>>);

struct Pending<'a> {
    change: &'a EntryChange,
    slug: &'a Slug,
    /// The current text of the draft, and the text that its published entry would generate. `None`
    /// if there is no draft yet.
    current: Option<(String, String)>,
}

impl<'a> DraftUpdate<'a> {
    /// Selects the drafts to update, skipping those with unpublished edits. Call this before
    /// signing.
    pub(super) fn prepare(
        sources: &PlanSources,
        changes: &'a [EntryChange],
        next: Position,
    ) -> Result<Self, Failure> {
        let (mut pending, recorded) = (Vec::new(), PublishedDrafts::load(&sources.drafts));
        let mut published = recorded.clone();
        for change in changes {
            let Some(after) = &change.after else { continue };
            let (slug, mut current) = (after.slug(), None);
            let path = draft_path(sources, slug.as_str());
            if exists(&path) {
                let Some(before) = &change.before else {
                    continue;
                };
                published.assume_base(slug.as_str(), before.digest());
                let Ok(text) = read_draft(&path) else {
                    continue;
                };
                let draft = [named(slug.as_str(), text.clone())];
                let plan = Plan::from_drafts(sources, &draft, &[slug.to_string()], next);
                if !plan.is_ok_and(|plan| plan.changes.is_empty()) {
                    continue;
                }
                current = Some((text, to_draft(&sources.store_view.reader, before)));
            } else if after.schema().is_none_or(|it| it.origin != Origin::Draft) {
                continue;
            }
            if !overwrites_files(
                &sources.drafts.join(slug.as_str()),
                change,
                current.is_some(),
            ) {
                pending.push(Pending {
                    change,
                    slug,
                    current,
                });
            }
        }
        if published != recorded {
            published.write(&sources.drafts)?;
        }
        Ok(Self(pending))
    }

    /// Updates the drafts and their files, then records the drafts as published.
    pub(super) fn apply(self, sources: &PlanSources, proposals: &Proposals) -> Result<(), Failure> {
        for pending in self.0 {
            let (slug, path) = (
                pending.slug.as_str(),
                draft_path(sources, pending.slug.as_str()),
            );
            let on_disk = exists(&path).then(|| read_draft(&path)).transpose()?;
            let is_untouched = on_disk.as_ref() == pending.current.as_ref().map(|(text, _)| text);
            let Some(entry) = live_entry(sources, slug).filter(|_| is_untouched) else {
                continue;
            };
            let generated = to_draft(&sources.store_view.reader, &entry);
            let text = match &pending.current {
                Some((text, before)) => edit(text, before, &generated)?,
                None => entry.kind().map(directive).unwrap_or_default() + &generated,
            };
            create_folder(&sources.drafts, FOLDER_MODE)?;
            write_files(&sources.drafts.join(slug), &pending, &entry, proposals)?;
            replace(&path, PLAIN_MODE, text.as_bytes())?;
            let mut published = PublishedDrafts::load(&sources.drafts);
            published.insert(slug, &text, entry.digest());
            published.write(&sources.drafts)?;
        }
        Ok(())
    }
}

/// Whether applying `change` to `folder` could overwrite unpublished files. A symlinked folder is
/// assumed to contain unpublished work.
fn overwrites_files(folder: &Path, change: &EntryChange, has_draft: bool) -> bool {
    if !has_draft {
        return exists(folder);
    }
    (change.files.iter()).any(|file| {
        folder.is_symlink() || (file.op == Operation::Add && exists(&folder.join(&file.path)))
    })
}

fn write_files(
    folder: &Path,
    pending: &Pending<'_>,
    entry: &Entry,
    proposals: &Proposals,
) -> Result<(), Failure> {
    let changed = &pending.change.files;
    for file in changed.iter().filter(|it| it.op == Operation::Withdraw) {
        let path = folder.join(&file.path);
        if exists(&path) {
            fs::remove_file(&path).map_err(|error| io_failure(&path, &error))?;
        }
    }
    for file in proposals.published_files(Some(entry)) {
        let name = file.path().as_str();
        if pending.current.is_some() && !changed.iter().any(|it| it.path == name) {
            continue;
        }
        let path = folder.join(name);
        create_folder(path.parent().unwrap_or(folder), FOLDER_MODE)?;
        let mut source = proposals.blobs().read(&file).map_err(Failure::internal)?;
        let mut target = AtomicFile::create(&path, PLAIN_MODE)?;
        if let Some(target) = target.file() {
            io::copy(&mut source, target).map_err(|error| io_failure(&path, &error))?;
        }
        target.commit(&path)?;
    }
    Ok(())
}

/// Applies the differences between `before` and `after` to the draft `text`, keeping its comments.
fn edit(text: &str, before: &str, after: &str) -> Result<String, Failure> {
    let parse = |text: &str| text.parse::<DocumentMut>().map_err(Failure::internal);
    let (mut draft, before, after) = (parse(text)?, parse(before)?, parse(after)?);
    for (key, _) in before.iter().filter(|(key, _)| !after.contains_key(key)) {
        draft.remove(key);
    }
    for (key, item) in after.iter() {
        if before.get(key).map(ToString::to_string) != Some(item.to_string()) {
            draft[key] = item.clone();
        }
    }
    Ok(draft.to_string())
}

fn live_entry(sources: &PlanSources, slug: &str) -> Option<Entry> {
    let slug = slug.parse().ok()?;
    published_entry(&sources.store_view.reader, &sources.view(), &slug).ok()?
}

fn draft_path(sources: &PlanSources, slug: &str) -> PathBuf {
    sources.drafts.join(format!("{slug}.toml"))
}

fn exists(path: &Path) -> bool {
    path.symlink_metadata().is_ok()
}
