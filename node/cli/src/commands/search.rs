//! `search`: searches the local catalog and those of all members.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{Entry, Freshness, SearchData, SearchRequest, UntrustedText, quoted_words};
use kreisnetz_wording::labels;
use kreisnetz_wording::text::{join_nonempty, line};

use crate::args::{parse_limit, parse_number, value_name};
use crate::connect::open;
use crate::render::entry_row;
use crate::render::page::{Page, Window};
use crate::render::screen::{Layout, Screen};
use crate::session::Session;

#[derive(clap::Parser, Debug)]
#[command(name = "search", aliases = ["suche", "suchen", "finden", "find"])]
pub(super) struct SearchArgs {
    #[command(flatten)]
    query: Query,
}

#[derive(clap::Args, Clone, Debug, Default, PartialEq)]
pub(crate) struct Query {
    #[arg(value_name = "WORD")]
    pub(super) words: Vec<String>,
    #[arg(long, aliases = ["type", "art"], value_delimiter = ',')]
    pub(super) kind: Vec<String>,
    #[arg(long, aliases = ["category", "tag", "thema"], value_delimiter = ',')]
    pub(super) topic: Vec<String>,
    #[arg(long, value_delimiter = ',')]
    pub(super) land: Vec<String>,
    #[arg(long, aliases = ["license", "lizenz"], value_delimiter = ',')]
    pub(super) licence: Vec<String>,
    #[arg(long, aliases = ["county", "kreis", "landkreis", "anbieter"], value_delimiter = ',')]
    pub(super) publisher: Vec<String>,
    #[arg(long)]
    pub(super) adopted_by: Option<String>,

    #[arg(long, value_name = "N", value_parser = parse_number)]
    pub(super) min_adopters: Option<u64>,
    #[arg(long, value_delimiter = ',', ignore_case = true)]
    pub(super) has: Vec<Has>,
    #[arg(long = "where", value_name = "FACET=VALUE")]
    pub(super) facet: Vec<String>,
    #[arg(long, value_name = "1y")]
    pub(super) since: Option<String>,
    #[arg(long)]
    pub(super) all: bool,
    #[arg(long, ignore_case = true)]
    pub(super) sort: Option<Sort>,
    #[arg(long, value_name = "10", value_parser = parse_limit)]
    pub(super) limit: Option<u64>,
    #[arg(long, value_name = "0", value_parser = parse_number)]
    pub(super) offset: Option<u64>,
}

#[derive(Clone, Copy, Debug, Eq, PartialEq, clap::ValueEnum)]
pub(super) enum Has {
    #[value(alias = "dateien")]
    Files,
    #[value(alias = "kosten")]
    Cost,
    Evaluation,
}

#[derive(Clone, Copy, Debug, Eq, PartialEq, clap::ValueEnum)]
pub(super) enum Sort {
    #[value(alias = "relevanz")]
    Relevance,
    #[value(aliases = ["neueste", "newest", "date"])]
    Fresh,
    #[value(aliases = ["nachnutzer", "most-used", "popular"])]
    Adopters,
    #[value(alias = "ähnlich")]
    Similar,
}

pub(super) async fn run(session: &mut Session<'_>, args: SearchArgs) -> Result<u8, Failure> {
    let list = format!("search {}", args.query.words.join(" "));
    print(session, &list, args.query).await
}

/// Prints the entries that `query` selects. `list` is the command that asked for them.
pub(super) async fn print(
    session: &mut Session<'_>,
    list: &str,
    mut query: Query,
) -> Result<u8, Failure> {
    query.limit = session.window(query.offset, query.limit).limit;
    let request = request(session, query);
    let has_words = !request.q.trim().is_empty();

    let backend = open(session).await?;
    if has_words {
        backend.update_index(&mut session.output).await?;
    }
    let response = backend.call(&request).await?;

    let is_reader = session.output.is_reader;
    let page = render(&request, &response.data, is_reader, session.screen);
    session.print_page(list, &response, page)?;
    if !has_words || response.data.total == 0 {
        super::first_step::note(session).await;
    }
    Ok(0)
}

