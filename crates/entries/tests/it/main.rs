//! Integration tests based on the examples in the format specification.
#![allow(clippy::unwrap_used)]

mod bounds;
mod drafts;
mod examples;
mod golden;
mod local_node;
mod naming;
mod persons;
mod readers;
mod reference;
mod support;
mod vouch;
