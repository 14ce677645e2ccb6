use std::collections::BTreeMap;

use insta::assert_snapshot;
use kreisnetz_api::i18n::Language;
use kreisnetz_api::{
    ApiResponse, CompareData, FacetValue, FactValue, FileCounts, InboxData, InboxItem, InboxKind,
    SearchData, SearchHit, ShowData, SigningHead, UntrustedText,
};
use kreisnetz_entries::vocabulary::State;
use kreisnetz_entries::vocabulary::TOPIC;

use super::{compare_row, county, entry, screen, terms, wrap_response};
use crate::commands::{compare, inbox, search, show};
use crate::render::screen::Screen;

fn search_response() -> ApiResponse<SearchData> {
    let entries = [
        entry(
            county("uelzen", "Uelzen", "03360"),
            "kuubu",
            "asset",
            4,
            "2026-11-11T09:00:00Z",
        ),
        entry(
            county("vorpommern-greifswald", "Vorpommern-Greifswald", "13075"),
            "kuubu",
            "asset",
            2,
            "2026-06-20T09:00:00Z",
        ),
        entry(
            county("bernkastel-wittlich", "Bernkastel-Wittlich", "07231"),
            "landraeume",
            "service",
            3,
            "2026-11-01T09:00:00Z",
        ),
    ];
    let hit = |(rank, entry)| SearchHit {
        marks: Vec::new(),
        entry,
        rank,
        score: 1.0,
        snippet: None,
        in_document: Vec::new(),
        usage: Default::default(),
    };
    wrap_response(SearchData {
        task: None,
        related: Vec::new(),
        query: "ehrenamtlich".into(),

        words: vec!["ehrenamtlich".into()],
        corrections: Vec::new(),
        filters: BTreeMap::new(),
        total: 3,
        hidden_expired: 2,
        catalogs: 41,
        took_ms: 4,
        facets: BTreeMap::new(),
        items: (1..).zip(entries).map(hit).collect(),
    })
}

fn kuubu(language: Language) -> ApiResponse<ShowData> {
    let mut entry = entry(
        county("uelzen", "Uelzen", "03360"),
        "kuubu",
        "asset",
        4,
        "2026-11-11T09:00:00Z",
    );
    entry.lang = language.tag().to_owned();
    entry.title = match language {
        Language::English => "kuubu: a portal for sharing knowledge and skills".into(),
        Language::German => "kuubu: Portal zur Vermittlung von Wissen und Fähigkeiten".into(),
    };
    entry.adopters.on_the_way = 1;
    entry.files = Some(FileCounts {
        count: 3,
        bytes: 148_000_000,
        held_bytes: 0,
    });

    let signed = SigningHead {
        epoch: 1,
        seq: 21,
        prev: None,
        root: "2".repeat(64),
        issued: super::moment("2026-11-11T09:00:00Z"),
    };

    wrap_response(ShowData {
        update: None,
        entry,
        recalls: Vec::new(),
        other_recalls: Vec::new(),
        unresolved: Vec::new(),
        description: None,
        body: serde_json::Map::new(),
        contact: None,
        links: Vec::new(),
        files: Vec::new(),
        copies: Some(kreisnetz_api::Copies {
            confirmed: 6,
            checked: "2026-11-23T09:00:00Z".parse().unwrap(),
        }),
        adopters_list: Vec::new(),
        tasks_list: Vec::new(),
        related_list: Vec::new(),
        reports_list: Vec::new(),
        ended_list: Vec::new(),
        costs: Default::default(),
        size: None,
        similar_list: Vec::new(),
        diff: None,
        versions: Vec::new(),
        signed,
        trust: kreisnetz_api::TrustChain {
            signing_key: "2".repeat(64),
            check_digits: "1234 5678".into(),
            basis: "trustee".into(),
            vouchers: Vec::new(),
            charter_version: 1,
            charter_check_digits: "8765 4321".into(),
        },
        used_by: Vec::new(),
    })
}

#[test]
fn renders_search_in_both_languages() {
    assert_snapshot!(search::render(
        &search_response(),
        &screen(Language::English)
    ));
    assert_snapshot!(search::render(
        &search_response(),
        &screen(Language::German)
    ));
}

#[test]
fn search_results_are_tab_separated_when_piped() {
    let screen = Screen {
        is_terminal: false,
        ..screen(Language::German)
    };
    assert_eq!(
        search::render(&search_response(), &screen),
        "uelzen/kuubu\tasset\t4\t2026-11-11T09:00:00Z\tfounding\tkuubu\n\
         vorpommern-greifswald/kuubu\tasset\t2\t2026-06-20T09:00:00Z\tfounding\tkuubu\n\
         bernkastel-wittlich/landraeume\tservice\t3\t2026-11-01T09:00:00Z\tfounding\tlandraeume\n"
    );
}

#[test]
fn accessible_search_output_has_one_value_per_line() {
    let mut results = search_response();
    results.data.items.truncate(1);
    results.data.total = 1;
    results.data.hidden_expired = 0;
    let screen = Screen {
        accessible: true,
        ..screen(Language::English)
    };
    assert_snapshot!(search::render(&results, &screen));
}

