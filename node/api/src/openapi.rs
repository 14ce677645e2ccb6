//! Generates the OpenAPI 3.1 document from the endpoint table in `request.rs`.
//!
//! Schemas come from the `JsonSchema` derives of the request and response types, so their doc
//! comments are user documentation. A test keeps `docs/openapi.json` up to date.

use std::collections::BTreeMap;

use schemars::generate::SchemaSettings;
use schemars::transform::{RecursiveTransform, ReplaceBoolSchemas, Transform};
use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde_json::{Map, Value, json};

use crate::endpoint::{
    Body, Bundle, Cbor, Concatenated, Download, Endpoint, Json, Method, Route, Tar, Visit,
};
use crate::failure::{ErrorCode, Failure};
use crate::request::visit_endpoints;
use crate::schema::SLUG_PATTERN;
use crate::{ApiResponse, Document, FetchLine, ListLine};

const DESCRIPTION: &str = "\
The control API of a kreisnetz node, served on Unix sockets. `read.sock` serves the GET requests, \
and `control.sock` serves all. The permissions of the socket file are the only access control.

Repeat a query parameter to give several values. Unknown parameters and fields are rejected. \
Enumerated request values also accept their German and English labels. Responses may gain fields \
and enumerated values within a version.";

const OCTET_STREAM: &str = "application/octet-stream";

/// Returns the OpenAPI document for the endpoints with the given HTTP `methods`.
pub fn json(methods: &[Method]) -> Json {
    Json(document(methods).to_string().into_bytes())
}

fn document(methods: &[Method]) -> Value {
    let settings = SchemaSettings::draft2020_12()
        .with(|settings| settings.definitions_path = "/components/schemas".into());
    let mut builder = Builder {
        methods,
        paths: BTreeMap::new(),
        requests: settings.clone().for_deserialize().into_generator(),
        responses: settings.for_serialize().into_generator(),
    };
    visit_endpoints(&mut builder);

    let error = builder.responses.subschema_for::<Failure>();
    let mut schemas = builder.responses.take_definitions(false);
    for (name, mut schema) in builder.requests.take_definitions(false) {
        apply(&mut schema, limit_integer);
        schemas.insert(name, schema);
    }
    for schema in schemas.values_mut() {
        apply(schema, tidy);
    }

    json!({
        "openapi": "3.1.0",
        "info": {
            "title": "kreisnetz control API",
            "version": "1",
            "description": DESCRIPTION,
            "license": { "name": env!("CARGO_PKG_LICENSE"), "identifier": env!("CARGO_PKG_LICENSE") },
        },
        "paths": builder.paths,
        "components": {
            "schemas": schemas,
            "responses": {
                "ClientError": {
                    "description": error_description(4),
                    "content": { "application/json": { "schema": error } },
                },
                "ServerError": {
                    "description": error_description(5),
                    "headers": { "Retry-After": header("With status 503: seconds to wait.", "integer") },
                    "content": { "application/json": { "schema": error } },
                },
            },
        },
    })
}

struct Builder<'a> {
    methods: &'a [Method],
    paths: BTreeMap<String, Map<String, Value>>,
    /// Generator for the request schemas, in which fields with defaults are optional.
    requests: SchemaGenerator,
    responses: SchemaGenerator,
}

impl<E: Endpoint<Response: Success> + JsonSchema> Visit<E> for Builder<'_> {
    fn visit(&mut self) {
        if self.methods.contains(&E::ROUTE.method) {
            let request = E::json_schema(&mut self.requests).into();
            let responses = E::Response::responses(&mut self.responses);
            self.add(E::ROUTE, &E::schema_name(), E::SUMMARY, request, responses);
        }
    }
}

impl Builder<'_> {
    fn add(
        &mut self,
        route: Route,
        name: &str,
        doc: &str,
        mut request: Value,
        mut responses: Value,
    ) {
        apply(&mut request, limit_integer);
        apply(&mut request, tidy);
        let mut parameters = take_path_parameters(route.path, &mut request);
        if route.body != Body::Json {
            parameters.extend(query_parameters(&request));
        }
        if responses.get("206").is_some() {
            parameters.push(range_parameter());
        }

        responses["4XX"] = json!({ "$ref": "#/components/responses/ClientError" });
        responses["5XX"] = json!({ "$ref": "#/components/responses/ServerError" });

        let mut operation = json!({
            "operationId": name.trim_end_matches("Request"),
            "summary": doc,
            "responses": responses,
        });
        if !parameters.is_empty() {
            operation["parameters"] = parameters.into();
        }

        let content = match route.body {
            Body::None => None,
            Body::Json => Some(json!({ "application/json": { "schema": request } })),
            Body::Bundle => Some(
                json!({ OCTET_STREAM: { "schema": { "type": "string", "format": "binary" } } }),
            ),
        };
        if let Some(content) = content {
            operation["requestBody"] = json!({ "required": true, "content": content });
        }

        let method = match route.method {
            Method::Get => "get",
            Method::Post => "post",
        };
        let path = self.paths.entry(route.path.replace("{*", "{"));
        path.or_default().insert(method.to_owned(), operation);
    }
}

