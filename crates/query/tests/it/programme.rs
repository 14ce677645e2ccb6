//! Strategies, support matching, expiring entries and programme comparisons.

use kreisnetz_api::failure::ErrorCode;
use kreisnetz_api::i18n::Language;
use kreisnetz_api::{
    CompareRequest, Freshness, InboxKind, InboxRequest, SearchRequest, ShowData, ShowRequest,
};
use kreisnetz_cli::render::screen::Screen;
use serde_json::{Value, json};

use kreisnetz_testworld::entries::{county, kuubu, matched_request, pilot_of, put, strategy_with};
use kreisnetz_testworld::world::{COESFELD, LUECHOW, UELZEN, World, references};

fn show(world: &World, reference: &str) -> ShowData {
    let request = ShowRequest {
        reference: reference.to_owned(),
        lang: Some("de".to_owned()),
        diff: false,
    };
    world.view(3).show(&request).unwrap().data
}

fn found(world: &World, days: u64, request: SearchRequest) -> (Vec<String>, u64) {
    let response = world.view(days).search(&request).unwrap();
    (
        references(&response)
            .into_iter()
            .map(str::to_owned)
            .collect(),
        response.data.hidden_expired,
    )
}

fn base(kind: &str, title: &str, state: &str, body: Value) -> Value {
    json!({
        "kind": kind, "title": { "de": title }, "summary": { "de": "Ein Eintrag, wie ihn ein Landkreis schreiben würde." },
        "topics": ["mobility"], "state": state, "body": body,
    })
}

fn offer(until: &str, forms: &[&str]) -> Value {
    base(
        "support-offer",
        "Hospitation: Bürgerbusse planen",
        "open",
        json!({ "forms": forms, "cost": "free", "valid_until": until }),
    )
}

fn request(until: &str) -> Value {
    let body =
        json!({ "forms": ["shadowing"], "need": { "de": "Ein Tag vor Ort." }, "deadline": until });
    base(
        "support-request",
        "Gesucht: Erfahrung mit Bürgerbussen",
        "open",
        body,
    )
}

fn programme(title: &str, terms: Value) -> Value {
    let body = json!({
        "authority": "notice", "funder": { "name": "BMEL (BULE)", "level": "federal" },
        "target": { "text": { "de": "Ländliche Landkreise" }, "levels": ["county"] }, "terms": terms,
        "focus": [{ "de": "Dienste" }], "duties": { "transfer": "required", "open_source": "unknown" }, "source": "https://www.bmel.de/",
    });
    base("programme", title, "ended", body)
}

#[test]
fn strategy_document_lists_actions_and_related_entries() {
    let mut world = World::new(COESFELD, &[UELZEN, COESFELD]);
    world.publish(UELZEN, vec![kuubu("2.1.0")]);
    let kuubu = world.entry_ref(UELZEN, "kuubu");
    let strategy = base(
        "strategy",
        "Digitalisierungsstrategie",
        "draft",
        json!({
            "period": { "from": "2024-01-01" },
            "goals": [{ "id": "z1", "title": { "de": "Ehrenamt findet Nachwuchs" }, "topics": ["community"] }],
        }),
    );
    let measure = json!({ "id": "m1", "goals": ["z1"], "title": { "de": "kuubu vorstellen" }, "state": "running", "budget": 2_000_000 });
    world.publish(
        UELZEN,
        vec![strategy_with("strategie", &strategy, &measure, &kuubu)],
    );
    let strategy = world
        .entry_ref(UELZEN, "strategie")
        .with_part(Some("m1".to_owned()));
    let pilot = base(
        "pilot",
        "Erprobung",
        "running",
        json!({
            "period": { "from": "2026-01-01" }, "question": { "de": "Hilft es?" },
            "metrics": [{ "name": { "de": "Anfragen" }, "unit": "je Woche", "baseline": "2" }],
        }),
    );
    world.publish(
        UELZEN,
        vec![pilot_of("erprobung", &pilot, &kuubu, &strategy)],
    );

    let data = show(&world, "uelzen/strategie");
    let measure = &data.measures_list[0];
    assert_eq!(
        (
            measure.id.as_str(),
            measure.state.as_str(),
            measure.budget_cents
        ),
        ("m1", "running", Some(2_000_000))
    );
    let refs: Vec<_> = measure
        .refs
        .iter()
        .map(|to| {
            (
                to.reference.as_str(),
                to.kind.as_deref(),
                to.state.as_deref(),
            )
        })
        .collect();
    assert_eq!(
        refs,
        [
            ("uelzen/kuubu", Some("asset"), Some("operation")),
            ("uelzen/erprobung", Some("pilot"), Some("running"))
        ]
    );
    assert!(show(&world, "uelzen/kuubu").measures_list.is_empty());

    world.withdraw(UELZEN, "kuubu", "mistake");
    let data = show(&world, "uelzen/strategie");
    assert_eq!(
        (
            data.measures_list[0].refs[0].reference.as_str(),
            data.measures_list[0].refs[0].kind.clone()
        ),
        ("uelzen/kuubu", None)
    );
}

