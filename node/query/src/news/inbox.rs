//! The `inbox` query: messages for this county, derived from the stored catalogs.
//!
//! Only the ids of read messages are stored, under [`READ_IDS_KEY`]. An id is a hash of the event,
//! so another change to the same entry yields a new message. The hash never includes a `rev`,
//! because a recovery resets it.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::{Language, SuggestedCommand, msg};
use kreisnetz_api::{
    ApiResponse, ApiResult, InboxData, InboxEvent, InboxItem, InboxKind, InboxRef, InboxRequest,
    Moment, Problem, midnight, moment_of,
};
use kreisnetz_catalog::{Content, Leaf};
use kreisnetz_entries::entry::{Entry, Status};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::reference::EntryName;
use kreisnetz_entries::vocabulary::Stage;
use kreisnetz_entries::{EntryKey, task};
use kreisnetz_home::store::read_failure;
use kreisnetz_identity::Digest;
use kreisnetz_replica::derived::{Adoption, KnownPublisher, Row};
use kreisnetz_replica::{LiveEntry, Scope};

use crate::solutions::fair_share;
use crate::solutions::item::{best_text, title};
use crate::{Context, Query, QueryView};

/// Store key for the ids of read messages.
pub const READ_IDS_KEY: &str = "inbox_read_1";
/// Maximum number of messages. The most urgent are kept.
const ITEMS_MAX: usize = 1_000;
/// Length of a message id, in hex digits. A shorter id would allow crafted collisions.
const ID_DIGITS: usize = 16;
/// Wildcard id that matches every message.
const ALL: &str = "all";

impl QueryView {
    /// Lists unread messages and open warnings.
    pub fn inbox(&self, request: &InboxRequest) -> Result<ApiResponse<InboxData>, Failure> {
        let lang = request.lang;
        let (mut items, read_count) = self.messages(lang)?;
        let is_full = items.len() == ITEMS_MAX;
        let unread = items.iter().filter(|item| !item.read).count() as u64;

        items.retain(|item| !item.read || item.unresolved.is_some());
        self.add_details(&mut items, lang)?;

        let response = self.respond(InboxData {
            items,
            unread,
            read: read_count,
        });
        Ok(if is_full {
            response.warn(msg!("warning-inbox_full", where = %ITEMS_MAX))
        } else {
            response
        })
    }

    /// Returns the number of unread messages.
    pub(crate) fn unread(&self) -> Result<u64, Failure> {
        let (items, _) = self.messages(Language::default())?;
        Ok(items.iter().filter(|item| !item.read).count() as u64)
    }

    /// Returns the ids of the messages that would count as read after marking `id` as read. The id
    /// `all` marks every message.
    ///
    /// # Errors
    ///
    /// `not_found` for an unknown id.
    pub fn read_ids_after(&self, id: &str) -> Result<Vec<String>, Failure> {
        let mut items = self.all_messages(Language::default())?;
        let read = self.stored_read_ids()?;
        items.extend(self.requests(self.pending().data.items));

        // A page names the events that it has shown, since a message can get more of them.
        let shown: BTreeSet<&str> = id.split(' ').collect();
        let is_named = |item: &InboxItem| {
            item.id == id
                || item
                    .event_ids()
                    .iter()
                    .any(|event| shown.contains(event.as_str()))
        };
        if id != ALL && !items.iter().any(is_named) {
            return Err(failure!("error-not_found-message", message = %id));
        }

        let mut ids = Vec::new();
        for item in &items {
            let is_marked = id == ALL || item.id == id;
            let events = item.event_ids().into_iter();
            ids.extend(events.filter(|event| {
                is_marked || read.contains(event) || shown.contains(event.as_str())
            }));
        }
        Ok(ids)
    }

    /// Returns the ids of the read messages, together with `more`.
    pub fn read_ids_with(&self, mut more: BTreeSet<String>) -> Result<Vec<String>, Failure> {
        more.extend(self.stored_read_ids()?);
        Ok(more.into_iter().collect())
    }

    /// Returns the messages to show, sorted by urgency, and the number of messages marked as read.
    pub(crate) fn messages(&self, lang: Language) -> Result<(Vec<InboxItem>, u64), Failure> {
        let all = self.all_messages(lang)?;
        let read_count = all.iter().filter(|item| item.read).count() as u64;
        let mut items = fair_share::messages(all);

        // Read messages must not displace unread ones.
        let mut excess = items.len().saturating_sub(ITEMS_MAX);
        items.retain(|item| {
            let is_dropped = excess > 0 && item.read && !item.what().needs_decision();
            if is_dropped {
                excess -= 1;
            }
            !is_dropped
        });
        items.truncate(ITEMS_MAX);
        Ok((items, read_count))
    }

