//! Answers `pending`, `trust` and the list of vouches: who belongs to the network, why, and what
//! others lack.

use jiff::civil::Date;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::{
    AdmissionPath, AdmissionRule, Answer, LackNote, LackWhat, LocalRule, PendingData, PendingNote,
    PendingRequest, PendingStanding, Publisher, TrustData, TrustRequest, VouchCounts, VouchData,
    VouchNote, VoucherNote, VouchesRequest,
};
use kreisnetz_catalog::admission::{
    Admission, Counting, Lack, Membership, Reason, Register, VOUCHES_A_YEAR, Voucher,
};
use kreisnetz_identity::PublisherId;

use super::{Answered, Context, QueryView, Question};
use crate::derived::{Derived, KnownPublisher, MembershipView};
use crate::network::policy;

impl QueryView {
    /// Lists the own vouches.
    ///
    /// # Errors
    ///
    /// `not_initialised`.
    pub fn vouches(&self) -> Result<Answer<VouchData>, Failure> {
        let (own, register) = (self.own()?, &self.membership.register);
        let id = own.identity.publisher();
        Ok(self.answer(VouchData {
            dry_run: false,
            own: self.membership.publisher(own),
            own_check_digits: id.check_digits().to_string(),
            given: None,
            items: vouch_notes(&self.derived, &self.membership, register, self.today()),
            budget: VOUCHES_A_YEAR as u64,
            budget_left: register.budget_left(&id, self.today()) as u64,
        }))
    }

    /// Lists everybody who is known, or vouched for, and does not belong to the network; this
    /// node's own publisher first.
    #[must_use]
    pub fn pending(&self) -> Answer<PendingData> {
        let admission = &self.membership.admission;
        let mut items: Vec<PendingNote> = admission
            .all()
            .filter(|(_, reason)| !Membership::from(*reason).is_member())
            .map(|(id, reason)| self.lacking(id, reason))
            .collect();
        // Those that policy or vouches do not name yet: admission has not been run since they came.
        let listed = |id: &PublisherId| admission.reason(id).is_some();
        let new = self.derived.publishers.keys().filter(|id| !listed(id));
        items.extend(new.map(|id| {
            self.lacking(
                *id,
                &Reason::Pending {
                    vouchers: Vec::new(),
                    lacks: Vec::new(),
                },
            )
        }));
        let own = self.membership.own.to_string();
        let slug = |item: &PendingNote| {
            item.publisher
                .as_ref()
                .map(|publisher| publisher.slug.clone())
        };
        items.sort_by_cached_key(|item| {
            (item.id != own, item.standing, slug(item), item.id.clone())
        });
        self.answer(PendingData { items, hidden: 0 })
    }

    /// Shows the digits of a publisher, and what the local policy says of it; one too that does not
    /// belong to the network.
    ///
    /// # Errors
    ///
    /// `not_found`, `ambiguous`.
    pub fn trust(&self, county: &str, file: String) -> Result<Answer<TrustData>, Failure> {
        let known = self.named(county)?;
        let (id, policy) = (
            known.identity.publisher(),
            self.membership.register.policy(),
        );
        let local = match (policy.blocks(&id), policy.allows(&id)) {
            (true, _) => LocalRule::Blocked,
            (false, true) => LocalRule::Allowed,
            (false, false) => LocalRule::None,
        };
        Ok(self.answer(TrustData {
            dry_run: false,
            publisher: self.membership.publisher(known),
            check_digits: id.check_digits().to_string(),
            own_check_digits: self.membership.own.check_digits().to_string(),
            local,
            compared: false,
            ignored: false,
            put_off_until: None,
            decided: None,
            file,
            undo: None,
        }))
    }

