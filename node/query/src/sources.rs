//! What a query reads besides the catalogs, from a running or a stopped node.

pub(crate) mod context;
pub(crate) mod home_view;
pub(crate) mod running_node;
pub(crate) mod stopped;
pub(crate) mod stopped_node;