    /// Returns all messages, read and unread, sorted by urgency.
    pub fn all_messages(&self, lang: Language) -> Result<Vec<InboxItem>, Failure> {
        let mut items = self.download_messages(lang)?;
        for (entry_key, adoption) in self.derived.adoptions_by(self.membership.own) {
            if adoption.stage != Stage::Ended && entry_key.publisher != self.membership.own {
                items.extend(self.upstream_message(entry_key, adoption, lang)?);
                items.extend(self.notices(entry_key, adoption, lang)?);
            }
        }

        items.extend(self.recall_messages(lang)?);
        self.add_warnings(&mut items, |_| true, lang)?;
        items.extend(self.browser_messages(lang)?);
        items.extend(self.charter_messages());

        if let Ok(own) = self.own() {
            self.add_own_entry_messages(own, lang, &mut items)?;
            self.add_referrer_messages(lang, &mut items)?;
        }

        items.sort_by_cached_key(|item| {
            let charter_version = match item.event {
                InboxEvent::Charter {
                    charter_version, ..
                } => charter_version,
                _ => 0,
            };
            (
                item.what(),
                Reverse((charter_version, item.at)),
                item.id.clone(),
            )
        });
        let mut seen = BTreeSet::new();
        items.retain(|item| seen.insert(item.id.clone()));

        let read = self.stored_read_ids()?;
        for item in &mut items {
            item.read = item.event_ids().iter().all(|id| read.contains(id));
        }
        Ok(items)
    }

    /// Adds what is too expensive to look up for every page: `about_title`, `contact` and `charter`.
    pub fn add_details(&self, items: &mut [InboxItem], lang: Language) -> Result<(), Failure> {
        let find = |name: &str| self.find(&self.resolve_text(name, Scope::Exact)?);
        for item in items {
            let about = item
                .about
                .as_deref()
                .and_then(|reference| find(reference).ok());
            item.about_title = about.as_ref().map(|found| self.title(found, lang));
            if let InboxEvent::Charter {
                charter_version,
                charter,
            } = &mut item.event
            {
                *charter = self.charter_notice(*charter_version);
            } else if item.what() != InboxKind::Questions
                && let InboxRef::Entry(name) = &item.reference
                && let Ok(found) = find(name)
                && found.key().publisher != self.membership.own
            {
                item.contact = self.contact(&found, lang)?;
            }
        }
        Ok(())
    }

    pub(crate) fn stored_read_ids(&self) -> Result<BTreeSet<String>, Failure> {
        let stored = self.db.peer_state(READ_IDS_KEY).map_err(read_failure)?;
        // Treat a corrupt list as empty. Showing a message twice is better than not showing it at
        // all.
        Ok(stored
            .and_then(|bytes| serde_json::from_slice(&bytes).ok())
            .unwrap_or_default())
    }

    /// Returns the message that an adopted entry was changed or withdrawn.
    fn upstream_message(
        &self,
        entry_key: &EntryKey,
        adoption: &Adoption,
        lang: Language,
    ) -> Result<Option<InboxItem>, Failure> {
        let EntryKey { publisher, slug } = entry_key;
        let Some(leaf) = self.db.leaf(publisher, slug).map_err(read_failure)? else {
            return Ok(None);
        };
        let Some(known) = self.derived.publisher(publisher) else {
            return Ok(None);
        };
        // Blocked entries get a separate notice.
        if self.membership.blocks(entry_key) {
            return Ok(None);
        }

        match leaf.content() {
            Content::Live { .. } => match self.live_entry(entry_key)? {
                Some(live) => self.release_message(&live, adoption, lang),
                None => Ok(None),
            },
            Content::Withdrawn { reason } => {
                let name = self.name(entry_key);
                let at = moment_of(known.updated_at(leaf.rev(), None));
                let key = format!(
                    "{reason} {:?}",
                    self.derived.local_releases.adopted_digest(adoption)
                );
                let event = InboxEvent::Withdrawn {
                    withdrawal_reason: Some(reason.clone()),
                };
                Ok(Some(InboxItem {
                    about: Some(self.name(&adoption.key())),
                    version_before: self.own_version(adoption),

                    next: SuggestedCommand::new(["help", "withdrawn"]),
                    ..self.message(event, &name, Some(known), at, &key)
                }))
            }
        }
    }

