//! Tests for the terminal layout of `compare`.

use insta::assert_snapshot;
use kreisnetz_api::CompareData;
use kreisnetz_api::i18n::Language;
use kreisnetz_entries::vocabulary::{OPERATING_MODEL, TOPIC};

use super::{compare_row, county, entry, screen, terms, wrap_response};
use crate::commands::compare;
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

fn render_comparison(count: usize, width: usize) -> String {
    let offers = OFFERS.iter().take(count);
    let items: Vec<_> = offers
        .map(|(slug, name, ags, own)| {
            let mut item = entry(
                county(slug, name, ags),
                own,
                "asset",
                4,
                "2026-11-11T09:00:00Z",
            );
            // With equal titles, the references head the columns.
            item.title = "Portal".into();
            item
        })
        .collect();

    let row = |key, vocabulary, cells: [&[&str]; 3]| {
        compare_row(
            key,
            cells[..count].iter().map(|cell| terms(vocabulary, cell)),
        )
    };
    let rows = vec![
        row(
            "tasks",
            &TOPIC,
            [
                &["community", "education-work"],
                &["mobility", "administration"],
                &["mobility"],
            ],
        ),
        row(
            "used_by",
            &OPERATING_MODEL,
            [&["self-hosted", "it-provider"], &["it-provider"], &[]],
        ),
    ];

    compare::render(
        &wrap_response(CompareData {
            items,
            rows,
            equal: 0,
        }),
        &Screen {
            width,
            ..screen(Language::German)
        },
    )
}

#[test]
fn comparison_cells_are_wrapped_to_fit_the_screen() {
    assert_snapshot!(render_comparison(2, 80));
}

#[test]
fn long_headings_are_wrapped_after_the_slash() {
    assert_snapshot!(render_comparison(3, 80));
}

#[test]
fn compared_entries_are_stacked_on_a_narrow_terminal() {
    assert_snapshot!(render_comparison(3, 60));
}
