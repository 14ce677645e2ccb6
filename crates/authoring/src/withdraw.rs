//! `withdraw`: replaces an entry with a tombstone that states the reason.

use std::collections::BTreeSet;
use std::path::Path;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{ApiResponse, PublishData, Warning, WithdrawRequest, choice};
use kreisnetz_catalog::{Change, Content, Leaf, Position};
use kreisnetz_entries::Slug;
use kreisnetz_entries::vocabulary::WITHDRAW_REASON;

use super::changes::{ChangeSet, published_entry};
use super::drafts::mirror::is_same_source;
use super::drafts::withdrawn;
use super::plan::Plan;
use super::publish::require_confirmed;
use super::{Announce, Authoring, PlanSources, blocking};
use kreisnetz_home::WITHDRAWN_FOLDER;
use kreisnetz_home::store::read_failure;
use kreisnetz_replica::derived::{RECALL, is_erasure};

#[derive(Clone)]
enum Target {
    Entry(Slug),
    Mirror(String),
}

impl<N: Announce> Authoring<N> {
    /// Plans or publishes a withdrawal.
    ///
    /// # Errors
    ///
    /// - `withdrawn` if the entry is already withdrawn. Changing the reason to a permanent one is
    ///   still allowed.
    /// - `usage` for an unknown reason.
    /// - `not_found`, and the errors of [`publish`](Self::publish).
    pub async fn withdraw(
        &self,
        request: WithdrawRequest,
    ) -> Result<ApiResponse<PublishData>, Failure> {
        let invalid_slug = || {
            Failure::new(ErrorCode::Usage)
                .detail("slug")
                .with("value", &request.slug)
        };
        // Also accept a full reference such as `uelzen/kuubu`, since all commands print that form.
        let own = self.sources.view().own_publisher()?.slug;
        let slug = request
            .slug
            .split_once('/')
            .filter(|(publisher, _)| *publisher == own)
            .map_or(request.slug.as_str(), |(_, slug)| slug);
        let target = match request.source.clone() {
            Some(source) if slug.is_empty() => Target::Mirror(source),
            Some(_) => return Err(invalid_slug()),
            None => Target::Entry(slug.parse().map_err(|_| invalid_slug())?),
        };
        let reason = choice::term("--reason", &request.reason, &WITHDRAW_REASON)?;
        let shown = request.shown.clone();
        let make_plan = move |sources: &PlanSources, next: Position| {
            let plan = match &target {
                Target::Entry(slug) => plan(sources, slug, reason, next),
                Target::Mirror(source) => plan_mirror(sources, source, reason, next),
            }?;
            require_confirmed(shown.as_deref(), || plan.digest.clone())?;
            Ok(plan)
        };
        let continued = if is_erasure(reason) {
            self.originals_warning(slug)?
        } else {
            self.predecessor_warning(slug)
        };
        let (plan, signed) = self.plan_and_sign(request.dry_run, make_plan).await?;
        let mut warnings = Vec::from_iter(self.unexplained_warning(slug, reason));
        if is_erasure(reason) {
            warnings.push(Warning::new("erasure_limits", None));
            if signed.is_some() {
                let slugs = plan.changes.iter().map(Change::slug).cloned().collect();
                warnings.extend(self.set_drafts_aside(slugs).await?);
            }
        }
        let mut response = self.report(plan, signed, request.dry_run, Some(0)).await?;
        response
            .warnings
            .extend(warnings.into_iter().chain(continued));
        if request.source.is_some() || is_erasure(reason) {
            response.data.undo = None;
        }
        Ok(response)
    }

    /// Returns a warning if our predecessor or previous identity still publishes the erased entry.
    fn originals_warning(&self, slug: &str) -> Result<Option<Warning>, Failure> {
        let (view, Ok(slug)) = (self.sources.view(), slug.parse::<Slug>()) else {
            return Ok(None);
        };
        let continued = view
            .derived
            .succession
            .continuation_target(&(view.own(), slug.clone()));
        let continued = continued.map(|named| (named.publisher(), named.slug()));
        let own = view
            .derived
            .publisher(&view.own())
            .and_then(|own| own.identity.ags());
        let twins = view.derived.publishers.iter().filter(|(id, known)| {
            **id != view.own() && own.is_some() && known.identity.ags() == own
        });
        let mut names = Vec::new();
        for (id, slug) in twins.map(|(id, _)| (*id, &slug)).chain(continued) {
            let leaf = self.sources.store_view.reader.leaf(&id, slug);
            let is_live = leaf
                .map_err(read_failure)?
                .is_some_and(|leaf| leaf.entry().is_some());
            let known = view.derived.publisher(&id).filter(|_| is_live);
            names.extend(known.map(|known| format!("{}/{slug}", known.slug())));
        }
        Ok((!names.is_empty()).then(|| Warning::new("original_remains", Some(names.join(", ")))))
    }

