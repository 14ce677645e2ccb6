//! Web pages for a county's staff and for the public. They need no account, scripts or requests to
//! other hosts.
//!
//! [`respond`] renders a request using a [`Source`], which offers the same queries as the command
//! line. This crate does no I/O; the node serves the result. It depends on `kreisnetz-api` for
//! response types and wording, but not on the node.
//!
//! Start reading at `routes.rs`. Each module in `pages` renders the template of the same name in
//! `templates/`. Untrusted text does not implement `Display`, so it must be sanitised before it
//! reaches a template, which then escapes it.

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
pub use contribute::{FormRequest, Outcome, Proposal, ProposalStore, Rejection, contribute};
pub use exchange::{HEADERS, PublicSettings, PublicSource, Request, Response, Settings, Source};
pub use routes::{respond, respond_in_public, respond_with_files};
