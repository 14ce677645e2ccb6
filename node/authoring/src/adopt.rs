//! `adopt`: declares that this county uses another publisher's entry, or a mirror.
//!
//! This module only signs the adoption. The command `adopt` fetches the files beforehand.
//!
//! An adoption in the browser does not wait for the files, because a clerk's declaration of
//! interest must not fail while a holder is offline.

use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::{Language, msg};
use kreisnetz_api::{
    AdoptData, AdoptRequest, ApiResponse, HeldRelease, PublishData, ReleaseLabel, UntrustedText,
    Warning, WarningKind,
};
use kreisnetz_catalog::Position;
use kreisnetz_entries::entry::{Entry, EntryRef, ManifestSummary};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::reference::EntryName;
use kreisnetz_entries::schema::FieldName;
use kreisnetz_entries::vocabulary::{STAGE, Stage};
use kreisnetz_entries::{EntryKey, Slug};
use kreisnetz_replica::derived::{LocalRelease, successor_chain};
use kreisnetz_replica::{EntryState, LiveEntry, Resolved, Scope, Snapshot};
use toml::Table;

use crate::editing::Values;
use crate::plan::{Plan, VersionInUse};
use crate::planner::{Planner, Uploads};
use crate::{Announce, Authoring, PlanSources, draft_text, form_values};

mod product;

/// What a request adopts.
pub(crate) struct Selection {
    /// Our published adoption of it.
    pub(crate) before: Option<Entry>,
    /// The values that a new adoption starts with.
    pub(crate) defaults: Values,
    /// The field `product` of a new adoption of a mirror.
    pub(crate) product: Option<Table>,
    /// `county/slug` of the entry and its version, unless the request is about a product.
    pub(crate) entry: Option<(EntryName, AdoptionTarget)>,
}

/// The release of an entry to adopt.
pub(crate) struct AdoptionTarget {
    about: EntryRef,
    /// The private record of the release.
    local_release: LocalRelease,
    label: ReleaseLabel,
    /// The release on offer, if it is another one.
    offered: Option<ReleaseLabel>,
    /// Whether the county has chosen this release over an offer that precedes it.
    is_ahead: bool,
    /// The release that was in use, if this one precedes it.
    given_up: Option<ReleaseLabel>,
    /// The last release that was saved here, if a first adoption assumes one that was not.
    saved_instead: Option<ReleaseLabel>,
    /// The files to fetch before signing.
    files: Option<ManifestSummary>,
    licence: Option<String>,
    /// Requirements that an adopter must meet.
    needs: Option<String>,
    /// Why the release must not be taken.
    refusal: Option<Failure>,
    discontinued: bool,
}

pub(crate) struct PlannedAdoption {
    /// The other releases that are recorded when the adoption is updated.
    earlier: Vec<HeldRelease>,
    slug: Slug,
    adoption: Entry,
    is_document: bool,
    entry: Option<(EntryName, AdoptionTarget)>,
}

impl<N: Announce> Authoring<N> {
    /// Publishes an adoption. A dry run only returns the plan.
    ///
    /// If the adoption already exists, only the fields set in the request are changed.
    ///
    /// # Errors
    ///
    /// - `usage` if the entry is our own work
    /// - `not_found`, `withdrawn`, `recalled`, `ambiguous`, `not_admitted`, and the errors of
    ///   [`publish`](Self::publish)
    pub async fn adopt(&self, request: AdoptRequest) -> Result<ApiResponse<AdoptData>, Failure> {
        let dry_run = request.dry_run;
        let shown = request.shown.clone();
        let make_plan = move |sources: &PlanSources, next| {
            plan(sources, &request, &values(&request), None, next)
        };
        let (plan, planned, signed) = self.apply(dry_run, shown, make_plan).await?;
        let adoption_ref = EntryName::new(&plan.snapshot.own_publisher()?.slug, &planned.slug);
        let published = self.report(plan, signed, dry_run, None).await?;

        let data = planned.into_data(adoption_ref, published.data);
        let mut response = self.sources.respond(data);
        response.warnings = published.warnings;
        Ok(response)
    }
}

