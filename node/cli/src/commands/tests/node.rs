use insta::assert_snapshot;
use kreisnetz_api::health::CheckId;
use kreisnetz_api::i18n::{Installation, Language, msg};
use kreisnetz_api::{
    AnswerSource, ApiResponse, Check, ForeignHead, ForeignHeads, KeptFiles, KeysStatus, Members,
    NodeState, StatusData,
};
use serde_json::json;

use super::{county, moment, screen, wrap_response};
use crate::commands::status;
use crate::commands::status::monitoring::{self, Monitor};
use crate::render::screen::Screen;

/// Returns the status of a degraded node.
fn degraded() -> ApiResponse<StatusData> {
    let charter = json!({ "version": 1, "check_digits": "", "trustees": 0 });
    let ago = msg!("ago-days", count = 9_u64);
    let lag = Check::failed(CheckId::Lag, msg!("check-lag", ago), msg!("check-lag-hint"));
    let lost = Check::failed(
        CheckId::FilesLost,
        msg!("check-files_lost", files = "store.redb"),
        msg!("check-files_lost-hint"),
    );
    let data = json!({
        "state": "degraded",
        "version": "1.0.0",
        "uptime_s": 3 * 86_400 + 7,
        "publisher": county("luechow-dannenberg", "Lüchow-Dannenberg", "03354"),
        "network": { "id": "7".repeat(64), "name": "kreisnetz", "charter": charter },
        "peers": { "connected": 9, "known": 41, "cut_off": false },
        "catalog": { "epoch": 1, "seq": 17, "entries": 12, "records": 14, "issued": "2026-11-16T09:00:00Z", "held_by": 9 },
        "replica": { "revisions": {}, "publishers": 41, "entries": 1284, "records": 1400, "bytes": 1, "reconciled_at": "2026-11-23T12:59:18Z", "lag_s": 42 },
        "members": Members { admitted: 41, ..Members::default() },
        "inbox": {},
        "proposals": 0,
        "keys": KeysStatus {
            check_digits: "4821 0937 5520 1184 7702 3361 9048 2275".into(),
            ..KeysStatus::default()
        },
        "store": { "format": 1, "bytes": 1 },
        "backup": { "last_at": "2026-11-14T09:00:00Z" },
        "files": KeptFiles::default(),
        "checks": [lag, lost],
    });
    wrap_response(serde_json::from_value(data).unwrap())
}

#[test]
fn renders_status_in_both_languages() {
    assert_snapshot!(status::render(&degraded(), &screen(Language::English)));
    assert_snapshot!(status::render(&degraded(), &screen(Language::German)));
}

#[test]
fn accessible_mode_replaces_symbols_with_words() {
    let screen = Screen {
        accessible: true,
        color: true,
        ..screen(Language::German)
    };
    assert_snapshot!(status::render(&degraded(), &screen));
}

#[test]
fn stopped_node_shows_no_peers() {
    let mut stopped = degraded();
    stopped.source = AnswerSource::Store;
    stopped.data.state = NodeState::NotReady;
    stopped.data.uptime_s = None;
    let text = status::render(&stopped, &screen(Language::English));
    assert!(
        text.starts_with("not ready   Lüchow-Dannenberg (03354)   kreisnetz 1.0.0, not running\n"),
        "{text}"
    );
    assert!(
        text.contains("not connected, because the node is not running\n"),
        "{text}"
    );
}

#[test]
fn uses_colour_only_if_enabled() {
    let coloured = status::render(
        &degraded(),
        &Screen {
            color: true,
            ..screen(Language::English)
        },
    );
    assert!(
        coloured.contains("\u{1b}[33m!\u{1b}[0m the catalogs"),
        "{coloured}"
    );
    assert!(!status::render(&degraded(), &screen(Language::English)).contains('\u{1b}'));
}

fn alarmed() -> ApiResponse<StatusData> {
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
        withdrawn: vec!["falle".into()],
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
    let mut response = degraded();
    response.data.keys.foreign_heads = ForeignHeads {
        count: 40,
        listed: vec![merged, withheld],
        unsaved: 0,
    };
    response.data.checks = vec![Check::failed(
        CheckId::ForeignHead,
        msg!("check-foreign_head", count = 40_u64),
        msg!("check-foreign_head-hint"),
    )];
    response
}

#[test]
fn status_shows_changes_signed_by_another_node() {
    let text = status::render(&alarmed(), &screen(Language::English));
    let expected = "\
Heads signed elsewhere
  revision 18, dated 21 Nov 2026, seen on 22 Nov 2026
    foreign changes, now published: kuubu, falle (withdrawn) and 3 more
    superseded versions, saved under conflicts/: kuubu
  revision 18446744073709551615, dated 21 Nov 2026, seen on 22 Nov 2026
    its catalog has not been merged; what it changes is unknown
  not listed, between the first 16 and the last 16: 38
Health
";
    assert!(text.contains(expected), "{text}");
}

#[test]
fn status_warns_if_some_entries_were_not_saved() {
    let mut response = alarmed();
    response.data.keys.foreign_heads.unsaved = 1;
    let text = status::render(&response, &screen(Language::English));
    assert!(text.contains("not all saved"), "{text}");
}

#[test]
fn foreign_head_is_critical_for_monitoring() {
    let (line, code) = monitoring::line(
        Monitor::Nagios,
        "kreisnetz",
        Ok(&alarmed().data),
        Language::English,
        &Installation::default(),
    );
    assert_eq!(code, 2);
    for expected in [
        "kreisnetz acknowledge",
        "published: kuubu",
        "foreign_heads=40",
    ] {
        assert!(line.contains(expected), "{line}");
    }
}
