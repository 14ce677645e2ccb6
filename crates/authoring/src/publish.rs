//! `publish`: plans the changes and signs one head for all of them.

use std::sync::Arc;
use std::time::Duration;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{ApiResponse, Change, Operation, PublishData, PublishRequest, Publisher};
use kreisnetz_catalog::{Head, Position};
use kreisnetz_entries::Slug;
use kreisnetz_entries::schema::{self, Origin};
use kreisnetz_identity::Verified;

use super::plan::Plan;
use super::{Announce, Authoring, PLAN_ATTEMPTS_MAX, PlanSources, blocking};
use kreisnetz_catalog::SILENT_AFTER_SECONDS;
use kreisnetz_replica::storage::{PublishCommand, PublishedHead};

/// Interval for polling which peers have stored a publication.
const POLL_INTERVAL: Duration = Duration::from_millis(100);
/// Default time to wait for the first peer to store a publication.
const FIRST_HOLDER_TIMEOUT: Duration = Duration::from_millis(2_500);
/// Maximum time to wait for peers to store a publication.
const WAIT_MAX: Duration = Duration::from_secs(60);
/// Maximum number of changes for which undo commands are generated.
const UNDO_MAX: usize = 50;

impl<N: Announce> Authoring<N> {
    /// Publishes drafts, or only plans the changes in a dry run.
    ///
    /// If nothing changed, the catalog is signed only if it is due for renewal.
    ///
    /// # Errors
    ///
    /// - `timeout` if too few peers stored the signed catalog
    /// - `draft_invalid`, with a list of all problems
    /// - `not_found` if a requested draft does not exist
    /// - `expectation_failed`, `too_large`, `moved`, `seq_exhausted` or `disk_full`
    pub async fn publish(
        &self,
        request: PublishRequest,
    ) -> Result<ApiResponse<PublishData>, Failure> {
        let (dry_run, wait) = (request.dry_run, request.wait);
        let request = Arc::new(request);
        let make_plan = move |sources: &PlanSources, next: Position| {
            let plan = Plan::from_drafts(sources, &request.drafts, &request.slugs, next)?;
            require_confirmed(request.shown.as_deref(), || plan.digest.clone())?;
            Ok(plan)
        };
        let (plan, signed) = self.plan_and_sign(dry_run, make_plan).await?;
        self.report(plan, signed, dry_run, wait).await
    }

    /// Computes a plan with `make_plan` and signs it. Retries after a concurrent change.
    pub(super) async fn plan_and_sign(
        &self,
        dry_run: bool,
        make_plan: impl Fn(&PlanSources, Position) -> Result<Plan, Failure> + Clone + Send + 'static,
    ) -> Result<(Plan, Option<PublishedHead>), Failure> {
        let mut attempt = 0;
        loop {
            attempt += 1;
            let next = self.storage.next_position().await?;
            let (sources, make_plan) = (self.sources.clone(), make_plan.clone());
            let plan = blocking(move || make_plan(&sources, next)).await?;
            if dry_run {
                return Ok((plan, None));
            }
            self.import_files(&plan).await?;
            let now = self.sources.clock.now();
            if plan.changes.is_empty() && !plan.view.is_renewal_due(now, SILENT_AFTER_SECONDS) {
                return Ok((plan, None));
            }
            let order = PublishCommand {
                changes: plan.changes.clone(),
                based_on: plan.based_on,
            };
            match self.sign(order).await {
                Ok(signed) => return Ok((plan, Some(signed))),
                Err(failure)
                    if failure.code() == ErrorCode::ExpectationFailed
                        && attempt < PLAN_ATTEMPTS_MAX => {}
                Err(failure) => return Err(failure),
            }
        }
    }

    /// Copies the plan's files into the store, from which peers can fetch them.
    async fn import_files(&self, plan: &Plan) -> Result<(), Failure> {
        let Some(files) = self.files.clone().filter(|_| !plan.manifests.is_empty()) else {
            return Ok(());
        };
        let (own, drafts, manifests) = (
            plan.view.own(),
            self.sources.drafts.clone(),
            plan.manifests.clone(),
        );
        let uploads = (self.sources.proposal.as_ref()).map(|proposal| proposal.uploads.clone());
        blocking(move || {
            manifests
                .iter()
                .try_for_each(|(slug, manifest)| match &uploads {
                    Some(uploads) => files.import_from(own, uploads, slug, manifest),
                    None => files.import(own, &drafts, slug, manifest),
                })
        })
        .await
    }

