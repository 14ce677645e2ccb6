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
use kreisnetz_present::wording::related;
use serde_json::{Value, json};

use super::output::docx_text;
use kreisnetz_testworld::entries::{
    adoption, asset, county, evaluation, kuubu, service_on, tree, with_field, with_keywords,
};
use kreisnetz_testworld::world::{COESFELD, LUECHOW, UELZEN, World, at, search};

const NEUSTADT: &str = "09374";
const LOERRACH: &str = "08336";

fn with_json(change: Change, key: &str, value: &Value) -> Change {
    with_field(change, key, tree(value))
}

fn with_costs(change: Change, costs: Value) -> Change {
    with_json(change, "costs", &costs)
}

/// Creates a network in which the test asset has two current adopters and one former adopter.
fn world() -> World {
    let mut world = World::new(LUECHOW, &[UELZEN, COESFELD, LUECHOW, NEUSTADT, LOERRACH]);
    let offered = with_costs(
        kuubu("2.1.0"),
        json!({ "yearly": 480_000, "once": 350_000, "estimate": true }),
    );
    world.publish(
        UELZEN,
        vec![
            county(92_572),
            with_keywords(offered, &["Ehrenamt", "Nachbarschaft"]),
            with_keywords(asset("hilfe", "Hilfe im Alltag", "1"), &["nachbarschaft"]),
        ],
    );
    let about = world.entry_ref(UELZEN, "kuubu");
    for (ags, population, stage, costs) in [
        (COESFELD, 219_929, "operation", json!({ "once": 100_000 })),
        (
            NEUSTADT,
            94_352,
            "operation",
            json!({ "yearly": 390_000, "once": 400_000 }),
        ),
        (LOERRACH, 228_639, "ended", json!({ "yearly": 720_000 })),
    ] {
        world.publish(
            ags,
            vec![
                county(population),
                with_costs(adoption("nutzung", &about, stage), costs),
            ],
        );
    }
    world.publish(COESFELD, vec![evaluation("studie", &[&about])]);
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
fn summary_fits_one_screen() {
    let mut world = world();
    let about = world.entry_ref(UELZEN, "kuubu");
    let long = json!({ "de": format!("Zwei Kreise.{}", " Und so weiter.".repeat(100)) });
    let study = |slug| with_json(evaluation(slug, &[&about]), "limits", &long);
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
            "3.900 € im Jahr (laut Neustadt",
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
            "Lörrach, 2.1.0 beendet am 01.01.2026",
            "7.200 € im Jahr; 15 Personentage",
        ],
    );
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
    assert_contains(&text, &["1.000 €"]);
    screen.height = None;
    assert_contains(&compare::render(&response, &screen), &["4.800 € im Jahr"]);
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
    assert_eq!(sheet.headings[..3], ["Lösung", "Kreis", "Aufgaben"]);
}

#[test]
fn report_includes_key_facts_in_both_formats() {
    let data = paper(&world(), &["uelzen/kuubu", "uelzen/hilfe"]).unwrap();
    let source = "Version 2.1.0, signiert von Uelzen am 20.11.2026";
    let paper = Paper::new(&data, Language::German);
    for text in [paper.markdown(), docx_text(&paper.docx().unwrap())] {
        assert_contains(
            &text,
            &[
                "Landkreis Lüchow-Dannenberg",
                "3.900 €",
                "Grenzen: Zwei Kreise.",
                "Lörrach, beendet am 01.01.2026.",
                "Hilfe im Alltag: Kein anderer Kreis hat gemeldet",
                "Alle Lösungen: Die Barrierefreiheit ist noch zu prüfen",
                "personenbezogene Daten",
                "[kuubu / Hilfe im Alltag]",
                source,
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
            vec![with_json(kuubu("1"), "maintained_until", &json!(until))],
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
