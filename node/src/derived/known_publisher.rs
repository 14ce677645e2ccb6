//! A publisher as this node knows it: its verified identity, its newest head, and what is derived
//! from them.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::sync::Arc;

use jiff::civil::Date;
use jiff::tz::TimeZone;
use kreisnetz_api::DISPUTED_INFIX;
use kreisnetz_catalog::{Conflict, FrontierItem, Head};
use kreisnetz_entries::county::{self, County};
use kreisnetz_entries::entry::{Entry, Writer};
use kreisnetz_entries::naming::{Claim, short_id};
use kreisnetz_entries::text;
use kreisnetz_identity::{Ags, Class, FIRST_EPOCH, Identity, Timestamp, Verified};

use super::{Postdated, Received};
use crate::system::clock::day_of;

/// Age of its newest head from which a publisher is silent.
pub const SILENT_AFTER_SECONDS: u64 = 30 * 24 * 60 * 60;
/// Maximum number of heads whose dates are kept for one publisher.
pub(super) const ISSUED_MAX: usize = 64;

/// Words before the name of a county that mean its administration.
const OFFICES: [&str; 7] = [
    "kreis",
    "kreistag",
    "kreisverwaltung",
    "landkreis",
    "landratsamt",
    "stadt",
    "stadtverwaltung",
];

/// A publisher as this node knows it.
#[derive(Clone, Debug)]
pub struct KnownPublisher {
    /// The verified inception.
    pub identity: Arc<Identity>,
    /// Its newest head; none before its first.
    pub head: Option<Verified<Head>>,
    /// Dates of the last heads of the current epoch, by `seq`.
    pub issued: Arc<BTreeMap<u64, Timestamp>>,
    /// When its heads came, since this node started.
    pub received: Arc<Received>,
    pub(crate) postdated: Option<Postdated>,
    /// Whether it is a member and another member has the same AGS.
    pub is_disputed: bool,
    /// Two heads with one number, of the epoch of `head`.
    pub conflict: Option<Arc<Conflict>>,
    /// The type of rural area that its own entry states: others look for what was made in counties
    /// like theirs.
    pub rural_type: Option<String>,
    /// The day on which it last confirmed its entries, as its `county` entry states.
    pub confirmed_on: Option<Date>,
}

