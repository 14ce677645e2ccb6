//! Terminal output, rendered from real query results.

#![allow(clippy::unwrap_used)]

mod contacts;
mod costs;
mod decision_support;
mod german;
mod output;
mod products;
mod reports;
mod sourcing;
mod verbatim;
