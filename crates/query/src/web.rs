//! Serves the web pages from the same queries as the CLI.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::Language;
use kreisnetz_api::{
    ApiResult, CompareData, CompareRequest, Need, OverviewData, OverviewRequest, PaperData,
    PaperRequest, PublisherData, PublisherRequest, SearchData, SearchRequest, ShowData,
    ShowRequest, StatusData, StatusRequest, UntrustedText,
};

use super::{Context, Query, QueryView};

impl Context<'_> {
    /// Fails if any of the referenced entries belongs to a non-member. This keeps text written by
    /// non-members off our website.
    fn reject_non_members(&self, references: &[impl AsRef<str>]) -> Result<(), Failure> {
        let view = self.catalogs;
        for reference in references {
            if let Ok((known, _)) = view.parse_reference(reference.as_ref())
                && !view
                    .membership
                    .is_member_or_own(&known.identity.publisher())
            {
                return Err(Failure::new(ErrorCode::NotAdmitted)
                    .with("publisher", known.identity.publisher().to_string()));
            }
        }
        Ok(())
    }
}

impl kreisnetz_web::Source for Context<'_> {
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

    fn show_brief(&self, request: &ShowRequest) -> ApiResult<ShowData> {
        self.reject_non_members(&[&request.reference])?;
        self.with_files(self.catalogs.show_brief(request)?)
    }

    fn compare(&self, request: &CompareRequest) -> ApiResult<CompareData> {
        self.reject_non_members(&request.references)?;
        request.run(self)
    }

    fn paper(&self, request: &PaperRequest) -> ApiResult<PaperData> {
        self.reject_non_members(&request.references)?;
        request.run(self)
    }

    fn publisher(&self, request: &PublisherRequest) -> ApiResult<PublisherData> {
        request.run(self)
    }

    fn status(&self, request: &StatusRequest) -> ApiResult<StatusData> {
        request.run(self)
    }

    fn needs(&self, limit: usize, language: Language) -> Result<Vec<Need>, Failure> {
        self.catalogs.newest_needs(limit, language.tag())
    }

    fn own_entries(&self, language: Language) -> Result<kreisnetz_api::OwnEntries, Failure> {
        let mut entries = self.catalogs.own_entries(language.tag())?;
        if let Some(home) = self.home.store.parent() {
            entries.proposals = kreisnetz_home::proposals::list(home).waiting;
        }
        // The staff page has no login, so it must not show unapproved text.
        for proposal in &mut entries.proposals {
            (proposal.title, proposal.author) = (None, "".into());
        }
        Ok(entries)
    }

    fn gallery(&self, publisher: &str, slug: &str) -> kreisnetz_web::Gallery {
        self.catalogs.gallery(publisher, slug)
    }

    fn title(&self, reference: &str, language: Language) -> Option<UntrustedText> {
        self.catalogs.title_by_reference(reference, language)
    }
}

impl QueryView {
    /// Returns the title of the entry with the exact reference `county/slug`.
    pub(super) fn title_by_reference(
        &self,
        reference: &str,
        language: Language,
    ) -> Option<UntrustedText> {
        let (publisher, slug) = reference.split_once('/')?;
        let (id, _) = self
            .searched()
            .find(|(_, known)| known.slug() == publisher)?;
        let found = self.live_entry(&(*id, slug.parse().ok()?)).ok()??;
        Some(self.title(&found, language.tag()))
    }
}
