//! Query tests against a small network.

#![allow(clippy::unwrap_used)]

mod adopter_counts;
mod catalogue;
mod charter;
#[allow(unreachable_pub)]
mod contacts;
mod costs;
mod decision_support;
mod demo;
mod duplicates;
mod entries;
mod evaluations;
mod inbox;
mod joining;
mod known;
mod later_versions;
mod needs;
mod pages;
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
mod world;
