//! Proposals: changes to our catalog that staff prepare in the browser and an approver signs.
//!
//! A proposal stores raw form values. `order` turns them into the plan that the corresponding
//! command would sign.

mod erasure;
mod merge;
mod order;
mod store;
mod target;
mod upload;

pub use store::Proposals;
pub use upload::{ReceivedFile, safe_file_name};

use std::collections::BTreeMap;

use crate::desk::{
    Action, Comment, Desk, Edit, LogEvent, LogRecord, Preview, Proposal, ProposalFile, State,
    Summary, User, Values,
};
use crate::form_values::to_values;
use crate::planner::Planner;
use crate::share::{document, is_software};
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{ProblemLevel, terminal};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::text::shorten;
use kreisnetz_home::proposals::{ID_DIGITS, not_found};
use kreisnetz_query::Context;
use kreisnetz_system::entropy::token;
use tokio::runtime::Handle;

use self::order::Prepared;
use self::store::{Record, UploadOrigin};
use self::target::{Target, not_editable};
use crate::{Announce, Authoring, PlanSources};

/// Maximum length of a comment in characters.
const COMMENT_CHARS_MAX: usize = 4_000;

/// Handles the proposal operations of one web request. Its methods block.
pub struct ProposalDesk<'a, N> {
    pub proposals: &'a Proposals,
    pub authoring: &'a Authoring<N>,
    pub context: &'a Context<'a>,
    pub runtime: Handle,
    pub user: User,
    /// The files that came with the request.
    pub uploads: &'a [ReceivedFile],
}

