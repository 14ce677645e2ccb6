//! `adopt`: declares that this county uses another publisher's entry.
//!
//! This module only signs the adoption. The [`daemon`](crate::daemon) fetches the files beforehand.

use std::ops::RangeInclusive;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{AdoptData, AdoptRequest, Answer, Problem, choice};
use kreisnetz_catalog::{Content, Leaf, Position};
use kreisnetz_entries::Slug;
use kreisnetz_entries::entry::{Conformance, Entry, EntryRef};
use kreisnetz_entries::reference::{Pin, Reference};
use kreisnetz_entries::schema::{Fault, Known};
use kreisnetz_entries::tree::Tree;
use kreisnetz_entries::vocabulary::{ENDED_REASON, OPERATING_MODEL, STAGE};

use super::adoption::{Adopted, Wish, compose, previous_stage};
use super::changes::{ChangeSet, published};
use super::plan::Plan;
use super::publish::require_shown;
use super::{Announce, Authoring, PlanSources, View};
use kreisnetz_home::store::read_failure;
use kreisnetz_query::naming_failure;
use kreisnetz_replica::derived::{KnownPublisher, RECALL, Subject};
use kreisnetz_replica::files::unconfirmed;
use kreisnetz_replica::storage::Signed;

/// Prefix of adoption slugs.
const PREFIX: &str = "nachnutzung";
/// Maximum slug length.
const SLUG_BYTES_MAX: usize = 64;
/// Default language in which an asset's requirements are shown.
const LANGUAGE: &str = "de";

/// A planned adoption.
#[derive(Clone, Debug)]
struct Declared {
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
    pub async fn adopt(&self, request: AdoptRequest) -> Result<Answer<AdoptData>, Failure> {
        let wish = std::sync::Arc::new(Wish::of(&request)?);
        let (told, shown, dry_run) = (
            request.reference.clone(),
            request.shown.clone(),
            request.dry_run,
        );
        let declared = std::sync::Arc::new(std::sync::Mutex::new(None));
        let noted = std::sync::Arc::clone(&declared);
        let make = move |sources: &PlanSources, next: Position| {
            let (plan, declared) = plan(sources, &told, &wish, next).map_err(|failure| {
                sources
                    .view()
                    .suggester(&sources.store_view.reader)
                    .explain(&told, failure)
            })?;
            require_shown(shown.as_deref(), || declared.entry.clone())?;
            *noted
                .lock()
                .unwrap_or_else(std::sync::PoisonError::into_inner) = Some(declared);
            Ok(plan)
        };
        let (plan, signed) = self.carry_out(None, dry_run, make).await?;
        let declared = declared
            .lock()
            .unwrap_or_else(std::sync::PoisonError::into_inner)
            .take();
        let declared = declared.ok_or_else(|| Failure::internal("the adoption was not planned"))?;
        Ok(self.declared(&plan, signed.as_ref(), declared, dry_run))
    }

    fn declared(
        &self,
        plan: &Plan,
        signed: Option<&Signed>,
        declared: Declared,
        dry_run: bool,
    ) -> Answer<AdoptData> {
        let before = plan.view.derived.head(&plan.view.own());
        let head = signed.map(|signed| &signed.head).or(before);
        let is_plan = dry_run && !plan.changes.is_empty();
        let undo = declared.undo.filter(|_| !plan.changes.is_empty());
        let data = AdoptData {
            version: declared.version.map(Into::into),
            offered: declared.offered.map(Into::into),
            digest: declared.digest,
            entry: declared.entry,
            stage: declared.stage,
            adoption_ref: declared.adoption_ref,
            epoch: head.map_or(plan.next.epoch, |head| head.epoch),
            seq: head
                .filter(|_| !is_plan)
                .map_or(plan.next.seq, |head| head.seq),
            head: head
                .filter(|_| !dry_run)
                .map(|head| head.digest().to_string()),
            files: Vec::new(),
            total_bytes: declared.file_bytes,
            fetched_bytes: 0,
            resumed_bytes: 0,
            holders: Vec::new(),
            to: None,
            undo,
            licence: declared.licence.map(Into::into),
            needs: declared.needs.map(Into::into),
            reference: declared.reference.clone(),
        };
        let mut answer = self.sources.answer(data);
        if declared.files_unconfirmed {
            answer = answer.warn("files_unconfirmed", Some(declared.reference.clone()));
        }
        if declared.discontinued {
            answer = answer.warn("discontinued", Some(declared.reference.clone()));
        }
        if declared.recalled {
            answer = answer.warn("recalled", Some(declared.reference));
        }
        answer
    }
}