#[test]
fn support_requests_are_matched_with_suitable_offers() {
    let mut world = World::new(COESFELD, &[UELZEN, COESFELD, LUECHOW]);
    let mut elsewhere = offer("2027-06-30", &["shadowing"]);
    elsewhere["body"]["laender"] = json!(["05"]);
    let mut other_field = offer("2027-06-30", &["shadowing"]);
    other_field["title"] = json!({ "de": "Hospitation: Radwege planen" });
    let mut paused = offer("2027-06-30", &["shadowing"]);
    paused["state"] = json!("paused");
    world.publish(
        UELZEN,
        vec![
            put("passt", &offer("2027-06-30", &["shadowing", "mentoring"])),
            put("andere-form", &offer("2027-06-30", &["training"])),
            put("anderes-land", &elsewhere),
            put("anderes-thema", &other_field),
            put("pausiert", &paused),
        ],
    );
    world.publish(LUECHOW, vec![put("suche", &request("2027-03-31"))]);
    let data = show(&world, "luechow-dannenberg/suche");
    let matches: Vec<_> = data
        .matches_list
        .iter()
        .map(|found| (found.reference.as_str(), found.forms.join(" ")))
        .collect();
    assert_eq!(
        matches,
        [("uelzen/passt", "shadowing".to_owned())],
        "Lüchow-Dannenberg is in Niedersachsen"
    );
    let back: Vec<_> = show(&world, "uelzen/passt")
        .matches_list
        .into_iter()
        .map(|found| found.reference)
        .collect();
    assert_eq!(back, ["luechow-dannenberg/suche"]);
    assert!(show(&world, "uelzen/andere-form").matches_list.is_empty());
}

