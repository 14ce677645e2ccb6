//! Relevance benchmark of over 150 judged queries on about 400 titles, stored as reusable data
//! files.

use std::path::Path;

use kreisnetz_search::{Document, LocalText};

use crate::{Library, slugs};

/// Number of top hits over which precision is measured.
const RANK_CUTOFF: usize = 10;
/// Minimum recall within the top ten hits.
const RECALL_MIN: f64 = 0.95;
const PRECISION_MIN: f64 = 0.90;
/// Minimum number of titles in the data set.
const TITLES_MIN: usize = 390;
const QUERIES_MIN: usize = 150;

fn read_tsv(name: &str) -> Vec<Vec<String>> {
    let path = Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("tests/data")
        .join(name);
    let text = std::fs::read_to_string(path).unwrap();
    text.lines()
        .filter(|line| !line.starts_with('#'))
        .map(|line| line.split('\t').map(str::to_owned).collect())
        .collect()
}

fn documents() -> Vec<Document> {
    read_tsv("titles.tsv")
        .into_iter()
        .map(|row| Document {
            publisher: [1; 32],
            reference: format!("uelzen/{}", row[0]),
            slug: row[0].clone(),
            texts: vec![LocalText {
                lang: "de".to_owned(),
                title: row[1].clone(),
                summary: row[2].clone(),
                ..LocalText::default()
            }],
            ..Document::default()
        })
        .collect()
}

#[test]
#[allow(clippy::print_stdout, clippy::cast_precision_loss)]
fn search_quality_meets_targets() {
    let documents = documents();
    let queries = read_tsv("queries.tsv");
    assert!(
        documents.len() >= TITLES_MIN && queries.len() >= QUERIES_MIN,
        "{} titles, {} queries",
        documents.len(),
        queries.len()
    );
    let library = Library::new(documents);
    let mut expected_hits = 0;
    let mut relevant_hits = 0;
    let mut precisions = Vec::new();
    let mut mismatches = Vec::new();
    for row in &queries {
        let expected: Vec<&str> = row[2].split_whitespace().collect();
        let found = slugs(&library.search(&row[1]).hits);
        let relevant = found.iter().filter(|slug| expected.contains(slug)).count();
        let top = &found[..found.len().min(RANK_CUTOFF)];
        // An empty result has precision 1 if no hits are expected, and 0 otherwise.
        let relevant_in_top = top.iter().filter(|slug| expected.contains(slug)).count();
        let empty_precision = if expected.is_empty() { 1.0 } else { 0.0 };
        precisions.push(if top.is_empty() {
            empty_precision
        } else {
            relevant_in_top as f64 / top.len() as f64
        });
        let missing: Vec<_> = expected
            .iter()
            .filter(|slug| !found.contains(slug))
            .collect();
        let unexpected: Vec<_> = found
            .iter()
            .filter(|slug| !expected.contains(slug))
            .collect();
        if !missing.is_empty() || !unexpected.is_empty() {
            mismatches.push(format!(
                "{}: {:?} misses {missing:?}, surplus {unexpected:?}",
                row[0], row[1]
            ));
        }
        expected_hits += expected.len();
        relevant_hits += relevant;
    }
    let recall = f64::from(u32::try_from(relevant_hits).unwrap()) / expected_hits as f64;
    let precision = precisions.iter().sum::<f64>() / precisions.len() as f64;
    println!(
        "{} queries: recall {recall:.3}, precision at 10 {precision:.3}\n{}",
        queries.len(),
        mismatches.join("\n")
    );
    assert!(
        recall >= RECALL_MIN && precision >= PRECISION_MIN,
        "recall {recall:.3}, precision at 10 {precision:.3}"
    );
}
