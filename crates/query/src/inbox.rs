//! The `inbox` query: messages for this county, derived from the stored catalogs.
//!
//! Only the ids of read messages are stored, under [`READ_MEMORY`]. An id is a hash of the event,
//! so another change to the same entry yields a new message. The hash never includes a `rev`,
//! because a recovery resets it.

use std::collections::BTreeSet;

use jiff::ToSpan;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{
    Answer, ApiResult, Foreign, InboxData, InboxItem, InboxKind, InboxRequest, Moment, Problem,
};
use kreisnetz_catalog::Content;
use kreisnetz_entries::entry::{Entry, Status};
use kreisnetz_entries::kind::Kind;
use kreisnetz_identity::Digest;

use super::item::title;
use super::matching::counterpart;
use super::{Context, Query, QueryView};
use kreisnetz_home::store::read_failure;
use kreisnetz_home::system::clock::{midnight, moment_of};
use kreisnetz_replica::derived::{Adoption, KnownPublisher, RECALL, Subject};
use kreisnetz_replica::files::{Sighting, unconfirmed};

/// Store key for the ids of read messages.
pub const READ_MEMORY: &str = "inbox_read_1";
/// Maximum number of messages. The most urgent are kept.
const ITEMS_MAX: usize = 1_000;
/// Length of a message id, in hex digits.
const ID_DIGITS: usize = 8;
/// Months after the last confirmation at which a reminder appears. One month later the adoption
/// counts as unconfirmed.
const REMIND_MONTHS: i32 = 11;
/// Wildcard id that matches every message.
const ALL: &str = "all";

impl QueryView {
    /// Lists unread messages and recalls.
    ///
    /// # Errors
    ///
    /// `not_initialised`, `store_damaged`.
    pub fn inbox(&self, request: &InboxRequest) -> Result<Answer<InboxData>, Failure> {
        let lang = request.lang.as_deref().unwrap_or("en");
        let (mut items, done) = self.messages(lang)?;
        let is_full = items.len() == ITEMS_MAX;
        let unread = items.iter().filter(|item| !item.read).count() as u64;
        // A recall stays visible until the adoption has ended.
        items.retain(|item| !item.read || item.what == InboxKind::Recall);
        let answer = self.answer(InboxData {
            items,
            unread,
            read: done,
        });
        Ok(if is_full {
            answer.warn("inbox_full", Some(ITEMS_MAX.to_string()))
        } else {
            answer
        })
    }

    /// Returns the number of unread messages.
    pub(super) fn unread(&self) -> Result<u64, Failure> {
        Ok(self
            .messages("en")?
            .0
            .iter()
            .filter(|item| !item.read)
            .count() as u64)
    }

    /// Returns the list of read ids after marking `id` (or `all`) as read. Ids of messages that no
    /// longer exist are dropped to keep the list short.
    ///
    /// # Errors
    ///
    /// `not_found` for an unknown id.
    pub fn read_ids(&self, id: &str) -> Result<Vec<String>, Failure> {
        let (items, _) = self.messages("en")?;
        if id != ALL && !items.iter().any(|item| item.id == id) {
            return Err(Failure::new(ErrorCode::NotFound).with("message", id));
        }
        let is_read = |item: &&InboxItem| item.read || id == ALL || item.id == id;
        Ok(items
            .iter()
            .filter(is_read)
            .map(|item| item.id.clone())
            .collect())
    }

    /// Returns all messages, sorted by urgency and then newest first, and the number already read.
    pub(super) fn messages(&self, lang: &str) -> Result<(Vec<InboxItem>, u64), Failure> {
        let own = self.own()?;
        let mut items = Vec::new();
        for (subject, adoption) in self.derived.ledger.by(self.membership.own) {
            if adoption.stage != "ended" && subject.0 != self.membership.own {
                self.of_adoption(subject, adoption, lang, &mut items)?;
                items.extend(self.notices(subject, adoption, lang)?);
                items.extend(self.of_predecessor(subject, adoption)?);
            }
        }
        for seen in unconfirmed(&self.reader, &self.derived)? {
            items.extend(self.of_unconfirmed(seen, lang)?);
        }
        self.of_own_entries(own, lang, &mut items)?;
        self.of_judgements(lang, &mut items)?;
        items.sort_by(|a, b| (a.what, b.at, &a.id).cmp(&(b.what, a.at, &b.id)));
        items.dedup_by(|a, b| a.id == b.id);
        items.truncate(ITEMS_MAX);
        let read = self.read_already()?;
        for item in &mut items {
            item.read = read.contains(&item.id);
        }
        let done = items.iter().filter(|item| item.read).count() as u64;
        Ok((items, done))
    }