#[test]
fn inbox_lists_matching_support_offers_and_requests() {
    let mut world = World::new(COESFELD, &[UELZEN, COESFELD, LUECHOW]);
    let messages = |world: &World| -> Vec<(String, String, String)> {
        let items = world
            .view(3)
            .inbox(&InboxRequest {
                lang: Some("de".to_owned()),
            })
            .unwrap()
            .data
            .items;
        let support = items
            .into_iter()
            .filter(|item| item.what == InboxKind::Support);
        // The two requests also match each other.
        support
            .filter(|item| {
                item.reference != "luechow-dannenberg/suche"
                    || item.about.as_deref() != Some("coesfeld/gesucht")
            })
            .map(|item| {
                (
                    item.reference,
                    item.about.unwrap_or_default(),
                    item.stage.unwrap_or_default(),
                )
            })
            .collect()
    };
    let message = |reference: &str, about: &str, state: &str| {
        (reference.to_owned(), about.to_owned(), state.to_owned())
    };
    world.publish(
        COESFELD,
        vec![
            put("hospitation", &offer("2027-06-30", &["shadowing"])),
            put("gesucht", &request("2027-03-31")),
        ],
    );
    assert_eq!(messages(&world), [], "own offers do not match own requests");
    world.publish(LUECHOW, vec![put("suche", &request("2027-03-31"))]);
    assert_eq!(
        messages(&world),
        [message(
            "luechow-dannenberg/suche",
            "coesfeld/hospitation",
            ""
        )]
    );
    world.publish(
        UELZEN,
        vec![
            put("angebot", &offer("2027-06-30", &["shadowing"])),
            put("kurs", &offer("2027-06-30", &["training"])),
        ],
    );
    let mut both = messages(&world);
    both.sort();
    let from_uelzen = message("uelzen/angebot", "coesfeld/gesucht", "");
    assert_eq!(
        both,
        [
            message("luechow-dannenberg/suche", "coesfeld/hospitation", ""),
            from_uelzen.clone()
        ]
    );

    let mut agreed = request("2027-03-31");
    agreed["state"] = json!("agreed");
    let taken = world.entry_ref(COESFELD, "hospitation");
    world.publish(LUECHOW, vec![matched_request("suche", &agreed, &taken)]);
    let mut both = messages(&world);
    both.sort();
    assert_eq!(
        both,
        [
            message("luechow-dannenberg/suche", "coesfeld/hospitation", "agreed"),
            from_uelzen
        ]
    );

    let mut closed = request("2027-03-31");
    closed["state"] = json!("closed");
    world.publish(COESFELD, vec![put("gesucht", &closed)]);
    assert_eq!(messages(&world).len(), 1, "a closed request has no matches");
}

#[test]
fn search_hides_expired_entries_but_reports_their_number() {
    let mut world = World::new(COESFELD, &[UELZEN, COESFELD]);
    let course = base(
        "training",
        "Werkstatt",
        "open",
        json!({
            "provider": { "name": "Kreissportbund" }, "audience": ["volunteers"], "dates": [{ "on": "2026-11-22" }],
            "course": { "level": "basic", "format": "on-site", "hours": 6, "languages": ["de"] },
        }),
    );
    let mut open = programme("Aufruf", json!({ "projects": 3 }));
    open["state"] = json!("open");
    open["body"]["call"] = json!({ "closes": "2026-11-22" });
    let entries = [
        ("kurs", course),
        ("aufruf", open),
        ("angebot", offer("2026-11-22", &["advice"])),
        ("suche", request("2026-11-22")),
    ];
    world.publish(
        UELZEN,
        entries.iter().map(|(slug, root)| put(slug, root)).collect(),
    );
    assert_eq!(
        found(&world, 2, SearchRequest::default()).0.len(),
        4,
        "on the last day all are found"
    );
    assert_eq!(
        found(&world, 3, SearchRequest::default()),
        (Vec::new(), 4),
        "a day later all are hidden and counted"
    );
    let all = world
        .view(3)
        .search(&SearchRequest {
            all: true,
            ..Default::default()
        })
        .unwrap()
        .data
        .items;
    assert_eq!(
        all.iter()
            .filter(|hit| hit.entry.freshness == Freshness::Expired)
            .count(),
        4,
        "--all lists them as expired"
    );
    assert_eq!(
        show(&world, "uelzen/angebot").entry.freshness,
        Freshness::Expired
    );
}

#[test]
fn facet_counts_agree_with_filtered_results() {
    let mut world = World::new(COESFELD, &[UELZEN, COESFELD]);
    let offer = offer("2027-06-30", &["shadowing", "mentoring"]);
    world.publish(
        UELZEN,
        vec![
            kuubu("2.1.0"),
            put("angebot", &offer),
            put("slr", &programme("Programm", json!({ "projects": 7 }))),
        ],
    );
    let all = world
        .view(3)
        .search(&SearchRequest::default())
        .unwrap()
        .data;
    let mut seen = 0;
    for (facet, values) in &all.facets {
        for value in values {
            let facet = vec![format!("{facet}={}", value.value)];
            let request = SearchRequest {
                facet: facet.clone(),
                ..Default::default()
            };
            assert_eq!(
                world.view(3).search(&request).unwrap().data.total,
                value.count,
                "{facet:?}"
            );
            seen += 1;
        }
    }
    assert!(
        seen > 20
            && all.facets.contains_key("funder_level")
            && all.facets.contains_key("support_form"),
        "{seen}"
    );
    for wrong in ["kind", "kind=", "farbe=asset"] {
        let request = SearchRequest {
            facet: vec![wrong.to_owned()],
            ..Default::default()
        };
        assert_eq!(
            world.view(3).search(&request).unwrap_err().code(),
            ErrorCode::Usage,
            "{wrong}"
        );
    }
}

