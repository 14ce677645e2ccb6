//! `search -o` and `export csv`: writes all hits as a table.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{SearchData, SearchRequest};
use kreisnetz_present::sheet;
use kreisnetz_search::limits::OFFSET_MAX;

use super::Query;
use crate::connect::open;
use crate::output_file::{self, Format};
use crate::session::Session;

/// Page size for search requests.
const HITS_AT_ONCE: u64 = 1000;

/// Exports search hits as a table. Includes all hits unless `--limit` is given.
pub(crate) async fn run(session: &mut Session<'_>, args: Query) -> Result<u8, Failure> {
    let file = args.file.clone();
    Format::of(file.as_deref())?;
    let (wanted, fail_empty) = (args.limit, args.fail_empty);
    let request = super::request(session, args);
    let access = open(session).await?;
    let source = access.source();
    let found = access
        .call(&SearchRequest {
            limit: Some(0),
            ..request.clone()
        })
        .await?
        .data;
    let mut hits = Vec::new();
    for mut part in parts(&request, &found, wanted) {
        loop {
            let rest = wanted.map_or(HITS_AT_ONCE, |wanted| {
                wanted.saturating_sub(hits.len() as u64).min(HITS_AT_ONCE)
            });
            part.limit = Some(rest);
            let page = if rest == 0 {
                Vec::new()
            } else {
                access.call(&part).await?.data.items
            };
            if page.is_empty() {
                break;
            }
            part.offset += page.len() as u64;
            hits.extend(page);
        }
    }
    if fail_empty && hits.is_empty() {
        return Err(Failure::new(ErrorCode::NoHits).with("query", &request.q));
    }
    if Format::of(file.as_deref())? == Format::Plain {
        return output_file::write(
            session,
            file,
            sheet::hits::csv(&hits).into_bytes(),
            "csv",
            (source, None),
        );
    }
    let table = sheet::hits::sheet(&hits, session.output.language);
    output_file::write_table(session, file, source, &table)
}

/// Splits `request` into one search per publisher if the hit count exceeds the maximum offset.
fn parts(request: &SearchRequest, found: &SearchData, wanted: Option<u64>) -> Vec<SearchRequest> {
    let publishers = found
        .facets
        .get("publisher")
        .map(Vec::as_slice)
        .unwrap_or_default();
    let are_all = publishers
        .iter()
        .map(|publisher| publisher.count)
        .sum::<u64>()
        == found.total;
    if request.offset > 0 || wanted.unwrap_or(found.total) <= OFFSET_MAX as u64 || !are_all {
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

    fn found(total: u64, publishers: &[(&str, u64)]) -> SearchData {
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
        let publishers = |found: &SearchData, wanted| -> Vec<String> {
            parts(&request, found, wanted)
                .into_iter()
                .map(|part| part.publisher.join(" "))
                .collect()
        };
        let many = found(12_400, &[("uelzen", 12_000), ("coesfeld", 400)]);
        assert_eq!(publishers(&many, None), ["uelzen", "coesfeld"]);
        assert_eq!(publishers(&many, Some(500)), [""]);
        assert_eq!(publishers(&found(31, &[("uelzen", 31)]), None), [""]);
    }
}
