//! What sort a solution is, who uses it and at what price, and what there is for a task.

pub(crate) mod adopters;
pub(crate) mod alternatives;
pub(crate) mod availability;
pub(crate) mod compare;
pub(crate) mod contact;
pub(crate) mod costs;
pub(crate) mod county_page;
pub(crate) mod fair_share;
pub(crate) mod item;
pub(crate) mod mirrors;
pub(crate) mod related;
pub(crate) mod reports;
pub(crate) mod similar;
pub(crate) mod start_page;
pub(crate) mod task_page;
pub(crate) mod tasks;
pub(crate) mod usage;
pub(crate) mod uses;