#[test]
fn unrestricted_entries_match_any_region_filter() {
    let mut world = World::new(COESFELD, &[UELZEN, COESFELD]);
    let mut elsewhere = offer("2027-06-30", &["shadowing"]);
    elsewhere["body"]["laender"] = json!(["05"]);
    let everywhere = programme("Programm", json!({ "projects": 7 }));
    let entries = vec![
        put("angebot", &offer("2027-06-30", &["shadowing"])),
        put("anderswo", &elsewhere),
        put("slr", &everywhere),
    ];
    world.publish(UELZEN, entries);
    let region = |land: &str| {
        let mut found = found(
            &world,
            3,
            SearchRequest {
                facet: vec![format!("region={land}")],
                ..Default::default()
            },
        )
        .0;
        found.sort();
        found
    };
    assert_eq!(region("03"), ["uelzen/angebot", "uelzen/slr"]);
    assert_eq!(
        region("05"),
        ["uelzen/anderswo", "uelzen/angebot", "uelzen/slr"]
    );
}

#[test]
fn expired_survey_is_not_open() {
    let mut world = World::new(COESFELD, &[UELZEN, COESFELD]);
    let survey = |until: &str| {
        let period = json!({ "from": "2026-11-01", "until": until });
        base(
            "participation",
            "Umfrage",
            "open",
            json!({ "question": { "de": "Welche?" }, "methods": ["paper-survey"], "period": period }),
        )
    };
    let surveys = [
        put("vorbei", &survey("2026-11-22")),
        put("laeuft", &survey("2026-12-22")),
    ];
    let others = [
        put("suche", &request("2027-03-31")),
        county(UELZEN, 92_572, "very-rural-weak"),
    ];
    world.publish(UELZEN, surveys.into_iter().chain(others).collect());
    let with = |facet: &str| {
        found(
            &world,
            3,
            SearchRequest {
                facet: vec![facet.to_owned()],
                ..Default::default()
            },
        )
    };
    assert_eq!(with("open_now=yes"), (vec!["uelzen/laeuft".to_owned()], 1));
    assert_eq!(with("deadline=2027-03").0, ["uelzen/suche"]);
    assert_eq!(with("population_class=50000-99999").0, ["uelzen/county"]);
}

#[test]
fn compares_strategy_documents_by_topic() {
    let mut world = World::new(COESFELD, &[UELZEN, COESFELD]);
    let measure = |id: &str, goal: &str, state: &str| json!({ "id": id, "goals": [goal], "title": { "de": "Etwas" }, "state": state });
    let strategy = |measures: Value| {
        let goal = |id: &str, topics: &[&str]| json!({ "id": id, "title": { "de": "Ziel" }, "topics": topics });
        let goals = json!([
            goal("z1", &["mobility"]),
            goal("z2", &["mobility", "health-care"])
        ]);
        base(
            "strategy",
            "Strategie",
            "draft",
            json!({ "period": { "from": "2024-01-01" }, "goals": goals, "measures": measures }),
        )
    };
    let one = strategy(json!([
        measure("m1", "z1", "running"),
        measure("m2", "z2", "running"),
        measure("m3", "z2", "done")
    ]));
    let other = strategy(json!([measure("m1", "z1", "planned")]));
    world.publish(UELZEN, vec![put("a", &one), put("b", &other)]);
    let references = vec!["uelzen/a".to_owned(), "uelzen/b".to_owned()];
    let response = world
        .view(3)
        .compare(&CompareRequest {
            references,
            only_diff: false,
            lang: None,
        })
        .unwrap();
    let rows = kreisnetz_present::wording::comparison::rows(Language::German, &response.data);
    let row = |key: &str| Some(rows.iter().find(|row| row.key == key)?.texts.clone());
    assert_eq!(
        row("mobility").unwrap(),
        ["Ziele 2, in Umsetzung 2, umgesetzt 1", "Ziele 2, geplant 1"]
    );
    assert_eq!(
        row("health-care").unwrap(),
        ["Ziele 1, in Umsetzung 1, umgesetzt 1", "Ziele 1"]
    );
    assert_eq!(row("agriculture"), None, "unused topics have no row");
    let text = kreisnetz_cli::commands::compare::render(&response, &screen(Language::German));
    assert!(
        text.contains("Mobilität und Verkehr")
            && text.contains("Ziele 2, in Umsetzung 2, umgesetzt 1"),
        "{text}"
    );
}