/// Removes the path fields from the `request` schema and returns them as OpenAPI parameters.
fn take_path_parameters(path: &str, request: &mut Value) -> Vec<Value> {
    let placeholders = path.split('/').filter(|segment| segment.starts_with('{'));
    let describe = |placeholder: &str| {
        let name = placeholder.trim_matches(['{', '*', '}']);
        let field = if name == "slug" { "ref" } else { name };
        let declared = request["properties"]
            .as_object_mut()
            .and_then(|fields| fields.remove(field));
        let schema = match name {
            "county" => json!({
                "description": "Slug, AGS, name or id of the publisher, or `self` for this node's own.",
                "type": "string",
                "examples": ["uelzen"],
            }),
            "slug" => json!({
                "description": "Slug of the entry, optionally followed by `@VERSION` or `@SEQ`.",
                "type": "string",
                "pattern": SLUG_PATTERN,
                "examples": ["kuubu"],
            }),
            _ => declared.unwrap_or_default(),
        };
        parameter("path", name, true, schema)
    };
    placeholders.map(describe).collect()
}

fn query_parameters(request: &Value) -> impl Iterator<Item = Value> {
    let fields = request["properties"].as_object().into_iter().flatten();
    fields.map(|(name, schema)| {
        let mut required = request["required"].as_array().into_iter().flatten();
        let required = required.any(|field| field == name);
        let mut schema = schema.clone();
        // A query string cannot express null. The parameter is omitted instead.
        if let Some([only, _null]) = schema["type"].as_array().map(Vec::as_slice) {
            schema["type"] = only.clone();
        }
        if let Some(values) = schema.get_mut("enum").and_then(Value::as_array_mut) {
            values.retain(|value| !value.is_null());
        }

        let mut parameter = parameter("query", name, required, schema);
        if !required {
            parameter["allowEmptyValue"] = true.into();
        }
        parameter
    })
}

fn range_parameter() -> Value {
    let schema = json!({
        "description": "`bytes=N-` resumes a download. Other ranges are ignored.",
        "type": "string",
        "examples": ["bytes=1-"],
    });
    parameter("header", "Range", false, schema)
}

fn parameter(location: &str, name: &str, required: bool, mut schema: Value) -> Value {
    let mut parameter = json!({ "name": name, "in": location });
    if required {
        parameter["required"] = true.into();
    }
    if let Some(description) = schema
        .as_object_mut()
        .and_then(|schema| schema.remove("description"))
    {
        parameter["description"] = description;
    }
    parameter["schema"] = schema;
    parameter
}

/// Lists the error codes whose HTTP status starts with the digit `class`.
fn error_description(class: u16) -> String {
    let mut statuses = BTreeMap::<u16, Vec<String>>::new();
    for code in ErrorCode::ALL {
        if code.http_status() / 100 == class {
            let codes = statuses.entry(code.http_status()).or_default();
            codes.push(format!("`{code}`"));
        }
    }
    let lines = statuses
        .iter()
        .map(|(status, codes)| format!("\n- {status}: {}", codes.join(", ")));
    format!(
        "An error. Its `slug` determines the status:\n{}",
        lines.collect::<String>()
    )
}

fn apply(schema: &mut Value, transform: fn(&mut Schema)) {
    if let Ok(schema) = <&mut Schema>::try_from(schema) {
        RecursiveTransform(transform).transform(schema);
    }
}

/// Adds the upper bound that schemars omits for `u64`.
fn limit_integer(schema: &mut Schema) {
    if schema
        .get("format")
        .is_some_and(|format| format == "uint64")
        && schema.get("maximum").is_none()
    {
        schema.insert("maximum".to_owned(), u64::MAX.into());
    }
}

/// Rewrites a choice between documented strings as an `enum`, which client generators understand.
fn flatten_enum(schema: &mut Schema) {
    let variants = schema
        .get("oneOf")
        .and_then(Value::as_array)
        .cloned()
        .unwrap_or_default();
    if variants.is_empty() || !variants.iter().all(|variant| variant["type"] == "string") {
        return;
    }

    let mut description = String::from(
        schema
            .get("description")
            .and_then(Value::as_str)
            .unwrap_or_default(),
    );
    let mut values = Vec::new();
    for variant in &variants {
        let listed = variant["enum"].as_array().into_iter().flatten();
        values.extend(listed.chain(variant.get("const")).cloned());
        if let (Some(value), Some(text)) =
            (variant["const"].as_str(), variant["description"].as_str())
        {
            description += &format!("\n\n`{value}`: {text}");
        }
    }

    *schema = json_schema!({ "description": description.trim(), "type": "string", "enum": values });
}

