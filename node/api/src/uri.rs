//! Converts requests to and from paths and query strings (`application/x-www-form-urlencoded`).

use kreisnetz_entries::reference::{OWN_NAME, Reference};
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::{Map, Value};
use serde_path_to_error::{Path, Segment};

use crate::failure::{Failure, failure};

const QUERY_BYTES_MAX: usize = 8 * 1024;
/// The characters to percent-encode (RFC 3986).
const ESCAPED: &AsciiSet = &NON_ALPHANUMERIC
    .remove(b'-')
    .remove(b'.')
    .remove(b'_')
    .remove(b'~')
    .remove(b'@');

type Fields = Map<String, Value>;

/// Percent-encodes a path segment or a query value.
pub fn encode_path(text: &str) -> String {
    utf8_percent_encode(text, ESCAPED).to_string()
}

pub(crate) fn fields(request: &impl Serialize) -> Fields {
    match serde_json::to_value(request) {
        Ok(Value::Object(fields)) => fields,
        _ => Fields::new(),
    }
}

/// Returns the default value of each field of the request type `R`.
pub(crate) fn defaults<R: Serialize + DeserializeOwned>() -> Fields {
    serde_html_form::from_str::<R>("").map_or_else(|_| Fields::new(), |request| fields(&request))
}

/// Fills the placeholders of `template`. Returns the path and the unused fields.
pub(crate) fn fill_path(template: &str, mut fields: Fields) -> (String, Fields) {
    if template.contains("{slug}")
        && let Some(Value::String(reference)) = fields.remove("ref")
    {
        // An empty segment would match a different route.
        let reference = reference.trim_matches('/');
        let parts = Reference::split(reference);
        let county = parts.publisher.unwrap_or(OWN_NAME);
        let slug = match parts.version {
            Some(version) => format!("{}@{version}", parts.slug),
            None => parts.slug.to_owned(),
        };
        fields.insert("county".to_owned(), county.into());
        fields.insert("slug".to_owned(), slug.into());
    }

    let fill = |segment: &str| {
        if !segment.starts_with('{') {
            return segment.to_owned();
        }
        let value = fields.remove(segment.trim_matches(['{', '*', '}']));
        let value = encode_path(value.as_ref().and_then(Value::as_str).unwrap_or_default());
        if segment.starts_with("{*") {
            value.replace("%2F", "/")
        } else {
            value
        }
    };
    let segments: Vec<String> = template.split('/').map(fill).collect();
    (segments.join("/"), fields)
}

/// Converts path parameters to request fields. The inverse of [`fill_path`].
pub(crate) fn path_fields(parameters: &[(String, String)]) -> Vec<(String, String)> {
    match parameters {
        [(_, county), (name, slug), rest @ ..] if name == "slug" => {
            let reference = match county.as_str() {
                OWN_NAME => slug.clone(),
                _ => format!("{county}/{slug}"),
            };
            [&[("ref".to_owned(), reference)], rest].concat()
        }
        _ => parameters.to_vec(),
    }
}

/// Appends the non-default `fields` to `uri` as a query string.
pub(crate) fn with_query(mut uri: String, fields: Fields, defaults: &Fields) -> String {
    let mut separator = '?';
    for (name, value) in fields {
        let values = match value {
            value if defaults.get(&name) == Some(&value) => continue,
            Value::Array(values) => values,
            value => vec![value],
        };
        for value in values {
            let text = value
                .as_str()
                .map_or_else(|| value.to_string(), encode_path);
            uri.push_str(&format!("{separator}{name}={text}"));
            separator = '&';
        }
    }
    uri
}

pub(crate) fn parse<R: Serialize + DeserializeOwned>(
    path: &[(String, String)],
    query: &str,
) -> Result<R, Failure> {
    let pairs = normalise(path, query, &defaults::<R>())?;
    let form = form_urlencoded::Serializer::new(String::new())
        .extend_pairs(&pairs)
        .finish();
    serde_path_to_error::deserialize(serde_html_form::Deserializer::from_bytes(form.as_bytes()))
        .map_err(|error| invalid_value(error.path(), &pairs).unwrap_or_else(malformed_query))
}

