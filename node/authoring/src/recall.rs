//! `recall`: warns the users of one of our entries, or gives the all-clear.

use std::collections::BTreeSet;

use kreisnetz_api::failure::{ErrorCode, Failure, failure};
use kreisnetz_api::i18n::{Message, msg};
use kreisnetz_api::{ApiResponse, Problem, PublishData, RecallRequest, Warning};
use kreisnetz_catalog::{Leaf, Position};
use kreisnetz_entries::entry::{Conformance, Entry, EntryRef};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::release::{RECALLED_MAX, Release, ReleaseId};
use kreisnetz_entries::schema::{self, FieldName, VERSION, ValidationContext};
use kreisnetz_entries::tree::{Tree, TreeMap};
use kreisnetz_entries::{EntryKey, Slug, text};
use kreisnetz_identity::Digest;
use kreisnetz_replica::derived::{KnownPublisher, Recall};
use kreisnetz_replica::{KnownReleases, Resolved, Scope, Snapshot};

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
        let make_plan = move |sources: &PlanSources, next| Ok((plan(sources, &request, next)?, ()));
        let (plan, (), signed) = self.apply(dry_run, shown, make_plan).await?;
        self.report(plan, signed, dry_run, Some(0)).await
    }
}

/// Returns the entry that `request` is about, and the versions or IDs that it names.
fn named(snapshot: &Snapshot, request: &RecallRequest) -> Result<(Resolved, Vec<String>), Failure> {
    let all = request
        .slugs
        .iter()
        .map(|text| snapshot.resolve_text(text, Scope::Own))
        .collect::<Result<Vec<_>, _>>()?;
    match all.first() {
        Some(first) if all.iter().all(|other| other.key == first.key) => Ok((
            first.clone(),
            all.iter().filter_map(Resolved::pin).collect(),
        )),
        _ => Err(usage(msg!("error-usage-recall_entries"))),
    }
}

/// Returns the releases that `request` selects, or `None` if there is a choice and it makes none.
fn select(
    sources: &PlanSources,
    asset: &Slug,
    listed: &KnownReleases,
    pins: &[String],
    request: &RecallRequest,
) -> Result<Option<BTreeSet<ReleaseId>>, Failure> {
    let leaves = sources.release_leaves(asset)?;
    if pins.is_empty() && request.before.is_none() {
        // Withdrawn releases are named too, because their files could be published again.
        let unerased = leaves.iter().filter(|leaf| !leaf.is_erased());
        let all = unerased
            .filter_map(|leaf| leaf.slug().release_id())
            .collect();
        return Ok((request.all || listed.all.is_empty()).then_some(all));
    }
    if request.all {
        return Err(usage(msg!("error-usage-recall_all")));
    }
    if leaves.is_empty() {
        return Err(usage(
            msg!("error-usage-recall_versions", ref = listed.asset),
        ));
    }

    let mut ids = BTreeSet::new();
    for pin in pins {
        let named = Release::named(&listed.all, pin);
        if named.is_empty() {
            ids.insert(sources.release_id(asset, listed, pin)?);
        }
        ids.extend(named.into_iter().map(Release::id));
    }
    if let Some(pin) = &request.before {
        let ends = Release::named(&listed.all, pin);
        if ends.is_empty() {
            return Err(listed.not_found(pin));
        }
        let is_covered = |release: &&Release| {
            !ends.contains(release) && ends.iter().any(|end| release.precedes(end))
        };
        ids.extend(listed.all.iter().filter(is_covered).map(Release::id));
    }
    Ok(Some(ids))
}

