//! Selects the members that a newcomer asks for a vouch, and lists such requests in their inboxes.
//!
//! Both sides compute the selection from the same data, so a request is nothing but the newcomer's
//! inception, which the node stores for `pending` anyway.

use std::collections::BTreeSet;

use kreisnetz_api::InboxEvent;
use kreisnetz_api::InboxRef;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::SuggestedCommand;
use kreisnetz_api::{
    ApiResult, AskedMember, InboxItem, PendingItem, PendingStatus, VouchersData, VouchersRequest,
    midnight,
};
use kreisnetz_catalog::admission::{LAENDER_MIN, QUORUM, VOUCHES_RECOMMENDED};
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::county::{self, County};
use kreisnetz_entries::kind::Kind;
use kreisnetz_identity::{Digest, Identity, PublisherId};

use crate::{Context, HomeView, Query, QueryView};

/// Maximum number of vouch requests in the inbox. Prevents flooding with fake identities.
const REQUESTS_MAX: usize = 5;

impl Query for VouchersRequest {
    fn run(&self, context: &Context<'_>) -> ApiResult<VouchersData> {
        let members = context.catalogs.vouchers_to_ask()?;
        Ok(context.catalogs.respond(VouchersData { members }))
    }
}

/// A member county that could vouch for a newcomer.
#[derive(Clone, Copy, Debug)]
struct Candidate {
    id: PublisherId,
    county: &'static County,
    /// Whether the county should be asked last, for example because it is inactive.
    is_last_resort: bool,
    is_trustee: bool,
}

impl QueryView {
    /// Returns the members that could vouch for us, or `None` if we are already a member.
    fn vouchers_to_ask(&self) -> Result<Option<Vec<AskedMember>>, Failure> {
        let own = &self.own()?.identity;
        let admission = &self.membership.admission;
        if admission.membership(&own.publisher()).is_member() {
            return Ok(None);
        }
        let selected = select(own, &self.voucher_candidates());
        let vouchers = selected.iter().map(|candidate| self.voucher(candidate));
        vouchers.collect::<Result<_, _>>().map(Some)
    }

    fn voucher(&self, candidate: &Candidate) -> Result<AskedMember, Failure> {
        let slug = Kind::County.name().parse().map_err(Failure::internal)?;
        let profile = self.live_entry(&EntryKey::new(candidate.id, slug))?;
        let mut addresses = self.published_addresses(&candidate.id)?;
        if let Some(trustee) = self.membership.charter.trustee(&candidate.id) {
            addresses.extend(trustee.addresses.iter().cloned());
        }
        Ok(AskedMember {
            name: candidate.county.full_name(),
            land: candidate.county.land().to_owned(),
            email: profile.and_then(|found| Some(found.entry.contact()?.email()?.into())),
            addresses,
            notified: false,
        })
    }

    fn voucher_candidates(&self) -> Vec<Candidate> {
        let candidate = |id: PublisherId| {
            let known = self.derived.publisher(&id);
            let identity = match known {
                Some(known) => &known.identity,
                None => &self.membership.charter.trustee(&id)?.identity,
            };
            let county = county::by_ags(identity.ags()?)?;
            let vouches = self.derived.vouches.by_author(&id);
            Some(Candidate {
                id,
                county,
                is_trustee: self.membership.charter.trustee(&id).is_some(),
                is_last_resort: vouches.count() >= self.membership.register.vouches_max(&id)
                    || known.is_some_and(|known| known.is_disputed || known.is_silent(self.now)),
            })
        };

        let members = self.membership.admission.members();
        members.filter_map(candidate).collect()
    }

    /// Returns the unread vouch requests to show in the inbox, and the number of requests left out.
    pub(crate) fn unread_requests(
        &self,
        home: &HomeView,
    ) -> Result<(Vec<InboxItem>, usize), Failure> {
        let mut pending = self.pending().data;
        if pending.items.is_empty() {
            return Ok((Vec::new(), 0));
        }

        self.hide_ignored(&mut pending, home)?;
        let mut items = self.requests(pending.items);
        let read = self.stored_read_ids()?;
        items.retain(|item| !read.contains(&item.id));
        let omitted = items.len().saturating_sub(REQUESTS_MAX);
        items.truncate(REQUESTS_MAX);
        Ok((items, omitted))
    }

