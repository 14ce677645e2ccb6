//! `adopt`: declares that this county uses another publisher's entry or an outside product.
//!
//! This module only signs the adoption. The node fetches the files beforehand.

use std::ops::RangeInclusive;
use std::path::PathBuf;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{AdoptData, AdoptRequest, ApiResponse, Warning};
use kreisnetz_catalog::{Content, Leaf, Position};
use kreisnetz_entries::Slug;
use kreisnetz_entries::entry::{Entry, EntryRef, ManifestSummary};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::reference::{Pin, Reference};
use kreisnetz_entries::vocabulary::{STAGE, Stage};
use kreisnetz_home::store::read_failure;
use kreisnetz_query::naming_failure;
use kreisnetz_replica::derived::{KnownPublisher, RECALL, Subject, successor_chain};

use crate::desk::Values;
use crate::plan::{Plan, VersionInUse};
use crate::planner::Planner;
use crate::{Announce, Authoring, PlanSources, View, draft_text, form_values};

mod product;

/// Default language for showing an asset's requirements.
const LANGUAGE: &str = "de";

/// What a request adopts.
pub(crate) struct Selection {
    /// Our published adoption of it.
    pub(crate) before: Option<Entry>,
    /// The values that a new adoption starts with.
    pub(crate) defaults: Values,
    /// `county/slug` of the entry and its version, unless the request is about a product.
    pub(crate) entry: Option<(String, AdoptionTarget)>,
}

/// The version of an entry to adopt.
pub(crate) struct AdoptionTarget {
    /// Reference to the adopted entry, with its version if known.
    about: EntryRef,
    /// Whether the published adoption reveals which version is in use.
    is_public: bool,
    /// Whether the reference points to the exact version in use.
    is_exact: bool,
    /// Adopted version, if known.
    version: Option<String>,
    /// Version that the publisher currently offers.
    offered: Option<String>,
    files: Option<ManifestSummary>,
    licence: Option<String>,
    /// Requirements that an adopter must meet.
    needs: Option<String>,
    /// Whether the publisher has recalled the version.
    recalled: bool,
    discontinued: bool,
}

pub(crate) struct PlannedAdoption {
    slug: Slug,
    adoption: Entry,
    entry: Option<(String, AdoptionTarget)>,
}

impl<N: Announce> Authoring<N> {
    /// Publishes an adoption. A dry run only returns the plan.
    ///
    /// If the adoption already exists, only the fields set in the request are changed. If its stage
    /// is `operation`, its confirmation date is renewed too.
    ///
    /// # Errors
    ///
    /// - `usage` if the entry is our own
    /// - `missing_input` if a product has no name
    /// - `not_found`, `withdrawn`, `recalled`, `ambiguous`, `not_admitted`, and the errors of
    ///   [`publish`](Self::publish)
    pub async fn adopt(&self, request: AdoptRequest) -> Result<ApiResponse<AdoptData>, Failure> {
        let dry_run = request.dry_run;
        let shown = request.shown.clone();
        let make_plan = move |sources: &PlanSources, next| {
            plan(sources, &request, &values(&request), None, next).map_err(|failure| {
                sources
                    .view()
                    .suggester(&sources.store_view.reader)
                    .add_suggestions(&request.reference, failure)
            })
        };
        let (plan, planned, signed) = self.apply(dry_run, shown, make_plan).await?;
        let adoption_ref = format!("{}/{}", plan.view.own_publisher()?.slug, planned.slug);
        let published = self.report(plan, signed, dry_run, None).await?;

        let (reference, target) = planned.entry.unzip();
        let text = |field: fn(&AdoptionTarget) -> &Option<String>| {
            Some(field(target.as_ref()?).as_deref()?.into())
        };
        let version = text(|target| &target.version);
        let stage = stage_of(&planned.adoption).unwrap_or(Stage::Interest);
        // An ended adoption needs no files.
        let files = if stage == Stage::Ended {
            None
        } else {
            target.as_ref().and_then(|target| target.files.as_ref())
        };
        let pin = target.as_ref().and_then(|target| target.about.pin());

        let mut response = self.sources.respond(AdoptData {
            reference: reference.unwrap_or_else(|| adoption_ref.clone()),
            product: planned
                .adoption
                .product()
                .map(|product| product.name.into()),
            offered: text(|target| &target.offered)
                .filter(|offered| version.is_some() && version.as_ref() != Some(offered)),
            version_public: target.as_ref().is_some_and(|target| target.is_public),
            digest: pin.map_or_else(String::new, |(_, digest)| digest.to_string()),
            total_bytes: files.map_or(0, ManifestSummary::bytes),
            licence: text(|target| &target.licence),
            needs: text(|target| &target.needs),
            publication: published.data,
            files: Vec::new(),
            fetched_bytes: 0,
            resumed_bytes: 0,
            holders: Vec::new(),
            to: None,
            version,
            stage,
            adoption_ref,
        });
        response.warnings = published.warnings;
        Ok(response)
    }
}

