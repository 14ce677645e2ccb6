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

/// The unit in which statements are counted. A county shares its voice with its municipalities and
/// with any other identity that has its AGS.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub enum Voice {
    County(Ags),
    Partner(PublisherId),
}

/// This node's state for one publisher.
#[derive(Clone, Debug)]
pub struct KnownPublisher {
    /// The verified inception.
    pub identity: Arc<Identity>,
    /// The latest head, if any.
    pub head: Option<Verified<Head>>,
    /// Issue times of the most recent heads of the current epoch, by `seq`.
    pub issued: Arc<BTreeMap<u64, Timestamp>>,
    /// Arrival times of the heads received since startup.
    pub received: Arc<ArrivalTimes>,
    pub(crate) postdated: Option<Postdated>,
    /// Whether this publisher is a member that shares its AGS with another member.
    pub is_disputed: bool,
    /// Two heads with the same sequence number in the current epoch.
    pub conflict: Option<Arc<Conflict>>,
    /// Rural area type from the `county` entry. Lets users search for entries from similar
    /// counties.
    pub rural_type: Option<String>,
    /// Date on which the publisher last confirmed its entries, from its `county` entry.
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

    /// Records a newly stored head. A new epoch discards the dates and the conflict of the old one.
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

    /// Records a conflict if it belongs to the current epoch and takes precedence over the conflict
    /// already recorded.
    pub fn set_conflict(&mut self, conflict: Conflict) {
        let replaces = (self.conflict.as_ref()).is_none_or(|known| conflict.supersedes(known));
        if replaces && self.epoch() == Some(conflict.position().epoch) {
            self.conflict = Some(Arc::new(conflict));
        }
    }

    /// Returns the epoch of the newest head.
    #[must_use]
    pub fn epoch(&self) -> Option<u64> {
        self.head.as_ref().map(|head| head.epoch)
    }

    /// Returns the signing time of the latest head. If that head was postdated, returns the time at
    /// which it was received.
    #[must_use]
    pub fn last_signed(&self) -> Option<Timestamp> {
        self.head
            .as_ref()
            .map(|head| self.corrected_time(head.seq, head.issued))
    }

    /// Returns `claimed`, or the time of receipt if head `seq` was postdated.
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

    /// Returns the claims made in the publisher's inception.
    #[must_use]
    pub fn claim(&self) -> Claim<'_> {
        Claim::from_identity(&self.identity)
    }

    /// Returns the slug for human-readable references.
    ///
    /// A disputed publisher's slug carries a marker, because some lists show only the slug:
    /// `uelzen-umstritten-3e579776`.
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

    /// Returns the slug with an id suffix, to distinguish identities with the same AGS:
    /// `uelzen-3e579776`.
    #[must_use]
    pub fn slug_with_id(&self) -> String {
        let id = short_id(&self.identity.publisher());
        format!("{}-{id}", self.stable_slug())
    }

    /// Whether `slug` is this publisher's slug with an id suffix, with or without the dispute
    /// marker. Both forms are accepted even if there is no dispute.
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

    /// Returns the name with a county's designation. See [`Claim::full_name`].
    #[must_use]
    pub fn full_name(&self) -> String {
        self.with_dispute_marker(self.claim().full_name())
    }

    /// Appends the dispute marker if the publisher is disputed. The marker is part of the name so
    /// that no output can omit it. It is bilingual because names are not translated.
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

    /// Returns when an entry last changed. This is normally the issue time of head `rev`.
    ///
    /// The date stated in the entry is used instead if that head is unknown, or if a recovery has
    /// reset `rev` to 1.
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

    /// Returns the date on which the publisher last confirmed its entries. A date after the latest
    /// head is implausible and yields `None`.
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

    /// Returns the publisher's attributes needed to validate its entries.
    #[must_use]
    pub fn writer(&self) -> Writer {
        Writer::new(
            self.identity.publisher(),
            self.identity.class(),
            self.identity.ags(),
        )
    }

    /// Returns the publisher's frontier item, if it has a head.
    #[must_use]
    pub fn frontier_item(&self) -> Option<FrontierItem> {
        self.head.as_ref().map(FrontierItem::from_head)
    }
}