impl<N: Announce> Desk for ProposalDesk<'_, N> {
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
        let _guard = self.proposals.lock(id);
        let (record, target) = self.read(id)?;
        self.describe(record, target.ok().as_ref(), true)
    }

    fn save(&self, edit: &Edit) -> Result<Proposal, Failure> {
        let _guard = self.proposals.lock(&edit.id);
        let is_new = self.proposals.read(&edit.id)?.is_none();
        let (mut record, target) = if is_new {
            self.proposals.require_capacity(&self.user.name)?;
            let (record, target) = self.new_record(&edit.id, &edit.action)?;
            (record, Some(target))
        } else {
            let (record, target) = self.read(&edit.id)?;
            (record, target.ok())
        };
        // The posted action and kind determine `edit.fields`.
        if edit.action != record.summary.action || edit.kind != record.summary.kind {
            return Err(not_editable());
        }

        let was_closed = is_new && merge::was_stored(&edit.seen);
        // The form's fingerprint describes a proposal that no longer exists.
        let seen = if was_closed {
            merge::seen(&record, "", false)
        } else {
            edit.seen.clone()
        };
        let edit = Edit {
            seen,
            ..edit.clone()
        };
        let has_changed = merge::apply(&mut record, &edit);

        let uploads = self.note_uploads(&mut record, target.as_ref());

        if is_new || has_changed || !uploads.is_empty() {
            let title = target.as_ref().map(|target| target.title(&record));
            record.summary.title = title.unwrap_or(record.summary.title);
            self.touch(&mut record);
        }
        // The record comes first, so that no file is stored without the name of its uploader.
        self.proposals.write(&record)?;
        self.proposals.attach(&record, &uploads)?;
        Ok(Proposal {
            was_closed,
            ..self.describe(record, target.as_ref(), true)?
        })
    }

    fn suggest(&self, name: &str) -> Values {
        let upload = self.uploads.iter().find(|file| file.name() == name);
        let mut fields = document::suggest(
            name,
            &upload.and_then(ReceivedFile::read).unwrap_or_default(),
        );
        if !is_software(&fields) {
            fields.insert("licence".into(), document::DEFAULT_LICENCE.into());
        }
        to_values(Kind::Asset, &fields)
    }

    fn preview(&self, id: &str) -> Result<Preview, Failure> {
        let _guard = self.proposals.lock(id);
        let (record, target) = self.read(id)?;
        Ok(self.plan(&record, target).0)
    }

    fn submit(&self, id: &str) -> Result<(), Failure> {
        let _guard = self.proposals.lock(id);
        let (mut record, target) = self.read(id)?;
        if record.summary.state == State::Submitted {
            return Ok(());
        }
        if self.plan(&record, target).0.digest.is_none() {
            return Err(Failure::new(ErrorCode::DraftInvalid).detail("proposal"));
        }
        record.summary.state = State::Submitted;
        record.summary.changed = self.authoring.sources.now();
        self.proposals
            .log(&self.event(LogEvent::Submitted, &record))?;
        self.proposals.write(&record)
    }

    fn approve(&self, id: &str, digest: &str) -> Result<Vec<String>, Failure> {
        self.require_approver()?;
        let _guard = self.proposals.lock(id);
        if self.proposals.read(id)?.is_none() {
            // A double click sends the approval twice.
            return self.logged_approval(id, digest);
        }

        let (record, target) = self.read(id)?;
        let (preview, prepared) = self.plan(&record, target);
        if preview.digest.as_deref() != Some(digest) {
            return Err(order::changed_since_preview());
        }
        let prepared = prepared.ok_or_else(order::changed_since_preview)?;
        self.check_approver(&record.summary)?;

        let entries: Vec<_> = preview
            .changes
            .into_iter()
            .map(|change| change.reference)
            .collect();
        self.proposals.log(&LogRecord {
            entries: entries.clone(),
            digest: Some(digest.to_owned()),
            ..self.event(LogEvent::Approved, &record)
        })?;

        self.sign(record, prepared)?;
        if let Err(failure) = self.proposals.remove(id) {
            tracing::warn!(event = "proposal_not_removed", %failure, "failed to delete a published proposal");
        }
        Ok(entries)
    }

    fn send_back(&self, id: &str, comment: &str) -> Result<(), Failure> {
        self.require_approver()?;
        let _guard = self.proposals.lock(id);
        let mut record = self.proposals.read(id)?.ok_or_else(not_found)?;
        record.summary.state = State::Returned;
        record.summary.changed = self.authoring.sources.now();
        record.summary.comment = Some(Comment {
            user: self.user.name.clone(),
            text: shorten(&terminal::block(&merge::clean(comment)), COMMENT_CHARS_MAX),
        });
        self.proposals
            .log(&self.event(LogEvent::Returned, &record))?;
        self.proposals.write(&record)
    }

    fn discard(&self, id: &str) -> Result<(), Failure> {
        let _guard = self.proposals.lock(id);
        let record = self.proposals.read(id)?.ok_or_else(not_found)?;
        if !record.is_by(&self.user.name) {
            self.require_approver()?;
        }
        self.proposals
            .log(&self.event(LogEvent::Discarded, &record))?;
        self.proposals.remove(id)
    }

    fn list(&self) -> Result<Vec<Summary>, Failure> {
        let mut summaries = self.proposals.summaries()?;
        summaries.sort_by(|a, b| (b.changed, &b.id).cmp(&(a.changed, &a.id)));
        Ok(summaries)
    }

    fn log(&self) -> Result<Vec<LogRecord>, Failure> {
        self.require_approver()?;
        self.proposals.latest_log()
    }
}

