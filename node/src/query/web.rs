//! Lets the web pages ask the questions that the command line asks.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::Language;
use kreisnetz_api::{
    CompareData, CompareRequest, Foreign, OverviewData, OverviewRequest, PaperData, PaperRequest,
    PublisherData, PublisherRequest, SearchData, SearchRequest, ShowData, ShowRequest, StatusData,
    StatusRequest,
};

use super::{Answered, Context, Question, inbox};

impl kreisnetz_web::Source for Context<'_> {
    fn overview(&self, request: &OverviewRequest) -> Answered<OverviewData> {
        request.answer(self)
    }

    fn search(&self, request: &SearchRequest) -> Answered<SearchData> {
        request.answer(self)
    }

    fn show(&self, request: &ShowRequest) -> Answered<ShowData> {
        request.answer(self)
    }

    fn show_brief(&self, request: &ShowRequest) -> Answered<ShowData> {
        self.with_files(self.catalogs.show_brief(request)?)
    }

    fn compare(&self, request: &CompareRequest) -> Answered<CompareData> {
        request.answer(self)
    }

    fn paper(&self, request: &PaperRequest) -> Answered<PaperData> {
        request.answer(self)
    }

    fn publisher(&self, request: &PublisherRequest) -> Answered<PublisherData> {
        request.answer(self)
    }

    fn status(&self, request: &StatusRequest) -> Answered<StatusData> {
        request.answer(self)
    }

    fn proof(&self, reference: &str) -> Result<Vec<u8>, Failure> {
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
        inbox::title(&found.entry, language.tag())
    }
}
