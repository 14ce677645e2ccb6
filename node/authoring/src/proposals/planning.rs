//! Plans and signs a proposal with the code of the corresponding command.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

use kreisnetz_api::failure::{Cause, ErrorCode, Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{AdoptRequest, Operation, Problem, RecallRequest, Warning, WithdrawRequest};
use kreisnetz_catalog::{Change, Content, Leaf, Position};
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::lenient;
use kreisnetz_entries::manifest::ManifestFile;
use kreisnetz_entries::markdown::typed;
use kreisnetz_identity::Digest;

use super::store::Record;
use super::target::{Target, values_of};
use crate::editing::{Action, EntryChange, FileChange, Preview, Values, field_of};
use crate::plan::Plan;
use crate::planner::{Planner, Uploads, invalid};
use crate::{Announce, Authoring, PlanSources, adopt, form_values, recall, withdraw};

type MakePlan = Box<dyn Fn(&PlanSources, Position) -> Result<Plan, Failure> + Send + Sync>;

/// A previewed proposal, ready to be signed.
pub(super) struct Prepared {
    make_plan: MakePlan,
    plan: Plan,
}

impl Prepared {
    /// Returns the [`content`] that each changed leaf will have, by slug.
    pub(super) fn signing(&self) -> BTreeMap<String, String> {
        let changes = self.plan.set.changes.iter().map(|planned| {
            let content = match &planned.change {
                Change::Put { entry, .. } => Digest::of(entry).to_string(),
                Change::Withdraw { reason, .. } | Change::Tombstone { reason, .. } => {
                    reason.clone()
                }
            };
            (planned.slug().to_string(), content)
        });
        changes.collect()
    }

    /// Signs the changes. Fails if they no longer match the preview.
    pub(super) async fn sign<N: Announce>(self, authoring: &Authoring<N>) -> Result<(), Failure> {
        let make_plan =
            move |sources: &PlanSources, next| Ok(((self.make_plan)(sources, next)?, ()));
        authoring
            .apply(false, Some(self.plan.digest), make_plan)
            .await
            .map(drop)
    }
}

/// Returns the digest of a leaf's entry, or the reason for its withdrawal.
pub(super) fn content(leaf: &Leaf) -> String {
    match leaf.content() {
        Content::Live { digest, .. } => digest.to_string(),
        Content::Withdrawn { reason } => reason.clone(),
    }
}

pub(super) fn preview(
    sources: &PlanSources,
    record: &Record,
    target: &Target,
    folder: PathBuf,
    next: Position,
) -> Result<(Preview, Prepared), Failure> {
    let allowed = record.allowed();
    let make_plan = planner_for(record, target, Uploads { folder, allowed })?;
    let mut plan = make_plan(sources, next).map_err(with_input)?;
    let changes = entry_changes(sources, &plan)?;

    let is_new = matches!(record.summary.action, Action::New { .. });
    for offer in &plan.offers {
        if !is_new && (offer.before != offer.after || offer.after.is_none()) {
            plan.set.warnings.push(Warning::new(offer.message()));
        }
    }

    let set = &plan.set;
    // With the revision, an editor cannot swap a file while the approver opens it, and swap it back
    // afterwards.
    let shown = format!("{} {} {}", plan.digest, record.revision, target.version());
    let digest = Digest::of(shown.as_bytes());
    let is_update = !set.versions.is_empty() && is_ticked(&record.values, "update");
    let is_ready = !changes.is_empty() || is_update;
    let preview = Preview {
        version_in_use: set
            .versions
            .first()
            .and_then(|version| Some(version.local_release.version()?.to_owned())),
        digest: is_ready.then(|| digest.to_string()),
        profile_contact: plan.profile_contact(sources),
        contact_details: plan.contact_details(),
        problems: std::mem::take(&mut plan.set.problems),
        warnings: std::mem::take(&mut plan.set.warnings),
        changes,
        ..Preview::default()
    };
    Ok((preview, Prepared { make_plan, plan }))
}

/// Names the form input that can resolve a failure to plan.
fn with_input(failure: Failure) -> Failure {
    match failure.code() {
        ErrorCode::Recalled => failure!("error-recalled-proposal").with_cause(Cause::Flag {
            flag: "--despite-recall".to_owned(),
        }),
        ErrorCode::MissingInput => failure.with_cause(Cause::Flag {
            flag: "versions".to_owned(),
        }),
        _ => failure,
    }
}

/// Describes the changes of `plan` in terms of form values.
fn entry_changes(sources: &PlanSources, plan: &Plan) -> Result<Vec<EntryChange>, Failure> {
    let values = |entry: &Option<Entry>| {
        entry.as_ref().map_or_else(Values::new, |entry| {
            values_of(&sources.store_view.db, entry)
        })
    };
    let changes = plan
        .shown
        .iter()
        .zip(plan.describe(sources)?)
        .map(|(change, planned)| {
            let files = plan.files_of(change, sources);
            let files = if planned.kind == Kind::Release && planned.op == Operation::Change {
                Vec::new()
            } else {
                file_changes(&sources.published_files(change.before.as_ref()), &files)
            };
            EntryChange {
                planned,
                values_before: values(&change.before),
                values_after: values(&change.after),
                files,
            }
        });
    Ok(changes.collect())
}

fn planner_for(record: &Record, target: &Target, uploads: Uploads) -> Result<MakePlan, Failure> {
    let values = &record.values;

    Ok(match &record.summary.action {
        Action::Use { reference } => {
            let request = AdoptRequest {
                reference: reference.clone(),
                stage: values.get("stage").cloned(),
                update: is_ticked(values, "update"),
                despite_recall: is_ticked(values, "despite_recall"),
                no_files: true,
                ..AdoptRequest::default()
            };
            adoption_planner(request, edited(Kind::Adoption, record, target), uploads)
        }
        Action::New { .. } | Action::Change { .. } => edit_planner(record, target, uploads)?,
        Action::Recall { slug } => {
            let request = RecallRequest {
                reason: Some(required(values, "reason")?),
                slugs: ticked_releases(slug, values),
                ..RecallRequest::default()
            };
            Box::new(move |sources, next| Ok(recall::plan(sources, &request, next)?.0))
        }
        Action::AllClear { slug } => {
            let request = RecallRequest {
                all_clear: Some(required(values, "all_clear")?),
                slugs: ticked_releases(slug, values),
                ..RecallRequest::default()
            };
            Box::new(move |sources, next| Ok(recall::plan(sources, &request, next)?.0))
        }
        Action::Withdraw { slug } => {
            let request = WithdrawRequest {
                slugs: ticked_releases(slug, values),
                reason: required(values, "reason")?,
                copies: answer(values, "copies"),
                ..WithdrawRequest::default()
            };
            withdrawal_planner(request, answer(values, "pictures"))
        }
    })
}

/// Plans a withdrawal. An erasure is refused until the author has decided about its leftovers.
fn withdrawal_planner(request: WithdrawRequest, removes_pictures: Option<bool>) -> MakePlan {
    Box::new(move |sources, next| {
        let plan = withdraw::plan(sources, &request, next)?;
        let Some(leftovers) = &plan.set.leftovers else {
            return Ok(plan);
        };

        let copies = leftovers.copies.iter();
        let mut questions: Vec<_> = copies
            .map(|copy| Problem::error("", copy.message()).with_key("copies"))
            .collect();
        if removes_pictures.is_none() && !leftovers.pictures.is_empty() {
            questions.push(missing_answer("pictures"));
        }
        if !questions.is_empty() {
            return Err(invalid(questions));
        }
        if removes_pictures != Some(true) {
            return Ok(plan);
        }
        let request = WithdrawRequest {
            pictures: leftovers.pictures.clone(),
            ..request.clone()
        };
        withdraw::plan(sources, &request, next)
    })
}

/// Plans an adoption, which may have files of its own.
fn adoption_planner(request: AdoptRequest, values: Values, uploads: Uploads) -> MakePlan {
    Box::new(move |sources, next| {
        let (mut plan, _) = adopt::plan(sources, &request, &values, Some(uploads.clone()), next)?;
        // The form does not ask which release the county runs.
        for version in &mut plan.set.versions {
            version.is_assumed = true;
        }
        Ok(plan)
    })
}

/// Plans a new or changed entry.
fn edit_planner(record: &Record, target: &Target, uploads: Uploads) -> Result<MakePlan, Failure> {
    let kind = target.kind.parse().map_err(Failure::internal)?;
    let values = edited(kind, record, target);
    let published_slug = target.entry.as_ref().map(|entry| entry.slug().clone());
    Ok(Box::new(move |sources, next| {
        let mut planner = Planner::new(sources, next)?;
        let before = match &published_slug {
            Some(slug) => sources.published(slug)?,
            None => None,
        };
        let mut fields = planner.fields(before.as_ref());
        form_values::patch(kind, &mut fields, &values);

        let slug = match &published_slug {
            Some(slug) => slug.clone(),
            None => planner.slug_for(&fields)?,
        };
        planner.add_fields(&slug, &fields, Some(uploads.clone()))?;
        planner.finish()
    }))
}

/// Returns the values that replace the fields in which the form differs from the published entry.
fn edited(kind: Kind, record: &Record, target: &Target) -> Values {
    let published = target.values.clone().unwrap_or_default();
    let [typed, published] =
        [&record.values, &published].map(|values| form_values::to_draft(kind, values));
    let changed: BTreeSet<_> = typed
        .keys()
        .chain(published.keys())
        .filter(|field| typed.get(*field) != published.get(*field))
        .map(String::as_str)
        .collect();

    // An empty value removes the published field, so that nothing of it is merged with the typed one.
    let removed = changed
        .iter()
        .map(|field| ((*field).to_owned(), String::new()));
    let replacements = record
        .values
        .clone()
        .into_iter()
        .filter(|(name, _)| changed.contains(field_of(name)));
    removed.chain(replacements).collect()
}

pub(super) fn changed_since_preview() -> Failure {
    failure!("error-expectation_failed-preview")
}

pub(super) fn rejected(failure: Failure) -> Preview {
    if !failure.problems().is_empty() {
        return Preview {
            problems: failure.problems().to_vec(),
            ..Preview::default()
        };
    }

    let input = match failure.cause() {
        Some(Cause::Flag { flag }) => Some(flag.trim_start_matches('-').replace('-', "_")),
        _ => None,
    };
    Preview {
        failure: Some((input, failure)),
        ..Preview::default()
    }
}

fn file_changes(before: &[ManifestFile], after: &[ManifestFile]) -> Vec<FileChange> {
    let mut old: BTreeMap<_, _> = before.iter().map(|file| (file.path(), file)).collect();
    let change = |op, file: &ManifestFile| FileChange {
        op,
        path: file.path().to_string(),
        size_bytes: file.size(),
    };
    let mut changes = Vec::new();
    for file in after {
        match old.remove(file.path()) {
            None => changes.push(change(Operation::Add, file)),
            Some(old) if old != file => changes.push(change(Operation::Change, file)),
            Some(_) => {}
        }
    }
    changes.extend(
        old.into_values()
            .map(|file| change(Operation::Withdraw, file)),
    );
    changes
}

fn missing_answer(input: &str) -> Problem {
    Problem::error("", msg!("problem-missing")).with_key(input)
}

fn required(values: &Values, input: &str) -> Result<String, Failure> {
    values
        .get(input)
        .filter(|value| !value.is_empty())
        .map(|value| typed::line(value))
        .ok_or_else(|| invalid(vec![missing_answer(input)]))
}

/// Returns the references of the releases that the form has chosen, or else that of the entry.
fn ticked_releases(slug: &str, values: &Values) -> Vec<String> {
    let ticked = values
        .iter()
        .filter(|(name, _)| field_of(name) == "versions");
    let references: Vec<_> = ticked.map(|(_, id)| format!("{slug}@{id}")).collect();
    if references.is_empty() {
        vec![slug.to_owned()]
    } else {
        references
    }
}

/// Returns the answer to a question that has no default.
fn answer(values: &Values, input: &str) -> Option<bool> {
    lenient::boolean(values.get(input)?)
}

fn is_ticked(values: &Values, input: &str) -> bool {
    values
        .get(input)
        .is_some_and(|value| lenient::boolean(value) != Some(false))
}