    pub(super) fn read_already(&self) -> Result<BTreeSet<String>, Failure> {
        let kept = self.reader.memory(READ_MEMORY).map_err(read_failure)?;
        // Treat a corrupt list as empty: showing a message twice is better than never.
        Ok(kept
            .and_then(|bytes| serde_json::from_slice(&bytes).ok())
            .unwrap_or_default())
    }

    /// Returns a message about unconfirmed files, if this node fetched or adopted them.
    fn of_unconfirmed(&self, seen: Sighting, lang: &str) -> Result<Option<InboxItem>, Failure> {
        let Some(known) = self.derived.publisher(&seen.publisher) else {
            return Ok(None);
        };
        let name = self.name_of(&seen.publisher, &seen.slug);
        let (at, key) = (moment_of(known.updated(1, None)), seen.manifest.to_string());
        let mut item = self.message(InboxKind::FilesUnconfirmed, &name, Some(known), at, &key);
        item.version_before = seen.version.map(Foreign::from);
        item.next = "kreisnetz help files_unconfirmed".to_owned();
        let subject = self.derived.follow(&(seen.publisher, seen.slug));
        if let Some(adoption) =
            kreisnetz_replica::derived::in_use(&self.derived, self.membership.own, &subject)
            && let Some(entry) = self.adopted_entry(adoption)?
            && let Some(manifest) = entry.asset().and_then(|asset| asset.manifest())
            && manifest.digest() == seen.manifest
        {
            item.about = Some(self.name_of(&adoption.adopter, &adoption.slug));
            item.title = Some(title(&entry, lang));
            item.version_before = entry.content_version().map(Foreign::from);
        }
        Ok((seen.is_fetched || item.about.is_some()).then_some(item))
    }

    /// Adds messages about new versions, withdrawals and due confirmations for one adoption.
    fn of_adoption(
        &self,
        subject: &Subject,
        adoption: &Adoption,
        lang: &str,
        items: &mut Vec<InboxItem>,
    ) -> Result<(), Failure> {
        let name = self.name_of(&subject.0, &subject.1);
        let about = self.name_of(&adoption.adopter, &adoption.slug);
        let before = self.version_in_use(adoption)?;
        let known = self.derived.publisher(&subject.0);
        let leaf = self
            .reader
            .leaf(&subject.0, &subject.1)
            .map_err(read_failure)?;
        // Blocked entries get a separate notice.
        let leaf = leaf.filter(|_| !self.membership.blocks(subject));
        if let (Some(known), Some(leaf)) = (known, leaf) {
            let held = self.live_of(subject)?.filter(|held| !held.is_recalled());
            let at = moment_of(known.updated(leaf.rev(), held.as_ref().map(|held| &held.entry)));
            let is_newer = held.as_ref().map(|held| self.is_newer(held, adoption));
            let is_newer = is_newer.transpose()?.unwrap_or_default();
            let from = |what, key: &str| {
                let key = format!("{key} {}", adoption.about_digest);
                self.message(what, &name, Some(known), at, &key)
            };
            match leaf.content() {
                Content::Withdrawn { reason } => {
                    let what = if reason == RECALL {
                        InboxKind::Recall
                    } else {
                        InboxKind::Withdrawn
                    };
                    let mut item = from(what, reason);
                    item.title = self.title_of(&adoption.about_digest, lang)?;
                    // `show` works for recalled entries, but not for other withdrawals.
                    item.next = match what {
                        InboxKind::Recall => format!("kreisnetz show {name}"),
                        _ => "kreisnetz help withdrawn".to_owned(),
                    };
                    items.push(InboxItem {
                        about: Some(about.clone()),
                        version_before: before.clone(),
                        reason: Some(reason.clone()),
                        ..item
                    });
                }
                Content::Live { digest, .. } if *digest != adoption.about_digest && is_newer => {
                    let after = self.version_of(digest)?;
                    let what = if after.is_some() && after == before {
                        InboxKind::Revised
                    } else {
                        InboxKind::NewVersion
                    };
                    let mut item = from(what, &digest.to_string());
                    item.title = self.title_of(digest, lang)?;
                    item.version_after = after.filter(|_| what == InboxKind::NewVersion);
                    item.next = format!("kreisnetz show {name} --diff");
                    items.push(InboxItem {
                        about: Some(about.clone()),
                        version_before: before,
                        ..item
                    });
                }
                Content::Live { .. } => {}
            }
        }
        let due = adoption
            .confirmed_on
            .filter(|_| adoption.stage == "operation");
        if let Some(due) = due
            .and_then(|day| day.checked_add(REMIND_MONTHS.months()).ok())
            .filter(|due| *due <= self.today())
        {
            let mut item = self.message(
                InboxKind::ConfirmDue,
                &name,
                known,
                midnight(due),
                &due.to_string(),
            );
            item.next = format!("kreisnetz adopt {name}");
            items.push(InboxItem {
                about: Some(about),
                stage: Some(adoption.stage.clone()),
                ..item
            });
        }
        Ok(())
    }

