//! `publish`: plans the changes and signs one head for all of them.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use kreisnetz_api::failure::{Cause, ErrorCode, Failure, failure};
use kreisnetz_api::i18n::{SuggestedCommand, msg};
use kreisnetz_api::{ApiResponse, PublishData, PublishRequest, Publisher, Warning};
use kreisnetz_blobs::FileSet;
use kreisnetz_catalog::{Head, Position, SILENT_AFTER_SECONDS};
use kreisnetz_entries::Slug;
use kreisnetz_entries::manifest::Manifest;
use kreisnetz_home::EmbeddedMark;
use kreisnetz_identity::Verified;
use kreisnetz_replica::derived::visits::{self, Visit};
use kreisnetz_replica::storage::{PublishCommand, PublishedHead};

use crate::plan::{EntryChange, Origin, Plan};
use crate::planner::Planner;
use crate::{Announce, Authoring, PLAN_ATTEMPTS_MAX, PlanSources, blocking, starter, undo};

/// Interval for polling which peers have stored a publication.
const POLL_INTERVAL: Duration = Duration::from_millis(20);
/// The time that peers get to store a head before they are asked. They answer only once a second.
const STORING_TIME: Duration = Duration::from_millis(100);
/// Default time to wait for the first peer to store a publication.
const FIRST_HOLDER_TIMEOUT: Duration = Duration::from_millis(2_500);
/// Time to wait for the keepers of new files. It is enough to learn that they have no room.
const KEEPERS_TIMEOUT: Duration = Duration::from_secs(5);
/// Maximum time to wait for peers to store a publication.
const WAIT_MAX: Duration = Duration::from_secs(60);

impl<N: Announce> Authoring<N> {
    /// Publishes drafts or the starter content, or only plans the changes in a dry run.
    ///
    /// If nothing changed, the catalog is signed only if it is due for renewal.
    ///
    /// # Errors
    ///
    /// - `timeout` if too few peers stored the signed catalog
    /// - `draft_invalid`, with a list of all problems
    /// - `import_invalid`, `expectation_failed`, `too_large`, `moved`, `seq_exhausted` or `disk_full`
    pub async fn publish(
        &self,
        request: PublishRequest,
    ) -> Result<ApiResponse<PublishData>, Failure> {
        let dry_run = request.dry_run;
        let wait = request.wait;
        let shown = request.shown.clone();
        let is_empty = request.drafts.is_empty() && !request.starter;
        let make_plan = move |sources: &PlanSources, next| Ok((plan(sources, &request, next)?, ()));
        let (plan, (), signed) = self.apply(dry_run, shown, make_plan).await?;

        // An empty request repeats no publication that it could wait for.
        let wait = wait.filter(|_| signed.is_some() || !is_empty);
        self.report(plan, signed, dry_run, wait).await
    }