    /// Returns a message for each newcomer that asks us to vouch for it. Newcomers with more
    /// vouches come first, because an attacker cannot fake vouches.
    pub(crate) fn requests(&self, mut pending: Vec<PendingItem>) -> Vec<InboxItem> {
        pending.retain(|item| item.standing == PendingStatus::Pending);
        if pending.is_empty() {
            return Vec::new();
        }

        let own = self.membership.own;
        let candidates = self.voucher_candidates();
        // The suggested command names the id only if several identities have the same name.
        let is_contested =
            |item: &PendingItem| item.next == Some(SuggestedCommand::new(["vouch", &item.id]));
        pending.sort_by_key(|item| (std::cmp::Reverse(item.vouchers.len()), is_contested(item)));

        let message = |item: PendingItem| {
            let known = self.derived.publisher(&item.id.parse().ok()?)?;
            let next = item.next?;
            let selected = select(&known.identity, &candidates);
            if !selected.iter().any(|candidate| candidate.id == own) {
                return None;
            }

            let name = known.stable_slug();
            let at = midnight(self.today());
            let event = InboxEvent::VouchRequest {
                check_digits: item.check_digits,
            };
            Some(InboxItem {
                next,
                ..self.message(event, InboxRef::Other(name), Some(known), at, &item.id)
            })
        };
        pending.into_iter().filter_map(message).collect()
    }
}

/// Selects the counties that should vouch for `newcomer`, nearest first.
///
/// The first [`QUORUM`] counties span enough federal states for the newcomer to be admitted. If
/// all members are in one state, the trustees come first.
fn select(newcomer: &Identity, candidates: &[Candidate]) -> Vec<Candidate> {
    let ags = newcomer.ags();
    let mut rest = candidates.to_vec();
    rest.retain(|candidate| Some(candidate.county.ags()) != ags);
    sort_by_preference(newcomer, &mut rest);

    let mut selected = Vec::new();
    while selected.len() < VOUCHES_RECOMMENDED && !rest.is_empty() {
        let next = rest.remove(next_position(&selected, &rest));
        rest.retain(|candidate| candidate.county.ags() != next.county.ags());
        selected.push(next);
    }
    selected
}

/// Sorts `candidates` in the order in which `newcomer` would rather ask them.
fn sort_by_preference(newcomer: &Identity, candidates: &mut [Candidate]) {
    if let Some(county) = newcomer.ags().and_then(county::by_ags) {
        candidates.sort_by_cached_key(|candidate| county.distance_km(candidate.county));
    } else {
        // Without a location, a hash gives each newcomer its own order.
        let id = newcomer.publisher();
        candidates.sort_by_cached_key(|candidate| {
            Digest::of(&[*id.as_bytes(), *candidate.id.as_bytes()].concat())
        });
    }

    let needs_trustees = land_codes(candidates).len() < LAENDER_MIN;
    candidates.sort_by_key(|candidate| {
        (
            candidate.is_last_resort,
            needs_trustees && !candidate.is_trustee,
        )
    });
}

/// Returns the position of the next county to select from `rest`: the first one, unless the places
/// left in the quorum are needed for further federal states.
fn next_position(selected: &[Candidate], rest: &[Candidate]) -> usize {
    let covered = land_codes(selected);
    let missing = LAENDER_MIN.saturating_sub(covered.len());
    let needs_land = missing > 0 && selected.len() + missing >= QUORUM;
    if !needs_land {
        return 0;
    }
    rest.iter()
        .position(|candidate| !covered.contains(candidate.county.land_code()))
        .unwrap_or_default()
}

fn land_codes(candidates: &[Candidate]) -> BTreeSet<&str> {
    candidates
        .iter()
        .map(|candidate| candidate.county.land_code())
        .collect()
}
