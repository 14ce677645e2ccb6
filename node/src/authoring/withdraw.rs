//! `withdraw`: replaces an entry by a tombstone that gives the reason.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{Answer, PublishData, WithdrawRequest, choice};
use kreisnetz_catalog::{Content, Position};
use kreisnetz_entries::Slug;
use kreisnetz_entries::vocabulary::WITHDRAW_REASON;

use super::changes::{ChangeSet, published};
use super::plan::Plan;
use super::{Announce, Authoring, PlanSources};
use crate::home::store::read_failure;

impl<N: Announce> Authoring<N> {
    /// Plans or makes a withdrawal.
    ///
    /// # Errors
    ///
    /// `not_found`, `withdrawn` where it was done before, `usage` for a reason that there is not,
    /// and those of [`publish`](Self::publish).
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
        let slug: Slug = slug.parse().map_err(|_| wrong())?;
        let reason = choice::term("--reason", &request.reason, &WITHDRAW_REASON)?;
        let make = move |sources: &PlanSources, next: Position| plan(sources, &slug, reason, next);
        let (plan, signed) = self
            .carry_out(request.expect, request.dry_run, make)
            .await?;
        self.report(plan, signed, request.dry_run, None).await
    }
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
    if let Content::Withdrawn { reason } = leaf.content() {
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
