//! Tests for allowed publishers, the weight of words, limits and snippets.

use std::collections::BTreeSet;

use kreisnetz_search::{Document, LocalText, Query, SearchError, limits, original_spelling};

use crate::{Library, corpus, query, slugs};

fn document(county: &str, slug: &str, title: &str) -> Document {
    Document {
        publisher: corpus::publisher(county),
        slug: slug.into(),
        reference: format!("{county}/{slug}"),
        labels: format!("Landkreis {county} 08336"),
        texts: vec![LocalText {
            lang: "de".into(),
            title: title.into(),
            ..LocalText::default()
        }],
        ..Document::default()
    }
}

fn with_summary(slug: &str, title: &str, summary: &str) -> Document {
    let mut document = document("Lippe", slug, title);
    document.texts[0].summary = summary.into();
    document
}

fn references<'a>(documents: &[&'a Document]) -> Vec<&'a str> {
    documents.iter().map(|one| one.reference.as_str()).collect()
}

#[test]
fn search_is_restricted_to_allowed_publishers() {
    let library = Library::new(corpus::documents());
    let found = |counties: &[&str], text| {
        let allowed = counties.iter().map(|county| corpus::publisher(county));
        let found = library.run(&Query {
            allowed_publishers: Some(allowed.collect()),
            ..query(text)
        });
        slugs(&found.hits).into_iter().collect::<BTreeSet<_>>()
    };
    assert_eq!(
        found(&["uelzen"], "Bus"),
        ["buergerbus", "on-demand"].into()
    );
    assert!(found(&[], "Bus").is_empty());
    assert!(found(&["lippe"], "Wohngeld").is_empty());
}

#[test]
fn whole_word_in_the_title_is_ranked_highest() {
    let others =
        (0..20).map(|number| with_summary(&format!("other-{number}"), "Kalender", "Text."));
    let documents = others.chain([
        with_summary("c", "Plan", "Ein Bus im Text."),
        with_summary("b", "Bürgerbus", "Text."),
        with_summary("a", "Bus", "Text."),
    ]);
    let library = Library::new(documents.collect());
    assert_eq!(slugs(&library.search("Bus").hits), ["a", "b", "c"]);
}

#[test]
fn exact_title_outranks_repeated_keywords() {
    let flood = (0..60).map(|number| {
        with_summary(
            &format!("e{number}"),
            "Rufbus Rufbus Rufbus",
            "Rufbus Rufbus",
        )
    });
    let named = with_summary("named", "Rufbus", "Fährt auf Bestellung.");
    let library = Library::new(flood.chain([named]).collect());
    assert_eq!(library.search("Rufbus").hits[0].slug, "named");
}

#[test]
fn label_makes_an_entry_related() {
    let library = Library::new(vec![
        document("Regen", "dorfladen", "Dorfladen"),
        document("Regen", "sprechstunde", "Digitale Sprechstunde"),
        document("Lippe", "starkregen", "Starkregenkarte"),
        document("Lippe", "regen", "Karte für Regen"),
        document("Lippe", "sprechstunde", "Sprechstunde vor Ort"),
    ]);
    let found = library.search("Regen");
    assert_eq!(references(&found.hits), ["Lippe/regen", "Lippe/starkregen"]);
    let related: BTreeSet<_> = references(&found.related).into_iter().collect();
    assert_eq!(related, ["Regen/dorfladen", "Regen/sprechstunde"].into());

    for name in ["Sprechstunde Landkreis Regen", "Regen/sprechstunde"] {
        let found = library.search(name);
        assert_eq!(references(&found.hits), ["Regen/sprechstunde"]);
    }
    let found = library.search("Land").results;
    assert!(found.matches.is_empty(), "labels do not match as compounds");
}

#[test]
fn uppercase_abbreviation_is_not_a_stop_word() {
    let library = Library::new(vec![
        document("Lippe", "support", "IT für Schulen"),
        document("Lippe", "hilfe", "Notfalldose"),
        document("Lippe", "bus", "Rufbus"),
    ]);
    let found = |words| slugs(&library.search(words).hits).join(" ");
    assert_eq!(
        ["IT", "EDV", "Not", "it"].map(found),
        ["support", "support", "hilfe", ""]
    );
    assert_eq!(
        found("WO IST DER RUFBUS"),
        "bus",
        "all-caps words are not abbreviations"
    );
}

