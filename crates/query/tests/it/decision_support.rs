//! Costs and experience in the market overview and the spreadsheet.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::Language;
use kreisnetz_api::{PaperData, PaperRequest};
use kreisnetz_present::paper::Paper;
use kreisnetz_present::sheet;
use kreisnetz_present::wording::related;
use kreisnetz_testworld::entries::{kuubu, service_on};
use kreisnetz_testworld::phrases::assert_contains;
use kreisnetz_testworld::scenarios::decision_support::{shown, with_json, world};
use kreisnetz_testworld::world::{UELZEN, World, search};
use serde_json::json;

use super::output::docx_text;

fn paper(world: &World, names: &[&str]) -> Result<PaperData, Failure> {
    let request = PaperRequest {
        references: names.iter().map(ToString::to_string).collect(),
        lang: Some("de".to_owned()),
    };
    world.view(9).paper(&request).map(|response| response.data)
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
    let sheet = sheet::hits::sheet(&hits, &[], Language::German);
    assert_eq!(sheet.headings[..3], ["Lösung", "Kreis", "Aufgaben"]);
}

#[test]
fn overview_includes_key_facts_in_both_formats() {
    let data = paper(&world(), &["uelzen/kuubu", "uelzen/hilfe"]).unwrap();
    let paper = Paper::market_overview(&data, Language::German);
    for text in [paper.markdown(), docx_text(&paper.docx().unwrap())] {
        assert_contains(
            &text,
            &[
                "Landkreis Lüchow-Dannenberg",
                "3.900 €",
                "Grenzen: Zwei Kreise.",
                "beendet am 01.01.2026",
                "Hilfe im Alltag",
                "personenbezogene Daten",
                "Version 2.1.0",
                "Landkreis Uelzen",
                "(Angaben vom 20.11.2026 bis 21.11.2026)",
            ],
        );
        for absent in ["uelzen/", "coesfeld/", "Beschluss", "veranschlagt"] {
            assert!(!text.contains(absent), "{absent} in {text}");
        }
    }
}

#[test]
fn overview_says_when_maintenance_ends() {
    let mut world = World::with_kuubu();
    let until = json!("2028-11-28");
    world.publish(
        UELZEN,
        vec![with_json(kuubu("1"), "maintained_until", &until)],
    );
    let data = paper(&world, &["uelzen/kuubu"]).unwrap();
    let text = Paper::market_overview(&data, Language::German).markdown();
    assert_contains(&text, &["28.11.2028"]);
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
    data.items[0].entry.title = "<script>![a](b)|\u{202e}\n# c".into();
    let paper = Paper::market_overview(&data, Language::German);
    let markdown = paper.markdown();
    assert_eq!(
        markdown.matches(r"\<script\>![a]\(b)\| \# c").count(),
        markdown.matches("script").count()
    );
}
