//! The staff web pages, rendered from real query results.
//!
//! Pages fetched through [`site::Site`] are checked against the rules in `invariants`.

#![allow(clippy::unwrap_used)]

mod actions;
mod attack;
mod browser;
mod contrast;
mod documents;
mod fake_proposals;
mod forms;
mod german;
mod hostile;
mod html;
mod invariants;
mod names;
mod prices;
mod public;
mod routes;
mod site;
mod states;
mod ticks;
mod urls;
mod verbatim;
