//! Golden bytes and rejection rules of inceptions and delegations.
#![allow(clippy::unwrap_used)]

mod golden;
mod statements;
