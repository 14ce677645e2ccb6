//! Integration tests for the public indexing and search API.
#![allow(clippy::unwrap_used)]

mod corpus;
mod judged;
mod judged_set;
mod lifecycle;
mod queries;
mod rules;
mod share;
mod wording;

use kreisnetz_search::{Document, Index};

fn build_index(documents: Vec<Document>) -> Index {
    let index = Index::in_memory().unwrap();
    let mut writer = index.writer().unwrap();
    documents
        .iter()
        .for_each(|document| writer.add(document).unwrap());
    writer.commit(1).unwrap();
    index
}