#[test]
fn long_reference_is_not_truncated() {
    let mut results = search_response();
    let reference =
        "muehldorf-am-inn/a-very-long-slug-that-somebody-chose-for-a-guide-of-volunteers";
    results.data.items[0].entry.reference = reference.into();
    assert!(search::render(&results, &screen(Language::German)).contains(reference));
}

#[test]
fn shows_facets_for_many_hits() {
    let mut results = search_response();
    let counts = |values: &[(&str, u64)]| {
        values
            .iter()
            .map(|(value, count)| FacetValue {
                value: (*value).into(),
                count: *count,
            })
            .collect()
    };
    results.data.facets = BTreeMap::from([
        ("kind".into(), counts(&[("asset", 14), ("service", 6)])),
        (
            "topic".into(),
            counts(&[
                ("mobility", 9),
                ("community", 6),
                ("family-youth", 4),
                ("administration", 1),
                ("safety", 1),
            ]),
        ),
        ("land".into(), counts(&[("03", 20)])),
        (
            "min_adopters".into(),
            counts(&[("1", 12), ("2", 5), ("3", 5), ("5", 1)]),
        ),
    ]);
    assert!(
        !search::render(&results, &screen(Language::German)).contains("--kind"),
        "no facets for only three hits"
    );
    results.data.total = 20;
    let text = search::render(&results, &screen(Language::German));
    let block = text.split_once("Eingrenzen").unwrap().1;
    assert_snapshot!(block);
    assert!(
        text.lines().all(|line| line.chars().count() <= 80),
        "{text}"
    );
    let accessible = search::render(
        &results,
        &Screen {
            accessible: true,
            ..screen(Language::English)
        },
    );
    assert!(
        accessible.contains("\n--kind: asset, service\n"),
        "{accessible}"
    );
    results.data.filters = [("kind".to_owned(), serde_json::json!(["asset"]))].into();
    assert!(
        !search::render(&results, &screen(Language::English)).contains("--kind"),
        "an active filter is not offered again"
    );
}

#[test]
fn search_results_are_limited_to_the_terminal_height() {
    let mut results = search_response();
    results.data.items[0].entry.title = "Ehrenamt ".repeat(10).into();
    results.data.items = vec![results.data.items[0].clone(); 20];
    results.data.total = 20;
    for (height, listed) in [(5, 3), (24, 8), (25, 9), (40, 16)] {
        for color in [false, true] {
            let screen = Screen {
                height: Some(height),
                color,
                ..screen(Language::German)
            };
            let text = search::render(&results, &screen);
            assert_eq!(text.lines().count(), 2 * listed + 6, "{text}");
            assert!(text.contains(&format!("--offset {listed}\n")), "{text}");
        }
    }
}

#[test]
fn related_entries_follow_one_line() {
    let mut results = search_response();
    results.data.related = std::mem::take(&mut results.data.items);
    results.data.total = 0;
    let text = search::render(&results, &screen(Language::English));
    let lines: Vec<&str> = text.lines().collect();
    assert!(lines[0].starts_with("No close hit for"), "{text}");
    assert!(lines[1].starts_with("---"), "{text}");
    assert!(lines[2].starts_with("1   "), "{text}");
    assert!(!text.contains("0 hits"), "{text}");
}

#[test]
fn empty_result_shows_hint() {
    let mut results = search_response();
    results.data.items.clear();
    results.data.total = 0;
    results.data.hidden_expired = 0;
    results.data.words.clear();
    results.data.query.clear();
    results.data.filters = [("kind".to_owned(), serde_json::json!(["asset"]))].into();
    assert_eq!(
        search::render(&results, &screen(Language::English)),
        "0 hits in 41 catalogs, 4 ms\nNext: leave out a filter, or add --all for expired entries\n"
    );
    assert_eq!(
        search::render(
            &results,
            &Screen {
                is_terminal: false,
                ..screen(Language::English)
            }
        ),
        ""
    );
}

#[test]
fn explains_empty_file_list() {
    let mut data = kuubu(Language::English).data;
    let screen = screen(Language::English);
    data.files.clear();
    let text = show::render_files(&data, &screen);
    assert!(
        text.contains("6 confirmed copies") && text.contains("not available here"),
        "{text}"
    );
    data.entry.files = None;
    assert!(show::render_files(&data, &screen).ends_with("This entry has no files.\n"));
}

#[test]
fn does_not_suggest_reusing_a_discontinued_entry() {
    let mut kuubu = kuubu(Language::English);
    kuubu.data.entry.state = Some(State::Discontinued);
    assert!(!show::render(&kuubu, &screen(Language::English)).contains("kreisnetz adopt "));
}

#[test]
fn renders_entry_in_both_languages() {
    assert_snapshot!(show::render(
        &kuubu(Language::English),
        &screen(Language::English)
    ));
    assert_snapshot!(show::render(
        &kuubu(Language::German),
        &screen(Language::German)
    ));
    let all = show::render_files(&kuubu(Language::English).data, &screen(Language::English));
    assert!(
        all.contains("3 files, 148 MB, 6 confirmed copies (23 Nov 2026)"),
        "{all}"
    );
}