/// Says which releases a recall of `ids` covers. If it selects a range, also says which it spares.
fn coverage(listed: &KnownReleases, ids: &BTreeSet<ReleaseId>, is_range: bool) -> Vec<Warning> {
    let covered = if !ids.is_empty() {
        msg!("warning-recall_covers", releases = listed.names(ids))
    } else if listed.all.is_empty() {
        msg!("warning-recall_unlimited")
    } else {
        msg!("warning-recall_unlisted")
    };
    let mut warnings = vec![Warning::new(covered)];

    if is_range {
        let all: BTreeSet<_> = listed.all.iter().map(Release::id).collect();
        let releases = listed.names(&(&all - ids));
        warnings.push(Warning::new(msg!("warning-recall_spares", releases)));
    }
    warnings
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
fn lifted(listed: &KnownReleases, entry: &Entry) -> Option<Warning> {
    let recall = entry.recall()?;
    recall.all_clear()?;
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

pub(super) fn plan(
    sources: &PlanSources,
    request: &RecallRequest,
    next: Position,
) -> Result<Plan, Failure> {
    let snapshot = sources.snapshot();
    let own = snapshot.own()?;
    let (resolved, pins) = named(&snapshot, request)?;
    let slug = resolved.key.slug.clone();
    let name = snapshot.name(&resolved.key);
    // If a recall left out blocked releases, they would count as fine when their block ends.
    let listed = sources.releases_with_blocked(&slug)?;

    let mut change_set = ChangeSet::default();
    let words = |text: &Option<String>| {
        text.as_deref()
            .map(text::normalise)
            .filter(|text| !text.is_empty())
    };
    let today = Tree::from(sources.clock.today().to_string());
    let roots = match (words(&request.reason), words(&request.all_clear)) {
        (Some(reason), None) => {
            require_recallable(&snapshot.require_leaf(&resolved)?, &name)?;
            let Some(ids) = select(sources, &slug, &listed, &pins, request)? else {
                return Err(failure!("error-missing_input-recall_versions")
                    .hint(msg!("hint-missing_input-recall_versions", ref = name)));
            };
            let warnings = &mut change_set.warnings;
            warnings.extend(coverage(&listed, &ids, request.before.is_some()));
            warnings.extend(sources.same_files_warning(&[slug.clone()].into(), &ids)?);
            warnings.extend(unreached_holders(&snapshot, own));
            warnings.push(Warning::new(msg!("warning-backup_advised")));

            let about = EntryRef::new(snapshot.own_id(), slug).with_ags(own.identity.ags());
            let mut roots = Vec::new();
            for body in recall_bodies(&about, &ids, &reason) {
                let recall_slug = open_recall_slug(sources, &about, &body)?;
                roots.push(new_recall(recall_slug, body, &today));
            }
            roots
        }
        (None, Some(text)) => {
            let selected = select(sources, &slug, &listed, &pins, request)?;
            let names_releases = !pins.is_empty() || request.before.is_some();
            let key = EntryKey::new(snapshot.own_id(), slug.clone());
            let mut recalls = snapshot.derived.recalls_of(&key, &snapshot.membership);
            let has_exact_match = recalls
                .any(|recall| !recall.is_cleared && Some(&recall.releases) == selected.as_ref());
            let is_meant = |recall: &Recall| match &selected {
                // A narrower recall may be the correction of the one that is named.
                Some(ids) if names_releases && has_exact_match => recall.releases == *ids,
                Some(ids) if names_releases => {
                    // A recall that names no release would be a subset of every selection.
                    !recall.releases.is_empty() && recall.releases.is_subset(ids)
                }
                _ => true,
            };
            let roots = cleared(sources, &snapshot, slug, is_meant, &text)?;
            if roots.is_empty() {
                return Err(failure!("error-not_found-open_recall", ref = name));
            }
            roots
        }
        _ => return Err(usage(msg!("error-usage-recall_text"))),
    };

    for mut root in roots {
        root.insert("modified", today.clone());
        let entry = Entry::parse(&Tree::Map(root).encode()).map_err(Failure::internal)?;
        validate(&entry, own)?;
        let before = sources.published(entry.slug())?;
        if before.as_ref().and_then(Entry::body) != entry.body() {
            change_set.put(&entry, before.as_ref());
            change_set.warnings.extend(lifted(&listed, &entry));
        }
    }
    Plan::new(sources, snapshot.clone(), next, change_set)
}

/// Checks that our entry `leaf`, which errors call `name`, can be recalled.
fn require_recallable(leaf: &Leaf, name: &str) -> Result<(), Failure> {
    if !schema::by_name(leaf.kind()).is_some_and(|schema| schema.adoptable) {
        return Err(usage(msg!("error-usage-recall_kind", ref = name)));
    }
    Ok(())
}

fn usage(message: Message) -> Failure {
    Failure::new(ErrorCode::Usage, message)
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

/// Returns our active recalls of `slug` for which `is_meant` holds, each with `text` as its all-clear.
fn cleared(
    sources: &PlanSources,
    snapshot: &Snapshot,
    slug: Slug,
    is_meant: impl Fn(&Recall) -> bool,
    text: &str,
) -> Result<Vec<TreeMap>, Failure> {
    let mut roots = Vec::new();
    let entry_key = EntryKey::new(snapshot.own_id(), slug);
    for recall in snapshot
        .derived
        .recalls_of(&entry_key, &snapshot.membership)
    {
        let EntryKey {
            publisher: author,
            slug: recall_slug,
        } = &recall.entry;
        if is_meant(recall)
            && !recall.is_cleared
            && *author == snapshot.own_id()
            && let Some(entry) = sources.published(recall_slug)?
        {
            let mut root = entry.root().clone();
            if let Some(Tree::Map(body)) = root.get_mut("body") {
                body.insert("all_clear", german_text(text));
            }
            roots.push(root);
        }
    }
    Ok(roots)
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
