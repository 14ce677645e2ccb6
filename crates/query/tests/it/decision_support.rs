//! Costs and experience as shown by `show`, `compare` and the council paper.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::Language;
use kreisnetz_api::{
    ApiResponse, CompareRequest, OpenPoint, PaperData, PaperRequest, ShowData, ShowRequest,
};
use kreisnetz_catalog::Change;
use kreisnetz_cli::commands::{compare, show};
use kreisnetz_cli::render::screen::Screen;
use kreisnetz_present::paper::Paper;
use kreisnetz_present::sheet;
use kreisnetz_present::wording::{costs, related};
use serde_json::{Value, json};

use super::output::docx_text;
use kreisnetz_testworld::entries::{
    adoption, asset, county, evaluation, kuubu, service_on, tree, with_field, with_keywords,
};
use kreisnetz_testworld::world::{BEVENSEN, COESFELD, LUECHOW, UELZEN, World, at, search};

const NEUSTADT: &str = "09374";
const LOERRACH: &str = "08336";

fn with_json(change: Change, key: &str, value: &Value) -> Change {
    with_field(change, key, tree(value))
}

/// Adds costs to an entry. Each comma-separated item is `what basis cents year confidence`.
fn with_costs(change: Change, lines: &str) -> Change {
    let line = |line: &str| {
        let words: Vec<&str> = line.split(' ').collect();
        let [cents, year] = [2, 3].map(|place| words[place].parse::<u64>().unwrap());
        json!({ "what": { "de": words[0] }, "basis": words[1], "eur": cents, "year": year, "confidence": words[4] })
    };
    with_json(change, "costs", &lines.split(", ").map(line).collect())
}

/// Creates a network in which the test asset has two current adopters and one former adopter.
fn world() -> World {
    let mut world = World::new(LUECHOW, &[UELZEN, COESFELD, LUECHOW, NEUSTADT, LOERRACH]);
    let offered = with_costs(
        kuubu("2.1.0"),
        "Betrieb per-year 480000 2026 actual, Start one-off 350000 2026 estimate",
    );
    world.publish(
        UELZEN,
        vec![
            county(UELZEN, 92_572, "very-rural-weak"),
            with_keywords(offered, &["Ehrenamt", "Nachbarschaft"]),
            with_keywords(asset("hilfe", "Hilfe im Alltag", "1"), &["nachbarschaft"]),
        ],
    );
    let about = world.entry_ref(UELZEN, "kuubu");
    for (ags, population, stage, lines) in [
        (
            COESFELD,
            219_929,
            "operation",
            "Start one-off 100000 2026 actual",
        ),
        (
            NEUSTADT,
            94_352,
            "operation",
            "Server per-year 300000 2025 actual, Betrieb per-year 390000 2026 actual, Start one-off 400000 2024 actual",
        ),
        (
            LOERRACH,
            228_639,
            "ended",
            "Betrieb per-year 720000 2025 actual",
        ),
    ] {
        world.publish(
            ags,
            vec![
                county(ags, population, "very-rural-weak"),
                with_costs(adoption("nutzung", &about, stage), lines),
            ],
        );
    }
    world.publish(COESFELD, vec![evaluation("studie", &[&about], "interim")]);
    world
}

fn shown(world: &World, reference: &str, diff: bool) -> ApiResponse<ShowData> {
    world
        .view(9)
        .show(&ShowRequest {
            reference: reference.to_owned(),
            diff,
            lang: Some("de".to_owned()),
        })
        .unwrap()
}

fn paper(world: &World, names: &[&str]) -> Result<PaperData, Failure> {
    let request = PaperRequest {
        references: names.iter().map(ToString::to_string).collect(),
        lang: Some("de".to_owned()),
    };
    world.view(9).paper(&request).map(|response| response.data)
}

fn screen(language: Language) -> Screen {
    Screen {
        language,
        width: 80,
        height: Some(24),
        is_terminal: true,
        color: false,
        accessible: false,
        now: at(9),
    }
}

