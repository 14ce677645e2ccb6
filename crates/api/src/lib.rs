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
//! and `answer` has one module per response. [`failure`] defines
//! the error type and codes, and [`i18n`] the German and English messages.

mod answer;
pub mod choice;
pub mod endpoint;
mod entry;
mod event;
pub mod facets;
pub mod failure;
mod foreign;
pub mod health;
pub mod i18n;
pub mod openapi;
mod problem;
mod request;
mod schema;
pub mod terminal;
mod time;
mod uri;

pub use answer::acknowledge::*;
pub use answer::admission::*;
pub use answer::adopt::*;
pub use answer::adopters::*;
pub use answer::adoptions::*;
pub use answer::backup::*;
pub use answer::bundle::*;
pub use answer::charter::*;
pub use answer::compare::*;
pub use answer::config::*;
pub use answer::costs::*;
pub use answer::doctor::*;
pub use answer::draft::*;
pub use answer::events::*;
pub use answer::fact::*;
pub use answer::fetch::*;
pub use answer::inbox::*;
pub use answer::init::*;
pub use answer::migrate::*;
pub use answer::mirror::*;
pub use answer::overview::*;
pub use answer::paper::*;
pub use answer::peers::*;
pub use answer::proof::*;
pub use answer::proposal::*;
pub use answer::publish::*;
pub use answer::publisher::*;
pub use answer::reach::*;
pub use answer::recover::*;
pub use answer::search::*;
pub use answer::show::*;
pub use answer::stated::*;
pub use answer::status::*;
pub use answer::version::*;
pub use answer::web::*;
pub use answer::{Answer, ApiResult, Document, Source, Warning};
pub use entry::{
    Admission, AdoptionCounts, Copies, DISPUTED_INFIX, Entry, File, FileCounts, Freshness, Mirror,
    Publisher, PublisherKind,
};
pub use event::{Event, Unit};
pub use foreign::Foreign;
pub use problem::{Problem, ProblemLevel};
pub use request::*;
pub use time::{Day, Moment, NotATime};
pub use uri::encode_path;
