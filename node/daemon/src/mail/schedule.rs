//! Decides which events are mailed, and when. Has no clock and no I/O.
//!
//! An event is marked as reported only if its message fits into the outbox. Otherwise a later pass
//! finds it again.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_api::health::CheckId;
use kreisnetz_api::{Check, InboxEvent, InboxItem, InboxKind, Level};
use serde::{Deserialize, Serialize};

use super::compose::Composer;
use super::outbox::Outbox;

const HOUR: u64 = 60 * 60;
const DAY: u64 = 24 * HOUR;
/// Time of day for the summary mail, in seconds after midnight UTC.
const DIGEST_TIME: u64 = 5 * HOUR;
/// Number of urgent messages about a county that are sent each day without throttling.
pub(super) const ALERT_BURST: usize = 5;
/// Minimum number of seconds between urgent messages about a county, once it has used up
/// `ALERT_BURST`.
const ALERT_INTERVAL: u64 = 6 * HOUR;
/// Maximum number of inbox items in one message.
const ITEMS_MAX: usize = 60;
/// Maximum number of inbox items per county in the summary mail.
const ITEMS_PER_PUBLISHER: usize = 10;
/// Seconds for which a health check's result must stay the same to count as stable.
const SETTLE_TIME: u64 = 15 * 60;
/// Health checks that may fail briefly in normal operation.
const TRANSIENT: [CheckId; 10] = [
    CheckId::AddressStale,
    CheckId::AddressUntested,
    CheckId::IndexRebuilding,
    CheckId::SettingsChanged,
    CheckId::NoKeeper,
    CheckId::FilesDamaged,
    CheckId::CopiesRefused,
    CheckId::Silent,
    CheckId::Lag,
    CheckId::Mail,
];
/// Health checks whose failures are already reported by other messages.
const COVERED: [CheckId; 3] = [
    CheckId::ForeignHead,
    CheckId::Recalled,
    CheckId::SupportEnding,
];

#[derive(Clone, Debug, Default, Deserialize, Serialize)]
struct CheckState {
    mailed_at: Option<u64>,
    /// Whether the current failure has been reported.
    is_reported: bool,
    /// Whether the check is currently failing, and when it entered that state. Not persisted.
    #[serde(skip)]
    observed: Option<(bool, u64)>,
}

impl CheckState {
    /// Records the latest result, and returns whether it has been stable for [`SETTLE_TIME`]. A
    /// stable success ends the reported failure.
    fn observe(&mut self, is_failing: bool, now: u64) -> bool {
        let since = match self.observed {
            Some((was_failing, since)) if was_failing == is_failing => since,
            _ => now,
        };
        self.observed = Some((is_failing, since));

        let is_settled = now.abs_diff(since) >= SETTLE_TIME;
        if is_settled && !is_failing {
            self.is_reported = false;
        }
        is_settled
    }

    /// Whether the current failure is unreported, and the last mail about the check is a day old.
    fn may_report(&self, now: u64) -> bool {
        !self.is_reported && self.mailed_at.is_none_or(|at| now.abs_diff(at) >= DAY)
    }
}

/// The persistent mail state: reported events and unsent messages. Times are Unix seconds.
#[derive(Clone, Debug, Default, Deserialize, Serialize)]
pub(super) struct Schedule {
    pub(super) outbox: Outbox,
    /// When the last summary mail was due. `None` before the first run.
    last_digest: Option<u64>,
    /// Ids of the urgent inbox items that were reported.
    alerted: BTreeSet<String>,
    /// Ids of the inbox items at the time of the last summary mail.
    digested: BTreeSet<String>,
    /// Times of the urgent messages in the last 24 hours, by county.
    alert_times: BTreeMap<String, Vec<u64>>,
    checks: BTreeMap<String, CheckState>,
    /// ID of the last reported alarm about misuse of our signing key.
    alarm: Option<String>,
}

impl Schedule {
    /// Queues a message about newly failing health checks. Each check is reported at most once a
    /// day.
    ///
    /// `alarm` identifies a suspected misuse of our signing key. Each new alarm is reported
    /// immediately.
    pub(super) fn report_health(
        &mut self,
        composer: &Composer,
        checks: &[Check],
        alarm: Option<&str>,
    ) {
        let now = composer.now;
        let mut due = Vec::new();
        for check in checks {
            let is_failing = check.level != Level::Ok;
            if is_failing && check.id == CheckId::ForeignHead {
                self.report_alarm(composer, check, alarm);
            }
            if is_among(&COVERED, check) {
                continue;
            }

            let state = self.checks.entry(check.id.to_string()).or_default();
            let is_settled = state.observe(is_failing, now);
            let is_lasting = is_settled || !is_among(&TRANSIENT, check);
            if is_failing && is_lasting && state.may_report(now) {
                due.push(check);
            }
        }

        if !due.is_empty() && self.outbox.push(composer.health(&due)) {
            for check in due {
                let state = self.checks.entry(check.id.to_string()).or_default();
                state.is_reported = true;
                state.mailed_at = Some(now);
            }
        }
    }

    /// Queues a message about `alarm`, unless it was already reported.
    fn report_alarm(&mut self, composer: &Composer, check: &Check, alarm: Option<&str>) {
        if self.alarm.as_deref() == alarm {
            return;
        }
        let is_queued = self.outbox.push(composer.alarm(check));
        if is_queued {
            self.alarm = alarm.map(str::to_owned);
        }
    }

