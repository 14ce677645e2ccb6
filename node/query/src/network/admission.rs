//! Membership queries: `pending`, `trust` and the list of vouches.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::health::{CheckId, Checks};
use kreisnetz_api::i18n::{SuggestedCommand, Value, msg};
use kreisnetz_api::{
    AdmissionCondition, AdmissionPath, AdmissionRule, ApiResponse, ApiResult, LocalRule, Members,
    PendingData, PendingItem, PendingRequest, PendingStatus, Publisher, TrustData, TrustRequest,
    UnmetCondition, VouchItem, VouchValidity, VouchesData, VouchesRequest,
};
use kreisnetz_catalog::admission::{
    Membership, MembershipReason, UnmetRequirement, VOUCHES_RECOMMENDED, VouchStatus,
};
use kreisnetz_entries::reference::EntryName;
use kreisnetz_entries::reference::Reference;
use kreisnetz_entries::{Slug, Vouch};
use kreisnetz_identity::{Class, PublisherId};
use kreisnetz_replica::Scope;

use crate::sources::running_node::Connectivity;
use crate::{Context, HomeView, Query, QueryView};
use kreisnetz_home::policy;
use kreisnetz_replica::derived::{Derived, KnownPublisher, MembershipView};

impl QueryView {
    /// Lists the publishers that we have vouched for.
    pub fn vouches(&self) -> Result<ApiResponse<VouchesData>, Failure> {
        Ok(self.respond(VouchesData {
            own: self.own_publisher()?,
            items: vouch_items(&self.derived, &self.membership),
        }))
    }

    /// Lists the known publishers that are not members yet.
    pub fn pending(&self) -> ApiResponse<PendingData> {
        let admission = &self.membership.admission;
        let mut slug_counts: BTreeMap<String, usize> = BTreeMap::new();
        for known in self.derived.publishers.values() {
            *slug_counts.entry(known.stable_slug()).or_default() += 1;
        }

        // Identities received since admission was last computed.
        let new = self
            .derived
            .publishers
            .keys()
            .copied()
            .filter(|id| admission.reason(id).is_none());
        let ids = admission.all().map(|(id, _)| id).chain(new);
        let mut items: Vec<PendingItem> = ids
            .filter(|id| !admission.membership(id).is_member())
            .map(|id| self.pending_item(id, &slug_counts))
            .collect();

        let own = self.membership.own.to_string();
        let slug = |item: &PendingItem| {
            item.publisher
                .as_ref()
                .map(|publisher| publisher.slug.clone())
        };
        items.sort_by_cached_key(|item| {
            (item.id != own, item.standing, slug(item), item.id.clone())
        });

        self.respond(PendingData { items, hidden: 0 })
    }

    /// Removes the requests that the administrator ignores. Our own request is always kept.
    pub(crate) fn hide_ignored(
        &self,
        data: &mut PendingData,
        home: &HomeView,
    ) -> Result<(), Failure> {
        let own = self.membership.own.to_string();
        let ignored = policy::ignored(&home.policy)?;

        let before = data.items.len();
        data.items
            .retain(|item| item.id == own || !ignored.contains(&item.id));
        data.hidden = (before - data.items.len()) as u64;
        Ok(())
    }

    /// Returns a publisher's fingerprint, and the local policy for it or for its entry
    /// `COUNTY/SLUG[@VERSION]`.
    pub fn trust(&self, name: &str, file: String) -> Result<ApiResponse<TrustData>, Failure> {
        let policy = self.membership.register.policy();
        let (id, slug, is_blocked) = if Reference::qualified_or_pinned(name).is_some() {
            let resolved = self.resolve_text(name, Scope::Exact)?;
            let key = self.named_key(&resolved)?;
            // The block may be that of the county's earlier identity.
            let mut identities = self.membership.register.identities_like(key.publisher);
            let hidden = identities.find(|id| {
                policy
                    .hidden()
                    .contains(&kreisnetz_entries::EntryKey::new(*id, key.slug.clone()))
            });
            if hidden.is_none() {
                self.require_leaf(&resolved)?;
            }
            (
                hidden.unwrap_or(key.publisher),
                Some(key.slug),
                hidden.is_some(),
            )
        } else {
            let id = self.any_publisher(name)?.identity.publisher();
            (id, None, policy.blocks(&id))
        };
        let known = self.derived.publisher(&id).ok_or(ErrorCode::NotFound)?;
        let local = if is_blocked {
            LocalRule::Blocked
        } else {
            LocalRule::None
        };

        Ok(self.respond(TrustData {
            dry_run: false,
            publisher: self.membership.publisher(known),
            entry: slug.map(|slug| slug.to_string()),
            check_digits: id.check_digits().to_string(),
            charter_check_digits: self.membership.charter.check_digits().to_string(),
            local,
            ignored: false,
            decided: None,
            file,
            lapsing: Vec::new(),
            undo: None,
        }))
    }