    /// Returns a warning if an entry is withdrawn as recalled, but no recall has been published to
    /// explain why.
    fn unexplained_warning(&self, slug: &str, reason: &str) -> Option<Warning> {
        let view = self.sources.view();
        let subject = (view.own(), slug.parse().ok()?);
        let mut recalls = view.derived.recalls_of(&subject, &view.membership);
        (reason == RECALL && !recalls.any(|recall| recall.affects(None)))
            .then(|| Warning::new("recall_unexplained", Some(slug.to_owned())))
    }

    /// Returns a warning if the entry was copied from a predecessor and withdrawing it makes the
    /// original visible again.
    fn predecessor_warning(&self, slug: &str) -> Option<Warning> {
        let view = self.sources.view();
        let own = (view.own(), slug.parse().ok()?);
        let named = view.derived.succession.continuation_target(&own)?;
        let old = view.derived.publisher(&named.publisher())?;
        let name = format!("{}/{}", old.slug(), named.slug());
        (view.derived.resolve(named) == own)
            .then(|| Warning::new("predecessor_returns", Some(name)))
    }

    /// Moves the drafts of `slugs` aside. Returns a warning with their new location.
    async fn set_drafts_aside(&self, slugs: BTreeSet<Slug>) -> Result<Option<Warning>, Failure> {
        let (drafts, now) = (self.sources.drafts.clone(), self.sources.clock.now());
        blocking(move || {
            let warning = |name, path: &Path| Warning::new(name, Some(path.display().to_string()));
            let moved = withdrawn::set_aside(&drafts, &slugs, now).and_then(|()| {
                match Vec::from_iter(&slugs)[..] {
                    // Look up the location, since the periodic check may have moved the draft
                    // earlier.
                    [slug] => withdrawn::latest(&drafts, slug),
                    _ => Ok(Some(drafts.join(WITHDRAWN_FOLDER))),
                }
            });
            Ok(match moved {
                Ok(dir) => dir.map(|dir| warning("draft_set_aside", &dir)),
                Err(failure) => {
                    tracing::warn!(event = "draft_not_set_aside", %failure, "failed to move draft of withdrawn entry");
                    Some(warning("draft_not_set_aside", &drafts))
                }
            })
        })
        .await
    }
}

/// Plans the withdrawal of all entries mirrored from `source`.
fn plan_mirror(
    sources: &PlanSources,
    source: &str,
    reason: &str,
    next: Position,
) -> Result<Plan, Failure> {
    let (view, reader) = (sources.view(), &sources.store_view.reader);
    let county = view.own_publisher()?.slug;
    let mut change_set = ChangeSet::default();
    for leaf in reader.leaves(&view.own()).map_err(read_failure)? {
        let entry = published_entry(reader, &view, leaf.slug())?;
        let mirrored_from = entry.as_ref().and_then(|entry| entry.mirror()?.source());
        if mirrored_from.is_some_and(|from| is_same_source(from, source)) {
            change_set.withdraw(&county, &leaf, entry.as_ref(), reason);
        }
    }
    if change_set.changes.is_empty() {
        return Err(Failure::new(ErrorCode::NotFound)
            .detail("mirror")
            .hint("mirror")
            .with("source", source));
    }
    Plan::new(sources, view, next, change_set)
}

pub(super) fn plan(
    sources: &PlanSources,
    slug: &Slug,
    reason: &str,
    next: Position,
) -> Result<Plan, Failure> {
    let view = sources.view();
    let publisher = view.own_publisher()?;
    let reference = format!("{}/{slug}", publisher.slug);
    let leaf = sources
        .store_view
        .reader
        .leaf(&view.own(), slug)
        .map_err(read_failure)?;
    let leaf = leaf.ok_or_else(|| {
        let mut own = view
            .suggester(&sources.store_view.reader)
            .references(&reference);
        own.retain(|other| other.split('/').next() == Some(&publisher.slug));
        Failure::new(ErrorCode::NotFound)
            .with("ref", &reference)
            .with_suggestions(own)
    })?;
    // Allow changing the reason to a permanent one. Otherwise an attacker with a stolen key could
    // block a recall by withdrawing the entry first.
    let tombstone = Leaf::withdrawn(
        slug.clone(),
        leaf.kind().to_owned(),
        next.seq,
        reason.into(),
    );
    if let Content::Withdrawn { reason } = leaf.content()
        && (!tombstone.is_permanent() || tombstone.content() == leaf.content())
    {
        return Err(Failure::new(ErrorCode::Withdrawn)
            .detail("reason")
            .with("ref", &reference)
            .with("reason", reason));
    }
    let before = published_entry(&sources.store_view.reader, &view, slug)?;
    let mut change_set = ChangeSet::default();
    change_set.withdraw(&publisher.slug, &leaf, before.as_ref(), reason);
    Plan::new(sources, view, next, change_set)
}
