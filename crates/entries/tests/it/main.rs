//! Integration tests based on the examples in the format specification.
#![allow(clippy::unwrap_used)]

mod bounds;
mod contacts;
mod drafts;
mod examples;
mod golden;
mod local_node;
mod naming;
mod readers;
mod reference;
mod support;
mod vouch;
