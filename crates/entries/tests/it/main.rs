//! Integration tests based on the examples in the format specification.
#![allow(clippy::unwrap_used)]

mod blocks;
mod bounds;
mod drafts;
mod golden;
mod json_schema;
mod naming;
mod persons;
mod programme;
mod readers;
mod reference;
mod support;
mod this_node;
mod vouch;