    /// Computes a plan and signs it, unless it differs from the one that was `shown`. Plans again
    /// after a concurrent change.
    pub(crate) async fn apply<T: Send + 'static>(
        &self,
        dry_run: bool,
        shown: Option<String>,
        make_plan: impl Fn(&PlanSources, Position) -> Result<(Plan, T), Failure> + Send + Sync + 'static,
    ) -> Result<(Plan, T, Option<PublishedHead>), Failure> {
        let make_plan = Arc::new(make_plan);
        let writing = if dry_run {
            None
        } else {
            Some(Arc::new(Arc::clone(&self.writing).lock_owned().await))
        };
        let mut attempt = 0;
        loop {
            attempt += 1;
            let next = self.storage.next_position().await?;
            let sources = self.sources.clone();
            let make_plan = Arc::clone(&make_plan);
            let shown = shown.clone();
            let (plan, extra) = blocking(move || {
                let (plan, extra) = make_plan(&sources, next)?;
                require_shown(&plan, shown.as_deref())?;
                if !dry_run {
                    prepare_signing(&sources, &plan)?;
                }
                Ok((plan, extra))
            })
            .await?;
            if dry_run {
                return Ok((plan, extra, None));
            }

            // This future is cancelled if the client disconnects, but the local records must still
            // follow a signed head.
            let authoring = self.clone();
            let writing = writing.clone();
            let committing = tokio::spawn(async move {
                let _writing = writing;
                authoring.commit(plan).await
            });
            match committing.await.map_err(Failure::internal)? {
                Ok((plan, signed)) => return Ok((plan, extra, signed)),
                Err(failure) if is_outdated(&failure) && attempt < PLAN_ATTEMPTS_MAX => {}
                Err(failure) => return Err(failure),
            }
        }
    }

    /// Signs `plan` if it changes the catalog, and then updates the local records.
    async fn commit(&self, plan: Plan) -> Result<(Plan, Option<PublishedHead>), Failure> {
        // Without a local release, the signed adoption would start with an unknown release.
        for version in plan.set.versions.clone() {
            if !version.is_assumed {
                self.storage
                    .add_local_release(version.entry_key, version.local_release)
                    .await?;
            }
        }

        let signed = match command_for(&self.sources, &plan) {
            Some(command) => Some(self.sign(command).await?),
            None => None,
        };

        // After a crash at this point, the version is unknown or still the previous one.
        for version in plan.set.versions.clone() {
            self.storage
                .adopt_local_release(version.entry_key, version.local_release)
                .await?;
        }
        Ok((plan, signed))
    }

    /// Builds the response for a publication or dry run, waiting for replication if requested.
    pub(crate) async fn report(
        &self,
        plan: Plan,
        signed: Option<PublishedHead>,
        dry_run: bool,
        wait: Option<u64>,
    ) -> Result<ApiResponse<PublishData>, Failure> {
        let head = signed.as_ref().map(|signed| &signed.head);
        let before = plan.snapshot.derived.head(&plan.snapshot.own_id());
        let held_by = match (head, before, wait) {
            (Some(head), _, Some(wait)) => self.require_holders(head, wait).await?,
            // A script that repeats a run still needs to know whether the change has been delivered.
            (None, Some(before), Some(wait @ 1..)) if !dry_run => {
                self.require_holders(before, wait).await?
            }
            _ => Vec::new(),
        };

        let mut changes = plan.describe(&self.sources)?;
        let mut no_room = None;
        if head.is_some() {
            // The keepers can answer only if the head has reached somebody. The node of a command does
            // not ask them before the command tells it to.
            let limit = if held_by.is_empty() || EmbeddedMark::is_set(&self.sources.home) {
                Duration::ZERO
            } else {
                KEEPERS_TIMEOUT
            };
            let visits = self.wait_for_keepers(&plan, limit).await;
            let counts = holder_counts(&plan, &visits);
            for (change, shown) in changes.iter_mut().zip(&plan.shown) {
                change.files_held_by = counts.get(&shown.slug.asset()).copied().flatten();
            }
            no_room = no_room_warning(&plan, &visits);
        }

        // On a full disk, a withdrawal is signed even though nothing can be saved for an undo.
        let is_recorded = dry_run || self.sources.home.undo().exists();
        let can_undo = undo::is_possible(&plan.set) && is_recorded;

        let seq_before = before.map_or(0, |head| head.seq);
        let seq_planned = if changes.is_empty() {
            seq_before
        } else {
            plan.next.seq
        };
        let head_digest = if dry_run {
            None
        } else {
            head.or(before).map(|head| head.digest().to_string())
        };
        let profile_contact = if dry_run {
            plan.profile_contact(&self.sources)
        } else {
            None
        };

        let mut response = self.sources.respond(PublishData {
            dry_run,
            publisher: plan.snapshot.own_publisher()?,
            epoch: plan.next.epoch,
            seq_before,
            seq_after: head.map_or(seq_planned, |head| head.seq),
            head: head_digest,
            profile_contact,
            contact_details: plan.contact_details(),
            root: head.map_or(plan.root, |head| head.root.to_string()),
            count: head.map_or(plan.count, |head| head.count),
            undo: can_undo.then(|| SuggestedCommand::new(["undo"])),
            changes,
            offers: plan.offers,
            doubtful: Vec::new(),
            leftovers: plan.set.leftovers,
            shown: plan.digest,
            problems: plan.set.problems,
            is_alone: self.sources.snapshot().membership.is_alone(),
            held_by,
        });
        response.warnings = plan.set.warnings;
        response.warnings.extend(no_room);
        Ok(response)
    }

    /// Waits up to `limit` until a keeper has each of the plan's file sets. Returns the answers so far.
    async fn wait_for_keepers(&self, plan: &Plan, limit: Duration) -> BTreeMap<Slug, Visit> {
        let deadline = tokio::time::Instant::now() + limit;
        loop {
            let mut all = visits::read(&self.sources.store_view.db);
            let mut visits = BTreeMap::new();
            for (slug, manifest) in new_files(plan) {
                let set = FileSet {
                    publisher: plan.snapshot.own_id(),
                    slug: slug.asset(),
                    manifest: manifest.digest(),
                };
                if let Some(visit) = all.remove(&set.id()) {
                    visits.insert(slug.clone(), visit);
                }
            }

            let held = visits.values().filter(|visit| !visit.holders.is_empty());
            if held.count() == new_files(plan).count() || tokio::time::Instant::now() >= deadline {
                return visits;
            }
            tokio::time::sleep(POLL_INTERVAL).await;
        }
    }

    /// Waits until `wait` other publishers have stored `head`, and returns them. If `wait` is 0, a
    /// connected node still waits briefly for the first one.
    async fn require_holders(
        &self,
        head: &Verified<Head>,
        wait: u64,
    ) -> Result<Vec<Publisher>, Failure> {
        let held_by = if wait > 0 {
            self.wait_for_holders(head, wait, WAIT_MAX).await
        } else if self.network.is_connected().await {
            self.wait_for_holders(head, 1, FIRST_HOLDER_TIMEOUT).await
        } else {
            Vec::new()
        };
        if (held_by.len() as u64) < wait {
            // The error message explains that the head was still signed and stored.
            return Err(
                failure!("error-timeout-held_by", held_by = held_by.len(), wait)
                    .hint(msg!("hint-timeout-held_by"))
                    .with_cause(Cause::TooFewHolders),
            );
        }
        Ok(held_by)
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
        tokio::time::sleep(STORING_TIME).await;
        loop {
            let snapshot = self.sources.snapshot();
            let holders = self.network.held_by(head);
            let known: Vec<_> = holders
                .iter()
                .filter(|id| **id != snapshot.own_id())
                .filter_map(|id| snapshot.derived.publisher(id))
                .collect();
            if known.len() as u64 >= min_holders || tokio::time::Instant::now() >= deadline {
                return known
                    .into_iter()
                    .map(|known| snapshot.membership.publisher(known))
                    .collect();
            }
            tokio::time::sleep(POLL_INTERVAL).await;
        }
    }
}

