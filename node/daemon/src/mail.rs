//! Mail to the county's role mailboxes.
//!
//! One task repeats two steps. `schedule` compares the inbox and the health checks with what was
//! already reported, and queues messages that `compose` writes. Then the messages in the `outbox`
//! are handed to the `relay`.
//!
//! The schedule and the outbox share one file, so an event is marked as reported in the same write
//! that queues its message. Delivery is at least once: a crash between the relay's acceptance and
//! the next write repeats the message with the same `Message-ID`.

mod compose;
mod outbox;
mod relay;
mod schedule;
#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::time::Duration;

use futures::FutureExt;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::health::CheckId;
use kreisnetz_api::i18n::{Value, msg};
use kreisnetz_api::{Check, InboxItem, StatusRequest};
use kreisnetz_home::blocking::spawn_blocking;
use kreisnetz_home::config::{Config, LoadedConfig};
use kreisnetz_home::{Home, SECRET_MODE, is_absent, read_file, replace};
use kreisnetz_identity::Timestamp;
use kreisnetz_query::{MailCause, MailError, MailProblem};
use tokio::time::{Instant, sleep, sleep_until};
use tokio_util::sync::CancellationToken;

use crate::service::Node;
use compose::Composer;
use outbox::{Audience, Message, Outbox};
use relay::Relay;
use schedule::Schedule;

/// Maximum interval between two checks for events to report.
const POLL_INTERVAL: Duration = Duration::from_secs(60);
/// The mail task pauses this many times as long as it has worked, to limit its CPU use.
const PAUSE_FACTOR: u32 = 10;
const PAUSE_MIN: Duration = Duration::from_millis(500);
const PAUSE_MAX: Duration = Duration::from_secs(5);
/// How long the summary mail, and the first alert after a restore, wait for the sync after startup.
const SYNC_TIMEOUT: Duration = Duration::from_secs(120);
/// Time limit for connecting to the relay. Naming a recipient may take half as long.
const DELIVERY_TIMEOUT: Duration = Duration::from_secs(180);
/// The same for a test message of the `doctor` command.
const TEST_TIMEOUT: Duration = Duration::from_secs(45);
/// How long a delivery in progress may continue after shutdown has begun.
const SHUTDOWN_GRACE: Duration = Duration::from_secs(3);
/// Maximum size of the mail state file. Even with a full outbox, the file is much smaller.
const STATE_BYTES_MAX: u64 = 64 * 1024 * 1024;

/// Queues and delivers mail until `stop` is cancelled.
pub(crate) async fn run(node: Node, stop: CancellationToken) {
    let net = &node.net;
    let mut changes = node.store_view.changes();
    let config = &node.settings.config;
    let started = Instant::now();
    let mut mailer = Mailer::open(&node.home, config, node.now());

    while !stop.is_cancelled() {
        let is_starting = started.elapsed() < SYNC_TIMEOUT;
        let is_synced = !is_starting || net.caught_up().now_or_never().is_some();
        let began = Instant::now();
        let planning = mailer.plan(&node, config, is_starting, is_synced);
        let Some(planned) = stop.run_until_cancelled(planning).await else {
            return;
        };
        let pause = (began.elapsed() * PAUSE_FACTOR).clamp(PAUSE_MIN, PAUSE_MAX);
        mailer.save().await;

        let settings_error = match Relay::new(&node.home, config) {
            Ok(relay) => {
                mailer.deliver(&relay, config, &stop).await;
                None
            }
            Err(error) => Some(error),
        };
        let planning_error = planned
            .err()
            .map(|failure| MailError::new(MailCause::Storage, failure));
        let problem = mailer.problem(settings_error.or(planning_error));
        node.mail_problem.send_replace(problem);

        let next_pass = mailer.next_pass(began);
        let waiting = async {
            sleep(pause).await;
            tokio::select! {
                _ = changes.changed() => {}
                _ = net.caught_up(), if !is_synced => {}
                () = sleep_until(next_pass) => {}
            }
        };
        stop.run_until_cancelled(waiting).await;
    }
}

/// Sends a test message to every configured mailbox, bypassing the outbox. Returns `None` if mail
/// is disabled.
pub async fn send_test(loaded: &LoadedConfig, now: Timestamp) -> Option<Check> {
    let config = &loaded.config;
    if !config.mail.is_enabled() {
        return None;
    }
    let mut mailboxes = Audience::Staff.mailboxes(config);
    mailboxes.extend(Audience::Admins.mailboxes(config));
    let message = Composer::new(&Home::new(loaded.home()), config, now).test();

    if let Err(error) = send_to_all(loaded, &message, &mailboxes).await {
        let problem = MailProblem { waiting: 0, error };
        return Some(Check::failed(
            CheckId::Mail,
            problem.message(),
            problem.hint(),
        ));
    }

    let sent = msg!("mail-test-sent", mailboxes = Value::list(mailboxes));
    Some(Check::passed(CheckId::Mail, sent))
}

