//! A publisher as this node knows it: its verified identity, its newest head, and what is derived
//! from them.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::sync::{Arc, OnceLock};

use jiff::tz::TimeZone;
use kreisnetz_catalog::{FrontierItem, Head, stands};
use kreisnetz_entries::county::{self, County};
use kreisnetz_entries::entry::{Entry, Writer};
use kreisnetz_entries::{confusable, text};
use kreisnetz_identity::{Class, IdentityLog, Timestamp, Verified};

use super::own_slug::own_slug;
use super::{Contradictions, Received};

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
    /// The verified identity log.
    pub log: Arc<IdentityLog>,
    /// Its newest head; none before its first.
    pub head: Option<Verified<Head>>,
    /// When its heads were issued, by their numbers, as far back as they are kept.
    pub issued: Arc<BTreeMap<u64, Timestamp>>,
    /// When its heads came, since this node started.
    pub received: Arc<Received>,
    /// Made once, because that compares its name with those of all counties.
    pub(super) own_slug: Arc<OnceLock<String>>,
    /// The proofs that it contradicted itself, and what follows.
    pub contradictions: Arc<Contradictions>,
    /// The type of rural area that its own entry states: others look for what was made in counties
    /// like theirs.
    pub rural_type: Option<String>,
}

impl KnownPublisher {
    /// Returns a publisher of whom nothing but the identity is known.
    #[must_use]
    pub fn new(log: Arc<IdentityLog>) -> Self {
        Self {
            log,
            head: None,
            issued: Arc::default(),
            received: Arc::default(),
            own_slug: Arc::default(),
            contradictions: Arc::default(),
            rural_type: None,
        }
    }

    /// Says whether there is any proof that it contradicted itself, healed or not.
    #[must_use]
    pub fn is_contradicted(&self) -> bool {
        !self.contradictions.incidents().proofs.is_empty()
    }

    /// Says whether its catalog is cut off at the last common head, its head does not count any
    /// more, or its identity is contested.
    #[must_use]
    pub fn is_frozen(&self) -> bool {
        self.contradictions.frozen().is_some() || self.log.frozen().is_some()
    }

    /// Says whether an event of its identity voided the head that is held.
    #[must_use]
    pub fn is_voided(&self) -> bool {
        self.head
            .as_ref()
            .is_some_and(|head| stands(head, &self.log).is_err())
    }

    /// Says whether an entry that last changed at this number is newer than the last common head:
    /// not the publisher's word for sure.
    #[must_use]
    pub fn is_cut_off(&self, rev: u64) -> bool {
        self.contradictions
            .frozen()
            .is_some_and(|point| !point.covers(rev))
    }

    /// Says whether all that is held of its catalog is its word: nothing of it is cut off.
    #[must_use]
    pub fn is_whole(&self) -> bool {
        self.contradictions.frozen().is_none()
    }

    /// Returns the county of the official list that it claims to be or to lie in.
    #[must_use]
    pub fn county(&self) -> Option<&'static County> {
        self.log.ags().and_then(county::by_ags)
    }

    /// Returns what people type: the slug of the official list, else one made of its own name.
    #[must_use]
    pub fn slug(&self) -> String {
        match (self.log.class(), self.county()) {
            (Class::County, Some(county)) => county.slug().to_owned(),
            _ => self
                .own_slug
                .get_or_init(|| own_slug(self.log.name(), self.log.ags(), &self.log.publisher()))
                .clone(),
        }
    }

    /// Returns the name of the official list, else its own, which is text of others; what is not
    /// Latin script in it is spelled out.
    #[must_use]
    pub fn name(&self) -> Cow<'_, str> {
        match (self.log.class(), self.county()) {
            (Class::County, Some(county)) => county.name().into(),
            _ => confusable::spelled_out(self.log.name()).into(),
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
            .filter(|_| self.log.class() == Class::County)
            .map(County::full_name);
        let (slug, name) = (self.slug(), self.name());
        let names = [Some(self.log.name()), Some(&*name), official.as_deref()];
        wanted == slug
            || bare == Some(slug.as_str())
            || names
                .into_iter()
                .flatten()
                .any(|own| text::slug_of(own) == wanted)
    }

    /// Returns when an entry last changed: when the head of its `rev` was issued, else the day that
    /// the entry itself states.
    #[must_use]
    pub fn updated(&self, rev: u64, entry: Option<&Entry>) -> Timestamp {
        let stated = || {
            let day = entry?.modified()?.to_zoned(TimeZone::UTC).ok()?;
            u64::try_from(day.timestamp().as_second())
                .ok()
                .map(Timestamp::from_seconds)
        };
        let newest = || self.head.as_ref().map(|head| head.issued);
        self.issued
            .get(&rev)
            .copied()
            .or_else(stated)
            .or_else(newest)
            .unwrap_or_default()
    }

    /// Returns who it is for the rules of entries.
    #[must_use]
    pub fn writer(&self) -> Writer {
        Writer::new(self.log.publisher(), self.log.class(), self.log.ags())
    }

    /// Returns the item of the frontier, once there is a head.
    #[must_use]
    pub fn frontier_item(&self) -> Option<FrontierItem> {
        self.head
            .as_ref()
            .map(|head| FrontierItem::of(head, &self.log))
    }
}
