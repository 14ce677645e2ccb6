//! `recall`: warns the users of one of our entries, or gives the all-clear.

use jiff::civil::Date;
use kreisnetz_api::Problem;
use kreisnetz_api::failure::{Cause, ErrorCode, Failure};
use kreisnetz_api::i18n::{Message, msg};
use kreisnetz_api::{ApiResponse, PublishData, RecallRequest, Warning};
use kreisnetz_catalog::Leaf;
use kreisnetz_catalog::Position;
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::entry::Conformance;
use kreisnetz_entries::entry::{Entry, EntryRef, Version};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::release::{
    DIGESTS_FIELD, DIGESTS_MAX, FIRST_EDITION, Release, THEFT_REASON,
};
use kreisnetz_entries::schema::ValidationContext;
use kreisnetz_entries::schema::{self, VERSION};
use kreisnetz_entries::tree::{Tree, TreeMap};
use kreisnetz_entries::{Slug, text};
use kreisnetz_identity::Digest;
use kreisnetz_replica::Scope;
use kreisnetz_replica::Snapshot;
use kreisnetz_replica::derived::{KnownPublisher, Recall, VersionNames};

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
    /// - `missing_input` if the versions have to be named, or match no known release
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

/// The known releases of one of our entries. A service, a mirror and a withdrawn entry have none.
#[derive(Default)]
struct History {
    /// The current release comes first.
    releases: Vec<Release>,
    is_full: bool,
}

impl History {
    fn load(sources: &PlanSources, slug: &Slug) -> Result<Self, Failure> {
        let is_own_asset =
            |entry: &Entry| entry.kind() == Some(Kind::Asset) && entry.mirror().is_none();
        let Some(asset) = sources.published(slug)?.filter(is_own_asset) else {
            return Ok(Self::default());
        };
        Ok(Self {
            releases: asset.known_releases(),
            is_full: asset.is_history_full(),
        })
    }

    fn names(&self) -> Vec<&str> {
        self.releases.iter().map(name_of).collect()
    }

    /// Names all releases so far and no later one. Returns `None` if no range can stand for those
    /// that have left the history.
    fn so_far(&self) -> Option<VersionNames> {
        let known = self.names();
        let mut names = VersionNames::default();
        if let Some(oldest) = known.last()
            && self.is_full
            && *oldest != FIRST_EDITION
        {
            names = VersionNames::parse(&[&format!("<{oldest}")], &[]).ok()?;
            // Names that do not ascend, such as `31.01.2026`, say nothing about the forgotten ones.
            if known.iter().any(|name| names.covers(name)) {
                return None;
            }
        }
        for name in known {
            names.add_exactly(name);
        }
        Some(names)
    }

    /// Parses the `typed` names, and adds the releases with the same files. An adoption that states
    /// its version has no digest, so the names alone must cover them.
    fn parse(&self, typed: &[&str]) -> Result<VersionNames, String> {
        let mut names = VersionNames::parse(typed, &self.names())?;
        let digests = self.digests(&names);
        for release in &self.releases {
            let has_same_files = release
                .digest
                .is_some_and(|digest| digests.contains(&digest));
            if has_same_files && !names.covers(name_of(release)) {
                names.add_exactly(name_of(release));
            }
        }
        Ok(names)
    }

    fn digests(&self, names: &VersionNames) -> Vec<Digest> {
        let covered = self
            .releases
            .iter()
            .filter(|release| names.covers(name_of(release)));
        covered.filter_map(|release| release.digest).collect()
    }

    /// Says which releases a recall of `names` covers. Fails if there are none, unless that is allowed.
    fn coverage(
        &self,
        names: &VersionNames,
        allows_unknown: bool,
    ) -> Result<Vec<Warning>, Failure> {
        if names.as_slice().is_empty() {
            return Ok(vec![Warning::new(msg!("warning-recall_unlimited"))]);
        }
        let known = self.names();
        let covered = distinct(known.iter().copied().filter(|name| names.covers(name)));

        let mut warnings = Vec::new();
        if !covered.is_empty() {
            warnings.push(Warning::new(
                msg!("warning-recall_covers", where = covered.join(", ")),
            ));
        } else if allows_unknown {
            warnings.push(Warning::new(msg!("warning-recall_unmatched")));
        } else {
            return Err(Failure::new(
                ErrorCode::MissingInput,
                msg!("error-missing_input-recall_unmatched"),
            )
            .hint(msg!("hint-missing_input-recall_unmatched")));
        }
        if let Some(&current) = known.first()
            && !names.covers(current)
        {
            warnings.push(Warning::new(
                msg!("warning-recall_not_current", where = current),
            ));
        }
        Ok(warnings)
    }
}