    /// Returns a publisher's progress towards membership.
    pub(crate) fn admission_path(&self, known: &KnownPublisher) -> AdmissionPath {
        let id = known.identity.publisher();
        let rule = match self.membership.admission.membership(&id) {
            Membership::Founding => AdmissionRule::Founding,
            Membership::Admitted => AdmissionRule::Vouched,
            Membership::Pending | Membership::Blocked => AdmissionRule::None,
        };
        AdmissionPath {
            rule,
            vouchers: self.vouchers(&id),
            standing: (rule == AdmissionRule::None).then(|| self.pending_status(&id)),
            lacks: self.unmet_conditions(&id),
        }
    }

    /// Returns the membership section of the `status` response.
    pub(crate) fn members(&self, network: Option<&Connectivity>) -> Members {
        let membership = &self.membership;
        let admission = &membership.admission;
        let known = || self.derived.publishers.iter();
        let is_first_of_ags =
            |id: &PublisherId| admission.disputes(id).iter().all(|other| id < other);

        let is_vouched = admission.membership(&membership.own) == Membership::Admitted;
        let is_partner = |id: &PublisherId| {
            let known = self.derived.publishers.get(id);
            known.is_some_and(|known| known.identity.ags().is_none())
        };
        let possible_vouches = admission
            .members()
            .filter(|id| *id != membership.own && !is_partner(id))
            .count();

        let lapsed = known().filter(|(id, _)| {
            !admission.membership(id).is_member()
                && self.pending_status(id) == PendingStatus::Lapsed
        });

        Members {
            admitted: admission.members().filter(is_first_of_ags).count() as u64,
            pending: known()
                .filter(|(id, _)| admission.membership(id) == Membership::Pending)
                .filter(|(id, _)| self.pending_status(id) != PendingStatus::Replaced)
                .count() as u64,
            disputed: known()
                .filter(|(id, known)| known.is_disputed && is_first_of_ags(id))
                .count() as u64,
            // A thief who withdraws vouches can make a silent county lapse. Nobody reads that
            // county's own status, so the other nodes name it.
            lapsed: membership.publishers(&self.derived, lapsed.map(|(id, _)| *id)),
            silent: self.silent_members(network),
            vouches: admission.vouchers(&membership.own).len() as u64,
            vouches_advised: is_vouched.then_some(possible_vouches.min(VOUCHES_RECOMMENDED) as u64),
        }
    }

    /// Adds warnings about membership problems to `checks`.
    pub(crate) fn check_membership(
        &self,
        checks: &mut Checks,
        own: &KnownPublisher,
        is_running: bool,
    ) {
        let membership = &self.membership;
        if !membership.admission.membership(&membership.own).is_member() {
            self.report_not_admitted(checks, own, is_running);
        }
        self.check_disputes(checks);
    }

    /// Reports that we are not a member, with the first cause that applies.
    fn report_not_admitted(&self, checks: &mut Checks, own: &KnownPublisher, is_running: bool) {
        let reason = self.membership.admission.reason(&self.membership.own);
        let (message, hint) = match (reason, self.member_with_ags(own)) {
            (Some(MembershipReason::Blocked { by_charter: true }), _) => (
                msg!("check-not_admitted-charter"),
                msg!("check-not_admitted-charter-hint"),
            ),
            _ if self.membership.charter.trustees.is_empty() => (
                msg!("check-not_admitted-unfounded"),
                msg!("check-not_admitted-unfounded-hint"),
            ),
            (_, Some(rival)) => (
                msg!("check-not_admitted-rival"),
                msg!("check-not_admitted-rival-hint", %rival),
            ),
            _ if !is_running => (
                msg!("check-not_admitted-stopped"),
                msg!("check-not_admitted-stopped-hint"),
            ),
            _ => (
                msg!("check-not_admitted-vouches"),
                msg!("check-not_admitted-vouches-hint"),
            ),
        };
        checks.report(CheckId::NotAdmitted, message, hint);
    }