impl<N: Announce> ProposalDesk<'_, N> {
    /// Notes that the user has changed the proposal.
    fn touch(&self, record: &mut Record) {
        record.revision += 1;
        if !self.has_edited(&record.summary) {
            record.summary.editors.push(self.user.name.clone());
        }
        record.summary.state = State::InProgress;
        record.summary.changed = self.authoring.sources.now();
    }

    /// Notes in `record` who has uploaded which of the files that it names. Returns those that came
    /// with this request.
    fn note_uploads(&self, record: &mut Record, target: Option<&Target>) -> Vec<&ReceivedFile> {
        let uploads: Vec<_> = self
            .uploads
            .iter()
            .filter(|file| record.names_file(file.name()))
            .collect();
        let entry = target.and_then(|target| target.entry.as_ref());
        let published = self.authoring.sources.published_files(entry);

        let mut origins = std::mem::take(&mut record.uploads);
        origins.retain(|name, _| record.names_file(name));
        for file in &uploads {
            let origin = UploadOrigin {
                user: self.user.name.clone(),
                replaces: merge::checksum(&published, file.name()),
            };
            origins.insert(file.name().to_owned(), origin);
        }
        record.uploads = origins;

        uploads
    }

    /// Returns the entries that the closed proposal `id` has changed, if it was approved with `digest`.
    fn logged_approval(&self, id: &str, digest: &str) -> Result<Vec<String>, Failure> {
        let mut log = self.proposals.latest_log()?.into_iter();
        let last = log.find(|logged| logged.proposal.id == id);
        let approved = last.filter(|logged| logged.digest.as_deref() == Some(digest));
        approved.map(|logged| logged.entries).ok_or_else(not_found)
    }

    /// Marks a proposal as approved and signs it. Restores its record if that fails.
    fn sign(&self, mut record: Record, prepared: Prepared) -> Result<(), Failure> {
        // After a crash, `Proposals::recover` finds out from this whether the changes were signed.
        let before = record.clone();
        record.summary.state = State::Approved;
        record.signing = prepared.signing();
        let signed = self
            .proposals
            .write(&record)
            .and_then(|()| self.runtime.block_on(prepared.sign(self.authoring)));
        if let Err(failure) = signed {
            self.proposals.log(&self.event(LogEvent::Failed, &before))?;
            self.proposals.write(&before)?;
            return Err(failure);
        }
        Ok(())
    }

    fn new_record(&self, id: &str, action: &Action) -> Result<(Record, Target), Failure> {
        let target = self.target(action)?;
        let mut record = Record {
            summary: Summary {
                id: id.to_owned(),
                action: action.clone(),
                kind: target.kind.clone(),
                title: String::new(),
                editors: Vec::new(),
                state: State::InProgress,
                changed: self.authoring.sources.now(),
                comment: None,
            },
            // Random, so that a discarded proposal cannot be recreated with its old digest.
            revision: u64::from_str_radix(&token()[..12], 16).map_err(Failure::internal)?,
            signing: BTreeMap::new(),
            base: target.values.clone().unwrap_or_default(),
            values: target
                .values
                .clone()
                .unwrap_or_else(|| target.defaults.clone()),
            conflicts: Vec::new(),
            last_post: None,
            base_slug: target.copied_slug(),
            uploads: BTreeMap::new(),
        };
        record.summary.title = target.title(&record);
        Ok((record, target))
    }

    /// Reads a proposal and rebases it onto the published version of its entry. Also returns the
    /// result of looking up that entry.
    fn read(&self, id: &str) -> Result<(Record, Result<Target, Failure>), Failure> {
        let mut record = self.proposals.read(id)?.ok_or_else(not_found)?;
        let target = self.target(&record.summary.action);
        if let Ok(target) = &target
            && let Some(published) = &target.values
        {
            merge::rebase(&mut record, published);
            let files = self
                .authoring
                .sources
                .published_files(target.entry.as_ref());
            merge::rebase_uploads(&mut record, &files);
            record.base_slug = target.copied_slug();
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

        Ok(Proposal {
            is_saved,
            was_closed: false,
            slug: entry.map(|entry| entry.slug().to_string()),
            seen: merge::seen(&record, &token(), is_saved),
            files,
            summary: record.summary,
            values: record.values,
            conflicts: record.conflicts,
        })
    }

    fn plan(
        &self,
        record: &Record,
        target: Result<Target, Failure>,
    ) -> (Preview, Option<Prepared>) {
        let planned = target.and_then(|target| {
            let next = self
                .runtime
                .block_on(self.authoring.storage.next_position())?;
            order::preview(&self.authoring.sources, record, &target, next)
        });

        let (mut preview, prepared) = match planned {
            Ok((preview, prepared)) => (preview, Some(prepared)),
            Err(failure) => (order::rejected(failure), None),
        };
        let has_errors = preview
            .problems
            .iter()
            .any(|problem| problem.level == ProblemLevel::Error);
        if has_errors || !record.conflicts.is_empty() {
            preview.digest = None;
        }
        preview.may_approve = self.check_approver(&record.summary).is_ok();
        (preview, prepared)
    }

    fn require_approver(&self) -> Result<(), Failure> {
        if self.user.is_approver {
            return Ok(());
        }
        Err(Failure::new(ErrorCode::PermissionDenied).detail("approver"))
    }

    /// Checks that the user may approve this proposal.
    fn check_approver(&self, summary: &Summary) -> Result<(), Failure> {
        self.require_approver()?;
        let denied = Failure::new(ErrorCode::PermissionDenied);
        let has_edited = self.has_edited(summary);
        if has_edited && self.user.four_eyes {
            return Err(denied.detail("four_eyes"));
        }
        if !has_edited && summary.state != State::Submitted {
            return Err(denied.detail("not_submitted"));
        }
        Ok(())
    }

    fn has_edited(&self, summary: &Summary) -> bool {
        summary
            .editors
            .iter()
            .any(|name| store::is_same_user(name, &self.user.name))
    }

    fn event(&self, event: LogEvent, record: &Record) -> LogRecord {
        LogRecord {
            at: self.authoring.sources.now(),
            user: self.user.name.clone(),
            event,
            proposal: record.summary.clone(),
            entries: Vec::new(),
            digest: None,
        }
    }
}