#[track_caller]
fn assert_contains(text: &str, phrases: &[&str]) {
    let normalised = text.split_whitespace().collect::<Vec<_>>().join(" ");
    for phrase in phrases {
        assert!(normalised.contains(phrase), "{phrase} in\n{text}");
    }
}

#[test]
fn computes_five_year_costs() {
    let examples = [
        (
            "A one-off 350000 2026 estimate, B per-year 480000 2026 actual",
            "€27,500 (partly estimated)",
        ),
        (
            "A one-off 480000 2026 actual, B per-year 560000 2026 actual",
            "€32,800 (projected)",
        ),
        (
            "A one-off 250000 2026 actual, B per-inhabitant-year 14 2026 offer",
            "€36,400 (projected)",
        ),
        (
            "A one-off 1400000 2026 estimate, B per-year 260000 2026 estimate",
            "€27,000 (estimated)",
        ),
        (
            "B per-year 510000 2026 actual",
            "at least €25,500 (projected)",
        ),
        (
            "A one-off 15000 2026 actual, B per-year 0 2026 actual",
            "€200 (projected)",
        ),
        ("A one-off 19999 2026 actual", "at least €100 (projected)"),
        (
            "A one-off 3000 2026 actual, B per-year 0 2026 actual",
            "€30 (projected)",
        ),
        ("B per-site-year 90000 2026 offer", ""),
        (
            "A one-off 0 2026 actual, B per-year 100000 2026 actual, C per-user-year 500 2026 actual",
            "at least €5,000 (projected)",
        ),
        // Different items add up. For the same item, actual costs and the latest year take
        // precedence.
        (
            "B per-year 100000 2025 actual, C per-year 20000 2026 estimate",
            "at least €6,000 (partly estimated)",
        ),
        (
            "A one-off 450000 2025 offer, A one-off 400000 2026 actual",
            "at least €4,000 (projected)",
        ),
        (
            "B2025 per-year 100000 2025 actual, B2026 per-year 120000 2026 actual",
            "at least €6,000 (projected)",
        ),
    ];
    let mut world = World::new(LUECHOW, &[UELZEN, LUECHOW]);
    for (lines, expected) in examples {
        world.publish(UELZEN, vec![with_costs(kuubu("1"), lines)]);
        let sum = shown(&world, "uelzen/kuubu", false)
            .data
            .costs
            .publisher
            .five_years;
        let text = sum.map(|sum| costs::with_reliability(Language::English, sum));
        assert_eq!(text.unwrap_or_default(), expected, "{lines}");
    }
}

#[test]
fn shows_per_capita_costs_to_municipalities() {
    let mut world = World::new(BEVENSEN, &[COESFELD, BEVENSEN]);
    world.publish(
        COESFELD,
        vec![with_costs(
            kuubu("1"),
            "B per-inhabitant-year 14 2026 offer",
        )],
    );
    let summary = shown(&world, "coesfeld/kuubu", false).data.costs;
    assert_eq!(
        costs::summary(Language::English, &summary),
        ["€0.14 per inhabitant and year (by offer)"]
    );
}

#[test]
fn summary_fits_one_screen() {
    let mut world = world();
    let about = world.entry_ref(UELZEN, "kuubu");
    let long = json!({ "de": format!("Zwei Kreise.{}", " Und so weiter.".repeat(100)) });
    let study = |slug| with_json(evaluation(slug, &[&about], "final"), "limitations", &long);
    world.publish(NEUSTADT, ["a", "b", "c"].map(study).into());
    let response = shown(&world, "uelzen/kuubu", false);
    for language in Language::ALL {
        let text = show::render(&response, &screen(language));
        assert!(text.lines().count() < 24, "{text}");
        assert!(
            text.lines().all(|line| line.chars().count() <= 80),
            "{text}"
        );
    }
    assert_contains(
        &show::render(&response, &screen(Language::German)),
        &[
            "2 Kreise nutzen es",
            "1 Kreis hat die Nutzung beendet",
            "3.900–7.200 € im Jahr (abgerechnet)",
            "mindestens 20.500 € in fünf Jahren (hochgerechnet, Einmalkosten und laufende Kosten fehlen teils)",
            "Erfahrung 1/2",
            "Grenzen: Zwei Kreise.",
            "Waldnaab (uns am ähnlichsten)",
            "vergleiche uelzen/kuubu uelzen/hilfe",
            "vorlage uelzen/kuubu -o",
            "nachnutzen uelzen/kuubu",
        ],
    );
    assert_contains(
        &show::render_full(&response, &screen(Language::German)),
        &[
            "Lörrach: beendet, 2.1.0 Betrieb ab 01.01.2025, beendet am 01.01.2026, aus Kostengründen; beim kommunalen IT-Dienstleister",
            "15 Personentage mindestens 36.000 € in fünf Jahren (hochgerechnet)",
        ],
    );
}