/// Returns the error for the parameter at `path`, which is a name and, in a list, an index.
fn invalid_value(path: &Path, pairs: &[(String, String)]) -> Option<Failure> {
    let mut segments = path.iter();
    let Some(Segment::Map { key }) = segments.next() else {
        return None;
    };
    let index = match segments.next() {
        Some(Segment::Seq { index }) => *index,
        _ => 0,
    };
    let (field, value) = pairs.iter().filter(|(name, _)| name == key).nth(index)?;
    Some(failure!("error-usage-query_value", field, value))
}

/// Rewrites what `serde_html_form` would refuse or misread: an empty value, which the OpenAPI document
/// allows for every optional parameter, a boolean as a digit, and a repeated single value.
fn normalise(
    path: &[(String, String)],
    query: &str,
    defaults: &Fields,
) -> Result<Vec<(String, String)>, Failure> {
    if query.len() > QUERY_BYTES_MAX {
        return Err(failure!("error-too_large-limit", limit = %QUERY_BYTES_MAX));
    }
    // `form_urlencoded` would pass on a stray `%` and replace invalid UTF-8.
    let is_escape = |rest: &str| rest.bytes().take(2).filter(u8::is_ascii_hexdigit).count() == 2;
    if !query.split('%').skip(1).all(is_escape) || percent_decode_str(query).decode_utf8().is_err()
    {
        return Err(malformed_query());
    }

    let mut pairs: Vec<(String, String)> = Vec::new();
    let parameters = form_urlencoded::parse(query.as_bytes()).into_owned();
    for (name, value) in parameters.chain(path_fields(path)) {
        let name = name.replace('-', "_");
        let Some(default) = defaults.get(&name) else {
            let known: Vec<&str> = defaults.keys().map(String::as_str).collect();
            return Err(
                failure!("error-unknown_field-field", field = %name, known = known.join(", ")),
            );
        };

        let value = match (default.is_boolean(), value.as_str()) {
            (true, "" | "1") => "true".to_owned(),
            (true, "0") => "false".to_owned(),
            (false, "") => continue,
            _ => value,
        };
        if !default.is_array() {
            pairs.retain(|(earlier, _)| *earlier != name);
        }
        pairs.push((name, value));
    }
    Ok(pairs)
}

fn malformed_query() -> Failure {
    failure!("error-usage-query")
}

