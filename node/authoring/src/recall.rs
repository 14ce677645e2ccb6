//! `recall`: warns the users of one of our entries, or gives the all-clear.

mod all_clear;
mod selection;

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::{Value, msg};
use kreisnetz_api::{ApiResponse, DoubtfulRelease, Problem, PublishData, RecallRequest, Warning};
use kreisnetz_catalog::{Leaf, Position};
use kreisnetz_entries::entry::{Conformance, Entry, EntryRef};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::release::{RECALLED_MAX, ReleaseId};
use kreisnetz_entries::schema::{self, FieldName, VERSION, ValidationContext};
use kreisnetz_entries::tree::{Tree, TreeMap};
use kreisnetz_entries::{Slug, text};
use kreisnetz_identity::Digest;
use kreisnetz_replica::derived::KnownPublisher;
use kreisnetz_replica::{KnownReleases, Snapshot};

use self::selection::{Selection, corrections, named, usage};
use super::plan::Plan;
use super::{Announce, Authoring, PlanSources};
use crate::plan::ChangeSet;

/// Maximum number of bytes of the recalled entry's slug that are reused in the slug of the recall.
const STEM_BYTES_MAX: usize = 46;

impl<N: Announce> Authoring<N> {
    /// Publishes or lifts a recall of one of our entries. A dry run only returns the plan.
    ///
    /// # Errors
    ///
    /// - `usage` unless the request has exactly one of a reason and an all-clear text
    /// - `missing_input` if a recall selects none of the releases
    /// - `not_found`, and the errors of [`publish`](Self::publish)
    pub async fn recall(
        &self,
        request: RecallRequest,
    ) -> Result<ApiResponse<PublishData>, Failure> {
        let dry_run = request.dry_run;
        let shown = request.shown.clone();
        let make_plan = move |sources: &PlanSources, next| plan(sources, &request, next);
        let (plan, doubtful, signed) = self.apply(dry_run, shown, make_plan).await?;
        let mut response = self.report(plan, signed, dry_run, Some(0)).await?;
        response.data.doubtful = doubtful;
        Ok(response)
    }
}

/// Warns if another identity of our county is a member. Nodes then keep the two apart.
fn unreached_holders(snapshot: &Snapshot, own: &KnownPublisher) -> Option<Warning> {
    let members = snapshot.membership.admission.with_ags(own.identity.ags()?);
    let other = members.iter().find(|id| **id != snapshot.own_id())?;
    Some(Warning::new(
        msg!("warning-recall_earlier_identity", where = %other),
    ))
}

/// Says which releases the lifted recall `entry` names, and why they were recalled.
fn describe_lifted(listed: &KnownReleases, entry: &Entry) -> Option<Warning> {
    let recall = entry.recall()?;
    let (_, reason) = recall.reason()?.best("de")?;
    let ids = recall.release_ids();
    Some(Warning::new(if ids.is_empty() {
        msg!("warning-all_clear_entry", reason)
    } else {
        msg!(
            "warning-all_clear_covers",
            releases = listed.names(&ids),
            reason
        )
    }))
}

