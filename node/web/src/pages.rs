//! One module for each page.

pub(crate) mod compare;
pub(crate) mod document;
pub(crate) mod entry;
pub(crate) mod error;
pub(crate) mod files;
pub(crate) mod info;
pub(crate) mod map;
pub(crate) mod news;
pub(crate) mod public;
pub(crate) mod publisher;
pub(crate) mod search;
pub(crate) mod start;
pub(crate) mod status;
pub(crate) mod task;
pub(crate) mod tasks;