pub(crate) fn invalid_body(error: serde_json::Error) -> Failure {
    failure!("error-usage-body", what = %error)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;
    use crate::endpoint::{Body, Endpoint, Visit};
    use crate::failure::ErrorCode;
    use crate::i18n::msg;
    use crate::{FileRequest, ReadRequest, SearchRequest, ShowRequest};

    fn search(query: &str) -> Result<SearchRequest, Failure> {
        SearchRequest::from_uri(&[], query)
    }

    fn parameters(pairs: &[(&str, &str)]) -> Vec<(String, String)> {
        let owned = |(name, value): &(&str, &str)| ((*name).to_owned(), (*value).to_owned());
        pairs.iter().map(owned).collect()
    }

    #[test]
    fn search_request_survives_round_trip_through_uri() {
        let request = SearchRequest {
            q: "Räume & Plätze +1".to_owned(),
            kind: vec!["asset".to_owned(), "service".to_owned()],
            min_adopters: Some(3),
            limit: Some(0),
            all: true,
            offset: 20,
            ..SearchRequest::default()
        };
        let uri = request.to_uri();
        assert!(uri.contains("kind=asset&kind=service"), "{uri}");
        let query = uri.strip_prefix("/v1/search?").unwrap();
        assert_eq!(search(query).unwrap(), request);
        assert_eq!(SearchRequest::default().to_uri(), "/v1/search");
    }

    #[test]
    fn file_request_survives_conversion_to_and_from_uri() {
        let request = FileRequest {
            despite_recall: false,
            reference: "uelzen/kuubu@2".to_owned(),
            path: "docs/a b%2F?.md".to_owned(),

            manifest: None,
        };
        assert_eq!(
            request.to_uri(),
            "/v1/entries/uelzen/kuubu@2/files/docs/a%20b%252F%3F.md"
        );
        let path = [
            ("county", "uelzen"),
            ("slug", "kuubu@2"),
            ("path", &request.path),
        ];
        assert_eq!(
            FileRequest::from_uri(&parameters(&path), "").unwrap(),
            request
        );
    }

    #[test]
    fn uri_accepts_self_as_county_alias() {
        let path = parameters(&[("county", "self"), ("slug", "kuubu")]);
        let request = ShowRequest::from_uri(&path, "ref=other").unwrap();
        assert_eq!(request.reference, "kuubu");
        assert_eq!(request.to_uri(), "/v1/entries/self/kuubu");
    }

    #[test]
    fn path_parameters_override_the_body() {
        let request = ReadRequest::from_json(&parameters(&[("id", "7")]), br#"{"id":"all"}"#);
        assert_eq!(request.unwrap().id, "7");
    }

    #[test]
    fn rejects_array_body() {
        assert!(ReadRequest::from_json(&[], b" []").is_err());
    }

    #[test]
    fn parses_handwritten_query() {
        let request = search("q=x&q=ehrenamt+im%20Kreis&min-adopters=2&all&kind=&limit=").unwrap();
        let expected = SearchRequest {
            q: "ehrenamt im Kreis".to_owned(),
            min_adopters: Some(2),
            all: true,
            ..SearchRequest::default()
        };
        assert_eq!(request, expected);
        assert!(search("all=1").unwrap().all && !search("all=0").unwrap().all);
    }

    #[test]
    fn value_is_parsed_according_to_field_type() {
        let request = search("q=115&limit=115").unwrap();
        assert_eq!((request.q.as_str(), request.limit), ("115", Some(115)));
    }

    #[test]
    fn rejects_unknown_parameter() {
        let failure = search("q=x&limitt=3").unwrap_err();
        assert_eq!(failure.code(), ErrorCode::UnknownField);
        assert!(failure.to_string().starts_with("unknown field \"limitt\";"));
    }

    #[test]
    fn rejects_invalid_values() {
        for query in ["all=maybe", "offset=-1", "q=%zz", "q=%f", "q=%ff"] {
            assert_eq!(
                search(query).unwrap_err().code(),
                ErrorCode::Usage,
                "{query}"
            );
        }
        let failure = search("q=x&limit=many").unwrap_err();
        assert_eq!(
            failure.message(),
            &msg!("error-usage-query_value", field = "limit", value = "many")
        );
        let long = format!("q={}", "x".repeat(QUERY_BYTES_MAX));
        assert_eq!(search(&long).unwrap_err().code(), ErrorCode::TooLarge);
    }

    #[test]
    fn names_the_invalid_value_of_a_list() {
        #[derive(Debug, Default, Serialize, serde::Deserialize)]
        #[serde(default)]
        struct Request {
            year: Vec<u16>,
        }
        let failure = parse::<Request>(&[], "year=2026&year=soon&year=2027").unwrap_err();
        assert_eq!(
            failure.message(),
            &msg!("error-usage-query_value", field = "year", value = "soon")
        );
    }

    #[test]
    fn every_route_is_consistent_with_its_request_fields() {
        struct Check;
        impl<E: Endpoint> Visit<E> for Check {
            fn visit(&mut self) {
                let route = E::ROUTE;
                let placeholders = route.path.split('/').filter(|part| part.starts_with('{'));
                let path: Vec<_> = placeholders
                    .map(|name| {
                        (
                            name.trim_matches(['{', '*', '}']).to_owned(),
                            "x".to_owned(),
                        )
                    })
                    .collect();
                if route.body != Body::Json || !path.is_empty() {
                    let uri = E::from_uri(&path, "").map(|request| request.to_uri());
                    assert_eq!(
                        uri.ok().map(|uri| uri.matches("/x").count()),
                        Some(path.len()),
                        "{route:?}"
                    );
                }
            }
        }
        crate::visit_endpoints(&mut Check);
    }
}
