//! `recall`: warns the users of one of our entries, or gives the all-clear.

use jiff::civil::Date;
use kreisnetz_api::Problem;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{ApiResponse, PublishData, RecallRequest, Warning};
use kreisnetz_catalog::Position;
use kreisnetz_entries::entry::Conformance;
use kreisnetz_entries::entry::{Entry, EntryRef};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::person;
use kreisnetz_entries::schema::ValidationContext;
use kreisnetz_entries::schema::{self, VERSION};
use kreisnetz_entries::tree::{Tree, TreeMap};
use kreisnetz_entries::{Slug, text};
use kreisnetz_identity::Digest;
use kreisnetz_replica::derived::KnownPublisher;

use super::plan::Plan;
use super::{Announce, Authoring, PlanSources, View};
use crate::plan::ChangeSet;
use kreisnetz_home::store::read_failure;
use kreisnetz_replica::derived::{is_version_range, may_cover};

/// Maximum number of bytes of the recalled entry's slug that are reused in the slug of the recall.
const STEM_BYTES_MAX: usize = 46;

impl<N: Announce> Authoring<N> {
    /// Publishes or lifts a recall of one of our entries. A dry run only returns the plan.
    ///
    /// # Errors
    ///
    /// - `usage` unless the request has exactly one of a reason and an all-clear text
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

/// Returns warnings about likely mistakes in a recall's version numbers.
fn version_warnings(
    sources: &PlanSources,
    request: &RecallRequest,
) -> Result<Vec<Warning>, Failure> {
    let slug = request.slug.rsplit('/').next().unwrap_or_default();
    let (Ok(slug), Some(_)) = (slug.parse::<Slug>(), &request.reason) else {
        return Ok(Vec::new());
    };

    let names = request.versions.iter().map(|name| name.trim());
    let unclear = names.clone().filter(|name| !is_version_range(name));
    let mut warnings: Vec<Warning> = unclear
        .map(|name| Warning::new("recall_notation", Some(name.to_owned())))
        .collect();

    let entry = sources.published(&slug)?;
    let is_asset = entry.as_ref().and_then(Entry::kind) == Some(Kind::Asset);
    if is_asset && request.versions.is_empty() {
        warnings.push(Warning::new("recall_covers_fix", Some(slug.to_string())));
    }
    if let Some(current) = entry.as_ref().and_then(Entry::content_version)
        && !request.versions.is_empty()
        && !names.clone().any(|name| may_cover(name, current))
    {
        warnings.push(Warning::new("recall_not_current", Some(current.to_owned())));
    }
    Ok(warnings)
}

pub(super) fn plan(
    sources: &PlanSources,
    request: &RecallRequest,
    next: Position,
) -> Result<Plan, Failure> {
    let view = sources.view();
    let own = view
        .derived
        .publisher(&view.own())
        .ok_or(ErrorCode::NotInitialised)?;
    let county = own.slug();
    let slug = view.own_slug(&request.slug)?;
    let name = format!("{county}/{slug}");

    let mut versions: Vec<&str> = request.versions.iter().map(|name| name.trim()).collect();
    versions.sort_unstable();
    versions.dedup();
    let words = |text: &Option<String>| {
        text.as_deref()
            .map(text::normalise)
            .filter(|text| !text.is_empty())
    };
    let today = Tree::from(sources.clock.today().to_string());
    let roots = match (words(&request.reason), words(&request.all_clear)) {
        (Some(reason), None) => {
            reject_personal_data("--reason", &reason)?;
            require_recallable(sources, &view, &slug, &versions, &name)?;
            let about = EntryRef::any_version(view.own(), slug).with_ags(own.identity.ags());
            vec![new_recall(&about, &versions, &reason, &today)]
        }
        (None, Some(text)) => {
            reject_personal_data("--all-clear", &text)?;
            let roots = cleared(sources, &view, slug, &versions, &text)?;
            if roots.is_empty() {
                return Err(Failure::new(ErrorCode::NotFound)
                    .detail("open_recall")
                    .with("ref", &name));
            }
            roots
        }
        _ => return Err(usage("recall_text", &name)),
    };

    let mut change_set = ChangeSet {
        warnings: version_warnings(sources, request)?,
        ..ChangeSet::default()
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
    Plan::new(sources, view.clone(), next, change_set)
}

/// Checks that our entry `slug`, which errors call `name`, can be recalled for `versions`.
fn require_recallable(
    sources: &PlanSources,
    view: &View,
    slug: &Slug,
    versions: &[&str],
    name: &str,
) -> Result<(), Failure> {
    let reader = &sources.store_view.reader;
    let leaf = reader.leaf(&view.own(), slug).map_err(read_failure)?;
    let leaf = leaf.ok_or_else(|| Failure::new(ErrorCode::NotFound).with("ref", name))?;
    if !schema::by_name(leaf.kind()).is_some_and(|schema| schema.adoptable) {
        return Err(usage("recall_kind", name));
    }
    if !versions.is_empty() && leaf.kind() != Kind::Asset.name() {
        return Err(usage("recall_versions", name));
    }
    Ok(())
}

fn usage(detail: &str, name: &str) -> Failure {
    Failure::new(ErrorCode::Usage)
        .detail(detail)
        .with("ref", name)
}

/// Returns the recall of a version that was published with a stolen key, or of all versions.
pub fn theft_recall(about: &EntryRef, version: Option<&str>, today: Date) -> Vec<u8> {
    let reason = "Diese Fassung wurde mit einem entwendeten Schlüssel veröffentlicht und stammt nicht von uns. Bitte verwenden Sie ihre Dateien nicht.";
    let today = Tree::from(today.to_string());
    let mut root = new_recall(about, version.as_slice(), reason, &today);
    root.insert("modified", today);
    Tree::Map(root).encode()
}

/// Builds a recall entry. Its slug is derived from its content, so repeating a recall changes
/// nothing.
fn new_recall(about: &EntryRef, versions: &[&str], reason: &str, today: &Tree) -> TreeMap {
    let mut body = TreeMap::default();
    body.insert("about", about.to_tree());
    body.insert("reason", german_text(reason));
    if !versions.is_empty() {
        let names = versions.iter().copied().map(Tree::from);
        body.insert("versions", Tree::List(names.collect()));
    }
    let body = Tree::Map(body);

    let stem = about.slug().as_str();
    let stem = stem[..stem.len().min(STEM_BYTES_MAX)].trim_end_matches('-');
    let digest = Digest::of(&body.encode()).to_string();
    let slug = format!("rueckruf-{stem}-{}", &digest[..8]);

    TreeMap::from_iter([
        ("v", Tree::Uint(VERSION)),
        ("kind", Tree::from(Kind::Recall.name())),
        ("slug", Tree::from(slug)),
        ("issued", today.clone()),
        ("body", body),
    ])
}

/// Returns our active recalls of `slug`, each updated with `text` as its all-clear message. A
/// non-empty `versions` selects only the recalls that affect no other versions.
fn cleared(
    sources: &PlanSources,
    view: &View,
    slug: Slug,
    versions: &[&str],
    text: &str,
) -> Result<Vec<TreeMap>, Failure> {
    let mut roots = Vec::new();
    let subject = (view.own(), slug);
    for recall in view.derived.recalls_of(&subject, &view.membership) {
        let (author, recall_slug) = &recall.entry;
        let is_named = |name: &String| versions.contains(&name.as_str());
        let is_selected = versions.is_empty()
            || (!recall.versions.is_empty() && recall.versions.iter().all(is_named));
        if is_selected
            && !recall.is_cleared
            && *author == view.own()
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

/// Rejects a text that contains a personal name or a phone number. A recall cannot be edited later.
fn reject_personal_data(flag: &str, text: &str) -> Result<(), Failure> {
    let number = || Some(text[person::find_phone_numbers(text).into_iter().next()?].to_owned());
    match person::name_in_text(text).or_else(number) {
        Some(found) => Err(Failure::new(ErrorCode::Usage)
            .detail("personal_note")
            .with("flag", flag)
            .with("value", found)),
        None => Ok(()),
    }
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