    /// Whether the very first alert would lack a county's name or the reason for a recall.
    ///
    /// A backup holds the open warnings, but not the other counties' catalogs that explain them.
    pub(super) fn awaits_catalogs(&self, items: &[InboxItem]) -> bool {
        let is_unexplained = |item: &InboxItem| {
            let lacks_reason = item.event == InboxEvent::Recall { recall: None };
            item.unresolved.is_some() && (item.publisher.is_none() || lacks_reason)
        };
        self.last_digest.is_none() && items.iter().any(is_unexplained)
    }

    /// Queues alerts for new urgent inbox items, one message per county. On the very first call,
    /// only recalls and open warnings trigger an alert.
    pub(super) fn alert(&mut self, composer: &Composer, items: &[InboxItem]) {
        let now = composer.now;
        if self.last_digest.is_none() {
            self.skip_backlog(items, now);
        }

        let urgent = || items.iter().filter(|item| is_urgent(item));
        // Forget vanished items, so that a recall that returns after its all-clear is new.
        self.alerted = &self.alerted & &ids(urgent());
        self.alert_times.retain(|_, times| {
            times.retain(|at| now.abs_diff(*at) < DAY);
            !times.is_empty()
        });

        let mut by_publisher: BTreeMap<&str, Vec<&InboxItem>> = BTreeMap::new();
        for item in urgent().filter(|item| !self.alerted.contains(&event(item))) {
            by_publisher
                .entry(publisher_id(item))
                .or_default()
                .push(item);
        }
        for (publisher, mut items) in by_publisher {
            items.truncate(ITEMS_MAX);
            let times = self.alert_times.entry(publisher.to_owned()).or_default();
            let is_allowed = times.len() < ALERT_BURST
                || times.iter().all(|at| now.abs_diff(*at) >= ALERT_INTERVAL);
            if is_allowed && self.outbox.push(composer.alert(&items)) {
                times.push(now);
                self.alerted.extend(ids(items.into_iter()));
            }
        }
    }

    /// Marks the items of the first run as reported, except recalls and open warnings.
    fn skip_backlog(&mut self, items: &[InboxItem], now: u64) {
        self.last_digest = Some(now);
        self.digested = ids(items.iter());
        let skipped = items
            .iter()
            .filter(|item| item.what() != InboxKind::Recall && item.unresolved.is_none());
        self.alerted = ids(skipped);
    }

    pub(super) fn is_digest_due(&self, now: u64, is_weekly: bool) -> bool {
        let period = |time: u64| {
            let day = time.saturating_sub(DIGEST_TIME) / DAY;
            // Day 0 was a Thursday, and weeks begin on Monday.
            if is_weekly { (day + 3) / 7 } else { day }
        };
        self.last_digest
            .is_some_and(|last| period(last) != period(now))
    }

    /// Queues a summary mail unless it would be empty. `items` must be sorted by urgency.
    pub(super) fn digest(&mut self, composer: &Composer, items: &[InboxItem]) {
        let is_digested =
            |item: &InboxItem| item.event_ids().iter().all(|id| self.digested.contains(id));
        let new = items
            .iter()
            .filter(|item| !is_urgent(item) && !is_digested(item));
        let (listed, omitted) = fair_share(new);
        let mut sections: Vec<_> = listed.into_iter().map(|item| composer.item(item)).collect();
        if omitted > 0 {
            sections.push(composer.more_items(omitted));
        }

        if sections.is_empty() || self.outbox.push(composer.digest(sections)) {
            self.last_digest = Some(composer.now);
            self.digested = ids(items.iter());
        }
    }
}

fn is_among(ids: &[CheckId], check: &Check) -> bool {
    check.id.health().is_some_and(|id| ids.contains(&id))
}

/// Whether an inbox item is mailed immediately.
const fn is_urgent(item: &InboxItem) -> bool {
    // Anybody can cause a message about a download in the browser, and immediate mails are limited.
    let is_unlisted =
        matches!(item.what(), InboxKind::Unlisted) && item.browser_downloads.is_empty();
    item.unresolved.is_some()
        || is_unlisted
        || matches!(
            item.what(),
            InboxKind::Recall
                | InboxKind::RecallOther
                | InboxKind::AllClear
                | InboxKind::Blocked
                | InboxKind::Charter
                | InboxKind::PublisherReturned
        )
}

fn publisher_id(item: &InboxItem) -> &str {
    item.publisher
        .as_ref()
        .map_or("", |publisher| &publisher.id)
}

fn ids<'a>(items: impl Iterator<Item = &'a InboxItem>) -> BTreeSet<String> {
    items
        .flat_map(|item| item.event_ids().into_iter().chain([event(item)]))
        .collect()
}

/// Names what an item reports. A warning is news even if its message was mailed before.
fn event(item: &InboxItem) -> String {
    let is_cleared = item
        .event
        .recall()
        .is_some_and(|recall| recall.all_clear.is_some());
    match item.unresolved {
        Some(_) if is_cleared => format!("{} cleared", item.id),
        Some(_) => format!("{} unresolved", item.id),
        None => item.id.clone(),
    }
}

/// Selects the items of a summary mail. Returns them together with the number of omitted items.
fn fair_share<'a>(items: impl Iterator<Item = &'a InboxItem>) -> (Vec<&'a InboxItem>, usize) {
    let mut listed: Vec<&InboxItem> = Vec::new();
    let mut omitted = 0;
    for item in items {
        let share = listed
            .iter()
            .filter(|other| publisher_id(other) == publisher_id(item));
        if listed.len() < ITEMS_MAX && share.count() < ITEMS_PER_PUBLISHER {
            listed.push(item);
        } else {
            omitted += 1;
        }
    }
    (listed, omitted)
}
