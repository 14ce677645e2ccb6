//! The `peers` query: the peers known to a running node.

use kreisnetz_api::failure::failure;
use kreisnetz_api::{ApiResult, PeersData, PeersRequest, SilentMember, moment_of};
use kreisnetz_replica::derived::last_contact;

use crate::QueryView;
use crate::sources::running_node::Connectivity;
use crate::{Context, Query};

/// Every running node renews its head once a week. Two more days allow for a weekend.
const UNHEARD_SECONDS_MAX: u64 = 9 * 24 * 60 * 60;

impl Query for PeersRequest {
    fn run(&self, context: &Context<'_>) -> ApiResult<PeersData> {
        let Some(node) = context.node else {
            let socket = context.home.socket.display();
            return Err(failure!("error-node_not_running-socket", %socket));
        };
        let items = node.peers()?;
        let silent = context
            .catalogs
            .silent_members(Some(&node.status()?.network));
        Ok(context.catalogs.respond(PeersData { items, silent }))
    }
}

impl QueryView {
    /// Returns the members that have neither signed nor been connected for a long time, the most
    /// recently heard first.
    ///
    /// A failed dial proves nothing, because a firewall on either side looks the same.
    pub(crate) fn silent_members(&self, network: Option<&Connectivity>) -> Vec<SilentMember> {
        // A stopped node hears of nobody.
        let Some(network) = network else {
            return Vec::new();
        };
        let contacts = last_contact::read(&self.db);

        let mut silent = Vec::new();
        for (id, known) in &self.derived.publishers {
            let is_expected = *id != self.membership.own
                && self.membership.is_member_or_own(id)
                && !known.has_left;
            if !is_expected || network.connected_members.contains(id) {
                continue;
            }
            let last_heard = known.last_signed().max(contacts.get(id).copied());
            if let Some(at) = last_heard
                && self.now.since(at) > UNHEARD_SECONDS_MAX
            {
                silent.push(SilentMember {
                    publisher: self.membership.publisher(known),
                    last_heard: moment_of(at),
                });
            }
        }
        silent.sort_by_key(|member| std::cmp::Reverse(member.last_heard));
        silent
    }
}
