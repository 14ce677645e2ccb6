//! Documents that only the public page has: the invitation, feeds, and files for search engines.

use askama::Template;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{Moment, SearchHit, SearchRequest};
use kreisnetz_present::wording::text::{join_nonempty, line};

use crate::exchange::Response;
use crate::links::encode_segments;
use crate::ui::Ui;
use kreisnetz_query::source::PublicSource;

const TEXT: &str = "text/plain; charset=utf-8";
/// Maximum number of URLs in a sitemap or a sitemap index (sitemaps.org).
const SITEMAP_URLS_MAX: usize = 50_000;
const FEED_ENTRIES_MAX: u64 = 50;

#[derive(Template)]
#[template(path = "public/connect.html")]
struct Connect<'a> {
    ui: &'a Ui<'a>,
    invitation: Option<String>,
}

#[derive(Template)]
#[template(path = "public/feed.xml")]
struct Feed<'a> {
    ui: &'a Ui<'a>,
    title: String,
    updated: Moment,
    hits: Vec<SearchHit>,
}

#[derive(Template)]
#[template(path = "public/sitemap.xml")]
struct Sitemap {
    /// Names of the root element and its children.
    elements: (&'static str, &'static str),
    urls: Vec<String>,
}

#[derive(Template)]
#[template(path = "public/opensearch.xml")]
struct OpenSearch<'a> {
    ui: &'a Ui<'a>,
}

pub(crate) fn connect(ui: &Ui<'_>, source: &dyn PublicSource) -> Result<Response, Failure> {
    let invitation = match source.invitation() {
        Err(failure) if failure.code() == ErrorCode::NotFound => None,
        invitation => Some(invitation?),
    };
    Response::html(&Connect { ui, invitation })
}

pub(crate) fn invitation(source: &dyn PublicSource) -> Result<Response, Failure> {
    Ok(Response::new(TEXT, source.invitation()? + "\n"))
}

/// Renders the newest hits of a search as an Atom feed.
pub(crate) fn feed(ui: &Ui<'_>, search: SearchRequest) -> Result<Response, Failure> {
    let request = SearchRequest {
        sort: Some("fresh".to_owned()),
        limit: Some(FEED_ENTRIES_MAX),
        offset: 0,
        ..search
    };
    let hits = ui.source.search(&request)?.data.items;
    let newest = hits.iter().map(|hit| hit.entry.updated).max();
    let feed = Feed {
        ui,
        title: join_nonempty([ui.say("web-public-feed"), request.q], ": "),
        updated: newest.unwrap_or(ui.now),
        hits,
    };
    xml("application/atom+xml; charset=utf-8", &feed)
}

/// Renders `robots.txt`, which keeps crawlers away from the endless filter combinations.
pub(crate) fn robots(ui: &Ui<'_>) -> Response {
    let (base, sitemap) = (&ui.settings.base_path, ui.url("/sitemap.xml"));
    let rules = [
        "/entries?",
        "/entries.",
        "/compare",
        "/record",
        "/map?",
        "/tasks?",
        "/tasks/*?",
        "/map.",
    ]
    .map(|path| format!("Disallow: {base}{path}\n"))
    .concat();
    Response::new(
        TEXT,
        format!("User-agent: *\n{rules}\nSitemap: {sitemap}\n"),
    )
}

/// Renders the sitemap index, or the sitemap of the member named in the `publisher` query
/// parameter.
///
/// All sitemaps share the same top-level path, because a sitemap may only list URLs below its own
/// folder.
pub(crate) fn sitemap(ui: &Ui<'_>, source: &dyn PublicSource) -> Result<Response, Failure> {
    let (elements, paths): (_, Vec<String>) = if let Some(slug) = ui.parameter("publisher") {
        let member = ui.member(slug).ok_or(ErrorCode::NotFound)?;
        let entries = source.references(&member.id)?.into_iter();
        let paths = std::iter::once(format!("/publishers/{slug}"))
            .chain(entries.map(|reference| format!("/entries/{reference}")))
            .map(|path| encode_segments(&path));
        (("urlset", "url"), paths.collect())
    } else {
        let slugs = ui.overview.members.iter().map(|member| &member.slug);
        let paths = slugs.map(|slug| format!("/sitemap.xml?publisher={}", encode_segments(slug)));
        (("sitemapindex", "sitemap"), paths.collect())
    };
    let urls = paths.iter().take(SITEMAP_URLS_MAX).map(|path| ui.url(path));
    let sitemap = Sitemap {
        elements,
        urls: urls.collect(),
    };
    xml("application/xml; charset=utf-8", &sitemap)
}

pub(crate) fn open_search(ui: &Ui<'_>) -> Result<Response, Failure> {
    xml(
        "application/opensearchdescription+xml; charset=utf-8",
        &OpenSearch { ui },
    )
}

fn xml(content_type: &'static str, document: &impl Template) -> Result<Response, Failure> {
    let text = document.render().map_err(Failure::internal)?;
    // XML forbids these two characters, so one of them would make the whole document unreadable.
    let text = text.replace(['\u{fffe}', '\u{ffff}'], "");
    Ok(Response::new(content_type, text))
}
