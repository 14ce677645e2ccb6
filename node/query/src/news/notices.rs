//! Notices about adopted entries that lose support or change publisher. They are computed at query
//! time, so a notice can appear without any catalog changing.

use jiff::ToSpan;
use jiff::civil::Date;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::health::{CheckId, Checks};
use kreisnetz_api::i18n::{Argument, Language, SuggestedCommand, Value, msg};
use kreisnetz_api::{
    BlockSource, InboxEvent, InboxItem, Moment, UntrustedText, midnight, moment_of,
};
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::vocabulary::Stage;
use kreisnetz_home::clock::day_of;
use kreisnetz_home::store::read_failure;
use kreisnetz_replica::LiveEntry;
use kreisnetz_replica::derived::{Adoption, KnownPublisher, Silence, in_use, successor_chain};

use crate::QueryView;
use crate::solutions::usage::maintained_until;

/// Adopters are warned this many days before maintenance ends.
const WARNING_DAYS: i32 = 180;
/// Maximum number of entries listed in a health check.
const LISTED_MAX: usize = 10;

/// Our adoption of an entry that is still published.
struct LiveAdoption<'a> {
    entry_key: &'a EntryKey,
    adoption: &'a Adoption,
    live: LiveEntry<'a>,
    /// When the entry was last changed.
    changed: Moment,
}

/// An actual or upcoming end of support for an entry.
struct SupportLoss {
    event: InboxEvent,
    at: Moment,
    /// The last day of maintenance, or the day of the last signature.
    day: Option<Date>,
}

impl QueryView {
    pub(crate) fn notices(
        &self,
        entry_key: &EntryKey,
        adoption: &Adoption,
        lang: Language,
    ) -> Result<Vec<InboxItem>, Failure> {
        if adoption.stage == Stage::Ended || entry_key.publisher == self.membership.own {
            return Ok(Vec::new());
        }
        if self.membership.blocks(entry_key) {
            return Ok(vec![self.blocked_notice(entry_key, adoption)?]);
        }

        let mut items = Vec::new();
        items.extend(self.return_notice(entry_key, adoption)?);
        let Some(live) = self.live_entry(entry_key)? else {
            items.extend(self.unavailable_notice(entry_key, adoption)?);
            return Ok(items);
        };

        let changed = moment_of(live.updated_at());
        let used = LiveAdoption {
            entry_key,
            adoption,
            live,
            changed,
        };
        // With a successor, it no longer matters whether the old entry is supported.
        match self.succession_notice(&used, lang)? {
            Some(notice) => items.push(notice),
            None => items.extend(self.support_notices(&used, lang)?),
        }
        if adoption.target != *entry_key {
            items.push(self.move_notice(&used, lang));
        }
        Ok(items)
    }

    /// Returns a notice if the entry has a successor that is on offer.
    fn succession_notice(
        &self,
        used: &LiveAdoption<'_>,
        lang: Language,
    ) -> Result<Option<InboxItem>, Failure> {
        let Some(target) = self.successor(used.entry_key)? else {
            return Ok(None);
        };
        let Some(successor) = self.describe_solution(&self.solutions().of_entry(&target), lang)?
        else {
            return Ok(None);
        };

        let key = successor.reference.clone();
        let own = self.own_id();
        let is_new = target.publisher != own && in_use(&self.derived, own, &target).is_none();
        let event = InboxEvent::Superseded { successor, is_new };
        Ok(Some(InboxItem {
            next: self.follow_command(used.adoption, &used.live.reference(), &target),
            ..self.live_notice(event, used, used.changed, &key, lang)
        }))
    }

    /// Returns one notice for each way in which the entry loses support.
    fn support_notices(
        &self,
        used: &LiveAdoption<'_>,
        lang: Language,
    ) -> Result<Vec<InboxItem>, Failure> {
        let losses = self.support_losses(&used.live, used.changed)?;
        let to_notice = |loss: SupportLoss| {
            let key = loss.day.map(|day| day.to_string()).unwrap_or_default();
            InboxItem {
                next: SuggestedCommand::new(["show", &used.live.reference(), "--all"]),
                ..self.live_notice(loss.event, used, loss.at, &key, lang)
            }
        };
        Ok(losses.into_iter().map(to_notice).collect())
    }

    /// Returns the notice that the entry has moved to a new identity.
    fn move_notice(&self, used: &LiveAdoption<'_>, lang: Language) -> InboxItem {
        InboxItem {
            // Without `--update`, `adopt` moves the adoption to the new entry only if the
            // version is unchanged.
            next: SuggestedCommand::new(["adopt", &used.live.reference()]),
            ..self.live_notice(InboxEvent::NewIdentity, used, used.changed, "", lang)
        }
    }