/// Returns the flags of `request` as form values. An empty value removes its field.
fn values(request: &AdoptRequest) -> Values {
    let has_amount = request.cost_once.is_some() || request.cost_year.is_some();
    let estimate = if request.estimate {
        Some("true")
    } else {
        has_amount.then_some("")
    };
    let flags = [
        ("product.name", &request.title),
        ("product.vendor", &request.vendor),
        ("summary.de", &request.summary),
        ("description.de", &request.note),
        ("stage", &request.stage),
        ("provider", &request.provider),
        ("operating_model", &request.operating_model),
        ("procurement", &request.procurement),
        ("contract_until", &request.contract_until),
        ("costs.once", &request.cost_once),
        ("costs.yearly", &request.cost_year),
        ("costs.estimate", &estimate.map(str::to_owned)),
        ("costs.covers.de", &request.covers),
        (
            "effort_days",
            &request.effort_days.map(|days| days.to_string()),
        ),
    ];

    let flags = flags
        .into_iter()
        .filter_map(|(name, value)| Some((name.to_owned(), value.clone()?)));
    let tasks = request
        .tasks
        .iter()
        .enumerate()
        .map(|(row, task)| (format!("tasks[{row}]"), task.clone()));
    flags.chain(tasks).collect()
}

/// Plans an adoption with `values` as the changed fields. `request` says what is adopted, and `folder`
/// holds the adoption's own files.
pub(crate) fn plan(
    sources: &PlanSources,
    request: &AdoptRequest,
    values: &Values,
    folder: Option<PathBuf>,
    next: Position,
) -> Result<(Plan, PlannedAdoption), Failure> {
    let mut planner = Planner::new(sources, next)?;
    let Selection {
        before,
        defaults,
        entry,
    } = select(&planner, request, values)?;

    let mut values = values.clone();
    for (name, value) in defaults {
        values.entry(name).or_insert(value);
    }
    if let Some((name, _)) = &entry
        && form_values::parts(&values, "product").next().is_some()
    {
        planner
            .set
            .warnings
            .push(Warning::new("product_ignored", Some(name.clone())));
        values.retain(|name, _| !form_values::is_within(name, "product"));
    }

    let mut fields = planner.fields(before.as_ref());
    form_values::patch(Kind::Adoption, &mut fields, &values);
    if let Some((_, target)) = &entry {
        let mut about = target.about.clone();
        if !target.is_public || !target.is_exact {
            about = about.with_pin(None);
        }
        let about = draft_text::about(&sources.store_view.reader, &about);
        fields.insert("about".into(), about.into());
        fields.remove("version");
        if target.is_public
            && let Some(version) = &target.version
        {
            fields.insert("version".into(), version.clone().into());
        }
    }

    // An adoption that is signed again right after a release would show who has updated.
    if !request.update && !request.reference.contains('@') {
        fields.insert(
            "confirmed_on".into(),
            sources.clock.today().to_string().into(),
        );
    }

    let slug = match &before {
        Some(before) => before.slug().clone(),
        None => planner.slug_for(&fields)?,
    };
    if before.is_none() && entry.is_none() {
        product::suggest(&mut planner, &values);
    }
    let checked = planner.check_fields(slug.as_str(), &slug, &fields, folder)?;
    let Some(adoption) = checked.entry.clone() else {
        return Err(crate::planner::invalid(checked.problems));
    };
    planner.set.problems = planner.accept(checked);

    if let Some((name, target)) = &entry {
        let old = before.as_ref().and_then(stage_of);
        let new = stage_of(&adoption);
        let is_ended = new == Some(Stage::Ended);
        if target.recalled
            && !is_ended
            && (old < new || old == Some(Stage::Ended))
            && !request.despite_recall
        {
            return Err(Failure::new(ErrorCode::Recalled).with("ref", name));
        }

        let warnings = &mut planner.set.warnings;
        if target.discontinued && !is_ended {
            warnings.push(Warning::new("discontinued", Some(name.clone())));
        }
        if target.recalled {
            warnings.push(Warning::new("recalled", Some(name.clone())));
        }

        warnings.extend(left_behind(&planner.view, before.as_ref(), &target.about));

        // What the adoption states needs no record.
        planner.set.version = (!target.is_public || !target.is_exact).then(|| VersionInUse {
            adoption: slug.clone(),
            about: target.about.clone(),
            name: if target.is_public {
                None
            } else {
                target.version.clone()
            },
        });
    }

    let planned = PlannedAdoption {
        slug,
        adoption,
        entry,
    };
    Ok((planner.finish()?, planned))
}

