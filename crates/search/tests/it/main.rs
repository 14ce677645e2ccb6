//! Integration tests for the public indexing and search API.
#![allow(clippy::unwrap_used)]

mod corpus;
mod judged;
mod judged_set;
mod lifecycle;
mod queries;
mod rules;
mod wording;

use std::collections::BTreeMap;

use kreisnetz_search::{Document, DocumentId, Index, Query, SearchResults, Searcher, Tier};

fn build_index(documents: &[Document]) -> Index {
    let index = Index::in_memory().unwrap();
    let mut writer = index.writer().unwrap();
    for document in documents {
        writer.add(document).unwrap();
    }
    writer.commit(1).unwrap();
    index
}

fn query(text: &str) -> Query {
    Query {
        text: text.into(),
        ..Query::default()
    }
}

/// An index that can name the documents that it finds.
struct Library {
    searcher: Searcher,
    documents: BTreeMap<DocumentId, Document>,
}

/// The documents that a search has found, the best first.
struct Found<'a> {
    hits: Vec<&'a Document>,
    related: Vec<&'a Document>,
    results: SearchResults,
}

impl Library {
    fn new(documents: Vec<Document>) -> Self {
        Self {
            searcher: build_index(&documents).searcher(),
            documents: documents.into_iter().map(|one| (one.id(), one)).collect(),
        }
    }

    fn search(&self, text: &str) -> Found<'_> {
        self.run(&query(text))
    }

    fn run(&self, query: &Query) -> Found<'_> {
        let mut found = Found {
            hits: Vec::new(),
            related: Vec::new(),
            results: self.searcher.search(query).unwrap(),
        };
        for (id, one) in found.results.ranked() {
            match one.tier {
                Tier::Related => found.related.push(&self.documents[&id]),
                Tier::Mentioned | Tier::Hit | Tier::Named => found.hits.push(&self.documents[&id]),
            }
        }
        found
    }
}

fn slugs<'a>(documents: &[&'a Document]) -> Vec<&'a str> {
    documents.iter().map(|one| one.slug.as_str()).collect()
}
