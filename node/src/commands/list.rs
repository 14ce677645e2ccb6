//! `list`: browses the catalogs by topic, county, date or use.

pub(super) mod county;
mod members;
pub(super) mod publisher;
pub(super) mod tasks;

use kreisnetz_api::facets::Facet;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::{Args, Language, args, integer};
use kreisnetz_api::{
    ApiResponse, Document, FacetValue, PublisherData, SearchData, SearchHit, SearchRequest,
};
use kreisnetz_entries::lenient;
use kreisnetz_entries::schema::{self, Listing, Schema};
use kreisnetz_entries::task;
use kreisnetz_entries::text::slugify;
use kreisnetz_entries::vocabulary::TOPIC;
use kreisnetz_wording::text::{join_nonempty, line};
use kreisnetz_wording::{labels, notices};
use serde::Serialize;

use super::search::{self, Query, Sort};
use crate::connect::{Backend, open};
use crate::output::OutputFormat;
use crate::render::layout::{hanging, message_line, next_hints};
use crate::render::screen::{Layout, Screen};
use crate::render::table::{Cell, Column, Table};
use crate::session::Session;

/// Number of entries in each section of the overview.
const OVERVIEW_ROWS: u64 = 3;
const OVERVIEW_TOPICS: usize = 6;

#[derive(clap::Parser, Debug)]
#[command(name = "list", aliases = ["liste", "auflisten", "ls"])]
pub(super) struct ListArgs {
    #[command(flatten)]
    query: Query,
}

#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub(crate) enum View {
    Topics,
    Counties,
    Neighbours,
    Tasks,
    Others,
    Newest,
    MostUsed,
    All,
    Mine,
}

/// The accepted names of each view: first English, then German, then synonyms.
#[rustfmt::skip]
pub(super) const VIEWS: &[(View, &[&str])] = &[
    (View::Topics, &["topics", "themen", "handlungsfelder", "categories", "kategorien", "tags"]),
    (View::Counties, &["counties", "kreise", "landkreise", "members", "mitglieder", "publishers", "anbieter", "districts", "catalogs", "kataloge"]),
    (View::Neighbours, &["neighbours", "nachbarn", "neighbors", "nearby", "nachbarkreise"]),
    (View::Tasks, &["tasks", "aufgaben"]),
    (View::Others, &["others", "andere", "similar", "aehnliche", "vergleichbare"]),
    (View::Newest, &["newest", "neueste", "new", "latest", "recent", "neu", "neuste"]),
    (View::MostUsed, &["most-used", "meistgenutzt", "meistgenutzte", "popular", "top", "beliebt", "beliebteste"]),
    (View::All, &["all", "alle", "alles", "entries", "eintraege", "solutions", "loesungen", "angebote", "software", "apps", "projects", "projekte"]),
    (View::Mine, &["mine", "meine", "own", "eigene"]),
];

impl View {
    pub(crate) fn by_name(name: &str) -> Option<Self> {
        let name = slugify(name);
        let found = VIEWS
            .iter()
            .find(|(_, names)| names.contains(&name.as_str()));
        found.map(|(view, _)| *view)
    }
}

/// The output of `list` without arguments.
#[derive(Serialize)]
struct Overview {
    entries: u64,
    catalogs: u64,
    topics: Vec<FacetValue>,
    most_used: Vec<SearchHit>,
    newest: Vec<SearchHit>,
}

impl Document for Overview {
    const SCHEMA: &'static str = "kreisnetz.list/1";
}

#[derive(Serialize)]
struct Topics {
    items: Vec<FacetValue>,
}

impl Document for Topics {
    const SCHEMA: &'static str = "kreisnetz.list.topics/1";
}

pub(super) async fn run(session: &mut Session<'_>, args: ListArgs) -> Result<u8, Failure> {
    let exit = browse(session, args.query).await?;
    super::first_step::note(session).await;
    Ok(exit)
}

