//! Tests for queries that are worded differently from the entry.

use kreisnetz_search::{Document, Hit, LocalText, Query};

use crate::build_index;

/// Slug, language, title and summary.
const ENTRIES: [[&str; 4]; 7] = [
    ["akte", "de", "E-Akte", "Schriftgut ohne Papier."],
    [
        "foerderung",
        "de",
        "Förderprogramme",
        "Geld für die Digitalisierung.",
    ],
    ["office", "de", "LibreOffice", "Texte und Tabellen."],
    ["tresor", "de", "Keepass", "Eine Kennwortverwaltung."],
    [
        "meteo",
        "it",
        "Bollettino",
        "Allerta meteo e previsioni per i comuni.",
    ],
    [
        "pratiche",
        "it",
        "Scrivania",
        "Gestione di pratiche e scadenze.",
    ],
    ["postes", "en", "Annuaire", "La liste des codes postaux."],
];

/// Returns the hits, followed by the related entries.
fn search(text: &str) -> Vec<Hit> {
    let documents = ENTRIES.map(|[slug, lang, title, summary]| Document {
        slug: slug.into(),
        reference: format!("lippe/{slug}"),
        texts: vec![LocalText {
            lang: lang.into(),
            title: title.into(),
            summary: summary.into(),
            ..LocalText::default()
        }],
        ..Document::default()
    });
    let query = Query {
        text: text.into(),
        limit: 10,
        ..Query::default()
    };
    let searcher = build_index(documents.into()).searcher();
    let found = searcher.search(&query).unwrap();
    [found.hits, found.related].concat()
}

#[test]
fn search_finds_entries_despite_different_wording() {
    for (text, first) in [
        (
            "Meine Landrätin will wissen, wo es noch Zuschüsse für Digitalisierung gibt",
            "foerderung",
        ),
        ("Libre Office", "office"),
        ("Pass Wort", "tresor"),
        ("Paswort", "tresor"),
        ("Wetterwarnungen", "meteo"),
        ("Postleitzahl", "postes"),
    ] {
        let hits = search(text);
        assert_eq!(
            hits.first().map(|hit| hit.slug.as_str()),
            Some(first),
            "{text}"
        );
    }
}

#[test]
fn search_does_not_match_on_one_letter() {
    for text in ["E-Akte", "E Akte"] {
        assert_eq!(search(text)[0].slug, "akte", "{text}");
    }
    assert_eq!(search("E-Rechnung"), []);
}
