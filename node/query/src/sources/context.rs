//! The trait implemented by all queries, and the context they run in.

use kreisnetz_api::endpoint::Endpoint;
use kreisnetz_api::failure::Failure;

use crate::{HomeView, QueryView, RunningNode};

/// A read-only API request.
pub trait Query: Endpoint {
    /// Runs the query. May block.
    fn run(&self, context: &Context<'_>) -> Result<Self::Response, Failure>;

    /// Returns the name of the publisher that this query is about. If the publisher is unknown, a
    /// running node asks its peers before it runs the query.
    fn publisher_to_look_up(&self) -> Option<&str> {
        None
    }
}

/// The data available to a query.
#[derive(Clone, Copy, Debug)]
pub struct Context<'a> {
    /// The stored catalogs and everything derived from them.
    pub catalogs: &'a QueryView,
    /// The paths and settings of the node's home directory.
    pub home: &'a HomeView,
    /// The running node, or `None` if the node is stopped.
    pub node: Option<&'a dyn RunningNode>,
}
