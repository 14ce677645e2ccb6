//! `kreisnetz.known/1`: the known solutions that a product may be.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Document;
use crate::KnownSolution;

/// The results of looking up a product in the catalogs.
#[derive(Clone, Debug, Default, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct KnownData {
    /// The solutions that the author may mean, the most widely used first.
    pub solutions: Vec<KnownSolution>,
    /// Id of the task that most counties chose for the product, or else that its words suggest.
    pub task: Option<String>,
}

impl Document for KnownData {
    const SCHEMA: &'static str = "kreisnetz.known/1";
}
