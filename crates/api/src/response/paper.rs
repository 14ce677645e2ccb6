//! `kreisnetz.paper/1`: data for a council paper, rendered by [`crate::paper`].

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Document;
use crate::{Day, ShowData, UntrustedText};

/// Data for a council paper.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct PaperData {
    /// Full name of the county issuing the paper; `null` for a reader.
    pub county: Option<UntrustedText>,
    /// The day on which the entries were read.
    pub day: Day,
    /// One to four solutions, in request order.
    pub items: Vec<PaperItem>,
}

/// A solution in a paper.
#[derive(Clone, Debug, Deserialize, JsonSchema, PartialEq, Serialize)]
pub struct PaperItem {
    /// The entry with its costs, adopters and findings.
    #[serde(flatten)]
    pub shown: ShowData,
    pub open_points: Vec<OpenPoint>,
}

/// An issue to resolve before a decision, from most to least serious.
#[derive(
    Clone, Copy, Debug, Deserialize, Eq, JsonSchema, Ord, PartialEq, PartialOrd, Serialize,
)]
#[serde(rename_all = "snake_case", tag = "what", content = "day")]
pub enum OpenPoint {
    /// A recall is in force for it, or for software that it runs. See `recalls`.
    Recalled,
    /// Its publisher discontinued or suspended it.
    Discontinued,
    /// The entry is mirrored, so its maker did not sign it.
    Mirrored,
    /// Its publisher has been silent since this day.
    Silent(Day),
    /// The entry's end date has passed.
    Expired,
    /// The entry has not changed since this day, more than a year ago.
    Unchanged(Day),
    /// It is still being planned or developed.
    Unfinished,
    /// No other county runs it.
    Unused,
    /// No costs are stated.
    CostsUnknown,
    /// The one-off or the yearly cost is missing, incomplete or unconfirmed.
    CostsIncomplete,
    /// Costs are estimated, at least in part.
    CostsEstimated,
    Unmaintained,
    /// Maintenance ends on this day, less than 24 months from now.
    MaintenanceEnds(Day),
    /// Nothing is stated on accessibility.
    AccessibilityUnknown,
    /// It is not fully accessible.
    AccessibilityLacking,
    /// It processes special categories of personal data.
    SpecialData,
    /// It processes personal data.
    PersonalData,
    /// Nothing is stated on personal data.
    PrivacyUnknown,
}

impl Document for PaperData {
    const SCHEMA: &'static str = "kreisnetz.paper/1";
}