/// Removes rustdoc link syntax and empty default values from `schema`, and rewrites what client
/// generators do not understand.
fn tidy(schema: &mut Schema) {
    flatten_enum(schema);
    let mut booleans = ReplaceBoolSchemas::default();
    booleans.skip_additional_properties = true;
    booleans.transform(schema);
    if let Some(Value::String(text)) = schema.get_mut("description") {
        *text = text.replace("[`", "`").replace("`]", "`");
    }
    if schema
        .get("default")
        .is_some_and(|value| [Value::Null, json!(""), json!([])].contains(value))
    {
        schema.remove("default");
    }
}

/// The response type of an endpoint.
trait Success {
    /// Returns the OpenAPI descriptions of the successful responses, keyed by HTTP status.
    fn responses(generator: &mut SchemaGenerator) -> Value;
}

impl<T: Document + JsonSchema> Success for ApiResponse<T> {
    fn responses(generator: &mut SchemaGenerator) -> Value {
        json_response(
            &format!("A `{}` document.", T::SCHEMA),
            generator.subschema_for::<Self>().into(),
        )
    }
}

impl Success for FetchLine {
    fn responses(generator: &mut SchemaGenerator) -> Value {
        json_lines::<Self>(generator)
    }
}

impl Success for ListLine {
    fn responses(generator: &mut SchemaGenerator) -> Value {
        json_lines::<Self>(generator)
    }
}

fn json_lines<Line: JsonSchema>(generator: &mut SchemaGenerator) -> Value {
    let schema = json!({ "type": "array", "items": generator.subschema_for::<Line>() });
    json!({ "200": {
        "description": "One JSON object per line.",
        "content": { "application/jsonl": { "schema": schema } },
    } })
}

impl Success for Json {
    fn responses(_: &mut SchemaGenerator) -> Value {
        json_response(
            "A JSON object without the usual envelope.",
            json!({ "type": "object" }),
        )
    }
}

impl Success for Cbor {
    fn responses(_: &mut SchemaGenerator) -> Value {
        json!({ "200": raw_response("Deterministic CBOR.", &["application/cbor"]) })
    }
}

impl Success for Bundle {
    fn responses(_: &mut SchemaGenerator) -> Value {
        let mut response = raw_response("A bundle of catalogs.", &[OCTET_STREAM]);
        response["headers"]["kreisnetz-plan"] = header(
            "The publishers that the bundle will contain, as JSON.",
            "string",
        );
        json!({ "200": response })
    }
}

impl Success for Tar {
    fn responses(_: &mut SchemaGenerator) -> Value {
        json!({ "200": raw_response("A tar archive.", &[OCTET_STREAM]) })
    }
}

impl Success for Concatenated {
    fn responses(_: &mut SchemaGenerator) -> Value {
        json!({ "200": raw_response("The verified files.", &[OCTET_STREAM]) })
    }
}

impl Success for Download {
    fn responses(_: &mut SchemaGenerator) -> Value {
        json!({
            "200": raw_response("The file, verified against its SHA-256.", &[OCTET_STREAM]),
            "206": raw_response("The rest of the file from the requested offset.", &[OCTET_STREAM]),
        })
    }
}

fn json_response(description: &str, schema: Value) -> Value {
    json!({ "200": { "description": description, "content": { "application/json": { "schema": schema } } } })
}

fn raw_response(description: &str, media_types: &[&str]) -> Value {
    let content = media_types
        .iter()
        .map(|name| ((*name).to_owned(), json!({})));
    json!({ "description": description, "content": content.collect::<Map<_, _>>() })
}

fn header(description: &str, kind: &str) -> Value {
    json!({ "description": description, "schema": { "type": kind } })
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    const UPDATE: &str = "UPDATE_TEXTS";

    #[test]
    fn openapi_json_is_up_to_date() {
        let file = concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/openapi.json");
        let generated = format!("{:#}\n", document(&[Method::Get, Method::Post]));
        if std::env::var_os(UPDATE).is_some() {
            std::fs::write(file, &generated).unwrap();
        }
        assert!(
            std::fs::read_to_string(file).unwrap_or_default() == generated,
            "docs/openapi.json is stale; run `{UPDATE}=1 cargo test -p kreisnetz-api openapi`"
        );
    }

    #[test]
    fn read_only_spec_has_no_post_operations() {
        let document = document(&[Method::Get]);
        let paths = &document["paths"];
        assert!(paths["/v1/vouch"]["get"].is_object());
        assert!(paths["/v1/vouch"]["post"].is_null() && paths["/v1/publish"].is_null());
        assert!(document["components"]["schemas"]["PublishData"].is_null());
    }
}
