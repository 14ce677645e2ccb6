use std::io::{BufRead, BufReader, Write};
use std::net::{TcpListener, TcpStream};
use std::time::Duration;

use kreisnetz_api::InboxEvent;
use kreisnetz_api::health::CheckId;
use kreisnetz_api::{Check, InboxItem, Level};
use kreisnetz_home::Home;
use kreisnetz_home::blocking::spawn_blocking;
use kreisnetz_home::config::{Config, Sources, load_without_files};
use kreisnetz_identity::Timestamp;
use kreisnetz_query::MailCause;
use serde_json::json;

use super::compose::{Composer, body};
use super::outbox::MESSAGES_MAX;
use super::relay::Relay;
use super::schedule::{ALERT_BURST, Schedule};

/// Monday, 4 January 2027, 12:00 UTC.
const MONDAY: u64 = 1_799_064_000;
const HOUR: u64 = 60 * 60;
const DAY: u64 = 24 * HOUR;
const STAFF: &str = "it@kreis.example";

fn config() -> Config {
    let mut sources = Sources::from_process(Some("/".as_ref()));
    sources.variables.clear();
    let mut config = load_without_files(sources).unwrap().config;
    config.node.contact = STAFF.to_owned();
    config.mail.lang = "en".to_owned();
    config
}

/// Returns a composer whose clock is `seconds` past [`MONDAY`].
fn at(seconds: u64) -> Composer {
    Composer::new(
        &Home::new("/"),
        &config(),
        Timestamp::from_seconds(MONDAY + seconds),
    )
}

fn item(what: &str, county: &str, id: impl std::fmt::Display) -> InboxItem {
    let publisher = json!({"id": county, "slug": county, "name": county, "kind": "partner", "admission": "founding", "disputed": false});
    let recall =
        json!({"ref": "a/e", "by": county, "day": "2027-01-04", "releases": [], "reason": "Why"});
    serde_json::from_value(json!({
        "recall": (what != "recall").then_some(recall), "stage": "operation", "other_users": [],
        "last_day": "2027-01-04", "charter_version": 2, "has_new_keys": false,
        "id": format!("{what} {county} {id}"), "what": what, "ref": format!("{county}/e{id}"),
        "publisher": publisher, "at": "2027-01-04T12:00:00Z", "title": "Secret", "read": true,
        "next": "kreisnetz inbox", "more": 0,
    }))
    .unwrap()
}

fn check(id: CheckId, is_failing: bool) -> [Check; 1] {
    let level = if is_failing {
        Level::Warning
    } else {
        Level::Ok
    };
    [Check {
        id: id.into(),
        level,
        message: id.summary(),
        hint: None,
    }]
}

/// Delivers all messages, simulates a restart and returns the message bodies.
fn drain(schedule: &mut Schedule) -> Vec<String> {
    let mut bodies = Vec::new();
    for (id, mailbox) in schedule.outbox.pending(&config()) {
        bodies.push(body(schedule.outbox.get(&id).unwrap()));
        schedule.outbox.mark_delivered(&id, &mailbox);
        *schedule = serde_json::from_value(json!(schedule)).unwrap();
    }
    schedule.outbox.remove_delivered(&config());
    bodies
}

fn started() -> Schedule {
    let mut schedule = Schedule::default();
    schedule.alert(&at(0), &[]);
    schedule
}

#[test]
fn first_email_omits_old_all_clear_notices() {
    let items = ["recall", "all_clear", "adoption"].map(|what| item(what, "a", what));
    let mut schedule = Schedule::default();
    schedule.alert(&at(0), &items);
    schedule.digest(&at(DAY), &items);
    let [mail] = &drain(&mut schedule)[..] else {
        panic!("one message")
    };
    assert!(mail.contains("a/erecall") && !mail.contains("a/eall_clear"));
}

#[test]
fn only_the_first_alert_waits_for_the_name_of_a_county() {
    let mut items = [InboxItem {
        unresolved: Some(kreisnetz_api::Unresolved::default()),
        ..item("withdrawn", "a", 1)
    }];
    assert!(!Schedule::default().awaits_catalogs(&items));

    items[0].publisher = None;
    assert!(Schedule::default().awaits_catalogs(&items));
    assert!(!started().awaits_catalogs(&items));
}

