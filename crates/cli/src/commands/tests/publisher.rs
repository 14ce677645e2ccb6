use insta::assert_snapshot;
use kreisnetz_api::i18n::Language;
use kreisnetz_api::{
    AdmissionPath, AdmissionRule, Answer, ConflictHead, ConflictNote, HeadLink, HeadNote,
    PublisherData,
};

use super::{answer, county, moment, screen};
use crate::commands::publisher;
use crate::render::screen::Screen;

const DIGITS: &str = "4821 0937 5520 1184 7702 3361 9048 2275";

fn head(seq: u64, link: HeadLink) -> HeadNote {
    HeadNote {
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

fn forked() -> Answer<PublisherData> {
    let conflicting = |digit: &str| ConflictHead {
        digest: digit.repeat(64),
        issued: moment("2026-11-21T12:00:00Z"),
    };
    answer(PublisherData {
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
        conflict: Some(ConflictNote {
            epoch: 1,
            seq: 17,
            heads: ["8", "9"].map(conflicting),
        }),
    })
}

#[test]
fn shows_heads_and_the_conflicting_pair() {
    let mut answer = forked();
    answer.data.publisher.admission = kreisnetz_api::Admission::Admitted;
    assert_snapshot!(publisher::text(&answer, &screen(Language::English)));
}

#[test]
fn piped_heads_are_separated_by_tabs() {
    let piped = Screen {
        is_terminal: false,
        ..screen(Language::German)
    };
    let text = publisher::text(&forked(), &piped);
    assert!(
        text.contains("16\t1\t2026-11-21T12:00:00Z\t12\tgap\n"),
        "{text}"
    );
}
