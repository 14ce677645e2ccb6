//! Request, response and error types of the node, shared by the command line, the control API and
//! all code that reads a stopped node's store.
//!
//! These are plain data types whose field names match the JSON documents. An optional field without
//! a value is serialised as `null` rather than omitted, and within version `/1` of a document
//! fields are only added. This crate does not contact a node, sign or print.
//!
//! It depends on `kreisnetz-entries` and `kreisnetz-identity` for vocabularies and ids, but not on
//! the node.
//!
//! `request` has the table of endpoints and their request types, [`endpoint`] explains the table,
//! and `response` has one module per response. [`failure`] defines
//! the error type and codes, and [`i18n`] the German and English messages.

// Tests read the source tree.
#![cfg_attr(test, allow(clippy::disallowed_methods))]

// `msg!` names this crate, also when it is used in it.
extern crate self as kreisnetz_api;

pub mod choice;
pub mod endpoint;
mod entry;
pub mod facets;
pub mod failure;
mod finding;
pub mod health;
pub mod i18n;
pub mod openapi;
mod problem;
mod request;
mod response;
mod schema;
pub mod search_limits;
pub mod terminal;
mod time;
mod untrusted;
mod uri;

pub use entry::{
    Admission, AdoptionCounts, DISPUTED_INFIX, Entry, File, FileCounts, Freshness, Mirror, Product,
    Publisher, PublisherKind,
};
pub use finding::{Finding, FindingKind, LicenceFile};
pub use problem::{Problem, ProblemKind, ProblemLevel};
pub use request::*;
pub use response::acknowledge::*;
pub use response::admission::*;
pub use response::adopt::*;
pub use response::adopters::*;
pub use response::adoptions::*;
pub use response::backup::*;
pub use response::bundle::*;
pub use response::charter::*;
pub use response::compare::*;
pub use response::config::*;
pub use response::costs::*;
pub use response::county::*;
pub use response::difference::*;
pub use response::doctor::*;
pub use response::fact::*;
pub use response::fetch::*;
pub use response::folders::*;
pub use response::handover::*;
pub use response::inbox::*;
pub use response::init::*;
pub use response::invitation::*;
pub use response::overview::*;
pub use response::peers::*;
pub use response::publish::*;
pub use response::publisher::*;
pub use response::reach::*;
pub use response::recall::*;
pub use response::recover::*;
pub use response::search::*;
pub use response::show::*;
pub use response::solution::*;
pub use response::sourcing::*;
pub use response::status::*;
pub use response::sync::*;
pub use response::task::*;
pub use response::version::*;
pub use response::web::*;
pub use response::{AnswerSource, ApiResponse, ApiResult, Document, Warning, WarningKind};
pub use time::{Day, InvalidTime, Moment, midnight, moment_of};
pub use untrusted::UntrustedText;
pub use uri::encode_path;