#[test]
fn strips_and_reports_control_characters() {
    let mut kuubu = kuubu(Language::English);
    kuubu.data.entry.title = "a\u{1b}[2Jb\u{202e}c\nd".into();
    kuubu.data.entry.licence = Some(UntrustedText::from("MIT\u{9b}31m\u{2066}"));
    kuubu.data.description = Some("one\u{1b}]0;x\u{7}\n\ntwo\u{200b}".into());
    let text = show::render_full(&kuubu, &screen(Language::English));
    assert!(text.contains("   a[2Jbc d\n"), "{text}");
    assert!(text.contains("  one]0;x\n\n  two\n"), "{text}");
    assert!(
        text.contains("! invisible characters were removed"),
        "{text}"
    );
    assert_eq!(kreisnetz_api::terminal::block(&text), text);

    let mut results = search_response();
    results.data.items[0].entry.title = "x\u{1b}[31m\ty\u{202e}".into();
    let piped = search::render(
        &results,
        &Screen {
            is_terminal: false,
            ..screen(Language::English)
        },
    );
    assert!(
        piped.starts_with("uelzen/kuubu\tasset\t4\t2026-11-11T09:00:00Z\tfounding\tx[31m y\n"),
        "{piped}"
    );
}

fn message(what: InboxKind, id: &str, reference: &str) -> InboxItem {
    InboxItem {
        id: id.into(),
        what,
        charter: None,
        reference: reference.into(),
        about: Some("luechow-dannenberg/nachnutzung-kuubu".into()),
        publisher: None,
        at: super::moment("2026-11-20T13:00:00Z"),
        title: Some("kuubu".into()),
        version_before: Some("2.1.0".into()),
        version_after: None,
        release_notes: None,
        recall: None,
        unresolved: None,
        about_title: None,
        contact: None,
        successor: None,
        text: None,
        stage: None,
        reason: None,
        other_users: Vec::new(),
        problems: Vec::new(),
        more: 0,
        read: false,
        next: format!("kreisnetz show {reference}"),
    }
}

#[test]
fn renders_inbox_for_terminal_and_pipe() {
    let recall = InboxItem {
        reason: Some("recall".into()),
        ..message(InboxKind::Recall, "0a1b2c3d", "uelzen/kuubu")
    };
    let version = InboxItem {
        version_after: Some("2.2.0".into()),
        ..message(InboxKind::NewVersion, "4e5f6071", "coesfeld/landraeume")
    };
    let data = wrap_response(InboxData {
        items: vec![recall, version],
        unread: 2,
        read: 0,
    });
    assert_snapshot!(inbox::render(&data, &screen(Language::English)));
    let pipe = Screen {
        is_terminal: false,
        ..screen(Language::German)
    };
    assert_eq!(
        inbox::render(&data, &pipe),
        "0a1b2c3d\trecall\tuelzen/kuubu\t2.1.0 recall\t2026-11-20T13:00:00Z\tkuubu\n\
         4e5f6071\tnew_version\tcoesfeld/landraeume\t2.1.0 2.2.0\t2026-11-20T13:00:00Z\tkuubu\n"
    );
}

#[test]
fn comparison_table_matches_the_snapshot() {
    let entries = [
        entry(
            county("uelzen", "Uelzen", "03360"),
            "kuubu",
            "asset",
            4,
            "2026-11-11T09:00:00Z",
        ),
        entry(
            county("coesfeld", "Coesfeld", "05558"),
            "hilfe",
            "service",
            2,
            "2026-06-20T09:00:00Z",
        ),
    ];
    let rows = vec![
        compare_row(
            "kind",
            ["asset", "service"].map(|kind| Some(FactValue::Kind(kind.to_owned()))),
        ),
        compare_row("year", [Some(FactValue::Price(super::price())), None]),
        compare_row(
            "tasks",
            [terms(&TOPIC, &["community"]), terms(&TOPIC, &["mobility"])],
        ),
    ];
    let data = wrap_response(CompareData {
        items: entries.to_vec(),
        rows,
        equal: 7,
    });
    assert_snapshot!(compare::render(&data, &screen(Language::German)));
}

#[test]
fn piped_search_results_include_status_and_pagination() {
    let pipe = Screen {
        is_terminal: false,
        ..screen(Language::English)
    };
    let mut results = search_response();
    results.data.total = 170;
    results.data.items[0].entry.recalled = true;
    results.data.items[0].entry.freshness = kreisnetz_api::Freshness::Withdrawn;
    results.data.items[1].entry.freshness = kreisnetz_api::Freshness::Silent;
    let text = search::render(&results, &pipe);
    let standings: Vec<_> = text
        .lines()
        .filter_map(|row| row.split('\t').nth(4))
        .collect();
    assert_eq!(standings, ["recalled", "silent", "founding"]);
    assert_eq!(
        search::pipe_notes(&results.data, &pipe),
        "3 of 170 are listed; to go on: --offset 3\n2 expired hidden: --all\n"
    );
    results.data.total = 3;
    results.data.hidden_expired = 0;
    assert_eq!(search::pipe_notes(&results.data, &pipe), "");
}
