//! Decides which file sets this node keeps, and to whom it serves them.
//!
//! | the entry is | a copy | adopted files | own files |
//! |---|---|---|---|
//! | live | kept by its keepers | kept | kept |
//! | a release other than the latest and the last two fine ones beside it | kept for 30 days | kept | kept while there is room |
//! | withdrawn or replaced | kept for 30 days | kept | kept for 30 days |
//! | a former member's | kept while its catalog is stored | kept | |
//! | erased | deleted | hidden | deleted |
//! | blocked | deleted | hidden | hidden |
//!
//! Copies are kept only while there is space, and while `assets.keep_copies` is set. Own files outlast any head that this machine did not
//! sign until it is acknowledged, since `recover` needs them.
//!
//! A user's request only stamps a set. For a week, such a set is neither evicted nor dropped, unless
//! its entry is erased or blocked.
//!
//! A request does not change why a set is kept. Otherwise downloading an adopted version would take
//! it out of the next backup.
//!
//! Everything here is a function of its arguments. `keeping` reads the state, and carries the decisions out.

use kreisnetz_blobs::{Audience, Purpose, RequestStamp, Retention};
use kreisnetz_identity::Timestamp;
use kreisnetz_replica::files::Demand;

const DAY: u64 = 24 * 60 * 60;
const RETIRED_SECONDS: u64 = 30 * DAY;
/// How long the files that a user has downloaded stay in the store.
const REQUESTED_SECONDS: u64 = 7 * DAY;
/// How long own files wait for their entry to be signed.
const UNSIGNED_SECONDS: u64 = 60 * 60;
/// The purpose of a copy that this node keeps without being a keeper. It ranks behind all keepers.
const EXTRA_COPY: Purpose = Purpose::Keeper { rank: u16::MAX };

/// What holds for all file sets in one round.
#[derive(Clone, Copy, Debug)]
pub(super) struct Policy {
    pub(super) now: Timestamp,
    pub(super) settings: Settings,
    /// Unset while too few members are known to rank the keepers.
    pub(super) accepts_new_duties: bool,
    /// Whether another machine has signed our catalog, and nobody has acknowledged that.
    pub(super) is_alarmed: bool,
}

/// What the administrator has chosen.
#[derive(Clone, Copy, Debug)]
pub(super) struct Settings {
    /// Whether this node is willing to be a keeper.
    pub(super) keeps_copies: bool,
    /// Whether this node keeps all freely licensed files, to offer them in public.
    pub(super) offers_files: bool,
}

/// A set that the catalog of another member lists.
#[derive(Clone, Copy, Debug)]
pub(super) struct ForeignSet {
    pub(super) demand: Demand,
    pub(super) is_free: bool,
    pub(super) is_kept: bool,
    /// Whether we keep adopted files of its entry, but not these.
    pub(super) is_other_release_adopted: bool,
}

/// What this node does with a set that a member's catalog lists.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(super) struct Listing {
    demand: Demand,
    /// The purpose for which this node should fetch it.
    wanted: Option<Purpose>,
    is_served: bool,
}

/// What the catalogs say about a kept set.
#[derive(Clone, Copy, Debug)]
pub(super) struct Standing {
    pub(super) entry: EntryStanding,
    pub(super) publisher: PublisherStanding,
    pub(super) adoption: Adoption,
    /// `None` unless the stored catalog of a former member lists the set.
    pub(super) former: Option<FormerListing>,
}

#[derive(Clone, Copy, Debug)]
pub(super) enum EntryStanding {
    Listed(Listing),
    Unlisted {
        /// Whether the entry is erased or blocked.
        is_erased: bool,
        /// Whether our own signed catalog still has the entry, even if it is blocked.
        is_signed: bool,
        /// Whether the set had pictures that an erasure has removed.
        went_with_erasure: bool,
    },
}

#[derive(Clone, Copy, Debug)]
pub(super) struct PublisherStanding {
    pub(super) is_own: bool,
    /// Also set for an earlier identity of our county.
    pub(super) is_our_county: bool,
    pub(super) is_member: bool,
    pub(super) is_blocked: bool,
    pub(super) is_silent: bool,
}

/// Whether this county has adopted a set.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(super) enum Adoption {
    No,
    /// It has adopted the set's entry, but we do not know which files.
    Perhaps,
    Yes,
}

#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(super) enum FormerListing {
    Shown,
    /// The asset offers other files.
    Superseded,
}

/// What the store has of a listed set.
#[derive(Clone, Copy, Debug)]
pub(super) enum Held {
    Nothing,
    /// Its record is unreadable.
    Lost,
    /// It was complete, and now lacks something.
    Damaged(Purpose),
    /// Its checksums have not been checked, which happens once all files have arrived.
    Unchecked(Purpose),
    Checked,
}

