//! Questions to a small network: what they find, what they refuse, and what is not counted.

#![allow(clippy::unwrap_used)]

mod catalogue;
mod costs;
mod counting;
mod deciding;
mod demo;
mod entries;
mod judging;
#[allow(unreachable_pub)]
mod new_question;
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
mod world;
