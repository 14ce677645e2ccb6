//! `withdraw`: replaces an entry by a tombstone that gives the reason.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{Answer, PublishData, WithdrawRequest, choice};
use kreisnetz_catalog::{Content, Leaf, Position};
use kreisnetz_entries::Slug;
use kreisnetz_entries::vocabulary::WITHDRAW_REASON;

use super::changes::{ChangeSet, published};
use super::drafts::mirror::is_same_source;
use super::plan::Plan;
use super::publish::require_shown;
use super::{Announce, Authoring, PlanSources};
use crate::home::store::read_failure;

#[derive(Clone)]
enum Target {
    Entry(Slug),
    Mirror(String),
}

impl<N: Announce> Authoring<N> {
    /// Plans or makes a withdrawal.
    ///
    /// # Errors
    ///
    /// `not_found`, `withdrawn` if it was done before and the reason is not a new permanent one,
    /// `usage` for an unknown reason, and those of [`publish`](Self::publish).
    pub async fn withdraw(&self, request: WithdrawRequest) -> Result<Answer<PublishData>, Failure> {
        let wrong = || {
            Failure::new(ErrorCode::Usage)
                .detail("slug")
                .with("value", &request.slug)
        };
        // `uelzen/kuubu` is what every command prints.
        let own = self.sources.view().own_publisher()?.slug;
        let slug = request
            .slug
            .split_once('/')
            .filter(|(publisher, _)| *publisher == own)
            .map_or(request.slug.as_str(), |(_, slug)| slug);
        let target = match request.source.clone() {
            Some(source) if slug.is_empty() => Target::Mirror(source),
            Some(_) => return Err(wrong()),
            None => Target::Entry(slug.parse().map_err(|_| wrong())?),
        };
        let reason = choice::term("--reason", &request.reason, &WITHDRAW_REASON)?;
        let shown = request.shown.clone();
        let make = move |sources: &PlanSources, next: Position| {
            let plan = match &target {
                Target::Entry(slug) => plan(sources, slug, reason, next),
                Target::Mirror(source) => plan_mirror(sources, source, reason, next),
            }?;
            require_shown(shown.as_deref(), || plan.shown.clone())?;
            Ok(plan)
        };
        let (plan, signed) = self
            .carry_out(request.expect, request.dry_run, make)
            .await?;
        let mut answer = self.report(plan, signed, request.dry_run, Some(0)).await?;
        if request.source.is_some() {
            answer.data.undo = None;
        }
        Ok(answer)
    }
}

/// Plans the withdrawal of all entries that are mirrored from a source.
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
        let entry = published(reader, &view, leaf.slug())?;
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
    Plan::of(sources, view, next, change_set)
}

fn plan(sources: &PlanSources, slug: &Slug, reason: &str, next: Position) -> Result<Plan, Failure> {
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
    // Otherwise a thief could block a recall by withdrawing the entry first.
    let wanted = Leaf::withdrawn(
        slug.clone(),
        leaf.kind().to_owned(),
        next.seq,
        reason.into(),
    );
    if let Content::Withdrawn { reason } = leaf.content()
        && (!wanted.is_permanent() || wanted.content() == leaf.content())
    {
        return Err(Failure::new(ErrorCode::Withdrawn)
            .detail("reason")
            .with("ref", &reference)
            .with("reason", reason));
    }
    let before = published(&sources.store_view.reader, &view, slug)?;
    let mut change_set = ChangeSet::default();
    change_set.withdraw(&publisher.slug, &leaf, before.as_ref(), reason);
    Plan::of(sources, view, next, change_set)
}
