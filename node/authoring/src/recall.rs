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
use kreisnetz_replica::derived::{KnownPublisher, VersionNames, covers_precisely};

use super::plan::Plan;
use super::{Announce, Authoring, PlanSources, View};
use crate::plan::ChangeSet;
use kreisnetz_home::store::read_failure;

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

/// Says which releases of the asset `entry` a recall of `names` covers.
fn coverage(entry: &Entry, names: &VersionNames) -> Vec<Warning> {
    let covers = |version: &str| {
        names.precise.is_empty()
            || names
                .precise
                .iter()
                .any(|name| covers_precisely(name, version))
    };
    let mut covered = known_versions(entry);
    covered.retain(|version| covers(version));

    let mut warnings = Vec::new();
    if !covered.is_empty() {
        warnings.push(Warning::new("recall_covers", Some(covered.join(", "))));
    }
    if names.precise.is_empty() {
        warnings.push(Warning::new(
            "recall_covers_fix",
            Some(entry.slug().to_string()),
        ));
    } else if let Some(current) = entry.content_version()
        && !covers(current)
    {
        warnings.push(Warning::new("recall_not_current", Some(current.to_owned())));
    }
    warnings
}

fn known_versions(entry: &Entry) -> Vec<&str> {
    entry
        .releases()
        .into_iter()
        .map(|(version, _)| version)
        .collect()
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

    let asset = sources
        .published(&slug)?
        .filter(|entry| entry.kind() == Some(Kind::Asset));
    let known = asset.as_ref().map(known_versions).unwrap_or_default();
    let typed = request.versions.iter().flat_map(|names| names.split(','));
    let mut versions: Vec<&str> = typed.map(str::trim).collect();
    let parsed = VersionNames::parse(&versions, &known);

    let mut change_set = ChangeSet::default();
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
            let names = parsed.map_err(|value| {
                usage("recall_notation", &name)
                    .with("flag", "--versions")
                    .with("value", value)
            })?;
            if let Some(asset) = &asset {
                change_set.warnings = coverage(asset, &names);
            }
            let about = EntryRef::any_version(view.own(), slug).with_ags(own.identity.ags());
            vec![new_recall(&about, &names, &reason, &today)]
        }
        (None, Some(text)) => {
            reject_personal_data("--all-clear", &text)?;
            // A recall by 0.10.0 has the names as they were typed.
            let names = parsed.unwrap_or_default();
            versions.extend(names.precise.iter().map(String::as_str));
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
    let wide: Vec<String> = version.into_iter().map(str::to_owned).collect();
    let names = VersionNames {
        precise: wide.clone(),
        wide,
    };
    let mut root = new_recall(about, &names, reason, &today);
    root.insert("modified", today);
    Tree::Map(root).encode()
}

/// Builds a recall entry. Its slug is derived from its content, so repeating a recall changes
/// nothing.
fn new_recall(about: &EntryRef, names: &VersionNames, reason: &str, today: &Tree) -> TreeMap {
    let mut body = TreeMap::default();
    body.insert("about", about.to_tree());
    body.insert("reason", german_text(reason));
    let list = |names: &[String]| Tree::List(names.iter().cloned().map(Tree::from).collect());
    if !names.wide.is_empty() {
        body.insert("versions", list(&names.wide));
    }
    if names.precise != names.wide {
        body.insert("only", list(&names.precise));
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
            || (!recall.versions.is_empty() && recall.names().iter().all(is_named));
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
