//! What can be said in an entry, tried on the format's own examples.
#![allow(clippy::unwrap_used)]

mod blocks;
mod bounds;
mod drafts;
mod golden;
mod naming;
mod persons;
mod programme;
mod readers;
mod reference;
mod support;
mod this_node;
mod vouch;
