//! A publisher as this node knows it: its verified identity, its newest head, and what is derived
//! from them.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::sync::{Arc, OnceLock};

use jiff::tz::TimeZone;
use kreisnetz_catalog::{Conflict, FrontierItem, Head};
use kreisnetz_entries::county::{self, County};
use kreisnetz_entries::entry::{Entry, Writer};
use kreisnetz_entries::{confusable, text};
use kreisnetz_identity::{Class, FIRST_EPOCH, Identity, Timestamp, Verified};

use super::own_slug::own_slug;
use super::{Postdated, Received};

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
    /// Made once, because that compares its name with those of all counties.
    pub(super) own_slug: Arc<OnceLock<String>>,
    /// Two heads with one number, of the epoch of `head`.
    pub conflict: Option<Arc<Conflict>>,
    /// The type of rural area that its own entry states: others look for what was made in counties
    /// like theirs.
    pub rural_type: Option<String>,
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
            own_slug: Arc::default(),
            conflict: None,
            rural_type: None,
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

    /// Whether its newest head is older than [`SILENT_AFTER_SECONDS`].
    #[must_use]
    pub fn is_silent(&self, now: Timestamp) -> bool {
        self.last_signed()
            .is_some_and(|signed| now.since(signed) > SILENT_AFTER_SECONDS)
    }

    /// Returns the county of the official list that it claims to be or to lie in.
    #[must_use]
    pub fn county(&self) -> Option<&'static County> {
        self.identity.ags().and_then(county::by_ags)
    }

    /// Returns what people type: the slug of the official list, else one made of its own name.
    #[must_use]
    pub fn slug(&self) -> String {
        match (self.identity.class(), self.county()) {
            (Class::County, Some(county)) => county.slug().to_owned(),
            _ => self
                .own_slug
                .get_or_init(|| {
                    own_slug(
                        self.identity.name(),
                        self.identity.ags(),
                        &self.identity.publisher(),
                    )
                })
                .clone(),
        }
    }

    /// Returns the name of the official list, else its own, which is text of others; what is not
    /// Latin script in it is spelled out.
    #[must_use]
    pub fn name(&self) -> Cow<'_, str> {
        match (self.identity.class(), self.county()) {
            (Class::County, Some(county)) => county.name().into(),
            _ => confusable::spelled_out(self.identity.name()).into(),
        }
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
        let official = self
            .county()
            .filter(|_| self.identity.class() == Class::County)
            .map(County::full_name);
        let (slug, name) = (self.slug(), self.name());
        let names = [
            Some(self.identity.name()),
            Some(&*name),
            official.as_deref(),
        ];
        wanted == slug
            || bare == Some(slug.as_str())
            || names
                .into_iter()
                .flatten()
                .any(|own| text::slug_of(own) == wanted)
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