/// Returns the plan, and the releases about which it has had to guess.
pub(super) fn plan(
    sources: &PlanSources,
    request: &RecallRequest,
    next: Position,
) -> Result<(Plan, Vec<DoubtfulRelease>), Failure> {
    let snapshot = sources.snapshot();
    let own = snapshot.own()?;
    let (resolved, pins) = named(&snapshot, request)?;
    let slug = &resolved.key.slug;
    let name = snapshot.name(&resolved.key);
    // If a recall left out blocked releases, they would count as fine when their block ends.
    let listed = sources.releases_with_blocked(slug)?;

    let mut set = ChangeSet::default();
    let mut doubtful = Vec::new();
    let words = |text: &Option<String>| {
        text.as_deref()
            .map(text::normalise)
            .filter(|text| !text.is_empty())
    };
    let roots = match (words(&request.reason), words(&request.all_clear)) {
        (Some(reason), None) => {
            require_recallable(&snapshot.require_leaf(&resolved)?, &name)?;
            let Some(selection) = Selection::new(sources, slug, &listed, &pins, request)? else {
                return Err(failure!("error-missing_input-recall_versions")
                    .hint(msg!("hint-missing_input-recall_versions", ref = name)));
            };
            doubtful = selection.describe_doubts(&listed);

            let warnings = &mut set.warnings;
            warnings.extend(selection.coverage(&listed, request.before.is_some()));
            warnings.extend(corrections(slug, &doubtful, &reason));
            let roots = new_recalls(sources, own, slug, &selection, &reason, warnings)?;
            warnings.extend(unreached_holders(&snapshot, own));
            warnings.push(Warning::new(msg!("warning-backup_advised")));
            roots
        }
        (None, Some(text)) => {
            let mut selection = Selection::new(sources, slug, &listed, &pins, request)?;
            if pins.is_empty() && request.before.is_none() {
                selection = None;
            }
            let roots = all_clears(sources, slug, selection.as_ref(), &text, &mut set.warnings)?;
            if roots.is_empty() {
                return Err(failure!("error-not_found-open_recall", ref = name));
            }
            roots
        }
        _ => return Err(usage(msg!("error-usage-recall_text"))),
    };

    for mut root in roots {
        root.insert("modified", today(sources));
        let entry = Entry::parse(&Tree::Map(root).encode()).map_err(Failure::internal)?;
        validate(&entry, own)?;
        let before = sources.published(entry.slug())?;
        if before.as_ref().and_then(Entry::body) != entry.body() {
            set.put(&entry, before.as_ref());
        }
    }
    Ok((Plan::new(sources, snapshot.clone(), next, set)?, doubtful))
}

/// Returns the recalls of `selection`, for the entry `slug` and for our other assets with the same releases.
fn new_recalls(
    sources: &PlanSources,
    own: &KnownPublisher,
    slug: &Slug,
    selection: &Selection,
    reason: &str,
    warnings: &mut Vec<Warning>,
) -> Result<Vec<TreeMap>, Failure> {
    let mut others: BTreeMap<Slug, BTreeSet<ReleaseId>> = sources.assets_with(&selection.ids)?;
    others.remove(slug);
    for (other, ids) in &others {
        let releases = sources.releases_with_blocked(other)?.names(ids);
        warnings.push(Warning::new(
            msg!("warning-recall_follows", where = %other, releases),
        ));
    }
    // A recall cannot name attachments.
    let covered = others.keys().chain([slug]).cloned().collect();
    warnings.extend(sources.same_files_warning(&covered, &selection.ids)?);

    let mut recalled = Vec::new();
    for part in selection.parts() {
        let shared = others.iter().map(|(other, ids)| (other, ids & &part));
        let shared: Vec<_> = shared.filter(|(_, ids)| !ids.is_empty()).collect();
        recalled.push((slug, part));
        recalled.extend(shared);
    }

    let mut roots = Vec::new();
    for (slug, ids) in recalled {
        let about = EntryRef::new(sources.own(), slug.clone()).with_ags(own.identity.ags());
        for body in recall_bodies(&about, &ids, reason) {
            let recall_slug = open_recall_slug(sources, &about, &body)?;
            roots.push(new_recall(recall_slug, body, &today(sources)));
        }
    }
    Ok(roots)
}

/// Returns the recalls that an all-clear for `slug` lifts, each with `text` as its all-clear.
fn all_clears(
    sources: &PlanSources,
    slug: &Slug,
    selection: Option<&Selection>,
    text: &str,
    warnings: &mut Vec<Warning>,
) -> Result<Vec<TreeMap>, Failure> {
    let open = all_clear::open_recalls(sources)?;
    let lifted = all_clear::lifted(&open, slug, selection);

    let mut roots = Vec::new();
    for recall in &lifted {
        let listed = sources.releases_with_blocked(&recall.about)?;
        if recall.about == *slug {
            warnings.extend(describe_lifted(&listed, &recall.entry));
        } else {
            let releases = listed.names(&recall.ids);
            let message = msg!("warning-all_clear_follows", where = %recall.about, releases);
            warnings.push(Warning::new(message));
        }
        let mut root = recall.entry.root().clone();
        if let Some(Tree::Map(body)) = root.get_mut("body") {
            body.insert("all_clear", german_text(text));
        }
        roots.push(root);
    }

    let cleared: BTreeSet<_> = lifted
        .iter()
        .flat_map(|recall| recall.ids.clone())
        .collect();
    let lifted: BTreeSet<_> = lifted.iter().map(|recall| recall.entry.slug()).collect();
    let mut still_recalled = BTreeSet::new();
    for recall in &open {
        let stays = recall.about != *slug && !lifted.contains(recall.entry.slug());
        if stays && !recall.ids.is_disjoint(&cleared) {
            still_recalled.insert(recall.about.as_str());
        }
    }
    if !still_recalled.is_empty() {
        let message = msg!("warning-all_clear_spares", where = Value::list(still_recalled));
        warnings.push(Warning::new(message));
    }
    Ok(roots)
}