impl PlannedAdoption {
    /// Describes the adoption, before any file is fetched.
    fn into_data(self, adoption_ref: EntryName, publication: PublishData) -> AdoptData {
        let stage = stage_of(&self.adoption).unwrap_or(Stage::Interest);
        let mut data = AdoptData {
            reference: adoption_ref.clone(),
            product: self.adoption.product().map(|product| product.name.into()),
            release: ReleaseLabel::default(),
            offered: None,
            manifest: None,
            stage,
            is_document: self.is_document,
            adoption_ref,
            files: Vec::new(),
            total_bytes: 0,
            fetched_bytes: 0,
            resumed_bytes: 0,
            holders: Vec::new(),
            out_of_touch: false,
            to: None,
            licence: None,
            needs: None,
            update: None,
            earlier: self.earlier,
            publication,
        };
        if let Some((reference, target)) = self.entry {
            data.reference = reference;
            target.describe(&mut data);
        }
        data
    }
}

impl AdoptionTarget {
    /// Returns what the store knows about `local_release`.
    fn load(
        snapshot: &Snapshot,
        about: EntryRef,
        local_release: LocalRelease,
    ) -> Result<Self, Failure> {
        let key = entry_key_of(&about);
        let entry = snapshot.signed_files(&key, &local_release)?;
        Ok(Self {
            about,
            label: snapshot.label(&key, &local_release)?,
            offered: None,
            is_ahead: false,
            given_up: None,
            saved_instead: None,
            files: entry.as_ref().and_then(Entry::manifest),
            licence: entry.as_ref().and_then(Entry::licence).map(str::to_owned),
            needs: None,
            refusal: snapshot.refusal(&key, &local_release)?,
            discontinued: false,
            local_release,
        })
    }

    /// Adds what the publisher offers and requires now.
    fn add_offer(
        &mut self,
        snapshot: &Snapshot,
        live: &LiveEntry<'_>,
        language: Language,
    ) -> Result<(), Failure> {
        self.discontinued = live.entry.is_discontinued();
        if !self.label.is_known() || !self.local_release.differs_from(&live.to_local()) {
            self.licence = live.entry.licence().map(str::to_owned);
        } else if let Some(offer) = snapshot.offer(live)? {
            self.offered =
                Some(snapshot.label(&live.key(), &offer)?).filter(ReleaseLabel::is_known);
            self.is_ahead = snapshot.is_ahead(&self.local_release, &live.key())?;
        }
        let needs = live
            .entry
            .asset()
            .and_then(|asset| asset.requirements()?.best(language.tag()));
        self.needs = needs.map(|(_, text)| text.to_owned());
        Ok(())
    }

    /// Returns the warnings about the entry `name` that matter to `adoption`.
    fn warnings(&self, name: &str, adoption: &Entry) -> Vec<Warning> {
        let mut warnings = Vec::new();
        let is_ended = stage_of(adoption) == Some(Stage::Ended);
        if self.discontinued && !is_ended {
            warnings.push(Warning::new(msg!("warning-discontinued", where = name)));
        } else if let Some(offered) = &self.offered
            && !is_ended
            && !self.is_ahead
        {
            warnings.push(Warning::new(
                msg!("warning-other_offer", where = name, release = offered.name()),
            ));
        }
        if let Some(saved) = &self.saved_instead {
            warnings.push(Warning::of_kind(
                WarningKind::SavedInstead,
                msg!(
                    "warning-saved_instead",
                    release = self.label.name(),
                    saved = saved.name(),
                    ref = format!("{name}@{}", saved.pin())
                ),
            ));
        }
        if let Some(later) = &self.given_up {
            warnings.push(Warning::new(msg!(
                "warning-going_back",
                release = self.label.name(),
                later = later.name()
            )));
        }
        if self.refusal.is_some() && !is_ended {
            warnings.push(Warning::new(msg!("warning-objection", where = name)));
        }
        warnings
    }

