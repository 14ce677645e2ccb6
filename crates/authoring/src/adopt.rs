//! `adopt`: declares that this county uses another publisher's entry.
//!
//! This module only signs the adoption. The [`daemon`](crate::daemon) fetches the files beforehand.

use std::ops::RangeInclusive;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{AdoptData, AdoptRequest, ApiResponse, Problem, choice};
use kreisnetz_catalog::{Content, Leaf, Position};
use kreisnetz_entries::Slug;
use kreisnetz_entries::entry::{Conformance, Entry, EntryRef};
use kreisnetz_entries::reference::{Pin, Reference};
use kreisnetz_entries::schema::{Issue, ValidationContext};
use kreisnetz_entries::tree::Tree;
use kreisnetz_entries::vocabulary::{ENDED_REASON, OPERATING_MODEL, STAGE};

use super::adoption::{AdoptOptions, AdoptionTarget, build_entry, previous_stage};
use super::changes::{ChangeSet, published_entry};
use super::plan::Plan;
use super::publish::require_confirmed;
use super::{Announce, Authoring, PlanSources, View};
use kreisnetz_home::store::read_failure;
use kreisnetz_query::naming_failure;
use kreisnetz_replica::derived::{KnownPublisher, RECALL, Subject};
use kreisnetz_replica::files::unconfirmed;
use kreisnetz_replica::storage::PublishedHead;

/// Prefix of adoption slugs.
const PREFIX: &str = "nachnutzung";
/// Maximum slug length.
const SLUG_BYTES_MAX: usize = 64;
/// Default language in which an asset's requirements are shown.
const LANGUAGE: &str = "de";

/// A planned adoption.
#[derive(Clone, Debug)]
struct PlannedAdoption {
    reference: String,
    adoption_ref: String,
    version: Option<String>,
    offered: Option<String>,
    digest: String,
    entry: String,
    stage: String,
    file_bytes: u64,
    undo: Option<String>,
    licence: Option<String>,
    needs: Option<String>,
    recalled: bool,
    discontinued: bool,
    files_unconfirmed: bool,
}

impl<N: Announce> Authoring<N> {
    /// Plans or declares an adoption.
    ///
    /// The stage of a new adoption defaults to `interest`. For an existing adoption, only the
    /// fields set in the request change; in the `operation` stage, the confirmation date is also
    /// renewed.
    ///
    /// # Errors
    ///
    /// `not_found`, `withdrawn`, `recalled`, `ambiguous`, `not_admitted`, and the errors of
    /// [`publish`](Self::publish). `usage` if a value or stage is invalid or the entry is our own.
    /// `missing_input` if a field required by the stage is missing.
    pub async fn adopt(&self, request: AdoptRequest) -> Result<ApiResponse<AdoptData>, Failure> {
        let options = std::sync::Arc::new(AdoptOptions::from_request(&request)?);
        let (input, shown, dry_run) = (
            request.reference.clone(),
            request.shown.clone(),
            request.dry_run,
        );
        let planned = std::sync::Arc::new(std::sync::Mutex::new(None));
        let slot = std::sync::Arc::clone(&planned);
        let make_plan = move |sources: &PlanSources, next: Position| {
            let (plan, planned) = plan(sources, &input, &options, next).map_err(|failure| {
                sources
                    .view()
                    .suggester(&sources.store_view.reader)
                    .add_suggestions(&input, failure)
            })?;
            require_confirmed(shown.as_deref(), || planned.entry.clone())?;
            *slot
                .lock()
                .unwrap_or_else(std::sync::PoisonError::into_inner) = Some(planned);
            Ok(plan)
        };
        let (plan, signed) = self.plan_and_sign(None, dry_run, make_plan).await?;
        let planned = planned
            .lock()
            .unwrap_or_else(std::sync::PoisonError::into_inner)
            .take();
        let planned = planned.ok_or_else(|| Failure::internal("adoption plan is missing"))?;
        Ok(self.adopt_response(&plan, signed.as_ref(), planned, dry_run))
    }

