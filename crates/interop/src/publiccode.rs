//! Import and export of publiccode.yml.
//!
//! On import, [`document`] parses the YAML, `persons` detects personal data, `mapping` converts the
//! keys to a draft, and `render` writes the draft as TOML. `redact` creates a copy of the file
//! without personal data.
//!
//! On export, the original file is returned if it still matches the entry (`agreement`). Otherwise
//! `export` generates a new one. `strict` validates a file against the standard. URLs are never
//! fetched.

pub mod document;
pub mod export;
pub mod finding;
pub mod import;

mod agreement;
mod categories;
mod draft;
mod error;
mod formats;
mod keys;
mod language;
mod licence;
mod mapping;
mod markup;
mod origin;
mod persons;
mod reader;
mod redact;
mod render;
mod standard;
mod strict;
mod web;

pub use self::{
    agreement::matches_file,
    error::{BYTES_MAX, DEPTH_MAX, Mark, ParseError, ParseErrorKind},
    finding::{FINDING_SLUGS, Finding, Level},
    import::{Imported, import},
    mapping::{audience::OrganisationMatch, identity::Lineage},
    origin::{Context, LocalFile, Mailbox, Origin},
    redact::Replica,
    render::Missing,
    strict::lint,
    web::normalise_url,
};
