//! The `overview` query: members, data freshness and news.

use kreisnetz_api::{ApiResult, OverviewData, OverviewRequest};

use super::{Context, Query, RunningNode};
use kreisnetz_home::store::read_failure;
use kreisnetz_home::system::clock::moment_of;

/// How long a message stays in the news if it needs no action.
const NEWS_SECONDS: i64 = 90 * 24 * 60 * 60;

/// Uptime after which the initial sync is assumed to be complete. If a catalog is still missing
/// then, its member is assumed to be offline.
const STARTING_SECONDS: u64 = 10 * 60;

impl Query for OverviewRequest {
    fn run(&self, context: &Context<'_>) -> ApiResult<OverviewData> {
        let view = context.catalogs;
        let (own, node) = (
            view.own()?,
            context.node.map(RunningNode::status).transpose()?,
        );
        let mut members: Vec<_> = view
            .searched()
            .map(|(_, known)| view.membership.publisher(known))
            .collect();
        members.sort_by(|a, b| a.slug.cmp(&b.slug));
        let catalogs = view
            .searched()
            .filter(|(_, known)| known.head.is_some())
            .count() as u64;
        let expected_catalogs = members
            .len()
            .max(view.membership.admission.members().count())
            as u64;
        let compared_at = node
            .as_ref()
            .and_then(|node| node.network.reconciled_at)
            .or_else(|| {
                let others = view
                    .searched()
                    .filter(|(id, _)| **id != view.membership.own);
                let dates = others.filter_map(|(_, known)| Some(known.head.as_ref()?.issued));
                dates.filter(|issued| *issued <= view.now).max()
            });
        let is_recent_start = compared_at.is_none()
            || node.is_some_and(|node| node.uptime_seconds < STARTING_SECONDS);
        let (mut news, _) = view.messages(self.lang.as_deref().unwrap_or("en"))?;
        news.retain(|item| {
            item.what.needs_decision() || view.as_of.unix() - item.at.unix() <= NEWS_SECONDS
        });
        Ok(view.respond(OverviewData {
            own: view.membership.publisher(own),
            members,
            catalogs,
            expected_catalogs,
            is_starting: is_recent_start
                && catalogs + u64::from(own.head.is_none()) < expected_catalogs,
            entries: view.reader.entry_count().map_err(read_failure)?,
            compared_at: compared_at.map(moment_of),
            news,
        }))
    }
}