    fn adopt_response(
        &self,
        plan: &Plan,
        signed: Option<&PublishedHead>,
        planned: PlannedAdoption,
        dry_run: bool,
    ) -> ApiResponse<AdoptData> {
        let before = plan.view.derived.head(&plan.view.own());
        let head = signed.map(|signed| &signed.head).or(before);
        let is_preview = dry_run && !plan.changes.is_empty();
        let undo = planned.undo.filter(|_| !plan.changes.is_empty());
        let data = AdoptData {
            version: planned.version.map(Into::into),
            offered: planned.offered.map(Into::into),
            digest: planned.digest,
            entry: planned.entry,
            stage: planned.stage,
            adoption_ref: planned.adoption_ref,
            epoch: head.map_or(plan.next.epoch, |head| head.epoch),
            seq: head
                .filter(|_| !is_preview)
                .map_or(plan.next.seq, |head| head.seq),
            head: head
                .filter(|_| !dry_run)
                .map(|head| head.digest().to_string()),
            files: Vec::new(),
            total_bytes: planned.file_bytes,
            fetched_bytes: 0,
            resumed_bytes: 0,
            holders: Vec::new(),
            to: None,
            undo,
            licence: planned.licence.map(Into::into),
            needs: planned.needs.map(Into::into),
            reference: planned.reference.clone(),
        };
        let mut response = self.sources.respond(data);
        if planned.files_unconfirmed {
            response = response.warn("files_unconfirmed", Some(planned.reference.clone()));
        }
        if planned.discontinued {
            response = response.warn("discontinued", Some(planned.reference.clone()));
        }
        if planned.recalled {
            response = response.warn("recalled", Some(planned.reference));
        }
        response
    }
}

fn plan(
    sources: &PlanSources,
    input: &str,
    options: &AdoptOptions,
    next: Position,
) -> Result<(Plan, PlannedAdoption), Failure> {
    let view = sources.view();
    let own = view
        .derived
        .publisher(&view.own())
        .ok_or(Failure::new(ErrorCode::NotInitialised))?;
    let reference: Reference = input.parse().map_err(|_| {
        Failure::new(ErrorCode::Usage)
            .detail("reference")
            .with("ref", input)
    })?;
    if reference.publisher().is_none()
        && published_entry(&sources.store_view.reader, &view, reference.slug())?.is_none()
    {
        return Err(Failure::new(ErrorCode::Usage)
            .detail("reference")
            .with("ref", input));
    }
    let (subject, known) = resolve_provider(&view, &reference, input, options)?;
    let name = format!("{}/{}", known.slug(), subject.1);
    let reference: Reference = match reference.pin() {
        Some(pin) => format!("{}@{}", subject.1, pin.version()).parse(),
        None => subject.1.as_str().parse(),
    }
    .map_err(Failure::internal)?;

    let existing_slug = view
        .derived
        .adoptions
        .by_adopter(view.own())
        .find(|(about, _)| **about == subject)
        .map(|(_, adoption)| adoption.slug.clone());
    let slug = match &existing_slug {
        Some(slug) => slug.clone(),
        None => free_slug(sources, &view, &subject.1, known)?,
    };
    let before = if existing_slug.is_some() {
        published_entry(&sources.store_view.reader, &view, &slug)?
    } else {
        None
    };
    let adopted = select_version(
        sources,
        &view,
        known,
        &reference,
        before.as_ref(),
        options,
        &name,
    )?;

    let root = build_entry(
        &slug,
        &adopted,
        before.as_ref(),
        options,
        sources.clock.today(),
    )?;
    let entry = Entry::parse(&Tree::Map(root).encode()).map_err(Failure::internal)?;
    validate(&entry, own, &name)?;
    if adopted.recalled && starts_or_advances(before.as_ref(), &entry) && !options.despite_recall {
        return Err(Failure::new(ErrorCode::Recalled).with("ref", &name));
    }
    let mut change_set = ChangeSet::default();
    if before.as_ref() != Some(&entry) {
        change_set.put(&own.slug(), &entry, before.as_ref(), None);
    }
    let manifest = adopted.files.as_ref().map(|files| files.digest());
    let files_unconfirmed = unconfirmed(&sources.store_view.reader, &view.derived)?
        .iter()
        .any(|seen| seen.publisher == adopted.about.publisher() && Some(seen.manifest) == manifest);
    let planned = PlannedAdoption {
        files_unconfirmed,
        adoption_ref: format!("{}/{slug}", own.slug()),
        offered: adopted.offered.filter(|offered| {
            adopted
                .version
                .as_ref()
                .is_some_and(|version| version != offered)
        }),
        version: adopted.version,
        digest: adopted.about.digest().to_string(),
        entry: entry.digest().to_string(),
        stage: entry.state().unwrap_or_default().to_owned(),
        // An ended adoption needs no files.
        file_bytes: adopted
            .files
            .filter(|_| entry.state() != Some("ended") && !files_unconfirmed)
            .map_or(0, |files| files.bytes()),
        undo: match &before {
            None => Some(format!("kreisnetz withdraw {slug} --reason mistake")),
            Some(before) => previous_stage(before, &entry, sources.clock.today())
                .filter(|_| !adopted.recalled)
                .map(|stage| format!("kreisnetz adopt {name} --stage {stage}")),
        },
        licence: adopted.licence,
        needs: adopted.needs,
        recalled: adopted.recalled,
        discontinued: adopted.discontinued && entry.state() != Some("ended"),
        reference: name,
    };
    let plan = Plan::new(sources, view.clone(), next, change_set)?;
    Ok((plan, planned))
}

