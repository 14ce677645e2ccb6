//! Query tests against a small network.

#![allow(clippy::unwrap_used, clippy::disallowed_methods)]

mod adopter_counts;
mod charter;
#[allow(unreachable_pub)]
mod contacts;
mod costs;
mod decision_support;
mod fair_share;
mod inbox;
mod joining;
mod later_versions;
mod lists;
mod mirrors;
mod new_identity;
mod output;
mod products;
mod programme;
mod reading;
mod recalls;
mod recovery;
mod releases;
mod requests;
mod search_quality;
mod solutions;
mod sourcing;
mod status;
mod tasks;
mod upkeep;