#[test]
fn synonyms_do_not_match_inside_unrelated_compound_words() {
    let titles = [
        "Ehrenamt stärken",
        "Amt für Soziales",
        "Baustelle melden",
        "Stellenangebote",
        "Sirenennetz",
        "Seite im Internet",
    ];
    let numbered = titles.iter().enumerate();
    let documents = numbered.map(|(number, title)| document("Lippe", &number.to_string(), title));
    let library = Library::new(documents.collect());
    let found = |words| slugs(&library.search(words).hits).join(" ");
    assert_eq!(["Behörde", "Job", "Internet"].map(found), ["1", "3", "5"]);
}

#[test]
fn reports_how_query_words_were_interpreted() {
    let library = Library::new(corpus::documents());
    let reported = |words: &str| {
        let results = library.search(words).results;
        [results.words, results.corrections].map(|words| words.join(" "))
    };
    assert_eq!(reported("Müll"), ["Müll", ""]);
    assert_eq!(reported("Abfall"), ["Abfall Müll", ""]);
    assert_eq!(reported("Bürgrebus"), ["Bürgrebus", "burgerbus"]);
    assert_eq!(
        original_spelling("burgerbus", "Ein Bürgerbus im Kreis"),
        Some("Bürgerbus")
    );
}

#[test]
fn matches_are_highlighted_in_snippet() {
    let library = Library::new(corpus::documents());
    let found = library.search("Ehrenamt");
    let hit = found.hits.iter().find(|hit| hit.slug == "buergerbus");
    let snippet = library
        .searcher
        .snippet(hit.unwrap().id(), &found.results, None);
    let snippet = snippet.unwrap();
    let marked: Vec<&str> = snippet
        .matches
        .iter()
        .map(|range| &snippet.text[range.clone()])
        .collect();
    assert_eq!(marked, ["Ehrenamtliche"]);
}

#[test]
fn query_syntax_is_ignored() {
    let library = Library::new(corpus::documents());
    let plain = library.search("Bürgerbus").hits;
    assert!(!plain.is_empty());
    for input in [
        "\"Bürgerbus\"",
        "+Bürgerbus",
        "(Bürgerbus",
        "Bürgerbus?",
        "[Bürgerbus",
        "«Bürgerbus»",
    ] {
        assert_eq!(library.search(input).hits, plain, "{input}");
    }
    assert!(library.searcher.search(&query("Bürgerbus~2")).is_ok());
    assert!(library.search("*").hits.is_empty(), "`*` is not a wildcard");
}

#[test]
fn rejects_queries_over_limits() {
    let library = Library::new(corpus::documents());
    let search = |text: String| library.searcher.search(&query(&text));
    assert!(matches!(
        search("x".repeat(limits::QUERY_BYTES_MAX + 1)),
        Err(SearchError::TooLong { .. })
    ));
    assert!(matches!(
        search("bus ".repeat(limits::QUERY_WORDS_MAX + 1)),
        Err(SearchError::TooManyWords { words: 17 })
    ));
    let longest = library.search(&"bus ".repeat(limits::QUERY_WORDS_MAX));
    assert_eq!(longest.hits.len(), 3);
    assert!(search("x".repeat(limits::QUERY_BYTES_MAX)).is_ok());
}

#[test]
fn asking_for_a_guide_does_not_find_every_guide() {
    let library = Library::new(vec![
        document("Lippe", "bus", "Leitfaden für den Rufbus"),
        document("Lippe", "laden", "Anleitung für einen Dorfladen"),
    ]);
    let found = library.search("Drachenei ausbrüten Anleitung");
    assert!(found.results.matches.is_empty());
    assert_eq!(slugs(&library.search("Rufbus Anleitung").hits), ["bus"]);
}
