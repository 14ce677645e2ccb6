//! `search`: searches the local catalog and those of all members.

mod facets;

use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::{Args, args};
use kreisnetz_api::{
    ApiResponse, Entry, Freshness, SearchData, SearchHit, SearchRequest, UntrustedText,
    quoted_words, terminal,
};
use kreisnetz_wording::costs;
use kreisnetz_wording::text::{join_nonempty, line};
use kreisnetz_wording::{adopters, labels, notices, solution};

use crate::args::{parse_number, value_name};
use crate::connect::open;
use crate::output::OutputFormat;
use crate::render::layout::{command, hanging, message_line, next_hint};
use crate::render::screen::{Layout, Screen};
use crate::render::table::{Cell, Column, Table, truncate};
use crate::session::Session;

/// Minimum terminal height for showing facets below the hits.
const FACET_HEIGHT_MIN: usize = 36;

/// Minimum number of hits listed, regardless of terminal height.
const HITS_MIN: usize = 3;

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
    #[arg(long, value_name = "20", value_parser = clap::value_parser!(u64).range(1..=1000))]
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

pub(super) async fn run(
    session: &mut Session<'_>,
    SearchArgs { query: args }: SearchArgs,
) -> Result<u8, Failure> {
    // An explicit `--limit` overrides the terminal height.
    let mut screen = *session.screen;
    if args.limit.is_some() {
        screen.height = None;
    }

    let request = request(session, args);
    let backend = open(session).await?;
    if !request.q.trim().is_empty() {
        backend.update_index(&mut session.output).await?;
    }
    let response = backend.call(&request).await?;
    let list = format!("search {}", response.data.query);
    let hits = response.data.items.iter().chain(&response.data.related);
    session.remember_rows(list.trim_end(), hits.map(|hit| hit.entry.reference.clone()));

    session.print(&response, |response, _| render(response, &screen))?;
    let notes = pipe_notes(&response.data, &screen);
    if session.output.format == OutputFormat::Text && !notes.is_empty() {
        session.output.note(notes.trim_end());
    }
    if response.data.total == 0 {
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
        lang: session.lang(),
        counted_facets: None,
    }
}

/// Renders the task, the hits that fit on the terminal, related entries, a summary and the next steps.
pub fn render(response: &ApiResponse<SearchData>, screen: &Screen) -> String {
    let data = &response.data;
    match screen.layout() {
        Layout::Pipe => table(&data.items, screen),
        _ if data.items.is_empty() => render_empty(data, screen),
        Layout::Accessible => {
            table(&data.items, screen)
                + &render_related(data, screen).concat()
                + "\n"
                + &footer(data, data.items.len(), screen)
        }
        Layout::Terminal => render_fitting(data, screen),
    }
}

/// Renders as many results as fit on the terminal.
fn render_fitting(data: &SearchData, screen: &Screen) -> String {
    let mut results: Vec<String> = (1..)
        .zip(&data.items)
        .map(|(number, hit)| render_hit(number, hit, screen))
        .collect();
    results.extend(render_related(data, screen));
    let page = |shown: usize| {
        results[..shown].concat() + "\n" + &footer(data, shown.min(data.items.len()), screen)
    };
    (HITS_MIN..=results.len())
        .rev()
        .map(page)
        .find(|text| screen.fits(text))
        .unwrap_or_else(|| page(results.len().min(HITS_MIN)))
}

/// Points to the page of the task that the search names.
fn render_task(data: &SearchData, screen: &Screen) -> String {
    let Some(task) = &data.task else {
        return String::new();
    };
    let heading = screen.language.text(
        "task-named",
        &args!["task" => labels::task(screen.language, task)],
    );
    hanging(
        screen,
        "",
        0,
        &heading,
        Some(&format!("kreisnetz show {task}")),
    )
}

/// Renders the weak results, numbered after the hits. The first one begins with the line.
fn render_related(data: &SearchData, screen: &Screen) -> Vec<String> {
    let mut related: Vec<String> = (data.items.len() + 1..)
        .zip(&data.related)
        .map(|(number, hit)| render_hit(number, hit, screen))
        .collect();
    if let Some(first) = related.first_mut() {
        first.insert_str(0, &message_line(screen, "search-related", &Args::default()));
    }
    related
}

/// Returns the notes to print on stderr when the results are piped.
pub fn pipe_notes(data: &SearchData, screen: &Screen) -> String {
    match screen.layout() {
        Layout::Pipe if data.items.is_empty() => render_empty(data, screen),
        Layout::Pipe => {
            render_task(data, screen)
                + &more_hits_note(data, data.items.len(), screen)
                + &hidden_note(data, screen)
        }
        Layout::Terminal | Layout::Accessible => String::new(),
    }
}

/// Renders a result without hits: what is related, and how to ask the other counties.
fn render_empty(data: &SearchData, screen: &Screen) -> String {
    let mut text = if data.total == 0 && !data.related.is_empty() {
        let words = args!["words" => terminal::line(&data.query)];
        message_line(screen, "search-only-weak", &words)
            + &render_related(data, screen).concat()
            + &hidden_note(data, screen)
    } else {
        summary(data, screen)
    };
    if data.total > 0 {
        return text + &message_line(screen, "search-past-end", &Args::default());
    }

    text += &render_task(data, screen);
    if !data.filters.is_empty() || data.hidden_expired > 0 {
        text += &message_line(screen, "search-next-none", &Args::default());
    }
    text + &how_to_ask(data, screen)
}

