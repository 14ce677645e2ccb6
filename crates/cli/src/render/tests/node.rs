use kreisnetz_api::i18n::Language;
use kreisnetz_api::{
    Answer, BackupStatus, CatalogStatus, Check, ForeignHead, ForeignHeads, Inbox, KeysStatus,
    Level, Members, Network, NodeState, PeerCounts, Replica, Source, StatusData, StoreStatus,
};

use super::{answer, county, moment, same, screen};
use crate::render::monitoring::{self, Monitor};
use crate::render::screen::Screen;
use crate::render::status;

fn degraded() -> Answer<StatusData> {
    let check = |id: &str, level, message: &str, hint: Option<&str>| {
        let hint = hint.map(Into::into);
        Check {
            id: id.into(),
            level,
            message: message.into(),
            hint,
        }
    };
    answer(StatusData {
        state: NodeState::Degraded,
        version: "1.0.0".into(),
        revision: None,
        uptime_s: Some(3 * 86_400 + 7),
        publisher: county("luechow-dannenberg", "Lüchow-Dannenberg", "03354"),
        network: Network {
            id: "7".repeat(64),
            name: "kreisnetz".into(),
            charter: kreisnetz_api::CharterStatus {
                version: 1,
                check_digits: String::new(),
                trustees: 0,
                needs_trustees: false,
            },
        },
        peers: PeerCounts {
            connected: 9,
            known: 41,
        },
        traffic: None,
        catalog: CatalogStatus {
            epoch: 1,
            seq: 17,
            entries: 12,
            issued: Some(moment("2026-11-16T09:00:00Z")),
            held_by: Some(9),
        },
        replica: Replica {
            publishers: 41,
            entries: 1284,
            bytes: 1,
            reconciled_at: Some(moment("2026-11-23T12:59:18Z")),
            lag_s: Some(42),
        },
        members: Members {
            admitted: 41,
            pending: 0,
            ..Members::default()
        },
        inbox: Inbox { unread: None },
        proposals: Some(0),
        keys: KeysStatus {
            check_digits: "4821 0937 5520 1184 7702 3361 9048 2275".into(),
            ..KeysStatus::default()
        },
        store: StoreStatus {
            format: 1,
            bytes: 1,
            free_bytes: None,
        },
        backup: BackupStatus {
            last_at: Some(moment("2026-11-14T09:00:00Z")),
            age_s: None,
        },
        checks: vec![
            check("no_peers", Level::Ok, "no fault found", None),
            check(
                "lag",
                Level::Warning,
                "last compared 9 days ago",
                Some("kreisnetz peers"),
            ),
            check("from_tomorrow", Level::Error, "told", None),
        ],
    })
}

#[test]
fn renders_status_in_both_languages() {
    same(
        &status::text(&degraded(), &screen(Language::English)),
        "\
degraded   Lüchow-Dannenberg (03354)   kreisnetz 1.0.0, up 3 days
  Digits    4821 0937 5520 1184 7702 3361 9048 2275
  Network   9 peers
  Catalog   epoch 1, seq 17, 12 entries, signed on 16 Nov 2026
  Current   on 9 other nodes
  Replica   1,284 entries of 41 publishers, reconciled 42 s ago
  Members   41 admitted, 0 pending
Health
  ! lag: last compared 9 days ago → kreisnetz peers
  ✗ from_tomorrow: told
",
    );
    same(
        &status::text(&degraded(), &screen(Language::German)),
        "\
eingeschränkt   Lüchow-Dannenberg (03354)   kreisnetz 1.0.0, seit 3 Tagen
  Prüfziffern  4821 0937 5520 1184 7702 3361 9048 2275
  Netz         9 Knoten verbunden
  Katalog      Epoche 1, Nr. 17, 12 Einträge, signiert am 16.11.2026
  Aktuell      auf 9 anderen Knoten
  Bestand      1\u{a0}284 Einträge von 41 Anbietern, abgeglichen vor 42 s
  Mitglieder   41 aufgenommen, 0 im Aufnahmeverfahren
Prüfungen
  ! lag: last compared 9 days ago → kreisnetz peers
  ✗ from_tomorrow: told
",
    );
}

