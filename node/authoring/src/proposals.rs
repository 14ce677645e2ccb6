//! Proposals: changes to our catalog that staff prepare in the browser and an approver signs.
//!
//! A proposal is a posted form that waits with its uploads. `planning` turns its raw values into the
//! plan that the corresponding command would sign.

mod log;
mod planning;
mod store;
mod sweep;
mod target;
mod upload;

pub use store::Proposals;
pub use upload::{ReceivedFile, safe_file_name};

use std::collections::BTreeSet;

use crate::editing::{
    Action, Decision, Edit, Preview, Proposal, ProposalFile, ProposalService, Suggestions, Summary,
    User, Values, allow_input, field_of,
};
use crate::form_values::to_values;
use crate::planner::Planner;
use crate::share::document;
use kreisnetz_api::ProblemLevel;
use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::schema::FieldName;
use kreisnetz_home::entropy::token;
use kreisnetz_home::proposals::{ID_DIGITS, not_found};
use kreisnetz_query::Context;
use tokio::runtime::Handle;

use self::log::{Event, Line};
use self::planning::Prepared;
use self::store::{Record, Signing};
use self::target::{Target, clean_all, not_editable};
use crate::{Announce, Authoring, PlanSources};

/// Handles the proposal operations of one web request. Its methods block.
pub struct UserProposals<'a, N> {
    pub proposals: &'a Proposals,
    pub authoring: &'a Authoring<N>,
    pub context: &'a Context<'a>,
    pub runtime: Handle,
    pub user: User,
    /// The files that came with the request.
    pub uploads: &'a [ReceivedFile],
}

impl<N: Announce> ProposalService for UserProposals<'_, N> {
    fn user(&self) -> &User {
        &self.user
    }

    fn mark_read(&self, id: &str) -> Result<(), Failure> {
        let ids = serde_json::to_vec(&self.context.catalogs.read_ids_after(id)?)
            .map_err(Failure::internal)?;
        self.runtime.block_on(
            self.authoring
                .storage
                .put_record(kreisnetz_query::READ_IDS_KEY, ids),
        )
    }

    fn start(&self, action: &Action) -> Result<Proposal, Failure> {
        let (record, target) = self.new_record(&token()[..ID_DIGITS], action)?;
        self.describe(record, Some(&target), false)
    }

    fn load(&self, id: &str) -> Result<Proposal, Failure> {
        let _guard = self.proposals.lock();
        let (record, target) = self.read(id)?;
        self.describe(record, target.ok().as_ref(), true)
    }

    fn was_closed(&self, id: &str) -> Result<bool, Failure> {
        let _guard = self.proposals.lock();
        Ok(self.find(id)?.is_none() && self.proposals.log.last(id)?.is_some())
    }

    fn save(&self, edit: &Edit) -> Result<Proposal, Failure> {
        let _guard = self.proposals.lock();
        let (mut record, target) = if self.find(&edit.id)?.is_none() {
            self.proposals.require_capacity(&self.user)?;
            let (record, target) = self.new_record(&edit.id, &edit.action)?;
            (record, Some(target))
        } else {
            let (record, target) = self.read(&edit.id)?;
            (record, target.ok())
        };
        if !self.user.is_author_of(&record.summary) {
            return Err(failure!("error-permission_denied-author"));
        }
        // The posted action and kind determine `edit.fields`.
        if edit.action != record.summary.action || edit.kind != record.summary.kind {
            return Err(not_editable());
        }

        let values_before = record.values.clone();
        apply(&mut record, edit);
        let uploads: Vec<_> = self
            .uploads
            .iter()
            .filter(|file| record.names_file(file.name()))
            .collect();
        // What was allowed for a file does not hold for another of the same name.
        for upload in &uploads {
            if let Some(input) = allow_input(&record.values, upload.name()) {
                record.values.remove(&input);
            }
        }
        if record.values != values_before || !uploads.is_empty() {
            record.revision = token();
        }
        record.summary.changed = self.authoring.sources.now();
        if let Some(target) = &target {
            let stored = self.proposals.uploads(&record.summary.id)?;
            let has_uploads =
                !uploads.is_empty() || stored.iter().any(|file| record.names_file(&file.path));
            target.note_untouched(&mut record, has_uploads);
            record.summary.title = target.title(&record);
            sweep::note_entry_keys(self.context.catalogs, &mut record, target)?;
        }

        // The record comes first, so that no file is replaced under the old revision.
        self.proposals.write(&record)?;
        self.proposals.attach(&record, &uploads)?;
        self.describe(record, target.as_ref(), true)
    }

    fn suggest(&self, name: &str) -> Values {
        let upload = self.uploads.iter().find(|file| file.name() == name);
        let reading = upload.and_then(ReceivedFile::read).unwrap_or_default();
        let mut fields = document::suggest(name, &reading);
        if let Some(title) = document::own_title(&reading) {
            fields.set(FieldName::Title, &title);
        }
        to_values(Kind::Asset, &fields.0)
    }

    fn preview(&self, id: &str) -> Result<Preview, Failure> {
        let _guard = self.proposals.lock();
        let (record, target) = self.read(id)?;
        Ok(self.plan(&record, target).0)
    }

    fn approve(&self, id: &str, digest: &str) -> Result<Vec<String>, Failure> {
        self.require_approver()?;
        let _guard = self.proposals.lock();
        if self.find(id)?.is_none() {
            // A double click sends the approval twice.
            return self.logged_approval(id, digest);
        }

        let (record, target) = self.read(id)?;
        let (preview, prepared) = self.plan(&record, target);
        if preview.digest.as_deref() != Some(digest) {
            return Err(planning::changed_since_preview());
        }
        let prepared = prepared.ok_or_else(planning::changed_since_preview)?;
        self.check_approver(&record.summary)?;

        let entries: Vec<_> = preview
            .changes
            .into_iter()
            .map(|change| change.planned.reference.to_string())
            .collect();
        let mut approval = self.event(Event::Approved, &record);
        approval.entries.clone_from(&entries);
        approval.digest = Some(digest.to_owned());
        self.sign(record, prepared, &approval)?;

        if let Err(failure) = self.proposals.remove(id) {
            tracing::warn!(event = "proposal_not_removed", %failure, "failed to delete a published proposal");
        }
        Ok(entries)
    }

    fn discard(&self, id: &str) -> Result<(), Failure> {
        let _guard = self.proposals.lock();
        let record = self.find(id)?.ok_or_else(not_found)?;
        self.proposals
            .log
            .append(&self.event(Event::Discarded, &record))?;
        self.proposals.remove(id)
    }

    fn list(&self) -> Result<Vec<Summary>, Failure> {
        let mut summaries = self.proposals.summaries()?;
        summaries.retain(|summary| self.user.may_see(summary));
        summaries.sort_by(|a, b| (b.changed, &b.id).cmp(&(a.changed, &a.id)));
        Ok(summaries)
    }

    fn decisions(&self) -> Result<Vec<Decision>, Failure> {
        self.proposals.log.decisions(&self.user.name)
    }
}