#[test]
fn digest_repeats_the_open_questions_only_with_a_new_one() {
    let mut schedule = started();
    let mut digest = |day: u64, questions: &[&str]| {
        let row = InboxItem {
            publisher: None,
            event: InboxEvent::Questions {
                text: "Who knows evil.example?".into(),
                questions: questions.iter().map(|name| name.parse().unwrap()).collect(),
            },
            ..item("request", "a", 1)
        };
        schedule.digest(&at(day * DAY), &[row]);
        drain(&mut schedule).concat()
    };

    let mail = digest(1, &["a/one", "b/two"]);
    assert_eq!(mail.matches("Other counties have questions").count(), 1);
    assert!(mail.contains("| Who knows evil[.]example?"), "{mail}");
    assert_eq!(digest(2, &["b/two"]), "");
    assert_ne!(digest(3, &["b/two", "c/three"]), "");
}

#[test]
fn warning_is_mailed_once_even_if_its_message_was() {
    let mut schedule = started();
    for what in ["withdrawn", "recall_other"] {
        let plain = item(what, what, 1);
        let warning = InboxItem {
            unresolved: Some(kreisnetz_api::Unresolved::default()),
            ..plain.clone()
        };
        schedule.alert(&at(1), std::slice::from_ref(&plain));
        drain(&mut schedule);

        for item in [warning.clone(), warning, plain] {
            schedule.alert(&at(2), &[item]);
        }
        let [mail] = &drain(&mut schedule)[..] else {
            panic!("one message")
        };
        assert!(mail.contains("--gone"), "{mail}");
    }
}

#[test]
fn alert_limit_applies_to_each_county_separately() {
    let mut schedule = started();
    let mut items = Vec::new();
    for second in 0..50 {
        items.push(item("recall", "a", second));
        schedule.alert(&at(second), &items);
    }
    assert_eq!(drain(&mut schedule).len(), ALERT_BURST);
    items.push(item("recall", "b", 0));
    schedule.alert(&at(60), &items);
    assert!(drain(&mut schedule).concat().contains("b/e0"));
    schedule.alert(&at(7 * HOUR), &items);
    assert_eq!(drain(&mut schedule)[0].matches("show a/e").count(), 45);
}

#[test]
fn reissued_recall_notice_triggers_a_new_alert() {
    let mut schedule = started();
    for what in ["recall", "recall", "all_clear", "recall"] {
        schedule.alert(&at(1), &[item(what, "a", 0)]);
    }
    assert_eq!(drain(&mut schedule).len(), 3);
}

#[test]
fn flapping_health_check_sends_one_email_per_day() {
    let mut schedule = started();
    let mut mails = 0;
    for minute in (0..47 * 60).step_by(10) {
        schedule.report_health(
            &at(minute * 60),
            &check(CheckId::NoPeers, minute % 60 < 30),
            None,
        );
        mails += drain(&mut schedule).len();
    }
    assert_eq!(mails, 2);
}

#[test]
fn persistent_failure_is_reported_only_once() {
    let mut schedule = started();
    for (time, mails) in [(0, 0), (HOUR, 1), (3 * DAY, 0), (4 * DAY, 0)] {
        schedule.report_health(&at(time), &check(CheckId::SettingsChanged, true), None);
        assert_eq!(drain(&mut schedule).len(), mails, "{time}");
    }
}

#[test]
fn untested_address_after_a_start_is_not_mailed() {
    let mut schedule = started();
    schedule.report_health(&at(0), &check(CheckId::AddressUntested, true), None);
    assert!(drain(&mut schedule).is_empty());
}

#[test]
fn sends_one_mail_per_security_alert() {
    let mut schedule = started();
    for (alarm, mails) in [(Some("a"), 1), (Some("a"), 0), (None, 0), (Some("b"), 1)] {
        schedule.report_health(&at(0), &check(CheckId::ForeignHead, alarm.is_some()), alarm);
        assert_eq!(drain(&mut schedule).len(), mails, "{alarm:?}");
    }
}

