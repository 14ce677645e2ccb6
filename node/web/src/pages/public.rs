//! Documents that only the public page has: how to join, the index, feeds, and files for search
//! engines.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use askama::Template;
use kreisnetz_api::TasksRequest;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{Entry, InboxKind, Moment, SearchRequest};
use kreisnetz_entries::text::slugify;
use kreisnetz_query::RecallNews;
use kreisnetz_query::page_source::PublicSource;
use kreisnetz_wording::text::{join_nonempty, line};
use kreisnetz_wording::{labels, recalls, solution};

use super::{search, tasks};
use crate::exchange::Response;
use crate::links::{Link, encode_segments, mailto};
use crate::ui::Ui;

const TEXT: &str = "text/plain; charset=utf-8";
/// Maximum number of URLs in a sitemap or a sitemap index (sitemaps.org).
const SITEMAP_URLS_MAX: usize = 50_000;
const FEED_ENTRIES_MAX: u64 = 50;
/// The search returns at most this many hits at a time, and in all.
const INDEX_PAGE_HITS: u64 = 1_000;
const INDEX_HITS_MAX: u64 = 10_000;

#[derive(Template)]
#[template(path = "public/join.html")]
struct Join<'a> {
    ui: &'a Ui<'a>,
    invitation: Option<String>,
    /// One paragraph per line. Headings start with `# `.
    body: String,
    mailbox: Option<Link>,
}

#[derive(Template)]
#[template(path = "public/index.html")]
struct Index<'a> {
    ui: &'a Ui<'a>,
    title: String,
    lead: String,
    letters: BTreeMap<char, Vec<Link>>,
    omitted: u64,
}

#[derive(Template)]
#[template(path = "public/feed.xml")]
struct Feed<'a> {
    ui: &'a Ui<'a>,
    id: String,
    title: String,
    updated: Moment,
    items: Vec<FeedItem>,
}

struct FeedItem {
    /// A feed reader announces an item only if this is new.
    id: String,
    lang: String,
    title: String,
    author: String,
    updated: Moment,
    href: String,
    summary: Option<String>,
}

impl FeedItem {
    fn of_entry(ui: &Ui<'_>, entry: &Entry) -> Self {
        let author = entry.mirror.as_ref().map(|mirror| &mirror.source);
        Self {
            id: format!("entry:{}:{}", entry.publisher.id, entry.reference),
            lang: entry.lang.clone(),
            title: recalls::marked(ui.language, line(&entry.title), entry.recalled),
            author: line(author.unwrap_or(&entry.publisher.name)),
            updated: entry.updated,
            href: ui.entry_href(&entry.reference),
            summary: entry.summary.as_ref().map(line),
        }
    }

