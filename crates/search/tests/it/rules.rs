//! What is a hit, what is only related, and what publishing can change.

use kreisnetz_search::{Document, LocalText};
use proptest::prelude::*;

use crate::{Library, slugs};

/// Indexes entries whose slugs are their positions. A semicolon separates title and summary.
fn library(entries: &[impl AsRef<str>]) -> Library {
    let documents = entries.iter().enumerate().map(|(number, entry)| {
        let (title, summary) = entry
            .as_ref()
            .split_once(';')
            .unwrap_or((entry.as_ref(), ""));
        Document {
            publisher: [number as u8; 32],
            slug: number.to_string(),
            reference: format!("kreis{number}/{number}"),
            texts: vec![LocalText {
                lang: "de".into(),
                title: title.into(),
                summary: summary.into(),
                ..LocalText::default()
            }],
            ..Document::default()
        }
    });
    Library::new(documents.collect())
}

#[test]
fn only_entries_with_all_the_words_are_hits() {
    let tevis = "Tevis Terminverwaltung";
    let cases: [(&[&str], _, _, _); 16] = [
        (&[tevis], "Terminvergabe", "", "0"),
        (
            &[tevis, "Online-Terminvergabe für die Zulassungsstelle"],
            "Terminvergabe",
            "1",
            "0",
        ),
        (
            &["Vergabe von Terminen", "Termine. Vergabe von Aufträgen"],
            "Terminvergabe",
            "0",
            "1",
        ),
        (
            &["Gegenstände im Fundbüro", "A place to understand the water"],
            "Pegelstand",
            "",
            "",
        ),
        (
            &["Erfassung der Stimmen in kurzer Zeit"],
            "Zeiterfassung",
            "",
            "",
        ),
        (
            &["Baugenehmigung online", "Antrag auf Parkausweis"],
            "Bauantrag",
            "0",
            "1",
        ),
        (
            &["Meetly; Video conferencing for teams"],
            "Videokonferenz",
            "0",
            "",
        ),
        (&["Werkzeug für C#", "Werkzeug für C++"], "C#", "0", ""),
        (&["Werkzeug für C#", "Werkzeug für C++"], "c++", "1", ""),
        (
            &["Abfallkalender", "Kalender für Schulen"],
            "Müllkalender",
            "0",
            "1",
        ),
        (&["Rufbus buchen", "Rufbus"], "Rufbus Quxolibrax", "", "01"),
        (&["Rufbus"], "Software für den Rufbus", "0", ""),
        (&["Plätze in der Kita"], "Kita-App", "", "0"),
        (&["Tierpension verwalten"], "Rente", "", "0"),
        // Our list of everyday words works in both directions.
        (&["Winterdienst"], "Schneepflug", "0", ""),
        (&["Schneepflug"], "Winterdienst", "", "0"),
    ];
    for (entries, text, hits, related) in cases {
        let library = library(entries);
        let found = library.search(text);
        let found = [found.hits, found.related].map(|documents| {
            let mut slugs = slugs(&documents);
            slugs.sort_unstable();
            slugs.concat()
        });
        assert_eq!(found, [hits, related], "{text} in {entries:?}");
    }
}

#[test]
fn published_word_is_not_corrected() {
    for [typed, other] in [
        ["vernetzten", "Verletzten"],
        ["registered", "Register"],
        ["Terminvergbe", "Terminvergabe"],
    ] {
        let corrections = library(&[typed, other, other])
            .search(typed)
            .results
            .corrections;
        assert!(corrections.is_empty(), "{corrections:?}");
    }
}

const WORDS: [&str; 24] = [
    "Termin",
    "Termine",
    "Vergabe",
    "Terminvergabe",
    "Terminverwaltung",
    "Terminvergbe",
    "Müll",
    "Abfall",
    "Kalender",
    "Abfallkalender",
    "Bau",
    "Antrag",
    "Bauantrag",
    "Baugenehmigung",
    "online",
    "App",
    "für",
    "Rufbus",
    "Bus",
    "Quxol",
    "Quxolbus",
    "Quxul",
    "booking",
    "Schnee",
];

fn words(count: std::ops::Range<usize>) -> impl Strategy<Value = String> {
    prop::collection::vec(prop::sample::select(&WORDS[..]), count).prop_map(|words| words.join(" "))
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(96))]

    #[test]
    fn publishing_removes_no_other_entry(
        entries in prop::collection::vec((words(1..3), words(0..4)).prop_map(|(title, summary)| format!("{title};{summary}")), 2..8),
        text in words(1..3),
    ) {
        let before = library(&entries[..entries.len() - 1]).search(&text).results;
        let after = library(&entries).search(&text).results;
        // Only the end of a spelling correction may remove one.
        if before.corrections.iter().all(|word| after.corrections.contains(word)) {
            for (id, found) in &before.matches {
                prop_assert!(after.matches.get(id).is_some_and(|later| later.tier >= found.tier));
            }
        }
    }
}
