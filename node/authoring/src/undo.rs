//! `undo`: reverts the last publication.
//!
//! The replaced entries are saved before it is signed. If signing then fails, no entry matches the
//! record, and there is nothing to undo. Neither is there after an undo, which leaves the record as it is.

use std::collections::BTreeSet;

use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{ApiResponse, Problem, ProblemLevel, PublishData, UndoRequest, Warning};
use kreisnetz_catalog::{CATALOG_BYTES_MAX, Change, Position};
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::manifest::Manifest;
use kreisnetz_entries::{EntryKey, Slug, schema};
use kreisnetz_home::{Home, SECRET_MODE, io_failure, is_absent, read_file, replace};
use serde::{Deserialize, Serialize};

use crate::plan::{ChangeSet, EntryChange, Origin, Plan, has_form};
use crate::planner::MISTAKE;
use crate::{Announce, Authoring, PlanSources};

/// Maximum number of entries that the description of a publication names.
const NAMED_MAX: usize = 3;

/// The last publication.
#[derive(Default, Deserialize, Serialize)]
struct Record {
    replaced: Vec<Replaced>,
    /// Whether it changed a recall. Users may have acted on that, so they need an explanation.
    is_recall: bool,
}

impl Record {
    fn describe(&self) -> Warning {
        let slugs = self
            .replaced
            .iter()
            .filter_map(|replaced| replaced.slug.parse().ok());
        let assets: BTreeSet<Slug> = slugs.map(|slug: Slug| slug.asset()).collect();
        let mut slugs: Vec<_> = assets.iter().map(Slug::as_str).take(NAMED_MAX).collect();
        if assets.len() > NAMED_MAX {
            slugs.push("…");
        }
        Warning::new(msg!("warning-undo_publication", where = slugs.join(", ")))
    }
}

#[derive(Deserialize, Serialize)]
struct Replaced {
    slug: String,
    /// The entry before the publication. Empty if there was none.
    #[serde(with = "hex")]
    before: Vec<u8>,
    /// Digest of the entry that replaced it. `None` after a withdrawal.
    after: Option<String>,
}

impl Replaced {
    fn of(change: &EntryChange) -> Self {
        let before = change.before.as_ref().map(Entry::bytes);
        let after = change.after.as_ref().map(Entry::digest);
        Self {
            slug: change.slug().to_string(),
            before: before.unwrap_or_default().to_vec(),
            after: after.map(|digest| digest.to_string()),
        }
    }
}

impl<N: Announce> Authoring<N> {
    /// Reverts the last publication, except for the entries that have changed since.
    ///
    /// # Errors
    ///
    /// `not_found` if there is nothing to revert, and the errors of [`publish`](Self::publish).
    pub async fn undo(&self, request: UndoRequest) -> Result<ApiResponse<PublishData>, Failure> {
        let make_plan = |sources: &PlanSources, next| Ok((plan(sources, next)?, ()));
        let (plan, (), signed) = self
            .apply(request.dry_run, request.shown, make_plan)
            .await?;
        self.report(plan, signed, request.dry_run, Some(0)).await
    }
}

fn plan(sources: &PlanSources, next: Position) -> Result<Plan, Failure> {
    let snapshot = sources.snapshot();
    let record = load(&sources.home)?.ok_or_else(|| {
        failure!("error-not_found-undo_damaged").hint(msg!("hint-not_found-undo_damaged"))
    })?;
    if record.is_recall && record.replaced.is_empty() {
        return Err(
            failure!("error-not_found-undo_recall").hint(msg!("hint-not_found-undo_recall"))
        );
    }

    let mut set = ChangeSet {
        origin: Origin::Undo,
        warnings: vec![record.describe()],
        ..ChangeSet::default()
    };
    for replaced in &record.replaced {
        revert(sources, replaced, &mut set)?;
    }
    if set.changes.is_empty() {
        return Err(failure!("error-not_found-undo").hint(msg!("hint-not_found-undo")));
    }

    set.warnings
        .extend(crate::withdraw::unlisting_warnings(sources, &set)?);
    Plan::new(sources, snapshot, next, set)
}