    /// Returns a recall message if the adopted entry has moved to a successor and the original
    /// publisher recalled it.
    fn of_predecessor(
        &self,
        subject: &Subject,
        adoption: &Adoption,
    ) -> Result<Option<InboxItem>, Failure> {
        let (publisher, slug) = &adoption.named;
        let known = self.derived.publisher(publisher);
        let is_predecessor = adoption.named != *subject && self.membership.is_searched(publisher);
        let Some(known) = known.filter(|_| is_predecessor) else {
            return Ok(None);
        };
        let leaf = self.reader.leaf(publisher, slug).map_err(read_failure)?;
        let recall = leaf.filter(
            |leaf| matches!(leaf.content(), Content::Withdrawn { reason } if reason == RECALL),
        );
        Ok(recall.map(|leaf| {
            let name = self.name_of(publisher, slug);
            let at = moment_of(known.updated(leaf.rev(), None));
            let key = format!("{RECALL} {}", adoption.about_digest);
            InboxItem {
                about: Some(self.name_of(&adoption.adopter, &adoption.slug)),
                reason: Some(RECALL.to_owned()),
                next: format!("kreisnetz show {name}"),
                ..self.message(InboxKind::Recall, &name, Some(known), at, &key)
            }
        }))
    }

    /// Adds messages about our own entries: adoptions, validation errors, and matching support
    /// offers or requests.
    fn of_own_entries(
        &self,
        own: &KnownPublisher,
        lang: &str,
        items: &mut Vec<InboxItem>,
    ) -> Result<(), Failure> {
        let (id, mut support) = (own.identity.publisher(), Vec::new());
        for leaf in self.reader.leaves(&id).map_err(read_failure)? {
            let subject = (id, leaf.slug().clone());
            let name = self.name_of(&id, leaf.slug());
            for (known, adoption, _) in
                self.derived
                    .counted(&subject, &self.membership, self.today())
            {
                let adopted = self.name_of(&adoption.adopter, &adoption.slug);
                let Some(held) = self.live_of(&(adoption.adopter, adoption.slug.clone()))? else {
                    continue;
                };
                // Do not treat the yearly reconfirmation as a new event.
                let mut at = moment_of(known.updated(adoption.rev, Some(&held.entry)));
                if let Some(since) = adoption.since
                    && held.entry.issued() < adoption.modified
                    && Some(since) < adoption.modified
                {
                    at = midnight(since.max(held.entry.issued().unwrap_or(since)));
                }
                let (stage, since) = (&adoption.stage, adoption.since);
                let key = format!("{stage} {since:?} {:?}", adoption.version);
                let mut item = self.message(InboxKind::Adoption, &adopted, Some(known), at, &key);
                item.version_before = self.version_in_use(adoption)?;
                item.title = leaf
                    .entry()
                    .map(|(digest, _)| self.title_of(&digest, lang))
                    .transpose()?
                    .flatten();
                item.next = format!("kreisnetz adopters {name}");
                items.push(InboxItem {
                    about: Some(name.clone()),
                    stage: Some(adoption.stage.clone()),
                    ..item
                });
            }
            let Some(held) = self.live_of(&subject)? else {
                continue;
            };
            if let Status::Invalid(faults) = &held.status {
                let rules: Vec<String> = faults
                    .iter()
                    .map(|fault| format!("{}: {}", fault.path(), fault.slug()))
                    .collect();
                let at = moment_of(own.updated(leaf.rev(), Some(&held.entry)));
                let mut item =
                    self.message(InboxKind::Refused, &name, Some(own), at, &rules.join(" "));
                item.next = format!("kreisnetz draft lint drafts/{}.toml", leaf.slug());
                item.problems = faults
                    .iter()
                    .map(|fault| Problem::in_entry(&name, fault))
                    .collect();
                items.push(InboxItem {
                    about: Some(name.clone()),
                    reason: Some(rules.join(", ")),
                    ..item
                });
            }
            if held.entry.kind().and_then(counterpart).is_some() {
                support.push(held);
            }
        }
        items.extend(self.meetings(&support, lang)?);
        Ok(())
    }

