//! Requests as query strings, `a=1&b=x&b=y` (WHATWG URL, application/x-www-form-urlencoded).

use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::{Map, Value};

use super::{
    AdoptersRequest, AdoptionsRequest, CatalogueRequest, CompareRequest, EventsRequest,
    ExportRequest, ImportRequest, InboxRequest, MirrorsRequest, OverviewRequest, PaperRequest,
    PeersRequest, PendingRequest, PubliccodeRequest, PublisherRequest, SearchRequest, ShowRequest,
    StatusRequest, TrustRequest, VouchesRequest,
};
use crate::failure::{ErrorCode, Failure};

/// Maximum length of a query string.
const QUERY_BYTES_MAX: usize = 8 * 1024;

/// A request that can be written as a query string.
pub trait Query: Default + Serialize + DeserializeOwned {
    /// Returns the query string without the leading `?`, omitting default values.
    fn to_query(&self) -> String {
        encoded::<Self>(fields(self))
    }

    /// Builds a URI from a path template such as `/v1/publishers/{county}`.
    ///
    /// Placeholders are filled from request fields, and the remaining fields form the query string.
    /// `{county}/{slug}` is taken from `ref`, with the county defaulting to `self`.
    fn to_uri(&self, path: &str) -> String {
        let mut fields = fields(self);
        let mut taken = |name: &str| match fields.remove(name) {
            Some(Value::String(text)) => text,
            _ => String::new(),
        };
        let path = if path.contains(SLUG) {
            let reference = taken("ref");
            path_of_entry(path, &reference)
        } else if path.contains(COUNTY) {
            path.replace(COUNTY, &encode(&taken("county")))
        } else {
            path.to_owned()
        };
        let query = encoded::<Self>(fields);
        if query.is_empty() {
            path
        } else {
            format!("{path}?{query}")
        }
    }

    /// Parses a request from path parameters and a query string. The inverse of
    /// [`to_uri`](Self::to_uri).
    ///
    /// # Errors
    ///
    /// Same as [`from_query`](Self::from_query).
    fn from_uri<'a>(
        parts: impl Iterator<Item = (&'a str, &'a str)>,
        query: &str,
    ) -> Result<Self, Failure> {
        let mut known = parsed::<Self>(query)?;
        let (mut county, mut slug) = (None, None);
        for (name, value) in parts {
            match name {
                "slug" => slug = Some(value),
                _ => county = Some(value),
            }
        }
        match (county, slug) {
            (Some(SELF), Some(slug)) => known.insert("ref".to_owned(), slug.into()),
            (Some(county), Some(slug)) => {
                known.insert("ref".to_owned(), format!("{county}/{slug}").into())
            }
            (Some(county), None) => known.insert("county".to_owned(), county.into()),
            _ => None,
        };
        read(known)
    }

    /// Parses a query string. Repeated parameters form a list, `-` in a name is read as `_`, and
    /// empty non-boolean values are ignored.
    ///
    /// # Errors
    ///
    /// Returns `unknown_field` for an unknown parameter and `usage` for a value of the wrong type.
    fn from_query(query: &str) -> Result<Self, Failure> {
        read(parsed::<Self>(query)?)
    }
}

/// Path alias for the node's own county.
const SELF: &str = "self";
const COUNTY: &str = "{county}";
const SLUG: &str = "{slug}";

/// Fills `{county}/{slug}` in `path` from a reference of the form `[county/]slug`.
#[must_use]
pub fn path_of_entry(path: &str, reference: &str) -> String {
    // An empty segment would match a different route.
    let reference = reference.trim_matches('/');
    let (county, slug) = reference.split_once('/').unwrap_or((SELF, reference));
    path.replace(COUNTY, &encode(county))
        .replace(SLUG, &encode(slug))
}

/// Encodes fields as a query string, omitting default values.
fn encoded<Q: Query>(fields_set: Map<String, Value>) -> String {
    let (mut pairs, default) = (Vec::new(), fields(&Q::default()));
    for (name, value) in fields_set
        .into_iter()
        .filter(|(name, value)| default.get(name) != Some(value))
    {
        match value {
            Value::Array(values) => {
                pairs.extend(values.iter().filter_map(|value| pair(&name, value)))
            }
            value => pairs.extend(pair(&name, &value)),
        }
    }
    pairs.join("&")
}

/// Parses a query string into request fields.
fn parsed<Q: Query>(query: &str) -> Result<Map<String, Value>, Failure> {
    if query.len() > QUERY_BYTES_MAX {
        return Err(Failure::new(ErrorCode::TooLarge).with("limit", QUERY_BYTES_MAX));
    }
    let mut known = fields(&Q::default());
    for part in query.split('&').filter(|part| !part.is_empty()) {
        let (name, value) = part.split_once('=').unwrap_or((part, ""));
        let name = decode(name)?.replace('-', "_");
        let Some(slot) = known.get_mut(&name) else {
            let names: Vec<&str> = known.keys().map(String::as_str).collect();
            return Err(Failure::new(ErrorCode::UnknownField)
                .with("field", name)
                .with("known", names.join(", ")));
        };
        fill(slot, &name, decode(value)?)?;
    }
    Ok(known)
}

fn read<Q: Query>(fields: Map<String, Value>) -> Result<Q, Failure> {
    serde_json::from_value(Value::Object(fields))
        .map_err(|_| Failure::new(ErrorCode::Usage).detail("query"))
}

