//! `publish`: plans the changes and signs one head for all of them.

use std::sync::Arc;
use std::time::Duration;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{Answer, Change, Expected, Operation, PublishData, PublishRequest, Publisher};
use kreisnetz_catalog::{Head, Position};
use kreisnetz_entries::Slug;
use kreisnetz_entries::schema::{self, Origin};
use kreisnetz_identity::Verified;

use super::plan::Plan;
use super::{Announce, Authoring, PLANS_MAX, PlanSources, blocking};
use kreisnetz_catalog::SILENT_AFTER_SECONDS;
use kreisnetz_replica::storage::{PublishOrder, Signed};

/// Interval for polling which peers have a head.
const LOOK_EVERY: Duration = Duration::from_millis(100);
/// How long to wait for the first peer to store a head, if the caller did not ask to wait for
/// peers. Long enough for three comparisons with peers.
const FIRST_HOLDER_WITHIN: Duration = Duration::from_millis(2_500);
/// Maximum time to wait for peers to store a head.
const WAIT_MAX: Duration = Duration::from_secs(60);
/// Maximum number of changes for which undo commands are generated.
const UNDO_MAX: usize = 50;

impl<N: Announce> Authoring<N> {
    /// Plans or publishes drafts. If nothing changed, no head is signed unless a renewal is due.
    ///
    /// # Errors
    ///
    /// `timeout` if the head was signed but too few peers stored it. `draft_invalid`, listing all
    /// problems. `not_found` if a requested draft does not exist. Also `expectation_failed`,
    /// `too_large`, `moved`, `seq_exhausted` and `disk_full`.
    pub async fn publish(&self, request: PublishRequest) -> Result<Answer<PublishData>, Failure> {
        let (expect, dry_run, wait) = (request.expect, request.dry_run, request.wait);
        let request = Arc::new(request);
        let make = move |sources: &PlanSources, next: Position| {
            let plan = Plan::of_drafts(sources, &request.drafts, &request.slugs, next)?;
            require_shown(request.shown.as_deref(), || plan.shown.clone())?;
            Ok(plan)
        };
        let (plan, signed) = self.carry_out(expect, dry_run, make).await?;
        self.report(plan, signed, dry_run, wait).await
    }

    /// Plans and signs. Retries if the catalog changed in between, unless `expect` is set.
    pub(super) async fn carry_out(
        &self,
        expect: Option<Expected>,
        dry_run: bool,
        make: impl Fn(&PlanSources, Position) -> Result<Plan, Failure> + Clone + Send + 'static,
    ) -> Result<(Plan, Option<Signed>), Failure> {
        let mut attempt = 0;
        loop {
            attempt += 1;
            let next = self.storage.next_position().await?;
            let (sources, make) = (self.sources.clone(), make.clone());
            let plan = blocking(move || {
                sources.view().expect(expect)?;
                make(&sources, next)
            });
            let plan = plan.await?;
            if dry_run {
                return Ok((plan, None));
            }
            self.take_files_over(&plan).await?;
            let now = self.sources.clock.now();
            if plan.changes.is_empty() && !plan.view.is_renewal_due(now, SILENT_AFTER_SECONDS) {
                return Ok((plan, None));
            }
            let order = PublishOrder {
                changes: plan.changes.clone(),
                based_on: plan.based_on,
            };
            match self.sign(order).await {
                Ok(signed) => return Ok((plan, Some(signed))),
                Err(failure)
                    if failure.slug() == ErrorCode::ExpectationFailed
                        && expect.is_none()
                        && attempt < PLANS_MAX => {}
                Err(failure) => return Err(failure),
            }
        }
    }

    /// Copies the plan's files into the store, so that peers can fetch them as soon as the head is
    /// announced.
    async fn take_files_over(&self, plan: &Plan) -> Result<(), Failure> {
        let Some(files) = self.files.clone().filter(|_| !plan.manifests.is_empty()) else {
            return Ok(());
        };
        let (own, drafts, manifests) = (
            plan.view.own(),
            self.sources.drafts.clone(),
            plan.manifests.clone(),
        );
        blocking(move || {
            manifests
                .iter()
                .try_for_each(|(slug, manifest)| files.take_over(own, &drafts, slug, manifest))
        })
        .await
    }