    /// Returns why a publisher belongs to the network, or what it lacks.
    pub(super) fn path(&self, known: &KnownPublisher) -> AdmissionPath {
        let (admission, publisher) = (&self.membership.admission, known.identity.publisher());
        let reason = admission.reason(&publisher);
        let rule = match admission.membership(&publisher) {
            Membership::Founding => AdmissionRule::Founding,
            Membership::Allowed => AdmissionRule::Allowed,
            Membership::Admitted => AdmissionRule::Vouched,
            Membership::Pending
            | Membership::Lapsed
            | Membership::Conflict
            | Membership::Blocked => AdmissionRule::None,
        };
        let given = self.voucher_notes(reason.map_or(&[], Reason::vouchers));
        AdmissionPath {
            rule,
            vouchers: admission
                .path(&publisher)
                .iter()
                .filter_map(|voucher| self.shown(&voucher.publisher))
                .collect(),
            standing: reason.and_then(standing),
            since: reason.and_then(since).map(Into::into),
            given,
            lacks: reason.map(lacks).unwrap_or_default(),
            chains: self.chains(admission, &publisher),
        }
    }

    fn chains(&self, admission: &Admission, publisher: &PublisherId) -> Vec<Vec<Publisher>> {
        let chain =
            |chain: Vec<PublisherId>| chain.iter().filter_map(|id| self.shown(id)).collect();
        admission
            .disjoint_paths(publisher)
            .into_iter()
            .map(chain)
            .collect()
    }

    fn shown(&self, id: &PublisherId) -> Option<Publisher> {
        self.derived
            .publisher(id)
            .map(|known| self.membership.publisher(known))
    }

    fn voucher_notes(&self, vouchers: &[Voucher]) -> Vec<VoucherNote> {
        let note = |voucher: &Voucher| {
            Some(VoucherNote {
                publisher: self.shown(&voucher.publisher)?,
                issued: voucher.issued.into(),
                counts_from: voucher.counts_from.into(),
                expires: voucher.expires.into(),
            })
        };
        vouchers.iter().filter_map(note).collect()
    }

    fn lacking(&self, id: PublisherId, reason: &Reason) -> PendingNote {
        let known = self.derived.publisher(&id);
        let standing = match known {
            Some(_) => standing(reason).unwrap_or(PendingStanding::Pending),
            None => PendingStanding::Unknown,
        };
        let held_by = match reason {
            Reason::Conflict { with } => Some(with.to_string()),
            _ => None,
        };
        PendingNote {
            id: id.to_string(),
            publisher: known.map(|known| self.membership.publisher(known)),
            check_digits: id.check_digits().to_string(),
            standing,
            since: since(reason).map(Into::into),
            held_by,
            vouchers: self.voucher_notes(reason.vouchers()),
            lacks: lacks(reason),
            next: known.and_then(|known| self.next(known, standing)),
        }
    }

    /// Returns the command that comes next at this node: none where others have to act.
    fn next(&self, known: &KnownPublisher, standing: PendingStanding) -> Option<String> {
        let id = known.identity.publisher();
        if id == self.membership.own {
            return Some("kreisnetz help admission".to_owned());
        }
        let named = self
            .membership
            .resolve(&self.derived, &known.slug())
            .is_ok_and(|(named, _)| named == id);
        let name = if named { known.slug() } else { id.to_string() };
        let own = self
            .membership
            .register
            .vouches(&self.membership.own, self.today());
        let has_vouched = own
            .iter()
            .any(|(vouch, counting)| vouch.publisher() == id && *counting == Counting::Counts);
        match standing {
            PendingStanding::Pending | PendingStanding::Lapsed if has_vouched => None,
            PendingStanding::Pending | PendingStanding::Lapsed => {
                Some(format!("kreisnetz vouch {name}"))
            }
            PendingStanding::Conflict => Some(format!("kreisnetz publisher show {id}")),
            PendingStanding::Blocked => Some(format!("kreisnetz trust {name} --forget")),
            PendingStanding::Unknown => None,
        }
    }
}

impl Question for VouchesRequest {
    const PATH: &'static str = "/v1/vouch";
    type Data = VouchData;

    fn answer(&self, context: &Context<'_>) -> Answered<VouchData> {
        context.catalogs.vouches()
    }
}

impl Question for PendingRequest {
    const PATH: &'static str = "/v1/pending";
    type Data = PendingData;

