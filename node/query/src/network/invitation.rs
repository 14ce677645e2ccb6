//! Chooses the members that an invitation names.

use std::cmp::Reverse;

use kreisnetz_address::{Contact, Invitation};
use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{ApiResult, InvitationData, InvitationRequest};
use kreisnetz_entries::EntryKey;
use kreisnetz_identity::PublisherId;
use kreisnetz_replica::address_book::{AddressBook, NODE_SLUG};

use crate::{Context, Query, QueryView, RunningNode};

/// Maximum number of members considered for an invitation. Limits the signature checks that an
/// anonymous visitor can trigger.
const CANDIDATES_MAX: usize = 64;

impl Query for InvitationRequest {
    fn run(&self, context: &Context<'_>) -> ApiResult<InvitationData> {
        let own = context.node.and_then(RunningNode::own_contact);
        Ok(context.catalogs.respond(context.catalogs.invitation(own)?))
    }
}

impl QueryView {
    /// Builds an invitation with the addresses of member nodes, starting with our own. `own` is
    /// the running node.
    ///
    /// # Errors
    ///
    /// `not_found` if no member has a usable address.
    pub fn invitation(&self, own: Option<Contact>) -> Result<InvitationData, Failure> {
        let charter = &self.membership.charter;
        let members = self.members_to_invite_through();
        let mut running = own.filter(|contact| !contact.addresses().is_empty());
        let nodes = members.iter().take(CANDIDATES_MAX).map(|id| {
            if *id == self.membership.own
                && let Some(contact) = running.take()
            {
                vec![contact]
            } else {
                self.member_contacts(id)
            }
        });
        let invitation = Invitation::new(charter, nodes).ok_or_else(|| {
            failure!("error-not_found-invitation").hint(msg!("hint-not_found-invitation"))
        })?;

        Ok(InvitationData {
            invitation: invitation.to_string(),
            network: charter.name.clone(),
            check_digits: charter.check_digits().to_string(),
        })
    }

    /// Returns ourselves and the members, those most likely to be reachable first.
    fn members_to_invite_through(&self) -> Vec<PublisherId> {
        let charter = &self.membership.charter;
        let trustees = charter.trustees.iter().map(|trustee| trustee.publisher());
        let mut members: Vec<PublisherId> = self
            .derived
            .publishers
            .keys()
            .copied()
            .chain(trustees)
            .filter(|id| self.membership.is_member_or_own(id))
            .collect();
        members.sort_by_cached_key(|id| {
            let known = self.derived.publisher(id);
            (
                *id != self.membership.own,
                known.is_none_or(|known| known.is_silent(self.now)),
                charter.trustee(id).is_none(),
                Reverse(known.and_then(|known| known.last_signed())),
                *id,
            )
        });
        members.dedup();
        members
    }

    /// Returns the network addresses of a member's nodes.
    fn member_contacts(&self, id: &PublisherId) -> Vec<Contact> {
        let charter = &self.membership.charter;
        let slug = NODE_SLUG.parse().ok();
        let found = slug.and_then(|slug| self.live_entry(&EntryKey::new(*id, slug)).ok().flatten());
        let published = found
            .iter()
            .flat_map(|found| AddressBook::nodes(id, &found.entry, charter))
            .map(|node| node.contact);
        let listed = charter
            .trustee(id)
            .into_iter()
            .flat_map(|trustee| &trustee.addresses)
            .filter_map(|address| Contact::parse(address).ok());
        published.chain(listed).collect()
    }
}