    /// Builds what all notices about a published entry have in common. `key` goes into the id, so
    /// a notice becomes unread again when it changes.
    fn live_notice(
        &self,
        event: InboxEvent,
        used: &LiveAdoption<'_>,
        at: Moment,
        key: &str,
        lang: Language,
    ) -> InboxItem {
        let live = &used.live;
        // Include the publisher id so that each identity change produces a new message.
        let key = format!("{} {key}", used.entry_key.publisher);
        InboxItem {
            about: Some(self.name(&used.adoption.key())),
            title: Some(self.title(live, lang)),
            ..self.message(event, &live.reference(), Some(live.known), at, &key)
        }
    }

    /// Returns the latest successor of `entry_key` that is on offer.
    fn successor(&self, entry_key: &EntryKey) -> Result<Option<EntryKey>, Failure> {
        let chain = successor_chain(&self.derived, &self.db, entry_key)?;
        for successor in chain.into_iter().rev() {
            let found = self.valid_entry(&successor)?;
            if found.is_some_and(|found| !self.is_recalled(&found)) {
                return Ok(Some(successor));
            }
        }
        Ok(None)
    }

    /// Returns the next command by which `adoption`, of the entry `name`, follows a succession.
    fn follow_command(
        &self,
        adoption: &Adoption,
        name: &str,
        successor: &EntryKey,
    ) -> SuggestedCommand {
        let own = self.membership.own;
        let end = SuggestedCommand::new(["adopt", name, "--stage", "ended"]);
        let target = self.name(successor);
        match in_use(&self.derived, own, successor) {
            None if successor.publisher == own => end,
            None => SuggestedCommand::new(["adopt", &target]),
            Some(other) if other.stage < adoption.stage => {
                SuggestedCommand::new(["adopt", &target, "--stage", &adoption.stage.to_string()])
            }
            Some(_) => end,
        }
    }

    /// Returns a notice if the publisher has recently ended a long silence during our adoption.
    fn return_notice(
        &self,
        entry_key: &EntryKey,
        adoption: &Adoption,
    ) -> Result<Option<InboxItem>, Failure> {
        let silence = Silence::read(&self.db, &entry_key.publisher).map_err(read_failure)?;
        let is_news = |silence: &Silence| {
            let day = day_of(silence.until);
            self.today() <= day.saturating_add(WARNING_DAYS.days()) && adoption.since <= Some(day)
        };
        let Some(Silence { since, until }) = silence.filter(is_news) else {
            return Ok(None);
        };

        let name = self.name(entry_key);
        let since = day_of(since);
        let known = self.derived.publisher(&entry_key.publisher);
        Ok(Some(InboxItem {
            about: Some(self.name(&adoption.key())),
            next: SuggestedCommand::new(["show", &name]),

            ..self.message(
                InboxEvent::PublisherReturned {
                    last_day: since.into(),
                },
                &name,
                known,
                moment_of(until),
                &since.to_string(),
            )
        }))
    }

    fn blocked_notice(
        &self,
        entry_key: &EntryKey,
        adoption: &Adoption,
    ) -> Result<InboxItem, Failure> {
        let EntryKey { publisher, slug } = entry_key;
        let charter = &self.membership.charter;
        let by_charter =
            charter.blocked.contains(publisher) || charter.blocks_entry(publisher, slug);
        let source = if by_charter {
            BlockSource::Charter
        } else {
            BlockSource::Policy
        };

        let name = self.name(entry_key);
        let known = self.derived.publisher(publisher);
        let event = InboxEvent::Blocked {
            blocked_by: Some(source),
            other_users: self.other_adopter_emails(entry_key)?,
        };
        Ok(InboxItem {
            about: Some(self.name(&adoption.key())),

            next: SuggestedCommand::new(["help", "blocked"]),
            ..self.message(event, &name, known, midnight(self.today()), source.name())
        })
    }

    /// Returns a notice if the entry's publisher is no longer a member or was replaced.
    fn unavailable_notice(
        &self,
        entry_key: &EntryKey,
        adoption: &Adoption,
    ) -> Result<Option<InboxItem>, Failure> {
        let Some(known) = self.derived.publisher(&entry_key.publisher) else {
            return Ok(None);
        };
        let leaf = self
            .db
            .leaf(&entry_key.publisher, &entry_key.slug)
            .map_err(read_failure)?;
        let is_gone = if self.membership.is_member_or_own(&entry_key.publisher) {
            let has_moved = adoption.target != *entry_key;
            has_moved && known.head.is_some() && leaf.is_none()
        } else {
            // Withdrawals get a separate message.
            leaf.is_none_or(|leaf| leaf.entry().is_some())
        };
        if !is_gone {
            return Ok(None);
        }

        let name = self.name(entry_key);
        // Membership changes have no date, so use the time at which the old publisher last signed a
        // head.
        let signed = self
            .derived
            .publisher(&adoption.target.publisher)
            .and_then(KnownPublisher::last_signed);
        let at = signed.map(moment_of).or(adoption.modified.map(midnight));
        let at = at.unwrap_or(self.as_of);
        let key = adoption.target.publisher.to_string();
        let event = InboxEvent::Unavailable {
            other_users: self.other_adopter_emails(entry_key)?,
        };
        let about = self.name(&adoption.key());
        Ok(Some(InboxItem {
            next: SuggestedCommand::new(["show", &about]),
            about: Some(about),

            ..self.message(event, &name, Some(known), at, &key)
        }))
    }