impl Query for OverviewRequest {}
impl Query for SearchRequest {}
impl Query for ShowRequest {}
impl Query for StatusRequest {}
impl Query for PeersRequest {}
impl Query for AdoptionsRequest {}
impl Query for AdoptersRequest {}
impl Query for PubliccodeRequest {}
impl Query for PublisherRequest {}
impl Query for ExportRequest {}
impl Query for CatalogueRequest {}
impl Query for CompareRequest {}
impl Query for MirrorsRequest {}
impl Query for PaperRequest {}
impl Query for InboxRequest {}
impl Query for EventsRequest {}
impl Query for ImportRequest {}
impl Query for VouchesRequest {}
impl Query for PendingRequest {}
impl Query for TrustRequest {}
impl Query for crate::CharterRequest {}

fn fields(request: &impl Serialize) -> Map<String, Value> {
    match serde_json::to_value(request) {
        Ok(Value::Object(fields)) => fields,
        _ => Map::new(),
    }
}

fn pair(name: &str, value: &Value) -> Option<String> {
    let text = match value {
        Value::String(text) => encode(text),
        Value::Number(_) | Value::Bool(_) => value.to_string(),
        _ => return None,
    };
    Some(format!("{name}={text}"))
}

/// Parses `text` into `slot`, inferring the type from the slot's default value. Optional fields
/// default to `null`, so numeric ones are recognised by name.
fn fill(slot: &mut Value, name: &str, text: String) -> Result<(), Failure> {
    let wrong = |text: &str| {
        Failure::new(ErrorCode::Usage)
            .detail("query_value")
            .with("field", name)
            .with("value", text)
    };
    match slot {
        slot if text.is_empty() && !slot.is_boolean() => {}
        Value::Array(values) => values.push(Value::String(text)),
        Value::Bool(_) => {
            *slot = Value::Bool(match text.as_str() {
                "" | "true" | "1" => true,
                "false" | "0" => false,
                _ => return Err(wrong(&text)),
            });
        }
        Value::Number(_) => *slot = text.parse::<u64>().map_err(|_| wrong(&text))?.into(),
        Value::Null if matches!(name, "min_adopters" | "limit" | "after") => {
            *slot = text.parse::<u64>().map_err(|_| wrong(&text))?.into();
        }
        _ => *slot = Value::String(text),
    }
    Ok(())
}

/// Percent-encodes all but unreserved characters and `@`. Also suitable for path segments.
pub fn encode(text: &str) -> String {
    let mut encoded = String::with_capacity(text.len());
    for byte in text.bytes() {
        if byte.is_ascii_alphanumeric() || b"-._~@".contains(&byte) {
            encoded.push(char::from(byte));
        } else {
            encoded.push_str(&format!("%{byte:02X}"));
        }
    }
    encoded
}

/// Decodes a query string component, treating `+` as a space.
///
/// # Errors
///
/// Returns `usage` if the result is not UTF-8 or a `%` is not followed by two hex digits.
pub(crate) fn decode(text: &str) -> Result<String, Failure> {
    let malformed = || Failure::new(ErrorCode::Usage).detail("query");
    let mut bytes = Vec::with_capacity(text.len());
    let mut rest = text.bytes();
    while let Some(byte) = rest.next() {
        bytes.push(match byte {
            b'+' => b' ',
            b'%' => {
                let mut digit = || {
                    rest.next()
                        .and_then(|digit| char::from(digit).to_digit(16))
                        .ok_or_else(malformed)
                };
                let value = digit()? * 16 + digit()?;
                u8::try_from(value).map_err(|_| malformed())?
            }
            byte => byte,
        });
    }
    String::from_utf8(bytes).map_err(|_| malformed())
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn search_request_round_trip() {
        let request = SearchRequest {
            q: "Räume & Plätze +1".to_owned(),
            kind: vec!["asset".to_owned(), "service".to_owned()],
            min_adopters: Some(3),
            all: true,
            offset: 20,
            ..SearchRequest::default()
        };
        let query = request.to_query();
        assert!(query.contains("kind=asset&kind=service"), "{query}");
        assert_eq!(SearchRequest::from_query(&query).unwrap(), request);
    }

    #[test]
    fn parses_handwritten_query() {
        let request =
            SearchRequest::from_query("q=ehrenamt+im%20Kreis&min-adopters=2&all").unwrap();
        assert_eq!(request.q, "ehrenamt im Kreis");
        assert_eq!(request.min_adopters, Some(2));
        assert!(request.all);
    }

    #[test]
    fn rejects_unknown_parameter() {
        let failure = SearchRequest::from_query("q=x&limitt=3").unwrap_err();
        assert_eq!(failure.slug(), ErrorCode::UnknownField);
        assert_eq!(failure.context()["field"], "limitt");
    }

    #[test]
    fn rejects_invalid_values() {
        for query in ["limit=many", "all=maybe", "offset=-1", "q=%zz", "q=%ff"] {
            assert_eq!(
                SearchRequest::from_query(query).unwrap_err().slug(),
                ErrorCode::Usage,
                "{query}"
            );
        }
    }

    #[test]
    fn ignores_empty_values_but_keeps_zero() {
        let request = SearchRequest::from_query("q=&kind=&limit=&all").unwrap();
        assert_eq!(
            request,
            SearchRequest {
                all: true,
                ..SearchRequest::default()
            }
        );
        let none = SearchRequest {
            limit: Some(0),
            ..SearchRequest::default()
        };
        assert_eq!(SearchRequest::from_query(&none.to_query()).unwrap(), none);
    }
}