    /// Builds the response for a publication or dry run, waiting for replication if requested.
    pub(super) async fn report(
        &self,
        plan: Plan,
        signed: Option<Signed>,
        dry_run: bool,
        wait: Option<u64>,
    ) -> Result<Answer<PublishData>, Failure> {
        let before = plan.view.derived.head(&plan.view.own()).cloned();
        let head = signed.as_ref().map(|signed| &signed.head);
        let held_by = match (head, wait) {
            (Some(head), Some(0)) if self.network.is_connected().await => {
                self.wait_for(head, 1, FIRST_HOLDER_WITHIN).await
            }
            (Some(head), Some(enough @ 1..)) => self.wait_for(head, enough, WAIT_MAX).await,
            _ => Vec::new(),
        };
        let mut changes = plan.listed;
        for change in changes.iter_mut().filter(|_| head.is_some()) {
            let is_its = |slug: &Slug| change.reference.ends_with(&format!("/{slug}"));
            let manifest = plan.manifests.iter().find(|(slug, _)| is_its(slug));
            change.files_held_by =
                manifest.map(|(_, manifest)| self.network.files_held_by(&manifest.digest()));
        }
        let seq_before = plan.based_on.map_or(0, |rank| rank.seq);
        let is_plan = dry_run && !plan.changes.is_empty();
        let newest = head.or(before.as_ref());
        let data = PublishData {
            dry_run,
            publisher: plan.view.own_publisher()?,
            epoch: plan.next.epoch,
            seq_before,
            seq_after: head.map_or(if is_plan { plan.next.seq } else { seq_before }, |head| {
                head.seq
            }),
            head: if dry_run {
                None
            } else {
                newest.map(|head| head.digest().to_string())
            },
            root: head.map_or(plan.root, |head| head.root.to_string()),
            count: head.map_or(plan.count, |head| head.count),
            undo: undo(&changes),
            changes,
            shown: plan.shown,
            problems: plan.problems,
            lapsing: plan.lapsing,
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
        Ok(self.sources.answer(data))
    }

    /// Waits until `enough` other publishers have the head, or until `limit` elapses.
    async fn wait_for(
        &self,
        head: &Verified<Head>,
        enough: u64,
        limit: Duration,
    ) -> Vec<Publisher> {
        let deadline = tokio::time::Instant::now() + limit;
        loop {
            // Sleep first, to give peers time to store the head before they are queried.
            tokio::time::sleep(LOOK_EVERY).await;
            let (view, holders) = (self.sources.view(), self.network.held_by(head));
            let known: Vec<_> = holders
                .iter()
                .filter(|id| **id != view.own())
                .filter_map(|id| view.derived.publisher(id))
                .collect();
            if known.len() as u64 >= enough || tokio::time::Instant::now() >= deadline {
                return known
                    .into_iter()
                    .map(|known| view.membership.publisher(known))
                    .collect();
            }
        }
    }
}

/// Fails if the plan differs from the one that the user confirmed.
pub(super) fn require_shown(
    shown: Option<&str>,
    planned: impl FnOnce() -> String,
) -> Result<(), Failure> {
    let is_other = shown.is_some_and(|shown| shown != planned());
    if is_other {
        Err(Failure::new(ErrorCode::ExpectationFailed)
            .detail("shown")
            .hint("shown"))
    } else {
        Ok(())
    }
}

/// Whether entries of this kind are written as drafts rather than created by a command.
fn has_draft(kind: &str) -> bool {
    schema::named(kind).is_none_or(|schema| schema.origin != Origin::Command)
}

/// Returns a command line that reverts `changes`, or `None` if they cannot be reverted or there are
/// too many.
fn undo(changes: &[Change]) -> Option<String> {
    let mut commands = Vec::new();
    for change in changes {
        let slug = change.reference.rsplit('/').next().unwrap_or_default();
        commands.push(match change.op {
            // Every publisher needs its `county` and `node` entries.
            Operation::Add
                if schema::named(&change.kind).is_some_and(|schema| schema.singleton) =>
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
