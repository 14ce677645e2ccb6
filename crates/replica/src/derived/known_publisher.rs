//! Per-publisher state: the verified identity, the latest head, and data derived from them.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::sync::Arc;

use jiff::civil::Date;
use jiff::tz::TimeZone;
use kreisnetz_api::DISPUTED_INFIX;
use kreisnetz_catalog::SILENT_AFTER_SECONDS;
use kreisnetz_catalog::{Conflict, FrontierItem, Head};
use kreisnetz_entries::county::{self, County};
use kreisnetz_entries::entry::{Entry, Writer};
use kreisnetz_entries::naming::{Claim, short_id};
use kreisnetz_entries::text;
use kreisnetz_identity::{Ags, Class, FIRST_EPOCH, Identity, PublisherId, Timestamp, Verified};

use super::{ArrivalTimes, Postdated};
use kreisnetz_home::system::clock::day_of;

/// Maximum number of head dates kept per publisher.
pub(super) const ISSUED_MAX: usize = 64;

/// Words that can precede a county's name to refer to the county's administration.
const OFFICES: [&str; 7] = [
    "kreis",
    "kreistag",
    "kreisverwaltung",
    "landkreis",
    "landratsamt",
    "stadt",
    "stadtverwaltung",
];

/// The party on whose behalf a publisher speaks. Statements are counted once per party, so a county
/// and its municipalities count as one.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub enum Voice {
    County(Ags),
    Partner(PublisherId),
}

/// This node's state for one publisher.
#[derive(Clone, Debug)]
pub struct KnownPublisher {
    /// The publisher's verified identity document.
    pub identity: Arc<Identity>,
    /// The latest signed head of the publisher's catalog, if any.
    pub head: Option<Verified<Head>>,
    /// Issue times of the most recent heads that were signed with the current key, by sequence
    /// number.
    pub issued: Arc<BTreeMap<u64, Timestamp>>,
    /// Arrival times of the heads received since startup.
    pub received: Arc<ArrivalTimes>,
    pub(crate) postdated: Option<Postdated>,
    /// Whether this publisher is a member and another member has the same municipality code.
    pub is_disputed: bool,
    /// Two different heads that have the same sequence number and were both signed with the current
    /// key.
    pub conflict: Option<Arc<Conflict>>,
    /// The type of rural area, as stated in the publisher's `county` entry.
    pub rural_type: Option<String>,
    /// The date on which the publisher last confirmed that its entries are up to date.
    pub confirmed_on: Option<Date>,
}

impl KnownPublisher {
    /// Creates a publisher with no head.
    #[must_use]
    pub fn new(identity: Arc<Identity>) -> Self {
        Self {
            identity,
            head: None,
            issued: Arc::default(),
            received: Arc::default(),
            postdated: None,
            is_disputed: false,
            conflict: None,
            rural_type: None,
            confirmed_on: None,
        }
    }

    #[must_use]
    pub fn voice(&self) -> Voice {
        match self.identity.ags() {
            Some(ags) => Voice::County(ags.county()),
            None => Voice::Partner(self.identity.publisher()),
        }
    }

    /// Records a newly stored head. If the head uses a new signing key, discards the issue times
    /// and the conflict recorded under the old key.
    pub fn set_head(&mut self, head: Verified<Head>, received_unix_ms: u64) {
        if self.epoch() != Some(head.epoch) {
            (self.issued, self.conflict) = (Arc::default(), None);
        }
        let issued = Arc::make_mut(&mut self.issued);
        issued.insert(head.seq, head.issued);
        if issued.len() > ISSUED_MAX {
            issued.pop_first();
        }
        Arc::make_mut(&mut self.received).record(head.position(), received_unix_ms);
        self.head = Some(head);
    }

    /// Records a conflict between two heads. Ignores it if it concerns an old signing key, or if
    /// the recorded conflict takes precedence.
    pub fn set_conflict(&mut self, conflict: Conflict) {
        let replaces = (self.conflict.as_ref()).is_none_or(|known| conflict.supersedes(known));
        if replaces && self.epoch() == Some(conflict.position().epoch) {
            self.conflict = Some(Arc::new(conflict));
        }
    }

    /// Returns the epoch (signing key period) of the newest head.
    #[must_use]
    pub fn epoch(&self) -> Option<u64> {
        self.head.as_ref().map(|head| head.epoch)
    }

    /// Returns the time at which the latest head was signed. If the head claimed a time in the
    /// future, returns the time at which it was received.
    #[must_use]
    pub fn last_signed(&self) -> Option<Timestamp> {
        self.head
            .as_ref()
            .map(|head| self.corrected_time(head.seq, head.issued))
    }

    /// Returns the time to use for the head with sequence number `seq`. That is `claimed`, unless
    /// it was in the future when the head arrived. In that case, it is the time of arrival.
    pub fn corrected_time(&self, seq: u64, claimed: Timestamp) -> Timestamp {
        let postdated = self.postdated.zip(self.epoch());
        postdated.map_or(claimed, |(postdated, epoch)| {
            postdated.correct(epoch, seq, claimed)
        })
    }

    /// Returns the date of the publisher's newest head, if that head is older than
    /// [`SILENT_AFTER_SECONDS`].
    #[must_use]
    pub fn silent_since(&self, now: Timestamp) -> Option<Timestamp> {
        self.last_signed()
            .filter(|signed| now.since(*signed) > SILENT_AFTER_SECONDS)
    }

