//! `adopt`: declares that this county uses another publisher's entry, or a mirror.
//!
//! This module only signs the adoption. The node fetches the files beforehand.
//!
//! An adoption in the browser does not wait for the files, because a clerk's declaration of
//! interest must not fail while a holder is offline.

use std::ops::RangeInclusive;
use std::path::PathBuf;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::Language;
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{
    AdoptData, AdoptRequest, ApiResponse, HeldRelease, PublishData, UntrustedText, Warning,
};
use kreisnetz_catalog::Position;
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::Slug;
use kreisnetz_entries::entry::{Entry, EntryRef, ManifestSummary};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::reference::EntryName;
use kreisnetz_entries::reference::Pin;
use kreisnetz_entries::schema::FieldName;
use kreisnetz_entries::vocabulary::{STAGE, Stage};
use kreisnetz_home::store::read_failure;
use kreisnetz_replica::EntryState;
use kreisnetz_replica::LiveEntry;
use kreisnetz_replica::Resolved;
use kreisnetz_replica::Scope;
use kreisnetz_replica::Snapshot;
use kreisnetz_replica::derived::{self, KnownPublisher, LocalRelease, successor_chain};
use kreisnetz_replica::load_revision;
use kreisnetz_store::StoreReader;
use toml::Table;

use crate::editing::Values;
use crate::plan::{Plan, VersionInUse};
use crate::planner::Planner;
use crate::{Announce, Authoring, PlanSources, draft_text, form_values};

mod product;

/// Default language for showing an asset's requirements.
const LANGUAGE: &str = "de";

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
    /// Files that the publisher currently offers.
    offered_files: Option<ManifestSummary>,
    licence: Option<String>,
    /// Requirements that an adopter must meet.
    needs: Option<String>,
    /// The private record of the version.
    local_release: LocalRelease,
    /// Why the version must not be taken.
    refusal: Option<Failure>,
    discontinued: bool,
}

/// A version of an entry, as far as it is known.
struct AdoptedVersion {
    about: EntryRef,
    name: Option<String>,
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
            version: None,
            version_public: false,
            offered: None,
            digest: String::new(),
            stage,
            is_document: self.is_document,
            adoption_ref,
            files: Vec::new(),
            total_bytes: 0,
            fetched_bytes: 0,
            resumed_bytes: 0,
            holders: Vec::new(),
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
    /// Returns what the store knows about `version`.
    fn load(
        sources: &PlanSources,
        snapshot: &Snapshot,
        version: AdoptedVersion,
        is_public: bool,
    ) -> Result<Self, Failure> {
        let AdoptedVersion { about, name } = version;
        // Only the files of the adopted version are relevant.
        let entry = load_entry(sources, &about)?
            .filter(|entry| name.is_none() || entry.content_version() == name.as_deref());
        let is_exact = entry
            .as_ref()
            .is_some_and(|entry| entry.content_version() == name.as_deref());

        let in_use = derived::VersionInUse {
            pin: about.pin(),
            name: name.clone(),
        };
        let local_release = LocalRelease::of_version(in_use, &sources.store_view.db)?;
        let refusal = snapshot.refusal(&entry_key_of(&about), &local_release)?;

        Ok(Self {
            about,
            is_public,
            is_exact,
            version: name,
            offered: None,
            files: entry.and_then(|entry| entry.manifest()),
            offered_files: None,
            licence: None,
            needs: None,
            local_release,
            refusal,
            discontinued: false,
        })
    }

    /// Adds what the publisher's `current` entry offers and requires.
    fn add_offer(&mut self, current: &Entry, language: &str) {
        self.discontinued = current.is_discontinued();
        if !self.discontinued {
            self.offered = current.content_version().map(str::to_owned);
            self.offered_files = current.manifest();
        }
        if let Some(asset) = current.asset() {
            self.licence = asset.licence().map(str::to_owned);
            self.needs = asset
                .requirements()
                .and_then(|needs| needs.best(language))
                .map(|(_, text)| text.to_owned());
        }
    }

    /// Whether the publisher has replaced the adopted files. A version number need not show that.
    fn has_earlier_files(&self) -> bool {
        self.files.is_some() && self.offered_files.is_some() && self.files != self.offered_files
    }

    /// Whether the published adoption pins the version in use.
    const fn is_pinned_publicly(&self) -> bool {
        self.is_public && self.is_exact
    }

    /// Sets the fields `about` and `version` of an adoption.
    fn set_fields(&self, db: &StoreReader, fields: &mut Table) {
        let mut about = self.about.clone();
        if !self.is_pinned_publicly() {
            about = about.with_pin(None);
        }
        fields.insert("about".into(), draft_text::about(db, &about).into());

        fields.remove("version");
        if self.is_public
            && let Some(version) = &self.version
        {
            fields.insert("version".into(), version.clone().into());
        }
    }

