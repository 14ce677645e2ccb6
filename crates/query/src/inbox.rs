//! The `inbox` query: messages for this county, derived from the stored catalogs.
//!
//! Only the ids of read messages are stored, under [`READ_IDS_KEY`]. An id is a hash of the event,
//! so another change to the same entry yields a new message. The hash never includes a `rev`,
//! because a recovery resets it.

use std::collections::BTreeSet;

use jiff::ToSpan;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{
    ApiResponse, ApiResult, InboxData, InboxItem, InboxKind, InboxRequest, Moment, Problem,
    UntrustedText,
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
pub const READ_IDS_KEY: &str = "inbox_read_1";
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
    pub fn inbox(&self, request: &InboxRequest) -> Result<ApiResponse<InboxData>, Failure> {
        let lang = request.lang.as_deref().unwrap_or("en");
        let (mut items, read_count) = self.messages(lang)?;
        let is_full = items.len() == ITEMS_MAX;
        let unread = items.iter().filter(|item| !item.read).count() as u64;
        // A recall stays visible until the adoption has ended.
        items.retain(|item| !item.read || item.what == InboxKind::Recall);
        let response = self.respond(InboxData {
            items,
            unread,
            read: read_count,
        });
        Ok(if is_full {
            response.warn("inbox_full", Some(ITEMS_MAX.to_string()))
        } else {
            response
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

    /// Computes the new list of read message ids, with `id` added. The id `all` adds every message.
    /// Ids of messages that no longer exist are dropped.
    ///
    /// # Errors
    ///
    /// `not_found` for an unknown id.
    pub fn read_ids_after(&self, id: &str) -> Result<Vec<String>, Failure> {
        let (mut items, _) = self.messages("en")?;
        let read = self.stored_read_ids()?;
        for mut request in self.requests(self.pending().data.items) {
            request.read = read.contains(&request.id);
            items.push(request);
        }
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

    /// Returns all messages and the number of read ones. Messages are sorted by urgency, then
    /// newest first.
    pub(super) fn messages(&self, lang: &str) -> Result<(Vec<InboxItem>, u64), Failure> {
        let mut items = Vec::new();
        for (subject, adoption) in self.derived.adoptions.by_adopter(self.membership.own) {
            if adoption.stage != "ended" && subject.0 != self.membership.own {
                self.add_adoption_messages(subject, adoption, lang, &mut items)?;
                items.extend(self.notices(subject, adoption, lang)?);
                items.extend(self.predecessor_recall_message(subject, adoption)?);
            }
        }
        for sighting in unconfirmed(&self.reader, &self.derived)? {
            items.extend(self.unconfirmed_files_message(sighting, lang)?);
        }
        if let Ok(own) = self.own() {
            self.add_own_entry_messages(own, lang, &mut items)?;
            self.add_judgement_messages(lang, &mut items)?;
        }
        items.sort_by(|a, b| (a.what, b.at, &a.id).cmp(&(b.what, a.at, &b.id)));
        items.dedup_by(|a, b| a.id == b.id);
        items.truncate(ITEMS_MAX);
        let read = self.stored_read_ids()?;
        for item in &mut items {
            item.read = read.contains(&item.id);
        }
        let read_count = items.iter().filter(|item| item.read).count() as u64;
        Ok((items, read_count))
    }

    pub(super) fn stored_read_ids(&self) -> Result<BTreeSet<String>, Failure> {
        let stored = self.reader.peer_state(READ_IDS_KEY).map_err(read_failure)?;
        // Treat a corrupt list as empty. Showing a message twice is better than not showing it at
        // all.
        Ok(stored
            .and_then(|bytes| serde_json::from_slice(&bytes).ok())
            .unwrap_or_default())
    }

    /// Returns a message about unconfirmed files, if this node fetched or adopted them.
    fn unconfirmed_files_message(
        &self,
        sighting: Sighting,
        lang: &str,
    ) -> Result<Option<InboxItem>, Failure> {
        let Some(known) = self.derived.publisher(&sighting.publisher) else {
            return Ok(None);
        };
        let name = self.qualified_name(&sighting.publisher, &sighting.slug);
        let (at, key) = (
            moment_of(known.updated_at(1, None)),
            sighting.manifest.to_string(),
        );
        let mut item = self.message(InboxKind::FilesUnconfirmed, &name, Some(known), at, &key);
        item.version_before = sighting.version.map(UntrustedText::from);
        item.next = "kreisnetz help files_unconfirmed".to_owned();
        let subject = self
            .derived
            .resolve_subject(&(sighting.publisher, sighting.slug));
        if let Some(adoption) =
            kreisnetz_replica::derived::in_use(&self.derived, self.membership.own, &subject)
            && let Some(entry) = self.adopted_entry(adoption)?
            && let Some(manifest) = entry.asset().and_then(|asset| asset.manifest())
            && manifest.digest() == sighting.manifest
        {
            item.about = Some(self.qualified_name(&adoption.adopter, &adoption.slug));
            item.title = Some(title(&entry, lang));
            item.version_before = entry.content_version().map(UntrustedText::from);
        }
        Ok((sighting.is_fetched || item.about.is_some()).then_some(item))
    }

    /// Adds messages about new versions, withdrawals and due confirmations for one adoption.
    fn add_adoption_messages(
        &self,
        subject: &Subject,
        adoption: &Adoption,
        lang: &str,
        items: &mut Vec<InboxItem>,
    ) -> Result<(), Failure> {
        let name = self.qualified_name(&subject.0, &subject.1);
        let about = self.qualified_name(&adoption.adopter, &adoption.slug);
        let before = self.version_in_use(adoption)?;
        let known = self.derived.publisher(&subject.0);
        let leaf = self
            .reader
            .leaf(&subject.0, &subject.1)
            .map_err(read_failure)?;
        // Blocked entries get a separate notice.
        let leaf = leaf.filter(|_| !self.membership.blocks(subject));
        if let (Some(known), Some(leaf)) = (known, leaf) {
            let live = self.live_entry(subject)?.filter(|live| !live.is_recalled());
            let at = moment_of(known.updated_at(leaf.rev(), live.as_ref().map(|live| &live.entry)));
            let is_newer = live.as_ref().map(|live| self.is_newer(live, adoption));
            let is_newer = is_newer.transpose()?.unwrap_or_default();
            let from = |kind, key: &str| {
                let key = format!("{key} {}", adoption.about_digest);
                self.message(kind, &name, Some(known), at, &key)
            };
            match leaf.content() {
                Content::Withdrawn { reason } => {
                    let kind = if reason == RECALL {
                        InboxKind::Recall
                    } else {
                        InboxKind::Withdrawn
                    };
                    let mut item = from(kind, reason);
                    item.title = self.title_by_digest(&adoption.about_digest, lang)?;
                    // `show` works for recalled entries, but not for other withdrawals.
                    item.next = match kind {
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
                    let after = self.version_by_digest(digest)?;
                    let kind = if after.is_some() && after == before {
                        InboxKind::Revised
                    } else {
                        InboxKind::NewVersion
                    };
                    let mut item = from(kind, &digest.to_string());
                    item.title = self.title_by_digest(digest, lang)?;
                    item.version_after = after.filter(|_| kind == InboxKind::NewVersion);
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

    /// Checks the original of an adopted entry that a successor has taken over. Returns a message
    /// if the original was recalled.
    fn predecessor_recall_message(
        &self,
        subject: &Subject,
        adoption: &Adoption,
    ) -> Result<Option<InboxItem>, Failure> {
        let (publisher, slug) = &adoption.target;
        let known = self.derived.publisher(publisher);
        let is_predecessor =
            adoption.target != *subject && self.membership.is_member_or_own(publisher);
        let Some(known) = known.filter(|_| is_predecessor) else {
            return Ok(None);
        };
        let leaf = self.reader.leaf(publisher, slug).map_err(read_failure)?;
        let recall = leaf.filter(
            |leaf| matches!(leaf.content(), Content::Withdrawn { reason } if reason == RECALL),
        );
        Ok(recall.map(|leaf| {
            let name = self.qualified_name(publisher, slug);
            let at = moment_of(known.updated_at(leaf.rev(), None));
            let key = format!("{RECALL} {}", adoption.about_digest);
            InboxItem {
                about: Some(self.qualified_name(&adoption.adopter, &adoption.slug)),
                reason: Some(RECALL.to_owned()),
                next: format!("kreisnetz show {name}"),
                ..self.message(InboxKind::Recall, &name, Some(known), at, &key)
            }
        }))
    }

    /// Adds messages about our own entries: adoptions, validation errors, and matching support
    /// offers or requests.
    fn add_own_entry_messages(
        &self,
        own: &KnownPublisher,
        lang: &str,
        items: &mut Vec<InboxItem>,
    ) -> Result<(), Failure> {
        let (id, mut support) = (own.identity.publisher(), Vec::new());
        for leaf in self.reader.leaves(&id).map_err(read_failure)? {
            let subject = (id, leaf.slug().clone());
            let name = self.qualified_name(&id, leaf.slug());
            for (known, adoption, _) in
                self.derived
                    .counted_adoptions(&subject, &self.membership, self.today())
            {
                let adopted = self.qualified_name(&adoption.adopter, &adoption.slug);
                let Some(live) = self.live_entry(&(adoption.adopter, adoption.slug.clone()))?
                else {
                    continue;
                };
                // Do not treat the yearly reconfirmation as a new event.
                let mut at = moment_of(known.updated_at(adoption.rev, Some(&live.entry)));
                if let Some(since) = adoption.since
                    && live.entry.issued() < adoption.modified
                    && Some(since) < adoption.modified
                {
                    at = midnight(since.max(live.entry.issued().unwrap_or(since)));
                }
                let (stage, since) = (&adoption.stage, adoption.since);
                let key = format!("{stage} {since:?} {:?}", adoption.version);
                let mut item = self.message(InboxKind::Adoption, &adopted, Some(known), at, &key);
                item.version_before = self.version_in_use(adoption)?;
                item.title = leaf
                    .entry()
                    .map(|(digest, _)| self.title_by_digest(&digest, lang))
                    .transpose()?
                    .flatten();
                item.next = format!("kreisnetz adopters {name}");
                items.push(InboxItem {
                    about: Some(name.clone()),
                    stage: Some(adoption.stage.clone()),
                    ..item
                });
            }
            let Some(live) = self.live_entry(&subject)? else {
                continue;
            };
            if let Status::Invalid(violations) = &live.status {
                let rules: Vec<String> = violations
                    .iter()
                    .map(|violation| format!("{}: {}", violation.path(), violation.slug()))
                    .collect();
                let at = moment_of(own.updated_at(leaf.rev(), Some(&live.entry)));
                let mut item =
                    self.message(InboxKind::Refused, &name, Some(own), at, &rules.join(" "));
                item.next = format!("kreisnetz draft lint drafts/{}.toml", leaf.slug());
                item.problems = violations
                    .iter()
                    .map(|violation| Problem::from_violation(&name, violation))
                    .collect();
                items.push(InboxItem {
                    about: Some(name.clone()),
                    reason: Some(rules.join(", ")),
                    ..item
                });
            }
            if live.entry.kind().and_then(counterpart).is_some() {
                support.push(live);
            }
        }
        items.extend(self.support_messages(&support, lang)?);
        Ok(())
    }

    /// Adds a message for each judgement of one of our entries, and for each evaluation or pilot of
    /// an entry that we adopted.
    fn add_judgement_messages(
        &self,
        lang: &str,
        items: &mut Vec<InboxItem>,
    ) -> Result<(), Failure> {
        let own = self.membership.own;
        for subject in self.derived.judgements.subjects() {
            let is_own = subject.0 == own;
            let is_adopted =
                kreisnetz_replica::derived::in_use(&self.derived, own, subject).is_some();
            if !is_own && !is_adopted {
                continue;
            }
            for (known, judgement) in self.derived.counted_judgements(subject, &self.membership) {
                let kind = match (judgement.kind, judgement.is_reply) {
                    (Kind::Feedback, true) => InboxKind::Reply,
                    (Kind::Feedback, false) => InboxKind::Feedback,
                    (Kind::Pilot, _) => InboxKind::Pilot,
                    _ => InboxKind::Evaluation,
                };
                let is_relevant =
                    is_own || matches!(kind, InboxKind::Evaluation | InboxKind::Pilot);
                if judgement.author == own || !is_relevant {
                    continue;
                }
                let Some(live) = self.live_entry(&judgement.entry())? else {
                    continue;
                };
                let name = self.qualified_name(&judgement.author, &judgement.slug);
                let at = moment_of(known.updated_at(judgement.rev, Some(&live.entry)));
                let mut item = self.message(
                    kind,
                    &name,
                    Some(known),
                    at,
                    &live.entry.digest().to_string(),
                );
                item.title = Some(title(&live.entry, lang));
                item.next = format!("kreisnetz show {name}");
                items.push(InboxItem {
                    about: Some(self.qualified_name(&subject.0, &subject.1)),
                    stage: judgement.state.clone(),
                    ..item
                });
            }
        }
        Ok(())
    }

    pub(super) fn message(
        &self,
        kind: InboxKind,
        reference: &str,
        known: Option<&KnownPublisher>,
        at: Moment,
        key: &str,
    ) -> InboxItem {
        let id = Digest::of(format!("{} {reference} {key}", kind.name()).as_bytes()).to_string();
        InboxItem {
            id: id[..ID_DIGITS].to_owned(),
            what: kind,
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

    fn title_by_digest(
        &self,
        digest: &Digest,
        lang: &str,
    ) -> Result<Option<UntrustedText>, Failure> {
        let bytes = self.reader.entry(digest).map_err(read_failure)?;
        Ok(bytes
            .and_then(|bytes| Entry::parse(&bytes).ok())
            .map(|entry| title(&entry, lang)))
    }
}

impl Query for InboxRequest {
    fn run(&self, context: &Context<'_>) -> ApiResult<InboxData> {
        let mut response = context.catalogs.inbox(self)?;
        // Requests come last and have their own limit, so that strangers cannot displace a message.
        let (requests, omitted) = context.catalogs.unread_requests(context.home)?;
        response.data.unread += requests.len() as u64;
        response.data.items.extend(requests);
        Ok(match omitted {
            0 => response,
            _ => response.warn("inbox_requests", Some(omitted.to_string())),
        })
    }
}