/// Returns the warnings for an adoption that moves to the successor `about`. The county may still
/// run the old entry, but no longer hears of it.
fn left_behind(view: &View, before: Option<&Entry>, about: &EntryRef) -> Vec<Warning> {
    let derived = &view.derived;
    let Some(old) = before.and_then(|before| Some(derived.resolve(before.adoption()?.about()?)))
    else {
        return Vec::new();
    };
    let (publisher, slug) = &old;
    let Some(known) = derived.publisher(publisher) else {
        return Vec::new();
    };
    if old == derived.resolve(about) {
        return Vec::new();
    }

    let name = format!("{}/{slug}", known.slug());
    let mut warnings = vec![Warning::new("adoption_moved", Some(name.clone()))];
    let mut recalls = derived.recalls_of(&old, &view.membership);
    if recalls.any(|recall| !recall.is_cleared) {
        warnings.push(Warning::new("recalled", Some(name)));
    }
    warnings
}

/// Finds the product or the entry that `request` is about.
pub(crate) fn select(
    planner: &Planner<'_>,
    request: &AdoptRequest,
    values: &Values,
) -> Result<Selection, Failure> {
    if let Some(selection) = product::find(planner, request, values)? {
        return Ok(selection);
    }

    let sources = planner.sources;
    let view = &planner.view;
    let input = request.reference.as_str();
    let malformed = || {
        Failure::new(ErrorCode::Usage)
            .detail("reference")
            .with("ref", input)
    };
    let reference: Reference = input.parse().map_err(|_| malformed())?;
    if reference.publisher().is_none() && sources.published(reference.slug())?.is_none() {
        return Err(malformed());
    }

    let (subject, known) = resolve_provider(view, &reference, input, request)?;
    let (_, slug) = &subject;
    let name = format!("{}/{slug}", known.slug());
    let reference: Reference = match reference.pin() {
        Some(pin) => format!("{slug}@{}", pin.version()).parse(),
        None => slug.as_str().parse(),
    }
    .map_err(Failure::internal)?;

    let mut adoptions = view.derived.adoptions.by_adopter(view.own());
    let before = match adoptions.find(|(about, _)| **about == subject) {
        Some((_, adoption)) => sources.published(&adoption.slug)?,
        None => None,
    };
    let before = match before {
        Some(before) => Some(before),
        None => adoption_of_predecessor(planner, &subject, values)?,
    };
    let target = select_version(
        sources,
        view,
        known,
        &reference,
        before.as_ref(),
        request,
        &name,
    )?;

    let mut defaults = Values::new();
    if before.is_none() {
        defaults.insert("stage".to_owned(), Stage::Interest.value().to_owned());
    }
    Ok(Selection {
        defaults,
        entry: Some((name, target)),
        before,
    })
}

/// Returns our adoption of an entry that names `successor` as its successor. Adopting the successor
/// moves that adoption, with its stage, costs and experience.
///
/// Returns `None` if `values` have another stage: the county then tries the successor beside the
/// entry that it uses.
fn adoption_of_predecessor(
    planner: &Planner<'_>,
    successor: &Subject,
    values: &Values,
) -> Result<Option<Entry>, Failure> {
    let derived = &planner.view.derived;
    let wanted = values.get("stage").and_then(|label| parse_stage(label));
    for (subject, adoption) in derived.adoptions.by_adopter(planner.view.own()) {
        let has_other_stage = wanted.is_some_and(|stage| stage != adoption.stage);
        if adoption.is_product() || adoption.stage == Stage::Ended || has_other_stage {
            continue;
        }
        let reader = &planner.sources.store_view.reader;
        if successor_chain(derived, reader, subject)?.contains(successor) {
            return planner.sources.published(&adoption.slug);
        }
    }
    Ok(None)
}

fn stage(request: &AdoptRequest) -> Option<Stage> {
    parse_stage(request.stage.as_deref()?)
}

fn parse_stage(label: &str) -> Option<Stage> {
    Stage::from_value(STAGE.by_label(label)?.value)
}