#[test]
fn accessible_status_replaces_symbols_with_words() {
    let screen = Screen {
        accessible: true,
        color: true,
        ..screen(Language::German)
    };
    same(
        &status::text(&degraded(), &screen),
        "\
Status: eingeschränkt
Kreis: Lüchow-Dannenberg (03354)
Programm: kreisnetz 1.0.0, seit 3 Tagen
Prüfziffern: 4821 0937 5520 1184 7702 3361 9048 2275
Netz: 9 Knoten verbunden
Katalog: Epoche 1, Nr. 17, 12 Einträge, signiert am 16.11.2026
Aktuell: auf 9 anderen Knoten
Bestand: 1\u{a0}284 Einträge von 41 Anbietern, abgeglichen vor 42 s
Mitglieder: 41 aufgenommen, 0 im Aufnahmeverfahren
Prüfungen
Warnung: lag: last compared 9 days ago
Siehe: kreisnetz peers
Fehler: from_tomorrow: told
",
    );
}

#[test]
fn stopped_node_shows_no_peers() {
    let mut stopped = degraded();
    stopped.source = Source::Store;
    stopped.data.state = NodeState::NotReady;
    stopped.data.uptime_s = None;
    let text = status::text(&stopped, &screen(Language::English));
    assert!(
        text.starts_with("not ready   Lüchow-Dannenberg (03354)   kreisnetz 1.0.0, not running\n"),
        "{text}"
    );
    assert!(
        text.contains("not connected, because the node does not run\n"),
        "{text}"
    );
}

#[test]
fn uses_colour_only_if_enabled() {
    let coloured = status::text(
        &degraded(),
        &Screen {
            color: true,
            ..screen(Language::English)
        },
    );
    assert!(coloured.contains("\u{1b}[33m!\u{1b}[0m lag"), "{coloured}");
    assert!(!status::text(&degraded(), &screen(Language::English)).contains('\u{1b}'));
}

fn alarmed() -> Answer<StatusData> {
    let merged = ForeignHead {
        epoch: 1,
        seq: 18,
        digest: "4".repeat(64),
        issued: moment("2026-11-21T12:00:00Z"),
        seen: moment("2026-11-22T12:00:00Z"),
        merged: true,
        skipped: 0,
        changed: vec!["kuubu".into(), "falle".into()],
        changed_count: 5,
        withdrawn: Vec::new(),
        recalled: vec!["falle".into()],
        lost: vec!["kuubu".into()],
        lost_count: 1,
    };
    let withheld = ForeignHead {
        seq: u64::MAX,
        merged: false,
        changed: Vec::new(),
        changed_count: 0,
        lost: Vec::new(),
        lost_count: 0,
        ..merged.clone()
    };
    let mut answer = degraded();
    answer.data.keys.foreign_heads = ForeignHeads {
        count: 40,
        listed: vec![merged, withheld],
        unsaved: 0,
    };
    answer.data.checks = vec![Check {
        id: "foreign_head".into(),
        level: Level::Warning,
        message: "stolen?".into(),
        hint: Some("otherwise: kreisnetz acknowledge".into()),
    }];
    answer
}

#[test]
fn foreign_heads_are_listed_with_their_changes() {
    let text = status::text(&alarmed(), &screen(Language::English));
    let expected = "\
Heads signed elsewhere
  epoch 1, seq 18, dated 21 Nov 2026, seen on 22 Nov 2026
    foreign changes, now published: kuubu, falle (RECALLED) and 3 more
    superseded versions, saved under conflicts/: kuubu
  epoch 1, seq 18446744073709551615, dated 21 Nov 2026, seen on 22 Nov 2026
    its catalog has not been merged; what it changes is unknown
  not listed, between the first 16 and the last 16: 38
Health
";
    assert!(text.contains(expected), "{text}");
}

#[test]
fn unsaved_entries_are_not_reported_as_saved() {
    let mut answer = alarmed();
    answer.data.keys.foreign_heads.unsaved = 1;
    let text = status::text(&answer, &screen(Language::English));
    assert!(text.contains("not all saved"), "{text}");
}

#[test]
fn monitoring_reports_foreign_heads() {
    let (line, code) = monitoring::line(Monitor::Nagios, Ok(&alarmed().data), Language::English);
    assert_eq!(code, 1);
    for expected in [
        "kreisnetz acknowledge",
        "published: kuubu",
        "foreign_heads=40",
    ] {
        assert!(line.contains(expected), "{line}");
    }
}
