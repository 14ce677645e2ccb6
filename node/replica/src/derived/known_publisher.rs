//! Per-publisher state: the verified identity, the latest head, and data derived from them.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::sync::Arc;

use jiff::civil::Date;
use jiff::tz::TimeZone;
use kreisnetz_api::DISPUTED_INFIX;
use kreisnetz_catalog::{Conflict, Head, SILENT_AFTER_SECONDS};
use kreisnetz_entries::county::{self, County};
use kreisnetz_entries::entry::{Entry, Writer};
use kreisnetz_entries::naming::{Claim, short_id};
use kreisnetz_entries::text;
use kreisnetz_identity::{FIRST_EPOCH, Identity, Timestamp, Verified};

use super::{ArrivalTimes, Postdated, Row};

/// Maximum number of signing times kept per publisher.
pub(super) const ISSUED_MAX: usize = 64;

/// Prefixes that may precede a county's name, such as "Landkreis".
const OFFICES: [&str; 7] = [
    "kreis",
    "kreistag",
    "kreisverwaltung",
    "landkreis",
    "landratsamt",
    "stadt",
    "stadtverwaltung",
];

/// This node's state for one publisher.
#[derive(Clone, Debug)]
pub struct KnownPublisher {
    /// The publisher's verified inception.
    pub identity: Arc<Identity>,
    pub(super) stable_slug: Arc<str>,
    /// The latest signed head of the publisher's catalog, if any.
    pub head: Option<Verified<Head>>,
    /// Signing times of the most recent heads, by sequence number.
    pub issued: Arc<BTreeMap<u64, Timestamp>>,
    /// Arrival times of the heads received since startup.
    pub received: Arc<ArrivalTimes>,
    pub(crate) postdated: Option<Postdated>,
    /// Whether this member shares its AGS with another member.
    pub is_disputed: bool,
    /// Two different heads with the same sequence number, both signed with the current key.
    pub conflict: Option<Arc<Conflict>>,
    /// Whether its `county` entry says that it has left the network.
    pub has_left: bool,
}

impl KnownPublisher {
    /// Creates a publisher without a catalog.
    pub fn new(identity: Arc<Identity>) -> Self {
        let slug = Claim::from_identity(&identity).slug(&identity.publisher());
        Self {
            stable_slug: slug.into(),
            identity,
            head: None,
            issued: Arc::default(),
            received: Arc::default(),
            postdated: None,
            is_disputed: false,
            conflict: None,
            has_left: false,
        }
    }

    /// Sets the publisher's latest head. If the signing key has changed, the stored signing
    /// times and any conflict are cleared.
    pub fn set_head(&mut self, head: Verified<Head>, received_unix_ms: u64) {
        if self.epoch() != Some(head.epoch) {
            self.issued = Arc::default();
            self.conflict = None;
        }

        let issued = Arc::make_mut(&mut self.issued);
        issued.insert(head.seq, head.issued);
        if issued.len() > ISSUED_MAX {
            issued.pop_first();
        }

        Arc::make_mut(&mut self.received).record(head.position(), received_unix_ms);
        self.head = Some(head);
    }

    /// Records a conflict between two heads. Ignores it if it belongs to another key
    /// epoch or does not supersede the known conflict.
    pub fn set_conflict(&mut self, conflict: Conflict) {
        let replaces = self
            .conflict
            .as_ref()
            .is_none_or(|known| conflict.supersedes(known));
        if replaces && self.epoch() == Some(conflict.position().epoch) {
            self.conflict = Some(Arc::new(conflict));
        }
    }

    /// Returns the publisher's current key epoch.
    pub fn epoch(&self) -> Option<u64> {
        self.head.as_ref().map(|head| head.epoch)
    }

    /// Returns when the catalog was last signed. If the signing time was in the future, returns the
    /// arrival time instead.
    pub fn last_signed(&self) -> Option<Timestamp> {
        self.head
            .as_ref()
            .map(|head| self.corrected_time(head.seq, head.issued))
    }

    /// Returns the `claimed` signing time of head `seq`, or its arrival time if the
    /// version was dated in the future.
    fn corrected_time(&self, seq: u64, claimed: Timestamp) -> Timestamp {
        let postdated = self.postdated.zip(self.epoch());
        postdated.map_or(claimed, |(postdated, epoch)| {
            postdated.correct(epoch, seq, claimed)
        })
    }

    /// Returns the time of the publisher's last signature if the publisher is inactive, and `None`
    /// otherwise.
    pub fn silent_since(&self, now: Timestamp) -> Option<Timestamp> {
        self.last_signed()
            .filter(|signed| self.has_left || now.since(*signed) > SILENT_AFTER_SECONDS)
    }