fn stage_of(entry: &Entry) -> Option<Stage> {
    Some(entry.adoption()?.stage())
}

fn resolve_provider<'v>(
    view: &'v View,
    reference: &Reference,
    input: &str,
    request: &AdoptRequest,
) -> Result<(Subject, &'v KnownPublisher), Failure> {
    let own_entry_error = || {
        Failure::new(ErrorCode::Usage)
            .detail("own_entry")
            .with("ref", input)
    };
    let name = reference.publisher().ok_or_else(own_entry_error)?;
    let (id, known) = view
        .membership
        .resolve(&view.derived, name)
        .map_err(|error| naming_failure(name, error))?;
    let (id, slug) = view
        .derived
        .resolve_subject(&(id, reference.slug().clone()));
    let known = view.derived.publisher(&id).unwrap_or(known);
    if id == view.own() {
        return Err(own_entry_error());
    }

    let subject = (id, slug);
    // An adoption can still be ended after its publisher has lapsed or was blocked.
    let is_ending = stage(request) == Some(Stage::Ended)
        && view
            .derived
            .adoptions
            .by_adopter(view.own())
            .any(|(about, _)| *about == subject);
    if view.membership.is_member_or_own(&id) || is_ending {
        Ok((subject, known))
    } else {
        Err(view.membership.admission_failure(&id, &known.slug()))
    }
}

/// Returns the entry and version that we have already adopted. `before` is the existing adoption.
fn existing_version(
    sources: &PlanSources,
    view: &View,
    before: &Entry,
) -> Result<Option<(EntryRef, Option<String>)>, Failure> {
    let mut own = view.derived.adoptions.by_adopter(view.own());
    let adoption = own.find(|(_, adoption)| adoption.slug == *before.slug());
    let about = before.adoption().and_then(|view| view.about().cloned());
    let Some(((_, adoption), about)) = adoption.zip(about) else {
        return Ok(None);
    };
    let in_use = view.derived.versions.of(adoption);
    // Only a published pin implies the version. A private one may just date the adoption.
    let pinned = load_entry(sources, &about)?;
    let pinned = pinned.as_ref().and_then(Entry::content_version);
    let name = in_use.name.or(pinned.map(str::to_owned));
    Ok(Some((about.with_pin(in_use.pin), name)))
}

/// Whether `entry` is an adoption that specifies which version is in use.
fn states_version(entry: &Entry) -> bool {
    entry.adoption().is_some_and(|view| {
        view.version().is_some() || view.about().is_some_and(|about| about.pin().is_some())
    })
}