    /// Warns the trustees of every dispute, because only they can end it, and a county of its own.
    fn check_disputes(&self, checks: &mut Checks) {
        let own = self.membership.own;
        let is_trustee = self.membership.charter.trustee(&own).is_some();
        let disputed: Vec<_> = self
            .derived
            .publishers
            .iter()
            .filter(|(id, known)| known.is_disputed && (is_trustee || **id == own))
            .map(|(_, known)| known)
            .collect();
        let Some(first) = disputed.first() else {
            return;
        };

        let names: BTreeSet<_> = disputed.iter().map(|known| known.claim().name()).collect();
        let hint = if is_trustee {
            msg!("check-disputed-hint", first = first.slug())
        } else {
            msg!("check-disputed-own-hint")
        };
        checks.report(
            CheckId::Disputed,
            msg!("check-disputed", names = Value::list(&names)),
            hint,
        );
    }

    fn vouchers(&self, id: &PublisherId) -> Vec<Publisher> {
        let vouchers = self.membership.admission.vouchers(id);
        self.membership
            .publishers(&self.derived, vouchers.iter().copied())
    }

    fn pending_status(&self, id: &PublisherId) -> PendingStatus {
        match (
            self.membership.admission.reason(id),
            self.derived.publisher(id),
        ) {
            (Some(MembershipReason::Blocked { by_charter: true }), _) => {
                PendingStatus::BlockedByCharter
            }
            (Some(MembershipReason::Blocked { .. }), _) => PendingStatus::Blocked,
            (_, None) => PendingStatus::Unknown,
            (_, Some(known)) if known.head.is_some() && *id != self.membership.own => {
                match self.member_with_ags(known) {
                    Some(_) => PendingStatus::Replaced,
                    None => PendingStatus::Lapsed,
                }
            }
            (_, Some(_)) => PendingStatus::Pending,
        }
    }

    fn member_with_ags(&self, known: &KnownPublisher) -> Option<&PublisherId> {
        self.membership
            .admission
            .with_ags(known.identity.ags()?)
            .first()
    }

    fn unmet_conditions(&self, id: &PublisherId) -> Vec<UnmetCondition> {
        if self.pending_status(id) == PendingStatus::Replaced {
            return Vec::new();
        }
        let Some(MembershipReason::Pending { unmet: lacks }) = self.membership.admission.reason(id)
        else {
            return Vec::new();
        };

        let to_item = |lack: &UnmetRequirement| {
            let (what, have, need) = match lack {
                UnmetRequirement::Counties { have, need } => {
                    (AdmissionCondition::Counties, *have, *need)
                }
                UnmetRequirement::Laender { have, need } => {
                    (AdmissionCondition::Laender, *have, *need)
                }
                UnmetRequirement::Trustees { have, need } => {
                    (AdmissionCondition::Trustees, *have, *need)
                }
                UnmetRequirement::Capacity => (AdmissionCondition::Capacity, 0, 1),
            };
            UnmetCondition {
                what,
                have: have as u64,
                need: need as u64,
            }
        };
        lacks.iter().map(to_item).collect()
    }

    /// Builds the list item for a publisher that is not a member yet. `slug_counts` holds the
    /// number of known identities per slug.
    fn pending_item(&self, id: PublisherId, slug_counts: &BTreeMap<String, usize>) -> PendingItem {
        let known = self.derived.publisher(&id);
        let standing = self.pending_status(&id);
        PendingItem {
            id: id.to_string(),
            publisher: known.map(|known| self.membership.publisher(known)),
            check_digits: id.check_digits().to_string(),
            standing,
            held_by: known
                .and_then(|known| self.member_with_ags(known))
                .map(ToString::to_string),
            vouchers: self.vouchers(&id),
            lacks: self.unmet_conditions(&id),
            next: known.and_then(|known| {
                let slug = known.stable_slug();
                let is_unique = slug_counts.get(&slug) == Some(&1);
                let name = if is_unique { slug } else { id.to_string() };
                self.next_command(known, &name, standing)
            }),
        }
    }

