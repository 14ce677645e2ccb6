//! Checks exported workbooks with an independent reader.

use std::io::Cursor;

use calamine::{Data, Reader, Xlsx, open_workbook_from_rs};
use kreisnetz_api::i18n::Language;
use kreisnetz_api::{CompareData, FactValue, Figure, Price, PriceRange, SearchHit, Usage};
use kreisnetz_present::sheet::{Sheet, comparison, hits, xlsx};

use super::{compare_row, county, entry};

fn kuubu() -> SearchHit {
    let mut entry = entry(
        county("uelzen", "Uelzen", "03360"),
        "kuubu",
        "asset",
        4,
        "2026-11-11T09:00:00Z",
    );
    entry.title = "=HYPERLINK(\"https://boese.example\")".into();
    entry.summary = Some("Für Dörfer, Größe 1-2".into());
    entry.version = Some("2.1.0".into());
    let mut usage = Usage::default();
    let figure = |name: &str, cents| Figure {
        name: name.into(),
        cents,
    };
    usage.costs.year = Some(Price::Range(PriceRange {
        lowest: figure("Coesfeld", 390_000),
        highest: figure("Lörrach", 510_050),
        counties: 3,
        most_similar: None,
    }));
    SearchHit {
        marks: Vec::new(),
        entry,
        rank: 1,
        score: 1.0,
        snippet: None,
        usage,
    }
}

/// Returns the cells below a heading.
fn column(sheet: &Sheet, heading: &str) -> Vec<Data> {
    let bytes = xlsx(std::slice::from_ref(sheet), Language::German).unwrap();
    let mut workbook: Xlsx<_> = open_workbook_from_rs(Cursor::new(bytes)).unwrap();
    let range = workbook.worksheet_range_at(0).unwrap().unwrap();
    let mut rows = range.rows();
    let index = rows
        .next()
        .unwrap()
        .iter()
        .position(|cell| *cell == heading)
        .unwrap();
    rows.map(|row| row[index].clone()).collect()
}

#[test]
fn workbook_preserves_cell_types() {
    let sheet = hits::sheet(&[kuubu()], &[], Language::German);
    let text = |heading: &str| match column(&sheet, heading).as_slice() {
        [Data::String(text)] => text.clone(),
        other => panic!("{heading}: {other:?}"),
    };
    assert_eq!(text("Amtlicher Schlüssel"), "03360");
    assert_eq!(text("Version"), "2.1.0");
    assert_eq!(text("Lösung"), "=HYPERLINK(\"https://boese.example\")");
    assert_eq!(text("Zusammenfassung"), "Für Dörfer, Größe 1-2");
    assert_eq!(
        (text("Art").as_str(), text("Aufgaben").as_str()),
        ("Lösung", "Ehrenamtsbörse")
    );
    assert_eq!(
        column(&sheet, &Language::German.say("sheet-year-highest")),
        [Data::Float(5_100.5)]
    );
    let Data::DateTime(updated) = &column(&sheet, "Aktualisiert")[0] else {
        panic!("expected a date cell")
    };
    assert_eq!(updated.to_ymd_hms_milli(), (2026, 11, 11, 0, 0, 0, 0));
}

#[test]
fn workbook_marks_related_entries() {
    let sheet = hits::sheet(&[kuubu()], &[kuubu()], Language::German);
    assert_eq!(
        column(&sheet, "Übereinstimmung"),
        ["Treffer", "verwandt"].map(|text| Data::String(text.into()))
    );
}

#[test]
fn comparison_spreadsheet_preserves_cell_types() {
    let rows = vec![
        compare_row(
            "licence",
            ["EUPL-1.2", "=MIT"].map(|licence| Some(FactValue::text(licence))),
        ),
        compare_row(
            "evaluations",
            [4, 1_200].map(|count| Some(FactValue::Number(count))),
        ),
        compare_row("year", [Some(FactValue::Price(super::price())), None]),
    ];
    let other = entry(
        county("coesfeld", "Coesfeld", "05558"),
        "hilfe",
        "service",
        2,
        "2026-06-20T09:00:00Z",
    );
    let data = CompareData {
        items: vec![kuubu().entry, other],
        rows,
        equal: 0,
    };
    let sheet = comparison::sheet(&data, Language::German);
    assert_eq!(
        column(&sheet, "Verglichen"),
        ["Lizenz", "Evaluierende Stellen", "Kosten im Jahr"].map(|text| Data::String(text.into()))
    );
    let cells = [
        Data::String("=MIT".into()),
        Data::Float(1_200.0),
        Data::String("keine Angabe".into()),
    ];
    assert_eq!(column(&sheet, "coesfeld/hilfe"), cells);
    assert_eq!(
        column(&sheet, "uelzen/kuubu")[2..],
        [Data::String("3.900\u{a0}€ (laut Coesfeld)".into())]
    );
}
