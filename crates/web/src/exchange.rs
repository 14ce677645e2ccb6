//! What the node hands to the pages, and what it gets back.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::Language;
use kreisnetz_api::{
    Answer, CompareData, CompareRequest, Foreign, OverviewData, OverviewRequest, PaperData,
    PaperRequest, PublisherData, PublisherRequest, SearchData, SearchRequest, ShowData,
    ShowRequest, StatusData, StatusRequest,
};

/// Answers the questions of one page from one snapshot. The errors are those of the control API.
pub trait Source {
    /// Returns the members and the news, which every page needs.
    fn overview(&self, request: &OverviewRequest) -> Result<Answer<OverviewData>, Failure>;
    /// Answers as `kreisnetz search` does.
    fn search(&self, request: &SearchRequest) -> Result<Answer<SearchData>, Failure>;
    /// Answers as `kreisnetz show` does.
    fn show(&self, request: &ShowRequest) -> Result<Answer<ShowData>, Failure>;
    /// Answers the same but for the alternative and the witnesses, which take longest.
    fn show_brief(&self, request: &ShowRequest) -> Result<Answer<ShowData>, Failure>;
    /// Answers as `kreisnetz compare` does.
    fn compare(&self, request: &CompareRequest) -> Result<Answer<CompareData>, Failure>;
    /// Answers as `kreisnetz paper` does.
    fn paper(&self, request: &PaperRequest) -> Result<Answer<PaperData>, Failure>;
    /// Answers as `kreisnetz publisher` does.
    fn publisher(&self, request: &PublisherRequest) -> Result<Answer<PublisherData>, Failure>;
    /// Answers as `kreisnetz status` does.
    fn status(&self, request: &StatusRequest) -> Result<Answer<StatusData>, Failure>;
    /// Returns the file that `kreisnetz proof` writes.
    fn proof(&self, reference: &str) -> Result<Vec<u8>, Failure>;
    /// Returns the title of an entry, if it is held.
    fn title(&self, reference: &str, language: Language) -> Option<Foreign>;
}

/// The settings of a county that its pages depend on.
#[derive(Clone, Debug, Default)]
pub struct Settings {
    /// The language unless the address names one; `None` follows the browser.
    pub language: Option<Language>,
    /// The mailbox for feedback; if empty, the one in the county's profile.
    pub feedback: String,
    /// Licence texts of others' data in the rest of the program.
    pub notices: &'static str,
}

/// A GET request.
#[derive(Clone, Debug, Default)]
pub struct Request {
    /// The path, still percent-encoded.
    pub path: String,
    /// The query without its `?`, still percent-encoded.
    pub query: String,
    /// The header `Accept-Language` (RFC 9110, 12.5.4).
    pub accept_language: String,
}

/// A page or a file.
#[derive(Clone, Debug)]
pub struct Response {
    /// The HTTP status code.
    pub status: u16,
    /// The media type, with its character set.
    pub content_type: &'static str,
    /// The name under which a browser is to save it; ASCII without quotes.
    pub file_name: Option<String>,
    /// The content, not compressed.
    pub body: Vec<u8>,
}

impl Response {
    pub(crate) fn new(content_type: &'static str, body: impl Into<Vec<u8>>) -> Self {
        Self {
            status: 200,
            content_type,
            file_name: None,
            body: body.into(),
        }
    }

    pub(crate) fn html(page: &impl askama::Template) -> Result<Self, Failure> {
        Ok(Self::new(
            "text/html; charset=utf-8",
            page.render().map_err(Failure::internal)?,
        ))
    }

    pub(crate) fn json(answer: &impl serde::Serialize) -> Result<Self, Failure> {
        Ok(Self::new(
            "application/json",
            serde_json::to_vec(answer).map_err(Failure::internal)?,
        ))
    }

    pub(crate) fn csv(name: &str, text: String) -> Self {
        Self::new("text/csv; charset=utf-8", text).saved_as(format!("{name}.csv"))
    }

    pub(crate) fn saved_as(self, name: String) -> Self {
        Self {
            file_name: Some(name),
            ..self
        }
    }
}
