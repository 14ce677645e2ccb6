//! The pages that the staff of a county read: no account, no script, no request to another host.
//!
//! [`respond`] turns a request into a page. It asks a [`Source`] the same questions that the command
//! line asks, and does no I/O itself; the node serves the result.
//!
//! The crate depends on `kreisnetz-api` for answers and wording, and on no part of the node.
//!
//! Begin with `routes.rs`. Each module of `pages` fills the template of the same name in
//! `templates/`. Text of others has no `Display`, so it reaches a template only after it was cleaned
//! of control characters, and the template escapes it.

mod assets;
mod contribute;
mod exchange;
mod geometry;
mod links;
mod pages;
mod rich_text;
mod routes;
mod table;
mod teaser;
mod ui;

pub use assets::{Asset, asset};
pub use contribute::{Outcome, Proposal, Proposals, Refusal, Visit, contribute};
pub use exchange::{Request, Response, Settings, Source};
pub use routes::{respond, respond_with_files};
