//! `export`: writes catalogs, or data derived from them, for other programs.

mod bundle;

use std::path::PathBuf;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{
    CatalogueRequest, ExportRequest, FetchRequest, PubliccodeRequest, SearchData, SearchRequest,
    ShowRequest, Warning,
};
use kreisnetz_node::service::Reading;
use kreisnetz_present::sheet;
use kreisnetz_query::Rdf;
use kreisnetz_search::limits::OFFSET_MAX;
use serde_json::{Map, Value};

use crate::args::{DcatArgs, ExportAction, ExportArgs, SearchArgs};
use crate::backend::Backend;
use crate::commands::adopt_files::fetch;
use crate::commands::output_file::{self, Format};
use crate::commands::search;
use crate::connect::{Access, open};
use crate::session::Session;

/// Alias for the local publisher.
const OWN: &str = "self";
/// Page size for search requests.
const HITS_AT_ONCE: u64 = 1000;

pub(crate) async fn run<B: Backend>(
    session: &mut Session<'_, B>,
    given: ExportArgs,
) -> Result<u8, Failure> {
    session.start("export")?;
    match given.action {
        ExportAction::Bundle {
            publisher,
            before_erasure,
            file,
        } => {
            let request = ExportRequest {
                publisher,
                before_erasure,
            };
            bundle::run(session, request, file).await
        }
        ExportAction::Dcat(given) => dcat(session, given).await,
        ExportAction::Publiccode {
            reference,
            native,
            file,
        } => publiccode(session, &reference, native, file).await,
        ExportAction::Csv(search) => hits(session, search).await,
    }
}

/// Exports catalogs as RDF. Defaults to the local catalog only, because a portal would attribute
/// other catalogs to this county.
async fn dcat<B: Backend>(session: &mut Session<'_, B>, given: DcatArgs) -> Result<u8, Failure> {
    let file = given.file;
    let programme = given
        .programme
        .map(|name| session.reference(&name))
        .transpose()?;
    let format = given.format.clone().unwrap_or_else(|| "ttl".to_owned());
    let is_own = given.publisher.is_empty() && !given.all;
    let request = CatalogueRequest {
        format: given.format,
        profile: given.profile,
        publisher: if is_own {
            vec![OWN.to_owned()]
        } else {
            given.publisher
        },
        kind: given.kind,
        programme,
        ..CatalogueRequest::default()
    };
    let access = open(session).await?;
    let source = access.source();
    let Rdf { bytes, left_out } = access.catalogue(request).await?;
    let warning = (left_out > 0).then(|| Warning::new("no_export_url", Some(left_out.to_string())));
    output_file::write(session, file, bytes, &format, (source, warning))
}

/// Exports an asset as `publiccode.yml`. Tries to fetch the asset's original file first, and falls
/// back to generating it from the entry.
async fn publiccode<B: Backend>(
    session: &mut Session<'_, B>,
    reference: &str,
    native: bool,
    file: Option<PathBuf>,
) -> Result<u8, Failure> {
    let reference = session.reference(reference)?;
    let access = open(session).await?;
    let source = access.source();
    let shown = access
        .ask(ShowRequest {
            reference,
            diff: false,
            lang: None,
        })
        .await?
        .data;
    let reference = shown.entry.reference;
    let came = if native {
        None
    } else {
        path_of_file(&shown.body)
    };
    if let (Access::Node(client), Some(path)) = (&access, came) {
        let asked = FetchRequest {
            reference: reference.clone(),
            entry: None,
            path: Some(path),
            dry_run: false,
        };
        let _ = fetch(session, client, &asked).await;
    }
    let bytes = access
        .publiccode(PubliccodeRequest { reference, native })
        .await?;
    output_file::write(session, file, bytes, "publiccode", (source, None))
}

/// Returns the path of the asset's original `publiccode.yml`, if any.
fn path_of_file(body: &Map<String, Value>) -> Option<String> {
    let files = body.get("files")?.as_array()?;
    let own = files.iter().find(|file| file["role"] == "publiccode")?;
    own["path"].as_str().map(str::to_owned)
}

/// Exports search hits as a table. Includes all hits unless `--limit` is given.
pub(crate) async fn hits<B: Backend>(
    session: &mut Session<'_, B>,
    given: SearchArgs,
) -> Result<u8, Failure> {
    let file = given.file.clone();
    Format::of(file.as_deref())?;
    let (wanted, fail_empty) = (given.limit, given.fail_empty);
    let request = search::request(session, given);
    let access = open(session).await?;
    let source = access.source();
    let found = access
        .ask(SearchRequest {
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
                access.ask(part.clone()).await?.data.items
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
