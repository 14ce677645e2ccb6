//! Renders a test world's pages without an HTTP server.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::panic::{AssertUnwindSafe, catch_unwind};

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{FetchData, Problem};
use kreisnetz_web::{FormRequest, Outcome, Proposal, ProposalStore, Request, Response, Settings};
use serde_json::json;

use super::attack::MARKUP;
use super::html::Element;
use super::invariants;
use crate::tests::world::World;
use crate::{Context, HomeView, QueryView};
use kreisnetz_home::config::Config;

pub(super) const LANGUAGES: [&str; 2] = ["de", "en"];

pub(super) struct Site {
    catalogs: QueryView,
    home: HomeView,
    has_forms: bool,
}

/// A proposal store that reports no validation errors and always fails to save.
struct NoStorage;

impl ProposalStore for NoStorage {
    fn check(&self, _: &Proposal) -> Result<Vec<Problem>, Failure> {
        Ok(Vec::new())
    }

    fn save(&self, _: &Proposal, _: &str) -> Result<(), Failure> {
        Err(Failure::internal("no storage"))
    }
}

impl Site {
    /// Creates the site as of `days` after the first head.
    pub(super) fn new(world: &World, days: u64) -> Self {
        Self {
            catalogs: world.view(days),
            home: HomeView::new(&world.home(), &Config::default()),
            has_forms: false,
        }
    }

    /// Renders pages for a signed-in user.
    pub(super) fn with_forms(self) -> Self {
        Self {
            has_forms: true,
            ..self
        }
    }

    /// Sends a GET with `language` as `Accept-Language`. Does not check the response.
    pub(super) fn respond(&self, address: &str, language: &str) -> Response {
        self.send(address, language, None)
    }

    /// Like `respond`, but sends a POST if `form` is given.
    pub(super) fn send(&self, address: &str, language: &str, form: Option<Vec<u8>>) -> Response {
        let (path, query) = address.split_once('?').unwrap_or((address, ""));
        let context = Context {
            catalogs: &self.catalogs,
            home: &self.home,
            node: None,
        };
        let request = Request {
            path: path.to_owned(),
            query: query.to_owned(),
            accept_language: language.to_owned(),
        };
        let settings = Settings::default();
        if let Some(entry) = path.strip_suffix("/files") {
            let list = file_list(entry.trim_start_matches("/entries/"));
            return kreisnetz_web::respond_with_files(&context, &settings, &request, Ok(list))
                .unwrap();
        }
        if !self.has_forms {
            return kreisnetz_web::respond(&context, &settings, &request).unwrap();
        }
        let form_request = FormRequest {
            user: MARKUP.to_owned(),
            form,
        };
        match kreisnetz_web::contribute(&context, &NoStorage, &settings, &request, Ok(form_request))
        {
            Ok(Outcome::Page(page)) => page,
            other => panic!("{other:?}"),
        }
    }

    /// Fetches a page, asserting its status and the page invariants.
    pub(super) fn expect(&self, status: u16, address: &str, language: &str) -> Element {
        let response = self.respond(address, language);
        assert_eq!(response.status, status, "{address}");
        invariants::check(&response)
    }

    pub(super) fn page(&self, address: &str, language: &str) -> Element {
        self.expect(200, address, language)
    }

    /// Crawls from `starts`, following links that pass `is_wanted`. Returns the pages by URL.
    ///
    /// The number of filter combinations is limited in two ways. Of the links with the same path
    /// and parameter names, only one is followed. Links with more than two filters are skipped.
    pub(super) fn crawl(
        &self,
        starts: &[impl AsRef<str>],
        language: &str,
        is_wanted: impl Fn(&str) -> bool,
    ) -> BTreeMap<String, Element> {
        let mut queue: VecDeque<_> = starts
            .iter()
            .map(|start| (start.as_ref().to_owned(), String::new()))
            .collect();
        let (mut pages, mut seen, mut broken) = (BTreeMap::new(), BTreeSet::new(), Vec::new());
        while let Some((address, referrer)) = queue.pop_front() {
            if pages.contains_key(&address) {
                continue;
            }
            let Ok(page) = catch_unwind(AssertUnwindSafe(|| self.page(&address, language))) else {
                broken.push(format!("{address} (from {referrer})"));
                continue;
            };
            for link in local_links(&page).filter(|link| is_wanted(link)) {
                if dedup_key(link).is_some_and(|pattern| seen.insert(pattern)) {
                    queue.push_back((link.to_owned(), address.clone()));
                }
            }
            pages.insert(address, page);
        }
        assert!(broken.is_empty(), "{language}: {broken:#?}");
        pages
    }
}

/// A hostile file list, as a peer might send it.
fn file_list(reference: &str) -> FetchData {
    let files = [MARKUP, "\u{202e}fdp.exe", &"W".repeat(200)].map(|path| {
        json!({
            "path": path, "size_bytes": u64::MAX, "held_bytes": 0, "sha256": "", "blake3": "",
        })
    });
    let list = json!({
        "ref": reference, "files": files, "dry_run": true, "holders": [],
        "total_bytes": 0, "fetched_bytes": 0, "resumed_bytes": 0,
    });
    serde_json::from_value(list).unwrap()
}

/// Returns the site-internal links, except for the language switch and asset files.
pub(super) fn local_links(page: &Element) -> impl Iterator<Item = &str> {
    page.all("a")
        .into_iter()
        .filter(|link| link.attribute("hreflang").is_none())
        .filter_map(|link| link.attribute("href")?.split('#').next())
        .filter(|href| href.starts_with('/') && !href.contains("/files/"))
}

/// Returns the key by which the crawler recognises equivalent URLs, or `None` if the URL has too
/// many filters.
///
/// The key contains the path and the parameter names. It contains a parameter's value only if the
/// value selects a different page.
fn dedup_key(address: &str) -> Option<BTreeSet<String>> {
    let (path, query) = address.split_once('?').unwrap_or((address, ""));
    let mut pattern = BTreeSet::from([path.to_owned()]);
    for (name, value) in form_urlencoded::parse(query.as_bytes()) {
        match (path, &*name) {
            (_, "lang") => false,
            (_, "show") | ("/paper", "ref") => pattern.insert(value.into_owned()),
            _ => pattern.insert(name.into_owned()),
        };
    }
    let filters_max = if path == "/entries.csv" { 1 } else { 2 };
    (pattern.len() - 1 <= filters_max).then_some(pattern)
}