    /// Adds messages about judgements of our own entries, and about evaluations and pilots of
    /// adopted ones.
    fn of_judgements(&self, lang: &str, items: &mut Vec<InboxItem>) -> Result<(), Failure> {
        let own = self.membership.own;
        for subject in self.derived.judgements.subjects() {
            let is_own = subject.0 == own;
            let is_adopted =
                kreisnetz_replica::derived::in_use(&self.derived, own, subject).is_some();
            if !is_own && !is_adopted {
                continue;
            }
            for (known, judgement) in self.derived.judged(subject, &self.membership) {
                let what = match (judgement.kind, judgement.is_reply) {
                    (Kind::Feedback, true) => InboxKind::Reply,
                    (Kind::Feedback, false) => InboxKind::Feedback,
                    (Kind::Pilot, _) => InboxKind::Pilot,
                    _ => InboxKind::Evaluation,
                };
                let concerns = is_own || matches!(what, InboxKind::Evaluation | InboxKind::Pilot);
                if judgement.author == own || !concerns {
                    continue;
                }
                let Some(held) = self.live_of(&judgement.entry())? else {
                    continue;
                };
                let name = self.name_of(&judgement.author, &judgement.slug);
                let at = moment_of(known.updated(judgement.rev, Some(&held.entry)));
                let mut item = self.message(
                    what,
                    &name,
                    Some(known),
                    at,
                    &held.entry.digest().to_string(),
                );
                item.title = Some(title(&held.entry, lang));
                item.next = format!("kreisnetz show {name}");
                items.push(InboxItem {
                    about: Some(self.name_of(&subject.0, &subject.1)),
                    stage: judgement.state.clone(),
                    ..item
                });
            }
        }
        Ok(())
    }

    pub(super) fn message(
        &self,
        what: InboxKind,
        reference: &str,
        known: Option<&KnownPublisher>,
        at: Moment,
        key: &str,
    ) -> InboxItem {
        let id = Digest::of(format!("{} {reference} {key}", what.name()).as_bytes()).to_string();
        InboxItem {
            id: id[..ID_DIGITS].to_owned(),
            what,
            reference: reference.to_owned(),
            about: None,
            publisher: known.map(|known| self.membership.publisher(known)),
            at,
            title: None,
            version_before: None,
            version_after: None,
            stage: None,
            reason: None,
            other_users: Vec::new(),
            problems: Vec::new(),
            read: false,
            next: String::new(),
        }
    }

    fn title_of(&self, digest: &Digest, lang: &str) -> Result<Option<Foreign>, Failure> {
        let bytes = self.reader.entry(digest).map_err(read_failure)?;
        Ok(bytes
            .and_then(|bytes| Entry::parse(&bytes).ok())
            .map(|entry| title(&entry, lang)))
    }
}

impl Query for InboxRequest {
    fn run(&self, context: &Context<'_>) -> ApiResult<InboxData> {
        context.catalogs.inbox(self)
    }
}