    /// Builds the response for a publication or dry run, waiting for replication if requested.
    pub(super) async fn report(
        &self,
        plan: Plan,
        signed: Option<PublishedHead>,
        dry_run: bool,
        wait: Option<u64>,
    ) -> Result<ApiResponse<PublishData>, Failure> {
        let before = plan.view.derived.head(&plan.view.own()).cloned();
        let head = signed.as_ref().map(|signed| &signed.head);
        let held_by = match (head, wait) {
            (Some(head), Some(0)) if self.network.is_connected().await => {
                self.wait_for_holders(head, 1, FIRST_HOLDER_TIMEOUT).await
            }
            (Some(head), Some(min_holders @ 1..)) => {
                self.wait_for_holders(head, min_holders, WAIT_MAX).await
            }
            _ => Vec::new(),
        };
        let mut changes = plan.descriptions;
        for change in changes.iter_mut().filter(|_| head.is_some()) {
            let matches_slug = |slug: &Slug| change.reference.ends_with(&format!("/{slug}"));
            let manifest = plan.manifests.iter().find(|(slug, _)| matches_slug(slug));
            change.files_held_by =
                manifest.map(|(_, manifest)| self.network.files_held_by(&manifest.digest()));
        }
        let seq_before = plan.based_on.map_or(0, |rank| rank.seq);
        let is_preview = dry_run && !plan.changes.is_empty();
        let newest = head.or(before.as_ref());
        let data = PublishData {
            dry_run,
            publisher: plan.view.own_publisher()?,
            epoch: plan.next.epoch,
            seq_before,
            seq_after: head.map_or(
                if is_preview {
                    plan.next.seq
                } else {
                    seq_before
                },
                |head| head.seq,
            ),
            head: if dry_run {
                None
            } else {
                newest.map(|head| head.digest().to_string())
            },
            root: head.map_or(plan.root, |head| head.root.to_string()),
            count: head.map_or(plan.count, |head| head.count),
            undo: undo_command(&changes),
            changes,
            shown: plan.digest,
            problems: plan.problems,
            lapsing: plan.lapsing,
            profile_contact: plan.profile_contact.filter(|_| dry_run),
            held_by,
        };
        let too_few = wait
            .is_some_and(|wait| !dry_run && head.is_some() && (data.held_by.len() as u64) < wait);
        if too_few {
            // The error message explains that the head was still signed and stored.
            let failure = Failure::new(ErrorCode::Timeout)
                .with("held_by", data.held_by.len())
                .with("wait", wait.unwrap_or_default());
            return Err(failure.with("seq", data.seq_after));
        }
        Ok(self.sources.respond(data))
    }

    /// Waits up to `limit` until `min_holders` other publishers have stored the new
    /// head.
    async fn wait_for_holders(
        &self,
        head: &Verified<Head>,
        min_holders: u64,
        limit: Duration,
    ) -> Vec<Publisher> {
        let deadline = tokio::time::Instant::now() + limit;
        loop {
            // Sleep first, to give peers time to store the head before they are queried.
            tokio::time::sleep(POLL_INTERVAL).await;
            let (view, holders) = (self.sources.view(), self.network.held_by(head));
            let known: Vec<_> = holders
                .iter()
                .filter(|id| **id != view.own())
                .filter_map(|id| view.derived.publisher(id))
                .collect();
            if known.len() as u64 >= min_holders || tokio::time::Instant::now() >= deadline {
                return known
                    .into_iter()
                    .map(|known| view.membership.publisher(known))
                    .collect();
            }
        }
    }
}

/// Fails if the plan differs from the one that the user confirmed.
pub(super) fn require_confirmed(
    shown: Option<&str>,
    planned: impl FnOnce() -> String,
) -> Result<(), Failure> {
    let differs = shown.is_some_and(|shown| shown != planned());
    if differs {
        Err(Failure::new(ErrorCode::ExpectationFailed)
            .detail("shown")
            .hint("shown"))
    } else {
        Ok(())
    }
}

/// Whether entries of this kind are published from drafts.
fn has_draft(kind: &str) -> bool {
    schema::by_name(kind).is_none_or(|schema| schema.origin != Origin::Command)
}

/// Returns a command line that reverts `changes`, if possible.
fn undo_command(changes: &[Change]) -> Option<String> {
    let mut commands = Vec::new();
    for change in changes {
        let slug = change.reference.rsplit('/').next().unwrap_or_default();
        commands.push(match change.op {
            // Every publisher needs its `county` and `node` entries.
            Operation::Add
                if schema::by_name(&change.kind).is_some_and(|schema| schema.singleton) =>
            {
                return None;
            }
            Operation::Add => format!("kreisnetz withdraw {slug} --reason mistake"),
            // Zero bytes means that the entry was already withdrawn and only the reason changed.
            Operation::Withdraw if change.bytes > 0 && has_draft(&change.kind) => {
                format!("kreisnetz publish {slug}")
            }
            Operation::Withdraw | Operation::Change => return None,
        });
    }
    if commands.is_empty() || commands.len() > UNDO_MAX {
        None
    } else {
        Some(commands.join(" && "))
    }
}
