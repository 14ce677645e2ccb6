//! Tests for the terminal layout of `compare`.

use kreisnetz_api::i18n::Language;
use kreisnetz_api::{CompareData, CompareRow};

use super::{answer, county, entry, same, screen};
use crate::render::compare;
use crate::render::screen::Screen;

const OFFERS: [(&str, &str, &str, &str); 3] = [
    ("uelzen", "Uelzen", "03360", "kuubu"),
    ("coesfeld", "Coesfeld", "05558", "landraeume-software"),
    (
        "bernkastel-wittlich",
        "Bernkastel-Wittlich",
        "07231",
        "mitfahrbank",
    ),
];

fn compared(count: usize, width: usize) -> String {
    let offers = OFFERS.iter().take(count);
    let items = offers
        .map(|(slug, name, ags, own)| {
            entry(
                county(slug, name, ags),
                own,
                "asset",
                4,
                "2026-11-11T09:00:00Z",
            )
        })
        .collect();
    let row = |key: &str, cells: [serde_json::Value; 3]| CompareRow {
        key: key.into(),
        cells: cells.into_iter().take(count).collect(),
        differs: true,
    };
    let rows = vec![
        row(
            "topics",
            [
                ["community", "education-work"].into(),
                ["mobility", "administration"].into(),
                ["mobility"].into(),
            ],
        ),
        row(
            "operating_models",
            [
                ["self-hosted", "it-provider"].into(),
                ["it-provider"].into(),
                serde_json::Value::Null,
            ],
        ),
    ];
    let text = compare::text(
        &answer(CompareData {
            items,
            rows,
            equal: 0,
            population: None,
        }),
        &Screen {
            width,
            ..screen(Language::German)
        },
    );
    text.split_once("Weiter:").unwrap().0.to_owned()
}

#[test]
fn cells_wrap_and_share_width() {
    same(
        &compared(2, 80),
        "\
Verglichen     uelzen/kuubu                      coesfeld/landraeume-software
Handlungsfeld  Gemeinschaft und Ehrenamt,        Mobilität und Verkehr,
               Bildung und Arbeit                Verwaltung und Bürgerservice
Betrieb        Eigenbetrieb, kommunaler          kommunaler IT-Dienstleister
               IT-Dienstleister
",
    );
}

#[test]
fn headings_split_after_slash() {
    same(
        &compared(3, 80),
        "\
Verglichen     uelzen/kuubu           coesfeld/             bernkastel-wittlich/
                                      landraeume-software   mitfahrbank
Handlungsfeld  Gemeinschaft und       Mobilität und         Mobilität und
               Ehrenamt, Bildung und  Verkehr, Verwaltung   Verkehr
               Arbeit                 und Bürgerservice
Betrieb        Eigenbetrieb,          kommunaler            keine Angabe
               kommunaler             IT-Dienstleister
               IT-Dienstleister
",
    );
}

#[test]
fn narrow_terminal_stacks_entries() {
    same(
        &compared(3, 70),
        "\
uelzen/kuubu
  Handlungsfeld  Gemeinschaft und Ehrenamt, Bildung und Arbeit
  Betrieb        Eigenbetrieb, kommunaler IT-Dienstleister
coesfeld/landraeume-software
  Handlungsfeld  Mobilität und Verkehr, Verwaltung und Bürgerservice
  Betrieb        kommunaler IT-Dienstleister
bernkastel-wittlich/mitfahrbank
  Handlungsfeld  Mobilität und Verkehr
  Betrieb        keine Angabe
",
    );
}
