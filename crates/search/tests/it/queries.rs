//! Tests for filters, facets, admitted and inactive publishers, sort order, limits and snippets.

use std::collections::BTreeSet;

use kreisnetz_search::{
    Document, LocalText, Query, SearchError, SearchResults, Searcher, Sort, limits,
    original_spelling,
};

use crate::{build_index, corpus};

const TEXTS: [&str; 6] = ["", "Bus", "Beratung", "Kataster", "Antrag", "Kinder"];

fn run_query(searcher: &Searcher, query: &Query) -> SearchResults {
    searcher
        .search(&Query {
            limit: 1_000,
            ..query.clone()
        })
        .unwrap()
}

fn references(results: &SearchResults) -> Vec<&str> {
    results
        .hits
        .iter()
        .map(|hit| hit.reference.as_str())
        .collect()
}

fn text(text: &str) -> Query {
    Query {
        text: text.into(),
        ..Query::default()
    }
}

fn filtered(base: &str, facet: &str, values: &[&str]) -> Query {
    let values = values.iter().map(|value| (*value).to_owned()).collect();
    Query {
        filters: [(facet.to_owned(), values)].into(),
        ..text(base)
    }
}

#[test]
fn blank_query_matches_everything() {
    let searcher = build_index(corpus::documents()).searcher();
    let all = run_query(&searcher, &text("  "));
    assert_eq!(
        (all.total, all.hits.len()),
        (corpus::ROWS.len() as u64, corpus::ROWS.len())
    );
    let mut paged = Vec::new();
    for offset in (0..80).step_by(7) {
        let page = searcher
            .search(&Query {
                limit: 7,
                offset,
                ..Query::default()
            })
            .unwrap();
        assert_eq!(page.total, all.total);
        paged.extend(page.hits);
    }
    assert_eq!(paged, all.hits, "pages have no gaps or duplicates");
}

#[test]
fn facet_counts_match_filtered_results() {
    let searcher = build_index(corpus::documents()).searcher();
    for base in TEXTS {
        let unfiltered = run_query(&searcher, &text(base));
        let all: BTreeSet<&str> = references(&unfiltered).into_iter().collect();
        assert!(
            unfiltered.facets.contains_key("kind") && unfiltered.facets.contains_key("topic"),
            "{base}"
        );
        for (facet, values) in &unfiltered.facets {
            for (value, count) in values {
                let narrowed = run_query(&searcher, &filtered(base, facet, &[value]));
                assert_eq!(narrowed.total, *count, "{base} {facet}={value}");
                assert!(
                    references(&narrowed)
                        .iter()
                        .all(|reference| all.contains(reference)),
                    "{base} {facet}={value}"
                );
            }
        }
    }
}

#[test]
fn facet_counts_match_filtered_result_totals() {
    let searcher = build_index(corpus::documents()).searcher();
    let narrowed = Query {
        filters: [
            ("kind".into(), vec!["asset".into()]),
            ("topic".into(), vec!["mobility".into()]),
        ]
        .into(),
        ..text("")
    };
    let results = run_query(&searcher, &narrowed);
    assert!(results.facets["kind"].len() > 1);
    for facet in ["kind", "topic", "publisher"] {
        for (value, count) in &results.facets[facet] {
            let mut other = narrowed.clone();
            other.filters.insert(facet.into(), vec![value.clone()]);
            assert_eq!(
                run_query(&searcher, &other).total,
                *count,
                "{facet}={value}"
            );
        }
    }
}

#[test]
fn search_results_must_match_all_facet_filters() {
    let searcher = build_index(corpus::documents()).searcher();
    let count = |query: &Query| run_query(&searcher, query).total;
    let either = count(&filtered("", "topic", &["mobility", "safety"]));
    assert_eq!(
        either,
        count(&filtered("", "topic", &["mobility"])) + count(&filtered("", "topic", &["safety"]))
    );
    let mut both = filtered("", "topic", &["mobility"]);
    both.filters.insert("kind".into(), vec!["asset".into()]);
    assert_eq!(
        references(&run_query(&searcher, &both)),
        ["grafschaft-bentheim/radwege"]
    );
    assert_eq!(count(&filtered("", "topic", &["no-such-topic"])), 0);
    assert_eq!(
        count(&filtered("", "topic", &[])),
        corpus::ROWS.len() as u64
    );
}

#[test]
fn filters_do_not_change_how_words_are_interpreted() {
    let searcher = build_index(corpus::documents()).searcher();
    let narrowed = run_query(&searcher, &filtered("Burg", "topic", &["mobility"]));
    assert_eq!(
        narrowed.total, 0,
        "`Burg` has a hit elsewhere, so no correction is tried"
    );
}