fn plan(
    sources: &PlanSources,
    told: &str,
    wish: &Wish,
    next: Position,
) -> Result<(Plan, Declared), Failure> {
    let view = sources.view();
    let own = view
        .derived
        .publisher(&view.own())
        .ok_or(Failure::new(ErrorCode::NotInitialised))?;
    let reference: Reference = told.parse().map_err(|_| {
        Failure::new(ErrorCode::Usage)
            .detail("reference")
            .with("ref", told)
    })?;
    if reference.publisher().is_none()
        && published(&sources.store_view.reader, &view, reference.slug())?.is_none()
    {
        return Err(Failure::new(ErrorCode::Usage)
            .detail("reference")
            .with("ref", told));
    }
    let (subject, known) = provider(&view, &reference, told, wish)?;
    let name = format!("{}/{}", known.slug(), subject.1);
    let reference: Reference = match reference.pin() {
        Some(pin) => format!("{}@{}", subject.1, pin.version()).parse(),
        None => subject.1.as_str().parse(),
    }
    .map_err(Failure::internal)?;

    let earlier = view
        .derived
        .ledger
        .by(view.own())
        .find(|(about, _)| **about == subject)
        .map(|(_, adoption)| adoption.slug.clone());
    let slug = match &earlier {
        Some(slug) => slug.clone(),
        None => free_slug(sources, &view, &subject.1, known)?,
    };
    let before = if earlier.is_some() {
        published(&sources.store_view.reader, &view, &slug)?
    } else {
        None
    };
    let adopted = adopted(
        sources,
        &view,
        known,
        &reference,
        before.as_ref(),
        wish,
        &name,
    )?;

    let root = compose(
        &slug,
        &adopted,
        before.as_ref(),
        wish,
        sources.clock.today(),
    )?;
    let entry = Entry::parse(&Tree::Map(root).encode()).map_err(Failure::internal)?;
    check(&entry, own, &name)?;
    if adopted.recalled && goes_on(before.as_ref(), &entry) && !wish.despite_recall {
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
    let declared = Declared {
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
    let plan = Plan::of(sources, view.clone(), next, change_set)?;
    Ok((plan, declared))
}

/// Whether the change starts or restarts an adoption, or advances its stage. Confirming and ending
/// do not count.
fn goes_on(before: Option<&Entry>, after: &Entry) -> bool {
    let place = |entry: &Entry| {
        STAGE
            .values()
            .position(|stage| Some(stage) == entry.state())
    };
    let (was, is) = (before.and_then(place), place(after));
    after.state() != Some("ended")
        && (was.is_none() || was < is || before.and_then(Entry::state) == Some("ended"))
}

/// Resolves a reference to an entry and its publisher.
fn provider<'v>(
    view: &'v View,
    reference: &Reference,
    told: &str,
    wish: &Wish,
) -> Result<(Subject, &'v KnownPublisher), Failure> {
    let own_entry = || {
        Failure::new(ErrorCode::Usage)
            .detail("own_entry")
            .with("ref", told)
    };
    let name = reference.publisher().ok_or_else(own_entry)?;
    let (id, known) = view
        .membership
        .resolve(&view.derived, name)
        .map_err(|error| naming_failure(name, error))?;
    let (id, slug) = view.derived.follow(&(id, reference.slug().clone()));
    let known = view.derived.publisher(&id).unwrap_or(known);
    if id == view.own() {
        return Err(own_entry());
    }
    let subject = (id, slug);
    // An adoption can still be ended after its publisher has lapsed or was blocked.
    let is_ending = wish.stage.as_deref() == Some("ended")
        && (view.derived.ledger.by(view.own())).any(|(about, _)| *about == subject);
    if view.membership.is_searched(&id) || is_ending {
        Ok((subject, known))
    } else {
        Err(view.membership.refusal(&id, &known.slug()))
    }
}

/// Selects the entry version to adopt. An existing adoption keeps its version unless the request
/// pins a version or asks for an update.
fn adopted(
    sources: &PlanSources,
    view: &View,
    known: &KnownPublisher,
    reference: &Reference,
    before: Option<&Entry>,
    wish: &Wish,
    name: &str,
) -> Result<Adopted, Failure> {
    let publisher = known.identity.publisher();
    let missing = || Failure::new(ErrorCode::NotFound).with("ref", name);
    let held = before.and_then(Entry::adoption);
    let held = held.map(|adoption| {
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
        .or_else(|| held.is_some().then(dropped))
        .ok_or_else(missing)?;
    let digest = match leaf.content() {
        Content::Live { digest, .. } => *digest,
        Content::Withdrawn { reason } => {
            let recalled = reason == RECALL;
            // An existing adoption can still be ended or confirmed. Newly adopting a recalled entry
            // requires `despite_recall` and uses the newest version that other adopters signed.
            let others = || {
                (recalled && wish.despite_recall)
                    .then(|| last_adopted(view, &(publisher, reference.slug().clone()), leaf.rev()))
                    .flatten()
            };
            if let Some((about, version)) = held.or_else(|| others().map(|about| (about, None))) {
                let entry = entry_of(sources, &about)?;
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
                return Ok(Adopted {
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
    let entry = entry_of(sources, &current)?.ok_or_else(missing)?;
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
        .map(|pin| pinned(pin, offered, leaf.rev()..=newest))
        .transpose();
    let pinned = pinned.map_err(|version| {
        Failure::new(ErrorCode::NotFound)
            .detail("version")
            .with("ref", name)
            .with("version", version)
    })?;
    // If the successor's entry has the same version and files, the adoption moves to it
    // automatically.
    let is_copy = match &held {
        Some((about, version)) if about.publisher() != publisher => {
            let files = |entry: &Entry| entry.asset()?.manifest();
            entry_of(sources, about)?.is_some_and(|before| {
                version.as_deref().or(before.content_version()) == offered
                    && files(&before) == files(&entry)
            })
        }
        _ => false,
    };
    let takes_present = pinned.is_some() || wish.update || is_copy;
    let (about, version) = match held.filter(|_| !takes_present) {
        Some((about, Some(version))) => (about, Some(version)),
        Some((about, None)) => {
            let version = entry_of(sources, &about)?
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
        .and_then(|needs| needs.best(wish.lang.as_deref().unwrap_or(LANGUAGE)))
        .map(|(_, text)| text.to_owned());
    // Only the files of the adopted version are relevant.
    let adopted = entry_of(sources, &about)?
        .filter(|entry| version.is_none() || entry.content_version() == version.as_deref());
    let files = adopted
        .as_ref()
        .and_then(Entry::asset)
        .and_then(|asset| asset.manifest());
    let discontinued = entry.is_discontinued();
    let offered = offered.filter(|_| !discontinued).map(str::to_owned);
    Ok(Adopted {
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

/// Resolves `pin` to a version name.
///
/// The result is `offered` if the pin equals that name or is a sequence number in `seqs`. Any other
/// pin is treated as the name of a version that is not stored locally.
///
/// # Errors
///
/// Returns the pin's text if it cannot be a version name. That is the case if the entry has no
/// version, or if the pin is a number outside `seqs` while `offered` is not numeric.
fn pinned<'a>(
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
fn entry_of(sources: &PlanSources, about: &EntryRef) -> Result<Option<Entry>, Failure> {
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

/// Among the versions of an entry that members have adopted, returns the newest.
fn last_adopted(view: &View, subject: &Subject, recall_rev: u64) -> Option<EntryRef> {
    let recall = Position {
        epoch: view.derived.head(&subject.0)?.epoch,
        seq: recall_rev,
    };
    let counted = view
        .derived
        .ledger
        .of(subject)
        .into_iter()
        .filter(|adoption| view.membership.is_searched(&adoption.adopter));
    let newest = counted.max_by_key(|adoption| adoption.version_order(recall))?;
    let (publisher, slug) = newest.named.clone();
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
        let slug: Slug = cut(&name).parse().map_err(Failure::internal)?;
        if published(&sources.store_view.reader, view, &slug)?.is_none() {
            return Ok(slug);
        }
    }
    Err(Failure::new(ErrorCode::Exists)
        .detail("entry")
        .with("ref", cut(&format!("{PREFIX}-{subject}"))))
}

fn cut(name: &str) -> &str {
    name[..name.len().min(SLUG_BYTES_MAX)].trim_end_matches('-')
}

/// Validates the entry with the same rules that readers apply. If the stage requires a missing
/// field, the error names the flag that sets it.
fn check(entry: &Entry, own: &KnownPublisher, name: &str) -> Result<(), Failure> {
    let writer = own.writer();
    let Conformance::Broken(faults) =
        entry.conformance_given(Known::default().with_author(&writer))
    else {
        return Ok(());
    };
    let missing = |fault: &Fault| match fault.path().to_string().as_str() {
        "operating_model" => Some(choice::missing("--operating-model", &OPERATING_MODEL)),
        "ended_reason" => Some(choice::missing("--ended-reason", &ENDED_REASON)),
        _ => None,
    };
    if let Some(failure) = faults.iter().find_map(missing) {
        return Err(failure
            .with("ref", name)
            .with("stage", entry.state().unwrap_or_default()));
    }
    let problems = faults
        .iter()
        .map(|fault| Problem::in_entry(entry.slug().as_str(), fault));
    Err(Failure::new(ErrorCode::DraftInvalid)
        .with("errors", faults.len())
        .with_problems(problems.collect()))
}
