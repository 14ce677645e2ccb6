//! The `watch` query: events since a position in the store's change log.

use std::collections::BTreeSet;

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{
    ApiResponse, EventItem, EventKind, EventsData, EventsRequest, UntrustedText, choice,
};
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::kind::Kind;
use kreisnetz_identity::PublisherId;
use kreisnetz_store::{ChangeRecord, Changes};

use super::QueryView;

use kreisnetz_home::store::read_failure;
use kreisnetz_home::system::clock::moment_of;
use kreisnetz_replica::derived::Subject;

/// Maximum number of changes read per request.
const CHANGES_PER_REQUEST: usize = 256;

impl QueryView {
    /// Returns the events after the cursor `request.after`.
    ///
    /// Without a cursor, returns only the notices and the current cursor. An expired cursor causes
    /// a warning and skips to the latest change. Events about replaced versions of an entry have no
    /// title, version, state or subject.
    ///
    /// # Errors
    ///
    /// `usage` for an unknown kind, `not_found` or `ambiguous` for a bad publisher name,
    /// `store_damaged`.
    pub fn events(&self, request: &EventsRequest) -> Result<ApiResponse<EventsData>, Failure> {
        let filter = self.filter(request)?;
        let newest = self.reader.sequence().map_err(read_failure)?;
        let notices = self.notice_events(&filter, newest)?;
        let Some(after) = request.after else {
            return Ok(self.respond(EventsData {
                items: Vec::new(),
                notices,
                next: newest,
            }));
        };
        match self
            .reader
            .changes_since(after, CHANGES_PER_REQUEST)
            .map_err(read_failure)?
        {
            Changes::Rebuild => Ok(self
                .respond(EventsData {
                    items: Vec::new(),
                    notices,
                    next: newest,
                })
                .warn("events_lost", None)),
            Changes::Since(changes) => {
                let next = changes.last().map_or(after, |change| change.sequence);
                let mut items = Vec::new();
                for change in &changes {
                    items.extend(self.event(change, &filter)?);
                }
                Ok(self.respond(EventsData {
                    items,
                    notices,
                    next,
                }))
            }
        }
    }

    fn filter(&self, request: &EventsRequest) -> Result<EventFilter, Failure> {
        let kinds = request
            .kind
            .iter()
            .map(|kind| choice::kind("--kind", kind))
            .collect::<Result<_, _>>()?;
        let publishers = request
            .publisher
            .iter()
            .map(|name| Ok(self.publisher(name)?.identity.publisher()))
            .collect::<Result<_, Failure>>()?;
        let reference = request
            .reference
            .as_deref()
            .map(|name| {
                self.subject(name)
                    .map(|named| self.derived.resolve_subject(&named))
            })
            .transpose()?;
        Ok(EventFilter {
            publishers,
            kinds,
            reference,
            mine: request.mine,
        })
    }

    fn notice_events(&self, filter: &EventFilter, number: u64) -> Result<Vec<EventItem>, Failure> {
        let mut events = Vec::new();
        for (subject, notice) in self.unread_notices("de")? {
            let live = self.live_entry(&subject)?;
            let entry = live.as_ref().map(|live| &live.entry);
            let kind = entry.map(Entry::kind_name).unwrap_or_default();
            if let Some(publisher) = notice.publisher.clone()
                && filter.matches(&subject, kind, &[])
            {
                events.push(EventItem {
                    event: EventKind::Notice,
                    number,
                    signed_at: notice.at,
                    reference: notice.reference.clone(),
                    kind: kind.to_owned(),
                    publisher,
                    title: notice.title.clone(),
                    version: entry
                        .and_then(Entry::content_version)
                        .map(UntrustedText::from),
                    about: Vec::new(),
                    state: entry.and_then(Entry::state).map(str::to_owned),
                    reason: None,
                    notice: Some(notice),
                });
            }
        }
        Ok(events)
    }

    fn event(
        &self,
        change: &ChangeRecord,
        filter: &EventFilter,
    ) -> Result<Option<EventItem>, Failure> {
        let subject = (change.publisher, change.slug.clone());
        let (Some(known), Some(rev)) = (self.derived.publisher(&change.publisher), change.rev)
        else {
            return Ok(None);
        };
        let Some(leaf) = self
            .reader
            .leaf(&change.publisher, &change.slug)
            .map_err(read_failure)?
        else {
            return Ok(None);
        };
        let about = self.about(&subject);
        let is_wanted = filter.matches(&subject, leaf.kind(), &about)
            && (!filter.mine || self.is_mine(&subject, &about));
        if !is_wanted || !self.membership.is_member_or_own(&change.publisher) {
            return Ok(None);
        }
        let live = self
            .live_entry(&subject)?
            .filter(|live| live.leaf.rev() == rev && !live.is_recalled());
        let entry = live.as_ref().map(|live| &live.entry);
        let event = match leaf.kind().parse() {
            _ if change.withdrawn.is_some() => EventKind::EntryWithdrawn,
            Ok(Kind::Adoption) => EventKind::Adoption,
            Ok(Kind::Evaluation) => EventKind::Evaluation,
            _ if change.replaces => EventKind::EntryChanged,
            _ => EventKind::EntryAdded,
        };
        let signed_at = match entry {
            Some(_) => known.updated_at(rev, entry),
            None => known.corrected_time(
                rev,
                known.issued.get(&rev).copied().unwrap_or(change.issued),
            ),
        };
        Ok(Some(EventItem {
            event,
            number: change.sequence,
            signed_at: moment_of(signed_at),
            reference: self.qualified_name(&subject.0, &subject.1),
            kind: leaf.kind().to_owned(),
            publisher: self.membership.publisher(known),
            title: live.as_ref().map(|live| self.title(live, "de")),
            version: entry
                .and_then(|entry| entry.content_version())
                .map(UntrustedText::from),
            about: about
                .iter()
                .filter(|_| entry.is_some())
                .map(|(publisher, slug)| self.qualified_name(publisher, slug))
                .collect(),
            state: entry.and_then(|entry| entry.state()).map(str::to_owned),
            reason: change.withdrawn.clone(),
            notice: None,
        }))
    }

    /// Returns the entries that an adoption or a review refers to.
    fn about(&self, subject: &Subject) -> Vec<Subject> {
        let adopted = self.derived.adoptions.subject_of(subject).into_iter();
        let judged = self
            .derived
            .judgements
            .by_entry(subject)
            .into_iter()
            .flat_map(|judgement| &judgement.about);
        adopted.chain(judged).cloned().collect()
    }

    fn is_mine(&self, subject: &Subject, about: &[Subject]) -> bool {
        let own = self.membership.own;
        let concerns = |subject: &Subject| {
            subject.0 == own
                || kreisnetz_replica::derived::in_use(&self.derived, own, subject).is_some()
        };
        concerns(subject) || about.iter().any(concerns)
    }
}

struct EventFilter {
    publishers: BTreeSet<PublisherId>,
    kinds: Vec<Kind>,
    reference: Option<Subject>,
    mine: bool,
}

impl EventFilter {
    fn matches(&self, subject: &Subject, kind: &str, about: &[Subject]) -> bool {
        (self.publishers.is_empty() || self.publishers.contains(&subject.0))
            && (self.kinds.is_empty() || self.kinds.iter().any(|wanted| wanted.name() == kind))
            && (self.reference.as_ref())
                .is_none_or(|reference| reference == subject || about.contains(reference))
    }
}