#[test]
fn county_statistics_are_shown_with_their_sources() {
    let mut world = World::new(COESFELD, &[UELZEN, COESFELD]);
    world.publish(
        UELZEN,
        vec![county(UELZEN, 92_572, "very-rural-weak"), kuubu("2.1.0")],
    );
    world.publish(
        COESFELD,
        vec![
            county(COESFELD, 219_929, "rather-rural-strong"),
            kreisnetz_testworld::entries::asset("hilfe", "Hilfe im Alltag", "1"),
        ],
    );
    let text = |one: &str, other: &str, is_terminal: bool| {
        let references = vec![one.to_owned(), other.to_owned()];
        let response = world
            .view(3)
            .compare(&CompareRequest {
                references,
                only_diff: false,
                lang: None,
            })
            .unwrap();
        kreisnetz_cli::commands::compare::render(
            &response,
            &Screen {
                is_terminal,
                ..screen(Language::German)
            },
        )
    };
    let cites_sources = |text: &str| {
        text.contains("© BKG (2025) dl-de/by-2-0") && text.contains("(Destatis), 2019")
    };
    assert!(cites_sources(&text(
        "uelzen/county",
        "coesfeld/county",
        true
    )));
    assert!(
        !cites_sources(&text("uelzen/county", "coesfeld/county", false)),
        "piped output has only rows"
    );
    assert!(!cites_sources(&text(
        "uelzen/kuubu",
        "coesfeld/hilfe",
        true
    )));
}

#[test]
fn comparison_includes_the_funding_terms_of_programmes() {
    // Unknown values are absent, not 0.
    let golden = [
        (
            "modellregionen",
            json!({ "max_eur": 100_000_000, "max_months": 48, "projects": 7 }),
        ),
        (
            "einzelprojekte",
            json!({ "max_eur": 20_000_000, "projects": 13 }),
        ),
        (
            "lokale-projekte",
            json!({ "max_eur": 20_000_000, "max_months": 24, "projects": 11 }),
        ),
        (
            "heimat-2-0",
            json!({ "max_eur": 60_000_000, "max_months": 36, "projects": 16 }),
        ),
        ("smart-cities", json!({ "projects": 73 })),
        ("landaufschwung", json!({ "projects": 13 })),
    ];
    let mut world = World::new(COESFELD, &[UELZEN, COESFELD]);
    world.publish(
        UELZEN,
        golden
            .iter()
            .map(|(slug, terms)| put(slug, &programme(slug, terms.clone())))
            .collect(),
    );
    let references = golden
        .iter()
        .map(|(slug, _)| format!("uelzen/{slug}"))
        .collect();
    let request = CompareRequest {
        references,
        only_diff: false,
        lang: Some("de".to_owned()),
    };
    let response = world.view(3).compare(&request).unwrap();
    let row = |key: &str| {
        response
            .data
            .rows
            .iter()
            .find(|row| row.key == key)
            .unwrap()
            .cells
            .iter()
            .map(|cell| json!(cell)["value"].take())
            .collect::<Vec<_>>()
    };
    assert_eq!(row("projects"), [7, 13, 11, 16, 73, 13].map(Value::from));
    assert_eq!(
        row("max_months"),
        [
            json!(48),
            Value::Null,
            json!(24),
            json!(36),
            Value::Null,
            Value::Null
        ]
    );
    assert_eq!(row("max_cents")[4], Value::Null);
    let text = kreisnetz_cli::commands::compare::render(&response, &screen(Language::German));
    assert!(text.contains("1.000.000\u{a0}€"), "{text}");
    assert!(text.contains("keine Angabe"), "{text}");
}