/// Whether the change starts or restarts an adoption, or advances its stage. Confirming and ending
/// do not count.
fn starts_or_advances(before: Option<&Entry>, after: &Entry) -> bool {
    let stage_index = |entry: &Entry| {
        STAGE
            .values()
            .position(|stage| Some(stage) == entry.state())
    };
    let (old, new) = (before.and_then(stage_index), stage_index(after));
    after.state() != Some("ended")
        && (old.is_none() || old < new || before.and_then(Entry::state) == Some("ended"))
}

/// Resolves a reference to an entry and its publisher.
fn resolve_provider<'v>(
    view: &'v View,
    reference: &Reference,
    input: &str,
    options: &AdoptOptions,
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
    let is_ending = options.stage.as_deref() == Some("ended")
        && (view.derived.adoptions.by_adopter(view.own())).any(|(about, _)| *about == subject);
    if view.membership.is_member_or_own(&id) || is_ending {
        Ok((subject, known))
    } else {
        Err(view.membership.admission_failure(&id, &known.slug()))
    }
}

/// Selects the entry version to adopt. An existing adoption keeps its version by default. The
/// request can change it by pinning a version or asking for an update.
fn select_version(
    sources: &PlanSources,
    view: &View,
    known: &KnownPublisher,
    reference: &Reference,
    before: Option<&Entry>,
    options: &AdoptOptions,
    name: &str,
) -> Result<AdoptionTarget, Failure> {
    let publisher = known.identity.publisher();
    let missing = || Failure::new(ErrorCode::NotFound).with("ref", name);
    let existing = before.and_then(Entry::adoption);
    let existing = existing.map(|adoption| {
        (
            adoption.about().clone(),
            adoption.version().map(str::to_owned),
        )
    });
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
            // An existing adoption can still be ended or confirmed. A new adoption of a recalled
            // entry requires `despite_recall`. It uses the newest version that other adopters
            // signed.
            let others = || {
                (recalled && options.despite_recall)
                    .then(|| {
                        newest_adopted(view, &(publisher, reference.slug().clone()), leaf.rev())
                    })
                    .flatten()
            };
            if let Some((about, version)) = existing.or_else(|| others().map(|about| (about, None)))
            {
                let entry = load_entry(sources, &about)?;
                let version = version.or_else(|| {
                    entry
                        .as_ref()
                        .and_then(Entry::content_version)
                        .map(str::to_owned)
                });
                let files = entry
                    .as_ref()
                    .and_then(Entry::asset)
                    .and_then(|asset| asset.manifest());
                return Ok(AdoptionTarget {
                    about,
                    version,
                    offered: None,
                    files,
                    licence: None,
                    needs: None,
                    recalled,
                    discontinued: false,
                });
            }
            let slug = if recalled {
                ErrorCode::Recalled
            } else {
                ErrorCode::Withdrawn
            };
            return Err(Failure::new(slug)
                .detail("reason")
                .with("ref", name)
                .with("reason", reason));
        }
    };
    let current = EntryRef::new(publisher, reference.slug().clone(), leaf.rev(), digest)
        .with_ags(known.identity.ags());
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
    // If the successor's entry has the same version and files, the adoption moves to it
    // automatically.
    let is_copy = match &existing {
        Some((about, version)) if about.publisher() != publisher => {
            let files = |entry: &Entry| entry.asset()?.manifest();
            load_entry(sources, about)?.is_some_and(|before| {
                version.as_deref().or(before.content_version()) == offered
                    && files(&before) == files(&entry)
            })
        }
        _ => false,
    };
    let uses_current = pinned.is_some() || options.update || is_copy;
    let (about, version) = match existing.filter(|_| !uses_current) {
        Some((about, Some(version))) => (about, Some(version)),
        Some((about, None)) => {
            let version = load_entry(sources, &about)?
                .and_then(|entry| entry.content_version().map(str::to_owned));
            (about, version)
        }
        None => (current, pinned.unwrap_or(offered).map(str::to_owned)),
    };
    let asset = entry.asset();
    let licence = asset
        .as_ref()
        .and_then(|asset| asset.licence())
        .map(str::to_owned);
    let needs = asset.as_ref().and_then(|asset| asset.requirements());
    let needs = needs
        .and_then(|needs| needs.best(options.lang.as_deref().unwrap_or(LANGUAGE)))
        .map(|(_, text)| text.to_owned());
    // Only the files of the adopted version are relevant.
    let adopted_entry = load_entry(sources, &about)?
        .filter(|entry| version.is_none() || entry.content_version() == version.as_deref());
    let files = adopted_entry
        .as_ref()
        .and_then(Entry::asset)
        .and_then(|asset| asset.manifest());
    let discontinued = entry.is_discontinued();
    let offered = offered.filter(|_| !discontinued).map(str::to_owned);
    Ok(AdoptionTarget {
        about,
        version,
        offered,
        files,
        licence,
        needs,
        recalled: false,
        discontinued,
    })
}

