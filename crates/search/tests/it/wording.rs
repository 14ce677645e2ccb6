//! Tests for queries that are worded differently from the entry.

use kreisnetz_search::{Document, LocalText};

use crate::{Library, slugs};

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
        "weather",
        "en",
        "Bulletin",
        "Weather alerts and forecasts for municipalities.",
    ],
    [
        "cases",
        "en",
        "Bureau",
        "Management of dossiers and deadlines.",
    ],
    ["codes", "en", "Registry", "The list of postal codes."],
];

/// Returns the slugs of the hits, followed by those of the related entries.
fn search(text: &str) -> Vec<String> {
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
    let library = Library::new(documents.into());
    let found = library.search(text);
    let shown = [found.hits, found.related].concat();
    slugs(&shown).into_iter().map(str::to_owned).collect()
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
        ("Wetterwarnungen", "weather"),
        ("Postleitzahl", "codes"),
    ] {
        let hits = search(text);
        assert_eq!(hits.first().map(String::as_str), Some(first), "{text}");
    }
}

#[test]
fn search_does_not_match_on_one_letter() {
    for text in ["E-Akte", "E Akte"] {
        assert_eq!(search(text)[0], "akte", "{text}");
    }
    assert_eq!(search("E-Rechnung"), [""; 0]);
}
