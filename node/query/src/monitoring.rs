//! The status of a node, and its health checks.

pub(crate) mod health;
pub(crate) mod kept_files;
pub(crate) mod site_record;
pub(crate) mod status;