/// Prints a list of entries. `query.words` selects the view and its filter.
pub(super) async fn browse(session: &mut Session<'_>, mut query: Query) -> Result<u8, Failure> {
    let words = std::mem::take(&mut query.words);
    let name = words.join(" ");
    let has_flags = query != Query::default();
    if words.is_empty() && !has_flags {
        return overview(session).await;
    }

    // Further words begin with a county after `neighbours` or `others`, and otherwise a topic or a kind.
    let (view, rest) = split_view(&words);
    let has_filter = !rest.is_empty() && !matches!(view, View::Neighbours | View::Others);
    if has_filter {
        let is_added = add_filter(&mut query, &rest);
        if !is_added {
            let backend = open(session).await?;
            let publisher = find_publisher(&backend, &rest, &name).await?;
            if rest == name && !has_flags {
                return county::print(session, &backend, publisher, false).await;
            }
            query.publisher.push(publisher.publisher.slug);
        }
    }

    match view {
        View::Topics => topics(session, query).await,
        View::Counties => members::all(session, query).await,
        View::Neighbours => members::neighbours(session, query, &rest).await,
        View::Tasks => tasks::all(session, query).await,
        View::Others => tasks::of_others(session, query, &rest).await,
        View::Newest => entries(session, &name, query, Sort::Fresh).await,
        // Without words, this order begins with what can be reused.
        View::All => entries(session, &name, query, Sort::Relevance).await,
        View::MostUsed => {
            query.min_adopters.get_or_insert(1);
            entries(session, &name, query, Sort::Adopters).await
        }
        View::Mine => {
            query.publisher.push("self".to_owned());
            entries(session, &name, query, Sort::Fresh).await
        }
    }
}

/// Splits `words` into the view that they begin with and the rest. The default view is `all`.
fn split_view(words: &[String]) -> (View, String) {
    let Some((first, rest)) = words.split_first() else {
        return (View::All, String::new());
    };
    let whole = words.join(" ");
    if let Some(view) = View::by_name(&whole) {
        (view, String::new())
    } else if let Some(view) = View::by_name(first) {
        (view, rest.join(" "))
    } else {
        (View::All, whole)
    }
}

/// Finds the publisher `name`. If it is not even a county, the `typed` words are a usage error.
async fn find_publisher(
    backend: &Backend,
    name: &str,
    typed: &str,
) -> Result<PublisherData, Failure> {
    match county::find(backend, name).await {
        Err(failure) if failure.code() == ErrorCode::NotFound && !county::is_official(name) => {
            Err(Failure::new(ErrorCode::Usage)
                .detail("list")
                .with("value", typed)
                .with("words", search::shell_safe(name)))
        }
        result => result,
    }
}

/// Interprets `name` as an entry kind, topic, task, federal state or type, and adds it to `query` as a filter.
/// Returns `false` if it is none of these.
fn add_filter(query: &mut Query, name: &str) -> bool {
    let wanted = slugify(name);
    let is_named = |schema: &&Schema| {
        let labels = Language::ALL.map(|language| schema.label(language.tag()));
        labels
            .iter()
            .flat_map(|label| [label.singular, label.plural])
            .chain([schema.name])
            .any(|label| slugify(label) == wanted)
    };

    if let Some(schema) = schema::all().find(is_named) {
        query.kind.push(schema.name.to_owned());
    } else if let Some(topic) = Facet::by_name("topic").and_then(|facet| facet.value(name)) {
        query.topic.push(topic);
    } else if let Some(task) = task::by_label(name) {
        query.facet.push(format!("task={}", task.id()));
    } else if let Some(land) = lenient::land(name)
        && !county::is_official(name)
    {
        query.land.push(land);
    } else if let Some(filter) = named_facet(name) {
        query.facet.push(filter);
    } else {
        return false;
    }
    true
}

/// Returns the filter for a word such as "Strategien", "Modellregionen" or "mitnutzen".
fn named_facet(name: &str) -> Option<String> {
    // Most labels are singular.
    let mut forms = ["", "e", "n", "en", "s"]
        .into_iter()
        .filter_map(|ending| name.strip_suffix(ending));
    forms.find_map(|word| {
        ["type", "region", "availability"]
            .into_iter()
            .find_map(|facet| Some(format!("{facet}={}", Facet::by_name(facet)?.value(word)?)))
    })
}

/// Excludes county profiles and adoptions from `query`, unless it already filters by kind.
fn offers(mut query: Query) -> Query {
    let names_kind = |filter: &String| {
        let facet = filter.split('=').next().and_then(Facet::by_label);
        facet.is_some_and(|facet| facet.name == "kind")
    };
    if query.kind.is_empty() && !query.facet.iter().any(names_kind) {
        let kinds = schema::names(|schema| schema.listing >= Listing::Publisher);
        let kinds = kinds
            .into_iter()
            .chain([kreisnetz_api::facets::OTHER_KINDS]);
        query.kind = kinds.map(str::to_owned).collect();
    }
    query
}