pub(super) fn request(session: &Session<'_>, args: Query) -> SearchRequest {
    SearchRequest {
        q: args.words.join(" "),
        kind: args.kind,
        topic: args.topic,
        land: args.land,
        licence: args.licence,
        publisher: args.publisher,
        adopted_by: args.adopted_by,
        min_adopters: args.min_adopters,
        has: args.has.into_iter().map(value_name).collect(),
        facet: args.facet,
        since: args.since,
        all: args.all,
        sort: args.sort.map(value_name),
        limit: args.limit,
        offset: args.offset.unwrap_or(0),
        after: None,
        lang: session.output.language,
        no_facets: false,
        counted_facets: None,
    }
}

/// Renders the hits. Weak ones appear only with `--all`, or if there are no others.
pub fn render(
    request: &SearchRequest,
    data: &SearchData,
    is_reader: bool,
    screen: &Screen,
) -> Page {
    let language = screen.language;
    let hits = data.items.iter();
    let mut rows: Vec<_> = hits.map(|hit| entry_row::of_hit(language, hit)).collect();
    if request.all || data.total == 0 {
        for hit in &data.related {
            let mut row = entry_row::of_hit(language, hit);
            row.details.push(screen.say(msg!("row-weak")));
            rows.push(row);
        }
    }
    let page = Page::new(screen, String::new(), rows);

    let mut count = count(request, data, screen);
    // A script must not take weak results for hits, so they go to stderr.
    if screen.layout() == Layout::Pipe && data.total == 0 {
        count.insert_str(0, &page.text);
    }
    let page = page.or_records(screen, data.items.iter().map(|hit| record(&hit.entry)));

    if data.total == 0 && is_reader {
        // A reader cannot publish a request.
        page.with_details_footer(screen, count)
    } else if data.total == 0 {
        let words = shell_safe(&data.query);
        let title = if words.is_empty() { "…" } else { &words };
        page.with_footer(count, screen.say(msg!("next-request", words = title)))
    } else if data.query.is_empty() && data.filters.is_empty() {
        page.with_footer(count, screen.say(msg!("next-topics")))
    } else {
        page.with_details_footer(screen, count)
    }
}

fn count(request: &SearchRequest, data: &SearchData, screen: &Screen) -> String {
    let language = screen.language;
    let mut sentences = Vec::new();
    if !data.corrections.is_empty() {
        let words = data.corrections.iter().map(UntrustedText::as_untrusted);
        sentences.push(screen.say(msg!(
            "search-corrected",
            words = quoted_words(language, words)
        )));
    }

    let window = Window {
        offset: request.offset,
        limit: request.limit,
    };
    sentences.push(match data.total {
        0 if !data.related.is_empty() => screen.say(msg!("search-only-weak")),
        0 if !data.filters.is_empty() => screen.say(msg!("search-none-filtered")),
        0 => screen.say(msg!("search-none")),
        total => window.count(screen, data.items.len(), total),
    });
    if data.total == 0 && data.hidden_expired > 0 {
        sentences.push(screen.say(msg!("search-hidden", count = data.hidden_expired)));
    }
    sentences.join(" ")
}

/// Removes shell metacharacters from `text`.
pub(super) fn shell_safe(text: &str) -> String {
    let words = text.split(|c: char| !c.is_alphanumeric() && !"-,.".contains(c));
    // A word with a leading hyphen would be parsed as a flag.
    join_nonempty(
        words.map(|word| word.trim_start_matches('-').to_owned()),
        " ",
    )
}

/// Returns the columns of an entry in a pipe.
fn record(entry: &Entry) -> Vec<String> {
    vec![
        entry.reference.to_string(),
        entry.kind.to_string(),
        entry.adopters.in_use.to_string(),
        entry.updated.to_string(),
        objection(entry)
            .unwrap_or(labels::admission_json_name(entry.publisher.admission))
            .to_owned(),
        line(&entry.title),
    ]
}

/// Returns what a script should know about an entry, rather than its publisher's membership.
pub(super) const fn objection(entry: &Entry) -> Option<&'static str> {
    match entry.freshness {
        _ if entry.recalled => Some("recalled"),
        _ if entry.publisher.disputed => Some("disputed"),
        Freshness::Expired => Some("expired"),
        Freshness::Silent => Some("silent"),
        // A mirror is not its publisher's work, so the publisher's membership says nothing.
        _ if entry.mirror.is_some() => Some("mirrored"),
        _ => None,
    }
}
