//! Query tests against a small network.

#![allow(clippy::unwrap_used)]

mod catalogue;
mod charter;
mod compare;
mod costs;
mod counting;
mod deciding;
mod demo;
mod entries;
mod judging;
mod later_versions;
#[allow(unreachable_pub)]
mod offices;
mod pages;
mod programme;
mod proofs;
mod publiccode;
mod reading;
mod recovery;
mod same;
mod searching;
mod standing;
mod staying;
mod succession;
mod upkeep;
mod world;