fn today(sources: &PlanSources) -> Tree {
    Tree::from(sources.clock.today().to_string())
}

/// Checks that our entry `leaf`, which errors call `name`, can be recalled.
fn require_recallable(leaf: &Leaf, name: &str) -> Result<(), Failure> {
    if !schema::by_name(leaf.kind()).is_some_and(|schema| schema.adoptable) {
        return Err(usage(msg!("error-usage-recall_kind", ref = name)));
    }
    Ok(())
}

/// Returns the body of a recall, or several if `ids` do not fit into one.
fn recall_bodies(about: &EntryRef, ids: &BTreeSet<ReleaseId>, reason: &str) -> Vec<TreeMap> {
    let body = TreeMap::from_iter([("about", about.to_tree()), ("reason", german_text(reason))]);
    if ids.is_empty() {
        return vec![body];
    }
    let ids: Vec<Tree> = ids.iter().map(|id| id.to_string().into()).collect();
    let naming = |ids: &[Tree]| {
        let mut body = body.clone();
        body.insert(FieldName::Releases.as_str(), Tree::List(ids.to_vec()));
        body
    };
    ids.chunks(RECALLED_MAX).map(naming).collect()
}

/// Derives the slug of a recall from its content, so that repeating it changes nothing.
fn recall_slug(about: &EntryRef, body: &TreeMap) -> String {
    let stem = about.slug().as_str();
    let stem = stem[..stem.len().min(STEM_BYTES_MAX)].trim_end_matches('-');
    let digest = Digest::of(&Tree::Map(body.clone()).encode()).to_string();
    format!("rueckruf-{stem}-{}", &digest[..8])
}

/// Like [`recall_slug`], but skips the slugs of recalls that were lifted or withdrawn.
///
/// Nodes remember by its slug that a recall was resolved. A node that has missed the all-clear would
/// not warn again if the slug were reused.
fn open_recall_slug(
    sources: &PlanSources,
    about: &EntryRef,
    body: &TreeMap,
) -> Result<String, Failure> {
    let mut hashed = body.clone();
    let mut repetition = 0;
    loop {
        let slug = recall_slug(about, &hashed);
        if !has_ended(sources, &slug)? {
            return Ok(slug);
        }
        repetition += 1;
        hashed.insert("repetition", Tree::Uint(repetition));
    }
}

/// Whether our recall `slug` was published, and then lifted or withdrawn.
fn has_ended(sources: &PlanSources, slug: &str) -> Result<bool, Failure> {
    let slug: Slug = slug.parse().map_err(Failure::internal)?;
    match sources.published(&slug)? {
        Some(entry) => Ok(entry
            .recall()
            .is_some_and(|recall| recall.all_clear().is_some())),
        None => Ok(sources.leaf(&slug)?.is_some()),
    }
}

fn new_recall(slug: String, body: TreeMap, today: &Tree) -> TreeMap {
    TreeMap::from_iter([
        ("v", Tree::Uint(VERSION)),
        ("kind", Tree::from(Kind::Recall.name())),
        ("slug", Tree::from(slug)),
        ("issued", today.clone()),
        ("body", Tree::Map(body)),
    ])
}

fn german_text(text: &str) -> Tree {
    Tree::Map([("de", Tree::from(text))].into_iter().collect())
}

/// Validates an entry as other nodes would.
fn validate(entry: &Entry, own: &KnownPublisher) -> Result<(), Failure> {
    let writer = own.writer();
    let Conformance::Nonconforming(violations) =
        entry.conformance_with(ValidationContext::default().with_author(&writer))
    else {
        return Ok(());
    };
    let problems = violations
        .iter()
        .map(|violation| Problem::from_violation(entry.slug().as_str(), violation));
    Err(crate::planner::invalid(problems.collect()))
}
