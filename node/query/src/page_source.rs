//! The queries that the web pages are rendered from.

use std::collections::BTreeMap;

use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::Language;
use kreisnetz_api::{
    ApiResult, CompareData, CompareRequest, CountyData, CountyRequest, OverviewData,
    OverviewRequest, SearchData, SearchRequest, ShowData, ShowRequest, StatusData, StatusRequest,
    UntrustedText,
};
use kreisnetz_api::{InboxItem, TaskData, TaskRequest, TasksData, TasksRequest};
use kreisnetz_replica::Scope;

use crate::{Context, Gallery, Query, QueryView, StartData};

/// The data source for rendering one page. It reads from a single snapshot and returns the same
/// errors as the control API.
pub trait PageSource {
    /// Returns the members and the news, which every page needs.
    fn overview(&self, request: &OverviewRequest) -> ApiResult<OverviewData>;
    /// Equivalent to `kreisnetz search`.
    fn search(&self, request: &SearchRequest) -> ApiResult<SearchData>;
    /// Equivalent to `kreisnetz show`.
    fn show(&self, request: &ShowRequest) -> ApiResult<ShowData>;

    /// Equivalent to `kreisnetz show TASK`.
    fn task(&self, request: &TaskRequest) -> ApiResult<TaskData>;
    /// Equivalent to `kreisnetz list tasks`.
    fn tasks(&self, request: &TasksRequest) -> ApiResult<TasksData>;
    /// See [`QueryView::add_details`].
    fn add_details(&self, items: &mut [InboxItem], language: Language) -> Result<(), Failure>;
    /// Equivalent to `kreisnetz compare`.
    fn compare(&self, request: &CompareRequest) -> ApiResult<CompareData>;
    /// Equivalent to `kreisnetz show COUNTY`.
    fn county(&self, request: &CountyRequest) -> ApiResult<CountyData>;
    /// Equivalent to `kreisnetz status`.
    fn status(&self, request: &StatusRequest) -> ApiResult<StatusData>;

    /// Returns what the start page shows.
    fn start(&self, language: Language) -> Result<StartData, Failure>;
    /// Returns the stored pictures of an entry. `publisher` is a publisher id.
    fn gallery(&self, publisher: &str, slug: &str) -> Gallery;
    /// Returns the URL of another publisher's public page. Only the public page needs it.
    fn page_of(&self, _publisher: &str) -> Option<UntrustedText> {
        None
    }
    /// Returns the title of an entry, if it is stored.
    fn title(&self, reference: &str, language: Language) -> Option<UntrustedText>;
}

/// An adoption that the page of the adopted entry lists, and that has neither files nor links.
#[derive(Debug)]
pub struct ListedUse {
    /// The reference of the adopted entry.
    pub solution: String,
    /// The slug of the adopter.
    pub user: String,
    pub summary: Option<UntrustedText>,
}

/// The data source for the public page. It returns no private data.
pub trait PublicSource: PageSource + Sync {
    /// Returns the references of a member's listed entries.
    fn references(&self, publisher: &str) -> Result<Vec<String>, Failure>;
    /// Returns the adoptions that need no page of their own in an exported site, by their references.
    fn listed_uses(&self, language: Language) -> Result<BTreeMap<String, ListedUse>, Failure>;
    /// Returns the newest recalls of the entries that `request` finds.
    fn recalls(&self, request: &SearchRequest) -> Result<Vec<crate::RecallNews>, Failure>;
    /// Equivalent to `kreisnetz invite`.
    fn invitation(&self) -> Result<String, Failure>;
}

impl Context<'_> {
    /// Fails if any of the referenced entries belongs to a non-member. This keeps text written by
    /// non-members off our website.
    fn reject_non_members(&self, references: &[impl AsRef<str>]) -> Result<(), Failure> {
        let view = self.catalogs;
        for reference in references {
            if let Ok(resolved) = view.resolve_text(reference.as_ref(), Scope::Browse)
                && let Some(found) = view.state(&resolved)?.live()
                && !view.membership.is_member_or_own(&found.key().publisher)
            {
                return Err(
                    failure!("error-not_admitted-publisher", publisher = %resolved.key.publisher),
                );
            }
        }
        Ok(())
    }
}

impl PageSource for Context<'_> {
    fn overview(&self, request: &OverviewRequest) -> ApiResult<OverviewData> {
        request.run(self)
    }

    fn search(&self, request: &SearchRequest) -> ApiResult<SearchData> {
        request.run(self)
    }

    fn show(&self, request: &ShowRequest) -> ApiResult<ShowData> {
        self.reject_non_members(&[&request.reference])?;
        request.run(self)
    }

    fn task(&self, request: &TaskRequest) -> ApiResult<TaskData> {
        request.run(self)
    }

    fn tasks(&self, request: &TasksRequest) -> ApiResult<TasksData> {
        request.run(self)
    }

    fn add_details(&self, items: &mut [InboxItem], language: Language) -> Result<(), Failure> {
        self.catalogs.add_details(items, language)
    }

    fn compare(&self, request: &CompareRequest) -> ApiResult<CompareData> {
        self.reject_non_members(&request.references)?;
        request.run(self)
    }

    fn county(&self, request: &CountyRequest) -> ApiResult<CountyData> {
        request.run(self)
    }

    fn status(&self, request: &StatusRequest) -> ApiResult<StatusData> {
        request.run(self)
    }

    fn start(&self, language: Language) -> Result<StartData, Failure> {
        self.catalogs.start(language)
    }

    fn gallery(&self, publisher: &str, slug: &str) -> Gallery {
        self.catalogs.gallery(publisher, slug)
    }

    fn title(&self, reference: &str, language: Language) -> Option<UntrustedText> {
        self.catalogs.title_by_reference(reference, language)
    }
}

impl QueryView {
    /// Returns the title of the entry with the exact reference `county/slug`.
    pub(crate) fn title_by_reference(
        &self,
        reference: &str,
        language: Language,
    ) -> Option<UntrustedText> {
        let resolved = self.resolve(&reference.parse().ok()?, Scope::Exact).ok()?;
        let found = self.live_entry(&resolved.key).ok()??;
        if found.reference() != reference {
            return None;
        }
        Some(self.title(&found, language))
    }
}