/// Wraps `data` in a response with the same metadata as `from`.
fn derived<T: Document, U>(data: T, from: ApiResponse<U>) -> ApiResponse<T> {
    let mut response = ApiResponse::new(data, from.as_of, from.source);
    response.warnings = from.warnings;
    response
}

async fn overview(session: &mut Session<'_>) -> Result<u8, Failure> {
    let backend = open(session).await?;
    let request = |sort, min_adopters| {
        let query = Query {
            sort: Some(sort),
            min_adopters,
            limit: Some(OVERVIEW_ROWS),
            ..Query::default()
        };
        search::request(session, offers(query))
    };

    let most_used = backend.call(&request(Sort::Adopters, Some(1))).await?;
    let mut newest = backend.call(&request(Sort::Fresh, None)).await?;
    let count = Query {
        limit: Some(0),
        ..Query::default()
    };
    let everything = backend.call(&search::request(session, count)).await?;
    let data = Overview {
        entries: everything.data.total,
        catalogs: newest.data.catalogs,
        topics: newest.data.facets.remove("topic").unwrap_or_default(),
        most_used: most_used.data.items,
        newest: std::mem::take(&mut newest.data.items),
    };

    remember(session, "list", data.most_used.iter().chain(&data.newest));
    session.print(&derived(data, newest), |response, screen| {
        render_overview(&response.data, screen)
    })?;
    Ok(0)
}

fn render_overview(data: &Overview, screen: &Screen) -> String {
    let language = screen.language;
    let sections = [
        (language.say("list-most-used"), data.most_used.as_slice()),
        (language.say("list-newest"), data.newest.as_slice()),
    ];

    let counts = args!["entries" => data.entries, "catalogs" => data.catalogs];
    let mut text = message_line(screen, "list-summary", &counts);
    if !data.topics.is_empty() {
        text += &render_main_topics(&data.topics, screen);
    }

    let mut first_row = 1;
    for (heading, hits) in sections.iter().filter(|(_, hits)| !hits.is_empty()) {
        text += &format!(
            "\n{}\n{}",
            screen.bold(heading),
            render_hits(hits, first_row, screen)
        );
        first_row += hits.len();
    }

    let next = next_hints(screen, &["list-next-views"], &Args::default());
    if next.is_empty() {
        text
    } else {
        text + "\n" + &next
    }
}

/// Renders the first topics with their numbers of entries, as one paragraph.
fn render_main_topics(topics: &[FacetValue], screen: &Screen) -> String {
    let language = screen.language;
    let mut parts = Vec::new();
    for topic in topics.iter().take(OVERVIEW_TOPICS) {
        let label = labels::term(&TOPIC, language, &topic.value);
        parts.push(format!("{label} ({})", integer(language, topic.count)));
    }
    if topics.len() > OVERVIEW_TOPICS {
        parts.push("…".to_owned());
    }

    let heading = language.say("list-topics");
    let text = format!("{heading}: {}", join_nonempty(parts, " · "));
    hanging(screen, "", 2, &text, None)
}

async fn entries(
    session: &mut Session<'_>,
    name: &str,
    mut query: Query,
    sort: Sort,
) -> Result<u8, Failure> {
    query.sort.get_or_insert(sort);
    let query = offers(query);

    let request = search::request(session, query);
    let response = open(session).await?.call(&request).await?;
    remember(
        session,
        format!("list {name}").trim_end(),
        response.data.items.iter(),
    );
    session.print(&response, |response, screen| {
        render_entries(&response.data, screen)
    })?;
    note_omitted(session, response.data.items.len(), response.data.total);
    Ok(0)
}

fn render_entries(data: &SearchData, screen: &Screen) -> String {
    let table = render_hits(&data.items, 1, screen);
    let first = match (screen.layout(), data.items.first()) {
        (Layout::Pipe, _) => return table,
        (_, None) => return message_line(screen, "list-none", &Args::default()),
        (Layout::Terminal, Some(_)) => "1",
        (Layout::Accessible, Some(hit)) => &hit.entry.reference,
    };
    table + &next_hints(screen, &["list-next-show"], &args!["name" => first])
}