/// Resolves `pin` to a version name. `offered` is the name of the entry's current version, and
/// `seqs` are the heads that contain this version.
///
/// Returns `offered` if the pin selects the current version. Otherwise returns the pin's text as
/// the name of another version.
///
/// # Errors
///
/// Returns the pin's text if it cannot name another version:
///
/// - The entry has no version name.
/// - The pin is a number, but `offered` is not.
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

/// Loads the referenced entry, or returns `None` if it is not stored locally.
fn load_entry(sources: &PlanSources, about: &EntryRef) -> Result<Option<Entry>, Failure> {
    let Some(bytes) = sources
        .store_view
        .reader
        .entry(&about.digest())
        .map_err(read_failure)?
    else {
        return Ok(None);
    };
    Entry::parse(&bytes)
        .map(Some)
        .map_err(|_| Failure::new(ErrorCode::StoreDamaged).with("ref", about.slug()))
}

/// Returns the newest version of `subject` that any member has adopted.
fn newest_adopted(view: &View, subject: &Subject, recall_rev: u64) -> Option<EntryRef> {
    let recall = Position {
        epoch: view.derived.head(&subject.0)?.epoch,
        seq: recall_rev,
    };
    let counted = view
        .derived
        .adoptions
        .for_subject(subject)
        .into_iter()
        .filter(|adoption| view.membership.is_member_or_own(&adoption.adopter));
    let newest = counted.max_by_key(|adoption| adoption.version_order(recall))?;
    let (publisher, slug) = newest.target.clone();
    let about = EntryRef::new(publisher, slug, newest.about_seq, newest.about_digest);
    Some(about.with_ags(view.derived.publisher(&publisher)?.identity.ags()))
}

/// Returns `nachnutzung-<slug>`, or a variant with the provider's name if that slug is taken.
fn free_slug(
    sources: &PlanSources,
    view: &View,
    subject: &Slug,
    known: &KnownPublisher,
) -> Result<Slug, Failure> {
    for name in [
        format!("{PREFIX}-{subject}"),
        format!("{PREFIX}-{}-{subject}", known.stable_slug()),
    ] {
        let slug: Slug = truncate_slug(&name).parse().map_err(Failure::internal)?;
        if published_entry(&sources.store_view.reader, view, &slug)?.is_none() {
            return Ok(slug);
        }
    }
    Err(Failure::new(ErrorCode::Exists)
        .detail("entry")
        .with("ref", truncate_slug(&format!("{PREFIX}-{subject}"))))
}

fn truncate_slug(name: &str) -> &str {
    name[..name.len().min(SLUG_BYTES_MAX)].trim_end_matches('-')
}

/// Validates the entry with the same rules that readers apply. If the stage requires a missing
/// field, the error names the flag that sets it.
fn validate(entry: &Entry, own: &KnownPublisher, name: &str) -> Result<(), Failure> {
    let writer = own.writer();
    let Conformance::Nonconforming(violations) =
        entry.conformance_with(ValidationContext::default().with_author(&writer))
    else {
        return Ok(());
    };
    let missing = |violation: &Issue| match violation.path().to_string().as_str() {
        "operating_model" => Some(choice::missing("--operating-model", &OPERATING_MODEL)),
        "ended_reason" => Some(choice::missing("--ended-reason", &ENDED_REASON)),
        _ => None,
    };
    if let Some(failure) = violations.iter().find_map(missing) {
        return Err(failure
            .with("ref", name)
            .with("stage", entry.state().unwrap_or_default()));
    }
    let problems = violations
        .iter()
        .map(|violation| Problem::from_violation(entry.slug().as_str(), violation));
    Err(Failure::new(ErrorCode::DraftInvalid)
        .with("errors", violations.len())
        .with_problems(problems.collect()))
}
