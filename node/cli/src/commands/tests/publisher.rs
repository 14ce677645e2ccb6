use insta::assert_snapshot;
use kreisnetz_api::i18n::Language;
use kreisnetz_api::{
    AdmissionPath, AdmissionRule, ApiResponse, ConflictHead, ConflictInfo, HeadInfo, HeadLink,
    PublisherData,
};

use super::{county, moment, screen, wrap_response};
use crate::commands::list::publisher;
use crate::render::screen::Screen;

const DIGITS: &str = "4821 0937 5520 1184 7702 3361 9048 2275";

fn head(seq: u64, link: HeadLink) -> HeadInfo {
    HeadInfo {
        epoch: 1,
        seq,
        digest: "4".repeat(64),
        prev: None,
        issued: moment("2026-11-21T12:00:00Z"),
        count: 12,
        link,
        received_unix_ms: None,
        heard_unix_ms: None,
    }
}

fn forked() -> ApiResponse<PublisherData> {
    let conflicting = |digit: &str| ConflictHead {
        digest: digit.repeat(64),
        issued: moment("2026-11-21T12:00:00Z"),
    };
    wrap_response(PublisherData {
        has_left: false,
        silent_since: None,
        publisher: county("uelzen", "Uelzen", "03360"),
        check_digits: DIGITS.into(),
        path: AdmissionPath {
            rule: AdmissionRule::Founding,
            vouchers: Vec::new(),
            standing: None,
            lacks: Vec::new(),
        },
        heads: vec![
            head(17, HeadLink::Linked),
            head(16, HeadLink::Gap),
            head(14, HeadLink::Oldest),
        ],
        rivals: Vec::new(),
        conflict: Some(ConflictInfo {
            epoch: 1,
            seq: 17,
            heads: ["8", "9"].map(conflicting),
        }),
    })
}

#[test]
fn displays_publisher_whose_catalog_has_forked() {
    let mut response = forked();
    response.data.publisher.admission = kreisnetz_api::Admission::Admitted;
    assert_snapshot!(publisher::render(&response, &screen(Language::English)));
}

#[test]
fn catalog_history_keeps_its_columns_when_piped() {
    let piped = Screen {
        is_terminal: false,
        ..screen(Language::German)
    };
    let text = publisher::render(&forked(), &piped);
    assert!(
        text.contains("16  21.11.2026          12  Lücke\n"),
        "{text}"
    );
}

#[test]
fn catalog_history_says_why_the_numbers_start_again() {
    let mut response = forked();
    response.data.heads = [1, 1].map(|seq| head(seq, HeadLink::First)).into();
    let text = publisher::render(&response, &screen(Language::English));
    assert_eq!(text.matches("first after recovering").count(), 1, "{text}");
}