impl<N: Announce> UserProposals<'_, N> {
    /// Returns the entries that the closed proposal `id` has changed, if it was approved with `digest`.
    fn logged_approval(&self, id: &str, digest: &str) -> Result<Vec<String>, Failure> {
        let last = self.proposals.log.last(id)?;
        let approved = last.filter(|logged| logged.digest.as_deref() == Some(digest));
        approved.map(|logged| logged.entries).ok_or_else(not_found)
    }

    fn sign(&self, mut record: Record, prepared: Prepared, approval: &Line) -> Result<(), Failure> {
        record.signing = Some(Signing {
            signer: self.user.name.clone(),
            leaves: prepared.signing(),
        });
        self.proposals.write(&record)?;
        self.proposals.log.append(approval)?;

        let signed = self.runtime.block_on(prepared.sign(self.authoring));
        if signed.is_err() {
            self.proposals.settle(&self.authoring.sources, record)?;
        }
        signed
    }

    fn new_record(&self, id: &str, action: &Action) -> Result<(Record, Target), Failure> {
        let target = self.target(action)?;
        let mut record = Record {
            summary: Summary {
                id: id.to_owned(),
                action: action.clone(),
                kind: target.kind.clone(),
                title: String::new(),
                author: self.user.name.clone(),
                changed: self.authoring.sources.now(),
                is_release: false,
            },
            // Random, so that a discarded proposal cannot be recreated with its old digest.
            revision: token(),
            base: target.base(),
            fields: BTreeSet::new(),
            untouched: BTreeSet::new(),
            values: Values::new(),
            suggested: Suggestions::new(),
            slug: None,
            entry_keys: BTreeSet::new(),
            signing: None,
        };
        target.complete(&mut record);
        record.summary.title = target.title(&record);
        Ok((record, target))
    }

    /// Returns the proposal `id` if it is still waiting. Fails if the user may not see it.
    fn find(&self, id: &str) -> Result<Option<Record>, Failure> {
        let Some(record) = self.proposals.read(id)? else {
            return Ok(None);
        };
        record.require_access(&self.user)?;
        // Deleting it may have failed after it was signed.
        self.proposals.settle(&self.authoring.sources, record)
    }

    /// Returns a proposal, and the result of looking up its entry.
    fn read(&self, id: &str) -> Result<(Record, Result<Target, Failure>), Failure> {
        let mut record = self.find(id)?.ok_or_else(not_found)?;
        let target = self.target(&record.summary.action);
        if let Ok(target) = &target {
            target.complete(&mut record);
        }
        Ok((record, target))
    }

    fn target(&self, action: &Action) -> Result<Target, Failure> {
        let next = self
            .runtime
            .block_on(self.authoring.storage.next_position())?;
        Target::find(
            &Planner::new(&self.authoring.sources, next)?,
            self.context,
            action,
        )
    }

    fn describe(
        &self,
        record: Record,
        target: Option<&Target>,
        is_saved: bool,
    ) -> Result<Proposal, Failure> {
        let entry = target.and_then(|target| target.entry.as_ref());
        let mut files = self.proposals.uploads(&record.summary.id)?;
        for file in self.authoring.sources.published_files(entry) {
            let is_replaced = files
                .iter()
                .any(|other| other.is_upload && other.path == file.path().as_str());
            if !is_replaced {
                files.push(ProposalFile {
                    path: file.path().to_string(),
                    size_bytes: file.size(),
                    is_upload: false,
                });
            }
        }

        let base = target.map_or_else(|| record.base.clone(), Target::base);
        Ok(Proposal {
            is_saved,
            slug: entry.map(|entry| entry.slug().to_string()),
            is_outdated: base != record.base,
            base,
            files,
            summary: record.summary,
            values: record.values,
            suggested: record.suggested,
        })
    }

    fn plan(
        &self,
        record: &Record,
        target: Result<Target, Failure>,
    ) -> (Preview, Option<Prepared>) {
        let is_outdated = target
            .as_ref()
            .is_ok_and(|target| target.base() != record.base);
        let planned = target.and_then(|target| {
            let next = self
                .runtime
                .block_on(self.authoring.storage.next_position())?;
            let folder = self.proposals.upload_folder(&record.summary.id)?;
            planning::preview(&self.authoring.sources, record, &target, folder, next)
        });

        let (mut preview, prepared) = match planned {
            Ok((preview, prepared)) => (preview, Some(prepared)),
            Err(failure) => (planning::rejected(failure), None),
        };
        let has_errors = preview
            .problems
            .iter()
            .any(|problem| problem.level == ProblemLevel::Error);
        if has_errors || is_outdated {
            preview.digest = None;
        }
        preview.may_approve = self.check_approver(&record.summary).is_ok();
        (preview, prepared)
    }

    fn require_approver(&self) -> Result<(), Failure> {
        if self.user.is_approver {
            return Ok(());
        }
        Err(failure!("error-permission_denied-approver"))
    }

    /// Checks that the user may approve this proposal.
    fn check_approver(&self, summary: &Summary) -> Result<(), Failure> {
        self.require_approver()?;
        if self.user.four_eyes && self.user.may_be_author_of(summary) {
            return Err(failure!("error-permission_denied-four_eyes"));
        }
        Ok(())
    }

    fn event(&self, event: Event, record: &Record) -> Line {
        let now = self.authoring.sources.now();
        Line::new(now, event, &self.user.name, &record.summary)
    }
}

