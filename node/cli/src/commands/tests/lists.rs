use std::collections::BTreeMap;

use insta::assert_snapshot;
use kreisnetz_api::InboxEvent;
use kreisnetz_api::InboxRef;
use kreisnetz_api::i18n::{Language, SuggestedCommand};
use kreisnetz_api::{
    ApiResponse, CompareData, FactValue, FileCounts, InboxData, InboxItem, MembershipBasis,
    SearchData, SearchHit, SearchRequest, ShowData, SigningHead, UntrustedText,
};
use kreisnetz_entries::vocabulary::State;
use kreisnetz_entries::vocabulary::TOPIC;

use super::{compare_row, county, entry, screen, terms, wrap_response};
use crate::commands::{compare, inbox, search, show};
use crate::render::page::Window;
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
        programme: None,
        in_document: Vec::new(),
        usage: Default::default(),
    };
    wrap_response(SearchData {
        with_files: 0,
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
        readme: None,
        update: None,
        first_file: None,
        entry,
        recalls: Vec::new(),
        other_recalls: Vec::new(),
        unresolved: Vec::new(),
        description: None,
        body: serde_json::Map::new(),
        contact: None,
        links: Vec::new(),
        files: Vec::new(),
        adopters_list: Vec::new(),
        tasks_list: Vec::new(),
        related_list: Vec::new(),
        reports_list: Vec::new(),
        ended_list: Vec::new(),
        costs: Default::default(),
        size: None,
        similar_list: Vec::new(),
        own_use: Default::default(),
        diff: None,
        releases: Vec::new(),
        pinned: None,
        withheld: None,
        signed,
        trust: kreisnetz_api::TrustChain {
            signing_key: "2".repeat(64),
            check_digits: "1234 5678".into(),
            basis: MembershipBasis::Trustee,
            vouchers: Vec::new(),
            charter_version: 1,
            charter_check_digits: "8765 4321".into(),
        },
        used_by: Vec::new(),
    })
}

fn hits(response: &ApiResponse<SearchData>, screen: &Screen) -> String {
    search::render(&SearchRequest::default(), &response.data, false, screen).text
}

fn view(response: &ApiResponse<ShowData>, screen: &Screen) -> String {
    let page = show::render(&response.data, false, Window::default(), screen);
    page.text + &page.footer
}

#[test]
fn weak_hits_appear_only_on_request_or_alone() {
    let screen = screen(Language::English);
    let mut data = search_response().data;
    data.related = data.items.split_off(1);
    let mut request = SearchRequest::default();
    assert_eq!(
        search::render(&request, &data, false, &screen)
            .references
            .len(),
        1
    );
    request.all = true;
    assert_eq!(
        search::render(&request, &data, false, &screen)
            .references
            .len(),
        3
    );

    data.items.clear();
    data.total = 0;
    let page = search::render(&SearchRequest::default(), &data, false, &screen);
    assert_eq!(page.references.len(), 2);
    assert!(
        page.footer.starts_with("No close hit. 2 expired"),
        "{page:?}"
    );
    assert!(page.footer.contains("kreisnetz new request"), "{page:?}");

    let pipe = Screen {
        is_terminal: false,
        ..screen.clone()
    };
    assert_eq!(search::render(&request, &data, false, &pipe).text, "");
}

#[test]
fn reader_is_not_told_to_publish_a_request() {
    let screen = screen(Language::English);
    let mut data = search_response().data;
    data.items.clear();
    data.total = 0;

    let page = search::render(&SearchRequest::default(), &data, true, &screen);
    assert!(page.footer.starts_with("No "), "{page:?}");
    assert!(!page.footer.contains("new request"), "{page:?}");
}

#[test]
fn long_row_is_wrapped_alike_with_and_without_colour() {
    let mut results = search_response();
    results.data.items[0].entry.title = "Ehrenamt ".repeat(11).into();
    results.data.items[0].entry.summary = Some("Ehrenamt ".repeat(16).into());
    let mut screen = screen(Language::German);
    let plain = hits(&results, &screen);
    assert_eq!(plain.matches("Ehrenamt").count(), 27, "{plain}");
    assert!(
        plain.lines().all(|line| line.chars().count() <= 80),
        "{plain}"
    );

    screen.color = true;
    let bold = hits(&results, &screen);
    assert_eq!(
        bold.replace("\u{1b}[1m", "").replace("\u{1b}[0m", ""),
        plain
    );
}

#[test]
fn description_cannot_hide_a_missing_licence() {
    let mut kuubu = kuubu(Language::English);
    kuubu.data.entry.licence = None;
    kuubu.data.description = Some("Text\n\u{a0} Licence   MIT".into());
    let text = view(&kuubu, &screen(Language::English));
    assert!(
        text.contains("\nLicence   MIT\n") && text.contains("\n  Licence   not stated"),
        "{text}"
    );
}

#[test]
fn search_results_are_tab_separated_when_piped() {
    let screen = Screen {
        is_terminal: false,
        ..screen(Language::German)
    };
    assert_eq!(
        hits(&search_response(), &screen),
        "uelzen/kuubu\tasset\t4\t2026-11-11T09:00:00Z\tfounding\tkuubu\n\
         vorpommern-greifswald/kuubu\tasset\t2\t2026-06-20T09:00:00Z\tfounding\tkuubu\n\
         bernkastel-wittlich/landraeume\tservice\t3\t2026-11-01T09:00:00Z\tfounding\tlandraeume\n"
    );
}