#[test]
fn email_digest_is_due_in_the_morning() {
    let is_due = |time, is_weekly| started().is_digest_due(MONDAY + time, is_weekly);
    assert!(!is_due(16 * HOUR, false) && is_due(17 * HOUR, false));
    assert!(!is_due(6 * DAY + 16 * HOUR, true) && is_due(6 * DAY + 17 * HOUR, true));
}

#[test]
fn mail_digest_has_an_item_limit_per_county() {
    let mut items: Vec<_> = (0..500).map(|id| item("report", "a", id)).collect();
    items.push(item("report", "b", 0));
    let mut schedule = started();
    for day in [1, 2] {
        schedule.digest(&at(day * DAY), &items);
    }
    let [mail] = &drain(&mut schedule)[..] else {
        panic!("one message")
    };
    assert!(mail.contains("b/e0") && mail.contains("listed here: 490"));
}

#[test]
fn events_wait_while_the_outbox_is_full() {
    let mut schedule = started();
    let items: Vec<_> = (0..=MESSAGES_MAX)
        .map(|id| item("recall", &id.to_string(), 0))
        .collect();
    for mails in [MESSAGES_MAX, 1, 0] {
        schedule.alert(&at(1), &items);
        assert_eq!(drain(&mut schedule).len(), mails);
    }
}

#[test]
fn erased_text_is_removed_from_queued_messages() {
    let mut schedule = started();
    schedule.alert(&at(1), &[item("recall", "a", 0)]);
    schedule.outbox.redact("outdated", |_| Some(Vec::new()));
    assert!(!json!(schedule).to_string().contains("Secret"));
    schedule.outbox.redact("outdated", |_| None);
    assert!(drain(&mut schedule)[0].contains("that we use or consider\n  | outdated\n"));
}

#[test]
fn untrusted_text_cannot_forge_lines_or_links() {
    let mut item = item("report", "a", 0);
    let padding = "\u{2003}".repeat(80);
    let title = format!(
        "x\r\nA\u{2028}B{padding}ht\u{200b}tps://a.example \\\\host {}",
        "y".repeat(99)
    );
    item.title = Some(title.into());
    let text = body(&at(0).alert(&[&item]));
    let section = text.split("\n\n").nth(1).unwrap();
    let ours = section.lines().filter(|line| !line.starts_with("  | "));
    assert_eq!(ours.count(), 2, "{text}");
    assert!(
        text.contains("https[:]//a[.]example [\\][\\]host"),
        "{text}"
    );
    assert!(
        text.lines().all(|line| line.chars().count() <= 72),
        "{text}"
    );
}

#[test]
fn url_like_text_is_made_unclickable() {
    let mut item = item("report", "a", 0);
    let split = format!("{}@abc.evil.example", "a".repeat(63));
    let title = format!("Bürger:innen it@kreis.example search-ms:x WWW.1a.c%6Fm {split} z");
    item.title = Some(title.into());
    let text = body(&at(0).alert(&[&item]));
    let expected = "Bürger:innen it@kreis.example search-ms[:]x WWW[.]1a";
    assert!(text.contains(expected), "{text}");
    assert!(!text.contains("evil.example"), "{text}");
}

/// Sends a test message and returns the cause of the failure, if any.
async fn send(config: &Config, limit: Duration) -> Option<MailCause> {
    let result = match Relay::new(&Home::new("/"), config) {
        Ok(relay) => relay.send(&at(0).test(), STAFF, limit).await,
        Err(error) => Err(error),
    };
    result.err().map(|error| error.cause)
}

/// Returns the settings for a relay that runs `session` on its first connection.
fn relay(session: impl FnOnce(TcpStream) + Send + 'static) -> Config {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let mut config = config();
    config.mail.relay = listener.local_addr().unwrap().to_string();
    std::thread::spawn(move || session(listener.accept().unwrap().0));
    config
}

const PATIENCE: Duration = Duration::from_secs(400);

