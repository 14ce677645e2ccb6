//! Networks that the tests of several crates examine.

pub mod contacts;
pub mod costs;
pub mod decision_support;
pub mod products;
pub mod reports;
pub mod sourcing;