#[test]
fn search_is_restricted_to_allowed_publishers() {
    let searcher = build_index(corpus::documents()).searcher();
    let allowed = Some([corpus::publisher("uelzen"), corpus::publisher("coesfeld")].into());
    let results = run_query(
        &searcher,
        &Query {
            allowed_publishers: allowed,
            ..text("Bus")
        },
    );
    assert_eq!(
        references(&results),
        ["coesfeld/rufbus", "uelzen/buergerbus", "uelzen/on-demand"],
        "more adopters first"
    );
    let nobody = run_query(
        &searcher,
        &Query {
            allowed_publishers: Some(BTreeSet::new()),
            ..text("")
        },
    );
    assert_eq!((nobody.total, nobody.facets.len()), (0, 0));
    let lippe = Some([corpus::publisher("lippe")].into());
    assert_eq!(
        run_query(
            &searcher,
            &Query {
                allowed_publishers: lippe,
                ..text("Wohngeld")
            }
        )
        .total,
        0
    );
}

#[test]
fn inactive_publishers_rank_lower_in_search() {
    let searcher = build_index(corpus::documents()).searcher();
    let before = run_query(&searcher, &text("Bus"));
    let first = &before.hits[0];
    let silent = Query {
        silent_publishers: [first.publisher].into(),
        ..text("Bus")
    };
    let after = run_query(&searcher, &silent);
    let same = after.hits.iter().find(|hit| hit.slug == first.slug);
    assert_eq!(after.total, before.total);
    assert!(same.unwrap().score < first.score);
    let used = Query {
        still_used: vec![(first.publisher, first.slug.clone())],
        ..silent
    };
    assert_eq!(&run_query(&searcher, &used).hits[0], first);
}

#[test]
fn date_filter_includes_its_lower_bound() {
    let searcher = build_index(corpus::documents()).searcher();
    let last = (corpus::ROWS.len() as i64 - 1) * 1_000;
    let results = run_query(
        &searcher,
        &Query {
            updated_since: Some(last),
            ..text("")
        },
    );
    assert_eq!(references(&results), ["uelzen/on-demand"]);
}

#[test]
fn sorts_results_by_requested_field() {
    let searcher = build_index(corpus::documents()).searcher();
    let fresh = run_query(
        &searcher,
        &Query {
            sort: Sort::Fresh,
            ..text("")
        },
    );
    assert_eq!(
        references(&fresh)[..2],
        ["uelzen/on-demand", "meissen/appointments"]
    );
    let adopted = run_query(
        &searcher,
        &Query {
            sort: Sort::Adopters,
            ..text("")
        },
    );
    let top: Vec<&str> = adopted
        .hits
        .iter()
        .take(18)
        .map(|hit| hit.reference.as_str())
        .collect();
    let mut sorted = top.clone();
    sorted.sort_unstable();
    assert_eq!(top, sorted, "all of them have three adopters");
}

#[test]
fn whole_word_in_the_title_is_ranked_highest() {
    let entry = |slug: &str, title: &str, summary: &str, adopters| Document {
        slug: slug.into(),
        reference: format!("lippe/{slug}"),
        texts: vec![LocalText {
            lang: "de".into(),
            title: title.into(),
            summary: summary.into(),
            ..LocalText::default()
        }],
        expires: None,
        adopters_confirmed: adopters,
        ..Document::default()
    };
    let others = (0..20).map(|number| entry(&format!("other-{number}"), "Kalender", "Text.", 0));
    let searcher = build_index(
        others
            .chain([
                entry("d", "Plan", "Ein Bus im Text.", 0),
                entry("c", "Bürgerbus", "Text.", 0),
                entry("b", "Bus", "Text.", 0),
                entry("a", "Bus", "Text.", 9),
            ])
            .collect(),
    )
    .searcher();
    assert_eq!(
        references(&run_query(&searcher, &text("Bus"))),
        ["lippe/a", "lippe/b", "lippe/c", "lippe/d"]
    );
}

#[test]
fn ranking_prefers_recently_updated_entries() {
    let entry = |slug: &str, updated| Document {
        slug: slug.into(),
        reference: slug.into(),
        texts: vec![LocalText {
            lang: "de".into(),
            title: "Rufbus".into(),
            ..LocalText::default()
        }],
        updated,
        ..Document::default()
    };
    let searcher = build_index(vec![entry("a", 0), entry("b", 100_000_000)]).searcher();
    assert_eq!(
        references(&run_query(&searcher, &text("Rufbus"))),
        ["a", "b"]
    );
    assert_eq!(
        references(&run_query(
            &searcher,
            &Query {
                now: Some(100_000_000),
                ..text("Rufbus")
            }
        )),
        ["b", "a"]
    );
}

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

#[test]
fn label_makes_an_entry_related() {
    let documents = vec![
        document("Regen", "dorfladen", "Dorfladen"),
        document("Regen", "sprechstunde", "Digitale Sprechstunde"),
        document("Lippe", "starkregen", "Starkregenkarte"),
        document("Lippe", "regen", "Karte für Regen"),
        document("Lippe", "sprechstunde", "Sprechstunde vor Ort"),
    ];
    let searcher = build_index(documents).searcher();
    let found = |words: &str| {
        let results = run_query(&searcher, &text(words));
        [results.hits, results.related]
            .map(|hits| Vec::from_iter(hits.into_iter().map(|hit| hit.reference)).join(" "))
    };
    assert_eq!(
        found("Regen"),
        [
            "Lippe/regen Lippe/starkregen",
            "Regen/dorfladen Regen/sprechstunde"
        ]
    );
    assert_eq!(
        found("Sprechstunde Landkreis Regen")[0],
        "Regen/sprechstunde"
    );
    assert_eq!(found("Regen/sprechstunde")[0], "Regen/sprechstunde");
    assert_eq!(found("Land"), ["", ""], "labels do not match as compounds");
}

