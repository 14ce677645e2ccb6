//! Import and export of publiccode.yml.
//!
//! On import, `document` parses the YAML, `persons` detects personal data, `mapping` converts the
//! keys to a draft, and `render` writes the draft as TOML.
//!
//! `export` generates a file from an entry. URLs are never fetched.

mod document;
pub mod export;
pub mod finding;
pub mod import;

mod categories;
mod draft;
mod error;
mod formats;
mod language;
mod licence;
mod mapping;
mod markup;
mod origin;
mod persons;
mod reader;
mod render;
mod web;

pub use self::{
    error::{BYTES_MAX, DEPTH_MAX, Mark, ParseError, ParseErrorKind},
    finding::{FINDING_SLUGS, Finding, Level},
    import::{Imported, import},
    mapping::{audience::OrganisationMatch, identity::Lineage},
    origin::{Context, LocalFile, Origin},
    persons::has_personal_data,
    render::Missing,
    web::normalise_url,
};
