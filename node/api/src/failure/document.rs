//! The JSON form of a failure, `kreisnetz.error/1`, used on stdout and by the control API.

use std::borrow::Cow;

use schemars::{JsonSchema, Schema, SchemaGenerator};
use serde::{Deserialize, Deserializer, Serialize, Serializer, de};

use super::{Cause, ErrorCode, Failure};
use crate::Problem;
use crate::i18n::Message;
use crate::schema::one_of;

/// Value of the `schema` field in an error document.
pub const ERROR_SCHEMA: &str = "kreisnetz.error/1";

#[derive(Deserialize, JsonSchema, Serialize)]
struct Document {
    #[schemars(extend("const" = ERROR_SCHEMA))]
    schema: String,
    error: Body,
}

#[derive(Deserialize, JsonSchema, Serialize)]
#[schemars(inline)]
struct Body {
    /// Stable error code.
    #[schemars(transform = one_of(ErrorCode::ALL.iter().map(|code| code.as_str())))]
    slug: String,
    /// Exit code of the corresponding command.
    exit: u8,
    #[serde(flatten)]
    message: Message,
    /// Suggested remedies.
    hints: Vec<Message>,
    /// Topic of `kreisnetz help` that explains the error.
    help: String,
    /// The problems found while validating drafts.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    problems: Vec<Problem>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    cause: Option<Cause>,
}

impl JsonSchema for Failure {
    fn schema_name() -> Cow<'static, str> {
        "Error".into()
    }

    fn json_schema(generator: &mut SchemaGenerator) -> Schema {
        Document::json_schema(generator)
    }
}

impl Serialize for Failure {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let error = Body {
            slug: self.code.to_string(),
            exit: self.exit_code(),
            message: self.message().clone(),
            hints: self.hints.clone(),
            help: self.help_topic().to_owned(),
            problems: self.problems.clone(),
            cause: self.cause().cloned(),
        };
        Document {
            schema: ERROR_SCHEMA.to_owned(),
            error,
        }
        .serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for Failure {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let Document { schema, error } = Document::deserialize(deserializer)?;
        if schema != ERROR_SCHEMA {
            return Err(de::Error::custom("not an error document"));
        }

        Ok(Self {
            code: error
                .slug
                .parse()
                .map_err(|_| de::Error::custom("unknown error code"))?,
            message: Box::new(error.message),
            hints: error.hints,
            problems: error.problems,
            cause: error.cause.map(Box::new),
        })
    }
}