    /// Suggests the next command for the operator to run, if any.
    fn next_command(
        &self,
        known: &KnownPublisher,
        name: &str,
        standing: PendingStatus,
    ) -> Option<SuggestedCommand> {
        let id = known.identity.publisher();
        let own = self.own().ok()?;
        if id == self.membership.own {
            return Some(SuggestedCommand::new(["help", "admission"]));
        }

        match standing {
            PendingStatus::Pending | PendingStatus::Lapsed => {
                // A second identity of a county gets a vouch only if that county asks by telephone.
                let may_vouch = own.identity.class() == Class::County && !self.is_taken(known, own);
                may_vouch.then(|| SuggestedCommand::new(["vouch", name]))
            }
            PendingStatus::Blocked => Some(SuggestedCommand::new(["trust", name, "--forget"])),
            PendingStatus::Replaced | PendingStatus::BlockedByCharter | PendingStatus::Unknown => {
                None
            }
        }
    }

    /// Whether a member, we ourselves or one of our vouches already stands for `known` or its AGS.
    fn is_taken(&self, known: &KnownPublisher, own: &KnownPublisher) -> bool {
        let id = known.identity.publisher();
        let ags = known.identity.ags();
        let is_same = |other, other_ags| other == id || (ags.is_some() && other_ags == ags);
        let mut own_vouches = self.derived.vouches.by_author(&self.membership.own);
        self.member_with_ags(known).is_some()
            || is_same(self.membership.own, own.identity.ags())
            || own_vouches.any(|(_, vouch)| is_same(vouch.publisher(), vouch.ags()))
    }
}

impl Query for VouchesRequest {
    fn run(&self, context: &Context<'_>) -> ApiResult<VouchesData> {
        context.catalogs.vouches()
    }
}

impl Query for PendingRequest {
    fn run(&self, context: &Context<'_>) -> ApiResult<PendingData> {
        let mut response = context.catalogs.pending();
        if !self.all {
            context
                .catalogs
                .hide_ignored(&mut response.data, context.home)?;
        }
        Ok(response)
    }
}

impl Query for TrustRequest {
    fn run(&self, context: &Context<'_>) -> ApiResult<TrustData> {
        let policy = &context.home.policy;
        let mut response = context
            .catalogs
            .trust(&self.county, policy.display().to_string())?;
        response.data.ignored = policy::ignored(policy)?.contains(&policy::key_of(&response.data));
        Ok(response)
    }

    fn publisher_to_look_up(&self) -> Option<&str> {
        Some(&self.county)
    }
}

/// Lists the publishers that we have vouched for.
fn vouch_items(derived: &Derived, membership: &MembershipView) -> Vec<VouchItem> {
    let own = membership.own;
    let slug = derived
        .publisher(&own)
        .map(KnownPublisher::slug)
        .unwrap_or_default();
    let to_item = |(entry, (vouch, counting)): (&Slug, (Vouch, VouchStatus))| VouchItem {
        reference: EntryName::new(&slug, entry),
        id: vouch.publisher().to_string(),
        publisher: derived
            .publisher(&vouch.publisher())
            .map(|known| membership.publisher(known)),
        check_digits: vouch.publisher().check_digits().to_string(),
        counts: match counting {
            _ if membership.blocks_catalog(&vouch.publisher()) => VouchValidity::Blocked,
            VouchStatus::Effective => VouchValidity::Yes,
            VouchStatus::OverLimit => VouchValidity::OverLimit,
            VouchStatus::Unknown => VouchValidity::Unknown,
            VouchStatus::Mismatch => VouchValidity::Mismatch,
            VouchStatus::NotEligible => VouchValidity::NotEligible,
        },
    };

    let slugs = derived.vouches.by_author(&own).map(|(slug, _)| slug);
    let evaluated = membership.current_register(derived).vouch_statuses(&own);
    slugs.zip(evaluated).map(to_item).collect()
}
