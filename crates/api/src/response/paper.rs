//! `kreisnetz.paper/1`: data for a council paper, rendered by [`crate::paper`].

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Document;
use crate::{Day, ShowData, UntrustedText};

/// Data for a council paper, which proposes solutions to the county council.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct PaperData {
    /// Full name of the county that issues the paper, if any.
    pub county: Option<UntrustedText>,
    /// The day on which the entries were read.
    pub day: Day,
    /// One to four solutions, in request order.
    pub items: Vec<PaperItem>,
    /// The task that the paper started from.
    pub task: Option<String>,
    /// Up to four other solutions that counties use for the task of the first one.
    pub alternatives: Vec<crate::TaskSolution>,
}

/// A solution in a paper.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct PaperItem {
    /// The solution's entry, with its costs, adopters and evaluations.
    #[serde(flatten)]
    pub shown: ShowData,
    pub open_points: Vec<OpenPoint>,
}

/// A concern about a proposed solution. The most serious variants come first.
#[derive(
    Clone, Copy, Debug, Deserialize, Eq, JsonSchema, Ord, PartialEq, PartialOrd, Serialize,
)]
#[serde(rename_all = "snake_case", tag = "what", content = "day")]
pub enum OpenPoint {
    /// The solution or its underlying software is recalled.
    Recalled,
    /// The publisher discontinued or suspended the solution.
    Discontinued,
    /// The entry is a copy from a public directory.
    Mirrored,
    /// The publisher has not signed its catalog since the given day.
    Silent(Day),
    /// The entry's end date has passed.
    Expired,
    /// The entry was last changed on the given day, which is more than a year ago.
    Unchanged(Day),
    /// The solution is still being planned or developed.
    Unfinished,
    /// No other county operates the solution.
    Unused,
    /// No costs are stated.
    CostsUnknown,
    /// The one-off or the yearly cost has no median.
    CostsIncomplete,
    /// Costs are estimated, at least in part.
    CostsEstimated,
    Unmaintained,
    /// Maintenance ends on the given day, which is less than 24 months away.
    MaintenanceEnds(Day),
    /// The entry says nothing about accessibility.
    AccessibilityUnknown,
    /// The solution is not fully accessible.
    AccessibilityLacking,
    /// The solution processes special categories of personal data.
    SpecialData,
    /// The solution processes personal data.
    PersonalData,
    /// The entry does not say whether the solution processes personal data.
    PrivacyUnknown,
}

impl Document for PaperData {
    const SCHEMA: &'static str = "kreisnetz.paper/1";
}
