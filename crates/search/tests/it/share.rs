//! Tests for the limit on one publisher's share of a result page.

use kreisnetz_search::{Document, Index, LocalText, Query, Searcher};

use crate::build_index;

fn document(publisher: u8, number: usize, title: &str, summary: &str) -> Document {
    Document {
        publisher: [publisher; 32],
        slug: format!("e{number}"),
        reference: format!("p{publisher}/e{number}"),
        facets: [("publisher".to_owned(), vec![publisher.to_string()])].into(),
        texts: vec![LocalText {
            lang: "de".into(),
            title: title.into(),
            summary: summary.into(),
            ..LocalText::default()
        }],
        ..Document::default()
    }
}

fn flood(publisher: u8) -> impl Iterator<Item = Document> {
    (0..60).map(move |number| document(publisher, number, "Rufbus Rufbus Rufbus", "Rufbus Rufbus"))
}

fn honest(publisher: u8) -> Document {
    document(publisher, 0, "Nahverkehr", "Ein Rufbus für Dörfer.")
}

fn query() -> Query {
    Query {
        text: "Rufbus".into(),
        limit: 10,
        ..Query::default()
    }
}

fn publishers(searcher: &Searcher, query: &Query) -> Vec<u8> {
    let hits = searcher.search(query).unwrap().hits;
    hits.iter().map(|hit| hit.publisher[0]).collect()
}

#[test]
fn one_publisher_cannot_flood_the_first_result_page() {
    let searcher = build_index(flood(1).chain((2..10).map(honest)).collect()).searcher();
    assert_eq!(
        publishers(&searcher, &query()),
        [1, 1, 1, 2, 3, 4, 5, 6, 7, 8]
    );
    let second = Query {
        offset: 10,
        ..query()
    };
    assert_eq!(
        publishers(&searcher, &second),
        [1, 1, 1, 9, 1, 1, 1, 1, 1, 1]
    );
    let filtered = Query {
        filters: [("publisher".to_owned(), vec!["1".to_owned()])].into(),
        ..query()
    };
    assert_eq!(publishers(&searcher, &filtered), [1; 10]);
}

#[test]
fn group_of_publishers_cannot_flood_search_results() {
    let documents = (1..5).flat_map(flood).chain([honest(5)]);
    let query = Query {
        allied_publishers: vec![(1..5).map(|publisher| [publisher; 32]).collect()],
        ..query()
    };
    assert_eq!(
        publishers(&build_index(documents.collect()).searcher(), &query)[3],
        5
    );
}

#[test]
fn exact_title_outranks_repeated_keywords() {
    let named = document(2, 0, "Rufbus", "Fährt auf Bestellung.");
    let searcher = build_index(flood(1).chain([named]).collect()).searcher();
    assert_eq!(publishers(&searcher, &query())[0], 2);
}

#[test]
fn paging_returns_every_hit_exactly_once() {
    let index = Index::in_memory().unwrap();
    let mut writer = index.writer().unwrap();
    for number in 0..600 {
        // A few publishers have most entries. The adopters spread the scores and leave ties.
        let publisher = [1, 1, 1, 2, 2, 3, 4 + number * 7 % 23][number % 7] as u8;
        let document = Document {
            adopters_confirmed: (number * number % 11 % 5) as u64,
            ..document(publisher, number, "Rufbus", "")
        };
        writer.add(&document).unwrap();
        if number % 200 == 199 {
            writer.commit(number as u64).unwrap();
        }
    }
    let searcher = index.searcher();
    let page = |offset, limit| {
        let query = Query {
            offset,
            limit,
            ..query()
        };
        let hits = searcher.search(&query).unwrap().hits;
        hits.into_iter().map(|hit| hit.reference)
    };
    let all: Vec<_> = page(0, 1_000).collect();
    assert_eq!(all.len(), 600);
    let paged: Vec<_> = (0..600)
        .step_by(7)
        .flat_map(|offset| page(offset, 7))
        .collect();
    assert_eq!(paged, all);
}

#[test]
fn ranking_ignores_usage_by_the_author() {
    let own_use = Document {
        adopters_confirmed: 1,
        is_author_counted: true,
        ..honest(2)
    };
    let searcher = build_index(vec![honest(1), own_use]).searcher();
    assert_eq!(publishers(&searcher, &query()), [1, 2]);
}
