//! Renders responses as text for terminals, pipes and screen readers.
//!
//! Each response has a function that takes it and a [`screen::Screen`] and returns text, without
//! doing any I/O. Untrusted text is sanitised by [`kreisnetz_api::terminal`] first.

pub mod acknowledge;
pub mod admission;
pub mod adopt;
pub mod adopters;
pub mod adoptions;
pub mod backup;
pub mod bundle;
pub mod charter;
pub mod compare;
pub mod config;
pub mod doctor;
pub mod draft;
pub mod events;
pub mod file;
pub mod inbox;
pub mod init;
mod layout;
pub mod mirror;
pub mod monitoring;
mod narrowing;
pub mod peers;
mod problem;
pub mod proof;
pub mod proposal;
pub mod publish;
pub mod publisher;
pub mod recover;
mod same;
pub mod screen;
pub mod search;
pub mod show;
pub mod status;
mod table;
#[cfg(test)]
mod tests;
pub mod version;
pub mod workbook;

use kreisnetz_present::wording::{difference, labels};