/// Sends `message` to each mailbox. A refusal does not stop the others, but the last one is returned.
async fn send_to_all(
    loaded: &LoadedConfig,
    message: &Message,
    mailboxes: &BTreeSet<String>,
) -> Result<(), MailError> {
    let relay = Relay::new(&Home::new(loaded.home()), &loaded.config)?;
    let mut refusal = None;
    for mailbox in mailboxes {
        match relay.send(message, mailbox, TEST_TIMEOUT).await {
            Err(error) if relay::is_refusal(&error) => refusal = Some(error),
            result => result?,
        }
    }
    refusal.map_or(Ok(()), Err)
}

/// A failed attempt, and the time of the next one.
struct Backoff {
    error: MailError,
    delay: Duration,
    until: Instant,
}

impl Backoff {
    fn after(error: MailError, previous: Option<&Self>) -> Self {
        let (min, max) = match error.cause {
            // Quick retries with a wrong password would lock the account.
            MailCause::Login => (15 * 60, 60 * 60),
            _ if relay::is_refusal(&error) => (60, 60 * 60),
            _ => (2, 5 * 60),
        };
        let doubled = previous
            .map(|backoff| backoff.delay * 2)
            .unwrap_or_default();
        let delay = doubled.clamp(Duration::from_secs(min), Duration::from_secs(max));
        if previous.is_none_or(|backoff| backoff.error.cause != error.cause) {
            let cause = error.cause.as_str();
            tracing::warn!(event = "mail_failed", cause, "mail is delayed; see status");
        }
        Self {
            error,
            delay,
            until: Instant::now() + delay,
        }
    }

    fn is_waiting(&self) -> bool {
        Instant::now() < self.until
    }
}

struct Mailer {
    path: PathBuf,
    schedule: Schedule,
    /// The state as it was last written to disk.
    saved: Vec<u8>,
    save_error: Option<MailError>,
    /// The back-off after a relay failure.
    outage: Option<Backoff>,
    /// The back-off of each refused delivery, by message id and mailbox.
    refusals: BTreeMap<(String, String), Backoff>,
}

impl Mailer {
    /// Loads the mail state from disk. If the file is unreadable, starts with an empty state and
    /// queues a mail about the loss.
    fn open(home: &Home, config: &Config, now: Timestamp) -> Self {
        let path = home.mail();
        let schedule = load(&path).unwrap_or_else(|error| {
            tracing::error!(event = "mail_lost", %error, "the mail state is unreadable");
            let mut schedule = Schedule::default();
            schedule
                .outbox
                .push(Composer::new(home, config, now).lost());
            schedule
        });
        Self {
            path,
            schedule,
            saved: Vec::new(),
            save_error: None,
            outage: None,
            refusals: BTreeMap::new(),
        }
    }

    /// Queues the messages that are due.
    async fn plan(
        &mut self,
        node: &Node,
        config: &Config,
        is_starting: bool,
        is_synced: bool,
    ) -> Result<(), Failure> {
        let composer = Composer::new(&node.home, config, node.now());
        self.report_health(node, &composer).await?;

        let mut schedule = self.schedule.clone();
        let is_weekly = config.mail.digest == "weekly";
        let planning = node.read(move |view| {
            let mut items = view.all_messages(composer.language)?;
            view.add_details(&mut items, composer.language)?;
            // `is_synced` is no help here, because it waits only for our own catalog.
            let is_too_early = is_starting && schedule.awaits_catalogs(&items);
            if !is_too_early {
                schedule.alert(&composer, &items);
            }
            if is_synced && schedule.is_digest_due(composer.now, is_weekly) {
                schedule.digest(&composer, &items);
            }

            redact_outdated(&mut schedule.outbox, &items, &composer);
            Ok(schedule)
        });

        self.schedule = planning.await?;
        Ok(())
    }