    /// Returns the warnings about the entry `name` that matter to `adoption`.
    fn warnings(&self, name: &str, adoption: &Entry) -> Vec<Warning> {
        let mut warnings = Vec::new();
        let is_ended = stage_of(adoption) == Some(Stage::Ended);
        if self.discontinued && !is_ended {
            warnings.push(Warning::new(msg!("warning-discontinued", where = name)));
        }
        if self.has_earlier_files() && !is_ended {
            warnings.push(Warning::new(msg!("warning-earlier_files", where = name)));
        }
        if self.refusal.is_some() && !is_ended {
            warnings.push(Warning::new(msg!("warning-objection", where = name)));
        }
        warnings
    }

    /// Fills in the parts of `data` that concern the adopted version.
    fn describe(&self, data: &mut AdoptData) {
        data.version = self.version.as_deref().map(UntrustedText::from);
        data.version_public = self.is_public;
        data.licence = self.licence.as_deref().map(UntrustedText::from);
        data.needs = self.needs.as_deref().map(UntrustedText::from);

        let offered = self.offered.as_deref().map(UntrustedText::from);
        if data.version.is_some() && data.version != offered {
            data.offered = offered;
        }
        if let Some((_, digest)) = self.about.pin() {
            data.digest = digest.to_string();
        }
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
    let selection = select(&planner, request, values)?;
    check_estimate(selection.before.as_ref(), request)?;

    let planned = add(&mut planner, request, selection, values, folder)?;
    Ok((planner.finish()?, planned))
}

/// Adds the adoption of `selection` to the plan.
fn add(
    planner: &mut Planner<'_>,
    request: &AdoptRequest,
    selection: Selection,
    values: &Values,
    folder: Option<PathBuf>,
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
        target.set_fields(&sources.store_view.db, &mut fields);
    }

    let slug = match &before {
        Some(before) => before.slug().clone(),
        None => planner.slug_for(&fields)?,
    };
    let checked = planner.check_fields(slug.as_str(), &slug, &fields, folder)?;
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
            if request.update || advances(before.as_ref(), &adoption) {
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
            let mut others = snapshot.local_releases_named(name);
            others
                .retain(|(_, held)| held.release().name() != target.local_release.release().name());
            earlier = snapshot.describe_local_releases(&others);
        }
        // An adoption that knows nothing of its version adds nothing to the record.
        if target.local_release != LocalRelease::default() {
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
        return Err(Failure::new(ErrorCode::Usage, msg!("error-usage-estimate"))
            .hint(msg!("hint-usage-estimate")));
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
    let mut resolved = snapshot.resolve_text(input, Scope::Exact)?;
    // An adoption follows the county to its current identity, even if it names a version.
    resolved.key = snapshot.derived.current_key(&resolved.named);
    if resolved.reference.publisher().is_none() && sources.published(&resolved.key.slug)?.is_none()
    {
        return Err(snapshot.malformed(input));
    }
    if let Some(selection) = product::select(planner, &resolved.key, request, values)? {
        return Ok(selection);
    }

    let known = provider(snapshot, &resolved.key, request)?;
    let entry_key = resolved.key.clone();
    let name = snapshot.name(&entry_key);

    let before = existing_adoption(planner, &entry_key, values)?;
    let target = select_version(
        sources,
        snapshot,
        known,
        &resolved,
        before.as_ref(),
        request,
        &name,
    )?;

    let mut defaults = Values::new();
    if before.is_none() {
        // A document needs no introduction.
        let stage = if snapshot.solutions().of_entry(&entry_key).is_document() {
            Stage::Operation
        } else {
            Stage::Interest
        };
        defaults.insert("stage".to_owned(), stage.value().to_owned());
    }
    Ok(Selection {
        defaults,
        product: None,
        entry: Some((name, target)),
        before,
    })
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

/// Returns the publisher of the entry `key`, if we may adopt from it.
fn provider<'a>(
    snapshot: &'a Snapshot,
    key: &EntryKey,
    request: &AdoptRequest,
) -> Result<&'a KnownPublisher, Failure> {
    if key.publisher == snapshot.own_id() {
        return Err(Failure::new(
            ErrorCode::Usage,
            msg!("error-usage-own_entry", ref = request.reference),
        ));
    }

    // An adoption can still be ended after its publisher has lapsed or was blocked.
    let is_ending = stage(request) == Some(Stage::Ended)
        && snapshot
            .derived
            .adoptions_by(snapshot.own_id())
            .any(|(about, _)| about == key);
    match snapshot.derived.publisher(&key.publisher) {
        Some(known) if is_ending || snapshot.membership.is_member_or_own(&key.publisher) => {
            Ok(known)
        }
        _ => Err(snapshot.admission_failure(&key.publisher)),
    }
}

