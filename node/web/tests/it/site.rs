//! Renders a test world's pages without an HTTP server.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::panic::{AssertUnwindSafe, catch_unwind};

use kreisnetz_api::FetchData;
use kreisnetz_authoring::editing::Submission;
use kreisnetz_web::{Outcome, Request, Response, Settings};
use serde_json::json;

use super::attack::MARKUP;
use super::fake_proposals::FakeProposals;
use super::html::Element;
use super::invariants;
use kreisnetz_home::config::Config;
use kreisnetz_query::{Context, HomeView, QueryView};
use kreisnetz_testworld::world::World;

pub(super) const LANGUAGES: [&str; 2] = ["de", "en"];

/// Markdown that the test site returns for every file.
const DOCUMENT: &str = "# Start\n\n#### Schritte\n\n1. [Hilfe](https://a.example/b)\n   - `kurz`\n\n\
    > Zitat\n\n| Name | Wert | Ort | Zweck |\n|-|-|-|-|\n| Speicher | 2 GB | Haus | Betrieb |\n\n\
    ```\nkuubu --eine-sehr-lange-option --und-noch-eine-option --die-nicht-in-die-zeile-passt\n```";

pub(super) struct Site {
    catalogs: QueryView,
    home: HomeView,
    pub(super) service: Option<FakeProposals>,
}

impl Site {
    /// Creates the site as it looks `days` after the start of the test.
    pub(super) fn new(world: &World, days: u64) -> Self {
        Self {
            catalogs: world.view(days),
            home: HomeView::new(&world.home(), &Config::default()),
            service: None,
        }
    }

    /// Enables the editing forms, as for a signed-in user.
    pub(super) fn with_forms(self) -> Self {
        Self {
            service: Some(FakeProposals::default()),
            ..self
        }
    }

    /// Sends a GET with `language` as `Accept-Language`. Does not check the response.
    pub(super) fn respond(&self, address: &str, language: &str) -> Response {
        self.send(address, language, None)
    }

    /// Like `respond`, but sends a POST if `form` is given.
    pub(super) fn send(
        &self,
        address: &str,
        language: &str,
        form: Option<&Submission>,
    ) -> Response {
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
            origin: None,
        };
        let settings = Settings {
            editing: self.service.is_some(),
            ..Settings::default()
        };
        if let Some((entry, name)) = path.split_once("/read/") {
            let file = kreisnetz_web::TextFile {
                reference: entry.trim_start_matches("/entries/").to_owned(),
                path: name.to_owned(),
                text: Some(format!("{DOCUMENT}\n\n{MARKUP} {}", "W".repeat(200))),
            };
            return kreisnetz_web::respond_with_text(&context, &settings, &request, &file).unwrap();
        }
        if let Some(entry) = path.strip_suffix("/files") {
            let list = file_list(entry.trim_start_matches("/entries/"));
            return kreisnetz_web::respond_with_files(&context, &settings, &request, Ok(list))
                .unwrap();
        }
        let service = match self.service.as_ref() {
            Some(service) if path.starts_with("/edit") => service,
            _ => return kreisnetz_web::respond(&context, &settings, &request).unwrap(),
        };
        match kreisnetz_web::edit(&context, service, &settings, &request, form) {
            Ok(Outcome::Page(page)) => page,
            other => panic!("{other:?}"),
        }
    }

    /// Renders `text` as a document page, and asserts the page invariants.
    pub(super) fn document(&self, path: &str, text: Option<&str>) -> Element {
        let context = Context {
            catalogs: &self.catalogs,
            home: &self.home,
            node: None,
        };
        let file = kreisnetz_web::TextFile {
            reference: "uelzen/heidehelfer".to_owned(),
            path: path.to_owned(),
            text: text.map(str::to_owned),
        };
        let settings = Settings::default();
        let request = Request::default();
        let response = kreisnetz_web::respond_with_text(&context, &settings, &request, &file);
        invariants::check(&response.unwrap())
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

    /// Crawls the site from `starts`, following links that pass `is_wanted`. Returns the pages by
    /// URL.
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
        let mut pages = BTreeMap::new();
        let mut seen = BTreeSet::new();
        let mut broken = Vec::new();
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
            "executable": false,
        })
    });
    let list = json!({
        "ref": reference.split('@').next(), "files": files, "dry_run": true, "holders": [], "origin": "entry",
        "total_bytes": 0, "fetched_bytes": 0, "resumed_bytes": 0, "out_of_touch": false, "lacks_mail": false,
        "recalled": false, "behind": false, "refuses_changes": false,
    });
    serde_json::from_value(list).unwrap()
}

/// Returns the links on `page` that stay within the site. Skips the language switch and links to
/// asset files.
pub(super) fn local_links(page: &Element) -> impl Iterator<Item = &str> {
    page.all("a")
        .into_iter()
        .filter(|link| link.attribute("hreflang").is_none())
        .filter_map(|link| link.attribute("href")?.split('#').next())
        .filter(|href| href.starts_with('/') && !href.contains("/files/"))
        .filter(|href| !href.contains("/files.zip") && !href.contains("/read/"))
}

/// Returns a key for deduplicating URLs. Returns `None` if the URL has too many filters.
fn dedup_key(address: &str) -> Option<BTreeSet<String>> {
    let (path, query) = address.split_once('?').unwrap_or((address, ""));
    let mut pattern = BTreeSet::from([path.to_owned()]);
    for (name, value) in form_urlencoded::parse(query.as_bytes()) {
        match (path, &*name) {
            (_, "lang") => false,
            (_, "show") => pattern.insert(value.into_owned()),
            _ => pattern.insert(name.into_owned()),
        };
    }
    let filters_max = 2;
    (pattern.len() - 1 <= filters_max).then_some(pattern)
}
