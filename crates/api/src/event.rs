//! Events: the lines of a JSON Lines stream (`--jsonl`, or `Accept: application/jsonl`).

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::{Moment, Warning};
use crate::failure::Failure;

/// The unit in which progress is counted.
#[derive(Clone, Copy, Debug, Deserialize, Eq, JsonSchema, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Unit {
    /// File content, counted in bytes.
    Bytes,
    /// Catalogs, one per publisher.
    Publishers,
}

/// One line of an event stream. A complete stream ends with `summary` or `error`.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
#[serde(tag = "type", rename_all = "snake_case")]
pub enum Event {
    /// The first line of every stream.
    Start {
        at: Moment,
        /// Schema of the stream, `kreisnetz.<command>.events/1`.
        schema: String,
        command: String,
    },
    /// Progress of a long operation, limited to two events per second.
    Progress {
        at: Moment,
        /// Name of the step.
        phase: String,
        /// Units that are done.
        done: u64,
        /// Total units, if known.
        total: Option<u64>,
        /// Unit of `done` and `total`.
        unit: Unit,
        /// Rate of progress, in `unit` per second.
        rate: Option<u64>,
        /// Estimated time left in seconds.
        eta_s: Option<u64>,
        /// Number of nodes that are sending data.
        sources: Option<u64>,
    },
    /// A warning attached to the response.
    Warning {
        at: Moment,
        #[serde(flatten)]
        warning: Warning,
    },
    /// The last line of the stream if the command succeeded.
    Summary {
        at: Moment,
        /// Same as `data` in the `--json` output.
        data: Value,
    },
    /// The last line of the stream if the operation failed.
    Error {
        at: Moment,
        #[serde(flatten)]
        failure: Failure,
    },
}