/// Adds the change that reverts one entry to `set`, or a note if the entry has changed since.
fn revert(sources: &PlanSources, replaced: &Replaced, set: &mut ChangeSet) -> Result<(), Failure> {
    let slug: Slug = replaced.slug.parse().map_err(Failure::internal)?;
    let leaf = sources.leaf(&slug)?;
    let current = sources.signed(&slug)?;
    let is_current = current.as_ref().map(|entry| entry.digest().to_string()) == replaced.after;
    let Some(leaf) = leaf.filter(|leaf| is_current && !leaf.is_erased()) else {
        let note = Problem::new(
            ProblemLevel::Note,
            slug.as_str(),
            msg!("problem-undo_changed"),
        );
        set.problems.push(note);
        return Ok(());
    };

    let Ok(mut before) = Entry::parse(&replaced.before) else {
        // The publication added the entry.
        set.withdraw(&leaf, current, MISTAKE);
        return Ok(());
    };

    // Only the details of the release change. Its files may be long gone.
    if slug.release_id().is_some() && current.is_some() {
        set.put(&before, current.as_ref());
        return Ok(());
    }

    let snapshot = sources.snapshot();
    let entry_key = EntryKey::new(snapshot.own_id(), slug.asset());
    if slug.release_id().is_some()
        && snapshot
            .derived
            .is_recalled(&entry_key, slug.release_id(), &snapshot.membership)
    {
        let warning = Warning::new(msg!("warning-undo_recalled", where = %entry_key.slug));
        if !set.warnings.contains(&warning) {
            set.warnings.push(warning);
        }
    }
    if let Ok(manifest) = Manifest::new(sources.published_files(Some(&before))) {
        set.files.insert(slug.clone(), (manifest, None));
    }
    if let Some(latest) = sources.history(&slug, &[])?.latest()
        && !sources.blocked_successors(&slug, latest)?.is_empty()
    {
        before = sources.with_signed_words(&before)?;
    }
    set.put(&before, current.as_ref());
    Ok(())
}

/// Whether `change` can be reverted. A catalog keeps its profile.
fn is_revertible(change: &EntryChange) -> bool {
    let is_singleton = schema::by_name(&change.kind).is_some_and(|schema| schema.singleton);
    is_content(change)
        && match &change.change {
            Change::Put { .. } => change.before.is_some() || !is_singleton,
            Change::Withdraw { .. } | Change::Tombstone { .. } => change.before.is_some(),
        }
}

fn is_content(change: &EntryChange) -> bool {
    has_form(&change.kind) || change.kind == Kind::Release
}

pub(crate) fn is_possible(set: &ChangeSet) -> bool {
    // An erasure stands, and so does the removal of its words. An entry that was copied from an earlier
    // identity and then withdrawn could not be copied again.
    set.origin == Origin::Command && set.changes.iter().any(is_revertible)
}

/// Saves what `set` replaces. Changes to technical entries leave the previous record in place, except
/// for recalls: an `undo` meant for the recall would otherwise revert the corrected release.
pub(crate) fn save(sources: &PlanSources, set: &ChangeSet) {
    let home = &sources.home;
    let changes = &set.changes;
    let is_recall = changes.iter().any(|change| change.kind == Kind::Recall);
    if !is_recall && !changes.iter().any(is_content) {
        return;
    }

    let replaced = if is_possible(set) {
        changes
            .iter()
            .filter(|change| is_revertible(change))
            .map(Replaced::of)
            .collect()
    } else {
        Vec::new()
    };
    let record = Record {
        replaced,
        is_recall: is_recall && set.origin == Origin::Command,
    };

    // A full disk must not prevent a withdrawal.
    if let Err(failure) = write(home, &record) {
        tracing::warn!(event = "undo_not_saved", %failure, "the next publication cannot be undone");
        let _ = std::fs::remove_file(home.undo());
    }
}

/// Deletes the record if it holds an entry for which `is_erased` holds.
pub fn erase(
    home: &Home,
    is_erased: impl Fn(Slug) -> Result<bool, Failure>,
) -> Result<(), Failure> {
    let delete =
        || std::fs::remove_file(home.undo()).map_err(|error| io_failure(&home.undo(), &error));
    // A damaged record may still contain the erased text.
    let Some(record) = load(home)? else {
        return delete();
    };
    for replaced in &record.replaced {
        if let Ok(slug) = replaced.slug.parse()
            && is_erased(slug)?
        {
            return delete();
        }
    }
    Ok(())
}

fn write(home: &Home, record: &Record) -> Result<(), Failure> {
    let bytes = serde_json::to_vec(record).map_err(Failure::internal)?;
    replace(&home.undo(), SECRET_MODE, &bytes)
}

/// Returns `None` if the record is damaged.
fn load(home: &Home) -> Result<Option<Record>, Failure> {
    match read_file(&home.undo(), 3 * CATALOG_BYTES_MAX) {
        Ok(bytes) => Ok(serde_json::from_slice(&bytes).ok()),
        Err(error) if is_absent(&home.undo(), &error) => Ok(Some(Record::default())),
        Err(error) => Err(io_failure(&home.undo(), &error)),
    }
}
