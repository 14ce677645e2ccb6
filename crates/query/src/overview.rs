//! The `overview` query: members, data freshness and news.

use kreisnetz_api::InboxKind;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::{ApiResult, OverviewData, OverviewRequest};
use kreisnetz_catalog::charter::TESTNET_NAME;
use kreisnetz_entries::kind::Kind;
use kreisnetz_home::Home;
use kreisnetz_home::reader::last_sync;
use kreisnetz_home::store::read_failure;
use kreisnetz_system::clock::moment_of;

use super::{Context, Query, QueryView, RunningNode};

/// How long a message stays in the news if it needs no action.
const NEWS_SECONDS: i64 = 90 * 24 * 60 * 60;

/// Uptime after which the initial sync is assumed to be complete.
const STARTING_SECONDS: u64 = 10 * 60;

impl QueryView {
    pub(super) fn is_testnet(&self) -> bool {
        self.membership.charter.terms().name == TESTNET_NAME
    }

    /// Counts the stored entries of a kind of which each publisher has at most one.
    fn count_singletons(&self, kind: Kind) -> Result<u64, Failure> {
        let slug = kind.name().parse().map_err(Failure::internal)?;
        let mut count = 0;
        for id in self.derived.publishers.keys() {
            let leaf = self.reader.leaf(id, &slug).map_err(read_failure)?;
            if leaf.is_some_and(|leaf| leaf.entry().is_some()) {
                count += 1;
            }
        }
        Ok(count)
    }

    /// Counts the stored entries, excluding `node` and `vouch` entries.
    pub fn listed_entries(&self) -> Result<u64, Failure> {
        let mut hidden = self.count_singletons(Kind::Node)?;
        for id in self.derived.publishers.keys() {
            hidden += self.derived.vouches.by_author(id).count() as u64;
        }
        let stored = self.reader.entry_count().map_err(read_failure)?;
        Ok(stored.saturating_sub(hidden))
    }
}

impl Query for OverviewRequest {
    fn run(&self, context: &Context<'_>) -> ApiResult<OverviewData> {
        let view = context.catalogs;
        let own = view.own().ok();
        let node = context.node.map(RunningNode::status).transpose()?;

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
                if own.is_some() {
                    return None;
                }
                last_sync(&Home::new(context.home.store.parent()?))
            })
            .or_else(|| {
                let others = view
                    .searched()
                    .filter(|(id, _)| **id != view.membership.own);
                let dates = others.filter_map(|(_, known)| Some(known.head.as_ref()?.issued));
                dates.filter(|issued| *issued <= view.now).max()
            });
        // A reader has fetched all catalogs before its node starts.
        let is_recent_start = compared_at.is_none()
            || own.is_some() && node.is_some_and(|node| node.uptime_seconds < STARTING_SECONDS);
        // Our own catalog is not among those that we wait for.
        let lacks_own_catalog = own.is_some_and(|own| own.head.is_none());
        let accounted_for = if lacks_own_catalog {
            catalogs + 1
        } else {
            catalogs
        };

        let (mut news, _) = view.messages(self.lang.as_deref().unwrap_or("en"))?;
        // A recall stays for as long as it affects an adoption.
        let recalled = view.recalled_in_use()?;
        news.retain(|item| {
            let is_open =
                !item.read || item.what == InboxKind::Recall && recalled.contains(&item.reference);
            is_open
                && (item.what.needs_decision()
                    || view.as_of.unix() - item.at.unix() <= NEWS_SECONDS)
        });

        let entries = view.listed_entries()?;
        let needs_first_entry = own.is_some()
            && entries <= catalogs
            && entries <= view.count_singletons(Kind::County)?;
        Ok(view.respond(OverviewData {
            own: own.map(|own| view.membership.publisher(own)),
            members,
            catalogs,
            expected_catalogs,
            is_starting: is_recent_start && accounted_for < expected_catalogs,
            entries,
            compared_at: compared_at.map(moment_of),
            news,
            needs_first_entry,
            is_testnet: view.is_testnet(),
        }))
    }
}