/// Returns the entry and version that we have already adopted. `before` is the existing adoption.
fn existing_version(
    sources: &PlanSources,
    snapshot: &Snapshot,
    before: &Entry,
) -> Result<Option<AdoptedVersion>, Failure> {
    let mut own = snapshot.derived.adoptions_by(snapshot.own_id());
    let adoption = own.find(|(_, adoption)| adoption.slug == *before.slug());
    let about = before.adoption().and_then(|view| view.about().cloned());
    let Some(((_, adoption), about)) = adoption.zip(about) else {
        return Ok(None);
    };
    let in_use = snapshot.derived.local_releases.version_in_use(adoption);
    // Only a published pin implies the version. A private one may just date the adoption.
    let pinned = load_entry(sources, &about)?;
    let pinned = pinned.as_ref().and_then(Entry::content_version);
    let name = in_use.name.or(pinned.map(str::to_owned));
    let about = about.with_pin(in_use.pin);
    Ok(Some(AdoptedVersion { about, name }))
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
    snapshot: &Snapshot,
    known: &KnownPublisher,
    resolved: &Resolved,
    before: Option<&Entry>,
    request: &AdoptRequest,
    name: &str,
) -> Result<AdoptionTarget, Failure> {
    let publisher = known.identity.publisher();
    let reference = &resolved.reference;
    let existing = match before {
        Some(before) => existing_version(sources, snapshot, before)?,
        None => None,
    };
    let is_public = request
        .publish_version
        .unwrap_or(before.is_some_and(states_version));

    let state = snapshot.stored_entry(&resolved.key)?;
    // An existing adoption can still be changed or ended.
    if !matches!(state, EntryState::Live(_) | EntryState::Damaged)
        && let Some(mut version) = existing
    {
        if let Some(pin) = reference.pin() {
            version.name = Some(pin.version().to_owned());
        }
        return AdoptionTarget::load(sources, snapshot, version, is_public);
    }

    let LiveEntry { leaf, entry, .. } = snapshot.require_live(resolved, state)?;
    let current = EntryRef::new(publisher, leaf.slug().clone(), leaf.rev(), entry.digest())
        .with_ags(known.identity.ags());
    if !entry.schema().is_some_and(|schema| schema.adoptable) {
        return Err(Failure::new(
            ErrorCode::Usage,
            msg!("error-usage-not_adoptable", ref = name, kind = %entry.kind_name()),
        ));
    }

    let offered = entry.content_version();
    let newest = known.head.as_ref().map_or(0, |head| head.seq);
    let pinned = reference
        .pin()
        .map(|pin| resolve_pin(pin, offered, leaf.rev()..=newest))
        .transpose();
    let pinned = pinned.map_err(|version| {
        Failure::new(
            ErrorCode::NotFound,
            msg!("error-not_found-version", ref = name, %version),
        )
    })?;

    let takes_offer = pinned.map_or(request.update, |pinned| pinned == offered);
    if takes_offer
        && !request.allow_older
        && let Some(existing) = &existing
    {
        reject_older(snapshot, existing, &current, &entry)?;
    }

    let version = match existing {
        Some(existing) if pinned.is_none() && !request.update => {
            keep_version(sources, snapshot, existing, current, &entry)?
        }
        _ => AdoptedVersion {
            about: current,
            name: pinned.unwrap_or(offered).map(str::to_owned),
        },
    };

    let mut target = AdoptionTarget::load(sources, snapshot, version, is_public)?;
    target.add_offer(&entry, request.lang.map(Language::tag).unwrap_or(LANGUAGE));
    Ok(target)
}

/// Fails if `entry`, to which `current` refers, offers an older version than the `existing` one.
fn reject_older(
    snapshot: &Snapshot,
    existing: &AdoptedVersion,
    current: &EntryRef,
    entry: &Entry,
) -> Result<(), Failure> {
    // A successor numbers its releases anew.
    if snapshot.derived.resolve(&existing.about) == entry_key_of(current)
        && let Some(in_use) = &existing.name
        && let Some(offered) = entry.content_version()
        && entry.is_older(offered, in_use)
    {
        return Err(Failure::new(
            ErrorCode::Usage,
            msg!("error-usage-older", %offered, version = %in_use),
        )
        .hint(msg!("hint-usage-older")));
    }
    Ok(())
}

fn entry_key_of(about: &EntryRef) -> EntryKey {
    EntryKey::new(about.publisher(), about.slug().clone())
}

/// Returns the version for an adoption that is not updated. `current` refers to `entry`, which may
/// have taken the place of the adopted one.
fn keep_version(
    sources: &PlanSources,
    snapshot: &Snapshot,
    existing: AdoptedVersion,
    current: EntryRef,
    entry: &Entry,
) -> Result<AdoptedVersion, Failure> {
    let AdoptedVersion { about, name } = existing;
    let offered = entry.content_version();

    // The adoption follows a succession. Unless the successor has the version that the county runs,
    // the version is unknown, so that every recall applies.
    if snapshot.derived.resolve(&about) != entry_key_of(&current) {
        let name = name.filter(|name| Some(name.as_str()) == offered);
        return Ok(AdoptedVersion {
            about: current,
            name,
        });
    }
    if about.publisher() == current.publisher() {
        return Ok(AdoptedVersion { about, name });
    }

    // If a new identity's entry has the same version and files, the adoption moves to it
    // automatically.
    let is_copy = load_entry(sources, &about)?.is_some_and(|before| {
        name.as_deref().or(before.content_version()) == offered
            && before.manifest() == entry.manifest()
    });
    let about = if is_copy { current } else { about };
    Ok(AdoptedVersion { about, name })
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
    load_revision(&sources.store_view.db, &digest).map_err(read_failure)
}
