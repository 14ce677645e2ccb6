//! One entry in full, with its files, releases and recalls, and our own entries.

pub(crate) mod adoptions;
pub(crate) mod asset;
pub(crate) mod bytes;
pub(crate) mod difference;
mod folders;
pub(crate) mod gate;
pub(crate) mod json;
pub(crate) mod pictures;
mod readme;
pub(crate) mod recall_news;
pub(crate) mod recalls;
pub(crate) mod releases;
pub(crate) mod show;