#[test]
fn evaluations_of_a_service_appear_on_its_software() {
    let mut world = world();
    world.publish(
        NEUSTADT,
        vec![service_on(
            "portal",
            &world.entry_ref(UELZEN, "kuubu"),
            "operation",
        )],
    );
    world.publish(
        UELZEN,
        vec![evaluation(
            "blick",
            &[&world.entry_ref(NEUSTADT, "portal")],
            "interim",
        )],
    );
    let data = shown(&world, "uelzen/kuubu", false).data;
    let found: Vec<_> = data
        .findings()
        .iter()
        .map(|note| (note.reference.as_str(), note.independent))
        .collect();
    assert_eq!(
        found,
        [
            ("coesfeld/studie", Some(true)),
            ("uelzen/blick", Some(false))
        ]
    );
}

#[test]
fn suggested_alternative_must_share_a_keyword() {
    let mut world = world();
    let rooms = asset("hilfe", "Räume in der Nachbarschaft", "2");
    world.publish(UELZEN, vec![with_keywords(rooms, &["Raumbuchung"])]);
    assert_eq!(shown(&world, "uelzen/kuubu", false).data.alternative, None);
}

#[test]
fn comparison_fits_on_one_screen() {
    let request = CompareRequest {
        references: vec!["uelzen/kuubu".into(), "uelzen/hilfe".into()],
        only_diff: false,
        lang: None,
    };
    let response = world().view(9).compare(&request).unwrap();
    let mut screen = screen(Language::German);
    let text = compare::render(&response, &screen);
    assert!(text.lines().count() < 24, "{text}");
    assert_contains(&text, &["Einmalig 1.000–4.000 €", "--all"]);
    screen.height = None;
    assert_contains(
        &compare::render(&response, &screen),
        &["laut Anbieter 3.500 €"],
    );
}

#[test]
fn decision_paper_shows_estimated_and_reported_costs() {
    let mut world = world();
    let text = |world: &World| {
        Paper::new(&paper(world, &["uelzen/kuubu"]).unwrap(), Language::German).markdown()
    };
    // The two one-off costs are far apart. Coesfeld states no yearly cost.
    assert_contains(
        &text(&world),
        &[
            "einmalig [Betrag] und jährlich 3.900 €",
            "gemeldet von Lörrach (7.200 € im Jahr) und Uelzen (4.800 € im Jahr); eine Reserve",
        ],
    );
    // With only two counties left, the publisher's figures count.
    world.withdraw(LOERRACH, "nutzung", "mistake");
    assert_contains(
        &text(&world),
        &[
            "einmalig 3.500 € und jährlich 3.900 €",
            "Waldnaab (4.000 € einmalig) und Uelzen (4.800 € im Jahr)",
        ],
    );
}

#[test]
fn diff_shows_only_changes() {
    let mut world = World::with_kuubu();
    world.publish(
        COESFELD,
        vec![adoption(
            "nutzung",
            &world.entry_ref(UELZEN, "kuubu"),
            "operation",
        )],
    );
    world.publish(UELZEN, vec![kuubu("2.2.0")]);
    let text = show::render_changes(
        &shown(&world, "uelzen/kuubu", true),
        &screen(Language::German),
    );
    assert_eq!(
        text.lines().skip(2).collect::<Vec<_>>(),
        ["  ~ Version: 2.1.0 → 2.2.0"]
    );
}