    /// Adds the messages about our own entries, such as new adoptions.
    fn add_own_entry_messages(
        &self,
        own: &KnownPublisher,
        lang: Language,
        items: &mut Vec<InboxItem>,
    ) -> Result<(), Failure> {
        let id = own.identity.publisher();
        // The tasks for which we use or plan something, each with the entry that says so.
        let mut tasks = BTreeMap::new();
        let mut leaves = self.db.leaves(&id).map_err(read_failure)?;
        leaves.retain(|leaf| leaf.kind() != Kind::Release.name());
        for leaf in leaves {
            let entry_key = EntryKey::new(id, leaf.slug().clone());
            let name = self.name(&entry_key);
            for (known, adoption) in self.adopters_of(&entry_key) {
                items.extend(self.new_adoption_message(known, adoption, &leaf, &name, lang)?);
            }

            let Some(live) = self.live_entry(&entry_key)? else {
                continue;
            };
            items.extend(self.refusal_message(&live, &leaf, &name));
            for task in self.active_tasks(&live.entry)? {
                tasks.entry(task).or_insert_with(|| name.clone());
            }
        }

        items.extend(self.task_messages(&tasks, lang)?);
        items.extend(self.questions_message(&tasks, lang)?);
        Ok(())
    }

    /// Returns the counties that have adopted the entry `entry_key` itself, and not just its product.
    fn adopters_of(&self, entry_key: &EntryKey) -> Vec<(&KnownPublisher, &Adoption)> {
        if self
            .derived
            .adoptions_of(entry_key)
            .iter()
            .all(|adoption| adoption.names_product())
        {
            return Vec::new();
        }
        let mut uses = self.solutions().of_entry(entry_key).uses();
        uses.retain(|one| {
            self.derived.adopted_by(one.row) == Some(entry_key) && !one.row.is_product_use()
        });
        uses.into_iter()
            .filter_map(|one| Some((one.known, one.adoption()?)))
            .collect()
    }

    /// Returns the message that our entry `live`, whose reference is `name`, is invalid.
    fn refusal_message(
        &self,
        live: &LiveEntry<'_>,
        leaf: &Leaf,
        name: &EntryName,
    ) -> Option<InboxItem> {
        let Status::Invalid(violations) = &live.status else {
            return None;
        };
        let rules: Vec<String> = violations
            .iter()
            .map(|violation| format!("{}: {}", violation.path(), violation.slug()))
            .collect();
        let problems = violations
            .iter()
            .map(|violation| Problem::from_violation(name.as_str(), violation));

        let event = InboxEvent::Refused {
            problems: problems.collect(),
        };
        let own = live.known;
        let at = moment_of(own.updated_at(leaf.rev(), Some(&live.entry)));
        Some(InboxItem {
            about: Some(name.to_owned()),

            next: SuggestedCommand::new(["edit", leaf.slug().as_str()]),
            ..self.message(event, name, Some(own), at, &rules.join(" "))
        })
    }

    /// Returns the message that `adopter` has adopted our entry `leaf`, whose reference is `name`.
    fn new_adoption_message(
        &self,
        adopter: &KnownPublisher,
        adoption: &Adoption,
        leaf: &Leaf,
        name: &EntryName,
        lang: Language,
    ) -> Result<Option<InboxItem>, Failure> {
        let Some(live) =
            self.live_entry(&EntryKey::new(adoption.adopter, adoption.slug.clone()))?
        else {
            return Ok(None);
        };

        let ours = self.live_entry(&EntryKey::new(self.own_id(), leaf.slug().clone()))?;
        let event = InboxEvent::Adoption {
            stage: adoption.stage,
        };
        let at = adopted_at(adopter, adoption, &live.entry);
        let reference = self.name(&adoption.key());
        let key = format!("{} {:?}", adoption.stage, adoption.since);
        Ok(Some(InboxItem {
            about: Some(name.to_owned()),

            title: ours.map(|ours| title(&ours.entry, lang)),
            next: SuggestedCommand::new(["show", name, "--all"]),
            ..self.message(event, &reference, Some(adopter), at, &key)
        }))
    }

    /// Returns the ids of the specific tasks for which our `entry` says that we use or plan
    /// something. For an adoption, this includes the tasks of the adopted entry.
    fn active_tasks(&self, entry: &Entry) -> Result<Vec<&'static str>, Failure> {
        let adoption = entry.adoption();
        let is_active = match &adoption {
            Some(adoption) => adoption.stage() != Stage::Ended,
            None => {
                entry.schema().is_some_and(|schema| schema.adoptable)
                    && !entry.is_discontinued()
                    && entry.mirror().is_none()
            }
        };
        if !is_active {
            return Ok(Vec::new());
        }

