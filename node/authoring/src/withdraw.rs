//! `withdraw`: replaces entries with tombstones that state the reason.

mod leftovers;

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_api::failure::{ErrorCode, Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{ApiResponse, PublishData, Warning, WarningKind, WithdrawRequest, choice};
use kreisnetz_catalog::{Content, Leaf, Position, is_erasure};
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::reference::{EntryName, Reference};
use kreisnetz_entries::release::{History, Release, ReleaseId};
use kreisnetz_entries::schema::FieldName;
use kreisnetz_entries::vocabulary::WITHDRAW_REASON;
use kreisnetz_entries::{EntryKey, Slug};
use kreisnetz_home::DiskSpace;
use kreisnetz_home::store::read_failure;
use kreisnetz_replica::{Scope, Snapshot};

use crate::plan::{ChangeSet, EntryChange, Origin, Plan, has_form};
use crate::{Announce, Authoring, PlanSources, vouch};

/// The reason for a withdrawal that leaves the releases of an asset listed.
const REPLACED: &str = "replaced";

impl<N: Announce> Authoring<N> {
    /// Withdraws entries in one head. A dry run only returns the plan.
    ///
    /// # Errors
    ///
    /// - `withdrawn` if a named entry is already withdrawn. It can still be erased.
    /// - `usage` for an unknown reason, or a vouch on which a membership may rest.
    /// - `not_found`, and the errors of [`publish`](Self::publish).
    pub async fn withdraw(
        &self,
        request: WithdrawRequest,
    ) -> Result<ApiResponse<PublishData>, Failure> {
        let dry_run = request.dry_run;
        let shown = request.shown.clone();
        let make_plan = move |sources: &PlanSources, next| Ok((plan(sources, &request, next)?, ()));
        let (plan, (), signed) = self.apply(dry_run, shown, make_plan).await?;
        self.report(plan, signed, dry_run, Some(0)).await
    }
}

pub(crate) fn plan(
    sources: &PlanSources,
    request: &WithdrawRequest,
    next: Position,
) -> Result<Plan, Failure> {
    let reason = choice::term("--reason", &request.reason, &WITHDRAW_REASON)?;
    let snapshot = sources.snapshot();
    let erases = is_erasure(reason);
    if !erases && !request.pictures.is_empty() {
        return Err(failure!("error-usage-pictures"));
    }

    let mut set = ChangeSet::default();
    let mut leaves = BTreeMap::new();
    let named = select(sources, &snapshot, request, erases)?;
    add_leaves(sources, named, reason, &mut leaves, &mut set.warnings)?;

    let mut copies = Vec::new();
    if erases {
        copies = leftovers::copies(sources, &leaves)?;
    }
    if request.copies == Some(true) {
        let named = copies.drain(..).map(|copy| copy.leaf).collect();
        add_leaves(sources, named, reason, &mut leaves, &mut set.warnings)?;
    }

    // The assets that stay, with the releases that they lose.
    let mut assets: BTreeMap<Slug, BTreeSet<ReleaseId>> = BTreeMap::new();
    for (slug, leaf) in &leaves {
        set.withdraw(leaf, sources.signed(slug)?, reason);
        assets
            .entry(slug.asset())
            .or_default()
            .extend(slug.release_id());
    }
    let mut stripped = BTreeSet::new();
    for name in &request.pictures {
        let slug = named_leaf(sources, &snapshot, name, false)?.slug().asset();
        assets.entry(slug.clone()).or_default();
        stripped.insert(slug);
    }
    assets.retain(|asset, _| !leaves.contains_key(asset));

    let mut pictures = Vec::new();
    for (asset, ids) in &assets {
        if erases {
            require_no_blocked_successor(sources, asset, ids)?;
        }
        // The words of a blocked release stay until another one is published.
        let loses_latest = !sources.latest_releases(asset)?.is_disjoint(ids);
        // A replaced asset is gone, but its releases are listed, and it may return.
        if erases && loses_latest {
            set_others_aside(sources, asset, ids, &mut set)?;
        }
        let Some(entry) = sources.signed(asset)? else {
            continue;
        };
        let mut adjusted = adjust_asset(&entry, loses_latest, erases && !ids.is_empty(), &mut set);
        if stripped.contains(asset) {
            // Only then do other nodes delete their copies at once.
            if ids.is_empty() && !sources.release_leaves(asset)?.iter().any(Leaf::is_erased) {
                return Err(failure!("error-usage-pictures"));
            }
            adjusted = adjusted.without_pictures().map_err(Failure::internal)?;
        } else if entry.pictures().is_some() {
            pictures.push(asset.to_string());
        }
        if adjusted.digest() != entry.digest() {
            set.put(&adjusted, Some(&entry));
        }
    }

    set.warnings.extend(unlisting_warnings(sources, &set)?);
    if erases {
        set.origin = Origin::Erasure;
        set.warnings.extend(spared_releases(sources, &set)?);
        set.warnings.extend(
            [
                msg!("warning-erasure_limits"),
                msg!("warning-backup_advised"),
            ]
            .map(Warning::new),
        );
        set.warnings.extend(purge_warning(sources));
        leftovers::report(copies, pictures, request.copies.is_some(), reason, &mut set);
    }
    Plan::new(sources, snapshot, next, set)
}

/// Fails if `erased` has the latest release of `asset`, and a block keeps us from setting the others aside or
/// from clearing its words. They would return when the block ends.
fn require_no_blocked_successor(
    sources: &PlanSources,
    asset: &Slug,
    erased: &BTreeSet<ReleaseId>,
) -> Result<(), Failure> {
    let history = History::of_releases(sources.releases_with_blocked(asset)?.all);
    if !history
        .latest()
        .is_some_and(|latest| erased.contains(&latest.id()))
    {
        return Ok(());
    }

    let is_blocked = |slug: &Slug| {
        let leaf = sources.store_view.db.omitted_leaf(&sources.own(), slug);
        leaf.map(|leaf| leaf.is_some()).map_err(read_failure)
    };
    let mut blocked = Vec::new();
    if is_blocked(asset)? {
        blocked.push(asset.to_string());
    } else {
        for release in history.releases() {
            let id = release.id();
            if !release.is_aside && !erased.contains(&id) && is_blocked(&asset.of_release(id))? {
                blocked.push(format!("{asset}@{id}"));
            }
        }
    }
    if blocked.is_empty() {
        return Ok(());
    }
    let names = blocked.join(" ");
    Err(failure!("error-blocked-erasure", %names).hint(msg!("hint-blocked-erasure", %names)))
}

/// Says so if the disk lacks the room for the copy of the store that removes erased text from it.
fn purge_warning(sources: &PlanSources) -> Option<Warning> {
    let bytes = sources.home.store().metadata().ok()?.len();
    let message = msg!("warning-erasure_no_room");
    let has_room = DiskSpace::new(&sources.home).fits(bytes);
    (!has_room).then(|| Warning::of_kind(WarningKind::NotPurged, message))
}

/// Adds the `named` leaves to `leaves`, with the releases that they take along.
fn add_leaves(
    sources: &PlanSources,
    named: Vec<Leaf>,
    reason: &str,
    leaves: &mut BTreeMap<Slug, Leaf>,
    warnings: &mut Vec<Warning>,
) -> Result<(), Failure> {
    let snapshot = sources.snapshot();
    for leaf in named {
        let slug = leaf.slug().clone();
        // A clone may have published a release while its asset was being erased.
        if leaf.is_erased() && is_erasure(reason) && slug.release_id().is_none() {
            let mut releases = sources.release_leaves(&slug)?;
            releases.retain(|leaf| !leaf.is_erased());
            if !releases.is_empty() {
                leaves.extend(releases.into_iter().map(|leaf| (leaf.slug().clone(), leaf)));
                continue;
            }
        }
        // A withdrawn entry can still be erased. Otherwise an attacker with a stolen key could
        // prevent an erasure by withdrawing the entry first.
        if let Content::Withdrawn { reason: earlier } = leaf.content()
            && (!is_erasure(reason) || earlier == reason)
        {
            let key = EntryKey::new(snapshot.own_id(), slug);
            snapshot.require_unblocked(&key)?;
            let reference = snapshot.name(&key);
            return Err(failure!("error-withdrawn-reason", ref = %reference, reason = %earlier));
        }

        if is_erasure(reason) {
            warnings.extend(originals_warning(sources, &snapshot, &slug)?);
        }
        // The releases go with their asset, which warns those who use them. If the asset is only
        // replaced, nothing is wrong with its files, so they stay.
        if reason != REPLACED && slug.release_id().is_none() {
            let mut releases = sources.release_leaves(&slug)?;
            // As above, an erasure also covers releases that are already withdrawn.
            releases
                .retain(|leaf| leaf.entry().is_some() || (is_erasure(reason) && !leaf.is_erased()));
            leaves.extend(releases.into_iter().map(|leaf| (leaf.slug().clone(), leaf)));
        }
        leaves.insert(slug, leaf);
    }
    Ok(())
}

/// Returns `asset` as it is after the withdrawal of some of its releases, and adds the warnings to `set`.
fn adjust_asset(asset: &Entry, loses_latest: bool, erases: bool, set: &mut ChangeSet) -> Entry {
    let slug = asset.slug();
    let cleared = if loses_latest {
        asset.without(FieldName::Words)
    } else {
        None
    };
    if erases {
        let message = msg!("warning-erasure_words", where = %slug);
        set.warnings.push(Warning::new(message));
    } else if cleared.is_some() {
        let message = msg!("warning-words_withdrawn", where = %slug);
        set.warnings.push(Warning::new(message));
    }
    cleared.unwrap_or_else(|| asset.clone())
}

/// Sets aside all releases of `asset` but the `erased` ones. They may hold the same data, so none may take
/// the offer unasked.
fn set_others_aside(
    sources: &PlanSources,
    asset: &Slug,
    erased: &BTreeSet<ReleaseId>,
    set: &mut ChangeSet,
) -> Result<(), Failure> {
    for release in sources.releases(asset)?.all {
        if !release.is_aside
            && !erased.contains(&release.id())
            && let Some(entry) = sources.signed(&asset.of_release(release.id()))?
        {
            let aside = entry.with_aside(true).map_err(Failure::internal)?;
            set.put(&aside, Some(&entry));
        }
    }
    Ok(())
}

/// Names the other releases of the assets that `set` erases releases of. They may contain the same data in
/// other files.
fn spared_releases(sources: &PlanSources, set: &ChangeSet) -> Result<Vec<Warning>, Failure> {
    let withdrawals = set.changes.iter().filter(|change| change.after.is_none());
    let assets: BTreeSet<_> = withdrawals
        .map(EntryChange::slug)
        .filter(|slug| slug.release_id().is_some())
        .map(Slug::asset)
        .collect();

    let by_asset = set.by_asset();
    let mut warnings = Vec::new();
    for slug in &assets {
        let history = sources.history(slug, by_asset.of(slug))?;
        let ids: BTreeSet<_> = history.releases().iter().map(Release::id).collect();
        if !ids.is_empty() {
            let releases = sources.releases(slug)?.names(&ids);
            warnings.push(Warning::new(
                msg!("warning-erasure_spares", where = %slug, releases),
            ));
        }
    }
    Ok(warnings)
}

/// Names the releases that `set` unlists, and says that their holders are warned.
pub(crate) fn unlisting_warnings(
    sources: &PlanSources,
    set: &ChangeSet,
) -> Result<Vec<Warning>, Failure> {
    let mut unlisted: BTreeMap<Slug, BTreeSet<ReleaseId>> = BTreeMap::new();
    for change in set
        .changes
        .iter()
        .filter(|change| change.before.is_some() && change.after.is_none())
    {
        if let Some(id) = change.slug().release_id() {
            unlisted
                .entry(change.slug().asset())
                .or_default()
                .insert(id);
        }
    }
    let warning = |(slug, ids)| {
        let releases = sources.releases(slug)?.names(ids);
        Ok(Warning::new(
            msg!("warning-holders_warned", where = %slug, releases),
        ))
    };
    unlisted.iter().map(warning).collect()
}

/// Returns the leaf of the entry or the release `name`.
fn named_leaf(
    sources: &PlanSources,
    snapshot: &Snapshot,
    name: &str,
    erases: bool,
) -> Result<Leaf, Failure> {
    let resolved = snapshot.resolve_text(name, Scope::Own)?;
    let slug = &resolved.key.slug;
    let Some(pin) = resolved.pin() else {
        return snapshot.require_leaf(&resolved);
    };
    let id = sources.release_id(slug, &sources.releases_with_blocked(slug)?, &pin)?;

    // A withdrawn release no longer has a version, so it may have had this one too.
    if erases
        && pin.parse() != Ok(id)
        && let Some(withdrawn) = sources.last_withdrawn(slug)?
        && withdrawn != id
    {
        let listed = format!("{slug}@{id}");
        let last = format!("{slug}@{withdrawn}");
        return Err(
            failure!("error-ambiguous-erasure", version = pin).hint(msg!(
                "hint-ambiguous-erasure",
                listed,
                last
            )),
        );
    }
    Ok(sources
        .leaf(&slug.of_release(id))?
        .ok_or(ErrorCode::NotFound)?)
}

fn select(
    sources: &PlanSources,
    snapshot: &Snapshot,
    request: &WithdrawRequest,
    erases: bool,
) -> Result<Vec<Leaf>, Failure> {
    let db = &sources.store_view.db;
    let leaves = db.leaves(&snapshot.own_id()).map_err(read_failure)?;

    let mut selected = Vec::new();
    for name in &request.slugs {
        if !name.contains('*') {
            let leaf = named_leaf(sources, snapshot, name, erases)?;
            vouch::require_no_vouch(snapshot, leaf.slug())?;
            selected.push(leaf);
            continue;
        }

        // A pattern is no reference, but may begin with our county.
        let parts = Reference::split(name);
        let is_own = |county| {
            snapshot
                .resolve_publisher(county, Scope::Exact)
                .is_ok_and(|known| known.identity.publisher() == snapshot.own_id())
        };
        let found = matching_content(&leaves, parts.slug);
        if found.is_empty() || parts.version.is_some() || !parts.publisher.is_none_or(is_own) {
            return Err(failure!("error-not_found-ref", ref = name));
        }
        selected.extend(found);
    }
    if let Some(name) = &request.vouch {
        for slug in vouch::withdrawable(snapshot, name)? {
            selected.extend(sources.leaf(&slug)?);
        }
    }
    if let Some(source) = &request.source {
        selected.extend(mirrors_from(sources, source)?);
    }

    if selected.is_empty() && request.pictures.is_empty() {
        return Err(failure!("error-usage-slug", value = ""));
    }
    selected.sort_by(|a, b| a.slug().cmp(b.slug()));
    selected.dedup_by(|a, b| a.slug() == b.slug());
    Ok(selected)
}

/// Returns the live entries that match `pattern`, except the profile and technical entries.
fn matching_content(leaves: &[Leaf], pattern: &str) -> Vec<Leaf> {
    let is_content = |leaf: &Leaf| {
        leaf.entry().is_some() && has_form(leaf.kind()) && leaf.kind() != Kind::County.name()
    };
    leaves
        .iter()
        .filter(|leaf| is_content(leaf) && matches(pattern, leaf.slug().as_str()))
        .cloned()
        .collect()
}

/// Returns the leaves of our mirrors from `source`. Fails if there are none.
fn mirrors_from(sources: &PlanSources, source: &str) -> Result<Vec<Leaf>, Failure> {
    let mut mirrors = sources.all_published(Kind::Asset)?;
    let wanted = source.trim().to_lowercase();
    mirrors.retain(|entry| {
        let named = entry.mirror().and_then(|mirror| mirror.source());
        named.is_some_and(|named| named.to_lowercase() == wanted)
    });
    if mirrors.is_empty() {
        return Err(failure!("error-not_found-mirror", source).hint(msg!("hint-not_found-mirror")));
    }

    let mut leaves = Vec::new();
    for mirror in mirrors {
        leaves.extend(sources.leaf(mirror.slug())?);
    }
    Ok(leaves)
}

/// Whether `slug` matches `pattern`, in which `*` stands for any characters.
fn matches(pattern: &str, slug: &str) -> bool {
    let mut parts = pattern.split('*');
    let first = parts.next().unwrap_or_default();
    let last = parts.next_back().unwrap_or_default();
    let middle = slug
        .strip_prefix(first)
        .and_then(|rest| rest.strip_suffix(last));
    middle
        .and_then(|middle| parts.try_fold(middle, |rest, part| Some(rest.split_once(part)?.1)))
        .is_some()
}

/// Returns a warning if our previous identity still publishes the erased entry.
fn originals_warning(
    sources: &PlanSources,
    snapshot: &Snapshot,
    slug: &Slug,
) -> Result<Option<Warning>, Failure> {
    let own = snapshot
        .derived
        .publisher(&snapshot.own_id())
        .and_then(|own| own.identity.ags());
    let twins = snapshot.derived.publishers.iter().filter(|(id, known)| {
        **id != snapshot.own_id() && own.is_some() && known.identity.ags() == own
    });

    let mut names = Vec::new();
    for (id, known) in twins {
        let leaf = sources.store_view.db.leaf(id, slug);
        let is_live = leaf
            .map_err(read_failure)?
            .is_some_and(|leaf| leaf.entry().is_some());
        if is_live {
            names.push(EntryName::new(&known.slug(), slug).to_string());
        }
    }
    Ok((!names.is_empty())
        .then(|| Warning::new(msg!("warning-original_remains", where = names.join(", ")))))
}
