//! The trait implemented by all query types, and the context they run in.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{
    AdoptersRequest, AdoptionsRequest, Answer, CharterRequest, CompareRequest, Document,
    InboxRequest, MirrorsRequest, OverviewRequest, PaperRequest, PeersRequest, PendingRequest,
    PublisherRequest, Query, SearchRequest, ShowRequest, StatusRequest, TrustRequest,
    VouchesRequest,
};
use serde::Serialize;
use serde::de::DeserializeOwned;

use super::{HomeView, QueryView, RunningNode};

/// The result of a query.
pub type Answered<T> = Result<Answer<T>, Failure>;

/// A read-only query that returns a document.
///
/// The CLI, the control API and the web listener all use this trait. To add a query, implement it
/// next to the handler and register the type in [`each`].
pub trait Question: Query + Send + Sync + 'static {
    /// Path in the control API. Placeholders in braces are request fields; `{county}/{slug}` maps
    /// to the `ref` field.
    const PATH: &'static str;

    /// The response payload.
    type Data: Document + Serialize + DeserializeOwned + Send + 'static;

    /// Runs the query. May block.
    ///
    /// # Errors
    ///
    /// Depends on the query. Any query can fail with `not_initialised` or `store_damaged`.
    fn answer(&self, context: &Context<'_>) -> Answered<Self::Data>;

    /// Names a publisher that a running node should look up from its peers first, if it is unknown
    /// locally.
    fn sought(&self) -> Option<&str> {
        None
    }
}

/// The data available to a query.
#[derive(Clone, Copy, Debug)]
pub struct Context<'a> {
    /// The stored catalogs and everything derived from them.
    pub catalogs: &'a QueryView,
    /// The home's paths and settings.
    pub home: &'a HomeView,
    /// `None` if the node is stopped.
    pub node: Option<&'a dyn RunningNode>,
}

/// A visitor over all query types; see [`each`].
pub trait Visitor {
    /// Called once per query type.
    fn visit<Q: Question>(&mut self);
}

/// Calls `visitor` for every query type. The control API has one route per type.
pub fn each(visitor: &mut impl Visitor) {
    visitor.visit::<StatusRequest>();
    visitor.visit::<OverviewRequest>();
    visitor.visit::<SearchRequest>();
    visitor.visit::<ShowRequest>();
    visitor.visit::<AdoptersRequest>();
    visitor.visit::<CompareRequest>();
    visitor.visit::<PaperRequest>();
    visitor.visit::<AdoptionsRequest>();
    visitor.visit::<InboxRequest>();
    visitor.visit::<PublisherRequest>();
    visitor.visit::<MirrorsRequest>();
    visitor.visit::<PeersRequest>();
    visitor.visit::<VouchesRequest>();
    visitor.visit::<PendingRequest>();
    visitor.visit::<TrustRequest>();
    visitor.visit::<CharterRequest>();
}