/// Returns the files that keepers have yet to fetch. Those of a corrected release are not new, and
/// nobody fetches them if the release is old.
fn new_files(plan: &Plan) -> impl Iterator<Item = (&Slug, &Manifest)> {
    let changes = plan.set.changes.iter();
    let corrected: BTreeSet<_> = changes
        .filter(|change| change.before.is_some() && change.slug().release_id().is_some())
        .map(EntryChange::slug)
        .collect();
    let files = plan
        .set
        .files
        .iter()
        .map(|(slug, (manifest, _))| (slug, manifest));
    files.filter(move |(slug, _)| !corrected.contains(slug))
}

/// Returns how many other members have the new files of each asset that has any. After a refusal the
/// count is `None`, since the warning says more than a count of zero.
fn holder_counts(plan: &Plan, visits: &BTreeMap<Slug, Visit>) -> BTreeMap<Slug, Option<u64>> {
    let mut counts = BTreeMap::new();
    for (slug, _) in new_files(plan) {
        let count = match visits.get(slug) {
            Some(visit) if visit.is_refused() => None,
            Some(visit) => Some(visit.holders.len() as u64),
            None => Some(0),
        };
        let least = counts.entry(slug.asset()).or_insert(count);
        *least = count.min(*least);
    }
    counts
}

/// Names the keepers that have refused files of which there is no other copy.
fn no_room_warning(plan: &Plan, visits: &BTreeMap<Slug, Visit>) -> Option<Warning> {
    let mut refusals = Vec::new();
    for (slug, visit) in visits.iter().filter(|(_, visit)| visit.is_refused()) {
        for keeper in &visit.without_room {
            refusals.push((
                slug.asset().to_string(),
                plan.snapshot.derived.slug_of(keeper),
            ));
        }
    }
    Warning::no_room(refusals)
}

/// Fails if the user has confirmed another plan.
fn require_shown(plan: &Plan, shown: Option<&str>) -> Result<(), Failure> {
    if shown.is_some_and(|shown| shown != plan.digest) {
        return Err(
            failure!("error-expectation_failed-shown").hint(msg!("hint-expectation_failed-shown"))
        );
    }
    Ok(())
}

/// Returns the command that signs `plan`, or `None` if nothing changes and no renewal is due.
fn command_for(sources: &PlanSources, plan: &Plan) -> Option<PublishCommand> {
    let is_due = plan
        .snapshot
        .is_renewal_due(sources.clock.now(), SILENT_AFTER_SECONDS);
    if plan.set.changes.is_empty() && !is_due {
        return None;
    }
    Some(PublishCommand {
        changes: plan.set.catalog_changes(),
        based_on: plan.snapshot.own_rank(),
    })
}

/// Whether signing failed because the catalog has changed since the plan was made.
fn is_outdated(failure: &Failure) -> bool {
    failure.code() == ErrorCode::ExpectationFailed
}

/// Prepares the blob store for `plan`, and saves what is needed to undo it.
fn prepare_signing(sources: &PlanSources, plan: &Plan) -> Result<(), Failure> {
    for (slug, (manifest, folder)) in &plan.set.files {
        let folder = folder.as_deref().unwrap_or(Path::new(""));
        sources
            .files
            .import_from(plan.snapshot.own_id(), folder, &slug.asset(), manifest)?;
    }

    for change in &plan.set.changes {
        if change.after.is_none() {
            sources
                .files
                .prepare_withdrawal(plan.snapshot.own_id(), &change.slug().asset());
        }
    }

    if plan.set.origin != Origin::Undo {
        undo::save(sources, &plan.set);
    }
    Ok(())
}

pub(crate) fn plan(
    sources: &PlanSources,
    request: &PublishRequest,
    next: Position,
) -> Result<Plan, Failure> {
    let mut planner = Planner::new(sources, next)?;
    planner.add_drafts(&request.drafts)?;
    if request.starter {
        starter::add(&mut planner)?;
    }
    planner.finish()
}