    /// Returns notices about the actual or upcoming end of support for an entry, such as an expired
    /// maintenance period.
    fn support_losses(
        &self,
        live: &LiveEntry<'_>,
        changed: Moment,
    ) -> Result<Vec<SupportLoss>, Failure> {
        let other_users = || self.other_adopter_emails(&live.key());
        if live.entry.is_discontinued() {
            return Ok(vec![SupportLoss {
                event: InboxEvent::Discontinued {
                    other_users: other_users()?,
                },
                at: changed,
                day: None,
            }]);
        }

        let mut losses = Vec::new();
        let today = self.today();
        if let Some(until) = maintained_until(&live.entry)
            && until.saturating_sub(WARNING_DAYS.days()) <= today
        {
            let last_day = until.into();
            let other_users = other_users()?;
            let (event, first_day) = if until < today {
                let event = InboxEvent::MaintenanceEnded {
                    last_day,
                    other_users,
                };
                (event, until.saturating_add(1_i32.days()))
            } else {
                let event = InboxEvent::MaintenanceEnding {
                    last_day,
                    other_users,
                };
                (event, until.saturating_sub(WARNING_DAYS.days()))
            };
            losses.push(SupportLoss {
                event,
                // The publisher may have stated the date only after that day.
                at: midnight(first_day).max(changed),
                day: Some(until),
            });
        }

        // If our own data is stale, a publisher may only seem to be silent.
        if let Some(since) = live.known.silent_since(self.now)
            && self
                .derived
                .stale_since(&self.membership, self.now)
                .is_none()
        {
            let at = moment_of(since.plus(kreisnetz_catalog::SILENT_AFTER_SECONDS));
            losses.push(SupportLoss {
                event: InboxEvent::PublisherSilent {
                    last_day: day_of(since).into(),
                    other_users: other_users()?,
                },
                at,
                day: Some(day_of(since)),
            });
        }
        Ok(losses)
    }

    /// Returns the email addresses of the other adopters, those in operation first.
    fn other_adopter_emails(&self, entry_key: &EntryKey) -> Result<Vec<UntrustedText>, Failure> {
        let solution = self.solutions().of_entry(entry_key);
        let mut counted = solution.users();
        counted.retain(|one| {
            let adopter = *one.row.publisher();
            one.stage() != Stage::Ended
                && adopter != self.membership.own
                && !solution.is_made_by(one.known)
        });
        counted.sort_by_key(|one| one.precedence());

        let mut mailboxes = Vec::new();
        for one in counted {
            if let Some(found) = self.live_entry(&one.row.entry_key)?
                && let Some(contact) = self.contact(&found, Language::German)?
                && !mailboxes.contains(&contact.email)
            {
                mailboxes.push(contact.email);
            }
        }
        Ok(mailboxes)
    }

    /// Returns the unread notices for all our adoptions.
    fn unread_notices(&self) -> Result<Vec<InboxItem>, Failure> {
        let read = self.stored_read_ids()?;
        let mut unread = Vec::new();
        for (entry_key, adoption) in self.derived.adoptions_by(self.membership.own) {
            let mut items = self.notices(entry_key, adoption, Language::default())?;
            items.retain(|item| !read.contains(&item.id));
            unread.extend(items);
        }
        Ok(unread)
    }

    /// Warns about adopted entries that may become unsupported.
    pub(crate) fn check_upkeep(&self, checks: &mut Checks) {
        let notices = match self.unread_notices() {
            Ok(notices) => notices,
            Err(failure) => {
                let hint = failure.code().hint();
                return checks.report(CheckId::SupportEnding, failure.message().clone(), hint);
            }
        };
        let mut names: Vec<Value> = notices
            .iter()
            .filter(|item| item.event.is_loss_of_support())
            .map(|item| {
                msg!(
                    "check-item",
                    name = item.reference,
                    detail = item.what().label()
                )
            })
            .map(|loss| loss.to_value())
            .collect();
        if names.len() > LISTED_MAX {
            names.truncate(LISTED_MAX);
            names.push("…".to_value());
        }
        if !names.is_empty() {
            checks.report(
                CheckId::SupportEnding,
                msg!("check-support_ending", names = Value::List(names)),
                msg!("check-support_ending-hint"),
            );
        }
    }
}