    fn of_recall(ui: &Ui<'_>, news: &RecallNews) -> Self {
        let recall = &news.recall;
        let kind = match recall.all_clear {
            Some(_) => InboxKind::AllClear,
            None => InboxKind::Recall,
        };
        // A withdrawn entry has no page.
        let (name, href) = match &recall.title {
            Some(title) => (line(title), ui.entry_href(&recall.reference)),
            None => (
                recall.reference.to_string(),
                ui.publisher_href(&news.publisher),
            ),
        };
        Self {
            id: format!("{}:{}:{}", kind.name(), news.publisher.id, news.slug),
            lang: ui.language.tag().to_owned(),
            title: format!("{}: {name}", ui.say(kind.heading())),
            author: line(&news.publisher.name),
            updated: news.at,
            href,
            summary: Some(recalls::text(ui.language, recall)),
        }
    }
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

pub(crate) fn join(ui: &Ui<'_>, source: &dyn PublicSource) -> Result<Response, Failure> {
    // There is none while no member has an address.
    let invitation = source.invitation().ok();
    Response::html(&Join {
        ui,
        invitation,
        body: ui.say(msg!("web-join-text")),
        mailbox: ui
            .operator_email()
            .map(|address| Link::new(&address, mailto(&address))),
    })
}

/// Renders the index from A to Z, which an exported site has in place of the search.
pub(crate) fn index(ui: &Ui<'_>) -> Result<Response, Failure> {
    let (mut links, omitted) = entry_links(ui, search::request(ui))?;
    for item in &ui.source.tasks(&TasksRequest::default())?.data.items {
        links.push(tasks::link(ui, item).note(ui.say(msg!("heading-task"))));
    }
    let texts = [msg!("web-index-title"), msg!("web-index-lead")];
    by_letter(ui, texts, links, omitted)
}

/// Like [`index`], for the questions.
pub(crate) fn questions(ui: &Ui<'_>) -> Result<Response, Failure> {
    let request = SearchRequest {
        kind: vec![kreisnetz_entries::kind::Kind::Request.name().to_owned()],
        ..search::request(ui)
    };
    let (links, omitted) = entry_links(ui, request)?;
    by_letter(
        ui,
        [msg!("web-need-all"), msg!("web-need-lead")],
        links,
        omitted,
    )
}

fn by_letter(
    ui: &Ui<'_>,
    texts: [kreisnetz_api::i18n::Message; 2],
    mut links: Vec<Link>,
    omitted: u64,
) -> Result<Response, Failure> {
    links.sort_by_cached_key(|link| slugify(&link.text));

    let mut letters: BTreeMap<char, Vec<Link>> = BTreeMap::new();
    for link in links {
        letters
            .entry(index_letter(&link.text))
            .or_default()
            .push(link);
    }

    let [title, lead] = texts.map(|text| ui.say(text));
    Response::html(&Index {
        ui,
        title,
        lead,
        letters,
        omitted,
    })
}

/// Returns links to as many entries as the search yields, and the number of further entries.
fn entry_links(ui: &Ui<'_>, request: SearchRequest) -> Result<(Vec<Link>, u64), Failure> {
    let mut request = SearchRequest {
        limit: Some(INDEX_PAGE_HITS),
        no_facets: true,
        ..request
    };
    let mut links = Vec::new();
    loop {
        let results = ui.source.search(&request)?.data;
        links.extend(results.items.iter().map(|hit| index_link(ui, &hit.entry)));
        request.offset += INDEX_PAGE_HITS;
        let remaining = results.total.saturating_sub(request.offset);
        if remaining == 0 || request.offset >= INDEX_HITS_MAX {
            return Ok((links, remaining));
        }
    }
}

/// Returns the capital letter under which `title` is listed, or `0` if it starts with none.
fn index_letter(title: &str) -> char {
    let first = slugify(title).chars().next();
    match first {
        Some(letter) if letter.is_ascii_alphabetic() => letter.to_ascii_uppercase(),
        _ => '0',
    }
}

fn index_link(ui: &Ui<'_>, entry: &Entry) -> Link {
    let kind = labels::sort(ui.language, entry);
    let origin = solution::origin(ui.language, entry);
    let summary = entry
        .summary
        .as_ref()
        .map_or_else(|| labels::tasks(ui.language, entry), line);
    let variant = labels::variant(ui.language, entry).unwrap_or_default();
    let note = join_nonempty([kind, origin, variant, summary], " · ");
    let title = recalls::marked(ui.language, line(&entry.title), entry.recalled);
    Link::new(title, ui.entry_href(&entry.reference)).note(note)
}

pub(crate) fn invitation(source: &dyn PublicSource) -> Result<Response, Failure> {
    Ok(Response::new(TEXT, source.invitation()? + "\n"))
}

/// Renders the newest hits of a search and their recalls as an Atom feed, optionally only those for one task.
pub(crate) fn feed(
    ui: &Ui<'_>,
    source: &dyn PublicSource,
    task: Option<&str>,
) -> Result<Response, Failure> {
    let mut search = search::request(ui);
    search.facet.extend(task.map(|id| format!("task={id}")));
    let request = SearchRequest {
        sort: Some("fresh".to_owned()),
        limit: Some(FEED_ENTRIES_MAX),
        no_facets: true,
        offset: 0,
        ..search
    };
    let hits = ui.source.search(&request)?.data.items;
    let recalls = source.recalls(&request)?;
    let mut items: Vec<_> = recalls
        .iter()
        .map(|news| FeedItem::of_recall(ui, news))
        .collect();
    items.extend(hits.iter().map(|hit| FeedItem::of_entry(ui, &hit.entry)));
    items.sort_by_key(|item| Reverse(item.updated));

    let id = match ui.public().and_then(|public| public.operator.as_ref()) {
        // An exported site may not know its URL.
        Some(operator) if ui.is_static() => {
            format!("urn:kreisnetz:feed:{}:{}", operator.id, ui.path)
        }
        _ => ui.absolute(ui.same_at(&ui.path)),
    };

    let tasks = task.map(|id| labels::task(ui.language, id));
    let feed = Feed {
        ui,
        id,
        title: join_nonempty(
            [ui.say(msg!("web-public-feed")), request.q]
                .into_iter()
                .chain(tasks),
            ": ",
        ),
        updated: items.first().map_or(ui.now, |item| item.updated),
        items,
    };
    xml("application/atom+xml; charset=utf-8", &feed)
}

/// Renders `robots.txt`, which keeps crawlers away from the endless filter combinations.
pub(crate) fn robots(ui: &Ui<'_>) -> Response {
    let base = &ui.settings.base_path;
    let sitemap = ui.url("/sitemap.xml");
    let rules = [
        "/entries?",
        "/entries.",
        "/compare",
        "/map?",
        "/tasks?",
        "/tasks/*?",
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