    /// Fills in the parts of `data` that concern the adopted version.
    fn describe(&self, data: &mut AdoptData) {
        data.release = self.label.clone();
        data.offered = self.offered.clone();
        data.manifest = self
            .local_release
            .manifest()
            .map(|digest| digest.to_string());
        data.licence = self.licence.as_deref().map(UntrustedText::from);
        data.needs = self.needs.as_deref().map(UntrustedText::from);

        // An ended adoption needs no files.
        if data.stage != Stage::Ended {
            data.total_bytes = self.files.as_ref().map_or(0, ManifestSummary::bytes);
        }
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
        ("summary.de", &request.summary),
        ("description.de", &request.note),
        ("stage", &request.stage),
        ("provider", &request.provider),
        ("operating_model", &request.operating_model),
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

/// Plans an adoption with `values` as the changed fields. `request` says what is adopted, and `uploads`
/// are the adoption's own files.
pub(crate) fn plan(
    sources: &PlanSources,
    request: &AdoptRequest,
    values: &Values,
    uploads: Option<Uploads>,
    next: Position,
) -> Result<(Plan, PlannedAdoption), Failure> {
    let mut planner = Planner::new(sources, next)?;
    let selection = select(&planner, request, values)?;
    check_estimate(selection.before.as_ref(), request)?;

    let planned = add(&mut planner, request, selection, values, uploads)?;
    Ok((planner.finish()?, planned))
}

/// Adds the adoption of `selection` to the plan.
fn add(
    planner: &mut Planner<'_>,
    request: &AdoptRequest,
    selection: Selection,
    values: &Values,
    uploads: Option<Uploads>,
) -> Result<PlannedAdoption, Failure> {
    let sources = planner.sources;
    let Selection {
        before,
        defaults,
        product,
        mut entry,
    } = selection;

    let mut values = values.clone();
    for (name, value) in defaults {
        values.entry(name).or_insert(value);
    }

    let mut fields = planner.fields(before.as_ref());
    form_values::patch(Kind::Adoption, &mut fields, &values);
    if let Some(product) = product {
        fields.insert("product".into(), product.into());
    }
    if let Some((_, target)) = &entry {
        fields.insert(
            "about".into(),
            draft_text::about(&sources.store_view.db, &target.about).into(),
        );
    }

    let slug = match &before {
        Some(before) => before.slug().clone(),
        None => planner.slug_for(&fields)?,
    };
    let checked = planner.check_fields(slug.as_str(), &slug, &fields, uploads)?;
    let Some(adoption) = checked.entry.clone() else {
        return Err(crate::planner::invalid(checked.problems));
    };
    let problems = planner.accept(checked);
    planner.set.problems.extend(problems);

    let mut earlier = Vec::new();
    if let Some((name, target)) = &mut entry {
        if let Some(refusal) = &target.refusal
            && !request.despite_recall
        {
            let existing = before
                .as_ref()
                .and_then(|before| existing_release(&planner.snapshot, before));
            let is_release_known = target.local_release.release.is_some();
            let changes_release = is_release_known
                && existing.is_some_and(|(_, held)| held.digest() != target.local_release.digest());
            if request.update || changes_release || advances(before.as_ref(), &adoption) {
                return Err(refusal.clone());
            }
            // Correcting or ending an adoption needs no consent, and no files.
            target.files = None;
        }
        let warnings = &mut planner.set.warnings;
        warnings.extend(target.warnings(name, &adoption));
        warnings.extend(left_behind(
            &planner.snapshot,
            before.as_ref(),
            &target.about,
        ));

        if request.update {
            let snapshot = &planner.snapshot;
            let key = entry_key_of(&target.about);
            let recorded = &snapshot.derived.local_releases;
            let others: Vec<_> = recorded
                .of_entry(&key, &snapshot.derived)
                .into_iter()
                .filter(|held| held.digest() != target.local_release.digest())
                .filter(|held| !held.is_placeholder())
                .map(|held| (key.clone(), held.clone()))
                .collect();
            earlier = snapshot.describe_local_releases(&others)?;
        }
        // An adoption that knows nothing of its version adds nothing to the record.
        if target.local_release.revision.is_some() {
            planner.set.versions.push(VersionInUse {
                entry_key: entry_key_of(&target.about),
                local_release: target.local_release.clone(),
                is_assumed: false,
            });
        }
    }

    Ok(PlannedAdoption {
        is_document: planner.snapshot.adopts_document(&adoption),
        earlier,
        slug,
        adoption,
        entry,
    })
}

/// One mark says whether both amounts are estimates. Fails if `request` would change it for an
/// amount that it does not give.
fn check_estimate(before: Option<&Entry>, request: &AdoptRequest) -> Result<(), Failure> {
    let Some(costs) = before.and_then(Entry::costs) else {
        return Ok(());
    };
    let kept = match (&request.cost_once, &request.cost_year) {
        (Some(_), None) => costs.yearly(),
        (None, Some(_)) => costs.once(),
        _ => None,
    };
    if kept.is_some() && costs.is_estimate() != request.estimate {
        return Err(failure!("error-usage-estimate").hint(msg!("hint-usage-estimate")));
    }
    Ok(())
}

/// Whether `adoption` begins or resumes a use, or moves it to a later stage without ending it.
fn advances(before: Option<&Entry>, adoption: &Entry) -> bool {
    let old = before.and_then(stage_of);
    let new = stage_of(adoption);
    new != Some(Stage::Ended) && (old < new || old == Some(Stage::Ended))
}

/// Returns a warning if the adoption moves to the successor `about`. The county may still run the
/// old entry.
fn left_behind(snapshot: &Snapshot, before: Option<&Entry>, about: &EntryRef) -> Option<Warning> {
    let derived = &snapshot.derived;
    let old = derived.resolve(before?.adoption()?.about()?);
    if old == derived.resolve(about) {
        return None;
    }
    let name = snapshot.name(&old);
    Some(Warning::new(msg!("warning-adoption_moved", where = name)))
}

/// Finds what `request` adopts, and our adoption of it.
pub(crate) fn select(
    planner: &Planner<'_>,
    request: &AdoptRequest,
    values: &Values,
) -> Result<Selection, Failure> {
    let sources = planner.sources;
    let snapshot = &planner.snapshot;
    let input = request.reference.as_str();
    let resolved = snapshot.resolve_text(input, Scope::Exact)?;
    if resolved.reference.publisher().is_none() && sources.published(&resolved.key.slug)?.is_none()
    {
        return Err(snapshot.malformed(input));
    }
    if let Some(selection) = product::select(planner, &resolved.key, request, values)? {
        return Ok(selection);
    }

    require_provider(snapshot, &resolved, request)?;
    let entry_key = resolved.key.clone();
    let name = snapshot.name(&entry_key);

    let before = existing_adoption(planner, &entry_key, values)?;
    let mut defaults = Values::new();
    if before.is_none() {
        defaults = initial_values(snapshot, &entry_key);
    }

    let typed = values
        .get(FieldName::Stage.as_str())
        .or(defaults.get(FieldName::Stage.as_str()));
    let stage = typed.and_then(|label| parse_stage(label));
    let stage = stage.or(before.as_ref().and_then(stage_of));
    let target = select_release(snapshot, &resolved, before.as_ref(), request, stage)?;
    Ok(Selection {
        defaults,
        product: None,
        entry: Some((name, target)),
        before,
    })
}

/// Returns the values that a new adoption of the entry or the mirror `key` starts with.
fn initial_values(snapshot: &Snapshot, key: &EntryKey) -> Values {
    // A document needs no introduction.
    let stage = if snapshot.solutions().of_entry(key).is_document() {
        Stage::Operation
    } else {
        Stage::Interest
    };
    Values::from([("stage".to_owned(), stage.value().to_owned())])
}

/// Returns our adoption of `entry_key`, or else the one that moves to it.
fn existing_adoption(
    planner: &Planner<'_>,
    entry_key: &EntryKey,
    values: &Values,
) -> Result<Option<Entry>, Failure> {
    let snapshot = &planner.snapshot;
    let mut adoptions = snapshot.derived.adoptions_by(snapshot.own_id());
    if let Some((_, adoption)) = adoptions.find(|(about, _)| *about == entry_key)
        && let Some(entry) = planner.sources.published(&adoption.slug)?
    {
        return Ok(Some(entry));
    }
    adoption_of_predecessor(planner, entry_key, values)
}

/// Returns our adoption of an entry that names `successor` as its successor. Adopting the successor
/// moves that adoption, with its stage, costs and experience.
///
/// Returns `None` if `values` have another stage: the county then tries the successor beside the
/// entry that it uses.
fn adoption_of_predecessor(
    planner: &Planner<'_>,
    successor: &EntryKey,
    values: &Values,
) -> Result<Option<Entry>, Failure> {
    let derived = &planner.snapshot.derived;
    let wanted = values
        .get(FieldName::Stage.as_str())
        .and_then(|label| parse_stage(label));
    for (entry_key, adoption) in derived.adoptions_by(planner.snapshot.own_id()) {
        let has_other_stage = wanted.is_some_and(|stage| stage != adoption.stage);
        if adoption.names_product() || adoption.stage == Stage::Ended || has_other_stage {
            continue;
        }
        let db = &planner.sources.store_view.db;
        if successor_chain(derived, db, entry_key)?.contains(successor) {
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

/// Checks that we may adopt from the publisher of `resolved`.
fn require_provider(
    snapshot: &Snapshot,
    resolved: &Resolved,
    request: &AdoptRequest,
) -> Result<(), Failure> {
    let key = &resolved.key;
    if key.publisher == snapshot.own_id() {
        snapshot.require_leaf(resolved)?;
        return Err(failure!("error-usage-own_entry", ref = request.reference));
    }

    // An adoption can still be ended after its publisher has lapsed or was blocked.
    let is_ending = stage(request) == Some(Stage::Ended)
        && snapshot
            .derived
            .adoptions_by(snapshot.own_id())
            .any(|(about, _)| about == key);
    if is_ending || snapshot.membership.is_member_or_own(&key.publisher) {
        return Ok(());
    }
    Err(snapshot.admission_failure(&key.publisher))
}

/// Returns the entry and the release that our adoption `before` means.
fn existing_release(snapshot: &Snapshot, before: &Entry) -> Option<(EntryRef, LocalRelease)> {
    let mut own = snapshot.derived.adoptions_by(snapshot.own_id());
    let (_, adoption) = own.find(|(_, adoption)| adoption.slug == *before.slug())?;
    let held = snapshot.derived.local_releases.adopted(adoption);
    Some((
        before.adoption()?.about()?.clone(),
        held.cloned().unwrap_or_default(),
    ))
}

/// Selects the release for an adoption that gets `stage`. An existing adoption keeps its release by default.
fn select_release(
    snapshot: &Snapshot,
    resolved: &Resolved,
    before: Option<&Entry>,
    request: &AdoptRequest,
    stage: Option<Stage>,
) -> Result<AdoptionTarget, Failure> {
    let existing = before.and_then(|before| existing_release(snapshot, before));
    let is_pinned = resolved.pin().is_some();
    let state = snapshot.stored_entry(&resolved.key)?;
    let is_gone = !matches!(state, EntryState::Live(_) | EntryState::Damaged);
    // Even if the entry is gone, an existing adoption of it can still be changed or ended.
    if is_gone
        && !is_pinned
        && let Some((about, held)) = existing
    {
        return AdoptionTarget::load(snapshot, about, held);
    }

    let live = snapshot.require_live(resolved, state)?;
    if !live.entry.schema().is_some_and(|schema| schema.adoptable) {
        return Err(
            failure!("error-usage-not_adoptable", ref = live.reference(), kind = %live.entry.kind_name()),
        );
    }
    let key = live.key();
    let current =
        EntryRef::new(key.publisher, key.slug.clone()).with_ags(live.known.identity.ags());

    let chooses_release = match &existing {
        Some((about, held)) if !is_pinned => {
            // Mere interest has recorded no release, so there is none to keep.
            let lacks_release = before.and_then(stage_of) == Some(Stage::Interest)
                && stage != Some(Stage::Ended)
                && held.revision.is_none()
                && snapshot.offer(&live)?.is_some();
            let is_ahead =
                snapshot.derived.resolve(about) == key && snapshot.is_ahead(held, &key)?;
            lacks_release || (request.update && !is_ahead)
        }
        _ => true,
    };
    let is_mere_interest =
        stage == Some(Stage::Interest) && request.no_files && !request.update && !is_pinned;

    let mut target = match existing {
        Some((about, held)) if !chooses_release => {
            keep_release(snapshot, about, held, current, &live)?
        }
        existing => {
            let chosen = snapshot.require_pinned(resolved, live.clone())?;
            let mut target = AdoptionTarget::load(snapshot, current, chosen.to_local())?;
            if is_mere_interest && chosen.release.is_some() {
                target.local_release = LocalRelease::default();
                target.label = ReleaseLabel::default();
            }
            let needs_offer = target.local_release.release.is_some() && !is_pinned;
            if needs_offer && !request.despite_recall && snapshot.history(&key)?.are_all_aside() {
                return Err(snapshot.nothing_on_offer(&key));
            }
            if !is_pinned && !request.update {
                target.saved_instead = saved_instead(snapshot, &key, &target.local_release)?;
            }
            // A step back to an earlier release can only be recognised within one entry, because a
            // successor numbers its releases anew.
            if let Some((about, held)) = existing
                && snapshot.derived.resolve(&about) == key
                && chosen
                    .release
                    .is_some_and(|chosen| held.follows(&chosen.release))
            {
                target.given_up = Some(snapshot.label(&key, &held)?);
            }
            target
        }
    };
    target.add_offer(snapshot, &live, request.lang)?;
    // Correcting an adoption must not depend on files that perhaps nobody keeps any more.
    if !chooses_release && target.local_release.differs_from(&live.to_local()) {
        target.files = None;
    }
    Ok(target)
}

/// Returns the last release of `key` that was saved here, unless `chosen` was saved too.
fn saved_instead(
    snapshot: &Snapshot,
    key: &EntryKey,
    chosen: &LocalRelease,
) -> Result<Option<ReleaseLabel>, Failure> {
    let mut saved = snapshot
        .derived
        .local_releases
        .of_entry(key, &snapshot.derived);
    saved.retain(|held| held.has_files && held.release.is_some());
    if chosen.release.is_none() || saved.iter().any(|held| held.digest() == chosen.digest()) {
        return Ok(None);
    }
    saved
        .last()
        .map(|held| snapshot.label(key, held))
        .transpose()
}

fn entry_key_of(about: &EntryRef) -> EntryKey {
    EntryKey::new(about.publisher(), about.slug().clone())
}

/// Returns the target of an adoption that is not updated. `current` refers to `live`, which may have
/// taken the place of the adopted entry `about`.
fn keep_release(
    snapshot: &Snapshot,
    about: EntryRef,
    held: LocalRelease,
    current: EntryRef,
    live: &LiveEntry<'_>,
) -> Result<AdoptionTarget, Failure> {
    let key = live.key();
    if entry_key_of(&about) == key {
        return AdoptionTarget::load(snapshot, about, held);
    }

    // The adoption moves to a successor, or to a new identity, that has what the county runs.
    let release = match held.digest() {
        Some(manifest) => snapshot.listed_release(&key, &manifest)?,
        None => live.release.clone(),
    };
    if let Some(copy) = snapshot.with_release(live.clone(), release)?.live()
        && !held.differs_from(&copy.to_local())
    {
        return AdoptionTarget::load(snapshot, current, copy.to_local());
    }
    if snapshot.derived.resolve(&about) == key {
        return AdoptionTarget::load(snapshot, about, held);
    }
    // It follows a succession in any case. The release is then unknown, so that every recall applies.
    AdoptionTarget::load(snapshot, current, LocalRelease::default())
}
