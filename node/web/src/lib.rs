//! Web pages for a county's staff and for the public. They need no account, scripts or requests to
//! other hosts.
//!
//! [`respond`] renders a request using a [`PageSource`](kreisnetz_query::page_source::PageSource), which offers the same queries as the command
//! line. This crate does no I/O; the node serves the result.
//!
//! Start reading at `routes.rs`. Each module in `pages` renders the template of the same name in
//! `templates/`. Untrusted text does not implement `Display`, so it must be sanitised before it
//! reaches a template, which then escapes it.

mod assets;
mod card;
mod done;
mod edit;
mod exchange;
mod file_names;
mod geometry;
mod icons;
mod links;
mod pages;
mod pictures;
mod plot;
mod refusal;
mod rich_text;
mod routes;
pub mod site;
mod table;
mod teaser;
mod ui;
mod users;

pub use assets::{Asset, asset};
pub use edit::{Outcome, edit, reject};
pub use exchange::{HEADERS, PublicSettings, Request, Response, Settings, TextFile};
pub use refusal::Refusal;
pub use routes::respond_with_text;
pub use routes::{respond, respond_in_public, respond_with_files};