#[test]
fn describes_relative_county_size() {
    let data = shown(&world(), "uelzen/county", false).data;
    assert_contains(
        &related::size(Language::German, data.size.unwrap()),
        &["1,9-mal so viele Einwohner"],
    );
    assert_contains(
        &related::similar(Language::German, &data)[0].text,
        &["Waldnaab (fast gleich viele Einwohner"],
    );
}

#[test]
fn spreadsheet_starts_with_the_most_important_columns() {
    let mut hits = search(&world().view(9), "kuubu").data.items;
    hits.retain(|hit| hit.entry.reference == "uelzen/kuubu");
    let sheet = sheet::hits::sheet(&hits, Language::German);
    assert_eq!(sheet.headings[..3], ["Lösung", "Kreis", "Handlungsfeld"]);
    let costs = [390_000, 720_000].map(sheet::Cell::Cents);
    assert_eq!(sheet.rows[0][3..5], costs);
}

#[test]
fn report_includes_key_facts_in_both_formats() {
    let data = paper(&world(), &["uelzen/kuubu", "uelzen/hilfe"]).unwrap();
    let digest = format!(
        "Version 2.1.0, signiert von Uelzen am 20.11.2026, Prüfsumme {}",
        &data.items[0].shown.entry.digest[..12]
    );
    let paper = Paper::new(&data, Language::German);
    for text in [paper.markdown(), docx_text(&paper.docx().unwrap())] {
        assert_contains(
            &text,
            &[
                "Landkreis Lüchow-Dannenberg",
                "mindestens 20.500 €",
                "Grenzen: Zwei Kreise.",
                "Lörrach, beendet am 01.01.2026, aus Kostengründen.",
                "kuubu: Die Kosten sind nicht vollständig belegt",
                "Hilfe im Alltag: Eine laufende Nachnutzung",
                "Alle Lösungen: Zur vorgeschriebenen Barrierefreiheit",
                "personenbezogene Daten",
                "[kuubu / Hilfe im Alltag]",
                &digest,
            ],
        );
    }
}

#[test]
fn warns_if_maintenance_ends_within_two_years() {
    let mut world = World::with_kuubu();
    for (until, is_open) in [("2028-11-28", true), ("2028-11-29", false)] {
        world.publish(
            UELZEN,
            vec![with_json(
                kuubu("1"),
                "maintenance",
                &json!({ "type": "internal", "until": until }),
            )],
        );
        let data = paper(&world, &["uelzen/kuubu"]).unwrap();
        assert_eq!(
            data.items[0]
                .open_points
                .contains(&OpenPoint::MaintenanceEnds(until.parse().unwrap())),
            is_open
        );
    }
}

#[test]
fn report_on_linked_entries_describes_their_target() {
    let mut world = world();
    world.publish(
        UELZEN,
        vec![service_on(
            "portal",
            &world.entry_ref(UELZEN, "kuubu"),
            "operation",
        )],
    );
    assert_eq!(
        paper(
            &world,
            &["coesfeld/studie", "coesfeld/nutzung", "uelzen/portal"]
        ),
        paper(&world, &["uelzen/kuubu"])
    );
    for names in [&["uelzen/county"][..], &[], &["uelzen/kuubu"; 5]] {
        assert_eq!(paper(&world, names).unwrap_err().code(), ErrorCode::Usage);
    }
}

#[test]
fn report_escapes_markup_in_titles() {
    let mut data = paper(&World::with_kuubu(), &["uelzen/kuubu"]).unwrap();
    data.items[0].shown.entry.title = "<script>![a](b)|\u{202e}\n# c".into();
    let paper = Paper::new(&data, Language::German);
    let markdown = paper.markdown();
    assert_eq!(
        markdown.matches(r"\<script\>![a]\(b)\| \# c").count(),
        markdown.matches("script").count()
    );
}
