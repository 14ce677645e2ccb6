//! What has happened that concerns this county.

pub(crate) mod inbox;
pub(crate) mod notices;
pub(crate) mod overview;
pub(crate) mod questions;
pub(crate) mod warnings;