        let entry_key = adoption.and_then(|adoption| Some(self.derived.resolve(adoption.about()?)));
        let adopted = match entry_key {
            Some(entry_key) => self.live_entry(&entry_key)?,
            None => None,
        };
        let ids = entry
            .tasks()
            .chain(adopted.iter().flat_map(|found| found.entry.tasks()));
        let tasks = ids
            .filter_map(task::by_id)
            .filter(|task| !task.is_general());
        Ok(tasks.map(|task| task.id()).collect())
    }

    /// Adds messages about the reports, offers and variants that refer to what we publish or use.
    fn add_referrer_messages(
        &self,
        lang: Language,
        items: &mut Vec<InboxItem>,
    ) -> Result<(), Failure> {
        let own = self.membership.own;
        let used = self
            .derived
            .adoptions_by(own)
            .filter(|(_, adoption)| adoption.stage != Stage::Ended);
        let published = self
            .derived
            .model
            .targets()
            .filter(|EntryKey { publisher, .. }| *publisher == own);
        let entry_keys: BTreeSet<_> = used
            .map(|(entry_key, _)| entry_key)
            .chain(published)
            .collect();

        for entry_key in entry_keys {
            let mut referrers = self.solutions().of_entry(entry_key).referrers();
            referrers.retain(|(_, referrer)| *referrer.publisher() != own);

            for (_, referrer, _) in fair_share::referrers(referrers) {
                items.extend(self.referrer_message(referrer, entry_key, lang)?);
            }
        }
        Ok(())
    }

    /// Returns the message about `referrer` if it is a current report, offer or variant.
    /// It refers to `entry_key`.
    fn referrer_message(
        &self,
        referrer: &Row,
        entry_key: &EntryKey,
        lang: Language,
    ) -> Result<Option<InboxItem>, Failure> {
        let Some(found) = self.live_entry(&referrer.entry_key)? else {
            return Ok(None);
        };
        if self.is_expired(&found) {
            return Ok(None);
        }

        let entry = &found.entry;
        let what = match entry.kind() {
            Some(Kind::Report) => InboxEvent::Report,
            Some(Kind::Offer) if self.is_request(entry_key)? => InboxEvent::Answer {
                text: best_text(entry.description().or(entry.summary()), lang),
            },
            Some(Kind::Offer) => InboxEvent::Offer,
            Some(Kind::Asset) if self.derived.bases_of(referrer).contains(entry_key) => {
                InboxEvent::Variant
            }
            _ => return Ok(None),
        };
        let about = self.name(entry_key);
        Ok(Some(self.entry_message(what, &found, &about, lang)))
    }

    fn is_request(&self, entry_key: &EntryKey) -> Result<bool, Failure> {
        let found = self.live_entry(entry_key)?;
        Ok(found.is_some_and(|found| found.entry.kind() == Some(Kind::Request)))
    }

    /// Builds a message that points to `found`, which concerns our entry or solution `about`.
    pub(crate) fn entry_message(
        &self,
        what: InboxEvent,
        found: &LiveEntry<'_>,
        about: &EntryName,
        lang: Language,
    ) -> InboxItem {
        let name = found.reference();
        let key = match what {
            // Its releases are news only to its own adopters.
            InboxEvent::Variant => String::new(),
            _ => found.entry.digest().to_string(),
        };
        let at = moment_of(found.updated_at());
        InboxItem {
            about: Some(about.to_owned()),
            title: Some(title(&found.entry, lang)),
            next: match what {
                InboxEvent::Request { .. } => SuggestedCommand::new(["new", "--answer", &name]),
                _ => SuggestedCommand::new(["show", &name]),
            },
            ..self.message(what, &name, Some(found.known), at, &key)
        }
    }

    pub(crate) fn message(
        &self,
        event: InboxEvent,
        reference: impl Into<InboxRef>,
        known: Option<&KnownPublisher>,
        at: Moment,
        key: &str,
    ) -> InboxItem {
        let reference = reference.into();
        InboxItem {
            id: message_id(event.kind(), &reference, key),
            event,
            reference,
            about: None,
            about_title: None,
            contact: None,
            publisher: known.map(|known| self.membership.publisher(known)),
            at,
            title: None,
            version_before: None,
            unresolved: None,
            browser_downloads: Vec::new(),
            folders: Vec::new(),
            dependents: Vec::new(),
            more: 0,
            read: false,
            next: SuggestedCommand::new(["inbox"]),
        }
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
            _ => response.warn(msg!("warning-inbox_requests", where = %omitted)),
        })
    }
}

/// Returns the time of an adoption, which `entry` records. A later correction is no new event.
fn adopted_at(adopter: &KnownPublisher, adoption: &Adoption, entry: &Entry) -> Moment {
    let issued = entry.issued();
    let is_modified_later = issued < adoption.modified && adoption.since < adoption.modified;
    match adoption.since {
        Some(since) if is_modified_later => midnight(issued.map_or(since, |day| day.max(since))),
        _ => moment_of(adopter.updated_at(adoption.rev, Some(entry))),
    }
}

pub(crate) fn message_id(kind: InboxKind, reference: &str, key: &str) -> String {
    let event = format!("{} {reference} {key}", kind.name());
    Digest::of(event.as_bytes()).to_string()[..ID_DIGITS].to_owned()
}