impl Proposals {
    /// Finishes the approvals that a crash has interrupted: a proposal that was signed is deleted, and
    /// any other waits for approval again. Also clears away what only an earlier release could
    /// use. Must run before the node signs anything.
    pub fn recover<N: Announce>(&self, authoring: &Authoring<N>) {
        let sources = &authoring.sources;
        if let Err(failure) = crate::undo::forget_imports(&sources.home) {
            tracing::error!(event = "imports_not_deleted", %failure, "failed to delete the memory of imported tables");
        }

        let recovered = self.ids().and_then(|ids| {
            ids.iter().try_for_each(|id| {
                self.finish_approval(sources, id)?;
                self.return_if_lapsed(sources, id)
            })
        });
        if let Err(failure) = recovered {
            tracing::error!(event = "proposal_not_recovered", %failure, "failed to finish an interrupted approval");
        }
    }

    /// Returns a proposal that this release cannot publish to its author, and deletes its uploads.
    fn return_if_lapsed(&self, sources: &PlanSources, id: &str) -> Result<(), Failure> {
        let Ok(Some(mut record)) = self.read(id) else {
            return Ok(());
        };
        if record.summary.action != Action::Lapsed {
            return Ok(());
        }
        self.attach(&record, &[])?;
        if record.summary.state != State::Returned {
            record.summary.state = State::Returned;
            record.summary.changed = sources.now();
        }
        self.write(&record)
    }

    fn finish_approval(&self, sources: &PlanSources, id: &str) -> Result<(), Failure> {
        // `status` reports an unreadable proposal.
        let Ok(Some(mut record)) = self.read(id) else {
            return Ok(());
        };
        if record.summary.state != State::Approved {
            return Ok(());
        }

        let mut is_signed = !record.signing.is_empty();
        for (slug, content) in std::mem::take(&mut record.signing) {
            let leaf = sources.leaf(&slug.parse().map_err(Failure::internal)?)?;
            is_signed &= leaf.as_ref().map(order::content) == Some(content);
        }
        if is_signed {
            return self.remove(id);
        }

        record.summary.state = State::Submitted;
        self.log(&LogRecord {
            at: sources.now(),
            user: String::new(),
            event: LogEvent::Failed,
            proposal: record.summary.clone(),
            entries: Vec::new(),
            digest: None,
        })?;
        self.write(&record)
    }
}
