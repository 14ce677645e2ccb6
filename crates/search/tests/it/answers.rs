//! Tests for filters, facets, admitted and inactive publishers, sort order, limits and snippets.

use std::collections::BTreeSet;

use kreisnetz_search::{
    Answer, Document, LocalText, Query, SearchError, Searcher, Sort, as_written, limits,
};

use crate::{corpus, indexed};

const TEXTS: [&str; 6] = ["", "Bus", "Beratung", "Kataster", "Antrag", "Kinder"];

fn ask(searcher: &Searcher, query: &Query) -> Answer {
    searcher
        .search(&Query {
            limit: 1_000,
            ..query.clone()
        })
        .unwrap()
}

fn references(answer: &Answer) -> Vec<&str> {
    answer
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
    let searcher = indexed(corpus::documents()).searcher();
    let all = ask(&searcher, &text("  "));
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
    assert_eq!(paged, all.hits, "pages join without gap or double");
}

#[test]
fn facet_count_equals_filtered_total() {
    let searcher = indexed(corpus::documents()).searcher();
    for base in TEXTS {
        let open = ask(&searcher, &text(base));
        let all: BTreeSet<&str> = references(&open).into_iter().collect();
        assert!(
            open.facets.contains_key("kind") && open.facets.contains_key("topic"),
            "{base}"
        );
        for (facet, values) in &open.facets {
            for (value, count) in values {
                let narrowed = ask(&searcher, &filtered(base, facet, &[value]));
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
fn facet_counts_ignore_own_filter() {
    let searcher = indexed(corpus::documents()).searcher();
    let narrowed = Query {
        filters: [
            ("kind".into(), vec!["asset".into()]),
            ("topic".into(), vec!["mobility".into()]),
        ]
        .into(),
        ..text("")
    };
    let answer = ask(&searcher, &narrowed);
    assert!(answer.facets["kind"].len() > 1);
    for facet in ["kind", "topic", "publisher"] {
        for (value, count) in &answer.facets[facet] {
            let mut other = narrowed.clone();
            other.filters.insert(facet.into(), vec![value.clone()]);
            assert_eq!(ask(&searcher, &other).total, *count, "{facet}={value}");
        }
    }
}

#[test]
fn hit_needs_one_value_per_facet() {
    let searcher = indexed(corpus::documents()).searcher();
    let count = |query: &Query| ask(&searcher, query).total;
    let either = count(&filtered("", "topic", &["mobility", "safety"]));
    assert_eq!(
        either,
        count(&filtered("", "topic", &["mobility"])) + count(&filtered("", "topic", &["safety"]))
    );
    let mut both = filtered("", "topic", &["mobility"]);
    both.filters.insert("kind".into(), vec!["asset".into()]);
    assert_eq!(
        references(&ask(&searcher, &both)),
        ["grafschaft-bentheim/radwege"]
    );
    assert_eq!(count(&filtered("", "topic", &["no-such-topic"])), 0);
    assert_eq!(
        count(&filtered("", "topic", &[])),
        corpus::ROWS.len() as u64
    );
}

#[test]
fn filters_do_not_affect_expansion() {
    let searcher = indexed(corpus::documents()).searcher();
    let narrowed = ask(&searcher, &filtered("Burg", "topic", &["mobility"]));
    assert_eq!(
        narrowed.total, 0,
        "`Burg` has a hit elsewhere, so no correction is tried"
    );
    let lenient = "Bürgerbus Markt Tablet";
    let all: BTreeSet<String> = ask(&searcher, &text(lenient))
        .hits
        .into_iter()
        .map(|hit| hit.reference)
        .collect();
    assert_eq!(
        all,
        ["uelzen/buergerbus".to_owned()].into(),
        "two of three words are enough when no entry has all"
    );
    for topic in ["mobility", "health-care", "community"] {
        assert!(
            ask(&searcher, &filtered(lenient, "topic", &[topic]))
                .hits
                .iter()
                .all(|hit| all.contains(&hit.reference))
        );
    }
}

#[test]
fn only_admitted_publishers_are_searched() {
    let searcher = indexed(corpus::documents()).searcher();
    let allowed = Some([corpus::publisher("uelzen"), corpus::publisher("coesfeld")].into());
    let answer = ask(
        &searcher,
        &Query {
            allowed_publishers: allowed,
            ..text("Bus")
        },
    );
    assert_eq!(
        references(&answer),
        ["coesfeld/rufbus", "uelzen/buergerbus"],
        "more adopters first"
    );
    let nobody = ask(
        &searcher,
        &Query {
            allowed_publishers: Some(BTreeSet::new()),
            ..text("")
        },
    );
    assert_eq!((nobody.total, nobody.facets.len()), (0, 0));
    let lippe = Some([corpus::publisher("lippe")].into());
    assert_eq!(
        ask(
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
fn silent_publishers_rank_lower_unless_still_used() {
    let searcher = indexed(corpus::documents()).searcher();
    let before = ask(&searcher, &text("Bus"));
    let first = &before.hits[0];
    let silent = Query {
        silent_publishers: [first.publisher].into(),
        ..text("Bus")
    };
    let after = ask(&searcher, &silent);
    let same = after.hits.iter().find(|hit| hit.slug == first.slug);
    assert_eq!(after.total, before.total);
    assert!(same.unwrap().score < first.score);
    let used = Query {
        still_used: vec![(first.publisher, first.slug.clone())],
        ..silent
    };
    assert_eq!(&ask(&searcher, &used).hits[0], first);
}

#[test]
fn updated_since_is_inclusive() {
    let searcher = indexed(corpus::documents()).searcher();
    let last = (corpus::ROWS.len() as i64 - 1) * 1_000;
    let answer = ask(
        &searcher,
        &Query {
            updated_since: Some(last),
            ..text("")
        },
    );
    assert_eq!(references(&answer), ["uelzen/on-demand"]);
}

#[test]
fn sorts_by_key_then_reference() {
    let searcher = indexed(corpus::documents()).searcher();
    let fresh = ask(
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
    let adopted = ask(
        &searcher,
        &Query {
            sort: Sort::Adopters,
            ..text("")
        },
    );
    let most: Vec<&str> = adopted
        .hits
        .iter()
        .take(18)
        .map(|hit| hit.reference.as_str())
        .collect();
    let mut sorted = most.clone();
    sorted.sort_unstable();
    assert_eq!(most, sorted, "all of them have three adopters");
}

#[test]
fn title_and_direct_matches_rank_higher() {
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
    let searcher = indexed(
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
        references(&ask(&searcher, &text("Bus"))),
        ["lippe/a", "lippe/b", "lippe/c", "lippe/d"]
    );
}

#[test]
fn recency_boosts_equal_hits() {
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
    let searcher = indexed(vec![entry("a", 0), entry("b", 100_000_000)]).searcher();
    assert_eq!(references(&ask(&searcher, &text("Rufbus"))), ["a", "b"]);
    assert_eq!(
        references(&ask(
            &searcher,
            &Query {
                now: Some(100_000_000),
                ..text("Rufbus")
            }
        )),
        ["b", "a"]
    );
}

fn titled(county: &str, slug: &str, title: &str) -> Document {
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
fn label_matches_rank_below_text_matches() {
    let documents = vec![
        titled("Regen", "dorfladen", "Dorfladen"),
        titled("Regen", "sprechstunde", "Digitale Sprechstunde"),
        titled("Lippe", "starkregen", "Starkregenkarte"),
        titled("Lippe", "regen", "Karte für Regen"),
        titled("Lippe", "sprechstunde", "Sprechstunde vor Ort"),
    ];
    let searcher = indexed(documents).searcher();
    let found = |words: &str| {
        ask(&searcher, &text(words))
            .hits
            .into_iter()
            .map(|hit| hit.reference)
            .collect::<Vec<_>>()
            .join(" ")
    };
    assert_eq!(
        found("Regen"),
        "Lippe/regen Lippe/starkregen Regen/dorfladen Regen/sprechstunde"
    );
    assert_eq!(found("Sprechstunde Landkreis Regen"), "Regen/sprechstunde");
    assert_eq!(found("Regen/sprechstunde"), "Regen/sprechstunde");
    assert_eq!(ask(&searcher, &text("08336")).total, 5);
    assert_eq!(
        found("Land"),
        "",
        "no compound of a county's name or designation is meant"
    );
}

#[test]
fn uppercase_abbreviation_is_not_stop_word() {
    let documents = vec![
        titled("Lippe", "support", "IT für Schulen"),
        titled("Lippe", "hilfe", "Notfalldose"),
        titled("Lippe", "bus", "Rufbus"),
    ];
    let searcher = indexed(documents).searcher();
    let found = |words: &str| {
        ask(&searcher, &text(words))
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
        found("WIE FAHRE ICH MIT DEM RUFBUS"),
        "bus",
        "of the two words with a meaning, it has one"
    );
    assert_eq!(
        found("WO IST DER RUFBUS"),
        "bus",
        "who writes everything in capitals says nothing by them"
    );
}

#[test]
fn synonyms_exclude_unrelated_senses() {
    let titles = [
        "Ehrenamt stärken",
        "Amt für Soziales",
        "Baustelle melden",
        "Stellenangebote",
        "Sirenennetz",
        "Seite im Internet",
    ];
    let searcher = indexed(
        titles
            .iter()
            .enumerate()
            .map(|(number, title)| titled("Lippe", &number.to_string(), title))
            .collect(),
    )
    .searcher();
    let found = |words: &str| {
        ask(&searcher, &text(words))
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
fn blank_query_orders_by_boosts() {
    let documents = vec![
        titled("Lippe", "a", "Karte"),
        Document {
            is_evaluated: true,
            ..titled("Lippe", "b", "Karte")
        },
        Document {
            adopters_confirmed: 9,
            ..titled("Lippe", "c", "Karte")
        },
        Document {
            updated: 100_000_000,
            ..titled("Lippe", "d", "Karte")
        },
    ];
    let searcher = indexed(documents).searcher();
    for words in ["", "Karte"] {
        let answer = ask(
            &searcher,
            &Query {
                now: Some(110_000_000),
                ..text(words)
            },
        );
        assert_eq!(
            references(&answer),
            ["Lippe/c", "Lippe/b", "Lippe/d", "Lippe/a"],
            "{words}"
        );
    }
}

#[test]
fn reports_searched_and_unknown_words() {
    let searcher = indexed(corpus::documents()).searcher();
    let told = |words: &str| {
        let answer = ask(&searcher, &text(words));
        (
            answer.words.join(" "),
            answer.guesses.join(" "),
            answer.unknown.join(" "),
        )
    };
    let said = |words: &str, guesses: &str, unknown: &str| {
        (words.to_owned(), guesses.to_owned(), unknown.to_owned())
    };
    assert_eq!(told("Müll"), said("Müll", "", ""));
    assert_eq!(told("E-Akte"), said("E-Akte", "", ""));
    assert_eq!(
        told("Abfall"),
        said("Müll", "", ""),
        "the word that was typed is in no entry, another one for it is"
    );
    assert_eq!(told("Bürgrebus"), said("", "burgerbus", ""));
    assert_eq!(
        told("Sperrmüll anmelden Quxolibrax"),
        said("Sperrmüll anmelden", "", "Quxolibrax")
    );
    assert_eq!(
        as_written("burgerbus", "Ein Bürgerbus im Kreis"),
        Some("Bürgerbus")
    );
}

#[test]
fn terms_list_searched_stems() {
    let searcher = indexed(corpus::documents()).searcher();
    assert_eq!(ask(&searcher, &text("ehrenamtliche")).terms, ["ehrenamt"]);
    assert_eq!(ask(&searcher, &text("volunteers")).terms, ["volunt"]);
    assert_eq!(
        ask(&searcher, &text("Bürgrebus")).terms,
        ["burgerbus"],
        "the correction, not the error"
    );
    assert_eq!(ask(&searcher, &text("")).terms, Vec::<String>::new());
}

#[test]
fn snippet_highlights_matches() {
    let searcher = indexed(corpus::documents()).searcher();
    let answer = ask(&searcher, &text("Ehrenamt"));
    let hit = answer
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
    let searcher = indexed(corpus::documents()).searcher();
    let plain = ask(&searcher, &text("Bürgerbus"));
    for odd in [
        "\"Bürgerbus\"",
        "+Bürgerbus",
        "(Bürgerbus",
        "Bürgerbus~2",
        "Bürgerbus?",
        "[Bürgerbus",
        "«Bürgerbus»",
    ] {
        let answer = searcher
            .search(&Query {
                limit: 10,
                ..text(odd)
            })
            .unwrap();
        if odd != "Bürgerbus~2" {
            assert_eq!(references(&answer), references(&plain), "{odd}");
        }
    }
    assert_eq!(
        ask(&searcher, &text("*")).total,
        0,
        "a star is no word, and not everything"
    );
}

#[test]
fn rejects_queries_over_limits() {
    let searcher = indexed(corpus::documents()).searcher();
    let refused = |query: Query| searcher.search(&query).unwrap_err();
    assert!(matches!(
        refused(text(&"x".repeat(limits::QUERY_BYTES_MAX + 1))),
        SearchError::TooLong { .. }
    ));
    assert!(matches!(
        refused(text(&"bus ".repeat(limits::QUERY_WORDS_MAX + 1))),
        SearchError::TooManyWords { words: 17 }
    ));
    let values = vec!["x"; limits::FILTER_VALUES_MAX + 1];
    assert!(matches!(
        refused(filtered("", "topic", &values)),
        SearchError::TooManyFilters { .. }
    ));
    assert!(matches!(
        refused(Query {
            offset: limits::OFFSET_MAX + 1,
            ..text("")
        }),
        SearchError::TooFar { .. }
    ));
    let most = searcher
        .search(&text(&"bus ".repeat(limits::QUERY_WORDS_MAX)))
        .unwrap();
    assert_eq!(most.total, 2);
    assert!(
        searcher
            .search(&text(&"x".repeat(limits::QUERY_BYTES_MAX)))
            .is_ok()
    );
}
