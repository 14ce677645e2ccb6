//! The `overview` query: members, data freshness and news.

use kreisnetz_api::InboxItem;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::Language;
use kreisnetz_api::{ApiResult, OverviewData, OverviewRequest, moment_of};
use kreisnetz_catalog::charter::TESTNET_NAME;
use kreisnetz_entries::kind::Kind;
use kreisnetz_home::Home;
use kreisnetz_home::reader::last_sync;
use kreisnetz_identity::Timestamp;

use crate::{Context, HomeView, Query, QueryView, RunningNode, RuntimeStatus};

/// How long a message stays in the news if it needs no action.
const NEWS_SECONDS: i64 = 90 * 24 * 60 * 60;

/// Uptime after which the initial sync is assumed to be complete.
const STARTING_SECONDS: u64 = 10 * 60;

impl QueryView {
    pub(crate) fn is_testnet(&self) -> bool {
        self.membership.charter.terms().name == TESTNET_NAME
    }

    /// Whether any member has published more than its profile.
    fn has_content(&self) -> bool {
        let mut rows = self.derived.model.rows();
        rows.any(|row| {
            row.has_listed_kind()
                && row.kind != Some(Kind::County)
                && self.solutions().is_visible(row)
        })
    }

    /// Returns when our data was last compared with a peer's, or else when another member last signed.
    fn compared_at(&self, node: Option<&RuntimeStatus>, home: &HomeView) -> Option<Timestamp> {
        if let Some(reconciled) = node.and_then(|node| node.network.reconciled_at) {
            return Some(reconciled);
        }
        if self.own().is_err()
            && let Some(root) = home.store.parent()
            && let Some(synced) = last_sync(&Home::new(root))
        {
            return Some(synced);
        }

        self.searched()
            .filter(|(id, _)| **id != self.membership.own)
            .filter_map(|(_, known)| Some(known.head.as_ref()?.issued))
            .filter(|issued| *issued <= self.now)
            .max()
    }

    /// Returns the open messages that are recent or need a decision. Those about the charter are for
    /// the administrator, not for the staff.
    fn news(&self, lang: Language) -> Result<Vec<InboxItem>, Failure> {
        let (mut news, _) = self.messages(lang)?;
        news.retain(|item| {
            let is_open = !item.read || item.unresolved.is_some();
            let is_recent = self.as_of.unix() - item.at.unix() <= NEWS_SECONDS;
            is_open
                && !item.what().is_about_charter()
                && (is_recent || item.what().needs_decision())
        });
        Ok(news)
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

        let compared_at = view.compared_at(node.as_ref(), context.home);
        // A reader has fetched all catalogs before its node starts.
        let is_warming_up =
            own.is_some() && node.is_some_and(|node| node.uptime_seconds < STARTING_SECONDS);
        let is_recent_start = compared_at.is_none() || is_warming_up;
        // Our own catalog is not among those that we wait for.
        let lacks_own_catalog = own.is_some_and(|own| own.head.is_none());
        let accounted_for = if lacks_own_catalog {
            catalogs + 1
        } else {
            catalogs
        };

        let news = view.news(self.lang)?;
        let needs_first_entry = own.is_some() && !view.has_content();
        Ok(view.respond(OverviewData {
            own: own.map(|own| view.membership.publisher(own)),
            members,
            catalogs,
            expected_catalogs,
            is_starting: is_recent_start && accounted_for < expected_catalogs,
            compared_at: compared_at.map(moment_of),
            news,
            needs_first_entry,
            is_testnet: view.is_testnet(),
        }))
    }
}