impl Listing {
    /// Returns what this node does with a set in its own catalog.
    pub(super) fn own(demand: Demand, is_trusted: bool) -> Self {
        // What another machine has signed may come from a thief, so the quota applies.
        let purpose = if is_trusted {
            Purpose::Own
        } else {
            Purpose::Keeper { rank: 0 }
        };
        Self {
            demand,
            wanted: (demand > Demand::Past).then_some(purpose),
            is_served: true,
        }
    }

    /// Returns the purpose for which the set is to be fetched now, if any.
    pub(super) fn due(self, held: Held, is_adopted: bool) -> Option<Purpose> {
        if self.demand == Demand::Past && !is_adopted {
            return None;
        }
        match held {
            Held::Lost if is_adopted => self.wanted.or(Some(Purpose::Adopted)),
            Held::Lost => self.wanted.or(Some(EXTRA_COPY)),
            Held::Damaged(purpose) => Some(purpose),
            Held::Checked | Held::Unchecked(Purpose::Own) => None,
            Held::Unchecked(Purpose::Adopted) => Some(Purpose::Adopted),
            Held::Nothing | Held::Unchecked(_) => self.wanted,
        }
    }
}

impl Policy {
    /// Returns what this node does with another member's set. `rank` finds our rank among its keepers.
    /// That takes one hash for each member, so it is called only if the rank matters.
    pub(super) fn listing(&self, set: ForeignSet, rank: impl FnOnce() -> Option<u16>) -> Listing {
        let demand = set.demand;
        let is_willing = self.settings.keeps_copies && (self.accepts_new_duties || set.is_kept);
        let rank = if is_willing && demand > Demand::Past {
            rank()
        } else {
            None
        };

        // An adopter that is no keeper has and serves the current files only. Otherwise peers could tell
        // from its answers which release it runs.
        let hides_release = is_willing && set.is_other_release_adopted;
        let is_extra = hides_release || (self.settings.offers_files && set.is_free);
        let wanted = match (demand, rank) {
            (Demand::Current, Some(rank)) => Some(Purpose::Keeper { rank }),
            (Demand::Aside | Demand::Earlier, Some(rank)) => Some(Purpose::Earlier { rank }),
            (Demand::Current, None) if is_extra => Some(EXTRA_COPY),
            _ => None,
        };
        Listing {
            demand,
            wanted,
            is_served: demand == Demand::Current || rank.is_some(),
        }
    }

    /// Returns the next retention of a kept set, or `None` to delete it.
    pub(super) fn decide(&self, before: Retention, standing: Standing) -> Option<Retention> {
        let case = Case::new(*self, before, standing);
        let purpose = case
            .lasting_purpose()
            .or_else(|| case.temporary_purpose())?;
        let requested_since = match purpose {
            // The signature or the adoption that the files were waiting for has come.
            Purpose::Own | Purpose::Adopted => None,
            _ if standing.publisher.is_own && case.listing().is_some() => None,
            _ => case.requested_since,
        };
        Some(Retention {
            purpose,
            requested: requested_since.map(|since| RequestStamp { since: Some(since) }),
            is_erased: case.is_erased(),
            audience: case.audience(),
        })
    }
}

/// Returns the retention of a set that must not be served until the next round, or `None` if it may be.
pub(super) fn hidden(
    before: Retention,
    is_entry_erased: bool,
    is_publisher_blocked: bool,
) -> Option<Retention> {
    let is_erased = before.is_erased || is_entry_erased;
    (is_erased || is_publisher_blocked).then_some(Retention {
        is_erased,
        audience: Audience::Nobody,
        ..before
    })
}

/// One kept set in one round.
struct Case {
    policy: Policy,
    before: Retention,
    standing: Standing,
    /// When a user requested the files, unless that has expired.
    requested_since: Option<u64>,
}

impl Case {
    fn new(policy: Policy, before: Retention, standing: Standing) -> Self {
        let requested_since = before
            .requested
            .map(|stamp| stamp.since.unwrap_or(policy.now.as_seconds()))
            .filter(|since| age(*since, policy.now) < REQUESTED_SECONDS);
        Self {
            policy,
            before,
            standing,
            requested_since,
        }
    }

    fn listing(&self) -> Option<Listing> {
        match self.standing.entry {
            EntryStanding::Listed(listing) => Some(listing),
            EntryStanding::Unlisted { .. } => None,
        }
    }

    fn wanted(&self) -> Option<Purpose> {
        self.listing()?.wanted
    }

    fn is_erased(&self) -> bool {
        match self.standing.entry {
            EntryStanding::Listed(_) => false,
            EntryStanding::Unlisted { is_erased, .. } => is_erased || self.before.is_erased,
        }
    }

