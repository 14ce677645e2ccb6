//! `search -o`: writes all hits as a table.

use std::collections::BTreeSet;
use std::path::PathBuf;

use kreisnetz_api::failure::Failure;
use kreisnetz_api::search_limits::{FACET_VALUES_MAX, OFFSET_MAX};
use kreisnetz_api::{SearchData, SearchHit, SearchRequest};
use kreisnetz_present::sheet;

use super::Query;
use crate::connect::{Backend, open};
use crate::output_file;
use crate::session::Session;

/// Page size for search requests.
const PAGE_SIZE: u64 = 1000;

/// Exports search hits as a table. Includes all hits unless `--limit` is given.
pub(crate) async fn run(
    session: &mut Session<'_>,
    args: Query,
    file: PathBuf,
) -> Result<u8, Failure> {
    output_file::require_xlsx(&file)?;
    let limit = args.limit;
    let request = super::request(session, args);
    let backend = open(session).await?;
    let source = backend.source();
    let results = backend
        .call(&SearchRequest {
            limit: Some(0),
            ..request.clone()
        })
        .await?
        .data;

    let parts = split_by_publisher(&request, &results, limit);
    let hits = fetch_hits(&backend, parts, limit).await?;

    // As on a terminal, related entries follow only a complete list of hits.
    let related = if hits.len() as u64 >= results.total {
        let first_page = SearchRequest {
            limit: None,
            without_facets: true,
            ..request
        };
        backend.call(&first_page).await?.data.related
    } else {
        Vec::new()
    };

    let table = sheet::hits::sheet(&hits, &related, session.output.language);
    output_file::write_table(session, file, source, &table)
}

/// Fetches the hits of all `parts` of a search page by page, up to `limit` in total.
async fn fetch_hits(
    backend: &Backend,
    parts: Vec<SearchRequest>,
    limit: Option<u64>,
) -> Result<Vec<SearchHit>, Failure> {
    let mut hits = Vec::new();
    let mut products = BTreeSet::new();
    for mut part in parts {
        while let Some(size) = next_page_size(limit, hits.len()) {
            part.limit = Some(size);
            let page = backend.call(&part).await?.data.items;
            if page.is_empty() {
                break;
            }
            part.offset += page.len() as u64;

            for hit in page {
                // A search that is split finds a product once for each of its users.
                if !hit.entry.is_product() || products.insert(hit.entry.reference.clone()) {
                    hits.push(hit);
                }
            }
        }
    }
    Ok(hits)
}

/// Returns how many hits to request next, or `None` once `limit` is reached.
fn next_page_size(limit: Option<u64>, fetched: usize) -> Option<u64> {
    let Some(limit) = limit else {
        return Some(PAGE_SIZE);
    };
    let missing = limit.saturating_sub(fetched as u64);
    (missing > 0).then_some(missing.min(PAGE_SIZE))
}

/// Splits a search with too many hits into one search per publisher.
fn split_by_publisher(
    request: &SearchRequest,
    results: &SearchData,
    limit: Option<u64>,
) -> Vec<SearchRequest> {
    let publishers = results
        .facets
        .get("publisher")
        .map(Vec::as_slice)
        .unwrap_or_default();
    // A solution is counted for each publisher that has an entry in it.
    let counted: u64 = publishers.iter().map(|publisher| publisher.count).sum();
    let covers_all_hits = counted == results.total
        || (counted > results.total && publishers.len() < FACET_VALUES_MAX);

    if request.offset > 0 || limit.unwrap_or(results.total) <= OFFSET_MAX as u64 || !covers_all_hits
    {
        return vec![request.clone()];
    }
    publishers
        .iter()
        .map(|publisher| SearchRequest {
            publisher: vec![publisher.value.clone()],
            ..request.clone()
        })
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use kreisnetz_api::FacetValue;

    fn search_data(total: u64, publishers: &[(&str, u64)]) -> SearchData {
        let counts = publishers
            .iter()
            .map(|(value, count)| FacetValue {
                value: (*value).to_owned(),
                count: *count,
            })
            .collect();
        SearchData {
            total,
            facets: [("publisher".to_owned(), counts)].into(),
            ..SearchData::default()
        }
    }

    #[test]
    fn splits_large_searches_by_publisher() {
        let request = SearchRequest {
            q: "Bus".to_owned(),
            ..SearchRequest::default()
        };
        let publishers = |results: &SearchData, limit| -> Vec<String> {
            split_by_publisher(&request, results, limit)
                .into_iter()
                .map(|part| part.publisher.join(" "))
                .collect()
        };
        let many = search_data(12_400, &[("uelzen", 12_000), ("coesfeld", 400)]);
        assert_eq!(publishers(&many, None), ["uelzen", "coesfeld"]);
        assert_eq!(publishers(&many, Some(500)), [""]);
        assert_eq!(publishers(&search_data(31, &[("uelzen", 31)]), None), [""]);
    }
}