    /// Whether the publisher has signed no head for [`SILENT_AFTER_SECONDS`].
    #[must_use]
    pub fn is_silent(&self, now: Timestamp) -> bool {
        self.silent_since(now).is_some()
    }

    /// Looks up the publisher's county in the official list. For a municipality, this is the county
    /// that contains it.
    #[must_use]
    pub fn county(&self) -> Option<&'static County> {
        self.identity.ags().and_then(county::by_ags)
    }

    /// Returns what the publisher claims about itself in its identity document.
    #[must_use]
    pub fn claim(&self) -> Claim<'_> {
        Claim::from_identity(&self.identity)
    }

    /// Returns the slug for human-readable references.
    ///
    /// If the publisher is disputed, the slug says so, as in `uelzen-umstritten-3e579776`.
    #[must_use]
    pub fn slug(&self) -> String {
        if self.is_disputed {
            self.disputed_slug()
        } else {
            self.stable_slug()
        }
    }

    /// Returns the slug without a dispute marker, for the index, file names and signed text.
    #[must_use]
    pub fn stable_slug(&self) -> String {
        self.claim().slug(&self.identity.publisher())
    }

    /// Returns the slug followed by part of the id, such as `uelzen-3e579776`. This tells apart two
    /// identities of the same county.
    #[must_use]
    pub fn slug_with_id(&self) -> String {
        let id = short_id(&self.identity.publisher());
        format!("{}-{id}", self.stable_slug())
    }

    /// Whether `slug` is one of this publisher's unambiguous slugs, such as `uelzen-3e579776` or
    /// `uelzen-umstritten-3e579776`. Both forms are accepted even if there is no dispute.
    #[must_use]
    pub fn has_exact_slug(&self, slug: &str) -> bool {
        slug == self.slug_with_id() || slug == self.disputed_slug()
    }

    fn disputed_slug(&self) -> String {
        let id = short_id(&self.identity.publisher());
        format!("{}{DISPUTED_INFIX}{id}", self.stable_slug())
    }

    /// Returns the name to display. See [`Claim::name`].
    #[must_use]
    pub fn name(&self) -> Cow<'_, str> {
        self.with_dispute_marker(self.claim().name()).into()
    }

    /// Returns the full name, such as "Landkreis Uelzen". See [`Claim::full_name`].
    #[must_use]
    pub fn full_name(&self) -> String {
        self.with_dispute_marker(self.claim().full_name())
    }

    /// Appends "disputed" to `name` if the publisher is disputed. The marker is in both German and
    /// English, because names are not translated.
    fn with_dispute_marker(&self, name: String) -> String {
        if !self.is_disputed {
            return name;
        }
        let id = short_id(&self.identity.publisher());
        format!("{name} [umstritten/disputed {id}]")
    }

    /// Whether `name` matches this publisher's slug, self-chosen name or official name, optionally
    /// with a prefix such as "Landkreis".
    #[must_use]
    pub fn matches_name(&self, name: &str) -> bool {
        let input = text::slugify(name);
        let bare = input
            .split_once('-')
            .filter(|(office, _)| OFFICES.contains(office))
            .map(|(_, county)| county);
        let claim = self.claim();
        let names = [
            claim.name.to_owned(),
            claim.name(),
            claim.full_name(),
            self.stable_slug(),
        ];
        (names.iter().map(|name| text::slugify(name)))
            .any(|own| own == input || bare == Some(own.as_str()))
    }

    /// Returns when an entry last changed. This is normally the issue time of the head with
    /// sequence number `rev`.
    ///
    /// Falls back to the date in `entry` if that head is unknown, or if `rev` was reset to 1 when
    /// the publisher replaced its key.
    #[must_use]
    pub fn updated_at(&self, rev: u64, entry: Option<&Entry>) -> Timestamp {
        let stated = || {
            let day = entry?.modified()?.to_zoned(TimeZone::UTC).ok()?;
            u64::try_from(day.timestamp().as_second())
                .ok()
                .map(Timestamp::from_seconds)
        };
        let signed = self.issued.get(&rev).copied();
        let is_recovered = rev == 1 && self.epoch() > Some(FIRST_EPOCH);
        signed
            .filter(|_| !is_recovered)
            .or_else(stated)
            .or(signed)
            .map(|claimed| self.corrected_time(rev, claimed))
            .or_else(|| self.last_signed())
            .unwrap_or_default()
    }

    /// Returns the date on which the publisher last confirmed that its entries are up to date.
    /// Returns `None` if that date is later than the publisher's latest head.
    #[must_use]
    pub fn last_confirmed(&self) -> Option<Date> {
        let limit = day_of(self.last_signed()?);
        self.confirmed_on.filter(|day| *day <= limit)
    }

    /// Whether this publisher's vouch for `other` can count. Only counties can vouch, and a
    /// municipality can be vouched for only by its own county.
    #[must_use]
    pub fn may_vouch_for(&self, other: &Self) -> bool {
        let municipality = other.identity.ags().filter(Ags::is_municipality);
        self.identity.class() == Class::County
            && municipality.is_none_or(|ags| Some(ags.county()) == self.identity.ags())
    }

    /// Returns the details of this publisher that are needed to validate its entries.
    #[must_use]
    pub fn writer(&self) -> Writer {
        Writer::new(
            self.identity.publisher(),
            self.identity.class(),
            self.identity.ags(),
        )
    }

    /// Returns this publisher's element of the version vector, or `None` if it has no catalog yet.
    #[must_use]
    pub fn frontier_item(&self) -> Option<FrontierItem> {
        self.head.as_ref().map(FrontierItem::from_head)
    }
}
