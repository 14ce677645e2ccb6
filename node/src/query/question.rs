//! The trait that every question implements, and what questions are answered from.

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

/// An answer, or the failure in its place.
pub type Answered<T> = Result<Answer<T>, Failure>;

/// A question that changes nothing and is answered by a document.
///
/// The command line, the control API and the web listener all ask through this trait. To add a
/// question, implement it beside the function that answers it, and name the type in [`each`].
pub trait Question: Query + Send + Sync + 'static {
    /// Path in the control API. Names in braces are fields of the question; `{county}/{slug}` stands
    /// for the field `ref`.
    const PATH: &'static str;

    /// What the answer contains.
    type Data: Document + Serialize + DeserializeOwned + Send + 'static;

    /// Answers the question. It may block.
    ///
    /// # Errors
    ///
    /// Each question names its own; `not_initialised` and `store_damaged` are possible everywhere.
    fn answer(&self, context: &Context<'_>) -> Answered<Self::Data>;

    /// Returns a publisher for which a running node asks its peers first, if it does not know it.
    fn sought(&self) -> Option<&str> {
        None
    }
}

/// Everything that a question can be answered from.
#[derive(Clone, Copy, Debug)]
pub struct Context<'a> {
    /// The stored catalogs and everything derived from them.
    pub catalogs: &'a QueryView,
    /// Files and settings beside them.
    pub home: &'a HomeView,
    /// The node; nothing where none runs.
    pub node: Option<&'a dyn RunningNode>,
}

/// Visits the type of every question; see [`each`].
pub trait Visitor {
    /// Takes a question by its type.
    fn visit<Q: Question>(&mut self);
}

/// Shows a visitor every question: the control API has a route for each.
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
