//! Lets the web pages ask the questions that the command line asks.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::Language;
use kreisnetz_api::{
    CompareData, CompareRequest, Foreign, OverviewData, OverviewRequest, PaperData, PaperRequest,
    PublisherData, PublisherRequest, SearchData, SearchRequest, ShowData, ShowRequest, StatusData,
    StatusRequest,
};

use super::{Answered, Context, Question};

impl Context<'_> {
    /// Refuses references to a publisher that is not admitted. The command line shows its entries to
    /// whoever knows its id; on a page, a link could put its text under the county's name.
    fn refuse_strangers(&self, references: &[impl AsRef<str>]) -> Result<(), Failure> {
        let view = self.catalogs;
        for reference in references {
            if let Ok((known, _)) = view.catalog_of(reference.as_ref())
                && !view.membership.is_searched(&known.identity.publisher())
            {
                return Err(Failure::new(ErrorCode::NotAdmitted)
                    .with("publisher", known.identity.publisher().to_string()));
            }
        }
        Ok(())
    }
}

impl kreisnetz_web::Source for Context<'_> {
    fn overview(&self, request: &OverviewRequest) -> Answered<OverviewData> {
        request.answer(self)
    }

    fn search(&self, request: &SearchRequest) -> Answered<SearchData> {
        request.answer(self)
    }

    fn show(&self, request: &ShowRequest) -> Answered<ShowData> {
        self.refuse_strangers(&[&request.reference])?;
        request.answer(self)
    }

    fn show_brief(&self, request: &ShowRequest) -> Answered<ShowData> {
        self.refuse_strangers(&[&request.reference])?;
        self.with_files(self.catalogs.show_brief(request)?)
    }

    fn compare(&self, request: &CompareRequest) -> Answered<CompareData> {
        self.refuse_strangers(&request.references)?;
        request.answer(self)
    }

    fn paper(&self, request: &PaperRequest) -> Answered<PaperData> {
        self.refuse_strangers(&request.references)?;
        request.answer(self)
    }

    fn publisher(&self, request: &PublisherRequest) -> Answered<PublisherData> {
        request.answer(self)
    }

    fn status(&self, request: &StatusRequest) -> Answered<StatusData> {
        request.answer(self)
    }

    fn proof(&self, reference: &str) -> Result<Vec<u8>, Failure> {
        self.refuse_strangers(&[reference])?;
        self.catalogs.proof(reference)
    }

    fn title(&self, reference: &str, language: Language) -> Option<Foreign> {
        // Only a whole reference counts: the text around it may contain other words with a slash.
        let (publisher, slug) = reference.split_once('/')?;
        let (id, _) = self
            .catalogs
            .searched()
            .find(|(_, known)| known.slug() == publisher)?;
        let found = self.catalogs.live_of(&(*id, slug.parse().ok()?)).ok()??;
        Some(self.catalogs.title(&found, language.tag()))
    }
}