impl KnownPublisher {
    /// Returns a publisher of whom nothing but the identity is known.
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
        Arc::make_mut(&mut self.received).note(head.position(), received_unix_ms);
        self.head = Some(head);
    }

    /// Records a conflict, if it is of the current epoch and replaces the known one.
    pub fn set_conflict(&mut self, conflict: Conflict) {
        let replaces = (self.conflict.as_ref()).is_none_or(|known| conflict.replaces(known));
        if replaces && self.epoch() == Some(conflict.position().epoch) {
            self.conflict = Some(Arc::new(conflict));
        }
    }

    /// Returns the epoch of the newest head.
    #[must_use]
    pub fn epoch(&self) -> Option<u64> {
        self.head.as_ref().map(|head| head.epoch)
    }

    /// Returns when the newest head was signed; if it was postdated, when it was received.
    #[must_use]
    pub fn last_signed(&self) -> Option<Timestamp> {
        self.head
            .as_ref()
            .map(|head| self.corrected(head.seq, head.issued))
    }

    /// Returns a date that the head `seq` claims, or the time of receipt if it was postdated.
    pub(crate) fn corrected(&self, seq: u64, claimed: Timestamp) -> Timestamp {
        let postdated = self.postdated.zip(self.epoch());
        postdated.map_or(claimed, |(postdated, epoch)| {
            postdated.correct(epoch, seq, claimed)
        })
    }

    /// Returns the date of its newest head if that is older than [`SILENT_AFTER_SECONDS`].
    #[must_use]
    pub fn silent_since(&self, now: Timestamp) -> Option<Timestamp> {
        self.last_signed()
            .filter(|signed| now.since(*signed) > SILENT_AFTER_SECONDS)
    }

    /// Whether it has signed no head for [`SILENT_AFTER_SECONDS`].
    #[must_use]
    pub fn is_silent(&self, now: Timestamp) -> bool {
        self.silent_since(now).is_some()
    }

    /// Returns the county of the official list that it claims to be or to lie in.
    #[must_use]
    pub fn county(&self) -> Option<&'static County> {
        self.identity.ags().and_then(county::by_ags)
    }

    /// Returns what its inception claims.
    #[must_use]
    pub fn claim(&self) -> Claim<'_> {
        Claim::of(&self.identity)
    }

    /// Returns the slug for references that people read and type. In a dispute it is marked, because
    /// some lists show nothing else: `uelzen-umstritten-3e579776`.
    #[must_use]
    pub fn slug(&self) -> String {
        if self.is_disputed {
            self.disputed_slug()
        } else {
            self.stable_slug()
        }
    }

    /// Returns the slug that a dispute does not change, for the index, file names and signed text.
    #[must_use]
    pub fn stable_slug(&self) -> String {
        self.claim().slug(&self.identity.publisher())
    }

    /// Returns the slug that tells identities of one AGS apart: `uelzen-3e579776`.
    #[must_use]
    pub fn slug_with_id(&self) -> String {
        let id = short_id(&self.identity.publisher());
        format!("{}-{id}", self.stable_slug())
    }

    /// Whether `slug` is one of the forms that end with the id. They are accepted at any time.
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
        self.marked(self.claim().name()).into()
    }

    /// Returns the name with a county's designation. See [`Claim::full_name`].
    #[must_use]
    pub fn full_name(&self) -> String {
        self.marked(self.claim().full_name())
    }

    /// Adds the mark of a dispute. It is part of the name so that no output can omit it, and
    /// bilingual because names are not translated.
    fn marked(&self, name: String) -> String {
        if !self.is_disputed {
            return name;
        }
        let id = short_id(&self.identity.publisher());
        format!("{name} [umstritten/disputed {id}]")
    }

    /// Says whether a name that somebody wrote means it: its slug, its own name or the official
    /// one, with or without what kind of county or office it is.
    #[must_use]
    pub fn is_named(&self, name: &str) -> bool {
        let wanted = text::slug_of(name);
        let bare = wanted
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
        (names.iter().map(|name| text::slug_of(name)))
            .any(|own| own == wanted || bare == Some(own.as_str()))
    }

    /// Returns when an entry last changed: when the head of its `rev` was issued, else the day that
    /// the entry itself states.
    ///
    /// A recovery gives every entry `rev` 1, changed or not, so there the stated day comes first.
    #[must_use]
    pub fn updated(&self, rev: u64, entry: Option<&Entry>) -> Timestamp {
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
            .map(|claimed| self.corrected(rev, claimed))
            .or_else(|| self.last_signed())
            .unwrap_or_default()
    }

    /// The day of its last confirmation, unless that lies after its newest head.
    #[must_use]
    pub fn last_confirmed(&self) -> Option<Date> {
        let limit = day_of(self.last_signed()?);
        self.confirmed_on.filter(|day| *day <= limit)
    }

    /// Whether its vouch for `other` can count: only counties vouch, and a municipality needs its
    /// own county.
    #[must_use]
    pub fn may_vouch_for(&self, other: &Self) -> bool {
        let municipality = other.identity.ags().filter(Ags::is_municipality);
        self.identity.class() == Class::County
            && municipality.is_none_or(|ags| Some(ags.county()) == self.identity.ags())
    }

    /// Returns who it is for the rules of entries.
    #[must_use]
    pub fn writer(&self) -> Writer {
        Writer::new(
            self.identity.publisher(),
            self.identity.class(),
            self.identity.ags(),
        )
    }

    /// Returns the item of the frontier, once there is a head.
    #[must_use]
    pub fn frontier_item(&self) -> Option<FrontierItem> {
        self.head.as_ref().map(FrontierItem::of)
    }
}