/// Every recall covers an unknown release. Naming it as the first edition spares the later ones.
fn name_of(release: &Release) -> &str {
    release.name().unwrap_or(FIRST_EDITION)
}

fn distinct<T: PartialEq>(items: impl IntoIterator<Item = T>) -> Vec<T> {
    let mut distinct = Vec::new();
    for item in items {
        if !distinct.contains(&item) {
            distinct.push(item);
        }
    }
    distinct
}

pub(super) fn plan(
    sources: &PlanSources,
    request: &RecallRequest,
    next: Position,
) -> Result<Plan, Failure> {
    let snapshot = sources.snapshot();
    let own = snapshot.own()?;
    let resolved = snapshot.resolve_text(&request.slug, Scope::Own)?;
    let slug = resolved.key.slug.clone();
    let name = snapshot.name(&resolved.key);

    let history = History::load(sources, &slug)?;
    let typed = request.versions.iter().flat_map(|names| names.split(','));
    let versions: Vec<&str> = typed.map(str::trim).collect();

    let mut change_set = ChangeSet::default();
    let words = |text: &Option<String>| {
        text.as_deref()
            .map(text::normalise)
            .filter(|text| !text.is_empty())
    };
    let today = Tree::from(sources.clock.today().to_string());
    let roots = match (words(&request.reason), words(&request.all_clear)) {
        (Some(reason), None) => {
            require_recallable(&snapshot.require_leaf(&resolved)?, &versions, &name)?;
            let names = if versions.is_empty() {
                history.so_far().ok_or_else(|| {
                    Failure::new(
                        ErrorCode::MissingInput,
                        msg!("error-missing_input-recall_versions"),
                    )
                    .hint(msg!("hint-missing_input-recall_versions"))
                    .with_cause(versions_flag())
                })?
            } else {
                history.parse(&versions).map_err(|value| {
                    usage(msg!("error-usage-recall_notation", %value)).with_cause(versions_flag())
                })?
            };
            change_set.warnings = history.coverage(&names, request.allow_unknown)?;

            let about = EntryRef::any_version(snapshot.own_id(), slug).with_ags(own.identity.ags());
            let mut body = recall_body(&about, &names, &reason);
            // The known digests change with the history. Repeating a recall must neither make
            // a second one of it, nor lose a digest.
            let recall_slug = open_recall_slug(sources, &about, &body)?;
            let mut digests = signed_digests(sources, &recall_slug)?;
            digests.extend(history.digests(&names));
            set_digests(&mut body, digests);
            vec![new_recall(recall_slug, body, &today)]
        }
        (None, Some(text)) => {
            let names = history.parse(&versions).ok();
            let is_meant = |recall: &Recall| is_selected(recall, &versions, names.as_ref());
            let roots = cleared(sources, &snapshot, slug, is_meant, &text)?;
            if roots.is_empty() {
                return Err(Failure::new(
                    ErrorCode::NotFound,
                    msg!("error-not_found-open_recall", ref = name),
                ));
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
        }
    }
    Plan::new(sources, snapshot.clone(), next, change_set)
}

/// Checks that our entry `slug`, which errors call `name`, can be recalled for `versions`.
fn require_recallable(leaf: &Leaf, versions: &[&str], name: &str) -> Result<(), Failure> {
    if !schema::by_name(leaf.kind()).is_some_and(|schema| schema.adoptable) {
        return Err(usage(msg!("error-usage-recall_kind", ref = name)));
    }
    if !versions.is_empty() && leaf.kind() != Kind::Asset.name() {
        return Err(usage(msg!("error-usage-recall_versions", ref = name)));
    }
    Ok(())
}

fn usage(message: Message) -> Failure {
    Failure::new(ErrorCode::Usage, message)
}

fn versions_flag() -> Cause {
    Cause::Flag {
        flag: "--versions".to_owned(),
    }
}

/// Returns the recall of what a thief has published as `forged` in place of our `honest` entry. If
/// the thief has left no asset, it covers all versions.
pub fn theft_recall(
    about: &EntryRef,
    forged: Option<&Entry>,
    honest: Option<&Entry>,
    today: Date,
) -> Vec<u8> {
    let ours = honest.map(Entry::known_releases).unwrap_or_default();

    let mut names = VersionNames::default();
    let mut digests = Vec::new();
    for release in &forged_releases(forged, honest) {
        // Readers drop an invalid version.
        let version = name_of(release).parse::<Version>();
        names.add_exactly(version.as_ref().map_or(FIRST_EDITION, Version::as_str));
        if ours.iter().all(|our| our.digest != release.digest) {
            digests.extend(release.digest);
        }
    }

    let mut body = recall_body(about, &names, THEFT_REASON);
    set_digests(&mut body, digests);
    let today = Tree::from(today.to_string());
    let mut root = new_recall(recall_slug(about, &body), body, &today);
    root.insert("modified", today);
    Tree::Map(root).encode()
}

/// Returns the releases that the asset `forged` offers or lists, except those of our `honest` entry.
pub fn forged_releases(forged: Option<&Entry>, honest: Option<&Entry>) -> Vec<Release> {
    let Some(forged) = forged.filter(|entry| entry.kind() == Some(Kind::Asset)) else {
        return Vec::new();
    };
    let ours = honest.map(Entry::known_releases).unwrap_or_default();
    let is_ours = |release: &Release| {
        ours.iter().any(|our| {
            let has_other_files = our
                .digest
                .zip(release.digest)
                .is_some_and(|(our, their)| our != their);
            name_of(our) == name_of(release) && !has_other_files
        })
    };

    // The thief can state any digest, but the manifest shows which files are on offer.
    let has_other_files = forged.manifest() != honest.and_then(Entry::manifest);
    let theirs = forged.known_releases().into_iter().enumerate();
    theirs
        .filter(|(index, release)| (*index == 0 && has_other_files) || !is_ours(release))
        .map(|(_, release)| release)
        .collect()
}

fn recall_body(about: &EntryRef, names: &VersionNames, reason: &str) -> TreeMap {
    let mut body = TreeMap::default();
    body.insert("about", about.to_tree());
    body.insert("reason", german_text(reason));
    if !names.as_slice().is_empty() {
        let versions = names.as_slice().iter().cloned().map(Tree::from);
        body.insert("versions", Tree::List(versions.collect()));
    }
    body
}

/// Returns the digests in our recall `slug`, if that is published.
fn signed_digests(sources: &PlanSources, slug: &str) -> Result<Vec<Digest>, Failure> {
    let slug: Slug = slug.parse().map_err(Failure::internal)?;
    let entry = sources.published(&slug)?;
    let recall = entry.as_ref().and_then(Entry::recall);
    Ok(recall.map(|recall| recall.digests()).unwrap_or_default())
}

fn set_digests(body: &mut TreeMap, digests: Vec<Digest>) {
    if !digests.is_empty() {
        let items = distinct(digests)
            .into_iter()
            .take(DIGESTS_MAX)
            .map(Tree::from);
        body.insert(DIGESTS_FIELD, Tree::List(items.collect()));
    }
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

/// Whether an all-clear for the `typed` versions lifts `recall`, which must then name no others.
fn is_selected(recall: &Recall, typed: &[&str], parsed: Option<&VersionNames>) -> bool {
    let is_named = |name: &String| {
        parsed.is_some_and(|parsed| match name.strip_prefix('=') {
            Some(version) => parsed.covers(version),
            None => parsed.as_slice().contains(name),
        })
    };
    typed.is_empty() || (!recall.versions.is_empty() && recall.versions.iter().all(is_named))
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