/// Selects the version of an entry to adopt. An existing adoption keeps its version by default.
fn select_version(
    sources: &PlanSources,
    view: &View,
    known: &KnownPublisher,
    reference: &Reference,
    before: Option<&Entry>,
    request: &AdoptRequest,
    name: &str,
) -> Result<AdoptionTarget, Failure> {
    let publisher = known.identity.publisher();
    let missing = || Failure::new(ErrorCode::NotFound).with("ref", name);
    let existing = match before {
        Some(before) => existing_version(sources, view, before)?,
        None => None,
    };
    let is_public = request
        .publish_version
        .unwrap_or(before.is_some_and(states_version));
    let target = |about: EntryRef, version: Option<String>| {
        // Only the files of the adopted version are relevant.
        let entry = load_entry(sources, &about)?
            .filter(|entry| version.is_none() || entry.content_version() == version.as_deref());
        Ok::<_, Failure>(AdoptionTarget {
            is_public,
            is_exact: entry
                .as_ref()
                .is_some_and(|entry| entry.content_version() == version.as_deref()),
            files: entry.and_then(|entry| entry.manifest()),
            about,
            version,
            offered: None,
            licence: None,
            needs: None,
            recalled: false,
            discontinued: false,
        })
    };

    let unpinned = EntryRef::any_version(publisher, reference.slug().clone());
    let unpinned = unpinned.with_ags(known.identity.ags());
    let leaf = sources
        .store_view
        .reader
        .leaf(&publisher, reference.slug())
        .map_err(read_failure)?;
    // An adoption can still be ended after a recovery has dropped the entry without a tombstone.
    let dropped = || Leaf::withdrawn(reference.slug().clone(), String::new(), 0, String::new());
    let leaf = leaf
        .or_else(|| existing.is_some().then(dropped))
        .ok_or_else(missing)?;
    let digest = match leaf.content() {
        Content::Live { digest, .. } => *digest,
        Content::Withdrawn { reason } => {
            let recalled = reason == RECALL;
            // An existing adoption can still be ended or confirmed.
            if let Some((about, version)) = existing {
                let named = reference.pin().map(|pin| pin.version().to_owned());
                let target = target(about, named.or(version))?;
                return Ok(AdoptionTarget { recalled, ..target });
            }
            return Err(Failure::new(ErrorCode::Withdrawn)
                .detail("reason")
                .with("ref", name)
                .with("reason", reason));
        }
    };

    let current = unpinned.with_pin(Some((leaf.rev(), digest)));
    let entry = load_entry(sources, &current)?.ok_or_else(missing)?;
    if !entry.schema().is_some_and(|schema| schema.adoptable) {
        return Err(Failure::new(ErrorCode::Usage)
            .detail("not_adoptable")
            .with("ref", name)
            .with("kind", entry.kind_name()));
    }

    let offered = entry.content_version();
    let newest = known.head.as_ref().map_or(0, |head| head.seq);
    let pinned = reference
        .pin()
        .map(|pin| resolve_pin(pin, offered, leaf.rev()..=newest))
        .transpose();
    let pinned = pinned.map_err(|version| {
        Failure::new(ErrorCode::NotFound)
            .detail("version")
            .with("ref", name)
            .with("version", version)
    })?;

    let uses_current = pinned.is_some() || request.update;
    let subject = (publisher, reference.slug().clone());
    let kept = if uses_current { None } else { existing };
    let (about, version) = match kept {
        // The adoption follows a handover. Unless the successor has the version that the county
        // runs, the version is unknown, so that every recall applies.
        Some((about, version)) if view.derived.resolve(&about) != subject => (
            current,
            version.filter(|version| Some(version.as_str()) == offered),
        ),
        // If a successor county's entry has the same version and files, the adoption moves to it
        // automatically.
        Some((about, version)) if about.publisher() != publisher => {
            let is_copy = load_entry(sources, &about)?.is_some_and(|before| {
                version.as_deref().or(before.content_version()) == offered
                    && before.manifest() == entry.manifest()
            });
            (if is_copy { current } else { about }, version)
        }
        Some(existing) => existing,
        None => (current, pinned.unwrap_or(offered).map(str::to_owned)),
    };

    let recalled = view
        .derived
        .recalls_of(&subject, &view.membership)
        .any(|recall| recall.affects(version.as_deref().or(offered)));
    let asset = entry.asset();
    let needs = asset.as_ref().and_then(|asset| asset.requirements());
    let discontinued = entry.is_discontinued();
    Ok(AdoptionTarget {
        offered: if discontinued {
            None
        } else {
            offered.map(str::to_owned)
        },
        licence: asset
            .as_ref()
            .and_then(|asset| asset.licence())
            .map(str::to_owned),
        needs: needs
            .and_then(|needs| needs.best(request.lang.as_deref().unwrap_or(LANGUAGE)))
            .map(|(_, text)| text.to_owned()),
        recalled,
        discontinued,
        ..target(about, version)?
    })
}

/// Resolves `pin` to a version name. A sequence number in `seqs` resolves to `offered`, the name of
/// the entry's current version.
///
/// # Errors
///
/// Any other `pin` is rejected if the entry has no version name, or if `pin` is numeric and
/// `offered` is not. The error is the text of `pin`.
fn resolve_pin<'a>(
    pin: &'a Pin,
    offered: Option<&'a str>,
    seqs: RangeInclusive<u64>,
) -> Result<Option<&'a str>, &'a str> {
    let is_number = |version: &str| version.bytes().all(|b| b.is_ascii_digit());
    match offered {
        Some(offered) if offered == pin.version() => Ok(Some(offered)),
        offered if pin.seq().is_some_and(|seq| seqs.contains(&seq)) => Ok(offered),
        Some(offered) if is_number(offered) || !is_number(pin.version()) => Ok(Some(pin.version())),
        _ => Err(pin.version()),
    }
}

/// Loads the entry version that `about` refers to, if that version is stored.
fn load_entry(sources: &PlanSources, about: &EntryRef) -> Result<Option<Entry>, Failure> {
    let Some((_, digest)) = about.pin() else {
        return Ok(None);
    };
    let bytes = sources.store_view.reader.entry(&digest);
    let Some(bytes) = bytes.map_err(read_failure)? else {
        return Ok(None);
    };
    Entry::parse(&bytes)
        .map(Some)
        .map_err(|_| Failure::new(ErrorCode::StoreDamaged).with("ref", about.slug()))
}