    /// Whether the publisher has left, or has been inactive for [`SILENT_AFTER_SECONDS`].
    pub fn is_silent(&self, now: Timestamp) -> bool {
        self.silent_since(now).is_some()
    }

    pub fn county(&self) -> Option<&'static County> {
        self.identity.ags().and_then(county::by_ags)
    }

    /// Returns what the publisher claims about itself in its inception.
    pub fn claim(&self) -> Claim<'_> {
        Claim::from_identity(&self.identity)
    }

    /// Returns the publisher's slug for display. If the identity is disputed, the slug has a suffix
    /// that says so.
    pub fn slug(&self) -> String {
        if self.is_disputed {
            self.disputed_slug()
        } else {
            self.stable_slug()
        }
    }

    /// Returns the publisher's slug, without the suffix that marks a disputed identity. Use this
    /// form in the index, in file names and in signed text.
    pub fn stable_slug(&self) -> String {
        self.stable_slug.to_string()
    }

    /// Returns the slug followed by part of the id, such as `uelzen-3e579776`.
    pub fn slug_with_id(&self) -> String {
        let id = short_id(&self.identity.publisher());
        format!("{}-{id}", self.stable_slug())
    }

    /// Whether `slug` is this publisher's slug with its id suffix, such as `uelzen-3e579776`.
    pub fn has_exact_slug(&self, slug: &str) -> bool {
        slug == self.slug_with_id() || slug == self.disputed_slug()
    }

    fn disputed_slug(&self) -> String {
        let id = short_id(&self.identity.publisher());
        format!("{}{DISPUTED_INFIX}{id}", self.stable_slug())
    }

    /// Returns the name to display. See [`Claim::name`].
    pub fn name(&self) -> Cow<'_, str> {
        self.with_dispute_marker(self.claim().name()).into()
    }

    /// Returns the full name, such as "Landkreis Uelzen". See [`Claim::full_name`].
    pub fn full_name(&self) -> String {
        self.with_dispute_marker(self.claim().full_name())
    }

    /// Appends "disputed" to `name` if the publisher is disputed.
    ///
    /// The marker is part of the name, so that no output can forget it.
    fn with_dispute_marker(&self, name: String) -> String {
        if !self.is_disputed {
            return name;
        }
        let id = short_id(&self.identity.publisher());
        format!("{name} [umstritten/disputed {id}]")
    }

    /// Whether `name` matches this publisher's slug or one of its names.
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
        names
            .iter()
            .map(|name| text::slugify(name))
            .any(|own| own == input || bare == Some(own.as_str()))
    }

    /// Returns the time of an entry's last change, i.e. when head `rev` was signed.
    ///
    /// Falls back to the modification date in `entry` if the signing time is unknown, or if a key
    /// replacement has reset `rev`.
    pub fn updated_at(&self, rev: u64, entry: Option<&Entry>) -> Timestamp {
        let checked = entry.and_then(|entry| entry.mirror()?.as_of());
        self.change_time(rev, entry.and_then(Entry::modified), checked)
    }

    /// Like [`Self::updated_at`], for the row of an entry.
    pub fn row_updated_at(&self, row: &Row) -> Timestamp {
        let checked = row.mirror.as_ref().and_then(|mirror| mirror.as_of);
        let (rev, modified) = row.last_change();
        self.change_time(rev, modified, checked)
    }

    /// `checked` is the day on which a mirror was last compared with its directory.
    fn change_time(&self, rev: u64, modified: Option<Date>, checked: Option<Date>) -> Timestamp {
        let start_of = |day: Date| {
            let midnight = day.to_zoned_datetime(TimeZone::UTC).ok()?.timestamp();
            let seconds = u64::try_from(midnight.as_second()).ok()?;
            Some(Timestamp::from_seconds(seconds))
        };

        let stated = || start_of(modified?);
        let signed = self.issued.get(&rev).copied();
        let is_recovered = rev == 1 && self.epoch() > Some(FIRST_EPOCH);
        let claimed = if is_recovered {
            stated().or(signed)
        } else {
            signed.or_else(stated)
        };
        let published = claimed
            .map(|claimed| self.corrected_time(rev, claimed))
            .or_else(|| self.last_signed())
            .unwrap_or_default();

        // Copying a description does not make it newer.
        match checked.and_then(start_of) {
            Some(checked) => checked.min(published),
            None => published,
        }
    }

    /// Returns the publisher details needed to validate its entries.
    pub fn writer(&self) -> Writer {
        Writer::new(
            self.identity.publisher(),
            self.identity.class(),
            self.identity.ags(),
        )
    }
}