    /// Whether these are own files that wait for their entry to be signed.
    fn is_unsigned(&self) -> bool {
        let is_fresh = |since| age(since, self.policy.now) < UNSIGNED_SECONDS;
        self.standing.publisher.is_own && self.requested_since.is_some_and(is_fresh)
    }

    /// Whether the set is kept for the sake of a former member's catalog.
    fn is_former(&self) -> bool {
        match self.standing.former {
            Some(FormerListing::Shown) => true,
            Some(FormerListing::Superseded) => self.before.purpose.is_copy(),
            None => false,
        }
    }

    fn audience(&self) -> Audience {
        if self.is_erased() || self.standing.publisher.is_blocked {
            Audience::Nobody
        } else if self.listing().is_some_and(|listing| listing.is_served) || self.is_unsigned() {
            Audience::Everybody
        } else if self.is_former() {
            // The county's new identity takes the files over with `publish --from`.
            Audience::Members
        } else {
            Audience::Nobody
        }
    }

    /// Returns the purpose of own or adopted files that must be kept even if their entry is erased.
    fn lasting_purpose(&self) -> Option<Purpose> {
        if self.wanted() == Some(Purpose::Own) {
            return Some(Purpose::Own);
        }
        // Newly published files have only their stamp until their first round.
        if self.standing.publisher.is_own && !self.before.is_evictable() {
            // `recover` needs the own files until the alarm is acknowledged.
            if self.policy.is_alarmed {
                return Some(self.before.purpose);
            }
            if let EntryStanding::Unlisted {
                is_signed: true, ..
            } = self.standing.entry
            {
                return Some(Purpose::Own);
            }
        }

        let is_adopted = match self.standing.adoption {
            Adoption::Yes => true,
            Adoption::Perhaps => self.before.purpose == Purpose::Adopted,
            Adoption::No => false,
        };
        is_adopted.then_some(Purpose::Adopted)
    }

    /// Returns the purpose of any other files, or `None` to delete them.
    fn temporary_purpose(&self) -> Option<Purpose> {
        let publisher = self.standing.publisher;
        if self.is_erased() && !self.is_unsigned() {
            return None;
        }
        if self.wanted().is_some() {
            return self.wanted();
        }
        // Nobody else keeps our past releases, as if we were silent.
        if publisher.is_own && self.listing().is_some() {
            return Some(Purpose::Spare {
                is_publisher_silent: true,
            });
        }
        if self.before.purpose == Purpose::Unassigned {
            return self.requested_since.map(|_| Purpose::Unassigned);
        }
        if !self.policy.settings.keeps_copies
            && self.requested_since.is_none()
            && !publisher.is_our_county
        {
            return None;
        }

        match self.standing.entry {
            EntryStanding::Listed(listing) if listing.demand > Demand::Past => {
                Some(Purpose::Spare {
                    is_publisher_silent: publisher.is_silent,
                })
            }
            EntryStanding::Unlisted {
                went_with_erasure: true,
                ..
            } if !self.is_unsigned() => None,
            _ => self.retired_purpose(),
        }
    }

    /// Returns the purpose of a set that no live entry names, or `None` once its time is up.
    fn retired_purpose(&self) -> Option<Purpose> {
        let now = self.policy.now;
        let Purpose::Retired { since } = self.before.purpose else {
            return Some(Purpose::Retired {
                since: now.as_seconds(),
            });
        };
        let is_kept = self.is_former()
            || self.requested_since.is_some()
            || (self.standing.publisher.is_member && age(since, now) < RETIRED_SECONDS);
        is_kept.then_some(self.before.purpose)
    }
}

/// Returns the number of seconds from `since` to `now`.
fn age(since: u64, now: Timestamp) -> u64 {
    now.as_seconds().saturating_sub(since)
}

#[cfg(test)]
mod tests {
    use super::*;

    const KEEPER: Purpose = Purpose::Keeper { rank: 2 };
    const WITHDRAWN: EntryStanding = unlisted(false, false);
    const ERASED: EntryStanding = unlisted(true, false);

    const fn unlisted(is_erased: bool, is_signed: bool) -> EntryStanding {
        EntryStanding::Unlisted {
            is_erased,
            is_signed,
            went_with_erasure: false,
        }
    }

    fn on_day(day: u64) -> Policy {
        Policy {
            now: Timestamp::from_seconds(day * DAY),
            settings: Settings {
                keeps_copies: true,
                offers_files: false,
            },
            accepts_new_duties: true,
            is_alarmed: false,
        }
    }

    fn kept_as(purpose: Purpose) -> Retention {
        Retention {
            purpose,
            requested: None,
            is_erased: false,
            audience: Audience::Everybody,
        }
    }