#[tokio::test]
async fn aborts_smtp_responses_that_never_finish() {
    let endless = relay(|mut stream| while stream.write_all(b"220-more\r\n").is_ok() {});
    assert_eq!(send(&endless, PATIENCE).await, Some(MailCause::Unreachable));
    let (disconnected, has_ended) = tokio::sync::oneshot::channel();
    let slow = relay(move |mut stream| {
        while stream.write_all(b"2").is_ok() {
            std::thread::sleep(Duration::from_millis(20));
        }
        disconnected.send(()).unwrap();
    });
    assert_eq!(
        send(&slow, Duration::from_millis(600)).await,
        Some(MailCause::Timeout)
    );
    let ended = tokio::time::timeout(PATIENCE, has_ended).await;
    assert!(ended.is_ok(), "the connection outlived its delivery");
}

#[tokio::test]
async fn stalled_recipient_is_a_refusal() {
    let mut config = relay(|mut stream| {
        stream.write_all(b"220 relay\r\n").unwrap();
        for line in BufReader::new(stream.try_clone().unwrap()).lines() {
            if line.is_ok_and(|line| line.starts_with("EHLO") || line.starts_with("MAIL")) {
                let _ = stream.write_all(b"250 ok\r\n");
            }
        }
    });
    config.mail.tls = false;
    assert_eq!(
        send(&config, Duration::from_secs(6)).await,
        Some(MailCause::Refused)
    );
}

/// Returns the settings for a relay that takes a message, and then runs `after_dot`.
fn taking_relay(after_dot: impl FnOnce(&mut TcpStream) + Send + 'static) -> Config {
    let mut config = relay(|mut stream| {
        let mut lines = BufReader::new(stream.try_clone().unwrap()).lines();
        for reply in ["220 relay", "250 hello", "250 from", "250 to", "354 go"] {
            write!(stream, "{reply}\r\n").unwrap();
            lines.next();
        }
        lines.any(|line| line.unwrap() == ".");
        after_dot(&mut stream);
    });
    config.mail.tls = false;
    config
}

#[tokio::test]
async fn relay_may_scan_a_message_for_longer_than_any_other_step() {
    const LIMIT: Duration = Duration::from_secs(3);
    let scanning = taking_relay(|stream| {
        std::thread::sleep(LIMIT);
        let _ = stream.write_all(b"250 queued\r\n");
    });
    assert_eq!(send(&scanning, LIMIT).await, None);
}

#[tokio::test]
async fn only_a_reply_makes_a_refusal() {
    let refusing = taking_relay(|stream| stream.write_all(b"554 virus\r\n").unwrap());
    assert_eq!(send(&refusing, PATIENCE).await, Some(MailCause::Refused));
    let cause = send(&taking_relay(|_| {}), PATIENCE).await;
    assert_eq!(cause.unwrap().as_str(), "unconfirmed");
}

#[tokio::test]
async fn password_is_never_sent_in_cleartext() {
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&file, "name:password").unwrap();
    let (sender, commands) = std::sync::mpsc::channel();
    let mut config = relay(move |mut stream| {
        stream.write_all(b"220 relay\r\n").unwrap();
        for line in BufReader::new(stream.try_clone().unwrap()).lines() {
            sender.send(line.unwrap()).unwrap();
            let _ = stream.write_all(b"250-relay\r\n250 AUTH PLAIN\r\n");
        }
    });
    config.mail.password_file = file.path().to_owned();
    assert_eq!(send(&config, PATIENCE).await, Some(MailCause::NoStarttls));
    let commands = spawn_blocking(|| commands.into_iter().collect::<Vec<_>>());
    assert_eq!(commands.await.unwrap(), ["EHLO kreis.example"]);
    config.mail.tls = false;
    assert_eq!(send(&config, PATIENCE).await, Some(MailCause::Cleartext));
}

#[test]
fn commands_for_a_system_service_have_sudo() {
    let alert = |home: &str| {
        let composer = Composer::new(&Home::new(home), &config(), Timestamp::from_seconds(MONDAY));
        body(&composer.alert(&[&item("withdrawn", "celle", 1)]))
    };

    let packaged = alert("/var/lib/kreisnetz@u");
    assert!(packaged.contains("sudo kreisnetz --home @u "), "{packaged}");
    let unpackaged = alert("/home/anna.muster/node");
    assert!(!unpackaged.contains("sudo"));
    assert!(
        unpackaged.contains("\n  kreisnetz --home /home/anna.muster/node "),
        "{unpackaged}"
    );
}