    /// Queues the messages about failing health checks.
    async fn report_health(&mut self, node: &Node, composer: &Composer) -> Result<(), Failure> {
        let mut status = node.query(StatusRequest {}).await?.data;
        if self.outage.is_some() || self.refusals.is_empty() {
            // A message about the outage would only arrive when it is over.
            status.checks.retain(|check| check.id != CheckId::Mail);
        }

        let alarm = status.keys.foreign_heads.listed.first();
        let alarm = alarm.map(|head| head.digest.as_str());
        self.schedule.report_health(composer, &status.checks, alarm);
        Ok(())
    }

    /// Writes the mail state to disk if it has changed. Errors are not fatal.
    async fn save(&mut self) {
        let path = self.path.clone();
        let result = match serde_json::to_vec(&self.schedule) {
            Ok(bytes) if bytes == self.saved && self.save_error.is_none() => return,
            Ok(bytes) => {
                spawn_blocking(move || replace(&path, SECRET_MODE, &bytes).map(|()| bytes))
                    .await
                    .unwrap_or_else(|error| Err(Failure::internal(error)))
            }
            Err(error) => Err(Failure::internal(error)),
        };

        match result {
            Ok(bytes) => {
                self.saved = bytes;
                self.save_error = None;
            }
            Err(failure) => self.save_error = Some(MailError::new(MailCause::Storage, failure)),
        }
    }

    /// Sends the messages that are due, oldest first. Stops between messages once it has run for
    /// [`POLL_INTERVAL`].
    async fn deliver(&mut self, relay: &Relay, config: &Config, stop: &CancellationToken) {
        let pending = self.schedule.outbox.pending(config);
        let began = Instant::now();
        self.refusals.retain(|key, _| pending.contains(key));
        if pending.is_empty() {
            self.outage = None;
        }

        for key in pending {
            let is_down = self.outage.as_ref().is_some_and(Backoff::is_waiting);
            if is_down || stop.is_cancelled() || began.elapsed() > POLL_INTERVAL {
                break;
            }

            let (id, mailbox) = &key;
            if self.refusals.get(&key).is_some_and(Backoff::is_waiting) {
                continue;
            }
            let Some(message) = self.schedule.outbox.get(id) else {
                continue;
            };

            let result = tokio::select! {
                result = relay.send(message, mailbox, DELIVERY_TIMEOUT) => result,
                () = stop.cancelled().then(|()| sleep(SHUTDOWN_GRACE)) => break,
            };
            self.record_attempt(key, result).await;
        }

        self.schedule.outbox.remove_delivered(config);
        self.save().await;
    }

    /// Records the result of one delivery. `key` is the message id and the mailbox.
    async fn record_attempt(&mut self, key: (String, String), result: Result<(), MailError>) {
        // Even a refusal shows that the relay is up again.
        let outage = self.outage.take();
        match result {
            Ok(()) => {
                let (id, mailbox) = &key;
                self.schedule.outbox.mark_delivered(id, mailbox);
                self.refusals.remove(&key);
                self.save().await;
            }
            Err(error) if relay::is_refusal(&error) => {
                let backoff = Backoff::after(error, self.refusals.get(&key));
                self.refusals.insert(key, backoff);
            }
            Err(error) => self.outage = Some(Backoff::after(error, outage.as_ref())),
        }
    }

    fn problem(&self, error: Option<MailError>) -> Option<MailProblem> {
        let failed = self.outage.iter().chain(self.refusals.values()).next();
        let error = error.or_else(|| failed.map(|backoff| backoff.error.clone()));
        Some(MailProblem {
            waiting: self.schedule.outbox.len(),
            error: error.or_else(|| self.save_error.clone())?,
        })
    }

    /// Returns when the mail task should run next, given that it last ran at `last`.
    fn next_pass(&self, last: Instant) -> Instant {
        let backoffs = self.outage.iter().chain(self.refusals.values());
        let retries = backoffs
            .map(|backoff| backoff.until)
            .filter(|until| *until > last);
        retries.fold(last + POLL_INTERVAL, Instant::min)
    }
}

fn load(path: &Path) -> std::io::Result<Schedule> {
    match read_file(path, STATE_BYTES_MAX) {
        Ok(bytes) => Ok(serde_json::from_slice(&bytes)?),
        Err(error) if is_absent(path, &error) => Ok(Schedule::default()),
        Err(error) => Err(error),
    }
}

/// Removes the text of vanished inbox items from the messages that are still queued.
fn redact_outdated(outbox: &mut Outbox, items: &[InboxItem], composer: &Composer) {
    outbox.redact(&composer.outdated(), |id| {
        // An item can outlive its text, as the recall of an erased entry does.
        let item = items.iter().find(|item| item.id == id)?;
        Some(composer.item(item).details)
    });
}