    fn answer(&self, context: &Context<'_>) -> Answered<PendingData> {
        let mut answer = context.catalogs.pending();
        if !self.all {
            let own = context.catalogs.membership.own.to_string();
            let notes = policy::notes(&context.home.policy)?;
            notes.sift(&mut answer.data, &own, context.catalogs.today());
        }
        Ok(answer)
    }
}

impl Question for TrustRequest {
    const PATH: &'static str = "/v1/trust/{county}";
    type Data = TrustData;

    fn answer(&self, context: &Context<'_>) -> Answered<TrustData> {
        let policy = &context.home.policy;
        let mut answer = context
            .catalogs
            .trust(&self.county, policy.display().to_string())?;
        policy::notes(policy)?.mark(&mut answer.data, context.catalogs.today());
        Ok(answer)
    }

    fn sought(&self) -> Option<&str> {
        Some(&self.county)
    }
}

/// Returns the live vouches of this node's own publisher, with whether each counts on a day.
pub(crate) fn vouch_notes(
    derived: &Derived,
    membership: &MembershipView,
    register: &Register,
    today: Date,
) -> Vec<VouchNote> {
    let own = membership.own;
    let slug = derived
        .publisher(&own)
        .map(KnownPublisher::slug)
        .unwrap_or_default();
    let judged = register.vouches(&own, today);
    let note = |(entry, given): (&kreisnetz_entries::Slug, &kreisnetz_entries::Vouch)| {
        let counting = judged
            .iter()
            .find(|(vouch, _)| vouch.digest() == given.digest())
            .map(|(_, counting)| *counting);
        let publisher = given.publisher();
        VouchNote {
            reference: format!("{slug}/{entry}"),
            id: publisher.to_string(),
            publisher: derived
                .publisher(&publisher)
                .map(|known| membership.publisher(known)),
            check_digits: publisher.check_digits().to_string(),
            issued: given.issued().into(),
            expires: given.expires().into(),
            counts: counting.map_or(VouchCounts::Unknown, counts),
        }
    };
    derived.vouches.of(&own).map(note).collect()
}

const fn counts(counting: Counting) -> VouchCounts {
    match counting {
        Counting::Counts => VouchCounts::Yes,
        Counting::OfItself => VouchCounts::OfItself,
        Counting::NotYet => VouchCounts::NotYet,
        Counting::Expired => VouchCounts::Expired,
        Counting::TooLong => VouchCounts::TooLong,
        Counting::Unknown => VouchCounts::Unknown,
        Counting::Mismatch => VouchCounts::Mismatch,
        Counting::Superseded => VouchCounts::Superseded,
        Counting::OverBudget => VouchCounts::OverBudget,
    }
}

const fn standing(reason: &Reason) -> Option<PendingStanding> {
    match reason {
        Reason::Founding | Reason::Allowed | Reason::Vouched { .. } => None,
        Reason::Pending { .. } => Some(PendingStanding::Pending),
        Reason::Lapsed { .. } => Some(PendingStanding::Lapsed),
        Reason::Conflict { .. } => Some(PendingStanding::Conflict),
        Reason::Blocked => Some(PendingStanding::Blocked),
    }
}

/// Since when it is a member by vouches, or was one.
const fn since(reason: &Reason) -> Option<Date> {
    match reason {
        Reason::Vouched { since, .. } | Reason::Lapsed { since, .. } => Some(*since),
        _ => None,
    }
}

fn lacks(reason: &Reason) -> Vec<LackNote> {
    let (Reason::Pending { lacks, .. } | Reason::Lapsed { lacks, .. }) = reason else {
        return Vec::new();
    };
    let note = |lack: &Lack| {
        let (what, have, need) = match lack {
            Lack::Counties { have, need } => (LackWhat::Counties, *have, *need),
            Lack::Laender { have, need } => (LackWhat::Laender, *have, *need),
            Lack::OwnCounty => (LackWhat::OwnCounty, 0, 1),
            Lack::AnotherVoucher => (LackWhat::AnotherVoucher, 0, 1),
        };
        LackNote {
            what,
            have: have as u64,
            need: need as u64,
        }
    };
    lacks.iter().map(note).collect()
}