fn how_to_ask(data: &SearchData, screen: &Screen) -> String {
    let words = shell_safe(&data.query);
    if words.is_empty() {
        return String::new();
    }
    command(screen, "search-next-request", &args!["words" => &words])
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

pub(super) fn render_hit(number: usize, hit: &SearchHit, screen: &Screen) -> String {
    let entry = &hit.entry;
    let language = screen.language;

    let mut facts = vec![
        terminal::line(&entry.reference),
        labels::sort(language, entry),
        solution::extent(language, entry),
    ];
    if entry.publisher.disputed {
        facts.push(language.say("admission-disputed"));
    }
    facts.extend(notices::badges(language, hit));
    facts.push(costs::brief(language, hit));

    let width = screen.width.saturating_sub(4);
    let lines = [
        entry
            .summary
            .as_ref()
            .map(|summary| truncate(&line(summary), width))
            .unwrap_or_default(),
        solution::in_document(language, hit),
        solution::vendor(language, entry),
        join_nonempty(facts, " · "),
        labels::mirror(language, entry),
    ];

    let mut text = format!(
        "{number:<3} {}\n",
        screen.bold(&truncate(&line(&entry.title), width))
    );
    for line in lines.iter().filter(|line| !line.is_empty()) {
        text += &hanging(screen, "    ", 4, line, None);
    }
    text
}

/// Renders the footer of the results. `listed` is the number of hits shown.
fn footer(data: &SearchData, listed: usize, screen: &Screen) -> String {
    let first = &data.items[0];
    let mut text = summary(data, screen);
    if screen
        .height
        .is_none_or(|height| height >= FACET_HEIGHT_MIN)
    {
        text.push_str(&facets::render(data, screen));
    }
    text.push_str(&more_hits_note(data, listed, screen));

    let entry = if screen.layout() == Layout::Terminal {
        "1"
    } else {
        &first.entry.reference
    };
    text + &render_task(data, screen)
        + &how_to_ask(data, screen)
        + &next_hint(screen, "search-next", &args!["ref" => entry])
}

/// Returns a note if more hits follow. `listed` is the number of hits shown.
fn more_hits_note(data: &SearchData, listed: usize, screen: &Screen) -> String {
    let skipped = data
        .items
        .first()
        .map_or(0, |first| first.rank.saturating_sub(1));
    let shown = skipped + listed as u64;
    if shown >= data.total {
        return String::new();
    }
    let args = args!["shown" => listed, "total" => data.total, "offset" => shown.to_string()];
    message_line(screen, "search-more", &args)
}

fn hidden_note(data: &SearchData, screen: &Screen) -> String {
    match data.hidden_expired {
        0 => String::new(),
        count => message_line(screen, "search-hidden-only", &args!["count" => count]),
    }
}

/// Renders the hits as a table, for piped output and screen readers.
pub(super) fn table(hits: &[SearchHit], screen: &Screen) -> String {
    let columns = vec![
        Column::reference(screen, "column-entry"),
        Column::text(screen, "column-kind"),
        Column::text(screen, "heading-use"),
        Column::text(screen, "column-updated"),
        Column::text(screen, "column-standing"),
        Column::text(screen, "column-title"),
        Column::text(screen, "heading-costs").accessible_only(),
        Column::text(screen, "mirror-column").accessible_only(),
    ];
    let mut table = Table::new(screen, columns);
    for hit in hits {
        table.row(row(hit, screen));
    }
    table.render()
}

fn row(hit: &SearchHit, screen: &Screen) -> Vec<Cell> {
    let entry = &hit.entry;
    let language = screen.language;
    let in_use = entry.adopters.in_use;
    vec![
        Cell::literal(&entry.reference),
        Cell::new(labels::kind(language, &entry.kind), &entry.kind),
        Cell::new(
            adopters::usage_summary(language, entry.adopters, &[]),
            in_use.to_string(),
        ),
        Cell::new(
            labels::age(language, entry, screen.now),
            entry.updated.to_string(),
        ),
        standing_cell(entry, screen),
        Cell::literal(entry.title.as_untrusted()),
        Cell::literal(costs::brief(language, hit)),
        Cell::literal(labels::mirror(language, entry)),
    ]
}

/// Shows what speaks against an entry, or else its publisher's membership status.
fn standing_cell(entry: &Entry, screen: &Screen) -> Cell {
    let language = screen.language;
    let publisher = &entry.publisher;
    let text = if entry.recalled {
        labels::freshness(language, entry)
    } else if publisher.disputed {
        language.say("admission-disputed")
    } else if entry.freshness == Freshness::Current {
        labels::admission(language, publisher.admission)
    } else {
        labels::freshness(language, entry)
    };

    let value = match entry.freshness {
        _ if entry.recalled => "recalled",
        Freshness::Withdrawn => "recalled",
        _ if publisher.disputed => "disputed",
        Freshness::Expired => "expired",
        Freshness::Silent => "silent",
        // A mirrored entry is not its publisher's work, so the publisher's membership status is not
        // shown.
        _ if entry.mirror.is_some() => "mirrored",
        _ => labels::admission_json_name(publisher.admission),
    };
    Cell::new(text, value)
}

fn summary(data: &SearchData, screen: &Screen) -> String {
    let language = screen.language;
    let words = quoted_words(
        language,
        data.words
            .iter()
            .chain(&data.corrections)
            .map(UntrustedText::as_untrusted),
    );
    let args = args![
        "hits" => data.total,
        "catalogs" => data.catalogs,
        "ms" => data.took_ms,
        "words" => words,
    ];
    let key = if data.words.is_empty() {
        "search-found"
    } else {
        "search-found-words"
    };
    let found = language.text(key, &args);

    match data.hidden_expired {
        0 => hanging(screen, "", 0, &found, None),
        count => message_line(
            screen,
            "search-hidden",
            &args!["found" => found, "count" => count],
        ),
    }
}