fn screen(language: Language) -> Screen {
    let now = "2026-11-23T13:00:00Z".parse().unwrap();
    Screen {
        language,
        width: 300,
        height: None,
        is_terminal: true,
        color: false,
        accessible: false,
        now,
    }
}

#[test]
fn show_command_uses_the_requested_language() {
    let mut world = World::new(COESFELD, &[UELZEN, COESFELD]);
    let survey = base(
        "participation",
        "Wohin soll der Bürgerbus fahren?",
        "closed",
        json!({
            "question": { "de": "Welche Wege fehlen?", "en": "Which ways are missing?" }, "methods": ["paper-survey"],
            "period": { "from": "2025-03-01", "until": "2025-04-15" }, "participants": 1412, "results": { "de": "Der Weg zum Arzt." },
        }),
    );
    let mut slr = programme("Programm", json!({ "max_eur": 100_000_000 }));
    slr["body"]["laender"] = json!(["03", "05"]);
    world.publish(UELZEN, vec![put("umfrage", &survey), put("slr", &slr)]);
    let text = |reference: &str, language: Language| {
        let request = ShowRequest {
            reference: reference.to_owned(),
            lang: Some(language.tag().to_owned()),
            diff: false,
        };
        kreisnetz_cli::commands::show::render(
            &world.view(3).show(&request).unwrap(),
            &screen(language),
        )
    };
    let german = text("uelzen/umfrage", Language::German);
    let german_slr = text("uelzen/slr", Language::German);
    assert!(
        german_slr.contains("Niedersachsen, Nordrhein-Westfalen"),
        "{german_slr}"
    );
    for words in [
        "Beteiligung",
        "geschlossen",
        "schriftliche Befragung",
        "Welche Wege fehlen?",
        "vom 01.03.2025 bis 15.04.2025",
        "Der Weg zum Arzt.",
    ] {
        assert!(german.contains(words), "{words} in {german}");
    }
    let english = text("uelzen/umfrage", Language::English);
    for words in [
        "participation",
        "closed",
        "paper survey",
        "Which ways are missing?",
        "from 1 Mar 2025 to 15 Apr 2025",
        "1,412",
    ] {
        assert!(english.contains(words), "{words} in {english}");
    }
    let english = text("uelzen/slr", Language::English);
    for words in ["up to €1,000,000", "federal", "required"] {
        assert!(english.contains(words), "{words} in {english}");
    }
}

#[test]
fn only_entries_of_the_same_kind_can_be_compared() {
    let mut world = World::new(COESFELD, &[UELZEN, COESFELD]);
    let entries = vec![
        put("a", &offer("2027-06-30", &["advice"])),
        put("b", &offer("2027-05-30", &["advice"])),
        put("c", &request("2027-05-30")),
    ];
    world.publish(UELZEN, entries);
    let compare = |names: [&str; 2]| {
        let references = names.iter().map(|name| format!("uelzen/{name}")).collect();
        world.view(3).compare(&CompareRequest {
            references,
            only_diff: false,
            lang: None,
        })
    };
    let response = compare(["a", "b"]).unwrap();
    let differs: Vec<_> = response
        .data
        .rows
        .iter()
        .filter(|row| row.differs)
        .map(|row| row.key.as_str())
        .collect();
    assert_eq!(differs, ["valid_until"]);
    let text = kreisnetz_cli::commands::compare::render(&response, &screen(Language::German));
    assert!(
        text.contains("30.06.2027") && text.contains("Beratung") && text.contains("Art der Hilfe"),
        "{text}"
    );
    assert_eq!(compare(["a", "c"]).unwrap_err().code(), ErrorCode::Usage);
}