/// Replaces the fields of `record` that the posted form contains.
fn apply(record: &mut Record, edit: &Edit) {
    let is_posted = |name: &str| edit.fields.contains(field_of(name));
    let mut posted = clean_all(&edit.values);
    posted.retain(|name, _| is_posted(name));

    record.values.retain(|name, _| !is_posted(name));
    record.values.extend(posted);
    record.fields.extend(edit.fields.iter().cloned());
    // Only the short form has the notes without the title.
    record.summary.is_release =
        record.fields.contains("release_notes") && !record.fields.contains("title");
    record.suggested.clone_from(&edit.suggested);
    record.base.clone_from(&edit.base);
}

impl Proposals {
    /// Finishes the approvals that a crash has interrupted. Must run before the node signs anything.
    pub fn recover<N: Announce>(&self, authoring: &Authoring<N>) {
        let sources = &authoring.sources;

        // `status` reports what is unreadable.
        for id in self.ids().unwrap_or_default() {
            if let Ok(Some(record)) = self.read(&id)
                && let Err(failure) = self.settle(sources, record)
            {
                tracing::error!(event = "proposal_not_recovered", %failure, "failed to finish an interrupted approval");
            }
        }
    }

    /// Finishes an interrupted approval, if `record` has one. Deletes the proposal if the catalog has
    /// its changes, and otherwise returns it.
    fn settle(&self, sources: &PlanSources, mut record: Record) -> Result<Option<Record>, Failure> {
        let Some(Signing { signer, leaves }) = record.signing.take() else {
            return Ok(Some(record));
        };

        let mut is_signed = !leaves.is_empty();
        for (slug, content) in leaves {
            let leaf = sources.leaf(&slug.parse().map_err(Failure::internal)?)?;
            is_signed &= leaf.as_ref().map(planning::content) == Some(content);
        }
        if is_signed {
            self.remove(&record.summary.id)?;
            return Ok(None);
        }

        let line = Line::new(sources.now(), Event::Failed, &signer, &record.summary);
        self.log.append(&line)?;
        self.write(&record)?;
        Ok(Some(record))
    }
}