/// Renders search hits as a numbered list that starts at `first_row`.
fn render_hits(hits: &[SearchHit], first_row: usize, screen: &Screen) -> String {
    if screen.layout() != Layout::Terminal {
        return search::table(hits, screen);
    }

    let language = screen.language;
    let columns = vec![
        Column::row_number(),
        Column::reference(screen, "column-entry"),
        Column::text(screen, "column-kind"),
        Column::text(screen, "column-updated"),
    ];
    let mut table = Table::new(screen, columns);
    for (number, hit) in (first_row..).zip(hits) {
        let entry = &hit.entry;
        let cells = vec![
            Cell::literal(number.to_string()),
            Cell::literal(&entry.reference),
            Cell::literal(labels::kind(language, &entry.kind)),
            Cell::literal(labels::age(language, entry, screen.now)),
        ];
        let disputed = entry
            .publisher
            .disputed
            .then(|| language.say("admission-disputed"));
        let badges = disputed.into_iter().chain(notices::badges(language, hit));
        let notes = join_nonempty(badges.chain([labels::mirror(language, entry)]), " · ");
        table.row_with_details(cells, &line(&entry.title), &[notes]);
    }
    table.render()
}

fn remember<'a>(session: &Session<'_>, list: &str, hits: impl Iterator<Item = &'a SearchHit>) {
    session.remember_rows(list, hits.map(|hit| hit.entry.reference.clone()));
}

fn note_omitted(session: &mut Session<'_>, shown: usize, total: u64) {
    if (shown as u64) < total && session.output.format == OutputFormat::Text {
        let note = session
            .output
            .language
            .text("list-shown", &args!["shown" => shown, "total" => total]);
        if session.output.is_terminal {
            // On stderr it would appear above the pager. A failed write has already been reported.
            let _ = session.output.wrapped_text(&note);
        } else {
            session.output.note(&note);
        }
    }
}

/// Runs `query` and returns only its facet counts. Fails if `-o` or `--sort` is set.
async fn count(
    session: &Session<'_>,
    backend: &Backend,
    query: &Query,
    view: &str,
) -> Result<ApiResponse<SearchData>, Failure> {
    let command = format!("list {view}");
    crate::args::reject(query.sort.is_some(), "--sort", &command)?;

    let query = match view {
        "topics" => offers(query.clone()),
        // A county has the same number here as on the map.
        _ => query.clone(),
    };
    let request = SearchRequest {
        limit: Some(0),
        offset: 0,
        ..search::request(session, query)
    };
    backend.call(&request).await
}

/// Applies `--offset` and `--limit` to `rows`.
fn select_rows<T>(rows: Vec<T>, query: &Query) -> Vec<T> {
    let size = |number: u64| usize::try_from(number).unwrap_or(usize::MAX);
    let rest = rows.into_iter().skip(query.offset.map_or(0, size));
    rest.take(query.limit.map_or(usize::MAX, size)).collect()
}

async fn topics(session: &mut Session<'_>, query: Query) -> Result<u8, Failure> {
    let mut found = count(session, &open(session).await?, &query, "topics").await?;
    let items = select_rows(
        found.data.facets.remove("topic").unwrap_or_default(),
        &query,
    );
    session.print(&derived(Topics { items }, found), |response, screen| {
        render_topics(&response.data.items, screen)
    })?;
    Ok(0)
}

fn render_topics(topics: &[FacetValue], screen: &Screen) -> String {
    let columns = vec![
        Column::reference(screen, "list-column-name"),
        Column::number(screen, "column-entries"),
        Column::text(screen, "list-column-topic"),
    ];
    let mut table = Table::new(screen, columns);
    for FacetValue { value, count } in topics {
        table.row(vec![
            Cell::literal(value),
            Cell::new(integer(screen.language, *count), count.to_string()),
            Cell::literal(labels::term(&TOPIC, screen.language, value)),
        ]);
    }

    match topics.first() {
        Some(first) => {
            let name = search::shell_safe(&first.value);
            table.render() + &next_hints(screen, &["list-next-topic"], &args!["name" => name])
        }
        None if screen.layout() == Layout::Pipe => String::new(),
        None => message_line(screen, "list-none", &Args::default()),
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn lists_are_named_by_type_in_the_plural() {
        for (name, filter) in [
            ("Strategien", "type=strategy"),
            ("Erprobungen", "type=trial"),
            ("Modellregionen", "region=model-region"),
            ("Produkte", "availability=product"),
            ("mitnutzen", "availability=joinable"),
        ] {
            assert_eq!(super::named_facet(name).as_deref(), Some(filter));
        }
    }
}