#[test]
fn accessible_row_has_no_symbols() {
    let mut results = search_response();
    results.data.items.truncate(1);
    results.data.total = 1;
    results.data.hidden_expired = 0;
    let screen = Screen {
        accessible: true,
        ..screen(Language::English)
    };
    assert_snapshot!(hits(&results, &screen));
}

#[test]
fn long_reference_is_not_truncated() {
    let mut results = search_response();
    let reference =
        "muehldorf-am-inn/a-very-long-slug-that-somebody-chose-for-a-guide-of-volunteers";
    results.data.items[0].entry.reference = reference.parse().unwrap();
    assert!(hits(&results, &screen(Language::German)).contains(reference));
}

#[test]
fn explains_empty_file_list() {
    let mut data = kuubu(Language::English).data;
    let screen = screen(Language::English);
    data.files.clear();
    let text = show::render_files(&data, &screen);
    assert!(
        text.contains("3 files") && text.contains("not available here"),
        "{text}"
    );
    data.entry.files = None;
    assert!(show::render_files(&data, &screen).ends_with("This entry has no files.\n"));
}

#[test]
fn does_not_suggest_reusing_a_discontinued_entry() {
    let mut kuubu = kuubu(Language::English);
    kuubu.data.entry.availability = Some(kreisnetz_entries::vocabulary::Availability::Joinable);
    assert!(view(&kuubu, &screen(Language::English)).contains("kreisnetz adopt "));
    kuubu.data.entry.state = Some(State::Discontinued);
    assert!(!view(&kuubu, &screen(Language::English)).contains("kreisnetz adopt "));
}

#[test]
fn renders_entry_in_both_languages() {
    assert_snapshot!(view(&kuubu(Language::English), &screen(Language::English)));
    assert_snapshot!(view(&kuubu(Language::German), &screen(Language::German)));
    let all = show::render_files(&kuubu(Language::English).data, &screen(Language::English));
    assert!(all.contains("3 files, 148 MB"), "{all}");
}

#[test]
fn strips_and_reports_control_characters() {
    let mut kuubu = kuubu(Language::English);
    kuubu.data.entry.title = "a\u{1b}[2Jb\u{202e}c\nd".into();
    kuubu.data.entry.licence = Some(UntrustedText::from("MIT\u{9b}31m\u{2066}"));
    kuubu.data.description = Some("one\u{1b}]0;x\u{7}\n\ntwo\u{200b}".into());
    let text = view(&kuubu, &screen(Language::English));
    assert!(text.starts_with("a[2Jbc d 2.4.0\n"), "{text}");
    assert!(text.contains("\none]0;x\n\ntwo\n"), "{text}");
    assert!(
        text.contains("! invisible characters were removed"),
        "{text}"
    );
    assert_eq!(kreisnetz_api::terminal::block(&text), text);

    let mut results = search_response();
    results.data.items[0].entry.title = "x\u{1b}[31m\ty\u{202e}".into();
    let piped = hits(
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

fn message(event: InboxEvent, id: &str, reference: &str) -> InboxItem {
    InboxItem {
        id: id.into(),
        event,
        reference: InboxRef::Entry(reference.parse().unwrap()),
        about: Some("luechow-dannenberg/nachnutzung-kuubu".parse().unwrap()),
        publisher: None,
        at: super::moment("2026-11-20T13:00:00Z"),
        title: Some("kuubu".into()),
        version_before: Some("2.1.0".into()),
        unresolved: None,
        browser_downloads: Vec::new(),
        folders: Vec::new(),
        dependents: Vec::new(),
        about_title: None,
        contact: None,
        more: 0,
        read: false,
        next: SuggestedCommand::new(["show", reference]),
    }
}

#[test]
fn renders_inbox_for_terminal_and_pipe() {
    let recall = message(
        InboxEvent::Recall { recall: None },
        "0a1b2c3d",
        "uelzen/kuubu",
    );
    let event = InboxEvent::NewVersion {
        version_after: Some("2.2.0".into()),
        release_notes: None,
    };
    let version = message(event, "4e5f6071", "coesfeld/landraeume");
    let data = wrap_response(InboxData {
        items: vec![recall, version],
        unread: 2,
        read: 0,
    });
    assert_snapshot!(inbox::render(&data.data, &screen(Language::English)).text);
    let pipe = Screen {
        is_terminal: false,
        ..screen(Language::German)
    };
    assert_eq!(
        inbox::render(&data.data, &pipe).text,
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
            "type",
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
    results.data.items[1].entry.freshness = kreisnetz_api::Freshness::Silent;
    let text = hits(&results, &pipe);
    let standings: Vec<_> = text
        .lines()
        .filter_map(|row| row.split('\t').nth(4))
        .collect();
    assert_eq!(standings, ["recalled", "silent", "founding"]);
    let page = search::render(&SearchRequest::default(), &results.data, false, &pipe);
    assert_eq!(
        page.footer,
        "3 of 170 (more: --offset 3). Details: kreisnetz show uelzen/kuubu"
    );
}
