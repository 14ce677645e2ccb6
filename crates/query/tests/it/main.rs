//! Query tests against a small network.

#![allow(clippy::unwrap_used, clippy::disallowed_methods)]

mod adopter_counts;
mod catalogue;
mod charter;
#[allow(unreachable_pub)]
mod contacts;
mod costs;
mod decision_support;
mod duplicates;
mod evaluations;
mod inbox;
mod joining;
mod known;
mod later_versions;
mod needs;
mod output;
mod programme;
mod publiccode;
mod reading;
mod recalls;
mod recovery;
mod search_quality;
mod solutions;
mod sourcing;
mod status;
mod succession;
mod upkeep;
mod voices;
