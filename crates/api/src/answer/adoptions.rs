//! `kreisnetz.adoptions/1`: the entries that this county uses.

use serde::{Deserialize, Serialize};

use super::Document;
use crate::{Day, Foreign, InboxItem, Moment, Publisher};

/// The entries that this county has adopted.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct AdoptionsData {
    /// One item an adoption.
    pub items: Vec<AdoptionItem>,
}

/// One adopted entry.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct AdoptionItem {
    /// `county/slug` of what is adopted.
    #[serde(rename = "ref")]
    pub reference: String,
    /// `county/slug` of the adoption.
    pub adoption_ref: String,
    /// Publisher of the adopted entry.
    pub publisher: Publisher,
    /// Stage of the adoption, such as `operation`.
    pub stage: String,
    /// Since when at this stage.
    pub since: Option<Day>,
    /// The adopted version, as its publisher calls it.
    pub version: Option<Foreign>,
    /// The version its publisher offers now.
    pub latest_version: Option<Foreign>,
    /// Whether the entry has changed since. Always false for a discontinued one.
    pub newer: bool,
    /// When the operation has to be confirmed again.
    pub confirm_by: Option<Day>,
    /// The note in the adoption.
    pub note: Option<Foreign>,
    /// What it costs, as stated.
    pub cost: AdoptionCost,
    /// What of its files lies here.
    pub held_bytes: u64,
    /// The size of its files.
    pub total_bytes: u64,
    /// Whether its publisher has recovered, and has not named the adopted files since.
    pub files_unconfirmed: bool,
    /// State of the entry at its publisher; `withdrawn` if it was taken back, `not_admitted` if the
    /// publisher is no longer a member, `blocked` if the charter or the local policy blocks it.
    pub provider_state: Option<String>,
    /// Date of the publisher's last head if that is older than 30 days, otherwise `null`.
    #[serde(default)]
    pub silent_since: Option<Moment>,
    /// The messages about its support and its succession, read or not.
    #[serde(default)]
    pub notices: Vec<InboxItem>,
}

/// What an adoption costs, as stated in it.
#[derive(Clone, Debug, Deserialize, PartialEq, Serialize)]
pub struct AdoptionCost {
    /// One-time cost in cents.
    pub once_cents: Option<u64>,
    /// Yearly cost in cents.
    pub year_cents: Option<u64>,
    /// Currency of the amounts, always `EUR`.
    pub currency: String,
    /// Effort of the introduction in person days.
    pub effort_days: Option<u64>,
}

impl Document for AdoptionsData {
    const SCHEMA: &'static str = "kreisnetz.adoptions/1";
}
