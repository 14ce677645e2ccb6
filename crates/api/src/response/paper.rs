//! `kreisnetz.paper/1`: the data of a market overview.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Document;
use crate::{Day, ShowData, UntrustedText};

/// The data of a market overview, which a county attaches to a paper of its own.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct PaperData {
    /// Full name of the county that issues the overview, if any.
    pub county: Option<UntrustedText>,
    /// The day on which the entries were read.
    pub day: Day,
    /// The requested task, or else that of the first requested solution unless it is a general one.
    pub task: Option<String>,
    /// The requested solutions, and then those on the page of the task.
    pub items: Vec<ShowData>,
    /// Whether the task has more solutions than its page shows.
    pub has_more: bool,
}

impl Document for PaperData {
    const SCHEMA: &'static str = "kreisnetz.paper/1";
}