#[test]
fn uppercase_abbreviation_is_not_a_stop_word() {
    let documents = vec![
        document("Lippe", "support", "IT für Schulen"),
        document("Lippe", "hilfe", "Notfalldose"),
        document("Lippe", "bus", "Rufbus"),
    ];
    let searcher = build_index(documents).searcher();
    let found = |words: &str| {
        run_query(&searcher, &text(words))
            .hits
            .into_iter()
            .map(|hit| hit.slug)
            .collect::<Vec<_>>()
            .join(" ")
    };
    assert_eq!(
        (found("IT"), found("EDV"), found("Not"), found("it")),
        (
            "support".into(),
            "support".into(),
            "hilfe".into(),
            String::new()
        )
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
    let searcher = build_index(
        titles
            .iter()
            .enumerate()
            .map(|(number, title)| document("Lippe", &number.to_string(), title))
            .collect(),
    )
    .searcher();
    let found = |words: &str| {
        run_query(&searcher, &text(words))
            .hits
            .into_iter()
            .map(|hit| hit.slug)
            .collect::<Vec<_>>()
            .join(" ")
    };
    assert_eq!(
        (found("Behörde"), found("Job"), found("Internet")),
        ("1".into(), "3".into(), "5".into())
    );
}

#[test]
fn ranking_boosts_apply_to_blank_queries() {
    let documents = vec![
        document("Lippe", "a", "Karte"),
        Document {
            is_evaluated: true,
            ..document("Lippe", "b", "Karte")
        },
        Document {
            adopters_confirmed: 9,
            ..document("Lippe", "c", "Karte")
        },
        Document {
            updated: 100_000_000,
            ..document("Lippe", "d", "Karte")
        },
    ];
    let searcher = build_index(documents).searcher();
    for words in ["", "Karte"] {
        let results = run_query(
            &searcher,
            &Query {
                now: Some(110_000_000),
                ..text(words)
            },
        );
        assert_eq!(
            references(&results),
            ["Lippe/c", "Lippe/b", "Lippe/d", "Lippe/a"],
            "{words}"
        );
    }
}

#[test]
fn reports_how_query_words_were_interpreted() {
    let searcher = build_index(corpus::documents()).searcher();
    let reported = |words: &str| {
        let results = run_query(&searcher, &text(words));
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
    let searcher = build_index(corpus::documents()).searcher();
    let results = run_query(&searcher, &text("Ehrenamt"));
    let hit = results
        .hits
        .iter()
        .find(|hit| hit.slug == "buergerbus")
        .unwrap();
    let marked: Vec<&str> = hit
        .snippet
        .matches
        .iter()
        .map(|range| &hit.snippet.text[range.clone()])
        .collect();
    assert_eq!(marked, ["Ehrenamtliche"]);
}

#[test]
fn query_syntax_is_ignored() {
    let searcher = build_index(corpus::documents()).searcher();
    let plain = run_query(&searcher, &text("Bürgerbus"));
    for input in [
        "\"Bürgerbus\"",
        "+Bürgerbus",
        "(Bürgerbus",
        "Bürgerbus~2",
        "Bürgerbus?",
        "[Bürgerbus",
        "«Bürgerbus»",
    ] {
        let results = searcher
            .search(&Query {
                limit: 10,
                ..text(input)
            })
            .unwrap();
        if input != "Bürgerbus~2" {
            assert_eq!(references(&results), references(&plain), "{input}");
        }
    }
    assert_eq!(
        run_query(&searcher, &text("*")).total,
        0,
        "`*` is not a wildcard"
    );
}

#[test]
fn rejects_queries_over_limits() {
    let searcher = build_index(corpus::documents()).searcher();
    let error_for = |query: Query| searcher.search(&query).unwrap_err();
    assert!(matches!(
        error_for(text(&"x".repeat(limits::QUERY_BYTES_MAX + 1))),
        SearchError::TooLong { .. }
    ));
    assert!(matches!(
        error_for(text(&"bus ".repeat(limits::QUERY_WORDS_MAX + 1))),
        SearchError::TooManyWords { words: 17 }
    ));
    let values = vec!["x"; limits::FILTER_VALUES_MAX + 1];
    assert!(matches!(
        error_for(filtered("", "topic", &values)),
        SearchError::TooManyFilters { .. }
    ));
    assert!(matches!(
        error_for(Query {
            offset: limits::OFFSET_MAX + 1,
            ..text("")
        }),
        SearchError::OffsetTooLarge { .. }
    ));
    let longest = searcher
        .search(&text(&"bus ".repeat(limits::QUERY_WORDS_MAX)))
        .unwrap();
    assert_eq!(longest.total, 3);
    assert!(
        searcher
            .search(&text(&"x".repeat(limits::QUERY_BYTES_MAX)))
            .is_ok()
    );
}