    fn of_member(entry: EntryStanding) -> Standing {
        Standing {
            entry,
            publisher: PublisherStanding {
                is_own: false,
                is_our_county: false,
                is_member: true,
                is_blocked: false,
                is_silent: false,
            },
            adoption: Adoption::No,
            former: None,
        }
    }

    fn own(entry: EntryStanding) -> Standing {
        let mut standing = of_member(entry);
        standing.publisher.is_own = true;
        standing.publisher.is_our_county = true;
        standing
    }

    fn foreign(demand: Demand) -> ForeignSet {
        ForeignSet {
            demand,
            is_free: true,
            is_kept: false,
            is_other_release_adopted: false,
        }
    }

    fn outcome(policy: Policy, before: Purpose, standing: Standing) -> Option<(Purpose, Audience)> {
        let next = policy.decide(kept_as(before), standing)?;
        Some((next.purpose, next.audience))
    }

    #[test]
    fn withdrawn_files_are_hidden_and_go_after_30_days() {
        for (purpose, standing) in [
            (KEEPER, of_member(WITHDRAWN)),
            (Purpose::Own, own(WITHDRAWN)),
        ] {
            let retired = on_day(0).decide(kept_as(purpose), standing).unwrap();
            assert_eq!(retired.audience, Audience::Nobody);
            assert_eq!(on_day(29).decide(retired, standing), Some(retired));
            assert_eq!(on_day(30).decide(retired, standing), None);
        }
    }

    #[test]
    fn erasure_deletes_a_copy_and_hides_adopted_files() {
        assert_eq!(outcome(on_day(0), KEEPER, of_member(ERASED)), None);
        for adoption in [Adoption::Yes, Adoption::Perhaps] {
            let adopted = Standing {
                adoption,
                ..of_member(ERASED)
            };
            assert_eq!(
                outcome(on_day(0), Purpose::Adopted, adopted),
                Some((Purpose::Adopted, Audience::Nobody))
            );
        }
    }

    #[test]
    fn own_files_outlast_a_block_and_an_alarm_but_no_erasure() {
        let hidden = Some((Purpose::Own, Audience::Nobody));
        let blocked = own(unlisted(true, true));
        let alarmed = Policy {
            is_alarmed: true,
            ..on_day(0)
        };
        assert_eq!(outcome(on_day(0), Purpose::Own, blocked), hidden);
        assert_eq!(outcome(alarmed, Purpose::Own, own(ERASED)), hidden);
        assert_eq!(outcome(on_day(0), Purpose::Own, own(ERASED)), None);
    }

    #[test]
    fn request_keeps_files_for_a_week_unless_they_are_erased() {
        let requested = Retention {
            requested: Some(RequestStamp { since: None }),
            ..kept_as(Purpose::Unassigned)
        };
        let standing = of_member(WITHDRAWN);
        let stamped = on_day(100).decide(requested, standing).unwrap();
        assert_eq!(on_day(106).decide(stamped, standing), Some(stamped));
        assert_eq!(on_day(107).decide(stamped, standing), None);
        assert_eq!(on_day(100).decide(stamped, of_member(ERASED)), None);
    }

    #[test]
    fn former_members_files_stay_while_its_catalog_does() {
        let retired = Purpose::Retired { since: 0 };
        let mut standing = of_member(WITHDRAWN);
        standing.publisher.is_member = false;
        assert_eq!(outcome(on_day(0), retired, standing), None);

        standing.former = Some(FormerListing::Shown);
        assert_eq!(
            outcome(on_day(365), retired, standing),
            Some((retired, Audience::Members))
        );
    }

    #[test]
    fn keeper_fetches_no_past_release() {
        let due = |demand| {
            let listing = on_day(0).listing(foreign(demand), || Some(2));
            listing.due(Held::Nothing, false)
        };
        assert_eq!(due(Demand::Current), Some(KEEPER));
        assert_eq!(due(Demand::Earlier), Some(Purpose::Earlier { rank: 2 }));
        assert_eq!(due(Demand::Past), None);
    }

    #[test]
    fn node_that_knows_few_members_takes_no_new_duty() {
        let policy = Policy {
            accepts_new_duties: false,
            ..on_day(0)
        };
        let new = foreign(Demand::Current);
        let kept = ForeignSet {
            is_kept: true,
            ..new
        };
        assert_eq!(policy.listing(new, || Some(2)).wanted, None);
        assert_eq!(policy.listing(kept, || Some(2)).wanted, Some(KEEPER));
    }

    #[test]
    fn adopter_does_not_show_which_release_it_runs() {
        let current = ForeignSet {
            is_other_release_adopted: true,
            ..foreign(Demand::Current)
        };
        assert_eq!(on_day(0).listing(current, || None).wanted, Some(EXTRA_COPY));
        assert!(
            !on_day(0)
                .listing(foreign(Demand::Earlier), || None)
                .is_served
        );
    }
}
